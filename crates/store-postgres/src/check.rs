//! Checks that a PostgreSQL server is safe to use: that its settings make commits durable, and that its clock is right.

use iris_types::Timestamp;

use crate::error::Failure;
use crate::session::{Session, get};

/// Greatest difference in milliseconds that is allowed between the clocks of the database and of this machine.
const CLOCK_DIFFERENCE_MS: u64 = 1_000; // layout

/// A setting or state of a database because of which Iris refuses to use it. The text tells the operator what to
/// change, and each variant names the test that follows this advice.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Problem {
    /// Tried in `crates/iris/tests/doctor_database.rs::advice_about_durability_helps`.
    #[error("`fsync` is off, so a power failure loses acknowledged messages\n  set fsync = on")]
    NoFsync,
    /// Tried in `crates/iris/tests/doctor_database.rs::advice_about_durability_helps`.
    #[error("`full_page_writes` is off, so a power failure can damage it\n  set full_page_writes = on")]
    NoFullPages,
    /// Tried in `crates/iris/tests/doctor_database.rs::advice_about_durability_helps`.
    #[error(
        "it has no synchronous standby, so the loss of its machine loses acknowledged messages\n  start standbys and \
         name them, for example `synchronous_standby_names = 'ANY 1 (db2, db3)'`; if one machine is enough for you, set \
         single_database = true in the configuration of Iris"
    )]
    NoStandby,
    /// Tried in `crates/iris/tests/pooler.rs::advice_about_a_pooler_helps`.
    #[error(
        "it is behind a pooler in transaction or statement mode, where commits may not wait for a standby and a second \
         server is not kept out\n  give the addresses of the database itself in `servers`, or set `pool_mode = session` \
         in the pooler"
    )]
    Pooler,
    /// Tried in `crates/iris/tests/doctor_database.rs::advice_about_the_clock_of_the_database_helps`.
    #[error("its clock and that of this machine differ by {0} ms\n  set the clock that is wrong")]
    Clock(u64),
    /// Tried in `crates/iris/tests/doctor_database.rs::advice_about_the_login_helps`.
    #[error(
        "it has no tables, and the role may not create them: {0}\n  run `iris admin schema` and give its output to \
         psql as the owner of the database"
    )]
    NoTables(String),
    /// Tried in `crates/iris/tests/doctor_database.rs::advice_about_tables_of_another_version_helps`.
    #[error(
        "its tables have version {found} and are for another version of Iris; this one needs {wanted}\n  only if you \
         have to go back to this version, and lose what came since the upgrade: restore a backup of the database from \
         before it, and run `iris restore --database`"
    )]
    OtherVersion { found: i32, wanted: i32 },
}

impl Problem {
    /// Returns the first setting with which a server could lose acknowledged commits, or `None` if all are safe.
    pub(crate) const fn of_settings(
        has_fsync: bool,
        has_full_pages: bool,
        has_enough_copies: bool,
    ) -> Option<Self> {
        if !has_fsync {
            Some(Self::NoFsync)
        } else if !has_full_pages {
            Some(Self::NoFullPages)
        } else if !has_enough_copies {
            Some(Self::NoStandby)
        } else {
            None
        }
    }
}

/// State and settings of a PostgreSQL server. They are read for each new connection, because they can change while Iris
/// runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ServerState {
    /// `true` if the server accepts writes. `false` for a standby, and for a server that an operator has set to
    /// read-only.
    pub(crate) takes_writes: bool,
    pub(crate) history: History,
    has_fsync: bool,
    has_full_pages: bool,
    has_standby: bool,
    clock: Timestamp,
}

/// Identity of a database, and its PostgreSQL timeline: a number that grows whenever a standby takes over. If two
/// servers of the same database both claim to be the primary, the one with the higher timeline is the real one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct History {
    database: String,
    pub(crate) timeline: u32,
}

impl History {
    /// Returns `true` if `newer` has the same database and a higher timeline than `self`. Then a standby has been
    /// promoted since, and a server that still reports `self` is no longer the primary.
    pub(crate) fn is_before(&self, newer: &Self) -> bool {
        self.database == newer.database && self.timeline < newer.timeline
    }
}

/// SQL query for the fields of `ServerState`. The timeline is taken from the first 8 characters of the name of the
/// current WAL file. A standby has no current WAL file, so its timeline is returned as 0.
const STATE: &str = "
SELECT NOT (pg_is_in_recovery() OR current_setting('transaction_read_only')::bool),
  (SELECT system_identifier::text FROM pg_control_system()),
  CASE WHEN pg_is_in_recovery() THEN '0' ELSE left(pg_walfile_name(pg_current_wal_lsn()), 8) END,
  current_setting('fsync')::bool,
  current_setting('full_page_writes')::bool,
  current_setting('synchronous_standby_names') <> '',
  (extract(epoch FROM clock_timestamp()) * 1000)::int8";

impl ServerState {
    pub(crate) fn read(session: &Session) -> Result<Self, Failure> {
        let rows = session.query(STATE, &[], 0)?;
        let timeline: String = get(&rows, 2)?;
        Ok(Self {
            takes_writes: get(&rows, 0)?,
            history: History {
                database: get(&rows, 1)?,
                timeline: u32::from_str_radix(&timeline, 16)
                    .map_err(|_| Failure::Malformed(format!("the timeline {timeline}")))?,
            },
            has_fsync: get(&rows, 3)?,
            has_full_pages: get(&rows, 4)?,
            has_standby: get(&rows, 5)?,
            clock: Timestamp(get::<i64>(&rows, 6)?.unsigned_abs()),
        })
    }

    /// Returns the first setting with which this PostgreSQL server could lose acknowledged commits, or `None` if its
    /// settings are safe. If `is_single` is `true`, the lack of a synchronous standby is accepted.
    pub(crate) fn problem(&self, is_single: bool) -> Option<Problem> {
        Problem::of_settings(self.has_fsync, self.has_full_pages, self.has_standby || is_single)
    }

    /// Returns a problem if the clock of the database differs too much from that of this machine. `before` and `after`
    /// are this machine's times before and after the database's clock was read.
    pub(crate) fn clock_problem(&self, before: Timestamp, after: Timestamp) -> Option<Problem> {
        let difference = before.millis_since(self.clock).max(self.clock.millis_since(after));
        (difference > CLOCK_DIFFERENCE_MS).then_some(Problem::Clock(difference))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GOOD: ServerState = ServerState {
        takes_writes: true,
        history: History { database: String::new(), timeline: 1 },
        has_fsync: true,
        has_full_pages: true,
        has_standby: true,
        clock: Timestamp(50_000),
    };

    #[test]
    fn setting_that_can_lose_data_is_a_problem() {
        let alone = ServerState { has_standby: false, ..GOOD };
        assert_eq!((GOOD.problem(false), GOOD.problem(true), alone.problem(true)), (None, None, None));
        assert_eq!(alone.problem(false), Some(Problem::NoStandby));
        for is_single in [false, true] {
            let without = |state: ServerState| state.problem(is_single);
            assert_eq!(without(ServerState { has_fsync: false, ..GOOD }), Some(Problem::NoFsync));
            assert_eq!(without(ServerState { has_full_pages: false, ..GOOD }), Some(Problem::NoFullPages));
        }
    }

    #[test]
    fn clocks_may_differ_by_the_time_of_the_answer_and_a_second() {
        let problem = |before, after| GOOD.clock_problem(Timestamp(before), Timestamp(after));
        assert_eq!(problem(51_000, 51_500), None);
        assert_eq!(problem(45_000, 49_000), None);
        assert_eq!(problem(51_001, 51_500), Some(Problem::Clock(1_001)));
        assert_eq!(problem(45_000, 48_000), Some(Problem::Clock(2_000)));
    }

    #[test]
    fn higher_timeline_is_newer_only_in_the_same_database() {
        let history = |database: &str, timeline| History { database: database.to_owned(), timeline };
        assert!(history("a", 1).is_before(&history("a", 2)));
        assert!(!history("a", 2).is_before(&history("a", 2)));
        assert!(!history("a", 1).is_before(&history("b", 2)));
    }
}
