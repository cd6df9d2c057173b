//! Open groups, default groups, pins and pictures in `iris chat --json`, with a real server.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use serde_json::{Value, json};

use crate::conversations::{at, event, post, start};
use crate::encryption::{assert_no_alarm, done, group, hear, history, say, synced};
use crate::support::api::Api;
use crate::support::{Chat, DevServer, iris, run, write_private};

/// The beginning of a JPEG of 256 by 256 pixels, in base64.
const JPEG: &str = "/9j/wAARCAEAAQA=";

/// Runs a command of `iris admin`, which has to succeed, and returns its output.
pub(crate) fn admin(server: &DevServer, command: &str) -> String {
    let (code, output, errors) =
        run(iris().arg("admin").args(command.split(' ')).arg("--dir").arg(server.directory()));
    assert_eq!(code, Some(0), "{command}: {errors}");
    output
}

pub(crate) fn colleague(server: &DevServer, user: &str) -> Chat {
    let chat = synced(start(server, user, "phone"));
    admin(server, &format!("colleague --user {user}"));
    chat
}

/// Waits until `chat` has seen that `user` is added.
pub(crate) fn await_addition(chat: &mut Chat, user: &str) {
    event(chat, "member", |change| change["change"] == "added" && change["user"] == user);
}

fn pinned(chat: &mut Chat, place: &Value) -> Vec<Value> {
    chat.ask("pins", place.clone(), "pins")["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|pin| pin["id"].clone())
        .collect()
}

fn server_in(folder: &tempfile::TempDir) -> DevServer {
    DevServer::start(&folder.path().join("dev"))
}

#[test]
fn colleague_finds_an_open_group_and_joins_it_but_a_guest_cannot() {
    let folder = tempfile::tempdir().unwrap();
    let server = server_in(&folder);
    let mut alice = colleague(&server, "alice");
    let mut carol = colleague(&server, "carol");
    let mut guest = synced(start(&server, "guest", "phone"));
    let tea = group(&mut alice, &[]);
    say(&mut alice, &tea, "one");
    assert_eq!(carol.ask("open_groups", json!({}), "open_groups")["items"], json!([]));
    assert_eq!(carol.ask("group_join", tea.clone(), "done")["name"], "not_member");

    done(&mut alice, "group_open", tea.clone());
    assert_eq!(alice.ask("group", tea.clone(), "group")["open"], true);
    let listed = carol.ask("open_groups", json!({}), "open_groups")["items"][0].clone();
    assert_eq!(
        (&listed["group"], &listed["members"], &listed["relation"]),
        (&tea["group"], &json!(1), &json!("outside"))
    );
    assert_eq!(guest.ask("open_groups", json!({}), "open_groups")["name"], "no_colleague");
    assert_eq!(guest.ask("group_join", tea.clone(), "done")["name"], "not_allowed");

    done(&mut carol, "group_join", tea.clone());
    say(&mut carol, &tea, "two");
    hear(&mut alice, "two");
    assert_eq!(history(&mut carol, &tea), ["one", "two"]);

    done(&mut alice, "group_remove", at(&tea, json!({"user": "carol"})));
    assert_eq!(carol.ask("group_join", tea.clone(), "done")["name"], "not_allowed");
    done(&mut alice, "group_close", tea);
    assert_eq!(carol.ask("open_groups", json!({}), "open_groups")["items"], json!([]));
    assert_no_alarm(&[&alice, &carol, &guest]);
}

#[test]
fn invited_newcomer_reads_a_default_group_while_everybody_else_is_offline() {
    let folder = tempfile::tempdir().unwrap();
    let server = server_in(&folder);
    let mut alice = colleague(&server, "alice");
    let tea = group(&mut alice, &[]);
    say(&mut alice, &tea, "months ago");
    done(&mut alice, "group_open", tea.clone());
    admin(&server, &format!("default-group --group {}", tea["group"].as_str().unwrap()));

    admin(&server, "invite --user gary --guest");
    let url = admin(&server, "invite --user bob");
    await_addition(&mut alice, "bob");
    let summary = alice.ask("group", tea.clone(), "group");
    assert_eq!([&summary["members"], &summary["invited"]], [2, 0], "the guest stays out");
    say(&mut alice, &tea, "welcome");
    alice.quit();

    Api::of(&server).join(url.trim().split_once("&key=").unwrap().0, "phone");
    let file = folder.path().join("link");
    write_private(&file, url.as_bytes());
    let directory = server.directory().to_str().unwrap();
    let mut bob =
        Chat::with(&["--dir", directory, "--as", "bob", "--invitation-file", file.to_str().unwrap()]);
    bob.wait_for_text("welcome");
    assert_eq!(history(&mut bob, &tea), ["months ago", "welcome"]);
    assert_no_alarm(&[&bob]);
}

#[test]
fn request_to_join_is_not_unread() {
    let folder = tempfile::tempdir().unwrap();
    let server = server_in(&folder);
    let mut alice = colleague(&server, "alice");
    let tea = group(&mut alice, &[]);
    done(&mut alice, "group_open", tea.clone());
    done(&mut colleague(&server, "carol"), "group_join", tea);
    await_addition(&mut alice, "carol");
    // The addition is Alice's own message.
    assert_eq!(alice.ask("conversations", json!({}), "conversations")["items"][0]["unread"], 0);
}

#[test]
fn all_present_colleagues_are_added_except_who_has_left() {
    let folder = tempfile::tempdir().unwrap();
    let server = server_in(&folder);
    let mut alice = colleague(&server, "alice");
    let tea = group(&mut alice, &[]);
    done(&mut alice, "group_open", tea.clone());
    for user in ["bob", "carol", "guest"] {
        Api::of(&server).join(
            admin(&server, &format!("invite --user {user}")).trim().split_once("&key=").unwrap().0,
            "phone",
        );
    }
    admin(&server, "colleague --user guest --off");
    let mut carol = synced(start(&server, "carol", "laptop"));
    done(&mut carol, "group_join", tea.clone());
    await_addition(&mut carol, "carol");
    done(&mut carol, "group_leave", tea.clone());
    admin(&server, &format!("add-colleagues --group {}", tea["group"].as_str().unwrap()));
    await_addition(&mut alice, "bob");
    let roster = alice.ask("roster", tea, "roster");
    assert_eq!(
        Vec::from_iter(roster["items"].as_array().unwrap().iter().map(|item| &item["user"])),
        ["alice", "bob"]
    );
}

#[test]
fn shared_history_reaches_a_member_who_has_joined_later() {
    let folder = tempfile::tempdir().unwrap();
    let server = server_in(&folder);
    let mut alice = synced(start(&server, "alice", "a"));
    let mut bob = synced(start(&server, "bob", "b"));
    let tea = group(&mut alice, &[]);
    say(&mut alice, &tea, "one");
    done(&mut alice, "group_add", at(&tea, json!({"user": "bob"})));
    say(&mut alice, &tea, "two");
    hear(&mut bob, "two");
    assert_eq!(history(&mut bob, &tea), ["two"]);
    done(&mut alice, "group_share_history", tea.clone());
    alice.quit();
    crate::conversations::timeline_when(&mut bob, &tea, |page| {
        crate::conversations::texts(page).contains(&"one")
    });
    assert_no_alarm(&[&bob]);
}

#[test]
fn pins_outlast_a_restart_reach_a_new_device_and_go_with_their_messages() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = server_in(&folder);
    let mut alice = synced(start(&server, "alice", "a"));
    let mut bob = synced(start(&server, "bob", "b"));
    let tea = group(&mut alice, &["bob"]);
    let [one, two] =
        ["one", "two"].map(|text| post(&mut alice, "alice", "send", at(&tea, json!({"text": text}))));
    hear(&mut bob, "two");
    assert_eq!(bob.ask("pin", at(&tea, json!({"message": one})), "sent")["name"], "not_allowed");
    for message in [&one, &two] {
        post(&mut alice, "alice", "pin", at(&tea, json!({"message": message})));
    }
    event(&mut bob, "pin", |change| change["message"] == two && change["on"] == true);
    let direct = post(&mut alice, "alice", "send", json!({"to": "bob", "text": "three"}));
    hear(&mut bob, "three");
    post(&mut bob, "bob", "pin", json!({"with": "alice", "message": direct}));

    server.kill();
    server.restart();
    let mut laptop = synced(start(&server, "bob", "laptop"));
    assert_eq!(pinned(&mut laptop, &tea), [two["id"].clone(), one["id"].clone()]);
    assert_eq!(pinned(&mut alice, &json!({"with": "bob"})), [direct["id"].clone()]);
    post(&mut alice, "alice", "delete", at(&tea, json!({"message": two})));
    post(&mut alice, "alice", "pin", json!({"with": "bob", "message": direct, "on": false}));
    assert_eq!(pinned(&mut laptop, &tea), [one["id"].clone()]);
    assert_eq!(pinned(&mut laptop, &json!({"with": "alice"})), [Value::Null; 0]);
    assert_no_alarm(&[&alice, &bob, &laptop]);
}

#[test]
fn pictures_have_the_readers_of_names_and_end_with_their_user() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = server_in(&folder);
    let [mut alice, mut bob, mut carol] =
        ["alice", "bob", "carol"].map(|user| synced(start(&server, user, "phone")));
    let tea = group(&mut alice, &["bob"]);
    let picture = |chat: &mut Chat, of: &Value| chat.ask("picture", of.clone(), "picture")["jpeg"].clone();
    done(&mut bob, "picture_set", json!({"jpeg": JPEG}));
    done(&mut alice, "picture_set", at(&tea, json!({"jpeg": JPEG})));
    assert_eq!(bob.ask("picture_set", at(&tea, json!({"jpeg": null})), "done")["name"], "no_right_in_group");
    let refused = bob.ask("picture_set", json!({"jpeg": "PHN2Zy8+"}), "done");
    assert!(refused["reason"].as_str().unwrap().contains("JPEG"), "{refused}");

    server.kill();
    server.restart();
    let of_bob = json!({"with": "bob"});
    assert_eq!([picture(&mut carol, &of_bob), picture(&mut bob, &tea)], [JPEG, JPEG]);
    assert_eq!(picture(&mut carol, &tea), Value::Null);
    done(&mut alice, "picture_set", at(&tea, json!({"jpeg": null})));
    assert_eq!(picture(&mut bob, &tea), Value::Null);
    admin(&server, "suspend --user bob");
    admin(&server, "erase --user bob --now");
    assert_eq!(picture(&mut carol, &of_bob), Value::Null);
}
