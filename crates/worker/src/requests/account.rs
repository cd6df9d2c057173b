//! Calls about accounts, and the end of sessions.

use iris_types::keys::RevocationCause;
use iris_types::{ErrorCode, Refusal, VnodeId};
use iris_vnode::account::{
    self, AccountAnswer, AccountCall, AccountRefusal, CellCall, Changes, Decision, NotificationCall, Session,
    Situation,
};
use iris_vnode::{ChunkNumber, Event};

use crate::admin::{AdminAnswer, AdminCommand, AdminId};
use crate::admission::overload::change_refusal;
use crate::answers::{after_commit, answer_admin, prove_ownership};
use crate::context::Context;
use crate::loading::state::Listing;
use crate::log::commit::commit;
use crate::log::state::CommittedPosition;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::relays::state::Origin;
use crate::requests::admin::{revoke_device, run_admin};
use crate::requests::cell_call::relay_cell_call;
use crate::requests::directory::{read_listing, write_rows};
use crate::requests::notifications::select_audience;
use crate::requests::pictures;
use crate::requests::place_user::{is_unplaced, place_user};
use crate::requests::update_listing::update_listing;
use crate::requests::user_keys::{erase_keys, remove_prekeys};
use crate::tasks::Effect;

const NOT_LOADED: &str = "an account call for a user who is not loaded";

/// Checks that a call is permitted, and passes it to the function that carries it out.
pub(crate) fn run_account_call(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    id: AdminId,
    call: AccountCall,
) {
    let loaded =
        vnodes.users.get(slot).and_then(|user| Some((user.vnode, user.user.clone(), user.state.as_ref()?)));
    let Some((vnode, user, state)) = loaded else { return cx.defect(NOT_LOADED) };
    let permitted = account::permit(state, call).and_then(|call| match change_refusal(cx) {
        Some(refusal) if call.adds_right() => Err(refusal.into()),
        // The worker that has passed the call on has learnt of the new format first.
        _ if call.format() > cx.format => Err(Refusal::new(ErrorCode::Unavailable).into()),
        _ => Ok(call),
    });
    let call = match permitted {
        Ok(call) => call,
        Err(refusal) => {
            return answer_admin(cx, id, AdminAnswer::Account(Box::new(AccountAnswer::Refused(refusal))));
        }
    };
    match call {
        AccountCall::Picture(call) => {
            let work = call.of_user(&user, state);
            pictures::carry_out(vnodes, cx, vnode, id, work);
        }
        AccountCall::UpdateListing => update_listing(vnodes, cx, slot, id),
        AccountCall::Index { manager } => {
            relay_cell_call(cx, Origin::Admin(id), None, CellCall::Index { manager, user });
        }
        AccountCall::List { entry } => {
            write_rows(
                vnodes,
                cx,
                vnode,
                id,
                [Event::Listed { user: entry.user, name: entry.name.encode() }],
            );
        }
        // An empty value removes a row.
        AccountCall::Unlist { user } => {
            write_rows(vnodes, cx, vnode, id, [Event::Listed { user, name: bytes::Bytes::new() }])
        }
        AccountCall::Record { entry } => {
            write_rows(vnodes, cx, vnode, id, [Event::Audited { id: entry.id, entry: entry.encode() }])
        }
        AccountCall::ChangeSettings { changes } => {
            write_rows(vnodes, cx, vnode, id, changes.into_iter().map(Event::Setting))
        }
        AccountCall::AddHandleKey { key } => {
            write_rows(vnodes, cx, vnode, id, [Event::Setting(key.to_setting())])
        }
        AccountCall::ListGroupsEver { after } => {
            read_listing(vnodes, cx, vnode, id, Listing::GroupsEver { user, after })
        }
        AccountCall::ReadSettings => read_listing(vnodes, cx, vnode, id, Listing::Settings),
        AccountCall::ReadDirectory { after } => read_listing(vnodes, cx, vnode, id, Listing::Users { after }),
        AccountCall::ReadAudit { before } => read_listing(vnodes, cx, vnode, id, Listing::Audit { before }),
        AccountCall::RevokeTokens => run_admin(vnodes, cx, slot, id, AdminCommand::RevokeUser { user }),
        AccountCall::RevokeDevice { device } => {
            revoke_device(vnodes, cx, slot, id, &user, &device, RevocationCause::Lost)
        }
        AccountCall::RetireDevice { device } => {
            revoke_device(vnodes, cx, slot, id, &user, &device, RevocationCause::Retired)
        }
        AccountCall::Notifications(NotificationCall::Select { conversation, seq, offset, mention }) => {
            select_audience(vnodes, cx, (slot, id), (conversation, seq, offset), mention);
        }
        call => decide_call(vnodes, cx, slot, id, call),
    }
}

/// Decides a call about the account of the user in `slot`.
fn decide_call(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, id: AdminId, call: AccountCall) {
    let times = cx.clocks.times();
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let user = vnodes.users.get_mut(slot);
    let loaded =
        user.and_then(|user| Some((user.vnode, user.user.clone(), &user.sessions, user.state.as_mut()?)));
    let Some((vnode, user, connections, state)) = loaded else { return cx.defect(NOT_LOADED) };
    let is_connected = |device: &_| connections.iter().any(|connection| connection.device == *device);
    let situation = Situation {
        user: &user,
        times,
        chunk,
        is_full: cx.admission.is_disk_full,
        is_connected: &is_connected,
    };
    let is_erasure = matches!(call, AccountCall::Erase { .. });
    let was_new = is_unplaced(state) && state.account.is_none();
    let Decision { answer, changes, removed } = account::decide(state, call, situation);
    if was_new && state.account.is_some() {
        place_user(cx, &user);
    }
    // A member that has lost the vnode without noticing must not grant a token, confirm a role, a key or a sign-out, or end a
    // session that it does not know. A full disk would commit no proof, and must not keep users from reading.
    let is_final = matches!(
        answer,
        AccountAnswer::Refused(AccountRefusal::NoSession | AccountRefusal::InvalidLink | AccountRefusal::InvalidKey)
            if state.account.is_some()
    );
    let after = match answer {
        _ if !changes.events.is_empty() => chunk,
        AccountAnswer::Done { .. } if cx.lifecycle.is_member => prove_ownership(cx),
        _ if !cx.lifecycle.is_member || cx.admission.is_disk_full => state.devices_last_change,
        AccountAnswer::Granted { .. } | AccountAnswer::Rights { .. } | AccountAnswer::Key { .. } => {
            prove_ownership(cx)
        }
        _ if is_final => prove_ownership(cx),
        _ => state.devices_last_change,
    };
    commit_changes(vnodes, cx, slot, changes, chunk);
    if let Some(device) = removed {
        remove_prekeys(vnodes, cx, slot, &device, chunk);
        vnodes.look_at_cursors(vnode, slot);
        after_commit(cx, chunk, Effect::CloseDeviceConnection { user, device });
    }
    let has_erased = is_erasure && matches!(answer, AccountAnswer::Done { .. });
    let answer = AdminAnswer::Account(Box::new(answer));
    if has_erased {
        return erase_keys(vnodes, cx, slot, id, answer);
    }
    after_commit(cx, after, Effect::Admin { id, answer });
}

/// Ends the sessions that `ends` selects among those of the user in `slot`. `chunk` is the open chunk.
pub(crate) fn end_sessions(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    chunk: ChunkNumber,
    ends: impl FnMut(&Session) -> bool,
) {
    let loaded = vnodes.users.get_mut(slot).and_then(|user| Some((&user.user, user.state.as_mut()?)));
    let Some((user, state)) = loaded else { return cx.defect("a session of a user who is not loaded") };
    let changes = account::end_sessions(state, user, (cx.clocks.now, chunk), ends);
    commit_changes(vnodes, cx, slot, changes, chunk);
}

/// Adds the events to the open `chunk`. After its commit, reports the revocations and closes the connections whose tokens
/// are revoked.
fn commit_changes(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    changes: Changes,
    chunk: ChunkNumber,
) {
    let Some((vnode, user)) = vnodes.users.get(slot).map(|user| (user.vnode, user.user.clone())) else {
        return cx.defect("an account of a user who is not in memory");
    };
    commit_events(vnodes, cx, (vnode, slot), changes.events);
    if let Some(registration) = changes.registration {
        after_commit(cx, chunk, Effect::Revoked(Box::new(registration)));
    }
    if !changes.revocations.is_empty() {
        for revocation in changes.revocations {
            after_commit(cx, chunk, Effect::Revoked(Box::new(revocation)));
        }
        after_commit(cx, chunk, Effect::Revoke { user, except: None });
    }
}

/// Adds events about the user in `slot` to the open chunk. Those of an erasure also empty the user's inbox.
pub(crate) fn commit_events(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    (vnode, slot): (VnodeId, UserRef),
    events: Vec<Event>,
) {
    for event in events {
        let position = match &event {
            Event::Skipped(skipped) => Some(CommittedPosition::Skipped(slot, skipped.up_to)),
            _ => None,
        };
        commit(vnodes, cx, vnode, event, position);
    }
}
