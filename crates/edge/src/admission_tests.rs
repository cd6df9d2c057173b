#![allow(clippy::unwrap_used)]
use iris_types::request::TokenInfo;

use super::*;

const LIMITS: AdmissionLimits =
    AdmissionLimits { connections_per_minute: 5, logins_per_minute: 10, failed_logins_per_hour: 10 };
const HERE: AddressKey = AddressKey([1; 8]);

fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

fn device(name: &str) -> DeviceId {
    DeviceId::new(name).unwrap()
}

/// Opens a connection and logs a device in. Returns `false` if the connection was refused because of a limit.
fn log_in(admission: &Admission, name: &str) -> bool {
    let reservation = admission.connect(HERE, Monotonic(0));
    reservation
        .map(|reservation| admission.logged_in(&reservation, (&user(name), &device("phone")), Monotonic(0)))
        .is_some()
}

#[test]
fn address_key_covers_one_customer() {
    let key = |text: &str| AddressKey::of(text.parse().unwrap());
    assert_eq!(key("192.0.2.1:1"), key("192.0.2.1:2"));
    assert_ne!(key("192.0.2.1:1"), key("192.0.2.2:1"));
    assert_eq!(key("192.0.2.1:1"), key("[::ffff:192.0.2.1]:1"));
    assert_eq!(key("[2001:db8:1:2:3::1]:1"), key("[2001:db8:1:2:ffff:ffff:ffff:ffff]:1"));
    assert_ne!(key("[2001:db8:1:2::1]:1"), key("[2001:db8:1:3::1]:1"));
}

#[test]
fn connections_beyond_the_limit_get_less_time_then_none() {
    let admission = Admission::new(LIMITS);
    // Milliseconds for the login, or `None` if there is no connection.
    let login_ms = |reservation: Option<Reservation>| {
        reservation.map(|mut reservation| {
            reservation.await_login(Monotonic(0));
            reservation.login_until.0
        })
    };
    let reservations: Vec<_> = (0..200).map(|_| admission.connect(HERE, Monotonic(0))).collect();
    let count = |wanted| reservations.iter().filter(|reservation| login_ms(**reservation) == wanted).count();
    assert_eq!((count(Some(u64::MAX)), count(Some(LOGIN_TRIAL_MS_MAX)), count(None)), (5, 100, 95));
    let refusal = admission.refusal(&reservations[10].unwrap(), Monotonic(0));
    assert_eq!(refusal, Refusal::after(ErrorCode::RateLimited, 12_000));
    assert_eq!(login_ms(admission.connect(AddressKey([2; 8]), Monotonic(0))), Some(u64::MAX));
    assert_eq!(login_ms(admission.connect(HERE, Monotonic(12_000))), Some(u64::MAX));
}

#[test]
fn connections_that_log_in_do_not_count() {
    let admission = Admission::new(LIMITS);
    assert!((0..10_000).all(|number| log_in(&admission, &format!("user{number}"))));
    // The result is the same if all connect before the first one logs in.
    let reservations: Vec<_> = (0..105).map(|_| admission.connect(HERE, Monotonic(0)).unwrap()).collect();
    assert!(!log_in(&admission, "late"));
    for (number, reservation) in reservations.iter().enumerate() {
        admission.logged_in(reservation, (&user(&format!("user{number}")), &device("phone")), Monotonic(0));
    }
    assert!(log_in(&admission, "late"));
}

#[test]
fn pages_that_log_in_do_not_count() {
    let admission = Admission::new(LIMITS);
    for number in 0..1_000 {
        let reservations: Vec<_> =
            (0..VISITS_PER_PAGE).map(|_| admission.visit(HERE, Monotonic(0)).unwrap()).collect();
        let socket = admission.upgrade(&reservations[0], Monotonic(0)).unwrap();
        assert_eq!(socket.allowance, Allowance::Connection, "{number}");
        admission.logged_in(&socket, (&user(&format!("user{number}")), &device("web")), Monotonic(0));
    }
    let visits = (0..1_000).filter(|_| admission.visit(HERE, Monotonic(0)).is_some()).count();
    assert_eq!(visits, 600);
}

/// Checks a token. "good" is a token of alice, "expired" is refused for its time, and all others have a wrong
/// signature.
fn outcome(admission: &Admission, token: &str, name: &str, millis: u64) -> Result<(), (ErrorCode, u32)> {
    let info = TokenInfo {
        id: [0; 16],
        issued_at: Default::default(),
        expires_at: Default::default(),
        is_bound: true,
    };
    let check = move |token: &[u8], _: &DeviceId, _| match token.rsplit(|byte| *byte == b'.').next() {
        Some(b"good") => Ok(token::VerifiedToken { user: user("alice"), info, secret: Default::default() }),
        Some(b"expired") => Err(TokenError::Refused(ErrorCode::TokenExpired)),
        _ => Err(TokenError::Signature),
    };
    let now = Now { monotonic: Monotonic(millis), ..Now::default() };
    let checked = admission.check(&check, token.as_bytes(), &device(name), now);
    checked
        .map(|_| ())
        .map_err(RefusedLogin::refusal)
        .map_err(|refusal| (refusal.code, refusal.retry_after_ms))
}

#[test]
fn wrong_signatures_are_limited_and_good_tokens_accepted() {
    let admission = Admission::new(LIMITS);
    // The claims are {"sub":"alice"}.
    let [good, expired, forged] = ["good", "expired", "x"].map(|end| format!("h.eyJzdWIiOiJhbGljZSJ9.{end}"));
    for _ in 0..100 {
        assert_eq!(outcome(&admission, &expired, "phone", 0), Err((ErrorCode::TokenExpired, 0)), "no guess");
    }
    for _ in 0..10 {
        assert_eq!(outcome(&admission, &forged, "phone", 0), Err((ErrorCode::BadToken, 0)));
    }
    assert_eq!(outcome(&admission, &forged, "phone", 0), Err((ErrorCode::RateLimited, 360_000)));
    assert_eq!(outcome(&admission, &good, "phone", 0), Ok(()));
    assert_eq!(outcome(&admission, &expired, "phone", 0), Err((ErrorCode::TokenExpired, 0)));
    assert_eq!(
        outcome(&admission, "h.eyJzdWIiOiJib2IifQ.x", "phone", 0),
        Err((ErrorCode::BadToken, 0)),
        "bob"
    );
    assert_eq!(outcome(&admission, "nonsense", "phone", 0), Err((ErrorCode::BadToken, 0)));
    assert_eq!(outcome(&admission, &forged, "phone", 360_000), Err((ErrorCode::BadToken, 0)));
}

#[test]
fn logins_of_a_device_are_limited() {
    let admission = Admission::new(LIMITS);
    let good = "h.eyJzdWIiOiJhbGljZSJ9.good";
    for _ in 0..10 {
        assert_eq!(outcome(&admission, good, "phone", 0), Ok(()));
        assert!(log_in(&admission, "alice"));
    }
    assert_eq!(outcome(&admission, good, "phone", 0), Err((ErrorCode::RateLimited, 6_000)));
    assert_eq!(outcome(&admission, good, "laptop", 0), Ok(()), "her other devices");
    assert_eq!(outcome(&admission, good, "phone", 6_000), Ok(()));
}
