//! What people can do about unwanted contact, with a real server and clients that encrypt.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use serde_json::{Value, json};

use crate::conversations::{at, post, start, texts, timeline_when};
use crate::encryption::{assert_no_alarm, done, group, hear, say, synced};
use crate::support::{Chat, DevServer, iris, run};

fn listed(chat: &mut Chat, command: &str) -> Vec<Value> {
    chat.ask(command, json!({}), "conversations")["items"].as_array().unwrap().clone()
}

#[test]
fn block_declines_invitations_and_keeps_the_blocker_out_of_groups_that_work_without_him() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let [mut bob, mut carol, mut xena] = ["bob", "carol", "xena"].map(|name| synced(server.chat(name, "a")));
    let invitation = xena.ask("group_create", json!({"name": "Come", "members": ["bob"]}), "group");
    bob.wait_for("member");
    done(&mut bob, "block", json!({"user": "xena"}));

    let tea = group(&mut xena, &["bob", "carol"]);
    say(&mut xena, &tea, "without bob");
    hear(&mut carol, "without bob");
    for command in ["group_add", "group_invite"] {
        let refusal = xena.ask(command, json!({"group": tea["group"], "user": "bob"}), "done");
        assert_eq!(refusal["name"], "not_accepted", "{command}");
    }
    say(&mut xena, &tea, "still without bob");
    hear(&mut carol, "still without bob");
    let state = carol.ask("conversation_encryption", tea.clone(), "conversation_encryption");
    assert_eq!(state["not_admitted"], json!([]), "{state}");

    let [declined] = &listed(&mut bob, "conversations")[..] else { panic!("not one conversation") };
    let [blocked] = &listed(&mut bob, "blocked")[..] else { panic!("not one block") };
    assert_eq!((&declined["group"], &declined["standing"]), (&invitation["group"], &json!("gone")));
    assert_eq!(
        (&blocked["with"], &blocked["blocked"], &blocked["seq"]),
        (&json!("xena"), &json!(true), &json!(0))
    );
    assert_no_alarm(&[&bob, &carol, &xena]);
}

#[test]
fn author_deletes_own_messages_wherever_he_may_no_longer_write() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let [mut alice, mut bob, mut carol] =
        ["alice", "bob", "carol"].map(|name| synced(start(&server, name, "a")));
    let left = group(&mut bob, &["alice"]);
    let read_only = group(&mut bob, &["alice"]);
    let places = [(json!({"to": "bob"}), json!({"with": "bob"}), json!({"with": "alice"}))]
        .into_iter()
        .chain([&left, &read_only].map(|group| (group.clone(), group.clone(), group.clone())));
    let mut written = Vec::new();
    for (number, (to, own, other)) in places.enumerate() {
        let text = format!("regretted {number}");
        say(&mut alice, &to, "kept");
        let message = post(&mut alice, "alice", "send", at(&to, json!({"text": text})));
        hear(&mut bob, &text);
        written.push((at(&own, json!({"message": message})), own, other));
    }
    done(&mut bob, "block", json!({"user": "alice"}));
    done(&mut bob, "group_remove", at(&left, json!({"user": "alice"})));
    done(&mut bob, "group_policy", at(&read_only, json!({"policy": ["admins_add", "only_admins_write"]})));
    for (deletion, own, other) in written {
        post(&mut alice, "alice", "delete", deletion);
        timeline_when(&mut alice, &own, |page| texts(page) == ["kept", "deleted"]);
        timeline_when(&mut bob, &other, |page| texts(page) == ["kept", "deleted"]);
    }

    let message = post(&mut alice, "alice", "send", json!({"to": "carol", "text": "last"}));
    hear(&mut carol, "last");
    assert_eq!(
        run(iris().args(["admin", "suspend", "--user", "carol", "--dir"]).arg(server.directory())).0,
        Some(0)
    );
    post(&mut alice, "alice", "delete", json!({"with": "carol", "message": message}));
    timeline_when(&mut alice, &json!({"with": "carol"}), |page| texts(page) == ["deleted"]);
    assert_no_alarm(&[&alice, &bob]);
}
