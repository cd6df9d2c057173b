//! A script that pipes commands into `iris chat` learns from the exit code whether they were carried out.
#![allow(clippy::unwrap_used)]

use std::io::Write as _;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::encryption::synced;
use crate::support::{DevServer, iris, run, write_private};

const UNKNOWN_GROUP: &str = "80000000000000000000000000000001";

#[derive(Debug)]
struct Ended {
    code: Option<i32>,
    output: String,
    errors: String,
}

/// Gives a chat its whole input at once, as a shell does, and waits for its end.
fn pipe(chat: &mut Command, input: &str) -> Ended {
    let mut child = chat.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    writeln!(child.stdin.take().unwrap(), "{input}").unwrap();
    let ended = child.wait_with_output().unwrap();
    Ended {
        code: ended.status.code(),
        output: String::from_utf8(ended.stdout).unwrap(),
        errors: String::from_utf8(ended.stderr).unwrap(),
    }
}

fn chat(server: &DevServer, flags: &str) -> Command {
    let mut command = iris();
    command.args(["chat", "--as", "alice", "--dir"]).arg(server.directory()).args(flags.split(' '));
    command
}

/// Returns a chat that finds the server by its address, trusts the system's authorities, and has a token from `secret`.
fn remote_chat(server: &DevServer, secret: &[u8], mode: &str) -> Command {
    let secret_file = server.directory().join("test.secret");
    write_private(&secret_file, secret);
    let (_, token, _) = run(iris().args(["token", "--user", "alice", "--secret-file"]).arg(secret_file));
    let token_file = server.directory().join("test.token");
    write_private(&token_file, token.as_bytes());
    let mut command = iris();
    command.args(["chat", mode, "--as", "alice", "--server", server.ready()["address"].as_str().unwrap()]);
    command.arg("--token-file").arg(token_file).arg("--state").arg(server.directory().join("remote"));
    command.env("SSL_CERT_FILE", server.directory().join("ca.pem")).env_remove("SSL_CERT_DIR");
    command
}

#[test]
fn refused_token_fails_whatever_the_command() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    for (mode, input) in [
        ("--json", r#"{"group_create": {"name": "Builds", "members": ["bob"]}}"#),
        ("--json", r#"{"send": {"to": "bob", "text": "hello"}}"#),
        ("--lines", "/list"),
    ] {
        let ended = pipe(
            &mut remote_chat(&server, b"a secret that is strong, but not that of this server", mode),
            input,
        );
        assert_eq!(ended.code, Some(1), "{input}: {ended:?}");
        assert!(ended.output.contains("bad_token") && ended.errors.contains("bad_token"), "{ended:?}");
        assert!(mode != "--json" || ended.output.contains("name its device"), "{ended:?}");
    }
}

#[test]
fn authorities_of_the_system_are_trusted_without_a_flag() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let secret = std::fs::read(server.ready()["secret_file"].as_str().unwrap()).unwrap();
    let ended = pipe(&mut remote_chat(&server, &secret, "--json"), r#"{"devices": {}}"#);
    assert!(ended.code == Some(0) && ended.output.contains(r#"{"devices""#), "{ended:?}");
    let mut without = remote_chat(&server, &secret, "--json");
    let (code, _, errors) = run(without.env("SSL_CERT_FILE", folder.path().join("none.pem")));
    assert!(code == Some(1) && errors.contains("give --ca FILE"), "{errors}");
}

#[test]
fn refused_command_fails_only_with_the_flag() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("bob", "b");
    let good = json!({"send": {"to": "bob", "text": "hello"}});
    assert_eq!(pipe(&mut chat(&server, "--json --fail"), &good.to_string()).code, Some(0));
    assert_eq!(pipe(&mut chat(&server, "--fail --to bob"), "hello\n/list").code, Some(0));
    let refused_send = json!({"send": {"group": UNKNOWN_GROUP, "text": "alert"}});
    for refused in [
        &refused_send,
        &json!({"group_leave": {"group": UNKNOWN_GROUP}}),
        &json!({"flag": {"conversation": UNKNOWN_GROUP, "pin": true}}),
        &json!({"device_approve": {"code": "1234"}}),
        &json!({"sned": {}}),
    ] {
        let ended = pipe(&mut chat(&server, "--json --fail"), &format!("{refused}\n{good}"));
        assert_eq!(ended.code, Some(1), "{refused}: {ended:?}");
        assert!(ended.errors.contains("refused messages and commands: 1"), "{ended:?}");
        assert!(ended.output.contains(r#"{"sent""#), "later commands are carried out: {ended:?}");
    }
    let ended = pipe(&mut chat(&server, "--json"), &refused_send.to_string());
    assert!(ended.code == Some(0) && ended.errors.contains("with --fail"), "{ended:?}");
    for refused in ["a line to nobody", "/revoke unknown", "/lsit"] {
        assert_eq!(pipe(&mut chat(&server, "--fail"), refused).code, Some(1), "{refused}");
    }
    assert_eq!(pipe(&mut chat(&server, "--lines"), "/lsit").code, Some(0));
}

#[test]
fn literal_text_arrives_whole_and_is_not_obeyed() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut bob = synced(server.chat("bob", "b"));
    // A timer takes room in each message.
    assert_eq!(pipe(&mut chat(&server, "--fail --to bob"), "/timer 90d").code, Some(0));
    let text = format!("/to carol\n/file Cargo.toml\n\n/quit\n//{}!", "x".repeat(270_000));
    let ended =
        pipe(&mut chat(&server, "--literal --to bob"), &format!("\u{feff}{}", text.replace('\n', "\r\n")));
    assert_eq!(ended.code, Some(0), "{ended:?}");
    bob.wait_until_any(&["message", "decrypted"], |it| {
        it["text"].as_str().is_some_and(|text| text.ends_with('!'))
    });
    assert_eq!(bob.texts().len(), 9);
    assert!(bob.texts().concat() == text);
}

#[test]
fn piped_line_that_is_no_command_is_sent_or_reported() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let mut bob = synced(server.chat("bob", "b"));
    let input = format!(
        "/to bob\n/dev/sda1 99%\n  /var/log\n//quit\n/recovr secret\n/list of disks\n{}\nend",
        "x".repeat(40_000)
    );
    let ended = pipe(&mut chat(&server, "--lines"), &input);
    bob.wait_for_text("end");
    assert_eq!(bob.texts(), ["/dev/sda1 99%", "  /var/log", "/quit", "end"]);
    for report in ["line 5: /recovr is not a command", "line 6: the words behind", "line 7: not sent"] {
        assert!(ended.errors.contains(report), "{ended:?}");
    }
}

#[test]
fn last_command_waits_for_the_conversation_that_it_names() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("bob", "b");
    let sent = server.chat("alice", "first").ask("send", json!({"to": "bob", "text": "hello"}), "sent");
    let command = json!({"flag": {"conversation": sent["conversation"], "pin": true}});
    let ended = pipe(&mut chat(&server, "--json --fail"), &command.to_string());
    assert!(ended.code == Some(0) && ended.output.contains(r#"{"done""#), "{ended:?}");
}

#[test]
fn script_that_revokes_its_own_device_succeeds_once() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("alice", "terminal");
    let ended = pipe(&mut chat(&server, "--json"), r#"{"device_revoke": {"device": "terminal"}}"#);
    assert_eq!(ended.code, Some(0), "{ended:?}");
    let ended = pipe(&mut chat(&server, "--json"), r#"{"devices": {}}"#);
    assert!(ended.code == Some(1) && ended.errors.contains("device_revoked"), "{ended:?}");
}

#[test]
fn repeated_id_gets_the_first_answer_unless_the_text_differs() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    server.introduce("bob", "b");
    let first = server.chat("alice", "terminal").ask("send", json!({"to": "bob", "text": "once"}), "sent");
    let repeat = |text: &str| {
        let command = json!({"send": {"to": "bob", "text": text, "id": first["id"]}, "ref": "again"});
        let ended = pipe(&mut chat(&server, "--json --fail"), &command.to_string());
        let answer = ended.output.lines().find(|line| line.contains("again")).unwrap();
        (ended.code, serde_json::from_str::<Value>(answer).unwrap())
    };
    let (code, answer) = repeat("once");
    assert_eq!((code, &answer["sent"]["seq"]), (Some(0), &first["seq"]), "{answer}");
    let (code, answer) = repeat("other");
    assert_eq!((code, answer["error"]["name"].as_str()), (Some(1), Some("id_conflict")), "{answer}");
}

mod long {
    use super::*;

    #[test]
    fn command_that_no_server_answers_fails() {
        let folder = tempfile::tempdir().unwrap();
        let mut server = DevServer::start(&folder.path().join("dev"));
        server.stop();
        for (mode, input) in [
            ("--json", json!({"group_create": {"name": "Builds", "members": []}}).to_string()),
            ("--json", json!({"flag": {"conversation": UNKNOWN_GROUP, "pin": true}}).to_string()),
            ("--lines", "/revoke phone".to_owned()),
        ] {
            let ended = pipe(&mut chat(&server, mode), &input);
            assert!(ended.code == Some(1) && ended.errors.contains("without an answer"), "{ended:?}");
        }
    }
}
