//! A refusal of the HTTP API names the field that is wrong.

use serde_json::json;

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
}
