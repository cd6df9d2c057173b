//! Tests with temporary read errors. Data that the disk cannot read at present is not replaced, because it may be
//! readable later.
#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;
use std::sync::Arc;

use iris_store_local::{Config, Disk as _, LocalEngine, SimDisk, quarantine};
use iris_types::Position;

use crate::script;
use crate::script::{FIRST, STORE};

const PAGE_BYTES: u64 = 4_096;

fn open(disk: &SimDisk) -> LocalEngine {
    LocalEngine::open(Arc::new(disk.clone()), Config::small(STORE)).unwrap()
}

/// Seals a log and returns the number of its chunks, or `None` if its replay reports damage.
fn chunks(engine: &LocalEngine) -> Option<u64> {
    let engine = engine.engine();
    engine.logs.seal(FIRST).unwrap();
    let mut found = 0;
    let visit = &mut |_: iris_store::LogChunk<'_>| {
        found += 1;
        Ok(())
    };
    engine.logs.replay(FIRST, Position(1), visit).ok().map(|()| found)
}

/// Returns a store whose log has 24 chunks in one segment, and the name of that segment's file.
fn store_with_a_log() -> (SimDisk, String) {
    let disk = SimDisk::new(5);
    let engine = open(&disk);
    engine.engine().logs.create(FIRST).unwrap();
    (1..=24).for_each(|at| script::append_small(&engine, FIRST, at));
    drop(engine);
    disk.kill();
    (disk, format!("logs/{FIRST}-00000001.seg"))
}

#[test]
fn chunks_that_a_start_cannot_read_stay_on_the_disk() {
    let (disk, segment) = store_with_a_log();
    disk.spoil_part(&segment, PAGE_BYTES..2 * PAGE_BYTES);
    let later = disk.copy();
    assert_eq!(chunks(&open(&disk)), None, "the replay needs the part that cannot be read");
    drop(open(&later));
    for disk in [disk, later] {
        disk.spoil_part(&segment, 0..0);
        disk.crash();
        assert_eq!(chunks(&open(&disk)), Some(24));
    }
}

#[test]
fn run_file_that_a_start_cannot_read_is_found_by_a_repair() {
    let disk = SimDisk::new(5);
    let engine = open(&disk);
    script::put_run(&engine, 1);
    drop(engine);
    disk.kill();
    let name = format!("runs/{}", disk.list("runs").unwrap()[0]);
    disk.spoil(&name);
    let engine = open(&disk);
    assert!(script::read_run(&engine.engine(), 1).iter().all(Result::is_err));
    disk.spoil_part(&name, 0..0);
    let report = engine.restore_from_backups(&SimDisk::new(1), &|| Ok(BTreeSet::new())).unwrap();
    assert_eq!((report.repaired, report.lost), (vec![name], vec![]));
    assert!(script::read_run(&engine.engine(), 1).iter().all(Result::is_ok));
}

#[test]
fn quarantine_keeps_what_the_disk_reads_later() {
    let (disk, segment) = store_with_a_log();
    let original = read(&disk, &segment);
    for (page, intact) in [(0, 0), (1, 7)] {
        let disk = disk.copy();
        disk.spoil_part(&segment, page * PAGE_BYTES..(page + 1) * PAGE_BYTES);
        let report = quarantine(&disk, &Config::small(STORE), &segment).unwrap();
        report.kept.iter().for_each(|name| disk.spoil_part(name, 0..0));
        assert!(report.kept.iter().any(|name| read(&disk, name) == original), "page {page}: {report:?}");
        disk.crash();
        assert_eq!(chunks(&open(&disk)), Some(intact), "page {page}");
    }
}

fn read(disk: &SimDisk, name: &str) -> Vec<u8> {
    let file = disk.open(name).unwrap();
    let mut bytes = vec![0; file.length().unwrap() as usize];
    file.read_at(0, &mut bytes).unwrap();
    bytes
}
