//! Handles an operator's calls about files: the scan of their rows, and the check, the seal and the removal of one.
//!
//! A change first reads the row, and then passes through the conversation's queue again.

use iris_types::{ErrorCode, Target, UserId};
use iris_vnode::account::{AccountAnswer, FileCall, FileCursor};
use iris_vnode::revocation::Revoked;
use iris_vnode::rows::FileRow;
use iris_vnode::{ChunkNumber, files, rows};

use super::NOT_LOADED;
use super::read::read_file;
use super::state::{FileCommand, Found, Purpose};
use crate::admin::AdminAnswer;
use crate::admission::overload::change_refusal;
use crate::answers::{after_commit, refuse};
use crate::commands::enqueue::conversation_command;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::ephemeral::ReplyTo;
use crate::loading::state::Listing;
use crate::log::commit::commit;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::removal::report::report;
use crate::requests::directory::read_listing;
use crate::tasks::Effect;

pub(crate) fn scan_files(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    reply_to: ReplyTo,
    from: FileCursor,
    has_rows: bool,
) {
    if let Some(id) = cx.relays.run_for(reply_to) {
        let count = cx.config.vnodes;
        read_listing(vnodes, cx, from.home(count), id, Listing::Files { from, count, has_rows });
    }
}

/// Queues `command` for the caller's conversation with `other`, or for the file's group.
pub(crate) fn queue_file_call(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    other: Option<UserId>,
    command: FileCommand,
) {
    let target = other.map_or(Target::Group(command.stored.conversation), Target::User);
    conversation_command(vnodes, cx, caller, &target, ConversationCommand::File(Box::new(command)));
}

pub(crate) fn run_file_call(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Caller,
    command: FileCommand,
) {
    let FileCommand { stored, call, read } = command;
    let state = vnodes.conversations.get(slot);
    let Some((vnode, conversation)) =
        state.and_then(|state| Some((state.vnode, state.conversation.as_ref()?)))
    else {
        return cx.defect(NOT_LOADED);
    };
    if conversation.id != stored.conversation {
        return answer(cx, &caller, false, ChunkNumber::default());
    }
    let Some((row, read_at)) = read else {
        let keys = rows::file_key(stored)..rows::key_behind_file(stored);
        let purpose = Purpose::Call { call, read_at: cx.log.committed };
        return read_file(vnodes, cx, caller, vnode, keys, purpose);
    };
    let Some(hosted) = vnodes.get(vnode) else { return cx.defect(NOT_LOADED) };
    let (row, ended_in) = match call {
        FileCall::Seal(seal) => {
            (FileRow { seal: Some(seal), ..row }, hosted.file_released_in.max(hosted.file_removed_in))
        }
        FileCall::Remove => (FileRow { is_removed: true, ..row }, hosted.file_released_in),
        FileCall::Check => return cx.defect("a check that changes a file"),
    };
    // The file may have ended since the read, and the old row would bring it back.
    if ended_in > read_at {
        return refuse(cx, &caller, ErrorCode::Busy, ended_in);
    }
    match change_refusal(cx) {
        Some(refusal) => refuse(cx, &caller, refusal, ChunkNumber::default()),
        None => write(vnodes, cx, slot, &caller, Found { stored, row }),
    }
}

/// Answers a check, or queues a change. `living` is `None` if the file has ended, or has no message yet.
pub(super) fn finish_call(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    call: FileCall,
    living: Option<Found>,
    read_at: ChunkNumber,
) {
    match (call, living) {
        (FileCall::Check, Some(_)) => answer(cx, &caller, true, ChunkNumber::default()),
        (_, Some(Found { stored, row })) if call == FileCall::Remove || row.seal.is_none() => {
            let other = row.other.clone();
            queue_file_call(
                vnodes,
                cx,
                caller,
                other,
                FileCommand { stored, call, read: Some((row, read_at)) },
            );
        }
        _ => answer(cx, &caller, false, ChunkNumber::default()),
    }
}

fn write(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, caller: &Caller, changed: Found) {
    let Found { stored, row } = changed;
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let state = vnodes.conversations.get_mut(slot);
    let loaded = state.and_then(|state| Some((state.vnode, state.conversation.as_mut()?)));
    let Some((vnode, conversation)) = loaded else { return cx.defect(NOT_LOADED) };
    // An earlier format cannot mark the row, so the parts are left to the sweep.
    let is_released = row.is_removed && cx.format < files::SEALS;
    let event = if is_released {
        files::release(conversation, stored, row.size, chunk)
    } else {
        files::rewrite(conversation, stored, &row, chunk)
    };
    commit(vnodes, cx, vnode, event.into(), None);
    if let Some(hosted) = vnodes.get_mut(vnode).filter(|_| row.is_removed) {
        hosted.file_removed_in = chunk;
        if is_released {
            hosted.file_released_in = chunk;
        }
        cx.statistics.files_removed += 1;
        report(cx, row.uploader, Revoked::File(stored), chunk);
    }
    answer(cx, caller, true, chunk);
}

fn answer(cx: &mut Context, caller: &Caller, applies: bool, chunk: ChunkNumber) {
    let Some(reply_to) = ReplyTo::behind(caller.session) else {
        return cx.defect("a call about a file by no operator");
    };
    let Some(id) = cx.relays.run_for(reply_to) else { return }; // The answer to the same command waits for a commit.
    let answer = AdminAnswer::Account(Box::new(AccountAnswer::File { applies }));
    after_commit(cx, chunk, Effect::Admin { id, answer });
}
