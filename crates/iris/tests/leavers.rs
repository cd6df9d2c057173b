//! The webhooks and API keys of somebody who leaves: `docs/operate/accounts.md`.
#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use serde_json::{Value, json};

use crate::bots::World;
use crate::encryption::{group, start, synced};
use crate::hooks::{add_hook, post};
use crate::support::api::Api;
use crate::support::findings::advice;
use crate::support::{Chat, DevServer, iris, run};

/// A server on which the administrator dave has added the webhooks "CI" and "Alerts" to a group of alice, and has made two API keys.
struct Office {
    world: World,
    alice: Chat,
    group: String,
    urls: [String; 2],
    keys: [Value; 2],
}

impl Office {
    fn start() -> Self {
        let world = World::with(|server| server);
        let api = Api::of(&world.server);
        let session = api.join(&world.admin("invite --user dave --role administrator"), "web");
        let keys = ["bots/create", "bots/add-key"].map(|path| {
            let body = json!({"user": "dave", "target": "ci", "name": "CI", "scopes": ["chat"]});
            api.post(&format!("admin/{path}"), &session, &body).unwrap()
        });
        let alice = world.server.plain_chat("alice", "a");
        let mut dave = world.server.plain_chat("dave", "d");
        let fields = json!({"name": "Everybody", "members": ["alice"], "policy": ["admins_add"]});
        let group = dave.ask("group_create", fields, "group");
        let urls = ["CI", "Alerts"].map(|name| add_hook(&mut dave, &group, name));
        // A former group counts, too.
        dave.ask("group_leave", json!({"group": group["group"]}), "done");
        Self { world, alice, group: group["group"].as_str().unwrap().to_owned(), urls, keys }
    }

    /// Returns which of the two webhooks and the two keys work.
    fn working(&self) -> [bool; 4] {
        let posts = |url: &String| post(&self.world.server, url, r#"{"text": "here"}"#).status == 200;
        let asks = |key: &Value| self.world.ask(key["key"].as_str().unwrap(), "GET /me").is_ok();
        [posts(&self.urls[0]), posts(&self.urls[1]), asks(&self.keys[0]), asks(&self.keys[1])]
    }

    /// Runs a command that has to succeed, and returns all that it has printed.
    fn said(&self, words: &str) -> String {
        let (code, output, errors) =
            run(iris().args(words.split(' ')).arg("--dir").arg(self.world.server.directory()));
        assert_eq!(code, Some(0), "{words}: {output}{errors}");
        output + &errors
    }
}

#[test]
fn suspension_names_secrets_and_erasure_ends_those_that_nobody_has_taken_over() {
    let mut office = Office::start();
    let of_server = office.world.bot("shop");
    let key = office.keys[1]["id"].as_str().unwrap();
    let take_over = [
        format!("admin secrets take-over --group {} --webhook Alerts", office.group),
        format!("admin secrets take-over --bot ci --key {key}"),
    ];
    assert!(
        office
            .world
            .command(&take_over[0])
            .unwrap_err()
            .contains("only the secret of somebody who is suspended")
    );
    assert!(!office.said("doctor").contains("secrets"));

    let named = office.said("admin suspend --user dave");
    assert!(["webhook \"CI\"", "webhook \"Alerts\"", key].iter().all(|text| named.contains(text)), "{named}");
    assert!(!named.contains("shop"), "{named}");
    assert_eq!(office.working(), [true; 4]);
    advice(&office.said("doctor"), "secrets", "iris admin secrets take-over");
    for command in take_over {
        office.said(&command);
    }
    assert!(office.said("admin secrets list --left-behind").contains("webhooks and API keys: 2"));

    office.world.back_up();
    let erased = office.said("admin erase --now --user dave");
    assert_eq!(erased.matches("ended: ").count(), 2, "{erased}");
    assert_eq!(erased.matches("; taken over").count(), 2, "{erased}");
    let removal = office.alice.wait_for("webhook_removed");
    assert_eq!([&removal["webhook"], &removal["by"]], ["CI", "+webhook"]);
    assert_eq!(office.working(), [false, true, false, true]);
    assert!(!office.said("doctor").contains("secrets"));
    office.world.restore();
    assert_eq!(office.working(), [false, true, false, true]);
    office.world.ask(&of_server, "GET /me").unwrap();
}

#[test]
fn suspension_ends_secrets_on_request_and_the_console_names_what_it_cannot_find() {
    let office = Office::start();
    let api = Api::of(&office.world.server);
    let session = api.join(&office.world.admin("invite --user olga --role administrator"), "web");
    let console = |path: &str, mut body: Value| {
        body["user"] = "olga".into();
        api.post(&format!("admin/{path}"), &session, &body)
    };
    let listed = console("secrets", json!({"target": "dave"})).unwrap();
    assert_eq!(listed["secrets"].as_array().unwrap().len(), 4);
    assert!(!listed.to_string().contains(office.urls[0].rsplit('/').next().unwrap()));
    for (body, code) in [
        (json!({"group": office.group, "webhook": "Other"}), "no_secret"),
        (json!({"group": "0".repeat(32), "webhook": "CI"}), "no_secret"),
        (json!({"group": "Everybody", "webhook": "CI"}), "no_secret"),
        (json!({"group": office.group}), "bad_request"),
    ] {
        assert_eq!(console("secrets/end", body), Err(code.to_owned()));
    }
    assert!(office.said("admin suspend --user dave --end-secrets").contains("secrets ended: 4"));
    assert_eq!(office.working(), [false; 4]);
}

#[test]
fn only_an_admin_deletes_a_notice_which_then_leaves_the_server() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let [mut alice, mut bob] = ["alice", "bob"].map(|user| synced(start(&server, user, "d")));
    let tea = group(&mut alice, &["bob"]);
    let url = add_hook(&mut alice, &tea, "CI");
    assert_eq!(post(&server, &url, r#"{"text": "The door code is 4711"}"#).body, "ok");
    let notice = bob.wait_for("notice");
    alice.wait_for("notice");
    let message = json!({"from": "+webhook", "id": notice["id"]});
    let has_text = |chat: &mut Chat| {
        let from = chat.seen.len();
        chat.ask("history", json!({"group": tea["group"], "limit": 100}), "history_end");
        chat.seen[from..].iter().any(|event| event.to_string().contains("door code"))
    };
    let reaction = json!({"group": tea["group"], "message": message, "emoji": ["👍"]});
    assert_eq!(alice.ask("react", reaction, "error")["name"], "unknown_message");
    let deletion = json!({"group": tea["group"], "message": message});
    assert_eq!(bob.ask("delete", deletion.clone(), "error")["name"], "not_allowed");
    assert!(has_text(&mut bob));
    alice.ask("delete", deletion, "sent");
    assert!(!has_text(&mut bob));
}
