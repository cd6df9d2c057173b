//! Finds the primary among the configured PostgreSQL servers, connects to it, and keeps the idle connections.

use std::collections::BTreeSet;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio_postgres::error::SqlState;

use crate::activity::Backend;
use crate::check::{History, Problem, ServerState};
use crate::config::{Config, ServerAddress};
use crate::connector::Connector;
use crate::error::{Failure, OpenError};
use crate::monitor::{Monitor, TAKEN_OVER};
use crate::pooler::{self, Tagged};
use crate::proof::Prover;
use crate::session::Session;
use crate::wait::lock;

/// Time for which a thread waits for the connection of another one, after the database has refused a further login.
const SHARING_TIME: Duration = Duration::from_secs(1);

/// The PostgreSQL servers of the database. Finds the primary among them, and opens connections to it.
pub(crate) struct Servers {
    pub(crate) monitor: Arc<Monitor>,
    known: Mutex<Known>,
    /// Connections that nobody uses. All pools share them, so that none goes without while the database has few.
    idle: Mutex<Vec<Primary>>,
    returned: Condvar,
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
    pub(crate) backend: Backend,
}

/// Reason for which a PostgreSQL server is not used: it is unreachable or not the current primary (`No`), it has no
/// free connection (`Full`), or an operator has to correct it (`Unsafe`).
enum Unusable {
    No(String),
    Full(String),
    Unsafe(Problem),
}

impl Primary {
    pub(crate) const fn session(&self) -> &Session {
        &self.connection.session
    }
}

impl Servers {
    pub(crate) fn new(config: Config) -> Result<Self, OpenError> {
        let known = Known {
            random: fastrand::Rng::with_seed(config.seed),
            silent: None,
            primary: None,
            failures: vec![0; config.servers.len()],
            newest: None,
            unpooled: BTreeSet::new(),
        };
        Ok(Self {
            monitor: Monitor::new(Connector::new(config)?),
            known: Mutex::new(known),
            idle: Mutex::default(),
            returned: Condvar::new(),
        })
    }

    pub(crate) fn config(&self) -> &Config {
        &self.monitor.connector.config
    }

    /// Returns the address of the PostgreSQL server to which `primary` is connected, as text for operators.
    pub(crate) fn name(&self, primary: &Primary) -> String {
        self.config().servers.get(primary.server).map(ToString::to_string).unwrap_or_default()
    }

    /// Returns an idle connection to the primary, or else a new one.
    ///
    /// # Errors
    /// As [`Self::connect`].
    pub(crate) fn take(&self) -> Result<Primary, OpenError> {
        match self.take_idle(Duration::ZERO).map_or_else(|| self.connect(), Ok) {
            Err(full @ OpenError::NoConnection(_)) => self.take_idle(SHARING_TIME).ok_or(full),
            taken => taken,
        }
    }

    /// Keeps a connection, on which no statement or transaction is under way, for the next [`Self::take`].
    pub(crate) fn give_back(&self, primary: Primary) {
        lock(&self.idle).push(primary);
        self.returned.notify_one();
    }

    /// Opens connections until `count` of them are idle.
    pub(crate) fn fill(&self, count: usize) -> Result<(), OpenError> {
        let idle = lock(&self.idle).len();
        (idle..count).try_for_each(|_| self.connect().map(|primary| self.give_back(primary)))
    }

    fn take_idle(&self, wait: Duration) -> Option<Primary> {
        let is_empty = |idle: &mut Vec<Primary>| {
            idle.retain(|primary| self.is_usable(primary));
            idle.is_empty()
        };
        let waited = self.returned.wait_timeout_while(lock(&self.idle), wait, is_empty);
        waited.unwrap_or_else(PoisonError::into_inner).0.pop()
    }

    /// Tries the configured PostgreSQL servers one after the other, and returns a new connection to the primary.
    ///
    /// # Errors
    /// [`OpenError::Unsafe`] if an operator has to correct a server, [`OpenError::NoConnection`] if one has no free
    /// connection, and [`OpenError::Unreachable`] if no primary is found for other reasons.
    fn connect(&self) -> Result<Primary, OpenError> {
        let mut reasons = Vec::new();
        let mut found_unsafe = None;
        let mut is_full = false;
        for (server, address) in self.in_order() {
            match self.connect_to(server) {
                Ok(primary) => return Ok(primary),
                Err(Unusable::No(reason)) => reasons.push(format!("{address}: {reason}")),
                Err(Unusable::Full(reason)) => {
                    reasons.push(format!("{address}: {reason}"));
                    is_full = true;
                    if self.known().primary == Some(server) {
                        break;
                    }
                }
                Err(Unusable::Unsafe(problem)) => {
                    found_unsafe = Some(OpenError::Unsafe { server: address.to_string(), problem });
                }
            }
        }
        let otherwise = if is_full { OpenError::NoConnection } else { OpenError::Unreachable };
        Err(found_unsafe.unwrap_or_else(|| otherwise(reasons.join("; "))))
    }

    /// Returns `true` if a connection is open, and no newer primary was found.
    pub(crate) fn is_current(&self, primary: &Primary) -> bool {
        self.known().newest.as_ref() == Some(&primary.state.history) && !primary.session().is_closed()
    }

    /// Returns `true` if an idle connection may be used: it is current, and its server has not failed to answer since it
    /// was opened.
    fn is_usable(&self, primary: &Primary) -> bool {
        self.is_current(primary) && self.known().failures.get(primary.server) == Some(&primary.failures)
    }

    /// Returns when the standbys are proven to have all that this connection has committed or read: see [`Prover::prove`].
    pub(crate) fn prove(&self, primary: &mut Primary) -> Result<Option<i64>, Failure> {
        primary.prover.prove(&primary.connection, primary.state.demands(self.config()))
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
        let mut servers: Vec<_> = self.config().servers.iter().enumerate().collect();
        let mut known = self.known();
        known.random.shuffle(&mut servers);
        servers.sort_by_key(|(server, _)| (known.primary != Some(*server), known.silent == Some(*server)));
        servers
    }

    fn connect_to(&self, server: usize) -> Result<Primary, Unusable> {
        let failures = self.known().failures.get(server).copied().unwrap_or_default();
        let unusable = |failure: Failure| match failure {
            // A server that refuses a login still serves the open connections.
            Failure::Refused { code: SqlState::TOO_MANY_CONNECTIONS, what } => Unusable::Full(what),
            Failure::Refused { what, .. } => Unusable::No(what),
            Failure::Unsafe(problem) => Unusable::Unsafe(problem),
            failure => {
                self.note_silence(server);
                Unusable::No(failure.to_string())
            }
        };
        let session = self.open(server).map_err(unusable)?;
        let state = ServerState::read(&session).map_err(unusable)?;
        if !state.takes_writes {
            return Err(Unusable::No("takes no writes".to_owned()));
        }
        let mut connection = Tagged::new(session).map_err(unusable)?;
        if self.is_pooled(server, &connection).map_err(unusable)? {
            return Err(Unusable::Unsafe(Problem::Pooler));
        }
        if let Some(problem) = state.problem(state.demands(self.config())) {
            return Err(Unusable::Unsafe(problem));
        }
        let backend = Backend::of(&connection.session).map_err(unusable)?;
        connection.session.set_observer(self.monitor.observer(server, backend, state.history.clone()));
        let mut known = self.known();
        if known.newest.as_ref().is_some_and(|newest| state.history.is_before(newest)) {
            return Err(Unusable::No(TAKEN_OVER.to_owned()));
        }
        known.newest = Some(state.history.clone());
        known.primary = Some(server);
        Ok(Primary { connection, prover: Prover::default(), server, failures, state, backend })
    }

    /// Returns `true` if `connection` leads through a pooler that shares sessions. Finding that out takes a second
    /// connection, so a server that has passed is not tested again.
    fn is_pooled(&self, server: usize, connection: &Tagged) -> Result<bool, Failure> {
        if self.known().unpooled.contains(&server) {
            return Ok(false);
        }
        let is_pooled = pooler::shares_sessions(connection, &Tagged::new(self.open(server)?)?)?;
        if !is_pooled {
            self.known().unpooled.insert(server);
        }
        Ok(is_pooled)
    }

    /// Connects to the first configured server, even if it takes no writes.
    pub(crate) fn connect_to_first(&self) -> Result<Session, Failure> {
        let connection = Tagged::new(self.open(0)?)?;
        if self.is_pooled(0, &connection)? {
            return Err(Failure::Unsafe(Problem::Pooler));
        }
        Ok(connection.session)
    }

    fn open(&self, server: usize) -> Result<Session, Failure> {
        self.monitor.connector.open(server, Some(self.monitor.observer_of_login(server)))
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
        lock(&self.known)
    }
}
