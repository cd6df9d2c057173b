//! Looks up the cell in which a user is at home, and the address to which a conversation sends the user's entries.

use iris_types::{CellId, UserId};

use crate::context::Context;
use crate::memory::conversations::{Address, Homes, Participants};
use crate::memory::users::CachedUser;

/// Returns the home of a loaded user, as far as this cell knows, if that is another cell.
pub(crate) fn other_home(cx: &Context, user: &CachedUser) -> Option<CellId> {
    match user.state.as_ref().and_then(|state| state.home.as_ref()) {
        Some(row) => cx.config.cells.other(row.home.cell),
        None => cx.config.cells.other_of_user(&user.user),
    }
}

/// Returns the address to which a conversation with these `homes` sends the entries for `user`.
#[inline]
pub(crate) fn address_of(cx: &Context, homes: Option<&Homes>, user: &UserId) -> Address {
    let cells = cx.config.cells;
    let (cell, version) = match homes.and_then(|homes| homes.members.get(user)) {
        Some(home) => (cells.other(home.cell), home.version),
        None => (cells.other_of_user(user), 0),
    };
    Address { vnode: cell.map_or_else(|| cx.config.vnodes.of_user(user), CellId::twin), version }
}

/// Replaces the addresses that a conversation keeps for its messages, after its `homes` were loaded or have changed.
pub(crate) fn update_addresses(cx: &Context, participants: &mut Participants, homes: Option<&Homes>) {
    match participants {
        Participants::Direct { names, homes: addresses } => {
            *addresses = names.each_ref().map(|user| address_of(cx, homes, user))
        }
        Participants::Group { homes } => *homes = None,
    }
}
