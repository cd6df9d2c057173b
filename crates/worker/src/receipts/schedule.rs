//! Sets the timers for sending receipts and for committing acknowledgements.

use iris_server_limits::{CATCH_UP_MS, DELAYED_RECEIPTS_MS, GROUP_RECEIPT_INTERVAL_MS};
use iris_types::planted::{Bug, is_planted};
use iris_types::shedding::Class;
use iris_types::{Monotonic, VnodeId};
use iris_vnode::ChunkNumber;
use iris_vnode::rows::UnsentReceipts;

use crate::admission::overload::sheds;
use crate::context::Context;
use crate::memory::refs::{ConversationRef, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::receipts::state::AckTimer;

/// Schedules receipts for the authors of messages in a group, [`GROUP_RECEIPT_INTERVAL_MS`] from now, unless they are
/// scheduled already. All receipt markers that arrive until then are reported together. Overload makes the interval longer.
pub(crate) fn schedule_group_receipts(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef) {
    let delay_ms = if sheds(cx, Class::Receipts) { DELAYED_RECEIPTS_MS } else { GROUP_RECEIPT_INTERVAL_MS };
    let at = cx.clocks.mono.plus_millis(delay_ms);
    if let Some(state) = vnodes.conversations.get_mut(slot)
        && !std::mem::replace(&mut state.has_receipts_scheduled, true)
    {
        cx.delivery.group_receipts.due.insert((at, slot));
        let (vnode, group) = (state.vnode, state.id);
        if let Some(hosted) = vnodes.get_mut(vnode) {
            hosted.owed_receipts.add(UnsentReceipts::InGroup(group));
        }
    }
}

/// Schedules the receipts that the vnode's previous owner left unsent. `receipts` names the user who has to send them,
/// or the group whose authors have to get them.
pub(crate) fn restore_unsent_receipts(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    receipts: UnsentReceipts,
) {
    if let Some(hosted) = vnodes.get_mut(vnode) {
        hosted.owed_receipts.restore(receipts.clone());
        cx.delivery.group_receipts.to_load.insert(receipts);
    }
}

/// Sets the user's ack timer, which commits the collected acknowledgements. It fires one interval after it last fired,
/// but not sooner than `acknowledge_interval_ms` from now. A timer that is set to an earlier time is not changed.
///
/// Under overload it fires after [`DELAYED_RECEIPTS_MS`]. That causes no reads of the inbox, because an acknowledgement
/// still makes it fire soon if the user's recent entries are nearly full.
pub(crate) fn schedule_ack(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    let mono = cx.clocks.mono;
    if sheds(cx, Class::Receipts) {
        if is_planted(Bug::DelayedReceiptsDropped) {
            return;
        }
        return schedule_ack_by(vnodes, cx, slot, |_| mono.plus_millis(DELAYED_RECEIPTS_MS));
    }
    let least_ms = cx.config.limits.acknowledge_interval_ms;
    // In a cluster, a burst of receipts delays all messages, because each receipt needs commits on several cores. On a
    // single server it saves writes, because the receipts for one connection leave together.
    let spread_by = cx.lifecycle.is_member.then_some(slot);
    schedule_ack_by(vnodes, cx, slot, |timer| timer.next(spread_by, mono, least_ms));
}

/// Sets the user's ack timer to fire at most `acknowledge_interval_ms` from now, even if the timer's interval has grown
/// longer. Used if the commit is urgent, for example because a request waits for it.
pub(crate) fn schedule_ack_soon(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    let due = cx.clocks.mono.plus_millis(cx.config.limits.acknowledge_interval_ms);
    schedule_ack_by(vnodes, cx, slot, |_| due);
}

/// Makes the user's ack timer fire now if it is running, so that the collected acknowledgements are committed without
/// further delay.
pub(crate) fn hurry_acks(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    let now = cx.clocks.mono;
    if vnodes.users.get(slot).is_some_and(|user| user.ack_timer.is_due()) {
        schedule_ack_by(vnodes, cx, slot, |_| now);
    }
}

/// Moves the timers of the receipts that are scheduled for `groups` to now, so that they are sent without further
/// delay.
pub(crate) fn hurry_group_receipts(cx: &mut Context, groups: &[ConversationRef]) {
    let now = cx.clocks.mono;
    let due = &mut cx.delivery.group_receipts.due;
    let hurried: Vec<_> = due.extract_if(.., |(at, slot)| *at > now && groups.contains(slot)).collect();
    due.extend(hurried.into_iter().map(|(_, slot)| (now, slot)));
}

/// Makes all ack timers and the timers of all groups fire within [`CATCH_UP_MS`], because overload no longer delays receipts.
pub(crate) fn hurry_delayed_receipts(vnodes: &mut Vnodes, cx: &mut Context) {
    let now = cx.clocks.mono;
    let users: Vec<UserRef> = cx.delivery.due_acks.0.iter().map(|(_, slot)| *slot).collect();
    for slot in users {
        if vnodes.users.get(slot).is_some_and(|user| user.ack_timer.is_due()) {
            schedule_ack_by(vnodes, cx, slot, |_| now.plus_millis(slot.spread(CATCH_UP_MS)));
        }
    }
    let groups = &mut cx.delivery.group_receipts.due;
    *groups = std::mem::take(groups)
        .into_iter()
        .map(|(at, slot)| (at.min(now.plus_millis(slot.spread(CATCH_UP_MS))), slot))
        .collect();
}

fn schedule_ack_by(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    due: impl FnOnce(&AckTimer) -> Monotonic,
) {
    let Some(user) = vnodes.users.get_mut(slot) else {
        return cx.defect("acknowledgements of a user who is not in memory");
    };
    let due = due(&user.ack_timer);
    if user.ack_timer.due.is_none_or(|planned| due < planned) {
        if let Some(planned) = user.ack_timer.due.replace(due) {
            cx.delivery.due_acks.0.remove(&(planned, slot));
        }
        cx.delivery.due_acks.0.insert((due, slot));
    }
}

impl Vnodes {
    /// Records that all receipts for the authors of messages in a group are sent once `chunk` is committed.
    pub(crate) fn group_receipts_sent(&mut self, slot: ConversationRef, chunk: ChunkNumber) {
        if let Some(state) = self.conversations.get(slot)
            && let Some(hosted) = self.by_id.get_mut(usize::from(state.vnode.0)).and_then(Option::as_mut)
        {
            hosted.owed_receipts.mark_sent(&UnsentReceipts::InGroup(state.id), chunk);
        }
    }

    /// Updates the vnode's record of whether the user in `slot` has unsent receipts. If the user has none left, the
    /// record is cleared once `chunk`, which contains the last of them, is committed.
    pub(crate) fn note_unsent_receipts(&mut self, slot: UserRef, chunk: ChunkNumber) {
        // The receipts of a user who is not in memory are noted when the user is loaded.
        let Some(user) = self.users.get(slot) else { return };
        let devices = user.state.as_ref().and_then(|state| state.devices.as_deref());
        let has_unsent_receipts = user.holds_receipts
            || devices.is_some_and(|devices| devices.receipts_sent_up_to < devices.greatest_cursor());
        let hosted = self.by_id.get_mut(usize::from(user.vnode.0)).and_then(Option::as_mut);
        match hosted.map(|hosted| &mut hosted.owed_receipts) {
            Some(owed) if has_unsent_receipts => owed.add(UnsentReceipts::ByUser(user.user.clone())),
            Some(owed) if !owed.is_empty() => {
                owed.mark_sent(&UnsentReceipts::ByUser(user.user.clone()), chunk);
            }
            _ => {}
        }
    }
}
