//! Every way to remove a device, and its effect on the messages that were written there.
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::indexing_slicing)]

use serde_json::{Value, json};

use crate::encryption::{assert_no_alarm, done, hear, say, synced};
use crate::support::api::Api;
use crate::support::{Chat, DevServer, iris, run};

/// Returns the texts in Bob's chat with Alice that are marked.
fn marked(bob: &mut Chat) -> Vec<String> {
    let from = bob.seen.len();
    bob.ask("history", json!({"with": "alice", "limit": 100}), "history_end");
    let messages = bob.seen[from..].iter().map(|event| &event["message"]);
    let marked = messages.filter(|message| message["history"] == true && message["doubtful"] == true);
    marked.map(|message| message["text"].as_str().unwrap().to_owned()).collect()
}

fn admin(server: &DevServer, arguments: &[&str]) -> String {
    let (code, output, errors) =
        run(iris().arg("admin").args(arguments).arg("--dir").arg(server.directory()));
    assert_eq!(code, Some(0), "{errors}");
    output
}

/// Lets Alice write the name of a new device on it.
fn write_on(server: &DevServer, device: &str) -> Chat {
    let mut chat = synced(server.chat("alice", device));
    say(&mut chat, &json!({"to": "bob"}), device);
    chat
}

/// Waits until Alice's laptop has removed a device, and Bob has read a later message of it.
fn wait_for_removal(laptop: &mut Chat, bob: &mut Chat, device: &str) {
    let names_it =
        |changed: &Value| changed["removed"].as_array().is_some_and(|all| all.contains(&json!(device)));
    if !laptop.seen.iter().any(|event| names_it(&event["devices_changed"])) {
        laptop.wait_until("devices_changed", names_it);
    }
    let text = format!("{device} is removed");
    say(laptop, &json!({"to": "bob"}), &text);
    hear(bob, &text);
}

/// Returns a function that revokes a device of Alice as the console does.
fn console(server: &DevServer) -> impl Fn(Value) {
    let api = Api::of(server);
    let owner = api.join(&admin(server, &["invite", "--user", "owner", "--role", "owner"]), "desk");
    move |mut body| {
        body["user"] = "owner".into();
        body["target"] = "alice".into();
        api.post("admin/revoke-device", &owner, &body).unwrap();
    }
}

#[test]
fn messages_of_a_device_that_an_administrator_revokes_are_marked_also_if_it_was_the_only_one() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut bob = synced(server.chat("bob", "b"));
    drop(write_on(&server, "only"));
    assert!(admin(&server, &["revoke", "--user", "alice", "--device", "only"]).contains("counts as lost"));
    let mut laptop = write_on(&server, "laptop");
    wait_for_removal(&mut laptop, &mut bob, "only");
    assert_eq!(marked(&mut bob), ["only"]);

    drop(write_on(&server, "phone"));
    console(&server)(json!({"device": "phone"}));
    wait_for_removal(&mut laptop, &mut bob, "phone");
    assert_eq!(marked(&mut bob), ["only", "phone"]);
    say(&mut bob, &json!({"to": "alice"}), "without them");
    laptop.wait_for_text("without them");
    assert_no_alarm(&[&bob, &laptop]);
}

mod long {
    use super::*;

    /// The user's devices wait a minute before they remove a device that was retired at the server.
    #[test]
    fn only_orderly_removals_leave_messages_unmarked() {
        let folder = tempfile::tempdir().unwrap();
        let server = DevServer::start(&folder.path().join("dev"));
        let mut bob = synced(server.chat("bob", "b"));
        let mut laptop = write_on(&server, "laptop");
        let names = ["command", "console", "by-plain", "stolen", "unused", "itself"];
        let [.., mut itself] = names.map(|name| write_on(&server, name));
        admin(&server, &["revoke", "--user", "alice", "--device", "command", "--retired"]);
        console(&server)(json!({"device": "console", "lost": false}));
        // A device that does not encrypt cannot say why.
        done(&mut server.plain_chat("alice", "plain"), "device_revoke", json!({"device": "by-plain"}));
        done(&mut laptop, "device_remove", json!({"device": "stolen", "lost": true}));
        done(&mut laptop, "device_revoke", json!({"device": "unused"}));
        itself.command(&json!({"device_revoke": {"device": "itself"}}));
        laptop.patience += std::time::Duration::from_millis(iris_types::limits::ENDED_SESSION_WAIT_MS);
        for name in names {
            wait_for_removal(&mut laptop, &mut bob, name);
        }
        assert_eq!(marked(&mut bob), ["by-plain", "stolen"]);
        assert_no_alarm(&[&bob, &laptop]);
    }
}
