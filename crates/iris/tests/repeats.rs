//! Devices repair what `iris restore` has lost.
#![allow(clippy::unwrap_used)]

use serde_json::json;

use crate::backup::done;
use crate::support::DevServer;

#[test]
fn senders_repeat_messages_and_removals_after_a_restore_and_report_the_rest() {
    let folder = tempfile::tempdir().unwrap();
    let backups = folder.path().join("backups");
    let to = backups.to_str().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let [mut alice, mut bob, mut carol] = ["alice", "bob", "carol"].map(|user| server.chat(user, "d"));
    [&mut bob, &mut carol].into_iter().for_each(|chat| drop(chat.wait_for("synced")));
    let create = json!({"name": "Tea", "members": ["bob", "carol"], "policy": ["admins_add"]});
    let group = alice.ask("group_create", create.clone(), "group")["group"].clone();
    alice.ask("send", json!({"group": group, "text": "kept"}), "sent");
    done(&server, &["backup", "--to", to]);
    alice.ask("group_remove", json!({"group": group, "user": "carol"}), "done");
    let sent = alice.ask("send", json!({"group": group, "text": "without carol"}), "sent");
    bob.wait_for_text("without carol");
    let vanished = alice.ask("group_create", create, "group")["group"].clone();
    alice.ask("send", json!({"group": vanished, "text": "in a lost group"}), "sent");
    bob.wait_for_text("in a lost group");
    assert_eq!(alice.quit().1, Some(0));
    server.kill();
    std::fs::remove_dir_all(server.data()).unwrap();
    done(&server, &["restore", to]);
    server.restart();
    assert_eq!(bob.wait_for("brought_back")["user"], "carol");

    let mut alice = server.chat("alice", "d");
    let lost = alice.wait_for("lost");
    assert_eq!([&lost["text"], &lost["name"]], ["in a lost group", "refused"]);
    assert_eq!(bob.wait_for("repeated")["id"], sent["id"]);
    assert_eq!(bob.texts(), ["kept", "without carol", "in a lost group"]);
    assert_eq!(bob.ask("losses", json!({}), "losses")["brought_back"], json!([]));
    assert_eq!(bob.ask("roster", json!({"group": group}), "roster")["items"].as_array().unwrap().len(), 2);
    assert!(bob.seen.iter().all(|event| event.get("alarm").is_none()), "{:#?}", bob.seen);
    assert_eq!(alice.quit().1, Some(0));
    let mut alice = server.chat("alice", "d");
    assert_eq!(alice.ask("losses", json!({}), "losses")["lost"], json!([lost]));
    alice.ask("discard_lost", json!({"outbox_number": lost["outbox_number"]}), "done");
    assert_eq!(alice.ask("losses", json!({}), "losses")["lost"], json!([]));
}
