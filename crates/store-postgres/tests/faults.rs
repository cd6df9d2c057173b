//! Servers that die, hang and lose what they have acknowledged.
#![allow(clippy::unwrap_used)]

use std::sync::atomic::{AtomicBool, Ordering};

use iris_store::{Appended, Change, Compared, Copies, Doubt, Engine, LogEnd, NewRun, Resolved, StoreError};
use iris_store_postgres::{Config, Lease};
use iris_testkit::postgres::{PostgresServer, wait_for};
use iris_types::{ChunkId, LogId, Position, RunName, VnodeId};

use crate::support::{config, open};
use crate::waits::{answered, impatient};

pub(crate) const LOG: LogId = LogId([1; 16]);

pub(crate) fn chunk(at: u64) -> ChunkId {
    ChunkId([at as u8; 16])
}

pub(crate) fn append(engine: &Engine, at: u64) -> Appended {
    engine.logs.append(LOG, Position(at), chunk(at), &at.to_be_bytes())
}

/// Appends chunks one after the other, whatever it takes, as a worker does. Like a worker, it pauses between attempts: the
/// engine refuses at once while an earlier statement waits for a standby.
pub(crate) fn append_all(engine: &Engine, positions: std::ops::RangeInclusive<u64>) {
    for at in positions {
        let mut appended = append(engine, at);
        wait_for(|| {
            if appended != Appended::InDoubt(Doubt::NoAnswer) {
                return Ok(());
            }
            appended = match engine.logs.resolve(LOG, Position(at), chunk(at)) {
                Ok(Resolved::Committed) => Appended::Committed,
                Ok(Resolved::Open) => append(engine, at),
                Ok(Resolved::Sealed(end)) => Appended::Sealed(end),
                Err(error) => return Err(format!("the append at {at} is not resolved: {error}")),
            };
            Err(format!("the append at {at} ends with {appended:?}"))
        });
        assert_eq!(appended, Appended::Committed, "at {at}");
    }
}

fn end(at: u64) -> LogEnd {
    LogEnd { last: Position(at), chunk: Some(chunk(at)) }
}

/// Seals the log, and checks that it has exactly the chunks up to `last`.
pub(crate) fn check(engine: &Engine, last: u64) {
    assert_eq!(engine.logs.seal(LOG), Ok(end(last)));
    let mut seen = Vec::new();
    let mut visit = |found: iris_store::LogChunk<'_>| {
        assert_eq!(
            (found.chunk, found.bytes),
            (chunk(found.position.0), &found.position.0.to_be_bytes()[..])
        );
        seen.push(found.position.0);
        Ok(())
    };
    engine.logs.replay(LOG, Position(1), &mut visit).unwrap();
    assert_eq!(seen, (1..=last).collect::<Vec<_>>());
}

/// Starts a primary and its standbys. A commit waits for one of them.
pub(crate) fn quorum<const STANDBYS: usize>() -> (PostgresServer, [PostgresServer; STANDBYS]) {
    let primary = PostgresServer::start("");
    let names: [String; STANDBYS] = std::array::from_fn(|number| format!("standby{number}"));
    primary.configure(&format!("synchronous_standby_names = 'ANY 1 ({})'", names.join(", ")));
    let standbys = names.map(|name| primary.standby(&name));
    primary.reload();
    let in_quorum = "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'";
    primary.wait_until(in_quorum, &STANDBYS.to_string());
    (primary, standbys)
}

pub(crate) fn safe(servers: &[&PostgresServer]) -> Config {
    Config { is_single: false, ..config(servers) }
}

#[test]
fn append_is_in_doubt_until_a_standby_has_it() {
    let (primary, [standby]) = quorum();
    let patient = open(safe(&[&primary])).engine();
    patient.logs.create(LOG).unwrap();
    let engine =
        answered(|| iris_store_postgres::PostgresEngine::open(impatient(safe(&[&primary])))).engine();
    append_all(&engine, 1..=1);
    standby.freeze();
    assert_eq!(append(&engine, 2), Appended::InDoubt(Doubt::NoAnswer));
    assert_eq!(primary.query("SELECT count(*) FROM iris.chunk"), "1", "nobody sees it before");
    assert!(engine.logs.resolve(LOG, Position(2), chunk(2)).is_err(), "the primary alone proves nothing");
    standby.resume();
    append_all(&engine, 2..=3);
    check(&patient, 3);
}

#[test]
fn copies_are_complete_only_when_every_named_standby_has_the_chunk() {
    let (primary, [_first, second]) = quorum();
    primary.query("CREATE ROLE plain LOGIN; GRANT CREATE ON DATABASE postgres TO plain");
    let opened = open(Config { user: "plain".to_owned(), ..safe(&[&primary]) });
    opened.set_workers(3);
    let engine = opened.engine();
    engine.logs.create(LOG).unwrap();
    append_all(&engine, 1..=1);
    let copies = |at| engine.logs.await_copies(LOG, Position(at));
    let lacks = |at, text| matches!(copies(at), Ok(Copies::Incomplete(reason)) if reason.contains(text));
    let await_complete = |at| {
        wait_for(|| match copies(at) {
            Ok(Copies::Complete) => Ok(()),
            other => Err(format!("the copies of {at} are {other:?}")),
        });
    };
    assert!(lacks(1, "GRANT pg_read_all_stats"), "{:?}", copies(1));
    primary.query("GRANT pg_read_all_stats TO plain");
    await_complete(1);
    second.freeze();
    append_all(&engine, 2..=2);
    // The three workers that a core may have wait at the same time, each on a connection of its own.
    std::thread::scope(|scope| {
        for _ in 0..3 {
            scope.spawn(|| assert!(lacks(2, "standby1 has not caught up"), "{:?}", copies(2)));
        }
    });
    let watchers = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'plain' AND query LIKE '%FROM pg_stat_replication%'";
    assert_eq!(primary.query(watchers), "3");
    second.resume();
    await_complete(2);
    primary.configure("synchronous_standby_names = 'ANY 1 (*)'");
    primary.reload();
    primary.wait_until("SHOW synchronous_standby_names", "ANY 1 (*)");
    assert!(lacks(2, "has to name each standby"), "{:?}", copies(2));
}

#[test]
fn nothing_is_acknowledged_once_standbys_are_not_waited_for() {
    let (primary, _standbys) = quorum::<1>();
    let engine = open(safe(&[&primary])).engine();
    engine.logs.create(LOG).unwrap();
    append_all(&engine, 1..=1);
    primary.configure("synchronous_standby_names = ''");
    primary.reload();
    primary.wait_until("SHOW synchronous_standby_names", "");
    assert!(matches!(append(&engine, 2), Appended::InDoubt(_)));
    primary.configure("synchronous_standby_names = 'standby0'");
    primary.reload();
    primary.wait_until("SHOW synchronous_standby_names", "standby0");
    append_all(&engine, 2..=2);
    check(&engine, 2);
}

/// Reloads the configuration as soon as a commit waits for a standby, and returns when that wait has ended.
const RELOAD_DURING_A_WAIT: &str = "DO $$ BEGIN
  WHILE NOT EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep') LOOP
    PERFORM pg_sleep(0.005), pg_stat_clear_snapshot();
  END LOOP;
  PERFORM pg_reload_conf();
  WHILE EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep') LOOP
    PERFORM pg_sleep(0.005), pg_stat_clear_snapshot();
  END LOOP;
END $$";

/// Empties `synchronous_standby_names` while `write` waits for the frozen standby, as Patroni without strict mode does.
/// Checks that `write` returns only when the standby is back.
fn drop_standby_during(primary: &PostgresServer, standby: &PostgresServer, write: &(dyn Fn() + Sync)) {
    let is_back = AtomicBool::new(false);
    standby.freeze();
    primary.configure("synchronous_standby_names = ''");
    std::thread::scope(|scope| {
        scope.spawn(|| {
            write();
            assert!(is_back.load(Ordering::SeqCst), "one machine alone has the write");
        });
        primary.query(RELOAD_DURING_A_WAIT);
        primary.set_standby_names("standby0");
        is_back.store(true, Ordering::SeqCst);
        standby.resume();
    });
}

#[test]
fn no_write_succeeds_because_its_wait_for_the_standby_was_ended() {
    let (primary, [standby]) = quorum();
    primary.query("CREATE ROLE plain LOGIN; GRANT CREATE ON DATABASE postgres TO plain");
    let engine = open(Config { user: "plain".to_owned(), ..safe(&[&primary]) }).engine();
    // The role cannot see the standbys in the first round.
    for round in [1, 2] {
        let log = LogId([round; 16]);
        let run = NewRun { vnode: VnodeId(1), name: RunName([round; 16]), blocks: vec![vec![7].into()] };
        let change = [Change { key: round.to_string(), expected: None, bytes: vec![7].into() }];
        let writes: [&(dyn Fn() + Sync); 6] = [
            &|| engine.logs.create(log).unwrap(),
            // Each further attempt finds the chunk in the log.
            &|| while engine.logs.append(log, Position(1), chunk(1), b"one") != Appended::Committed {},
            &|| assert_eq!(engine.logs.seal(log), Ok(end(1))),
            &|| engine.runs.put(vec![run.clone()]).unwrap(),
            &|| assert_eq!(engine.registers.compare_and_set(&change), Ok(Compared::Set)),
            &|| assert!(engine.registers.read(&round.to_string()).unwrap().is_some()),
        ];
        for write in writes {
            // A session reads the configuration only at its next statement, and must not find the emptied setting then.
            engine.logs.list().unwrap();
            drop_standby_during(&primary, &standby, write);
        }
        primary.query("GRANT pg_read_all_stats TO plain");
    }
}

#[test]
fn lease_is_kept_but_reported_while_standbys_are_not_waited_for() {
    let (primary, _standbys) = quorum::<1>();
    let engine = open(safe(&[&primary]));
    assert_eq!(engine.hold_lease(Lease::Exclusive), Ok(None));
    primary.set_standby_names("");
    let error = engine.check_commits().unwrap_err().to_string();
    assert!(error.contains("no synchronous standby"), "{error}");
    assert_eq!(engine.hold_lease(Lease::Exclusive), Ok(None));
    primary.set_standby_names("standby0");
    assert_eq!(engine.check_commits(), Ok(()));
}

#[test]
fn killed_database_loses_nothing() {
    let mut server = PostgresServer::start("");
    let engine = open(config(&[&server])).engine();
    engine.logs.create(LOG).unwrap();
    for round in 0..3 {
        append_all(&engine, round * 5 + 1..=round * 5 + 5);
        server.kill();
        server.restart();
    }
    append_all(&engine, 16..=16);
    check(&engine, 16);
}

/// The old primary comes back after the fail-over, and says that it takes writes. No standby follows it.
#[test]
fn writes_go_to_the_server_that_took_over() {
    let (mut primary, [second, third]) = quorum();
    let engine = open(safe(&[&primary, &second, &third]));
    let traits = engine.engine();
    traits.logs.create(LOG).unwrap();
    append_all(&traits, 1..=10);
    primary.kill();
    // A fail-over takes the standby that has more. This is what Patroni does.
    let position = |server: &PostgresServer| -> u64 {
        server.query("SELECT pg_last_wal_receive_lsn() - '0/0'").parse().unwrap()
    };
    let (new, other) = if position(&second) >= position(&third) { (second, third) } else { (third, second) };
    assert_eq!(new.query("SELECT pg_promote()"), "t");
    let follow = format!("host={} user=postgres", new.socket().display());
    other.query(&format!("ALTER SYSTEM SET primary_conninfo = '{follow}'"));
    other.reload();
    append_all(&traits, 11..=15);
    primary.restart();
    append_all(&traits, 16..=25);
    engine.compare_logs().unwrap();
    assert_eq!(primary.query("SELECT max(position) FROM iris.chunk"), "10");
    check(&traits, 25);
}

/// Nobody waits for the standby here, so its promotion really loses the last chunks.
#[test]
fn chunks_that_a_fail_over_lost_are_written_again() {
    for is_noticed_by_append in [true, false] {
        let mut primary = PostgresServer::start("");
        let standby = primary.standby("standby");
        let engine = open(config(&[&primary, &standby]));
        let traits = engine.engine();
        traits.logs.create(LOG).unwrap();
        append_all(&traits, 1..=3);
        let seen = "SELECT count(*) FROM pg_stat_replication WHERE replay_lsn = pg_current_wal_lsn()";
        primary.wait_until(seen, "1");
        primary.freeze_replication();
        append_all(&traits, 4..=6);
        primary.kill();
        assert_eq!(standby.query("SELECT pg_promote()"), "t");
        assert_eq!(standby.query("SELECT count(*) FROM iris.chunk"), "3", "the others are lost");
        if !is_noticed_by_append {
            // A read finds the new primary.
            traits.registers.read("a").unwrap();
            engine.compare_logs().unwrap();
        }
        let mut appended = append(&traits, 7);
        while let Appended::InDoubt(Doubt::NoAnswer) = appended {
            appended = append(&traits, 7);
        }
        assert_eq!(appended, Appended::Sealed(end(6)), "its worker has to begin anew");
        check(&traits, 6);
    }
}

#[test]
fn runs_and_registers_survive_a_killed_database() {
    let mut server = PostgresServer::start("");
    let engine = open(config(&[&server])).engine();
    let block = bytes::Bytes::from(vec![7; 100_000]);
    for number in 1..=3 {
        let name = RunName([number; 16]);
        let run = NewRun { vnode: VnodeId(1), name, blocks: vec![block.clone(); 3] };
        engine.runs.put(vec![run.clone()]).unwrap();
        server.kill();
        server.restart();
        let places: Vec<_> = run.places().collect();
        assert_eq!(engine.runs.get(&places), vec![Ok(block.clone()); 3]);
        assert_eq!(engine.runs.put(vec![run]), Err(StoreError::RunExists(name)));
    }
    assert_eq!(engine.runs.list().unwrap().len(), 3);
}

#[test]
fn connections_are_opened_ahead_without_logins_to_the_standby() {
    let primary = PostgresServer::start("");
    let standby = primary.standby("second");
    let engine = open(config(&[&standby, &primary]));
    let logins = || -> u64 {
        let own = "SELECT sessions FROM pg_stat_database WHERE datname = 'postgres'";
        standby.query_in("template1", own).parse().unwrap()
    };
    let before = logins();
    engine.connect_ahead().unwrap();
    let open = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'iris test'";
    // The monitor has one more if an answer was overdue.
    let ahead = iris_server_limits::DATABASE_CONNECTIONS_AHEAD;
    primary.wait_until(&format!("SELECT ({open}) - {ahead} IN (0, 1)"), "t");
    // A session is counted when it ends. That of the first connection, which had to search, may have been late.
    assert!(logins() <= before + 1);
}
