//! Handles the request for the members who have received or read a message. It first goes to the asking user's vnode,
//! which adds whether that user shares read receipts. The conversation's vnode then answers it.

use iris_types::request::{Answer, ReadReceipts};
use iris_vnode::{ChunkNumber, read_receipts};

use crate::answers::{answer_caller, chunk_for_read, refuse, refuse_by_state};
use crate::commands::enqueue::conversation_command;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::ephemeral::{Ephemeral, RemoteCaller};
use crate::memory::refs::{ConversationRef, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::relays::send::relay_to_vnode;
use crate::relays::state::Origin;

pub(crate) fn read_receipts(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: Caller,
    read: ReadReceipts,
) {
    let Some((home, state)) = vnodes.loaded_user(slot) else {
        return cx.defect("a request for receipts of a user who is not loaded");
    };
    let shows_reads = state.settings.read_receipts;
    let vnode = cx.config.vnodes.of_target(&caller.user, &read.target);
    let Caller { session, id, user, device, .. } = caller;
    relay_to_vnode(cx, Origin::Request { session, id, home }, vnode, |reply_to| Ephemeral::Receipts {
        asker: RemoteCaller { reply_to, user, device },
        read,
        shows_reads,
    });
}

/// Queues a request for the receipts of a message at the vnode of its conversation. `shows_reads` is `true` if the user
/// sends read receipts, and may therefore see those of others.
pub(crate) fn ask_receipts(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    read: ReadReceipts,
    shows_reads: bool,
) {
    let target = read.target.clone();
    if !vnodes.accepts(cx.config.vnodes.of_target(&caller.user, &target)) {
        return; // The user's worker asks the next owner.
    }
    conversation_command(vnodes, cx, caller, &target, ConversationCommand::ReadReceipts(read, shows_reads));
}

pub(crate) fn run_read_receipts(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    read: &ReadReceipts,
    shows_reads: bool,
) {
    let Some(conversation) = vnodes.conversations.get(slot).and_then(|state| state.conversation.as_ref())
    else {
        return refuse(cx, caller, iris_types::ErrorCode::Unavailable, ChunkNumber::default());
    };
    let seen = chunk_for_read(cx, conversation, conversation.last_change);
    match read_receipts::page(conversation, &caller.user, read, shows_reads) {
        Ok(page) => answer_caller(cx, caller, Answer::Receipts(page), seen),
        Err(code) => refuse_by_state(cx, caller, code, seen),
    }
}
