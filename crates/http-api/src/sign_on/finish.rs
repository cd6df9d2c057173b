//! Takes the answer with which a browser returns from a provider, and does what its visit was for.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::extract::State;
use axum::response::{AppendHeaders, IntoResponse as _, Response};
use iris_admin::management;
use iris_edge::Clock as _;
use iris_oidc::{Error, Person};
use iris_server_limits::{PROVIDER_CLOCK_SKEW_MS_MAX, TOKEN_AHEAD_MS_MAX};
use iris_types::{DeviceId, ErrorCode, Refusal, Timestamp, UserId};
use iris_vnode::account::{AccountCall, Confirmation, ConnectBy, RefreshToken, SecretHash, SignOnCall};
use serde::{Deserialize, Serialize};

use super::visit::{Purpose, Visit};
use super::{index, invited, origin_of, problem_of};
use crate::problem::Problem;
use crate::provider::Provider;
use crate::request::{self, Body, Request};
use crate::service::Service;
use crate::sessions::{self, Granted, WithCookie};
use crate::{provider_changes, sign_in};

/// The parameters of the callback, and the devices of the browser.
#[derive(Deserialize)]
pub(crate) struct FinishBody {
    state: String,
    code: Option<String>,
    iss: Option<String>,
    error: Option<String>,
    provider: Option<String>,
    /// Name of the device if the browser is new to the user.
    device: String,
    /// The device that the browser has for each user who was there before.
    #[serde(default)]
    devices: BTreeMap<String, String>,
    /// `true` if no account is to be made for somebody who may have an invitation.
    #[serde(default)]
    asks_for_invitation: bool,
}

/// The answer, which names the purpose, because the page was loaded anew.
#[derive(Serialize)]
#[serde(tag = "done", rename_all = "snake_case")]
enum Finished {
    SignedIn(Granted),
    Connected { user: String },
    Reauthenticated { user: String },
}

/// A request whose sender a provider has just vouched for.
struct Vouched<'a> {
    service: &'a Service,
    request: &'a Request,
    provider: &'a Provider,
    person: Person,
    confirmation: Confirmation,
}

pub(crate) async fn finish(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<FinishBody>,
) -> Result<Response, Problem> {
    let origin = origin_of(&request)?;
    request::device(&body.device)?;
    let visit = Visit::of(&service, &request, origin, &body.state)?;
    let mut vouched = Vouched::check(&service, &request, &visit, &body).await?;
    let ended = AppendHeaders([Visit::delete_cookie(origin)]);
    let user = match visit.purpose {
        Purpose::SignIn => vouched.find_or_create(body.asks_for_invitation).await?,
        Purpose::Link { user, link } => vouched.use_link(request::user(&user)?, SecretHash(link)).await?,
        Purpose::Connect { user } => {
            vouched.connect_session(&request::user(&user)?).await?;
            return Ok((ended, Json(Finished::Connected { user })).into_response());
        }
        Purpose::Reauthenticate { user } => {
            vouched.reauthenticate(&request::user(&user)?, Timestamp(visit.begun_at)).await?;
            return Ok((ended, Json(Finished::Reauthenticated { user })).into_response());
        }
    };
    let (session, Json(granted)) = vouched.sign_in(&user, &body).await?;
    Ok((session, ended, Json(Finished::SignedIn(granted))).into_response())
}

impl<'a> Vouched<'a> {
    /// Redeems the code, and checks the provider's answer.
    async fn check(
        service: &'a Service,
        request: &'a Request,
        visit: &Visit,
        body: &FinishBody,
    ) -> Result<Self, Problem> {
        let provider = Provider::find(&service.providers, &visit.issuer).ok_or(Problem::VisitEnded)?;
        if !provider.has_callback(body.provider.as_deref()) {
            tracing::warn!(
                "a sign-in at {} has come back to the redirect URI of another provider",
                provider.name()
            );
            return Err(Problem::ProviderRefused);
        }
        let Some(code) = body.code.as_deref().filter(|_| body.error.is_none()) else {
            let error = Error::of_code(body.error.as_deref().unwrap_or_default());
            tracing::info!("a sign-in at {} has ended there: {error}", provider.name());
            return Err(Problem::ProviderRefused);
        };
        let _permit = provider.admit_sign_in()?;
        let now = service.clock.now().wall;
        let finished = provider.client.finish(&visit.authorization, code, body.iss.as_deref(), now).await;
        let (person, tokens) = provider.note(finished).map_err(|error| problem_of(provider, &error))?;
        // The token of a re-authentication may end with the user's session at the provider, so the stored one stays.
        let is_reauthentication = matches!(visit.purpose, Purpose::Reauthenticate { .. });
        let confirmation = Confirmation {
            id: provider_changes::external_id(provider, &person),
            refresh_token: tokens.refresh_token.filter(|_| !is_reauthentication).map(RefreshToken),
            session_days: provider.rules.session_days,
            authenticated_at: person.authenticated_at.unwrap_or(Timestamp(0)),
        };
        Ok(Self { service, request, provider, person, confirmation })
    }

    /// Returns the user whose account is connected to this person. Makes the account if the provider's rules allow that.
    async fn find_or_create(&mut self, asks_for_invitation: bool) -> Result<UserId, Problem> {
        let claimed = self.claimed_user();
        if let Some(user) = index::find(self.service, &self.confirmation.id, claimed.as_ref()).await? {
            return Ok(user);
        }
        if !self.provider.rules.creates_accounts {
            return Err(Problem::NotConnected);
        }
        let Some(user) = claimed else {
            let claim = &self.provider.rules.user_claim;
            tracing::warn!("{} has given no `{claim}` that can be a user name", self.provider.name());
            return Err(Problem::NoUserName);
        };
        let name = self.person.text("name").and_then(|name| name.trim().parse().ok());
        let name = name.unwrap_or_else(|| (&user).into());
        if asks_for_invitation && invited::may_be_invited(self.service, &user, &name).await {
            return Err(Problem::MayBeInvited);
        }
        let by = ConnectBy::NewAccount { name };
        match self.connect(&user, by).await {
            Ok(()) => Ok(user),
            Err(Problem::Exists) => Err(Problem::NameTaken),
            Err(problem) => Err(problem),
        }
    }

    /// Returns the name that a new account of this person would have.
    fn claimed_user(&self) -> Option<UserId> {
        let claim = &self.provider.rules.user_claim;
        if claim == "email" && self.person.has_unverified_email() {
            return None;
        }
        UserId::new(&self.person.text(claim)?.to_ascii_lowercase()).ok()
    }

    async fn use_link(&mut self, user: UserId, link: SecretHash) -> Result<UserId, Problem> {
        // The link's maker may have lost the role during the visit.
        sign_in::check_link(self.service, &user, link).await?;
        self.connect(&user, ConnectBy::Link { link }).await?;
        Ok(user)
    }

    async fn connect_session(&mut self, user: &UserId) -> Result<(), Problem> {
        let secret = self.secret_of(user)?;
        self.connect(user, ConnectBy::Session { secret }).await?;
        self.follow_groups(user).await
    }

    /// Connects an account. The session that may follow is fresh, because its user has a link or has just made the account.
    async fn connect(&mut self, user: &UserId, by: ConnectBy) -> Result<(), Problem> {
        let is_by_link = matches!(by, ConnectBy::Link { .. });
        index::reserve(self.service, &self.confirmation.id, user, is_by_link).await?;
        provider_changes::connect(self.service, self.provider, user, self.confirmation.clone(), by).await?;
        self.confirmation.authenticated_at = self.service.clock.now().wall;
        Ok(())
    }

    /// Makes the session fresh if the person has authenticated since `begun_at`. A provider may ignore the request for that.
    async fn reauthenticate(&self, user: &UserId, begun_at: Timestamp) -> Result<(), Problem> {
        if begun_at.millis_since(self.confirmation.authenticated_at) > PROVIDER_CLOCK_SKEW_MS_MAX {
            tracing::warn!("{} ignores `max_age=0`, or leaves out `auth_time`", self.provider.name());
            return Err(Problem::NotReauthenticated);
        }
        let secret = self.secret_of(user)?;
        let call = SignOnCall::Reauthenticate { confirmation: self.confirmation.clone(), secret };
        self.service.calls.call(user, &AccountCall::SignOn(call)).await?;
        tracing::info!(%user, "re-authenticated with a provider");
        self.follow_groups(user).await
    }

    /// Begins a session, on the device that the browser has for this user unless that is revoked.
    async fn sign_in(&self, user: &UserId, body: &FinishBody) -> Result<WithCookie<Granted>, Problem> {
        self.follow_groups(user).await?;
        // Each sign-in does this, so that an account whose first one has failed here can be found after the next.
        management::list(self.service, user).await?;
        if self.confirmation.refresh_token.is_none() {
            tracing::info!(%user, "{} has given no refresh token: see `iris doctor --provider`", self.provider.name());
        }
        if let Some(former) = body.devices.get(user.as_str()) {
            match self.begin_session(user, request::device(former)?).await {
                Err(Problem::Refused(Refusal { code: ErrorCode::DeviceRevoked, .. })) => {}
                begun => return begun,
            }
        }
        self.begin_session(user, request::device(&body.device)?).await
    }

    /// Asks for a session. A promotion may just have revoked all tokens, and with them those of the next moment. The browser
    /// cannot repeat its request, because the code is used, so this waits for that moment to pass.
    async fn begin_session(&self, user: &UserId, device: DeviceId) -> Result<WithCookie<Granted>, Problem> {
        let begin = || {
            let confirmation = self.confirmation.clone();
            let call = |session| AccountCall::SignOn(SignOnCall::SignIn { confirmation, session });
            sign_in::begin(self.service, self.request, user, device.clone(), "a provider", None, call)
        };
        match begin().await {
            Err(Problem::Refused(Refusal { code: ErrorCode::Busy, .. })) => {
                tokio::time::sleep(Duration::from_millis(2 * TOKEN_AHEAD_MS_MAX)).await;
                begin().await
            }
            begun => begun,
        }
    }

    async fn follow_groups(&self, user: &UserId) -> Result<(), Problem> {
        let status = provider_changes::status(self.service, user).await?;
        provider_changes::follow_groups(self.service, self.provider, user, &status, &self.person).await
    }

    fn secret_of(&self, user: &UserId) -> Result<SecretHash, Problem> {
        Ok(sessions::secret_of(self.request, user).ok_or(Problem::NoSession)?.hash())
    }
}
