//! Moves the cursors of all devices of a user with one event, and sends the receipts that follow from them.

use iris_vnode::{acknowledge, attach};

use crate::context::Context;
use crate::log::commit::commit;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::receipts::markers::send_receipts;

/// Commits the collected acknowledgements of the users whose ack timers have expired, or of all users while the worker
/// drains. Stops early if too many events are waiting to be committed.
pub(crate) fn run_due_acks(vnodes: &mut Vnodes, cx: &mut Context) {
    let mono = cx.clocks.mono;
    let least_ms = cx.config.limits.acknowledge_interval_ms;
    while let Some((due, slot)) = cx.delivery.due_acks.0.first().copied()
        && (due <= mono || cx.lifecycle.is_draining())
        && !cx.log.is_full(&cx.config.limits)
    {
        cx.delivery.due_acks.0.pop_first();
        if let Some(user) = vnodes.users.get_mut(slot).filter(|user| user.ack_timer.due == Some(due)) {
            user.ack_timer.fired(due, least_ms);
            move_cursors(vnodes, cx, slot);
        }
    }
}

/// Text of the defect that is reported if a user's ack timer fires while the user is not loaded. This should be
/// impossible, because users with a running timer are not evicted.
const NOT_LOADED: &str = "acknowledgements of a user who is not loaded";

/// Moves the cursors of the user's devices to the offsets that they have acknowledged, and sends the receipts for the
/// acknowledged messages. Both are committed in the same chunk.
fn move_cursors(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    let now = cx.clocks.now;
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let Some((vnode, state)) = vnodes.loaded_user(slot) else { return cx.defect(NOT_LOADED) };
    let has_moved = acknowledge::move_cursors(state);
    let has_given = send_receipts(vnodes, cx, slot, chunk);
    if !has_moved && !has_given {
        return;
    }
    let user = vnodes.users.get_mut(slot).and_then(|user| Some((&user.user, user.state.as_mut()?)));
    let Some((name, state)) = user else { return cx.defect(NOT_LOADED) };
    let event = attach::record_last_seen(state, name, now, chunk);
    commit(vnodes, cx, vnode, event, None);
    vnodes.note_unsent_receipts(slot, chunk);
    if let Some(hosted) = vnodes.get_mut(vnode) {
        hosted.users_with_new_cursors.insert(slot);
    }
}
