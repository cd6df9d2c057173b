//! A real PgBouncer between the engine and its database.
#![allow(clippy::unwrap_used)]

use iris_store::Appended;
use iris_store_postgres::{
    Config, Lease, OpenError, PostgresEngine, Problem, ServerAddress, StandbyServer, StandbyState,
};
use iris_testkit::pgbouncer::PgBouncer;
use iris_testkit::postgres::{DEFAULT_PORT, PostgresServer};
use iris_types::{ChunkId, LogId, Position};

use crate::support::{config, open};

fn through(pooler: &PgBouncer) -> Config {
    let address = ServerAddress::Socket { directory: pooler.socket().into(), port: DEFAULT_PORT };
    Config { servers: vec![address], ..config(&[]) }
}

fn is_refused<T>(opened: &Result<T, OpenError>) -> bool {
    matches!(opened, Err(OpenError::Unsafe { problem: Problem::Pooler, .. }))
}

#[test]
fn pooler_that_shares_sessions_is_refused_before_anything_is_written() {
    let server = PostgresServer::start("");
    for settings in [
        // This one is idle, so it hands back the same session each time.
        "pool_mode = transaction",
        "pool_mode = transaction\ndefault_pool_size = 1",
        "pool_mode = transaction\nserver_round_robin = 1\nmin_pool_size = 2",
        "pool_mode = transaction\nserver_reset_query_always = 1",
        "pool_mode = statement",
    ] {
        let pooler = PgBouncer::start(&server, settings);
        assert!(is_refused(&PostgresEngine::open(through(&pooler))), "{settings}");
        assert!(is_refused(&PostgresEngine::has_tables(through(&pooler))), "{settings}");
        assert_eq!(StandbyServer::new(through(&pooler)).unwrap().state(), Ok(StandbyState::Pooled));
    }
    assert_eq!(PostgresEngine::has_tables(config(&[&server])), Ok(false));
}

#[test]
fn pooler_in_session_mode_keeps_commits_and_the_lease() {
    let server = PostgresServer::start("");
    let pooler = PgBouncer::start(&server, "pool_mode = session");
    let first = open(through(&pooler));
    let log = LogId([1; 16]);
    first.engine().logs.create(log).unwrap();
    assert_eq!(first.engine().logs.append(log, Position(1), ChunkId([1; 16]), b"one"), Appended::Committed);
    assert_eq!(first.hold_lease(Lease::Exclusive), Ok(None));
    let second = open(through(&pooler));
    assert!(second.hold_lease(Lease::Exclusive).unwrap().is_some());
    drop(first);
    server.wait_until("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'", "0");
    assert_eq!(second.hold_lease(Lease::Exclusive), Ok(None));
}
