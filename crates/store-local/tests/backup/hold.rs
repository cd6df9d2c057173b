//! Tests of the files that a store keeps for a backup.

use super::*;

/// Changes a new store at call number `step` of `should_stop`, and checks the backup. Returns the store's disk as it was
/// right after the change, and the model of its data. Returns `None` if the backup has fewer steps.
fn change_at(step: u32, change: fn(&LocalEngine, &mut Model)) -> Option<(SimDisk, Model)> {
    let disk = SimDisk::new(5);
    let (engine, model) = store(&disk);
    let (calls, changed) = (Cell::new(0), Cell::new(None));
    let meanwhile = || {
        if calls.replace(calls.get() + 1) == step {
            let mut later = model.clone();
            change(&engine, &mut later);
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
