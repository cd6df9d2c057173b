//! Registration, labels and revocation of devices.

use std::sync::atomic::{AtomicU64, Ordering};

use iris_server_limits::{REVOKED_DEVICES_MAX, TOKEN_AHEAD_MS_MAX};
use iris_types::keys::RevocationCause;
use iris_types::limits::DEVICES_PER_USER_MAX;
use iris_types::request::{Login, RenameDevice, TokenInfo};
use iris_types::{DeviceId, DeviceLabel, ErrorCode, Offset, Timestamp};
use iris_vnode::{
    ChunkNumber, Event, Nonces, RevokedDevice, UserState, acknowledge, attach, list_devices, rename_device,
    revoke_device,
};

use crate::states::stored;
use crate::{NOW, device, times, user};

fn login(name: &str, at: u64) -> Login {
    let token = TokenInfo {
        id: [1; 16],
        issued_at: Timestamp(NOW - 5),
        expires_at: Timestamp(NOW + 900_000),
        is_bound: true,
    };
    Login { user: user("a"), device: device(name), token, nonce: [2; 16], at: Timestamp(at - 1) }
}

/// Returns a nonce that was not used before.
fn next_nonce() -> [u8; 16] {
    static LAST: AtomicU64 = AtomicU64::new(0);
    let mut nonce = [0; 16];
    nonce[..8].copy_from_slice(&LAST.fetch_add(1, Ordering::Relaxed).to_be_bytes());
    nonce
}

/// Logs a device in at the time `at`. Returns the device that was removed for it, or the reason to refuse the login.
fn log_in(state: &mut UserState, name: &str, at: u64) -> Result<Option<DeviceId>, ErrorCode> {
    log_in_beside(state, name, at, &[])
}

/// Logs a device in like [`log_in`], while other devices are connected.
fn log_in_beside(
    state: &mut UserState,
    name: &str,
    at: u64,
    connected: &[DeviceId],
) -> Result<Option<DeviceId>, ErrorCode> {
    let mut login = login(name, at);
    login.nonce = next_nonce();
    let is_connected = |device: &DeviceId| connected.contains(device);
    let accepted =
        attach::decide(state, &login, &Nonces::default(), is_connected, times(at), Some(ChunkNumber(3)))?;
    Ok(accepted.removed)
}

/// Returns a user with five inbox entries and two devices, registered at [`NOW`]: the laptop has acknowledged all
/// entries, the phone two.
fn state() -> UserState {
    let mut state = UserState::new(Offset(5), Offset::ZERO, None);
    for (name, cursor) in [("phone", 2), ("laptop", 5)] {
        assert_eq!(log_in(&mut state, name, NOW), Ok(None));
        acknowledge::note(&mut state, &device(name), Offset(cursor)).unwrap();
    }
    assert!(acknowledge::move_cursors(&mut state));
    state.devices.as_mut().unwrap().receipts_sent_up_to = Offset(5);
    state
}

/// Revokes a device. Returns `false` if it was revoked already.
fn revoke(state: &mut UserState, name: &str) -> Result<bool, ErrorCode> {
    let events = revoke_device::decide(
        state,
        &user("a"),
        &device(name),
        RevocationCause::Lost,
        times(NOW + 7),
        ChunkNumber(4),
    )?;
    if let Some(events) = &events {
        assert!(matches!(
            events,
            [Event::RevokedDevices { .. }, Event::Devices { .. }, Event::Cursors { .. }]
        ));
        assert_eq!((state.last_change, state.devices_last_change), (ChunkNumber(4), ChunkNumber(4)));
    }
    Ok(events.is_some())
}

fn rename(state: &mut UserState, name: &str, label: &str) -> Result<bool, ErrorCode> {
    let rename =
        RenameDevice { device: device(name), label: DeviceLabel::from_bytes(label.as_bytes()).unwrap() };
    let event = rename_device::decide(state, &user("a"), &rename, Timestamp(NOW), ChunkNumber(5))?;
    Ok(event.is_some())
}

/// Returns name, label and presence of each device in the list. The phone is online.
fn listed(state: &UserState) -> Vec<(String, Option<String>, bool)> {
    let list = list_devices::list(state, |name| *name == device("phone"));
    let line = |one: iris_types::DeviceSummary| {
        (one.device.to_string(), one.label.map(|label| label.as_str().to_owned()), one.online)
    };
    list.into_iter().map(line).collect()
}

#[test]
fn devices_are_listed_in_the_order_of_their_first_logins() {
    assert_eq!(listed(&UserState::default()), []);
    let state = state();
    assert_eq!(listed(&state), [("phone".to_owned(), None, true), ("laptop".to_owned(), None, false)]);
    let times =
        list_devices::list(&state, |_| false).into_iter().map(|one| (one.registered_at, one.last_login));
    assert_eq!(times.collect::<Vec<_>>(), [(Timestamp(NOW), Timestamp(NOW)); 2]);
}

#[test]
fn only_registered_devices_can_be_renamed() {
    let mut state = state();
    for (name, label, expected) in [
        ("phone", "Büro", Ok(true)),
        ("phone", "Büro", Ok(false)),
        ("phone", "Home", Ok(true)),
        ("phone", "Ho\u{202e}me", Err(ErrorCode::InvalidName)),
        ("tablet", "Home", Err(ErrorCode::UnknownDevice)),
    ] {
        assert_eq!(rename(&mut state, name, label), expected, "{name} {label}");
    }
    let expected = [("phone".to_owned(), Some("Home".to_owned()), true), ("laptop".to_owned(), None, false)];
    assert_eq!(listed(&state), expected);
    assert_eq!(listed(&stored(&state)), expected);
    assert_eq!(rename(&mut UserState::default(), "phone", "Home"), Err(ErrorCode::UnknownDevice));
}

#[test]
fn revoked_device_is_unlisted_and_refused_for_ever() {
    let mut state = state();
    for (name, expected) in [
        ("tablet", Err(ErrorCode::UnknownDevice)),
        ("phone", Ok(true)),
        ("phone", Ok(false)),
        ("tablet", Err(ErrorCode::UnknownDevice)),
    ] {
        assert_eq!(revoke(&mut state, name), expected, "{name}");
    }
    for mut state in [stored(&state), state] {
        assert_eq!(
            state.revoked.as_ref().unwrap().list,
            [RevokedDevice { name: device("phone"), at: Timestamp(NOW + 7), cause: RevocationCause::Lost }]
        );
        assert_eq!(listed(&state).len(), 1);
        assert_eq!(state.check_device(&device("phone")), Err(ErrorCode::DeviceRevoked));
        assert_eq!(state.check_device(&device("laptop")), Ok(()));
        // Also if the login has another fault: the second one has a wrong date.
        for at in [NOW, NOW - 20_000] {
            assert_eq!(log_in(&mut state, "phone", at), Err(ErrorCode::DeviceRevoked));
        }
        assert_eq!(attach::refusal_when_full(&state, &login("phone", NOW), Timestamp(NOW)), None);
        assert_eq!(rename(&mut state, "phone", "Home"), Err(ErrorCode::UnknownDevice));
    }
    assert_eq!(revoke(&mut UserState::default(), "phone"), Err(ErrorCode::UnknownDevice));
}

#[test]
fn revoked_device_does_not_keep_entries() {
    let mut state = state();
    assert_eq!(state.delivered_to_all(ChunkNumber(3)), Some(Offset(2)));
    assert_eq!(revoke(&mut state, "phone"), Ok(true));
    assert_eq!(
        (state.delivered_to_all(ChunkNumber(3)), state.delivered_to_all(ChunkNumber(4))),
        (None, Some(Offset(5)))
    );
}

#[test]
fn new_device_replaces_the_longest_unused_one() {
    let mut state = state();
    for number in 2..DEVICES_PER_USER_MAX as u64 {
        assert_eq!(log_in(&mut state, &format!("d{number}"), NOW + number), Ok(None));
    }
    assert_eq!(log_in(&mut state, "phone", NOW + 20), Ok(None), "it has its place");
    let connected = [device("laptop"), device("d3")];
    let mut next = |name: &str, at| log_in_beside(&mut state, name, NOW + at, &connected);
    assert_eq!(next("new1", 30), Ok(Some(device("d2"))), "the laptop is connected");
    assert_eq!(next("new2", 31), Ok(Some(device("d4"))));
    assert_eq!(next("d2", 32), Ok(Some(device("d5"))), "it may come back");
    let names: Vec<_> = listed(&state).into_iter().map(|(name, ..)| name).collect();
    assert_eq!(names, ["phone", "laptop", "d3", "d6", "d7", "d8", "d9", "new1", "new2", "d2"]);
    let all: Vec<_> = names.iter().map(|name| device(name)).collect();
    assert_eq!(log_in_beside(&mut state, "new3", NOW + 40, &all), Err(ErrorCode::TooManyDevices));
    assert_eq!(listed(&state).len(), DEVICES_PER_USER_MAX);
    // A revoked device leaves the list and makes room for another one.
    assert_eq!(revoke(&mut state, "d6"), Ok(true));
    assert_eq!(log_in_beside(&mut state, "new3", NOW + 41, &all), Ok(None));
    assert_eq!(log_in_beside(&mut state, "d6", NOW + 42, &all), Err(ErrorCode::DeviceRevoked));
}

#[test]
fn full_list_of_revoked_devices_drops_only_those_whose_tokens_expired() {
    const DAY: u64 = 24 * 3_600_000;
    let mut state = state();
    let revoke = |state: &mut UserState, name: &str, at| {
        let events = revoke_device::decide(
            state,
            &user("a"),
            &device(name),
            RevocationCause::Lost,
            times(at),
            ChunkNumber(4),
        )?;
        Ok::<_, ErrorCode>(events.is_some())
    };
    for number in 0..REVOKED_DEVICES_MAX {
        let name = format!("d{number}-{}", "x".repeat(50));
        log_in(&mut state, &name, NOW).unwrap();
        assert_eq!(revoke(&mut state, &name, NOW), Ok(true));
    }
    assert_eq!(revoke(&mut state, "phone", NOW + DAY), Err(ErrorCode::TooManyDevices));
    assert_eq!(listed(&state).len(), 2);
    assert_eq!(stored(&state).revoked, state.revoked);
    assert_eq!(revoke(&mut state, "phone", NOW + DAY + 2_000), Ok(true));
    assert_eq!(state.revoked.as_ref().unwrap().list.len(), REVOKED_DEVICES_MAX);
    assert_eq!(state.check_device(&device("phone")), Err(ErrorCode::DeviceRevoked));
}

/// The server cannot tell them from tokens of the revoked device.
#[test]
fn revocation_refuses_earlier_tokens_without_a_device() {
    let mut state = state();
    let token = |is_bound, issued_at| TokenInfo {
        is_bound,
        issued_at: Timestamp(issued_at),
        ..login("x", NOW).token
    };
    assert!(!state.is_revoked(&token(false, NOW)));
    assert_eq!(revoke(&mut state, "phone"), Ok(true));
    let revoked_at = NOW + 7;
    for state in [stored(&state), state] {
        let check = |is_bound, issued_at| state.is_revoked(&token(is_bound, issued_at));
        assert!(check(false, NOW) && check(false, revoked_at + TOKEN_AHEAD_MS_MAX));
        assert!(!check(false, revoked_at + TOKEN_AHEAD_MS_MAX + 1));
        assert!(!check(true, NOW), "the token of another device");
    }
}
