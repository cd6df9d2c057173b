//! Chooses the cell for each message of an edge that links to several.
//!
//! An edge does not know where users are at home. A login goes to the edge's own cell, which serves it or names the home
//! ([`crate::ToEdge::Redirect`]). Everything else of a connection follows its login.

use iris_types::placement::Cells;
use iris_types::{CellId, Monotonic};

use crate::{Routes, ToCore};

/// Work on the routes to one cell, which gets them and the current time.
pub type WithRoutes<'a> = &'a mut dyn FnMut(&mut Routes, Monotonic);

/// A rule that says if a cell gets a message that belongs to none of its connections. Its last argument is `true` for a login or
/// a call that the cell could take now.
type Choice<'a> = &'a dyn Fn(CellId, &ToCore, bool) -> bool;

/// Gives each message of `batch` to the routes of one of the `cells`, in order. Messages for which those have no room stay in
/// `batch`. `with_routes` has to run its second argument on the routes to a cell, or not at all while there are none.
pub fn submit_to_cells(
    cells: Cells,
    batch: &mut Vec<ToCore>,
    mut with_routes: impl FnMut(CellId, WithRoutes<'_>),
) {
    let is_first_home = |cell, message: &ToCore| cells.of_user(message.user()) == cell;
    // Any cell knows where a user has moved, so one that is out of reach keeps only its own users from logging in.
    let choices: [Choice<'_>; 4] = [
        &|cell, _, is_served| is_served && cell == cells.own(),
        &|cell, message, is_served| is_served && is_first_home(cell, message),
        &|_, _, is_served| is_served,
        &|cell, message, _| is_first_home(cell, message),
    ];
    let mut refused = Vec::new();
    for choice in choices {
        for cell in std::iter::once(cells.own()).chain(cells.others()) {
            if batch.is_empty() {
                break;
            }
            with_routes(cell, &mut |routes, now| {
                routes.submit_some(batch, &mut refused, now, |message, is_served| {
                    choice(cell, message, is_served)
                });
            });
        }
    }
    batch.append(&mut refused);
}
