//! The `PostgresEngine` type: its shared state, and how it connects to a database.

use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex, MutexGuard};

use iris_server_limits::{
    DATABASE_CONNECTIONS_AHEAD, DATABASE_READERS_PER_WORKER, DATABASE_WORKERS_MAX,
    DATABASE_WRITERS_PER_WORKER,
};
use iris_store::{Engine, StoreError};

use crate::activity::Activities;
use crate::check::History;
use crate::config::Config;
use crate::error::OpenError;
use crate::kept::KeptChunks;
use crate::pool::Pool;
use crate::schema;
use crate::servers::{Primary, Servers};
use crate::session::get;
use crate::wait::lock;

/// Query for the number of connections that this role could have if the calling session ended. The least of three limits
/// counts: those of the server, the role and the database.
const FREE_CONNECTIONS: &str = "
SELECT 1 + least(
  current_setting('max_connections')::int8
    - CASE WHEN rolsuper THEN 0 ELSE current_setting('superuser_reserved_connections')::int8
      + coalesce(current_setting('reserved_connections', true)::int8, 0) END
    - (SELECT count(*) FROM pg_stat_activity WHERE datid IS NOT NULL AND usesysid IS NOT NULL),
  CASE WHEN NOT rolsuper AND rolconnlimit >= 0
    THEN rolconnlimit - (SELECT count(*) FROM pg_stat_activity WHERE usename = rolname) END,
  CASE WHEN NOT rolsuper AND datconnlimit >= 0
    THEN datconnlimit - (SELECT count(*) FROM pg_stat_activity WHERE datid = own.oid) END)
FROM pg_roles, pg_database AS own WHERE rolname = session_user AND own.datname = current_database()";

/// A storage engine on PostgreSQL. Clones share their connections.
#[derive(Clone)]
pub struct PostgresEngine(pub(crate) Arc<Shared>);

pub(crate) struct Shared {
    pub(crate) servers: Arc<Servers>,
    /// Share of the connections for all statements except reads of run blocks.
    pub(crate) writers: Pool,
    /// Share of the connections for reads of run blocks. It is separate so that these frequent reads cannot use up the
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
    /// Any [`OpenError`]. [`OpenError::may_pass`] tells if a later attempt may succeed.
    pub fn open(config: Config) -> Result<Self, OpenError> {
        let servers = Arc::new(Servers::new(config)?);
        let clock = &servers.config().clock;
        let before = clock();
        let primary = servers.take()?;
        let server = servers.name(&primary);
        let refuse = |problem| OpenError::Unsafe { server: server.clone(), problem };
        if let Some(problem) = primary.state.clock_problem(before, clock()) {
            return Err(refuse(problem));
        }
        // Each start would leave one more commit behind, until the database has no connection left.
        if Activities::read(primary.session())?.longest_standby_wait() >= Some(servers.config().wait_max) {
            return Err(OpenError::Unconfirmed);
        }
        servers.give_back(primary);
        let writers = Pool::new(Arc::clone(&servers), DATABASE_WRITERS_PER_WORKER);
        if let Some(problem) = writers.until_answered(|session, _| schema::prepare(session))? {
            return Err(refuse(problem));
        }
        Ok(Self(Arc::new(Shared {
            writers: writers.proving(),
            readers: Pool::new(Arc::clone(&servers), DATABASE_READERS_PER_WORKER),
            copy_watchers: Pool::new(Arc::clone(&servers), 1),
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
        servers.fill(1)?;
        Ok(Pool::new(servers, 1).until_answered(|session, _| schema::exists(session))?)
    }

    /// Allows the connections that this number of workers needs. A new engine allows those of one.
    pub fn set_workers(&self, workers: u16) {
        let workers = usize::from(workers).clamp(1, DATABASE_WORKERS_MAX);
        self.0.writers.resize(workers * DATABASE_WRITERS_PER_WORKER);
        self.0.readers.resize(workers * DATABASE_READERS_PER_WORKER);
        self.0.copy_watchers.resize(workers);
    }

    /// Opens the connections that a busy server needs, so that its first reads and writes do not wait for logins.
    ///
    /// # Errors
    /// [`OpenError::NoConnection`] if the database does not allow so many. Those that were opened stay open.
    pub fn connect_ahead(&self) -> Result<(), OpenError> {
        self.0.servers.fill(DATABASE_CONNECTIONS_AHEAD)
    }

    /// Returns the number of connections that the database would allow a server that starts now.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn free_connections(&self) -> Result<usize, StoreError> {
        let free: i64 = self.0.readers.with(|session| get(&session.query(FREE_CONNECTIONS, &[], 0)?, 0))?;
        Ok(usize::try_from(free).unwrap_or(0))
    }

    /// Does the same as [`Self::free_connections`] without opening the database. Creates nothing.
    ///
    /// # Errors
    /// Any [`OpenError`].
    pub fn free_connections_of(config: Config) -> Result<usize, OpenError> {
        let pool = Pool::new(Arc::new(Servers::new(config)?), 1);
        let free: i64 =
            pool.until_answered(|session, _| get(&session.query(FREE_CONNECTIONS, &[], 0)?, 0))?;
        Ok(usize::try_from(free).unwrap_or(0))
    }

    /// Commits a dummy write, which shows that the database is safe and that its standbys follow it.
    ///
    /// # Errors
    /// The commit is not proven.
    pub fn check_commits(&self) -> Result<(), OpenError> {
        match self.0.writers.with(|session| session.query_proven("SELECT 1", &[], 0)) {
            Ok(_) => Ok(()),
            Err(_) if self.awaits_standbys() => Err(OpenError::Unconfirmed),
            Err(failure) => Err(failure.into()),
        }
    }

    /// Returns `true` if the primary has just been seen to answer, and to wait long for its standbys.
    #[must_use]
    pub fn awaits_standbys(&self) -> bool {
        self.0.servers.monitor.sees_standby_wait()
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
