//! Brings logins, requests and questions to the home of their user. They go to the user's vnode in the own cell first, which
//! has heard of every move, or else knows the first home, which has.

use iris_server_limits::HOME_REDIRECTS_MAX;
use iris_types::ErrorCode;
use iris_types::request::Request;

use crate::admin::{AdminAnswer, AdminCommand};
use crate::answers::{after_commit, answer_admin, refuse, refuse_user_command};
use crate::commands::UserCommand;
use crate::context::Context;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::regions::addresses::other_home;
use crate::regions::cells::requests::relay_request;
use crate::regions::cells::state::is_stand_in;
use crate::regions::homes::row::{NOT_LOADED, home_row};
use crate::relays::send::relay_to_user;
use crate::relays::state::Origin;
use crate::routing::send_ephemeral_in;
use crate::tasks::Effect;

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
        vnodes.users.get(slot).and_then(|user| Some((user.user.clone(), user.vnode, other_home(cx, user)?)));
    let Some((user, vnode, cell)) = away else { return Some(command) };
    match command {
        UserCommand::Permits { .. } | UserCommand::Locate { .. } | UserCommand::Notify(_) => {
            return Some(command);
        }
        UserCommand::PassOn { hops, message } if hops < HOME_REDIRECTS_MAX => {
            send_ephemeral_in(cx, Some(cell), vnode, Ephemeral::ForUser { user, hops: hops + 1, message });
        }
        // Both cells name each other during a hand-over, which follows many invitations at once. The sender repeats the call.
        UserCommand::PassOn { message, .. }
            if matches!(*message, Ephemeral::Admin { command: AdminCommand::Account { .. }, .. }) => {}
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
                refuse(cx, &caller, ErrorCode::DeviceRevoked, <_>::default());
            } else {
                relay_request(cx, caller, None, vnode, request);
            }
        }
        // The revocation has moved with the user. A restore repeats it while no other cell can be reached.
        UserCommand::Admin { id, command: AdminCommand::Repeat(_) } => {
            answer_admin(cx, id, AdminAnswer::Done)
        }
        UserCommand::Admin { id, command } if !cx.relays.is_running(id) => {
            relay_to_user(cx, Origin::Admin(id), &user, |reply_to| Ephemeral::Admin { reply_to, command });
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
    after_commit(cx, after, Effect::Reply(reply_to, Box::new(answer)));
}
