//! Signing in with a link, a password, a passkey or a code. The edge checks the proof, and the user's vnode decides.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use iris_admin::secret::Secret;
use iris_edge::Clock as _;
use iris_types::{DeviceId, Timestamp, UserId};
use iris_vnode::account::{
    AccountAnswer, AccountCall, Credential, DisplayName, LinkMaker, NewSession, Role, SecretHash,
};
use serde::{Deserialize, Serialize};

use crate::passkeys::{self, Assertion, Ceremony, Registration};
use crate::password_check::{self, Checked, Given};
use crate::problem::Problem;
use crate::recovery::{self, Proved};
use crate::request::{self, Body, Request};
use crate::service::Service;
use crate::sessions::{self, Granted, WithCookie};
use crate::{leavers, provider_only};

#[derive(Deserialize)]
pub(crate) struct LinkBody {
    link: String,
}

#[derive(Deserialize)]
pub(crate) struct UseLinkBody {
    link: String,
    device: String,
    passkey: Option<Registration>,
}

#[derive(Deserialize)]
pub(crate) struct PasswordBody {
    user: String,
    device: String,
}

#[derive(Deserialize)]
pub(crate) struct PasskeyBody {
    user: String,
    device: String,
    passkey: Assertion,
}

#[derive(Deserialize)]
pub(crate) struct CodeBody {
    user: String,
    device: String,
    code: String,
    device_key: Option<String>,
}

#[derive(Serialize)]
pub(crate) struct Link {
    user: String,
    name: String,
    recovery: bool,
    ways_back: Option<Vec<&'static str>>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    only_provider: bool,
}

#[derive(Serialize)]
pub(crate) struct Challenge {
    challenge: String,
}

/// Tells whose link it is, without using it.
pub(crate) async fn read_link(
    State(service): State<Arc<Service>>,
    Body(body): Body<LinkBody>,
) -> Result<Json<Link>, Problem> {
    let (user, link) = parse_link(&body.link)?;
    let (name, is_recovery) = check_link(&service, &user, link).await?;
    let ways_back = recovery::ways_back(&service, &user).await?;
    Ok(Json(Link {
        user: user.to_string(),
        name: name.as_str().to_owned(),
        recovery: is_recovery,
        ways_back,
        only_provider: !provider_only::allows_credentials(&service, &user).await?,
    }))
}

/// Checks a link and its maker. Returns the user's display name, and `true` for a link that replaces credentials.
pub(crate) async fn check_link(
    service: &Service,
    user: &UserId,
    link: SecretHash,
) -> Result<(DisplayName, bool), Problem> {
    let AccountAnswer::Link { name, is_recovery, role, maker } =
        service.calls.call(user, &AccountCall::ReadLink { link }).await?
    else {
        return Err(Problem::unavailable());
    };
    check_link_maker(service, maker, role).await?;
    Ok((name, is_recovery))
}

/// Checks that a link's maker, if it has one, may still open an account with this `role`.
pub(crate) async fn check_link_maker(
    service: &Service,
    maker: Option<LinkMaker>,
    role: Role,
) -> Result<(), Problem> {
    let Some(LinkMaker { user, access_at }) = maker else { return Ok(()) }; // The link is from a command on the server.
    leavers::call(service, &user, &AccountCall::CheckLinkMaker { access_at, role }).await.map(drop)
}

pub(crate) async fn challenge(State(service): State<Arc<Service>>) -> Result<Json<Challenge>, Problem> {
    let challenge =
        passkeys::challenge(service.credentials.secret().challenge_key(), service.clock.now().wall);
    Ok(Json(Challenge { challenge: challenge.map_err(Problem::internal)? }))
}

pub(crate) async fn with_link(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<UseLinkBody>,
) -> Result<WithCookie<Granted>, Problem> {
    let ((user, link), device) = (parse_link(&body.link)?, request::device(&body.device)?);
    // Only the holder of a link may make the server hash a new password.
    check_link(&service, &user, link).await?;
    provider_only::check(&service, &user).await?;
    let credential = match (Given::of(&request)?, body.passkey) {
        (Some(password), None) => password_check::credential(&service, &user, password).await?,
        (None, Some(passkey)) => {
            Credential::Passkey(in_ceremony(&service, &request, |ceremony| passkey.verify(ceremony))?)
        }
        _ => return Err(Problem::BadRequest("Give either a password or a passkey.")),
    };
    let call = |session| AccountCall::UseLink { link, credential, session };
    begin(&service, &request, &user, device, "a link", None, call).await
}

pub(crate) async fn with_password(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<PasswordBody>,
) -> Result<WithCookie<Granted>, Problem> {
    let (typed, device) = (request::user(&body.user)?, request::device(&body.device)?);
    let Checked { user, set_at: credentials_at, is_salted } =
        password_check::check(&service, &request, &typed, true, Given::required(&request)?).await?;
    provider_only::check(&service, &user).await?;
    let proved = recovery::after_proof(&service, &user, recovery::PASSWORD, is_salted).await?;
    let call = |session| AccountCall::SignIn { credentials_at, challenge: None, session };
    begin(&service, &request, &user, device, "a password", Some(proved), call).await
}

pub(crate) async fn with_passkey(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<PasskeyBody>,
) -> Result<WithCookie<Granted>, Problem> {
    let (user, device) = (request::user(&body.user)?, request::device(&body.device)?);
    let (credentials, credentials_at) = read_credentials(&service, &user).await?;
    let challenge =
        Some(in_ceremony(&service, &request, |ceremony| body.passkey.verify(ceremony, &credentials))?);
    provider_only::check(&service, &user).await?;
    let proved =
        recovery::after_proof(&service, &user, &body.passkey.id().ok_or(Problem::WrongPasskey)?, false)
            .await?;
    let call = |session| AccountCall::SignIn { credentials_at, challenge, session };
    let begun = begin(&service, &request, &user, device, "a passkey", Some(proved), call).await;
    begun.map_err(|problem| if problem == Problem::WrongPassword { Problem::WrongPasskey } else { problem })
}

pub(crate) async fn with_code(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<CodeBody>,
) -> Result<WithCookie<Granted>, Problem> {
    let (user, device) = (request::user(&body.user)?, request::device(&body.device)?);
    let code = Secret::claimed(&body.code).hash_of_code();
    let is_own_name = body
        .device_key
        .is_some_and(|key| iris_server_files::terminal_name(&key).is_ok_and(|own| own == device));
    let call = |session| AccountCall::UseCode { code, session, is_own_name };
    let begun = begin(&service, &request, &user, device, "a code", None, call).await;
    begun.map_err(|problem| if problem == Problem::InvalidLink { Problem::InvalidCode } else { problem })
}

pub(crate) async fn read_credentials(
    service: &Service,
    user: &UserId,
) -> Result<(Vec<Credential>, Timestamp), Problem> {
    match service.calls.call(user, &AccountCall::ReadCredentials).await? {
        AccountAnswer::Credentials { list, set_at } => Ok((list, set_at)),
        _ => Err(Problem::unavailable()),
    }
}

/// Makes a secret, asks the vnode for a session with it, and returns the response with its first token.
/// `method` is for the log.
pub(crate) async fn begin(
    service: &Service,
    request: &Request,
    user: &UserId,
    device: DeviceId,
    method: &str,
    proved: Option<Proved>,
    call: impl FnOnce(NewSession) -> AccountCall,
) -> Result<WithCookie<Granted>, Problem> {
    let secret = Secret::for_session().map_err(Problem::internal)?;
    let token = iris_edge::token::token_id(&secret.token_name());
    let call = call(NewSession { device: device.clone(), secret: secret.hash(), token });
    let answer = leavers::call(service, user, &call).await?;
    tracing::info!(%user, %device, "signed in with {method}");
    sessions::granted(service, request, user, &secret, answer, proved)
}

pub(crate) fn in_ceremony<T>(
    service: &Service,
    request: &Request,
    verify: impl FnOnce(&Ceremony<'_>) -> Option<T>,
) -> Result<T, Problem> {
    let origin = request.origin().ok_or(Problem::BadRequest("Passkeys need the header Origin."))?;
    let secret = service.credentials.secret();
    verify(&Ceremony { origin, key: secret.challenge_key(), now: service.clock.now().wall })
        .ok_or(Problem::WrongPasskey)
}

/// Splits the text `USER:SECRET` of a link.
/// Reads the text behind `#link=`. Scripts may leave the invitation key at its end, which is discarded.
pub(crate) fn parse_link(link: &str) -> Result<(UserId, SecretHash), Problem> {
    let link = link.split_once(iris_admin::invitation::KEY_SUFFIX).map_or(link, |(link, _)| link);
    let (user, secret) = link.split_once(':').ok_or(Problem::InvalidLink)?;
    Ok((UserId::new(user).map_err(|_| Problem::InvalidLink)?, Secret::claimed(secret).hash()))
}
