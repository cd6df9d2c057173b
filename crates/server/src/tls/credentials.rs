//! The server's certificates, their private keys and the token secret. They are read from files when the server starts,
//! and again when it receives SIGHUP. A certificate that the server renews by itself comes from `renewal.rs` instead.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, PoisonError, RwLock};

use anyhow::{Context, Result, anyhow, bail};
use iris_admin::problem::{Problem, Subject};
use iris_edge::{TlsConfig, TlsMaterialError, TokenError, TokenSecret};
use iris_http_api::TokenSecrets;
use iris_link_tls::Identity;
use iris_server_files::{date, read_pem, read_private_pem, wall};
use iris_server_limits::CERTIFICATE_NOTICE_MS;
use iris_types::Timestamp;
use tokio::sync::Notify;

use super::certificate::{Chain, GivenCertificate, RENEW, Validity, expected_name};
use super::node_certificate::read_identity;
use super::token_secrets::Secrets;
use crate::config::{Cluster, Config, Role, Tls, Tokens};

/// The credentials that the server uses at present. A reload changes this value, which all parts of the server share.
pub(crate) struct Credentials {
    /// TLS certificate that the server presents to clients. `None` if the process has no edge.
    clients: Option<InUse<Tls, TlsConfig>>,
    /// TLS certificate that this node presents to other nodes. `None` outside a cluster.
    nodes: Option<InUse<Cluster, Identity>>,
    /// Reason for which the last renewal of that certificate has failed, if it has.
    node_failure: RwLock<Option<String>>,
    /// `None` if an operator renews the certificate for clients.
    renewal: Option<RenewalState>,
    /// The certificate for clients, if an operator renews it.
    given: Option<RwLock<GivenCertificate>>,
    /// Problems about the files that the last reload has refused.
    refused: RwLock<Vec<Problem>>,
    role: Role,
    tokens: Tokens,
    secrets: RwLock<Secrets>,
}

/// State of the automatic renewal of the certificate for clients.
#[derive(Default)]
pub(crate) struct RenewalState {
    /// First line of the error of the last attempt. `None` if nothing has failed.
    failure: RwLock<Option<String>>,
    /// Ends the pause after a failed attempt.
    pub(crate) try_now: Notify,
    has_own_authority: bool,
    /// `true` if the cluster of this node is known to wait for its first certificate.
    cluster_has_none: AtomicBool,
}

/// Line with which `/readyz` reports that the first certificate has not come.
pub(crate) const NO_CERTIFICATE_YET: &str = "there is no certificate yet";
/// Beginning of the line with which `/readyz` and the log report a failed renewal.
pub(crate) const NO_NEW_CERTIFICATE: &str = "the server gets no new certificate";

impl RenewalState {
    pub(crate) fn failure(&self) -> Option<String> {
        self.failure.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(crate) fn set_failure(&self, failure: Option<String>) {
        *self.failure.write().unwrap_or_else(PoisonError::into_inner) = failure;
    }

    pub(crate) fn set_cluster_has_none(&self, has_none: bool) {
        self.cluster_has_none.store(has_none, Ordering::Relaxed);
    }

    /// Returns a warning about the dates of the certificate in use, unless its next renewal will mend them.
    fn problem(&self, validity: Validity, now: Timestamp) -> Option<Problem> {
        const WHAT: &str = "the certificate in use";
        if self.has_own_authority {
            // Certificates get shorter as the end of their authority comes near.
            let text = format!("{WHAT} {}", validity.problem_within(CERTIFICATE_NOTICE_MS, now)?);
            let remedy = "if its authority ends, too, remove both files of that and run `iris setup` again";
            return Some(Problem::new(validity.severity(now), Subject::Certificate, &text, remedy));
        }
        // Some authorities issue certificates for only a few days.
        let is_in_doubt = self.failure().is_some() || now < validity.begins_at || validity.has_ended(now);
        let remedy =
            "nobody can connect without a valid certificate. See Certificate in the guide for operators";
        validity.as_problem(WHAT, remedy, now).filter(|_| is_in_doubt)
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

    /// Replaces the certificate in use by one that was read from its files after SIGHUP. `what` names it in the log.
    fn renew(
        &self,
        what: &str,
        new: &Settings,
        validity: Option<Validity>,
        replace: fn(&Settings, &Settings),
    ) {
        replace(&self.settings, new);
        *self.validity.write().unwrap_or_else(PoisonError::into_inner) = validity;
        let ends = validity.map(|validity| date(validity.ends_at)).unwrap_or_default();
        tracing::info!("SIGHUP: new connections get the {what} that ends on {ends}");
    }

    fn validity(&self) -> Option<Validity> {
        *self.validity.read().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Credentials {
    /// Reads the certificates that the role of the process needs, their private keys and the token secret. A certificate
    /// that clients may refuse is taken, because there is no other, and is reported as a problem.
    pub(crate) fn read(config: &Config) -> Result<Self> {
        let role = config.role;
        let secrets = Secrets::read(&config.tokens)?;
        let (clients, given) = match config.tls.as_ref().filter(|_| role.has_edge()) {
            Some(files) if config.renews_certificate() => {
                (Some(InUse::new(files, read_renewed_certificate(files)?)), None)
            }
            Some(files) => {
                let (settings, chain) = read_chain(files)?;
                let clients = InUse::new(files, (settings, chain.validity()));
                (Some(clients), Some(RwLock::new(GivenCertificate::new(chain, expected_name(config)))))
            }
            None => (None, None),
        };
        let nodes = |files| read_identity(files, role.in_certificate()).map(|read| InUse::new(files, read));
        Ok(Self {
            clients,
            nodes: config.cluster.as_ref().map(nodes).transpose()?,
            node_failure: RwLock::default(),
            renewal: config.renews_certificate().then(|| RenewalState {
                has_own_authority: config.own_authority.is_some(),
                ..RenewalState::default()
            }),
            given,
            refused: RwLock::default(),
            role,
            tokens: config.tokens.clone(),
            secrets: RwLock::new(secrets),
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

    /// Presents a renewed certificate to new connections of clients.
    pub(crate) fn present(&self, renewed: &TlsConfig, validity: Validity) {
        if let Some(clients) = &self.clients {
            clients.settings.replace(renewed);
            *clients.validity.write().unwrap_or_else(PoisonError::into_inner) = Some(validity);
        }
    }

    /// Returns the validity period of the certificate for other nodes, `None` outside a cluster.
    pub(crate) fn node_validity(&self) -> Option<Validity> {
        self.nodes.as_ref()?.validity()
    }

    /// Presents a renewed certificate to new connections of other nodes.
    pub(crate) fn present_to_nodes(&self, renewed: &Identity, validity: Option<Validity>) {
        if let Some(nodes) = &self.nodes {
            nodes.settings.replace(renewed);
            *nodes.validity.write().unwrap_or_else(PoisonError::into_inner) = validity;
        }
    }

    pub(crate) fn set_node_failure(&self, failure: Option<String>) {
        *self.node_failure.write().unwrap_or_else(PoisonError::into_inner) = failure;
    }

    /// Returns the result of `check` for the secret with which a token is signed.
    pub(crate) fn check_token<T>(
        &self,
        check: impl Fn(&TokenSecret) -> Result<T, TokenError>,
    ) -> Result<T, TokenError> {
        let secrets = self.secrets.read().unwrap_or_else(PoisonError::into_inner).clone();
        secrets.check(check)
    }

    /// Reads certificates, private keys and token secret again. If a file cannot be used, reports the reason and keeps the
    /// former contents. Only the connections with tokens of a removed secret end.
    pub(crate) fn reload(&self) {
        if let Some(renewal) = &self.renewal {
            renewal.try_now.notify_one();
        }
        // Held throughout, so that nobody who has read the log sees the problems of before.
        let mut refused = self.refused.write().unwrap_or_else(PoisonError::into_inner);
        refused.clear();
        let results = [
            ("certificate", self.reload_given()),
            ("node certificate", self.reload_identity()),
            ("token secret", self.reload_secrets()),
        ];
        for (what, result) in results {
            if let Err(error) = result {
                tracing::error!("SIGHUP: the {what} of before stays in use: {error:#}\n  {AGAIN}");
                let text = format!("the new {what} is not used: {error:#}");
                refused.push(Problem::warning(Subject::Reload, &text, AGAIN));
            }
        }
    }

    fn reload_given(&self) -> Result<()> {
        // The process has no edge, or gets its certificate by itself.
        let (Some(clients), Some(given)) = (&self.clients, &self.given) else { return Ok(()) };
        let (settings, chain) = read_chain(&clients.files)?;
        let validity = chain.validity();
        let mut given = given.write().unwrap_or_else(PoisonError::into_inner);
        *given = given
            .replaced_by(chain, wall())
            .map_err(|problem| anyhow!("{}\n  {}", problem.text, problem.remedy))?;
        clients.renew("certificate", &settings, validity, TlsConfig::replace);
        for problem in given.problems(wall()) {
            tracing::warn!("{}: {}", problem.text, problem.remedy);
        }
        Ok(())
    }

    fn reload_identity(&self) -> Result<()> {
        if let Some(nodes) = &self.nodes {
            let (identity, validity) = read_identity(&nodes.files, self.role.in_certificate())?;
            nodes.renew("node certificate", &identity, validity, Identity::replace);
        }
        Ok(())
    }

    fn reload_secrets(&self) -> Result<()> {
        let new = Secrets::read(&self.tokens)?;
        self.secrets.write().unwrap_or_else(PoisonError::into_inner).replace(&new);
        Ok(())
    }

    /// Returns the time at which each certificate in use ends, with the name `clients` or `nodes` for its purpose.
    pub(crate) fn certificate_ends(&self) -> impl Iterator<Item = (&'static str, Timestamp)> {
        let clients = self.clients.as_ref().and_then(InUse::validity);
        let nodes = self.nodes.as_ref().and_then(InUse::validity);
        [("clients", clients), ("nodes", nodes)]
            .into_iter()
            .filter_map(|(name, validity)| Some((name, validity?.ends_at)))
    }

    /// Returns the problems of the certificates in use.
    pub(crate) fn certificate_problems(&self, now: Timestamp) -> Vec<Problem> {
        let given = self
            .given
            .as_ref()
            .map(|given| given.read().unwrap_or_else(PoisonError::into_inner).problems(now));
        let mut problems = given.unwrap_or_default();
        problems.extend(self.renewal.as_ref().and_then(|renewal| renewal.problem(self.validity()?, now)));
        if let Some((nodes, validity)) = self.nodes.as_ref().zip(self.node_validity()) {
            // A certificate that is short on purpose always ends soon.
            let is_due = nodes.files.certificate_lifetime.is_none() || now >= validity.warning_at();
            problems.extend(validity.as_problem("the node certificate", RENEW, now).filter(|_| is_due));
        }
        if let Some(failure) = &*self.node_failure.read().unwrap_or_else(PoisonError::into_inner) {
            let text = format!("the node certificate is not renewed: {failure}");
            problems.push(Problem::warning(
                Subject::Certificate,
                &text,
                "remove the cause; the node keeps trying",
            ));
        }
        problems
    }

    /// Returns the problems of the certificates in use, of their renewal, and of the last reload.
    pub(crate) fn problems(&self, now: Timestamp) -> Vec<Problem> {
        let mut problems = self.refused.read().unwrap_or_else(PoisonError::into_inner).clone();
        problems.extend(self.certificate_problems(now));
        if let Some(renewal) = &self.renewal {
            let remedy = "the authority has to reach port 443 of the server. Once you have removed the cause, \
                          `systemctl reload iris` tries again at once";
            if self.clients.is_some() && self.validity().is_none() {
                // A load balancer has to let the authority through to the edges of a cluster that has none at all.
                let blocks_node = !renewal.cluster_has_none.load(Ordering::Relaxed);
                problems.push(Problem {
                    blocks_node,
                    ..Problem::critical(Subject::Certificate, NO_CERTIFICATE_YET, remedy)
                });
            }
            let failure = renewal.failure().map(|failure| format!("{NO_NEW_CERTIFICATE}: {failure}"));
            problems.extend(failure.map(|text| Problem::warning(Subject::Certificate, &text, remedy)));
        }
        problems
    }
}

impl TokenSecrets for Credentials {
    fn secret(&self) -> Arc<TokenSecret> {
        Arc::clone(&self.secrets.read().unwrap_or_else(PoisonError::into_inner).signing)
    }
}

/// Reads a certificate and its private key, and checks that they belong together.
pub fn read_certificate(tls: &Tls) -> Result<(TlsConfig, Option<Validity>)> {
    read_chain(tls).map(|(settings, chain)| (settings, chain.validity()))
}

/// Does the same as [`read_certificate`], and returns the whole chain.
pub(crate) fn read_chain(tls: &Tls) -> Result<(TlsConfig, Chain)> {
    const HOW: &str = "get a certificate for the server's name, or try `iris dev`, which makes its own";
    const CONVERT: &str =
        "mend the file; `openssl x509`, `openssl pkey` and `openssl pkcs12 -nodes` convert other forms";
    let certificate = tls.certificate_file.display();
    let key = tls.key_file.display();
    let text = read_pem(&tls.certificate_file)
        .with_context(|| format!("cannot read the certificate {certificate}\n  {HOW}"))?;
    let private = read_private_pem(&tls.key_file, "private key", HOW)?;
    let chain =
        Chain::of_pem(text.as_bytes()).map_err(|error| anyhow!("{certificate} {error}\n  {CONVERT}"))?;
    match TlsConfig::from_pem(chain.to_pem().as_bytes(), private.as_bytes()) {
        Ok(settings) => Ok((settings, chain)),
        Err(TlsMaterialError::NoKey) => bail!("{key} holds no private key in PEM form\n  {CONVERT}"),
        Err(TlsMaterialError::Unusable(rustls::Error::InconsistentKeys(_))) => {
            bail!(
                "{key} is not the key of the certificate in {certificate}\n  mend the files: take both from the same renewal"
            )
        }
        Err(error) => bail!("cannot use {certificate} and {key}: {error}"),
    }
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
