//! The side of a core: decides who gets what.

use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use anyhow::{Context, Result, ensure};
use iris_link_tls::{Identity, JoinHandler, NodeNames, NodeRole};
use iris_server_files::{read_private, wall};
use iris_types::pasted;
use zeroize::Zeroizing;

use super::messages::{Admission, Answer, DatabaseSecrets, Request};
use super::node_files::{self, NodeFiles};
use super::open_tokens::{Claim, Grant, OpenTokens};
use super::removed;
use crate::config::{Cluster, Config, NODE_NAME_RULE};
use crate::tls::cluster_authority::signer::{HOW_TO_DELEGATE, Signer, sha256};
use crate::tls::renewal::shared::SharedCertificate;

/// Minimum length of the secret that edges share.
const EDGE_SECRET_BYTES: usize = 32;
/// Number of cores that the configuration of a new edge names. It learns the others from them.
const CORES_OF_AN_EDGE: usize = 8;

/// A core as its cluster knows it.
pub(crate) struct KnownCore {
    pub(crate) name: String,
    pub(crate) address: String,
    pub(crate) is_running: bool,
}

/// The part of a core that admits new machines, and gives certificates to nodes.
pub(crate) struct JoinService {
    config: Config,
    cluster: Cluster,
    pub(crate) identity: Identity,
    /// Function that returns the cores of the cluster, this one first.
    cores: Box<dyn Fn() -> Vec<KnownCore> + Send + Sync>,
    /// Only `iris setup --cluster` has these.
    database: Option<DatabaseSecrets>,
    tokens: Mutex<OpenTokens>,
    /// The certificate for clients as last read. `None` before that, and if an operator renews it.
    for_clients: Mutex<Option<SharedCertificate>>,
}

impl JoinService {
    pub(crate) fn new(
        config: &Config,
        identity: Identity,
        cores: impl Fn() -> Vec<KnownCore> + Send + Sync + 'static,
        database: Option<DatabaseSecrets>,
    ) -> Result<Arc<Self>> {
        Ok(Arc::new(Self {
            config: config.clone(),
            cluster: config.cluster.clone().context("the configuration has no [cluster]")?,
            identity,
            cores: Box::new(cores),
            database,
            tokens: Mutex::default(),
            for_clients: Mutex::default(),
        }))
    }

    /// Returns the cores of the cluster, this one first.
    pub(crate) fn cores(&self) -> Vec<KnownCore> {
        (self.cores)()
    }

    /// Accepts the token whose secret has this hash. Returns the fingerprint of the authority, which belongs into it.
    pub(crate) fn add_token(&self, secret_hash: [u8; 32], grant: Grant) -> Result<[u8; 32]> {
        ensure!(
            NodeNames::is_valid(&grant.node),
            "`{}` is not the name of a node: {NODE_NAME_RULE}",
            grant.node
        );
        removed::check(&self.identity, &grant.node)?;
        let fingerprint = self.signer()?.fingerprint;
        // The operator learns now, and not on the new machine, if this core cannot equip it.
        self.files_for(&grant, IpAddr::from([127, 0, 0, 1]))?;
        lock(&self.tokens).add(secret_hash, grant, wall())?;
        Ok(fingerprint)
    }

    /// Returns `true` if the token for this node was used.
    pub(crate) fn has_joined(&self, node: &str) -> bool {
        lock(&self.tokens).is_used(node)
    }

    pub(super) fn set_for_clients(&self, shared: SharedCertificate) {
        *lock(&self.for_clients) = Some(shared);
    }

    /// Returns the function that answers the requests on `iris-join/1`.
    pub(crate) fn handler(self: &Arc<Self>) -> JoinHandler {
        let service = Arc::clone(self);
        Arc::new(move |sender, request| {
            let request = serde_json::from_slice(request).ok().context("the core does not know this request");
            let answer = request.and_then(|request| service.answer(sender, request));
            let answer = answer.unwrap_or_else(|error| Answer::Refused(format!("{error:#}")));
            // Strings and numbers can always be encoded.
            serde_json::to_vec(&answer).unwrap_or_default()
        })
    }

    fn answer(&self, sender: Option<&NodeNames>, request: Request) -> Result<Answer> {
        let sender = sender.context("this request needs the certificate of a node");
        match request {
            Request::Hello => Ok(Answer::Hello),
            Request::Join { secret, attempt, machine, public_key, former, postgresql } => {
                // A repetition has to be for the same key, or one token would give certificates to many machines.
                let attempt = [sha256(&attempt), sha256(&public_key)].concat();
                let claim = Claim { secret: &secret, attempt: &attempt, machine };
                lock(&self.tokens).redeem(claim, wall(), |grant| {
                    ensure!(
                        former.is_none_or(|(node, role)| node == grant.node && role == grant.role),
                        "the token is for {}, but this machine is configured with another name or role\n  make a token with \
                         the node's name and role, or move its configuration away",
                        grant.node
                    );
                    if let Some(database) = self.database.as_ref().filter(|_| grant.machine.is_some()) {
                        postgresql.check(database.postgresql)?;
                    }
                    self.admit(grant, machine, &public_key)
                })
            }
            Request::Renew { public_key } => {
                let sender = sender?;
                self.certify(&sender.node, &sender.roles, &public_key)
            }
            Request::Edge { secret, node, public_key } => {
                // A stranger does not learn why the file is of no use.
                let is_right =
                    edge_secret(&self.cluster).is_ok_and(|own| sha256(own.as_bytes()) == sha256(&secret));
                ensure!(is_right, "the core has another secret for edges, or no usable one");
                ensure!(self.cores().iter().all(|core| core.name != node), "a core has this name");
                self.certify(&node, &[NodeRole::Edge], &public_key)
            }
            Request::ForClients { name } => {
                ensure!(
                    sender?.roles.contains(&NodeRole::Edge),
                    "only an edge needs the certificate for clients"
                );
                ensure!(self.config.name == Some(name), "the core has another `name`");
                let shared = lock(&self.for_clients).clone();
                Ok(Answer::ForClients(
                    shared.context("the core has neither [acme] nor [own_authority]")?.into(),
                ))
            }
        }
    }

    fn admit(&self, grant: &Grant, machine: IpAddr, public_key: &[u8]) -> Result<Answer> {
        removed::check(&self.identity, &grant.node)?;
        let certificate = self.signer()?.sign(&grant.node, grant.role.in_certificate(), public_key)?;
        let NodeFiles { configuration, files } = self.files_for(grant, machine)?;
        let database = self.database.clone().filter(|_| grant.machine.is_some());
        // `iris setup --cluster` reports its own joins.
        if grant.machine.is_none() {
            tracing::info!("{} has used its join token, and has got its certificate and secrets", grant.node);
        }
        Ok(Answer::Joined(Box::new(Admission { certificate, configuration, files, database })))
    }

    fn certify(&self, node: &str, roles: &[NodeRole], public_key: &[u8]) -> Result<Answer> {
        removed::check(&self.identity, node)?;
        let Some(signer) = Signer::read(&self.cluster)? else { return Ok(Answer::CannotSign) };
        let certificate = signer.sign(node, roles, public_key)?;
        tracing::info!("{node} has got a new node certificate");
        Ok(Answer::Certificate(certificate))
    }

    fn signer(&self) -> Result<Signer> {
        Signer::read(&self.cluster)?
            .with_context(|| format!("this core cannot sign the certificates of nodes\n  {HOW_TO_DELEGATE}"))
    }

    fn files_for(&self, grant: &Grant, machine: IpAddr) -> Result<NodeFiles> {
        let file = self.config.file.as_ref().context("this core has no configuration file to pass on")?;
        let running = self.cores().into_iter().filter(|core| core.is_running);
        let cores: Vec<String> = running.map(|core| core.address).take(CORES_OF_AN_EDGE).collect();
        node_files::for_node(file, grant, machine, &cores)
    }
}

/// Reads the secret with which edges get their certificates.
pub(super) fn edge_secret(cluster: &Cluster) -> Result<Zeroizing<String>> {
    const HOW: &str = "make it with `openssl rand -hex 32`, and give cores and edges the same file";
    let file = cluster.edge_secret_file();
    let secret = pasted::word(&read_private(&file, "secret of the edges", HOW)?)?;
    ensure!(
        secret.len() >= EDGE_SECRET_BYTES,
        "{} has fewer than {EDGE_SECRET_BYTES} bytes\n  {HOW}",
        file.display()
    );
    Ok(secret)
}

/// Locks a mutex and ignores poisoning, because each change under it is a single step.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests;
