//! A refusal of the HTTP API names the field that is wrong.

use serde_json::{Value, json};

use super::admin;
use crate::support::DevServer;
use crate::support::api::Api;

#[test]
fn refusal_names_the_wrong_field_but_not_its_value() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let api = Api::of(&server);
    for (path, body, field) in [
        ("sign-in/password", json!({"user": "anna", "password": "Secret"}), "device"),
        ("sign-in/password", json!({"user": "anna", "device": "d", "password": ["Secret"]}), "password"),
        (
            "sign-in/password",
            json!({"user": "anna", "device": "d", "sign_in_secret": "Secret"}),
            "sign_in_secret",
        ),
        ("sign-in/password", json!({"user": "a Secret", "device": "d"}), "user"),
        ("sign-in/password", json!({"user": "anna", "device": "a Secret"}), "device"),
        (
            "sign-in/passkey",
            json!({"user": "anna", "device": "d", "passkey": {"id": "Secret"}}),
            "passkey.client_data",
        ),
        ("users/profiles", json!({"user": "anna", "users": ["bob", 7]}), "users[1]"),
    ] {
        let (_, problem) = api.exchange(path, "Content-Type: application/json\r\n", &body);
        assert_eq!([&problem["code"], &problem["field"]], ["bad_request", field], "{body}: {problem}");
        assert!(!problem.to_string().contains("Secret"), "{problem}");
    }
    let session = api.join(&super::admin(&server, "invite --user anna"), "web");
    let secret = session["secret"].as_str().unwrap();
    let headers = format!("Content-Type: application/json\r\nAuthorization: Bearer {secret}\r\n");
    let body = json!({"user": "anna", "version": 0, "wraps": [{"credential": "", "wrap": "?"}]});
    assert_eq!(api.exchange("account/recovery", &headers, &body).1["field"], "wraps[0].wrap");
}

#[test]
fn refusal_of_a_name_a_setting_an_invitation_or_a_subscription_names_the_field() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let api = Api::of(&server);
    let owner = api.join(&admin(&server, "invite --user owner --role owner"), "phone");
    let secret = owner["secret"].as_str().unwrap();
    let headers = format!("Content-Type: application/json\r\nAuthorization: Bearer {secret}\r\n");
    let ask = |path: &str, mut body: Value| {
        body["user"] = "owner".into();
        api.exchange(path, &headers, &body).1
    };
    let key = ask("notifications/key", json!({}))["key"].clone();
    // The server's own key is a point on the curve, too.
    let subscription = |key: &Value, endpoint: &str, p256dh: &Value| json!({"key": key, "endpoint": endpoint, "keys": {"p256dh": p256dh, "auth": "AAAA"}});
    let endpoint = "https://push.example.org/1";
    for (path, body, field) in [
        ("account/name", json!({"name": ""}), "name"),
        ("users/list", json!({"after": "a b"}), "after"),
        ("admin/rename", json!({"target": "owner", "name": "\u{202e}"}), "name"),
        ("admin/invite", json!({"people": []}), "people"),
        ("admin/invite/replace", json!({"target": "owner", "invitation": "?"}), "invitation"),
        ("admin/settings/change", json!({"name": ""}), "name"),
        ("admin/settings/change", json!({"limits": {"other": 1}}), "limits"),
        ("admin/settings/change", json!({"limits": {"group_members": 1}}), "limits.group_members"),
        ("notifications/subscribe", subscription(&json!("AAAA"), endpoint, &key), "key"),
        ("notifications/subscribe", subscription(&key, "nowhere", &key), "endpoint"),
        ("notifications/subscribe", subscription(&key, endpoint, &json!("AAAA")), "keys.p256dh"),
        ("notifications/subscribe", subscription(&key, endpoint, &key), "keys.auth"),
    ] {
        let problem = ask(path, body);
        assert_eq!([&problem["code"], &problem["field"]], ["bad_request", field], "{path}: {problem}");
    }
    let people = json!([{"name": ""}, {"name": "…"}, {"name": "Ben", "invitation": "?"}]);
    let invited = ask("admin/invite", json!({"people": people}));
    assert_eq!(
        [0, 1, 2].map(|index| &invited["people"][index]["field"]),
        ["people[0].name", "people[1].user", "people[2].invitation"]
    );
}
