#![allow(clippy::unwrap_used)]
use super::*;

#[test]
fn printed_list_can_be_parsed() {
    let files = ["mark", "runs/1-2.runs"].map(|name| BackupFile {
        name: name.to_owned(),
        bytes: 17,
        sha256: [0xa7; 32],
    });
    assert_eq!(parse(&print(&files)).unwrap(), files);
    assert_eq!(parse("iris backup 2\n"), None);
    assert_eq!(parse("iris backup 1\nabc 5 mark\n"), None);
}

#[test]
fn names_are_in_the_order_of_time() {
    let times = [0, 999, 1_000, 1_800_000_000_123].map(Timestamp);
    let names = times.map(|at| name_of(at).unwrap());
    assert!(names.is_sorted(), "{names:?}");
    assert_eq!(names[3], "2027-01-15T08-00-00.123Z");
    assert_eq!(names.each_ref().map(|name| time_of(name)), times.map(Some));
    assert_eq!(time_of("2027-01-15T08-00-00.123Z-incomplete"), Some(times[3]));
    assert_eq!(["runs", "2027 photosZ", "2027-1-15T08-00-00.123Z"].map(time_of), [None; 3]);
}

fn keys() -> ListKeys {
    let masters = iris_store::keys::MasterKey::new([9; 32]).into();
    ListKeys {
        ring: DataKey::new([7; 32], KeyEpoch(1)).into(),
        masters,
        owner: Owner::Files([1; 16]),
        line: Line::first(ClusterId([1; 8])),
    }
}

/// Adds a backup that has one run file, which no other backup has. If `is_whole` is `false`, the backup is marked
/// as lacking data. Returns the backup's name.
fn add(backups: &BackupDirectory, at: u64, is_whole: bool) -> String {
    let mut name = backups.new_name(Timestamp(at)).unwrap();
    fs::create_dir_all(backups.folder(&name)).unwrap();
    if !is_whole {
        name = backups.mark_incomplete(&name).unwrap();
    }
    let file = BackupFile { name: format!("runs/{name}"), bytes: 0, sha256: [0; 32] };
    backups.disk.create_directory("runs").unwrap();
    backups.disk.create_directory("since").unwrap();
    backups.disk.create(&file.name).unwrap();
    backups.write_list(&name, &[file], &keys().ring.current).unwrap();
    name
}

#[test]
fn backup_made_with_a_clock_that_is_behind_is_the_newest() {
    let folder = tempfile::tempdir().unwrap();
    let backups = BackupDirectory::make(folder.path()).unwrap();
    let first = add(&backups, 5_000, true);
    let second = add(&backups, 1_000, true);
    assert!(second > first);
    assert_eq!(backups.prune(1, &keys()).unwrap(), 1);
    assert_eq!(backups.names(true).unwrap(), [second]);
}

#[test]
fn backups_between_the_scheduled_ones_do_not_push_out_old_ones() {
    let folder = tempfile::tempdir().unwrap();
    let backups = BackupDirectory::make(folder.path()).unwrap();
    let to_keep = |now| backups.number_to_keep(3, Duration::from_secs(10), Timestamp(now)).unwrap();
    for at in [10_000, 20_000, 30_000] {
        add(&backups, at, true);
    }
    assert_eq!(to_keep(40_000), 3);
    for at in [31_000, 32_000] {
        add(&backups, at, true);
    }
    assert_eq!([5_000, 40_000, 50_000, 60_000].map(to_keep), [3, 5, 4, 3]);
}

#[test]
fn incomplete_backups_do_not_push_out_whole_ones() {
    let folder = tempfile::tempdir().unwrap();
    let backups = BackupDirectory::make(folder.path()).unwrap();
    let names: Vec<String> = (1..)
        .zip([false, true, false, true, false])
        .map(|(at, is_whole)| add(&backups, at, is_whole))
        .collect();
    assert_eq!(backups.choose(None).unwrap(), names[3]);
    assert_eq!(backups.prune(2, &keys()).unwrap(), 1);
    assert_eq!(backups.names(true).unwrap(), names[1..]);
    assert_eq!(backups.disk.list("runs").unwrap(), names[1..]);
}

#[test]
fn damaged_list_prevents_no_other_backup_and_no_run_file_is_removed() {
    let folder = tempfile::tempdir().unwrap();
    let backups = BackupDirectory::make(folder.path()).unwrap();
    let names = [1, 2, 3].map(|at| add(&backups, at, true));
    fs::write(backups.folder(&names[1]).join(LIST), "rot").unwrap();
    assert_eq!(backups.known(&keys()).unwrap().len(), 2);
    assert_eq!(backups.prune(2, &keys()).unwrap(), 1);
    assert_eq!(backups.disk.list("runs").unwrap(), names);
    assert_eq!(backups.prune(1, &keys()).unwrap(), 1);
    assert_eq!(backups.disk.list("runs").unwrap(), names[2..]);
    fs::write(backups.folder(&names[2]).join(LIST), "rot").unwrap();
    assert!(backups.known(&keys()).is_err());
}

#[test]
fn imported_data_go_on_beside_the_unlabelled_backups_that_their_master_key_opens() {
    let folder = tempfile::tempdir().unwrap();
    let backups = BackupDirectory::make(folder.path()).unwrap();
    let name = add(&backups, 1, true);
    let ListKeys { ring, masters, line: first, .. } = keys();
    data_key::write(&backups.folder(&name), &ring.wrap(&masters.current, [0; 12]).unwrap()).unwrap();
    let imported = first.next(crate::line::Origin::Continues(first.id.clone())).unwrap();
    let reads = |line: &Line, master: u8| {
        let ring = DataKey::new([8; 32], KeyEpoch(1)).into();
        let masters = iris_store::keys::MasterKey::new([master; 32]).into();
        backups.known(&ListKeys { ring, masters, line: line.clone(), ..keys() }).is_ok()
    };
    assert_eq!([reads(&imported, 9), reads(&imported, 5), reads(&first, 9)], [true, false, false]);
}
