//! ARC-8, BEY-7: the levels of overload as people and operators see them, forced by a drill.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use std::net::SocketAddr;
use std::process::Command;

use serde_json::json;

use crate::support::api::Api;
use crate::support::cluster::Cluster;
use crate::support::configured::Configured;
use crate::support::pages::{metric, page, wait_for_metric};
use crate::support::{Chat, DevServer, iris, run, this_program};

const RUNBOOK: &str = include_str!("../../../docs/operate/runbooks/incident.md");

/// Runs `iris admin` with these words. Returns its exit code, output and errors.
fn admin(server: &DevServer, words: &str) -> (Option<i32>, String, String) {
    run(iris().arg("admin").args(words.split(' ')).arg("--dir").arg(server.directory()))
}

fn drill(server: &DevServer, level: u8) {
    let (code, _, errors) = admin(server, &format!("overload --level {level}"));
    assert_eq!(code, Some(0), "{errors}");
}

fn pages_of(server: &DevServer) -> SocketAddr {
    server.ready()["admin_address"].as_str().unwrap().parse().unwrap()
}

/// Waits until the node has shed work of this class.
#[track_caller]
fn wait_until_shed(pages: SocketAddr, class: &str) {
    wait_for_metric(pages, &format!("iris_shed_total{{class=\"{class}\"}}"), |count| count >= 1.0);
}

fn has_seen(chat: &Chat, name: &str) -> bool {
    chat.seen.iter().any(|event| event.get(name).is_some())
}

fn say(chat: &mut Chat, to: &str, text: &str) {
    let sent = chat.ask("send", json!({"to": to, "text": text}), "sent");
    assert!(sent["seq"].is_u64(), "{sent}");
}

#[test]
fn receipts_and_presence_yield_to_messages_and_are_right_afterwards() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let pages = pages_of(&server);
    let [mut alice, mut bob] = ["alice", "bob"].map(|user| server.plain_chat(user, "laptop"));

    drill(&server, 3);
    say(&mut alice, "bob", "one");
    bob.wait_for_text("one");
    wait_until_shed(pages, "receipts");
    say(&mut bob, "alice", "two");
    alice.wait_for_text("two");
    assert!(!has_seen(&alice, "receipt"), "{:?}", alice.seen);
    drill(&server, 0);
    alice.wait_until("receipt", |receipt| receipt["delivered"] == 1);

    alice.ask("presence", json!({"users": ["bob"], "watch": true}), "presence");
    drill(&server, 2);
    bob.kill();
    wait_until_shed(pages, "presence");
    drill(&server, 0);
    alice.wait_until("presence", |presence| presence["online"] == false && presence["last_seen"].is_u64());
}

#[test]
fn refused_history_and_messages_are_repeated_and_delivery_never_stops() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let pages = pages_of(&server);
    let mut alice = server.plain_chat("alice", "laptop");

    drill(&server, 4);
    alice.command(&json!({"history": {"with": "carol", "limit": 10}}));
    wait_until_shed(pages, "reads");
    say(&mut alice, "bob", "one");
    // This conversation is in memory.
    let mut tablet = server.plain_chat("alice", "tablet");
    tablet.ask("history", json!({"with": "bob", "limit": 10}), "history_end");

    drill(&server, 5);
    alice.send("bob", "two");
    alice.send("bob", "three");
    wait_until_shed(pages, "sends");
    let mut bob = server.plain_chat("bob", "laptop");
    assert_eq!(bob.texts(), ["one"]);
    assert!(!has_seen(&alice, "history_end"));

    drill(&server, 0);
    bob.wait_for_text("three");
    assert_eq!(bob.texts(), ["one", "two", "three"]);
    alice.wait_for("history_end");
    assert!(!has_seen(&alice, "error"), "{:?}", alice.seen);
}

#[test]
fn console_names_the_level_and_bad_drills_change_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    for (words, explanation) in [
        ("overload --level 6", "0..=5"),
        ("overload --level 5 --for 5", "like 15m"),
        ("overload --level 5 --for 2h", "at most 3600 s"),
    ] {
        let (code, _, errors) = admin(&server, words);
        assert!(code != Some(0) && errors.contains(explanation), "{words}: {errors}");
    }
    assert_eq!(metric(pages_of(&server), "iris_overload_level"), Some(0.0));

    drill(&server, 5);
    let api = Api::of(&server);
    let owner = api.join(&admin(&server, "invite --user owner --role owner").1, "laptop");
    let overview = api.post("admin/overview", &owner, &json!({"user": "owner"})).unwrap();
    let text = overview["problems"][0]["text"].as_str().unwrap();
    assert!(text.starts_with("Overload level 5 of 5, during a drill: new messages"), "{text}");
}

#[test]
fn edge_in_another_process_sheds_until_the_drill_ends_by_itself() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::new(folder.path());
    cluster.edges[0].start();
    let edge = &cluster.edges[0];
    let [mut alice, mut bob] = ["alice", "bob"].map(|user| cluster.chat(user, &[edge]));
    say(&mut alice, "bob", "one");

    cluster.execute("iris admin overload --level 5 --config core-1/iris.toml");
    // A client learns the level with its next answer.
    while !alice.seen.iter().any(|event| event["load"]["level"] == 5) {
        alice.ask("unblock", json!({"user": "bob"}), "done");
    }
    alice.send("bob", "two");
    wait_until_shed(*edge.addresses.last().unwrap(), "sends");

    cluster.execute("iris admin overload --level 5 --for 1s --config core-1/iris.toml");
    bob.wait_for_text("two");
    assert_eq!(bob.texts(), ["one", "two"]);
}

/// Runs a block of commands of the runbook, with the paths and the address of `server`. Returns their output.
fn follow(server: &Configured, block: usize) -> String {
    let commands = RUNBOOK.split("```sh\n").nth(block + 1).unwrap().split("```").next().unwrap();
    let commands = commands
        .replace("iris admin", &format!("{} admin", this_program().display()))
        .replace("/etc/iris/iris.toml", server.file("iris.toml").to_str().unwrap())
        .replace("127.0.0.1:7480", &server.addresses[2].to_string())
        .replace("journalctl --unit iris", "cat log");
    let mut shell = Command::new("sh");
    shell.args(["-ec", &commands]).env("no_proxy", "*").current_dir(&server.directory);
    let (code, output, errors) = run(&mut shell);
    assert_eq!(code, Some(0), "{commands}: {errors}");
    output
}

#[test]
fn runbook_for_incidents_is_followed_during_a_drill() {
    const PROBLEM: &str = "overload level 4 of 5, during a drill: lists and older histories are refused";
    assert_eq!(RUNBOOK.matches("```sh\n").count(), 6, "every block is run");
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.start();
    let pages = server.addresses[2];
    let [mut alice, mut bob] = ["alice", "bob"].map(|user| server.chat(user, "phone"));

    assert!(follow(&server, 4).contains("level 4 or above for 300 s"));
    server.wait_for_log("the overload level has changed from 0 to 4", 1);
    let found = follow(&server, 0);
    assert!(found.starts_with("ready\n") && found.contains("from 0 to 4"), "{found}");
    assert_eq!(found.matches(PROBLEM).count(), 2, "in /readyz and in the status: {found}");
    assert_eq!(page(pages, "/readyz").0, 200);
    assert_eq!(metric(pages, "iris_overload_level"), Some(4.0));
    let figures = follow(&server, 1);
    for name in ["{queue=\"bulk\"}", "{queue=\"interactive\"}", "{class=\"reads\"}", "_sum", "process_cpu"] {
        assert!(figures.contains(name), "{name}: {figures}");
    }
    assert!(follow(&server, 2).contains("messages_per_minute = 30 (set"));
    // Even the first message of an encrypted chat gets through.
    say(&mut alice, "bob", "hello");
    bob.wait_for_text("hello");

    let audit = follow(&server, 5);
    for entry in ["overload level 4 for 300 s, by a command", "overload end of the drill, by a command"] {
        assert!(audit.contains(entry), "{audit}");
    }
    server.wait_for_log("the overload level has changed from 4 to 0", 1);
    assert_eq!(page(pages, "/readyz").1, "ready\n");
    assert!(follow(&server, 3).contains("messages_per_minute = 100 (default"));
}
