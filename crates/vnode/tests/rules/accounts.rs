//! Accounts: every way to get in against every state, also after a restore.

pub(crate) mod bots;
pub(crate) mod recovery;
mod roles;
pub(crate) mod sign_on;
pub(crate) mod tokens;

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_server_limits::{
    DEVICE_CODE_MS, RECOVERY_LINK_MS, SESSION_IDLE_MS_MAX, SESSIONS_ENDED_KEPT_MAX, SESSIONS_ENDED_MAX,
};
use iris_types::limits::DEVICES_PER_USER_MAX;
use iris_types::request::TokenInfo;
use iris_types::{ErrorCode, Refusal, Timestamp};
use iris_vnode::account::{
    self, Account, AccountAnswer, AccountCall, AccountRefusal, Credential, NewSession, Passkey,
    PasskeyAlgorithm, PasswordHash, SecretHash, Situation,
};
use iris_vnode::revocation::{Revocation, Revoked};
use iris_vnode::{ChunkNumber, Event, UserState, attach, rows};

use crate::{NOW, device, times, user};

const LINK: SecretHash = SecretHash([200; 32]);
const CODE: SecretHash = SecretHash([201; 32]);
const DAY_MS: u64 = 86_400_000;

/// The stored rows of anna. Each decision loads her from them, so that nothing counts that is not stored.
#[derive(Clone)]
struct Anna {
    rows: BTreeMap<Bytes, Bytes>,
    revocations: Vec<Revocation>,
    now: u64,
    are_devices_connected: bool,
}

fn session(name: &str, number: u16) -> NewSession {
    let mut secret = [0; 32];
    secret[..2].copy_from_slice(&number.to_be_bytes());
    NewSession { device: device(name), secret: SecretHash(secret), token: *secret.first_chunk().unwrap() }
}

fn use_link(link: SecretHash, session: NewSession) -> AccountCall {
    let credential =
        Credential::Password(PasswordHash { memory_kib: 8, passes: 1, salt: [1; 16], hash: link.0 });
    AccountCall::UseLink { link, credential, session }
}

/// Returns an account in which every field is set, for the tests of layouts.
pub(crate) fn sample_account() -> Account {
    let mut account = *Anna::new().state().account.unwrap();
    let (id, public_key) = (Bytes::from_static(b"id"), Bytes::from_static(b"key"));
    account.credentials.push(Credential::Passkey(Passkey {
        id,
        algorithm: PasskeyAlgorithm::EdDsa,
        public_key,
        label: None,
    }));
    (account.role, account.role_at) = (account::Role::Owner, Timestamp(7));
    Account { is_suspended: true, resumed_at: Timestamp(5), last_challenge: Timestamp(6), ..account }
}

pub(crate) fn sample_with_label() -> Event {
    let mut account = sample_account();
    let Some(Credential::Passkey(passkey)) = account.credentials.last_mut() else { panic!("no passkey") };
    passkey.label = iris_types::DeviceLabel::new("On the key ring").ok();
    assert_eq!(Account::decode(&account.encode()).as_ref(), Ok(&account));
    Event::Account { user: user("a"), account: account.encode() }
}

impl Anna {
    /// Returns an account whose phone has session 1, with an unused recovery link and an unused code.
    fn new() -> Self {
        let mut anna =
            Self { rows: BTreeMap::new(), revocations: Vec::new(), now: NOW, are_devices_connected: false };
        let link = SecretHash([9; 32]);
        anna.call(AccountCall::Invite { name: "Anna".parse().ok(), link }).unwrap();
        anna.call(use_link(link, session("phone", 1))).unwrap();
        anna.call(AccountCall::Recover { link: LINK, maker: None }).unwrap();
        anna.call(AccountCall::OfferCode { secret: session("phone", 1).secret, code: CODE }).unwrap();
        anna.now += 10_000;
        anna
    }

    fn state(&self) -> UserState {
        rows::read_user(self.rows.clone().into_iter().collect()).unwrap()
    }

    fn store(&mut self, events: &[Event]) {
        for event in events {
            event.replayed_rows(&mut |table, _, key, value| {
                if table == iris_tables::Table::Users {
                    self.rows.insert(Bytes::copy_from_slice(key), Bytes::copy_from_slice(value));
                }
            });
        }
    }

    fn call(&mut self, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
        assert_eq!(AccountCall::decode(&call.encode()).as_ref(), Ok(&call));
        let (user, mut state) = (user("anna"), self.state());
        let situation = Situation {
            user: &user,
            times: times(self.now),
            chunk: ChunkNumber(1),
            is_full: false,
            is_connected: &|_| self.are_devices_connected,
        };
        let call = account::permit(&state, call)?;
        let decision = account::decide(&mut state, call, situation);
        assert_eq!(AccountAnswer::decode(&decision.answer.encode()).as_ref(), Ok(&decision.answer));
        self.store(&decision.changes.events);
        assert_eq!(state.account, self.state().account, "a change is not stored");
        self.revocations
            .extend(decision.changes.revocations.into_iter().chain(decision.changes.registration));
        match decision.answer {
            AccountAnswer::Refused(refusal) if decision.changes.events.is_empty() => Err(refusal),
            AccountAnswer::Refused(refusal) => panic!("events despite {refusal}"),
            answer => Ok(answer),
        }
    }

    /// Applies a revocation as the worker does.
    fn revoke(&mut self, revocation: Revocation) {
        let (mut state, now, chunk) = (self.state(), Timestamp(self.now), ChunkNumber(1));
        self.store(&revocation.repeat(&mut state, now, chunk));
        let ended = account::end_sessions(&mut state, &revocation.user, (now, chunk), |one| {
            revocation.ends(one, now)
        });
        self.store(&ended.events);
        self.revocations.push(revocation);
    }

    fn revoke_now(&mut self, revoked: Revoked) {
        self.revoke(Revocation { user: user("anna"), at: Timestamp(self.now), revoked });
    }

    fn sign_in(
        &mut self,
        session: NewSession,
        challenge: Option<u64>,
    ) -> Result<AccountAnswer, AccountRefusal> {
        let credentials_at = Self::new().state().account.unwrap().credentials_at;
        self.call(AccountCall::SignIn { credentials_at, challenge: challenge.map(Timestamp), session })
    }

    fn renew(&mut self, number: u16) -> Result<AccountAnswer, AccountRefusal> {
        self.call(AccountCall::Renew { secret: session("any", number).secret, device: None })
    }

    /// Returns the ways in which the holder of everything that [`Self::new`] has made still gets in.
    fn ways_in(&self) -> String {
        let token =
            |id| TokenInfo { id, issued_at: Timestamp(NOW), expires_at: Timestamp(u64::MAX), is_bound: true };
        let logs_in = |name, id| attach::check_revocations(&self.state(), &device(name), &token(id)).is_ok();
        let ways = [
            ("token", logs_in("phone", session("phone", 1).token)),
            ("back-end", logs_in("server", [99; 16])),
            ("session", self.clone().renew(1).is_ok()),
            (
                "code",
                self.clone()
                    .call(AccountCall::UseCode {
                        code: CODE,
                        session: session("new", 50),
                        is_own_name: false,
                    })
                    .is_ok(),
            ),
            ("link", self.clone().call(use_link(LINK, session("new", 50))).is_ok()),
            ("password", self.clone().sign_in(session("new", 50), None).is_ok()),
            ("passkey", self.clone().sign_in(session("new", 50), Some(self.now)).is_ok()),
        ];
        ways.iter().filter(|(_, works)| *works).map(|(name, _)| *name).collect::<Vec<_>>().join(" ")
    }

    /// Returns `backup` after a restore: with all revocations repeated, the newest first if `is_reversed`.
    fn restored_from(&self, backup: &Self, is_reversed: bool) -> Self {
        let mut restored = Self { now: self.now, ..backup.clone() };
        let mut all = Revocation::decode_all(Revocation::encode_all(&self.revocations)).unwrap();
        if is_reversed {
            all.reverse();
        }
        all.into_iter().for_each(|revocation| restored.revoke(revocation));
        restored
    }
}

type Change = fn(&mut Anna);

const WITHOUT_PHONE: &str = "back-end link password passkey";

/// Changes, and the ways in that remain after each.
const MATRIX: &[(&str, Change, &str)] = &[
    ("nothing", |_| (), "token back-end session code link password passkey"),
    (
        "sign-out",
        |anna| drop(anna.call(AccountCall::SignOut { secret: session("phone", 1).secret })),
        WITHOUT_PHONE,
    ),
    ("second sign-in of the device", |anna| drop(anna.sign_in(session("phone", 2), None)), WITHOUT_PHONE),
    ("revoked device", |anna| anna.revoke_now(Revoked::Device(device("phone"))), WITHOUT_PHONE),
    (
        "revoked token",
        |anna| anna.revoke_now(Revoked::Token { id: session("phone", 1).token, expires_at: Timestamp(0) }),
        WITHOUT_PHONE,
    ),
    (
        "too many devices",
        |anna| {
            for number in 2..2 + DEVICES_PER_USER_MAX as u16 {
                anna.sign_in(session(&format!("d{number}"), number), None).unwrap();
            }
        },
        WITHOUT_PHONE,
    ),
    ("revoked user", |anna| anna.revoke_now(Revoked::AllTokens), "link password passkey"),
    (
        "replaced link",
        |anna| drop(anna.call(AccountCall::Recover { link: SecretHash([8; 32]), maker: None })),
        "token back-end session code password passkey",
    ),
    ("recovery", |anna| drop(anna.call(use_link(LINK, session("laptop", 2)))), "back-end"),
    ("suspension", |anna| drop(anna.call(AccountCall::Suspend)), ""),
    (
        "erasure",
        |anna| {
            anna.call(AccountCall::Suspend).unwrap();
            // The record of the erasure has to be enough by itself.
            anna.revocations.clear();
            anna.call(AccountCall::Erase { is_urgent: true }).unwrap();
        },
        "",
    ),
];

#[test]
fn withdrawn_rights_let_nobody_in_also_after_a_restore() {
    for (name, change, expected) in MATRIX {
        let (backup, mut anna) = (Anna::new(), Anna::new());
        change(&mut anna);
        anna.now += 10_000;
        assert_eq!(anna.ways_in(), *expected, "{name}");
        for (backup, is_reversed) in [(&backup, false), (&backup, true), (&anna, false)] {
            assert_eq!(anna.restored_from(backup, is_reversed).ways_in(), *expected, "{name}, restored");
        }
    }
}

#[test]
fn erasure_waits_for_thirty_days_of_suspension_and_leaves_only_the_user_name() {
    let (mut anna, erase) = (Anna::new(), AccountCall::Erase { is_urgent: false });
    assert_eq!(anna.call(AccountCall::Erase { is_urgent: true }), Err(AccountRefusal::NotSuspended));
    anna.revoke_now(Revoked::Device(device("stolen")));
    anna.call(AccountCall::Suspend).unwrap();
    let due_at = Timestamp(anna.now + 30 * DAY_MS);
    anna.now = due_at.0 - 1;
    assert_eq!(anna.call(erase.clone()), Err(AccountRefusal::TooEarly(due_at)));
    anna.now += 1;
    anna.call(erase.clone()).unwrap();
    anna.call(erase).unwrap();
    for mut anna in [anna.restored_from(&Anna::new(), false), anna.restored_from(&Anna::new(), true), anna] {
        let stored: Vec<u8> = anna.rows.values().flatten().copied().collect();
        for secret in [&b"Anna"[..], b"phone", b"stolen", &[9; 32], &LINK.0] {
            assert!(!stored.windows(secret.len()).any(|part| part == secret), "{secret:?}");
        }
        for call in [
            AccountCall::Resume,
            AccountCall::Recover { link: LINK, maker: None },
            AccountCall::Invite { name: None, link: LINK },
        ] {
            assert_eq!(anna.call(call), Err(AccountRefusal::Erased));
        }
    }
}

#[test]
fn resumption_restores_only_credentials_and_outlives_a_repeated_suspension() {
    let mut anna = Anna::new();
    anna.call(AccountCall::Suspend).unwrap();
    assert_eq!(anna.call(AccountCall::Recover { link: LINK, maker: None }), Err(AccountRefusal::Suspended));
    anna.call(AccountCall::Resume).unwrap();
    let too_early = Refusal::after(ErrorCode::Busy, 2_000).into();
    assert_eq!(anna.sign_in(session("phone", 2), None), Err(too_early), "its token would be refused");
    anna.now += 2_000;
    assert_eq!(anna.ways_in(), "password passkey");
    assert_eq!(anna.restored_from(&anna, false).ways_in(), "password passkey");
    assert_eq!(
        anna.restored_from(&Anna::new(), false).ways_in(),
        "",
        "the backup is from before the suspension"
    );
}

#[test]
fn session_lasts_while_it_is_used_and_links_and_codes_expire() {
    let after = |millis| Anna { now: NOW + millis, ..Anna::new() }.ways_in();
    assert_eq!(after(DEVICE_CODE_MS), "token back-end session link password passkey");
    assert_eq!(after(RECOVERY_LINK_MS), "token back-end session password passkey");
    assert_eq!(after(SESSION_IDLE_MS_MAX + 1), "token back-end password passkey");
    let mut anna = Anna::new();
    for _ in 0..12 {
        anna.now += 89 * DAY_MS;
        assert!(matches!(anna.renew(1), Ok(AccountAnswer::Granted { at, .. }) if at.0 == anna.now));
    }
}

#[test]
fn link_code_and_challenge_work_once_but_their_call_can_be_repeated() {
    let calls: [fn(NewSession) -> AccountCall; 3] = [
        |session| use_link(LINK, session),
        |session| AccountCall::UseCode { code: CODE, session, is_own_name: false },
        |session| {
            let credentials_at = Anna::new().state().account.unwrap().credentials_at;
            AccountCall::SignIn { credentials_at, challenge: Some(Timestamp(NOW)), session }
        },
    ];
    for call in calls {
        let mut anna = Anna::new();
        let first = anna.call(call(session("laptop", 2))).unwrap();
        assert_eq!(anna.call(call(session("laptop", 2))), Ok(first));
        assert!(anna.call(call(session("thief", 3))).is_err());
    }
}

#[test]
fn device_that_has_signed_in_after_a_backup_is_known_after_its_restore() {
    let backup = Anna::new();
    let mut anna = backup.clone();
    anna.sign_in(session("laptop", 2), None).unwrap();
    let devices = anna.restored_from(&backup, false).state().devices.unwrap();
    assert!(devices.device(&device("laptop")).is_some());
}

#[test]
fn ended_session_and_revoked_device_do_not_sign_in_again() {
    let mut anna = Anna::new();
    anna.sign_in(session("laptop", 2), None).unwrap();
    anna.call(AccountCall::SignOut { secret: session("laptop", 2).secret }).unwrap();
    assert_eq!(anna.sign_in(session("laptop", 2), None), Err(AccountRefusal::NoSession), "a late repetition");
    anna.revoke_now(Revoked::Device(device("phone")));
    assert_eq!(anna.sign_in(session("phone", 3), None), Err(Refusal::new(ErrorCode::DeviceRevoked).into()));
}

#[test]
fn many_sign_ins_are_limited_but_do_not_prevent_a_recovery() {
    let mut anna = Anna::new();
    let accepted =
        (2..1_000).take_while(|number| anna.sign_in(session("phone", *number), None).is_ok()).count();
    assert_eq!(accepted, SESSIONS_ENDED_MAX);
    anna.call(use_link(LINK, session("laptop", 1_000))).unwrap();
}

#[test]
fn sessions_that_end_day_after_day_are_limited_too() {
    let mut anna = Anna::new();
    for number in 2..1_300 {
        anna.now += if number % 200 == 0 { DAY_MS } else { 0 };
        _ = anna.sign_in(session("laptop", number), None);
    }
    assert_eq!(anna.state().devices.unwrap().revoked.len(), SESSIONS_ENDED_KEPT_MAX);
}

#[test]
fn recovery_succeeds_although_an_intruder_keeps_all_devices_connected() {
    let mut anna = Anna { are_devices_connected: true, ..Anna::new() };
    for number in 2..=DEVICES_PER_USER_MAX as u16 {
        anna.sign_in(session(&format!("d{number}"), number), None).unwrap();
    }
    let too_many = Refusal::new(ErrorCode::TooManyDevices).into();
    assert_eq!(anna.sign_in(session("laptop", 100), None), Err(too_many));
    anna.call(use_link(LINK, session("laptop", 100))).unwrap();
    assert_eq!(anna.ways_in(), "back-end");
    assert_eq!(anna.state().account.unwrap().sessions.len(), 1);
}

#[test]
fn invitation_does_not_open_an_account_that_has_credentials() {
    assert_eq!(Anna::new().call(AccountCall::Invite { name: None, link: CODE }), Err(AccountRefusal::Exists));
}

#[test]
fn display_name_with_hidden_characters_is_read_but_not_accepted() {
    for name in ["Anna\u{202e}", "An\u{2028}na", "\u{200b}"] {
        assert_eq!(name.parse::<account::DisplayName>(), Err(account::InvalidDisplayName::Hidden));
        let stored = [&[name.len() as u8], name.as_bytes()].concat();
        assert_eq!(account::DisplayName::decode(&stored).unwrap().as_str(), name);
    }
    assert_eq!(account::AuditText::new("name=a\u{202e}b\n👩\u{200d}💻").as_str(), "name=a b 👩\u{200d}💻");
}
