//! Looks up the messages that a deletion names, so that its conversation can check the sender's right to remove them.

use bytes::Bytes;
use iris_server_limits::REMOVAL_ROWS_MAX;
use iris_tables::{Table, TableError};
use iris_types::{ErrorCode, RemovedMessage};
use iris_vnode::removal::RemovalTarget;
use iris_vnode::rows::{self, MessageRow};

use crate::calls::read::{ReadResult, ReadWhat};
use crate::commands::enqueue::NOT_QUEUED;
use crate::commands::{ConversationCommand, LookupResult, LookupState};
use crate::context::Context;
use crate::loading::reads::{push_read, refusal_of};
use crate::loading::state::{LoadPurpose, TargetsRead};
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::tasks::Task;

/// Version of the runs in the result of a look-up. It is constant, because authors and ids of messages never change.
const ANY_RUNS: u64 = 0;

/// Returns the existing messages that the first command in a conversation's queue removes, except those that a recent
/// deletion has removed. Fails with `busy` if the
/// vnode has no room for their rows.
#[inline]
pub(crate) fn find_targets(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
) -> LookupResult<Vec<RemovalTarget>> {
    match vnodes.queued(slot, 0).map(|(_, front)| &front.command) {
        Some(ConversationCommand::Send(send)) if !send.body.attributes().removes.is_empty() => {
            let names = send.body.attributes().removes.clone();
            look_up(vnodes, cx, slot, names)
        }
        _ => LookupResult::Known(Vec::new()),
    }
}

#[cold]
fn look_up(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    names: Vec<RemovedMessage>,
) -> LookupResult<Vec<RemovalTarget>> {
    let queued = vnodes.queued(slot, 0).and_then(|(state, front)| {
        Some((state, front, state.conversation.as_ref()?, vnodes.get(state.vnode)?))
    });
    let Some((state, front, conversation, hosted)) = queued else {
        cx.defect(NOT_QUEUED);
        return LookupResult::Waiting;
    };
    if matches!(&front.command, ConversationCommand::Send(send) if conversation.may_send(&front.author, &send.body).is_err())
    {
        return LookupResult::Known(Vec::new()); // The decision refuses the message.
    }
    // A refusal of a message from another cell would hold up that cell's stream.
    if hosted.purge_rows.removal_count() + names.len() > REMOVAL_ROWS_MAX && !front.caller.is_passed_on() {
        return LookupResult::Failed(ErrorCode::Busy);
    }
    if let Some(result) = front.targets.result(ANY_RUNS) {
        return result;
    }
    let mut read =
        TargetsRead { conversation: state.key, pending: front.number, found: Vec::new(), names: Vec::new() };
    let mut keys = Vec::new();
    // Repeated deletions of one message must not use up the rows.
    for name in names.into_iter().filter(|name| !hosted.purge_rows.has_removal(state.id, *name)) {
        let key = rows::message_key(state.id, name.seq);
        if let Some(send) = conversation.uncommitted.iter().find(|send| send.accepted.seq == name.seq) {
            read.found.extend(RemovalTarget::of(name, &send.accepted.message));
        } else if let Some(value) = hosted.in_memory(Table::Messages, &key) {
            let Ok(target) = target_in(name, value) else {
                return LookupResult::Failed(ErrorCode::DataCorrupt);
            };
            read.found.extend(target);
        } else {
            read.names.push(name);
            keys.push(key);
        }
    }
    if keys.is_empty() {
        return LookupResult::Known(read.found);
    }
    let vnode = state.vnode;
    if let Some(front) = vnodes.conversations.get_mut(slot).and_then(|state| state.queue.front_mut()) {
        front.targets = LookupState::Asked;
    }
    let what = ReadWhat::Keys { table: Table::Messages, keys };
    push_read(vnodes, cx, vnode, what, LoadPurpose::Targets(Box::new(read)));
    LookupResult::Waiting
}

/// Stores the result of a read in the command that waits for it, and resumes the conversation's queue.
pub(crate) fn targets_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    read: TargetsRead,
    result: Result<ReadResult, TableError>,
) {
    let slot = vnodes.conversation_index.get(&read.conversation).copied();
    let state = slot.and_then(|slot| vnodes.conversations.get_mut(slot));
    let pending = state.and_then(|state| state.queue.iter_mut().find(|one| one.number == read.pending));
    let (Some(slot), Some(pending)) = (slot, pending) else { return }; // The command was refused.
    pending.targets = match all_targets(read, result) {
        Ok(found) => LookupState::Answered { found, runs_version: ANY_RUNS },
        Err(code) => LookupState::Failed(code),
    };
    cx.tasks.push_back(Task::RunCommands(slot));
}

fn all_targets(
    read: TargetsRead,
    result: Result<ReadResult, TableError>,
) -> Result<Vec<RemovalTarget>, ErrorCode> {
    let ReadResult::Keys(values) = result.map_err(|error| refusal_of(&error))? else {
        return Err(ErrorCode::DataCorrupt);
    };
    let mut found = read.found;
    for (name, value) in read.names.into_iter().zip(values) {
        if let Some(value) = value {
            found.extend(target_in(name, value)?);
        }
    }
    Ok(found)
}

fn target_in(name: RemovedMessage, value: Bytes) -> Result<Option<RemovalTarget>, ErrorCode> {
    let row = MessageRow::decode(value).map_err(|_| ErrorCode::DataCorrupt)?;
    Ok(RemovalTarget::of(name, &row))
}
