//! Tests of scripts that use `iris chat`: scripts that crash, input from other operating systems, and closed outputs.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::process::{Child, ChildStdout, Stdio};

use serde_json::{Value, json};

use crate::support;
use crate::support::{Chat, DevServer, iris, run};

/// A script that reads one byte at a time, so that it never reads more than the current line.
struct Script {
    child: Child,
    output: ChildStdout,
}

impl Script {
    fn start(server: &DevServer, user: &str, arguments: &[&str]) -> Self {
        let mut child = iris()
            .args(["chat", "--json", "--as", user, "--dir"])
            .arg(server.directory())
            .args(arguments)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let output = child.stdout.take().unwrap();
        Self { child, output }
    }

    fn read(&mut self) -> Value {
        let mut line = Vec::new();
        while line.last() != Some(&b'\n') {
            let mut byte = [0];
            self.output.read_exact(&mut byte).unwrap();
            line.extend(byte);
        }
        serde_json::from_slice(&line).unwrap()
    }

    /// Returns the number in the next message, and the command that confirms the message.
    fn message(&mut self) -> (usize, Value) {
        loop {
            if let Some(message) = self.read().get("message") {
                return (message["text"].as_str().unwrap().parse().unwrap(), message["number"].clone());
            }
        }
    }

    fn say(&mut self, command: &Value) {
        writeln!(self.child.stdin.as_ref().unwrap(), "{command}").unwrap();
    }

    /// Closes both pipes, as if the script had crashed. Returns the exit code of the client.
    fn crash(self) -> Option<i32> {
        let Self { mut child, output } = self;
        drop((child.stdin.take(), output));
        child.wait().unwrap().code()
    }
}

fn with_messages(server: &DevServer, count: usize) {
    server.introduce("bot", "terminal");
    let mut alice = server.chat("alice", "a");
    for number in 0..count {
        alice.send("bot", &number.to_string());
    }
    for _ in 0..count {
        alice.wait_for("sent");
    }
}

#[test]
fn message_left_in_the_pipe_by_a_crashed_script_comes_again() {
    const COUNT: usize = 40;
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    with_messages(&server, COUNT);
    let mut handled = BTreeSet::new();
    while handled.len() < COUNT {
        let mut script = Script::start(&server, "bot", &[]);
        let mut fresh = 0;
        for _ in 0..10.min(COUNT - handled.len()) {
            fresh += usize::from(handled.insert(script.message().0));
        }
        script.crash();
        assert!(fresh > 0, "the same messages again and again");
    }
}

#[test]
fn unconfirmed_message_comes_again_though_it_was_read() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    with_messages(&server, 5);
    let mut script = Script::start(&server, "bot", &["--confirm"]);
    let read: Vec<(usize, Value)> = (0..5).map(|_| script.message()).collect();
    assert_eq!(read.iter().map(|(text, _)| *text).collect::<Vec<_>>(), [0, 1, 2, 3, 4]);
    script.say(&json!({"handled": {"number": read[2].1}}));
    // The client executes commands in order, so the answer shows that it has received the confirmation.
    script.say(&json!({"devices": {}}));
    while script.read().get("devices").is_none() {}
    assert_eq!(script.crash(), Some(0));
    let mut script = Script::start(&server, "bot", &["--confirm"]);
    assert_eq!([script.message().0, script.message().0], [3, 4]);
    script.crash();
    let mut chat = server.chat("alice", "a");
    let error = chat.ask("handled", json!({"number": 1}), "done");
    assert_eq!(error["name"], "bad_command", "nothing is confirmed without --confirm");
}

#[test]
fn client_refused_for_good_ends_with_an_error_code() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut phone = server.chat("eve", "phone");
    phone.wait_for("synced");
    for (device, arguments) in [("tablet", &["--json"][..]), ("laptop", &["--lines"])] {
        let mut child = iris()
            .args(["chat", "--as", "eve", "--device", device, "--dir"])
            .arg(server.directory())
            .args(arguments)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        // The answer proves that the client has logged in.
        while !phone.ask("devices", json!({}), "devices").to_string().contains(device) {}
        phone.ask("device_revoke", json!({"device": device}), "done");
        let _open = child.stdin.take();
        let output = child.wait_with_output().unwrap();
        let (said, errors) =
            (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        assert_eq!(output.status.code(), Some(1), "{said}{errors}");
        assert!(said.contains("device_revoked") && errors.contains("device_revoked"), "{said}{errors}");
    }
}

#[test]
fn commands_of_other_platforms_are_taken() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("bob", "b");
    let mut bot = iris()
        .args(["chat", "--json", "--as", "bot", "--dir"])
        .arg(server.directory())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let commands = "\u{feff}{\"send\":{\"to\":\"bob\",\"text\":\"first\"},\"ref\":1}\r\n\
                    {\"send\":{\"to\":\"bob\",\"text\":\"Great \\ud83d\"},\"ref\":2}\r\n\
                    {\"send\":{\"to\":\"bob\",\"text\":\"a \"quote\"\"},\"ref\":3}\r\n\
                    {\"send\":{\"to\":\"bob\",\"text\":\"last\"},\"ref\":4}";
    bot.stdin.take().unwrap().write_all(commands.as_bytes()).unwrap();
    let output = bot.wait_with_output().unwrap();
    let events = output.stdout.split(|byte| *byte == b'\n').filter(|line| !line.is_empty());
    let events: Vec<Value> = events.map(|line| serde_json::from_slice(line).unwrap()).collect();
    let refs = |name: &str| {
        let named = events.iter().filter_map(|event| event.get(name)?["ref"].as_u64());
        named.collect::<BTreeSet<_>>()
    };
    assert_eq!((refs("sent"), refs("error")), (BTreeSet::from([1, 2, 4]), BTreeSet::from([3])), "{events:?}");
    let mut bob = server.chat("bob", "b");
    bob.wait_for_text("last");
    assert_eq!(bob.texts(), ["first", "Great \u{fffd}", "last"]);
}

#[test]
fn lines_show_the_local_time_and_go_to_the_user_who_is_known() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("alice", "one");
    server.introduce("alice", "two");
    let mut bob = server.chat("bob", "b");
    let sent_at = |bob: &mut Chat| {
        bob.ask("send", json!({"to": "alice", "text": "what time is it?"}), "sent");
        bob.seen.clear();
        bob.ask("history", json!({"with": "alice", "limit": 1}), "history_end");
        let message = bob.seen.iter().find_map(|event| event.get("message")).unwrap();
        message["sent_at"].as_u64().unwrap() / 60_000
    };
    // The same time zone, nine hours from UTC in summer and winter, by its name and in POSIX form.
    for (zone, device) in [("Asia/Tokyo", "one"), ("XYZ-9", "two")] {
        let minute = (sent_at(&mut bob) + 9 * 60) % 1_440;
        let mut alice = iris()
            .args(["chat", "--lines", "--as", "alice", "--to", "BOB", "--device", device, "--dir"])
            .arg(server.directory())
            .env("TZ", zone)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut output = alice.stdout.take().unwrap();
        let mut said = String::new();
        while !(said.contains("Your lines go to bob") && said.contains("what time is it?")) {
            let mut piece = [0; 1_024];
            let length = output.read(&mut piece).unwrap();
            assert!(length > 0, "{said}");
            said.push_str(&String::from_utf8_lossy(&piece[..length]));
        }
        let shown = format!("{:02}:{:02} bob: what time is it?", minute / 60, minute % 60);
        assert!(said.contains(&shown), "{shown} is not in {said}");
        writeln!(alice.stdin.take().unwrap(), "nine hours later").unwrap();
        bob.wait_for_text("nine hours later");
        assert!(alice.wait().unwrap().success());
    }
}

#[test]
fn closed_output_is_no_panic() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    for arguments in [&["token", "--user", "alice"][..], &["chat", "--lines", "--as", "alice"]] {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        let mut command = iris();
        command.args(arguments).arg("--dir").arg(server.directory()).stdin(Stdio::null());
        command.stdout(writer.try_clone().unwrap()).stderr(writer);
        assert_eq!(command.status().unwrap().code(), Some(0), "{arguments:?}");
    }
}

#[test]
fn server_on_all_addresses_serves_both_families() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::new(&folder.path().join("dev")).at("[::]:0");
    let server = server.started();
    let ready = server.ready();
    let port = ready["address"].as_str().unwrap().rsplit(':').next().unwrap().to_owned();
    let token = server.directory().join("alice.token");
    let (_, text, _) = run(iris().args(["token", "--user", "alice", "--dir"]).arg(server.directory()));
    support::write_private(&token, text.trim().as_bytes());
    for (device, host) in [("six", "[::1]"), ("four", "127.0.0.1"), ("name", "localhost")] {
        let address = format!("{host}:{port}");
        let state = folder.path().join(device);
        let paths = [ready["ca_file"].as_str().unwrap(), token.to_str().unwrap(), state.to_str().unwrap()];
        let mut chat = Chat::with(&[
            "--as",
            "alice",
            "--device",
            device,
            "--server",
            &address,
            "--ca",
            paths[0],
            "--token-file",
            paths[1],
            "--state",
            paths[2],
        ]);
        chat.wait_for("ready");
    }
}
