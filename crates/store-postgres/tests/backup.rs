//! Tests of the reads of a backup, and of the writes of a restore.
#![allow(clippy::unwrap_used)]

use bytes::Bytes;
use iris_server_limits::DATABASE_BATCH_BYTES;
use iris_store::memory::MemoryEngine;
use iris_store::{Appended, Change, Engine, Item, NewRun, StoreError};
use iris_store_postgres::BackupReader;
use iris_testkit::postgres::PostgresServer;
use iris_types::{ChunkId, LogId, Position, RunName, VnodeId};

use crate::support::{config, open};

fn append(engine: &Engine, log: u8, at: u8, bytes: usize) {
    let appended =
        engine.logs.append(LogId([log; 16]), Position(at.into()), ChunkId([at; 16]), &vec![at; bytes]);
    assert_eq!(appended, Appended::Committed);
}

/// Writes a register, an empty log, a sealed one, and a trimmed one that takes several reads.
fn fill(engine: &Engine) {
    let change = Change { key: "key".to_owned(), expected: None, bytes: "value".into() };
    engine.registers.compare_and_set(&[change]).unwrap();
    (1..=3).for_each(|log| engine.logs.create(LogId([log; 16])).unwrap());
    (1..=6).for_each(|at| append(engine, 2, at, DATABASE_BATCH_BYTES / 3));
    engine.logs.trim(LogId([2; 16]), Position(2)).unwrap();
    append(engine, 3, 1, 10);
    engine.logs.seal(LogId([3; 16])).unwrap();
}

/// Returns the items in the order of the engine in memory.
fn items(reader: &BackupReader) -> Vec<Item> {
    let read = MemoryEngine::new();
    let load = |item| {
        read.load(item);
        Ok::<(), StoreError>(())
    };
    reader.visit_items(load).unwrap();
    read.items()
}

#[test]
fn snapshot_has_one_moment_and_a_restore_has_the_same() {
    let server = PostgresServer::start("");
    let opened = open(config(&[&server]));
    let engine = opened.engine();
    let expected = MemoryEngine::new();
    fill(&expected.engine());
    fill(&engine);
    let blocks: Vec<Bytes> = (0..300).map(|number| format!("block number {number}").into()).collect();
    let run = NewRun { vnode: VnodeId(1), name: RunName([1; 16]), blocks };
    engine.runs.put(vec![run.clone()]).unwrap();

    let reader = opened.backup_reader().unwrap();
    reader.begin_snapshot().unwrap();
    let stored = reader.runs().unwrap().remove(0);
    assert_eq!(stored.fingerprint, b"number 0");
    append(&engine, 2, 7, 10);
    engine.logs.trim(LogId([2; 16]), Position(7)).unwrap();
    engine.runs.drop_runs(&[run.name]).unwrap();
    assert!(items(&reader) == expected.items());
    assert_eq!(reader.read_run(&stored.info).unwrap().unwrap().blocks, run.blocks);
    reader.finish().unwrap();
    assert!(opened.backup_reader().unwrap().read_run(&stored.info).unwrap().is_none());

    assert_eq!(opened.may_restore(), Ok(false));
    server.query("TRUNCATE iris.register, iris.log, iris.chunk");
    engine.runs.put(vec![run]).unwrap();
    assert_eq!(opened.may_restore(), Ok(false), "the run is not that of a restore");
    opened.begin_restore().unwrap();
    assert_eq!(opened.may_restore(), Ok(true));
    opened.finish_restore(&expected.items()).unwrap();
    assert!(items(&opened.backup_reader().unwrap()) == expected.items());
}
