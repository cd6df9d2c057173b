//! Tests of the server's side of files, with the real binary. [`s3`] repeats them with a bucket.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::disallowed_methods,
    clippy::indexing_slicing
)]

mod bucket;
mod copies;
mod device;
mod faults;
mod s3;
mod seaweedfs;
mod upkeep;

use std::io::Write as _;
use std::path::Path;
use std::time::{Duration, Instant};

use iris_testkit::postgres::PostgresServer;
use iris_types::files::FileRefusal;
use iris_types::limits::FILE_PART_BYTES as MIB;
use iris_types::{Attributes, FileId};

use self::device::{Device, contents, response};
use crate::backup::done;
use crate::support::configured::Configured;
use crate::support::findings::wrong_clock;
use crate::support::{DevServer, PATIENCE, iris, run, this_program};

/// Starts a server with few vnodes. `section` is its configuration of files.
fn start(directory: &Path, section: &str) -> DevServer {
    DevServer::new(directory).overridden(&format!("[worker]\nvnodes = 8\n{section}")).started()
}

fn download(server: &DevServer, number: u8) -> Vec<u8> {
    Device::log_in(server, "bob").open("alice", number).unwrap().download()
}

/// Kills the server in the middle of each part but the first.
fn survives_kills_during_an_upload(server: &mut DevServer) {
    let bytes = contents(2 * MIB + 5);
    let parts: Vec<&[u8]> = bytes.chunks(MIB).collect();
    for part in 0..2 {
        let upload = Device::log_in(server, "alice").create("bob", 1, bytes.len()).unwrap();
        assert_eq!(upload.parts(), (0..part).collect::<Vec<_>>());
        let next = parts[part + 1];
        let mut cut = upload.begin("PUT", &format!("/{}", part + 1), next.len());
        cut.write_all(&next[..next.len() / 2]).unwrap();
        assert_eq!(upload.put(part, parts[part]), 204);
        server.kill();
        server.restart();
    }
    let mut alice = Device::log_in(server, "alice");
    let upload = alice.create("bob", 1, bytes.len()).unwrap();
    assert_eq!(upload.parts(), [0, 1]);
    upload.upload(&bytes);
    alice.send_message_of("bob", 1);
    assert_eq!(upload.put(2, b"other"), 204, "a repetition succeeds, and changes nothing");
    server.kill();
    server.restart();
    assert!(download(server, 1) == bytes);
}

/// Sends the files `a1` and `a2`, deletes the second, and uploads `a3` without a message. `stored` returns the names of
/// everything in the store.
fn deletes_the_file_of_a_deleted_message(server: &mut DevServer, stored: &dyn Fn() -> String) {
    let mut alice = Device::log_in(server, "alice");
    let [_, deleted] = [0xa1, 0xa2].map(|number| alice.send_file("bob", number, &contents(MIB + 1)));
    alice.create("bob", 0xa3, 9).unwrap().upload(&contents(9));
    alice.delete("bob", deleted);
    assert_eq!(alice.open("bob", 0xa2).err(), Some(FileRefusal::Gone));
    // A server collects when it starts.
    server.kill();
    server.restart();
    if !server.data().join("files").exists() {
        // This ends the wait for a clone that shares the store.
        done(server, &["admin", "take-over", "--yes"]);
    }
    wait_until_left(stored, [true, false, true]);
    assert!(download(server, 0xa1) == contents(MIB + 1));
}

/// Waits until the store has the `expected` ones of the files `a1`, `a2` and `a3`.
fn wait_until_left(stored: &dyn Fn() -> String, expected: [bool; 3]) {
    let deadline = Instant::now() + PATIENCE;
    loop {
        let names = stored();
        if ["a1", "a2", "a3"].map(|digits| names.contains(&digits.repeat(16))) == expected {
            return;
        }
        assert!(Instant::now() < deadline, "{names}");
        std::thread::sleep(Duration::from_millis(100)); // poll: the server does not tell
    }
}

/// Writes the configuration with which commands find the data of `iris dev` in `directory`, and returns its path.
fn configuration(directory: &Path, section: &str) -> String {
    let path = |name| format!("'{}'", directory.join(name).display());
    let data = path("data");
    let key = path("master.key");
    let socket = path("admin.sock");
    let before_admin = format!("{section}[admin]");
    let changes = [
        ("\"data\"", data.as_str()),
        ("\"master.key\"", key.as_str()),
        ("\"admin.sock\"", socket.as_str()),
        ("vnodes = 256", "vnodes = 8"),
        ("[admin]", before_admin.as_str()),
    ];
    Configured::new(&directory.with_extension("commands"), &changes).file("iris.toml").display().to_string()
}

/// Moves a server with two files to a second one directly, and to a third through an export. `sections` are their
/// configurations of files.
fn moves_every_file(folder: &Path, sections: [&str; 3]) {
    let admin = |arguments: &[&str]| {
        let (code, said, errors) = run(iris().arg("admin").args(arguments));
        assert_eq!(code, Some(0), "{said}{errors}");
    };
    let mut old = start(&folder.join("old"), sections[0]);
    let sizes = [(1, MIB + 7), (2, 3)];
    let mut alice = Device::log_in(&old, "alice");
    for (number, size) in sizes {
        alice.send_file("bob", number, &contents(size));
    }
    drop(alice);
    assert_eq!(old.stop(), Some(0));
    let from = configuration(old.directory(), sections[0]);
    let export = folder.join("export").display().to_string();
    admin(&["export", "--to", &export, "--config", &from]);
    let key = old.directory().join("master.key").display().to_string();
    let direct: &[&str] = &["--from", &from];
    let exported: &[&str] = &["--from", &export, "--master-key-file", &key];
    for (name, source, section) in [("second", direct, sections[1]), ("third", exported, sections[2])] {
        let directory = folder.join(name);
        std::fs::create_dir(&directory).unwrap();
        std::fs::copy(&key, directory.join("master.key")).unwrap();
        let to = configuration(&directory, section);
        admin(&[&["import", "--config", to.as_str()][..], source].concat());
        let new = start(&directory, section);
        for (number, size) in sizes {
            assert!(download(&new, number) == contents(size));
        }
    }
}

/// Sends and fetches 100 MiB, and compares the server's peak memory with what it had before.
fn needs_little_memory_for_the_largest_file(server: &DevServer) {
    let bytes_of = |field: &str| {
        let status = std::fs::read_to_string(format!("/proc/{}/status", server.pid())).unwrap();
        let line = status.lines().find_map(|line| line.strip_prefix(field)).unwrap();
        line.trim().trim_end_matches(" kB").parse::<u64>().unwrap() * 1_024
    };
    let mut alice = Device::log_in(server, "alice");
    let mut bob = Device::log_in(server, "bob");
    alice.send_file("bob", 1, b"loads the code");
    bob.open("alice", 1).unwrap().download();
    // This resets the peak.
    std::fs::write(format!("/proc/{}/clear_refs", server.pid()), "5").unwrap();
    let before = bytes_of("VmRSS:");
    let bytes = contents(100 * MIB);
    alice.send_file("bob", 2, &bytes);
    assert!(bob.open("alice", 2).unwrap().download() == bytes);
    let growth = bytes_of("VmHWM:").saturating_sub(before);
    assert!(growth <= 20_000_000, "the server grew by {growth} bytes");
}

#[test]
fn upload_survives_kills() {
    let folder = tempfile::tempdir().unwrap();
    survives_kills_during_an_upload(&mut start(&folder.path().join("dev"), ""));
}

#[test]
fn files_without_a_message_are_deleted() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = start(&folder.path().join("dev"), "");
    let files = server.data().join("files/0");
    let stored = || {
        let entries = std::fs::read_dir(&files).unwrap();
        entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect::<String>()
    };
    deletes_the_file_of_a_deleted_message(&mut server, &stored);
    server.kill();
    let clock: Vec<String> =
        wrong_clock("+3d").iter().map(|(name, value)| format!("{name}={value}")).collect();
    let prefix: Vec<&str> = ["env"].into_iter().chain(clock.iter().map(String::as_str)).collect();
    let later = server.under(&prefix).started();
    crate::backup::done(&later, &["admin", "clock", "--confirm", "--yes"]);
    wait_until_left(&stored, [true, false, false]);
}

#[test]
fn stranger_gets_no_ticket_and_a_ticket_opens_nothing_else() {
    let folder = tempfile::tempdir().unwrap();
    let server = start(&folder.path().join("dev"), "");
    let mut alice = Device::log_in(&server, "alice");
    alice.send_file("bob", 1, b"for bob");
    let mut carol = Device::log_in(&server, "carol");
    for with in ["alice", "bob"] {
        assert_eq!(carol.open(with, 1).err(), Some(FileRefusal::Gone));
    }
    let same_id = carol.create("alice", 1, 7).unwrap();
    assert_eq!((same_id.parts(), same_id.get(0).0), (vec![], 401));
    assert_eq!(same_id.put(0, b"changed"), 204);
    assert_eq!(download(&server, 1), b"for bob");

    // The refusals come although no byte of the body is sent.
    let mut ticket = alice.open("bob", 1).unwrap();
    assert_eq!(response(ticket.begin("PUT", "/0", 7)).0, 401);
    ticket.ticket = ticket.ticket.replacen("get", "put", 1);
    assert_eq!(response(ticket.begin("PUT", "/0", 7)).0, 401);
    let mut ticket = alice.create("bob", 2, 7).unwrap();
    assert_eq!(response(ticket.begin("PUT", "/0", 8)).0, 400);
    ticket.file = FileId::from_bytes([1; 16]);
    assert_eq!(response(ticket.begin("PUT", "/0", 7)).0, 401);
}

#[test]
fn server_without_files_says_so_and_takes_texts() {
    let folder = tempfile::tempdir().unwrap();
    let server = start(&folder.path().join("dev"), "[files]\nenabled = false\n");
    let mut alice = Device::log_in(&server, "alice");
    assert_eq!(alice.create("bob", 1, 9).err(), Some(FileRefusal::Off));
    alice.send("bob", Attributes::new());
}

#[test]
fn restored_backup_opens_every_file_and_names_a_damaged_part() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let backups = folder.path().join("backups");
    let to = backups.to_str().unwrap();
    let mut alice = Device::log_in(&server, "alice");
    alice.send_file("bob", 1, &contents(MIB + 1));
    let sent = alice.send_file("bob", 3, b"deleted after the backup");
    let unfinished = contents(MIB + 2);
    assert_eq!(alice.create("bob", 2, unfinished.len()).unwrap().put(0, &unfinished[..MIB]), 204);
    done(&server, &["backup", "--to", to]);
    alice.delete("bob", sent);
    drop(alice);
    assert_eq!(server.stop(), Some(0));
    std::fs::remove_dir_all(server.data()).unwrap();
    done(&server, &["restore", to]);
    server.restart();
    assert!(download(&server, 1) == contents(MIB + 1));
    let mut alice = Device::log_in(&server, "alice");
    assert_eq!(alice.create("bob", 2, unfinished.len()).unwrap().parts(), [0]);
    assert_eq!(alice.open("bob", 3).err(), Some(FileRefusal::Gone));

    done(&server, &["backup", "--check", to]);
    let part = std::fs::read_dir(backups.join("files")).unwrap().next().unwrap().unwrap();
    std::fs::write(part.path(), "damaged").unwrap();
    let (code, said, errors) = crate::backup::command(&server, &["backup", "--check", to]);
    assert_eq!(code, Some(1));
    assert!(format!("{said}{errors}").contains(part.file_name().to_str().unwrap()), "{said}{errors}");
}

#[test]
fn backup_of_a_database_has_the_files_in_its_directory() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let files = folder.path().join("files");
    let section = format!(
        "[files]\ndirectory = {files:?}\n[postgres]\nservers = [{:?}]\ndatabase = 'postgres'\nuser = 'postgres'\n\
         single_database = true\n",
        database.socket()
    );
    let mut server = start(&folder.path().join("dev"), &section);
    let backups = folder.path().join("backups");
    let to = backups.to_str().unwrap();
    Device::log_in(&server, "alice").send_file("bob", 1, &contents(MIB + 1));
    done(&server, &["backup", "--to", to]);
    assert_eq!(server.stop(), Some(0));
    std::fs::remove_dir_all(&files).unwrap();
    database.query("DROP SCHEMA iris CASCADE");
    let mut commands =
        Configured::on_database(this_program(), &folder.path().join("commands"), &database, "postgres");
    commands.reconfigure("vnodes = 256", "vnodes = 8");
    commands.reconfigure("[admin]", &format!("[files]\ndirectory = {files:?}\n[admin]"));
    std::fs::copy(server.directory().join("master.key"), commands.file("master.key")).unwrap();
    let (code, _, errors) = run(iris().args(["restore", to, "--config"]).arg(commands.file("iris.toml")));
    assert_eq!(code, Some(0), "{errors}");
    server.restart();
    assert!(download(&server, 1) == contents(MIB + 1));
}

mod long {
    use super::*;

    #[test]
    fn import_brings_every_file() {
        let folder = tempfile::tempdir().unwrap();
        moves_every_file(folder.path(), [""; 3]);
    }

    #[test]
    fn largest_file_needs_little_memory() {
        let folder = tempfile::tempdir().unwrap();
        needs_little_memory_for_the_largest_file(&start(&folder.path().join("dev"), ""));
    }
}
