//! A real server after a start with a wrong date, and after a restore that must undo neither a deletion nor a longer retention.
#![allow(clippy::unwrap_used)]

use serde_json::{Value, json};

use crate::backup::{command, done};
use crate::support::findings::wrong_clock;
use crate::support::{Chat, DevServer};

#[test]
fn start_after_a_long_gap_warns_until_the_operator_confirms_the_clock() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    server.plain_chat("alice", "a").ask("send", json!({"to": "alice", "text": "note"}), "sent");
    let said = done(&server, &["admin", "settings", "--set", "retention_days=30"]);
    assert!(
        said.contains("minutes, at") && said.contains("begins to delete for ever all messages"),
        "{said}"
    );
    assert!(done(&server, &["admin", "clock"]).contains("Nothing needs to be confirmed"));
    server.stop();

    let clock: Vec<String> =
        wrong_clock("+70d").iter().map(|(name, value)| format!("{name}={value}")).collect();
    let prefix: Vec<&str> = ["env"].into_iter().chain(clock.iter().map(String::as_str)).collect();
    let mut server = server.under(&prefix).started();
    let is_warned =
        |server: &DevServer| command(server, &["admin", "status"]).1.contains("jumped ahead by 70 days");
    let (code, said, error) = command(&server, &["admin", "clock", "--confirm"]);
    assert!(said.contains("with their files (1 at the last flush"), "{said}");
    assert!(code == Some(1) && error.contains("--yes") && is_warned(&server), "{error}");
    done(&server, &["admin", "clock", "--confirm", "--yes"]);
    server.kill();
    server.restart();
    assert!(!is_warned(&server));
    assert!(done(&server, &["admin", "audit"]).contains("confirm-clock"));
}

#[test]
fn restore_keeps_a_deletion_and_the_longer_retention() {
    let folder = tempfile::tempdir().unwrap();
    let backups = folder.path().join("backups");
    let backups = backups.to_str().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    done(&server, &["admin", "settings", "--set", "retention_days=90"]);
    server.introduce("bob", "b");
    let mut alice = server.chat("alice", "a");
    let [mistake, _] =
        ["mistake", "kept"].map(|text| alice.ask("send", json!({"to": "bob", "text": text}), "sent"));
    done(&server, &["backup", "--to", backups]);
    let deletion = json!({"with": "bob", "message": {"from": "alice", "id": mistake["id"]}});
    assert_eq!(alice.ask("delete", deletion, "sent")["seq"], 3);
    alice.quit();

    for (last, expected) in [(400, 400), (30, 90)] {
        done(&server, &["admin", "settings", "--set", &format!("retention_days={last}")]);
        server.kill();
        std::fs::remove_dir_all(server.data()).unwrap();
        let said = done(&server, &["restore", backups]);
        assert!(said.contains(&format!("last recorded: {expected} days")), "{said}");
        server.restart();
        assert!(done(&server, &["admin", "settings"]).contains(&format!("retention_days = {expected} ")));
    }
    let mut bob = Chat::start(server.directory(), "bob", "b");
    bob.wait_for_text("kept");
    assert!(bob.seen.iter().map(Value::to_string).all(|event| !event.contains("mistake")));
}
