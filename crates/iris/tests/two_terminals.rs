//! Tests of two users who chat while the server is killed.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use serde_json::json;

use crate::support;
use crate::support::DevServer;

/// MSG-1, MSG-4, MSG-6, NFR-8: the clients continue by themselves. No message is lost, doubled or out of order.
#[test]
fn a_chat_survives_kill_9_of_the_server() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let (mut alice, mut bob) = (server.chat("alice", "a"), server.chat("bob", "b"));
    alice.wait_for("synced");
    bob.wait_for("synced");
    let mut expected = Vec::new();
    for round in 0..3 {
        for number in 0..50 {
            let text = format!("{round}-{number}");
            alice.send("bob", &text);
            expected.push(text);
        }
        server.kill();
        alice.send("bob", &format!("while down {round}"));
        expected.push(format!("while down {round}"));
        server.restart();
    }
    let last = expected.last().cloned().unwrap();
    bob.wait_for_text(&last);
    assert_eq!(bob.texts(), expected);
    for _ in &expected {
        alice.wait_for("sent");
    }
    assert!(alice.texts().is_empty(), "the sending device got its own messages back");
    let (_, code) = alice.quit();
    assert_eq!(code, Some(0));
}

/// MSG-2: a message to an offline user is delivered later, even if the server was restarted meanwhile.
#[test]
fn a_message_waits_for_its_recipient_over_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    server.introduce("bob", "b");
    let mut alice = server.chat("alice", "a");
    alice.send("bob", "are you there?");
    let sent = alice.wait_for("sent");
    assert_eq!(server.stop(), Some(0));
    server.restart();
    let mut bob = server.chat("bob", "b");
    let message = bob.wait_for("message");
    assert_eq!(message["text"], "are you there?");
    assert_eq!((&message["id"], &message["seq"]), (&sent["id"], &sent["seq"]));
    assert_eq!(message["conversation"], sent["conversation"]);
}

/// MSG-7, MSG-11: a second device gets the messages that the first one sent. The history can be read in both
/// directions.
#[test]
fn a_second_device_and_history_show_the_same_conversation() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("bob", "b");
    let (mut phone, mut laptop) = (server.chat("alice", "phone"), server.chat("alice", "laptop"));
    phone.wait_for("synced");
    laptop.wait_for("synced");
    for number in 1..=300 {
        phone.send("bob", &format!("m{number}"));
    }
    laptop.wait_for_text("m300");
    assert_eq!(laptop.texts(), (1..=300).map(|number| format!("m{number}")).collect::<Vec<_>>());
    let mut history = |question: serde_json::Value| {
        laptop.seen.clear();
        laptop.command(&json!({"history": question, "ref": "h"}));
        let end = laptop.wait_for("history_end");
        let messages = laptop.seen.iter().filter_map(|event| event.get("message"));
        let old = messages.filter(|message| message["history"] == true);
        let seqs = old.map(|message| message["seq"].as_u64().unwrap()).collect::<Vec<_>>();
        (seqs, end["more"].as_bool().unwrap())
    };
    assert_eq!(history(json!({"with": "bob", "limit": 1000})), ((1..=300).collect(), false));
    assert_eq!(history(json!({"with": "bob", "limit": 2})), (vec![299, 300], true));
    assert_eq!(history(json!({"with": "bob", "limit": 3, "before": 10})), (vec![7, 8, 9], true));
    assert_eq!(history(json!({"with": "bob", "limit": 280, "after": 10})), ((11..=290).collect(), true));
    assert_eq!(history(json!({"with": "bob", "limit": 5, "after": 300})), (vec![], false));
    laptop.command(&json!({"conversations": {}}));
    let list = laptop.wait_for("conversations");
    assert_eq!(list["items"][0]["with"], "bob");
    assert_eq!(list["items"][0]["seq"], 300);
}

/// MSG-4, MSG-7: after an old copy of the data is restored, all devices continue by themselves. One of them is unknown
/// to the copy, and connects only after the restored inbox has grown past the device's old cursor.
#[test]
fn a_chat_goes_on_when_an_old_copy_of_the_data_is_put_back() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let (mut alice, mut bob) = (server.chat("alice", "a"), server.chat("bob", "b"));
    bob.wait_for("synced");
    let say = |from: &mut support::Chat, to: &mut support::Chat, user: &str, text: &str| {
        from.send(user, text);
        to.wait_for_text(text);
    };
    say(&mut alice, &mut bob, "bob", "before");
    assert_eq!(server.stop(), Some(0));
    let (data, copy) = (server.data(), folder.path().join("copy"));
    assert_eq!(support::run(std::process::Command::new("cp").arg("-a").args([&data, &copy])).0, Some(0));
    server.restart();
    let mut phone = server.chat("bob", "phone");
    for text in ["lost 1", "lost 2", "lost 3"] {
        say(&mut alice, &mut bob, "bob", text);
        phone.wait_for_text(text);
    }
    phone.kill();
    server.kill();
    std::fs::remove_dir_all(&data).unwrap();
    std::fs::rename(&copy, &data).unwrap();
    server.restart();

    let after: Vec<String> = (0..8).map(|number| format!("after {number}")).collect();
    let mut carol = server.chat("carol", "c");
    after.iter().for_each(|text| say(&mut carol, &mut bob, "bob", text));
    assert_eq!(
        bob.texts(),
        [&["before", "lost 1", "lost 2", "lost 3"].map(String::from)[..], &after].concat()
    );
    say(&mut bob, &mut alice, "alice", "still here");
    say(&mut alice, &mut bob, "bob", "so am I");
    let mut phone = server.chat("bob", "phone");
    let is_new = |message: &serde_json::Value| {
        message["text"].as_str().is_some_and(|text| text.starts_with("after") || text == "so am I")
    };
    let mut texts: Vec<String> = (0..=after.len())
        .map(|_| phone.wait_until_any(&["message", "decrypted"], is_new)["text"].as_str().unwrap().to_owned())
        .collect();
    texts.sort();
    assert_eq!(texts, [&after[..], &["so am I".to_owned()]].concat());
    for chat in [&bob, &phone] {
        let told = chat.seen.iter().filter(|event| event.get("restored").is_some()).count();
        assert_eq!(told, 1, "{:#?}", chat.seen);
    }
}
