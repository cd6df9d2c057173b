//! Tests of damaged run files while the engine runs. Scrubs find the damage, reads still return the right data, and the
//! files are repaired.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use bytes::Bytes;
use iris_server_limits::{REPAIR_INTERVAL_MS, REPAIR_RETRY_MS, SCRUB_BYTES_PER_S, SCRUB_ROUND_MS_MIN};
use iris_store::{NewRun, StoreError};
use iris_store_local::{
    Config, Damage, Disk as _, DiskError, LocalEngine, Scrub, SimDisk, simulated::Call, verify,
};
use iris_types::{Monotonic, RunName, VnodeId};

const BLOCKS: u32 = 40;
const BLOCK_BYTES: u32 = 20_000;
const PAGE_BYTES: u64 = 4_096;

fn block(run: u8, number: u32) -> Bytes {
    Bytes::from(vec![run ^ number as u8; BLOCK_BYTES as usize])
}

fn open(disk: &SimDisk) -> LocalEngine {
    LocalEngine::open(Arc::new(disk.clone()), Config::small([1; 16])).unwrap()
}

fn run(number: u8) -> NewRun {
    let blocks = (0..BLOCKS).map(|at| block(number, at)).collect();
    NewRun { vnode: VnodeId(1), name: RunName([number; 16]), blocks }
}

/// Returns an engine with three runs, each in a separate file.
fn engine(disk: &SimDisk) -> LocalEngine {
    let engine = open(disk);
    (1..=3).for_each(|number| engine.engine().runs.put(vec![run(number)]).unwrap());
    engine
}

/// Returns name and length of the run file with this index.
fn file(disk: &SimDisk, number: usize) -> (String, u64) {
    let name = format!("runs/{}", disk.list("runs").unwrap()[number]);
    disk.files().into_iter().find(|(found, _)| *found == name).unwrap()
}

/// Runs a scrub to the end of a round and repairs all damage that it finds. Returns the damage, and the duration in
/// milliseconds.
fn round(engine: &LocalEngine, scrub: &mut Scrub, now: &mut Monotonic) -> (Vec<Damage>, u64) {
    let (began, rounds) = (*now, engine.scrub_statistics().rounds);
    let mut found = Vec::new();
    while engine.scrub_statistics().rounds == rounds {
        let turn = scrub.turn(*now);
        found.extend(turn.found);
        assert!(turn.next > *now, "a driver would never rest");
        *now = turn.next;
    }
    let took = now.millis_since(began);
    for _ in 0..3 {
        *now = now.plus_millis(REPAIR_INTERVAL_MS);
        found.extend(scrub.turn(*now).found);
    }
    *now = began.plus_millis(SCRUB_ROUND_MS_MIN);
    (found, took)
}

/// Reads all blocks. Returns the number of blocks that are lost.
fn lost_blocks(engine: &LocalEngine) -> usize {
    let mut lost = 0;
    for run in (1..=3).map(run) {
        let found = engine.engine().runs.get(&run.places().collect::<Vec<_>>());
        for (found, block) in found.into_iter().zip(&run.blocks) {
            match found {
                Ok(bytes) => assert!(bytes == block),
                Err(StoreError::Corrupt { .. }) => lost += 1,
                Err(other) => panic!("{other}"),
            }
        }
    }
    lost
}

#[test]
fn damaged_file_is_repaired_by_a_scrub() {
    for random in [0, 2, u64::MAX] {
        let disk = SimDisk::new(1);
        let engine = engine(&disk);
        let (mut scrub, mut now) = (Scrub::new(engine.clone(), random), Monotonic(5_000));
        let (found, took) = round(&engine, &mut scrub, &mut now);
        assert_eq!(found, []);
        let bytes: u64 = (0..3).map(|number| file(&disk, number).1).sum();
        assert!(took >= bytes * 900 / SCRUB_BYTES_PER_S, "{bytes} bytes in {took} ms");
        assert_eq!(engine.scrub_statistics().pages_read, bytes / PAGE_BYTES);

        let (name, length) = file(&disk, 1);
        for offset in [0, length / 2, length - 1] {
            disk.flip(&name, offset, 1);
            let (found, _) = round(&engine, &mut scrub, &mut now);
            assert_eq!(found, [Damage::Repaired { file: name.clone() }]);
            assert_eq!(round(&engine, &mut scrub, &mut now).0, [], "it is told once");
        }
        assert_eq!((lost_blocks(&engine), engine.scrub_statistics().files_repaired), (0, 3));
        drop(engine);
        disk.kill();
        let report = verify(&disk, &|_| {}).unwrap();
        assert_eq!((report.findings, report.harmless), (vec![], vec![]));
    }
}

/// From some moment on the disk cannot read a file, as with many bad sectors. Parity cannot repair that.
#[test]
fn lost_file_is_reported_once_until_its_runs_are_dropped() {
    let disk = SimDisk::new(1);
    let engine = engine(&disk);
    let (mut scrub, mut now) = (Scrub::new(engine.clone(), 1), Monotonic(5_000));
    let (name, _) = file(&disk, 1);
    disk.spoil(&name);
    let (found, _) = round(&engine, &mut scrub, &mut now);
    assert!(matches!(&found[..], [Damage::Lost(finding)] if finding.file == name), "{found:?}");
    assert_eq!(round(&engine, &mut scrub, &mut now).0, [], "it is told once");
    assert_eq!((lost_blocks(&engine), engine.scrub_statistics().files_damaged), (BLOCKS as usize, 1));
    engine.engine().runs.drop_runs(&[RunName([2; 16])]).unwrap();
    assert_eq!(round(&engine, &mut scrub, &mut now).0, []);
    assert_eq!(engine.scrub_statistics().files_damaged, 0);
}

#[test]
fn damage_of_up_to_a_sixteenth_is_repaired_after_a_read() {
    let disk = SimDisk::new(1);
    drop(engine(&disk));
    disk.kill();
    let (name, length) = file(&disk, 1);
    for damage in [1, PAGE_BYTES, 13 * PAGE_BYTES] {
        for from in (0..length - damage).step_by(11 * PAGE_BYTES as usize) {
            let damaged = disk.copy();
            (from..from + damage).for_each(|offset| assert!(damaged.flip(&name, offset, 0x81)));
            let engine = open(&damaged);
            assert_eq!(lost_blocks(&engine), 0, "{damage} bytes from {from}");
            let mut scrub = Scrub::new(engine.clone(), 0);
            round(&engine, &mut scrub, &mut Monotonic(5_000));
            drop(engine);
            damaged.kill();
            let report = verify(&damaged, &|_| {}).unwrap();
            assert_eq!((report.findings, report.harmless), (vec![], vec![]), "{damage} bytes from {from}");
        }
    }
}

#[test]
fn file_that_the_disk_cannot_read_for_a_while_is_repaired_later() {
    let disk = SimDisk::new(1);
    let engine = engine(&disk);
    let (mut scrub, mut now) = (Scrub::new(engine.clone(), 1), Monotonic(5_000));
    let (name, _) = file(&disk, 1);
    disk.flip(&name, 30_000, 1);
    // Two damaged pages are in one group, and one in each of the others. The latter can be restored.
    disk.spoil_part(&name, 100 * PAGE_BYTES..114 * PAGE_BYTES);
    let (found, _) = round(&engine, &mut scrub, &mut now);
    assert!(matches!(&found[..], [Damage::Lost(finding)] if finding.file == name), "{found:?}");
    disk.spoil_part(&name, 0..0);
    assert_eq!(lost_blocks(&engine), 0);
    assert_eq!(round(&engine, &mut scrub, &mut now).0, [Damage::Repaired { file: name }]);
    assert_eq!((lost_blocks(&engine), engine.scrub_statistics().files_damaged), (0, 0));
}

/// Two damaged pages in one group cannot be restored from parity. Only the blocks in these pages are lost.
#[test]
fn second_damage_loses_few_blocks() {
    let disk = SimDisk::new(1);
    let engine = engine(&disk);
    let (name, _) = file(&disk, 1);
    disk.flip(&name, 5 * PAGE_BYTES, 1);
    disk.flip(&name, (5 + 13 * 3) * PAGE_BYTES, 1);
    assert_eq!(lost_blocks(&engine), 2);
}

#[test]
fn repair_waits_for_space_and_descriptors() {
    let disk = SimDisk::new(1);
    let engine = engine(&disk);
    let (mut scrub, mut now) = (Scrub::new(engine.clone(), 0), Monotonic(5_000));
    round(&engine, &mut scrub, &mut now);
    disk.flip(&file(&disk, 1).0, 30_000, 1);
    assert_eq!(lost_blocks(&engine), 0);
    for error in [DiskError::NoSpace, DiskError::TooManyFiles] {
        disk.fail_next(Call::Create, error);
        now = now.plus_millis(REPAIR_RETRY_MS);
        assert_eq!(scrub.turn(now).found, []);
    }
    now = now.plus_millis(REPAIR_RETRY_MS);
    assert_eq!(scrub.turn(now).found.len(), 1);
}
