//! Sends receipts to the authors of messages in groups. Also sends receipts that were held back because a stream was
//! full, and receipts that were not sent before a restart.

use std::collections::BTreeSet;

use iris_server_limits::{UNSENT_RECEIPT_LOADS_MAX, UNSENT_RECEIPT_LOADS_MS};
use iris_types::{InboxItem, Offset, VnodeId};
use iris_vnode::receipts;
use iris_vnode::rows::UnsentReceipts;

use crate::context::Context;
use crate::delivery::inbox::{deliver, push_entry};
use crate::loading::conversations::ensure_group;
use crate::loading::users::ensure_user;
use crate::log::commit::commit;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::receipts::schedule::schedule_ack_soon;

/// Resumes receipts that were held back because a stream was full, if the stream has room again.
pub(crate) fn resume_receipts(vnodes: &mut Vnodes, cx: &mut Context) {
    if cx.delivery.streams.holding_receipts.is_empty() {
        return;
    }
    let max = cx.config.limits.stream_backlog_max / 2;
    let holding = std::mem::take(&mut cx.delivery.streams.holding_receipts);
    let (full, free): (BTreeSet<_>, BTreeSet<_>) =
        holding.into_iter().partition(|(source, destination)| vnodes.backlog(*source, *destination) > max);
    cx.delivery.streams.holding_receipts = full;
    for source in free.into_iter().map(|(source, _)| source).collect::<BTreeSet<VnodeId>>() {
        if let Some(hosted) = vnodes.get(source) {
            cx.delivery.group_receipts.to_load.extend(hosted.owed_receipts.by_users());
        }
    }
}

/// Loads the next batch of users and groups that have unsent receipts, unless the last batch was too recent. Loading a
/// user or group makes the worker send its receipts.
pub(crate) fn load_unsent_receipts(vnodes: &mut Vnodes, cx: &mut Context) {
    if cx.delivery.group_receipts.to_load.is_empty() || cx.delivery.group_receipts.next_load > cx.clocks.mono
    {
        return;
    }
    cx.delivery.group_receipts.next_load = cx.clocks.mono.plus_millis(UNSENT_RECEIPT_LOADS_MS);
    for _ in 0..UNSENT_RECEIPT_LOADS_MAX {
        match cx.delivery.group_receipts.to_load.pop_first() {
            Some(UnsentReceipts::InGroup(group)) => drop(ensure_group(vnodes, cx, group)),
            Some(UnsentReceipts::ByUser(user)) => {
                if let Some(slot) = ensure_user(vnodes, cx, &user) {
                    retry_held_receipts(vnodes, cx, slot);
                }
            }
            None => return,
        }
    }
}

/// Schedules the user's receipts again if some were held back because a stream was full. Some that were sent may be
/// repeated, which changes nothing.
fn retry_held_receipts(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    if let Some(user) = vnodes.users.get_mut(slot)
        && std::mem::take(&mut user.holds_receipts)
    {
        user.receipts_handled_up_to = Offset::ZERO;
        schedule_ack_soon(vnodes, cx, slot);
    }
}

pub(crate) fn send_group_receipts(vnodes: &mut Vnodes, cx: &mut Context) {
    while let Some((at, slot)) = cx.delivery.group_receipts.due.first().copied()
        && at <= cx.clocks.mono
        && !cx.log.is_full(&cx.config.limits)
    {
        cx.delivery.group_receipts.due.pop_first();
        let now = cx.clocks.now;
        let chunk = cx.log.open_chunk(&cx.config.limits);
        let loaded = vnodes.conversations.get_mut(slot).and_then(|state| {
            state.has_receipts_scheduled = false;
            Some((state.vnode, state.conversation.as_mut()?))
        });
        let Some((vnode, conversation)) = loaded else {
            return cx.defect("receipts of a group that is not loaded");
        };
        for (author, receipt, event) in receipts::take_group_receipts(conversation, now, chunk) {
            commit(vnodes, cx, vnode, event, None);
            let home = vnodes.address_for_entry(cx, slot, &author);
            if let Some(delivered) =
                deliver(vnodes, cx, vnode, (&author, home), InboxItem::GroupReceipt(receipt), chunk)
            {
                push_entry(cx, delivered, None, chunk);
            }
        }
        vnodes.group_receipts_sent(slot, chunk);
    }
}
