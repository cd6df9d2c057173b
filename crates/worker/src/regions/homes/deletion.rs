//! Deletes the rows of a user who is not at home here: those that a move has left behind, and those of a copy that was given
//! up. Inbox entries cannot be deleted, and expire as all others do.

use std::ops::ControlFlow::{self, Break, Continue};
use std::task::Poll;

use bytes::Bytes;
use iris_tables::{Table, Window};
use iris_types::UserId;
use iris_vnode::events::CellEvent;
use iris_vnode::home::{HomeRow, Transfer};
use iris_vnode::move_step::{MoveStep, MovedRow};
use iris_vnode::rows;

use crate::admission::overload::overload_refusal;
use crate::context::Context;
use crate::lifecycle::Phase;
use crate::log::commit::commit;
use crate::memory::vnodes::Vnodes;
use crate::regions::homes::departure::Stop;
use crate::regions::homes::row::{home_row, send_step, store_home};
use crate::regions::homes::state::Scan;

/// Continues all deletions as far as possible.
pub(super) fn continue_deletions(vnodes: &mut Vnodes, cx: &mut Context) {
    let moves = &mut cx.regions.home_moves;
    while let Some(user) = moves.kept.take_due(cx.clocks.now) {
        moves.deletions.waiting.insert(user);
    }
    if let Some(at) = moves.kept.next_time() {
        moves.retry(cx.clocks.mono.plus_millis(at.millis_since(cx.clocks.now)));
    }
    let new = |user: &UserId| Scan::of(user, &[Table::UserKeys, Table::ConversationLists]);
    let mut users = cx.regions.home_moves.deletions.start(new);
    while let Some(user) = users.pop() {
        // The job has been replaced meanwhile.
        let Some(mut scan) = cx.regions.home_moves.deletions.running.remove(&user) else { continue };
        let stop = loop {
            if let Break(stop) = delete_page(vnodes, cx, &user, &mut scan) {
                break stop;
            }
        };
        if matches!(stop, Stop::Waiting) {
            cx.regions.home_moves.deletions.running.insert(user, scan);
        }
        if users.is_empty() && cx.regions.home_moves.deletions.has_next() {
            users = cx.regions.home_moves.deletions.start(new);
        }
    }
}

fn delete_page(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, scan: &mut Scan) -> ControlFlow<Stop> {
    let slot = may_continue_moves(cx).then(|| scan.loaded_user(vnodes, cx, user)).flatten();
    // A scan finds only committed rows.
    let committed = cx.log.committed;
    let slot = slot
        .filter(|slot| vnodes.loaded_user(*slot).is_some_and(|(_, state)| state.last_change <= committed));
    let (Some(slot), Some((_, mut row))) = (slot, slot.and_then(|slot| home_row(vnodes, cx, slot))) else {
        return Break(Stop::Waiting);
    };
    if matches!(row.transfer, Some(Transfer::Kept { .. })) {
        // A cell that rejoins must not take a part of the rows for all. The new row begins the job again.
        cx.log.open_chunk(&cx.config.limits);
        store_home(vnodes, cx, slot, HomeRow { transfer: Some(Transfer::Leftovers), ..row });
        return Break(Stop::Finished);
    }
    let Poll::Ready(page) = scan.next_page(vnodes, cx, user) else { return Break(Stop::Waiting) };
    cx.log.open_chunk(&cx.config.limits);
    if let Some(page) = page {
        delete(vnodes, cx, user, page);
        return Continue(());
    }
    // These go in one event, because a part of them would be malformed.
    let keys = rows::user_keys(user).into_iter().filter(|key| *key != rows::home_key(user));
    let state = keys.map(|key| key.slice(user.as_bytes().len() + 1..));
    let state = state.map(|key| MovedRow {
        table: Table::Users,
        window: Window::default(),
        key,
        value: Bytes::new(),
    });
    delete(vnodes, cx, user, state.collect());
    match &mut row.transfer {
        Some(Transfer::Arriving { from, attempt, is_ready, .. }) => {
            *is_ready = true;
            send_step(vnodes, cx, user, *from, MoveStep::Ready { attempt: *attempt });
        }
        transfer => *transfer = None,
    }
    store_home(vnodes, cx, slot, row);
    Break(Stop::Finished)
}

fn delete(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, mut rows: Vec<MovedRow>) {
    rows.iter_mut().for_each(|row| row.value = Bytes::new());
    if !rows.is_empty() {
        let vnode = cx.config.vnodes.of_user(user);
        commit(vnodes, cx, vnode, CellEvent::UserRows { user: user.clone(), rows }.into(), None);
    }
}

/// Returns `true` if moves may add to the log. Messages go first when the worker is busy.
pub(super) fn may_continue_moves(cx: &Context) -> bool {
    cx.lifecycle.phase == Phase::Serving && overload_refusal(cx).is_none()
}
