//! Re-authentication, and a user's own display name, password and passkeys.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use iris_admin::management;
use iris_types::{DeviceId, DeviceLabel, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, Credential, CredentialChange, SecretHash};
use serde::{Deserialize, Serialize};

use crate::passkeys::{Assertion, Registration};
use crate::password_check::{self, Given};
use crate::problem::Problem;
use crate::provider::Offered;
use crate::recovery::{self, Proved, RecoveryState};
use crate::request::{self, Body, Request};
use crate::response::Empty;
use crate::service::Service;
use crate::sessions::{Caller, FreshCaller};
use crate::sign_in::{in_ceremony, read_credentials};
use crate::token_holder::{Reader, Writer};
use crate::{provider_changes, provider_only};

#[derive(Deserialize)]
pub(crate) struct ProofBody {
    passkey: Option<Assertion>,
}

#[derive(Deserialize)]
pub(crate) struct NameBody {
    name: String,
}

#[derive(Deserialize)]
pub(crate) struct PasswordBody {
    wrap: Option<String>,
}

#[derive(Deserialize)]
pub(crate) struct NewPasskeyBody {
    passkey: Registration,
}

#[derive(Deserialize)]
pub(crate) struct PasskeyIdBody {
    id: String,
}

#[derive(Deserialize)]
pub(crate) struct PasskeyLabelBody {
    id: String,
    label: String,
}

#[derive(Serialize)]
pub(crate) struct Account {
    role: &'static str,
    password: bool,
    password_is_derived: bool,
    passkeys: Vec<String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    passkey_labels: BTreeMap<String, String>,
    recovery: Option<RecoveryState>,
    fresh_for_s: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    provider: Option<Offered>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    only_provider: bool,
}

#[derive(Serialize)]
pub(crate) struct Renamed {
    name: String,
}

#[derive(Serialize)]
pub(crate) struct SignedInDevices {
    devices: Vec<String>,
}

#[derive(Serialize)]
pub(crate) struct Reauthenticated {
    #[serde(flatten)]
    proved: Proved,
    fresh_for_s: u32,
}

pub(crate) async fn read(
    State(service): State<Arc<Service>>,
    caller: Reader,
) -> Result<Json<Account>, Problem> {
    let mut has_password = false;
    let mut passkeys = Vec::new();
    let mut passkey_labels = BTreeMap::new();
    let (credentials, _) = read_credentials(&service, &caller.user).await?;
    let recovery = recovery::read(&service, &caller.user).await?;
    for credential in &credentials {
        match credential {
            Credential::Password(_) | Credential::DerivedPassword(_) => has_password = true,
            Credential::Passkey(passkey) => {
                let id = BASE64.encode(&passkey.id);
                passkey_labels
                    .extend(passkey.label.as_ref().map(|label| (id.clone(), label.as_str().to_owned())));
                passkeys.push(id);
            }
        }
    }
    Ok(Json(Account {
        role: caller.role.name(),
        password: has_password,
        password_is_derived: credentials.iter().any(Credential::is_derived_password),
        passkeys,
        passkey_labels,
        recovery: recovery.map(|recovery| recovery::state(&service, &recovery)),
        fresh_for_s: caller.fresh_for_ms / 1_000,
        provider: provider_changes::provider_of(&service, &caller.user).await?.map(Offered::from),
        only_provider: !provider_only::allows_credentials(&service, &caller.user).await?,
    }))
}

/// Changes the caller's display name. If the directory is not changed with it, the request fails, and can be repeated.
pub(crate) async fn rename(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Body(body): Body<NameBody>,
) -> Result<Json<Renamed>, Problem> {
    let Caller { user, secret, .. } = caller;
    let name = request::display_name(&body.name)?;
    let call = AccountCall::RenameSelf { secret, name: name.clone() };
    service.calls.call(&user, &call).await.map_err(Problem::or_upgrading)?;
    tracing::info!(%user, "changed the display name");
    let response = Json(Renamed { name: name.as_str().to_owned() });
    management::list(&*service, &user).await?;
    Ok(response)
}

/// Lists the user's devices that have a session.
pub(crate) async fn signed_in(
    State(service): State<Arc<Service>>,
    caller: Caller,
) -> Result<Json<SignedInDevices>, Problem> {
    let Caller { user, secret, .. } = caller;
    let AccountAnswer::Sessions { devices } =
        service.calls.call(&user, &AccountCall::ReadSessions { secret }).await?
    else {
        return Err(Problem::unavailable());
    };
    Ok(Json(SignedInDevices { devices: devices.iter().map(DeviceId::to_string).collect() }))
}

/// Makes the session fresh, and returns the wrap of the credential. Wrong passwords count as those of a sign-in do.
pub(crate) async fn reauthenticate(
    State(service): State<Arc<Service>>,
    request: Request,
    caller: Writer,
    Body(ProofBody { passkey }): Body<ProofBody>,
) -> Result<Json<Reauthenticated>, Problem> {
    let Writer { user, secret, .. } = caller;
    let (credential, credentials_at, challenge, is_salted) = match (Given::of(&request)?, passkey) {
        (Some(password), None) => {
            let checked = password_check::check(&service, &request, &user, false, password).await?;
            (recovery::PASSWORD.to_vec(), checked.set_at, None, checked.is_salted)
        }
        (None, Some(passkey)) => {
            let (credentials, set_at) = read_credentials(&service, &user).await?;
            let challenge =
                in_ceremony(&service, &request, |ceremony| passkey.verify(ceremony, &credentials))?;
            (passkey.id().ok_or(Problem::WrongPasskey)?, set_at, Some(challenge), false)
        }
        _ => return Err(Problem::BadRequest("Give either a password or a passkey.")),
    };
    // The call below fails if the credentials have changed meanwhile.
    let proved = recovery::after_proof(&service, &user, &credential, is_salted).await?;
    match service.calls.call(&user, &AccountCall::Reauthenticate { secret, credentials_at, challenge }).await
    {
        Ok(AccountAnswer::Rights { fresh_for_ms, .. }) => {
            Ok(Json(Reauthenticated { proved, fresh_for_s: fresh_for_ms / 1_000 }))
        }
        Ok(_) => Err(Problem::unavailable()),
        Err(Problem::WrongPassword) if challenge.is_some() => Err(Problem::WrongPasskey),
        Err(problem) => Err(problem),
    }
}

/// Sets the password. For the holder of a token, and under the rule `only` of a provider, it only opens the history.
pub(crate) async fn set_password(
    State(service): State<Arc<Service>>,
    request: Request,
    caller: Writer,
) -> Result<Json<Empty>, Problem> {
    const DONE: &str = "set a password";
    let Writer { user, secret, fresh_for_ms, has_token } = caller;
    if fresh_for_ms == 0 {
        return Err(Problem::NotFresh);
    }
    let PasswordBody { wrap } = request.body()?;
    let is_unlock_only = has_token || !provider_only::allows_credentials(&service, &user).await?;
    let before = recovery::read(&service, &user).await?.unwrap_or_default();
    let wrap = recovery::wrap(&service, &before, "", "", wrap.as_deref())?.bytes;
    let hash = match password_check::credential(&service, &user, Given::required(&request)?).await? {
        Credential::DerivedPassword(hash) => hash,
        Credential::Password(hash) => {
            return change(&service, &user, secret, CredentialChange::SetPassword(hash), DONE).await;
        }
        Credential::Passkey(_) => return Err(Problem::unavailable()),
    };
    let set = match is_unlock_only {
        true => CredentialChange::SetUnlockPassword { hash, wrap },
        false => CredentialChange::SetDerivedPassword { hash, wrap },
    };
    change(&service, &user, secret, set, DONE).await.map_err(Problem::or_upgrading)
}

pub(crate) async fn add_passkey(
    State(service): State<Arc<Service>>,
    request: Request,
    FreshCaller(caller): FreshCaller,
    Body(NewPasskeyBody { passkey }): Body<NewPasskeyBody>,
) -> Result<Json<Empty>, Problem> {
    let passkey = in_ceremony(&service, &request, |ceremony| passkey.verify(ceremony))?;
    change(&service, &caller.user, caller.secret, CredentialChange::AddPasskey(passkey), "added a passkey")
        .await
}

pub(crate) async fn remove_passkey(
    State(service): State<Arc<Service>>,
    FreshCaller(caller): FreshCaller,
    Body(body): Body<PasskeyIdBody>,
) -> Result<Json<Empty>, Problem> {
    let id = passkey_id(&body.id)?;
    change(
        &service,
        &caller.user,
        caller.secret,
        CredentialChange::RemovePasskey(id.into()),
        "removed a passkey",
    )
    .await
}

pub(crate) async fn label_passkey(
    State(service): State<Arc<Service>>,
    FreshCaller(caller): FreshCaller,
    Body(body): Body<PasskeyLabelBody>,
) -> Result<Json<Empty>, Problem> {
    let label = DeviceLabel::new(body.label.trim())
        .map_err(|_| Problem::field("label", "A label has 1 to 64 bytes, and no hidden characters."))?;
    let labelling = CredentialChange::LabelPasskey { id: passkey_id(&body.id)?.into(), label };
    change(&service, &caller.user, caller.secret, labelling, "labelled a passkey")
        .await
        .map_err(Problem::or_upgrading)
}

fn passkey_id(text: &str) -> Result<Vec<u8>, Problem> {
    BASE64.decode(text).map_err(|_| Problem::field("id", "The id of a passkey is in base64url."))
}

/// Has the vnode make the change. `done` is for the log.
async fn change(
    service: &Service,
    user: &UserId,
    secret: SecretHash,
    change: CredentialChange,
    done: &str,
) -> Result<Json<Empty>, Problem> {
    service.calls.call(user, &AccountCall::ChangeCredentials { secret, change }).await?;
    tracing::info!(%user, "{done}");
    Ok(Json(Empty {}))
}
