//! Backups that the server makes and checks by the section `[backup]`.
#![allow(clippy::unwrap_used)]

use std::fs;
use std::path::{Path, PathBuf};

use crate::support;
use crate::support::configured::Configured;
use crate::support::findings::{advice, check_ok};
use crate::support::pages::{metric, page, wait_for_metric};
use crate::support::{iris, run};

const MADE: &str = "of them new";
const CHECKED: &str = "a server starts with it";

/// Returns a server that backs up to the directory `backups` beside its configuration. `keys` are further lines.
fn scheduled(directory: &Path, keys: &str) -> Configured {
    let section = format!("[backup]\ndirectory = \"backups\"\n{keys}");
    Configured::new(
        directory,
        &[
            ("# [backup]", &section),
            ("vnodes = 256", "vnodes = 4"),
            ("segment_bytes = 16777216", "segment_bytes = 65536"),
        ],
    )
}

/// Returns the folders of all finished backups.
fn backups(server: &Configured) -> Vec<PathBuf> {
    let entries = fs::read_dir(server.file("backups")).unwrap().map(|entry| entry.unwrap().path());
    entries.filter(|folder| folder.join("list").exists()).collect()
}

#[test]
fn scheduled_backup_has_the_messages_and_old_ones_are_removed() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = scheduled(folder.path(), "every = \"1s\"\nkeep = 1");
    fs::create_dir(server.file("backups")).unwrap();
    server.start();
    let mut alice = server.chat("alice", "phone");
    alice.send("bob", "kept");
    alice.wait_for("sent");
    drop(alice);
    // The first of these may have begun before the message.
    server.wait_for_log(MADE, server.log().matches(MADE).count() + 2);
    assert!(server.log().contains("1 older ones removed"));
    assert_eq!(server.stop(), Some(0));
    fs::remove_dir_all(server.file("data")).unwrap();
    let (code, _, errors) =
        run(iris().arg("restore").arg(server.file("backups")).arg("--config").arg(server.file("iris.toml")));
    assert_eq!(code, Some(0), "{errors}");
    server.start();
    assert_eq!(server.chat("bob", "phone").texts(), ["kept"]);
}

#[test]
fn upgrade_right_after_a_restore_makes_a_backup_in_the_scheduled_directory() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = scheduled(folder.path(), "");
    fs::create_dir(server.file("backups")).unwrap();
    server.start();
    server.wait_for_log(CHECKED, 1);
    assert_eq!(server.stop(), Some(0));
    fs::remove_dir_all(server.file("data")).unwrap();
    let restored =
        run(iris().arg("restore").arg(server.file("backups")).arg("--config").arg(server.file("iris.toml")));
    assert_eq!(restored.0, Some(0), "{restored:?}");
    fs::write(server.file("data/version"), "0.0.1\n").unwrap();
    server.start();
    assert!(server.log().contains("has the data as version 0.0.1 left them"), "{}", server.log());
}

#[test]
fn restart_knows_the_age_of_backup_and_check_and_repeats_neither() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = scheduled(folder.path(), "");
    fs::create_dir(server.file("backups")).unwrap();
    for _ in 0..2 {
        server.start();
        let admin = server.addresses[2];
        for age in ["iris_backup_age_seconds", "iris_backup_check_age_seconds"] {
            wait_for_metric(admin, age, |seconds| (0.0..120.0).contains(&seconds));
        }
        assert_eq!(
            ["iris_backup_failing", "iris_backup_check_failing"].map(|name| metric(admin, name)),
            [Some(0.0); 2]
        );
        assert_eq!(page(admin, "/readyz"), (200, "ready\n".to_owned()));
        let (_, findings) = server.doctor();
        ["backup", "checked"].into_iter().for_each(|what| check_ok(&findings, what));
        assert_eq!(server.stop(), Some(0));
    }
    assert_eq!((backups(&server).len(), server.log().matches(CHECKED).count()), (1, 1));
    advice(&support::findings::findings_with_clock("+3h", &server), "backup", "a running server does this");
}

#[test]
fn missing_directory_is_reported_everywhere_until_it_is_made() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = scheduled(folder.path(), "every = \"1s\"");
    server.start();
    let admin = server.addresses[2];
    server.wait_for_log("the scheduled backup has failed: there is no directory", 1);
    wait_for_metric(admin, "iris_backup_failing", |failing| failing == 1.0);
    let (code, text) = page(admin, "/readyz");
    assert!(code == 200 && text.contains("the last backup has failed: there is no directory"), "{text}");
    advice(&server.doctor().1, "backup", "make it for the user of the server");
    assert!(!server.file("backups").exists());

    fs::create_dir(server.file("backups")).unwrap();
    wait_for_metric(admin, "iris_backup_failing", |failing| failing == 0.0);
    check_ok(&server.doctor().1, "backup");
}

#[test]
fn damaged_backup_fails_its_check_until_the_directory_is_replaced() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = scheduled(folder.path(), "check_every = \"1s\"");
    fs::create_dir(server.file("backups")).unwrap();
    server.start();
    server.wait_for_log(CHECKED, 1);
    for file in fs::read_dir(backups(&server)[0].join("logs")).unwrap() {
        fs::write(file.unwrap().path(), "rot").unwrap();
    }
    server.wait_for_log("make another one, in another directory", 1);
    wait_for_metric(server.addresses[2], "iris_backup_check_failing", |failing| failing == 1.0);
    assert!(page(server.addresses[2], "/readyz").1.contains("the check of the backup has failed on"));
    advice(&server.doctor().1, "checked", "its log says why");

    assert_eq!(server.stop(), Some(0));
    fs::create_dir(server.file("others")).unwrap();
    server.reconfigure("directory = \"backups\"", "directory = \"others\"");
    let checks = server.log().matches(CHECKED).count();
    server.start();
    server.wait_for_log(CHECKED, checks + 1);
    check_ok(&server.doctor().1, "checked");
}

#[test]
fn interrupted_check_is_not_repeated_at_the_start() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = scheduled(folder.path(), "every = \"1s\"");
    fs::create_dir_all(server.file("backups/check")).unwrap();
    server.start();
    // The same thread would check between the first two backups.
    server.wait_for_log(MADE, 2);
    let log = server.log();
    assert!(log.contains("was interrupted") && !log.contains(CHECKED), "{log}");
}

#[test]
fn no_backup_is_removed_after_a_failed_check() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = scheduled(folder.path(), "every = \"1s\"\nkeep = 1");
    // An interrupted check makes the next one wait, so that the result stays.
    fs::create_dir_all(server.file("backups/check")).unwrap();
    fs::write(server.file("backups/checked"), "failed 1\n").unwrap();
    server.start();
    server.wait_for_log(MADE, 3);
    assert!(backups(&server).len() >= 3, "{}", server.log());
}
