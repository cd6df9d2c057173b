//! Tests of backups that are made while the store is in use. Each backup can be restored, whatever happens while it is
//! made.
#![allow(clippy::unwrap_used, clippy::expect_used)]

mod script;

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::sync::Arc;

use iris_store_local::{
    Backup, BackupError, BackupFile, BackupReport, BackupTarget, Config, Disk as _, DiskError, LocalEngine,
    RestoreError, SimDisk, verify,
};
use script::{Model, STORE};

const REGISTERS: &str = "registers";

fn config() -> Config {
    Config { segment_bytes: 2 * 1_024, journal_bytes: 2 * 1_024, ..Config::small(STORE) }
}

fn open(disk: &SimDisk) -> LocalEngine {
    LocalEngine::open(Arc::new(disk.clone()), config()).unwrap()
}

/// The directory that all backups share, and the run files that earlier backups have listed.
#[derive(Clone)]
struct Backups {
    shared: SimDisk,
    known: BTreeSet<BackupFile>,
    /// Number of times that a backup has given way to appends.
    pauses: Cell<u32>,
}

impl Backups {
    fn new() -> Self {
        Self { shared: SimDisk::new(7), known: BTreeSet::new(), pauses: Cell::new(0) }
    }

    /// Makes a backup. Calls `meanwhile` before each file is copied; if it returns `true`, the backup stops.
    fn back_up(
        &mut self,
        engine: &LocalEngine,
        own: &SimDisk,
        meanwhile: &dyn Fn() -> bool,
    ) -> Result<BackupReport, BackupError> {
        let give_way = &|| self.pauses.set(self.pauses.get() + 1);
        let target =
            BackupTarget { shared: &self.shared, own, known: &self.known, should_stop: meanwhile, give_way };
        let report = engine.back_up(&target)?;
        self.known.extend(report.files.iter().cloned());
        Ok(report)
    }

    fn restore(&self, own: &SimDisk, files: &[BackupFile]) -> Result<SimDisk, RestoreError> {
        let disk = SimDisk::new(8);
        Backup { shared: &self.shared, own, files }.restore(&disk)?;
        disk.crash();
        Ok(disk)
    }

    /// Restores a backup and checks that it contains the data that was acknowledged when the backup began.
    fn check(&self, own: &SimDisk, files: &[BackupFile], model: &Model, case: &str) {
        let disk = self.restore(own, files).unwrap_or_else(|error| panic!("{case}: {error}"));
        let report = verify(&disk).unwrap();
        assert_eq!((report.findings, report.harmless), (vec![], vec![]), "{case}");
        disk.kill();
        let engine = open(&disk);
        model.check(&engine.engine(), case);
    }
}

/// Returns an engine whose store has files of every kind, and a model of its data.
fn store(disk: &SimDisk) -> (LocalEngine, Model) {
    let engine = open(disk);
    let mut model = Model::default();
    script::small_store(&engine, &mut model);
    script::put_pairs_and_drop_halves(&engine, &mut model);
    (engine, model)
}

#[test]
fn backup_has_what_was_acknowledged_when_it_began() {
    let disk = SimDisk::new(5);
    let (engine, model) = store(&disk);
    let later = RefCell::new(model.clone());
    let calls = Cell::new(0);
    let (mut backups, own) = (Backups::new(), SimDisk::new(6));
    let change = || {
        // During the backup, run files are compacted, logs are trimmed, and segments would be reused.
        if calls.replace(calls.get() + 1) == 1 {
            script::replace_everything(&engine, &mut later.borrow_mut());
        }
        false
    };
    let report = backups.back_up(&engine, &own, &change).unwrap();
    assert!(calls.get() > 5);
    assert_eq!(backups.pauses.get(), 1, "it gives way only after the store has been written to");
    backups.check(&own, &report.files, &model, "changed meanwhile");
    later.borrow().check(&engine.engine(), "the store itself");
    drop(engine);
    disk.crash();
    later.borrow().check(&open(&disk).engine(), "the store itself, after a crash");
}

#[test]
fn later_backup_copies_new_run_files_only() {
    let disk = SimDisk::new(5);
    let (engine, mut model) = store(&disk);
    let mut backups = Backups::new();
    let (first, second) = (SimDisk::new(6), SimDisk::new(6));
    let one = backups.back_up(&engine, &first, &|| false).unwrap();
    let before = model.clone();
    script::put_run(&engine, 77);
    script::go_on(&engine, &mut model);
    let two = backups.back_up(&engine, &second, &|| false).unwrap();
    assert!(two.copied_bytes * 3 < one.copied_bytes, "{} of {}", two.copied_bytes, one.copied_bytes);
    backups.check(&first, &one.files, &before, "the first");
    // `model` does not contain the additional run.
    let restored = backups.restore(&second, &two.files).unwrap();
    assert!(open(&restored).engine().runs.list().unwrap().iter().any(|run| run.name == script::run_name(77)));
}

/// After a restore, a server gives numbers to new run files that other files in the backup directory already have.
#[test]
fn backup_after_a_restore_keeps_the_copies_of_both_histories() {
    let disk = SimDisk::new(5);
    let (engine, model) = store(&disk);
    let mut backups = Backups::new();
    let own = [(); 3].map(|()| SimDisk::new(6));
    let first = backups.back_up(&engine, &own[0], &|| false).unwrap();
    let mut one = model.clone();
    script::put(&engine, &mut one, &[50, 51]);
    let second = backups.back_up(&engine, &own[1], &|| false).unwrap();

    let restored = backups.restore(&own[0], &first.files).unwrap();
    let (engine, mut other) = (open(&restored), model);
    script::put(&engine, &mut other, &[60, 61, 62]);
    let third = backups.back_up(&engine, &own[2], &|| false).unwrap();
    backups.check(&own[1], &second.files, &one, "the first history");
    backups.check(&own[2], &third.files, &other, "the second history");
}

#[test]
fn power_cut_or_full_disk_during_a_backup_harms_neither_the_store_nor_earlier_backups() {
    let disk = SimDisk::new(5);
    let (engine, mut model) = store(&disk);
    let (mut backups, own) = (Backups::new(), SimDisk::new(6));
    let first = backups.back_up(&engine, &own, &|| false).unwrap();
    let before = model.clone();
    script::put(&engine, &mut model, &[50, 51]);
    let total = {
        let (mut probe, own) =
            (Backups { shared: backups.shared.copy(), ..backups.clone() }, SimDisk::new(6));
        let changes = probe.shared.counters().changes;
        probe.back_up(&engine, &own, &|| false).unwrap();
        probe.shared.counters().changes - changes
    };
    assert!(total > 3);
    for cut in 0..total {
        for error in [None, Some(DiskError::NoSpace), Some(DiskError::Io("injected".to_owned()))] {
            let case = format!("{error:?} at change {cut} of {total}");
            let mut backups = Backups { shared: backups.shared.copy(), ..backups.clone() };
            let next = backups.shared.counters().changes + cut;
            match error {
                None => backups.shared.cut_power_after(next),
                Some(error) => backups.shared.fail_change(next + 1, error),
            }
            let failed = backups.back_up(&engine, &SimDisk::new(6), &|| false);
            assert!(matches!(failed, Err(BackupError::Target(_))), "{case}: {failed:?}");
            backups.shared.crash();
            backups.check(&own, &first.files, &before, &case);
            let again = SimDisk::new(6);
            let second = backups.back_up(&engine, &again, &|| false).unwrap();
            backups.check(&again, &second.files, &model, &case);
        }
    }
    model.check(&engine.engine(), "the store itself");
}

#[test]
fn kill_during_a_backup_loses_nothing_and_brings_no_run_back() {
    for calls_before in 0..6 {
        let disk = SimDisk::new(5);
        let (engine, model) = store(&disk);
        let (model, calls) = (RefCell::new(model), Cell::new(0));
        let killed = RefCell::new(None);
        let kill = || {
            if calls.replace(calls.get() + 1) == calls_before {
                script::replace_everything(&engine, &mut model.borrow_mut());
                *killed.borrow_mut() = Some(disk.copy());
            }
            false
        };
        Backups::new().back_up(&engine, &SimDisk::new(6), &kill).unwrap();
        let killed = killed.take().unwrap();
        killed.crash();
        model.borrow().check(&open(&killed).engine(), &format!("killed after {calls_before} calls"));
    }
}

/// A hold keeps files that could otherwise be deleted to make room.
#[test]
fn store_on_a_nearly_full_disk_makes_no_backup() {
    let disk = SimDisk::new(5);
    let config = Config { reserve_bytes: 1 << 30, ..config() };
    let engine = LocalEngine::open(Arc::new(disk.clone()), config).unwrap();
    Backups::new().back_up(&engine, &SimDisk::new(6), &|| false).unwrap();
    let used: u64 = disk.files().iter().map(|(_, length)| length).sum();
    disk.set_capacity(Some(used + used / 50));
    let refused = Backups::new().back_up(&engine, &SimDisk::new(6), &|| false);
    assert_eq!(refused, Err(BackupError::StoreFull));
}

#[test]
fn stopped_or_second_backup_ends_with_its_reason() {
    let disk = SimDisk::new(5);
    let (engine, model) = store(&disk);
    let mut backups = Backups::new();
    let stopped = backups.back_up(&engine, &SimDisk::new(6), &|| true);
    assert_eq!(stopped, Err(BackupError::Stopped));
    let second = RefCell::new(None);
    let begin_another = || {
        let mut backups = Backups::new();
        *second.borrow_mut() = Some(backups.back_up(&engine, &SimDisk::new(6), &|| false));
        false
    };
    backups.back_up(&engine, &SimDisk::new(6), &begin_another).unwrap();
    assert_eq!(second.take(), Some(Err(BackupError::Busy)));
    model.check(&engine.engine(), "afterwards");
}

#[test]
fn backup_that_was_given_up_fails_and_holds_no_file() {
    let disk = SimDisk::new(1);
    let (engine, model) = store(&disk);
    let (calls, own, model) = (Cell::new(0), SimDisk::new(2), RefCell::new(model));
    let meanwhile = || {
        calls.set(calls.get() + 1);
        if calls.get() == 3 {
            // The disk of the backup does not answer for a long time, and the store goes on.
            let number = engine.backup_under_way().unwrap();
            script::replace_everything(&engine, &mut model.borrow_mut());
            let before = disk.files().len();
            engine.give_up_backup(number).unwrap();
            assert!(disk.files().len() < before, "files were held");
        }
        false
    };
    assert_eq!(Backups::new().back_up(&engine, &own, &meanwhile), Err(BackupError::Stopped));
    assert_eq!(engine.backup_under_way(), None);
    model.borrow().check(&engine.engine(), "afterwards");
}

#[test]
fn backup_of_a_damaged_store_names_what_is_lost_and_has_the_rest() {
    let disk = SimDisk::new(5);
    let (engine, _) = store(&disk);
    let files = Backups::new().back_up(&engine, &SimDisk::new(6), &|| false).unwrap().files;
    drop(engine);
    disk.kill();
    // Chooses files that contain data in addition to a header.
    let names = files.iter().filter(|file| file.name.contains('/') && file.bytes > 512);
    let names: BTreeSet<String> = names.map(BackupFile::name_in_store).collect();
    assert!(names.iter().any(|name| name.starts_with("logs/")), "{names:?}");
    for name in &names {
        for kind in ["removed", "empty", "unreadable", "damaged"] {
            let (damaged, case) = (disk.copy(), format!("{name} {kind}"));
            let engine = open(&damaged);
            match kind {
                "removed" => damaged.remove(name).unwrap(),
                "empty" => damaged.truncate(name, 0),
                "unreadable" => damaged.spoil(name),
                // Damages all pages of a run file, so that none can be restored from parity.
                _ => (0..16).for_each(|page| {
                    let _ = damaged.flip(name, 600 + page * 4_096, 1 << (page % 8));
                }),
            }
            let (mut backups, own) = (Backups::new(), SimDisk::new(6));
            let report = backups.back_up(&engine, &own, &|| false).unwrap();
            let lost: Vec<&str> = report.damaged.iter().map(|damage| damage.file.as_str()).collect();
            assert_eq!(lost, [name], "{case}");
            let backup = Backup { shared: &backups.shared, own: &own, files: &report.files };
            assert_eq!(backup.damaged_files(), [""; 0], "{case}");
            assert!(report.files.len() + 1 >= files.len(), "{case}");
        }
    }
}

#[test]
fn copies_of_a_file_that_loses_ever_more_do_not_replace_each_other() {
    let disk = SimDisk::new(5);
    let (engine, _) = store(&disk);
    let (mut backups, own) = (Backups::new(), SimDisk::new(6));
    let (name, length) = disk.files().into_iter().find(|(name, _)| name.starts_with("runs/")).unwrap();
    [10, length - 1].into_iter().for_each(|offset| assert!(disk.flip(&name, offset, 1)));
    let first = backups.back_up(&engine, &own, &|| false).unwrap();
    assert!(disk.flip(&name, 12, 1));
    let second = backups.back_up(&engine, &SimDisk::new(6), &|| false).unwrap();
    assert_eq!((first.damaged.len(), second.damaged.len()), (1, 1));
    let first = Backup { shared: &backups.shared, own: &own, files: &first.files };
    assert_eq!(first.damaged_files(), [""; 0]);
}

#[test]
fn damaged_file_of_a_backup_prevents_a_restore_only_if_it_is_a_log() {
    let disk = SimDisk::new(5);
    let (engine, model) = store(&disk);
    let (mut backups, own) = (Backups::new(), SimDisk::new(6));
    let files = backups.back_up(&engine, &own, &|| false).unwrap().files;
    for file in &files {
        let (is_run, is_log) = (file.name.starts_with("runs/"), file.name.starts_with("logs/"));
        let (shared, damaged) = (backups.shared.copy(), own.copy());
        let disk = if is_run { &shared } else { &damaged };
        assert!(disk.flip(&file.name, file.bytes / 2, 1));
        let backup = Backup { shared: &shared, own: &damaged, files: &files };
        for kind in ["flipped", "removed"] {
            let (case, restored) = (format!("{} {kind}", file.name), SimDisk::new(8));
            assert_eq!(backup.damaged_files(), std::slice::from_ref(&file.name), "{case}");
            let result = backup.restore(&restored);
            if is_log {
                assert_eq!(result, Err(RestoreError::Damaged(file.name.clone())), "{case}");
            } else {
                let is_lost = is_run && kind == "removed";
                let lost: Vec<String> = is_lost.then(|| file.name_in_store()).into_iter().collect();
                assert_eq!(result, Ok(lost), "{case}");
                restored.crash();
                assert_eq!(model.check_readable(&open(&restored).engine(), &case), is_lost, "{case}");
            }
            let _ = disk.remove(&file.name);
        }
    }
    [REGISTERS, "registers.copy"].into_iter().for_each(|name| own.remove(name).unwrap());
    assert_eq!(backups.restore(&own, &files).err(), Some(RestoreError::Damaged(REGISTERS.to_owned())));
}

/// While a repair looks for missing runs, the store in use merges runs and drops them.
#[test]
fn run_that_was_dropped_meanwhile_is_not_missing() {
    let disk = SimDisk::new(5);
    let (engine, _) = store(&disk);
    let present: BTreeSet<_> = engine.engine().runs.list().unwrap().iter().map(|run| run.name).collect();
    let gone = script::run_name(201);
    let needed = RefCell::new(vec![present.clone(), present.iter().copied().chain([gone]).collect()]);
    assert_eq!(engine.missing_runs(&|| Ok(needed.borrow_mut().pop().unwrap())), Ok(BTreeSet::new()));
    let lost = || Ok(BTreeSet::from([gone]));
    assert_eq!(engine.missing_runs(&lost), lost());
}

#[test]
fn lost_pages_come_back_from_a_backup() {
    const PAGE_BYTES: u64 = 4_096;
    let disk = SimDisk::new(5);
    let (engine, model) = store(&disk);
    let mut backups = Backups::new();
    backups.back_up(&engine, &SimDisk::new(6), &|| false).unwrap();
    drop(engine);
    disk.kill();
    let files = disk.files().into_iter().filter(|(name, _)| name.starts_with("runs/"));
    for (name, length) in files {
        // The first kind of damage leaves the checksum pages intact, the second leaves nothing intact.
        for kind in 0..3 {
            let damaged = disk.copy();
            match kind {
                0 => [10, length - 1].into_iter().for_each(|offset| assert!(damaged.flip(&name, offset, 1))),
                // Each page gets a different wrong bit. The same bit in two pages of a group would not change their
                // parity.
                1 => (0..length / PAGE_BYTES)
                    .for_each(|page| assert!(damaged.flip(&name, page * PAGE_BYTES, 1 << (page % 8)))),
                _ => damaged.spoil(&name),
            }
            let case = format!("{name}, case {kind}");
            let engine = open(&damaged);
            assert!(model.check_readable(&engine.engine(), &case), "{case}: nothing is lost");
            let nothing = engine.restore_from_backups(&SimDisk::new(1), &|| Ok(BTreeSet::new())).unwrap();
            assert_eq!((nothing.repaired.len(), nothing.lost.len()), (0, 1), "{case}");
            let report = engine.restore_from_backups(&backups.shared, &|| Ok(BTreeSet::new())).unwrap();
            assert_eq!((report.repaired, report.lost), (vec![name.clone()], vec![]), "{case}");
            model.check(&engine.engine(), &case);
            assert_eq!(engine.unreadable_files(), [], "{case}");
            // The index of the damaged file is lost, so it is unknown which runs it contained, and the file is kept.
            assert_eq!(damaged.list("quarantine").unwrap().len(), 1, "{case}");
            drop(engine);
            damaged.crash();
            model.check(&open(&damaged).engine(), &format!("{case}, started again"));
        }
    }
}

#[test]
fn lost_page_comes_back_although_its_runs_were_moved_to_another_file() {
    let disk = SimDisk::new(5);
    let (engine, mut model) = store(&disk);
    let mut backups = Backups::new();
    backups.back_up(&engine, &SimDisk::new(6), &|| false).unwrap();
    let before: BTreeSet<String> = disk.list("runs").unwrap().into_iter().collect();
    engine.engine().runs.compact().unwrap();
    let moved: Vec<String> =
        disk.list("runs").unwrap().into_iter().filter(|name| !before.contains(name)).collect();
    let [moved] = &moved[..] else { panic!("{moved:?}") };
    let name = format!("runs/{moved}");
    let length = disk.files().into_iter().find(|(found, _)| *found == name).unwrap().1;
    // Damages a run, and the parity.
    [400, length - 1].into_iter().for_each(|offset| assert!(disk.flip(&name, offset, 1)));
    assert!(model.check_readable(&engine.engine(), "before"), "nothing is lost");
    let report = engine.restore_from_backups(&backups.shared, &|| Ok(BTreeSet::new())).unwrap();
    assert_eq!((report.repaired, report.lost), (vec![name], vec![]));
    script::put(&engine, &mut model, &[70]);
    model.check(&engine.engine(), "after");
}

/// Without its checksum pages, a page does not show to which file it belongs.
#[test]
fn readable_file_is_not_replaced_by_one_of_another_history() {
    let disk = SimDisk::new(5);
    let (engine, model) = store(&disk);
    let (mut backups, own) = (Backups::new(), [(); 3].map(|()| SimDisk::new(6)));
    let first = backups.back_up(&engine, &own[0], &|| false).unwrap();
    script::put(&engine, &mut model.clone(), &[50, 51]);
    backups.back_up(&engine, &own[1], &|| false).unwrap();

    let restored = backups.restore(&own[0], &first.files).unwrap();
    let (engine, mut model) = (open(&restored), model);
    script::put(&engine, &mut model, &[60, 61]);
    let name = format!("runs/{}", restored.list("runs").unwrap().last().unwrap());
    let (_, length) = restored.files().into_iter().find(|(found, _)| *found == name).unwrap();
    // The last pages contain the checksums and the parity.
    [length - 8_000, length - 1].into_iter().for_each(|offset| assert!(restored.flip(&name, offset, 1)));
    let report = engine.restore_from_backups(&backups.shared, &|| Ok(BTreeSet::new())).unwrap();
    assert_eq!((report.repaired, report.lost.len()), (vec![], 1));
    model.check(&engine.engine(), "the other file was not taken");

    // Once a backup contains a complete copy of the right file, the repair uses that copy.
    let whole = restored.copy();
    [length - 8_000, length - 1].into_iter().for_each(|offset| assert!(whole.flip(&name, offset, 1)));
    whole.kill();
    backups.back_up(&open(&whole), &own[2], &|| false).unwrap();
    let report = engine.restore_from_backups(&backups.shared, &|| Ok(BTreeSet::new())).unwrap();
    assert_eq!((report.repaired, report.lost), (vec![name], vec![]));
    model.check(&engine.engine(), "the right file was taken");
}

#[test]
fn missing_run_file_comes_back_from_all_copies_together() {
    let disk = SimDisk::new(5);
    let (engine, mut model) = store(&disk);
    script::put(&engine, &mut model, &[70]);
    let mut backups = Backups::new();
    backups.back_up(&engine, &SimDisk::new(6), &|| false).unwrap();
    let needed: BTreeSet<_> = engine.engine().runs.list().unwrap().iter().map(|run| run.name).collect();
    drop(engine);
    let name = format!("runs/{}", disk.list("runs").unwrap().last().unwrap());
    let number = name.trim_end_matches(".runs");
    disk.kill();
    disk.remove(&name).unwrap();
    let copy = backups.shared.files().into_iter().find(|(found, _)| found.starts_with(number)).unwrap();
    // Damages a part of the run, and the parity.
    let flip = || [1_000, copy.1 - 1].into_iter().for_each(|at| assert!(backups.shared.flip(&copy.0, at, 1)));

    let full = disk.copy();
    let engine = open(&full);
    let files = full.files();
    full.set_capacity(Some(files.iter().map(|(_, length)| length).sum::<u64>() + 5_000));
    assert_eq!(
        engine.restore_from_backups(&backups.shared, &|| Ok(needed.clone())),
        Err(iris_store::StoreError::NoSpace)
    );
    assert_eq!(full.files(), files, "nothing of the copy is left");

    flip();
    let engine = open(&disk);
    let report = engine.restore_from_backups(&backups.shared, &|| Ok(needed.clone())).unwrap();
    assert_eq!((report.repaired, report.lost.len()), (vec![], 1), "its copy lacks a part");
    assert!(model.check_readable(&engine.engine(), "one run is damaged"));
    flip();
    let report = engine.restore_from_backups(&backups.shared, &|| Ok(needed.clone())).unwrap();
    assert_eq!((report.repaired.len(), report.lost), (1, vec![]));
    model.check(&engine.engine(), "all copies are whole");
}

/// Tests a missing file, as after a repair of the file system.
#[test]
fn missing_run_file_comes_back() {
    let disk = SimDisk::new(5);
    let (engine, model) = store(&disk);
    let mut backups = Backups::new();
    backups.back_up(&engine, &SimDisk::new(6), &|| false).unwrap();
    let needed: BTreeSet<_> = engine.engine().runs.list().unwrap().iter().map(|run| run.name).collect();
    drop(engine);
    for name in disk.list("runs").unwrap() {
        let damaged = disk.copy();
        damaged.kill();
        damaged.remove(&format!("runs/{name}")).unwrap();
        let engine = open(&damaged);
        let nothing = engine.restore_from_backups(&SimDisk::new(1), &|| Ok(needed.clone())).unwrap();
        assert!(nothing.repaired.is_empty() && !nothing.missing.is_empty(), "{name}: {nothing:?}");
        let report = engine.restore_from_backups(&backups.shared, &|| Ok(needed.clone())).unwrap();
        assert_eq!((report.repaired.len(), report.missing), (1, vec![]), "{name}");
        model.check(&engine.engine(), &name);
        drop(engine);
        damaged.crash();
        assert!(!model.check_readable(&open(&damaged).engine(), &name), "{name}");
    }
}
