//! Admin commands: revoke tokens, list devices, revoke devices.

use iris_types::keys::RevocationCause;
use iris_types::{DeviceId, Format, UserId};
use iris_vnode::revocation::{Revocation, Revoked};
use iris_vnode::{ChunkNumber, revoke_tokens};

use crate::admin::{AdminAnswer, AdminCommand, AdminId};
use crate::answers::{after_commit, prove_ownership};
use crate::context::Context;
use crate::log::commit::commit;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::regions::homes::orders::run_order;
use crate::requests::account::{commit_events, end_sessions, run_account_call};
use crate::requests::list_devices::devices_of;
use crate::requests::revoke_device::{Report, commit_revocation, end_revoked};
use crate::requests::user_keys::{erase_keys, remove_prekeys, repeat_write};
use crate::tasks::Effect;

pub(crate) fn run_admin(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    id: AdminId,
    command: AdminCommand,
) {
    let times = cx.clocks.times();
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let user = vnodes.users.get_mut(slot);
    let loaded = user.and_then(|user| Some((user.vnode, &user.sessions, user.state.as_mut()?)));
    let Some((vnode, sessions, state)) = loaded else {
        return cx.defect("an admin command for a user who is not loaded");
    };
    if let Some(devices) = &mut state.devices {
        devices.forget_revoked(times.settled);
    }
    let (user, event, revoked) = match command {
        AdminCommand::RevokeUser { user } => {
            let event = revoke_tokens::revoke_user(state, &user, times, chunk);
            (user, event, Revoked::AllTokens)
        }
        AdminCommand::RevokeToken { user, token, expires_at } => {
            let event = revoke_tokens::revoke_token(state, &user, (token, expires_at), times.now, chunk);
            (user, event, Revoked::Token { id: token, expires_at })
        }
        AdminCommand::ListDevices { .. } => {
            let (items, seen) = devices_of(state, sessions);
            return after_commit(cx, seen, Effect::Admin { id, answer: AdminAnswer::Devices(items) });
        }
        AdminCommand::RevokeDevice { user, device } => {
            return revoke_device(vnodes, cx, slot, id, &user, &device, RevocationCause::Lost);
        }
        AdminCommand::Account { call, .. } => return run_account_call(vnodes, cx, slot, id, *call),
        AdminCommand::Home { order, .. } => return run_order(vnodes, cx, (slot, id), order),
        AdminCommand::Groups { .. } => return cx.defect("a command about groups that was not relayed"),
        AdminCommand::Repeat(Revocation { revoked: Revoked::Keys(write), at, .. }) => {
            return repeat_write(vnodes, cx, slot, id, write, at);
        }
        AdminCommand::Repeat(mut revocation) => {
            // The backup may be from before an upgrade.
            if let Revoked::RetiredDevice(device) = &revocation.revoked
                && cx.format < Format::REVOCATION_CAUSES
            {
                revocation.revoked = Revoked::Device(device.clone());
            }
            // Such a format has no open groups, and no place for the decision.
            let is_void = revocation.revoked == Revoked::Colleague && cx.format < Format::OPEN_GROUPS;
            let events = if is_void { Vec::new() } else { revocation.repeat(state, times.now, chunk) };
            commit_events(vnodes, cx, (vnode, slot), events);
            vnodes.look_at_cursors(vnode, slot);
            if let Revoked::Device(device) | Revoked::RetiredDevice(device) = &revocation.revoked {
                remove_prekeys(vnodes, cx, slot, device, chunk);
                end_revoked(cx, &revocation.user, device, None, chunk);
            } else {
                after_commit(cx, chunk, Effect::Revoke { user: revocation.user.clone(), except: None });
            }
            end_sessions(vnodes, cx, slot, chunk, |session| revocation.ends(session, times.now));
            if revocation.revoked == Revoked::Erased {
                return erase_keys(vnodes, cx, slot, id, AdminAnswer::Done);
            }
            // The revocation may have added no event.
            let chunk = prove_ownership(cx);
            return after_commit(cx, chunk, Effect::Admin { id, answer: AdminAnswer::Done });
        }
    };
    commit(vnodes, cx, vnode, event, None);
    let revocation = Revocation { user: user.clone(), at: times.latest(), revoked };
    end_sessions(vnodes, cx, slot, chunk, |session| revocation.ends(session, times.now));
    after_commit(cx, chunk, Effect::Revoked(Box::new(revocation)));
    after_commit(cx, chunk, Effect::Revoke { user, except: None });
    after_commit(cx, chunk, Effect::Admin { id, answer: AdminAnswer::Done });
}

pub(crate) fn revoke_device(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    id: AdminId,
    user: &UserId,
    device: &DeviceId,
    cause: RevocationCause,
) {
    match commit_revocation(vnodes, cx, slot, device, cause, Report::Always) {
        Ok(after) => {
            end_revoked(cx, user, device, None, after);
            after_commit(cx, after, Effect::Admin { id, answer: AdminAnswer::Done });
        }
        Err(code) => {
            after_commit(
                cx,
                ChunkNumber::default(),
                Effect::Admin { id, answer: AdminAnswer::Refused(code.into()) },
            );
        }
    }
}
