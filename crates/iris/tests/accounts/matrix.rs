//! Every way to get in, against every withdrawal of a whole user, before and after a restore.

use aws_lc_rs::digest::{SHA256, digest};
use aws_lc_rs::encoding::AsDer as _;
use aws_lc_rs::signature::{Ed25519KeyPair, KeyPair as _};
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use serde_json::{Value, json};

use super::{admin, chat, command, refused};
use crate::support::api::{Api, PASSWORD};
use crate::support::{Chat, DevServer};

/// States of a user, each with the commands that lead to it and the ways in that remain.
const MATRIX: [(&str, &[&str], &str); 4] = [
    ("kept", &[], "token session back-end code password passkey link"),
    // The credentials of a user who is only signed out still work, and so do later tokens of a back-end.
    ("revoked", &["revoke --user"], "back-end password passkey link"),
    ("suspended", &["suspend --user"], ""),
    ("erased", &["suspend --user", "erase --now --user"], ""),
];

/// Somebody who holds every means to get into one account.
struct Holder {
    user: String,
    session: Value,
    code: Value,
    link: String,
    passkey: Ed25519KeyPair,
}

impl Holder {
    fn new(server: &DevServer, user: String) -> Self {
        let (api, passkey) = (Api::of(server), Ed25519KeyPair::generate().unwrap());
        let session = api.join(&admin(server, &format!("invite --user {user} --name Secret")), "phone");
        let (head, _) = browse(
            &api,
            "sign-in/password",
            "",
            &json!({"user": user, "device": "web", "password": PASSWORD}),
        );
        let cookie =
            head.lines().find_map(|line| line.strip_prefix("Set-Cookie: ")?.split(';').next()).unwrap();
        let mut created = ceremony(&api, "webauthn.create").0;
        created["algorithm"] = json!(-8);
        created["public_key"] = BASE64.encode(passkey.public_key().as_der().unwrap().as_ref()).into();
        let body = json!({"user": user, "passkey": created});
        assert_eq!(browse(&api, "account/add-passkey", &format!("Cookie: {cookie}\r\n"), &body).1, json!({}));
        let code = api.post("device-code", &session, &json!({"user": user})).unwrap()["code"].clone();
        Self { link: admin(server, &format!("recover --user {user}")), user, session, code, passkey }
    }

    /// Tries every way in, and returns those that work. The link comes last, because it ends the others.
    fn ways_in(&self, server: &DevServer) -> String {
        let (api, user) = (Api::of(server), &self.user);
        let logs_in = |mut chat: Chat| {
            chat.wait_until_any(&["synced", "error"], |_| true);
            chat.seen.iter().any(|event| event.get("synced").is_some())
        };
        let signs_in = || {
            let (mut passkey, signed) = ceremony(&api, "webauthn.get");
            passkey["signature"] = BASE64.encode(self.passkey.sign(&signed)).into();
            browse(&api, "sign-in/passkey", "", &json!({"user": user, "device": "key", "passkey": passkey})).1
        };
        let code = json!({"user": user, "device": "terminal", "code": self.code});
        let ways = [
            ("token", logs_in(chat(server, &self.session))),
            ("session", api.renew(&self.session).is_ok()),
            ("back-end", logs_in(server.chat(user, "of-a-back-end"))),
            ("code", api.post("sign-in/code", &Value::Null, &code).is_ok()),
            ("password", api.sign_in(user, "laptop", PASSWORD).is_ok()),
            ("passkey", signs_in()["token"].is_string()),
            ("link", api.use_link(&self.link, "tablet", PASSWORD).is_ok()),
        ];
        ways.iter().filter(|(_, works)| *works).map(|(name, _)| *name).collect::<Vec<_>>().join(" ")
    }
}

/// Sends a request as a browser does.
fn browse(api: &Api, path: &str, headers: &str, body: &Value) -> (String, Value) {
    api.exchange(
        path,
        &format!("Origin: http://{}\r\nContent-Type: application/json\r\n{headers}", api.address),
        body,
    )
}

/// Returns the fields with which a passkey answers a new challenge, and the bytes that it has to sign.
fn ceremony(api: &Api, kind: &str) -> (Value, Vec<u8>) {
    let challenge = browse(api, "passkey-challenge", "", &json!({})).1["challenge"].clone();
    let client = json!({"type": kind, "challenge": challenge, "origin": format!("http://{}", api.address)})
        .to_string();
    let host = digest(&SHA256, api.address.split(':').next().unwrap().as_bytes());
    let data = [host.as_ref(), &[0x45], &[0; 20], &[0, 2, 7, 7]].concat();
    let fields = json!({"id": BASE64.encode([7, 7]), "client_data": BASE64.encode(&client), "authenticator_data": BASE64.encode(&data)});
    (fields, [&data[..], digest(&SHA256, client.as_bytes()).as_ref()].concat())
}

#[test]
fn nobody_who_is_revoked_suspended_or_erased_gets_in_also_after_a_restore() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, backups) = (DevServer::start(&folder.path().join("dev")), folder.path().join("backups"));
    let holders = ["before", "after"]
        .map(|time| MATRIX.map(|(state, ..)| Holder::new(&server, format!("{state}-{time}"))));
    command(&server, &format!("backup --to {}", backups.display())).unwrap();
    for (holder, (_, commands, _)) in holders.iter().flat_map(|row| row.iter().zip(MATRIX)) {
        commands.iter().for_each(|words| drop(admin(&server, &format!("{words} {}", holder.user))));
    }
    let check = |server: &DevServer, row: &[Holder; 4]| {
        assert_eq!(
            row.each_ref().map(|holder| holder.ways_in(server)),
            MATRIX.map(|(.., ways)| ways),
            "{}",
            row[0].user
        );
        let (api, erased) = (Api::of(server), &row[3].user);
        for words in ["invite", "recover", "resume"] {
            let error = command(server, &format!("admin {words} --user {erased}")).unwrap_err();
            assert!(error.contains("was erased"), "{words}: {error}");
        }
        assert!(admin(server, &format!("devices --user {erased}")).contains("has no devices"));
        let session = api.sign_in(&row[0].user, "asking", PASSWORD).unwrap();
        let profile = json!({"user": erased, "name": "Former colleague", "suspended": true, "erased": true});
        let body = json!({"user": row[0].user, "users": [erased]});
        assert_eq!(api.post("users/profiles", &session, &body), Ok(json!({"users": [profile]})));
        assert_eq!(api.sign_in(erased, "new", PASSWORD), refused("wrong_password"));
    };
    check(&server, &holders[0]);
    server.kill();
    std::fs::remove_dir_all(server.data()).unwrap();
    command(&server, &format!("restore {}", backups.display())).unwrap();
    server.restart();
    check(&server, &holders[1]);
}
