//! Decides a login, and registers the device that logs in.

use iris_server_limits::{LOGIN_SKEW_MS_MAX, NONCES_STORED_MAX};
use iris_types::limits::DEVICES_PER_USER_MAX;
use iris_types::request::{Login, TokenInfo};
use iris_types::{DeviceId, ErrorCode, Offset, Timestamp, UserId};

use crate::devices::Device;
use crate::events::Event;
use crate::nonces::{NonceCheck, Nonces};
use crate::{ChunkNumber, Devices, Times, UserState};

/// Result of an accepted login: the events that store it, and the cursor of the device for the answer.
#[derive(Debug)]
pub struct Accepted {
    pub events: Vec<Event>,
    /// `true` if the login may be answered only after `events` are committed. This is so for a new device, and for a
    /// login that is dated in the future, which could otherwise be replayed after a restart.
    pub waits_for_commit: bool,
    pub cursor: Offset,
    /// Device that was removed to make room for the new one, because the user had [`DEVICES_PER_USER_MAX`] devices.
    pub removed: Option<DeviceId>,
    /// `true` if the login has registered a further device, which has to be recorded beside the backups.
    pub adds_device: bool,
}

/// Decides if a login is accepted, and registers its device if it is new. `is_connected` tells which of the user's
/// devices are connected. The caller has to add the nonce of an accepted login to `nonces`.
///
/// `chunk` is the chunk that will contain the events, or `None` while the disk is full. With `None` the login is
/// recorded in memory only, so the caller has to check it with [`refusal_when_full`] first.
///
/// # Errors
/// Returns the reason if the login is refused. `state` is then unchanged, except that dates which were stored while the
/// server's clock was ahead are corrected.
pub fn decide(
    state: &mut UserState,
    login: &Login,
    nonces: &Nonces,
    is_connected: impl Fn(&DeviceId) -> bool,
    times: Times,
    chunk: Option<ChunkNumber>,
) -> Result<Accepted, ErrorCode> {
    let corrected = state.correct_dates(times);
    // Before date and nonce are checked, because a revoked device cannot log in even with a valid date and nonce.
    check_revocations(state, &login.device, &login.token)?;
    if state.is_orphaned(&login.token, times.now) {
        return Err(ErrorCode::TokenRevoked);
    }
    let known = state.devices.as_deref();
    if known.is_none() && state.account.is_none() && iris_types::is_reserved(&login.user) {
        return Err(ErrorCode::BadToken);
    }
    check_time(login.at, times)?;
    check_nonce(known, login, nonces)?;
    let is_registered = known.is_some_and(|devices| devices.device(&login.device).is_some());
    let adds_device = is_further_device(state, &login.device);
    let devices = state.devices.get_or_insert_default();
    let removed = register_device(devices, &login.device, is_connected, times.now)?;
    store_nonce(devices, login);
    devices.forget_revoked(times.settled);
    devices.last_seen = times.now;
    let mut cursor = Offset::ZERO;
    if let Some(device) = devices.device_mut(&login.device) {
        cursor = device.cursor;
        (device.last_login, device.last_seen) = (times.now, times.now);
    }
    // A restarted server refuses logins that are dated before its start. A login that is dated in the future could be
    // replayed after a restart, so its nonce has to be stored before the answer leaves.
    let waits_for_commit = !is_registered || login.at >= times.now;
    let mut events = Vec::new();
    if let Some(chunk) = chunk {
        events.extend(devices_events(state, &login.user, times.now, chunk));
        let revoked = state.revoked.as_ref().filter(|_| corrected).map(|revoked| revoked.encode());
        events.extend(revoked.map(|revoked| Event::RevokedDevices { user: login.user.clone(), revoked }));
    }
    Ok(Accepted { events, waits_for_commit, cursor, removed, adds_device })
}

/// Returns `true` if `device` is new to a user who has had devices. A restore repeats only such registrations.
pub(crate) fn is_further_device(state: &UserState, device: &DeviceId) -> bool {
    state.devices.as_ref().is_some_and(|devices| devices.device(device).is_none())
}

/// Registers a device again that has first logged in `at` a time after a restored backup, so that it can be revoked. Returns the
/// events. It displaces no other device, and creates no user, whom an invitation or a bot may have to create anew.
pub(crate) fn repeat_registration(
    state: &mut UserState,
    user: &UserId,
    device: &DeviceId,
    at: Timestamp,
    chunk: ChunkNumber,
) -> Vec<Event> {
    let is_allowed = state.check_device(device).is_ok();
    let devices =
        state.devices.as_deref_mut().filter(|devices| is_allowed && devices.device(device).is_none());
    // A device that counts as connected is not removed.
    match devices.map(|devices| register_device(devices, device, |_| true, at)) {
        Some(Ok(_)) => devices_events(state, user, at, chunk).into(),
        _ => Vec::new(),
    }
}

/// Checks that neither the device nor its token is revoked, and that the user is not suspended.
///
/// # Errors
/// [`ErrorCode::TokenRevoked`] or [`ErrorCode::DeviceRevoked`].
pub fn check_revocations(state: &UserState, device: &DeviceId, token: &TokenInfo) -> Result<(), ErrorCode> {
    if state.devices.as_deref().is_some_and(|devices| devices.is_revoked(token)) {
        return Err(ErrorCode::TokenRevoked);
    }
    state.check_device(device)?;
    if state.is_revoked(token) { Err(ErrorCode::TokenRevoked) } else { Ok(()) }
}

/// Records that the user was online at `now`, and returns the event that stores it.
pub fn record_last_seen(state: &mut UserState, user: &UserId, now: Timestamp, chunk: ChunkNumber) -> Event {
    state.devices.get_or_insert_default().last_seen = now;
    cursors_event(state, user, chunk)
}

/// Checks a login while the disk is full. Returns the code to refuse it with if its answer would have to wait for a
/// write. Returns `None` if it needs no such write, or if its device is revoked, which [`decide`] refuses anyway.
#[must_use]
pub fn refusal_when_full(state: &UserState, login: &Login, now: Timestamp) -> Option<ErrorCode> {
    state.check_device(&login.device).ok()?;
    let is_registered = state.devices.as_ref().is_some_and(|devices| devices.device(&login.device).is_some());
    match (is_registered, login.at >= now) {
        (false, _) => Some(ErrorCode::StorageFull),
        // The refusal contains the server's time, by which the client dates its next login. That date is no longer in
        // the future.
        (true, true) => Some(ErrorCode::StaleTimestamp),
        (true, false) => None,
    }
}

/// Returns the events that store a user's devices and their cursors. Both are needed when a device is added or removed,
/// because the row of the cursors lists them in the order of the devices.
pub fn devices_events(
    state: &mut UserState,
    user: &UserId,
    now: Timestamp,
    chunk: ChunkNumber,
) -> [Event; 2] {
    [devices_event(state, user, now, chunk), cursors_event(state, user, chunk)]
}

/// Returns the event that stores a user's devices without their cursors. It is enough if no device was added or
/// removed.
pub fn devices_event(state: &mut UserState, user: &UserId, now: Timestamp, chunk: ChunkNumber) -> Event {
    let devices = state.devices.get_or_insert_default();
    devices.expire(now);
    let bytes = devices.encode();
    state.last_change = chunk;
    state.devices_last_change = chunk;
    Event::Devices { user: user.clone(), devices: bytes }
}

/// Returns the event that stores the cursors of the devices, and the time at which the user was last online.
pub fn cursors_event(state: &mut UserState, user: &UserId, chunk: ChunkNumber) -> Event {
    let cursors = state.devices.get_or_insert_default().encode_cursors();
    state.last_change = chunk;
    state.devices_last_change = chunk;
    Event::Cursors { user: user.clone(), cursors }
}

/// Refuses a login that is dated too far from the server's clock, or before the server's start. The server does not
/// know all nonces from before its start, so such a login may be a replay.
///
/// The start ([`Times::started_at`]) is measured on the monotonic clock, so new logins are accepted even if the wall
/// clock is set back after it. If the wall clock was ahead before a restart, old logins can pass this check.
/// [`check_nonce`] refuses replays of those, because their nonces are stored.
fn check_time(at: Timestamp, times: Times) -> Result<(), ErrorCode> {
    let skew = at.millis_since(times.now).max(times.now.millis_since(at));
    if skew > LOGIN_SKEW_MS_MAX || at < times.started_at { Err(ErrorCode::StaleTimestamp) } else { Ok(()) }
}

fn check_nonce(known: Option<&Devices>, login: &Login, nonces: &Nonces) -> Result<(), ErrorCode> {
    let is_stored =
        known.is_some_and(|devices| devices.nonces.iter().any(|(nonce, _)| *nonce == login.nonce));
    match nonces.check(&login.user, &login.nonce) {
        _ if is_stored => Err(ErrorCode::NonceReplayed),
        NonceCheck::Replayed => Err(ErrorCode::NonceReplayed),
        NonceCheck::Full => Err(ErrorCode::Busy),
        NonceCheck::Fresh => Ok(()),
    }
}

/// Stores the nonce of a login, so that the server can detect a replay even after a restart. Above
/// [`NONCES_STORED_MAX`] nonces, that of the earliest login is dropped. A replay of that login is the most likely to be
/// refused for its date anyway.
fn store_nonce(devices: &mut Devices, login: &Login) {
    devices.nonces.reserve_exact(1);
    devices.nonces.push((login.nonce, login.at));
    if devices.nonces.len() > NONCES_STORED_MAX
        && let Some(earliest) = (0..devices.nonces.len()).min_by_key(|index| devices.nonces[*index].1)
    {
        devices.nonces.remove(earliest);
    }
}

/// Returns the device to remove so that a new one can be registered, or `None` if the user has fewer than
/// [`DEVICES_PER_USER_MAX`] devices. It is the device that has been offline the longest, and it may log in again later.
/// Connected devices are never chosen, because two devices would then keep displacing each other.
///
/// # Errors
/// [`ErrorCode::TooManyDevices`] if all devices are connected.
fn device_to_remove(
    devices: &Devices,
    is_connected: impl Fn(&DeviceId) -> bool,
) -> Result<Option<DeviceId>, ErrorCode> {
    if devices.list.len() < DEVICES_PER_USER_MAX {
        return Ok(None);
    }
    let unused = devices.list.iter().filter(|device| !is_connected(&device.name));
    let longest = unused.min_by_key(|device| device.last_seen).ok_or(ErrorCode::TooManyDevices)?;
    Ok(Some(longest.name.clone()))
}

/// Registers a device, unless it is registered. Returns the device that was removed to make room for it.
///
/// # Errors
/// [`ErrorCode::TooManyDevices`] if there is no room, and all devices are connected.
pub(crate) fn register_device(
    devices: &mut Devices,
    name: &DeviceId,
    is_connected: impl Fn(&DeviceId) -> bool,
    now: Timestamp,
) -> Result<Option<DeviceId>, ErrorCode> {
    if devices.device(name).is_some() {
        return Ok(None);
    }
    let removed = device_to_remove(devices, is_connected)?;
    devices.list.retain(|device| Some(&device.name) != removed.as_ref());
    // Most users have one or two devices, and a list would make room for four.
    devices.list.reserve_exact(1);
    devices.list.push(Device {
        name: name.clone(),
        label: None,
        registered_at: now,
        last_login: now,
        last_seen: now,
        cursor: Offset::ZERO,
        acknowledged: Offset::ZERO,
        fingerprint: None,
        has_synced: false,
    });
    Ok(removed)
}
