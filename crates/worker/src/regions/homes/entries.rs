//! Passes forwards for a user who has left on to the next home. They take the stream of the hand-over, and so arrive behind it.

use std::collections::BTreeMap;

use iris_types::placement::Cells;
use iris_types::planted::{Bug, is_planted};
use iris_types::{CellId, UserId, VnodeId};
use iris_vnode::forward::Probe;
use iris_vnode::home::Home;
use iris_vnode::{ChunkNumber, Forward, Recipient};

use crate::answers::after_commit;
use crate::context::Context;
use crate::delivery::streams::queue_forward;
use crate::ephemeral::Ephemeral;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::references::fetches::{fetch_body, has_body};
use crate::regions::homes::row::{NOT_LOADED, home_row};
use crate::routing::send_ephemeral;
use crate::tasks::Effect;

/// Returns `true` if a forward whose users are loaded has to wait before it can be passed on: for room in the queue to the
/// next home, or for the body of its message, which it starts to read.
pub(crate) fn must_wait_to_pass_on(vnodes: &Vnodes, cx: &mut Context, forward: &Forward) -> bool {
    let cells = cx.config.cells;
    let mut moved = forward
        .addressees()
        .filter_map(|(user, version)| Some((user, vnodes.route(cells, user, version).next()?)))
        .peekable();
    let Some((user, _)) = moved.peek().copied() else { return false }; // Nothing is passed on.
    if !moved.all(|(user, next)| {
        cx.regions.has_room_to_pass_on(cx.config.vnodes.of_user(user), next.cell, &cx.config.limits)
    }) {
        return true;
    }
    forward.message().is_some_and(|message| !has_body(cx, user, message))
}

/// Passes a forward on for those of its users who have left the home to which it was sent. Returns it for the others, or `None`
/// if there are none.
pub(crate) fn pass_on(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    mut forward: Forward,
    vnode: VnodeId,
    chunk: ChunkNumber,
) -> Option<Forward> {
    let cells = cx.config.cells;
    let is_here = |vnodes: &Vnodes, user: &UserId, version| vnodes.route(cells, user, version) == Route::Here;
    let moved = forward.addressees().find(|(user, version)| !is_here(vnodes, user, *version));
    let Some(user) = moved.map(|(user, _)| user.clone()) else { return Some(forward) };
    let mut outgoing = forward.clone();
    if let Some(message) = outgoing.message_mut().filter(|_| !is_planted(Bug::ReferenceLeavesCell)) {
        // The body is at hand, has been read, or is lost.
        let _ = fetch_body(cx, &user, message);
    }
    let mut parts: BTreeMap<(CellId, u16), Forward> = BTreeMap::new();
    for (user, part) in outgoing.per_user() {
        let version = part.addressees().next().map_or(0, |(_, version)| version);
        if is_here(vnodes, &user, version) {
            continue;
        }
        let Some(next) = vnodes.route(cells, &user, version).next() else {
            cx.defect("a forward for a home that its user has not had here");
            return None;
        };
        if let Some(message) = part.message() {
            let target = message.with.target(message.conversation);
            send_ephemeral(
                cx,
                cx.config.vnodes.of_target(&user, &target),
                Ephemeral::MemberLeft { user, target, version },
            );
        }
        match (parts.get_mut(&(next.cell, next.version)), part) {
            (Some(Forward::Group { recipients, .. }), Forward::Group { recipients: more, .. }) => {
                recipients.extend(more)
            }
            (_, part) => drop(parts.insert((next.cell, next.version), part)),
        }
    }
    for ((cell, version), mut part) in parts {
        part.address_to(version);
        cx.statistics.forwards_passed_on += 1;
        queue_forward(vnodes, cx, vnode, cell.twin(), Forward::PassedOn(Box::new(part)), chunk);
    }
    let Forward::Group { recipients, .. } = &mut forward else { return None };
    recipients.retain(|Recipient { user, version, .. }| is_here(vnodes, user, *version));
    (!recipients.is_empty()).then_some(forward)
}

/// Tells the conversation that has sent a probe where its member is, once all entries before the probe are committed.
pub(crate) fn answer_probe(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    probe: Probe,
    chunk: ChunkNumber,
) {
    let Some((_, row)) = home_row(vnodes, cx, slot) else { return cx.defect(NOT_LOADED) };
    let Probe { user, target, asker, number, .. } = probe;
    let (cell, vnode) = (cx.config.cells.other(asker), cx.config.vnodes.of_target(&user, &target));
    let answer = Ephemeral::MemberFound { user, target, number, home: row.home };
    after_commit(cx, chunk, Effect::Send { cell, vnode, message: Box::new(answer) });
}

/// The way of a forward that was sent to one of a user's homes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Route {
    Here,
    Next(Home),
    /// The user is not loaded, or has never had that home here.
    Unknown,
}

impl Route {
    const fn next(self) -> Option<Home> {
        if let Self::Next(home) = self { Some(home) } else { None }
    }
}

impl Vnodes {
    /// Returns the way of a forward for the home of `user` with `version`.
    fn route(&self, cells: Cells, user: &UserId, version: u16) -> Route {
        let cached = self.user_index.get(user).and_then(|slot| self.users.get(*slot));
        let Some((vnode, state)) = cached.and_then(|user| Some((user.vnode, user.state.as_ref()?))) else {
            return Route::Unknown;
        };
        let row = state.home.as_deref();
        let home = row.map_or_else(|| Home { cell: cells.of_user(user), version: 0 }, |row| row.home);
        let elsewhere = Some(home).filter(|home| home.cell != cells.own());
        if elsewhere.is_none() && home.version == version {
            return Route::Here;
        }
        match row.and_then(|row| row.after(version)) {
            Some(next) => Route::Next(next),
            // A restore has lost moves. All entries from before it are in a gap, so the shortest way overtakes none.
            None if self.has_seen_a_restore(vnode) => elsewhere.map_or(Route::Here, Route::Next),
            None => Route::Unknown,
        }
    }
}
