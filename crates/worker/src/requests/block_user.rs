//! Blocks another user, or ends the block. The vnode of the direct conversation decides; then the user's own devices
//! are informed.

use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, BlockUser};
use iris_types::{ConversationId, ErrorCode, Format, Target, UserId};
use iris_vnode::{ChunkNumber, Forward, block_user};

use crate::answers::{after_commit, answer_caller, chunk_for_read, refuse};
use crate::commands::enqueue::conversation_change;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::delivery::inbox::deliver_conversation_state;
use crate::delivery::streams::{is_direct, queue_forward};
use crate::loading::user_conversations::{change_user_conversation, ensure_user_conversation};
use crate::log::commit::commit;
use crate::memory::conversations::Address;
use crate::memory::refs::{ConversationRef, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::tasks::Effect;

pub(crate) fn block_user(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, block: BlockUser) {
    if block.user == caller.user {
        return refuse(cx, &caller, ErrorCode::NotAllowed, ChunkNumber::default());
    }
    let target = Target::User(block.user.clone());
    conversation_change(vnodes, cx, caller, &target, ConversationCommand::Block(block));
}

pub(crate) fn decide_block(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    block: &BlockUser,
) {
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let loaded = vnodes.conversations.get_mut(slot).and_then(|state| {
        state.was_unused = false;
        let conversation = state.conversation.as_mut()?;
        Some((state.vnode, conversation))
    });
    let Some((vnode, conversation)) = loaded else {
        return cx.defect("a block in a conversation that is not loaded");
    };
    if let Some(event) = block_user::decide(conversation, &caller.user, block.on, chunk) {
        if !is_planted(Bug::BlockNotStored) {
            commit(vnodes, cx, vnode, event, None);
        }
        let address = vnodes.address_for_entry(cx, slot, &caller.user);
        send_block(vnodes, cx, vnode, (&caller.user, address), &block.user, block.on, chunk);
    }
    let seen = vnodes.conversations.get(slot).and_then(|state| state.conversation.as_ref());
    let seen = seen.map_or(chunk, |conversation| chunk_for_read(cx, conversation, conversation.last_change));
    answer_caller(cx, caller, Answer::Done, seen);
}

/// Tells the vnode of `user` that the direct conversation with `other` has stored a block or its end.
pub(crate) fn send_block(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: iris_types::VnodeId,
    (user, Address { vnode: destination, version }): (&UserId, Address),
    other: &UserId,
    on: bool,
    chunk: ChunkNumber,
) {
    let conversation = ConversationId::direct(user, other);
    let slot = vnodes.user_index.get(user).copied();
    let slot = slot.filter(|slot| {
        vnodes.users.get(*slot).is_some_and(|user| user.takes_entries(version))
            && ensure_user_conversation(vnodes, cx, *slot, conversation)
    });
    match slot {
        Some(slot) if is_direct(vnodes, cx, source, destination) => {
            take_block(vnodes, cx, slot, other, on, chunk);
        }
        _ => {
            let forward = Forward::Block { user: user.clone(), version, other: other.clone(), on };
            queue_forward(vnodes, cx, source, destination, forward, chunk);
        }
    }
}

/// Sets (`on` is `true`) or clears the `BLOCKED` flag in the user conversation of the user in `slot` with `other`, and
/// tells the user's devices. This is the second step of blocking a user: the vnode of the direct conversation has
/// already stored the change.
pub(crate) fn take_block(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    other: &UserId,
    on: bool,
    chunk: ChunkNumber,
) {
    let Some(conversation) = vnodes.users.get(slot).map(|user| ConversationId::direct(&user.user, other))
    else {
        return cx.defect("a block for a user who is not in memory");
    };
    let has_names = cx.format >= Format::GROUP_BLOCKS;
    let mut has_changed = false;
    change_user_conversation(vnodes, cx, slot, conversation, chunk, |user_conversation| {
        has_changed = user_conversation.set_block(other, on, has_names);
        has_changed
    });
    if has_changed {
        deliver_conversation_state(vnodes, cx, slot, conversation, chunk);
        after_commit(cx, chunk, Effect::ReevaluatePresence { slot, about: Some(other.clone()) });
    }
}
