//! Commands of operators about a user's home.

use iris_server_limits::{HOME_MOVES_MAX, HOME_MOVES_WAITING_MAX};
use iris_types::{CellId, ErrorCode, Refusal, UserId};
use iris_vnode::account::DIRECTORY_HOME;
use iris_vnode::home::{HomeRow, Transfer};
use iris_vnode::move_step::MoveStep;

use crate::admin::{AdminAnswer, AdminId, HomeStatus, MoveOrder};
use crate::admission::overload::change_refusal;
use crate::answers::{after_commit, answer_admin, prove_ownership};
use crate::context::Context;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::regions::homes::row::{NOT_LOADED, home_row, send_step, store_home};
use crate::tasks::Effect;

/// Carries out `order`, if any, for the user in `slot`, who is at home here. Answers with the state of the user's home.
pub(crate) fn run_order(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    (slot, id): (UserRef, AdminId),
    order: Option<MoveOrder>,
) {
    let Some((user, mut row)) = home_row(vnodes, cx, slot) else { return cx.defect(NOT_LOADED) };
    let before = if let Some(Transfer::Leaving(to)) = row.transfer { Some(to) } else { None };
    let order = order.filter(|order| order.version == row.home.version);
    let moving_to = order.map_or(before, |order| cx.config.cells.other(order.to));
    if moving_to != before {
        if let Some(refusal) =
            moving_to.and_then(|to| refusal(cx, &user, &row, to)).or_else(|| change_refusal(cx))
        {
            return answer_admin(cx, id, AdminAnswer::Refused(refusal));
        }
        if let Some(to) = before {
            send_step(vnodes, cx, &user, to, MoveStep::Cancel { version: row.home.version + 1 });
        }
        row.transfer = moving_to.map(Transfer::Leaving);
        store_home(vnodes, cx, slot, row.clone());
    }
    let job = moving_to.and_then(|to| cx.regions.home_moves.departures.get(&to)?.running.get(&user));
    let status = HomeStatus { home: row.home, moving_to, rows_copied: job.map_or(0, |job| job.rows_sent) };
    let chunk = prove_ownership(cx);
    after_commit(cx, chunk, Effect::Admin { id, answer: AdminAnswer::Home(status) });
}

/// Returns the reason why a user cannot move to the cell `to`, if there is one.
fn refusal(cx: &Context, user: &UserId, row: &HomeRow, to: CellId) -> Option<Refusal> {
    // The directory is found by that name, but its rows do not begin with it.
    if !cx.config.cells.is_other(to) || user.as_str() == DIRECTORY_HOME || row.home.version >= HOME_MOVES_MAX
    {
        return Some(ErrorCode::NotAllowed.into());
    }
    let waiting = cx.regions.home_moves.departures.get(&to).map_or(0, |jobs| jobs.waiting.len());
    (waiting >= HOME_MOVES_WAITING_MAX).then(|| ErrorCode::Busy.into())
}
