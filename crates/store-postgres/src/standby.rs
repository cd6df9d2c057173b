//! A standby server, as a core sees it that waits beside it for the loss of the primary's region.

use tokio_postgres::types::Type;

use crate::check::Problem;
use crate::config::Config;
use crate::error::{Failure, OpenError};
use crate::servers::Servers;
use crate::session::{Session, get};

/// Query for the server's role, its replayed position, the age in milliseconds of the last replayed commit, and the role's
/// right to promote the server.
const STATE: &str = "
SELECT pg_is_in_recovery(), (pg_last_wal_replay_lsn() - '0/0')::int8,
  (1000 * extract(epoch FROM clock_timestamp() - pg_last_xact_replay_timestamp()))::int8,
  has_function_privilege('pg_promote(boolean, integer)', 'EXECUTE')";

/// The first server of a configuration, which need not take writes.
pub struct StandbyServer {
    servers: Servers,
    session: Option<Session>,
}

/// The state of a [`StandbyServer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StandbyState {
    Following {
        /// Position up to which the write-ahead log is replayed.
        replayed: i64,
        /// Milliseconds since the last replayed commit was made, by the clocks of two machines. `None` before the first.
        behind_ms: Option<i64>,
        may_promote: bool,
    },
    /// The server takes writes.
    Promoted,
    /// The server is behind a pooler with which it could not be used after its promotion: see [`Problem::Pooler`].
    Pooled,
}

impl StandbyServer {
    /// Prepares a connection, which is opened when it is needed.
    ///
    /// # Errors
    /// [`OpenError::NoTls`] and [`OpenError::NoThread`].
    pub fn new(config: Config) -> Result<Self, OpenError> {
        Ok(Self { servers: Servers::new(config)?, session: None })
    }

    /// Asks the server for its state.
    ///
    /// # Errors
    /// The reason for which it is not known, as a sentence for the operator.
    pub fn state(&mut self) -> Result<StandbyState, String> {
        let state = self.ask(|session| {
            let rows = session.query(STATE, &[], 0)?;
            if !get::<bool>(&rows, 0)? {
                return Ok(StandbyState::Promoted);
            }
            let replayed = get::<Option<i64>>(&rows, 1)?.unwrap_or_default();
            Ok(StandbyState::Following { replayed, behind_ms: get(&rows, 2)?, may_promote: get(&rows, 3)? })
        });
        match state {
            Err(Failure::Unsafe(Problem::Pooler)) => Ok(StandbyState::Pooled),
            state => state.map_err(|failure| no_answer(&failure)),
        }
    }

    /// Tells the server to become a primary. It first replays what it has received, so [`Self::state`] says when it is one.
    ///
    /// # Errors
    /// As [`Self::state`]. The server may have got the order.
    pub fn promote(&mut self) -> Result<(), String> {
        let asked = self.ask(|session| session.query("SELECT pg_promote($1)", &[(&false, Type::BOOL)], 0));
        asked.map(drop).map_err(|failure| no_answer(&failure))
    }

    /// Runs `question` on the connection, which is given up if that fails.
    fn ask<T>(&mut self, question: impl FnOnce(&Session) -> Result<T, Failure>) -> Result<T, Failure> {
        let session = self.session.take().map_or_else(|| self.servers.connect_to_first(), Ok)?;
        let answer = question(&session)?;
        self.session = Some(session);
        Ok(answer)
    }
}

fn no_answer(failure: &Failure) -> String {
    format!("the copy does not answer: {failure}")
}
