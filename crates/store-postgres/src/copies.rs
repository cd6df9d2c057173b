//! Waits until every standby that `synchronous_standby_names` names has flushed a commit, and watches the recovery copy.
//!
//! A commit waits only for some of the standbys. PostgreSQL has one write-ahead log for all data, and tells how far each
//! standby has flushed it. So a standby that has reached the primary's present position has every earlier commit.

use std::sync::Arc;
use std::time::Duration;

use iris_server_limits::COPIES_WAIT_MS_MAX;
use iris_store::{Copies, StoreError};
use iris_types::{LogId, Position};
use tokio_postgres::types::Type;

use crate::check::FLUSHED;
use crate::engine::PostgresEngine;
use crate::error::Failure;
use crate::logs::counter;
use crate::pool::Pool;
use crate::session::{Session, get, value};
use crate::wait::now;

/// Query for the last position of a log, and the setting that names the standbys. The log's position shows that no
/// fail-over has lost the chunk.
const TARGET: &str =
    "SELECT position, current_setting('synchronous_standby_names') FROM iris.log WHERE log = $1";

/// Query for the name and the flushed position of each connected standby, for the role's right to see positions, and for the
/// setting that names the standbys. After a fail-over, a standby may report a position of the former primary. So only one that
/// this primary has sent counts.
const STANDBYS: &str = "
SELECT application_name, CASE WHEN state = 'streaming' AND flush_lsn <= sent_lsn THEN (flush_lsn - '0/0')::int8 END,
  pg_has_role('pg_read_all_stats', 'USAGE'), current_setting('synchronous_standby_names')
FROM pg_stat_replication WHERE state IS DISTINCT FROM 'backup'";

/// Query for the position up to which the primary has flushed its write-ahead log, the least such position of the standbys
/// with a name, and the role's right to see the latter. A standby that has reconnected may be listed twice for a while.
const PROGRESS: &str = "
SELECT (pg_current_wal_flush_lsn() - '0/0')::int8, (min(flush_lsn) - '0/0')::int8, pg_has_role('pg_read_all_stats', 'USAGE')
FROM pg_stat_replication WHERE lower(application_name) = lower($1) AND state = 'streaming' AND flush_lsn <= sent_lsn";

const HAS_RIGHT: &str = "SELECT pg_has_role('pg_read_all_stats', 'USAGE')";

const NO_RIGHT: &str = "the role of Iris may not see the standbys: GRANT pg_read_all_stats TO that role";

/// First pause between two queries for the standbys. Each further pause is twice as long, up to [`LONGEST_PAUSE`].
const FIRST_PAUSE: Duration = Duration::from_millis(1);
/// Longest pause between two queries for the standbys.
const LONGEST_PAUSE: Duration = Duration::from_millis(32);

/// A standby that is connected to the primary.
struct Standby {
    name: String,
    /// Position up to which the standby has flushed the write-ahead log. `None` if it has not reported one yet.
    flushed: Option<i64>,
}

/// Reason why a named standby does not have a commit.
#[derive(Debug, PartialEq, Eq)]
enum Lack {
    NotConnected(String),
    Behind(String),
}

/// The standby that [`crate::Config::recovery_standby`] names, with a connection of its own to the primary.
pub struct RecoveryCopy {
    name: String,
    connection: Pool,
}

impl RecoveryCopy {
    /// Returns two positions of the write-ahead log: the end of all commits so far, and the end of those that the standby has
    /// flushed.
    ///
    /// # Errors
    /// The reason for which they are not known, as a sentence for the operator.
    pub fn progress(&self) -> Result<(u64, u64), String> {
        let found = self.connection.with(|session| {
            let rows = session.query(PROGRESS, &[(&self.name, Type::TEXT)], 0)?;
            Ok((get::<i64>(&rows, 0)?, get::<Option<i64>>(&rows, 1)?, get::<bool>(&rows, 2)?))
        });
        match found.map_err(|failure| format!("the database does not answer: {failure}"))? {
            (_, _, false) => Err(NO_RIGHT.to_owned()),
            (_, None, _) => Err(format!("the standby {} does not follow the primary", self.name)),
            (written, Some(copied), _) => Ok((written.unsigned_abs(), copied.unsigned_abs())),
        }
    }
}

impl PostgresEngine {
    /// Returns the recovery copy of the database, if the configuration names one.
    #[must_use]
    pub fn recovery_copy(&self) -> Option<RecoveryCopy> {
        let name = self.0.servers.config().recovery_standby.clone()?;
        Some(RecoveryCopy { name, connection: Pool::new(Arc::clone(&self.0.servers), 1) })
    }

    /// Returns `true` if the role may see how far the standbys are.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn sees_standbys(&self) -> Result<bool, StoreError> {
        Ok(self.0.readers.until_answered(|session, _| get(&session.query(HAS_RIGHT, &[], 0)?, 0))?)
    }

    /// Returns the timeline of the newest primary that was found. It grows with each promotion of a standby.
    #[must_use]
    pub fn timeline(&self) -> u32 {
        self.0.servers.newest().map_or(0, |history| history.timeline)
    }

    /// Carries out [`iris_store::Logs::await_copies`]. All queries use one connection, so all positions are those of
    /// one primary.
    pub(crate) fn await_standbys(&self, log: LogId, at: Position) -> Result<Copies, StoreError> {
        let config = self.0.servers.config();
        let commit_end = self.kept().commit_end(log, at);
        self.0.copy_watchers.with(|session| {
            let rows = session.query(TARGET, &[(&&log.0[..], Type::BYTEA)], 0)?;
            let Some(row) = rows.first() else { return Ok(Err(StoreError::NoSuchLog(log))) };
            if counter(row, 0)? < at.0 {
                return Ok(Err(StoreError::NoSuchPosition { log, position: at }));
            }
            let setting: String = value(row, 1)?;
            let mut names = standby_names(&setting);
            names.extend(config.recovery_standby.clone());
            Ok(Ok(match names[..] {
                _ if setting.is_empty() && config.needs_standby() => {
                    Copies::Incomplete("synchronous_standby_names names no standby".to_owned())
                }
                [] => Copies::Complete,
                // A standby that has failed is not listed anywhere, so only its name shows that it is missing.
                _ if names.iter().any(|name| name == "*") => {
                    Copies::Incomplete("synchronous_standby_names has to name each standby".to_owned())
                }
                _ => {
                    // Standbys that are equally slow never reach the primary's present position in time.
                    let target = match commit_end {
                        Some(end) if self.0.servers.newest().as_ref() == Some(&end.history) => end.bytes,
                        _ => get(&session.query_prepared(FLUSHED)?, 0)?,
                    };
                    wait_for(session, &setting, &names, target)?
                }
            }))
        })?
    }
}

/// Waits until the standbys with these names have flushed the write-ahead log up to `target`. Does not wait for a standby
/// that is not connected. `setting` is the value of `synchronous_standby_names` from which the names are taken.
fn wait_for(session: &Session, setting: &str, names: &[String], target: i64) -> Result<Copies, Failure> {
    let (began, mut pause) = (now(), FIRST_PAUSE);
    loop {
        let mut standbys = Vec::new();
        for row in session.query(STANDBYS, &[], 0)? {
            if !value::<bool>(&row, 2)? {
                return Ok(Copies::Incomplete(NO_RIGHT.to_owned()));
            }
            if value::<String>(&row, 3)? != setting {
                return Ok(Copies::Incomplete(
                    "synchronous_standby_names has changed during the wait".to_owned(),
                ));
            }
            standbys.push(Standby { name: value(&row, 0)?, flushed: value(&row, 1)? });
        }
        let reason = match lack(names, &standbys, target) {
            None => return Ok(Copies::Complete),
            Some(Lack::NotConnected(name)) => format!("the standby {name} is not connected"),
            Some(Lack::Behind(name)) if began.elapsed() >= Duration::from_millis(COPIES_WAIT_MS_MAX) => {
                format!("the standby {name} has not caught up within {COPIES_WAIT_MS_MAX} ms")
            }
            Some(Lack::Behind(_)) => {
                std::thread::park_timeout(pause);
                pause = (2 * pause).min(LONGEST_PAUSE);
                continue;
            }
        };
        return Ok(Copies::Incomplete(reason));
    }
}

/// Returns a named standby that has not flushed up to `target`, or `None` if all have. As in PostgreSQL, names are
/// compared without regard to case.
fn lack(names: &[String], standbys: &[Standby], target: i64) -> Option<Lack> {
    let matches = |name: &str, standby: &Standby| name.eq_ignore_ascii_case(&standby.name);
    if let Some(name) = names.iter().find(|name| !standbys.iter().any(|standby| matches(name, standby))) {
        return Some(Lack::NotConnected(name.clone()));
    }
    let mut named = standbys.iter().filter(|standby| names.iter().any(|name| matches(name, standby)));
    named.find(|standby| standby.flushed < Some(target)).map(|standby| Lack::Behind(standby.name.clone()))
}

/// Returns the names in a value of `synchronous_standby_names`: `a, b`, or `[FIRST | ANY] 1 (a, b)`. A name may be in
/// double quotes, inside which two quotes stand for one. PostgreSQL has checked the syntax.
pub(crate) fn standby_names(setting: &str) -> Vec<String> {
    let (mut names, mut name, mut is_quoted) = (Vec::new(), String::new(), false);
    let mut letters = setting.chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            '"' if is_quoted && letters.next_if_eq(&'"').is_some() => name.push('"'),
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => name.push(letter),
            // The text before the parenthesis is the method and the number of standbys.
            '(' => name.clear(),
            ',' | ')' => names.push(std::mem::take(&mut name)),
            _ if letter.is_ascii_whitespace() => {}
            _ => name.push(letter),
        }
    }
    names.extend((!name.is_empty()).then_some(name));
    names
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_found_in_every_form_of_the_setting() {
        let cases: [(&str, &[&str]); 7] = [
            ("", &[]),
            ("db2", &["db2"]),
            ("db2, db3", &["db2", "db3"]),
            ("2 (a,b , c)", &["a", "b", "c"]),
            ("FIRST 1(*)", &["*"]),
            (r#"ANY 1 ("db-2", "db-3") "#, &["db-2", "db-3"]),
            (r#""a, (b)","say ""c""""#, &["a, (b)", r#"say "c""#]),
        ];
        for (setting, names) in cases {
            assert_eq!(standby_names(setting), names, "{setting}");
        }
    }

    #[test]
    fn every_named_standby_has_to_be_connected_and_caught_up() {
        let standby = |name: &str, flushed| Standby { name: name.to_owned(), flushed };
        let standbys = [standby("A", Some(9)), standby("b", Some(7)), standby("new", None)];
        let lack_of = |setting, target| lack(&standby_names(setting), &standbys, target);
        assert_eq!(lack_of("a, b", 7), None);
        assert_eq!(lack_of("a, b", 8), Some(Lack::Behind("b".to_owned())));
        assert_eq!(lack_of("b, c", 8), Some(Lack::NotConnected("c".to_owned())));
        assert_eq!(lack_of("a, new", 7), Some(Lack::Behind("new".to_owned())));
    }
}
