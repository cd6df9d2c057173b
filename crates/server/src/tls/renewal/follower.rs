//! Makes a node of a cluster show the shared certificate for clients, its challenge, and the failure of its renewal.

use std::path::PathBuf;
use std::sync::Arc;

use anyhow::Result;
use iris_server_files::{date, wall, write_private};
use iris_types::Timestamp;

use super::shared::SharedCertificate;
use super::{directory_of, show_challenge, usable};
use crate::config::Config;
use crate::tls::credentials::Credentials;

/// The state of the shared certificate that this node has applied.
pub(crate) struct Follower {
    credentials: Arc<Credentials>,
    /// File in which the certificate outlasts a restart. `None` if this node serves no clients.
    file: Option<PathBuf>,
    /// Failures of earlier attempts are not shown, because this core makes another attempt at its start.
    started_at: Timestamp,
    applied: Option<SharedCertificate>,
}

impl Follower {
    pub(crate) fn new(config: &Config, credentials: &Arc<Credentials>) -> Self {
        let tls = config.tls.as_ref().filter(|_| config.role.has_edge());
        Self {
            credentials: Arc::clone(credentials),
            file: tls.map(|tls| tls.certificate_file.clone()),
            started_at: if config.role.has_core() { wall() } else { Timestamp(0) },
            applied: None,
        }
    }

    /// Applies the state that a core has read, if it has changed.
    pub(crate) fn apply(&mut self, shared: SharedCertificate) {
        if self.applied.as_ref() == Some(&shared) {
            return; // Nothing has changed.
        }
        let former = self.applied.as_ref().and_then(|applied| applied.pem.as_ref());
        let new = shared.pem.as_ref().filter(|pem| Some(*pem) != former);
        if let Some(Err(error)) = new.map(|pem| self.present(pem)) {
            tracing::error!("the cluster's certificate for clients is not used: {error:#}");
        }
        if let Some(tls) = self.credentials.tls() {
            tls.end_challenge();
            if let Some(Err(error)) = shared.challenge.clone().map(|one| show_challenge(&tls, one)) {
                tracing::error!("the challenge of the authority cannot be answered: {error:#}");
            }
        }
        if let Some(state) = self.credentials.renewal() {
            let failure = shared.failure.as_ref().filter(|failure| failure.began_at >= self.started_at.0);
            state.set_failure(failure.map(|failure| failure.text.clone()));
            state.set_cluster_has_none(shared.pem.is_none());
        }
        self.applied = Some(shared);
    }

    fn present(&self, pem: &str) -> Result<()> {
        let Some(file) = &self.file else { return Ok(()) }; // This core serves no clients.
        let (tls, validity) = usable(pem)?;
        // A restore may bring back a certificate that has ended. A core replaces it at once.
        if validity.has_ended(wall()) {
            return Ok(());
        }
        // The file comes first, because `iris setup` reads it as soon as the certificate is in use.
        if let Err(error) = directory_of(file).and_then(|_| write_private(file, pem.as_bytes())) {
            tracing::warn!("{error:#}; after a restart this node has no certificate until a core answers");
        }
        self.credentials.present(&tls, validity);
        tracing::info!(
            "new connections get the cluster's certificate, which ends on {}",
            date(validity.ends_at)
        );
        Ok(())
    }
}
