//! Checks that a PostgreSQL server is safe to use: that its settings make commits durable, and that its clock is right.

use iris_types::Timestamp;

use crate::config::Config;
use crate::error::Failure;
use crate::session::{Session, get};

/// Greatest difference in milliseconds that is allowed between the clocks of the database and of this machine.
pub const CLOCK_DIFFERENCE_MS: u64 = 1_000; // layout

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
         single_database = true in the configuration of Iris; if the storage below the database has each commit on \
         several machines, as that of Amazon Aurora, set replicated_storage = true"
    )]
    NoStandby,
    /// Tried in `crates/iris/tests/doctor_database.rs::advice_about_a_managed_service_helps`.
    #[error(
        "it does not show the position of its write-ahead log, so Iris cannot tell that a standby has a commit\n  let \
         the role execute pg_control_system, pg_walfile_name, pg_current_wal_lsn and pg_current_wal_flush_lsn; if the \
         storage below the database has each commit on several machines, set replicated_storage = true"
    )]
    NoPositions,
    /// Tried in `crates/iris/tests/doctor_database.rs::advice_about_tls_helps`.
    #[error(
        "it does not offer TLS\n  set ssl = on; only for a database on this machine, remove ca_file instead"
    )]
    NoTls,
    /// Tried in `crates/iris/tests/doctor_database.rs::advice_about_tls_helps`.
    #[error(
        "its certificate is refused: {0}\n  give it a valid certificate for its name in `servers`, and put that of the \
         authority into ca_file. A self-signed one goes into ca_file itself, and is made with `openssl req -x509 \
         -newkey rsa:2048 -nodes -days 365 -subj /CN=NAME -addext subjectAltName=DNS:NAME -addext \
         basicConstraints=critical,CA:FALSE -keyout server.key -out server.crt`"
    )]
    Certificate(String),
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

/// The conditions under which a server's commits count as durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Demands {
    /// The server flushes each commit, and a synchronous standby has it.
    Standbys,
    /// The server flushes each commit.
    OwnDisk,
    /// The storage of Amazon Aurora makes each commit durable, whatever the settings say.
    Nothing,
}

impl Demands {
    /// Returns the first setting with which a server could lose acknowledged commits, or `None` if all are safe.
    pub(crate) fn problem(self, has_fsync: bool, has_full_pages: bool, has_standby: bool) -> Option<Problem> {
        match self {
            Self::Nothing => None,
            _ if !has_fsync => Some(Problem::NoFsync),
            _ if !has_full_pages => Some(Problem::NoFullPages),
            Self::Standbys if !has_standby => Some(Problem::NoStandby),
            Self::Standbys | Self::OwnDisk => None,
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
    /// `true` if the role can read positions of the write-ahead log. Amazon Aurora has no such log, and refuses that.
    pub(crate) shows_positions: bool,
    /// `true` for Amazon Aurora, whose storage does the work of `fsync` and `full_page_writes`.
    is_aurora: bool,
    has_fsync: bool,
    has_full_pages: bool,
    has_standby: bool,
    clock: Timestamp,
}

/// Identity of a database, and its PostgreSQL timeline: a number that grows whenever a standby takes over. If two
/// servers of the same database both claim to be the primary, the one with the higher timeline is the real one.
/// The default value stands for a server that does not tell.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct History {
    database: String,
    pub(crate) timeline: u32,
}

/// A position in the write-ahead log of one primary.
#[derive(Clone, Debug)]
pub(crate) struct WalPosition {
    pub(crate) history: History,
    pub(crate) bytes: i64,
}

impl History {
    /// Returns `true` if `newer` has the same database and a higher timeline than `self`. Then a standby has been
    /// promoted since, and a server that still reports `self` is no longer the primary.
    pub(crate) fn is_before(&self, newer: &Self) -> bool {
        self.database == newer.database && self.timeline < newer.timeline
    }

    /// Asks a primary. Returns `None` if it does not tell.
    fn read(session: &Session) -> Result<Option<Self>, Failure> {
        let rows = match session.query(HISTORY, &[], 0) {
            Err(failure @ Failure::Refused { .. }) if !failure.may_pass() => return Ok(None),
            rows => rows?,
        };
        let timeline: String = get(&rows, 1)?;
        let timeline = u32::from_str_radix(&timeline, 16)
            .map_err(|_| Failure::Malformed(format!("the timeline {timeline}")))?;
        Ok(Some(Self { database: get(&rows, 0)?, timeline }))
    }
}

/// SQL query for the fields of `ServerState` that every server tells.
const STATE: &str = "
SELECT NOT (pg_is_in_recovery() OR current_setting('transaction_read_only')::bool),
  to_regproc('aurora_version') IS NOT NULL,
  current_setting('fsync')::bool,
  current_setting('full_page_writes')::bool,
  current_setting('synchronous_standby_names') <> '',
  floor(extract(epoch FROM clock_timestamp()) * 1000)::int8";

/// SQL query for the position up to which a primary has flushed its write-ahead log.
pub(crate) const FLUSHED: &str = "SELECT (pg_current_wal_flush_lsn() - '0/0')::int8";

/// SQL query for the fields of a primary's `History`. The timeline is the first 8 characters of the name of the current
/// WAL file. The last column only shows that the role may call the function with which commits are proven.
const HISTORY: &str = "
SELECT system_identifier::text, left(pg_walfile_name(pg_current_wal_lsn()), 8), pg_current_wal_flush_lsn()::text
FROM pg_control_system()";

impl ServerState {
    pub(crate) fn read(session: &Session) -> Result<Self, Failure> {
        let rows = session.query(STATE, &[], 0)?;
        let takes_writes = get(&rows, 0)?;
        let history = if takes_writes { History::read(session)? } else { None };
        Ok(Self {
            takes_writes,
            shows_positions: history.is_some(),
            history: history.unwrap_or_default(),
            is_aurora: get(&rows, 1)?,
            has_fsync: get(&rows, 2)?,
            has_full_pages: get(&rows, 3)?,
            has_standby: get(&rows, 4)?,
            clock: Timestamp(get::<i64>(&rows, 5)?.unsigned_abs()),
        })
    }

    /// Returns the conditions that this server has to meet under `config`.
    pub(crate) const fn demands(&self, config: &Config) -> Demands {
        if config.needs_standby() {
            Demands::Standbys
        } else if config.has_replicated_storage && self.is_aurora {
            Demands::Nothing
        } else {
            Demands::OwnDisk
        }
    }

    /// Returns the first setting with which this PostgreSQL server could lose acknowledged commits, or `None` if its
    /// settings are safe.
    pub(crate) fn problem(&self, demands: Demands) -> Option<Problem> {
        // An operator of Aurora cannot change these settings, and needs the advice about replicated storage.
        if self.is_aurora && demands != Demands::Nothing && !(self.has_fsync && self.has_full_pages) {
            return Some(Problem::NoStandby);
        }
        let lacks_positions = demands == Demands::Standbys && !self.shows_positions;
        demands
            .problem(self.has_fsync, self.has_full_pages, self.has_standby)
            .or(lacks_positions.then_some(Problem::NoPositions))
    }

    /// Returns a problem if the clock of the database differs too much from that of this machine. `before` and `after`
    /// are this machine's times before and after the database's clock was read.
    pub(crate) fn clock_problem(&self, before: Timestamp, after: Timestamp) -> Option<Problem> {
        let difference = clock_difference_ms(self.clock, before, after);
        (difference > CLOCK_DIFFERENCE_MS).then_some(Problem::Clock(difference))
    }
}

/// Returns the least difference of another clock from this machine's, which showed `before` and `after` around its reading.
pub(crate) fn clock_difference_ms(other: Timestamp, before: Timestamp, after: Timestamp) -> u64 {
    before.millis_since(other).max(other.millis_since(after))
}

#[cfg(test)]
mod tests {
    use super::*;

    const GOOD: ServerState = ServerState {
        takes_writes: true,
        history: History { database: String::new(), timeline: 1 },
        shows_positions: true,
        is_aurora: false,
        has_fsync: true,
        has_full_pages: true,
        has_standby: true,
        clock: Timestamp(50_000),
    };

    #[test]
    fn setting_that_can_lose_data_is_a_problem() {
        let alone = ServerState { has_standby: false, ..GOOD };
        assert_eq!(alone.problem(Demands::OwnDisk), None);
        assert_eq!(alone.problem(Demands::Standbys), Some(Problem::NoStandby));
        for demands in [Demands::Standbys, Demands::OwnDisk] {
            let without = |state: ServerState| state.problem(demands);
            assert_eq!(GOOD.problem(demands), None);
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
