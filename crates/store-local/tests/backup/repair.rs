//! Tests of repairs, which take lost pages and run files from backups.

use super::*;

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
