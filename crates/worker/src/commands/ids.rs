//! Looks up the message ids that a queued command names, in the memory tables or by a read of runs.

use std::convert::Infallible;

use iris_tables::{Table, TableError};
use iris_types::{ErrorCode, MessageId};
use iris_vnode::message_ids::{IdKey, IdRows, IdUse, MessageName};
use iris_vnode::rows;
use iris_vnode::send_message::must_look_up_previous;

use crate::calls::read::{ReadResult, ReadWhat};
use crate::commands::enqueue::NOT_QUEUED;
use crate::commands::{LookupResult, LookupState, QueuedCommand};
use crate::context::Context;
use crate::loading::reads::{push_read, refusal_of};
use crate::loading::state::LoadPurpose;
use crate::memory::conversations::CachedConversation;
use crate::memory::refs::{ConversationKey, ConversationRef};
use crate::memory::vnode::{MemoryLookup, Vnode};
use crate::memory::vnodes::Vnodes;
use crate::tasks::Task;

/// Checks if the command at index `place` of a conversation's queue is a retry, by looking up its id among the
/// committed rows. Returns `Waiting` if runs have to be read first.
pub(crate) fn find_own_id(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    place: usize,
) -> LookupResult<IdUse> {
    let Some((state, pending, hosted)) = vnodes.queued_at_home(slot, place) else {
        cx.defect(NOT_QUEUED);
        return LookupResult::Waiting;
    };
    // Commands without an id cannot be repeated.
    let Some(id) = pending.command.id() else { return LookupResult::Known(IdUse::Free) };
    let conversation = state.conversation.as_ref();
    if conversation.is_some_and(|conversation| conversation.uncommitted_send(&pending.author, id).is_some()) {
        return LookupResult::Known(IdUse::Free);
    }
    let name = || MessageName { conversation: state.id, id, author: pending.author.clone() };
    match hosted.find(Table::MessageIds, &rows::message_id_key_array(id, state.id)) {
        MemoryLookup::Known(None) => LookupResult::Known(IdUse::Free),
        MemoryLookup::Known(Some(_)) => LookupResult::Known(use_in_memory(hosted, &name())),
        MemoryLookup::Unknown => match pending.own_id.result(hosted.runs_version) {
            Some(LookupResult::Known(found @ (IdUse::Taken | IdUse::Damaged))) => {
                LookupResult::Known(later_use_in_memory(hosted, &name()).unwrap_or(found))
            }
            Some(result) => result,
            None => {
                read_id(vnodes, cx, slot, place, id, false);
                LookupResult::Waiting
            }
        },
    }
}

/// Looks up the message that the command at index `place` of a conversation's queue names as its predecessor. The
/// result is `true` if the same author has a committed message with that id. It is `false` if not, and also if no
/// look-up is needed: there is no predecessor, or the conversation in memory is enough for the decision.
pub(crate) fn find_previous(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    place: usize,
) -> LookupResult<bool> {
    let Some((state, pending, hosted)) = vnodes.queued_at_home(slot, place) else {
        cx.defect(NOT_QUEUED);
        return LookupResult::Waiting;
    };
    // The message is the first one to its recipient.
    let Some(id) = pending.command.previous() else { return LookupResult::Known(false) };
    let is_settled = |conversation| !must_look_up_previous(conversation, &pending.author, id);
    if state.conversation.as_ref().is_some_and(is_settled) {
        return LookupResult::Known(false);
    }
    let name = || MessageName { conversation: state.id, id, author: pending.author.clone() };
    match hosted.find(Table::MessageIds, &rows::message_id_key_array(id, state.id)) {
        MemoryLookup::Known(None) => LookupResult::Known(false),
        MemoryLookup::Known(Some(_)) => LookupResult::Known(is_predecessor(&use_in_memory(hosted, &name()))),
        MemoryLookup::Unknown => match pending.previous_id.result(hosted.runs_version) {
            Some(LookupResult::Known(false)) => {
                LookupResult::Known(later_use_in_memory(hosted, &name()).as_ref().is_some_and(is_predecessor))
            }
            Some(result) => result,
            None => {
                read_id(vnodes, cx, slot, place, id, true);
                LookupResult::Waiting
            }
        },
    }
}

/// Handles the result of a read that searched the runs for a message id. Stores it in the queued command with `number`,
/// and resumes the conversation's queue. `is_previous` is `true` if the id is that of the command's predecessor, and
/// not its own.
pub(crate) fn dedup_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    (conversation, number, is_previous): (ConversationKey, u64, bool),
    runs_version: u64,
    result: Result<ReadResult, TableError>,
) {
    // The command was refused.
    let Some(slot) = vnodes.conversation_index.get(&conversation).copied() else { return };
    let Some(state) = vnodes.conversations.get_mut(slot) else { return }; // The command was refused.
    let pending = state.queue.iter_mut().find(|pending| pending.number == number);
    let Some(pending) = pending else { return }; // The command was refused.
    let id = if is_previous { pending.command.previous() } else { pending.command.id() };
    let Some(id) = id else { return cx.defect("a look-up of an id that its command does not have") };
    let name = MessageName { conversation: state.id, id, author: pending.author.clone() };
    let found = match result {
        Ok(ReadResult::Keys(values)) => {
            let mut values = values.into_iter();
            Ok(name.use_in(IdRows { id: values.next().flatten(), message: values.next().flatten() }))
        }
        Ok(ReadResult::Rows(_)) => Err(ErrorCode::DataCorrupt),
        Err(error) => Err(refusal_of(&error)),
    };
    let before = pending.bytes();
    if is_previous {
        pending.previous_id = match found {
            Ok(found) => LookupState::Answered { found: is_predecessor(&found), runs_version },
            Err(code) => LookupState::Failed(code),
        };
    } else {
        pending.own_id = match found {
            Ok(found) => LookupState::Answered { found, runs_version },
            Err(code) => LookupState::Failed(code),
        };
    }
    // The message that was read takes memory until the command is decided.
    cx.loading.waiting_bytes = (cx.loading.waiting_bytes + pending.bytes()).saturating_sub(before);
    cx.tasks.push_back(Task::RunCommands(slot));
}

/// Returns the meaning of an id whose first row is in a memory table. Its message is committed and flushed with that row,
/// and the rows of other authors are newer, so all are in memory.
fn use_in_memory(hosted: &Vnode, name: &MessageName) -> IdUse {
    let Ok(found) = name.find_rows(&|table, key| Ok::<_, Infallible>(hosted.in_memory(table, key)));
    name.use_in(found)
}

/// Returns the author's own use of an id whose first row is in a run. `None` if the memory tables do not have it.
fn later_use_in_memory(hosted: &Vnode, name: &MessageName) -> Option<IdUse> {
    let Ok(found) =
        name.read_rows(IdKey::Author, &|table, key| Ok::<_, Infallible>(hosted.in_memory(table, key)));
    found.id.is_some().then(|| name.use_in(found))
}

/// Returns `true` if the author has a message with the id. Also returns `true` if its rows are damaged, so that the
/// author's next message is not refused for a missing predecessor.
const fn is_predecessor(found: &IdUse) -> bool {
    matches!(found, IdUse::Accepted(_) | IdUse::Damaged)
}

/// Starts to read the message with `id` from runs, for the command at index `place` of a conversation's queue.
/// `is_previous` is `false` if `id` is the command's own id, and `true` if it is that of the message that the client
/// sent before.
fn read_id(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    place: usize,
    id: MessageId,
    is_previous: bool,
) {
    let queue = vnodes.conversations.get_mut(slot).and_then(|state| {
        let pending = state.queue.get_mut(place)?;
        Some((state.vnode, state.id, state.key, pending))
    });
    let Some((vnode, conversation, key, pending)) = queue else { return cx.defect(NOT_QUEUED) };
    if is_previous {
        pending.previous_id = LookupState::Asked;
    } else {
        // The runs have changed, so a message that was read before is read again.
        let before = pending.bytes();
        pending.own_id = LookupState::Asked;
        cx.loading.waiting_bytes = (cx.loading.waiting_bytes + pending.bytes()).saturating_sub(before);
    }
    let name = MessageName { conversation, id, author: pending.author.clone() };
    let pending = pending.number;
    let runs_version = vnodes.get(vnode).map_or(0, |hosted| hosted.runs_version);
    let target = LoadPurpose::Dedup { conversation: key, pending, is_previous, runs_version };
    push_read(vnodes, cx, vnode, ReadWhat::MessageWithId(name), target);
}

impl Vnodes {
    /// Returns a conversation, the command at index `place` of its queue, and the vnode that owns the conversation.
    fn queued_at_home(
        &self,
        slot: ConversationRef,
        place: usize,
    ) -> Option<(&CachedConversation, &QueuedCommand, &Vnode)> {
        let (state, pending) = self.queued(slot, place)?;
        Some((state, pending, self.get(state.vnode)?))
    }
}
