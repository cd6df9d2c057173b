//! The joins of the first machines of a cluster. `iris setup --cluster` answers them itself, because no core can start before
//! the database has all its machines.

use std::convert::Infallible;
use std::net::{IpAddr, SocketAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use futures_util::StreamExt as _;
use futures_util::future::{AbortHandle, Abortable, abortable, join_all};
use futures_util::stream::FuturesUnordered;
use iris_link_tls::{Identity, NodeRole, answer_join, to_evict};
use iris_server_files::{new_certificate_key, wall};
use iris_server_limits::{
    ACCEPT_PAUSE_MS, CERTIFICATES_READ_MS, JOIN_TOKEN_MS, LINK_CONNECT_MS_MAX, LINK_HANDSHAKES_MAX,
    NEW_DATABASE_MS_MAX,
};
use rcgen::PublicKeyData as _;
use tokio::time::timeout;

use super::service::{SEE_DATABASE, SEE_LOG};
use crate::config::{Cluster, Config};
use crate::enrolment::client;
use crate::enrolment::messages::{DatabaseSecrets, Request};
use crate::enrolment::open_tokens::Grant;
use crate::enrolment::service::JoinService;
use crate::enrolment::token::{JoinSecret, JoinToken};
use crate::tls::cluster_authority::signer::{HOW_TO_DELEGATE, Signer};
use crate::tls::node_certificate::check_renewed;

/// The machines that the first one waits for.
pub struct FirstJoins {
    cluster: Cluster,
    listener: TcpListener,
    others: Vec<Grant>,
    has_database: bool,
    service: Arc<JoinService>,
}

/// Progress that the operator is told of.
pub enum Step<'a> {
    /// These machines can join with this token now.
    Waiting {
        token: &'a JoinToken,
        machines: &'a [IpAddr],
    },
    Joined {
        node: &'a str,
    },
    Prepared {
        node: &'a str,
    },
    Running {
        node: &'a str,
    },
}

/// The state in which a machine counts as done.
#[derive(Clone, Copy)]
pub enum Goal<'a> {
    Joined,
    /// Its core answers. Until then it can repeat its join.
    Running,
    /// The function accepts its name. No core can run before the data of a single server have come.
    Prepared(&'a dyn Fn(&str) -> bool),
}

impl FirstJoins {
    pub(super) fn new(
        config: &Config,
        listener: TcpListener,
        others: Vec<Grant>,
        database: Option<DatabaseSecrets>,
    ) -> Result<Self> {
        let cluster = config.cluster.clone().context("the configuration has no [cluster]")?;
        let has_database = database.is_some();
        let service = JoinService::new(config, new_identity(&cluster)?, Vec::new, database)?;
        Ok(Self { cluster, listener, others, has_database, service })
    }

    /// Answers joins until all other machines have reached `goal`, for at most the life of a token.
    pub fn answer(self, goal: Goal<'_>, report: impl Fn(Step<'_>)) -> Result<()> {
        let mut token = JoinToken {
            address: self.listener.local_addr()?.to_string(),
            authority: [0; 32],
            secret: JoinSecret::new()?,
            has_database: self.has_database,
            is_for_move: matches!(goal, Goal::Prepared(_)),
        };
        self.listener.set_nonblocking(true)?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        runtime.block_on(async {
            token.authority = Signer::read(&self.cluster)?.context(HOW_TO_DELEGATE)?.fingerprint;
            // A machine that has joined before this command was repeated needs no token.
            let missing = self.not_done(self.others.iter().collect(), goal, &token, &report).await;
            for grant in &missing {
                self.service.add_token(token.secret.hash(), (*grant).clone())?;
            }
            let machines: Vec<IpAddr> = missing.iter().filter_map(|grant| grant.machine).collect();
            if !machines.is_empty() {
                report(Step::Waiting { token: &token, machines: &machines });
            }
            let mut exchanges = FuturesUnordered::new();
            let listener = tokio::net::TcpListener::from_std(self.listener.try_clone()?)?;
            let exchange = |socket, address| self.exchange(socket, address);
            let waited = tokio::select! {
                waited = self.wait(missing, goal, &token, &report) => waited,
                never = self.accept(&listener, &mut exchanges, exchange) => match never {},
            };
            // The last answer may still be on its way.
            while exchanges.next().await.is_some() {}
            waited
        })
    }

    async fn wait(
        &self,
        mut missing: Vec<&Grant>,
        goal: Goal<'_>,
        token: &JoinToken,
        report: &impl Fn(Step<'_>),
    ) -> Result<()> {
        let mut deadline = wall().plus_millis(JOIN_TOKEN_MS);
        let mut unjoined = missing.clone();
        while !missing.is_empty() {
            if wall() >= deadline {
                let names: Vec<&str> = missing.iter().map(|grant| grant.node.as_str()).collect();
                let advice = match (unjoined.is_empty(), self.has_database) {
                    (false, _) => "the token has expired: repeat this command",
                    (true, _) if token.is_for_move => {
                        "give them this version of Iris; repeat `iris setup --join` there, and this command here"
                    }
                    (true, true) => SEE_DATABASE,
                    (true, false) => SEE_LOG,
                };
                bail!("these cores do not answer: {}\n  {advice}", names.join(", "));
            }
            tokio::time::sleep(Duration::from_millis(CERTIFICATES_READ_MS / 4)).await;
            for grant in unjoined.extract_if(.., |grant| self.service.has_joined(&grant.node)) {
                report(Step::Joined { node: &grant.node });
            }
            if unjoined.is_empty() {
                deadline = deadline.min(wall().plus_millis(NEW_DATABASE_MS_MAX));
            }
            missing.retain(|grant| !matches!(goal, Goal::Joined) || unjoined.contains(grant));
            missing = self.not_done(missing, goal, token, report).await;
        }
        Ok(())
    }

    /// Returns those of `machines` whose core does not answer, or that are not prepared for a move. Reports the others.
    async fn not_done<'a>(
        &self,
        mut machines: Vec<&'a Grant>,
        goal: Goal<'_>,
        token: &JoinToken,
        report: &impl Fn(Step<'_>),
    ) -> Vec<&'a Grant> {
        if let Goal::Prepared(is_prepared) = goal {
            for grant in machines.extract_if(.., |grant| is_prepared(&grant.node)) {
                report(Step::Prepared { node: &grant.node });
            }
            return machines;
        }
        let port = self.cluster.listen.map_or(0, |listen| listen.port());
        let greet = async |grant: &Grant| {
            let address = SocketAddr::new(grant.machine?, port).to_string();
            let connect = client::connect(&address, vec![token.authority]);
            let connection = timeout(Duration::from_millis(LINK_CONNECT_MS_MAX), connect).await.ok()?.ok()?;
            client::ask(connection, &Request::Hello).await.ok()?;
            report(Step::Running { node: &grant.node });
            Some(())
        };
        let answers = join_all(machines.iter().map(|grant| greet(grant))).await;
        machines
            .into_iter()
            .zip(answers)
            .filter(|(_, answer)| answer.is_none())
            .map(|(grant, _)| grant)
            .collect()
    }

    /// Adds an exchange for each new connection, and drives them all. Makes room as a running core does, so that idle
    /// connections cannot lock a machine out.
    async fn accept<F: Future<Output = SocketAddr>>(
        &self,
        listener: &tokio::net::TcpListener,
        exchanges: &mut FuturesUnordered<Abortable<F>>,
        exchange: impl Fn(tokio::net::TcpStream, SocketAddr) -> F,
    ) -> Infallible {
        let mut open: Vec<(SocketAddr, AbortHandle)> = Vec::new();
        let mut signed_at_ms: u64 = 0;
        loop {
            let accepted = tokio::select! {
                // An aborted exchange closes its connection only when it is polled.
                biased;
                Some(ended) = exchanges.next() => {
                    open.retain(|(from, _)| ended != Ok(*from));
                    continue;
                }
                accepted = listener.accept() => accepted,
            };
            let Ok((socket, address)) = accepted else {
                // The process has no descriptor left at the moment, or the other end has given up.
                tokio::time::sleep(Duration::from_millis(ACCEPT_PAUSE_MS)).await;
                continue;
            };
            if open.len() >= LINK_HANDSHAKES_MAX
                && let Some(position) = to_evict(open.iter().map(|(from, _)| from.ip()))
            {
                open.remove(position).1.abort();
            }
            // The wait may outlast a short certificate, but strangers must not cause a new key with each connection.
            if wall().0.abs_diff(signed_at_ms) >= CERTIFICATES_READ_MS {
                signed_at_ms = wall().0;
                self.renew_identity();
            }
            let (started, handle) = abortable(exchange(socket, address));
            exchanges.push(started);
            open.push((address, handle));
        }
    }

    /// Replaces the certificate that this command shows. After a failure the former one stays in use.
    fn renew_identity(&self) {
        match new_identity(&self.cluster) {
            Ok(identity) => {
                self.service.identity.replace(&identity);
            }
            Err(error) => tracing::warn!("the certificate for the joins is not renewed: {error:#}"),
        }
    }

    /// Answers the connection from `address`, and returns that address.
    async fn exchange(&self, socket: tokio::net::TcpStream, address: SocketAddr) -> SocketAddr {
        // The other machine tells its operator why it has got no answer.
        let _ = Box::pin(answer_join(&self.service.identity, socket, self.service.handler())).await;
        address
    }
}

/// Returns a new certificate of this core, which is never stored.
fn new_identity(cluster: &Cluster) -> Result<Identity> {
    let signer = Signer::read(cluster)?.context(HOW_TO_DELEGATE)?;
    let key = new_certificate_key()?;
    let certificate = signer.sign(&cluster.node, &[NodeRole::Core], key.der_bytes())?;
    Ok(check_renewed(cluster, &(certificate + &key.serialize_pem()))?.0)
}
