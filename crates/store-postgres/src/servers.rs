//! Finds the primary among the configured PostgreSQL servers, and connects to it.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio_postgres::config::SslMode;
use tokio_postgres_rustls::MakeRustlsConnect;

use crate::check::{History, Problem, ServerState};
use crate::config::{Config, ServerAddress};
use crate::error::{Failure, OpenError};
use crate::patience::Patience;
use crate::pooler::{self, Tagged};
use crate::proof::Prover;
use crate::runtime::Runtime;
use crate::session::Session;

/// The PostgreSQL servers of the database. Finds the primary among them, and opens connections to it.
pub(crate) struct Servers {
    config: Config,
    tls: Option<MakeRustlsConnect>,
    runtime: Runtime,
    patience: Arc<Patience>,
    known: Mutex<Known>,
}

/// Results of earlier connections: which PostgreSQL servers have failed to answer, and the newest primary's timeline.
/// They decide which server is tried first, and which open connections may still be used.
struct Known {
    random: fastrand::Rng,
    /// Index in the configuration of the server that most recently failed to answer. It is tried after the others.
    /// `None` if none has failed yet.
    silent: Option<usize>,
    /// Index in the configuration of the server that took writes at the last connection. It is tried first, because a
    /// login to a standby costs as much as one to the primary. `None` if it has failed to answer since.
    primary: Option<usize>,
    /// For each server, the number of times that it failed to answer. Connections that were opened before its last
    /// failure are not used again.
    failures: Vec<u64>,
    /// Identity and timeline of the newest primary that was found. Servers with an older timeline are refused. `None`
    /// before the first connection.
    newest: Option<History>,
    /// Indexes of the servers that are known to give each connection a session of its own.
    unpooled: BTreeSet<usize>,
}

/// An open connection to a PostgreSQL server that was the primary when the connection was made.
pub(crate) struct Primary {
    connection: Tagged,
    prover: Prover,
    server: usize,
    /// Number of times that the server had failed to answer ([`Known::failures`]) when this connection was opened. Once
    /// that number grows, the connection is not used again.
    failures: u64,
    pub(crate) state: ServerState,
}

/// Reason for which a PostgreSQL server is not used: it is unreachable or not the current primary (`No`), or it is a
/// primary with settings that could lose data (`Unsafe`).
enum Unusable {
    No(String),
    Unsafe(Problem),
}

impl Primary {
    pub(crate) const fn session(&self) -> &Session {
        &self.connection.session
    }
}

impl Servers {
    pub(crate) fn new(config: Config) -> Result<Self, OpenError> {
        if let Some(remote) = config.servers.iter().find(|server| config.tls.is_none() && !server.is_local())
        {
            return Err(OpenError::NoTls(remote.to_string()));
        }
        let known = Known {
            random: fastrand::Rng::with_seed(config.seed),
            silent: None,
            primary: None,
            failures: vec![0; config.servers.len()],
            newest: None,
            unpooled: BTreeSet::new(),
        };
        Ok(Self {
            tls: config.tls.clone().map(MakeRustlsConnect::new),
            config,
            runtime: Runtime::start().map_err(|error| OpenError::NoThread(error.to_string()))?,
            patience: Arc::default(),
            known: Mutex::new(known),
        })
    }

    pub(crate) fn config(&self) -> &Config {
        &self.config
    }

    /// Returns the address of the PostgreSQL server to which `primary` is connected, as text for operators.
    pub(crate) fn name(&self, primary: &Primary) -> String {
        self.config.servers.get(primary.server).map(ToString::to_string).unwrap_or_default()
    }

    /// Tries the configured PostgreSQL servers one after the other, and returns a connection to the primary.
    ///
    /// # Errors
    /// [`OpenError::Unsafe`] if the primary has settings that could lose data, and [`OpenError::Unreachable`] if no
    /// primary is found.
    pub(crate) fn connect(&self) -> Result<Primary, OpenError> {
        let mut reasons = Vec::new();
        let mut found_unsafe = None;
        for (server, address) in self.in_order() {
            match self.connect_to(server, address) {
                Ok(primary) => return Ok(primary),
                Err(Unusable::No(reason)) => reasons.push(format!("{address}: {reason}")),
                Err(Unusable::Unsafe(problem)) => {
                    found_unsafe = Some(OpenError::Unsafe { server: address.to_string(), problem });
                }
            }
        }
        Err(found_unsafe.unwrap_or_else(|| OpenError::Unreachable(reasons.join("; "))))
    }

    /// Returns `true` if a connection may be used for the next statement: it is open, its server has not failed to
    /// answer since it was opened, and no newer primary was found.
    pub(crate) fn is_usable(&self, primary: &Primary) -> bool {
        let known = self.known();
        known.failures.get(primary.server) == Some(&primary.failures)
            && known.newest.as_ref() == Some(&primary.state.history)
            && !primary.session().is_closed()
    }

    /// Returns when the standbys are proven to have all that this connection has committed or read.
    pub(crate) fn prove(&self, primary: &mut Primary) -> Result<(), Failure> {
        primary.prover.prove(&primary.connection, self.config.is_single)
    }

    /// Records that a statement of this connection has failed. If its outcome is in doubt, the server's present
    /// connections are not used again, and new connections try the other servers first.
    pub(crate) fn note_failure(&self, primary: &Primary, failure: &Failure) {
        match failure {
            Failure::InDoubt(_) => self.note_silence(primary.server),
            Failure::Unsafe(Problem::Pooler) => {
                self.known().unpooled.remove(&primary.server);
                self.note_silence(primary.server);
            }
            _ => {}
        }
    }

    /// Returns the identity and timeline of the newest primary that was found. `None` before the first connection.
    pub(crate) fn newest(&self) -> Option<History> {
        self.known().newest.clone()
    }

    /// Returns the servers in the order in which to try them, each with its index in the configuration. The order is
    /// random, except that the last primary comes first until it fails to answer, and the server that most recently failed
    /// to answer comes last. With a fixed order, the engine could always choose a former primary that still claims to be one.
    fn in_order(&self) -> Vec<(usize, &ServerAddress)> {
        let mut servers: Vec<_> = self.config.servers.iter().enumerate().collect();
        let mut known = self.known();
        known.random.shuffle(&mut servers);
        servers.sort_by_key(|(server, _)| (known.primary != Some(*server), known.silent == Some(*server)));
        servers
    }

    fn connect_to(&self, server: usize, address: &ServerAddress) -> Result<Primary, Unusable> {
        let failures = self.known().failures.get(server).copied().unwrap_or_default();
        let unusable = |failure: Failure| {
            // A server that refuses a login, for example because it has too many clients, still serves the open connections.
            if !matches!(failure, Failure::Refused { .. }) {
                self.note_silence(server);
            }
            Unusable::No(failure.to_string())
        };
        let session = self.open(address).map_err(unusable)?;
        let state = ServerState::read(&session).map_err(unusable)?;
        if !state.takes_writes {
            return Err(Unusable::No("takes no writes".to_owned()));
        }
        let connection = Tagged::new(session).map_err(unusable)?;
        if self.is_pooled(server, address, &connection).map_err(unusable)? {
            return Err(Unusable::Unsafe(Problem::Pooler));
        }
        if let Some(problem) = state.problem(self.config.is_single) {
            return Err(Unusable::Unsafe(problem));
        }
        let mut known = self.known();
        if known.newest.as_ref().is_some_and(|newest| state.history.is_before(newest)) {
            return Err(Unusable::No("a standby has taken over from this server".to_owned()));
        }
        known.newest = Some(state.history.clone());
        known.primary = Some(server);
        Ok(Primary { connection, prover: Prover::default(), server, failures, state })
    }

    /// Returns `true` if `connection` leads through a pooler that shares sessions. Finding that out takes a second
    /// connection, so a server that has passed is not tested again.
    fn is_pooled(
        &self,
        server: usize,
        address: &ServerAddress,
        connection: &Tagged,
    ) -> Result<bool, Failure> {
        if self.known().unpooled.contains(&server) {
            return Ok(false);
        }
        let is_pooled = pooler::shares_sessions(connection, &Tagged::new(self.open(address)?)?)?;
        if !is_pooled {
            self.known().unpooled.insert(server);
        }
        Ok(is_pooled)
    }

    /// Connects to the first configured server, even if it takes no writes.
    pub(crate) fn connect_to_first(&self) -> Result<Session, Failure> {
        let address =
            self.config.servers.first().ok_or_else(|| Failure::InDoubt("no server is named".to_owned()))?;
        let connection = Tagged::new(self.open(address)?)?;
        if self.is_pooled(0, address, &connection)? {
            return Err(Failure::Unsafe(Problem::Pooler));
        }
        Ok(connection.session)
    }

    fn open(&self, address: &ServerAddress) -> Result<Session, Failure> {
        let tls = self.tls.clone().filter(|_| !matches!(address, ServerAddress::Socket { .. }));
        Session::open(&self.runtime.handle, self.login(address, tls.is_some()), tls, &self.patience)
    }

    fn login(&self, address: &ServerAddress, has_tls: bool) -> tokio_postgres::Config {
        let mut login = tokio_postgres::Config::new();
        match address {
            ServerAddress::Socket { directory, port } => login.host_path(directory).port(*port),
            ServerAddress::Network { host, port } => login.host(host).port(*port),
        };
        login.ssl_mode(if has_tls { SslMode::Require } else { SslMode::Disable });
        login.dbname(&self.config.database).user(&self.config.user).application_name(&self.config.name);
        if let Some(password) = &self.config.password {
            login.password(password.as_bytes());
        }
        login
    }

    fn note_silence(&self, server: usize) {
        let mut known = self.known();
        known.silent = Some(server);
        known.primary.take_if(|primary| *primary == server);
        if let Some(failures) = known.failures.get_mut(server) {
            *failures += 1;
        }
    }

    fn known(&self) -> MutexGuard<'_, Known> {
        // Each change is a single step, so a panic of another thread leaves no half of one.
        self.known.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
