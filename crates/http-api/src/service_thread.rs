//! The HTTP API of an edge: sign-in, the renewal of tokens, the search for users, and the console.
//! `docs/accounts.md` describes its requests.
//!
//! Event loops pass whole requests to one thread, which works on a bounded number at a time. It keeps only rate
//! limits and a copy of the user directory: the user's vnode decides every sign-in and renewal ([`calls`]). Passwords are derived and hashed on two further threads.

mod account;
mod admin;
mod attestation;
mod body;
mod calls;
mod directory;
mod notifications;
mod organisation;
mod passkeys;
mod password_check;
mod password_rules;
mod passwords;
mod problem;
mod recovery;
mod request;
pub(crate) mod secret;
mod service;
mod sessions;
mod sign_in;
mod user_handle;
mod users;

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::{Context, Result};
use iris_edge::{
    AddressKey, ApiHandler, ApiLimits, ApiReply, Clock as _, CoreLink, FailureHandler, SystemClock,
};
use iris_http::{ApiRequest, ApiResponse};
use iris_types::limits::{API_REQUESTS_MAX, OVERVIEW_SAMPLE_MS};
use tokio::sync::mpsc;
use tokio::task::JoinSet;

pub(crate) use self::calls::Answers;
use self::calls::Calls;
pub(crate) use self::organisation::Api;
use self::passwords::Hasher;
use self::problem::Problem;
use self::request::Request;
use self::service::Service;
use crate::credentials::Credentials;
use crate::overview::Overview;

/// Interval at which the number of refused sign-ins is logged.
const SUMMARY: Duration = Duration::from_secs(60);

type Queued = (ApiRequest, AddressKey, ApiReply);

/// Starts the threads of the API, and returns the function that passes requests to them. They end when that function is
/// dropped.
pub(crate) fn start(
    (core, answers): (Arc<dyn CoreLink>, Arc<Answers>),
    credentials: Arc<Credentials>,
    configured: crate::config::Limits,
    has_notifications: bool,
    overview: Overview,
    on_failure: FailureHandler,
) -> Result<(ApiHandler, Api)> {
    let service = Arc::new(Service {
        calls: Calls { core, answers },
        hasher: Hasher::start()?,
        credentials,
        limits: ApiLimits::new(configured.admission()),
        configured,
        organisation: Default::default(),
        addresses: Default::default(),
        allows_password_recovery: true.into(),
        has_notifications,
        overview,
        clock: SystemClock::new(),
        directory: Default::default(),
        handles: Default::default(),
        refused: 0.into(),
    });
    let api = Api(Arc::clone(&service));
    let (queue, queued) = mpsc::channel(API_REQUESTS_MAX);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build()?;
    #[allow(clippy::disallowed_methods, reason = "the binary starts its threads; this one ends by itself")]
    std::thread::Builder::new()
        .name("api".to_owned())
        .spawn(move || runtime.block_on(serve(service, queued, on_failure)))
        .context("cannot start the thread of the HTTP API")?;
    let handler: ApiHandler = Arc::new(move |request, from, reply| {
        if let Err(refused) = queue.try_send((request, from, reply)) {
            refused.into_inner().2.send(Problem::busy().into());
        }
    });
    Ok((handler, api))
}

async fn serve(service: Arc<Service>, mut queued: mpsc::Receiver<Queued>, on_failure: FailureHandler) {
    let (mut working, mut summaries) = (JoinSet::new(), tokio::time::interval(SUMMARY));
    let mut samples = tokio::time::interval(Duration::from_millis(OVERVIEW_SAMPLE_MS));
    loop {
        tokio::select! {
            biased;
            () = service.calls.answer_registration() => {}
            _ = samples.tick() => service.overview.sample(),
            _ = summaries.tick() => match service.refused.swap(0, Ordering::Relaxed) {
                0 => {}
                count => tracing::info!("refused sign-ins in the last minute: {count}"),
            },
            Some(ended) = working.join_next() => {
                if ended.is_err() {
                    on_failure("the HTTP API panicked".to_owned());
                }
            }
            next = queued.recv(), if working.len() < API_REQUESTS_MAX => {
                let Some((request, from, reply)) = next else { return }; // The edge has stopped.
                let service = Arc::clone(&service);
                working.spawn(async move {
                    reply.send(respond(&service, request, from).await.unwrap_or_else(ApiResponse::from));
                });
            }
        }
    }
}

async fn respond(service: &Service, request: ApiRequest, from: AddressKey) -> Result<ApiResponse, Problem> {
    service.limits.count_request(from, service.clock.now().monotonic)?;
    let request = Request::checked(request, from)?;
    let path = request.path().strip_prefix("/api/v1/").ok_or(Problem::NotFound)?;
    if let Some(path) = path.strip_prefix("admin/") {
        // The box keeps the other requests small.
        return Box::pin(admin::respond(service, &request, path)).await;
    }
    let signed_in = match path {
        "link" => return sign_in::read_link(service, &request).await,
        "password-salt" => return password_check::salt(service, &request).await,
        "passkey-challenge" => return sign_in::challenge(service),
        "passkey-handle" => return user_handle::read(service, &request).await,
        "passkey-user" => return user_handle::user(service, &request).await,
        "organisation" => return Ok(organisation::name(service)),
        "sessions" => return Ok(sessions::list(&request)),
        "token" => return sessions::renew(service, &request).await,
        "suspension" => return sessions::suspension(service, &request).await,
        "sign-out" => return sessions::sign_out(service, &request).await,
        "device-code" => return sessions::offer_code(service, &request).await,
        "account" => return account::read(service, &request).await,
        "account/name" => return account::rename(service, &request).await,
        "account/password" => return account::set_password(service, &request).await,
        "account/recovery" => return recovery::change(service, &request).await,
        "account/signed-in" => return account::signed_in(service, &request).await,
        "account/add-passkey" => return account::add_passkey(service, &request).await,
        "account/remove-passkey" => return account::remove_passkey(service, &request).await,
        "reauthenticate" => return account::reauthenticate(service, &request).await,
        "notifications/key" => return notifications::key(service),
        "notifications/subscribe" => return notifications::subscribe(service, &request).await,
        "notifications/find" => return notifications::find(service, &request).await,
        "notifications/unsubscribe" => return notifications::unsubscribe(service, &request).await,
        "notifications/test" => return notifications::test(service, &request).await,
        "users/list" => return users::list(service, &request).await,
        "users/search" => return users::search(service, &request).await,
        "users/profiles" => return users::profiles(service, &request).await,
        "sign-in/code" => sign_in::with_code(service, &request).await,
        "sign-in/link" => sign_in::with_link(service, &request).await,
        "sign-in/password" => sign_in::with_password(service, &request).await,
        "sign-in/passkey" => sign_in::with_passkey(service, &request).await,
        _ => return Err(Problem::NotFound),
    };
    service.refused.fetch_add(u64::from(signed_in.is_err()), Ordering::Relaxed);
    signed_in
}
