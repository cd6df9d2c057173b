//! Places a new user by the weights of the cells: the first home begins an ordinary move.
//!
//! Nothing waits for it, and nothing repeats it after a crash. A user whose order is lost stays until a rebalancing.

use iris_types::{Format, UserId};
use iris_vnode::UserState;
use iris_vnode::account::{CellCall, Weights};

use crate::admin::{AdminCommand, MoveOrder};
use crate::context::Context;
use crate::ephemeral::Ephemeral;
use crate::relays::send::relay_to_user;
use crate::relays::state::Origin;
use crate::requests::cell_call::relay_cell_call;

/// Returns `true` for a user who has never logged in, and whose home nobody has chosen.
pub(crate) const fn is_unplaced(state: &UserState) -> bool {
    state.devices.is_none() && state.home.is_none()
}

/// Asks the vnode with this cell's weights to place a user who has just got an account or a first device.
#[cold]
pub(crate) fn place_user(cx: &mut Context, user: &UserId) {
    if cx.config.cells.count() > 1 && cx.format >= Format::CELL_DIRECTORIES {
        relay_cell_call(cx, Origin::Nobody, None, CellCall::Place { user: user.clone() });
    }
}

/// Orders `user` to the cell that the stored `weights` choose. The order is ignored if the user has moved meanwhile.
pub(crate) fn order_first_move(cx: &mut Context, user: &UserId, weights: &[u8]) {
    let Ok(weights) = Weights::decode(weights) else {
        return cx.warn("a new user stays in this cell, because its weights cannot be read".to_owned());
    };
    if let Some(to) = weights.cell_of(user).filter(|cell| cx.config.cells.is_other(*cell)) {
        let command = AdminCommand::Home { user: user.clone(), order: Some(MoveOrder { to, version: 0 }) };
        relay_to_user(cx, Origin::Nobody, user, |reply_to| Ephemeral::Admin { reply_to, command });
    }
}
