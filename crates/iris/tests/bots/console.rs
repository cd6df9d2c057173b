//! The console's requests about bots.

use serde_json::{Value, json};

use super::{World, refused};
use crate::support::api::Api;

#[test]
fn administrators_manage_bots_and_only_owners_give_them_users() {
    let world = World::start();
    let api = Api::of(&world.server);
    let [owner, admin] = ["owner", "administrator"]
        .map(|role| api.join(&world.admin(&format!("invite --user {role} --role {role}")), "web"));
    let post = |session: &Value, path: &str, mut body: Value| {
        body["user"] = session["user"].clone();
        api.post(&format!("admin/{path}"), session, &body)
    };
    let ci = |scopes: &[&str]| json!({"target": "ci", "name": "Build server", "scopes": scopes, "days": 30});
    assert_eq!(post(&admin, "bots/create", ci(&["chat", "users:read"])), refused("owners_only"));
    assert_eq!(post(&admin, "bots/create", ci(&[])), refused("bad_request"));
    assert_eq!(post(&admin, "bots", json!({})).unwrap()["bots"], json!([]));
    let made = post(&admin, "bots/create", ci(&["chat"])).unwrap();
    let key = made["key"].as_str().unwrap();
    let me = world.ask(key, "GET /me").unwrap();
    assert_eq!(
        [&me["name"], &me["key"], &me["scopes"]],
        [&json!("Build server"), &made["id"], &json!(["chat"])]
    );
    assert_eq!(post(&admin, "bots/create", ci(&["chat"])), refused("exists"));
    assert_eq!(post(&admin, "bots/add-key", ci(&["users:sign-in"])), refused("owners_only"));
    post(&owner, "bots/add-key", ci(&["users:sign-in"])).unwrap();

    world.admin("invite --user anna");
    let adoption = json!({"target": "anna", "bot": "ci"});
    assert_eq!(post(&admin, "bots/adopt", adoption.clone()), refused("owners_only"));
    post(&owner, "bots/adopt", adoption).unwrap();
    assert_eq!(post(&admin, "user", json!({"target": "anna"})).unwrap()["managed_by"], "ci");
    post(&admin, "bots/release", json!({"target": "anna"})).unwrap();
    world.ask(&world.admin("bot add-key ci --scope users:write"), "PUT /users/unlisted").unwrap();
    assert_eq!(api.search(&admin, "some"), [""; 0]);
    post(&owner, "role", json!({"target": "unlisted", "role": "administrator"})).unwrap();
    assert_eq!(api.search(&admin, "some"), ["unlisted"]);
    for path in ["recover", "role"] {
        assert_eq!(post(&owner, path, json!({"target": "ci", "role": "administrator"})), refused("is_bot"));
    }
    let profiles =
        api.post("users/profiles", &admin, &json!({"user": "administrator", "users": ["ci"]})).unwrap();
    assert_eq!(profiles["users"][0]["bot"], true);

    let revoked = post(&admin, "bots/revoke-key", json!({"target": "ci", "id": made["id"]}));
    assert_eq!(revoked, Ok(json!({"next": null, "incomplete": false})));
    assert_eq!(world.ask(key, "GET /me"), refused("unauthenticated"));
    let keys = post(&admin, "bot", json!({"target": "ci"})).unwrap()["keys"].clone();
    assert_eq!([&keys[0]["state"], &keys[1]["state"]], ["revoked", "valid"]);
    assert!(keys[0]["used_at"].is_u64() && keys[1]["used_at"].is_null(), "{keys}");
    assert_eq!(keys[0]["expires_at"], me["expires_at"]);
    assert!(world.admin("audit --action revoke-key").contains("by administrator"));
}
