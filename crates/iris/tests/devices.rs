//! Tests of a user's devices, with a real server and `iris chat --json`.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use std::path::Path;

use serde_json::{Value, json};

use crate::support::{Chat, DevServer, iris, run};

fn devices(chat: &mut Chat) -> Vec<Value> {
    chat.command(&json!({"devices": {}, "ref": "list"}));
    let answer = chat.wait_until("devices", |fields| fields["ref"] == "list");
    answer["items"].as_array().unwrap().clone()
}

fn names(items: &[Value]) -> Vec<&str> {
    items.iter().map(|item| item["device"].as_str().unwrap()).collect()
}

/// Creates a token for alice with `iris token`. If `device` is `None`, any device can use the token.
fn token(directory: &Path, device: Option<&str>) -> String {
    let mut command = iris();
    command.args(["token", "--user", "alice", "--dir"]).arg(directory);
    command.args(device.iter().flat_map(|device| ["--device", device]));
    let (code, token, error) = run(&mut command);
    assert_eq!(code, Some(0), "{error}");
    token
}

/// Starts a client for alice's device with this token.
fn chat_with(server: &DevServer, folder: &Path, device: &str, token: &str) -> Chat {
    let ready = server.ready();
    let (file, state) = (folder.join(format!("{device}.token")), folder.join(format!("{device}.state")));
    std::fs::write(&file, token).unwrap();
    let text = |key: &str| ready[key].as_str().unwrap().to_owned();
    let (address, authority) = (text("address"), text("ca_file"));
    let mut arguments = vec!["--as", "alice", "--device", device, "--server", &address, "--ca", &authority];
    arguments.extend(["--token-file", file.to_str().unwrap(), "--state", state.to_str().unwrap()]);
    let recovery = server.directory().join("clients/alice.recovery-key");
    arguments.extend(["--recovery-file", recovery.to_str().unwrap()]);
    Chat::with(&arguments)
}

#[test]
fn a_stolen_phone_that_was_revoked_stays_out_under_any_name() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let (bound, unbound) = (token(server.directory(), Some("phone")), token(server.directory(), None));
    let mut other = chat_with(&server, folder.path(), "phone2", &bound);
    assert_eq!(other.wait_for("error")["name"], "wrong_device");
    let mut phone = chat_with(&server, folder.path(), "phone", &unbound);
    phone.wait_for("synced");
    let mut laptop = server.chat("alice", "laptop");
    laptop.wait_for("synced");
    laptop.command(&json!({"device_revoke": {"device": "phone"}, "ref": 1}));
    laptop.wait_for("done");
    assert_eq!(phone.wait_for("error")["name"], "device_revoked");
    phone.kill();
    for round in 0..2 {
        for (name, token, refusal) in [
            ("phone", &bound, "device_revoked"),
            ("phone", &unbound, "device_revoked"),
            ("phone3", &bound, "wrong_device"),
            ("phone3", &unbound, "token_revoked"),
        ] {
            let mut thief = chat_with(&server, folder.path(), name, token);
            assert_eq!(thief.wait_for("error")["name"], refusal, "{round} {name}");
        }
        server.kill();
        server.restart();
    }
    laptop.wait_for("synced");
}

/// A browser that loses its data logs in as a new device each time.
#[test]
fn new_devices_always_get_in_and_the_operator_can_end_them() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut phone = server.chat("alice", "phone");
    phone.wait_for("synced");
    for day in 1..=12 {
        let mut browser = server.chat("alice", &format!("web-{day}"));
        browser.wait_for("synced");
        browser.kill();
    }
    let admin = |arguments: &[&str]| {
        run(iris().arg("admin").args(arguments).args(["--user", "alice", "--dir"]).arg(server.directory()))
    };
    let (code, list, _) = admin(&["devices"]);
    assert_eq!((code, list.lines().count()), (Some(0), 10), "{list}");
    assert!(list.starts_with("phone   connected") && list.contains("\nweb-12  "), "{list}");
    assert!(!list.contains("web-3 "), "the longest unused ones made room: {list}");
    assert_eq!(admin(&["revoke", "--device", "phone"]).0, Some(0));
    assert_eq!(phone.wait_for("error")["name"], "device_revoked");
    let (code, _, error) = admin(&["revoke", "--device", "tablet"]);
    assert_eq!(code, Some(1));
    assert!(error.contains("the device tablet of alice") && error.contains("unknown_device"), "{error}");
    assert_eq!(admin(&["devices"]).1.lines().count(), 9);
}

#[test]
fn a_device_is_renamed_and_another_revoked_for_ever() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let mut phone = server.chat("alice", "phone");
    phone.wait_for("synced");
    let mut laptop = server.chat("alice", "laptop");
    laptop.wait_for("synced");
    phone.command(&json!({"device_rename": {"device": "laptop", "name": "Büro 📱"}, "ref": 1}));
    assert_eq!(phone.wait_for("done"), json!({"ref": 1}));
    let items = devices(&mut phone);
    assert_eq!(names(&items), ["phone", "laptop"]);
    assert_eq!((&items[0]["label"], &items[1]["label"]), (&json!(null), &json!("Büro 📱")));
    assert_eq!((&items[0]["current"], &items[1]["current"]), (&json!(true), &json!(false)));
    assert_eq!((&items[0]["online"], &items[1]["online"]), (&json!(true), &json!(true)));
    assert!(items.iter().all(|item| item["registered_at"].as_u64() > Some(0) && item["last_login"].is_u64()));
    for (command, name) in [
        (json!({"device_rename": {"device": "tablet", "name": "x"}, "ref": 2}), "unknown_device"),
        (json!({"device_revoke": {"device": "tablet"}, "ref": 2}), "unknown_device"),
        (json!({"device_rename": {"device": "laptop", "name": "a\nb"}, "ref": 2}), "bad_command"),
    ] {
        phone.command(&command);
        let error = phone.wait_for("error");
        assert_eq!((error["name"].as_str(), &error["ref"]), (Some(name), &json!(2)));
    }
    phone.command(&json!({"device_revoke": {"device": "laptop"}, "ref": 3}));
    assert_eq!(phone.wait_for("done"), json!({"ref": 3}));
    assert_eq!(laptop.wait_for("error")["name"], "device_revoked");
    laptop.kill();
    server.kill();
    server.restart();
    let mut laptop = server.chat("alice", "laptop");
    let error = laptop.wait_for("error");
    assert_eq!((&error["code"], &error["retryable"]), (&json!(208), &json!(false)));
    phone.wait_for("synced");
    assert_eq!(names(&devices(&mut phone)), ["phone"]);
    // A device that revokes itself gets the answer, too. With keys it can come last, because it waits for a store.
    phone.command(&json!({"device_revoke": {"device": "phone"}, "ref": 4}));
    let both = [(); 2].map(|()| phone.wait_until_any(&["done", "error"], |_| true));
    assert!(both.contains(&json!({"ref": 4})), "{both:?}");
    assert!(both.iter().any(|event| event["name"] == "device_revoked"), "{both:?}");
}
