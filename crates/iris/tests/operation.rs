//! Tests of an operator's tasks: renewal of certificates and secrets, closed outputs, logs, and backups.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::io::{Read, Write};
use std::net::TcpStream;
use std::process::{Command, Stdio};

use rustix::process::Signal;

use crate::support;
use crate::support::configured::Configured;
use crate::support::watch::wait_for_file;
use crate::support::{DevServer, PATIENCE, iris, run};

fn readiness(server: &Configured) -> String {
    let mut stream = TcpStream::connect(server.addresses[2]).unwrap();
    stream.set_read_timeout(Some(PATIENCE)).unwrap();
    write!(stream, "GET /readyz HTTP/1.1\r\nHost: iris\r\nConnection: close\r\n\r\n").unwrap();
    let mut text = String::new();
    stream.read_to_string(&mut text).unwrap();
    assert!(text.starts_with("HTTP/1.1 200 "), "{text}");
    text.split("\r\n\r\n").nth(1).unwrap().to_owned()
}

/// A renewed certificate is used for new connections of both listeners. Open connections continue.
#[test]
fn renewed_certificate_and_secret_are_used_after_sighup() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.start();
    let mut alice = server.chat("alice", "phone");
    let new = Configured::new(&folder.path().join("new"), &[]);
    std::fs::rename(new.file("server.pem"), new.file("fullchain.pem")).unwrap();
    std::fs::rename(new.file("server.key"), new.file("privkey.pem")).unwrap();
    std::fs::copy(server.file("tokens.secret"), server.file("tokens.secret.verify-only")).unwrap();
    server.renew_secret("another secret: 0123456789abcdef");
    let paths = [
        ("/etc/letsencrypt/live/chat.example.org", new.directory.clone()),
        ("/etc/iris", server.directory.clone()),
        // The package manager would create this user. The test uses the current one.
        ("-o iris ", "".into()),
    ];
    for command in commands(include_str!("../../../docs/operate/renew-the-certificate.md")) {
        if command == "systemctl kill --signal=HUP iris" {
            let (code, findings) = server.doctor();
            assert_eq!(code, Some(1), "{findings}");
            assert_eq!(findings.matches("still shows another certificate").count(), 2, "{findings}");
            server.signal(Signal::HUP);
        } else {
            execute(command, &paths);
        }
    }
    server.wait_for_log("new connections get the certificate", 1);
    let (code, findings) = server.doctor();
    assert_eq!(code, Some(0), "{findings}");
    assert_eq!(findings.matches("shows this certificate").count(), 2, "{findings}");

    // The new token secret is used as well. A connection whose token was made with the previous secret continues.
    std::fs::copy(new.file("ca.pem"), server.file("ca.pem")).unwrap();
    let mut bob = server.chat("bob", "phone");
    alice.send("bob", "still here");
    bob.wait_for_text("still here");
    assert!(alice.seen.iter().all(|event| event.get("disconnected").is_none()), "{:?}", alice.seen);
}

#[test]
fn files_that_cannot_be_used_change_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.start();
    let before = std::fs::read(server.file("server.pem")).unwrap();
    let other = Configured::new(&folder.path().join("other"), &[]);
    // An unfinished renewal: the certificate is new, but the key is still the old one.
    std::fs::copy(other.file("server.pem"), server.file("server.pem")).unwrap();
    server.renew_secret("short");
    server.signal(Signal::HUP);
    server.wait_for_log("of before stays in use", 2);
    server.wait_for_log("mend the file and send SIGHUP again", 2);
    std::fs::write(server.file("server.pem"), before).unwrap();
    server.renew_secret("0123456789abcdefghijklmnopqrstuv");
    assert_eq!(server.doctor().0, Some(0), "{:?}", server.doctor());
    server.chat("alice", "phone");
}

#[test]
fn end_of_a_certificate_is_reported_everywhere() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.start();
    assert_eq!(readiness(&server), "ready\n");
    assert_eq!(server.stop(), Some(0));
    assert!(!server.log().contains("certificate"), "{}", server.log());
    for (days, says, code) in [(13, "ends on", Some(0)), (-1, "ended on", Some(1))] {
        server.renew_certificate(days);
        server.start();
        server.wait_for_log(&format!("the certificate {says}"), 1);
        assert!(readiness(&server).contains(says));
        let (seen, findings) = server.doctor();
        assert_eq!(seen, code, "{findings}");
        // The finding appears three times: for the file and for both listeners.
        assert_eq!(findings.matches(says).count(), 3, "{findings}");
        assert_eq!(server.stop(), Some(0));
    }
}

/// The log has one readable line for each important event.
#[test]
fn log_tells_start_stop_and_administration() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.start();
    assert_eq!(server.doctor().0, Some(0));
    let config = server.file("iris.toml");
    let (code, ..) = run(iris().args(["admin", "revoke", "--user", "alice", "--config"]).arg(config));
    assert_eq!(code, Some(0));
    assert_eq!(server.stop(), Some(0));
    let log = server.log();
    let (sizes, rest) = log.split_once('\n').unwrap();
    assert!(sizes.contains("MiB for tables and caches"), "{log}");
    let lines: Vec<&str> = rest.lines().collect();
    assert_eq!(lines.len(), 5, "{log}");
    assert!(
        lines[0].contains("the data are those of cluster ") && lines[0].ends_with("generation 0"),
        "{log}"
    );
    assert!(lines[1].contains("this server holds first keys"), "{log}");
    assert!(lines[2].contains(&format!("serves clients at {}", server.addresses[0])), "{log}");
    assert!(lines[3].contains("every token issued to alice so far is refused"), "{log}");
    assert!(lines[4].ends_with("stopped"), "{log}");
    assert!(!log.contains('\u{1b}'), "colours in a file: {log}");
}

/// Returns the writing end of a pipe that nobody reads.
fn unread() -> Stdio {
    let (_, writer) = std::io::pipe().unwrap();
    writer.into()
}

#[test]
fn closed_outputs_end_no_server_and_no_command() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::new(folder.path());
    let mut child = iris()
        .args(["dev", "--listen", "127.0.0.1:0", "--dir"])
        .arg(server.directory())
        .stdout(unread())
        .stderr(unread())
        .spawn()
        .unwrap();
    wait_for_file(&server.directory().join("ready.json"), &child);
    // The server writes each revocation to its log. It continues although nobody reads its output.
    let directory = server.directory().to_str().unwrap();
    for _ in 0..2 {
        let revoked = run(iris().args(["admin", "revoke", "--user", "bob", "--dir", directory]));
        assert_eq!(revoked.0, Some(0), "{revoked:?}");
    }
    server.chat("alice", "phone").wait_for("synced");
    for command in [
        &["token", "--user", "alice", "--dir", directory][..],
        &["doctor", "--dir", directory],
        &["admin", "revoke", "--user", "bob", "--dir", directory],
        &["serve", "--print-config"],
        &["--help"],
    ] {
        let output = iris().args(command).stdout(unread()).output().unwrap();
        let errors = String::from_utf8(output.stderr).unwrap();
        assert_eq!((output.status.code(), errors.as_str()), (Some(0), ""), "{command:?}");
        // If an error message cannot be printed, the exit code still reports the error.
        let failed =
            iris().args(["token", "--user", "alice", "--secret-file", "/nowhere"]).stderr(unread()).status();
        assert_eq!(failed.unwrap().code(), Some(1));
    }
    let full = std::fs::File::options().write(true).open("/dev/full").unwrap();
    let lost = iris().args(["token", "--user", "alice", "--dir", directory]).stdout(full).output().unwrap();
    assert_eq!(lost.status.code(), Some(1), "a token that could not be written");
    let _ = child.kill();
    let _ = child.wait();
}

/// Without the master key the server would not start, so `iris doctor` reports this. The advice must not make anything
/// worse.
#[test]
fn doctor_finds_a_missing_master_key() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    std::fs::rename(server.file("master.key"), server.file("kept")).unwrap();
    let (code, findings) = server.doctor();
    assert_eq!(code, Some(1), "{findings}");
    assert!(findings.contains("make one with"), "{findings}");
    std::fs::rename(server.file("kept"), server.file("master.key")).unwrap();
    server.start();
    assert_eq!(server.stop(), Some(0));
    let (code, findings) = server.doctor();
    assert_eq!(code, Some(0), "{findings}");
    assert!(findings.contains(" GMT, not before the data"), "{findings}");

    std::fs::rename(server.file("master.key"), server.file("kept")).unwrap();
    let (code, findings) = server.doctor();
    assert_eq!(code, Some(1), "{findings}");
    assert!(findings.contains("put the file back") && !findings.contains("make one"), "{findings}");
    support::write_private(&server.file("master.key"), "fedcba9876543210".repeat(4).as_bytes());
    let (code, findings) = server.doctor();
    assert_eq!(code, Some(1), "another key does not open the data: {findings}");
}

/// Returns the commands in the code blocks of a document.
fn commands(document: &str) -> impl Iterator<Item = &str> {
    document.split("```sh\n").skip(1).filter_map(|block| block.split("```").next()).flat_map(str::lines)
}

/// Runs a command of a document, with the paths in it replaced by those of this test.
fn execute(command: &str, paths: &[(&str, std::path::PathBuf)]) {
    let command = paths.iter().fold(command.to_owned(), |command, (documented, path)| {
        command.replace(documented, path.to_str().unwrap())
    });
    let command = match command.strip_prefix("iris ") {
        Some(arguments) => format!("{} {arguments}", env!("CARGO_BIN_EXE_iris")),
        None => command,
    };
    let status = Command::new("sh").args(["-ec", &command]).status().unwrap();
    assert!(status.success(), "{command}");
}

/// Runs the commands of `docs/operate/back-up.md`, with the paths and the service of this test.
#[test]
fn backup_as_documented_is_served_again() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(&folder.path().join("etc"), &[]);
    server.start();
    server.chat("bob", "phone").quit();
    let mut alice = server.chat("alice", "phone");
    alice.send("bob", "before the backup");
    alice.wait_for("sent");
    let paths = [
        ("/etc/iris/iris.toml", server.file("iris.toml")),
        ("/var/lib/iris", folder.path().join("etc")),
        ("/var/backups/iris", folder.path().join("backups")),
    ];
    for command in commands(include_str!("../../../docs/operate/back-up.md")) {
        match command {
            "systemctl stop iris" => assert_eq!(server.stop(), Some(0)),
            "systemctl start iris" => server.start(),
            _ => execute(command.trim_start_matches("runuser -u iris -- "), &paths),
        }
    }
    assert_eq!(server.chat("bob", "phone").texts(), ["before the backup"]);
}
