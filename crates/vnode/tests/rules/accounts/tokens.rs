//! Token sessions, and passwords that only open the history.

use bytes::Bytes;
use iris_types::Timestamp;
use iris_vnode::Event;
use iris_vnode::account::{
    AccountCall, AccountRefusal, CredentialChange, PasswordHash, PresentedToken, SecretHash,
};
use iris_vnode::revocation::Revoked;

use super::{Anna, session};
use crate::{device, user};

const TOKEN: [u8; 16] = [77; 16];

fn use_token(anna: &mut Anna) -> Result<SecretHash, AccountRefusal> {
    let token = PresentedToken { id: TOKEN, issued_at: Timestamp(anna.now), device: None };
    anna.call(AccountCall::UseToken { token, session_for: Some(device("phone")) })?;
    Ok(SecretHash::of_token_session(&device("phone")))
}

fn set_password(anna: &mut Anna, number: u8) -> Result<(), AccountRefusal> {
    let secret = use_token(anna)?;
    let hash = PasswordHash { memory_kib: 8, passes: 1, salt: [number; 16], hash: [number; 32] };
    let change = CredentialChange::SetUnlockPassword { hash, wrap: Bytes::from_static(b"wrap") };
    anna.call(AccountCall::ChangeCredentials { secret, change }).map(drop)
}

/// Returns a user who has the device `phone` and no account, and who has then chosen a recovery password.
fn holder() -> Anna {
    let mut anna = Anna::new();
    let account = anna.state().account.unwrap().encode();
    anna.rows.retain(|_, value| *value != account);
    assert!(anna.state().account.is_none());
    set_password(&mut anna, 1).unwrap();
    anna
}

pub(crate) fn sample_events() -> Vec<Event> {
    vec![Event::Account { user: user("anna"), account: holder().state().account.unwrap().encode() }]
}

#[test]
fn token_does_not_take_the_place_of_a_session() {
    assert_eq!(use_token(&mut Anna::new()), Err(AccountRefusal::NoSession));
}

#[test]
fn recovery_password_begins_no_session() {
    let mut anna = holder();
    let credentials_at = anna.state().account.unwrap().credentials_at;
    let call = AccountCall::SignIn { credentials_at, challenge: None, session: session("thief", 2) };
    assert_eq!(anna.call(call), Err(AccountRefusal::StaleCredentials));
}

#[test]
fn token_session_ends_with_its_token_or_device_and_revokes_no_token_itself() {
    let token = Revoked::Token { id: TOKEN, expires_at: Timestamp(u64::MAX / 2) };
    for revoked in [token, Revoked::AllTokens, Revoked::Device(device("phone"))] {
        let mut anna = holder();
        anna.revoke_now(revoked.clone());
        assert_eq!(anna.state().account.unwrap().sessions, [], "{revoked:?}");
        assert!(use_token(&mut anna).is_err(), "{revoked:?}");
    }
    let mut anna = holder();
    anna.call(AccountCall::SignOut { secret: SecretHash::of_token_session(&device("phone")) }).unwrap();
    assert_eq!(anna.state().devices.unwrap().revoked, []);
}

#[test]
fn replaced_recovery_password_stays_withdrawn_after_a_restore() {
    let mut anna = holder();
    let mut restored = anna.clone();
    anna.now += 1_000;
    set_password(&mut anna, 2).unwrap();
    restored.revoke(anna.revocations.pop().unwrap());
    let account = restored.state().account.unwrap();
    assert!(account.credentials.is_empty() && account.recovery.wraps.is_empty());
}
