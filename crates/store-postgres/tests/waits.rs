//! A database that is slow, hangs, or is short of connections.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::time::{Duration, Instant};

use iris_server_limits::DATABASE_WRITERS_PER_WORKER;
use iris_store::{Appended, Copies, Doubt, NewRun, Resolved};
use iris_store_postgres::{Config, Lease, OpenError, PostgresEngine, ServerAddress};
use iris_testkit::postgres::{DEFAULT_PORT, PostgresServer, wait_for};
use iris_testkit::relay::Relay;
use iris_types::{Position, RunName, VnodeId};

use crate::faults::{LOG, append, append_all, check, chunk, quorum, safe};
use crate::support::{config, open};

const SESSIONS: &str = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'iris test'";
const WAITING: &str = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

pub(crate) fn impatient(config: Config) -> Config {
    Config { wait_max: Duration::from_secs(1), ..config }
}

/// The standby confirms the chunk late, and never gets the commit behind it.
#[test]
fn slow_commit_is_awaited_and_does_not_wait_for_later_ones() {
    let (primary, [standby]) = quorum();
    let relay = Relay::between(&standby, &primary);
    let opened = open(safe(&[&primary]));
    let engine = opened.engine();
    engine.logs.create(LOG).unwrap();
    relay.hold();
    std::thread::scope(|scope| {
        let appended = scope.spawn(|| append(&engine, 1));
        primary.wait_until(&format!("{WAITING} AND now() - query_start > '1.5 s'"), "1");
        assert_eq!(engine.registers.peek(""), Ok(vec![]), "a peek waits for no standby");
        while !opened.awaits_standbys() {
            std::thread::yield_now();
        }
        let flushed = primary.query("SELECT pg_current_wal_flush_lsn()");
        standby.wait_until(&format!("SELECT pg_last_wal_replay_lsn() >= '{flushed}'"), "t");
        standby.freeze();
        primary.query("SET synchronous_commit = local; CREATE TABLE later ()");
        assert!(!appended.is_finished());
        relay.release();
        assert_eq!(appended.join().unwrap(), Appended::Committed);
    });
    assert_eq!(engine.logs.await_copies(LOG, Position(1)), Ok(Copies::Complete));
}

/// Repeats a call of an impatient engine until it has an answer. On a busy machine, a healthy database can miss its limit.
pub(crate) fn answered<T, E: ToString>(call: impl Fn() -> Result<T, E>) -> T {
    let mut answer = None;
    wait_for(|| call().map(|value| answer = Some(value)).map_err(|error| error.to_string()));
    answer.unwrap()
}

#[test]
fn commits_do_not_pile_up_while_the_standby_is_away() {
    let (primary, [standby]) = quorum();
    open(safe(&[&primary])).engine().logs.create(LOG).unwrap();
    let opened = answered(|| PostgresEngine::open(impatient(safe(&[&primary]))));
    let engine = opened.engine();
    assert_eq!(answered(|| opened.hold_lease(Lease::Exclusive)), None);
    standby.freeze();
    for _ in 0..5 {
        assert_eq!(append(&engine, 1), Appended::InDoubt(Doubt::NoAnswer));
        assert!(engine.logs.resolve(LOG, Position(1), chunk(1)).is_err());
        assert!(opened.check_commits().is_err());
        assert_eq!(opened.hold_lease(Lease::Exclusive), Ok(None));
    }
    primary.wait_until(&format!("{WAITING} AND now() - query_start > '1 s'"), "1");
    assert_eq!(PostgresEngine::open(impatient(safe(&[&primary]))).err(), Some(OpenError::Unconfirmed));
    primary.wait_until(&format!("{SESSIONS} AND state = 'active'"), "1");
    assert_eq!(primary.query("SELECT count(*) FROM iris.chunk"), "0", "no wait is cancelled");
    standby.resume();
    primary.wait_until(WAITING, "0");
    assert_eq!(answered(|| engine.logs.resolve(LOG, Position(1), chunk(1))), Resolved::Committed);
    check(&open(safe(&[&primary])).engine(), 1);
}

#[test]
fn statements_behind_a_lock_keep_to_their_share_of_connections() {
    let server = PostgresServer::start("max_prepared_transactions = 1");
    open(config(&[&server])).engine().logs.create(LOG).unwrap();
    let engine = answered(|| PostgresEngine::open(impatient(config(&[&server])))).engine();
    server.query("BEGIN; LOCK TABLE iris.log; PREPARE TRANSACTION 'operator'");
    std::thread::scope(|scope| {
        for _ in 0..DATABASE_WRITERS_PER_WORKER {
            scope.spawn(|| (0..4).all(|_| engine.logs.resolve(LOG, Position(1), chunk(1)).is_err()));
        }
    });
    let hanging: usize = server.query(&format!("{SESSIONS} AND wait_event_type = 'Lock'")).parse().unwrap();
    assert!((1..=DATABASE_WRITERS_PER_WORKER).contains(&hanging), "{hanging}");
    server.query("ROLLBACK PREPARED 'operator'");
    server.wait_until(&format!("{SESSIONS} AND state = 'active'"), "0");
    append_all(&engine, 1..=1);
}

/// The former primary goes on answering, and its commits wait for a standby that will never return.
#[test]
fn wait_ends_when_another_server_has_taken_over() {
    let primary = PostgresServer::start("");
    let standby = primary.standby("second");
    primary.set_standby_names("second");
    let opened = open(config(&[&primary, &standby]));
    primary.wait_until("SELECT sync_state FROM pg_stat_replication", "sync");
    opened.engine().logs.create(LOG).unwrap();
    assert_eq!(standby.query("SELECT pg_promote()"), "t");
    let engine = opened.engine();
    let error = engine.logs.resolve(LOG, Position(1), chunk(1)).unwrap_err().to_string();
    assert!(error.contains("a standby has taken over"), "{error}");
    append_all(&engine, 1..=1);
    assert_eq!(standby.query("SELECT count(*) FROM iris.chunk"), "1");
}

#[test]
fn standby_that_was_promoted_and_then_stopped_ends_no_later_wait() {
    let primary = PostgresServer::start("");
    let mut standby = primary.standby("second");
    let engine = open(config(&[&primary, &standby])).engine();
    engine.logs.create(LOG).unwrap();
    primary.query(
        "CREATE FUNCTION dawdle() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.5); RETURN NEW; END';
         CREATE TRIGGER dawdle BEFORE INSERT ON iris.chunk FOR EACH ROW EXECUTE FUNCTION dawdle()",
    );
    primary.set_standby_names("second");
    primary.wait_until("SELECT sync_state FROM pg_stat_replication", "sync");
    assert_eq!(standby.query("SELECT pg_promote()"), "t");
    let error = engine.logs.resolve(LOG, Position(1), chunk(1)).unwrap_err().to_string();
    assert!(error.contains("a standby has taken over"), "{error}");
    standby.kill();
    primary.set_standby_names("");
    primary.wait_until(WAITING, "0");
    assert_eq!(append(&engine, 1), Appended::Committed);
}

#[test]
fn reads_and_writes_share_the_only_connection() {
    let server = PostgresServer::start("");
    server.query("CREATE ROLE iris LOGIN; GRANT CREATE ON DATABASE postgres TO iris");
    let opened = open(Config { user: "iris".to_owned(), ..config(&[&server]) });
    server.query("ALTER ROLE iris CONNECTION LIMIT 1");
    assert!(matches!(opened.connect_ahead(), Err(OpenError::NoConnection(_))));
    let engine = opened.engine();
    std::thread::scope(|scope| {
        for number in 0..4 {
            let engine = &engine;
            scope.spawn(move || {
                let run =
                    NewRun { vnode: VnodeId(1), name: RunName([number; 16]), blocks: vec![vec![7].into()] };
                engine.runs.put(vec![run.clone()]).unwrap();
                assert_eq!(engine.runs.get(&run.places().collect::<Vec<_>>()), [Ok(vec![7].into())]);
            });
        }
    });
}

mod long {
    use super::*;

    const CAUGHT_UP: &str =
        "SELECT count(*) FROM pg_stat_replication WHERE flush_lsn >= pg_current_wal_flush_lsn()";

    #[test]
    fn standbys_that_are_absent_or_frozen_are_reported_as_missing() {
        let (primary, [_first, second]) = quorum();
        let opened = open(Config { recovery_standby: Some("copy".to_owned()), ..safe(&[&primary]) });
        let mut watch = opened.replication_watch();
        let start = Instant::now();
        assert_eq!(watch.read_at(start).unwrap().missing, ["copy"]);
        second.freeze();
        opened.check_commits().unwrap();
        assert_eq!(watch.read_at(start).unwrap().missing, ["copy"]);
        // Standbys that stay behind count as stalled, so the one that runs must have caught up.
        primary.wait_until(CAUGHT_UP, "1");
        let found = watch.read_at(start + Duration::from_secs(10)).unwrap();
        assert_eq!(found.missing, ["standby1", "copy"]);
        assert_eq!((found.standbys.len(), found.clock_difference_ms), (2, 0));
        assert_eq!(found.following, Some(1));
    }

    #[test]
    fn standbys_are_counted_whether_or_not_they_are_named() {
        let (primary, [_first, mut second]) = quorum();
        let _copy = primary.standby("copy");
        primary.set_standby_names("standby0");
        primary.query("CREATE ROLE plain LOGIN; GRANT CREATE ON DATABASE postgres TO plain");
        let recovery_standby = Some("copy".to_owned());
        let opened = open(Config { user: "plain".to_owned(), recovery_standby, ..safe(&[&primary]) });
        let seen = |streaming| {
            primary
                .wait_until("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'", streaming);
            let found = opened.replication_watch().read().unwrap();
            assert!(found.missing.is_empty());
            (found.following, found.hides_standbys)
        };
        assert_eq!(seen("3"), (Some(2), true));
        primary.query("GRANT pg_read_all_stats TO plain");
        assert_eq!(seen("3"), (Some(2), false));
        second.kill();
        assert_eq!(seen("2"), (Some(1), false));
    }

    fn through(relay: &Relay) -> Config {
        let address = ServerAddress::Socket { directory: relay.socket().into(), port: DEFAULT_PORT };
        Config { servers: vec![address], ..config(&[]) }
    }

    #[test]
    fn slow_network_fails_no_login_and_no_statement() {
        let server = PostgresServer::start("");
        let relay = Relay::start(&server);
        let opened = open(through(&relay));
        opened.engine().logs.create(LOG).unwrap();
        relay.set_delay(Duration::from_millis(1_500));
        // The lease takes the only connection, so the append needs a login.
        assert_eq!(opened.hold_lease(Lease::Exclusive), Ok(None));
        assert_eq!(append(&opened.engine(), 1), Appended::Committed);
    }

    #[test]
    fn statement_that_is_lost_on_the_way_is_given_up() {
        let server = PostgresServer::start("");
        let relay = Relay::start(&server);
        let opened = open(through(&relay));
        // The first connection is the one for statements. After a slow start the monitor may be opening another, and
        // if that were held too, nobody could find out that the statement is lost.
        relay.hold_first();
        let error = opened.check_commits().unwrap_err().to_string();
        assert!(error.contains("lost on the way"), "{error}");
        assert_eq!(opened.check_commits(), Ok(()));
    }
}
