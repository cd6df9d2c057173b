//! The accounts in the data directories of [`crate::formats`].

use std::fmt::Write as _;

use bytes::Bytes;
use iris_types::CellId;
use iris_worker::account::{
    AccountAnswer, AccountCall, AccountRefusal, AuditEntry, AuditId, AuditText, CellCall, CellRow,
    Credential, DIRECTORY_HOME, DirectoryEntry, NewSession, NotificationCall, Outcome, Passkey,
    PasskeyAlgorithm, PasswordHash, RecoveryChange, Role, SecretHash, Setting, Shard, Subscription, Weights,
    WordSearch, Words, Wrap,
};

use crate::server::{NOON, Server, device, user};

/// Hashes of each user's link and session, and of the code that erin's session offers.
const LINK: SecretHash = SecretHash([0x11; 32]);
const SESSION: SecretHash = SecretHash([0x12; 32]);
const CODE: SecretHash = SecretHash([0x13; 32]);
const PASSWORD: Credential =
    Credential::Password(PasswordHash { memory_kib: 19_456, passes: 2, salt: [0x14; 16], hash: [0x15; 32] });
const DERIVED_PASSWORD: Credential = Credential::DerivedPassword(PasswordHash {
    memory_kib: 19_456,
    passes: 2,
    salt: [0x1a; 16],
    hash: [0x1b; 32],
});
const WRAP: &[u8] = b"a wrap of the recovery key";

fn passkey() -> Credential {
    Credential::Passkey(Passkey {
        id: Bytes::from_static(b"id of a passkey"),
        algorithm: PasskeyAlgorithm::EdDsa,
        public_key: Bytes::from_static(b"its public key"),
        label: None,
    })
}

fn subscription() -> Subscription {
    Subscription {
        endpoint: "https://push.example.org/erin".to_owned(),
        device_key: Bytes::from_static(&[0x17; 65]),
        auth: [0x18; 16],
        signing_key: [0x19; 32],
        contact: "https://chat.example.org".to_owned(),
        hides_names: true,
    }
}

/// Returns a session for another device than the user's first.
fn other_session(number: u8) -> NewSession {
    let device = iris_types::DeviceId::new(&format!("d{number}")).unwrap();
    NewSession { device, secret: SecretHash([number; 32]), token: [number; 16] }
}

#[track_caller]
fn change(server: &mut Server, name: &str, call: AccountCall) {
    let answer = server.call_account(name, call);
    assert!(
        matches!(answer, AccountAnswer::Done { .. } | AccountAnswer::Granted { .. }),
        "{name}: {answer:?}"
    );
}

/// Invites a user as `iris admin invite` does. With a `credential`, the user also uses the link.
fn invite(server: &mut Server, name: &str, display_name: &str, credential: Option<Credential>) {
    let entry = DirectoryEntry { user: user(name), name: display_name.parse().unwrap() };
    change(server, name, AccountCall::Invite { name: Some(entry.name.clone()), link: LINK });
    change(server, DIRECTORY_HOME, AccountCall::List { entry });
    if let Some(credential) = credential {
        let session = NewSession { device: device(), secret: SESSION, token: [0x16; 16] };
        change(server, name, AccountCall::UseLink { link: LINK, credential, session });
    }
}

/// Writes accounts with a password, with a passkey and with an unused link, a suspended and an erased one.
pub(crate) fn write_before_flush(server: &mut Server) {
    invite(server, "erin", "Erin Müller", Some(PASSWORD));
    change(server, "erin", AccountCall::OfferCode { secret: SESSION, code: CODE });
    let subscribe = NotificationCall::Subscribe { secret: SESSION, subscription: subscription() };
    change(server, "erin", AccountCall::Notifications(subscribe));
    invite(server, "frank", "Frank Key", Some(passkey()));
    invite(server, "nora", "Nora Wrapped", Some(DERIVED_PASSWORD));
    let wraps = vec![Wrap { credential: Bytes::new(), bytes: WRAP.into() }];
    let wrap = RecoveryChange { version: 1, wraps, ..RecoveryChange::default() };
    server.call_account("nora", AccountCall::ChangeRecovery { secret: SESSION, change: wrap });
    invite(server, "grace", "Grace Invited", None);
    invite(server, "heidi", "Heidi Suspended", Some(PASSWORD));
    change(server, "heidi", AccountCall::Suspend);
    change(server, "heidi", AccountCall::MarkSuspended { other: user("alice") });
    change(server, "frank", AccountCall::SetRole { role: Role::Owner });
    invite(server, "karl", "Karl Erased", Some(PASSWORD));
    change(server, "karl", AccountCall::Suspend);
    change(server, "karl", AccountCall::Erase { is_urgent: true });
    change(server, DIRECTORY_HOME, AccountCall::Unlist { user: user("karl") });
    change_setting(server, 1, "name", "Example Org");
    change(server, "erin", AccountCall::UpdateListing);
    change(server, "grace", AccountCall::UpdateListing);
    let value = Weights { cells: vec![(CellId(0), 1), (CellId(1), 3)] }.encode();
    change(server, DIRECTORY_HOME, in_cell(CellCall::WriteRow { row: CellRow::Weights, value }));
}

/// Writes an account that is in the log only.
pub(crate) fn write_after_flush(server: &mut Server) {
    invite(server, "ivan", "Ivan Late", Some(PASSWORD));
    change_setting(server, 2, "group_members", "800");
    change(server, "ivan", AccountCall::UpdateListing);
    change(server, DIRECTORY_HOME, in_cell(CellCall::List { user: user("grace"), words: None }));
}

fn in_cell(call: CellCall) -> AccountCall {
    AccountCall::InCell { cell: None, call }
}

/// Describes the shards of the user directory, and the weights. Format 1 has neither.
fn describe_cell(server: &mut Server, seen: &mut String) {
    for shard in Shard::all() {
        let mut reads = vec![("anything", CellCall::ReadUsers { shard, after: None })];
        for word in ["mul", "grace", "late"] {
            let wanted = Words::of(word);
            let search = WordSearch { wanted, word: word.into(), from: Bytes::new(), rows: 9, after: None };
            reads.push((word, CellCall::Search { shard, search }));
        }
        for (word, read) in reads {
            let AccountAnswer::Users { users, .. } = server.call_account(DIRECTORY_HOME, in_cell(read))
            else {
                panic!("no answer of {shard:?}")
            };
            for found in users {
                writeln!(seen, "listed under {word}: {found}").unwrap();
            }
        }
    }
    let read = in_cell(CellCall::ReadRow { row: CellRow::Weights });
    let AccountAnswer::Row(row) = server.call_account(DIRECTORY_HOME, read) else { panic!("no weights") };
    if !row.is_empty() {
        for (cell, weight) in Weights::decode(&row).unwrap().cells {
            writeln!(seen, "cell {} has the weight {weight}", cell.0).unwrap();
        }
    }
}

/// Changes a setting of the organisation, with the entry `number` in the audit log.
fn change_setting(server: &mut Server, number: u8, name: &'static str, value: &'static str) {
    let [from, action, target, detail] = ["192.0.2.1", "settings", "", name].map(AuditText::new);
    let id = AuditId::new(iris_types::Timestamp(NOON), [number; 10]);
    let entry =
        AuditEntry { id, actor: Some(user("frank")), from, action, target, detail, outcome: Outcome::Done };
    change(server, DIRECTORY_HOME, AccountCall::Record { entry });
    let changes = vec![Setting { name: name.into(), value: value.into() }];
    change(server, DIRECTORY_HOME, AccountCall::ChangeSettings { changes });
}

/// Describes the owner, the erased user, the settings and the audit log.
fn describe_organisation(server: &mut Server, seen: &mut String) {
    let (AccountAnswer::Summary(frank), AccountAnswer::Settings(settings), AccountAnswer::Audit { entries }) = (
        server.call_account("frank", AccountCall::ReadSummary),
        server.call_account(DIRECTORY_HOME, AccountCall::ReadSettings),
        server.call_account(DIRECTORY_HOME, AccountCall::ReadAudit { before: None }),
    ) else {
        panic!("no organisation")
    };
    writeln!(seen, "frank is {}", frank.role.name()).unwrap();
    assert_eq!(
        server.call_account("karl", AccountCall::Resume),
        AccountAnswer::Refused(AccountRefusal::Erased)
    );
    for Setting { name, value } in settings {
        writeln!(seen, "setting {} = {}", name.escape_ascii(), value.escape_ascii()).unwrap();
    }
    for entry in entries {
        writeln!(seen, "audit: {} {}", entry.action.as_str(), entry.detail.as_str()).unwrap();
    }
}

/// Describes the accounts of all users in the directory, in words that do not change with the code.
pub(crate) fn describe(server: &mut Server, seen: &mut String) {
    describe_organisation(server, seen);
    describe_cell(server, seen);
    let read = AccountCall::ReadDirectory { after: None };
    let AccountAnswer::Directory { entries } = server.call_account(DIRECTORY_HOME, read) else {
        panic!("no directory")
    };
    for entry in entries {
        let mut call = |call| server.call_account(entry.user.as_str(), call);
        let (
            AccountAnswer::Profile { name: Some(name), is_suspended, .. },
            AccountAnswer::Credentials { list, .. },
        ) = (call(AccountCall::ReadProfile), call(AccountCall::ReadCredentials))
        else {
            panic!("no account of {}", entry.user)
        };
        assert_eq!(name, entry.name);
        let is_subscribed = matches!(
            call(AccountCall::Notifications(NotificationCall::Test { secret: SESSION })),
            AccountAnswer::Audience(audience) if audience.subscribed.iter().any(|one| one.subscription == subscription())
        );
        let has_wrap = matches!(
            call(AccountCall::ReadRecovery),
            AccountAnswer::Recovery(recovery) if recovery.wrap_of(&[]).is_some_and(|wrap| wrap == WRAP)
        );
        let facts = [
            ("derived password", list.contains(&DERIVED_PASSWORD)),
            ("wrap", has_wrap),
            ("password", list.contains(&PASSWORD)),
            ("passkey", list.contains(&passkey())),
            ("session", call(AccountCall::CheckSession { secret: SESSION }) == AccountAnswer::SignedIn),
            ("subscription", is_subscribed),
            ("unused link", matches!(call(AccountCall::ReadLink { link: LINK }), AccountAnswer::Link { .. })),
            ("suspended", is_suspended),
        ];
        let facts: Vec<&str> = facts.into_iter().filter_map(|(fact, holds)| holds.then_some(fact)).collect();
        writeln!(seen, "account {}, {}: {}", entry.user, name.as_str(), facts.join(", ")).unwrap();
    }
}

/// Renews tokens, signs in with the stored credentials, uses the link, lifts the suspension and adds an account.
pub(crate) fn continue_with(server: &mut Server) {
    let renew = || AccountCall::Renew { secret: SESSION, device: Some(device()) };
    for name in ["erin", "frank", "ivan"] {
        change(server, name, renew());
        let AccountAnswer::Credentials { set_at, .. } =
            server.call_account(name, AccountCall::ReadCredentials)
        else {
            panic!("no credentials of {name}")
        };
        let sign_in =
            AccountCall::SignIn { credentials_at: set_at, challenge: None, session: other_session(1) };
        change(server, name, sign_in);
    }
    change(
        server,
        "grace",
        AccountCall::UseLink { link: LINK, credential: passkey(), session: other_session(2) },
    );
    change(server, "heidi", AccountCall::Resume);
    assert_eq!(server.call_account("heidi", renew()), AccountAnswer::Refused(AccountRefusal::NoSession));
    invite(server, "judy", "Judy New", Some(PASSWORD));
}
