//! Sessions over months. A test must not set the clock of the machine, so libfaketime moves that of each process.

use std::io::{Read as _, Write as _};

use rustix::process::Signal;
use serde_json::{Value, json};

use super::refused;
use crate::support::api::PASSWORD;
use crate::support::configured::Configured;
use crate::support::findings::wrong_clock;
use crate::support::{Chat, iris, run};

/// Runs a command of `iris` that has to succeed, and returns its output.
fn command(server: &Configured, arguments: &[&str]) -> String {
    let (code, output, errors) = run(iris().args(arguments).arg("--config").arg(server.file("iris.toml")));
    assert_eq!(code, Some(0), "{errors}");
    output
}

/// Sends a request over HTTPS, as a client that is not a browser. Returns the body, or the code of the problem.
fn post(server: &Configured, path: &str, secret: &str, body: &Value) -> Result<Value, String> {
    let (host, body) = (server.addresses[1].to_string(), body.to_string());
    let (mut stream, mut response) = (crate::web::tls(&host, &server.file("ca.pem")), String::new());
    let headers = format!("Host: {host}\r\nContent-Type: application/json\r\nAuthorization: Bearer {secret}");
    write!(
        stream,
        "POST /api/v1/{path} HTTP/1.0\r\n{headers}\r\nContent-Length: {}\r\n\r\n{body}",
        body.len()
    )
    .unwrap();
    stream.read_to_string(&mut response).unwrap();
    let body: Value = serde_json::from_str(response.split_once("\r\n\r\n").unwrap().1).unwrap();
    if response.starts_with("HTTP/1.1 200") {
        Ok(body)
    } else {
        Err(body["code"].as_str().unwrap().to_owned())
    }
}

fn join(server: &Configured, user: &str) -> Value {
    let url = command(server, &["admin", "invite", "--user", user]);
    let link = url.trim().split_once("#link=").unwrap().1;
    post(server, "sign-in/link", "", &json!({"link": link, "device": "phone", "password": PASSWORD})).unwrap()
}

fn renew(server: &Configured, session: &Value) -> Result<Value, String> {
    post(server, "token", session["secret"].as_str().unwrap(), &json!({"user": session["user"]}))
}

/// Renews the token of a session, and sends a message with it. The client has the clock of the server.
fn check_signed_in(server: &Configured, session: &Value) {
    let (user, renewed) = (session["user"].as_str().unwrap(), renew(server, session).unwrap());
    std::fs::write(server.file("token"), renewed["token"].as_str().unwrap()).unwrap();
    let mut client = iris();
    client.args(["chat", "--json", "--plain", "--as", user, "--device", "phone", "--server"]);
    client.arg(server.addresses[0].to_string()).envs(server.environment.clone());
    for (option, file) in [("--ca", "ca.pem"), ("--token-file", "token"), ("--state", user)] {
        client.arg(option).arg(server.file(file));
    }
    let sent = Chat::spawn(&mut client).ask("send", json!({"to": "bob", "text": "still here"}), "sent");
    assert!(sent["seq"].is_u64(), "{user}: {sent}");
}

fn start_on_day(server: &mut Configured, day: u32) {
    server.environment = wrong_clock(&format!("+{day}d"));
    server.start();
}

#[test]
fn sessions_outlast_a_kill_a_new_certificate_and_an_upgrade_and_end_after_90_unused_days() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[("segment_bytes = 16777216", "segment_bytes = 65536")]);
    server.renew_certificate(25);
    server.start();
    let [regular, away_30, away_89, away_91] =
        ["regular", "away-30", "away-89", "away-91"].map(|user| join(&server, user));
    command(&server, &["backup", "--to", server.file("backups").to_str().unwrap()]);
    server.kill();

    start_on_day(&mut server, 20);
    check_signed_in(&server, &regular);
    server.renew_certificate(110);
    server.signal(Signal::HUP);
    server.wait_for_log("new connections get the certificate", 1);
    check_signed_in(&server, &regular);
    assert_eq!(server.stop(), Some(0));

    // Only one version is built, so the data are marked as those of an earlier one.
    std::fs::write(server.file("data/version"), "0.0.1\n").unwrap();
    start_on_day(&mut server, 30);
    assert!(server.log().contains("has the data as version 0.0.1 left them"), "{}", server.log());
    check_signed_in(&server, &regular);
    check_signed_in(&server, &away_30);
    assert_eq!(server.stop(), Some(0));

    start_on_day(&mut server, 89);
    check_signed_in(&server, &away_89);
    assert_eq!(server.stop(), Some(0));

    // The days are counted from the last use, not from the sign-in.
    start_on_day(&mut server, 91);
    assert_eq!(renew(&server, &away_91), refused("unavailable"), "the clock may be wrong");
    command(&server, &["admin", "clock", "--confirm", "--yes"]);
    assert_eq!(renew(&server, &away_91), refused("no_session"));
    check_signed_in(&server, &regular);
    let body = json!({"user": "away-91", "device": "phone", "password": PASSWORD});
    check_signed_in(&server, &post(&server, "sign-in/password", "", &body).unwrap());
}

#[test]
fn session_outlasts_a_clock_that_is_wrong_by_months_in_either_direction() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.renew_certificate(400);
    start_on_day(&mut server, 100);
    let session = join(&server, "anna");
    for (day, refusal) in [(0, None), (200, Some("unavailable")), (100, None)] {
        assert_eq!(server.stop(), Some(0));
        start_on_day(&mut server, day);
        assert_eq!(renew(&server, &session).err().as_deref(), refusal, "day {day}");
    }
}
