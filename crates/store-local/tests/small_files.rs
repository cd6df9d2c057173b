//! Tests of small run files, each of which costs a mebibyte of parity: they are packed together, and no fault during
//! the packing loses a run.
#![allow(clippy::unwrap_used)]

use std::ops::Range;
use std::sync::Arc;

use bytes::Bytes;
use iris_server_limits::SMALL_RUN_FILES_MAX;
use iris_store::{Engine, NewRun};
use iris_store_local::{Config, Damage, DiskError, LocalEngine, Scrub, SimDisk};
use iris_types::{Monotonic, RunName, VnodeId};

const MIB: u64 = 1 << 20;
const PAGE_BYTES: u64 = 4_096;
/// Number of the first run after which there are too many small files.
const PACKED_AT: u8 = SMALL_RUN_FILES_MAX as u8;

fn open(disk: &SimDisk) -> Engine {
    open_local(disk).engine()
}

fn open_local(disk: &SimDisk) -> LocalEngine {
    let config = Config { has_minimum_parity: true, ..Config::small([0x51; 16]) };
    LocalEngine::open(Arc::new(disk.clone()), config).unwrap()
}

fn run(number: u8, bytes: usize) -> NewRun {
    NewRun { vnode: VnodeId(1), name: RunName([number; 16]), blocks: vec![Bytes::from(vec![number; bytes])] }
}

fn has_runs(engine: &Engine, mut numbers: Range<u8>, bytes: usize) -> bool {
    numbers.all(|number| {
        let run = run(number, bytes);
        engine.runs.get(&run.places().collect::<Vec<_>>()) == [Ok(run.blocks[0].clone())]
    })
}

/// Returns the names and lengths of the run files.
fn run_files(disk: &SimDisk) -> Vec<(String, u64)> {
    disk.files().into_iter().filter(|(name, _)| name.starts_with("runs/")).collect()
}

/// Returns a disk on which the next run file is one too many.
fn before_packing() -> SimDisk {
    let disk = SimDisk::new(1);
    let engine = open(&disk);
    (0..PACKED_AT).for_each(|number| engine.runs.put(vec![run(number, 100)]).unwrap());
    assert_eq!(run_files(&disk).len(), SMALL_RUN_FILES_MAX);
    disk.kill();
    disk
}

#[test]
fn many_small_flushes_take_a_bounded_number_of_files_and_bytes() {
    const RUN_BYTES: usize = 150_000;
    let disk = SimDisk::new(1);
    let engine = open(&disk);
    for number in 0..50 {
        engine.runs.put(vec![run(number, RUN_BYTES)]).unwrap();
        let (files, live) = (run_files(&disk), (u64::from(number) + 1) * RUN_BYTES as u64);
        let files_max = SMALL_RUN_FILES_MAX as u64 + live / (4 * MIB);
        assert!(files.len() as u64 <= files_max, "{files:?}");
        let bytes: u64 = files.iter().map(|(_, bytes)| bytes).sum();
        assert!(bytes <= live + files_max * (MIB + 4 * PAGE_BYTES), "{files:?}");
    }
    disk.crash();
    assert!(has_runs(&open(&disk), 0..50, RUN_BYTES));
}

#[test]
fn dropped_runs_of_a_small_file_wait_for_the_packing_and_stay_dropped() {
    let disk = SimDisk::new(1);
    let engine = open(&disk);
    engine.runs.put(vec![run(0, 100), run(100, 50_000)]).unwrap();
    engine.runs.drop_runs(&[run(100, 0).name]).unwrap();
    let before = run_files(&disk);
    engine.runs.compact().unwrap();
    assert_eq!(run_files(&disk), before, "a MiB was written to get 50 KB back");
    (1..=PACKED_AT).for_each(|number| engine.runs.put(vec![run(number, 100)]).unwrap());
    assert!(matches!(run_files(&disk)[..], [(_, bytes)] if bytes < MIB + 50_000));
    disk.crash();
    assert_eq!(open(&disk).runs.list().unwrap().len(), SMALL_RUN_FILES_MAX + 1);
}

#[test]
fn power_cut_or_error_in_any_call_of_the_packing_loses_nothing() {
    let prepared = before_packing();
    for error in [None, Some(DiskError::NoSpace), Some(DiskError::Io("injected".to_owned()))] {
        for call in 1.. {
            let disk = prepared.copy();
            let engine = open(&disk);
            let failing = disk.counters().changes + call;
            match &error {
                Some(error) => disk.fail_change(failing, error.clone()),
                None => disk.cut_power_after(failing - 1),
            }
            let is_put = engine.runs.put(vec![run(PACKED_AT, 100)]).is_ok();
            if is_put && run_files(&disk).len() == 1 && disk.counters().changes < failing {
                break;
            }
            disk.crash();
            assert!(has_runs(&open(&disk), 0..PACKED_AT + u8::from(is_put), 100), "{error:?} in call {call}");
            assert!(call < 100, "the files are never packed");
        }
    }
}

#[test]
fn flush_succeeds_on_a_disk_without_room_for_the_packing() {
    let disk = before_packing();
    let engine = open(&disk);
    let used: u64 = disk.files().iter().map(|(_, bytes)| bytes).sum();
    disk.set_capacity(Some(used + MIB + MIB / 2));
    engine.runs.put(vec![run(PACKED_AT, 100)]).unwrap();
    assert_eq!(run_files(&disk).len(), SMALL_RUN_FILES_MAX + 1);
    disk.set_capacity(None);
    engine.runs.put(vec![run(PACKED_AT + 1, 100)]).unwrap();
    assert_eq!(run_files(&disk).len(), 1);
    assert!(has_runs(&engine, 0..PACKED_AT + 2, 100));
}

#[test]
fn file_with_a_lost_page_is_kept_and_the_others_are_packed() {
    let disk = before_packing();
    let engine = open(&disk);
    let (lossy, _) = run_files(&disk).remove(0);
    for page in [0, 257] {
        assert!(disk.flip(&lossy, page * PAGE_BYTES + 100, 1));
    }
    (PACKED_AT..PACKED_AT + 2).for_each(|number| engine.runs.put(vec![run(number, 100)]).unwrap());
    assert!(matches!(&run_files(&disk)[..], [(first, _), _] if *first == lossy));
    assert!(!has_runs(&engine, 0..1, 100) && has_runs(&engine, 1..PACKED_AT + 2, 100));
}

#[test]
fn small_files_that_exceed_one_compaction_are_packed_in_part() {
    const RUN_BYTES: usize = 3 << 20;
    let disk = SimDisk::new(1);
    let engine = open(&disk);
    (0..=PACKED_AT).for_each(|number| engine.runs.put(vec![run(number, RUN_BYTES)]).unwrap());
    assert_eq!(run_files(&disk).len(), 3, "six of the eight files reach COMPACT_BYTES");
    assert!(has_runs(&engine, 0..PACKED_AT + 1, RUN_BYTES));
}

#[test]
fn damage_that_the_packing_repairs_is_reported_once() {
    let disk = before_packing();
    let local = open_local(&disk);
    let (file, _) = run_files(&disk).remove(0);
    assert!(disk.flip(&file, 100, 1));
    local.engine().runs.put(vec![run(PACKED_AT, 100)]).unwrap();
    assert_eq!(run_files(&disk).len(), 1);
    let mut scrub = Scrub::new(local.clone(), 0);
    assert_eq!(scrub.turn(Monotonic::ZERO).found, [Damage::Repaired { file }]);
    assert_eq!(scrub.turn(Monotonic::ZERO).found, []);
    assert_eq!(local.scrub_statistics().files_repaired, 1);
}

#[test]
fn sparse_file_is_compacted_only_when_it_wastes_a_sixteenth_of_the_store() {
    let disk = SimDisk::new(1);
    let engine = LocalEngine::open(Arc::new(disk.clone()), Config::small([0x51; 16])).unwrap().engine();
    engine.runs.put(vec![run(0, 1_000_000)]).unwrap();
    let add_sparse_file = |number: u8| {
        engine.runs.put(vec![run(number, 100), run(100 + number, 40_000)]).unwrap();
        engine.runs.drop_runs(&[run(100 + number, 0).name]).unwrap();
        engine.runs.compact().unwrap();
        run_files(&disk).len()
    };
    assert_eq!(
        [1, 2].map(add_sparse_file),
        [2, 2],
        "the second one should be copied together with the first"
    );
    assert!(has_runs(&engine, 1..3, 100));
}
