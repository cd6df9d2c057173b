//! Sign-in secrets and wraps in the HTTP API.

use aws_lc_rs::signature::Ed25519KeyPair;
use serde_json::{Value, json};

use super::admin;
use super::passkeys::Browser;
use crate::support::DevServer;
use crate::support::api::{Api, PASSWORD};

/// The sign-in secret of anna's [`PASSWORD`], from the reference implementation of Argon2 in C.
const SECRET: &str = "Lu_yiInSjbTI12h-s-8FPQs3iNI1V7Pa14WSOU19jI4";

fn put(credential: &str, wrap: &str, version: &Value) -> Value {
    json!({"user": "anna", "version": version, "wraps": [{"credential": credential, "wrap": wrap}]})
}

#[test]
fn wrap_goes_only_to_whoever_has_just_proved_its_credential() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let api = Api::of(&server);
    api.join(&admin(&server, "invite --user anna"), "phone");
    let key = Ed25519KeyPair::generate().unwrap();
    let mut browser = Browser { api: &api, user: "anna", key: &key, cookie: String::new() };
    let signed_in = browser.post("sign-in/password", json!({"device": "web", "sign_in_secret": SECRET}));
    let passkey = browser.passkey("webauthn.create");
    let id = passkey["id"].as_str().unwrap();
    browser.post("account/add-passkey", json!({"passkey": passkey}));
    let first = browser.post("account/recovery", put("", "password", &signed_in["recovery"]["version"]));
    let outdated = browser.post("account/recovery", put("", "outdated", &signed_in["recovery"]["version"]));
    assert_eq!(outdated["code"], "recovery_changed");
    let second = browser.post("account/recovery", put(id, "passkeys", &first["recovery"]["version"]));
    assert_eq!(second["recovery"]["wrapped"], json!(["", id]));

    let signed = json!({"passkey": browser.passkey("webauthn.get")});
    assert_eq!(browser.post("reauthenticate", signed)["wrap"], "passkeys");
    assert_eq!(browser.post("reauthenticate", json!({"sign_in_secret": SECRET}))["wrap"], "password");
    let code = browser.post("device-code", json!({}))["code"].clone();
    let recovery = admin(&server, "recover --user anna");
    let link = recovery.trim().split_once("#link=").unwrap().1;
    let others = [
        ("account", json!({})),
        ("token", json!({})),
        ("link", json!({"link": link})),
        ("reauthenticate", json!({"sign_in_secret": "A".repeat(43)})),
        ("sign-in/code", json!({"device": "tablet", "code": code})),
    ];
    for (path, body) in others {
        assert_eq!(browser.post(path, body).get("wrap"), None, "{path}");
    }
    assert_eq!(browser.post("link", json!({"link": link}))["ways_back"], json!(["password", "passkey"]));

    server.kill();
    server.restart();
    let api = Api::of(&server);
    assert_eq!(api.sign_in("Anna", "laptop", PASSWORD).unwrap()["wrap"], "password");
    api.use_link(&recovery, "thief", PASSWORD).unwrap();
    let after_link = api.sign_in("anna", "thief", PASSWORD).unwrap();
    assert_eq!(after_link["wrap"], Value::Null);
}

#[test]
fn salt_of_a_name_is_its_own_and_tells_nothing_about_its_account() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let salts = |server: &DevServer, user: &str| {
        Api::of(server).post("password-salt", &Value::Null, &json!({"user": user})).unwrap()
    };
    let before = ["anna", "nobody"].map(|user| salts(&server, user));
    assert_ne!(before[0]["name_salt"], before[1]["name_salt"]);
    assert_eq!(salts(&server, "Anna"), before[0]);
    let api = Api::of(&server);
    let invitation = admin(&server, "invite --user anna");
    let link = invitation.trim().split_once("#link=").unwrap().1;
    let join = |mut body: Value| {
        body["link"] = link.into();
        body["device"] = "web".into();
        api.post("sign-in/link", &Value::Null, &body)
    };
    assert_eq!(join(json!({"salted_secret": SECRET})), Err("bad_request".to_owned()));
    let session = join(json!({"salted_secret": SECRET, "name_salt": before[0]["name_salt"]})).unwrap();
    assert_eq!(salts(&server, "anna"), before[0]);
    let both = json!({"user": "anna", "salted_secret": SECRET, "sign_in_secret": "A".repeat(43)});
    assert_eq!(api.post("reauthenticate", &session, &both).unwrap()["salted"], true);

    // A program sets a password without the salt. Setting the same one again still ends the other sessions.
    let unsalted = json!({"user": "anna", "device": "other", "sign_in_secret": SECRET});
    api.post("account/password", &session, &unsalted).unwrap();
    let other = api.post("sign-in/password", &Value::Null, &unsalted).unwrap();
    api.post("account/password", &session, &unsalted).unwrap();
    assert_eq!(api.renew(&other), Err("no_session".to_owned()));
    let both = json!({"user": "anna", "salted_secret": "A".repeat(43), "sign_in_secret": SECRET});
    assert_eq!(api.post("reauthenticate", &session, &both).unwrap().get("salted"), None);

    server.kill();
    crate::support::write_private(
        &server.directory().join("tokens.secret"),
        b"abcdefghijklmnopqrstuv0123456789",
    );
    server.restart();
    assert_eq!(["anna", "nobody"].map(|user| salts(&server, user)), before);
    let elsewhere = DevServer::start(&folder.path().join("other"));
    assert_ne!(salts(&elsewhere, "nobody")["name_salt"], before[1]["name_salt"]);
}
