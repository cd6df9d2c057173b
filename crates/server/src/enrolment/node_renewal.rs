//! Renews the certificate of this node when a third of its time is left, each time with a new key.
//!
//! A core that has the authority's key signs for itself. Any other node asks the cores, as does a core whose key
//! is of no use.

use std::convert::Infallible;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail};
use iris_link_tls::{Identity, JoinConnection, NodeRole};
use iris_server_files::{date, new_certificate_key, wall};
use iris_server_limits::{CERTIFICATES_READ_MS, FIRST_NODE_CERTIFICATE_MS_MAX, RENEWAL_PAUSE_MS_MAX};
use rcgen::PublicKeyData as _;
use x509_parser::pem::Pem;
use zeroize::Zeroizing;

use super::client;
use super::messages::{Answer, Request};
use super::service::edge_secret;
use crate::config::{Cluster, Config};
use crate::monitoring::health::Health;
use crate::tls::cluster_authority::signer::{Signer, sha256};
use crate::tls::node_certificate::{check_renewed, read_certificates, read_identity, store_renewed};

/// Shortest pause between two attempts, in milliseconds.
const PAUSE_MS: u64 = CERTIFICATES_READ_MS;
/// Number of pauses between attempts that fit into the lifetime of a certificate, unless that makes them longer than an hour.
const PAUSES_PER_LIFETIME: u64 = 30;

/// A node that needs a certificate.
struct Applicant<'a> {
    cluster: &'a Cluster,
    roles: &'a [NodeRole],
    /// The certificate in use. `None` if the node has no valid one.
    identity: Option<&'a Identity>,
    cores: Vec<String>,
}

/// Gets a certificate for a node that starts without a valid one, if it can: a core with the authority's key, or an edge
/// with the secret of the edges.
pub(crate) fn ensure_certificate(config: &Config) -> Result<()> {
    let roles = config.role.in_certificate();
    let Some(cluster) = &config.cluster else { return Ok(()) }; // A single server needs none.
    let means =
        if config.role.has_core() { cluster.authority_key_file() } else { cluster.edge_secret_file() };
    if !means.exists() || read_identity(cluster, roles).is_ok() {
        return Ok(());
    }
    let applicant = Applicant { cluster, roles, identity: None, cores: cluster.cores.clone() };
    let deadline = wall().plus_millis(FIRST_NODE_CERTIFICATE_MS_MAX);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let pem = loop {
        match runtime.block_on(applicant.apply()) {
            // The cores may start at the same time as this edge.
            Err(error) if !config.role.has_core() && !error.is::<client::Refused>() && wall() < deadline => {
                std::thread::park_timeout(Duration::from_millis(PAUSE_MS));
            }
            result => break result.context("this node gets no certificate")?,
        }
    };
    store_renewed(
        cluster,
        &pem.context("this node gets no certificate, because no core has the authority's key")?,
    )
}

/// Renews the certificate for as long as the node runs.
pub(crate) async fn run(health: Health) -> Infallible {
    let credentials = &health.credentials;
    let mut failure: Option<String> = None;
    loop {
        let Some(validity) = credentials.node_validity() else {
            std::future::pending::<!>().await // This is no node of a cluster.
        };
        let now = wall();
        let mut pause_ms = validity.renewal_at().millis_since(now);
        // Other nodes refuse a certificate that this core has signed while its clock was ahead.
        if pause_ms == 0 || now < validity.begins_at || failure.is_some() {
            let failed = renew(&health).await.err().map(|error| format!("{error:#}"));
            if let Some(text) = failed.as_ref().filter(|_| failed != failure) {
                tracing::error!("the node certificate is not renewed: {text}");
            }
            failure = failed;
            credentials.set_node_failure(failure.clone());
            pause_ms = validity.ends_at.millis_since(validity.begins_at) / PAUSES_PER_LIFETIME;
        }
        tokio::time::sleep(Duration::from_millis(pause_ms.clamp(PAUSE_MS, RENEWAL_PAUSE_MS_MAX))).await;
    }
}

async fn renew(health: &Health) -> Result<()> {
    let cluster = health.config.cluster.as_ref().context("this is no node of a cluster")?;
    let identity = health.credentials.identity().context("this node has no certificate")?;
    let roles = identity.names().roles;
    let applicant =
        Applicant { cluster, roles: &roles, identity: Some(&identity), cores: client::cores(health) };
    let Some(pem) = applicant.apply().await? else { return Ok(()) }; // An operator renews it.
    let (renewed, validity) = check_renewed(cluster, &pem)?;
    // A certificate that cannot be stored still serves until a restart.
    let stored = store_renewed(cluster, &pem);
    health.credentials.present_to_nodes(&renewed, validity);
    let ends = validity.map(|validity| date(validity.ends_at)).unwrap_or_default();
    tracing::info!("this node has renewed its certificate, which now ends on {ends}");
    stored
}

impl Applicant<'_> {
    /// Returns a new certificate followed by its key, or `None` if the cores cannot sign.
    async fn apply(&self) -> Result<Option<Zeroizing<String>>> {
        let key = new_certificate_key()?;
        let certificate = match Signer::read(self.cluster) {
            Ok(Some(signer)) => Some(signer.sign(&self.cluster.node, self.roles, key.der_bytes())?),
            Ok(None) => self.ask_cores(key.der_bytes()).await?,
            // Other cores renew only a valid certificate.
            Err(unusable) if self.identity.is_none() => return Err(unusable),
            // The key may be that of a former authority.
            Err(unusable) => match self.ask_cores(key.der_bytes()).await {
                Ok(Some(certificate)) => {
                    tracing::warn!("another core has signed the node certificate: {unusable:#}");
                    Some(certificate)
                }
                Ok(None) => return Err(unusable),
                Err(error) => bail!("{unusable:#}\n  no other core has signed either: {error:#}"),
            },
        };
        Ok(certificate.map(|certificate| Zeroizing::new(certificate + &Zeroizing::new(key.serialize_pem()))))
    }

    async fn ask_cores(&self, public_key: &[u8]) -> Result<Option<String>> {
        // A core with its data in a directory may be the only one.
        if self.cores.is_empty() && self.roles.contains(&NodeRole::Core) {
            return Ok(None);
        }
        let mut outcome = Err(anyhow!("no core is known"));
        for address in &self.cores {
            match self.ask(address, public_key.to_vec()).await {
                Ok(Some(certificate)) => return Ok(Some(certificate)),
                // An answer says more than the silence of another core.
                Err(_) if outcome.is_ok() => {}
                other => outcome = other.with_context(|| format!("the core at {address}")),
            }
        }
        outcome
    }

    async fn ask(&self, address: &str, public_key: Vec<u8>) -> Result<Option<String>> {
        let has_secret = self.roles == [NodeRole::Edge] && self.cluster.edge_secret_file().exists();
        let (connection, request) = match self.identity.filter(|_| !has_secret) {
            Some(identity) => {
                (JoinConnection::as_node(address, identity).await?, Request::Renew { public_key })
            }
            None => {
                let secret = edge_secret(self.cluster)?.as_bytes().to_vec();
                let request = Request::Edge { secret, node: self.cluster.node.clone(), public_key };
                (client::connect(address, fingerprints(self.cluster)?).await?, request)
            }
        };
        match client::ask(connection, &request).await? {
            Answer::Certificate(certificate) => Ok(Some(certificate)),
            Answer::CannotSign => Ok(None),
            _ => bail!("its answer is no certificate"),
        }
    }
}

/// Returns the fingerprints of the authorities that this node trusts.
pub(crate) fn fingerprints(cluster: &Cluster) -> Result<Vec<[u8; 32]>> {
    let text = read_certificates(&cluster.ca_file)?;
    Ok(Pem::iter_from_buffer(text.as_bytes()).flatten().map(|pem| sha256(&pem.contents)).collect())
}
