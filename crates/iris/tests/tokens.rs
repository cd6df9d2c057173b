//! What people learn about a token that the server refuses.
#![allow(clippy::unwrap_used)]

use std::fs::{self, File};
use std::process::Stdio;

use crate::support::configured::Configured;
use crate::support::{iris, run, wait};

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
