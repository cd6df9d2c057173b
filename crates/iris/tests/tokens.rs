//! What people learn about a token that the server refuses, and the rotation of the token secret.
#![allow(clippy::unwrap_used)]

use std::fs::{self, File};
use std::process::Stdio;

use rustix::process::Signal;

use crate::support::configured::Configured;
use crate::support::{Chat, iris, run, wait};

#[test]
fn client_and_log_explain_a_token_without_a_device() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[("accept_unbound = true", "accept_unbound = false")]);
    server.start();
    let (_, token, _) =
        run(iris().args(["token", "--user", "alice", "--secret-file"]).arg(server.file("tokens.secret")));
    fs::write(server.file("token"), token).unwrap();
    let mut chat = iris();
    chat.current_dir(folder.path()).args(["chat", "--json", "--as", "alice", "--device", "phone"]);
    chat.args(["--ca", "ca.pem", "--token-file", "token", "--state", "state"]);
    chat.arg("--server").arg(server.addresses[0].to_string());
    chat.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(File::create(server.file("errors")).unwrap());
    let mut child = chat.spawn().unwrap();
    let _open_input = child.stdin.take();
    assert_eq!(wait(child), Some(1));
    let errors = fs::read_to_string(server.file("errors")).unwrap();
    assert!(errors.contains("bad_token") && errors.contains("--device DEVICE"), "{errors}");
    server.stop();
    assert!(server.log().contains("it names no device"), "{}", server.log());
}

#[test]
fn old_tokens_work_until_the_previous_secret_is_removed() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.start();
    let (secret, previous) = (server.file("tokens.secret"), server.file("tokens.secret.verify-only"));
    let (_, token, _) = run(iris().args(["token", "--user", "alice", "--secret-file"]).arg(&secret));
    fs::write(server.file("old.token"), token).unwrap();
    let log_in = || {
        let mut chat = iris();
        chat.current_dir(folder.path()).args(["chat", "--json", "--plain", "--as", "alice", "--device", "d"]);
        chat.args(["--ca", "ca.pem", "--token-file", "old.token", "--state", "state"]);
        chat.arg("--server").arg(server.addresses[0].to_string());
        chat
    };
    // The certificate's line comes before the secret is read, so only that of a further reload proves the change.
    let reload = |earlier: usize| {
        for times in [earlier + 1, earlier + 2] {
            server.signal(Signal::HUP);
            server.wait_for_log("SIGHUP: new connections get", times);
        }
    };

    let mut carol = server.plain_chat_at(server.addresses[0], "carol");
    fs::copy(&secret, &previous).unwrap();
    server.renew_secret("vutsrqponmlkjihgfedcba9876543210");
    reload(0);
    let mut alice = Chat::spawn(&mut log_in());
    alice.wait_for("synced");
    let mut bob = server.plain_chat_at(server.addresses[0], "bob");
    carol.send("bob", "before the removal");
    bob.wait_for_text("before the removal");
    assert!(carol.seen.iter().all(|event| event.get("disconnected").is_none()), "{:?}", carol.seen);

    // Carol logged in while the old secret signed, and Alice while it only verified. Only Alice gets a new token.
    let old_token = fs::read(server.file("old.token")).unwrap();
    let (_, token, _) = run(iris().args(["token", "--user", "alice", "--secret-file"]).arg(&secret));
    fs::write(server.file("old.token"), token).unwrap();
    fs::remove_file(&previous).unwrap();
    reload(2);
    assert_eq!(carol.wait_for("error")["name"], "bad_token");
    alice.wait_for("disconnected");
    alice.send("bob", "with a new token");
    bob.wait_for_text("with a new token");
    assert!(bob.seen.iter().all(|event| event.get("disconnected").is_none()), "{:?}", bob.seen);
    assert_eq!(alice.quit().1, Some(0));

    fs::write(server.file("old.token"), old_token).unwrap();
    let errors = File::create(server.file("errors")).unwrap();
    let mut child = log_in().stdin(Stdio::piped()).stdout(Stdio::null()).stderr(errors).spawn().unwrap();
    let _open_input = child.stdin.take();
    assert_eq!(wait(child), Some(1));
    assert!(fs::read_to_string(server.file("errors")).unwrap().contains("bad_token"));
}
