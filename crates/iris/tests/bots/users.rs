//! The users of a bot, and the limits of a bot's own account.

use serde_json::{Value, json};

use super::{World, assert_revoked, connected, refused};
use crate::support::api::Api;

#[test]
fn back_end_creates_lists_suspends_and_revokes_and_the_audit_log_has_all_but_tokens() {
    let world = World::start();
    let key = world.bot("shop");
    let api = Api::of(&world.server);
    let colleague = api.join(&world.admin("invite --user colleague"), "phone");
    let put = |user: &str, body: Value| world.request(&key, &format!("PUT /users/{user}"), &body);
    let created = put("anna", json!({"name": "Anna Schmidt"}));
    let expected = json!({"user": "anna", "name": "Anna Schmidt", "role": "standard", "bot": false, "managed_by": "shop",
        "listed": false, "suspended": false, "online": false, "last_seen_at": null});
    assert_eq!((created.status, created.json()), (201, expected));
    world.admin("rename --user anna --name Schmidt");
    assert_eq!(api.search(&colleague, "schmidt"), [""; 0]);
    assert_eq!(put("anna", json!({"name": "Anna Weber", "listed": true})).status, 200);
    assert_eq!(put("anna", json!({"name": "Anna Weber"})).json()["listed"], true);
    assert_eq!(api.search(&colleague, "weber"), ["anna"]);
    for (user, body, field) in [
        ("Ben", json!({"name": "Ben"}), "user"),
        ("b%20n", json!({"name": "Ben"}), "user"),
        ("ben", json!({"name": "B\u{202e}en"}), "name"),
        ("ben", json!({"name": "Ben", "listed": "yes"}), "listed"),
    ] {
        let reply = put(user, body);
        assert_eq!((reply.status, &reply.json()["field"]), (400, &json!(field)), "{reply:?}");
    }
    assert_eq!(world.ask(&key, "GET /users/ben"), refused("no_account"));

    let token = world.token(&key, "anna");
    let mut anna = connected(world.chat_with_token("anna", &token));
    assert_eq!(world.ask(&token, "GET /bots?among=anna,shop,nobody"), Ok(json!({"bots": ["shop"]})));
    assert_eq!(world.ask(&key, "GET /users/anna/devices").unwrap()["devices"][0]["online"], true);
    anna.ask("group_create", json!({"name": "Tea", "members": ["ben"], "policy": ["admins_add"]}), "group");
    let mut ben = world.server.plain_chat("ben", "phone");
    assert_eq!(world.ask(&key, "PUT /users/anna/suspension").unwrap()["suspended"], true);
    assert_revoked(&mut anna);
    ben.wait_until("member", |change| change["change"] == "left");
    assert_eq!(world.ask(&key, "POST /users/anna/tokens"), refused("target_suspended"));
    world.ask(&key, "DELETE /users/anna/suspension").unwrap();
    let token = world.token(&key, "anna");
    let mut anna = connected(world.chat_with_token("anna", &token));
    for _ in 0..2 {
        assert_eq!(world.ask(&key, "DELETE /users/anna/devices/web?lost=false"), Ok(json!({"devices": []})));
    }
    assert_eq!(anna.wait_for("error")["name"], "device_revoked");
    assert_eq!(world.ask(&token, "GET /bots?among=shop"), refused("unauthenticated"));
    assert_eq!(world.ask(&key, "DELETE /users/anna/devices/other"), refused("unknown_device"));

    let log = world.admin("audit --json --actor shop --target anna");
    let entries: Vec<Value> = log.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let mut actions: Vec<&str> = entries.iter().map(|entry| entry["action"].as_str().unwrap()).collect();
    actions.dedup();
    assert_eq!(actions, ["revoke-device", "retire-device", "resume", "suspend", "put-user"]);
    assert_eq!(entries[0]["from"], format!("127.0.0.1, key {}", world.id_of(&key)));
    assert!(!world.admin("audit").contains(&key["iris_".len()..]));
}

#[test]
fn bot_adopts_and_releases_a_user_and_is_no_person_itself() {
    let world = World::start();
    let key = world.bot("shop");
    world.server.plain_chat("Anna", "old");
    for (words, advice) in [
        ("bot create shop --scope chat", "add-key"),
        ("bot create Anna --scope chat", "in use"),
        ("bot create Robot --scope chat", "capital"),
        ("bot create robot --scope all", "a scope is chat"),
        ("bot add-key nobody --scope chat", "no such account"),
        ("bot adopt Anna --user shop", "no bot"),
        ("bot adopt shop --user nobody", "no such account"),
        ("bot adopt shop --user shop", "a bot has no link"),
        ("invite --user shop", "a bot has no link"),
        ("recover --user shop", "a bot has no link"),
        ("role --user shop --role owner", "a bot has no link"),
    ] {
        let error = world.command(&format!("admin {words}")).unwrap_err();
        assert!(error.contains(advice), "{words}: {error}");
    }
    assert_eq!(world.admin("bot list --json").lines().count(), 1);

    world.admin("bot adopt shop --user Anna");
    assert_eq!(world.ask(&key, "PUT /users/Anna").unwrap()["managed_by"], "shop");
    let mut anna = connected(world.chat_with_token("Anna", &world.token(&key, "Anna")));
    world.admin("bot release --user Anna");
    assert_revoked(&mut anna);
    assert_eq!(world.ask(&key, "POST /users/Anna/tokens"), refused("not_managed"));

    let mut bot = connected(world.chat("shop", "runner", "--key-file", &key));
    world.admin("suspend --user shop");
    assert_revoked(&mut bot);
    assert_eq!(world.ask(&key, "GET /me"), refused("suspended"));
}
