//! Keeps a node up to date with what the cores share: the removed names, and the certificate for clients. A core reads
//! the registers, and an edge asks a core.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_link_tls::JoinConnection;
use iris_server_limits::{CERTIFICATE_FETCH_MS, CERTIFICATES_READ_MS};
use iris_store::Engine;
use tokio::time::sleep;

use super::client;
use super::messages::{Answer, Request};
use super::removed::{self, Removed};
use super::service::JoinService;
use crate::monitoring::health::Health;
use crate::storage::certificate_registers::{PREFIX, decode};
use crate::tls::renewal::follower::Follower;
use crate::tls::renewal::shared::SharedCertificate;

/// The watch of a core over the registers.
pub(crate) struct CoreWatch {
    engine: Engine,
    service: Arc<JoinService>,
    /// Key of the register with the certificate for clients. `None` if an operator renews that.
    register: Option<String>,
    follower: Follower,
}

impl CoreWatch {
    pub(crate) fn new(health: &Health, engine: Engine, service: Arc<JoinService>) -> Result<Self> {
        let register = SharedCertificate::register(&health.config)?;
        Ok(Self { engine, service, register, follower: Follower::new(&health.config, &health.credentials) })
    }

    /// Reads the registers again and again. Returns the reason for which the core has to stop: its own name was removed.
    pub(crate) async fn run(mut self) -> anyhow::Error {
        let mut has_failed = false;
        loop {
            let result = self.read().await;
            if let Some(error) = result.as_ref().err().filter(|_| !has_failed) {
                tracing::warn!("removed nodes and certificates stay as last read: {error:#}");
            }
            has_failed = result.is_err();
            let identity = &self.service.identity;
            if let Err(reason) = removed::check(identity, &identity.names().node) {
                return reason;
            }
            sleep(Duration::from_millis(CERTIFICATES_READ_MS)).await;
        }
    }

    async fn read(&mut self) -> Result<()> {
        let engine = self.engine.clone();
        #[allow(clippy::disallowed_methods, reason = "the call waits for the store, and ends by itself")]
        let all = tokio::task::spawn_blocking(move || engine.registers.peek(PREFIX)).await??;
        let bytes =
            |wanted: &str| all.iter().find(|(key, _)| key == wanted).map(|(_, value)| &value.bytes[..]);
        let removed: Removed = decode(removed::REGISTER, bytes(removed::REGISTER))?;
        self.service.identity.set_removed(removed.nodes);
        if let Some(key) = &self.register {
            let shared: SharedCertificate = decode(key, bytes(key))?;
            self.service.set_for_clients(shared.clone());
            self.follower.apply(shared);
        }
        Ok(())
    }
}

/// Asks a core for the certificate for clients again and again. An edge stays with one core as long as that answers.
pub(crate) async fn fetch_for_edge(health: Health) -> Infallible {
    let mut follower = Follower::new(&health.config, &health.credentials);
    // Edges begin with different cores.
    let mut turn = health.node.as_ref().map_or(0, |node| usize::from(node.process[0]));
    let mut has_failed = false;
    loop {
        let cores = client::cores(&health);
        let result = fetch(&health, cores.iter().cycle().nth(turn % cores.len().max(1))).await;
        if let Some(error) = result.as_ref().err().filter(|_| !has_failed) {
            tracing::warn!("a core does not give this edge the certificate for clients: {error:#}");
        }
        has_failed = result.is_err();
        match result {
            Ok(shared) => follower.apply(shared),
            Err(_) => turn = turn.wrapping_add(1),
        }
        sleep(Duration::from_millis(CERTIFICATE_FETCH_MS)).await;
    }
}

async fn fetch(health: &Health, address: Option<&String>) -> Result<SharedCertificate> {
    let identity = health.credentials.identity().context("this node has no certificate")?;
    let connection = JoinConnection::as_node(address.context("no core is known")?, &identity).await?;
    let request = Request::ForClients { name: health.config.name.clone().unwrap_or_default() };
    match client::ask(connection, &request).await? {
        Answer::ForClients(shared) => Ok(*shared),
        _ => bail!("its answer is no certificate"),
    }
}
