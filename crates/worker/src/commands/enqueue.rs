//! Adds a command to its conversation's queue, and starts to load everything that it needs.

use std::collections::VecDeque;

use bytes::Bytes;
use iris_tables::Table;
use iris_types::{ErrorCode, MessageId, Refusal, Target};
use iris_vnode::conversation::AcceptedMessage;
use iris_vnode::rows::MessageRow;
use iris_vnode::send_message::must_look_up_previous;
use iris_vnode::{Author, ChunkNumber, Side, rows};

use crate::admission::overload::BUSY_RETRY_MS;
use crate::admission::room::may_queue;
use crate::commands::{Caller, ConversationCommand, LookupResult, LookupState, QueuedCommand, Waiter};
use crate::context::Context;
use crate::engine::call::ReadWhat;
use crate::loading::conversations::{ensure_direct, ensure_group};
use crate::loading::reads::push_read;
use crate::loading::state::LoadPurpose;
use crate::loading::user_conversations::{
    add_empty_user_conversation, missing_user_conversation, wait_for_user_conversation,
};
use crate::loading::users::{ensure_user, wait_for_user};
use crate::memory::conversations::{Address, CachedConversation, Participants};
use crate::memory::direct_ids::ordered;
use crate::memory::refs::{ConversationRef, NeededRows};
use crate::memory::vnode::{MemoryLookup, Vnode};
use crate::memory::vnodes::Vnodes;
use crate::tasks::Task;

/// Text of the defect that is reported if a command cannot be found in the queue of its conversation.
const NOT_QUEUED: &str = "a command that is not queued";

/// Queues a command for the conversation that the caller names as `target`. It is decided when all state that it needs
/// is loaded.
pub(crate) fn conversation_command(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    target: &Target,
    command: ConversationCommand,
) {
    // Refused here, so that the command does not start a load.
    if !cx.has_room_to_wait() {
        return cx.refuse(&caller, Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS), ChunkNumber::default());
    }
    let (slot, author) = match target {
        Target::User(other) => {
            let names = ordered(&caller.user, other);
            let side = if names[0] == caller.user { Side::Lower } else { Side::Higher };
            (ensure_direct(vnodes, cx, names), Author::Side(side))
        }
        Target::Group(group) => (ensure_group(vnodes, cx, *group), Author::Member(caller.user.clone())),
    };
    let is_here = |slot: &ConversationRef| {
        vnodes.leaving.is_empty()
            || vnodes.conversations.get(*slot).is_some_and(|state| vnodes.accepts(state.vnode))
    };
    let Some(slot) = slot.filter(is_here) else {
        return cx.refuse(&caller, ErrorCode::Unavailable, ChunkNumber::default());
    };
    if !may_queue(vnodes, cx, slot, &caller) {
        return cx.refuse(&caller, Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS), ChunkNumber::default());
    }
    enqueue(vnodes, cx, slot, caller, author, command);
    cx.tasks.push_back(Task::RunCommands(slot));
}

fn enqueue(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Caller,
    author: Author,
    command: ConversationCommand,
) {
    let Some(state) = vnodes.conversations.get_mut(slot) else { return cx.defect(NOT_QUEUED) };
    // The number is unique over all conversations, because a conversation may have been evicted and loaded again before
    // the answer to a look-up arrives.
    let number = cx.loading.next_pending;
    cx.loading.next_pending += 1;
    if state.queue.is_empty() {
        state.queue = VecDeque::with_capacity(1);
    }
    let (own_id, previous_id, is_change) = (LookupState::Unasked, LookupState::Unasked, command.is_change());
    let pending = QueuedCommand {
        number,
        caller,
        author,
        command,
        own_id,
        previous_id,
        pinned: None,
        recipients: None,
        location: None,
        is_located: state.homes.is_none(),
    };
    cx.loading.waiting_bytes += pending.bytes();
    state.queue.push_back(pending);
    let (index, is_loading) = (state.queue.len() - 1, state.conversation.is_none());
    cx.loading.waiting += 1;
    // Members and message id are looked up now, and not one after the other when the command is the next one.
    if is_loading && is_change {
        load_members(vnodes, cx, slot, index);
    }
    if is_loading || index > 0 {
        find_accepted(vnodes, cx, slot, index);
    }
}

/// Starts to load the users that the command at index `place` of a conversation's queue needs. Returns `true` if they
/// are all loaded already; otherwise the queue is resumed when they are. A command for a group needs only its author,
/// because the other members can get their inbox entries later by forwards.
pub(crate) fn load_members(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    place: usize,
) -> bool {
    let Some((state, pending)) = vnodes.queued(slot, place) else {
        cx.defect(NOT_QUEUED);
        return false;
    };
    let (id, key, vnode) = (state.id, state.key, state.vnode);
    let author = pending.caller.user.clone();
    // The author's list is read after the conversation, because a new conversation does not need it. The load of the
    // conversation resumes the queue.
    let (is_in_no_list, is_list_deferred) = (state.is_in_no_list(), state.may_turn_out_unused());
    let members = match &state.participants {
        Participants::Group { .. } if state.homes.is_some() && pending.caller.is_passed_on() => [None, None],
        Participants::Group { .. } => [Some(author.clone()), None],
        Participants::Direct { names, homes } => {
            let waits_for = |Address { vnode: home, .. }| {
                home == vnode
                    || cx.config.limits.waits_for_recipient && cx.config.cells.behind(home).is_none()
            };
            let [lower, higher] = names;
            [(lower, homes[0]), (higher, homes[1])].map(|(name, home)| waits_for(home).then(|| name.clone()))
        }
    };
    let mut all = true;
    for member in members.iter().flatten() {
        // A message to a user whose rows cannot be read waits in the stream.
        if !cx.parked.is_empty() && *member != author && cx.is_unreadable(&NeededRows::User(member.clone())) {
            continue;
        }
        // A user of another worker receives the message through the stream.
        let Some(user) = ensure_user(vnodes, cx, member) else { continue };
        if !vnodes.is_user_loaded(user) {
            all = false;
            wait_for_user(vnodes, cx, user, Waiter::Conversation(key));
        } else if is_list_deferred {
            all = false;
        } else if *member == author
            && !(is_in_no_list && add_empty_user_conversation(vnodes, cx, user, id))
            && let Some(missing) = missing_user_conversation(vnodes, cx, user, &[id])
        {
            all = false;
            wait_for_user_conversation(vnodes, cx, user, missing, Waiter::Conversation(key));
        }
    }
    all
}

/// Checks if the command at index `place` of a conversation's queue is a retry, by looking up its id among the
/// committed messages. Returns that message if there is one, or `Waiting` if runs have to be read first.
pub(crate) fn find_accepted(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    place: usize,
) -> LookupResult<Option<Box<AcceptedMessage>>> {
    let Some((state, pending, hosted)) = vnodes.queued_at_home(slot, place) else {
        cx.defect(NOT_QUEUED);
        return LookupResult::Waiting;
    };
    // Commands without an id cannot be repeated.
    let Some(id) = pending.command.id() else { return LookupResult::Known(None) };
    if state.conversation.as_ref().is_some_and(|conversation| conversation.uncommitted_send(id).is_some()) {
        return LookupResult::Known(None);
    }
    match hosted.find(Table::MessageIds, &rows::message_id_key(id, state.id)) {
        MemoryLookup::Known(None) => LookupResult::Known(None),
        // A message is committed and flushed together with its id, so it is in a memory table, too.
        MemoryLookup::Known(Some(seq)) => {
            let message = rows::read_message_id(seq.clone())
                .ok()
                .and_then(|seq| hosted.in_memory(Table::Messages, &rows::message_key(state.id, seq)));
            decode_accepted(Some(seq), message)
        }
        MemoryLookup::Unknown => pending.own_id.result(hosted.runs_version).unwrap_or_else(|| {
            read_id(vnodes, cx, slot, place, id, false);
            LookupResult::Waiting
        }),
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
    match hosted.find(Table::MessageIds, &rows::message_id_key(id, state.id)) {
        MemoryLookup::Known(None) => LookupResult::Known(false),
        MemoryLookup::Known(Some(seq)) => {
            let message = rows::read_message_id(seq.clone())
                .ok()
                .and_then(|seq| hosted.in_memory(Table::Messages, &rows::message_key(state.id, seq)));
            LookupResult::Known(is_own_message(&pending.author, Some(seq), message))
        }
        MemoryLookup::Unknown => pending.previous_id.result(hosted.runs_version).unwrap_or_else(|| {
            read_id(vnodes, cx, slot, place, id, true);
            LookupResult::Waiting
        }),
    }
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
    let (pending, runs_version) = (pending.number, vnodes.get(vnode).map_or(0, |hosted| hosted.runs_version));
    let target = LoadPurpose::Dedup { conversation: key, pending, is_previous, runs_version };
    push_read(vnodes, cx, vnode, ReadWhat::MessageWithId { id, conversation }, target);
}

/// Returns `true` if `author` wrote the message whose rows are `id` (from the table MessageIds) and `message` (from the
/// table Messages). Also returns `true` if these rows are damaged, so that the author's next message is not refused for
/// a missing predecessor.
pub(crate) fn is_own_message(author: &Author, id: Option<Bytes>, message: Option<Bytes>) -> bool {
    match decode_accepted(id, message) {
        LookupResult::Known(accepted) => accepted.is_some_and(|accepted| accepted.message.author == *author),
        LookupResult::Failed(code) => code == ErrorCode::DataCorrupt,
        LookupResult::Waiting => false,
    }
}

/// Decodes an accepted message from its two rows: `id` from the table MessageIds, and `message` from the table
/// Messages. If `id` is `None`, no message with that id was accepted. A queued message that was refused gets the same
/// refusal again.
pub(crate) fn decode_accepted(
    id: Option<Bytes>,
    message: Option<Bytes>,
) -> LookupResult<Option<Box<AcceptedMessage>>> {
    let Some(id) = id else { return LookupResult::Known(None) };
    if let Some(code) = rows::read_refused_id(&id) {
        return LookupResult::Failed(code);
    }
    match (rows::read_message_id(id), message.map(MessageRow::decode)) {
        (Ok(seq), Some(Ok(message))) => LookupResult::Known(Some(Box::new(AcceptedMessage { seq, message }))),
        _ => LookupResult::Failed(ErrorCode::DataCorrupt),
    }
}

/// Queues a command that changes a conversation, or refuses it if the worker is overloaded.
pub(crate) fn conversation_change(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    target: &Target,
    command: ConversationCommand,
) {
    match cx.overload_refusal() {
        Some(refusal) => cx.refuse(&caller, refusal, ChunkNumber::default()),
        None => conversation_command(vnodes, cx, caller, target, command),
    }
}

impl Vnodes {
    /// Returns a conversation, and the command at index `place` of its queue.
    pub(crate) fn queued(
        &self,
        slot: ConversationRef,
        place: usize,
    ) -> Option<(&CachedConversation, &QueuedCommand)> {
        let state = self.conversations.get(slot)?;
        Some((state, state.queue.get(place)?))
    }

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
