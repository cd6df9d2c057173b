//! Tests of backups with a real server. They are made while users chat, then checked, restored, and used for repairs.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::io::{BufRead as _, BufReader, Write as _};
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};
use std::process::Child;

use serde_json::json;

use crate::support;
use crate::support::{Chat, DevServer, iris, run};

/// Runs a command of `iris` for this server. Returns exit code, output and errors.
pub(crate) fn command(server: &DevServer, arguments: &[&str]) -> (Option<i32>, String, String) {
    run(iris().args(arguments).arg("--dir").arg(server.directory()))
}

/// Runs a command that has to succeed. Returns its output.
pub(crate) fn done(server: &DevServer, arguments: &[&str]) -> String {
    let (code, text, error) = command(server, arguments);
    assert_eq!(code, Some(0), "{arguments:?}: {text}{error}");
    text
}

fn send(chat: &mut Chat, to: &str, texts: impl IntoIterator<Item = String>) {
    for text in texts {
        chat.ask("send", json!({"to": to, "text": text}), "sent");
    }
}

fn numbered(prefix: &str, count: usize) -> Vec<String> {
    (0..count).map(|number| format!("{prefix} {number}")).collect()
}

/// Returns all files below a folder.
fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    entries.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

fn flip(file: &Path, offset: usize) {
    let mut bytes = std::fs::read(file).unwrap();
    bytes[offset] ^= 4;
    std::fs::write(file, bytes).unwrap();
}

/// Returns the file of the first flush. A later file may contain only runs that were merged and are no longer needed.
fn first_run_file(server: &DevServer) -> PathBuf {
    files(&server.data().join("runs")).into_iter().min().unwrap()
}

/// Damages the first page of each run file, and the parity page from which it would be computed.
fn lose_first_pages(server: &DevServer) {
    for file in files(&server.data().join("runs")) {
        flip(&file, 60);
        flip(&file, 257 * 4_096 + 60);
    }
}

#[test]
fn restored_server_has_everything_that_was_acknowledged_before_the_backup() {
    let folder = tempfile::tempdir().unwrap();
    let backups = folder.path().join("backups");
    let to = backups.to_str().unwrap();
    let mut server = DevServer::new(&folder.path().join("dev"))
        .overridden("segment_bytes = 65536\n[worker]\nflush_interval_ms = 300\n")
        .started();
    let mut alice = server.chat("alice", "a");
    send(&mut alice, "bob", numbered("before", 40));
    let first = done(&server, &["backup", "--to", to]);
    assert!(first.contains("files, "), "{first}");
    send(&mut alice, "bob", numbered("between", 20));
    done(&server, &["backup", "--to", to, "--keep", "1"]);
    send(&mut alice, "bob", numbered("after", 3));
    let whole = done(&server, &["backup", "--check", to]);
    assert!(whole.contains("is whole"), "{whole}");
    let folders = std::fs::read_dir(&backups).unwrap().filter(|one| one.as_ref().unwrap().path().is_dir());
    assert_eq!(folders.count(), 3, "one backup, the run files, and what came since");

    let refused = command(&server, &["restore", to]);
    assert!(refused.0 == Some(1) && refused.2.contains("stop it first"), "{refused:?}");
    assert_eq!(server.stop(), Some(0));
    let refused = command(&server, &["restore", to]);
    assert!(refused.0 == Some(1) && refused.2.contains("is not empty"), "{refused:?}");
    std::fs::remove_dir_all(server.data()).unwrap();
    assert!(done(&server, &["restore", to]).contains("generation 1"));
    server.restart();
    let mut bob = server.chat("bob", "b");
    let mut expected = numbered("before", 40);
    expected.extend(numbered("between", 20));
    // Alice's device repeats the messages that the restored server has lost, and continues.
    expected.extend(numbered("after", 3));
    expected.push("again".to_owned());
    send(&mut alice, "bob", ["again".to_owned()]);
    bob.wait_for_text("again");
    assert_eq!(bob.texts(), expected);
    assert_eq!(alice.seen.iter().filter(|event| event.get("restored").is_some()).count(), 1);
}

#[test]
fn kill_during_a_backup_harms_neither_the_data_nor_the_next_backup() {
    let folder = tempfile::tempdir().unwrap();
    let backups = folder.path().join("backups");
    let to = backups.to_str().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    send(&mut server.chat("alice", "a"), "bob", numbered("before", 20));
    done(&server, &["backup", "--to", to]);
    for _ in 0..3 {
        let watch = support::watch::Watch::new(&backups);
        let arguments = ["backup", "--to", to, "--dir", server.directory().to_str().unwrap()];
        let mut backup = iris().args(arguments).spawn().unwrap();
        // Waits until the folder of the next backup appears.
        watch.next(&backup);
        server.kill();
        let _ = backup.wait().unwrap();
        server.restart();
    }
    send(&mut server.chat("carol", "c"), "bob", numbered("later", 2));
    done(&server, &["backup", "--to", to]);
    done(&server, &["backup", "--check", to]);
    let mut bob = server.chat("bob", "b");
    bob.wait_for_text("later 1");
    assert_eq!(bob.texts().len(), 22);
}

#[test]
fn damaged_backup_is_named_and_not_restored() {
    let folder = tempfile::tempdir().unwrap();
    let backups = folder.path().join("backups");
    let to = backups.to_str().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    send(&mut server.chat("alice", "a"), "bob", numbered("message", 5));
    done(&server, &["backup", "--to", to]);
    let log =
        files(&backups).into_iter().find(|file| file.extension().is_some_and(|end| end == "seg")).unwrap();
    flip(&log, 700);
    let (code, _, error) = command(&server, &["backup", "--check", to]);
    let name = log.file_name().unwrap().to_str().unwrap();
    assert!(code == Some(1) && error.contains("is damaged") && error.contains(name), "{error}");
    assert_eq!(server.stop(), Some(0));
    std::fs::rename(server.data(), folder.path().join("aside")).unwrap();
    let (code, _, error) = command(&server, &["restore", to]);
    assert!(code == Some(1) && error.contains(name), "{error}");
    // The files that were written are no store, and the server does not use them as one.
    server.launch();
    assert_eq!(server.wait(), Some(1));
    flip(&log, 700);
    done(&server, &["restore", to]);
    server.restart();
    server.chat("bob", "b").wait_for_text("message 4");
}

#[test]
fn backup_into_a_place_of_another_server_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("backups");
    let servers = ["one", "two"].map(|name| DevServer::start(&folder.path().join(name)));
    done(&servers[0], &["backup", "--to", to.to_str().unwrap()]);
    let (code, _, error) = command(&servers[1], &["backup", "--to", to.to_str().unwrap()]);
    assert!(code == Some(1) && error.contains("directory of its own"), "{error}");
}

#[test]
fn missing_run_file_comes_back_from_a_backup() {
    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("backups");
    let to = to.to_str().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    send(&mut server.chat("alice", "a"), "bob", numbered("message", 5));
    assert_eq!(server.stop(), Some(0));
    done(&server, &["backup", "--to", to]);
    std::fs::remove_file(first_run_file(&server)).unwrap();
    let (code, _, error) =
        run(iris().args(["dev", "--listen", "127.0.0.1:0", "--dir"]).arg(server.directory()));
    assert!(code == Some(1) && error.contains("iris repair"), "{error}");
    assert!(done(&server, &["repair", "--from", to]).contains("repaired: runs/"));
    server.restart();
    server.chat("bob", "b").wait_for_text("message 4");
}

#[test]
fn lost_part_of_the_data_comes_back_from_a_backup() {
    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("backups");
    let to = to.to_str().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    send(&mut server.chat("alice", "a"), "bob", numbered("message", 5));
    assert_eq!(server.stop(), Some(0));
    for is_running in [false, true] {
        // No server is running, so the command opens the data directory itself.
        done(&server, &["backup", "--to", to]);
        lose_first_pages(&server);
        if is_running {
            server.restart();
            let mut bob = server.chat("bob", "refused");
            bob.wait_for("disconnected");
        }
        let text = done(&server, &["repair", "--from", to]);
        assert!(text.contains("repaired: runs/"), "{text}");
        if is_running {
            assert!(text.contains("Restart"), "{text}");
            assert_eq!(server.stop(), Some(0));
        }
        server.restart();
        let mut bob = server.chat("bob", if is_running { "second" } else { "first" });
        if is_running {
            // The first device has acknowledged the messages, so the inbox has them no more.
            bob.command(&serde_json::json!({"history": {"with": "alice", "limit": 10}}));
        }
        bob.wait_for_text("message 4");
        assert_eq!(server.stop(), Some(0));
    }
}

#[test]
fn backup_of_a_damaged_server_says_so_and_removes_no_other_one() {
    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("backups");
    let backup = ["backup", "--to", to.to_str().unwrap(), "--keep", "1"];
    let mut server = DevServer::start(&folder.path().join("dev"));
    send(&mut server.chat("alice", "a"), "bob", numbered("message", 5));
    assert_eq!(server.stop(), Some(0));
    done(&server, &backup);
    let run = first_run_file(&server);
    for is_missing in [true, false] {
        if is_missing {
            std::fs::remove_file(&run).unwrap();
        } else {
            std::fs::write(files(&server.data().join("runs")).pop().unwrap(), "").unwrap();
        }
        let (code, _, error) = command(&server, &backup);
        assert!(code == Some(1) && error.contains("lacks") && error.contains("-incomplete"), "{error}");
        done(&server, &["backup", "--check", to.to_str().unwrap()]);
        done(&server, &["repair", "--from", to.to_str().unwrap()]);
        done(&server, &backup);
    }
    server.restart();
    server.chat("bob", "b").wait_for_text("message 4");
}

#[test]
fn backup_or_repair_creates_no_data() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    assert_eq!(server.stop(), Some(0));
    std::fs::remove_dir_all(server.data()).unwrap();
    let to = folder.path().to_str().unwrap();
    for arguments in [["backup", "--to", to], ["repair", "--from", to]] {
        let (code, _, error) = command(&server, &arguments);
        assert!(code == Some(1) && error.contains("no data key"), "{error}");
        assert!(!server.data().exists(), "{arguments:?}");
    }
}

/// A process that is killed when dropped.
struct Running(Child);

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[test]
fn repeated_backup_leaves_the_data_to_a_server_that_starts_later() {
    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("backups");
    let mut server = DevServer::start(&folder.path().join("dev"));
    assert_eq!(server.stop(), Some(0));
    let mut command = iris();
    command.args(["backup", "--every", "1s", "--to"]).arg(&to).arg("--dir").arg(server.directory());
    let (output, written) = std::io::pipe().unwrap();
    command.stdout(written.try_clone().unwrap()).stderr(written);
    let _backup = Running(command.spawn().unwrap());
    let mut lines = BufReader::new(output).lines().map(Result::unwrap);
    let waits = lines.next().unwrap();
    assert!(waits.contains("no server runs"), "{waits}");
    server.restart();
    let made = lines.next().unwrap();
    assert!(made.contains("files, "), "{made}");
}

/// Returns the reason for which the server refuses a device that logs in with a token of its own.
pub(crate) fn refusal(server: &DevServer, user: &str, device: &str) -> String {
    server.chat(user, device).wait_until_any(&["error", "synced"], |_| true).to_string()
}

#[test]
fn what_was_revoked_after_the_backup_stays_revoked_after_each_restore() {
    let folder = tempfile::tempdir().unwrap();
    let backups = folder.path().join("backups");
    let to = backups.to_str().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    server.chat("alice", "old").wait_for("synced");
    done(&server, &["backup", "--to", to]);
    // The server remembers the directory of its backups.
    assert_eq!(server.stop(), Some(0));
    server.restart();
    server.chat("alice", "new").wait_for("synced");
    server.chat("alice", "own").ask("device_revoke", json!({"device": "new"}), "done");
    let said = done(&server, &["admin", "revoke", "--user", "alice", "--device", "old"]);
    assert!(!said.contains("warning"), "{said}");
    server.kill();
    for generation in ["generation 1", "generation 2"] {
        std::fs::remove_dir_all(server.data()).unwrap();
        let said = done(&server, &["restore", to]);
        assert!(said.contains(generation) && said.contains("in force: 2"), "{said}");
        assert!(said.contains(&format!("only as far as they were recorded in {to}")), "{said}");
        // The first start repeats the revocations. The second one finds them in the users' rows.
        for _ in 0..2 {
            server.restart();
            for device in ["old", "new"] {
                let refusal = refusal(&server, "alice", device);
                assert!(refusal.contains("device_revoked"), "{device}: {refusal}");
            }
            server.kill();
        }
    }
    server.restart();
    server.chat("bob", "b").wait_for("synced");
    std::fs::rename(backups.join("since"), folder.path().join("aside")).unwrap();
    let said = done(&server, &["admin", "revoke", "--user", "bob", "--device", "b"]);
    assert!(said.contains("warning: a restore would undo"), "{said}");
    server.kill();
    std::fs::remove_dir_all(server.data()).unwrap();
    let (code, _, error) = command(&server, &["restore", to]);
    assert!(code == Some(0) && error.contains("repeat `iris admin revoke`"), "{error}");
}

#[test]
fn disk_that_hangs_keeps_no_revocation_from_another_directory() {
    let folder = tempfile::tempdir().unwrap();
    let [hanging, working] = ["a", "b"].map(|name| folder.path().join(name).display().to_string());
    let mut server = DevServer::start(&folder.path().join("dev"));
    server.chat("alice", "stolen").wait_for("synced");
    for to in [&hanging, &working] {
        done(&server, &["backup", "--to", to]);
    }
    // The first revocation makes the file of the key, which each later write reads. The opening of a pipe hangs.
    done(&server, &["admin", "revoke", "--user", "bob"]);
    let is_key = |file: &PathBuf| file.file_name().unwrap().to_str().unwrap().starts_with("key-");
    let key = files(&Path::new(&hanging).join("since")).into_iter().find(is_key).unwrap();
    std::fs::remove_file(&key).unwrap();
    rustix::fs::mkfifoat(rustix::fs::CWD, &key, rustix::fs::Mode::RWXU).unwrap();

    let said = done(&server, &["admin", "revoke", "--user", "alice", "--device", "stolen"]);
    assert!(said.contains(&format!("the disk of {hanging} does not answer")), "{said}");
    server.kill();
    std::fs::remove_dir_all(server.data()).unwrap();
    done(&server, &["restore", &working]);
    server.restart();
    let refusal = refusal(&server, "alice", "stolen");
    assert!(refusal.contains("device_revoked"), "{refusal}");
}

/// Returns a stopped server that was restored from the backups in `to`. Bob's device `stolen` was revoked after the backup.
fn restored_after_a_revocation(directory: &Path, to: &str) -> DevServer {
    let mut server = DevServer::start(directory);
    send(&mut server.chat("alice", "a"), "bob", numbered("message", 5));
    assert_eq!(server.stop(), Some(0));
    done(&server, &["backup", "--to", to]);
    server.restart();
    server.chat("bob", "stolen").wait_for("synced");
    done(&server, &["admin", "revoke", "--user", "bob", "--device", "stolen"]);
    server.kill();
    std::fs::remove_dir_all(server.data()).unwrap();
    done(&server, &["restore", to]);
    server
}

#[test]
fn revocation_of_a_damaged_user_prevents_an_import_and_is_repeated_by_the_repair() {
    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("backups");
    let to = to.to_str().unwrap();
    let mut server = restored_after_a_revocation(&folder.path().join("dev"), to);
    let mut other = DevServer::start(&folder.path().join("other"));
    assert_eq!(other.stop(), Some(0));
    lose_first_pages(&server);
    let (code, _, error) =
        command(&other, &["admin", "import", "--from", server.directory().to_str().unwrap()]);
    assert!(code == Some(1) && error.contains("cannot repeat revocations"), "{error}");
    server.restart();
    let said = done(&server, &["repair", "--from", to]);
    assert!(said.contains("repaired: runs/") && !said.contains("warning"), "{said}");
    let refusal = refusal(&server, "bob", "stolen");
    assert!(refusal.contains("device_revoked"), "{refusal}");
}

#[test]
fn revoked_device_is_refused_when_damaged_rows_become_readable_before_the_revocation_is_repeated() {
    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("backups");
    let to = to.to_str().unwrap();
    let mut server = restored_after_a_revocation(&folder.path().join("dev"), to);
    // The files are kept open, because the server may delete one that it no longer needs.
    let open = |path| std::fs::File::options().read(true).write(true).open(path).unwrap();
    let run_files: Vec<_> = files(&server.data().join("runs")).into_iter().map(open).collect();
    // Inverts the runs in each file and their copy in the parity, in place. A second call undoes the damage.
    let invert = || {
        for file in &run_files {
            let mut header = [0; 56];
            file.read_exact_at(&mut header, 0).unwrap();
            let from = 56 + u64::from(u32::from_be_bytes(header[36..40].try_into().unwrap()));
            let mut runs = vec![0; (u64::from_be_bytes(header[40..48].try_into().unwrap()) - from) as usize];
            file.read_exact_at(&mut runs, from).unwrap();
            runs.iter_mut().for_each(|byte| *byte = !*byte);
            [from, from + 257 * 4_096].iter().for_each(|offset| file.write_all_at(&runs, *offset).unwrap());
        }
    };
    invert();
    server.restart();
    invert();
    server.chat("alice", "new").wait_for("synced");
    assert_eq!(command(&server, &["admin", "lift", "--all"]).0, Some(1));
    let mut stolen = server.chat("bob", "stolen");
    stolen.wait_until_any(&["disconnected", "synced"], |_| true);
    assert!(stolen.seen.iter().all(|event| event.get("synced").is_none()), "{:?}", stolen.seen);
    drop(stolen);
    assert!(!done(&server, &["repair", "--from", to]).contains("warning"));
    let refusal = refusal(&server, "bob", "stolen");
    assert!(refusal.contains("device_revoked"), "{refusal}");
    server.chat("bob", "own").wait_for("synced");
}

#[test]
fn backup_of_data_with_which_no_core_has_started_is_restored() {
    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("backups");
    let to = to.to_str().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    assert_eq!(server.stop(), Some(0));
    let (keys, away) = (server.data().join("keys"), folder.path().join("away"));
    std::fs::rename(server.data(), &away).unwrap();
    std::fs::create_dir(server.data()).unwrap();
    std::fs::rename(away.join("keys"), keys).unwrap();
    done(&server, &["backup", "--to", to]);
    std::fs::remove_dir_all(server.data()).unwrap();
    assert!(done(&server, &["restore", to]).contains("generation 1"));
    server.restart();
    server.chat("bob", "b").wait_for("synced");
}

#[test]
fn server_that_starts_during_a_backup_waits_for_it() {
    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("backups");
    let mut server = DevServer::start(&folder.path().join("dev"));
    assert_eq!(server.stop(), Some(0));
    done(&server, &["backup", "--to", to.to_str().unwrap()]);
    // The next backup reads the list of this one after it has opened the data. A pipe in its place holds it there.
    let list = files(&to).into_iter().find(|file| file.ends_with("list")).unwrap();
    let contents = std::fs::read(&list).unwrap();
    std::fs::remove_file(&list).unwrap();
    rustix::fs::mkfifoat(rustix::fs::CWD, &list, rustix::fs::Mode::RWXU).unwrap();
    let mut command = iris();
    command.args(["backup", "--to"]).arg(&to).arg("--dir").arg(server.directory());
    let mut backup = Running(command.spawn().unwrap());
    let mut pipe = std::fs::File::options().write(true).open(&list).unwrap();
    server.launch();
    server.wait_for_line("waiting until it is done");
    pipe.write_all(&contents).unwrap();
    drop(pipe);
    assert!(backup.0.wait().unwrap().success());
    server.wait_until_ready();
    send(&mut server.chat("alice", "a"), "bob", numbered("message", 1));
}

/// The device's cursor is a valid offset again when it comes back, but that of another entry.
#[test]
fn device_that_was_away_during_a_restore_is_told_and_misses_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let to = folder.path().join("backups");
    let mut server = DevServer::start(&folder.path().join("dev"));
    let (mut alice, mut bob) = (server.chat("alice", "a"), server.chat("bob", "b"));
    send(&mut alice, "bob", numbered("saved", 2));
    done(&server, &["backup", "--to", to.to_str().unwrap()]);
    send(&mut alice, "bob", numbered("lost", 3));
    bob.wait_for_text("lost 2");
    assert_eq!([alice.quit().1, bob.quit().1], [Some(0); 2]);
    server.kill();
    std::fs::remove_dir_all(server.data()).unwrap();
    done(&server, &["restore", to.to_str().unwrap()]);
    server.restart();
    send(&mut server.chat("carol", "c"), "bob", numbered("new", 8));
    let mut bob = server.chat("bob", "b");
    if !bob.texts().contains(&"new 7".to_owned()) {
        bob.wait_for_text("new 7");
    }
    assert_eq!(bob.texts(), numbered("new", 8));
    assert_eq!(bob.seen.iter().filter(|event| event.get("restored").is_some()).count(), 1);
}
