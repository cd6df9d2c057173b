//! The server's certificates, their private keys and the token secret. They are read from files when the server starts,
//! and again when it receives SIGHUP. A certificate that the server renews by itself comes from `renewal.rs` instead.

use std::fs;
use std::path::Path;
use std::sync::{Arc, PoisonError, RwLock};

use anyhow::{Context, Result, bail};
use iris_edge::{TlsConfig, TokenSecret};
use iris_peer::{Identity, NodeRole};
use iris_server_files::{read_private, read_token_secret};
use iris_types::Timestamp;
use tokio::sync::Notify;

use crate::certificate::Validity;
use crate::clock::date;
use crate::config::{Cluster, Config, Role, Tls, Tokens};

/// The credentials that the server uses at present. A reload changes this value, which all parts of the server share.
pub(crate) struct Credentials {
    /// TLS certificate that the server presents to clients. `None` if the process has no edge.
    clients: Option<InUse<Tls, TlsConfig>>,
    /// TLS certificate that this node presents to other nodes. `None` outside a cluster.
    nodes: Option<InUse<Cluster, Identity>>,
    /// `None` if an operator renews the certificate for clients.
    renewal: Option<RenewalState>,
    role: Role,
    tokens: Tokens,
    secret: RwLock<Arc<TokenSecret>>,
}

/// State of the automatic renewal of the certificate for clients.
#[derive(Default)]
pub(crate) struct RenewalState {
    /// First line of the error of the last attempt. `None` if nothing has failed.
    failure: RwLock<Option<String>>,
    /// Ends the pause after a failed attempt.
    pub(crate) try_now: Notify,
    has_own_authority: bool,
}

/// Beginning of the line with which `/readyz` and the log report a failed renewal.
pub(crate) const NO_NEW_CERTIFICATE: &str = "the server gets no new certificate";

impl RenewalState {
    pub(crate) fn failure(&self) -> Option<String> {
        self.failure.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(crate) fn set_failure(&self, failure: Option<String>) {
        *self.failure.write().unwrap_or_else(PoisonError::into_inner) = failure;
    }

    /// Returns a warning about the dates of the certificate in use, unless its next renewal will mend them.
    fn problem(&self, validity: Validity, now: Timestamp) -> Option<String> {
        let problem = format!("the certificate in use {}", validity.problem(now)?);
        if self.has_own_authority {
            Some(format!(
                "{problem}: if its authority ends, too, remove both files of that and run `iris setup` again"
            ))
        } else {
            // Some authorities issue certificates for only a few days.
            self.failure().map(|_| problem)
        }
    }
}

/// A certificate in use, with the section of the configuration that names its files.
struct InUse<Files, Settings> {
    files: Files,
    settings: Settings,
    /// Validity period of the certificate, for warnings before it expires. `None` if it could not be parsed.
    validity: RwLock<Option<Validity>>,
}

const AGAIN: &str = "mend the file and send SIGHUP again";

impl<Files: Clone, Settings> InUse<Files, Settings> {
    fn new(files: &Files, (settings, validity): (Settings, Option<Validity>)) -> Self {
        Self { files: files.clone(), settings, validity: RwLock::new(validity) }
    }

    /// Replaces the certificate in use by the one in `read`, which was read from its files after SIGHUP. If `read` is
    /// an error, logs it and keeps the former certificate. `what` names the certificate in the log.
    fn renew(
        &self,
        what: &str,
        read: Result<(Settings, Option<Validity>)>,
        replace: fn(&Settings, &Settings),
    ) {
        match read {
            Ok((new, validity)) => {
                replace(&self.settings, &new);
                *self.validity.write().unwrap_or_else(PoisonError::into_inner) = validity;
                let ends = validity.map(|validity| date(validity.ends_at)).unwrap_or_default();
                tracing::info!("SIGHUP: new connections get the {what} that ends on {ends}");
            }
            Err(error) => tracing::error!("SIGHUP: the {what} of before stays in use: {error:#}\n  {AGAIN}"),
        }
    }

    fn validity(&self) -> Option<Validity> {
        *self.validity.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn problem(&self, what: &str, now: Timestamp) -> Option<String> {
        let problem = self.validity()?.problem(now)?;
        Some(format!("the {what} {problem}: renew it, then send the server SIGHUP"))
    }
}

impl Credentials {
    /// Reads the certificates that the role of the process needs, their private keys and the token secret.
    pub(crate) fn read(config: &Config) -> Result<Self> {
        let (role, secret) = (config.role, Arc::new(read_token_secret(&config.tokens.secret_file)?));
        let read = if config.renews_certificate() { read_renewed_certificate } else { read_certificate };
        let clients = |files| read(files).map(|read| InUse::new(files, read));
        let nodes = |files| read_identity(files, role.in_certificate()).map(|read| InUse::new(files, read));
        Ok(Self {
            clients: config.tls.as_ref().filter(|_| role.has_edge()).map(clients).transpose()?,
            nodes: config.cluster.as_ref().map(nodes).transpose()?,
            renewal: config.renews_certificate().then(|| RenewalState {
                has_own_authority: config.own_authority.is_some(),
                ..RenewalState::default()
            }),
            role,
            tokens: config.tokens.clone(),
            secret: RwLock::new(secret),
        })
    }

    /// Returns the TLS configuration for new connections of clients, `None` if the process has no edge. The caller can keep
    /// it: after a reload it contains the new certificate.
    pub(crate) fn tls(&self) -> Option<TlsConfig> {
        self.clients.as_ref().map(|clients| clients.settings.clone())
    }

    /// Returns the certificate and key for connections to other nodes, `None` outside a cluster. The caller can keep
    /// the value: after a reload it contains the new certificate.
    pub(crate) fn identity(&self) -> Option<Identity> {
        self.nodes.as_ref().map(|nodes| nodes.settings.clone())
    }

    /// Returns the state of the automatic renewal, `None` if an operator renews the certificate.
    pub(crate) const fn renewal(&self) -> Option<&RenewalState> {
        self.renewal.as_ref()
    }

    /// Returns the validity period of the certificate for clients, `None` if there is none.
    pub(crate) fn validity(&self) -> Option<Validity> {
        self.clients.as_ref()?.validity()
    }

    /// Returns `true` if the server has to get its first certificate before it can serve clients.
    pub(crate) fn awaits_certificate(&self) -> bool {
        self.renewal.is_some() && self.validity().is_none()
    }

    /// Presents a renewed certificate to new connections of clients.
    pub(crate) fn present(&self, renewed: &TlsConfig, validity: Validity) {
        if let Some(clients) = &self.clients {
            clients.settings.replace(renewed);
            *clients.validity.write().unwrap_or_else(PoisonError::into_inner) = Some(validity);
        }
    }

    /// Returns the secret with which tokens are verified.
    pub(crate) fn secret(&self) -> Arc<TokenSecret> {
        Arc::clone(&self.secret.read().unwrap_or_else(PoisonError::into_inner))
    }

    /// Reads certificates, private keys and token secret again. If a file cannot be used, logs the reason and keeps the
    /// former contents. Open connections are not affected.
    pub(crate) fn reload(&self) {
        if let Some(renewal) = &self.renewal {
            renewal.try_now.notify_one();
        } else if let Some(clients) = &self.clients {
            clients.renew("certificate", read_certificate(&clients.files), TlsConfig::replace);
        }
        if let Some(nodes) = &self.nodes {
            nodes.renew(
                "node certificate",
                read_identity(&nodes.files, self.role.in_certificate()),
                Identity::replace,
            );
        }
        match read_token_secret(&self.tokens.secret_file) {
            Ok(new) => *self.secret.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(new),
            Err(error) => {
                tracing::error!("SIGHUP: the token secret of before stays in use: {error:#}\n  {AGAIN}");
            }
        }
    }

    /// Returns the time at which each certificate in use ends, with the name `clients` or `nodes` for its purpose.
    pub(crate) fn certificate_ends(&self) -> impl Iterator<Item = (&'static str, Timestamp)> {
        let clients = self.clients.as_ref().and_then(InUse::validity);
        let nodes = self.nodes.as_ref().and_then(InUse::validity);
        [("clients", clients), ("nodes", nodes)]
            .into_iter()
            .filter_map(|(name, validity)| Some((name, validity?.ends_at)))
    }

    /// Returns a warning for each certificate in use that has expired, expires soon, or is not valid yet. See
    /// [`Validity::problem`].
    pub(crate) fn certificate_problems(&self, now: Timestamp) -> impl Iterator<Item = String> {
        let clients = match &self.renewal {
            Some(renewal) => self.validity().and_then(|validity| renewal.problem(validity, now)),
            None => self.clients.as_ref().and_then(|clients| clients.problem("certificate", now)),
        };
        clients
            .into_iter()
            .chain(self.nodes.as_ref().and_then(|nodes| nodes.problem("node certificate", now)))
    }
}

/// Reads a certificate and its private key, and checks that they belong together.
pub(crate) fn read_certificate(tls: &Tls) -> Result<(TlsConfig, Option<Validity>)> {
    const HOW: &str = "get a certificate for the server's name, or try `iris dev`, which makes its own";
    let (certificate, key) = (&tls.certificate_file, &tls.key_file);
    let chain = fs::read(certificate)
        .with_context(|| format!("cannot read the certificate {}\n  {HOW}", certificate.display()))?;
    let private = read_private(key, "private key", HOW)?;
    let config = TlsConfig::from_pem(&chain, &private)
        .with_context(|| format!("cannot use {} and {}", certificate.display(), key.display()))?;
    Ok((config, Validity::of_pem(&chain)))
}

/// Reads the certificate that the server has got by itself. If that fails, the server starts without one and gets another.
fn read_renewed_certificate(tls: &Tls) -> Result<(TlsConfig, Option<Validity>)> {
    read_certificate(tls).or_else(|error| {
        if tls.certificate_file.exists() {
            tracing::warn!("the stored certificate is replaced: {error:#}");
        }
        Ok((TlsConfig::without_certificate()?, None))
    })
}

/// Reads the certificate of a node, its private key and the cluster's authority. Checks that they belong together, and that
/// the certificate has the node's name and allows these roles.
pub(crate) fn read_identity(cluster: &Cluster, roles: &[NodeRole]) -> Result<(Identity, Option<Validity>)> {
    const HOW: &str = "copy the files that `iris admin certs` has made for this node";
    let read = |file| {
        fs::read(file)
            .with_context(|| format!("cannot read the certificate {}\n  {HOW}", Path::display(file)))
    };
    let (authorities, chain) = (read(&cluster.ca_file)?, read(&cluster.certificate_file)?);
    let key = read_private(&cluster.key_file, "private key", HOW)?;
    let file = cluster.certificate_file.display();
    let identity = match Identity::from_pem(&authorities, &chain, &key) {
        Ok(identity) => identity,
        Err(error) => bail!(
            "cannot use {file} with {} and {}: {error}\n  {HOW}",
            cluster.key_file.display(),
            cluster.ca_file.display()
        ),
    };
    let names = identity.names();
    if names.node != cluster.node {
        bail!("{file} is the certificate of {}, but cluster.node is {}\n  {HOW}", names.node, cluster.node);
    }
    if let Some(role) = roles.iter().find(|role| !names.roles.contains(role)) {
        bail!(
            "{file} does not allow the role {role}\n  give another --role, or issue a certificate for this one"
        );
    }
    Ok((identity, Validity::of_pem(&chain)))
}
