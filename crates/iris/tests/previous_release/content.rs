//! A client and the bot of the release, in conversations with replies, files, edits, reactions, deletions and timers.
#![allow(clippy::indexing_slicing)]

use std::process::Command;

use serde_json::{Value, json};

use super::clients::{assert_calm, start_old};
use super::features::{Features, ServerApi};
use super::release::Release;
use crate::bot::{Bot, answer};
use crate::conversations::{at, event, post, start, texts, timeline_when};
use crate::encryption::{client_of, done, group, hear, say, synced};
use crate::support::{Chat, DevServer, iris, run};

/// The bot as Iris 0.2 and 0.3 have it, in the form of `git show`.
const RELEASED_BOT: &str = "dea595cf:examples/bot/bot.py";

#[test]
fn clients_of_the_latest_release_and_of_this_version_read_all_that_the_other_writes() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let client = |program, user| {
        synced(Chat::spawn(client_of(program, &server, user, "d").args(["--json", "--changes"])))
    };
    let create = ["admin", "bot", "create", "shop", "--scope", "users:write", "--dir"];
    let key = run(iris().args(create).arg(server.directory())).1;
    let api = || ServerApi {
        address: server.ready()["address"].as_str().unwrap().parse().unwrap(),
        authority: server.directory().join("ca.pem"),
        key: key.clone(),
    };
    let mut alice = client(iris(), "alice");
    let mut bob = client(Command::new(Release::LATEST.program()), "bob");
    Features::start(&mut bob, "bob", "alice", api()).check(&mut bob, &mut alice);
    let mut of_alice = Features::start(&mut alice, "alice", "bob", api());
    of_alice.check(&mut alice, &mut bob);
    assert_calm(&[&alice, &bob]);

    assert_eq!(bob.quit().1, Some(0));
    let mut bob = client(iris(), "bob");
    of_alice.check(&mut alice, &mut bob);
    assert_calm(&[&alice, &bob]);
}

#[test]
fn client_of_0_3_reads_a_poll_and_votes_and_has_the_poll_after_its_upgrade() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let client =
        |program| synced(Chat::spawn(client_of(program, &server, "bob", "d").args(["--json", "--changes"])));
    let mut bob = client(Command::new(Release::LATEST.program()));
    let mut alice = synced(start(&server, "alice", "new"));
    let lunch = json!({"question": "Lunch?", "options": ["Soup", "Rice"]});
    let poll = post(&mut alice, "alice", "send", json!({"to": "bob", "poll": lunch}));
    hear(&mut bob, "Lunch?\n1️⃣ Soup\n2️⃣ Rice");
    post(&mut bob, "bob", "react", json!({"with": "alice", "message": poll, "emoji": ["2️⃣"]}));
    let has_vote = |page: &Value| page["items"][0]["poll"]["options"][1]["voters"] == json!(["bob"]);
    timeline_when(&mut alice, &json!({"with": "bob"}), has_vote);
    assert_calm(&[&alice, &bob]);
    assert_eq!(bob.quit().1, Some(0));
    timeline_when(&mut client(iris()), &json!({"with": "alice"}), has_vote);
}

#[test]
fn client_of_0_2_chats_along_without_an_alarm_and_sees_all_after_its_upgrade() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut bob = synced(start_old(Release::V0_2, &server, "bob", "old"));
    assert_eq!(synced(start_old(Release::V0_2, &server, "carol", "old")).quit().1, Some(0));
    let mut alice = synced(start(&server, "alice", "new"));
    let tea = group(&mut alice, &["bob", "carol"]);
    let first = post(&mut alice, "alice", "send", at(&tea, json!({"text": "**Tea**, @bob?"})));
    hear(&mut bob, "**Tea**, @bob?");
    let yes = post(&mut bob, "bob", "send", at(&tea, json!({"text": "yes"})));
    hear(&mut alice, "yes");
    let path = folder.path().join("menu.txt");
    std::fs::write(&path, "Sencha").unwrap();
    let mistake = post(&mut alice, "alice", "send", at(&tea, json!({"text": "wrong chat"})));
    for (command, fields) in [
        ("send", json!({"text": "good", "reply_to": yes})),
        ("send", json!({"text": "menu", "file": {"path": path}})),
        ("edit", json!({"message": first, "text": "Tea?"})),
        ("react", json!({"message": yes, "emoji": ["👍"]})),
        ("delete", json!({"message": mistake})),
        ("timer", json!({"seconds": 3_600})),
    ] {
        post(&mut alice, "alice", command, at(&tea, fields));
    }
    event(&mut bob, "message", |message| message["unreadable"] == "unsupported");
    say(&mut bob, &tea, "stamped");
    assert!(event(&mut alice, "message", |message| message["text"] == "stamped")["expires_at"].is_number());
    post(&mut alice, "alice", "timer", at(&tea, json!({"seconds": null})));
    say(&mut alice, &tea, "last");
    hear(&mut bob, "last");

    // Carol was away, so she gets only the stub of the deleted message.
    let mut carol = synced(start_old(Release::V0_2, &server, "carol", "old"));
    hear(&mut carol, "last");
    say(&mut carol, &tea, "back");
    for chat in [&mut alice, &mut bob] {
        hear(chat, "back");
    }
    let before = carol.seen.len();
    carol.ask("history", at(&tea, json!({"limit": 100})), "history_end");
    let readable: Vec<&str> =
        carol.seen[before..].iter().filter_map(|event| event["message"]["text"].as_str()).collect();
    assert_eq!(readable, ["**Tea**, @bob?", "yes", "stamped", "last", "back"]);
    assert_calm(&[&alice, &bob, &carol]);

    assert_eq!(bob.quit().1, Some(0));
    let mut bob = synced(Chat::spawn(client_of(iris(), &server, "bob", "old").args(["--json", "--changes"])));
    let expected = ["Tea?", "yes", "deleted", "good", "menu", "timer", "stamped", "timer", "last", "back"];
    timeline_when(&mut bob, &tea, |page| texts(page) == expected);
    assert_calm(&[&bob]);
}

#[test]
fn bot_of_the_release_catches_up_over_pages_of_changes_and_answers_replies() {
    let folder = tempfile::tempdir().unwrap();
    let script = folder.path().join("bot.py");
    let (code, source, errors) =
        run(Command::new("git").args(["show", RELEASED_BOT]).current_dir(env!("CARGO_MANIFEST_DIR")));
    assert_eq!(code, Some(0), "{errors}");
    std::fs::write(&script, &source).unwrap();
    let page =
        source.lines().find_map(|line| line.strip_prefix("PAGE = ")).unwrap().parse::<usize>().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("dicebot", "terminal");
    let mut alice = synced(start(&server, "alice", "a"));
    let with_bot = json!({"with": "dicebot"});
    let hello = post(&mut alice, "alice", "send", json!({"to": "dicebot", "text": "hello"}));
    for _ in 0..page {
        post(&mut alice, "alice", "react", at(&with_bot, json!({"message": hello, "emoji": ["👋"]})));
    }
    let withdrawn = post(&mut alice, "alice", "send", json!({"to": "dicebot", "text": "!roll"}));
    post(&mut alice, "alice", "delete", at(&with_bot, json!({"message": withdrawn})));
    post(&mut alice, "alice", "send", json!({"to": "dicebot", "text": "!help", "reply_to": hello}));

    let _bot = Bot::start_script(&script, "dicebot", &server, folder.path());
    assert!(answer(&mut alice).contains("!roll"));
    post(&mut alice, "alice", "timer", at(&with_bot, json!({"seconds": 3_600})));
    post(&mut alice, "alice", "edit", at(&with_bot, json!({"message": hello, "text": "!help"})));
    alice.send("dicebot", "!roll 1d1");
    assert_eq!(answer(&mut alice), "🎲 1");
    let is_answer = |event: &&Value| event["message"]["from"] == "dicebot";
    assert_eq!(alice.seen.iter().filter(is_answer).count(), 2);
    assert_calm(&[&alice]);
}

#[test]
fn released_clients_chat_on_after_a_former_member_has_taken_a_message_back() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut bob = synced(start_old(Release::V0_2, &server, "bob", "old"));
    let mut carol = synced(start_old(Release::LATEST, &server, "carol", "old"));
    let [mut alice, mut dave] = ["alice", "dave"].map(|user| synced(start(&server, user, "new")));
    let tea = group(&mut dave, &["alice", "bob", "carol"]);
    // A client of 0.2 writes only in a group whose creator has signed the admissions.
    say(&mut dave, &tea, "welcome");
    let mistake = post(&mut alice, "alice", "send", at(&tea, json!({"text": "wrong chat"})));
    for chat in [&mut bob, &mut carol, &mut dave] {
        hear(chat, "wrong chat");
    }
    done(&mut dave, "group_remove", at(&tea, json!({"user": "alice"})));
    post(&mut alice, "alice", "delete", at(&tea, json!({"message": mistake})));
    say(&mut bob, &tea, "one");
    hear(&mut carol, "one");
    say(&mut carol, &tea, "two");
    hear(&mut bob, "two");
    timeline_when(&mut dave, &tea, |page| texts(page) == ["welcome", "deleted", "one", "two"]);
    for chat in [&mut bob, &mut carol] {
        let before = chat.seen.len();
        chat.ask("history", at(&tea, json!({"limit": 100})), "history_end");
        let readable: Vec<&str> =
            chat.seen[before..].iter().filter_map(|event| event["message"]["text"].as_str()).collect();
        assert_eq!(readable, ["welcome", "one", "two"]);
    }
    assert_calm(&[&alice, &bob, &carol, &dave]);
}
