//! Reports the state of the primary and its standbys to operators. It only reads, so it also works while commits wait.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use iris_store::StoreError;
use iris_types::Timestamp;

use crate::check::clock_difference_ms;
use crate::copies::standby_names;
use crate::engine::PostgresEngine;
use crate::error::{Failure, OpenError};
use crate::servers::{Primary, Servers};
use crate::session::{get, value};
use crate::wait::now;

/// Query for the setting that names the standbys, for the server's clock, rounded down like this machine's, and for the role's
/// right to see how far the standbys are.
const PRIMARY: &str = "
SELECT current_setting('synchronous_standby_names'), floor(extract(epoch FROM clock_timestamp()) * 1000)::int8,
  pg_has_role('pg_read_all_stats', 'USAGE')";

/// Query for each standby's name, its line in [`Replication::standbys`], its flushed position if it is behind, and whether it
/// streams. A role without `pg_read_all_stats` sees only the names.
///
/// A standby that asks in vain for removed log is listed for a moment at each attempt, but never streams. PostgreSQL's tools and
/// logical subscribers, which are connected to a database, stream but cannot take over.
const STANDBYS: &str = "
SELECT application_name,
  application_name || coalesce(' (' || sync_state || ', '
    || pg_size_pretty(greatest(pg_wal_lsn_diff(pg_current_wal_lsn(), flush_lsn), 0)) || ' behind)', ''),
  CASE WHEN flush_lsn < pg_current_wal_flush_lsn() THEN (flush_lsn - '0/0')::int8 END,
  coalesce(state = 'streaming', true) AND application_name NOT IN ('pg_basebackup', 'pg_receivewal')
    AND pid IN (SELECT pid FROM pg_stat_activity WHERE datid IS NULL)
FROM pg_stat_replication ORDER BY application_name";

/// Time after which a standby counts as missing if it is behind and makes no progress.
const STALL_TIME: Duration = Duration::from_secs(10);

/// State of a database whose primary answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replication {
    pub primary: String,
    /// One line for each connected standby, with its name, PostgreSQL's `sync_state` for it, and its replication lag, like
    /// `db-2 (quorum, 0 bytes behind)`. A line has only the name if the database role lacks `pg_read_all_stats`.
    pub standbys: Vec<String>,
    /// Standbys that `synchronous_standby_names` or [`crate::Config::recovery_standby`] names, and that are not connected
    /// or have stalled.
    pub missing: Vec<String>,
    /// Number of standbys that stream and have not stalled, without the recovery copy. `None` if the primary does not tell.
    pub following: Option<usize>,
    /// `true` if commits wait for standbys, and the database role lacks `pg_read_all_stats`.
    pub hides_standbys: bool,
    pub commits: Commits,
    /// Least difference between the clocks of the primary and of this machine.
    pub clock_difference_ms: u64,
}

/// Fate of the commits with which a server checks its database.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Commits {
    /// They succeed. `took_ms` is the duration of the last one if it was slow, and otherwise 0.
    Confirmed { took_ms: u64 },
    /// No standby has confirmed one for so long.
    Unconfirmed { waiting_ms: u64 },
    /// They fail or hang for another reason. The text may have advice in a second line.
    Refused(String),
}

/// A reader of the [`Replication`], which uses one connection at a time.
pub struct ReplicationWatch {
    servers: Arc<Servers>,
    /// Standbys that are behind, by their names in small letters and their positions, because several may have one name. Each has
    /// the time since which it is there.
    behind: BTreeMap<(String, i64), Instant>,
}

impl PostgresEngine {
    #[must_use]
    pub fn replication_watch(&self) -> ReplicationWatch {
        ReplicationWatch { servers: Arc::clone(&self.0.servers), behind: BTreeMap::new() }
    }
}

impl ReplicationWatch {
    /// Asks the primary. `commits` is [`Commits::Refused`] if the primary is unsafe. Otherwise the caller, who makes the
    /// commits, has to correct it.
    ///
    /// # Errors
    /// No primary answers.
    pub fn read(&mut self) -> Result<Replication, StoreError> {
        self.read_at(now())
    }

    /// Does the same as [`Self::read`], with `now` as the time by which standbys count as stalled.
    ///
    /// # Errors
    /// No primary answers.
    pub fn read_at(&mut self, now: Instant) -> Result<Replication, StoreError> {
        let primary = match self.servers.take() {
            Err(OpenError::Unsafe { server, problem }) => {
                return Ok(Replication {
                    primary: server,
                    standbys: Vec::new(),
                    missing: Vec::new(),
                    following: None,
                    hides_standbys: false,
                    commits: Commits::Refused(problem.to_string()),
                    clock_difference_ms: 0,
                });
            }
            taken => taken.map_err(Failure::from)?,
        };
        let replication =
            self.ask(&primary, now).inspect_err(|failure| self.servers.note_failure(&primary, failure))?;
        self.servers.give_back(primary);
        Ok(replication)
    }

    fn ask(&mut self, primary: &Primary, now: Instant) -> Result<Replication, Failure> {
        let config = self.servers.config();
        let before = (config.clock)();
        let rows = primary.session().query(PRIMARY, &[], 0)?;
        let clock = Timestamp(get::<i64>(&rows, 1)?.unsigned_abs());
        let clock_difference_ms = clock_difference_ms(clock, before, (config.clock)());
        let mut missing = Vec::new();
        let mut standbys = Vec::new();
        let mut following = 0;
        let mut behind = BTreeMap::new();
        if primary.state.shows_positions {
            missing = standby_names(&get::<String>(&rows, 0)?);
            missing.retain(|name| name != "*" && Some(name) != config.recovery_standby.as_ref());
            missing.extend(config.recovery_standby.clone());
            for row in primary.session().query(STANDBYS, &[], 0)? {
                let name = value::<String>(&row, 0)?.to_ascii_lowercase();
                standbys.push(value(&row, 1)?);
                let stands = value::<Option<i64>>(&row, 2)?.map(|position| {
                    (position, self.behind.get(&(name.clone(), position)).copied().unwrap_or(now))
                });
                if stands.is_none_or(|(_, since)| now - since < STALL_TIME) {
                    missing.retain(|named| !named.eq_ignore_ascii_case(&name));
                    let is_copy =
                        config.recovery_standby.as_ref().is_some_and(|copy| copy.eq_ignore_ascii_case(&name));
                    following += usize::from(value::<bool>(&row, 3)? && !is_copy);
                }
                behind.extend(stands.map(|(position, since)| ((name, position), since)));
            }
        }
        self.behind = behind;
        let commits = Commits::Confirmed { took_ms: 0 };
        Ok(Replication {
            primary: self.servers.name(primary),
            standbys,
            missing,
            following: primary.state.shows_positions.then_some(following),
            hides_standbys: config.needs_standby() && !get::<bool>(&rows, 2)?,
            commits,
            clock_difference_ms,
        })
    }
}
