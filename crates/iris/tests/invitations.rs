//! The first morning: somebody reads what was written before their first sign-in, although its author is gone.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use std::fs;
use std::path::Path;

use iris_client::InvitationSecret;
use serde_json::{Value, json};

use crate::support::api::Api;
use crate::support::canary::{contains, memory, stored};
use crate::support::{Chat, DevServer, iris, run, write_private};

/// Starts a development server that writes its log to `log`.
fn logging_server(folder: &Path, log: &Path) -> DevServer {
    let logging = format!("exec \"$@\" 2>{}", log.display());
    DevServer::new(&folder.join("dev")).under(&["sh", "-c", &logging, "sh"])
}

/// Sends a text, and returns the event `sent`.
fn say(chat: &mut Chat, mut message: Value, text: &str) -> Value {
    message["text"] = text.into();
    chat.command(&json!({"send": message, "ref": text}));
    chat.wait_until("sent", |sent| sent["ref"] == text)
}

#[test]
fn link_opens_the_first_messages_and_the_server_never_has_its_key() {
    let folder = tempfile::tempdir().unwrap();
    let log = folder.path().join("log");
    let mut server = logging_server(folder.path(), &log).started();
    let (_, url, _) = run(iris().args(["admin", "invite", "--user", "bob", "--dir"]).arg(server.directory()));
    let (link, key) = url.trim().split_once("&key=").unwrap();
    let mut alice = server.chat("alice", "a");
    let group = alice.ask(
        "group_create",
        json!({"name": "Tea", "members": ["bob"], "policy": ["admins_add"]}),
        "group",
    );
    say(&mut alice, json!({"group": group["group"]}), "welcome");
    let sent = say(&mut alice, json!({"to": "bob"}), "good morning");
    assert_eq!(sent["first_keys"], json!([{"user": "bob", "held_by_server": false}]));
    alice.quit();

    Api::of(&server).join(link, "phone");
    let file = folder.path().join("link");
    write_private(&file, url.as_bytes());
    let directory = server.directory().to_str().unwrap();
    let mut bob =
        Chat::with(&["--dir", directory, "--as", "bob", "--invitation-file", file.to_str().unwrap()]);
    bob.wait_for_text("good morning");
    assert!(bob.texts().contains(&"welcome".to_owned()));
    let mut laptop = server.chat("bob", "laptop");
    laptop.wait_for("synced");
    laptop.command(&json!({"history": {"with": "alice", "limit": 1}}));
    laptop.wait_for_text("good morning");

    let secret = InvitationSecret::parse(key).unwrap();
    let mut known: Vec<Vec<u8>> = memory(server.pid()).collect();
    assert_eq!(server.stop(), Some(0));
    known.extend(stored(&server, ("--dir", server.directory())));
    known.push(fs::read(log).unwrap());
    assert!(contains(&known, &secret.invitation(false).encode()[..32]), "the search finds the public half");
    assert!(!contains(&known, key.as_bytes()) && !contains(&known, secret.bytes()));
}

#[test]
fn script_may_post_a_whole_link_and_its_key_is_neither_logged_nor_stored() {
    let folder = tempfile::tempdir().unwrap();
    let log = folder.path().join("log");
    let mut server = logging_server(folder.path(), &log).started();
    let (_, url, _) = run(iris().args(["admin", "invite", "--user", "bob", "--dir"]).arg(server.directory()));
    assert_eq!(Api::of(&server).join(&url, "phone")["user"], "bob");
    assert_eq!(server.stop(), Some(0));
    let mut known = stored(&server, ("--dir", server.directory()));
    known.push(fs::read(log).unwrap());
    assert!(!contains(&known, url.trim().split_once("&key=").unwrap().1.as_bytes()));
}

#[test]
fn server_holds_a_first_key_over_a_crash_and_says_so() {
    let folder = tempfile::tempdir().unwrap();
    let log = folder.path().join("log");
    let mut server = logging_server(folder.path(), &log).started();
    let mut alice = server.chat("alice", "a");
    let sent = say(&mut alice, json!({"to": "bob"}), "the disk is full");
    assert_eq!(sent["first_keys"], json!([{"user": "bob", "held_by_server": true}]));
    alice.quit();
    server.kill();
    server.restart();
    server.chat("bob", "b").wait_for_text("the disk is full");
    assert!(fs::read_to_string(log).unwrap().contains("this server holds first keys"));
}

#[test]
fn message_waits_if_the_server_holds_no_first_keys() {
    for setting in ["hold_first_keys = false", "required = true"] {
        let folder = tempfile::tempdir().unwrap();
        let log = folder.path().join("log");
        let server =
            logging_server(folder.path(), &log).overridden(&format!("[encryption]\n{setting}")).started();
        let mut alice = server.chat("alice", "a");
        alice.send("bob", "the disk is full");
        assert_eq!(alice.wait_for("send_waits")["name"], "no_keys");
        let log = fs::read_to_string(log).unwrap();
        let held: Vec<bool> = log
            .lines()
            .filter(|line| line.contains("first keys"))
            .map(|line| line.contains("server API"))
            .collect();
        assert_eq!(held, Vec::from_iter((setting == "required = true").then_some(true)));
    }
}

#[test]
fn terminal_says_once_for_each_chat_who_else_may_read() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let input = folder.path().join("input");
    fs::write(&input, "one\ntwo\n/to carol\nthree\nfour\n").unwrap();
    let mut terminal = iris();
    terminal.args(["chat", "--as", "alice", "--to", "bob", "--dir"]).arg(server.directory());
    let (code, output, errors) = run(terminal.stdin(fs::File::open(input).unwrap()));
    assert_eq!(code, Some(0), "{errors}");
    for user in ["bob", "carol"] {
        assert_eq!(output.matches(&format!("until the first sign-in of {user},")).count(), 1, "{output}");
    }
}
