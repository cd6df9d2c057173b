//! Tests of damaged files: each byte is changed, and each file is shortened, removed, or replaced by an older copy.
//!
//! Damage of the registers, the runs or the mark has no consequences. After damage of a log, a start is refused or a
//! replay returns an error, but only if it needs the damaged part.
#![allow(clippy::unwrap_used, clippy::expect_used)]

use std::collections::BTreeSet;
use std::sync::Arc;

use iris_server_limits::LOGS_MAX;
use iris_store_local::{
    Config, Disk as _, LocalEngine, OpenError, QuarantineError, Reason, SimDisk, quarantine, verify,
};
use iris_types::LogId;

use crate::script;
use crate::script::{FIRST, Model, SECOND, STORE};

fn config() -> Config {
    Config { segment_bytes: 2 * 1_024, journal_bytes: 2 * 1_024, ..Config::small(STORE) }
}

fn open(disk: &SimDisk) -> Result<LocalEngine, OpenError> {
    LocalEngine::open(Arc::new(disk.clone()), config())
}

/// Returns a small store with an unsealed log of several segments, a sealed log, registers and runs. If `stopped_well`
/// is `true`, the durable mark is up to date, as after a clean stop. Otherwise it is older, as after a kill.
fn store(stopped_well: bool) -> (SimDisk, Model) {
    let disk = SimDisk::new(5);
    let mut model = Model::default();
    let engine = open(&disk).unwrap();
    script::small_store(&engine, &mut model);
    if stopped_well {
        engine.write_mark().unwrap();
    }
    drop(engine);
    disk.kill();
    (disk, model)
}

/// The first operation that notices the damage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Noticed {
    ByStart,
    ByRead,
    /// Only a verification notices the damage, because the damaged data exists twice or can be restored from parity.
    ByVerification,
    Never,
}

/// Opens a damaged copy of a store. Checks that the start is refused without changes, or that all readable data is
/// right.
fn check(disk: &SimDisk, model: &Model, case: &str) -> Noticed {
    let before = disk.counters().changes;
    let untouched = disk.copy();
    match open(disk) {
        Err(OpenError::Refused(_)) => {
            assert_eq!(disk.counters().changes, before, "{case}: a refused start changed something");
            Noticed::ByStart
        }
        Err(other) => panic!("{case}: {other}"),
        Ok(engine) if model.check_readable(&engine.engine(), case) => Noticed::ByRead,
        Ok(_) => {
            untouched.kill();
            let report = verify(&untouched, &|_| {}).unwrap();
            let is_found = !report.findings.is_empty() || !report.harmless.is_empty();
            if is_found { Noticed::ByVerification } else { Noticed::Never }
        }
    }
}

fn check_flips(stopped_well: bool) {
    let (disk, model) = store(stopped_well);
    let mut noticed = 0;
    let mut damaged = disk.copy();
    for (name, length) in disk.files() {
        // Most bytes of run files are padding and parity, and the journal exists twice. So only some of their bytes are
        // tried.
        let step =
            if name.starts_with("runs/") { 29 } else { 1 + 6 * usize::from(!name.starts_with("logs/")) };
        for offset in (0..length).step_by(step) {
            let mask = [0x01, 0x80, 0xff][(offset % 3) as usize];
            let before = damaged.counters().changes;
            assert!(damaged.flip(&name, offset, mask));
            let case = format!("{name}, byte {offset} ^ {mask:#x}, stopped well: {stopped_well}");
            let seen = check(&damaged, &model, &case);
            match seen {
                // Only spare segments contain no data. Damage of every other file has to be noticed.
                Noticed::Never => assert!(name.contains("spare"), "{case}: nobody noticed"),
                Noticed::ByVerification => {}
                Noticed::ByStart | Noticed::ByRead => assert!(name.starts_with("logs/"), "{case}: {seen:?}"),
            }
            noticed += u64::from(seen != Noticed::Never);
            if damaged.counters().changes == before {
                damaged.flip(&name, offset, mask);
                damaged.kill();
            } else {
                damaged = disk.copy();
            }
        }
    }
    assert!(noticed > 8_000, "only {noticed} flips were noticed");
}

#[test]
fn flipped_byte_after_a_clean_stop_is_noticed() {
    check_flips(true);
}

#[test]
fn flipped_byte_after_a_kill_is_noticed() {
    check_flips(false);
}

#[test]
fn truncated_file_is_noticed() {
    let (disk, model) = store(false);
    for (name, length) in disk.files() {
        for kept in (0..length).step_by(7).chain([length - 1]) {
            let damaged = disk.copy();
            damaged.truncate(&name, kept);
            let noticed = check(&damaged, &model, &format!("{name} cut to {kept}"));
            let is_seen = noticed != Noticed::Never;
            assert!(is_seen || name.contains("spare"), "{name} cut to {kept}: nobody noticed");
            assert!(noticed != Noticed::ByStart || name.starts_with("logs/"), "{name} cut to {kept}");
        }
    }
}

#[test]
fn missing_file_is_noticed() {
    let (disk, model) = store(true);
    for (name, _) in disk.files() {
        let damaged = disk.copy();
        damaged.remove(&name).unwrap();
        let noticed = check(&damaged, &model, &format!("{name} removed"));
        assert!(noticed != Noticed::Never || name.contains("spare"), "{name} removed: nobody noticed");
    }
}

/// Tests a segment that an operator has moved away for a while.
#[test]
fn segments_behind_a_missing_one_stay() {
    let (disk, model) = store_of_many_segments(true);
    open(&disk).unwrap().engine().logs.seal(SECOND).unwrap();
    disk.kill();
    let segments = || {
        let names = disk.files().into_iter().map(|(name, _)| name);
        names.filter(|name| name.contains(&SECOND.to_string())).collect::<Vec<_>>()
    };
    let all = segments();
    assert!(all.len() > 3, "{all:?}");
    for missing in &all {
        let before = disk.copy();
        disk.remove(missing).unwrap();
        let rest = segments();
        assert!(model.check_readable(&open(&disk).unwrap().engine(), missing), "nobody noticed");
        assert_eq!(segments(), rest, "{missing} is missing");
        disk.kill();
        put_back(&before, &disk, missing);
        model.check(&open(&disk).unwrap().engine(), missing);
        disk.kill();
    }
}

/// Replaces a file by the file of the same name on another disk.
fn put_back(from: &SimDisk, to: &SimDisk, name: &str) {
    drop(to.remove(name));
    to.create(name).unwrap().write_at(0, &read(from, name)).unwrap();
}

#[test]
fn older_copy_of_a_file_is_noticed() {
    let disk = SimDisk::new(5);
    let mut model = Model::default();
    let engine = open(&disk).unwrap();
    script::small_store(&engine, &mut model);
    engine.write_mark().unwrap();
    let old = disk.copy();
    script::go_on(&engine, &mut model);
    engine.write_mark().unwrap();
    disk.kill();
    let mut noticed = BTreeSet::new();
    for (name, _) in old.files().into_iter().filter(|(name, _)| !name.contains("spare")) {
        let mixed = disk.copy();
        put_back(&old, &mixed, &name);
        if name == "registers" {
            // One outdated file of the journal does no harm, because the other file is newer.
            assert!(check(&mixed.copy(), &model, "one journal put back") != Noticed::ByStart);
            put_back(&old, &mixed, "registers.copy");
        }
        if check(&mixed, &model, &format!("{name} put back")) != Noticed::Never {
            noticed.insert(name);
        }
    }
    assert!(noticed.contains("registers"), "{noticed:?}");
    assert!(noticed.iter().any(|name| name.contains(&SECOND.to_string())), "{noticed:?}");
}

#[test]
fn file_of_another_store_is_noticed() {
    let (disk, model) = store(true);
    let other = SimDisk::new(6);
    let engine =
        LocalEngine::open(Arc::new(other.clone()), Config { store_id: [0x99; 16], ..config() }).unwrap();
    script::small_store(&engine, &mut Model::default());
    engine.write_mark().unwrap();
    for (name, _) in other.files().into_iter().filter(|(name, _)| !name.contains("spare")) {
        let mixed = disk.copy();
        put_back(&other, &mixed, &name);
        let noticed = check(&mixed, &model, &format!("{name} of another store"));
        assert_ne!(noticed, Noticed::Never, "{name}: nobody noticed");
    }
}

#[test]
fn verification_finds_all_damage() {
    let (disk, _) = store(false);
    let report = verify(&disk.copy(), &|_| {}).unwrap();
    assert_eq!(report.findings, []);
    assert_eq!(report.files, disk.files().len() as u64);
    for (name, length) in disk.files().into_iter().filter(|(name, _)| !name.contains("spare")) {
        for offset in (0..length).step_by(97) {
            let damaged = disk.copy();
            damaged.flip(&name, offset, 4);
            let report = verify(&damaged, &|_| {}).unwrap();
            let mut found = report.findings.iter().chain(&report.harmless);
            assert!(found.any(|finding| finding.file == name), "{name}, byte {offset}");
        }
    }
}

#[test]
fn quarantine_permits_a_start_and_reports_the_loss() {
    let (disk, model) = store(true);
    for (name, length) in disk.files().into_iter().filter(|(name, _)| !name.contains("spare")) {
        let untouched = disk.copy();
        let refused = quarantine(&untouched, &config(), &name);
        assert!(
            matches!(refused, Err(QuarantineError::NotDamaged(_) | QuarantineError::Registers)),
            "{name}"
        );
        for offset in [3, length / 2, length - 1] {
            let damaged = disk.copy();
            damaged.flip(&name, offset, 4);
            let case = format!("{name}, byte {offset}");
            damaged.kill();
            let done = quarantine(&damaged, &config(), &name);
            if !name.starts_with("logs/") {
                let is_harmless =
                    matches!(done, Err(QuarantineError::NotDamaged(_) | QuarantineError::Registers));
                assert!(is_harmless, "{case}: {done:?}");
                continue;
            }
            if let Err(QuarantineError::NotDamaged(_)) = done {
                // The damage is in the unused part of the segment, after the last chunk.
                damaged.kill();
                model.check(&open(&damaged).unwrap().engine(), &case);
                continue;
            }
            let report = done.unwrap_or_else(|error| panic!("{case}: {error}"));
            assert!(!report.lost.is_empty() && !report.kept.is_empty(), "{case}: {report:?}");
            damaged.kill();
            let engine = open(&damaged).unwrap_or_else(|error| panic!("{case}: {error}"));
            model.check_prefix(&engine.engine(), FIRST, &case);
            model.check_prefix(&engine.engine(), SECOND, &case);
            drop(engine);
            damaged.kill();
            assert_eq!(verify(&damaged, &|_| {}).unwrap().findings, [], "{case}");
        }
    }
}

fn read(disk: &SimDisk, name: &str) -> Vec<u8> {
    let file = disk.open(name).unwrap();
    let mut bytes = vec![0; file.length().unwrap() as usize];
    file.read_at(0, &mut bytes).unwrap();
    bytes
}

/// Returns `true` if a file in the quarantine or the data directory contains these bytes.
fn holds(disk: &SimDisk, bytes: &[u8]) -> bool {
    disk.files().iter().any(|(name, _)| read(disk, name) == bytes)
}

/// Moves damaged files to the quarantine until a start succeeds, as an operator would.
fn quarantine_all(disk: &SimDisk, case: &str) {
    for _ in 0..10 {
        disk.kill();
        if open(&disk.copy()).is_ok() {
            return;
        }
        let findings = verify(disk, &|_| {}).unwrap().findings;
        disk.kill();
        let Some(finding) = findings.first() else { return };
        match quarantine(disk, &config(), &finding.file) {
            Ok(_) => {}
            Err(QuarantineError::Elsewhere(first)) => {
                disk.kill();
                quarantine(disk, &config(), &first.file).map(drop).unwrap();
            }
            Err(error) => panic!("{case}: {finding}: {error}"),
        }
    }
    panic!("{case}: damage without an end");
}

#[test]
fn interrupted_quarantine_can_be_repeated() {
    for (offset, stopped_well) in [(3, true), (1_030, true), (1_030, false)] {
        let (disk, model) = store_of_many_segments(stopped_well);
        let segments: Vec<String> = disk
            .files()
            .into_iter()
            .map(|(name, _)| name)
            .filter(|name| name.contains(&SECOND.to_string()))
            .collect();
        assert!(segments.len() > 3, "{segments:?}");
        for (index, name) in segments.iter().enumerate() {
            let damaged = disk.copy();
            damaged.flip(name, offset, 4);
            let kept: Vec<Vec<u8>> = segments[index..].iter().map(|name| read(&damaged, name)).collect();
            let total = {
                let probe = damaged.copy();
                let before = probe.counters().changes;
                quarantine(&probe, &config(), name).unwrap();
                probe.counters().changes - before
            };
            for cut in 0..=total {
                let case = format!("{name}, byte {offset}, cut off after change {cut} of {total}");
                let disk = damaged.copy();
                disk.cut_power_after(disk.counters().changes + cut);
                let _ = quarantine(&disk, &config(), name);
                disk.crash();
                drop(open(&disk));
                disk.crash();
                quarantine_all(&disk, &case);
                let engine = open(&disk).unwrap_or_else(|error| panic!("{case}: {error}"));
                model.check_prefix(&engine.engine(), SECOND, &case);
                for (bytes, name) in kept.iter().zip(&segments[index..]) {
                    assert!(holds(&disk, bytes), "{case}: {name} is gone");
                }
            }
        }
    }
}

/// Returns a store like [`store`], but with more segments in the unsealed log.
fn store_of_many_segments(stopped_well: bool) -> (SimDisk, Model) {
    let (disk, mut model) = (SimDisk::new(5), Model::default());
    let engine = open(&disk).unwrap();
    script::small_store(&engine, &mut model);
    script::go_on(&engine, &mut model);
    if stopped_well {
        engine.write_mark().unwrap();
    }
    drop(engine);
    disk.kill();
    (disk, model)
}

#[test]
fn log_that_lost_its_end_is_known_to_be_cut() {
    let (disk, _) = store_of_many_segments(true);
    let cut = |disk: &SimDisk| open(disk).unwrap().engine().logs.cut().unwrap();
    let segment = |number: u32| format!("logs/{SECOND}-{number:08x}.seg");
    let check = |disk: &SimDisk, file: &str, case: &str| {
        disk.kill();
        let found = verify(disk, &|_| {}).unwrap().findings;
        assert_eq!(found.iter().map(|finding| finding.file.as_str()).collect::<Vec<_>>(), [file], "{case}");
        disk.kill();
        assert!(!quarantine(disk, &config(), file).unwrap().kept.is_empty(), "{case}");
        disk.kill();
        assert_eq!(cut(disk), [SECOND].into(), "{case}");
    };
    let missing = disk.copy();
    missing.remove(&segment(2)).unwrap();
    check(&missing, &segment(2), "a segment is missing");

    // An older copy replaces the last segment, so complete chunks are missing at the end of the log.
    let disk = SimDisk::new(5);
    let engine = open(&disk).unwrap();
    engine.engine().logs.create(SECOND).unwrap();
    script::append_small(&engine, SECOND, 1);
    let old = disk.copy();
    script::append_small(&engine, SECOND, 2);
    engine.write_mark().unwrap();
    drop(engine);
    put_back(&old, &disk, &segment(1));
    check(&disk, "mark", "chunks have vanished");
}

#[test]
fn unreadable_file_is_reported_and_affects_no_other() {
    let (disk, model) = store_of_many_segments(true);
    for (name, _) in disk.files().into_iter().filter(|(name, _)| !name.contains("spare")) {
        let spoilt = disk.copy();
        spoilt.spoil(&name);
        if name.starts_with("runs/") {
            let engine = open(&spoilt).unwrap();
            let [found] = &engine.unreadable_files()[..] else { panic!("{name}") };
            assert_eq!((&found.file, found.reason), (&name, Reason::Unreadable));
            assert!(engine.engine().runs.has_unreadable_files().unwrap());
            assert!(model.check_readable(&engine.engine(), &name));
            continue;
        }
        if !name.starts_with("logs/") {
            model.check(&open(&spoilt).unwrap().engine(), &name);
            continue;
        }
        let refused = open(&spoilt);
        // A start does not need every part of a sealed log.
        assert!(
            matches!(&refused, Err(OpenError::Refused(found)) if found.file == name && found.reason == Reason::Unreadable)
                || name.contains(&FIRST.to_string()),
            "{name}: {refused:?}"
        );
        drop(refused);
        spoilt.kill();
        let done = quarantine(&spoilt, &config(), &name);
        let report = done.unwrap_or_else(|error| panic!("{name}: {error}"));
        assert!(spoilt.files().iter().any(|(kept, _)| *kept == report.kept[0]), "{name}: {report:?}");
        spoilt.kill();
        let engine = open(&spoilt).unwrap_or_else(|error| panic!("{name}: {error}"));
        model.check_prefix(&engine.engine(), FIRST, &name);
        model.check_prefix(&engine.engine(), SECOND, &name);
        let cut = engine.engine().logs.cut().unwrap();
        assert_eq!(cut.len(), usize::from(name.contains("logs/")), "{name}");
    }
}

#[test]
fn unreadable_run_file_does_not_prevent_compaction() {
    let (disk, mut model) = store(true);
    let engine = open(&disk).unwrap();
    script::put_pairs_and_drop_halves(&engine, &mut model);
    let first = format!("runs/{}", disk.list("runs").unwrap()[1]);
    disk.spoil(&first);
    let files = disk.list("runs").unwrap().len();
    engine.engine().runs.compact().unwrap();
    assert_eq!(
        disk.list("runs").unwrap().len(),
        files - 2 + 1,
        "two sparse files became one, the third stays"
    );
    let damaged = script::read_run(&engine.engine(), 10).remove(1);
    assert!(matches!(damaged, Err(iris_store::StoreError::Corrupt { what }) if what.contains(&first)));
}

#[test]
fn mark_protects_every_log_that_takes_appends() {
    let disk = SimDisk::new(5);
    let log = |process: u8, number: u8| LogId([process, number, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0]);
    // The first process does not seal its logs. Their ids are lower than those of later logs.
    let engine = open(&disk).unwrap();
    let create = |engine: &LocalEngine, process, chunks| {
        for number in 0..LOGS_MAX as u8 {
            engine.engine().logs.create(log(process, number)).unwrap();
            (1..=chunks).for_each(|at| script::append_small(engine, log(process, number), at));
        }
    };
    create(&engine, 1, 2);
    assert!(engine.engine().logs.create(LogId([9; 16])).is_err(), "the mark has no room for another");
    drop(engine);
    disk.kill();
    let engine = open(&disk).unwrap();
    create(&engine, 2, 1);
    let old = disk.copy();
    (0..LOGS_MAX as u8).for_each(|number| script::append_small(&engine, log(2, number), 2));
    engine.write_mark().unwrap();
    drop(engine);
    disk.kill();
    for number in 0..LOGS_MAX as u8 {
        let mixed = disk.copy();
        put_back(&old, &mixed, &format!("logs/{}-00000001.seg", log(2, number)));
        assert!(
            matches!(open(&mixed), Err(OpenError::Refused(found)) if found.reason == Reason::MarkAboveEnd)
        );
    }
}
