//! Tests of polls, the gallery and exports in `iris chat --json`, with a real server. Python reads the ZIP files.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use std::collections::BTreeMap;
use std::process::Command;

use serde_json::{Value, json};

use crate::conversations::{at, event, post, start, timeline_when};
use crate::encryption::{assert_no_alarm, done, group, hear, synced};
use crate::support::DevServer;

const UNZIP: &str = "import json, sys, zipfile
archive = zipfile.ZipFile(sys.argv[1])
print(json.dumps({name: archive.read(name).decode() for name in archive.namelist()}))";

fn unzip(exported: &Value) -> BTreeMap<String, String> {
    let path = exported["path"].as_str().unwrap_or_else(|| panic!("{exported}"));
    let output = Command::new("python3").args(["-c", UNZIP, path]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

#[test]
fn new_device_exports_a_poll_and_a_file_but_nothing_deleted_or_timed() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut alice = synced(start(&server, "alice", "a"));
    let mut bob = synced(start(&server, "bob", "b"));
    let with_alice = json!({"with": "alice"});
    let plan = "plan ".repeat(300_000);
    let path = folder.path().join("plan.txt");
    std::fs::write(&path, &plan).unwrap();
    let lunch = json!({"question": "Lunch?", "options": ["Soup", "Rice"]});
    let poll = post(&mut alice, "alice", "send", json!({"to": "bob", "poll": lunch}));
    assert_eq!(bob.wait_for_text("Lunch?\n1️⃣ Soup\n2️⃣ Rice")["poll"], lunch);
    post(&mut bob, "bob", "react", json!({"with": "alice", "message": poll, "emoji": ["2️⃣"]}));
    let edit = json!({"with": "bob", "message": poll, "text": "Dinner?"});
    assert_eq!(alice.ask("edit", edit, "error")["name"], "poll_not_editable");
    post(&mut alice, "alice", "send", json!({"to": "bob", "file": {"path": path}}));
    let deleted =
        post(&mut alice, "alice", "send", json!({"to": "bob", "text": "hunter2", "file": {"path": path}}));
    post(&mut alice, "alice", "delete", json!({"with": "bob", "message": deleted}));
    post(&mut alice, "alice", "timer", json!({"with": "bob", "seconds": 3_600}));
    post(&mut alice, "alice", "send", json!({"to": "bob", "text": "hunter2"}));
    timeline_when(&mut bob, &with_alice, |page| page["items"][4]["timed"] == true);
    let hits = bob.ask("gallery", with_alice.clone(), "found")["hits"].clone();
    assert_eq!((hits.as_array().unwrap().len(), &hits[0]["item"]["file"]["name"]), (1, &json!("plan.txt")));

    let mut laptop = synced(start(&server, "bob", "laptop"));
    let exported = laptop.ask("export", json!({"path": folder.path()}), "exported");
    let counts =
        json!({"messages": 2, "files": 1, "timed": 1, "unreadable": 0, "missing_files": 0, "gaps": 0});
    assert_eq!(exported["counts"], counts, "{exported}");
    let entries = unzip(&exported);
    assert_eq!(entries["chats/001-alice/files/0001-plan.txt"], plan);
    let items: Value = serde_json::from_str(&entries["chats/001-alice/messages-0001.json"]).unwrap();
    assert_eq!(
        (&items[0]["poll"]["options"][1]["voters"], &items[2]["type"]),
        (&json!(["bob"]), &json!("deleted"))
    );
    assert!(entries["own-data/devices.json"].contains("laptop"));
    assert!(entries.values().all(|text| !text.contains("hunter2") && !text.contains("\"key\"")));
    assert!(!laptop.seen.iter().any(|event| event.get("transfer").or(event.get("devices")).is_some()));

    let again = json!({"with": "alice", "path": exported["path"]});
    assert_eq!(laptop.ask("export", again, "exported")["name"], "file_exists");
    let unknown = json!({"with": "carol", "path": folder.path()});
    assert_eq!(laptop.ask("export", unknown, "exported")["name"], "unknown_conversation");
    let names = std::fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().file_name());
    assert_eq!(names.filter(|name| name.to_string_lossy().starts_with("iris-export")).count(), 1);
    assert_no_alarm(&[&laptop]);
}

#[test]
fn export_names_the_groups_that_its_user_has_left_or_not_joined() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut alice = synced(start(&server, "alice", "a"));
    let mut bob = synced(start(&server, "bob", "b"));
    let left = group(&mut alice, &["bob"]);
    post(&mut alice, "alice", "send", at(&left, json!({"text": "before"})));
    hear(&mut bob, "before");
    done(&mut bob, "group_leave", left);
    alice.ask("group_create", json!({"name": "Invited", "members": ["bob"]}), "group");
    event(&mut bob, "member", |change| change["group_name"] == "Invited");
    done(&mut bob, "block", json!({"user": "carol"}));

    let entries = unzip(&bob.ask("export", json!({"path": folder.path().join("all.zip")}), "exported"));
    let index: Value = serde_json::from_str(&entries["export.json"]).unwrap();
    for (standing, messages) in [("gone", 1), ("invited", 0)] {
        let chat = index["chats"].as_array().unwrap().iter().find(|chat| chat["standing"] == standing);
        let found = chat.map(|chat| (&chat["partial"], &chat["counts"]["messages"]));
        assert_eq!(found, Some((&json!(true), &json!(messages))), "{index}");
    }
    assert!(entries["own-data/blocked.json"].contains("carol"));
}
