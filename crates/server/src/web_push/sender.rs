//! Sends one notification to a push service (RFC 8030), within limits for the user, the service and the process.

use std::net::{SocketAddr, ToSocketAddrs as _};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use anyhow::{Context, Result};
use aws_lc_rs::{digest, hmac};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use bytes::Bytes;
use hyper::{Request, Response};
use iris_http_client::{
    Answer, Authorities, Client, Dependency, Lookup, NotPublic, Policy, Retries, Route, connector,
    read_authorities, retry_after_ms, system_authorities,
};
use iris_server_files::{random, wall};
use iris_server_limits::{
    NOTIFICATION_PADDED_BYTES, NOTIFICATION_TTL_S, WEB_PUSH_ANSWER_BYTES_MAX, WEB_PUSH_CONNECT_MS_MAX,
    WEB_PUSH_CONNECTIONS_MAX, WEB_PUSH_CONNECTIONS_OF_HOST_MAX, WEB_PUSH_CONNECTIONS_OF_USER_MAX,
    WEB_PUSH_REQUEST_MS_MAX, WEB_PUSH_WAITING_FACTOR, WEB_PUSH_WAITING_OF_USER_MAX,
};
use iris_types::UserId;
use iris_web_push::encryption::{Ephemeral, encrypt};
use iris_web_push::endpoint::Endpoint;
use iris_web_push::vapid::{Claims, Signatures};
use iris_worker::account::{NotificationOutcome as Outcome, Subscription};
use tokio::time::timeout;

use super::contact::default_contact;
use super::explanation;
use super::health::{PushHealth, service_of};
use super::shares::{Place, Shares};
use crate::config::Notifications;

/// Bytes of a topic before it is encoded. RFC 8030 allows 32 characters.
const TOPIC_BYTES: usize = 24;

/// A notification for one device.
pub(super) struct Notification {
    pub(super) user: UserId,
    pub(super) subscription: Subscription,
    /// Number of the topic under which the push service keeps only the newest notification while the device is away.
    pub(super) topic: Option<u8>,
    /// JSON, before it is encrypted.
    pub(super) content: String,
}

/// One user's subscription, as the digest of the user's name and the endpoint.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Recipient(pub(super) [u8; 32]);

/// The result of one attempt to send a notification.
pub(super) struct Report {
    pub(super) outcome: Outcome,
    /// Name of the push service, for the operator's log.
    pub(super) service: String,
    /// Reason for a failure, for the operator's log.
    pub(super) reason: Option<String>,
    pub(super) retry: Retry,
}

/// The prospect of another attempt.
#[derive(Clone, Copy)]
pub(super) enum Retry {
    Never,
    /// The failure may pass. `asked_ms` is the pause that the service has asked for.
    Later {
        asked_ms: Option<u64>,
    },
}

/// A client of push services.
pub(super) struct Sender {
    config: Notifications,
    /// Authorities from the configuration.
    authorities: Authorities,
    /// Made for the first notification, because reading the system's authorities would delay the start.
    clients: OnceLock<Option<Clients>>,
    health: PushHealth,
    signatures: Mutex<Signatures>,
    of_users: Shares<UserId>,
    of_hosts: Shares<String>,
    of_process: Shares<()>,
}

struct Clients {
    /// For the hosts of `own_services`, which may have any address.
    own: Client,
    public: Client,
}

/// The right to one connection.
type Turn = (Place<UserId>, Place<String>, Place<()>);

impl Notification {
    pub(super) fn recipient(&self) -> Recipient {
        let named = [self.user.as_bytes(), b" ", self.subscription.endpoint.as_bytes()].concat();
        let mut recipient = Recipient([0; 32]);
        recipient.0.copy_from_slice(digest::digest(&digest::SHA256, &named).as_ref());
        recipient
    }

    /// Returns the header `Topic`. It depends on a secret of the device, so that it differs for all devices and their users.
    fn topic_name(&self) -> Option<String> {
        let key = hmac::Key::new(hmac::HMAC_SHA256, &self.subscription.auth);
        let name = hmac::sign(&key, &[b"topic ", self.user.as_bytes(), b" ", &[self.topic?]].concat());
        Some(BASE64.encode(&name.as_ref()[..TOPIC_BYTES]))
    }
}

impl Report {
    fn failed(outcome: Outcome, service: &str, reason: String, retry: Retry) -> Self {
        Self { outcome, service: service.to_owned(), reason: Some(reason), retry }
    }

    fn of_answer(answer: &Response<Bytes>, endpoint: &Endpoint) -> Self {
        let ended =
            |outcome| Self { outcome, service: endpoint.service.clone(), reason: None, retry: Retry::Never };
        let retry = match answer.status().as_u16() {
            200..300 => return ended(Outcome::Sent),
            404 | 410 => return ended(Outcome::Gone),
            // Microsoft's service answers 406 where others answer 429.
            406 | 408 | 429 | 500 | 502..=504 => {
                Retry::Later { asked_ms: retry_after_ms(answer.headers(), wall()) }
            }
            _ => Retry::Never,
        };
        Self::failed(
            Outcome::Refused,
            &endpoint.service,
            explanation::of_refusal(answer, &endpoint.url),
            retry,
        )
    }
}

impl Sender {
    pub(super) fn new(config: &Notifications, dependency: Arc<Dependency>) -> Result<Self> {
        let authorities = config.ca_file.as_deref().map(read_authorities).transpose();
        let (of_host, of_process) = (WEB_PUSH_CONNECTIONS_OF_HOST_MAX, WEB_PUSH_CONNECTIONS_MAX);
        Ok(Self {
            config: config.clone(),
            authorities: authorities.context("`ca_file` in [notifications]")?.unwrap_or_default(),
            clients: OnceLock::new(),
            health: PushHealth::new(dependency),
            signatures: Mutex::default(),
            of_users: Shares::new(WEB_PUSH_CONNECTIONS_OF_USER_MAX, WEB_PUSH_WAITING_OF_USER_MAX),
            of_hosts: Shares::new(of_host, of_host * WEB_PUSH_WAITING_FACTOR),
            of_process: Shares::new(of_process, of_process * WEB_PUSH_WAITING_FACTOR),
        })
    }

    /// Sends a notification, unless it has to wait longer than `patience` for a connection.
    pub(super) async fn send(&self, notification: &Notification, patience: Duration) -> Report {
        let endpoint = Endpoint::parse(&notification.subscription.endpoint).filter(|_| self.config.enabled);
        let Some(endpoint) = endpoint else {
            let reason = "notifications are switched off".to_owned();
            return Report::failed(Outcome::NotAllowed, "this core", reason, Retry::Never);
        };
        let failed = |outcome, reason: &str, retry| {
            Report::failed(outcome, &endpoint.service, reason.to_owned(), retry)
        };
        let Ok(Some(turn)) = timeout(patience, self.turn(&notification.user, &endpoint)).await else {
            return failed(Outcome::Dropped, "too many notifications wait", Retry::Never);
        };
        let is_own = self.config.own_services.iter().any(|service| endpoint.is_at(service));
        // The box keeps the many tasks small that only wait for their turn.
        let report = match Box::pin(self.request(notification, &endpoint, is_own, Arc::new(turn))).await {
            // The body only explains the status, which counts without it, too.
            Ok(answer) => Report::of_answer(&answer.map(Result::unwrap_or_default), &endpoint),
            Err(error) if error.is::<NotPublic>() => {
                let reason = "a private address or a port other than 443, and not in `own_services`";
                return failed(Outcome::NotAllowed, reason, Retry::Never);
            }
            Err(error) => {
                failed(Outcome::Unreachable, &format!("{error:#}"), Retry::Later { asked_ms: None })
            }
        };
        self.health.record(service_of(&endpoint, is_own), &notification.user, report.reason.as_deref());
        report
    }

    /// Waits for the right to a connection. Returns `None` if a queue is full.
    async fn turn(&self, user: &UserId, endpoint: &Endpoint) -> Option<Turn> {
        let mut turn = (
            self.of_users.join(user.clone())?,
            self.of_hosts.join(endpoint.host.clone())?,
            self.of_process.join(())?,
        );
        // In this order, nobody occupies a connection of the process while waiting for a slow service.
        turn.0.wait().await;
        turn.1.wait().await;
        turn.2.wait().await;
        Some(turn)
    }

    /// Returns the push service's answer. The error is [`NotPublic`] if the server may not connect to it.
    async fn request(
        &self,
        notification: &Notification,
        endpoint: &Endpoint,
        is_own: bool,
        turn: Arc<Turn>,
    ) -> Result<Answer> {
        if !is_own && !endpoint.has_usual_port() {
            return Err(NotPublic.into());
        }
        let clients = self.clients.get_or_init(|| self.new_clients()).as_ref();
        let clients = clients.context("no authority is trusted: install the package ca-certificates")?;
        let client = if is_own { &clients.own } else { &clients.public };
        let resolver = |host, port| -> Lookup<'_> { Box::pin(resolve(host, port, Arc::clone(&turn))) };
        client.send_with(&self.encode(notification, endpoint)?, Retries::ByCaller, &resolver).await
    }

    fn new_clients(&self) -> Option<Clients> {
        let tls = connector([self.authorities.clone(), system_authorities()].concat())?;
        let client = |is_public_only| {
            let connect_limit = Duration::from_millis(WEB_PUSH_CONNECT_MS_MAX);
            let route = Route { tls: Some(tls.clone()), uses_proxy: true, is_public_only, connect_limit };
            let policy = Policy::new(WEB_PUSH_REQUEST_MS_MAX, WEB_PUSH_ANSWER_BYTES_MAX);
            Client::new(Arc::clone(&self.health.dependency), route, policy)
        };
        Some(Clients { own: client(false), public: client(true) })
    }

    fn encode(&self, notification: &Notification, endpoint: &Endpoint) -> Result<Request<Bytes>> {
        let Notification { subscription, content, .. } = notification;
        let ephemeral = Ephemeral { private_key: *random()?, salt: *random()? };
        let device = (&subscription.device_key[..], &subscription.auth);
        let body = encrypt(content.as_bytes(), NOTIFICATION_PADDED_BYTES, device, &ephemeral)
            .context("cannot encrypt")?;
        let claims = Claims {
            signing_key: subscription.signing_key,
            service: endpoint.service.clone(),
            contact: self.config.contact.clone().unwrap_or_else(|| default_contact(&subscription.contact)),
        };
        let mut signatures = self.signatures.lock().unwrap_or_else(PoisonError::into_inner);
        let mut request = Request::post(&endpoint.url)
            .header("Authorization", signatures.authorization(claims, wall()).context("cannot sign")?)
            .header("Content-Encoding", "aes128gcm")
            .header("Content-Type", "application/octet-stream")
            .header("TTL", NOTIFICATION_TTL_S)
            // Phones that save power get other notifications only when they wake up.
            .header("Urgency", "high");
        if let Some(topic) = notification.topic_name() {
            request = request.header("Topic", topic);
        }
        Ok(request.body(body.into())?)
    }
}

/// Looks up the addresses of an endpoint. A look-up cannot be cancelled, so it keeps `turn` until it ends.
async fn resolve(host: String, port: u16, turn: Arc<Turn>) -> Result<Vec<SocketAddr>> {
    let name = (host, port);
    #[allow(clippy::disallowed_methods, reason = "the system's resolver blocks; `turn` bounds these threads")]
    let (found, _) = tokio::task::spawn_blocking(move || (name.to_socket_addrs(), turn)).await?;
    Ok(found.context("cannot look up the name")?.collect())
}
