//! Applies the forwards of a stream in order, each when all state that it needs is loaded.

use iris_types::{InboxItem, Position, UserId, VnodeId};
use iris_vnode::{Event, Forward};

use crate::commands::Waiter;
use crate::context::Context;
use crate::defects::Decision;
use crate::delivery::forwards::{MissingState, act_on_forward, missing};
use crate::delivery::parked::{drop_forward, park_unreadable};
use crate::delivery::streams::{confirm_watermark, set_watermark};
use crate::loading::user_conversations::wait_for_user_conversation;
use crate::loading::users::wait_for_user;
use crate::log::cadence::ride_along_if;
use crate::log::commit::commit;
use crate::memory::vnodes::Vnodes;
use crate::regions::cells::arrivals::{missing_for_twin, spread};
use crate::regions::cells::queued::begin_decision;
use crate::regions::cells::state::TwinStream;
use crate::regions::restores::{is_outdated, record_seen};

/// Applies the forwards of a stream in order, up to the first whose state is not loaded.
pub(crate) fn apply_ready_forwards(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    destination: VnodeId,
) {
    let twin = cx.config.cells.behind(source).map(|from| TwinStream { from, vnode: destination });
    if twin.is_some_and(|stream| cx.regions.streams.is_deciding(stream)) {
        return;
    }
    loop {
        cx.deciding = None;
        let incoming = vnodes.get(destination).and_then(|hosted| hosted.incoming.get(&source));
        let next = incoming.and_then(|incoming| incoming.queue.front().cloned());
        let Some((position, forward)) = next else { return }; // All that have arrived are applied.
        let decision = Decision::Forward { source, destination, position };
        let is_given_up = cx.defects.gives_up(&decision);
        cx.deciding = Some(decision);
        let (forward, twin) = match forward.decode() {
            // These come from a twin, but are for users of this vnode.
            Ok(Forward::PassedOn(forward)) => (Ok(*forward), None),
            Ok(forward @ Forward::Move(_)) if !is_given_up => (Ok(forward), None),
            forward => (forward, twin),
        };
        if is_given_up {
            // The recipients of a forward from a twin are not in this vnode, so nothing can be kept for them.
            let forward = forward.ok().filter(|_| twin.is_none());
            apply_forward(vnodes, cx, Applied::Dropped(forward), source, destination, position);
            continue;
        }
        let Ok(forward) = forward else {
            let what = format!("forward {position} from vnode {} to {}", source.0, destination.0);
            return cx.stop(crate::output::StopReason::Defect(format!("{what} is malformed")));
        };
        if cx.log.is_full(&cx.config.limits) {
            cx.delivery.forwards.awaiting_log.insert((source, destination));
            return;
        }
        let missing = match twin {
            Some(_) => missing_for_twin(vnodes, cx, &forward, destination),
            None => missing(vnodes, cx, &forward),
        };
        if !matches!(missing, MissingState::Nothing) {
            return wait_for(vnodes, cx, missing, (source, destination), &forward);
        }
        let rides = is_receipt(&forward);
        let forward = match (forward, twin) {
            (Forward::Send { send, .. }, Some(stream)) if is_outdated(vnodes, stream, position, &send) => {
                Applied::Outdated
            }
            (Forward::Send { user, device, send }, Some(stream)) => {
                return begin_decision(vnodes, cx, stream, (user, device), *send);
            }
            (forward, Some(stream)) if !is_for_conversation(vnodes, &forward) => {
                Applied::Spread(forward, stream)
            }
            (forward, _) => Applied::Delivered(forward),
        };
        ride_along_if(rides, cx, |cx| apply_forward(vnodes, cx, forward, source, destination, position));
    }
}

const fn is_receipt(forward: &Forward) -> bool {
    matches!(
        forward,
        Forward::ReceiptMarkers { .. }
            | Forward::Entry { item: InboxItem::Receipt(_) | InboxItem::GroupReceipt(_), .. }
    )
}

/// Returns `true` for receipt markers that this vnode has to apply or to pass on.
fn is_for_conversation(vnodes: &Vnodes, forward: &Forward) -> bool {
    matches!(forward, Forward::ReceiptMarkers { target, .. } if !vnodes.is_unknown_group(target))
}

/// Lets a stream wait until the state that its next forward misses is there.
fn wait_for(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    missing: MissingState,
    (source, destination): (VnodeId, VnodeId),
    forward: &Forward,
) {
    match missing {
        MissingState::Nothing | MissingState::Room => {
            _ = cx.delivery.forwards.awaiting_log.insert((source, destination))
        }
        MissingState::Conversation(slot) => {
            let state = vnodes.conversations.get_mut(slot);
            if let Some(state) = state.filter(|state| !state.streams.contains(&(source, destination))) {
                state.streams.push((source, destination));
            }
        }
        MissingState::User(slot) => {
            pin_recipients(vnodes, cx, source, destination, forward);
            wait_for_user(vnodes, cx, slot, Waiter::Stream { source, destination });
        }
        MissingState::UserConversation(slot, conversation) => {
            pin_recipients(vnodes, cx, source, destination, forward);
            wait_for_user_conversation(
                vnodes,
                cx,
                slot,
                conversation,
                Waiter::Stream { source, destination },
            );
        }
        MissingState::NotHere => drop_queued_forwards(vnodes, cx, source, destination),
    }
}

/// Resumes the streams that were paused because too many events were waiting to be committed. Does nothing if there are
/// still too many.
pub(crate) fn apply_waiting_forwards(vnodes: &mut Vnodes, cx: &mut Context) {
    if cx.delivery.forwards.awaiting_log.is_empty() || cx.log.is_full(&cx.config.limits) {
        return;
    }
    for (source, destination) in std::mem::take(&mut cx.delivery.forwards.awaiting_log) {
        apply_ready_forwards(vnodes, cx, source, destination);
    }
}

/// Prevents the eviction of a forward's recipients until all of them are loaded.
fn pin_recipients(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    destination: VnodeId,
    forward: &Forward,
) {
    if cx.delivery.forwards.pinned.contains_key(&(source, destination)) {
        return;
    }
    let users: Vec<UserId> = forward.users_to_load().cloned().collect();
    for user in &users {
        if let Some(user) = vnodes.user_slot_mut(user) {
            user.pins += 1;
        }
    }
    cx.delivery.forwards.pinned.insert((source, destination), users);
}

fn unpin_recipients(vnodes: &mut Vnodes, cx: &mut Context, source: VnodeId, destination: VnodeId) {
    for user in cx.delivery.forwards.pinned.remove(&(source, destination)).unwrap_or_default() {
        if let Some(user) = vnodes.user_slot_mut(&user) {
            user.pins = user.pins.saturating_sub(1);
        }
    }
}

/// A forward that has arrived, and the decision to deliver or to drop it.
enum Applied {
    /// The forward is delivered. All rows that it needs are loaded, or known to be unreadable.
    Delivered(Forward),
    /// The forward comes from a twin, and goes on to the vnodes of its recipients.
    Spread(Forward, TwinStream),
    /// The forward is dropped, because it has stopped the worker too often. `None` means that it cannot be decoded.
    Dropped(Option<Forward>),
    /// The forward is a queued message that its sender has to encrypt again, because this cell was restored.
    Outdated,
}

fn apply_forward(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    forward: Applied,
    source: VnodeId,
    destination: VnodeId,
    position: Position,
) {
    let chunk = cx.log.open_chunk(&cx.config.limits);
    unpin_recipients(vnodes, cx, source, destination);
    if let Some(incoming) = vnodes.get_mut(destination).and_then(|hosted| hosted.incoming.get_mut(&source)) {
        incoming.queue.pop_front();
    }
    set_watermark(vnodes, cx, source, destination, position, chunk);
    match forward {
        Applied::Delivered(forward) => {
            if let Some(from) = cx.config.cells.behind(source) {
                record_seen(vnodes, cx, TwinStream { from, vnode: destination }, &forward, true);
            }
            if let Some(forward) = park_unreadable(vnodes, cx, forward, (source, position), destination) {
                act_on_forward(vnodes, cx, forward, destination, Some((source, position)), chunk);
            }
        }
        Applied::Spread(forward, stream) => {
            commit(vnodes, cx, destination, Event::ForwardApplied { source, position }, None);
            record_seen(vnodes, cx, stream, &forward, false);
            spread(vnodes, cx, forward, stream, chunk);
        }
        Applied::Outdated => {
            commit(vnodes, cx, destination, Event::ForwardApplied { source, position }, None)
        }
        Applied::Dropped(Some(forward)) => drop_forward(vnodes, cx, forward, (source, position), destination),
        Applied::Dropped(None) => {
            cx.statistics.forwards_dropped += 1;
            commit(vnodes, cx, destination, Event::ForwardApplied { source, position }, None);
        }
    }
    confirm_watermark(vnodes, cx, source, destination);
}

pub(crate) fn drop_queued_forwards(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    destination: VnodeId,
) {
    unpin_recipients(vnodes, cx, source, destination);
    let hosted = vnodes.get_mut(destination);
    if let Some(incoming) = hosted.and_then(|hosted| hosted.incoming.get_mut(&source)) {
        incoming.queue.clear();
    }
}
