//! The paths that people give to `iris backup`, `iris restore` and `iris repair`.
#![allow(clippy::unwrap_used)]

use std::fs;
use std::path::Path;

use crate::support::configured::Configured;
use crate::support::{iris, run};

/// Runs a command in `directory`, which is also the home directory. Returns `true` if it has succeeded, and all its output.
fn command(directory: &Path, words: &str, configuration: &Path) -> (bool, String) {
    let mut command = iris();
    command
        .args(words.split(' '))
        .arg("--config")
        .arg(configuration)
        .current_dir(directory)
        .env("HOME", directory);
    let (code, output, errors) = run(&mut command);
    (code == Some(0), output + &errors)
}

#[test]
fn backup_is_found_by_any_path_that_means_it_and_other_paths_say_what_to_give() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    let configuration = server.file("iris.toml");
    let check = |words: &str, succeeds: bool, expected: &str| {
        let (has_succeeded, said) = command(folder.path(), words, &configuration);
        assert!(has_succeeded == succeeds && said.contains(expected), "{words}: {said}");
        said
    };
    server.start();
    let [older, newer] = [(); 2]
        .map(|()| check("backup --to=~/disk/backups", true, "files").split(' ').nth(1).unwrap().to_owned());
    check("backup --to data", false, "is the data directory");
    check(&format!("backup --to disk/backups/{older}"), false, "give the directory above it");
    check(&format!("backup --check disk/backups/{older}/"), true, &format!("{older} is whole"));
    assert!(!server.file("disk/backups/checked").exists(), "only the check of the newest one counts");
    check(&format!("repair --from disk/backups/{older}"), true, "no run file lacks anything");
    assert_eq!(server.stop(), Some(0));

    std::os::unix::fs::symlink(format!("disk/backups/{older}"), server.file("latest")).unwrap();
    for (words, name) in [
        ("disk/backups/".to_owned(), &newer),
        (format!("disk/backups/{older}"), &older),
        (format!("disk/backups/{older}/list"), &older),
        (format!("disk/backups --at disk/backups/{older}/"), &older),
        ("latest".to_owned(), &older),
    ] {
        fs::remove_dir_all(server.file("data")).unwrap();
        fs::create_dir_all(server.file("data/lost+found")).unwrap();
        check(&format!("restore {words}"), true, &format!("restored the backup {name}"));
        assert!(server.file("data/lost+found").is_dir());
    }
    check("restore disk", false, "disk/backups has: give that directory");
    check("restore disk/backups/since", false, "disk/backups has: give that directory");
    check("restore iris.toml", false, "is a file");
    check(&format!("restore latest --at {newer}"), false, "give only one of them");
    fs::rename(server.file(&format!("disk/backups/{older}")), server.file(&older)).unwrap();
    check(&format!("backup --check {older}"), false, "copied alone");
    server.start();
}
