//! Parking of forwards whose recipients' rows cannot be read. Such a forward is stored at its destination and
//! confirmed, so that it does not block its stream. It is delivered once the rows can be read.

use iris_types::{ConversationId, Position, UserId, VnodeId};
use iris_vnode::events::{Dropped, ParkedEvent, SkippedEvent, UnparkedEvent};
use iris_vnode::move_step::MoveStep;
use iris_vnode::{ChunkNumber, Event, Forward, Recipient, deliver};

use crate::commands::Waiter;
use crate::context::Context;
use crate::delivery::forwards::{MissingState, act_on_forward, missing};
use crate::delivery::parked_forwards::ParkedForward;
use crate::delivery::unreadable::is_unreadable;
use crate::loading::user_conversations::wait_for_user_conversation;
use crate::log::commit::commit;
use crate::log::state::CommittedPosition;
use crate::memory::refs::{ConversationKey, NeededRows};
use crate::memory::vnodes::Vnodes;
use crate::regions::addresses::other_home;
use crate::regions::homes::row::send_step;
use crate::removal::record::record_delivered;
use crate::tasks::Task;

/// Parks a forward for those of its recipients whose rows cannot be read. Returns the forward for the remaining
/// recipients, for the caller to apply, or `None` if there are none. The caller must have loaded all readable state
/// that the forward needs.
pub(crate) fn park_unreadable(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    forward: Forward,
    (source, position): (VnodeId, Position),
    destination: VnodeId,
) -> Option<Forward> {
    if cx.delivery.parked.is_empty() {
        return Some(forward);
    }
    let (deliverable, parked) = match forward {
        Forward::Group { message, recipients } => {
            let can_receive = |one: &Recipient| vnodes.can_receive_entries(&one.user);
            let (deliverable, parked): (Vec<_>, Vec<_>) = recipients.into_iter().partition(can_receive);
            let of = |recipients: Vec<Recipient>| {
                let is_any = !recipients.is_empty();
                is_any.then(|| Forward::Group { message: message.clone(), recipients })
            };
            (of(deliverable), of(parked))
        }
        forward if vnodes.needed_by(&forward).is_some() => (None, Some(forward)),
        forward => (Some(forward), None),
    };
    if let Some(forward) = parked.map(Forward::without_body) {
        let parts = forward.per_user();
        commit(vnodes, cx, destination, Event::Parked(ParkedEvent { source, position, forward }), None);
        for (user, forward) in parts {
            let needed = vnodes.needed_by(&forward).unwrap_or_else(|| NeededRows::User(user.clone()));
            cx.delivery.parked.keep(needed.clone(), ParkedForward { user, source, position, forward });
            drop_surplus(vnodes, cx, destination, &needed);
        }
        cx.statistics.forwards_parked = cx.delivery.parked.count as u64;
    }
    deliverable
}

/// Drops the oldest forwards that are parked for the rows `needed`, while a limit on parked forwards is exceeded.
/// Dropped messages are still in their conversations, and the user's devices are told of a gap.
pub(crate) fn drop_surplus(vnodes: &mut Vnodes, cx: &mut Context, vnode: VnodeId, needed: &NeededRows) {
    while let Some(parked) = cx.delivery.parked.drop_surplus(needed) {
        commit_drop(vnodes, cx, vnode, parked, matches!(needed, NeededRows::User(_)));
    }
}

/// Ends the parking of a forward without delivering it. A deletion still removes the copies and previews in `vnode`.
fn commit_drop(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    parked: ParkedForward,
    is_for_inbox: bool,
) {
    let ParkedForward { user, source, position, forward } = parked;
    let dropped = is_for_inbox.then(|| Dropped::of(&forward));
    let event = UnparkedEvent { user, source, position, dropped };
    commit(vnodes, cx, vnode, Event::Unparked(event), None);
    cx.statistics.forwards_dropped += 1;
    if let Some(message) = forward.message() {
        record_delivered(vnodes, cx, vnode, message);
    }
}

/// Drops a forward that cannot be applied because of a defect. A message stays in its conversation, and the devices of
/// its recipients are told of a gap.
pub(crate) fn drop_forward(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    forward: Forward,
    (source, position): (VnodeId, Position),
    destination: VnodeId,
) {
    let is_for_inboxes = !matches!(forward, Forward::ReceiptMarkers { .. });
    let parts = forward.per_user();
    commit(vnodes, cx, destination, Event::Parked(ParkedEvent { source, position, forward }), None);
    for (user, forward) in parts {
        let parked = ParkedForward { user: user.clone(), source, position, forward };
        commit_drop(vnodes, cx, destination, parked, is_for_inboxes);
        if is_for_inboxes {
            if let Some(user) = vnodes.user_slot_mut(&user) {
                user.has_parked_forwards = true;
            }
            cx.delivery.parked.unreadable.entry(NeededRows::User(user.clone())).or_default().has_dropped =
                true;
            cx.tasks.push_back(Task::DeliverParked(NeededRows::User(user)));
        }
    }
}

/// Delivers the parked forwards that waited for the rows `needed`, which can be read again now. Stops while too many events
/// wait for their commit; then [`deliver_readable`] delivers the rest later.
pub(crate) fn deliver_parked(vnodes: &mut Vnodes, cx: &mut Context, needed: &NeededRows) {
    loop {
        if is_unreadable(cx, needed) {
            // The rows could not be read again while the delivery waited. The next read that succeeds starts it anew.
            return;
        }
        if cx.log.is_full(&cx.config.limits) {
            cx.delivery.parked.readable.insert(needed.clone());
            return;
        }
        let Some(one) = cx.delivery.parked.unreadable.get(needed) else { return }; // All were delivered before.
        if one.has_dropped {
            let chunk = cx.log.open_chunk(&cx.config.limits);
            // Only inboxes have offsets.
            if let NeededRows::User(user) = needed
                && !skip_offset(vnodes, cx, user, chunk)
            {
                return;
            }
            if let Some(one) = cx.delivery.parked.unreadable.get_mut(needed) {
                one.has_dropped = false;
            }
            continue;
        }
        let Some(front) = one.forwards.front() else { break }; // All are delivered.
        let forward = front.forward.clone();
        match missing(vnodes, cx, &forward) {
            MissingState::Nothing => deliver_front(vnodes, cx, needed),
            MissingState::UserConversation(slot, conversation) => {
                return wait_for_user_conversation(
                    vnodes,
                    cx,
                    slot,
                    conversation,
                    Waiter::Parked(Box::new(needed.clone())),
                );
            }
            MissingState::Room => {
                cx.delivery.parked.readable.insert(needed.clone());
                return;
            }
            // The delivery continues when the state is loaded.
            MissingState::User(_) | MissingState::Conversation(_) | MissingState::NotHere => return,
        }
    }
    cx.delivery.parked.unreadable.remove(needed);
    if let NeededRows::User(user) = needed
        && let Some(user) = vnodes.user_slot_mut(user)
    {
        user.has_parked_forwards = false;
    }
}

/// Makes a gap in a user's inbox by skipping one offset, after forwards for the user were dropped, or asks the user's home
/// to do so. Devices that notice the gap read the conversation list again. Returns `false`, and does nothing, if the user
/// is not loaded.
pub(crate) fn skip_offset(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, chunk: ChunkNumber) -> bool {
    let skipped = vnodes.user_index.get(user).copied().and_then(|slot| {
        let home = other_home(cx, vnodes.users.get(slot)?);
        let (vnode, state) = vnodes.loaded_user(slot)?;
        // Away from the home the event skips nothing, and only ends the pending work.
        let up_to = if home.is_some() { state.trimmed } else { deliver::next_offset(state, chunk)? };
        Some((slot, vnode, up_to, home))
    });
    // The delivery continues when the user is loaded.
    let Some((slot, vnode, up_to, home)) = skipped else { return false };
    let event = SkippedEvent { user: user.clone(), up_to };
    commit(vnodes, cx, vnode, Event::Skipped(event), Some(CommittedPosition::Skipped(slot, up_to)));
    home.into_iter().for_each(|home| send_step(vnodes, cx, user, home, MoveStep::Gap));
    true
}

fn deliver_front(vnodes: &mut Vnodes, cx: &mut Context, needed: &NeededRows) {
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let Some(kept) = cx.delivery.parked.take_front(needed) else {
        return cx.defect("a delivery of a parked forward that is gone");
    };
    cx.statistics.forwards_parked = cx.delivery.parked.count as u64;
    if let Forward::Block { user, other, .. } = &kept.forward
        && let conversation = ConversationId::direct(user, other)
        && !vnodes.has_user_conversation(user, conversation)
    {
        // The user's rows can be read again, but those of this conversation cannot.
        return cx.delivery.parked.keep(NeededRows::UserConversation(user.clone(), conversation), kept);
    }
    let ParkedForward { user, source, position, forward } = kept;
    let vnode = match &forward {
        Forward::ReceiptMarkers { target, .. } => cx.config.vnodes.of_target(&user, target),
        _ => cx.config.vnodes.of_user(&user),
    };
    let event = UnparkedEvent { user, source, position, dropped: None };
    commit(vnodes, cx, vnode, Event::Unparked(event), None);
    act_on_forward(vnodes, cx, forward, vnode, None, chunk);
}

/// Delivers parked forwards whose rows can be read again, but whose delivery was postponed, for example by
/// [`deliver_parked`] because too many events were waiting to be committed. Does nothing while there are too many.
pub(crate) fn deliver_readable(vnodes: &mut Vnodes, cx: &mut Context) {
    if !cx.delivery.parked.readable.is_empty() && !cx.log.is_full(&cx.config.limits) {
        for needed in std::mem::take(&mut cx.delivery.parked.readable) {
            deliver_parked(vnodes, cx, &needed);
        }
    }
}

impl Vnodes {
    /// Returns `true` if the user can receive entries: the user is loaded, and no older forward is parked.
    fn can_receive_entries(&self, user: &UserId) -> bool {
        let slot = self.user_index.get(user).and_then(|slot| self.users.get(*slot));
        slot.is_some_and(|user| user.state.is_some() && !user.has_parked_forwards)
    }

    /// Returns the rows that prevent the delivery of a forward with a single recipient, because they are not loaded or
    /// older forwards are parked for them. Returns `None` if the forward can be delivered.
    fn needed_by(&self, forward: &Forward) -> Option<NeededRows> {
        let user = match forward {
            Forward::ReceiptMarkers { user, target, .. } => {
                let key = ConversationKey::of(user, target);
                let slot = self.conversation_index.get(&key);
                let is_loaded = slot.is_some_and(|slot| self.is_conversation_loaded(*slot));
                return (!is_loaded).then_some(NeededRows::Conversation(key));
            }
            Forward::Entry { to, .. } => to,
            Forward::Group { recipients, .. } => &recipients.first()?.user,
            Forward::Block { user, .. }
            | Forward::Send { user, .. }
            | Forward::ConversationHome { user, .. } => user,
            Forward::Probe(probe) => &probe.user,
            Forward::Move(step) => &step.user,
            Forward::PassedOn(forward) => return self.needed_by(forward),
        };
        if !self.can_receive_entries(user) {
            return Some(NeededRows::User(user.clone()));
        }
        // Only a block needs the user conversation. Other forwards are delivered even if it cannot be read.
        let Forward::Block { other, .. } = forward else { return None };
        let conversation = ConversationId::direct(user, other);
        (!self.has_user_conversation(user, conversation))
            .then(|| NeededRows::UserConversation(user.clone(), conversation))
    }

    fn has_user_conversation(&self, user: &UserId, conversation: ConversationId) -> bool {
        let slot = self.user_index.get(user).and_then(|slot| self.users.get(*slot));
        slot.is_some_and(|user| user.conversations.contains_key(&conversation))
    }
}
