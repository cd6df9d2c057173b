//! Re-authentication, and a user's own password and passkeys.

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use iris_protocol::http::ApiResponse;
use iris_worker::account::{AccountAnswer, AccountCall, Credential, CredentialChange};
use serde::Deserialize;
use serde_json::json;

use super::passkeys::{Assertion, Registration};
use super::password_rules;
use super::passwords::Password;
use super::problem::Problem;
use super::request::{Request, ok};
use super::service::Service;
use super::sessions::{self, Caller};
use super::sign_in::{check_password, in_ceremony, read_credentials};

#[derive(Deserialize)]
struct ProofBody {
    password: Option<Password>,
    passkey: Option<Assertion>,
}

#[derive(Deserialize)]
struct PasswordBody {
    password: Password,
}

#[derive(Deserialize)]
struct NewPasskeyBody {
    passkey: Registration,
}

#[derive(Deserialize)]
struct PasskeyIdBody {
    id: String,
}

pub(super) async fn read(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let caller = sessions::caller(service, request).await?;
    let (mut has_password, mut passkeys) = (false, Vec::new());
    for credential in read_credentials(service, &caller.user).await?.0 {
        match credential {
            Credential::Password(_) => has_password = true,
            Credential::Passkey(passkey) => passkeys.push(BASE64.encode(passkey.id)),
        }
    }
    Ok(ok(&json!({
        "role": caller.role.name(),
        "password": has_password,
        "passkeys": passkeys,
        "fresh_for_s": caller.fresh_for_ms / 1_000,
    })))
}

/// Makes the session fresh. Wrong passwords count as those of a sign-in do.
pub(super) async fn reauthenticate(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let Caller { user, secret, .. } = sessions::caller(service, request).await?;
    let (credentials_at, challenge, wrong) = match request.body()? {
        ProofBody { password: Some(password), passkey: None } => {
            (check_password(service, request, &user, false, password).await?.1, None, Problem::WrongPassword)
        }
        ProofBody { password: None, passkey: Some(passkey) } => {
            let (credentials, set_at) = read_credentials(service, &user).await?;
            let challenge = in_ceremony(service, request, |ceremony| passkey.verify(ceremony, &credentials))?;
            (set_at, Some(challenge), Problem::WrongPasskey)
        }
        _ => return Err(Problem::BadRequest("Give either a password or a passkey.")),
    };
    match service.calls.call(&user, &AccountCall::Reauthenticate { secret, credentials_at, challenge }).await
    {
        Ok(AccountAnswer::Rights { fresh_for_ms, .. }) => {
            Ok(ok(&json!({"fresh_for_s": fresh_for_ms / 1_000})))
        }
        Ok(_) => Err(Problem::unavailable()),
        Err(Problem::WrongPassword) => Err(wrong),
        Err(problem) => Err(problem),
    }
}

pub(super) async fn set_password(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let caller = fresh_caller(service, request).await?;
    let PasswordBody { password } = request.body()?;
    password_rules::check(password.text(), &caller.user).map_err(Problem::WeakPassword)?;
    let hash = service.hasher.hash(password).await?;
    change(service, caller, CredentialChange::SetPassword(hash), "set a password").await
}

pub(super) async fn add_passkey(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let caller = fresh_caller(service, request).await?;
    let NewPasskeyBody { passkey } = request.body()?;
    let passkey = in_ceremony(service, request, |ceremony| passkey.verify(ceremony))?;
    change(service, caller, CredentialChange::AddPasskey(passkey), "added a passkey").await
}

pub(super) async fn remove_passkey(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let caller = fresh_caller(service, request).await?;
    let id = BASE64.decode(request.body::<PasskeyIdBody>()?.id);
    let id = id.map_err(|_| Problem::BadRequest("The id of a passkey is in base64url."))?;
    change(service, caller, CredentialChange::RemovePasskey(id.into()), "removed a passkey").await
}

/// Refuses a session that is not fresh before any work is done for it. The vnode checks it again with the change.
async fn fresh_caller(service: &Service, request: &Request) -> Result<Caller, Problem> {
    let caller = sessions::caller(service, request).await?;
    if caller.fresh_for_ms > 0 { Ok(caller) } else { Err(Problem::NotFresh) }
}

/// Has the vnode make the change. `done` is for the log.
async fn change(
    service: &Service,
    caller: Caller,
    change: CredentialChange,
    done: &str,
) -> Result<ApiResponse, Problem> {
    let Caller { user, secret, .. } = caller;
    service.calls.call(&user, &AccountCall::ChangeCredentials { secret, change }).await?;
    tracing::info!(%user, "{done}");
    Ok(ok(&json!({})))
}
