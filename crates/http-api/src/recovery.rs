//! Wraps of the recovery key, and what the HTTP API tells of them.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use axum::Json;
use axum::extract::State;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use bytes::Bytes;
use iris_admin::operator::Operator as _;
use iris_server_limits::{PASSKEYS_MAX, WRAP_BYTES_MAX};
use iris_types::{ErrorCode, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, Recovery, RecoveryChange, RecoveryKeyState, Wrap};
use serde::{Deserialize, Serialize};

use crate::problem::Problem;
use crate::request::Body;
use crate::service::Service;
use crate::token_holder::Writer;

/// Id of the password among the credentials.
pub(crate) const PASSWORD: &[u8] = &[];

#[derive(Deserialize)]
pub(crate) struct ChangeBody {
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

/// The facts about the wraps that every session of the user may read.
#[derive(Serialize)]
pub(crate) struct RecoveryState {
    version: u32,
    wrapped: Vec<String>,
    written: Option<bool>,
    refuses_password: bool,
    allows_password: bool,
}

/// The further fields of the answer to somebody who has just proved a credential. No other answer contains a wrap.
#[derive(Serialize)]
pub(crate) struct Proved {
    wrap: Option<String>,
    recovery: Option<RecoveryState>,
    /// `true` if the credential is a salted password, so that the client knows which of its wrapping keys counts.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    salted: bool,
}

#[derive(Serialize)]
pub(crate) struct Changed {
    recovery: RecoveryState,
}

/// Reads a user's wraps. Returns `None` while the stored format has none.
pub(crate) async fn read(service: &Service, user: &UserId) -> Result<Option<Recovery>, Problem> {
    match service.recovery(user).await.map_err(Problem::from) {
        Ok(recovery) => Ok(Some(recovery)),
        Err(Problem::Refused(refusal)) if refusal.code == ErrorCode::UnknownOpcode => Ok(None),
        Err(problem) => Err(problem),
    }
}

pub(crate) async fn change(
    State(service): State<Arc<Service>>,
    caller: Writer,
    Body(body): Body<ChangeBody>,
) -> Result<Json<Changed>, Problem> {
    let ChangeBody { version, wraps, written, refuses_password } = body;
    if wraps.len() > PASSKEYS_MAX + 1 {
        return Err(Problem::field("wraps", "There are more wraps than an account has credentials."));
    }
    let before = read(&service, &caller.user).await?.ok_or(Problem::Upgrading)?;
    let wraps = wraps.iter().enumerate().map(|(at, body)| {
        wrap(&service, &before, &format!("wraps[{at}]."), &body.credential, body.wrap.as_deref())
    });
    let key = written.map(|is_written| match is_written {
        true => RecoveryKeyState::Written,
        false => RecoveryKeyState::Unwritten,
    });
    let change = RecoveryChange { version, wraps: wraps.collect::<Result<_, _>>()?, key, refuses_password };
    let call = AccountCall::ChangeRecovery { secret: caller.secret, change };
    match service.calls.call(&caller.user, &call).await {
        Ok(AccountAnswer::Recovery(after)) => Ok(Json(Changed { recovery: state(&service, &after) })),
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

/// Returns the wrap of the credential with this id, for somebody who has just proved it.
pub(crate) async fn after_proof(
    service: &Service,
    user: &UserId,
    credential: &[u8],
    is_salted: bool,
) -> Result<Proved, Problem> {
    let recovery = read(service, user).await?;
    let wrap = recovery.as_ref().and_then(|recovery| recovery.wrap_of(credential));
    Ok(Proved {
        wrap: wrap.map(|wrap| BASE64.encode(wrap)),
        recovery: recovery.as_ref().map(|recovery| state(service, recovery)),
        salted: is_salted,
    })
}

pub(crate) fn state(service: &Service, recovery: &Recovery) -> RecoveryState {
    let wrapped: Vec<String> = recovery.wraps.iter().map(|wrap| BASE64.encode(&wrap.credential)).collect();
    RecoveryState {
        version: recovery.version,
        wrapped,
        written: (recovery.key != RecoveryKeyState::Unknown)
            .then_some(recovery.key == RecoveryKeyState::Written),
        refuses_password: recovery.refuses_password,
        allows_password: allows_password(service),
    }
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
