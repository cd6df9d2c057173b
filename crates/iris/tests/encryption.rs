//! Tests of end-to-end encryption, with a real server and real clients.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use std::io::{BufRead, BufReader, Write};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::support::{Chat, DevServer, PATIENCE, iris, lines_of, run};

/// Returns the command that runs a client as on a real server. It does not get a recovery key from `iris dev`.
fn client(server: &DevServer, user: &str, device: &str) -> Command {
    client_of(iris(), server, user, device)
}

/// Returns the same for any version of the program.
pub(crate) fn client_of(mut command: Command, server: &DevServer, user: &str, device: &str) -> Command {
    let (ready, token) = (server.ready(), server.directory().join(format!("{user}-{device}.token")));
    if !token.exists() {
        std::fs::write(
            &token,
            run(iris().args(["token", "--user", user, "--device", device, "--dir"]).arg(server.directory()))
                .1,
        )
        .unwrap();
    }
    command.args(["chat", "--as", user, "--device", device, "--server", ready["address"].as_str().unwrap()]);
    command.args(["--ca", ready["ca_file"].as_str().unwrap(), "--token-file"]).arg(token);
    command.arg("--state").arg(server.directory().join(format!("{user}-{device}")));
    command
}

pub(crate) fn start(server: &DevServer, user: &str, device: &str) -> Chat {
    Chat::spawn(client(server, user, device).arg("--json"))
}

pub(crate) fn synced(mut chat: Chat) -> Chat {
    chat.wait_for("synced");
    chat
}

pub(crate) fn done(chat: &mut Chat, command: &str, fields: Value) {
    let answer = chat.ask(command, fields, "done");
    assert!(answer.get("code").is_none(), "{command}: {answer}");
}

/// Sends a text to `{"to": USER}` or `{"group": GROUP}`, and waits until it is sent.
pub(crate) fn say(chat: &mut Chat, to: &Value, text: &str) {
    let mut send = to.clone();
    send["text"] = json!(text);
    let sent = chat.ask("send", send, "sent");
    assert!(sent.get("seq").is_some(), "{sent}");
}

/// Waits for a text, and checks that it was encrypted.
pub(crate) fn hear(chat: &mut Chat, text: &str) {
    let is_it = |message: &&Value| message["text"] == text;
    let seen =
        chat.seen.iter().filter_map(|event| event.get("message").or(event.get("decrypted"))).find(is_it);
    let message =
        seen.cloned().unwrap_or_else(|| chat.wait_until_any(&["message", "decrypted"], |one| is_it(&one)));
    assert_eq!((&message["encrypted"], &message["doubtful"]), (&json!(true), &Value::Null), "{message}");
}

/// Returns the texts in the history of `{"with": USER}` or `{"group": GROUP}`, or why they are unreadable.
pub(crate) fn history(chat: &mut Chat, with: &Value) -> Vec<String> {
    let (mut question, from) = (with.clone(), chat.seen.len());
    question["limit"] = json!(1_000);
    chat.ask("history", question, "history_end");
    let messages = chat.seen[from..].iter().filter_map(|event| event.get("message"));
    let old = messages.filter(|message| message["history"] == true);
    old.map(|message| message["text"].as_str().or(message["unreadable"].as_str()).unwrap().to_owned())
        .collect()
}

pub(crate) fn group(owner: &mut Chat, members: &[&str]) -> Value {
    let fields = json!({"name": "Tea", "members": members, "policy": ["admins_add"]});
    json!({"group": owner.ask("group_create", fields, "group")["group"].as_str().unwrap()})
}

pub(crate) fn assert_no_alarm(chats: &[&Chat]) {
    let mut events = chats.iter().flat_map(|chat| &chat.seen);
    assert_eq!(events.find(|event| event.get("alarm").is_some()), None);
}

#[test]
fn new_devices_read_the_history_after_an_approval_or_with_the_recovery_key() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let (mut phone, mut bob) = (synced(start(&server, "alice", "phone")), synced(start(&server, "bob", "b")));
    let (to_bob, to_alice, tea) = (json!({"to": "bob"}), json!({"to": "alice"}), group(&mut phone, &["bob"]));
    say(&mut phone, &to_bob, "one");
    say(&mut bob, &to_alice, "two");
    say(&mut bob, &tea, "three");
    hear(&mut phone, "three");
    let key = phone.ask("recovery_create", json!({}), "recovery_key")["key"].as_str().unwrap().to_owned();

    let mut laptop = start(&server, "alice", "laptop");
    let waiting = laptop.wait_until("encryption", |status| status["status"] == "waiting_for_approval");
    assert_eq!((&waiting["approvers"], &waiting["has_recovery_key"]), (&json!(["phone"]), &json!(true)));
    laptop.send("bob", "written while waiting");
    assert_eq!(laptop.wait_for("send_waits")["name"], "not_approved");
    assert_eq!(phone.wait_for("approval_requested")["device"], "laptop");
    assert_eq!(phone.ask("device_approve", json!({"code": "0000-0000-0000"}), "done")["name"], "wrong_code");
    done(&mut phone, "device_approve", json!({"code": waiting["code"]}));
    hear(&mut bob, "written while waiting");
    hear(&mut phone, "written while waiting");
    let direct = ["one", "two", "written while waiting"];
    assert_eq!(history(&mut laptop, &json!({"with": "bob"})), direct);
    assert_eq!(history(&mut laptop, &tea), ["three"]);
    assert_no_alarm(&[&phone, &laptop]);

    // No device that has the keys is running.
    drop((phone, laptop));
    bob.kill();
    let mut tablet = start(&server, "alice", "tablet");
    tablet.wait_until("encryption", |status| status["status"] == "waiting_for_approval");
    assert_eq!(tablet.ask("recover", json!({"key": "0".repeat(52)}), "done")["name"], "wrong_recovery_key");
    done(&mut tablet, "recover", json!({"key": key}));
    assert_eq!(history(&mut tablet, &json!({"with": "bob"})), direct);
    assert_eq!(history(&mut tablet, &tea), ["three"]);
    say(&mut tablet, &tea, "from the tablet");
    let mut bob = start(&server, "bob", "b");
    hear(&mut bob, "from the tablet");
    let number = |chat: &mut Chat, user| {
        chat.ask("contact", json!({"user": user}), "contact")["safety_number"].clone()
    };
    assert_eq!(number(&mut bob, "alice").as_str().unwrap(), number(&mut tablet, "bob"));
    assert_no_alarm(&[&tablet, &bob]);
}

#[test]
fn group_goes_on_after_kills_and_without_a_removed_member() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let users = ["alice", "bob", "carol"];
    let mut chats = users.map(|user| server.chat(user, "d")).map(synced);
    let tea = group(&mut chats[0], &["bob", "carol"]);
    let mut all = Vec::new();
    for (round, victim) in users.into_iter().enumerate() {
        // The kills meet the other two while they encrypt and send.
        for (chat, user) in chats.iter_mut().zip(users).filter(|(_, user)| *user != victim) {
            for number in 0..5 {
                all.push(format!("{user} {round} {number}"));
                chat.command(&json!({"send": {"group": tea["group"], "text": all.last()}}));
            }
        }
        chats[(round + 1) % 3].wait_for("sent");
        chats[round].kill();
        server.kill();
        server.restart();
        chats[round] = server.chat(victim, "d");
        // A device sends in order, so its earlier messages are sent then, too.
        for (chat, user) in chats.iter_mut().zip(users) {
            all.push(format!("{user} is back {round}"));
            say(chat, &tea, all.last().unwrap());
        }
    }
    let before = history(&mut chats[0], &tea);
    let mut sorted = before.clone();
    sorted.sort();
    all.sort();
    assert_eq!(sorted, all);
    let [mut alice, mut bob, mut carol] = chats;
    done(&mut alice, "group_remove", json!({"group": tea["group"], "user": "carol"}));
    say(&mut bob, &tea, "without carol");
    hear(&mut alice, "without carol");
    assert_eq!(history(&mut carol, &tea), before);
    assert_eq!(
        carol.ask("send", json!({"group": tea["group"], "text": "hello?"}), "sent")["name"],
        "not_member"
    );
    done(&mut alice, "group_add", json!({"group": tea["group"], "user": "carol"}));
    say(&mut bob, &tea, "with carol again");
    hear(&mut carol, "with carol again");
    assert!(!history(&mut carol, &tea).contains(&"without carol".to_owned()));
    assert_no_alarm(&[&alice, &bob, &carol]);
}

#[test]
fn terminal_says_why_it_waits_and_is_approved_with_its_code() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::new(&folder.path().join("dev"));
    let server = server.overridden("[encryption]\nhold_first_keys = false").started();
    let mut phone = synced(start(&server, "alice", "phone"));
    let mut terminal = client(&server, "alice", "terminal");
    terminal.args(["--to", "bob"]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut terminal = terminal.spawn().unwrap();
    let mut lines = BufReader::new(terminal.stdout.take().unwrap()).lines().map(Result::unwrap);
    let line = lines.find(|line| line.contains("On phone, approve it with the code ")).unwrap();
    let code = line.split_once("the code ").unwrap().1.split_once('.').unwrap().0;
    phone.wait_for("approval_requested");
    done(&mut phone, "device_approve", json!({"code": code}));
    assert!(lines.any(|line| line.contains("This device is approved")));
    writeln!(terminal.stdin.take().unwrap(), "before bob has keys").unwrap();
    let ended = terminal.wait_with_output().unwrap();
    let errors = String::from_utf8(ended.stderr).unwrap();
    assert!(ended.status.code() == Some(1) && errors.contains("bob has no device that can read"), "{errors}");

    let mut bob = synced(start(&server, "bob", "b"));
    assert_eq!(run(client(&server, "alice", "terminal").stdin(Stdio::null())).0, Some(0));
    hear(&mut bob, "before bob has keys");
    let (code, _, errors) = run(client(&server, "alice", "terminal").arg("--plain").stdin(Stdio::null()));
    assert!(code == Some(1) && errors.contains("belongs to a device that encrypts"), "{errors}");

    assert_eq!(run(client(&server, "alice", "terminal").arg("--sign-out")).0, Some(0));
    assert_eq!(std::fs::read_dir(server.directory().join("alice-terminal")).unwrap().count(), 0);
    phone.wait_until("devices_changed", |changed| changed["removed"] == json!(["terminal"]));
}

#[test]
fn terminal_removes_a_lost_device_and_resets_the_identity_and_a_script_logs_no_code() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut bob = synced(start(&server, "bob", "b"));
    let mut terminal = client(&server, "alice", "terminal");
    let mut terminal =
        terminal.args(["--to", "bob"]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let (mut keys, lines) = (terminal.stdin.take().unwrap(), lines_of(terminal.stdout.take().unwrap()));
    let mut enter = |line: &str, answer: &str| {
        writeln!(keys, "{line}").unwrap();
        while !lines.recv_timeout(PATIENCE).unwrap_or_else(|_| panic!("no {answer:?}")).contains(answer) {}
    };
    enter("first", "✓ bob");

    let log = folder.path().join("log");
    let mut laptop = client(&server, "alice", "laptop");
    let mut laptop =
        Chat::spawn_with_errors(laptop.arg("--json"), std::fs::File::create(&log).unwrap().into());
    let waiting = laptop.wait_until("encryption", |status| status["status"] == "waiting_for_approval");
    let (code, log) = (waiting["code"].as_str().unwrap(), std::fs::read_to_string(log).unwrap());
    assert!(log.contains("On terminal, approve it") && !log.contains(code), "{log}");
    enter(&format!("/approve {code}"), "* done");
    say(&mut laptop, &json!({"to": "bob"}), "from the laptop");
    enter("/lost laptop", "* done");
    assert_eq!(laptop.wait_for("error")["name"], "device_revoked");
    enter("/history", "you (from a lost or unknown device, so perhaps by somebody else): from the laptop");
    bob.wait_for_text("from the laptop");
    say(&mut bob, &json!({"to": "alice"}), "without the laptop");
    enter("", "bob: without the laptop");
    assert_eq!(bob.ask("contact", json!({"user": "alice"}), "contact")["devices"], json!(["terminal"]));

    enter("/strict on", "strict checks are on");
    enter("", "* done");
    bob.ask("strict", json!({}), "done");
    assert!(bob.seen.iter().any(|event| event["strict"]["on"] == false));

    enter("/reset", "If so: /reset identity");
    enter("/reset identity", "* done");
    enter("with new keys", "✓ bob");
    hear(&mut bob, "with new keys");
    assert!(bob.seen.iter().any(|event| event["identity_changed"]["user"] == "alice"));
    assert_no_alarm(&[&bob]);
    drop(keys);
    assert_eq!(terminal.wait().unwrap().code(), Some(0));
}

#[test]
fn bot_that_has_lost_its_state_comes_back_with_its_recovery_file() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let file = folder.path().join("bot.key");
    let start_bot =
        || Chat::spawn(client(&server, "bot", "b").args(["--json", "--recovery-file"]).arg(&file));
    let bot = || synced(start_bot());
    // A script that gives one command at the very start, and ends.
    let once = || {
        let mut chat = start_bot();
        chat.command(&json!({"history": {"with": "alice", "limit": 9}}));
        chat.end().0
    };
    once();
    let mut alice = synced(start(&server, "alice", "a"));
    assert_eq!(std::fs::metadata(&file).unwrap().permissions().mode() & 0o777, 0o600);
    say(&mut alice, &json!({"to": "bot"}), "remember me");
    let mut first = bot();
    hear(&mut first, "remember me");
    assert_eq!(first.quit().1, Some(0));
    std::fs::remove_dir_all(server.directory().join("bot-b")).unwrap();
    let events = once();
    let old = events.iter().map(|event| &event["message"]).find(|message| message["history"] == true);
    assert_eq!(old.map(|message| &message["text"]), Some(&json!("remember me")), "{events:?}");
    let mut second = bot();
    say(&mut second, &json!({"to": "alice"}), "I do");
    hear(&mut alice, "I do");
    assert!(alice.seen.iter().all(|event| event.get("identity_changed").is_none()));
    assert_no_alarm(&[&alice, &second]);
}

/// Sends a text with the client in Python, which does not encrypt. Returns its exit code and its errors.
fn send_in_python(server: &DevServer, to: &str, text: &str) -> (Option<i32>, String) {
    let (ready, token) = (server.ready(), server.directory().join("python.token"));
    std::fs::write(
        &token,
        run(iris().args(["token", "--user", "python", "--dir"]).arg(server.directory())).1,
    )
    .unwrap();
    let mut python = Command::new("python3");
    python.env("PYTHONDONTWRITEBYTECODE", "1");
    python.arg(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../examples/python/iris_client.py"));
    python.args(["--server", ready["address"].as_str().unwrap(), "--ca", ready["ca_file"].as_str().unwrap()]);
    let (code, _, errors) =
        run(python.args(["--user", "python", "--to", to, "send", text, "--token-file"]).arg(token));
    (code, errors)
}

#[test]
fn client_without_encryption_is_answered_only_by_choice_and_is_refused_once_encryption_has_begun() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut alice = synced(server.chat("alice", "a"));
    assert_eq!(send_in_python(&server, "alice", "plain"), (Some(0), String::new()));
    let message = alice.wait_for("message");
    assert_eq!((&message["text"], &message["encrypted"]), (&json!("plain"), &Value::Null));
    alice.send("python", "plain, too");
    assert_eq!(alice.wait_for("send_waits")["name"], "no_keys");
    alice.command(&json!({"allow_plain": {"with": "python", "on": true}}));
    alice.wait_for("sent");

    let mut encrypting = synced(server.chat("python", "terminal"));
    say(&mut encrypting, &json!({"to": "alice"}), "encrypted");
    hear(&mut alice, "encrypted");
    say(&mut alice, &json!({"to": "python"}), "encrypted, too");
    hear(&mut encrypting, "encrypted, too");
    let (code, errors) = send_in_python(&server, "alice", "plain again");
    assert!(code == Some(1) && errors.contains("encryption_required"), "{errors}");
}
