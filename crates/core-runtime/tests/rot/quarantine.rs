//! Damaged files that an operator moves to the quarantine, and those that a start skips. Missing data is answered with
//! "data_corrupt", never with an empty page, also after a restart.

use iris_store_local::{SimDisk, quarantine};
use iris_types::request::Answer;
use iris_types::{MessageId, Timestamp};
use iris_worker::WorkerLimits;

use crate::server::{Server, config, make_keys, message, sent};
use crate::view::TOKEN;
use crate::{DAMAGED_START, SECOND_START, Store, store};

/// Returns copies of the store in which one file of `directory` was damaged and moved to the quarantine.
fn quarantined(store: &Store, directory: &str) -> Vec<(SimDisk, String)> {
    let mut found = Vec::new();
    let files = store.disk.files().into_iter();
    for (file, length) in files.filter(|(file, _)| file.starts_with(directory) && !file.contains("spare")) {
        for offset in [3, 100, length / 2, length - 1] {
            let damaged = store.disk.copy();
            damaged.flip(&file, offset, 4);
            // Damage behind the last chunk does not count.
            let Ok(report) = quarantine(&damaged, &config(), &file) else { continue };
            assert!(!report.lost.is_empty() && !report.kept.is_empty(), "{file}");
            damaged.kill();
            found.push((damaged, format!("{file}, byte {offset}")));
        }
    }
    assert!(!found.is_empty());
    found
}

#[test]
fn unreadable_run_is_reported_to_users_who_need_it() {
    for stopped_well in [true, false] {
        let store = store(stopped_well);
        for (file, _) in store.disk.files().into_iter().filter(|(file, _)| file.starts_with("runs/")) {
            let disk = store.disk.copy();
            disk.spoil(&file);
            let mut server = Server::start(&disk, DAMAGED_START).unwrap();
            assert!(store.check_view(&mut server, &file), "{file}: nobody misses it");
            server.settle();
            server.stop();
            disk.kill();
            let mut server = Server::start(&disk, SECOND_START).unwrap();
            assert!(store.check_view(&mut server, &file), "{file}: nobody misses it any more");
        }
    }
}

/// Uses as many vnodes as a real server, so that few vnodes hold more than one of the users.
#[test]
fn damaged_page_of_a_run_file_harms_nobody() {
    const PEOPLE: usize = 12;
    const PAGE_BYTES: u64 = 4_096;
    let names: Vec<String> = (0..PEOPLE).map(|n| format!("person{n:02}")).collect();
    let start = |disk: &SimDisk, life| Server::start_with(disk, life, 256, WorkerLimits::default()).unwrap();
    // Counts the users who can log in and send to the next one.
    let served = |server: &mut Server, life: u8| {
        let reaches = |n: &usize| {
            let id = MessageId::from_parts(Timestamp(server.now), [life, *n as u8, 0, 0, 0, 0, 0, 0, 0, 0]);
            let is_in = matches!(server.attach(&names[*n], TOKEN), Answer::Attached(_));
            let answer = server.ask(&names[*n], message(id, &names[(n + 1) % PEOPLE], "hello"));
            is_in && sent(answer).is_ok()
        };
        (0..PEOPLE).filter(reaches).count()
    };
    let disk = SimDisk::new(5);
    make_keys(&disk);
    let mut server = start(&disk, 1);
    assert_eq!(served(&mut server, 1), PEOPLE);
    server.stop();
    disk.kill();
    let mut pages = 0;
    for (file, length) in disk.files().into_iter().filter(|(file, _)| file.starts_with("runs/")) {
        for page in 0..length / PAGE_BYTES {
            let damaged = disk.copy();
            for offset in 0..PAGE_BYTES {
                damaged.flip(&file, page * PAGE_BYTES + offset, 4);
            }
            let found = served(&mut start(&damaged, 2), 2);
            assert_eq!(found, PEOPLE, "{file}, page {page}");
            pages += 1;
        }
    }
    assert!(pages > 3);
}

#[test]
fn quarantined_log_that_was_flushed_is_not_needed() {
    let store = store(true);
    for (disk, case) in quarantined(&store, "logs/") {
        let mut server = Server::start(&disk, DAMAGED_START).unwrap();
        assert!(!store.check_view(&mut server, &case), "{case}");
    }
}

#[test]
fn quarantined_log_does_not_prevent_a_start() {
    let store = store(false);
    for (disk, _) in quarantined(&store, "logs/") {
        Server::start(&disk, DAMAGED_START).unwrap();
    }
}

#[test]
fn missing_run_file_prevents_a_start() {
    use iris_store_local::Disk as _;
    let store = store(true);
    for (file, _) in store.disk.files().into_iter().filter(|(file, _)| file.starts_with("runs/")) {
        let damaged = store.disk.copy();
        damaged.remove(&file).unwrap();
        assert!(Server::start(&damaged, DAMAGED_START).is_err(), "{file}");
    }
}
