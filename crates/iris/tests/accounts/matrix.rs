//! Every way to get in, against every withdrawal of a whole user, before and after a restore.

use aws_lc_rs::signature::Ed25519KeyPair;
use serde_json::{Value, json};

use super::passkeys::Browser;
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
        let mut browser = Browser { api: &api, user: &user, key: &passkey, cookie: String::new() };
        browser.post("sign-in/password", json!({"device": "web", "password": PASSWORD}));
        let body = json!({"passkey": browser.passkey("webauthn.create")});
        assert_eq!(browser.post("account/add-passkey", body), json!({}));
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
        let mut browser = Browser { api: &api, user, key: &self.passkey, cookie: String::new() };
        let signed = json!({"device": "key", "passkey": browser.passkey("webauthn.get")});
        let code = json!({"user": user, "device": "terminal", "code": self.code});
        let ways = [
            ("token", logs_in(chat(server, &self.session))),
            ("session", api.renew(&self.session).is_ok()),
            ("back-end", logs_in(server.chat(user, "of-a-back-end"))),
            ("code", api.post("sign-in/code", &Value::Null, &code).is_ok()),
            ("password", api.sign_in(user, "laptop", PASSWORD).is_ok()),
            ("passkey", browser.post("sign-in/passkey", signed)["token"].is_string()),
            ("link", api.use_link(&self.link, "tablet", PASSWORD).is_ok()),
        ];
        ways.iter().filter(|(_, works)| *works).map(|(name, _)| *name).collect::<Vec<_>>().join(" ")
    }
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
