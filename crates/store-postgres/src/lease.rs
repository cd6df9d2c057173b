//! The lease: a PostgreSQL advisory lock that lets only one Iris server, or one cluster, use the database at a time. A
//! single server takes it exclusively, and the members of a cluster take it in shared mode.
//!
//! Without the lock, two single servers would lose no data, but each would keep stopping the other by sealing its logs,
//! and neither could serve clients. So a server takes the lock before it starts. PostgreSQL releases the lock when the
//! connection ends.

use iris_store::StoreError;
use tokio_postgres::types::Type;

use crate::engine::PostgresEngine;
use crate::error::Failure;
use crate::session::{Session, get};
use crate::wait::lock;

/// Key of the PostgreSQL advisory lock that an Iris process holds while it uses the database.
const LOCK: i64 = i64::from_be_bytes(*b"irislock");

const TAKE: &str = "SELECT pg_try_advisory_lock($1)";

const TAKE_SHARED: &str = "SELECT pg_try_advisory_lock_shared($1)";

const HOLDER: &str = "
SELECT coalesce(min(application_name || coalesce(' at ' || host(client_addr), '')), 'another server')
FROM pg_locks JOIN pg_stat_activity USING (pid)
WHERE locktype = 'advisory' AND (classid::int8 << 32) + objid::int8 = $1";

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

impl PostgresEngine {
    /// Takes the lock that keeps other Iris servers from using the database, or checks that this process still has it.
    /// Returns `None` if this process has the lock, and otherwise the name of the process that has it. Has to be called
    /// at intervals of about a second, because a fail-over of the database frees the lock.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn hold_lease(&self, kind: Lease) -> Result<Option<String>, StoreError> {
        let servers = &self.0.servers;
        let mut lease = lock(&self.0.lease);
        if let Some(primary) = lease.take().filter(|primary| servers.is_current(primary)) {
            // This connection never commits. A commit that is given up would keep the lock from this very process.
            primary
                .session()
                .batch("SELECT 1")
                .inspect_err(|failure| servers.note_failure(&primary, failure))?;
            *lease = Some(primary);
            return Ok(None);
        }
        let primary = servers.take().map_err(Failure::from)?;
        let holder =
            take(primary.session(), kind).inspect_err(|failure| servers.note_failure(&primary, failure))?;
        if holder.is_none() {
            *lease = Some(primary);
        } else {
            servers.give_back(primary);
        }
        Ok(holder)
    }
}

fn take(session: &Session, kind: Lease) -> Result<Option<String>, Failure> {
    if get(
        &session.query(if kind == Lease::Shared { TAKE_SHARED } else { TAKE }, &[(&LOCK, Type::INT8)], 0)?,
        0,
    )? {
        return Ok(None);
    }
    get(&session.query(HOLDER, &[(&LOCK, Type::INT8)], 0)?, 0).map(Some)
}
