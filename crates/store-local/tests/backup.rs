//! Tests of backups that are made while the store is in use. Each backup can be restored, whatever happens while it is
//! made.
#![allow(clippy::unwrap_used, clippy::expect_used)]

mod hold;
mod repair;

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::sync::Arc;

use iris_store_local::{
    Backup, BackupError, BackupFile, BackupReport, BackupTarget, Config, Disk as _, DiskError, LocalEngine,
    RestoreError, SimDisk, verify,
};

use crate::script;
use crate::script::{Model, STORE};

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
        let target = BackupTarget {
            shared: &self.shared,
            own,
            known: &self.known,
            should_stop: meanwhile,
            give_way,
            on_copied: &|_| {},
        };
        let report = engine.back_up(&target)?;
        self.known.extend(report.files.iter().cloned());
        Ok(report)
    }

    fn restore(&self, own: &SimDisk, files: &[BackupFile]) -> Result<SimDisk, RestoreError> {
        let disk = SimDisk::new(8);
        Backup { shared: &self.shared, own, files }.restore(&disk, &|_| {})?;
        disk.crash();
        Ok(disk)
    }

    /// Restores a backup and checks that it contains the data that was acknowledged when the backup began.
    fn check(&self, own: &SimDisk, files: &[BackupFile], model: &Model, case: &str) {
        let disk = self.restore(own, files).unwrap_or_else(|error| panic!("{case}: {error}"));
        let report = verify(&disk, &|_| {}).unwrap();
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
            assert_eq!(backup.damaged_files(&|_| {}), [""; 0], "{case}");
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
    assert_eq!(first.damaged_files(&|_| {}), [""; 0]);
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
            assert_eq!(backup.damaged_files(&|_| {}), std::slice::from_ref(&file.name), "{case}");
            let result = backup.restore(&restored, &|_| {});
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
