//! The `PostgresEngine` type: its shared state, and how it connects to a database.

use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use iris_store::{Engine, StoreError};
use iris_types::limits::{
    DATABASE_CONNECTIONS_AHEAD, DATABASE_COPY_WATCHERS_MAX, DATABASE_READERS_MAX, DATABASE_WRITERS_MAX,
};

use crate::check::History;
use crate::config::Config;
use crate::error::OpenError;
use crate::kept::KeptChunks;
use crate::pool::Pool;
use crate::schema;
use crate::servers::{Primary, Servers};

/// A storage engine on PostgreSQL. Clones share their connections.
#[derive(Clone)]
pub struct PostgresEngine(pub(crate) Arc<Shared>);

pub(crate) struct Shared {
    pub(crate) servers: Arc<Servers>,
    /// Pool of connections for all statements except reads of run blocks.
    pub(crate) writers: Pool,
    /// Pool of connections for reads of run blocks. It is separate so that these frequent reads cannot use up the
    /// connections that appends need.
    pub(crate) readers: Pool,
    /// Connections that wait until all standbys have a commit.
    pub(crate) copy_watchers: Pool,
    pub(crate) kept: Mutex<KeptChunks>,
    /// Connection that holds the advisory lock which keeps other Iris servers from using the database (`lease.rs`).
    /// `None` while this process does not hold the lock.
    pub(crate) lease: Mutex<Option<Primary>>,
    /// Identity and timeline that the primary had when `compare_logs` last checked it for lost chunks. Another value
    /// shows a fail-over, after which the check is repeated.
    pub(crate) compared: Mutex<Option<History>>,
    /// `true` from when an append finds the database unsafe, as without a synchronous standby, until an append succeeds
    /// again. It ensures that the error is logged only once in that time.
    pub(crate) is_unsafe: AtomicBool,
}

impl PostgresEngine {
    /// Connects to a database, and creates the tables if there are none.
    ///
    /// # Errors
    /// Any [`OpenError`]. After [`OpenError::Unreachable`], a later attempt may succeed.
    pub fn open(config: Config) -> Result<Self, OpenError> {
        let servers = Arc::new(Servers::new(config)?);
        let clock = &servers.config().clock;
        let before = clock();
        let primary = servers.connect()?;
        let refuse = |problem| OpenError::Unsafe { server: servers.name(&primary), problem };
        if let Some(problem) = primary.state.clock_problem(before, clock()) {
            return Err(refuse(problem));
        }
        let writers = Pool::new(Arc::clone(&servers), DATABASE_WRITERS_MAX);
        if let Some(problem) = writers.until_answered(|session, _| schema::prepare(session))? {
            return Err(refuse(problem));
        }
        Ok(Self(Arc::new(Shared {
            writers: writers.proving(),
            readers: Pool::new(Arc::clone(&servers), DATABASE_READERS_MAX),
            copy_watchers: Pool::new(Arc::clone(&servers), DATABASE_COPY_WATCHERS_MAX),
            kept: Mutex::default(),
            lease: Mutex::default(),
            compared: Mutex::new(servers.newest()),
            is_unsafe: AtomicBool::new(false),
            servers,
        })))
    }

    /// Returns `true` if a database has the tables of Iris. Creates nothing.
    ///
    /// # Errors
    /// Any [`OpenError`].
    pub fn has_tables(config: Config) -> Result<bool, OpenError> {
        let servers = Arc::new(Servers::new(config)?);
        servers.connect()?;
        Ok(Pool::new(servers, 1).until_answered(|session, _| schema::exists(session))?)
    }

    /// Opens the connections that a busy server needs, so that its first reads and writes do not wait for logins.
    ///
    /// # Errors
    /// The database does not accept a further connection. Those that were opened stay open.
    pub fn connect_ahead(&self) -> Result<(), StoreError> {
        self.0.writers.fill(DATABASE_CONNECTIONS_AHEAD)?;
        Ok(self.0.readers.fill(DATABASE_CONNECTIONS_AHEAD)?)
    }

    /// Returns an `Engine` whose logs, runs and registers are stored in this database, over this engine's connections.
    #[must_use]
    pub fn engine(&self) -> Engine {
        Engine {
            logs: Arc::new(self.clone()),
            runs: Arc::new(self.clone()),
            registers: Arc::new(self.clone()),
        }
    }

    pub(crate) fn kept(&self) -> MutexGuard<'_, KeptChunks> {
        lock(&self.0.kept)
    }
}

/// Locks a mutex, even if another thread has panicked while it held the lock. That is safe, because the engine changes
/// the values in its mutexes in single steps.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
