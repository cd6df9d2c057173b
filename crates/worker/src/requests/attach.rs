//! Logins and the end of connections.

use iris_server_limits::LAST_SEEN_INTERVAL_MS;
use iris_types::request::{ConnectionId, Login};
use iris_types::shedding::Class;
use iris_types::{DeviceId, ErrorCode, UserId};
use iris_vnode::attach;
use iris_vnode::revocation::{Revocation, Revoked};

use crate::answers::{after_commit, refuse_attach};
use crate::context::Context;
use crate::log::commit::commit;
use crate::memory::eviction::count_sessions;
use crate::memory::refs::UserRef;
use crate::memory::users::Session;
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::presence::watch::notify_watchers;
use crate::receipts::recent_entries::RecentEntries;
use crate::receipts::schedule::hurry_acks;
use crate::requests::account::end_sessions;
use crate::requests::place_user::{is_unplaced, place_user};
use crate::requests::user_keys::remove_prekeys;
use crate::tasks::Effect;

pub(crate) fn detach(vnodes: &mut Vnodes, cx: &mut Context, session: ConnectionId, user: &UserId) {
    if let Some(is_live) = vnodes.attaching.get_mut(&session) {
        *is_live = false;
    }
    vnodes.revoked_connections.remove(&session);
    let now = cx.clocks.now;
    // Users with connections are in memory. This user is not, so the connection never logged in.
    let Some(slot) = vnodes.user_slot_mut(user) else { return };
    let before = slot.sessions.len();
    if let Some(index) = slot.sessions.iter().position(|other| other.id == session) {
        let device = slot.sessions.remove(index).device;
        let devices = slot.state.as_mut().and_then(|state| state.devices.as_mut());
        if let Some(device) = devices.and_then(|devices| devices.device_mut(&device)) {
            device.last_seen = now;
        }
    }
    slot.end_watching(session);
    let after = slot.sessions.len();
    count_sessions(vnodes, cx, before, after);
    connection_count_changed(vnodes, cx, user, before, after);
    // A device without storage continues at its committed cursor, so that must not stay behind for long.
    if Class::Receipts.is_shed_at(cx.admission.level)
        && let Some(slot) = vnodes.user_index.get(user).copied()
    {
        hurry_acks(vnodes, cx, slot);
    }
}

/// Removes a user's sessions because the user's vnode is being released, or the user has moved. Watchers are not told
/// that the user is offline, and no connection is closed: edges register those of a vnode with its next owner.
pub(crate) fn forget_sessions(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    let Some(user) = vnodes.users.get_mut(slot) else { return }; // Users with sessions are in memory.
    let before = std::mem::take(&mut user.sessions).len();
    user.watching.clear();
    count_sessions(vnodes, cx, before, 0);
}

/// Adds a session to a user in memory. It replaces an earlier one of the same device, which is closed with `code`.
pub(crate) fn add_session(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    user: &UserId,
    session: Session,
    code: ErrorCode,
) {
    let Some(slot) = vnodes.user_slot_mut(user) else {
        return cx.defect("a session of a user who is not in memory");
    };
    let before = slot.sessions.len();
    let replaced = slot.sessions.iter().position(|other| other.device == session.device);
    let replaced = replaced.map(|place| slot.sessions.swap_remove(place).id);
    if let Some(replaced) = replaced {
        slot.end_watching(replaced);
    }
    let id = session.id;
    // Most users have one session, and a list would make room for four.
    slot.sessions.reserve_exact(1);
    slot.sessions.push(session);
    let after = slot.sessions.len();
    count_sessions(vnodes, cx, before, after);
    connection_count_changed(vnodes, cx, user, before, after);
    if let Some(session) = replaced.filter(|replaced| *replaced != id) {
        cx.push_output(Output::Close { session, code });
    }
}

/// Handles a change in the number of a user's connections from `before` to `after`. If the user has come online or gone
/// offline, notifies the watchers. On going offline, also commits the last-seen time, unless the stored one is less
/// than a minute old.
pub(crate) fn connection_count_changed(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    user: &UserId,
    before: usize,
    after: usize,
) {
    if (before == 0) == (after == 0) {
        return;
    }
    let now = cx.clocks.now;
    let Some(slot) = vnodes.user_index.get(user).copied() else {
        return cx.defect("a connection of a user who is not in memory");
    };
    if after == 0
        && let Some(offline) = vnodes.users.get_mut(slot)
    {
        offline.seen = now;
        offline.recent_entries = RecentEntries::default();
        let vnode = offline.vnode;
        let stored = offline.state.as_ref().and_then(|state| state.devices.as_ref()).map(|one| one.last_seen);
        let is_due = stored.is_some_and(|stored| now.0.abs_diff(stored.0) >= LAST_SEEN_INTERVAL_MS);
        if is_due && !cx.admission.is_disk_full && cx.lifecycle.is_serving() {
            let chunk = cx.log.open_chunk(&cx.config.limits);
            if let Some(state) = vnodes.users.get_mut(slot).and_then(|user| user.state.as_mut()) {
                let event = attach::record_last_seen(state, user, now, chunk);
                commit(vnodes, cx, vnode, event, None);
            }
        }
    }
    notify_watchers(vnodes, cx, slot);
}

pub(crate) fn run_attach(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    session: ConnectionId,
    login: Login,
) {
    vnodes.nonces.expire(cx.clocks.mono);
    let claimed_at = vnodes.user_at_home(slot).map_or(cx.clocks.started, |(_, hosted)| hosted.claimed_at);
    let times = cx.clocks.times_since(claimed_at.max(vnodes.nonces.arrival(&login.user)));
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let user = vnodes.users.get_mut(slot);
    let loaded = user.and_then(|user| Some((user.vnode, &user.sessions, user.state.as_mut()?)));
    let Some((vnode, sessions, state)) = loaded else {
        return cx.defect("a login of a user who is not loaded");
    };
    let seen = state.devices_last_change;
    let is_new = is_unplaced(state);
    if cx.admission.is_disk_full
        && let Some(code) = attach::refusal_when_full(state, &login, cx.clocks.now)
    {
        return refuse_attach(vnodes, cx, session, code, seen);
    }
    let is_connected = |device: &DeviceId| sessions.iter().any(|session| session.device == *device);
    let writes = (!cx.admission.is_disk_full).then_some(chunk);
    match attach::decide(state, &login, &vnodes.nonces, is_connected, times, writes) {
        Ok(accepted) => {
            // A login that changes nothing waits for the chunk with the last change of the devices. In a cluster the
            // nonce is always committed first, because the clock of the vnode's next owner may be behind this one.
            let after = if accepted.waits_for_commit || cx.lifecycle.is_member && writes.is_some() {
                chunk
            } else {
                seen
            };
            vnodes.nonces.remember(&login.user, login.nonce, cx.clocks.mono);
            for event in accepted.events {
                commit(vnodes, cx, vnode, event, None);
            }
            let Login { user, device, token, .. } = login;
            // The list of devices was full.
            if let Some(removed) = accepted.removed {
                end_sessions(vnodes, cx, slot, chunk, |session| session.device == removed);
                remove_prekeys(vnodes, cx, slot, &removed, chunk);
                vnodes.look_at_cursors(vnode, slot);
                let (user, added) = (user.clone(), device.clone());
                cx.push_output(Output::DeviceRemoved { user, removed, added });
            }
            if accepted.adds_device {
                let revoked = Revoked::Registration(device.clone());
                let record = Revocation { user: user.clone(), at: times.now, revoked };
                after_commit(cx, chunk, Effect::Revoked(Box::new(record)));
            }
            if is_new {
                place_user(cx, &user);
            }
            let cursor = accepted.cursor;
            after_commit(cx, after, Effect::Attach { user, session, device, token, cursor });
        }
        Err(code) => refuse_attach(vnodes, cx, session, code, seen),
    }
}
