//! Limits the memory that the rows of new messages take. A message to a large group creates rows for each member, so a
//! few such messages could exhaust a worker's memory. They therefore wait in their conversation's queue until a flush
//! has freed enough, while other conversations continue.

use iris_types::limits::{FREE_MEMORY_DIVISOR, WAITING_BYTES_MAX};
use iris_vnode::EntryBody;
use iris_vnode::events::ENTRY_ROWS_BYTES;

use crate::commands::ConversationCommand;
use crate::context::Context;
use crate::delivery::members::members_by_vnode;
use crate::key_log::state::UploadId;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;

/// Size in bytes of a decision's new rows below which the decision never waits for memory.
const SMALL_BYTES: usize = 128 * 1_024; // layout

/// Returns `true` if there is memory for the rows that the next command of a conversation creates. If not, the command
/// waits until a flush has freed enough.
pub(crate) fn has_room(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef) -> bool {
    let bytes = row_bytes_of_next(vnodes, cx, slot);
    if cx.has_room_for(bytes) {
        return true;
    }
    if let Some(state) = vnodes.conversations.get_mut(slot)
        && !std::mem::replace(&mut state.awaits_room, true)
    {
        cx.room.waiting.push_back(state.key);
    }
    false
}

/// Returns the approximate size in bytes of the rows that the next command of a conversation creates, if it is a
/// message to a group, or a key event. Returns 0 for other commands.
pub(crate) fn row_bytes_of_next(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef) -> usize {
    let next = vnodes.conversations.get(slot).and_then(|state| Some((state.id, state.queue.front()?)));
    let Some((conversation, next)) = next else { return 0 }; // The queue is empty.
    let body = match &next.command {
        ConversationCommand::Send(send) => send.body.clone(),
        // Only parts that have arrived count. Otherwise anybody could hold up the queue by naming many.
        ConversationCommand::PutKeyEvent(put) => {
            let upload = UploadId::new(&next.caller.user, conversation, put.after, put.hash);
            return cx.uploads.bytes(&upload) + put.rest.len();
        }
        // Other commands are small.
        _ => return 0,
    };
    let members = members_by_vnode(vnodes, cx, slot)
        .map_or(0, |homes| homes.iter().map(|(_, users)| users.len()).sum());
    let entry = EntryBody::for_entries(&body, members, cx.config.limits.body_copies_bytes_max);
    body.bytes().len() + members * (ENTRY_ROWS_BYTES + entry.stored_bytes())
}

/// Returns `true` if another command may be queued for a conversation. Returns `false` only if the conversation waits
/// for room in the memory tables, and the bodies in all queues take at least half of their limit in bytes. This keeps
/// the other half for conversations that can make progress.
pub(crate) fn may_queue(vnodes: &Vnodes, cx: &Context, slot: ConversationRef) -> bool {
    let awaits_room = vnodes.conversations.get(slot).is_some_and(|state| state.awaits_room);
    !awaits_room || cx.loading.waiting_bytes < WAITING_BYTES_MAX / 2
}

impl Context {
    /// Returns `true` if the memory tables have room for a decision that creates `bytes` of rows. Small decisions
    /// always pass. Larger ones need a multiple of their size to be free, so that the largest wait first. The required
    /// amount is capped, so that even the largest decision passes after a flush.
    pub(crate) fn has_room_for(&self, bytes: usize) -> bool {
        let max = self.config.limits.dirty_bytes_max;
        let free = max.saturating_sub(self.held_bytes());
        bytes < SMALL_BYTES || bytes.min(max / (2 * FREE_MEMORY_DIVISOR)) <= free / FREE_MEMORY_DIVISOR
    }
}
