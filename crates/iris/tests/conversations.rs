//! Tests of replies, edits, reactions, deletions, timers, the timeline and search, with a real server and real clients.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use std::io::Write as _;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::Receiver;

use serde_json::{Value, json};

use crate::encryption::{assert_no_alarm, done, group, history, synced};
use crate::support::{Chat, DevServer, PATIENCE, iris, lines_of};

const TIMELINE_EVENTS: [&str; 2] = ["timeline_changed", "timeline_stale"];

/// Returns the command for a client that approves itself with the recovery key of `iris dev`.
fn client(server: &DevServer, user: &str, device: &str) -> Command {
    let mut command = iris();
    command.args(["chat", "--as", user, "--device", device, "--dir"]).arg(server.directory());
    command
}

/// Starts a client with `--changes`.
pub(crate) fn start(server: &DevServer, user: &str, device: &str) -> Chat {
    Chat::spawn(client(server, user, device).args(["--json", "--changes"]))
}

/// Returns the fields of both objects.
pub(crate) fn at(place: &Value, mut fields: Value) -> Value {
    fields.as_object_mut().unwrap().extend(place.as_object().unwrap().clone());
    fields
}

/// Gives a command that sends something as `user`, and waits until it is sent. Returns the reference to its message.
pub(crate) fn post(chat: &mut Chat, user: &str, command: &str, fields: Value) -> Value {
    let sent = chat.ask(command, fields, "sent");
    assert!(sent["seq"].is_number(), "{command}: {sent}");
    json!({"from": user, "id": sent["id"]})
}

/// Returns the first event with this name that passes `test`. It may have come already.
pub(crate) fn event(chat: &mut Chat, name: &str, test: impl Fn(&Value) -> bool) -> Value {
    let seen = chat.seen.iter().filter_map(|event| event.get(name)).find(|fields| test(fields)).cloned();
    seen.unwrap_or_else(|| chat.wait_until(name, test))
}

/// Reads the newest page of a timeline after each change, until it passes `test`. The client needs `--changes`.
pub(crate) fn timeline_when(chat: &mut Chat, place: &Value, test: impl Fn(&Value) -> bool) -> Value {
    loop {
        let before = chat.seen.len();
        let page = chat.ask("timeline", place.clone(), "timeline");
        assert!(page["items"].is_array(), "{page}");
        if test(&page) {
            return page;
        }
        let is_change = |event: &Value| TIMELINE_EVENTS.iter().any(|name| event.get(name).is_some());
        if !chat.seen[before..].iter().any(is_change) {
            chat.wait_until_any(&TIMELINE_EVENTS, |_| true);
        }
    }
}

/// Returns the text of each item of a page, or else its type. Leaves out changes of the group.
pub(crate) fn texts(page: &Value) -> Vec<&str> {
    let items = page["items"].as_array().unwrap().iter().filter(|item| item["type"] != "change");
    items.map(|item| item["text"].as_str().or(item["type"].as_str()).unwrap()).collect()
}

/// Returns the texts of all hits of a search.
fn search(chat: &mut Chat, text: &str) -> Vec<String> {
    let mut batch = chat.ask("search", json!({"text": text}), "found");
    let mut hits = Vec::new();
    loop {
        let found = batch["hits"].as_array().unwrap().iter();
        hits.extend(found.map(|hit| hit["item"]["text"].as_str().unwrap().to_owned()));
        if batch["more"] == false {
            return hits;
        }
        batch = chat.wait_for("found");
    }
}

fn unread(chat: &mut Chat) -> Value {
    chat.ask("conversations", json!({}), "conversations")["items"][0]["unread"].clone()
}

#[test]
fn reply_edit_and_reaction_look_the_same_on_all_devices_and_only_texts_are_unread() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut alice = synced(start(&server, "alice", "a"));
    let mut bob = synced(start(&server, "bob", "b"));
    let with_alice = json!({"with": "alice"});
    let with_bob = json!({"with": "bob"});
    let question = post(&mut alice, "alice", "send", json!({"to": "bob", "text": "Tea at **fife**?"}));
    bob.wait_for_text("Tea at **fife**?");
    post(&mut bob, "bob", "send", json!({"to": "alice", "text": "Yes, @alice", "reply_to": question}));
    let answer = alice.wait_for_text("Yes, @alice");
    assert_eq!((&answer["reply_to"], &answer["mentions"]), (&question, &json!(["alice"])));

    post(&mut bob, "bob", "react", at(&with_alice, json!({"message": question, "emoji": ["👍", "🍵"]})));
    post(&mut bob, "bob", "react", at(&with_alice, json!({"message": question, "emoji": ["🍵"]})));
    assert_eq!(event(&mut alice, "reaction", |it| it["emoji"] == json!(["🍵"]))["message"], question);
    let unread_before = unread(&mut bob);
    post(
        &mut alice,
        "alice",
        "edit",
        at(&with_bob, json!({"message": question, "text": "Tea at **five**?"})),
    );
    assert_eq!(event(&mut bob, "edited", |_| true)["text"], "Tea at **five**?");
    assert_eq!((unread(&mut alice), unread(&mut bob)), (json!(1), unread_before));
    for chat in [&mut alice, &mut bob] {
        assert_eq!(
            chat.ask("conversations", json!({}), "conversations")["items"][0]["last"]["text"],
            "Yes, @alice"
        );
    }
    let foreign = bob.ask("edit", at(&with_alice, json!({"message": question, "text": "No tea"})), "sent");
    assert!(foreign["name"].is_string(), "{foreign}");

    let expected = ["Tea at **five**?", "Yes, @alice"];
    let reactions = json!([{"emoji": "🍵", "users": ["bob"]}]);
    let mut tablet = synced(start(&server, "bob", "tablet"));
    for (chat, place) in [(&mut alice, &with_bob), (&mut bob, &with_alice), (&mut tablet, &with_alice)] {
        let is_whole = |page: &Value| texts(page) == expected && page["items"][0]["reactions"] == reactions;
        let items = &timeline_when(chat, place, is_whole)["items"];
        assert_eq!(
            (&items[0]["edited"], &items[0]["pieces"][1]),
            (&json!(true), &json!({"text": "five", "bold": true}))
        );
        let quote = &items[1]["reply_to"];
        assert_eq!((&quote["text"], &quote["key"]), (&json!("Tea at five?"), &items[0]["key"]));
        assert_eq!(history(chat, place), expected);
    }
    assert_no_alarm(&[&alice, &bob, &tablet]);
}

#[test]
fn deleted_message_leaves_timelines_quotes_histories_and_search_also_of_absent_devices() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("carol", "c");
    let mut alice = synced(start(&server, "alice", "a"));
    let mut bob = synced(start(&server, "bob", "b"));
    let tea = group(&mut alice, &["bob", "carol"]);
    let rule = post(&mut alice, "alice", "send", at(&tea, json!({"text": "Be kind"})));
    bob.wait_for_text("Be kind");
    let secret = post(&mut bob, "bob", "send", at(&tea, json!({"text": "password: tulip"})));
    post(&mut bob, "bob", "edit", at(&tea, json!({"message": secret, "text": "password: tulips"})));
    let spam = post(&mut bob, "bob", "send", at(&tea, json!({"text": "buy tulips"})));
    alice.wait_for_text("buy tulips");
    post(&mut alice, "alice", "send", at(&tea, json!({"text": "Wrong chat", "reply_to": secret})));
    assert_eq!(search(&mut alice, "tulip"), ["buy tulips", "password: tulips"]);

    assert_eq!(bob.ask("delete", at(&tea, json!({"message": rule})), "sent")["name"], "not_allowed");
    post(&mut bob, "bob", "delete", at(&tea, json!({"message": secret})));
    post(&mut alice, "alice", "delete", at(&tea, json!({"message": spam})));
    assert_eq!(event(&mut bob, "deleted", |it| it["from"] == "alice")["message"], spam);

    let mut carol = synced(start(&server, "carol", "c"));
    for chat in [&mut alice, &mut bob, &mut carol] {
        let page =
            timeline_when(chat, &tea, |page| texts(page) == ["Be kind", "deleted", "deleted", "Wrong chat"]);
        let items: Vec<&Value> = page["items"].as_array().unwrap().iter().rev().collect();
        assert_eq!((&items[1]["by"], &items[2]["by"]), (&json!("alice"), &json!("bob")));
        assert_eq!(
            (&items[0]["reply_to"]["state"], &items[0]["reply_to"]["text"]),
            (&json!("deleted"), &Value::Null)
        );
        assert_eq!(history(chat, &tea), ["Be kind", "Wrong chat"]);
        assert_eq!(search(chat, "tulip"), [""; 0]);
    }
    assert!(carol.seen.iter().all(|event| !event.to_string().contains("tulip")), "{:#?}", carol.seen);
    assert_no_alarm(&[&alice, &bob, &carol]);
}

#[test]
fn timer_gives_later_messages_an_end_and_a_new_device_knows_it() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut alice = synced(start(&server, "alice", "a"));
    let mut bob = synced(start(&server, "bob", "b"));
    assert_eq!(alice.ask("timer", json!({"with": "bob", "seconds": 5}), "sent")["name"], "invalid_timer");
    post(&mut alice, "alice", "timer", json!({"with": "bob", "seconds": 3_600}));
    assert_eq!(event(&mut bob, "timer", |_| true)["seconds"], 3_600);
    let lifetime = |message: &Value| Some(message["expires_at"].as_u64()? - message["sent_at"].as_u64()?);
    bob.send("alice", "soon gone");
    assert_eq!(lifetime(&alice.wait_for_text("soon gone")), Some(3_600_000));

    let mut tablet = synced(start(&server, "bob", "tablet"));
    let page =
        timeline_when(&mut tablet, &json!({"with": "alice"}), |page| texts(page) == ["timer", "soon gone"]);
    assert_eq!((&page["timer"], lifetime(&page["items"][1])), (&json!(3_600), Some(3_600_000)));
    post(&mut tablet, "bob", "timer", json!({"with": "alice", "seconds": null}));
    tablet.send("alice", "stays");
    assert_eq!(lifetime(&alice.wait_for_text("stays")), None);
    assert_no_alarm(&[&alice, &bob, &tablet]);
}

#[test]
fn device_reads_searches_and_writes_without_a_connection() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let mut alice = synced(start(&server, "alice", "a"));
    let mut bob = synced(start(&server, "bob", "b"));
    let with_bob = json!({"with": "bob"});
    let cafe = post(&mut bob, "bob", "send", json!({"to": "alice", "text": "Im Café?"}));
    bob.send("alice", "東京で会いましょう");
    timeline_when(&mut alice, &with_bob, |page| texts(page) == ["Im Café?", "東京で会いましょう"]);
    assert_eq!(alice.quit().1, Some(0));
    server.kill();

    let mut alice = start(&server, "alice", "a");
    assert_eq!(
        texts(&alice.ask("timeline", with_bob.clone(), "timeline")),
        ["Im Café?", "東京で会いましょう"]
    );
    assert_eq!(alice.ask("chats", json!({}), "chats")["items"][0]["last"]["text"], "東京で会いましょう");
    assert_eq!(search(&mut alice, "CAFE"), ["Im Café?"]);
    assert_eq!(search(&mut alice, "東京"), ["東京で会いましょう"]);
    alice.command(&json!({"react": at(&with_bob, json!({"message": cafe, "emoji": ["☕"]}))}));
    alice.command(&json!({"send": {"to": "bob", "text": "Gren", "reply_to": cafe}}));
    let unsent = timeline_when(&mut alice, &with_bob, |page| texts(page).len() == 3)["items"][2].clone();
    assert_eq!(unsent["sending"], "waiting");
    let message = json!({"outbox_number": unsent["outbox_number"]});
    alice.command(&json!({"edit": at(&with_bob, json!({"message": message, "text": "Gern"}))}));
    let is_whole = |page: &Value| {
        page["items"][2]["text"] == "Gern" && page["items"][0]["reactions"][0]["emoji"] == "☕"
    };
    timeline_when(&mut alice, &with_bob, is_whole);
    alice.kill();

    server.restart();
    let mut alice = synced(start(&server, "alice", "a"));
    assert_eq!(
        timeline_when(&mut bob, &json!({"with": "alice"}), is_whole)["items"][2]["reply_to"]["text"],
        "Im Café?"
    );
    let sent =
        timeline_when(&mut alice, &with_bob, |page| is_whole(page) && page["items"][2]["seq"].is_number());
    assert_eq!(sent["items"][2]["key"], unsent["key"]);
    assert_no_alarm(&[&alice, &bob]);
}

#[test]
fn script_without_changes_sees_and_confirms_only_messages() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let script = || synced(Chat::spawn(client(&server, "bob", "b").args(["--json", "--confirm"])));
    let mut bob = script();
    let mut alice = synced(start(&server, "alice", "a"));
    let first = post(&mut alice, "alice", "send", json!({"to": "bob", "text": "one"}));
    post(&mut alice, "alice", "edit", json!({"with": "bob", "message": first, "text": "One"}));
    post(&mut alice, "alice", "timer", json!({"with": "bob", "seconds": 3_600}));
    alice.send("bob", "two");
    let last = bob.wait_for_text("two");
    post(&mut alice, "alice", "react", json!({"with": "bob", "message": first, "emoji": ["👍"]}));
    assert_eq!(bob.texts(), ["one", "two"]);
    assert!(
        ["edited", "timer", "timeline_changed"]
            .iter()
            .all(|name| bob.seen.iter().all(|it| it.get(name).is_none()))
    );
    bob.command(&json!({"handled": {"number": last["number"]}}));
    done(&mut bob, "read", json!({"with": "alice", "seq": last["seq"]}));
    assert_eq!(bob.quit().1, Some(0));

    let mut bob = script();
    alice.send("bob", "three");
    bob.wait_for_text("three");
    assert_eq!(bob.texts(), ["three"]);
}

/// A client in the line mode. It is killed when this value is dropped.
struct Lines {
    child: Child,
    output: Receiver<String>,
    seen: Vec<String>,
}

impl Lines {
    fn spawn(command: &mut Command) -> Self {
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        Self { output: lines_of(child.stdout.take().unwrap()), child, seen: Vec::new() }
    }

    fn enter(&mut self, line: &str) {
        writeln!(self.child.stdin.as_mut().unwrap(), "{line}").unwrap();
    }

    fn wait_for(&mut self, part: &str) {
        while let Ok(line) = self.output.recv_timeout(PATIENCE) {
            let is_it = line.contains(part);
            self.seen.push(line);
            if is_it {
                return;
            }
        }
        panic!("no {part:?} in {:#?}", self.seen);
    }
}

impl Drop for Lines {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[test]
fn line_mode_shows_and_sends_all_contents_and_no_text_or_name_drives_the_terminal() {
    const HOSTILE: &str = "\u{1b}]0;x\u{7}\u{9b}2J\r\n! forged";
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("bob", "b");
    let mut alice = synced(start(&server, "alice", "a"));
    let mut bob =
        Lines::spawn(client(&server, "bob", "b").args(["--to", "alice"]).current_dir(folder.path()));
    let first = post(&mut alice, "alice", "send", json!({"to": "bob", "text": format!("first{HOSTILE}")}));
    post(&mut alice, "alice", "send", json!({"to": "bob", "text": "second", "reply_to": first}));
    bob.wait_for("↳ in reply to alice: first");
    post(&mut alice, "alice", "react", json!({"with": "bob", "message": first, "emoji": ["👍"]}));
    bob.wait_for("* alice has reacted: 👍");
    post(
        &mut alice,
        "alice",
        "edit",
        json!({"with": "bob", "message": first, "text": format!("new{HOSTILE}")}),
    );
    bob.wait_for("* alice has edited a message: new");
    let path = folder.path().join("source");
    std::fs::write(&path, "plan").unwrap();
    let file = json!({"path": path, "name": format!("../a{HOSTILE}.txt")});
    post(&mut alice, "alice", "send", json!({"to": "bob", "file": file}));
    bob.wait_for("(4 bytes); /save saves it");
    bob.enter("/save");
    bob.wait_for("* saved as ./a");
    bob.enter("/search FORGED");
    bob.wait_for("alice in the chat with alice: new");
    bob.wait_for("* end of the search");

    bob.enter("/reply thansk");
    assert_eq!(alice.wait_for_text("thansk")["reply_to"]["from"], "alice");
    for (line, name) in [
        ("/edit thanks", "edited"),
        ("/react 🎉", "reaction"),
        ("/delete", "deleted"),
        ("/timer 7d", "timer"),
    ] {
        bob.enter(line);
        event(&mut alice, name, |it| it["from"] == "bob");
    }
    bob.enter("/file source");
    assert_eq!(alice.wait_for_text("source")["file"]["size"], 4);
    post(&mut alice, "alice", "delete", json!({"with": "bob", "message": first}));
    bob.wait_for("* alice has deleted a message of alice");
    let is_harmful = |line: &&String| line.contains(char::is_control) || line.starts_with('!');
    assert_eq!(bob.seen.iter().find(is_harmful), None);
}
