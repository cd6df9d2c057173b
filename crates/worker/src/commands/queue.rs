//! Removal of commands from a conversation's queue.

use iris_types::{ErrorCode, VnodeId};
use iris_vnode::ChunkNumber;

use crate::answers::refuse;
use crate::commands::QueuedCommand;
use crate::context::Context;
use crate::memory::refs::{ConversationRef, UserRef};
use crate::memory::vnodes::Vnodes;

/// Refuses all queued commands of a conversation.
pub(crate) fn refuse_queue(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, code: ErrorCode) {
    while let Some(pending) = take_front(vnodes, cx, slot) {
        refuse(cx, &pending.caller, code, ChunkNumber::default());
    }
}

#[inline]
pub(crate) fn take_front(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
) -> Option<QueuedCommand> {
    take_queued(vnodes, cx, slot, 0)
}

#[inline]
pub(crate) fn take_queued(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    place: usize,
) -> Option<QueuedCommand> {
    let queue = &mut vnodes.conversations.get_mut(slot)?.queue;
    // A command is large. Reading it before it leaves the queue saves copies.
    let pending = queue.get(place)?;
    cx.loading.waiting = cx.loading.waiting.saturating_sub(1);
    cx.loading.waiting_bytes = cx.loading.waiting_bytes.saturating_sub(pending.bytes());
    for user in pending.pinned.iter().flatten().copied() {
        if let Some(user) = vnodes.users.get_mut(user) {
            user.pins = user.pins.saturating_sub(1);
        }
    }
    if queue.len() > 1 {
        return if place == 0 { queue.pop_front() } else { queue.remove(place) };
    }
    // An empty queue still holds several times the memory of the rest of a conversation, and most conversations are idle.
    let mut queue = std::mem::take(queue);
    if queue.capacity() > 1 {
        return queue.pop_front();
    }
    cx.loading.spare_queue = queue;
    cx.loading.spare_queue.pop_front()
}

impl Vnodes {
    /// Lets the `users` of a vnode that is being released leave memory although commands of other vnodes wait with them. Such a
    /// command may be waiting for an answer of the vnode's next owner, and goes on as for users of another worker.
    pub(crate) fn unpin_users_of(&mut self, vnode: VnodeId, users: &[UserRef]) {
        if users.iter().all(|slot| self.users.get(*slot).is_none_or(|user| user.pins == 0)) {
            return;
        }
        let waiting = self.conversations.iter().filter(|(_, state)| !state.queue.is_empty());
        for slot in waiting.map(|(slot, _)| slot).collect::<Vec<_>>() {
            let front = self.conversations.get_mut(slot).and_then(|state| state.queue.front_mut());
            // The command has pinned nobody.
            let Some(pinned) = front.and_then(|front| front.pinned.as_mut()) else { continue };
            pinned.retain(|slot| {
                let leaving = self.users.get_mut(*slot).filter(|user| user.vnode == vnode);
                leaving.map(|user| user.pins = user.pins.saturating_sub(1)).is_none()
            });
        }
    }
}
