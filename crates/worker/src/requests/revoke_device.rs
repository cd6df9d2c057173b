//! Revokes a device for ever. Its connection is closed when the revocation is committed, and every later login is
//! refused.

use iris_types::keys::RevocationCause;
use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, ConnectionId, RevokeDevice};
use iris_types::{DeviceId, ErrorCode, Format, Refusal, UserId};
use iris_vnode::revocation::{Revocation, Revoked};
use iris_vnode::{ChunkNumber, Event, account, revoke_device};

use crate::admission::overload::change_refusal;
use crate::answers::{after_commit, answer_caller, refuse, refuse_after_ownership_check};
use crate::commands::Caller;
use crate::context::Context;
use crate::log::commit::commit;
use crate::memory::eviction::count_sessions;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::requests::attach::connection_count_changed;
use crate::requests::user_keys::remove_prekeys;
use crate::tasks::Effect;

pub(crate) fn revoke_device(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: &Caller,
    revoke: &RevokeDevice,
) {
    if let Some(refusal) = change_refusal(cx) {
        return refuse(cx, caller, refusal, ChunkNumber::default());
    }
    let cause =
        if revoke.device == caller.device { RevocationCause::Retired } else { RevocationCause::Unknown };
    match commit_revocation(vnodes, cx, slot, &revoke.device, cause, Report::IfNew) {
        Ok(after) => {
            // A device that revokes itself gets this answer before its connection is closed.
            answer_caller(cx, caller, Answer::Done, after);
            end_revoked(cx, &caller.user, &revoke.device, Some(caller.session), after);
        }
        Err(ErrorCode::UnknownDevice) => {
            refuse_after_ownership_check(cx, caller, Refusal::new(ErrorCode::UnknownDevice));
        }
        Err(code) => {
            let state = vnodes.users.get(slot).and_then(|user| user.state.as_ref());
            let seen = state.map_or(ChunkNumber::default(), |state| state.devices_last_change);
            refuse(cx, caller, code, seen);
        }
    }
}

/// Choice of when the revocation of a device is reported to the driver. Reported revocations are recorded next to the
/// backups, so that they can be repeated after a restore.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Report {
    /// Reports the revocation only if the device was not revoked before. This keeps a user from filling the backup disk
    /// by repeating the request.
    IfNew,
    /// Reports the revocation even if the device was revoked before, because the first report may have been lost.
    Always,
}

/// Revokes a device of the user in `slot`, by adding the events to the open chunk. Returns the number of the chunk that
/// must be committed before the request is answered, or the code with which to refuse it.
pub(crate) fn commit_revocation(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    device: &DeviceId,
    cause: RevocationCause,
    report: Report,
) -> Result<ChunkNumber, ErrorCode> {
    let cause = if cx.format >= Format::REVOCATION_CAUSES { cause } else { RevocationCause::Unknown };
    let times = cx.clocks.times();
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let user = vnodes.users.get_mut(slot).ok_or(ErrorCode::Unavailable)?;
    let (vnode, name) = (user.vnode, user.user.clone());
    let state = user.state.as_mut().ok_or(ErrorCode::Unavailable)?;
    let events = revoke_device::decide(state, &name, device, cause, times, chunk)?;
    // This revokes nothing further, because the device is revoked.
    let ended = account::end_sessions(state, &name, (times.now, chunk), |session| session.device == *device);
    let after = state.devices_last_change;
    let revoked = match cause {
        RevocationCause::Retired => Revoked::RetiredDevice(device.clone()),
        RevocationCause::Lost | RevocationCause::Unknown => Revoked::Device(device.clone()),
    };
    let is_new = events.is_some();
    let is_reported = is_new || report == Report::Always;
    let revocation = is_reported.then(|| Box::new(Revocation { user: name, at: times.latest(), revoked }));
    for event in events.into_iter().flatten().chain(ended.events) {
        let is_left_out = matches!(event, Event::RevokedDevices { .. });
        if !(is_left_out && is_planted(Bug::RevocationNotStored)) {
            commit(vnodes, cx, vnode, event, None);
        }
    }
    if is_new {
        remove_prekeys(vnodes, cx, slot, device, chunk);
    }
    if let Some(revocation) = revocation {
        after_commit(cx, after, Effect::Revoked(revocation));
    }
    vnodes.look_at_cursors(vnode, slot);
    Ok(after)
}

/// Closes connections of a user once the chunk `after` is committed: that of the revoked `device`, and all that use an
/// unbound token, because the revoked device may have such a token. `except` is the session that requested the
/// revocation, or `None` if an operator did. It stays open unless it belongs to `device`.
pub(crate) fn end_revoked(
    cx: &mut Context,
    user: &UserId,
    device: &DeviceId,
    except: Option<ConnectionId>,
    after: ChunkNumber,
) {
    after_commit(cx, after, Effect::CloseDeviceConnection { user: user.clone(), device: device.clone() });
    after_commit(cx, after, Effect::Revoke { user: user.clone(), except });
}

/// Closes the connection of a device whose revocation is committed.
pub(crate) fn end_device(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, device: &DeviceId) {
    let Some(slot) = vnodes.user_slot_mut(user) else { return }; // Users with connections are in memory.
    let is_ended = |session: &crate::memory::users::Session| session.device == *device;
    let Some(index) = slot.sessions.iter().position(is_ended) else { return }; // The device is offline.
    let before = slot.sessions.len();
    let session = slot.sessions.swap_remove(index).id;
    slot.end_watching(session);
    count_sessions(vnodes, cx, before, before - 1);
    connection_count_changed(vnodes, cx, user, before, before - 1);
    vnodes.revoked_connections.insert(session);
    cx.push_output(Output::Close { session, code: ErrorCode::DeviceRevoked });
}
