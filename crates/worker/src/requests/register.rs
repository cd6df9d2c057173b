//! Registration of connections that stayed open while this worker did not know them: it has started again, or the link to
//! their edge was lost.

use iris_types::request::{ConnectionId, Registration, RequestId};
use iris_types::{ErrorCode, Offset};
use iris_vnode::attach::check_revocations;

use crate::answers::after_commit;
use crate::commands::Caller;
use crate::context::Context;
use crate::memory::refs::UserRef;
use crate::memory::users::Session;
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::presence::watch::resume_watches;
use crate::requests::acknowledge::acknowledge;
use crate::requests::attach::add_session;
use crate::tasks::Effect;

/// Adds an already logged-in connection to the sessions of a loaded user. Closes the connection instead if its token or
/// device was revoked, or its device removed. Also closes it if the device has a session with a later login, which can
/// happen because edges register connections in any order.
pub(crate) fn run_registration(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    session: ConnectionId,
    registration: Registration,
) {
    if vnodes.attaching.remove(&session) != Some(true) {
        return; // The connection was closed while its user was loaded.
    }
    let Registration { user, device, token, logged_in_at, acknowledged, watched } = registration;
    let Some((_, state)) = vnodes.loaded_user(slot) else {
        return cx.defect("a registration of a user who is not loaded");
    };
    let stored = state.devices.as_ref().and_then(|devices| devices.device(&device));
    // A device that was removed to make room for another one has to log in, so that it is registered again. So has one
    // from an earlier era, because it checks what a restore has lost only on a new connection.
    let is_known =
        stored.is_some_and(|stored| stored.acknowledged.max(acknowledged) >= state.committed.era_start());
    let known = if is_known { Ok(()) } else { Err(ErrorCode::Unavailable) };
    let granted =
        if state.is_orphaned(&token, cx.clocks.now) { Err(ErrorCode::TokenRevoked) } else { Ok(()) };
    if let Err(code) = check_revocations(state, &device, &token).and(known).and(granted) {
        let seen = state.devices_last_change;
        return after_commit(cx, seen, Effect::Close { session, code });
    }
    let caller = Caller { session, id: RequestId(0), user, device: device.clone(), arrived: cx.clocks.mono };
    let sessions = vnodes.users.get(slot).map_or(&[][..], |user| &user.sessions);
    if sessions.iter().any(|other| other.device == device && other.logged_in_at > logged_in_at) {
        // The edge has not noticed yet that this connection is dead, because the device has opened a later one.
        return cx.push_output(Output::Close { session, code: ErrorCode::Unavailable });
    }
    let session = Session { id: session, device, token, logged_in_at };
    add_session(vnodes, cx, &caller.user, session, ErrorCode::Unavailable);
    resume_watches(vnodes, cx, slot, caller.session, watched);
    if acknowledged > Offset::ZERO {
        acknowledge(vnodes, cx, slot, &caller, acknowledged);
    }
}
