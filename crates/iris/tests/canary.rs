//! Searches everything that a server has for the texts of encrypted messages. A text that was sent with `--plain` shows
//! that each search would find them.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use std::collections::BTreeSet;
use std::fs;

use serde_json::json;

use crate::support::DevServer;
use crate::support::canary::{CONTROL, DIRECT, IN_GROUP, found, memory, stored};

#[test]
fn server_has_no_encrypted_text_in_its_memory_its_log_or_its_data() {
    let folder = tempfile::tempdir().unwrap();
    let log = folder.path().join("log");
    let logging = format!("exec \"$@\" 2>{}", log.display());
    let mut server =
        DevServer::new(&folder.path().join("dev")).under(&["sh", "-c", &logging, "sh"]).started();
    let (mut alice, mut bob) = (server.chat("alice", "a"), server.chat("bob", "b"));
    bob.wait_for("synced");
    let group = alice.ask(
        "group_create",
        json!({"name": "Tea", "members": ["bob"], "policy": ["admins_add"]}),
        "group",
    );
    alice.command(&json!({"send": {"group": group["group"], "text": IN_GROUP}}));
    bob.wait_for_text(IN_GROUP);
    alice.send("bob", DIRECT);
    bob.wait_for_text(DIRECT);
    // A further device gets the texts, too, by way of the key backup.
    let mut laptop = server.chat("bob", "laptop");
    laptop.wait_for("synced");
    laptop.command(&json!({"history": {"with": "alice", "limit": 1}}));
    laptop.wait_for_text(DIRECT);
    let mut carol = server.plain_chat("carol", "c");
    carol.send("dave", CONTROL);
    carol.wait_for("sent");

    let only_control = BTreeSet::from([CONTROL.to_owned()]);
    assert_eq!(found(memory(server.pid())), only_control);
    assert_eq!(found(memory(bob.pid())).into_iter().collect::<Vec<_>>(), [IN_GROUP, DIRECT]);
    assert_eq!(server.stop(), Some(0));
    assert_eq!(found(stored(&server, ("--dir", server.directory()))), only_control);
    let log = fs::read(log).unwrap();
    assert!(!log.is_empty());
    assert_eq!(found([log]), BTreeSet::new(), "no text is logged, not even a plain one");
}
