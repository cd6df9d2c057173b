//! The requests of version 1 that take the token of a device.

use serde_json::{Value, json};

use super::{World, connected, refused};
use crate::support::api::{Api, PASSWORD};

/// Stands for a password, without the cost of its derivation.
const SECRET: &str = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

/// Sends a request of `user` with a token.
fn post(world: &World, user: &str, token: &str, path: &str, mut body: Value) -> Result<Value, String> {
    body["user"] = user.into();
    Api::of(&world.server).post(path, &json!({"secret": token}), &body)
}

#[test]
fn token_suffices_for_names_and_a_recovery_password_and_yields_no_way_in() {
    let mut world = World::start();
    let key = world.bot("shop");
    world.ask(&key, "PUT /users/anna").unwrap();
    let token = world.token(&key, "anna");
    let ask = |world: &World, path: &str, body: Value| post(world, "anna", &token, path, body);
    let password = json!({"sign_in_secret": SECRET, "wrap": "wrapped0"});
    let names = ask(&world, "users/profiles", json!({"users": ["anna"]})).unwrap();
    assert_eq!(names["users"][0]["name"], "Some Name");
    assert_eq!(post(&world, "shop", &token, "account", json!({})), refused("no_session"));
    assert_eq!(ask(&world, "account/password", password.clone()), refused("bad_request"));
    drop(connected(world.chat_with_token("anna", &token)));
    ask(&world, "account/password", password.clone()).unwrap();
    for path in ["token", "device-code", "users/list", "users/search", "account/name", "account/add-passkey"]
    {
        assert_eq!(ask(&world, path, json!({"text": "a", "name": "A"})), refused("no_session"), "{path}");
    }

    world.back_up();
    world.restore();
    assert_eq!(ask(&world, "reauthenticate", password.clone()).unwrap()["wrap"], "wrapped0");
    let sign_in = json!({"device": "thief", "sign_in_secret": SECRET});
    assert_eq!(post(&world, "anna", "", "sign-in/password", sign_in), refused("wrong_password"));
    world.admin(&format!("bot revoke-key shop {}", world.id_of(&key)));
    assert_eq!(ask(&world, "reauthenticate", password), refused("no_session"));
}

#[test]
fn token_replaces_no_password_that_signs_in_and_gives_an_administrator_no_account() {
    let world = World::start();
    let api = Api::of(&world.server);
    let session = api.join(&world.admin("invite --user ben"), "phone");
    let password = json!({"sign_in_secret": SECRET, "device": "web"});
    let own = session["token"].as_str().unwrap();
    assert_eq!(post(&world, "ben", own, "account/password", password.clone()), refused("no_session"));
    let [of_ben, of_carl] = ["ben", "carl"].map(|user| {
        let token = world.command(&format!("token --user {user}")).unwrap();
        drop(connected(world.chat_with_token(user, &token)));
        token
    });
    let set = post(&world, "ben", &of_ben, "account/password", password.clone());
    assert_eq!(set, refused("reauthentication_required"));
    post(&world, "ben", &of_ben, "reauthenticate", json!({"password": PASSWORD, "device": "web"})).unwrap();
    assert_eq!(post(&world, "ben", &of_ben, "account/password", password.clone()), refused("not_allowed"));

    post(&world, "carl", &of_carl, "account/password", password).unwrap();
    assert!(world.command("admin recover --user carl").unwrap_err().contains("admin invite"));
    api.join(&world.admin("invite --user carl"), "laptop");
    assert_eq!(api.sign_in("carl", "tablet", PASSWORD).unwrap()["wrap"], Value::Null);
}
