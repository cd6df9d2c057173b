//! Tests of the backup that a server makes when another version has served its data. Only one version is built, so the
//! tests write another number into the file in which a server has recorded its own.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

mod format;

use std::path::Path;

use serde_json::json;

use crate::support::configured::Configured;
use crate::support::{iris, run};

/// Runs a command of `iris` for this server. Returns the exit code, and output and errors together.
fn command(server: &Configured, arguments: &[&str]) -> (Option<i32>, String) {
    let (code, text, error) = run(iris().args(arguments).arg("--config").arg(server.file("iris.toml")));
    (code, text + &error)
}

/// Moves `backups` to a new name in `folder`. A removal could fail, because a running server writes its note there.
fn take_away(backups: &Path, folder: &Path) {
    std::fs::rename(backups, folder.join("taken-away")).unwrap();
}

fn back_up(server: &Configured, to: &Path) {
    let (code, text) = command(server, &["backup", "--to", to.to_str().unwrap()]);
    assert_eq!(code, Some(0), "{text}");
}

fn send(server: &Configured, text: &str) {
    server.chat("alice", "a").ask("send", json!({"to": "bob", "text": text}), "sent");
}

/// Returns the texts that bob gets at his first login.
fn texts(server: &Configured) -> Vec<String> {
    server.chat("bob", "b").texts()
}

/// Returns a stopped server with one message, and with a backup in its folder `backups`.
fn with_backup(folder: &Path) -> Configured {
    let mut server = Configured::new(folder, &[("segment_bytes = 16777216", "segment_bytes = 65536")]);
    server.start();
    send(&server, "first");
    back_up(&server, &server.file("backups"));
    assert_eq!(server.stop(), Some(0));
    server
}

fn record_earlier_version(server: &Configured) {
    let file = server.file("data/version");
    assert!(std::fs::read_to_string(&file).unwrap().starts_with(concat!(env!("CARGO_PKG_VERSION"), "+")));
    std::fs::write(file, "0.0.1\n").unwrap();
}

/// Returns the names of the backups in a directory, oldest first.
fn names(backups: &Path) -> Vec<String> {
    let folders = std::fs::read_dir(backups).unwrap().map(|entry| entry.unwrap());
    let finished = folders.filter(|folder| folder.path().join("list").exists());
    let mut names: Vec<String> = finished.map(|folder| folder.file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

#[test]
fn first_start_of_another_version_makes_one_backup_with_everything_from_before() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = with_backup(folder.path());
    let backups = server.file("backups");
    server.start();
    send(&server, "only in the log");
    server.kill();
    assert_eq!(names(&backups).len(), 1);

    record_earlier_version(&server);
    server.start();
    send(&server, "after the upgrade");
    assert_eq!(server.stop(), Some(0));
    server.start();
    assert_eq!(server.stop(), Some(0));
    let [_, name] = &names(&backups)[..] else { panic!("{:?}", names(&backups)) };
    let line = format!("backup {name} in {} has the data as version 0.0.1 left them", backups.display());
    assert!(server.log().contains(&line), "{}", server.log());

    std::fs::remove_dir_all(server.file("data")).unwrap();
    let (code, text) = command(&server, &["restore", backups.to_str().unwrap(), "--at", name]);
    assert_eq!(code, Some(0), "{text}");
    server.start();
    assert_eq!(texts(&server), ["first", "only in the log"]);

    // Restored data may be a rehearsal, which must not become the newest backup of the original.
    assert_eq!(server.stop(), Some(0));
    record_earlier_version(&server);
    server.start();
    assert_eq!(names(&backups).len(), 2);
}

#[test]
fn start_is_refused_while_the_backups_are_away_and_both_ways_out_help() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = with_backup(folder.path());
    let check_refused = |server: &Configured| {
        let (code, text) = command(server, &["serve"]);
        assert!(code == Some(1) && text.contains("starts only after a backup"), "{text}");
        assert!(text.contains("may write only in /var/backups/iris"), "{text}");
    };
    record_earlier_version(&server);
    std::fs::remove_dir_all(server.file("backups")).unwrap();
    check_refused(&server);
    // This is a mount point without its disk.
    std::fs::create_dir(server.file("backups")).unwrap();
    check_refused(&server);
    back_up(&server, &server.file("other"));
    server.start();
    assert_eq!(server.stop(), Some(0));

    record_earlier_version(&server);
    std::fs::remove_dir_all(server.file("other")).unwrap();
    check_refused(&server);
    std::fs::remove_file(server.file("data/version")).unwrap();
    server.start();
    assert_eq!(texts(&server), ["first"]);
}

#[test]
fn copy_of_the_data_adds_no_backup_to_those_of_the_original() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = with_backup(folder.path());
    record_earlier_version(&server);
    std::fs::rename(server.file("data"), server.file("copy")).unwrap();
    std::os::unix::fs::symlink(server.file("copy"), server.file("data")).unwrap();
    server.start();
    assert_eq!(names(&server.file("copy/upgrade-backups")).len(), 1);
    assert_eq!(names(&server.file("backups")).len(), 1);
}

#[test]
fn server_without_any_backup_keeps_the_last_two_beside_its_data_until_they_are_removed() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[("segment_bytes = 16777216", "segment_bytes = 65536")]);
    let backups = server.file("data/upgrade-backups");
    let upgrade = |server: &mut Configured| {
        assert_eq!(server.stop(), Some(0));
        record_earlier_version(server);
        server.start();
        names(&backups).len()
    };
    server.start();
    send(&server, "first");
    assert!(!backups.exists());
    assert_eq!([(); 3].map(|()| upgrade(&mut server)), [1, 2, 2]);
    assert!(server.log().contains(&format!("rm -r {}\n", backups.display())), "{}", server.log());
    assert_eq!(server.log().matches("older backups removed from").count(), 1, "{}", server.log());

    take_away(&backups, folder.path());
    let (code, text) = command(&server, &["admin", "revoke", "--user", "alice", "--device", "a"]);
    assert!(code == Some(0) && !text.contains("warning"), "{text}");
    assert_eq!(upgrade(&mut server), 1);
}

#[test]
fn prepared_upgrade_copies_no_run_again_and_has_what_was_sent_meanwhile() {
    for has_backups in [false, true] {
        let folder = tempfile::tempdir().unwrap();
        let mut server = with_backup(folder.path());
        if !has_backups {
            std::fs::remove_file(server.file("data/last-backup")).unwrap();
        }
        let backups = server.file(if has_backups { "backups" } else { "data/upgrade-backups" });
        let runs = || -> Vec<_> {
            let files = std::fs::read_dir(backups.join("runs")).unwrap().map(|entry| entry.unwrap());
            files.map(|file| (file.path(), file.metadata().unwrap().modified().unwrap())).collect()
        };
        assert_eq!(command(&server, &["upgrade", "--prepare"]).1, "nothing to prepare: no server runs\n");
        server.start();
        let (code, text) = command(&server, &["upgrade", "--prepare"]);
        assert!(code == Some(0) && text.contains("most of the backup is made"), "{text}");
        let prepared = runs();
        send(&server, "meanwhile");
        assert_eq!(server.stop(), Some(0));
        record_earlier_version(&server);
        server.start();
        assert_eq!(server.stop(), Some(0));
        assert!(!prepared.is_empty() && prepared.iter().all(|run| runs().contains(run)));

        let name = names(&backups).pop().unwrap();
        take_away(&backups, folder.path());
        std::fs::remove_dir_all(server.file("data")).unwrap();
        let backups = folder.path().join("taken-away");
        let (code, text) = command(&server, &["restore", backups.to_str().unwrap(), "--at", &name]);
        assert_eq!(code, Some(0), "{text}");
        server.start();
        assert_eq!(texts(&server), ["first", "meanwhile"]);
    }
}

#[test]
fn prepared_backups_displace_no_backup_of_an_earlier_upgrade() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = with_backup(folder.path());
    std::fs::remove_file(server.file("data/last-backup")).unwrap();
    let backups = server.file("data/upgrade-backups");
    record_earlier_version(&server);
    server.start();
    let way_back = names(&backups).remove(0);
    for _ in 0..3 {
        assert_eq!(command(&server, &["upgrade", "--prepare"]).0, Some(0));
    }
    let prepared = names(&backups);
    assert!(prepared.len() == 2 && prepared[0] == way_back, "{prepared:?}");
    assert_eq!(server.stop(), Some(0));
    record_earlier_version(&server);
    server.start();
    let kept = names(&backups);
    assert!(kept.len() == 2 && kept[0] == way_back && kept[1] != prepared[1], "{kept:?}");
}

#[test]
fn directory_of_the_operator_may_have_the_name_of_the_one_beside_the_data() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = with_backup(folder.path());
    let backups = server.file("upgrade-backups");
    back_up(&server, &backups);
    record_earlier_version(&server);
    server.start();
    assert_eq!(names(&backups).len(), 2);

    take_away(&backups, folder.path());
    let (_, text) = command(&server, &["admin", "revoke", "--user", "alice", "--device", "a"]);
    assert!(text.contains("not recorded beside the backups"), "{text}");
}

#[test]
fn other_build_with_the_same_version_makes_a_backup() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = with_backup(folder.path());
    let mut program = std::fs::read(&server.program).unwrap();
    // The linker's hash of the program follows this header of an ELF note.
    let header = b"\x03\0\0\0GNU\0";
    let hash = program.windows(header.len()).position(|bytes| bytes == header).unwrap() + header.len();
    program[hash] ^= 1;
    std::fs::write(server.file("build"), program).unwrap();
    // A child of another test could inherit a descriptor for writing, and keep that file from being run.
    server.program = server.file("other-build");
    let copied = run(std::process::Command::new("install").arg(server.file("build")).arg(&server.program));
    assert_eq!(copied.0, Some(0));
    server.start();
    assert_eq!(names(&server.file("backups")).len(), 2, "{}", server.log());
}

#[test]
fn server_with_lost_data_starts_after_an_incomplete_backup() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = with_backup(folder.path());
    for file in std::fs::read_dir(server.file("data/runs")).unwrap() {
        let file = file.unwrap().path();
        let mut bytes = std::fs::read(&file).unwrap();
        // These bytes are in the first page, and in the parity page from which it would be computed.
        [60, 257 * 4_096 + 60].into_iter().for_each(|offset| bytes[offset] ^= 4);
        std::fs::write(file, bytes).unwrap();
    }
    record_earlier_version(&server);
    server.start();
    assert!(names(&server.file("backups")).last().unwrap().ends_with("-incomplete"), "{}", server.log());
}
