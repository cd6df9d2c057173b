//! Opens the state directories that the released binaries have written, and chats with clients that do not encrypt.
//!
//! `releases/make_terminal.py` has made the fixtures. The servers here are new, so to a device they look restored.
#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::conversations::{texts, timeline_when};
use crate::encryption::{hear, history, say};
use crate::support::fixture::clock_after;
use crate::support::{Chat, DevServer, iris, run};

/// Starts a server whose directory has the state directories of a release.
fn server_with_clients_of(release: &str, folder: &Path) -> DevServer {
    with_clients_of(release, DevServer::start(&folder.join("dev")))
}

fn with_clients_of(release: &str, server: DevServer) -> DevServer {
    let releases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../releases");
    let mut tar = Command::new("tar");
    tar.arg("-xzf").arg(releases.join(release).join("terminal/clients.tar.gz"));
    let (code, _, errors) = run(tar.arg("--no-same-owner").arg("-C").arg(server.directory()));
    assert_eq!(code, Some(0), "{errors}");
    server
}

fn laptop(server: &DevServer, user: &str) -> Command {
    let mut command = iris();
    command.args(["chat", "--as", user, "--device", "laptop", "--dir"]).arg(server.directory());
    command
}

fn synced(command: &mut Command) -> Chat {
    let mut chat = Chat::spawn(command.arg("--json"));
    chat.wait_for("synced");
    chat
}

/// Returns the first event with this name whose `field` has this value. It may have come already.
fn find(chat: &mut Chat, name: &str, field: &str, value: &Value) -> Value {
    let is_wanted = |fields: &Value| fields[field] == *value;
    let seen = chat.seen.iter().filter_map(|event| event.get(name)).find(|fields| is_wanted(fields)).cloned();
    seen.unwrap_or_else(|| chat.wait_until(name, is_wanted))
}

/// Checks that bob gets alice's unsent messages once.
fn assert_sent_once(alice: &mut Chat, bob: &mut Chat, encrypted: &Value) {
    assert_eq!(find(alice, "sent", "ref", &json!("unsent one"))["seq"], 1);
    assert_eq!(find(alice, "sent", "ref", &json!("unsent two"))["seq"], 2);
    alice.send("bob", "new");
    assert_eq!(bob.wait_for_text("new")["encrypted"], *encrypted);
    let texts = bob.texts();
    assert_eq!(
        Vec::from_iter(texts.iter().skip_while(|text| *text == "sent")),
        ["unsent one", "unsent two", "new"]
    );
}

#[test]
fn state_of_0_1_opens_whole_and_stays_plain_until_its_user_opts_in() {
    let folder = tempfile::tempdir().unwrap();
    let server = server_with_clients_of("0.1", folder.path());
    let mut bob = synced(&mut laptop(&server, "bob"));
    let mut alice = synced(&mut laptop(&server, "alice"));
    assert_sent_once(&mut alice, &mut bob, &Value::Null);
    assert_eq!(alice.quit().1, Some(0));

    let mut alice = synced(&mut laptop(&server, "alice"));
    alice.send("bob", "still plain");
    assert_eq!(bob.wait_for("message")["text"], "still plain");
    assert_eq!([alice.quit().1, bob.quit().1], [Some(0); 2]);

    let mut bob = synced(laptop(&server, "bob").arg("--encrypt"));
    assert_eq!(synced(laptop(&server, "alice").arg("--encrypt")).quit().1, Some(0));
    let mut alice = synced(&mut laptop(&server, "alice"));
    alice.send("bob", "encrypted for good");
    assert_eq!(bob.wait_for_text("encrypted for good")["encrypted"], true);
}

#[test]
fn unprocessed_messages_of_0_1_come_again() {
    let folder = tempfile::tempdir().unwrap();
    let server = server_with_clients_of("0.1", folder.path());
    let mut carol = Chat::spawn(laptop(&server, "carol").arg("--json"));
    assert_eq!(carol.wait_for("message")["text"], "long".repeat(4_096));
    assert_eq!(carol.wait_for("message")["text"], "not processed");
}

#[test]
fn user_of_0_1_is_told_once_how_to_opt_in() {
    let folder = tempfile::tempdir().unwrap();
    let server = server_with_clients_of("0.1", folder.path());
    for is_first in [true, false] {
        let (code, output, errors) = run(laptop(&server, "bob").stdin(Stdio::null()));
        assert_eq!((code, output.contains("--encrypt")), (Some(0), is_first), "{output}{errors}");
        assert!(output.contains("not encrypted end to end"), "{output}");
    }
}

#[test]
fn state_of_0_2_opens_whole_with_its_keys() {
    let folder = tempfile::tempdir().unwrap();
    let server = server_with_clients_of("0.2", folder.path());
    let mut bob = synced(&mut laptop(&server, "bob"));
    // This is answered once the device has given its device list to the new server.
    bob.ask("device_keys", json!({}), "device_keys");
    let mut alice = synced(&mut laptop(&server, "alice"));
    assert_eq!(find(&mut alice, "message", "text", &json!("not processed"))["encrypted"], true);
    find(&mut alice, "sent", "ref", &json!("not processed"));
    assert_sent_once(&mut alice, &mut bob, &json!(true));
    let before = std::fs::read_to_string(server.directory().join("clients/safety-number")).unwrap();
    assert_eq!(alice.ask("contact", json!({"user": "bob"}), "contact")["safety_number"], before);
}

/// Devices repeat only recent messages, so all programs run on the day of the fixture.
#[test]
fn state_of_0_3_opens_whole_and_repeats_what_the_server_lacks() {
    const MADE_AT: i64 = 1_798_893_520;
    let clock = clock_after(MADE_AT);
    let variables = Vec::from_iter(clock.iter().map(|(name, value)| format!("{name}={value}")));
    let env = Vec::from_iter(["env"].into_iter().chain(variables.iter().map(String::as_str)));
    let folder = tempfile::tempdir().unwrap();
    let server = with_clients_of("0.3", DevServer::new(&folder.path().join("dev")).under(&env).started());
    let mut bob = synced(laptop(&server, "bob").envs(clock.clone()));
    // This is answered once the device has given its device list to the new server.
    bob.ask("device_keys", json!({}), "device_keys");
    let mut alice = synced(laptop(&server, "alice").envs(clock));
    hear(&mut alice, "not processed");
    for reference in ["not processed", "unsent one", "unsent two"] {
        find(&mut alice, "sent", "ref", &json!(reference));
    }
    say(&mut bob, &json!({"to": "alice"}), "new");
    hear(&mut alice, "new");
    hear(&mut bob, "unsent two");
    // The two devices repeat at the same time, so the order between them varies.
    let mut texts = history(&mut alice, &json!({"with": "bob"}));
    texts.sort();
    assert_eq!(texts, ["new", "not processed", "processed", "sent", "unsent one", "unsent two"]);
    let before = std::fs::read_to_string(server.directory().join("clients/safety-number")).unwrap();
    assert_eq!(alice.ask("contact", json!({"user": "bob"}), "contact")["safety_number"], before);
}

#[test]
fn messages_of_all_releases_are_in_the_timeline_without_a_connection() {
    let unsent = ["unsent one", "unsent two"];
    let all = ["processed", "not processed", "sent"];
    for (release, sent) in [("0.1", &all[..1]), ("0.2", &all), ("0.3", &all)] {
        let folder = tempfile::tempdir().unwrap();
        let mut server = server_with_clients_of(release, folder.path());
        server.kill();
        let mut alice = Chat::spawn(laptop(&server, "alice").args(["--json", "--changes"]));
        timeline_when(&mut alice, &json!({"with": "bob"}), |page| texts(page) == [sent, &unsent].concat());
    }
}

#[test]
fn list_has_the_text_of_an_encrypted_message_also_right_after_a_start() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("bob", "laptop");
    let mut alice = synced(&mut laptop(&server, "alice"));
    alice.ask("send", json!({"to": "bob", "text": "€".repeat(60)}), "sent");
    let mut bob = Chat::spawn(laptop(&server, "bob").arg("--json"));
    for chat in [&mut bob, &mut alice] {
        let last = &chat.ask("conversations", json!({}), "conversations")["items"][0]["last"];
        assert_eq!((&last["text"], &last["kind"]), (&json!("€".repeat(53)), &Value::Null));
    }
}

#[test]
fn script_writes_plain_text_only_by_choice_and_is_told_who_cannot_read_the_rest() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut carol = server.plain_chat("carol", "old");
    let mut alice = synced(&mut laptop(&server, "alice"));
    // Dave has never connected.
    let tea = json!({"name": "Tea", "members": ["carol", "dave"], "policy": ["admins_add"]});
    let group = alice.ask("group_create", tea, "group")["group"].clone();
    alice.ask("allow_plain", json!({"group": group, "on": true}), "done");
    alice.command(&json!({"send": {"group": group, "text": "at five"}}));
    assert_eq!(carol.wait_for_text("at five")["seq"], 2);

    let secret = json!({"name": "Secret", "members": ["carol", "dave"], "policy": ["admins_add"]});
    let group = alice.ask("group_create", secret, "group")["group"].clone();
    alice.command(&json!({"send": {"group": group, "text": "at six"}, "ref": "six"}));
    let notice = find(&mut alice, "cannot_read", "group", &group);
    assert_eq!(notice["users"], json!(["carol"]));
    assert_eq!(notice["encrypted"], true);
    assert_eq!(find(&mut alice, "sent", "ref", &json!("six"))["seq"], 2);
}
