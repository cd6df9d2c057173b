//! A named server that gets another name.
#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use std::fs;
use std::process::Command;

use serde_json::{Value, json};

use crate::support::api::PASSWORD;
use crate::support::configured::Configured;
use crate::support::curl::Curl;
use crate::support::findings::{advice, check_ok};
use crate::support::waiting::CURL_SECONDS_MAX;
use crate::support::{iris, run};

/// The name that replaces `localhost`.
const NEW: &str = "new.test";

/// Sends a request to the HTTP API under `name`, and checks the certificate. Returns `None` if that is refused.
fn post(server: &Configured, name: &str, path: &str, secret: &Value, body: &Value) -> Option<Value> {
    let port = server.addresses[1].port();
    let mut curl = Command::new("curl");
    curl.args([
        "--silent",
        "--fail",
        "--max-time",
        CURL_SECONDS_MAX,
        "--noproxy",
        "*",
        "--json",
        &body.to_string(),
    ]);
    curl.args(["--resolve", &format!("{name}:{port}:127.0.0.1"), "--cacert"]).arg(server.file("ca.pem"));
    curl.args(["--header", &format!("Authorization: Bearer {}", secret.as_str().unwrap_or("none"))]);
    let (code, text, _) = run(curl.arg(format!("https://{name}:{port}/api/v1/{path}")));
    (code == Some(0)).then(|| serde_json::from_str(&text).unwrap())
}

fn organisation(server: &Configured, name: &str) -> Option<Value> {
    post(server, name, "organisation", &Value::Null, &json!({}))
}

/// Invites a user, who signs in on `device`. Returns the secret of the session.
fn join(server: &Configured, name: &str, user: &str, device: &str) -> Value {
    let (_, url, _) =
        run(iris().args(["admin", "invite", "--user", user, "--config"]).arg(server.file("iris.toml")));
    let link = url.trim().split_once("#link=").unwrap().1;
    let body = json!({"link": link, "device": device, "password": PASSWORD});
    post(server, name, "sign-in/link", &Value::Null, &body).unwrap()["secret"].clone()
}

/// Hands a user to a new bot, which takes the user out of the directory.
fn unlist(server: &Configured, user: &str) {
    let admin = |words: &str| {
        let (code, output, errors) =
            run(iris().args(words.split(' ')).arg("--config").arg(server.file("iris.toml")));
        assert_eq!(code, Some(0), "{errors}");
        output
    };
    let key = admin("admin bot create shop --scope users:write");
    admin(&format!("admin bot adopt shop --user {user}"));
    let port = server.addresses[1].port();
    let reply = Curl::new(&format!("https://localhost:{port}/api/v2/users/{user}"))
        .trusting(&server.file("ca.pem"))
        .with(&["--request", "PUT"])
        .header(&format!("Authorization: Bearer {}", key.trim()))
        .data(&json!({"name": user, "listed": false}).to_string())
        .send();
    assert_eq!(reply.json()["listed"], false, "{reply:?}");
}

#[test]
fn former_address_is_served_until_its_people_have_moved() {
    let folder = tempfile::tempdir().unwrap();
    // Each start has another port, which does not count on a server with proxies.
    let sections = "proxies.proxy_protocol = ['127.0.0.2']\n[own_authority]";
    let (mut server, _) = Configured::set_up(folder.path(), sections, &["--own-authority"]);
    fs::copy(server.file("authority.pem"), server.file("ca.pem")).unwrap();
    server.start();
    let carol = join(&server, "localhost", "carol", "web-1");
    let cleo = join(&server, "localhost", "cleo", "web-1");
    unlist(&server, "cleo");
    join(&server, "localhost", "dave", "terminal-1");
    // These two get their history back at any address.
    let wrapped = json!({"user": "finn", "wraps": [{"credential": "", "wrap": "AAAA"}]});
    for mut change in [wrapped, json!({"user": "gus", "written": true})] {
        let secret = join(&server, "localhost", change["user"].as_str().unwrap(), "web-3");
        change["version"] =
            post(&server, "localhost", "account", &secret, &change).unwrap()["recovery"]["version"].clone();
        post(&server, "localhost", "account/recovery", &secret, &change).unwrap();
    }
    check_ok(&server.doctor().1, "address");

    server.reconfigure("\"localhost\"", &format!("\"{NEW}\""));
    let findings = server.doctor().1;
    assert!(findings.contains("keys only there: carol, cleo\n"), "it warns before the restart: {findings}");
    assert_eq!(server.stop(), Some(0));
    // An own authority signs only for its own name.
    let former_authority = fs::read_to_string(server.file("authority.pem")).unwrap();
    fs::remove_file(server.file("authority.pem")).unwrap();
    let setup = run(iris().args(["setup", NEW, "--own-authority", "--config"]).arg(server.file("iris.toml")));
    assert_eq!(setup.0, Some(0), "{}", setup.2);
    let both = former_authority + &fs::read_to_string(server.file("authority.pem")).unwrap();
    fs::write(server.file("ca.pem"), both).unwrap();
    server.start();
    server.wait_for_log("localhost is served until", 1);
    let told = json!({"name": null, "address": NEW, "former_addresses": ["localhost"]});
    assert_eq!(organisation(&server, NEW), Some(told.clone()));
    assert_eq!(organisation(&server, "localhost"), Some(told));
    join(&server, NEW, "erin", "web-2");
    let findings = server.doctor().1;
    assert!(findings.contains("keys only there: carol, cleo\n"), "{findings}");
    advice(&findings, "address", "sign out");
    post(&server, "localhost", "sign-out", &carol, &json!({"user": "carol"})).unwrap();
    post(&server, "localhost", "sign-out", &cleo, &json!({"user": "cleo"})).unwrap();
    check_ok(&server.doctor().1, "address");

    assert_eq!(server.stop(), Some(0));
    fs::remove_file(server.file("state/certificates/localhost-own.pem")).unwrap();
    server.start();
    server.wait_for_log("localhost is not served", 1);
    assert_eq!(organisation(&server, "localhost"), None);
}
