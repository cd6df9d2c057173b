//! Wraps of the recovery key, and what the HTTP API tells of them.

use std::sync::atomic::Ordering;

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use bytes::Bytes;
use iris_http::ApiResponse;
use iris_types::limits::{PASSKEYS_MAX, WRAP_BYTES_MAX};
use iris_types::{ErrorCode, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, Recovery, RecoveryChange, RecoveryKeyState, Wrap};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::problem::Problem;
use crate::request::{Request, ok};
use crate::service::Service;
use crate::sessions;

/// Id of the password among the credentials.
pub(crate) const PASSWORD: &[u8] = &[];

#[derive(Deserialize)]
struct ChangeBody {
    version: u32,
    #[serde(default)]
    wraps: Vec<WrapBody>,
    written: Option<bool>,
    refuses_password: Option<bool>,
}

#[derive(Deserialize)]
struct WrapBody {
    credential: String,
    wrap: Option<String>,
}

/// Reads a user's wraps. Returns `None` while the stored format has none.
pub(crate) async fn read(service: &Service, user: &UserId) -> Result<Option<Recovery>, Problem> {
    match service.calls.call(user, &AccountCall::ReadRecovery).await {
        Ok(AccountAnswer::Recovery(recovery)) => Ok(Some(recovery)),
        Ok(_) => Err(Problem::unavailable()),
        Err(Problem::Refused(refusal)) if refusal.code == ErrorCode::UnknownOpcode => Ok(None),
        Err(problem) => Err(problem),
    }
}

pub(crate) async fn change(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let caller = sessions::caller(service, request).await?;
    let ChangeBody { version, wraps, written, refuses_password } = request.body()?;
    if wraps.len() > PASSKEYS_MAX + 1 {
        return Err(Problem::field("wraps", "There are more wraps than an account has credentials."));
    }
    let before = read(service, &caller.user).await?.ok_or(Problem::Upgrading)?;
    let wraps = wraps.iter().enumerate().map(|(at, body)| {
        wrap(service, &before, &format!("wraps[{at}]."), &body.credential, body.wrap.as_deref())
    });
    let key = written.map(|is_written| match is_written {
        true => RecoveryKeyState::Written,
        false => RecoveryKeyState::Unwritten,
    });
    let change = RecoveryChange { version, wraps: wraps.collect::<Result<_, _>>()?, key, refuses_password };
    let call = AccountCall::ChangeRecovery { secret: caller.secret, change };
    match service.calls.call(&caller.user, &call).await {
        Ok(AccountAnswer::Recovery(after)) => Ok(ok(&json!({"recovery": state(service, &after)}))),
        Ok(_) => Err(Problem::unavailable()),
        Err(Problem::Conflict) => Err(Problem::RecoveryChanged),
        Err(problem) => Err(problem),
    }
}

/// Reads a wrap that a user with the wraps `before` wants to store, or without `text` to remove. In a refusal, `path`
/// stands before the name of the wrong field.
pub(crate) fn wrap(
    service: &Service,
    before: &Recovery,
    path: &str,
    credential: &str,
    text: Option<&str>,
) -> Result<Wrap, Problem> {
    const RULE: &str = "A wrap has at most 256 bytes. It and the id of its credential are in base64url.";
    let malformed = |field: &str| Problem::field(format!("{path}{field}"), RULE);
    let decode = |field: &str, text: &str| BASE64.decode(text).map(Bytes::from).map_err(|_| malformed(field));
    let wrap = Wrap {
        credential: decode("credential", credential)?,
        bytes: decode("wrap", text.unwrap_or_default())?,
    };
    // A wrap from before the setting may be renewed, because it can be the only copy of the key.
    let is_new = wrap.credential == PASSWORD && !wrap.bytes.is_empty() && before.wrap_of(PASSWORD).is_none();
    if wrap.bytes.len() > WRAP_BYTES_MAX {
        Err(malformed("wrap"))
    } else if is_new && !allows_password(service) {
        Err(Problem::PasswordRecoveryOff)
    } else {
        Ok(wrap)
    }
}

/// Returns the further fields of the answer to somebody who has just proved the credential with this id. No other answer
/// contains a wrap.
pub(crate) async fn after_proof(
    service: &Service,
    user: &UserId,
    credential: &[u8],
) -> Result<Value, Problem> {
    let recovery = read(service, user).await?;
    let wrap = recovery.as_ref().and_then(|recovery| recovery.wrap_of(credential));
    Ok(json!({
        "wrap": wrap.map(|wrap| BASE64.encode(wrap)),
        "recovery": recovery.as_ref().map(|recovery| state(service, recovery)),
    }))
}

/// Returns what any session of the user may know.
pub(crate) fn state(service: &Service, recovery: &Recovery) -> Value {
    let wrapped: Vec<String> = recovery.wraps.iter().map(|wrap| BASE64.encode(&wrap.credential)).collect();
    json!({
        "version": recovery.version,
        "wrapped": wrapped,
        "written": (recovery.key != RecoveryKeyState::Unknown).then_some(recovery.key == RecoveryKeyState::Written),
        "refuses_password": recovery.refuses_password,
        "allows_password": allows_password(service),
    })
}

/// Returns the names of the things that bring a user's history back, `None` while the stored format does not tell.
pub(crate) async fn ways_back(
    service: &Service,
    user: &UserId,
) -> Result<Option<Vec<&'static str>>, Problem> {
    let Some(recovery) = read(service, user).await? else { return Ok(None) };
    let ways = [
        ("password", recovery.wrap_of(PASSWORD).is_some()),
        ("passkey", recovery.wraps.iter().any(|wrap| wrap.credential != PASSWORD)),
        ("written_key", recovery.key == RecoveryKeyState::Written),
    ];
    Ok(Some(ways.into_iter().filter_map(|(name, exists)| exists.then_some(name)).collect()))
}

fn allows_password(service: &Service) -> bool {
    service.allows_password_recovery.load(Ordering::Relaxed)
}
