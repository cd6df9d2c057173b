//! The lease: a PostgreSQL advisory lock that lets only one Iris server, or one cluster, use the database at a time. A
//! single server takes it exclusively, and the members of a cluster take it in shared mode.
//!
//! Without the lock, two single servers would lose no data, but each would keep stopping the other by sealing its logs,
//! and neither could serve clients. So a server takes the lock before it starts. PostgreSQL releases the lock when the
//! connection ends.

use iris_store::StoreError;
use tokio_postgres::types::Type;

use crate::engine::{PostgresEngine, lock};
use crate::error::Failure;
use crate::session::{Session, get, value};

/// Key of the PostgreSQL advisory lock that an Iris process holds while it uses the database.
const LOCK: i64 = i64::from_be_bytes(*b"irislock");

/// SQL that enables TCP keepalives on the connection that holds the advisory lock. If the machine of the Iris process
/// stops answering, PostgreSQL closes the connection after 15 seconds, which releases the lock.
const NOTICE_LOSS: &str =
    "SET tcp_keepalives_idle = 5; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 2";

const TAKE: &str = "SELECT pg_try_advisory_lock($1)";

const TAKE_SHARED: &str = "SELECT pg_try_advisory_lock_shared($1)";

const HOLDER: &str = "
SELECT coalesce(min(application_name || coalesce(' at ' || host(client_addr), '')), 'another server')
FROM pg_locks JOIN pg_stat_activity USING (pid)
WHERE locktype = 'advisory' AND (classid::int8 << 32) + objid::int8 = $1";

/// Query that returns a line of text for each standby, with its name, sync state and lag. A role without `pg_monitor`
/// sees only the names.
const STANDBYS: &str = "
SELECT application_name || coalesce(' (' || sync_state || ', '
  || pg_size_pretty(greatest(pg_wal_lsn_diff(pg_current_wal_lsn(), flush_lsn), 0)) || ' behind)', '')
FROM pg_stat_replication ORDER BY application_name";

/// Kind of lock that an Iris process takes on the database: for itself alone, or shared with the other members of a
/// cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Lease {
    /// No other process may use the database. For a single server, which owns all vnodes, and for commands that change
    /// the data while the server is stopped.
    #[default]
    Exclusive,
    /// Other processes with a shared lock may use the database, too. For the members of a cluster.
    Shared,
}

/// Replication status of the database, to be shown to operators: the address of the primary, and its standbys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replication {
    pub primary: String,
    /// One line for each standby, with its name, PostgreSQL's `sync_state` for it, and its replication lag, like
    /// `db-2 (quorum, 0 bytes behind)`. A line has only the name if the database role lacks `pg_monitor`.
    pub standbys: Vec<String>,
}

impl PostgresEngine {
    /// Returns the address of the primary and the state of its standbys. Returns `None` if this process does not hold
    /// the advisory lock that `hold_lease` takes, because the query uses that lock's connection.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn replication(&self) -> Result<Option<Replication>, StoreError> {
        let lease = lock(&self.0.lease);
        let Some(primary) = lease.as_ref() else { return Ok(None) };
        let rows = primary.session().query(STANDBYS, &[], 0)?;
        let standbys = rows.iter().map(|row| value(row, 0)).collect::<Result<_, Failure>>()?;
        Ok(Some(Replication { primary: self.0.servers.name(primary), standbys }))
    }

    /// Takes the lock that keeps other Iris servers from using the database, or checks that this process still has it.
    /// Returns `None` if this process has the lock, and otherwise the name of the process that has it. Has to be called
    /// at intervals of about a second, because a fail-over of the database frees the lock.
    ///
    /// # Errors
    /// The database does not answer, or completes no write.
    pub fn hold_lease(&self, kind: Lease) -> Result<Option<String>, StoreError> {
        let mut lease = lock(&self.0.lease);
        if let Some(mut primary) = lease.take().filter(|primary| self.0.servers.is_usable(primary)) {
            // A primary without standbys answers reads.
            primary.session().query_proven("SELECT 1", &[], 0)?;
            let proven = self.0.servers.prove(&mut primary);
            if proven.as_ref().err().is_none_or(Failure::keeps_connection) {
                *lease = Some(primary);
            }
            proven?;
            return Ok(None);
        }
        let primary = self.0.servers.connect().map_err(Failure::from)?;
        let holder = take(primary.session(), kind)?;
        if holder.is_none() {
            *lease = Some(primary);
        }
        Ok(holder)
    }
}

fn take(session: &Session, kind: Lease) -> Result<Option<String>, Failure> {
    session.batch(NOTICE_LOSS)?;
    if get(
        &session.query(if kind == Lease::Shared { TAKE_SHARED } else { TAKE }, &[(&LOCK, Type::INT8)], 0)?,
        0,
    )? {
        return Ok(None);
    }
    get(&session.query(HOLDER, &[(&LOCK, Type::INT8)], 0)?, 0).map(Some)
}
