//! One cell's part in the rebalancing of its region: it looks at its users, vnode by vnode, and moves those who belong elsewhere.
//!
//! All state is in one row, so any core can take the next step. A step that fails stores nothing. The next one finds the users
//! whom it has ordered to move, or finds them gone. Moves themselves yield to messages, and wait for a cell that is out of reach.

use futures_util::future::join_all;
use iris_admin::operator::{Operator as _, UNAVAILABLE};
use iris_admin::weights::{Progress, Rebalancing};
use iris_server_limits::{REBALANCE_USERS_PER_SECOND_MAX, SETTINGS_READ_MS};
use iris_types::{CellId, ErrorCode, Refusal, UserId};
use iris_worker::MoveOrder;
use iris_worker::account::{AccountAnswer, AccountRefusal, CellCall, CellRow, UserCursor, Weights};
use tokio::time::{Duration, Instant};

use crate::core_operator::CoreOperator;

/// The state of a user for whom a step has tried to do something.
enum Outcome {
    Moving,
    Moved,
    /// The user is here, and is not leaving by this rebalancing.
    Stays,
    Refused,
}

/// Takes the step of one second. Without an `order`, cancels the moves that are still copying.
pub(super) async fn step(
    core: &CoreOperator<'_>,
    order: Option<Rebalancing>,
    weights: &Weights,
) -> Result<(), AccountRefusal> {
    let stored = core.progress(core.cells().own()).await?;
    let mut progress = stored.clone();
    if order.is_some() && order != progress.order {
        progress = Progress { order, moving: progress.moving, ..Progress::default() };
    }
    let moving: Vec<UserId> = progress.moving.drain(..).filter_map(|name| name.parse().ok()).collect();
    let outcomes: Vec<_> = moving.iter().map(|user| follow(core, user, order.is_none())).collect();
    for (user, outcome) in moving.iter().zip(join_all(outcomes).await) {
        // A user whose new home does not answer keeps the place, which holds further moves back.
        count(&mut progress, user, outcome.unwrap_or(Outcome::Moving));
    }
    if let Some(order) = order {
        let most = order.users_per_second.min(REBALANCE_USERS_PER_SECOND_MAX) as usize;
        let leavers = find_leavers(core, &mut progress, weights, most).await?;
        let outcomes: Vec<_> = leavers.iter().map(|(user, to)| begin_move(core, user, *to)).collect();
        for ((user, _), outcome) in leavers.iter().zip(join_all(outcomes).await) {
            count(&mut progress, user, outcome.map_err(Refusal::new)?);
        }
    }
    if progress != stored {
        let value = serde_json::to_vec(&progress).map_err(|_| UNAVAILABLE)?.into();
        core.ask_cell(None, CellCall::WriteRow { row: CellRow::Rebalancing, value }).await?;
    }
    Ok(())
}

fn count(progress: &mut Progress, user: &UserId, outcome: Outcome) {
    match outcome {
        Outcome::Moving if progress.moving.iter().any(|name| name == user.as_str()) => {}
        Outcome::Moving => progress.moving.push(user.to_string()),
        Outcome::Moved => progress.moved += 1,
        Outcome::Refused => progress.refused += 1,
        Outcome::Stays => {}
    }
}

/// Looks at a move that was ordered, and cancels it if the rebalancing `is_cancelled`.
async fn follow(core: &CoreOperator<'_>, user: &UserId, is_cancelled: bool) -> Result<Outcome, ErrorCode> {
    let own = core.cells().own();
    let mut status = core.home(user, None).await?;
    if is_cancelled && status.home.cell == own {
        status = core.home(user, Some(MoveOrder { to: own, version: status.home.version })).await?;
    }
    Ok(match status.moving_to {
        _ if status.home.cell != own => Outcome::Moved,
        Some(_) => Outcome::Moving,
        None => Outcome::Stays,
    })
}

/// Orders a user to the cell `to`, unless the user has left, or an operator has ordered another move.
async fn begin_move(core: &CoreOperator<'_>, user: &UserId, to: CellId) -> Result<Outcome, ErrorCode> {
    let order = async {
        let status = core.home(user, None).await?;
        if status.home.cell != core.cells().own() || status.moving_to.is_some_and(|other| other != to) {
            return Ok(Outcome::Stays);
        }
        core.home(user, Some(MoveOrder { to, version: status.home.version })).await.map(|_| Outcome::Moving)
    };
    match order.await {
        Err(code) if !code.is_retryable() => {
            tracing::warn!(%user, "a rebalancing cannot move this user: {code}");
            Ok(Outcome::Refused)
        }
        outcome => outcome,
    }
}

/// Looks at further users until `most` would be moving, or for half a step. Returns those who belong in another cell, each with
/// that cell.
async fn find_leavers(
    core: &CoreOperator<'_>,
    progress: &mut Progress,
    weights: &Weights,
    most: usize,
) -> Result<Vec<(UserId, CellId)>, AccountRefusal> {
    let room = most.saturating_sub(progress.moving.len());
    let until = Instant::now() + Duration::from_millis(SETTINGS_READ_MS / 2);
    let mut leavers = Vec::new();
    while leavers.len() < room && progress.vnodes_done < core.0.vnodes().get() && Instant::now() < until {
        let after = progress.after.clone();
        let call = CellCall::ScanUsers { from: UserCursor { vnode: progress.vnodes_done, after } };
        let AccountAnswer::Users { users, next } = core.ask_cell(None, call).await? else {
            return Err(UNAVAILABLE);
        };
        for user in users {
            progress.after = Some(user.to_string());
            leavers.extend(
                weights.cell_of(&user).and_then(|cell| core.cells().other(cell)).map(|to| (user, to)),
            );
            if leavers.len() == room {
                return Ok(leavers);
            }
        }
        progress.after = next.map(|name| String::from_utf8_lossy(&name).into_owned());
        progress.vnodes_done += u32::from(progress.after.is_none());
    }
    Ok(leavers)
}
