//! Conformance tests of the engine on PostgreSQL, on a real server.
#![allow(clippy::unwrap_used)]

use std::thread;

use bytes::Bytes;
use iris_store::{Change, Compared, Engine, Version};
use iris_testkit::conformance;
use iris_testkit::postgres::PostgresServer;

use crate::support::{config, open};

#[test]
fn engine_on_postgres_conforms() {
    let server = PostgresServer::start("");
    conformance::check(|| {
        let engine = open(config(&[&server])).engine();
        // The rules before this one have left something.
        server.query("TRUNCATE iris.log, iris.chunk, iris.run, iris.block, iris.register");
        engine
    });
}

/// Each of several threads adds one to two registers until it has succeeded 25 times.
#[test]
#[allow(clippy::disallowed_methods)] // a test may have threads
fn changes_of_many_threads_are_made_one_after_the_other() {
    let server = PostgresServer::start("");
    let engine = open(config(&[&server])).engine();
    let (threads, times) = (4_u64, 25);
    thread::scope(|scope| {
        for thread in 0..threads {
            let engine = &engine;
            scope.spawn(move || (0..times).for_each(|_| add_one(engine, thread % 2 == 0)));
        }
    });
    for (_, value) in engine.registers.scan("").unwrap() {
        assert_eq!(value.version, Version(threads * times));
        assert_eq!(value.bytes, (threads * times).to_be_bytes().as_slice());
    }
}

fn add_one(engine: &Engine, is_reversed: bool) {
    loop {
        let change = |key: &str| {
            let found = engine.registers.read(key).unwrap();
            let number =
                found.as_ref().map_or(0, |value| u64::from_be_bytes(value.bytes[..].try_into().unwrap()));
            let bytes = Bytes::copy_from_slice(&(number + 1).to_be_bytes());
            Change { key: key.to_owned(), expected: found.map(|value| value.version), bytes }
        };
        let mut changes = [change("a"), change("b")];
        if is_reversed {
            changes.reverse();
        }
        if engine.registers.compare_and_set(&changes).unwrap() == Compared::Set {
            return;
        }
    }
}
