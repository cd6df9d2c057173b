//! Reads and changes the row with a user's home, and sends the steps of moves.

use iris_types::{CellId, UserId};
use iris_vnode::Forward;
use iris_vnode::events::CellEvent;
use iris_vnode::home::HomeRow;
use iris_vnode::move_step::{Move, MoveStep};
use iris_vnode::rows::MoveWork;

use crate::context::Context;
use crate::delivery::streams::queue_forward;
use crate::log::commit::commit;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::requests::update_listing::list_arrived;

/// Text of the defect that is reported if a step of a move is taken for a user who is not loaded.
pub(super) const NOT_LOADED: &str = "a move of a user who is not loaded";

/// Returns the name of the user in `slot`, and the user's home as this cell knows it. `None` if the user is not loaded.
pub(super) fn home_row(vnodes: &Vnodes, cx: &Context, slot: UserRef) -> Option<(UserId, HomeRow)> {
    let user = vnodes.users.get(slot)?;
    let stored = user.state.as_ref()?.home.as_deref().cloned();
    Some((user.user.clone(), stored.unwrap_or_else(|| HomeRow::unmoved(cx.config.cells.of_user(&user.user)))))
}

/// Adds the user's new `row` to the open chunk. If its transfer or spare copy has changed, begins the job that it calls for. Lists
/// a user who has arrived in the user directory.
pub(super) fn store_home(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, row: HomeRow) {
    let loaded = vnodes
        .users
        .get_mut(slot)
        .and_then(|user| Some((user.vnode, user.user.clone(), user.state.as_mut()?)));
    let Some((vnode, user, state)) = loaded else { return cx.defect(NOT_LOADED) };
    state.last_change = cx.log.open_chunk_number();
    let before = state.home.replace(Box::new(row.clone()));
    if before.as_ref().is_some_and(|before| before.is_arriving()) && row.home.cell == cx.config.cells.own() {
        list_arrived(cx, &user, state);
    }
    if before.map_or((None, None), |before| (before.transfer, before.spare)) != (row.transfer, row.spare) {
        cx.regions.home_moves.set_work(&user, MoveWork::of(&row));
    }
    commit(vnodes, cx, vnode, CellEvent::UserHome { user, row }.into(), None);
}

/// Adds a step of the move of `user` to the stream to the cell `to`, in the open chunk.
pub(crate) fn send_step(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, to: CellId, step: MoveStep) {
    let forward = Forward::Move(Box::new(Move { user: user.clone(), from: cx.config.cells.own(), step }));
    let (vnode, chunk) = (cx.config.vnodes.of_user(user), cx.log.open_chunk_number());
    queue_forward(vnodes, cx, vnode, to.twin(), forward, chunk);
}
