//! A user adds a passkey, re-authenticates with it and removes it, as a browser does.

use aws_lc_rs::digest::{SHA256, digest};
use aws_lc_rs::encoding::AsDer as _;
use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair as _};
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use serde_json::{Value, json};

use super::admin;
use crate::support::DevServer;
use crate::support::api::Api;

const ID: [u8; 2] = [7, 7];

/// A user's browser, with its cookie and one passkey.
pub(super) struct Browser<'a> {
    pub(super) api: &'a Api,
    pub(super) user: &'a str,
    pub(super) key: &'a Ed25519KeyPair,
    pub(super) cookie: String,
}

impl Browser<'_> {
    fn origin(&self) -> String {
        format!("http://{}", self.api.address)
    }

    pub(super) fn post(&mut self, path: &str, mut body: Value) -> Value {
        body["user"] = self.user.into();
        let headers = format!(
            "Origin: {}\r\nContent-Type: application/json\r\nCookie: {}\r\n",
            self.origin(),
            self.cookie
        );
        let (head, body) = self.api.exchange(path, &headers, &body);
        if let Some(cookie) =
            head.lines().find_map(|line| line.strip_prefix("Set-Cookie: ")?.split(';').next())
        {
            cookie.clone_into(&mut self.cookie);
        }
        body
    }

    /// Returns the passkey's answer to a new challenge. It has the fields of both a registration and an assertion.
    pub(super) fn passkey(&mut self, kind: &str) -> Value {
        let challenge = self.post("passkey-challenge", json!({}))["challenge"].clone();
        let client = json!({"type": kind, "challenge": challenge, "origin": self.origin()}).to_string();
        let host = digest(&SHA256, self.api.address.split(':').next().unwrap().as_bytes());
        let data = [host.as_ref(), &[0x45], &[0; 20], &[0, 2], &ID].concat();
        let signature = self.key.sign(&[&data, digest(&SHA256, client.as_bytes()).as_ref()].concat());
        json!({
            "id": BASE64.encode(ID),
            "algorithm": -8,
            "public_key": BASE64.encode(self.key.public_key().as_der().unwrap().as_ref()),
            "client_data": BASE64.encode(client),
            "authenticator_data": BASE64.encode(data),
            "signature": BASE64.encode(signature),
        })
    }
}

#[test]
fn added_passkey_makes_a_session_fresh_until_it_is_removed() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let (api, key) = (Api::of(&server), Ed25519KeyPair::generate().unwrap());
    let phone = api.join(&admin(&server, "invite --user anna"), "phone");
    // A code gives a session that is not fresh.
    let [mut first, mut second] = ["first", "second"].map(|device| {
        let code = api.post("device-code", &phone, &json!({"user": "anna"})).unwrap()["code"].clone();
        let mut browser = Browser { api: &api, user: "anna", key: &key, cookie: String::new() };
        browser.post("sign-in/code", json!({"device": device, "code": code}));
        browser
    });
    let new = json!({"passkey": first.passkey("webauthn.create")});
    assert_eq!(first.post("account/add-passkey", new.clone())["code"], "reauthentication_required");
    first.post("reauthenticate", json!({"password": crate::support::api::PASSWORD}));
    assert_eq!(first.post("account/add-passkey", new), json!({}));
    let account = second.post("account", json!({}));
    let expected = [json!("standard"), json!(true), json!([BASE64.encode(ID)]), json!(0)];
    assert_eq!(["role", "password", "passkeys", "fresh_for_s"].map(|field| account[field].clone()), expected);

    let label = |text: &str| json!({"id": BASE64.encode(ID), "label": text});
    assert_eq!(second.post("account/label-passkey", label("Mine"))["code"], "reauthentication_required");
    for bad in ["", "a\u{202e}b", &"x".repeat(65)] {
        assert_eq!(first.post("account/label-passkey", label(bad))["field"], "label");
    }
    assert_eq!(first.post("account/label-passkey", label(" On the key ring ")), json!({}));
    assert_eq!(
        second.post("account", json!({}))["passkey_labels"],
        json!({BASE64.encode(ID): "On the key ring"})
    );

    let used = json!({"passkey": first.passkey("webauthn.get")});
    assert_eq!(first.post("reauthenticate", used.clone())["fresh_for_s"], 1_800);
    assert_eq!(second.post("reauthenticate", used)["code"], "wrong_passkey");
    assert_eq!(first.post("account/remove-passkey", json!({"id": BASE64.encode(ID)})), json!({}));
    assert_eq!(first.post("account/label-passkey", label("Gone")), json!({}));
    assert_eq!(second.post("account", json!({})).get("passkey_labels"), None);
    let removed = json!({"passkey": second.passkey("webauthn.get")});
    assert_eq!(second.post("reauthenticate", removed)["code"], "wrong_passkey");
}

#[test]
fn user_handle_hides_the_name_and_finds_the_account_after_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let api = Api::of(&server);
    let key = Ed25519KeyPair::generate().unwrap();
    let url = admin(&server, "invite --user anna.schmidt");
    let link = url.trim().rsplit("#link=").next().unwrap();
    let mut browser = Browser { api: &api, user: "anna.schmidt", key: &key, cookie: String::new() };
    assert_eq!(browser.post("passkey-handle", json!({}))["code"], "no_session");
    assert_eq!(browser.post("passkey-handle", json!({"link": "anna.schmidt:guess"}))["code"], "invalid_link");
    let handle = browser.post("passkey-handle", json!({"link": link}))["user_handle"].clone();
    let bytes = BASE64.decode(handle.as_str().unwrap()).unwrap();
    assert!(bytes.len() == 64 && !bytes.windows(7).any(|part| part == b"schmidt"));
    let passkey = browser.passkey("webauthn.create");
    browser.post("sign-in/link", json!({"link": link, "device": "phone", "passkey": passkey}));
    assert_eq!(browser.post("passkey-handle", json!({}))["user_handle"], handle);

    server.kill();
    let server = DevServer::start(&folder.path().join("dev"));
    let api = Api::of(&server);
    let mut browser = Browser { api: &api, user: "bob", key: &key, cookie: String::new() };
    let find = |browser: &mut Browser<'_>, handle: &Value| {
        let passkey = browser.passkey("webauthn.get");
        browser.post("passkey-user", json!({"user_handle": handle, "passkey": passkey}))
    };
    let of_release_0_2: Value = BASE64.encode("anna.schmidt").into();
    for handle in [&handle, &of_release_0_2] {
        assert_eq!(find(&mut browser, handle), json!({"user": "anna.schmidt"}));
    }
    assert_eq!(find(&mut browser, &BASE64.encode([200; 64]).into())["code"], "wrong_passkey");
    let other = Ed25519KeyPair::generate().unwrap();
    browser.key = &other;
    assert_eq!(find(&mut browser, &handle)["code"], "wrong_passkey", "a handle alone tells no name");
}
