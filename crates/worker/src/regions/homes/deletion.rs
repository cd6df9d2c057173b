//! Deletes the rows of a user who is not at home here: those that a move has left behind, and those of a copy that was given
//! up. Inbox entries cannot be deleted, and expire as all others do.
//!
//! Before a move back deletes the rows that this cell has kept, the same job makes a [`Spare`] copy of them.

use std::ops::ControlFlow::{self, Break, Continue};
use std::task::Poll;

use bytes::Bytes;
use iris_tables::{Table, Window};
use iris_types::{Timestamp, UserId};
use iris_vnode::events::CellEvent;
use iris_vnode::home::{HomeRow, Spare, Transfer};
use iris_vnode::move_step::{MoveStep, MovedRow};
use iris_vnode::{rows, spare};

use crate::admission::overload::overload_refusal;
use crate::context::Context;
use crate::lifecycle::Phase;
use crate::log::commit::commit;
use crate::memory::vnodes::Vnodes;
use crate::regions::homes::departure::Stop;
use crate::regions::homes::row::{home_row, send_step, store_home};
use crate::regions::homes::state::{Deletion, Scan};

/// Continues all deletions as far as possible.
pub(super) fn continue_deletions(vnodes: &mut Vnodes, cx: &mut Context) {
    let moves = &mut cx.regions.home_moves;
    while let Some(user) = moves.kept.take_due(cx.clocks.settled()) {
        moves.deletions.waiting.insert(user);
    }
    if let Some(at) = moves.kept.next_time() {
        moves.retry(cx.clocks.mono.plus_millis(at.millis_since(cx.clocks.settled().get())));
    }
    let new = |_: &UserId| Deletion::default();
    let mut users = cx.regions.home_moves.deletions.start(new);
    while let Some(user) = users.pop() {
        // The job has been replaced meanwhile.
        let Some(mut job) = cx.regions.home_moves.deletions.running.remove(&user) else { continue };
        let stop = loop {
            if let Break(stop) = do_page(vnodes, cx, &user, &mut job) {
                break stop;
            }
        };
        if matches!(stop, Stop::Waiting) {
            cx.regions.home_moves.deletions.running.insert(user, job);
        }
        if users.is_empty() && cx.regions.home_moves.deletions.has_next() {
            users = cx.regions.home_moves.deletions.start(new);
        }
    }
}

/// The next thing that a job has to do. Each ends with a new home row, which begins the job again if more is left.
#[derive(Clone, Copy)]
enum Task {
    /// Deletes an earlier spare copy, and makes a new one.
    MakeSpare {
        version: u16,
        until: Timestamp,
    },
    DeleteRows,
    DeleteSpare,
    /// Marks kept rows or a spare copy for deletion first, because a cell that rejoins must not take a part of them for all.
    Expire,
}

impl Task {
    const fn of(row: &HomeRow) -> Self {
        match (row.transfer, row.spare) {
            (_, Some(Spare::Copying { version, until })) => Self::MakeSpare { version, until },
            (Some(Transfer::Leftovers | Transfer::Arriving { is_ready: false, .. }), _) => Self::DeleteRows,
            (_, Some(Spare::Obsolete)) => Self::DeleteSpare,
            _ => Self::Expire,
        }
    }

    /// Adds the rows that the task reads to `scan`.
    fn plan(self, scan: &mut Scan, user: &UserId) {
        match self {
            Self::MakeSpare { .. } => {
                scan.add_spare(user);
                scan.add_tables(user, &[Table::Users, Table::UserKeys, Table::ConversationLists]);
            }
            Self::DeleteRows => scan.add_tables(user, &[Table::UserKeys, Table::ConversationLists]),
            Self::DeleteSpare => scan.add_spare(user),
            Self::Expire => {}
        }
    }

    /// Returns what the task writes for a row that it has read.
    fn write(self, user: &UserId, row: MovedRow) -> MovedRow {
        match self {
            Self::MakeSpare { .. } if spare::original_of(row.table, &row.key_of(user)).is_none() => {
                spare::copy_of(row)
            }
            _ => MovedRow { value: Bytes::new(), ..row },
        }
    }
}

fn do_page(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, job: &mut Deletion) -> ControlFlow<Stop> {
    let slot = may_continue_moves(cx).then(|| job.scan.loaded_user(vnodes, cx, user)).flatten();
    // A scan finds only committed rows.
    let committed = cx.log.committed;
    let slot = slot
        .filter(|slot| vnodes.loaded_user(*slot).is_some_and(|(_, state)| state.last_change <= committed));
    let (Some(slot), Some((_, mut row))) = (slot, slot.and_then(|slot| home_row(vnodes, cx, slot))) else {
        return Break(Stop::Waiting);
    };
    let task = Task::of(&row);
    if !std::mem::replace(&mut job.has_begun, true) {
        task.plan(&mut job.scan, user);
    }
    let Poll::Ready(page) = job.scan.next_page(vnodes, cx, user) else { return Break(Stop::Waiting) };
    cx.log.open_chunk(&cx.config.limits);
    if let Some(page) = page {
        write_rows(vnodes, cx, user, page.into_iter().map(|row| task.write(user, row)).collect());
        return Continue(());
    }
    match task {
        Task::MakeSpare { version, until } => row.spare = Some(Spare::Whole { version, until }),
        Task::DeleteRows => finish_deletion(vnodes, cx, user, &mut row),
        Task::DeleteSpare => row.spare = None,
        Task::Expire => {
            if matches!(row.transfer, Some(Transfer::Kept { .. })) {
                row.transfer = Some(Transfer::Leftovers);
            }
            row.spare = row.spare.map(|_| Spare::Obsolete);
        }
    }
    store_home(vnodes, cx, slot, row);
    Break(Stop::Finished)
}

/// Deletes the rows in the table Users, and tells the old home if it waits for that.
fn finish_deletion(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, row: &mut HomeRow) {
    // These go in one event, because a part of them would be malformed.
    let keys = rows::user_keys(user).into_iter().filter(|key| *key != rows::home_key(user));
    let state = keys.map(|key| key.slice(user.as_bytes().len() + 1..));
    let state = state.map(|key| MovedRow {
        table: Table::Users,
        window: Window::default(),
        key,
        value: Bytes::new(),
    });
    write_rows(vnodes, cx, user, state.collect());
    match &mut row.transfer {
        Some(Transfer::Arriving { from, attempt, is_ready, .. }) => {
            *is_ready = true;
            send_step(vnodes, cx, user, *from, MoveStep::Ready { attempt: *attempt });
        }
        transfer => *transfer = None,
    }
}

fn write_rows(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, rows: Vec<MovedRow>) {
    if !rows.is_empty() {
        let vnode = cx.config.vnodes.of_user(user);
        commit(vnodes, cx, vnode, CellEvent::UserRows { user: user.clone(), rows }.into(), None);
    }
}

/// Returns `true` if moves may add to the log. Messages go first when the worker is busy.
pub(super) fn may_continue_moves(cx: &Context) -> bool {
    cx.lifecycle.phase == Phase::Serving && overload_refusal(cx).is_none()
}
