//! Tests the bot in `examples/bot`. It runs as a process and is killed while it answers.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use std::collections::BTreeMap;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use serde_json::{Value, json};

use crate::support::{Chat, DevServer};

/// The bot and its `iris chat`, in a process group of their own.
pub(crate) struct Bot(Child);

impl Bot {
    fn start(server: &DevServer, folder: &Path) -> Self {
        Self::start_as("dicebot", server, folder)
    }

    fn start_as(name: &str, server: &DevServer, folder: &Path) -> Self {
        let script = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../examples/bot/bot.py");
        Self::start_script(&script, name, server, folder)
    }

    pub(crate) fn start_script(script: &Path, name: &str, server: &DevServer, folder: &Path) -> Self {
        let mut command = Command::new("python3");
        command.env("PYTHONDONTWRITEBYTECODE", "1").arg(script);
        command.args(["--iris", env!("CARGO_BIN_EXE_iris"), "--key"]).arg(folder.join(format!("{name}.key")));
        command.args(["--", "--as", name, "--dir"]).arg(server.directory());
        Self(command.process_group(0).stdin(Stdio::null()).spawn().unwrap())
    }

    fn kill(&mut self) {
        let group = rustix::process::Pid::from_raw(i32::try_from(self.0.id()).unwrap()).unwrap();
        let _ = rustix::process::kill_process_group(group, rustix::process::Signal::KILL);
        let _ = self.0.wait();
    }
}

impl Drop for Bot {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Returns the text of the next message from the bot.
pub(crate) fn answer(chat: &mut Chat) -> String {
    let message = chat.wait_until("message", |message| message["from"] == "dicebot");
    message["text"].as_str().unwrap().to_owned()
}

/// Returns all answers of the bot in a conversation, in order.
fn answers(chat: &mut Chat, with: &Value) -> Vec<(u64, String, bool)> {
    chat.seen.clear();
    let mut question = with.clone();
    question["limit"] = json!(10_000);
    chat.command(&json!({"history": question, "ref": "all"}));
    chat.wait_for("history_end");
    let messages = chat.seen.iter().filter_map(|event| event.get("message"));
    let line = |message: &Value| {
        let text = message["text"].as_str().unwrap().to_owned();
        (message["seq"].as_u64().unwrap(), text, message["from"] == "dicebot")
    };
    messages.map(line).collect()
}

#[test]
fn a_bot_answers_in_direct_chats_and_in_groups_that_invite_it() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut alice = server.chat("alice", "a");
    alice.wait_for("synced");
    // The server holds the first key of the bot, which has never been started.
    alice.send("dicebot", "!help");
    assert_eq!(alice.wait_for("sent")["first_keys"], json!([{"user": "dicebot", "held_by_server": true}]));
    let _bot = Bot::start(&server, folder.path());
    assert!(answer(&mut alice).contains("!roll"));
    alice.send("dicebot", "!roll 3d6");
    let dice = answer(&mut alice);
    let (sum, total) = dice.strip_prefix("🎲 ").unwrap().split_once(" = ").unwrap();
    let thrown: Vec<u64> = sum.split(" + ").map(|die| die.parse().unwrap()).collect();
    assert!(thrown.len() == 3 && thrown.iter().all(|die| (1..=6).contains(die)), "{dice}");
    assert_eq!(total.parse(), Ok(thrown.iter().sum::<u64>()));
    alice.send("dicebot", "!roll 99d9999");
    assert!(answer(&mut alice).contains("20 dice"));
    alice.send("dicebot", "not for the bot");
    // The bot is invited to one group when the group is created, and to the other one later.
    for first in [json!(["dicebot"]), json!([])] {
        alice.command(&json!({"group_create": {"name": "Table", "members": first}, "ref": "made"}));
        let group = alice.wait_until("group", |group| group["ref"] == "made")["group"].clone();
        if first == json!([]) {
            alice.command(&json!({"group_invite": {"group": group, "user": "dicebot"}}));
        }
        alice.wait_until("member", |member| member["change"] == "joined" && member["group"] == group);
        alice.command(&json!({"send": {"group": group, "text": "!who"}}));
        assert_eq!(answer(&mut alice), "2 members: alice ★, dicebot");
    }
}

/// The id of an answer follows from the question, so both bots use the same one.
#[test]
fn two_bots_in_a_group_both_answer() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut alice = server.chat("alice", "a");
    let names = ["bot1", "bot2"];
    let _bots = names.map(|name| Bot::start_as(name, &server, folder.path()));
    alice.wait_for("synced");
    alice.command(&json!({"group_create": {"name": "Table", "members": names}, "ref": "made"}));
    let group = alice.wait_until("group", |group| group["ref"] == "made")["group"].clone();
    for _ in names {
        alice.wait_until("member", |member| member["change"] == "joined");
    }
    alice.command(&json!({"send": {"group": group, "text": "!help"}}));
    let [first, second] = names.map(|_| alice.wait_until("message", |message| message["from"] != "alice"));
    assert_eq!(first["id"], second["id"]);
    assert_ne!(first["from"], second["from"]);
    assert!([first, second].iter().all(|answer| answer["text"].as_str().unwrap().contains("!roll")));
}

#[test]
fn a_bot_that_is_killed_answers_every_message_once() {
    const MESSAGES: usize = 60;
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut alice = server.chat("alice", "a");
    alice.wait_for("synced");
    let mut bot = Bot::start(&server, folder.path());
    let mut sent = 0;
    for kill_after in [1, 7, 15] {
        for _ in 0..MESSAGES / 3 {
            alice.send("dicebot", "!roll 2d1000");
            sent += 1;
        }
        for _ in 0..kill_after {
            answer(&mut alice);
        }
        bot.kill();
        bot = Bot::start(&server, folder.path());
    }
    alice.send("dicebot", "!help");
    alice.wait_until("message", |message| message["text"].as_str().unwrap().contains("!help"));
    let all = answers(&mut alice, &json!({"with": "dicebot"}));
    let (from_bot, from_alice): (Vec<_>, Vec<_>) = all.into_iter().partition(|(_, _, is_bot)| *is_bot);
    assert_eq!(from_alice.len(), sent + 1);
    assert_eq!(from_bot.len(), sent + 1, "one answer each");
    // The dice have a million faces, so two answers to the same message would differ.
    let mut counted: BTreeMap<&str, usize> = BTreeMap::new();
    from_bot.iter().for_each(|(_, text, _)| *counted.entry(text).or_default() += 1);
    assert!(counted.values().filter(|count| **count > 1).count() <= 1, "{counted:?}");
}
