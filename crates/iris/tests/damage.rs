//! Tests of damaged files in the data directory of a real server: which users are affected, and if the advice of `iris
//! doctor` helps.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::collections::BTreeSet;
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::support;
use crate::support::pages::metric;
use crate::support::{DevServer, iris, run};

const PEOPLE: usize = 6;
const PAGE_BYTES: usize = 4_096;
const MIB: usize = 1 << 20;
/// Distance between a page of a small run file and the parity page from which it is computed.
pub(crate) const PARITY_DISTANCE: usize = 257 * PAGE_BYTES;

/// Lets each user log in and send a message to the next one. Returns the number of users for whom this works.
fn served(server: &DevServer, text: &str) -> usize {
    let name = |n: usize| format!("person{n}");
    let reaches = |n: &usize| {
        let mut chat = server.chat(&name(*n), "a");
        // The reference tells these events from those of an earlier start, which a client repeats.
        chat.command(&json!({"send": {"to": name((n + 1) % PEOPLE), "text": text}, "ref": text}));
        // A user whose data is damaged is refused when logging in, and the client tries again.
        let is_answer = |fields: &Value| fields.get("ref").is_none_or(|found| found == text);
        chat.wait_until_any(&["sent", "error", "disconnected"], is_answer);
        chat.seen.last().unwrap().get("sent").is_some()
    };
    (0..PEOPLE).filter(reaches).count()
}

/// Returns all files with data below a folder.
fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let mut files: Vec<PathBuf> =
        entries.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect();
    files.retain(|file| !["lock"].iter().any(|name| file.ends_with(name)) && !is_spare(file));
    files.sort();
    files
}

fn is_spare(file: &Path) -> bool {
    file.to_str().unwrap().contains("spare")
}

fn damage(file: &Path, from: usize, length: usize) {
    let mut bytes = std::fs::read(file).unwrap();
    let from = from.min(bytes.len() - 1);
    bytes.iter_mut().skip(from).take(length).for_each(|byte| *byte ^= 4);
    std::fs::write(file, bytes).unwrap();
}

fn verify(server: &DevServer) -> (Option<i32>, String) {
    let (code, findings, _) = run(iris().args(["doctor", "--verify", "--dir"]).arg(server.directory()));
    (code, findings)
}

/// Stops the server, and checks that `iris doctor --verify` finds no damage.
#[track_caller]
fn check_healthy(server: &mut DevServer) {
    assert_eq!(server.stop(), Some(0));
    support::findings::check_ok(&verify(server).1, "data");
}

#[test]
fn damage_of_any_file_after_a_clean_stop_harms_nobody() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev")).overridden("segment_bytes = 65536\n");
    assert_eq!(served(&server, "hello"), PEOPLE);
    let (_, advice) = verify(&server);
    assert!(advice.contains("stop the server to verify its data"), "{advice}");
    assert_eq!(server.stop(), Some(0));
    let kinds = ["keys", "keys.copy", "logs", "mark", "registers", "registers.copy", "runs"];
    for (kind, length) in kinds.into_iter().zip([1, 80, MIB, PAGE_BYTES, MIB, 1, MIB]) {
        let place = server.data().join(kind);
        let found = if place.is_dir() { files(&place) } else { vec![place] };
        assert!(!found.is_empty(), "{kind}");
        found.iter().for_each(|file| damage(file, 20, length));
        let (_, findings) = verify(&server);
        assert!(kind.starts_with("keys") || findings.contains(kind), "{findings}");
        server.restart();
        assert_eq!(served(&server, kind), PEOPLE, "{kind}: {findings}");
        assert_eq!(server.stop(), Some(0));
    }
    let (code, findings) = verify(&server);
    assert_eq!(code, Some(0), "{findings}");
}

/// Returns the ranges of one byte, one page and one MiB at the start, in the middle and at the end of a file of `length`
/// bytes. A range that would be longer than the file covers all of it.
fn extents(length: usize) -> BTreeSet<(usize, usize)> {
    let sizes = [1, PAGE_BYTES, MIB].map(|size| size.min(length));
    sizes
        .into_iter()
        .flat_map(|size| [0, (length - size) / 2, length - size].map(|from| (from, size)))
        .collect()
}

/// Returns all files below a folder with their contents.
fn contents(folder: &Path) -> Vec<(PathBuf, Vec<u8>)> {
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let read = |path: PathBuf| match path.is_dir() {
        true => contents(&path),
        false => vec![(path.clone(), std::fs::read(path).unwrap())],
    };
    paths.flat_map(read).collect()
}

/// Checks that both users can log in with a new device, find all `texts` in their conversation, and send a message.
fn check_everything(server: &DevServer, device: &str, texts: &[String], case: &str) {
    let mut chats =
        [("alice", "bob"), ("bob", "alice")].map(|(user, with)| (server.chat(user, device), with));
    for (chat, with) in &mut chats {
        chat.ask("history", json!({"with": with, "limit": 50}), "history_end");
        let messages = chat.seen.iter().filter_map(|event| event.get("message"));
        let history = messages.filter(|message| message.get("history").is_some());
        let found: Vec<&str> = history.map(|message| message["text"].as_str().unwrap()).collect();
        assert_eq!(found, texts, "{case}");
    }
    for (seq, (chat, with)) in (texts.len() + 1..).zip(&mut chats) {
        assert_eq!(chat.ask("send", json!({"to": with, "text": "new"}), "sent")["seq"], seq, "{case}");
    }
}

#[test]
fn byte_page_or_mebibyte_overwritten_in_each_file_in_turn_loses_nothing() {
    let folder = tempfile::tempdir().unwrap();
    // Segments and journals are larger than the damage, but quickly written.
    let mut server = DevServer::new(&folder.path().join("dev")).overridden("segment_bytes = 1310720\n");
    let mut random = fastrand::Rng::with_seed(1);
    let texts: Vec<String> =
        (0..4).map(|_| std::iter::repeat_with(|| random.alphanumeric()).take(2_000).collect()).collect();
    // Each stop writes a run file.
    for (pair, device) in texts.chunks(2).zip(["first", "second"]) {
        server.restart();
        for ((from, to), text) in [("alice", "bob"), ("bob", "alice")].into_iter().zip(pair) {
            server.chat(from, device).ask("send", json!({"to": to, "text": text}), "sent");
        }
        assert_eq!(server.stop(), Some(0));
    }
    let intact = contents(&server.data());
    // The file that locks the directory is empty.
    let files = intact.iter().filter(|(_, bytes)| !bytes.is_empty());
    let cases = files.flat_map(|(file, bytes)| extents(bytes.len()).into_iter().map(move |at| (file, at)));
    for (number, (file, (from, length))) in cases.enumerate() {
        let case = format!("{length} bytes from {from} of {}", file.display());
        println!("{case}");
        contents(&server.data()).iter().for_each(|(path, _)| std::fs::remove_file(path).unwrap());
        intact.iter().for_each(|(path, bytes)| support::write_private(path, bytes));
        // Otherwise the data would be an older copy.
        std::fs::remove_file(server.directory().join("witness.txt")).unwrap();
        let file = std::fs::File::options().read(true).write(true).open(file).unwrap();
        let (mut first, mut noise) = ([0], vec![0; length]);
        file.read_exact_at(&mut first, from as u64).unwrap();
        random.fill(&mut noise);
        noise[0] = !first[0];
        file.write_all_at(&noise, from as u64).unwrap();
        server.restart();
        check_everything(&server, &format!("device{number}"), &texts, &case);
        server.kill();
    }
}

/// Executes the command in the advice that starts with `beginning`.
fn follow(advice: &str, beginning: &str, backups: &Path) {
    let mut commands = advice.split('`').filter_map(|text| text.strip_prefix("iris "));
    let command =
        commands.find(|command| command.starts_with(beginning)).unwrap_or_else(|| panic!("{advice}"));
    let command = command.replace("BACKUPS", backups.to_str().unwrap());
    let (code, text, error) = run(iris().args(command.split(' ')));
    assert_eq!(code, Some(0), "{command}: {text} {error}");
}

/// Starts a server, lets every user send a message, makes a backup, and stops the server.
fn with_backup(folder: &Path, kill: bool) -> (DevServer, PathBuf) {
    let (mut server, backups) = (DevServer::start(&folder.join("dev")), folder.join("backups"));
    assert_eq!(served(&server, "hello"), PEOPLE);
    let (code, _, error) =
        run(iris().args(["backup", "--to"]).arg(&backups).arg("--dir").arg(server.directory()));
    assert_eq!(code, Some(0), "{error}");
    if kill {
        server.kill();
    } else {
        assert_eq!(server.stop(), Some(0));
    }
    (server, backups)
}

/// Moves the data directory to another name, as the advice says.
fn move_away(server: &DevServer) -> PathBuf {
    let away = server.directory().join("away");
    std::fs::rename(server.data(), &away).unwrap();
    away
}

/// The last acknowledged messages are only in the damaged log, so the server does not start. The advice has to help
/// with a backup and without one.
#[test]
fn advice_about_a_damaged_log_helps_after_a_kill() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, backups) = with_backup(folder.path(), true);
    let log = |server: &DevServer| files(&server.data().join("logs")).pop().unwrap();
    // Damages a part of the log file that has not been used yet.
    damage(&log(&server), 8 << 20, 1 << 20);
    server.restart();
    assert_eq!(served(&server, "again"), PEOPLE);
    server.kill();
    damage(&log(&server), 600, 20_000);
    let (code, advice) = verify(&server);
    assert_eq!(code, Some(1), "{advice}");
    let witness_file = server.data().with_file_name("witness.txt");
    let witness = std::fs::read(&witness_file).unwrap();
    let away = move_away(&server);
    follow(&advice, "restore", &backups);
    server.restart();
    assert_eq!(served(&server, "restored"), PEOPLE, "{advice}");
    check_healthy(&mut server);

    // The other advice is tried on the machine as it was before the restore.
    std::fs::remove_dir_all(server.data()).unwrap();
    std::fs::rename(away, server.data()).unwrap();
    std::fs::write(witness_file, witness).unwrap();
    follow(&advice, "admin quarantine", &backups);
    server.restart();
    assert_eq!(served(&server, "cut"), PEOPLE, "{advice}");
    check_healthy(&mut server);
}

#[test]
fn advice_about_the_mark_of_another_store_helps() {
    let folder = tempfile::tempdir().unwrap();
    let [mut server, other] = ["dev", "other"].map(|name| {
        let mut server = DevServer::start(&folder.path().join(name));
        assert_eq!(server.stop(), Some(0));
        server
    });
    std::fs::copy(other.data().join("mark"), server.data().join("mark")).unwrap();
    let (code, advice) = verify(&server);
    assert_eq!(code, Some(1), "{advice}");
    follow(&advice, "admin quarantine --file mark", folder.path());
    assert_eq!(verify(&server).0, Some(0));
    server.restart();
}

#[test]
fn advice_about_lost_runs_and_registers_helps() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, backups) = with_backup(folder.path(), false);
    // The backup above does not contain the files of the last flush, so another one is made.
    let (code, ..) = run(iris().args(["backup", "--to"]).arg(&backups).arg("--dir").arg(server.directory()));
    assert_eq!(code, Some(0));
    for file in files(&server.data().join("runs")) {
        damage(&file, 20, PARITY_DISTANCE + PAGE_BYTES);
    }
    let (code, advice) = verify(&server);
    assert_eq!(code, Some(1), "{advice}");
    follow(&advice, "repair", &backups);
    server.restart();
    assert_eq!(served(&server, "repaired"), PEOPLE, "{advice}");
    check_healthy(&mut server);

    ["registers", "registers.copy"].iter().for_each(|name| damage(&server.data().join(name), 600, 1));
    let (code, advice) = verify(&server);
    assert_eq!(code, Some(1), "{advice}");
    move_away(&server);
    follow(&advice, "restore", &backups);
    server.restart();
    assert_eq!(served(&server, "restored"), PEOPLE, "{advice}");
    check_healthy(&mut server);
}

#[test]
fn advice_about_lost_runs_helps_without_a_backup() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    assert_eq!(served(&server, "lost"), PEOPLE);
    assert_eq!(server.stop(), Some(0));
    server.restart();
    assert_eq!(served(&server, "only in the log"), PEOPLE);
    let give_up =
        |server: &DevServer| run(iris().args(["repair", "--give-up", "--dir"]).arg(server.directory()));
    assert!(give_up(&server).2.contains("stop it first"));
    server.kill();
    for file in files(&server.data().join("runs")) {
        damage(&file, 20, 2 * MIB);
    }
    let (code, said, error) = give_up(&server);
    assert!(code == Some(1) && said.contains("person3") && error.contains("--accept-loss"), "{said}{error}");
    let (code, advice) = verify(&server);
    assert_eq!(code, Some(1), "{advice}");
    follow(&advice, "repair --give-up", folder.path());
    let (code, findings) = verify(&server);
    assert_eq!(code, Some(0), "{findings}");
    assert!(!files(&server.data().join("quarantine")).is_empty());
    server.restart();
    let reported = said.split_once(" of them messages").unwrap().0.rsplit(' ').next().unwrap();
    let admin = server.ready()["admin_address"].as_str().unwrap().parse().unwrap();
    assert_ne!(reported, "0");
    assert_eq!(
        metric(admin, "iris_messages_lost_total{reported_by=\"repair\"}"),
        Some(reported.parse().unwrap())
    );
    assert_eq!(served(&server, "given up"), PEOPLE);
    let mut chat = server.chat("person1", "a");
    chat.command(&json!({"history": {"with": "person0", "limit": 1}}));
    assert_eq!(chat.wait_for("history_end")["count"], 1);
    let (code, said, error) = run(iris()
        .args(["backup", "--to"])
        .arg(folder.path().join("b"))
        .arg("--dir")
        .arg(server.directory()));
    assert_eq!(code, Some(0), "{said}{error}");
}

fn crc32c(bytes: &[u8]) -> u32 {
    let bit = |sum: u32, _| (sum >> 1) ^ (0x82f6_3b78 * (sum & 1));
    !bytes.iter().fold(!0, |sum, byte| (0..8).fold(sum ^ u32::from(*byte), bit))
}

#[test]
fn file_of_a_newer_version_is_not_taken_for_damage_by_any_command() {
    let folder = tempfile::tempdir().unwrap();
    let (server, backups) = with_backup(folder.path(), false);
    let file = files(&server.data().join("runs")).pop().unwrap();
    let mut bytes = std::fs::read(&file).unwrap();
    // The version of the format, and the checksum of the header.
    bytes[5] += 1;
    let checksum = crc32c(&bytes[..52]);
    bytes[52..56].copy_from_slice(&checksum.to_be_bytes());
    std::fs::write(&file, &bytes).unwrap();
    let (backups, name) =
        (backups.to_str().unwrap(), file.strip_prefix(server.data()).unwrap().to_str().unwrap());
    let commands = [
        &["dev", "--listen", "127.0.0.1:0"][..],
        &["doctor", "--verify"],
        &["backup", "--to", backups],
        &["repair", "--from", backups],
        &["repair", "--give-up", "--accept-loss"],
        &["admin", "quarantine", "--accept-loss", "--file", name],
    ];
    for arguments in commands {
        let (code, said, error) = run(iris().args(arguments).arg("--dir").arg(server.directory()));
        let text = said + &error;
        let expected =
            if arguments[0] == "doctor" { "for a newer version" } else { "start the newer version" };
        assert!(code == Some(1) && text.contains(expected), "{arguments:?}: {text}");
        assert!(
            !text.contains("--accept-loss") && std::fs::read(&file).unwrap() == bytes,
            "{arguments:?}: {text}"
        );
    }
    let advice = verify(&server).1;
    let folders = std::fs::read_dir(backups).unwrap().map(|entry| entry.unwrap());
    let before =
        folders.filter(|folder| folder.path().join("list").exists()).map(|folder| folder.file_name()).min();
    let at = format!("BACKUPS --at {}", before.unwrap().display());
    move_away(&server);
    follow(&advice.replace("BACKUPS", &at), "restore", Path::new(backups));
    assert_eq!(verify(&server).0, Some(0));
}

/// Returns the number of users who can read the message with `text` that they have sent to the next one.
fn with_history(server: &DevServer, text: &str) -> usize {
    let can_read = |n: &usize| {
        let mut chat = server.chat(&format!("person{n}"), "a");
        let with = format!("person{}", (n + 1) % PEOPLE);
        chat.ask("history", json!({"with": with, "limit": 5}), "history_end");
        let messages = chat.seen.iter().filter_map(|event| event.get("message"));
        messages.filter(|message| message.get("history").is_some()).map(|message| &message["text"]).eq([text])
    };
    (0..PEOPLE).filter(can_read).count()
}

#[test]
fn damage_beyond_parity_harms_only_its_conversation_until_the_repair() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, backups) = (DevServer::start(&folder.path().join("dev")), folder.path().join("backups"));
    // The text cannot be compressed, so each of the messages fills several pages of the run file.
    let mut random = fastrand::Rng::with_seed(1);
    let text: String = std::iter::repeat_with(|| random.alphanumeric()).take(30_000).collect();
    for n in 0..PEOPLE {
        let message = json!({"to": format!("person{}", (n + 1) % PEOPLE), "text": text});
        server.chat(&format!("person{n}"), "a").ask("send", message, "sent");
    }
    assert_eq!(server.stop(), Some(0));
    let (code, ..) = run(iris().args(["backup", "--to"]).arg(&backups).arg("--dir").arg(server.directory()));
    assert_eq!(code, Some(0));
    let length = |file: &PathBuf| std::fs::metadata(file).unwrap().len() as usize;
    let file = files(&server.data().join("runs")).into_iter().max_by_key(length).unwrap();
    let in_contents = (length(&file) - PARITY_DISTANCE) / 4;
    for from in [in_contents, in_contents + PARITY_DISTANCE] {
        damage(&file, from, 1);
    }
    let (code, advice) = verify(&server);
    assert_eq!(code, Some(1), "{advice}");
    server.restart();
    // Only the block with the changed byte fails its checksum, even if its page has parts of other blocks.
    assert_eq!(with_history(&server, &text), PEOPLE - 1);
    assert_eq!(server.stop(), Some(0));
    follow(&advice, "repair", &backups);
    server.restart();
    assert_eq!(with_history(&server, &text), PEOPLE);
}
