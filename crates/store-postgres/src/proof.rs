//! Proves after a commit that the standbys have it.
//!
//! The answer to a commit is no proof. When `synchronous_standby_names` is emptied, PostgreSQL ends all waits for
//! standbys, and reports success without a warning. The setting may be back before anybody looks. Commits also do not
//! wait just after it is set, until the checkpointer has read it, which a checkpoint can delay for seconds.
//!
//! So one more query follows on the same connection, and is repeated until as many synchronous standbys as the setting
//! now asks for have flushed the commit. No setting is a proof: the checkpointer, which switches the
//! waits on and off, reads the configuration later than the sessions, and the file may have changed in between.
//!
//! PostgreSQL does not tell the position of a commit, so any later position of the primary stands for it. After a slow commit,
//! the primary is far ahead with those of other sessions, and a wait for them would double the time. So the position counts
//! at which the monitor first saw the commit wait, if it did.
//!
//! A role without `pg_read_all_stats` sees only the names of the connected standbys, and the positions of their replication
//! slots, which it awaits in the same way. A standby may have no slot, so this role also needs a weaker proof: the server is known to
//! make commits wait, and the session has not reloaded its configuration since that was seen. After a reload it tests that commits
//! wait, and then commits once more, because the wait of a commit covers all earlier ones. Both miss a connected standby without a
//! slot that is behind, if the checkpointer reads an emptied setting after that test.

use std::time::Duration;

use tokio_postgres::Row;
use tokio_postgres::error::SqlState;

use crate::check::{Demands, Problem};
use crate::copies::standby_names;
use crate::error::Failure;
use crate::pooler::Tagged;
use crate::session::{DUMMY_WRITE, Session, UNCONFIRMED, get, value};
use crate::wait::now;

/// Query for the session's tag and the server's settings. It calls no function that a managed service may refuse.
const SETTINGS: &str = "
SELECT current_setting('iris.session', true),
  current_setting('fsync')::bool,
  current_setting('full_page_writes')::bool,
  current_setting('synchronous_standby_names')";

/// Query for the columns of [`SETTINGS`], and then the other fields of [`Replicated`]. It calls the function behind the view `pg_stat_replication`, because the view
/// also copies the state of every session. After a fail-over, a standby may report a position of the former primary. So
/// only one that this primary has sent counts.
const REPLICATED: &str = "
SELECT current_setting('iris.session', true),
  current_setting('fsync')::bool,
  current_setting('full_page_writes')::bool,
  current_setting('synchronous_standby_names'),
  pg_conf_load_time()::text,
  (pg_current_wal_flush_lsn() - '0/0')::int8,
  CASE WHEN pg_has_role('pg_read_all_stats', 'USAGE') THEN ARRAY (
    SELECT (flush_lsn - '0/0')::int8 FROM pg_stat_get_wal_senders()
    WHERE sync_state IN ('sync', 'quorum') AND flush_lsn <= sent_lsn
  ) END";

/// Query for the name of each connected standby, and the position of its slot, which follows what the standby has flushed. Every role
/// may read both. The position is null without a slot.
const SLOTS: &str = "
SELECT application_name, CASE WHEN slot_type = 'physical' THEN coalesce(restart_lsn - '0/0', 0)::int8 END
FROM pg_stat_replication LEFT JOIN pg_replication_slots ON active_pid = pid";

/// First `statement_timeout` of [`commit_until_cancelled`]. Each further attempt has twice as long, up to [`LONGEST_PAUSE`].
const FIRST_TIMEOUT: Duration = Duration::from_millis(4);
/// First pause between two queries for the standbys, which are usually only a moment behind. Each further pause is twice as
/// long, up to [`LONGEST_PAUSE`].
const FIRST_PAUSE: Duration = Duration::from_micros(100);
/// Longest pause between two queries for the standbys.
const LONGEST_PAUSE: Duration = Duration::from_millis(32);

/// State with which one connection proves its commits.
#[derive(Default)]
pub(crate) struct Prover {
    /// Load time of the configuration under which commits are known to wait for the standbys. Only a role that cannot see
    /// them needs it.
    waits_under: Option<String>,
}

/// State of the replication, as a session of the primary sees it.
struct Replicated {
    /// Time at which the session has last read the server's configuration.
    loaded: String,
    /// Number of standbys for which a commit has to wait.
    required: usize,
    /// Position up to which the primary has flushed its write-ahead log.
    primary: i64,
    /// The same position of each synchronous standby. `None` if the role may not see them.
    standbys: Option<Vec<i64>>,
    /// In that case, the position of the slot of each named standby that is connected. `None` for one without a slot.
    slots: Vec<Option<i64>>,
}

impl Prover {
    /// Returns when the standbys have all that `connection` has committed or read. Only checks the session and the settings
    /// if `demands` include no standbys. Returns a position of the write-ahead log that is not before the end of all that,
    /// if one is known.
    ///
    /// # Errors
    /// There is no proof, so the connection's statements since the last proof are in doubt.
    pub(crate) fn prove(&mut self, connection: &Tagged, demands: Demands) -> Result<Option<i64>, Failure> {
        self.find_proof(connection, demands).map_err(|failure| match failure {
            Failure::Unsafe(_) => failure,
            // A refusal would tell the caller that its own statements have changed nothing.
            other => Failure::InDoubt(other.to_string()),
        })
    }

    fn find_proof(&mut self, connection: &Tagged, demands: Demands) -> Result<Option<i64>, Failure> {
        if demands != Demands::Standbys {
            check_settings(connection, &connection.session.query_prepared(SETTINGS)?, demands)?;
            return Ok(None);
        }
        let observed = connection.session.commit_end();
        let found = Replicated::read(connection)?;
        let target = observed.unwrap_or(found.primary);
        let found = await_standbys(connection, found, target)?;
        if found.standbys.is_none() && self.waits_under.as_ref() != Some(&found.loaded) {
            self.commit_again(connection, found)?;
        }
        Ok(Some(target))
    }

    /// Commits a dummy write once commits wait, and checks that the configuration has been that of `found` all the time.
    fn commit_again(&mut self, connection: &Tagged, found: Replicated) -> Result<(), Failure> {
        await_a_cancelled_wait(&connection.session)?;
        connection.session.query_proven("SELECT 1", &[], 0)?;
        if Replicated::read(connection)?.loaded != found.loaded {
            return Err(Failure::InDoubt(
                "the database has reloaded its configuration during a commit".to_owned(),
            ));
        }
        self.waits_under = Some(found.loaded);
        Ok(())
    }
}

impl Replicated {
    /// Asks the primary. Fails if the session or the settings are no longer safe, as they were when `connection` was opened.
    fn read(connection: &Tagged) -> Result<Self, Failure> {
        let rows = connection.session.query_prepared(REPLICATED)?;
        let required = check_settings(connection, &rows, Demands::Standbys)?;
        let standbys: Option<Vec<i64>> = get(&rows, 6)?;
        let mut slots = Vec::new();
        if standbys.is_none() {
            let names = standby_names(&get::<String>(&rows, 3)?);
            for row in connection.session.query_prepared(SLOTS)? {
                let name: String = value(&row, 0)?;
                if names.iter().any(|named| named == "*" || named.eq_ignore_ascii_case(&name)) {
                    slots.push(value(&row, 1)?);
                }
            }
        }
        Ok(Self { loaded: get(&rows, 4)?, required, primary: get(&rows, 5)?, standbys, slots })
    }

    fn has_quorum_at(&self, target: i64) -> bool {
        let count = match &self.standbys {
            Some(standbys) => standbys.iter().filter(|flushed| **flushed >= target).count(),
            None => self.slots.iter().filter(|slot| slot.is_none_or(|flushed| flushed >= target)).count(),
        };
        count >= self.required
    }
}

/// Checks the columns of [`SETTINGS`] in `rows`, and returns the number of standbys for which a commit has to wait.
fn check_settings(connection: &Tagged, rows: &[Row], demands: Demands) -> Result<usize, Failure> {
    if get::<Option<String>>(rows, 0)?.as_ref() != Some(&connection.tag) {
        return Err(Failure::Unsafe(Problem::Pooler));
    }
    let required = required_standbys(&get::<String>(rows, 3)?);
    match demands.problem(get(rows, 1)?, get(rows, 2)?, required > 0) {
        Some(problem) => Err(Failure::Unsafe(problem)),
        None => Ok(required),
    }
}

/// Waits until enough standbys have reached the position `target`, and returns their state then. `found` is the present one.
fn await_standbys(connection: &Tagged, mut found: Replicated, target: i64) -> Result<Replicated, Failure> {
    let began = now();
    let mut pause = FIRST_PAUSE;
    while !found.has_quorum_at(target) {
        connection.session.check_is_primary(began)?;
        if now() - began >= connection.session.time_limit() {
            return Err(Failure::InDoubt(UNCONFIRMED.to_owned()));
        }
        std::thread::park_timeout(pause);
        pause = (2 * pause).min(LONGEST_PAUSE);
        found = Replicated::read(connection)?;
    }
    Ok(found)
}

/// Returns when the server has cancelled the wait of a dummy commit for a standby, which shows that commits wait. After an
/// error the session may still have a `statement_timeout`, and has to be closed.
fn await_a_cancelled_wait(session: &Session) -> Result<(), Failure> {
    let deadline = now() + session.time_limit();
    let mut timeout = FIRST_TIMEOUT;
    while now() < deadline {
        set_statement_timeout(session, timeout)?;
        match session.causes_warning(&commit_until_cancelled()) {
            Ok(true) => return set_statement_timeout(session, Duration::ZERO),
            Err(failure) if !failure.is(&SqlState::QUERY_CANCELED) => return Err(failure),
            _ => timeout = (2 * timeout).min(LONGEST_PAUSE),
        }
    }
    Err(Failure::InDoubt("commits do not wait for a standby yet".to_owned()))
}

/// Returns a statement that commits dummy writes until its `statement_timeout` is over. If that happens while a commit waits
/// for a standby, the server ends the wait with a warning. At any other moment it ends the statement with an error.
fn commit_until_cancelled() -> String {
    format!(
        "DO $$ BEGIN
          WHILE clock_timestamp() < statement_timestamp() + current_setting('statement_timeout')::interval LOOP
            {DUMMY_WRITE};
            COMMIT;
          END LOOP;
        END $$"
    )
}

fn set_statement_timeout(session: &Session, timeout: Duration) -> Result<(), Failure> {
    let deadline = now() + session.time_limit();
    loop {
        match session.batch(&format!("SET statement_timeout = {}", timeout.as_millis())) {
            // The earlier timeout also applies to this statement.
            Err(failure) if failure.is(&SqlState::QUERY_CANCELED) && now() < deadline => {}
            set => return set,
        }
    }
}

/// Returns the number of standbys that a value of `synchronous_standby_names` asks for: `a, b` asks for one, and
/// `[FIRST | ANY] 2 (a, b)` for two. PostgreSQL has checked the syntax.
fn required_standbys(setting: &str) -> usize {
    if setting.is_empty() {
        return 0;
    }
    // A parenthesis after a quote is a part of a name.
    let method = setting.split_once('(').map(|(method, _)| method).filter(|method| !method.contains('"'));
    method.and_then(|method| method.split_whitespace().last()?.parse().ok()).unwrap_or(1)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_testkit::postgres::PostgresServer;

    use super::*;
    use crate::runtime::Runtime;

    fn connect(runtime: &Runtime, server: &PostgresServer, user: &str) -> Tagged {
        let mut login = tokio_postgres::Config::new();
        login.host_path(server.socket()).user(user).dbname("postgres");
        Tagged::new(Session::open(&runtime.handle, login, None, Duration::from_secs(60), None).unwrap())
            .unwrap()
    }

    /// The setting is as before when the proof begins, so only the load time shows that it was weaker meanwhile. The
    /// checkpointer has not read it yet, so further commits do not wait either.
    #[test]
    fn commit_under_a_weaker_setting_is_not_proven_after_the_setting_is_back() {
        let server = PostgresServer::start("");
        server.query(crate::SCHEMA);
        server.query(
            "CREATE ROLE plain LOGIN; GRANT USAGE ON SCHEMA iris TO plain; GRANT ALL ON iris.proof TO plain",
        );
        let _standby = server.standby("one");
        let runtime = Runtime::start().unwrap();
        for (user, weaker) in [("postgres", ""), ("postgres", "ANY 1 (one, two)"), ("plain", "")] {
            // This role notices an absent standby, but not how far one without a slot is.
            let _second = (user == "plain").then(|| server.standby("two"));
            server.set_standby_names("ANY 2 (one, two)");
            let mut connection = connect(&runtime, &server, user);
            let waits_under = Some(Replicated::read(&connection).unwrap().loaded);
            let mut prover = Prover { waits_under };
            if user == "plain" {
                prover.prove(&connection, Demands::Standbys).unwrap();
            }
            server.set_standby_names(weaker);
            connection.session.query_proven("SELECT 1", &[], 0).unwrap();
            server.freeze_checkpointer();
            server.set_standby_names("ANY 2 (one, two)");
            connection.session.set_time_limit(Duration::from_secs(1));
            let proven = prover.prove(&connection, Demands::Standbys);
            assert!(matches!(proven, Err(Failure::InDoubt(_))), "{user}, {weaker}: {proven:?}");
            server.resume();
        }
    }

    /// The sessions keep their setting and their load time, so only the positions of the standbys show the loss.
    #[test]
    fn commit_is_not_proven_after_only_the_checkpointer_has_read_an_emptied_setting() {
        let server = PostgresServer::start("");
        server.query(crate::SCHEMA);
        let runtime = Runtime::start().unwrap();
        server.freeze_checkpointer();
        server.set_standby_names("absent");
        let mut connection = connect(&runtime, &server, "postgres");
        let waits_under = Some(Replicated::read(&connection).unwrap().loaded);
        server.query("ALTER SYSTEM SET synchronous_standby_names = ''");
        server.resume();
        connection.session.query_proven("SELECT 1", &[], 0).unwrap();
        assert_eq!(Some(Replicated::read(&connection).unwrap().loaded), waits_under);
        connection.session.set_time_limit(Duration::from_secs(1));
        let proven = Prover { waits_under }.prove(&connection, Demands::Standbys);
        assert!(matches!(proven, Err(Failure::InDoubt(_))), "{proven:?}");
    }

    /// The same for a role without `pg_read_all_stats`. Another standby is connected throughout, but is not named.
    #[test]
    fn role_that_sees_no_standbys_proves_a_commit_by_their_slots() {
        let server = PostgresServer::start("");
        server.query("CREATE ROLE plain LOGIN");
        server.query("SELECT pg_create_physical_replication_slot('one')");
        let _unnamed = server.standby("unnamed");
        let mut standby = server.standby("one");
        standby.configure("primary_slot_name = one");
        standby.reload();
        server.wait_until("SELECT active FROM pg_replication_slots", "t");
        server.set_standby_names("one");
        let runtime = Runtime::start().unwrap();
        let mut connection = connect(&runtime, &server, "plain");
        let mut prover = Prover { waits_under: Some(Replicated::read(&connection).unwrap().loaded) };
        prover.prove(&connection, Demands::Standbys).unwrap();

        standby.freeze();
        server.query("SET synchronous_commit = local; CREATE TABLE unconfirmed ()");
        connection.session.set_time_limit(Duration::from_secs(1));
        let behind = prover.prove(&connection, Demands::Standbys);
        assert!(matches!(behind, Err(Failure::InDoubt(_))), "{behind:?}");
        standby.kill();
        server.wait_until("SELECT count(*) FROM pg_stat_replication", "1");
        let absent = prover.prove(&connection, Demands::Standbys);
        assert!(matches!(absent, Err(Failure::InDoubt(_))), "{absent:?}");
    }

    #[test]
    fn session_and_settings_are_checked_after_each_commit() {
        let server = PostgresServer::start("");
        let runtime = Runtime::start().unwrap();
        let connection = connect(&runtime, &server, "postgres");
        let problem = |demands| match Prover::default().prove(&connection, demands) {
            Err(Failure::Unsafe(problem)) => Some(problem),
            proven => proven.map(|_| None).unwrap(),
        };
        assert_eq!(problem(Demands::OwnDisk), None);
        assert_eq!(problem(Demands::Standbys), Some(Problem::NoStandby));
        server.configure("fsync = off");
        server.reload();
        server.wait_until("SHOW fsync", "off");
        assert_eq!(problem(Demands::OwnDisk), Some(Problem::NoFsync));
        connection.session.batch("RESET ALL").unwrap();
        assert_eq!(problem(Demands::OwnDisk), Some(Problem::Pooler));
    }

    #[test]
    fn required_number_is_found_in_every_form_of_the_setting() {
        let cases = [
            ("", 0),
            ("db2", 1),
            ("2, 3", 1),
            ("*", 1),
            ("2 (a, b)", 2),
            ("first 3(a,b,c)", 3),
            (r#" ANY 2 ("db-2", "db (3)")"#, 2),
            (r#""db 2 (old)", b"#, 1),
        ];
        for (setting, required) in cases {
            assert_eq!(required_standbys(setting), required, "{setting}");
        }
    }

    #[test]
    fn quorum_needs_the_required_number_of_standbys_at_the_target() {
        let found = |required, standbys| Replicated {
            loaded: String::new(),
            required,
            primary: 9,
            standbys,
            slots: Vec::new(),
        };
        assert!(found(1, Some(vec![3, 7])).has_quorum_at(7));
        assert!(!found(1, Some(vec![3, 7])).has_quorum_at(8));
        assert!(!found(2, Some(vec![3, 7])).has_quorum_at(7));
        assert!(!found(1, None).has_quorum_at(0));
    }
}
