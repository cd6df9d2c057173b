//! Wraps end with their credentials, and only a fresh session that has seen the present ones changes them.

use iris_server_limits::{FRESH_SESSION_MS, WRAP_BYTES_MAX};
use iris_types::Format;
use iris_vnode::account::{CredentialChange, Recovery, RecoveryChange, RecoveryKeyState, Wrap};

use super::*;

const PASSWORD: &[u8] = b"";
const PASSKEY: &[u8] = b"id";
const NOT_ALLOWED: AccountRefusal = AccountRefusal::Other(Refusal::new(ErrorCode::NotAllowed));

fn hash(byte: u8) -> PasswordHash {
    PasswordHash { memory_kib: 8, passes: 1, salt: [1; 16], hash: [byte; 32] }
}

fn wrap(credential: &'static [u8], bytes: &[u8]) -> Wrap {
    Wrap { credential: credential.into(), bytes: Bytes::copy_from_slice(bytes) }
}

fn change_credentials(change: CredentialChange) -> AccountCall {
    AccountCall::ChangeCredentials { secret: session("phone", 1).secret, change }
}

fn change_recovery(change: RecoveryChange) -> AccountCall {
    AccountCall::ChangeRecovery { secret: session("phone", 1).secret, change }
}

/// Returns an account with a converted password and a passkey, each with a wrap.
fn with_wraps() -> Anna {
    let mut anna = Anna::new();
    anna.call(AccountCall::ConvertPassword { from: hash(9), to: hash(1) }).unwrap();
    let passkey = Passkey {
        id: PASSKEY.into(),
        algorithm: PasskeyAlgorithm::EdDsa,
        public_key: "key".into(),
        label: None,
    };
    anna.call(change_credentials(CredentialChange::AddPasskey(passkey))).unwrap();
    let wraps = vec![wrap(PASSWORD, b"one"), wrap(PASSKEY, b"two")];
    let key = Some(RecoveryKeyState::Unwritten);
    anna.call(change_recovery(RecoveryChange { wraps, key, ..RecoveryChange::default() })).unwrap();
    anna
}

/// Returns the event of an account with wraps, for the tests of layouts.
pub(crate) fn sample_events() -> Vec<Event> {
    vec![Event::Account { user: user("a"), account: with_wraps().state().account.unwrap().encode() }]
}

impl Anna {
    fn recovery(&self) -> Recovery {
        self.state().account.unwrap().recovery
    }

    fn put(&mut self, wrap: Wrap) -> Result<(), AccountRefusal> {
        let version = self.recovery().version;
        self.call(change_recovery(RecoveryChange { version, wraps: vec![wrap], ..RecoveryChange::default() }))
            .map(drop)
    }
}

#[test]
fn wrap_ends_with_its_credential() {
    let set_password =
        |wrap: &'static [u8]| CredentialChange::SetDerivedPassword { hash: hash(2), wrap: wrap.into() };
    let cases = [
        (change_credentials(set_password(b"new")), vec![wrap(PASSWORD, b"new"), wrap(PASSKEY, b"two")]),
        (change_credentials(set_password(b"")), vec![wrap(PASSKEY, b"two")]),
        (change_credentials(CredentialChange::RemovePasskey(PASSKEY.into())), vec![wrap(PASSWORD, b"one")]),
        (use_link(LINK, session("laptop", 2)), Vec::new()),
    ];
    for (call, left) in cases {
        let (mut anna, mut restored) = (with_wraps(), with_wraps());
        let before = anna.recovery();
        anna.call(call.clone()).unwrap();
        anna.call(call).unwrap();
        assert_eq!(anna.recovery(), Recovery { version: before.version + 1, wraps: left, ..before });
        anna.revocations.into_iter().for_each(|revocation| restored.revoke(revocation));
        assert_eq!(restored.recovery().wraps, [], "a restore gives the wrap of an ended credential back");
    }
}

#[test]
fn second_browser_does_not_overwrite_a_wrap_that_it_has_not_seen() {
    let mut anna = with_wraps();
    let version = anna.recovery().version;
    let put = |bytes| {
        change_recovery(RecoveryChange {
            version,
            wraps: vec![wrap(PASSWORD, bytes)],
            ..RecoveryChange::default()
        })
    };
    let answer = anna.call(put(b"first"));
    assert_eq!(anna.call(put(b"first")), answer, "a repeated call");
    assert_eq!(anna.call(put(b"second")), Err(AccountRefusal::Conflict));
    assert_eq!(anna.recovery().wrap_of(PASSWORD).unwrap(), "first");
}

#[test]
fn session_that_is_not_fresh_only_reports_a_written_key() {
    let mut anna = with_wraps();
    anna.now += FRESH_SESSION_MS;
    let unchanged = RecoveryChange { version: anna.recovery().version, ..RecoveryChange::default() };
    let report = |key| change_recovery(RecoveryChange { key: Some(key), ..unchanged.clone() });
    anna.call(report(RecoveryKeyState::Written)).unwrap();
    assert_eq!(anna.call(report(RecoveryKeyState::Unwritten)), Err(AccountRefusal::NotFresh));
    assert_eq!(anna.put(wrap(PASSWORD, b"")), Err(AccountRefusal::NotFresh));
    assert_eq!(anna.put(wrap(PASSKEY, b"junk")), Err(AccountRefusal::NotFresh));
}

#[test]
fn wrap_needs_a_credential_that_the_server_does_not_see() {
    assert_eq!(Anna::new().put(wrap(PASSWORD, b"one")), Err(NOT_ALLOWED));
    let mut anna = with_wraps();
    assert_eq!(anna.put(wrap(b"other", b"one")), Err(NOT_ALLOWED));
    assert_eq!(anna.put(wrap(PASSKEY, &[0; WRAP_BYTES_MAX + 1])), Err(NOT_ALLOWED));
    let version = anna.recovery().version;
    let wraps = vec![wrap(PASSWORD, b"")];
    anna.call(change_recovery(RecoveryChange { version, wraps, key: None, refuses_password: Some(true) }))
        .unwrap();
    assert_eq!(anna.put(wrap(PASSWORD, b"one")), Err(NOT_ALLOWED));
}

#[test]
fn conversion_ends_nothing_and_loses_no_later_password() {
    let mut anna = with_wraps();
    assert_eq!(anna.revocations, Anna::new().revocations);
    anna.sign_in(session("laptop", 2), None).unwrap();
    anna.call(AccountCall::ConvertPassword { from: hash(9), to: hash(3) }).unwrap();
    assert_eq!(anna.state().account.unwrap().credentials[0], Credential::DerivedPassword(hash(1)));
}

#[test]
fn calls_that_store_what_format_1_lacks_wait_for_the_upgrade() {
    let credential = Credential::DerivedPassword(hash(1));
    for call in [
        AccountCall::UseLink { link: LINK, credential, session: session("laptop", 2) },
        AccountCall::ConvertPassword { from: hash(9), to: hash(1) },
        AccountCall::ReadRecovery,
        change_recovery(RecoveryChange::default()),
        change_credentials(CredentialChange::SetDerivedPassword { hash: hash(1), wrap: Bytes::new() }),
    ] {
        assert_eq!(call.format(), Format::WRAPS, "{call:?}");
    }
    let mut anna = Anna::new();
    for call in
        [change_credentials(CredentialChange::SetPassword(hash(2))), use_link(LINK, session("laptop", 2))]
    {
        assert_eq!(call.format(), Format::FIRST);
        anna.call(call).unwrap();
        assert_eq!(anna.recovery(), Recovery::default());
    }
}
