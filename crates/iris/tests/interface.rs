//! Tests that programs for earlier releases keep working. `releases/README.md` has the rules.

#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

#[allow(deprecated)]
#[path = "../../../releases/0.1/rust/program.rs"]
mod program_0_1;
#[path = "../../../releases/0.2/rust/program.rs"]
mod program_0_2;
#[path = "../../../releases/0.3/rust/program.rs"]
mod program_0_3;

use std::path::Path;

use iris_client::{DeviceId, Encryption, Options, TokenSource, Trust, UserId};
use iris_interface::Releases;

use crate::support::{DevServer, PATIENCE, iris, write_private};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

fn releases() -> anyhow::Result<Releases> {
    Releases::read(&Path::new(ROOT).join("releases"))
}

fn options(server: &DevServer, user: &str) -> Options {
    let token = iris().args(["token", "--user", user, "--dir"]).arg(server.directory()).output().unwrap();
    let token_file = server.directory().join(format!("{user}.token"));
    std::fs::write(&token_file, token.stdout).unwrap();
    let ready = server.ready();
    Options::new(
        ready["address"].as_str().unwrap(),
        Trust::File(ready["ca_file"].as_str().unwrap().into()),
        TokenSource::File(token_file),
        UserId::new(user).unwrap(),
        DeviceId::new("laptop").unwrap(),
        server.directory().join(user),
    )
}

#[test]
fn binary_has_the_listed_interface_and_that_of_each_release() -> anyhow::Result<()> {
    let releases = releases()?;
    releases.check(&iris_interface::of_binary(env!("CARGO_BIN_EXE_iris").as_ref(), ROOT.as_ref(), &releases)?)
}

#[test]
fn python_package_has_the_listed_interface_and_that_of_each_release() -> anyhow::Result<()> {
    releases()?.check(&iris_interface::of_python_package(ROOT.as_ref())?)
}

/// Covers the Rust SDK, too, whose listing only `cargo xtask interface` makes anew.
#[test]
fn written_listing_breaks_no_release() -> anyhow::Result<()> {
    let releases = releases()?;
    releases.check(&releases.current()?)
}

#[tokio::test]
async fn rust_program_of_0_1_runs() {
    let directory = tempfile::tempdir().unwrap();
    let server = DevServer::start(directory.path());
    let plain = |user| Options { encryption: Encryption::PlainText, ..options(&server, user) };
    // Spawning also proves that the futures of the SDK are `Send`, which no signature shows.
    let program = tokio::spawn(program_0_1::run(plain("alice"), plain("bob")));
    tokio::time::timeout(PATIENCE, program).await.unwrap().unwrap().unwrap();
}

#[tokio::test]
async fn rust_program_of_0_2_runs() {
    let directory = tempfile::tempdir().unwrap();
    let server = DevServer::start(directory.path());
    let program = tokio::spawn(program_0_2::run(options(&server, "alice"), options(&server, "bob")));
    tokio::time::timeout(PATIENCE, program).await.unwrap().unwrap().unwrap();
}

#[tokio::test]
async fn rust_program_of_0_3_runs() {
    let directory = tempfile::tempdir().unwrap();
    let server = DevServer::start(directory.path());
    let folder = directory.path().to_owned();
    let create = ["admin", "bot", "create", "robot", "--scope", "chat", "--dir"];
    write_private(&folder.join("bot.key"), &iris().args(create).arg(&folder).output().unwrap().stdout);
    let [alice, bot] = ["alice", "robot"].map(|user| options(&server, user));
    let program = tokio::spawn(async move { program_0_3::run(alice, bot, &folder).await });
    tokio::time::timeout(PATIENCE, program).await.unwrap().unwrap().unwrap();
}
