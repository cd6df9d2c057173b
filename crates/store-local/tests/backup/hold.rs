//! Tests of the files that a store keeps for a backup.

use iris_store::{Logs as _, Runs as _};
use iris_types::LogId;

use super::*;

/// A number of commits that fills a file of the register journal at least once.
const JOURNAL_COMMITS: usize = 8;

/// Changes a new store at call number `step` of `should_stop`, and checks the backup. Returns the store's disk as it was
/// right after the change, and the model of its data. Returns `None` if the backup has fewer steps.
fn change_at(step: u32, change: fn(&LocalEngine, &mut Model)) -> Option<(SimDisk, Model)> {
    change_with_disk_at(step, &|engine, model, _| change(engine, model))
}

/// Does the same as [`change_at`], for a change that needs the store's disk.
fn change_with_disk_at(
    step: u32,
    change: &dyn Fn(&LocalEngine, &mut Model, &SimDisk),
) -> Option<(SimDisk, Model)> {
    let disk = SimDisk::new(5);
    let (engine, model) = store(&disk);
    let (calls, changed) = (Cell::new(0), Cell::new(None));
    let meanwhile = || {
        if calls.replace(calls.get() + 1) == step {
            let mut later = model.clone();
            change(&engine, &mut later, &disk);
            changed.set(Some((disk.copy(), later)));
        }
        false
    };
    let (mut backups, own) = (Backups::new(), SimDisk::new(6));
    let report = backups.back_up(&engine, &own, &meanwhile).unwrap();
    backups.check(&own, &report.files, &model, &format!("changed at step {step}"));
    changed.take()
}

/// Moves runs to a new file by a compaction, and drops all of them.
fn move_and_drop(engine: &LocalEngine, model: &mut Model) {
    script::replace_everything(engine, model);
    script::drop_runs(engine, model, &[30]);
}

/// Returns the names of the segments and run files on `disk`, and of the spare segments.
fn names(disk: &SimDisk) -> Vec<String> {
    disk.files().into_iter().map(|(name, _)| name).filter(|name| name.contains('/')).collect()
}

fn names_without_backup(change: fn(&LocalEngine, &mut Model)) -> Vec<String> {
    let disk = SimDisk::new(5);
    let (engine, mut model) = store(&disk);
    change(&engine, &mut model);
    names(&disk)
}

#[test]
fn files_that_are_newer_than_the_backup_are_not_kept() {
    let (disk, _) = change_at(0, script::write_and_discard).unwrap();
    assert_eq!(names(&disk), names_without_backup(script::write_and_discard));
}

#[test]
fn file_to_which_a_run_has_moved_is_not_kept() {
    let (before, without) = (names_without_backup(|_, _| ()), names_without_backup(move_and_drop));
    let (disk, _) = change_at(0, move_and_drop).unwrap();
    for name in names(&disk).iter().filter(|name| name.starts_with("runs/")) {
        assert!(before.contains(name) || without.contains(name), "{name}");
    }
}

#[test]
fn files_that_are_copied_are_not_kept() {
    let (disk, _) = (0..).map_while(|step| change_at(step, script::replace_everything)).last().unwrap();
    assert_eq!(names(&disk), names_without_backup(script::replace_everything));
}

#[test]
fn run_that_was_moved_and_then_dropped_does_not_come_back_from_a_kept_file() {
    let changed: Vec<_> = (0..).map_while(|step| change_at(step, move_and_drop)).collect();
    assert!(changed.len() > 5);
    for (step, (disk, model)) in changed.iter().enumerate() {
        disk.crash();
        model.check(&open(disk).engine(), &format!("killed at step {step}"));
    }
}

/// The register journal needs space only when its file is full, so the test fills that file to each level.
#[test]
fn run_whose_drop_is_repeated_after_a_full_disk_does_not_come_back() {
    let refusals = Cell::new(0);
    for commits in 0..JOURNAL_COMMITS {
        let change = |engine: &LocalEngine, model: &mut Model, disk: &SimDisk| {
            script::set_register(engine, model, commits);
            disk.set_capacity(Some(0));
            let dropped = engine.drop_runs(&[script::run_name(30)]);
            disk.set_capacity(None);
            if dropped.is_err() {
                refusals.set(refusals.get() + 1);
                model.check(&engine.engine(), "a refused drop changes nothing");
            }
            script::drop_runs(engine, model, &[30]);
        };
        let (disk, model) = change_with_disk_at(0, &change).unwrap();
        disk.crash();
        model.check(&open(&disk).engine(), &format!("after {commits} commits"));
    }
    assert!(refusals.get() > 0);
}

/// A commit could fail for lack of space, and would leave the moved runs in two files.
#[test]
fn compaction_of_kept_files_commits_nothing() {
    let change = |engine: &LocalEngine, _: &mut Model, disk: &SimDisk| {
        let journal = || {
            let file = disk.open(REGISTERS).unwrap();
            let mut bytes = vec![0; file.length().unwrap().try_into().unwrap()];
            file.read_at(0, &mut bytes).unwrap();
            bytes
        };
        let (journal_before, names_before) = (journal(), names(disk));
        engine.compact().unwrap();
        assert_ne!(names(disk), names_before);
        assert!(journal() == journal_before);
    };
    let (disk, model) = change_with_disk_at(0, &change).unwrap();
    disk.crash();
    model.check(&open(&disk).engine(), "after the compaction");
}

#[test]
fn store_may_change_after_each_piece_of_a_copy() {
    let change_after = |piece: u32| {
        let (engine, model) = store(&SimDisk::new(5));
        // A backup gives way only if a log has grown.
        let (log, position) = (LogId([99; 16]), Cell::new(0));
        engine.create(log).unwrap();
        let append = || script::append_small(&engine, log, position.replace(position.get() + 1) + 1);
        let pieces = Cell::new(0);
        let give_way = &|| {
            append();
            if pieces.replace(pieces.get() + 1) == piece {
                move_and_drop(&engine, &mut model.clone());
            }
        };
        let should_stop = &|| {
            append();
            false
        };
        let (backups, own) = (Backups::new(), &SimDisk::new(6));
        let target = BackupTarget {
            shared: &backups.shared,
            own,
            known: &backups.known,
            should_stop,
            give_way,
            on_copied: &|_| {},
        };
        let report = engine.back_up(&target).unwrap();
        backups.check(own, &report.files, &model, &format!("changed after piece {piece}"));
        pieces.get()
    };
    let pieces = change_after(0);
    assert!(pieces > 10, "{pieces}");
    (1..pieces).for_each(|piece| assert_eq!(change_after(piece), pieces));
}
