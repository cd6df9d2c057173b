//! Brings logins, requests and questions to the home of their user. They go to the user's vnode in the own cell first, which
//! has heard of every move, or else knows the first home, which has.

use iris_types::limits::HOME_REDIRECTS_MAX;
use iris_types::request::Request;
use iris_types::{CellId, ErrorCode, UserId};

use crate::admin::{AdminAnswer, AdminCommand};
use crate::answers::refuse_user_command;
use crate::commands::UserCommand;
use crate::context::Context;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::memory::refs::UserRef;
use crate::memory::users::CachedUser;
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::regions::cells::state::is_stand_in;
use crate::regions::homes::row::{NOT_LOADED, home_row};
use crate::relays::state::Origin;
use crate::tasks::{Effect, Task};

/// Returns the command if the loaded user in `slot` is at home here, or if any cell can run it. Otherwise sends it on its way,
/// or refuses it.
#[cold]
pub(crate) fn keep_if_at_home(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    command: UserCommand,
) -> Option<UserCommand> {
    let away =
        vnodes.users.get(slot).and_then(|user| Some((user.user.clone(), user.vnode, cx.other_home(user)?)));
    let Some((user, vnode, cell)) = away else { return Some(command) };
    match command {
        UserCommand::Permits { .. } | UserCommand::Locate { .. } => return Some(command),
        UserCommand::PassOn { hops, message } if hops < HOME_REDIRECTS_MAX => {
            cx.send_ephemeral_in(Some(cell), vnode, Ephemeral::ForUser { user, hops: hops + 1, message });
        }
        UserCommand::Attach { session, .. } => {
            if vnodes.attaching.remove(&session) == Some(true) {
                cx.push_output(Output::Redirect { session, cell });
            }
        }
        // Anybody may ask for the keys of this user.
        UserCommand::Request { caller, request: request @ Request::Keys(_) }
            if !is_stand_in(caller.session) =>
        {
            vnodes.evict_if_unknown(slot);
            if vnodes.is_revoked(caller.session) {
                cx.refuse(&caller, ErrorCode::DeviceRevoked, <_>::default());
            } else {
                cx.relay_request(caller, (None, vnode), request);
            }
        }
        // The revocation has moved with the user. A restore repeats it while no other cell can be reached.
        UserCommand::Admin { id, command: AdminCommand::Repeat(_) } => cx.answer_admin(id, AdminAnswer::Done),
        UserCommand::Admin { id, command } if !cx.relays.is_running(id) => {
            cx.relay_to_user(Origin::Admin(id), &user, |reply_to| Ephemeral::Admin { reply_to, command });
        }
        command => refuse_user_command(vnodes, cx, command, ErrorCode::Unavailable),
    }
    None
}

/// Tells a conversation where it may send its first entry for the user in `slot`.
pub(crate) fn answer_location(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, reply_to: ReplyTo) {
    let (Some((_, row)), Some((_, state))) = (home_row(vnodes, cx, slot), vnodes.loaded_user(slot)) else {
        return cx.defect(NOT_LOADED);
    };
    let answer =
        Ephemeral::Located { number: reply_to.number, home: Some(row.reached(cx.config.cells.own())) };
    // An arrival has to be committed before entries are sent here.
    let after = if row.home.version > 0 { state.last_change } else { <_>::default() };
    cx.after_commit(after, Effect::Reply(reply_to, Box::new(answer)));
}

impl Context {
    /// Returns the home of a loaded user, as far as this cell knows, if that is another cell.
    pub(crate) fn other_home(&self, user: &CachedUser) -> Option<CellId> {
        match user.state.as_ref().and_then(|state| state.home.as_ref()) {
            Some(row) => self.config.cells.other(row.home.cell),
            None => self.config.cells.other_of_user(&user.user),
        }
    }

    /// Sends an ephemeral message to the vnode of `user`, in whichever cell.
    pub(crate) fn send_to_user(&mut self, user: &UserId, message: Ephemeral) {
        self.send_ephemeral(self.config.vnodes.of_user(user), message.for_user(user, self.config.cells));
    }

    /// Does the same as [`Self::relay`] for the vnode of `user`, in whichever cell.
    pub(crate) fn relay_to_user(
        &mut self,
        origin: Origin,
        user: &UserId,
        message: impl FnOnce(ReplyTo) -> Ephemeral,
    ) {
        let cells = self.config.cells;
        self.relay(origin, self.config.vnodes.of_user(user), |reply_to| {
            message(reply_to).for_user(user, cells)
        });
    }

    /// Processes a message that has reached the home of its user, or cannot get further.
    pub(crate) fn take_for_user(&mut self, message: Box<Ephemeral>) {
        self.tasks.push_back(Task::Take(message));
    }
}
