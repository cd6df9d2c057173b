//! Reads what the sessions of a PostgreSQL server are doing.
//!
//! Closing a connection does not end its statement. A commit that waits for a standby keeps its session, its locks and
//! its place among the server's connections until a standby has it.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::error::Failure;
use crate::session::{Session, get, value};

/// Query for the fields of the calling session's [`Backend`].
const OWN: &str = "
SELECT pid, (extract(epoch FROM backend_start) * 1e6)::int8 FROM pg_stat_get_activity(pg_backend_pid())";

/// Query for each session of this role: its [`Backend`], whether it is idle, whether it waits for a standby, and the
/// milliseconds since its statement began.
const ALL: &str = "
SELECT pid, (extract(epoch FROM backend_start) * 1e6)::int8,
  coalesce(state LIKE 'idle%', false), coalesce(wait_event = 'SyncRep', false),
  greatest(extract(epoch FROM clock_timestamp() - query_start) * 1000, 0)::int8
FROM pg_stat_activity WHERE usename = session_user";

/// The process that serves a session. Its start is a part of its identity, because process ids are used again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Backend {
    pid: i32,
    /// Microseconds since 1970. `None` if the role may not see it.
    started: Option<i64>,
}

/// The present work of a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Activity {
    Idle,
    /// The session carries out a statement, or the server does not tell.
    Working,
    /// The session has flushed a commit, and waits for the standbys. The duration is the age of its statement.
    AwaitsStandbys(Duration),
}

/// The activities of all sessions of the role of Iris on one server.
pub(crate) struct Activities(BTreeMap<Backend, Activity>);

impl Backend {
    pub(crate) fn of(session: &Session) -> Result<Self, Failure> {
        let rows = session.query(OWN, &[], 0)?;
        Ok(Self { pid: get(&rows, 0)?, started: get(&rows, 1)? })
    }
}

impl Activities {
    pub(crate) fn read(session: &Session) -> Result<Self, Failure> {
        let mut activities = BTreeMap::new();
        for row in session.query_prepared(ALL)? {
            let activity = if value(&row, 3)? {
                Activity::AwaitsStandbys(Duration::from_millis(value::<i64>(&row, 4)?.unsigned_abs()))
            } else if value(&row, 2)? {
                Activity::Idle
            } else {
                Activity::Working
            };
            activities.insert(Backend { pid: value(&row, 0)?, started: value(&row, 1)? }, activity);
        }
        Ok(Self(activities))
    }

    /// Returns the activity of a session, or `None` if it has ended.
    pub(crate) fn of(&self, backend: Backend) -> Option<Activity> {
        self.0.get(&backend).copied()
    }

    /// Returns the age of the oldest statement that waits for the standbys, or `None` if none does.
    pub(crate) fn longest_standby_wait(&self) -> Option<Duration> {
        let age = |activity: &Activity| match activity {
            Activity::AwaitsStandbys(age) => Some(*age),
            Activity::Idle | Activity::Working => None,
        };
        self.0.values().filter_map(age).max()
    }
}
