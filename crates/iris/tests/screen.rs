//! Tests of the full-screen mode on a real terminal, with two users.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{Read, Write};
use std::os::fd::OwnedFd;
use std::process::{Child, Stdio};
use std::sync::mpsc::{Receiver, sync_channel};
use std::time::Instant;

use rustix::process::{Pid, Signal, kill_process};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
use rustix::termios::{LocalModes, Winsize, tcgetattr, tcsetwinsize};
use serde_json::json;

use crate::support::{Chat, DevServer, PATIENCE, iris, run};

/// The escape sequence by which the program restores the normal screen.
const LEFT: &str = "\u{1b}[?1049l";

/// `iris chat` on a terminal of 80 columns and 24 rows.
struct Screen {
    child: Child,
    keys: File,
    /// The program's end of the terminal, from which the terminal's settings are read.
    line: OwnedFd,
    /// Settings of the terminal before the program was started.
    before: LocalModes,
    pieces: Receiver<Vec<u8>>,
    /// All that the program has printed.
    output: Vec<u8>,
    /// Length of the output up to the end of the text that was last waited for.
    passed: usize,
}

impl Screen {
    fn start(server: &DevServer, user: &str, to: &str) -> Self {
        Self::start_in(server, user, to, "C")
    }

    fn start_in(server: &DevServer, user: &str, to: &str, locale: &str) -> Self {
        Self::run(&["--as", user, "--to", to, "--dir", server.directory().to_str().unwrap()], locale)
    }

    fn run(arguments: &[&str], locale: &str) -> Self {
        let controller = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).unwrap();
        grantpt(&controller).unwrap();
        unlockpt(&controller).unwrap();
        let name = ptsname(&controller, Vec::new()).unwrap();
        let flags = rustix::fs::OFlags::RDWR | rustix::fs::OFlags::NOCTTY;
        let line = rustix::fs::open(&name, flags, rustix::fs::Mode::empty()).unwrap();
        tcsetwinsize(&line, Winsize { ws_row: 24, ws_col: 80, ws_xpixel: 0, ws_ypixel: 0 }).unwrap();
        let before = tcgetattr(&line).unwrap().local_modes;
        let child = iris()
            .arg("chat")
            .args(arguments)
            .env("LC_ALL", locale)
            .env_remove("LANGUAGE")
            .stdin(Stdio::from(line.try_clone().unwrap()))
            .stdout(Stdio::from(line.try_clone().unwrap()))
            .stderr(Stdio::from(line.try_clone().unwrap()))
            .spawn()
            .unwrap();
        let keys = File::from(controller);
        let mut output = keys.try_clone().unwrap();
        let (sender, pieces) = sync_channel(1_024);
        std::thread::spawn(move || {
            let mut piece = [0; 4_096];
            while let Ok(length @ 1..) = output.read(&mut piece) {
                if sender.send(piece[..length].to_vec()).is_err() {
                    return;
                }
            }
        });
        Self { child, keys, line, before, pieces, output: Vec::new(), passed: 0 }
    }

    /// Waits until the program has printed this text.
    fn wait_for(&mut self, wanted: &str) {
        let passed = self.passed;
        let is_it = |window: &[u8]| window == wanted.as_bytes();
        let find = |output: &[u8]| output.split_at(passed).1.windows(wanted.len()).position(is_it);
        self.read_until(wanted, |output| find(output).is_some());
        self.passed += find(&self.output).unwrap() + wanted.len();
    }

    /// Waits until the screen has this word. The program prints only the cells that change, so the word may never be
    /// printed in one piece.
    fn wait_until_visible(&mut self, word: &str) {
        self.read_until(word, |output| visible(output).contains(word));
    }

    fn read_until(&mut self, wanted: &str, test: impl Fn(&[u8]) -> bool) {
        let deadline = Instant::now() + PATIENCE;
        while !test(&self.output) {
            let left = deadline.saturating_duration_since(Instant::now());
            let Ok(piece) = self.pieces.recv_timeout(left) else {
                panic!("{wanted:?} is not on the screen: {:?}", String::from_utf8_lossy(&self.output));
            };
            self.output.extend(piece);
        }
    }

    fn type_in(&mut self, text: &str) {
        self.keys.write_all(text.as_bytes()).unwrap();
    }

    /// Waits until the program has ended, and checks that the terminal's settings are restored.
    fn ended(mut self) {
        self.wait_for(LEFT);
        assert_eq!(self.child.wait().unwrap().code(), Some(0));
        assert!(self.before.contains(LocalModes::ICANON | LocalModes::ECHO));
        assert_eq!(tcgetattr(&self.line).unwrap().local_modes, self.before);
    }

    fn resize(&self, columns: u16, rows: u16) {
        tcsetwinsize(&self.line, Winsize { ws_row: rows, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0 })
            .unwrap();
        self.signal(Signal::WINCH);
    }

    fn signal(&self, signal: Signal) {
        let pid = Pid::from_raw(i32::try_from(self.child.id()).unwrap()).unwrap();
        kill_process(pid, signal).unwrap();
    }
}

impl Drop for Screen {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Returns the characters that are on the screen after this output, row by row. Cells that were never written are left out.
fn visible(output: &[u8]) -> String {
    let mut cells = BTreeMap::new();
    let mut cursor = (1_u32, 1_u32);
    for sequence in String::from_utf8_lossy(output).split('\u{1b}') {
        let Some(rest) = sequence.strip_prefix('[') else { continue };
        let Some(end) = rest.find(|character: char| character.is_ascii_alphabetic()) else { continue };
        let (command, text) = rest.split_at(end + 1);
        if let Some((row, column)) = command.strip_suffix('H').and_then(|place| place.split_once(';')) {
            cursor = (row.parse().unwrap(), column.parse().unwrap());
        }
        for character in text.chars() {
            cells.insert(cursor, character);
            cursor.1 += 1;
        }
    }
    cells.into_values().collect()
}

#[test]
fn two_people_chat_on_whole_screens() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let mut alice = Screen::start(&server, "alice", "bob");
    alice.wait_for("connected");
    assert!(!tcgetattr(&alice.line).unwrap().local_modes.contains(LocalModes::ICANON));
    let mut bob = Screen::start(&server, "bob", "alice");
    bob.wait_for("connected");
    alice.type_in("hello bob\r");
    bob.wait_for("hello bob");
    alice.wait_for("✓✓");
    bob.type_in("good ev");
    alice.wait_for("writing");
    bob.type_in("ening\r");
    alice.wait_for("good evening");
    for (columns, rows) in [(10, 3), (200, 60), (50, 10), (80, 24)] {
        bob.resize(columns, rows);
    }
    server.kill();
    // The words after this sign depend on whether the client has tried to connect again before it draws.
    alice.wait_for("○");
    alice.type_in("are you still there?\r");
    server.restart();
    bob.wait_for("are you still there?");
    alice.type_in("/quit\r");
    alice.ended();
    bob.signal(Signal::TERM);
    bob.ended();
}

#[test]
fn files_edits_and_reactions_arrive_and_the_history_opens_in_german_without_a_server() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let mut carol = server.chat("carol", "c");
    carol.wait_for("synced");
    let mut bob = Screen::start(&server, "bob", "carol");
    bob.wait_for("connected");
    bob.type_in("hello carol\r/to alice\r");
    carol.wait_for_text("hello carol");
    let mut alice = Screen::start(&server, "alice", "bob");
    alice.wait_for("connected");
    alice.type_in("Zwischenstand\r");
    bob.wait_until_visible("Zwischenstand");
    alice.wait_until_visible("✓✓");
    alice.type_in("\u{1b}[A!\r");
    bob.wait_until_visible("(edited)");
    bob.type_in("/react 🎉\r");
    alice.wait_until_visible("🎉");

    let sent = folder.path().join("plan.bin");
    let saved = folder.path().join("saved.bin");
    std::fs::write(&sent, [7; 70_000]).unwrap();
    alice.type_in(&format!("/file {}\r", sent.display()));
    bob.wait_until_visible("KiB)");
    bob.type_in(&format!("/save {}\r", saved.display()));
    bob.wait_until_visible("Saved");
    assert_eq!(std::fs::read(&saved).unwrap(), [7; 70_000]);
    bob.type_in("/forward carol\r");
    carol.wait_until("message", |message| message["file"]["size"] == 70_000);
    bob.type_in("/quit\r");
    bob.ended();

    server.kill();
    let mut bob = Screen::start_in(&server, "bob", "alice", "de_DE.UTF-8");
    bob.wait_until_visible("Zwischenstand!");
    bob.type_in("/search zwischen\r");
    bob.wait_until_visible("Treffer");
}

#[test]
fn member_whom_a_client_without_keys_has_added_reads_after_an_admission() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let (mut alice, mut bob) = (server.chat("alice", "phone"), server.chat("bob", "b"));
    bob.wait_for("synced");
    let group =
        alice.ask("group_create", json!({"name": "Tea", "policy": ["admins_add"]}), "group")["group"].clone();
    alice.ask("send", json!({"group": group, "text": "alone"}), "sent");
    // It ends only when the device list has the recovery key, which approves the next device.
    assert_eq!(alice.quit().1, Some(0));
    server.plain_chat("alice", "script").ask("group_add", json!({"group": group, "user": "bob"}), "done");
    let mut screen = Screen::start(&server, "alice", "bob");
    screen.wait_for("Tea");
    screen.type_in("/open Tea\rnot for bob\r");
    screen.wait_for("/admit");
    bob.wait_until("message", |message| message["unreadable"] == "no_key");
    screen.type_in("/admit bob\r");
    screen.wait_for("Done.");
    screen.type_in("for bob, too\r");
    bob.wait_for_text("for bob, too");
    assert_eq!(bob.texts(), ["for bob, too"]);
}

#[test]
fn lines_are_for_pipes_and_for_who_wants_them() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("bob", "b");
    let mut child = iris()
        .args(["chat", "--as", "alice", "--to", "bob", "--dir"])
        .arg(server.directory())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    writeln!(child.stdin.take().unwrap(), "hello from a pipe").unwrap();
    let output = child.wait_with_output().unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(text.contains("You are alice; what you type goes to bob.") && !text.contains('\u{1b}'), "{text}");
    assert_eq!(output.status.code(), Some(0));
    let mut bob = server.chat("bob", "b");
    bob.wait_for_text("hello from a pipe");
}

#[test]
fn chat_with_a_bot_says_who_reads_it_on_the_screen_and_in_lines() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let create = ["admin", "bot", "create", "ci", "--scope", "chat", "--dir"];
    assert_eq!(crate::support::run(iris().args(create).arg(server.directory())).0, Some(0));
    let mut screen = Screen::start(&server, "alice", "ci");
    screen.wait_until_visible("whoever");

    let mut command = iris();
    command.args(["chat", "--as", "bob", "--to", "ci", "--dir"]).arg(server.directory());
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let lines = crate::support::lines_of(child.stdout.take().unwrap());
    while lines.recv_timeout(PATIENCE).unwrap() != "* ci is a bot: whoever runs it reads this chat" {}
    drop(child.stdin.take());
    assert_eq!(crate::support::wait(child), Some(0));
}

#[test]
fn signing_out_without_a_recovery_key_asks_a_person_and_warns_a_script() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let ready = server.ready();
    for (user, has_person) in [("anna", true), ("script", false)] {
        let token = folder.path().join(format!("{user}.token"));
        let minted = run(iris()
            .args(["token", "--user", user, "--device", "terminal", "--dir"])
            .arg(server.directory()));
        std::fs::write(&token, minted.1.trim()).unwrap();
        let state = folder.path().join(user);
        let words = format!(
            "--as {user} --server {} --ca {} --token-file {} --state {}",
            ready["address"].as_str().unwrap(),
            ready["ca_file"].as_str().unwrap(),
            token.display(),
            state.display()
        );
        let mut arguments: Vec<&str> = words.split(' ').collect();
        let mut chat = Chat::with(&arguments);
        chat.wait_until("encryption", |event| event["status"] == "ready");
        chat.end();
        arguments.push("--sign-out");
        if has_person {
            for (answer, said, code) in [("\n", "nothing is deleted", 1), ("yes\n", "Signed out", 0)] {
                let mut screen = Screen::run(&arguments, "C");
                screen.wait_for("Type yes to sign out anyway");
                screen.type_in(answer);
                screen.wait_for(said);
                assert_eq!(screen.child.wait().unwrap().code(), Some(code));
            }
        } else {
            let (code, _, errors) = run(iris().arg("chat").args(&arguments).stdin(Stdio::null()));
            assert!(code == Some(0) && errors.contains("You have no recovery key"), "{errors}");
        }
        assert_eq!(std::fs::read_dir(state).unwrap().count(), 0);
    }
}
