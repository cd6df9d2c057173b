//! Tests of the erasure of trimmed chunks and dropped runs.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use bytes::Bytes;
use iris_store::{Appended, LogChunk, NewRun};
use iris_store_local::{Config, Disk as _, LocalEngine, SimDisk, verify};
use iris_types::{ChunkId, LogId, Position, RunName, VnodeId};

const BUSY: LogId = LogId([1; 16]);
const QUIET: LogId = LogId([2; 16]);
const SECRET: &[u8] = b"the removed body";
/// Number of chunks that fill several segments.
const CHUNKS: u8 = 70;

fn open(disk: &SimDisk) -> LocalEngine {
    LocalEngine::open(Arc::new(disk.clone()), Config::small([3; 16])).unwrap()
}

fn append(local: &LocalEngine, log: LogId, at: u8, bytes: &[u8]) -> Option<()> {
    let appended = local.engine().logs.append(log, Position(at.into()), ChunkId([at; 16]), bytes);
    (appended == Appended::Committed).then_some(())
}

fn kept_run() -> NewRun {
    NewRun { vnode: VnodeId(0), name: RunName([1; 16]), blocks: vec![Bytes::from(vec![7; 5_000])] }
}

fn has_secret(disk: &SimDisk) -> bool {
    disk.files().into_iter().any(|(name, length)| {
        let mut file = vec![0; usize::try_from(length).unwrap()];
        disk.open(&name).unwrap().read_at(0, &mut file).unwrap();
        file.windows(SECRET.len()).any(|window| window == SECRET)
    })
}

/// Leaves the secret in a dropped run, in an active segment, in a spare one, and in one that another log reuses.
fn write(disk: &SimDisk) -> LocalEngine {
    let local = open(disk);
    let engine = local.engine();
    let dropped = NewRun { name: RunName([2; 16]), blocks: vec![SECRET.into()], ..kept_run() };
    engine.runs.put(vec![kept_run(), dropped]).unwrap();
    engine.runs.drop_runs(&[RunName([2; 16])]).unwrap();
    engine.logs.create(BUSY).unwrap();
    (1..=CHUNKS).for_each(|at| append(&local, BUSY, at, SECRET).unwrap());
    engine.logs.trim(BUSY, Position(CHUNKS.into())).unwrap();
    engine.logs.create(QUIET).unwrap();
    append(&local, QUIET, 1, b"first").unwrap();
    local
}

/// Erases, and then appends to each log and trims it, as workers do once a day.
fn erase(local: &LocalEngine) -> Option<()> {
    local.erase(&|| true).ok()?;
    for (log, at) in [(BUSY, CHUNKS + 1), (QUIET, 2)] {
        append(local, log, at, b"later")?;
        local.engine().logs.trim(log, Position(at.into())).ok()?;
    }
    Some(())
}

#[test]
fn erasure_leaves_no_trimmed_chunk_and_no_dropped_run_and_survives_a_power_cut_at_every_step() {
    for steps in 0.. {
        let disk = SimDisk::new(steps);
        let local = write(&disk);
        assert!(has_secret(&disk));
        disk.cut_power_after(disk.counters().changes + steps);
        let is_done = erase(&local).is_some();
        drop(local);
        if is_done {
            disk.kill();
            assert!(!has_secret(&disk));
        } else {
            disk.crash();
        }
        let engine = open(&disk).engine();
        let places: Vec<_> = kept_run().places().collect();
        assert_eq!(engine.runs.get(&places), [Ok(kept_run().blocks.remove(0))], "after {steps} steps");
        let last = engine.logs.seal(BUSY).unwrap().last;
        assert!(last.0 >= u64::from(CHUNKS) + u64::from(is_done), "after {steps} steps");
        engine.logs.replay(BUSY, last, &mut |_: LogChunk<'_>| Ok(())).unwrap();
        drop(engine);
        if is_done {
            disk.kill();
            assert_eq!(verify(&disk, &|_| {}).unwrap().findings, []);
            assert!(steps > 20);
            return;
        }
    }
}
