//! A bot and its user in the data directories of [`crate::formats`]. Format 1 has neither.

use std::fmt::Write as _;

use iris_worker::account::{
    AccountAnswer, AccountCall, BotCall, CellCall, DIRECTORY_HOME, KeyId, ManagerCall, NewKey, Scope,
    SecretHash, Shard,
};

use crate::server::{Server, user};

fn key(number: u8) -> NewKey {
    NewKey {
        id: KeyId([number; 8]),
        secret: SecretHash([number; 32]),
        token: [number; 16],
        scopes: [Scope::Chat, Scope::UsersWrite].into_iter().collect(),
        expires_at: None,
    }
}

#[track_caller]
fn change(server: &mut Server, name: &str, call: AccountCall) {
    let answer = server.call_account(name, call);
    assert!(!matches!(answer, AccountAnswer::Refused(_)), "{name}: {answer:?}");
}

/// Writes a bot with a valid and a revoked key, and a user whom it manages.
pub(crate) fn write(server: &mut Server) {
    change(server, "shop", AccountCall::Index { manager: None });
    change(
        server,
        "shop",
        AccountCall::Bot(BotCall::Create { name: "Shop".parse().unwrap(), key: key(0x21) }),
    );
    change(server, "shop", AccountCall::Bot(BotCall::AddKey { key: key(0x22) }));
    change(server, "shop", AccountCall::Bot(BotCall::RevokeKey { id: key(0x21).id }));
    change(server, "olga", AccountCall::Index { manager: Some(user("shop")) });
    let call = ManagerCall::Put { name: "Olga Managed".parse().unwrap(), is_listed: None };
    change(server, "olga", AccountCall::AsManager { bot: user("shop"), call });
}

/// Describes the users in both indexes.
pub(crate) fn describe(server: &mut Server, seen: &mut String) {
    for manager in [None, Some(user("shop"))] {
        for shard in Shard::all() {
            let call = CellCall::ReadIndex { shard, manager: manager.clone(), after: None };
            let read = AccountCall::InCell { cell: None, call };
            let AccountAnswer::Users { users, .. } = server.call_account(DIRECTORY_HOME, read) else {
                panic!("no answer of {shard:?}")
            };
            users.iter().for_each(|found| describe_user(server, found.as_str(), seen));
        }
    }
}

fn describe_user(server: &mut Server, name: &str, seen: &mut String) {
    let AccountAnswer::Summary(summary) = server.call_account(name, AccountCall::ReadSummary) else {
        panic!("no account of {name}")
    };
    if let Some(bot) = summary.managed_by {
        writeln!(seen, "{bot} manages {name}").unwrap();
    }
    for key in summary.api_keys.unwrap_or_default() {
        let state = if key.revoked_at.is_some() { "revoked" } else { "valid" };
        writeln!(seen, "{name} has the {state} key {} for {}", key.id, key.scopes.names().join(", "))
            .unwrap();
    }
}
