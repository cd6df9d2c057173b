//! Takes the answer with which a browser returns from a provider, and does what its visit was for.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::extract::State;
use axum::response::{AppendHeaders, IntoResponse as _, Response};
use iris_admin::{management, open_groups};
use iris_edge::Clock as _;
use iris_oidc::{Error, NoRefreshToken, Person, Tokens};
use iris_server_limits::{PROVIDER_CLOCK_SKEW_MS_MAX, TOKEN_AHEAD_MS_MAX};
use iris_types::{DeviceId, ErrorCode, Refusal, Timestamp, UserId};
use iris_vnode::account::{
    AccountCall, ColleagueCall, Confirmation, ConnectBy, RefreshToken, SecretHash, SignOnCall,
};
use serde::{Deserialize, Serialize};

use super::newcomer::{Holder, Newcomer};
use super::visit::{Purpose, Visit};
use super::{index, origin_of, problem_of, repeat};
use crate::problem::Problem;
use crate::provider::Provider;
use crate::provider_rules::{NoAccount, display_name};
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
    error_description: Option<String>,
    provider: Option<String>,
    /// Name of the device if the browser is new to the user.
    device: String,
    /// The device that the browser has for each user who was there before.
    #[serde(default)]
    devices: BTreeMap<String, String>,
    /// `true` if no account is to be made for somebody whose names match an invitation or an account.
    #[serde(default)]
    asks_for_invitation: bool,
    /// `true` if the person has said that no invitation is theirs.
    #[serde(default)]
    has_no_invitation: bool,
    /// `true` if the person has said that no account here is theirs.
    #[serde(default)]
    is_new_person: bool,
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
    /// The reason why the confirmation has no refresh token, although one is wanted.
    no_refresh_token: Option<NoRefreshToken>,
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
        Purpose::SignIn => vouched.find_or_create(&body).await?,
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
        let now = service.clock.now().wall;
        let (person, tokens) = match redeem(provider, visit, body, now).await? {
            Ok(vouched) => vouched,
            Err(error) => return Err(refused(service, request, provider, visit, &error).await?),
        };
        if let Some(failure) = &person.userinfo_failure {
            tracing::warn!("a sign-in at {} has only the claims of the ID token: {failure}", provider.name());
        }
        // The token of a re-authentication may end with the user's session at the provider, so the stored one stays.
        let is_reauthentication = matches!(visit.purpose, Purpose::Reauthenticate { .. });
        let refresh_token =
            (provider.rules.checks_leavers && !is_reauthentication).then(|| tokens.lasting_refresh_token());
        let authenticated_at = if is_reauthentication && provider.rules.confirms_by_visit {
            Some(now)
        } else {
            person.authenticated_at
        };
        let confirmation = Confirmation {
            id: provider_changes::external_id(provider, &person),
            refresh_token: refresh_token.and_then(Result::ok).map(|token| RefreshToken(token.to_owned())),
            session_days: provider.rules.session_days,
            authenticated_at: authenticated_at.unwrap_or(Timestamp(0)),
        };
        let no_refresh_token = refresh_token.and_then(Result::err);
        Ok(Self { service, request, provider, person, confirmation, no_refresh_token })
    }

    /// Returns the user whose account is connected to this person. Makes the account if the provider's rules allow that.
    async fn find_or_create(&mut self, body: &FinishBody) -> Result<UserId, Problem> {
        let rules = &self.provider.rules;
        let wanted = rules.user_name(&self.person);
        if let Some(user) = index::find(self.service, &self.confirmation.id, wanted.as_ref().ok()).await? {
            return Ok(user);
        }
        let wanted =
            rules.check_creation(&self.person).and(wanted).map_err(|reason| self.no_account(&reason))?;
        let newcomer = Newcomer {
            service: self.service,
            id: self.confirmation.id.clone(),
            name: display_name(&self.person).unwrap_or_else(|| (&wanted).into()),
            wanted,
            is_new_person: body.is_new_person,
        };
        if body.asks_for_invitation {
            newcomer.check_similar_accounts(body.has_no_invitation).await?;
        }
        newcomer.check_former_account().await?;
        match self.create(&newcomer).await {
            // Another request of this person has been faster.
            Err(Problem::ConnectedElsewhere) => {
                index::find(self.service, &newcomer.id, None).await?.ok_or(Problem::ConnectedElsewhere)
            }
            created => created,
        }
    }

    /// Makes the account with the first of the newcomer's names that is free.
    async fn create(&mut self, newcomer: &Newcomer<'_>) -> Result<UserId, Problem> {
        for user in newcomer.user_names() {
            match self.try_name(newcomer, &user).await? {
                Holder::Newcomer => {
                    // Another request of this person may have let the index lead to a name that it has not got.
                    index::reserve(self.service, &newcomer.id, &user, false).await?;
                    return Ok(user);
                }
                Holder::Unknown { is_suspended } if user == newcomer.wanted => {
                    newcomer.check_disowned(&user, is_suspended)?;
                }
                _ => {}
            }
        }
        Err(Problem::NoUserName)
    }

    /// Makes the account if the name is free. Returns the holder that the name has then.
    async fn try_name(&mut self, newcomer: &Newcomer<'_>, user: &UserId) -> Result<Holder, Problem> {
        let holder = newcomer.holder_of(user).await?;
        if holder != Holder::Nobody {
            return Ok(holder);
        }
        let name = display_name(&self.person).unwrap_or_else(|| user.into());
        match self.connect(user, ConnectBy::NewAccount { name }).await {
            Ok(()) => Ok(Holder::Newcomer),
            // Somebody has been faster, or the name has only devices or messages.
            Err(Problem::Exists) => Ok(match newcomer.holder_of(user).await? {
                Holder::Nobody => Holder::Unknown { is_suspended: false },
                holder => holder,
            }),
            Err(problem) => Err(problem),
        }
    }

    /// Logs why the person gets no account, and returns the problem for the page.
    fn no_account(&self, reason: &NoAccount) -> Problem {
        let problem = match reason {
            NoAccount::Off => return Problem::NotConnected,
            NoAccount::Userinfo(_) => Problem::ProviderUnavailable,
            NoAccount::UnverifiedEmail | NoAccount::NoClaim { .. } => Problem::NoUserName,
            _ => Problem::NotConnected,
        };
        tracing::warn!("a user of {} gets no account: {reason}", self.provider.name());
        problem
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
        self.note_refresh_token(user);
        self.follow_claims(user).await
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
            tracing::warn!(
                %user,
                "{} ignores `max_age=0`, or leaves out `auth_time`: change that there, or see `confirm_by_visit`",
                self.provider.name()
            );
            return Err(Problem::NotReauthenticated);
        }
        let secret = self.secret_of(user)?;
        let call = SignOnCall::Reauthenticate { confirmation: self.confirmation.clone(), secret };
        self.service.calls.call(user, &AccountCall::SignOn(call)).await?;
        let is_asked_anew = !self.provider.rules.confirms_by_visit;
        tracing::info!(%user, is_asked_anew, "re-authenticated with a provider");
        self.follow_claims(user).await
    }

    /// Begins a session, on the device that the browser has for this user unless that is revoked.
    async fn sign_in(&self, user: &UserId, body: &FinishBody) -> Result<WithCookie<Granted>, Problem> {
        self.follow_claims(user).await?;
        // Each sign-in does this, so that an account whose first one has failed here can be found after the next.
        management::list(self.service, user).await?;
        let by_provider = self.provider.rules.makes_colleagues();
        // The user's next visit repeats this, so a failure must not keep the user out.
        if let Err(refusal) =
            open_groups::colleague(self.service, user, ColleagueCall::Settle { by_provider }).await
        {
            tracing::warn!(%user, "it stays undecided if this user is a colleague: {refusal}");
        }
        self.note_refresh_token(user);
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

    fn note_refresh_token(&self, user: &UserId) {
        if let Some(reason) = self.no_refresh_token {
            let name = self.provider.name();
            let days = self.provider.rules.session_days;
            tracing::warn!(%user, "a sign-in at {name} may last {days} days without a leaver check, because {reason}");
        } else {
            self.provider.note_sign_in(user);
        }
    }

    async fn follow_claims(&self, user: &UserId) -> Result<(), Problem> {
        provider_changes::follow_name(self.service, self.provider, user, &self.person).await;
        let status = provider_changes::status(self.service, user).await?;
        provider_changes::follow_groups(self.service, self.provider, user, &status, &self.person).await
    }

    fn secret_of(&self, user: &UserId) -> Result<SecretHash, Problem> {
        Ok(sessions::secret_of(self.request, user).ok_or(Problem::NoSession)?.hash())
    }
}

/// Returns the person and the tokens for the code of the callback, or the provider's failure.
async fn redeem(
    provider: &Provider,
    visit: &Visit,
    body: &FinishBody,
    now: Timestamp,
) -> Result<Result<(Person, Tokens), Error>, Problem> {
    let Some(code) = body.code.as_deref().filter(|_| body.error.is_none()) else {
        let [code, description] =
            [&body.error, &body.error_description].map(|text| text.as_deref().unwrap_or_default());
        return Ok(Err(Error::Refused(iris_oidc::Refusal::new(code, description))));
    };
    let _permit = provider.admit_sign_in()?;
    Ok(provider.note(provider.client.finish(&visit.authorization, code, body.iss.as_deref(), now).await))
}

/// Logs the failure of a visit, and returns its problem. That is a further visit if the refused part is optional.
async fn refused(
    service: &Service,
    request: &Request,
    provider: &Provider,
    visit: &Visit,
    error: &Error,
) -> Result<Problem, Problem> {
    let Error::Refused(refusal) = error else { return Ok(problem_of(provider, error)) };
    let name = provider.name();
    if let Some(omissions) = provider.client.omissions_after(&visit.authorization, refusal).await {
        tracing::warn!("a sign-in at {name} is tried again without {omissions}: {error}");
        return repeat(service, origin_of(request)?, provider, visit, omissions).await;
    }
    if refusal.code() != "access_denied" {
        return Ok(problem_of(provider, error));
    }
    // The user may have cancelled, so this is no warning.
    let asks_consent = provider.client.asks_consent(&visit.authorization).await;
    let hint = if asks_consent { "; if users may not consent there, set `ask_consent = false`" } else { "" };
    tracing::info!("a sign-in at {name} has ended there: {error}{hint}");
    Ok(Problem::ProviderRefused)
}
