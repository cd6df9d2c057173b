//! Tests of files and pictures, with a real server and real clients.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use serde_json::{Value, json};

use crate::backup;
use crate::conversations::{at, event, post, start};
use crate::encryption::{assert_no_alarm, done, synced};
use crate::support::{Chat, DevServer, iris, relay, run};

const MIB: usize = 1 << 20;

/// A server, and two users with the same folder for their files.
struct World {
    server: DevServer,
    alice: Chat,
    bob: Chat,
    folder: tempfile::TempDir,
}

impl World {
    fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let server = DevServer::start(&folder.path().join("dev"));
        let alice = synced(start(&server, "alice", "a"));
        let bob = synced(start(&server, "bob", "b"));
        Self { server, alice, bob, folder }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Writes a file of seeded random bytes, and returns them.
    fn write(&self, name: &str, size: usize) -> Vec<u8> {
        let mut bytes = vec![0; size];
        fastrand::Rng::with_seed(size as u64).fill(&mut bytes);
        std::fs::write(self.path(name), &bytes).unwrap();
        bytes
    }

    /// Returns the fields of a `send` of a file to bob.
    fn file(&self, name: &str) -> Value {
        json!({"to": "bob", "file": {"path": self.path(name)}})
    }

    /// Sends a file from alice to bob. Returns his event that has the file, which is `decrypted` if the keys come late.
    fn send(&mut self, fields: Value) -> Value {
        let message = post(&mut self.alice, "alice", "send", fields);
        let has_file = |it: &Value| it["id"] == message["id"] && it["file"].is_object();
        self.bob.wait_until_any(&["message", "decrypted"], has_file)
    }

    /// Lets bob download the file of a message to `name`. Returns the event `downloaded` or `error`.
    fn download(&mut self, message: &Value, name: &str) -> Value {
        let fields = json!({"with": "alice", "message": reference(message), "path": self.path(name)});
        self.bob.ask("download", fields, "downloaded")
    }

    /// Lets bob download the file of a message into the folder, and returns its bytes.
    fn read(&mut self, message: &Value) -> Vec<u8> {
        let saved = self.download(message, "");
        std::fs::read(saved["path"].as_str().unwrap_or_else(|| panic!("{saved}"))).unwrap()
    }

    /// Restarts alice behind a relay that lets two and a half parts through on each connection.
    fn restart_alice_behind_a_relay(&mut self) {
        self.alice.kill();
        let ready = self.server.ready();
        let relay =
            relay::stalling_after(5 * MIB as u64 / 2, ready["address"].as_str().unwrap().parse().unwrap());
        let token = run(iris()
            .args(["token", "--user", "alice", "--device", "a", "--dir"])
            .arg(self.server.directory()));
        std::fs::write(self.path("token"), token.1).unwrap();
        let mut command = iris();
        command.args(["chat", "--json", "--as", "alice", "--device", "a", "--server", &relay.to_string()]);
        command.args(["--ca", ready["ca_file"].as_str().unwrap(), "--token-file"]).arg(self.path("token"));
        self.alice = Chat::spawn(command.arg("--state").arg(self.state_of("alice", "a")));
    }

    fn state_of(&self, user: &str, device: &str) -> PathBuf {
        iris_server_files::DevFiles::new(self.server.directory()).unwrap().client(user, device)
    }

    /// Returns the files that the transfers of alice and bob have in their state directories.
    fn local_copies(&self) -> Vec<PathBuf> {
        let folders =
            [self.state_of("alice", "a"), self.state_of("bob", "b")].map(|state| state.join("files"));
        folders.iter().filter(|folder| folder.exists()).flat_map(|folder| files_below(folder)).collect()
    }
}

fn reference(message: &Value) -> Value {
    json!({"from": message["from"], "id": message["id"]})
}

fn files_below(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    entries.flat_map(|path| if path.is_dir() { files_below(&path) } else { vec![path] }).collect()
}

/// Returns a PNG of 3 × 2 grey pixels whose Exif data say to turn it right, and have a location.
fn rotated_picture() -> Vec<u8> {
    let exif = b"MM\0\x2a\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0 52.52N 13.40E";
    // One block of zlib without compression, with two rows of a filter and three pixels, and their Adler-32.
    let pixels = b"\x78\x01\x01\x08\x00\xf7\xff\0\x01\x02\x03\0\x04\x05\x06\x00\x46\x00\x16";
    let header = b"\0\0\0\x03\0\0\0\x02\x08\0\0\0\0";
    let mut png = b"\x89PNG\r\n\x1a\n".to_vec();
    for (name, data) in [(b"IHDR", &header[..]), (b"eXIf", exif), (b"IDAT", pixels), (b"IEND", b"")] {
        let chunk = [&name[..], data].concat();
        png.extend((data.len() as u32).to_be_bytes());
        png.extend(&chunk);
        png.extend(crc32(&chunk).to_be_bytes());
    }
    png
}

fn crc32(bytes: &[u8]) -> u32 {
    let shift = |crc: u32, _| (crc >> 1) ^ (0xedb8_8320 * (crc & 1));
    !bytes.iter().fold(!0, |crc, byte| (0..8).fold(crc ^ u32::from(*byte), shift))
}

/// No connection of the relay carries the whole file, so it arrives only if each attempt resumes the one before.
#[test]
fn upload_resumes_after_a_kill_of_either_side_and_holds_up_no_text() {
    let mut world = World::start();
    let bytes = world.write("report.pdf", 9 * MIB / 2);
    world.restart_alice_behind_a_relay();
    let send = at(&json!({"text": "The report"}), world.file("report.pdf"));
    world.alice.command(&json!({"send": send, "ref": "report"}));
    world.alice.wait_until("transfer", |transfer| transfer["done"] == 2 * MIB);
    post(&mut world.alice, "alice", "send", json!({"to": "bob", "text": "It is on its way"}));

    std::fs::write(world.path("report.pdf"), "changed").unwrap();
    world.restart_alice_behind_a_relay();
    let resumed =
        world.alice.wait_until("transfer", |transfer| transfer["done"].as_u64() >= Some(4 * MIB as u64));
    assert_eq!(resumed["ref"], "report");
    world.server.kill();
    world.server.restart();
    world.alice.wait_until("sent", |sent| sent["ref"] == "report");

    let message = world.bob.wait_for_text("The report");
    assert_eq!(
        (&message["file"]["name"], &message["file"]["size"]),
        (&json!("report.pdf"), &json!(bytes.len()))
    );
    assert_eq!(world.bob.texts(), ["It is on its way", "The report"]);
    assert_eq!(world.download(&message, "report.pdf")["name"], "file_exists");
    assert!(world.read(&message) == bytes);
    assert!(world.path("report (2).pdf").exists());
    assert_eq!(std::fs::read(world.path("report.pdf")).unwrap(), b"changed");
    assert_eq!(world.local_copies(), [] as [PathBuf; 0]);
    assert_no_alarm(&[&world.alice, &world.bob]);
}

#[test]
fn rotated_picture_arrives_upright_without_its_location_unless_it_is_sent_as_a_file() {
    let mut world = World::start();
    let original = rotated_picture();
    std::fs::write(world.path("view.png"), &original).unwrap();
    let message = world.send(world.file("view.png"));
    let file = &message["file"];
    assert_eq!((&file["type"], &file["width"], &file["height"]), (&json!("image/png"), &json!(2), &json!(3)));
    assert!(file["thumbnail"].as_str().unwrap().starts_with("ffd8"), "{file}");
    let bytes = world.read(&message);
    // Width and height in the header.
    assert_eq!(bytes[16..24], [0, 0, 0, 2, 0, 0, 0, 3]);
    assert!(!String::from_utf8_lossy(&bytes).contains("52.52N"));

    let mut as_file = world.file("view.png");
    as_file["file"]["as_file"] = json!(true);
    let message = world.send(as_file);
    assert_eq!(world.read(&message), original);
    std::fs::write(world.path("page.svg"), "<svg onload='alert(1)'/>").unwrap();
    assert_eq!(world.send(world.file("page.svg"))["file"]["type"], "application/octet-stream");
}

#[test]
fn file_that_is_not_encoded_again_loses_its_location_or_says_so() {
    let mut world = World::start();
    let video = b"\0\0\0\x0cftypisom\0\0\0\x16moov\0\0\0\x0eudta52.52N\0\0\0\x0emdatframes";
    let gif = |size: &[u8]| {
        [b"GIF89a", size, b"\x80\0\0frames!\xfe\x0652.52N\0,\0\0\0\0\x01\0\x01\0\0\x02\x02\x44\x01\0;"]
            .concat()
    };
    for (name, bytes) in
        [("video.txt", video.to_vec()), ("small.gif", gif(&[1, 0, 1, 0])), ("huge.gif", gif(&[0x7f; 4]))]
    {
        std::fs::write(world.path(name), bytes).unwrap();
        let message = world.send(world.file(name));
        let arrived = world.read(&message).escape_ascii().to_string();
        assert!(arrived.contains("frames") && !arrived.contains("52.52N"), "{name}: {arrived}");
    }
    std::fs::write(world.path("cut.mp4"), &video[..40]).unwrap();
    let mut cut = world.file("cut.mp4");
    let is_warning =
        |event: &Value| event["transfer"]["warning"].is_string() && event["transfer"]["done"] == 0;
    assert!(!world.alice.seen.iter().any(is_warning));
    let message = world.send(cut.clone());
    assert!(world.alice.seen.iter().any(is_warning));
    assert_eq!(world.read(&message), video[..40], "a program for 0.3 can still send it");
    cut["file"]["refuse_metadata"] = json!(true);
    assert_eq!(world.alice.ask("send", cut.clone(), "sent")["name"], "metadata_unremovable");
    cut["file"]["as_file"] = json!(true);
    let message = world.send(cut);
    assert_eq!(world.read(&message), video[..40]);
}

#[test]
fn each_failure_has_its_name_and_reason_and_saves_nothing() {
    let mut world = World::start();
    std::fs::File::create(world.path("huge")).unwrap().set_len(100 * MIB as u64 + 1).unwrap();
    std::fs::write(world.path("cut.png"), &rotated_picture()[..40]).unwrap();
    for (name, expected) in
        [("huge", "file_too_large"), ("cut.png", "picture_undecodable"), ("missing", "file_unreadable")]
    {
        let error = world.alice.ask("send", world.file(name), "sent");
        assert!(error["name"] == expected && error["reason"].is_string(), "{error}");
    }

    world.write("plan", 1_000);
    let message = world.send(world.file("plan"));
    let id = message["file"]["id"].as_str().unwrap();
    let is_part = |path: &PathBuf| path.to_str().unwrap().contains(id);
    let part = files_below(world.server.directory()).into_iter().find(is_part).unwrap();
    let mut bytes = std::fs::read(&part).unwrap();
    bytes[500] ^= 1;
    std::fs::write(&part, bytes).unwrap();
    assert_eq!(world.download(&message, "copy")["name"], "file_damaged");
    std::fs::remove_file(part).unwrap();
    assert_eq!(world.download(&message, "copy")["name"], "file_gone");
    post(&mut world.alice, "alice", "delete", json!({"with": "bob", "message": reference(&message)}));
    event(&mut world.bob, "deleted", |_| true);
    assert_eq!(world.download(&message, "copy")["name"], "unknown_message");
    assert!(!world.path("copy").exists());

    backup::done(&world.server, &["admin", "settings", "--set", "file_mib_per_conversation=1"]);
    world.write("long", MIB + 1);
    assert_eq!(world.alice.ask("send", world.file("long"), "sent")["name"], "conversation_quota");
    post(&mut world.alice, "alice", "send", json!({"to": "bob", "text": "Texts still go"}));
    assert_eq!(world.local_copies(), [] as [PathBuf; 0]);
}

#[test]
fn script_whose_input_ends_at_once_sends_its_file() {
    let mut world = World::start();
    world.alice.kill();
    let bytes = world.write("log.txt", 100);
    let mut command = iris();
    command.args(["chat", "--as", "alice", "--device", "a", "--to", "bob", "--fail", "--dir"]);
    let mut script = command.arg(world.server.directory()).stdin(Stdio::piped()).spawn().unwrap();
    writeln!(script.stdin.take().unwrap(), "/file {}", world.path("log.txt").display()).unwrap();
    assert_eq!(crate::support::wait(script), Some(0));
    let message = world.bob.wait_for_text("log.txt");
    assert_eq!(world.read(&message), bytes);
}

mod long {
    use std::time::Duration;

    use super::*;

    #[test]
    fn cancelled_upload_leaves_nothing_and_the_next_one_goes() {
        let mut world = World::start();
        world.write("long", 3 * MIB);
        world.write("empty", 0);
        world.restart_alice_behind_a_relay();
        for name in ["long", "empty"] {
            world.alice.command(&json!({"send": world.file(name), "ref": name}));
        }
        let stalled = world.alice.wait_until("transfer", |transfer| transfer["done"] == 2 * MIB);
        done(&mut world.alice, "cancel", json!({"transfer": stalled["transfer"]}));
        assert_eq!(event(&mut world.alice, "error", |error| error["ref"] == "long")["name"], "cancelled");
        event(&mut world.alice, "sent", |sent| sent["ref"] == "empty");
        let message = world.bob.wait_for_text("empty");
        assert_eq!(world.read(&message), b"");
        assert_eq!(world.bob.texts(), ["empty"]);
        assert_eq!(world.local_copies(), [] as [PathBuf; 0]);
    }

    #[test]
    fn restored_backup_opens_every_file() {
        let mut world = World::start();
        let backups = world.path("backups");
        let backups = backups.to_str().unwrap();
        let mut sent = Vec::new();
        // The second backup shares the parts of the first.
        for (name, size) in [("one", MIB + 5), ("two", 70)] {
            let bytes = world.write(name, size);
            sent.push((world.send(world.file(name)), bytes));
            backup::done(&world.server, &["backup", "--to", backups, "--keep", "1"]);
        }
        backup::done(&world.server, &["backup", "--check", backups]);
        world.alice.kill();
        world.bob.kill();
        assert_eq!(world.server.stop(), Some(0));
        std::fs::remove_dir_all(world.server.data()).unwrap();
        backup::done(&world.server, &["restore", backups]);
        world.server.restart();
        world.bob = synced(start(&world.server, "bob", "b"));
        for (message, bytes) in sent {
            assert!(world.read(&message) == bytes);
        }
    }

    #[test]
    fn upload_that_a_restore_has_dropped_begins_again() {
        let mut world = World::start();
        post(&mut world.alice, "alice", "send", json!({"to": "bob", "text": "A file follows"}));
        let backups = world.path("backups");
        let backups = backups.to_str().unwrap();
        backup::done(&world.server, &["backup", "--to", backups]);
        let bytes = world.write("plan", 11 * MIB / 4);
        world.restart_alice_behind_a_relay();
        world.alice.command(&json!({"send": world.file("plan"), "ref": "plan"}));
        let has_two_parts = |transfer: &Value| transfer["done"] == 2 * MIB && transfer["state"] == "running";
        world.alice.wait_until("transfer", has_two_parts);
        world.server.kill();
        std::fs::remove_dir_all(world.server.data()).unwrap();
        backup::done(&world.server, &["restore", backups]);
        world.server.restart();
        // The last part and the first one pass, and then the relay stalls again.
        world.alice.wait_until("transfer", has_two_parts);
        world.server.kill();
        world.server.restart();
        world.alice.wait_until("sent", |sent| sent["ref"] == "plan");
        let message = world.bob.wait_for_text("plan");
        assert!(world.read(&message) == bytes);
    }

    /// Returns a figure of a process's memory, in bytes.
    fn memory(pid: u32, name: &str) -> u64 {
        let status = std::fs::read_to_string(format!("/proc/{pid}/status")).unwrap();
        let line = status.lines().find_map(|line| line.strip_prefix(name)).unwrap();
        1_024 * line.trim().trim_end_matches(" kB").parse::<u64>().unwrap()
    }

    /// Sets the peak of a process's resident memory to its present value, and returns that.
    fn reset_peak(pid: u32) -> u64 {
        std::fs::write(format!("/proc/{pid}/clear_refs"), "5").unwrap();
        memory(pid, "VmRSS:")
    }

    /// With `--no-capture` it prints the figures.
    #[test]
    fn largest_file_raises_the_memory_of_server_and_terminals_little() {
        let mut world = World::start();
        world.alice.patience = Duration::from_secs(240);
        world.bob.patience = Duration::from_secs(240);
        post(&mut world.alice, "alice", "send", json!({"to": "bob", "text": "A large file follows"}));
        let bytes = world.write("largest", 100 * MIB);
        let processes = [
            ("server", world.server.pid(), 20),
            ("sender", world.alice.pid(), 50),
            ("recipient", world.bob.pid(), 50),
        ];
        let before = processes.map(|(_, pid, _)| reset_peak(pid));
        let message = world.send(world.file("largest"));
        assert!(world.read(&message) == bytes);
        let mut is_within = true;
        for ((name, pid, megabytes_max), before) in processes.into_iter().zip(before) {
            let rise = memory(pid, "VmHWM:").saturating_sub(before);
            println!("{name}: {:.1} MB more, at most {megabytes_max}", rise as f64 / 1e6);
            is_within &= rise <= megabytes_max * 1_000_000;
        }
        assert!(is_within);
    }
}
