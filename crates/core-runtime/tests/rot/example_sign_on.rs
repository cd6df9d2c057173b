//! An account of single sign-on in the data directories of [`crate::formats`]. Format 1 has none.

use std::fmt::Write as _;

use iris_types::Timestamp;
use iris_worker::account::{
    AccountAnswer, AccountCall, CellCall, Confirmation, ConnectBy, DIRECTORY_HOME, ExternalId, RefreshToken,
    SignOnCall,
};

use crate::server::{NOON, Server, user};

fn id() -> ExternalId {
    ExternalId { issuer: "https://login.example.org".to_owned(), subject: "1001".to_owned() }
}

/// Writes the row of the index, and an account that its provider has made an administrator.
pub(crate) fn write_before_flush(server: &mut Server) {
    let refresh_token = Some(RefreshToken("a refresh token".to_owned()));
    let confirmation =
        Confirmation { id: id(), refresh_token, session_days: 7, authenticated_at: Timestamp(NOON) };
    let by = ConnectBy::NewAccount { name: "Sina Signed".parse().unwrap() };
    for call in [
        AccountCall::InCell { cell: None, call: CellCall::WriteExternalId { id: id(), user: user("sina") } },
        AccountCall::SignOn(SignOnCall::Connect { confirmation, by }),
        AccountCall::SignOn(SignOnCall::SetAdministrator { id: id(), is_administrator: true }),
    ] {
        let answer = server.call_account("sina", call);
        assert!(matches!(answer, AccountAnswer::Done { .. }), "{answer:?}");
    }
}

/// Describes the account to which the index leads.
pub(crate) fn describe(server: &mut Server, seen: &mut String) {
    let read = AccountCall::InCell { cell: None, call: CellCall::ReadExternalId { id: id() } };
    let AccountAnswer::Row(name) = server.call_account(DIRECTORY_HOME, read) else { panic!("no index") };
    if !name.is_empty() {
        let name = str::from_utf8(&name).unwrap();
        let AccountAnswer::SignOn(status) = server.call_account(name, AccountCall::SignOn(SignOnCall::Read))
        else {
            panic!("no status of {name}")
        };
        assert!(status.id == Some(id()) && status.is_promoted, "{status:?}");
        writeln!(seen, "{name} is connected to a provider, which has made her {}", status.role.name())
            .unwrap();
    }
}
