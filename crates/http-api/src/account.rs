//! Re-authentication, and a user's own display name, password and passkeys.

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use iris_admin::management::Operator as _;
use iris_http::ApiResponse;
use iris_types::DeviceId;
use iris_vnode::account::{AccountAnswer, AccountCall, Credential, CredentialChange, DirectoryEntry};
use serde::Deserialize;
use serde_json::json;

use crate::passkeys::{Assertion, Registration};
use crate::password_check::{self, Given};
use crate::problem::Problem;
use crate::recovery;
use crate::request::{self, Request, ok};
use crate::service::Service;
use crate::sessions::{self, Caller};
use crate::sign_in::{in_ceremony, read_credentials};

#[derive(Deserialize)]
struct ProofBody {
    passkey: Option<Assertion>,
}

#[derive(Deserialize)]
struct NameBody {
    name: String,
}

#[derive(Deserialize)]
struct PasswordBody {
    wrap: Option<String>,
}

#[derive(Deserialize)]
struct NewPasskeyBody {
    passkey: Registration,
}

#[derive(Deserialize)]
struct PasskeyIdBody {
    id: String,
}

pub(crate) async fn read(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let caller = sessions::caller(service, request).await?;
    let (mut has_password, mut passkeys) = (false, Vec::new());
    let (credentials, _) = read_credentials(service, &caller.user).await?;
    let recovery = recovery::read(service, &caller.user).await?;
    for credential in &credentials {
        match credential {
            Credential::Password(_) | Credential::DerivedPassword(_) => has_password = true,
            Credential::Passkey(passkey) => passkeys.push(BASE64.encode(&passkey.id)),
        }
    }
    Ok(ok(&json!({
        "role": caller.role.name(),
        "password": has_password,
        "password_is_derived": credentials.iter().any(Credential::is_derived_password),
        "passkeys": passkeys,
        "recovery": recovery.map(|recovery| recovery::state(service, &recovery)),
        "fresh_for_s": caller.fresh_for_ms / 1_000,
    })))
}

/// Changes the caller's display name. If the directory is not changed with it, the request fails, and can be repeated.
pub(crate) async fn rename(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let Caller { user, secret, .. } = sessions::caller(service, request).await?;
    let name = request::display_name(&request.body::<NameBody>()?.name)?;
    let call = AccountCall::RenameSelf { secret, name: name.clone() };
    service.calls.call(&user, &call).await.map_err(Problem::or_upgrading)?;
    tracing::info!(%user, "changed the display name");
    let response = ok(&json!({"name": name.as_str()}));
    service.ask_directory(AccountCall::Relist { entry: DirectoryEntry { user, name } }).await?;
    service.directory.lock().await.expire();
    Ok(response)
}

/// Lists the user's devices that have a session.
pub(crate) async fn signed_in(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let Caller { user, secret, .. } = sessions::caller(service, request).await?;
    let AccountAnswer::Sessions { devices } =
        service.calls.call(&user, &AccountCall::ReadSessions { secret }).await?
    else {
        return Err(Problem::unavailable());
    };
    Ok(ok(&json!({"devices": devices.iter().map(DeviceId::as_str).collect::<Vec<_>>()})))
}

/// Makes the session fresh, and returns the wrap of the credential. Wrong passwords count as those of a sign-in do.
pub(crate) async fn reauthenticate(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let Caller { user, secret, .. } = sessions::caller(service, request).await?;
    let ProofBody { passkey } = request.body()?;
    let (credential, credentials_at, challenge) = match (Given::of(request)?, passkey) {
        (Some(password), None) => {
            let (_, set_at) = password_check::check(service, request, &user, false, password).await?;
            (recovery::PASSWORD.to_vec(), set_at, None)
        }
        (None, Some(passkey)) => {
            let (credentials, set_at) = read_credentials(service, &user).await?;
            let challenge = in_ceremony(service, request, |ceremony| passkey.verify(ceremony, &credentials))?;
            (passkey.id().ok_or(Problem::WrongPasskey)?, set_at, Some(challenge))
        }
        _ => return Err(Problem::BadRequest("Give either a password or a passkey.")),
    };
    // The call below fails if the credentials have changed meanwhile.
    let mut body = recovery::after_proof(service, &user, &credential).await?;
    match service.calls.call(&user, &AccountCall::Reauthenticate { secret, credentials_at, challenge }).await
    {
        Ok(AccountAnswer::Rights { fresh_for_ms, .. }) => {
            body["fresh_for_s"] = (fresh_for_ms / 1_000).into();
            Ok(ok(&body))
        }
        Ok(_) => Err(Problem::unavailable()),
        Err(Problem::WrongPassword) if challenge.is_some() => Err(Problem::WrongPasskey),
        Err(problem) => Err(problem),
    }
}

pub(crate) async fn set_password(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let caller = fresh_caller(service, request).await?;
    let PasswordBody { wrap } = request.body()?;
    let before = recovery::read(service, &caller.user).await?.unwrap_or_default();
    let wrap = recovery::wrap(service, &before, "", "", wrap.as_deref())?.bytes;
    let set = match password_check::credential(service, &caller.user, Given::required(request)?).await? {
        Credential::DerivedPassword(hash) => CredentialChange::SetDerivedPassword { hash, wrap },
        Credential::Password(hash) => CredentialChange::SetPassword(hash),
        Credential::Passkey(_) => return Err(Problem::unavailable()),
    };
    change(service, caller, set, "set a password").await
}

pub(crate) async fn add_passkey(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let caller = fresh_caller(service, request).await?;
    let NewPasskeyBody { passkey } = request.body()?;
    let passkey = in_ceremony(service, request, |ceremony| passkey.verify(ceremony))?;
    change(service, caller, CredentialChange::AddPasskey(passkey), "added a passkey").await
}

pub(crate) async fn remove_passkey(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let caller = fresh_caller(service, request).await?;
    let id = BASE64.decode(request.body::<PasskeyIdBody>()?.id);
    let id = id.map_err(|_| Problem::field("id", "The id of a passkey is in base64url."))?;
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
