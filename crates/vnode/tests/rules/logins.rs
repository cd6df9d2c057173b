//! Logins, cursors and pages of the inbox.

use iris_server_limits::{NONCES_PER_USER_MAX, NONCES_STORED_MAX, TOKEN_AHEAD_MS_MAX};
use iris_types::keys::RevocationCause;
use iris_types::limits::DEVICES_PER_USER_MAX;
use iris_types::request::{CursorCheck, Login, TokenInfo};
use iris_types::{Cursor, ErrorCode, Fingerprint, Monotonic, Offset, Timestamp};
use iris_vnode::revocation::{Revocation, Revoked};
use iris_vnode::revoke_device;
use iris_vnode::{
    ChunkNumber, Event, Nonces, Times, UserState, acknowledge, attach, read_inbox, revoke_tokens,
};

use crate::states::stored;
use crate::{NOW, device, times, user};

const YEAR_MS: u64 = 365 * 86_400_000;

fn login() -> Login {
    let token = TokenInfo {
        id: [1; 16],
        issued_at: Timestamp(NOW - 5),
        expires_at: Timestamp(NOW + 5),
        is_bound: true,
    };
    Login { user: user("a"), device: device("d"), token, nonce: [2; 16], at: Timestamp(NOW - 1) }
}

/// Returns a user with five inbox entries, whose device `d` is registered and has acknowledged three.
fn state() -> UserState {
    let mut state = UserState::new(Offset(5), Offset::ZERO, None);
    attach::decide(&mut state, &login(), &Nonces::default(), |_| false, times(NOW), Some(ChunkNumber(1)))
        .unwrap();
    state.devices.as_mut().unwrap().nonces.clear();
    assert_eq!(acknowledge::note(&mut state, &device("d"), Offset(3)), Ok(true));
    assert!(acknowledge::move_cursors(&mut state));
    state
}

/// Decides a login after `change`. Returns the cursor, and `true` if the answer waits for the commit.
fn check(change: impl FnOnce(&mut Login, &mut UserState, &mut Nonces)) -> Result<(u64, bool), ErrorCode> {
    let (mut login, mut state, mut nonces) = (login(), state(), Nonces::default());
    change(&mut login, &mut state, &mut nonces);
    let accepted = attach::decide(&mut state, &login, &nonces, |_| false, times(NOW), Some(ChunkNumber(3)))?;
    assert!(matches!(accepted.events[..], [Event::Devices { .. }, Event::Cursors { .. }]));
    assert_eq!(state.devices_last_change, ChunkNumber(3));
    Ok((accepted.cursor.0, accepted.waits_for_commit))
}

#[test]
fn login_is_accepted_once_in_time_with_a_valid_token() {
    assert_eq!(check(|_, _, _| {}), Ok((3, false)));
    assert_eq!(check(|login, _, _| login.device = device("new")), Ok((0, true)));
    for (at, expected) in [
        (NOW - 10_000, Ok((3, false))),
        (NOW - 10_001, Err(ErrorCode::StaleTimestamp)),
        (NOW, Ok((3, true))),
        (NOW + 60_000, Ok((3, true))),
        (NOW + 60_001, Err(ErrorCode::StaleTimestamp)),
    ] {
        assert_eq!(check(|login, _, _| login.at = Timestamp(at)), expected, "{at}");
    }
    let replayed = check(|login, _, nonces| nonces.remember(&login.user, login.nonce, Monotonic(0)));
    assert_eq!(replayed, Err(ErrorCode::NonceReplayed));
    let of_another = check(|login, _, nonces| nonces.remember(&user("b"), login.nonce, Monotonic(0)));
    assert_eq!(of_another, Ok((3, false)));
    // The time up to which tokens are refused is a bit later than the revocation, because issuers' clocks may be ahead.
    let revoked_at = |at| {
        check(|_, state, _| drop(revoke_tokens::revoke_user(state, &user("a"), times(at), ChunkNumber(2))))
    };
    assert_eq!(revoked_at(NOW - 5), Err(ErrorCode::TokenRevoked));
    assert_eq!(revoked_at(NOW - 5 - TOKEN_AHEAD_MS_MAX), Err(ErrorCode::TokenRevoked));
    assert_eq!(revoked_at(NOW - 6 - TOKEN_AHEAD_MS_MAX), Ok((3, false)));
    let token = ([1; 16], Timestamp(NOW + 5));
    let one = check(|_, state, _| {
        drop(revoke_tokens::revoke_token(state, &user("a"), token, Timestamp(NOW), ChunkNumber(2)))
    });
    assert_eq!(one, Err(ErrorCode::TokenRevoked));
}

#[test]
fn nonces_are_bounded_and_expire() {
    let mut nonces = Nonces::default();
    for number in 0..NONCES_PER_USER_MAX as u64 {
        let mut nonce = [0; 16];
        nonce[..8].copy_from_slice(&number.to_be_bytes());
        nonces.remember(&user("a"), nonce, Monotonic(number));
    }
    let full = check(|login, _, mine| {
        *mine = std::mem::take(&mut nonces);
        login.nonce[0] = 99;
        mine.expire(Monotonic(100_000));
    });
    assert_eq!(full, Err(ErrorCode::Busy));
    let mut nonces = Nonces::default();
    nonces.remember(&user("a"), [2; 16], Monotonic(0));
    nonces.expire(Monotonic(1_000_000));
    assert_eq!(check(|_, _, mine| *mine = std::mem::take(&mut nonces)), Ok((3, false)));
}

/// The clock was 20 s ahead during the login and when the server restarted. Then it was set back, so the login is dated
/// after the restart.
#[test]
fn login_cannot_be_replayed_after_a_restart_and_a_clock_set_back() {
    let mut state = state();
    let login = Login { at: Timestamp(NOW + 19_999), ..login() };
    let decide = |state: &mut UserState, times| {
        attach::decide(state, &login, &Nonces::default(), |_| false, times, Some(ChunkNumber(3))).map(|_| ())
    };
    assert_eq!(decide(&mut state, times(NOW + 20_000)), Ok(()));
    let set_back = Times { started_at: Timestamp(NOW + 1), ..times(NOW + 5_000) };
    assert_eq!(decide(&mut stored(&state), set_back), Err(ErrorCode::NonceReplayed));
}

#[test]
fn stored_nonces_beyond_the_bound_lose_the_earliest() {
    let mut state = state();
    for number in 0..2 * NONCES_STORED_MAX as u64 {
        let mut login = Login { at: Timestamp(NOW - 1_000 + number), ..login() };
        login.nonce[..8].copy_from_slice(&number.to_be_bytes());
        attach::decide(&mut state, &login, &Nonces::default(), |_| false, times(NOW), Some(ChunkNumber(3)))
            .unwrap();
    }
    let nonces = stored(&state).devices.unwrap().nonces;
    assert_eq!(nonces.len(), NONCES_STORED_MAX);
    assert!(nonces.iter().all(|(_, at)| at.0 >= NOW - 1_000 + NONCES_STORED_MAX as u64));
    attach::devices_event(&mut state, &user("a"), Timestamp(NOW + 200_000), ChunkNumber(4));
    assert_eq!(state.devices.unwrap().nonces, []);
}

/// An operator revoked the user's tokens while the clock was two hours ahead.
#[test]
fn revocation_dated_ahead_refuses_only_tokens_from_before_the_correction() {
    const HOUR: u64 = 3_600_000;
    let mut state = state();
    revoke_tokens::revoke_user(&mut state, &user("a"), times(NOW + 2 * HOUR), ChunkNumber(2));
    let mut check = |issued_at: u64, now: u64| {
        let mut login = Login { at: Timestamp(now), ..login() };
        (login.token.issued_at, login.nonce) = (Timestamp(issued_at), [issued_at as u8; 16]);
        let times = Times { set_back_at: Timestamp(NOW), ..times(now) };
        let decided =
            attach::decide(&mut state, &login, &Nonces::default(), |_| false, times, Some(ChunkNumber(3)));
        decided.map(|_| ()).map_err(|code| (code, issued_at))
    };
    for issued_at in [NOW - HOUR, NOW, NOW + TOKEN_AHEAD_MS_MAX] {
        assert_eq!(check(issued_at, NOW + 5_000), Err((ErrorCode::TokenRevoked, issued_at)));
    }
    assert_eq!(check(NOW + 3_000, NOW + 5_000), Ok(()));
    assert_eq!(check(NOW + 3_001, NOW + 2 * HOUR), Ok(()), "also when the clock has come there");
}

#[test]
fn cursor_never_moves_back_or_beyond_the_inbox() {
    let mut state = state();
    assert_eq!(acknowledge::note(&mut state, &device("d"), Offset(6)), Err(ErrorCode::CursorAhead));
    assert_eq!(acknowledge::note(&mut state, &device("x"), Offset(5)), Err(ErrorCode::WrongState));
    assert_eq!(acknowledge::note(&mut state, &device("d"), Offset(2)), Ok(false));
    assert!(!acknowledge::move_cursors(&mut state));
    assert_eq!(acknowledge::note(&mut state, &device("d"), Offset(5)), Ok(true));
    assert!(acknowledge::move_cursors(&mut state));
    let event = attach::cursors_event(&mut state, &user("a"), ChunkNumber(3));
    assert!(matches!(event, Event::Cursors { .. }));
    // Entries are needed until the cursors are committed and the receipts are sent.
    assert_eq!(
        (state.delivered_to_all(ChunkNumber(2)), state.delivered_to_all(ChunkNumber(3))),
        (None, None)
    );
    for (given, elidable) in [(4, Some(Offset(4))), (5, Some(Offset(5))), (9, Some(Offset(5)))] {
        state.devices.as_mut().unwrap().receipts_sent_up_to = Offset(given);
        assert_eq!(
            (state.delivered_to_all(ChunkNumber(2)), state.delivered_to_all(ChunkNumber(3))),
            (None, elidable)
        );
    }
}

#[test]
fn page_tells_the_gap_of_deleted_entries() {
    let mut state = UserState::new(Offset(9), Offset(4), None);
    state.last = Offset(12);
    let plan = |after| {
        let plan = read_inbox::plan(&state, &device("d"), Offset(after), CursorCheck::PreviousPage);
        plan.map(|plan| (plan.gap, plan.first.0, plan.last.0))
    };
    assert_eq!(plan(0), Ok((Some((Offset(1), Offset(4))), 5, 9)));
    assert_eq!(plan(3), Ok((Some((Offset(4), Offset(4))), 5, 9)));
    assert_eq!(plan(4), Ok((None, 5, 9)));
    assert_eq!(plan(9), Ok((None, 10, 9)));
    // Entries that are not committed cannot have been delivered.
    assert_eq!(plan(10), Err(ErrorCode::CursorAhead));
}

/// Returns the fingerprint that remains to be compared with the entry itself, when a device claims to have the entry
/// `after`.
fn claim(state: &UserState, after: u64, fingerprint: Option<u8>) -> Result<Option<u8>, ErrorCode> {
    let check = CursorCheck::Claimed(fingerprint.map(|byte| Fingerprint([byte; 4])));
    let plan = read_inbox::plan(state, &device("d"), Offset(after), check)?;
    Ok(plan.expected.map(|Fingerprint([byte, ..])| byte))
}

#[test]
fn cursor_with_another_fingerprint_is_invalid() {
    let mut state = state();
    assert_eq!(claim(&state, 4, Some(7)), Ok(Some(7)), "by its row");
    assert_eq!(claim(&state, 6, Some(7)), Err(ErrorCode::CursorInvalid), "there is none");
    state.newest = Cursor { offset: Offset(5), fingerprint: Some(Fingerprint([7; 4])) };
    assert_eq!(claim(&state, 5, Some(7)), Ok(None), "it is at hand");
    assert_eq!(claim(&state, 5, Some(8)), Err(ErrorCode::CursorInvalid));
    // Acknowledged entries are deleted, but the fingerprint of a device's last one is kept.
    assert_eq!(acknowledge::note(&mut state, &device("d"), Offset(5)), Ok(true));
    (state.newest, state.trimmed) = (Cursor::default(), Offset(5));
    assert_eq!(claim(&state, 5, Some(8)), Err(ErrorCode::CursorInvalid));
    assert_eq!(claim(&state, 5, Some(7)), Ok(None));
    assert_eq!(claim(&state, 4, Some(8)), Ok(None), "it has expired: a gap");
}

#[test]
fn unknown_device_cannot_continue_in_deleted_entries() {
    let mut state = UserState::new(Offset(5), Offset(5), None);
    assert_eq!(claim(&state, 5, Some(7)), Err(ErrorCode::CursorInvalid));
    state.trimmed = Offset(2);
    assert_eq!(claim(&state, 5, Some(7)), Ok(Some(7)));
}

#[test]
fn entry_that_expired_unacknowledged_is_a_gap() {
    let mut state = state();
    state.trimmed = Offset(5);
    let device = &mut state.devices.as_mut().unwrap().list[0];
    (device.cursor, device.acknowledged, device.fingerprint) = (Offset::ZERO, Offset::ZERO, None);
    device.registered_at = Timestamp(NOW - 1);
    device.last_login = Timestamp(NOW - 1);
    assert_eq!(claim(&state, 3, Some(7)), Err(ErrorCode::CursorInvalid), "its first login");
    state.devices.as_mut().unwrap().list[0].last_login = Timestamp(NOW);
    assert_eq!(claim(&state, 3, Some(7)), Ok(None));
}

#[test]
fn cursor_without_a_fingerprint_is_accepted_only_if_its_entry_cannot_be_lost() {
    let mut state = state();
    assert_eq!(claim(&state, 5, None), Ok(None), "it was there when the user was loaded");
    (state.last, state.committed) = (Offset(9), Offset(9));
    assert_eq!(claim(&state, 8, None), Err(ErrorCode::CursorAhead), "it may stand on an entry that was lost");
    assert_eq!(claim(&state, 8, Some(7)), Err(ErrorCode::CursorInvalid), "or on a repeated message");
    assert_eq!(acknowledge::note(&mut state, &device("d"), Offset(8)), Err(ErrorCode::CursorAhead));
    let set_synced = |state: &mut UserState, has_synced| {
        state.devices.as_mut().unwrap().list[0].has_synced = has_synced;
    };
    set_synced(&mut state, true);
    assert_eq!(claim(&state, 9, None), Ok(None), "given since");
    assert_eq!(claim(&state, 10, None), Err(ErrorCode::CursorAhead));
    assert_eq!(acknowledge::note(&mut state, &device("d"), Offset(8)), Ok(true));
    set_synced(&mut state, false);
    assert_eq!(claim(&state, 8, None), Ok(None), "acknowledged");
    assert_eq!(claim(&state, 9, None), Err(ErrorCode::CursorAhead));
}

#[test]
fn no_new_user_has_the_name_of_webhooks() {
    let login = Login { user: iris_types::hook::notice_author(), ..login() };
    let mut state = UserState::new(Offset::ZERO, Offset::ZERO, None);
    let decided =
        attach::decide(&mut state, &login, &Nonces::default(), |_| false, times(NOW), Some(ChunkNumber(1)));
    assert_eq!(decided.err(), Some(ErrorCode::BadToken));
    assert!(state.devices.is_none());
}

#[test]
fn revoked_token_is_forgotten_only_by_the_settled_time() {
    let mut state = state();
    revoke_tokens::revoke_token(
        &mut state,
        &user("a"),
        ([9; 16], Timestamp(NOW)),
        Timestamp(NOW),
        ChunkNumber(2),
    );
    for (settled, nonce, kept) in [(NOW, 3, 1), (NOW + YEAR_MS, 4, 0)] {
        let ahead = Times { settled: times(settled).settled, ..times(NOW + YEAR_MS) };
        let login = Login { at: ahead.now, nonce: [nonce; 16], ..login() };
        attach::decide(&mut state, &login, &Nonces::default(), |_| false, ahead, Some(ChunkNumber(3)))
            .unwrap();
        assert_eq!(stored(&state).devices.unwrap().revoked.len(), kept);
    }
}

#[test]
fn repeated_revocation_holds_and_locks_nobody_out_if_either_clock_was_wrong_by_a_year() {
    let token = Revoked::Token { id: login().token.id, expires_at: login().token.expires_at };
    for revoked in [Revoked::AllTokens, token, Revoked::Device(device("d"))] {
        for (made, repeated) in [(NOW + YEAR_MS, NOW), (NOW, NOW + YEAR_MS), (NOW, NOW - YEAR_MS)] {
            let mut state = state();
            let revocation = Revocation { user: user("a"), at: Timestamp(made), revoked: revoked.clone() };
            revocation.repeat(&mut state, Timestamp(repeated), ChunkNumber(2));
            let later = Times { set_back_at: Timestamp(NOW), ..times(NOW + 5_000) };
            let token = TokenInfo { id: [2; 16], issued_at: later.now, is_bound: false, ..login().token };
            let gets_in = [login(), Login { device: device("new"), token, ..login() }].map(|login| {
                attach::decide(&mut state, &login, &Nonces::default(), |_| false, later, Some(ChunkNumber(3)))
                    .is_ok()
            });
            assert_eq!(gets_in, [false, true], "{revocation:?}, repeated at {repeated}");
        }
    }
}

#[test]
fn clock_that_is_a_year_behind_undoes_no_revocation_from_before_or_meanwhile() {
    let start = Timestamp(NOW - YEAR_MS - 10_000);
    let behind =
        Times { expected: Timestamp(NOW), started_at: start, set_back_at: start, ..times(NOW - YEAR_MS) };
    for revoked_at in [times(NOW), behind] {
        let mut state = state();
        revoke_tokens::revoke_user(&mut state, &user("a"), revoked_at, ChunkNumber(2));
        for times in [behind, times(NOW + 5_000)] {
            let login = Login { at: times.now, ..login() };
            let decided = attach::decide(
                &mut state,
                &login,
                &Nonces::default(),
                |_| false,
                times,
                Some(ChunkNumber(3)),
            );
            assert_eq!(decided.err(), Some(ErrorCode::TokenRevoked));
        }
    }
}

#[test]
fn repeated_registration_lets_a_device_be_revoked_and_displaces_revives_and_creates_nothing() {
    let repeat = |state: &mut UserState, revoked| {
        let record = Revocation { user: user("a"), at: Timestamp(NOW), revoked };
        let decoded = Revocation::decode_all(Revocation::encode_all(&[record])).unwrap();
        !decoded[0].repeat(state, Timestamp(NOW), ChunkNumber(3)).is_empty()
    };
    let registers = |state: &mut UserState, name: &str| repeat(state, Revoked::Registration(device(name)));
    let mut state = UserState::new(Offset::ZERO, Offset::ZERO, None);
    assert!(!registers(&mut state, "phone"));
    let adds = [("d", 1), ("d", 2), ("tablet", 3)].map(|(name, nonce)| {
        let login = Login { device: device(name), nonce: [nonce; 16], ..login() };
        let chunk = Some(ChunkNumber(2));
        attach::decide(&mut state, &login, &Nonces::default(), |_| false, times(NOW), chunk)
            .unwrap()
            .adds_device
    });
    assert_eq!(adds, [false, false, true]);
    assert_eq!([(); 2].map(|()| registers(&mut state, "phone")), [true, false]);
    assert!(stored(&state).devices.unwrap().device(&device("phone")).is_some());
    repeat(&mut state, Revoked::Device(device("phone")));
    assert!(!registers(&mut state, "phone"));
    let added =
        (0..DEVICES_PER_USER_MAX).filter(|number| registers(&mut state, &format!("n{number}"))).count();
    assert_eq!(added, DEVICES_PER_USER_MAX - 2);
}

#[test]
fn device_that_is_revoked_while_the_clock_is_behind_cannot_use_its_unbound_token_later() {
    let behind = Times { expected: Timestamp(NOW), ..times(NOW - YEAR_MS) };
    let mut state = state();
    let log_in = |state: &mut UserState, name: &str, nonce: u8| {
        let token = TokenInfo { is_bound: false, ..login().token };
        let login = Login { device: device(name), nonce: [nonce; 16], token, ..login() };
        attach::decide(state, &login, &Nonces::default(), |_| false, times(NOW), Some(ChunkNumber(2))).err()
    };
    assert_eq!(log_in(&mut state, "phone", 1), None);
    let cause = RevocationCause::Lost;
    revoke_device::decide(&mut state, &user("a"), &device("phone"), cause, behind, ChunkNumber(2)).unwrap();
    assert_eq!(log_in(&mut state, "other", 2), Some(ErrorCode::TokenRevoked));
}
