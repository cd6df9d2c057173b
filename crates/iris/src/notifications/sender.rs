//! Sends one notification to a push service (RFC 8030), within limits for the user, the service and the process.

use std::net::{SocketAddr, ToSocketAddrs as _};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use anyhow::{Context, Result, anyhow, ensure};
use bytes::Bytes;
use http_body_util::Full;
use hyper::{Request, StatusCode};
use iris_server_files::random;
use iris_types::UserId;
use iris_types::limits::{
    NOTIFICATION_PADDED_BYTES, NOTIFICATION_TTL_S, WEB_PUSH_ANSWER_BYTES_MAX, WEB_PUSH_CONNECT_MS_MAX,
    WEB_PUSH_CONNECTIONS_MAX, WEB_PUSH_CONNECTIONS_OF_HOST_MAX, WEB_PUSH_CONNECTIONS_OF_USER_MAX,
    WEB_PUSH_REQUEST_MS_MAX, WEB_PUSH_WAITING_FACTOR, WEB_PUSH_WAITING_OF_USER_MAX,
};
use iris_worker::account::{NotificationOutcome as Outcome, Subscription};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;

use super::destination::{Endpoint, is_public};
use super::encryption::{Ephemeral, encrypt};
use super::shares::{Place, Shares};
use super::vapid;
use crate::clock::wall;
use crate::config::Notifications;
use crate::https::{self, Authorities};

/// A notification for one device.
pub(super) struct Notification {
    pub(super) user: UserId,
    pub(super) subscription: Subscription,
    /// Name under which the push service keeps only the newest notification while the device is away.
    pub(super) topic: String,
    /// JSON, before it is encrypted.
    pub(super) content: String,
}

/// A notification that was not sent, with the reason for the operator's log.
pub(super) struct Failure {
    pub(super) outcome: Outcome,
    pub(super) reason: String,
}

/// A client of push services.
pub(super) struct Sender {
    config: Notifications,
    /// Authorities from the configuration.
    authorities: Authorities,
    /// Made for the first notification, because reading the system's authorities would delay the start.
    tls: OnceLock<Option<TlsConnector>>,
    of_users: Shares<UserId>,
    of_hosts: Shares<String>,
    of_process: Shares<()>,
}

/// The right to one connection.
type Turn = (Place<UserId>, Place<String>, Place<()>);

impl Sender {
    pub(super) fn new(config: &Notifications) -> Result<Self> {
        let authorities = config.ca_file.as_deref().map(https::read_authorities).transpose();
        let (of_host, of_process) = (WEB_PUSH_CONNECTIONS_OF_HOST_MAX, WEB_PUSH_CONNECTIONS_MAX);
        Ok(Self {
            config: config.clone(),
            authorities: authorities.context("`ca_file` in [notifications]")?.unwrap_or_default(),
            tls: OnceLock::new(),
            of_users: Shares::new(WEB_PUSH_CONNECTIONS_OF_USER_MAX, WEB_PUSH_WAITING_OF_USER_MAX),
            of_hosts: Shares::new(of_host, of_host * WEB_PUSH_WAITING_FACTOR),
            of_process: Shares::new(of_process, of_process * WEB_PUSH_WAITING_FACTOR),
        })
    }

    /// Sends a notification, unless it has to wait longer than `patience` for a connection. Returns [`Outcome::Sent`] or
    /// [`Outcome::Gone`].
    pub(super) async fn send(
        &self,
        notification: &Notification,
        patience: Duration,
    ) -> Result<Outcome, Failure> {
        let endpoint = Endpoint::parse(&notification.subscription.endpoint).filter(|_| self.config.enabled);
        let Some(endpoint) = endpoint else {
            let reason = "notifications are switched off on this core".to_owned();
            return Err(Failure { outcome: Outcome::NotAllowed, reason });
        };
        let failure =
            |outcome, reason: &str| Failure { outcome, reason: format!("{}: {reason}", endpoint.service) };
        let turn = timeout(patience, self.turn(&notification.user, &endpoint)).await.ok().flatten();
        let turn = turn.ok_or_else(|| failure(Outcome::Dropped, "too many notifications wait"))?;
        let request = self.request(notification, &endpoint, Arc::new(turn));
        let answer = timeout(Duration::from_millis(WEB_PUSH_REQUEST_MS_MAX), request).await;
        match answer.unwrap_or_else(|_| Err(anyhow!("no answer in time"))) {
            Ok(Some(status)) if status.is_success() => Ok(Outcome::Sent),
            Ok(Some(StatusCode::NOT_FOUND | StatusCode::GONE)) => Ok(Outcome::Gone),
            Ok(Some(status)) => Err(failure(Outcome::Refused, &format!("status {status}"))),
            Ok(None) => Err(failure(
                Outcome::NotAllowed,
                "a private address or a port other than 443, and not in `own_services`",
            )),
            Err(error) => Err(failure(Outcome::Unreachable, &format!("{error:#}"))),
        }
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

    /// Returns the status of the push service's answer, or `None` if the server may not connect to it.
    async fn request(
        &self,
        notification: &Notification,
        endpoint: &Endpoint,
        turn: Arc<Turn>,
    ) -> Result<Option<StatusCode>> {
        let is_own = self.config.own_services.iter().any(|service| endpoint.is_at(service));
        if !is_own && !endpoint.has_usual_port() {
            return Ok(None);
        }
        // The connection goes to an address that was checked, so a name that changes its address gains nothing.
        let mut addresses = resolve(endpoint, Arc::clone(&turn)).await?;
        addresses.retain(|address| is_own || is_public(address.ip()));
        if addresses.is_empty() {
            return Ok(None);
        }
        let tls = self.tls.get_or_init(|| {
            https::connector([self.authorities.clone(), https::system_authorities()].concat())
        });
        let tls = tls.as_ref().context("no authority is trusted: install the package ca-certificates")?;
        let (request, socket) = (encode(notification, endpoint)?, connect(addresses).await?);
        Ok(Some(https::exchange(tls, socket, request, WEB_PUSH_ANSWER_BYTES_MAX).await?.status()))
    }
}

/// Looks up the addresses of an endpoint. A look-up cannot be cancelled, so it keeps `turn` until it ends.
async fn resolve(endpoint: &Endpoint, turn: Arc<Turn>) -> Result<Vec<SocketAddr>> {
    let name = (endpoint.host.clone(), endpoint.port);
    #[allow(clippy::disallowed_methods, reason = "the system's resolver blocks; `turn` bounds these threads")]
    let (found, _) = tokio::task::spawn_blocking(move || (name.to_socket_addrs(), turn)).await?;
    let addresses: Vec<SocketAddr> = found.context("cannot look up the name")?.collect();
    ensure!(!addresses.is_empty(), "the name has no address");
    Ok(addresses)
}

/// Connects to the first address that answers. The second attempt uses the other version of IP, because one of them may not
/// work in the server's network.
async fn connect(mut addresses: Vec<SocketAddr>) -> Result<TcpStream> {
    if let Some(other) = addresses.iter().position(|one| one.is_ipv4() != addresses[0].is_ipv4()) {
        addresses.swap(1, other);
    }
    let mut failure = anyhow!("no answer");
    for address in addresses {
        match timeout(Duration::from_millis(WEB_PUSH_CONNECT_MS_MAX), TcpStream::connect(address)).await {
            Ok(Ok(socket)) => return Ok(socket),
            Ok(Err(error)) => failure = error.into(),
            Err(_) => {}
        }
    }
    Err(failure.context("cannot connect"))
}

fn encode(notification: &Notification, endpoint: &Endpoint) -> Result<Request<Full<Bytes>>> {
    let Notification { subscription, topic, content, .. } = notification;
    let ephemeral = Ephemeral { private_key: *random()?, salt: *random()? };
    let device = (&subscription.device_key[..], &subscription.auth);
    let body = encrypt(content.as_bytes(), NOTIFICATION_PADDED_BYTES, device, &ephemeral)
        .context("cannot encrypt")?;
    let authorization =
        vapid::authorization(subscription, &endpoint.service, wall()).context("cannot sign")?;
    Ok(Request::post(&endpoint.url)
        .header("Authorization", authorization)
        .header("Content-Encoding", "aes128gcm")
        .header("Content-Type", "application/octet-stream")
        .header("TTL", NOTIFICATION_TTL_S)
        .header("Topic", topic)
        // Phones that save power get other notifications only when they wake up.
        .header("Urgency", "high")
        .body(body.into())?)
}
