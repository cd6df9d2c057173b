//! `iris setup --cluster` on a single server. `deploy/test/move.sh` does the same with three machines, systemd and Patroni.

use std::fs;

use iris_testkit::postgres::PostgresServer;
use serde_json::json;

use super::cluster::{first, url};
use crate::support::configured::Configured;
use crate::support::{PATIENCE, iris, run};

#[test]
fn move_resumes_and_never_lets_both_servers_start() {
    let folder = tempfile::tempdir().unwrap();
    let [backups, files, note, saved] =
        ["backups", "files", "note", "saved"].map(|name| folder.path().join(name));
    fs::create_dir(&backups).unwrap();
    fs::create_dir(&files).unwrap();
    fs::write(&note, "contents").unwrap();
    let sections = "worker.vnodes = 4\nbackup.directory = 'backups'\n[own_authority]\n";
    let (mut server, _) = Configured::set_up(folder.path(), sections, &["--own-authority"]);
    fs::copy(server.file("authority.pem"), server.file("ca.pem")).unwrap();
    let database = PostgresServer::start("");
    let url = url(&database, "&single_database=true");
    let address = server.proxy.to_string();
    let set_up = |more: &[&str], code: i32, words: &str| {
        let (found, output, errors) = run(first(folder.path(), &address, &["--database", &url]).args(more));
        assert!(
            found == Some(code) && (output.clone() + &errors).contains(words),
            "{words}: {output}{errors}"
        );
        assert!(!errors.contains("cannot be restored"), "{errors}");
    };
    let check_refused = |line: &str, words: &str| {
        let (code, _, errors) = run(iris().args(line.split(' ')).current_dir(folder.path()));
        assert!(code == Some(1) && errors.contains(words), "{line}: {errors}");
    };
    let agreed = ["--files", files.to_str().unwrap(), "--yes"];

    set_up(&agreed, 1, "has no data to move");
    server.start();
    server.chat("bob", "d").quit();
    set_up(&["--yes"], 1, "give --files");
    set_up(&["--files", note.to_str().unwrap()], 1, "neither a directory nor a file with the section");
    set_up(&["--files", server.file("state/data").to_str().unwrap()], 1, "is in the data directory");
    set_up(&agreed[..2], 1, "add --yes");
    assert!(!server.file("cluster-ca.pem").exists());
    set_up(&agreed, 1, "stop it, and repeat");
    set_up(&["--files", folder.path().to_str().unwrap()], 1, "has begun with other arguments");
    check_refused("serve --config cluster.toml", "waits for the data of a single server");
    let sent = server.chat("alice", "d").ask(
        "send",
        json!({"to": "bob", "text": "late", "file": {"path": note}}),
        "sent",
    );
    server.kill();
    // Backups of 0.3 have no label.
    let labels = fs::read_dir(&backups).unwrap().map(|entry| entry.unwrap().path().join("label"));
    assert!(labels.filter(|label| fs::remove_file(label).is_ok()).count() > 0);

    // The command ends between the point of no return and the switch.
    fs::create_dir(server.file("single.toml")).unwrap();
    set_up(&agreed, 1, "single.toml");
    check_refused("serve --config iris.toml", "have moved to a cluster");
    assert_eq!(database.query("SELECT count(*) FROM iris.register WHERE key = 'database-backups'"), "1");
    fs::remove_dir(server.file("single.toml")).unwrap();
    set_up(&agreed, 0, "The server has moved");
    check_refused("backup --to backups --config single.toml", "have moved to a cluster");
    // A snapshot of the disk lacks this file.
    fs::remove_file(server.file("state/data/moved")).unwrap();
    check_refused("serve --config single.toml", "have moved to a cluster");
    fs::remove_dir_all(server.file("state/data")).unwrap();
    check_refused("serve --config single.toml", "the data of this server are missing");

    let text = fs::read_to_string(server.file("iris.toml")).unwrap();
    server.replace_configuration(text.split_once('\n').unwrap().1.to_owned());
    let lines = server.launch();
    let ready = lines.recv_timeout(PATIENCE).unwrap();
    let address = ready.split([' ', ';']).find_map(|word| word.parse().ok()).unwrap();
    let mut bob = server.chat_at(address, "bob", "d");
    let message = json!({"from": "alice", "id": sent["id"]});
    bob.ask("download", json!({"with": "alice", "message": message, "path": saved}), "downloaded");
    assert_eq!(fs::read_to_string(saved).unwrap(), "contents");
}
