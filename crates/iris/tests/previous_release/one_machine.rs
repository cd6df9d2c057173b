//! A single server, on files and on PostgreSQL.

use std::path::Path;

use iris_testkit::postgres::PostgresServer;
use serde_json::{Value, json};

use super::release::{Release, from_each_release};
use super::{DOCUMENT, NEWEST, Traffic, command, documented, old_client};
use crate::support::configured::Configured;
use crate::support::this_program;

/// Starts the release. The server keeps its address, so that clients find it after a restart.
fn start_release(release: Release, server: &mut Configured) -> Traffic {
    server.reconfigure("127.0.0.1:0", &format!("{}:17443", server.proxy));
    server.start();
    let mut traffic = Traffic::start(
        release,
        server,
        &server.file("iris.toml"),
        &["alice", "bob", "carol"],
        &[server.addresses[0]],
    );
    traffic.check();
    traffic
}

/// Gives a server on PostgreSQL a file store.
fn keep_files(release: Release, server: &mut Configured) {
    server.reconfigure(
        "\n[storage.postgres]",
        &format!("\n{}[storage.postgres]", release.files_section("files")),
    );
}

fn start(server: &mut Configured, program: &Path) {
    program.clone_into(&mut server.program);
    server.start();
}

fn server_on_files_upgrades_by_itself_and_the_release_restores_its_backup(release: Release) {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::of_program(release.program(), folder.path(), &[]);
    let configuration = server.file("iris.toml");
    let mut traffic = start_release(release, &mut server);
    let before = traffic.sent;
    server.kill();
    traffic.send();
    start(&mut server, &this_program());
    traffic.check();
    traffic.check_history();
    assert!(
        documented("upgrade", &configuration).unwrap().contains(&format!("The data have format {NEWEST}."))
    );
    command(&this_program(), &["admin", "revoke", "--user", "carol", "--device", "d"], &configuration)
        .unwrap();
    let group = traffic.group.clone();
    drop(traffic);
    assert_eq!(server.stop(), Some(0));
    let refusal = command(&release.program(), &["serve"], &configuration).unwrap_err();
    assert!(refusal.contains(&format!("the data have format {NEWEST}")), "{refusal}");

    assert!(DOCUMENT.contains("iris restore /var/lib/iris/data-upgraded/upgrade-backups --at NAME --config"));
    let log = server.log();
    let state = format!("has the data as version {}", release.version);
    let line = log.lines().find(|line| line.contains(&state)).unwrap();
    let name = line.split(' ').skip_while(|word| *word != "backup").nth(1).unwrap();
    std::fs::rename(server.file("data"), server.file("data-upgraded")).unwrap();
    let backups = server.file("data-upgraded/upgrade-backups");
    command(&release.program(), &["restore", backups.to_str().unwrap(), "--at", name], &configuration)
        .unwrap();
    assert!(DOCUMENT.contains("runuser -u iris -- mkdir -p /var/lib/iris/data/upgrade-backups/since"));
    std::fs::create_dir_all(server.file("data/upgrade-backups/since")).unwrap();
    start(&mut server, &release.program());
    let mut bob = old_client(release, &server, "bob", &[server.addresses[0]]);
    bob.wait_for("synced");
    let from = bob.seen.len();
    bob.ask("history", json!({"group": group, "limit": 100}), "history_end");
    let messages = bob.seen[from..].iter().map(|event| &event["message"]);
    let old = messages.filter(|message| message["history"] == true);
    let texts: Vec<&str> = old.filter_map(|message| message["text"].as_str()).collect();
    assert_eq!(texts, (0..before).map(|number| format!("group {number}")).collect::<Vec<_>>());
    let mut carol = old_client(release, &server, "carol", &[server.addresses[0]]);
    assert_eq!(carol.wait_for("error")["name"], "device_revoked");
    command(&release.program(), &["admin", "revoke", "--user", "bob", "--device", "d"], &configuration)
        .unwrap();
    assert!(!server.log().contains("not recorded beside the backups"), "{}", server.log());

    assert_eq!(server.stop(), Some(0));
    start(&mut server, &this_program());
    assert!(
        documented("upgrade", &configuration).unwrap().contains(&format!("The data have format {NEWEST}."))
    );
}

fn server_on_postgresql_can_be_taken_back_until_the_operator_finishes(release: Release) {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let mut server = Configured::on_database(release.program(), folder.path(), &database, "postgres");
    keep_files(release, &mut server);
    let configuration = server.file("iris.toml");
    let mut traffic = start_release(release, &mut server);
    for program in [this_program(), release.program(), this_program()] {
        traffic.send();
        server.kill();
        start(&mut server, &program);
        traffic.check();
    }
    let retention = ["admin", "settings", "--set", "retention_days=30"];
    if release == Release::V0_2 {
        let refusal = command(&this_program(), &retention, &configuration).unwrap_err();
        assert!(refusal.contains("only after `iris upgrade --finish`"), "{refusal}");
    }
    documented("upgrade --finish", &configuration).unwrap();
    command(&this_program(), &retention, &configuration).unwrap();
    server.wait_for_log("days to keep messages: 30", 1);
    traffic.check();
    traffic.check_history();
    assert_eq!(server.stop(), Some(0));
    let refusal = command(&release.program(), &["serve"], &configuration).unwrap_err();
    assert!(refusal.contains("are for another version of Iris"), "{refusal}");
}

from_each_release!(
    server_on_files_upgrades_by_itself_and_the_release_restores_its_backup,
    server_on_postgresql_can_be_taken_back_until_the_operator_finishes,
);

#[test]
fn webhook_and_api_key_of_0_3_outlast_an_erasure_until_they_are_ended() {
    let release = Release::LATEST;
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::of_program(release.program(), folder.path(), &[]);
    let configuration = server.file("iris.toml");
    drop(start_release(release, &mut server));
    server.kill();
    start(&mut server, &this_program());
    let admin = |words: &str| {
        let arguments: Vec<&str> = ["admin"].into_iter().chain(words.split(' ')).collect();
        command(&this_program(), &arguments, &configuration).unwrap()
    };
    admin("suspend --user carol");
    admin("erase --now --user carol");
    let listed = admin("secrets list --user carol --json");
    let secrets: Vec<Value> = listed.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let states: Vec<&Value> = secrets.iter().map(|secret| &secret["maker_state"]).collect();
    assert_eq!(states, ["erased", "unknown"]);
    admin(&format!("secrets end --group {} --webhook CI", secrets[0]["group"].as_str().unwrap()));
    assert_eq!(admin("secrets list --left-behind --json"), "");
}

#[test]
fn finished_server_on_postgresql_goes_back_with_a_backup_that_this_version_has_made() {
    let release = Release::LATEST;
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let mut server = Configured::on_database(release.program(), folder.path(), &database, "postgres");
    keep_files(release, &mut server);
    let configuration = server.file("iris.toml");
    let backups = server.file("backups");
    let mut traffic = start_release(release, &mut server);
    server.kill();
    start(&mut server, &this_program());
    traffic.check();
    traffic.chats.clear();
    command(&this_program(), &["backup", "--to", backups.to_str().unwrap()], &configuration).unwrap();
    documented("upgrade --finish", &configuration).unwrap();
    assert_eq!(server.stop(), Some(0));

    database.query("DROP SCHEMA iris CASCADE");
    std::fs::remove_dir_all(server.file("files")).unwrap();
    command(&this_program(), &["restore", backups.to_str().unwrap()], &configuration).unwrap();
    start(&mut server, &release.program());
    traffic.check_restored(release, &server, server.addresses[0]);
}
