//! Tests of a server that has run before, and does not find its data.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::fs;

use iris_testkit::postgres::PostgresServer;
use serde_json::json;

use crate::support::configured::Configured;
use crate::support::findings::{advice, check_ok, command};
use crate::support::regions::Deployment;
use crate::support::{DevServer, iris, run};

const MISSING: &str = "the data of this server are missing";
const WITNESS: &str = "witness/iris.toml.txt";
/// Few vnodes make a start quick.
const SMALL: (&str, &str) = ("vnodes = 256", "vnodes = 4");

/// Starts the server, sends `text` to bob, and stops the server.
fn send(server: &mut Configured, text: &str) {
    server.start();
    server.chat("alice", text).ask("send", json!({"to": "bob", "text": text}), "sent");
    assert_eq!(server.stop(), Some(0));
}

/// Starts the server, and returns the texts that a new device of bob gets.
fn texts(server: &mut Configured, device: &str) -> Vec<String> {
    server.start();
    let texts = server.chat("bob", device).texts();
    assert_eq!(server.stop(), Some(0));
    texts
}

/// Runs a command for this server, and returns its exit code and its errors.
fn run_for(server: &Configured, words: &str) -> (Option<i32>, String) {
    let (code, _, errors) = run(iris().args(words.split(' ')).arg("--config").arg(server.file("iris.toml")));
    (code, errors)
}

/// Checks that the start is refused, and returns the error.
#[track_caller]
fn refusal(server: &mut Configured) -> String {
    let logged = server.log().len();
    assert!(server.launch().recv().is_err(), "the server is ready");
    assert_eq!(server.stop(), Some(1));
    let error = server.log().split_off(logged);
    assert!(error.contains(MISSING), "{error}");
    error
}

/// Removes the file that the advice says to remove.
fn remove_as_advised(advice: &str) {
    fs::remove_file(advice.split_once("remove ").unwrap().1.split([',', '\n']).next().unwrap()).unwrap();
}

fn database_section(database: &PostgresServer) -> String {
    format!(
        "[storage.postgres]\nservers = [\"{}\"]\ndatabase = \"postgres\"\nuser = \"postgres\"\nsingle_database = true\n[admin]",
        database.socket().display()
    )
}

#[test]
fn advice_about_a_missing_data_directory_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[SMALL]);
    let data = server.file("data");
    send(&mut server, "before");
    fs::rename(&data, server.file("disk")).unwrap();
    refusal(&mut server);
    assert!(!data.exists());

    // This is an empty mount point, and then the root of a new disk.
    fs::create_dir(&data).unwrap();
    refusal(&mut server);
    assert_eq!(fs::read_dir(&data).unwrap().count(), 0);
    fs::create_dir(data.join("lost+found")).unwrap();
    refusal(&mut server);
    advice(&server.doctor().1, "data", "mount their disk");

    fs::remove_dir_all(&data).unwrap();
    fs::rename(server.file("disk"), &data).unwrap();
    check_ok(&server.doctor().1, "data");
    assert_eq!(texts(&mut server, "first"), ["before"]);

    fs::rename(&data, server.file("disk")).unwrap();
    remove_as_advised(&advice(&server.doctor().1, "data", "to begin anew on purpose"));
    assert!(texts(&mut server, "second").is_empty());

    // The disk comes back, and hides the data that were begun on its mount point.
    fs::remove_dir_all(&data).unwrap();
    fs::rename(server.file("disk"), &data).unwrap();
    let error = refusal(&mut server);
    assert!(error.contains("has other data"), "{error}");
    remove_as_advised(&error);
    assert_eq!(texts(&mut server, "third"), ["before"]);
}

/// Earlier releases have left no witness.
#[test]
fn server_without_a_witness_is_protected_by_its_backups_and_gets_one_at_its_next_start() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[SMALL]);
    send(&mut server, "before");
    assert_eq!(run_for(&server, &format!("backup --to {}", server.file("backups").display())).0, Some(0));
    server.reconfigure("\n[admin]", "\n[backup]\ndirectory = \"backups\"\n[admin]");
    fs::remove_file(server.file(WITNESS)).unwrap();
    fs::remove_dir_all(server.file("data")).unwrap();
    let error = refusal(&mut server);
    assert!(error.contains("move the backups out of"), "{error}");
    let (code, _, errors) = run(iris().args(command(&error, "iris restore").split(' ').skip(1)));
    assert_eq!(code, Some(0), "{errors}");
    assert_eq!(texts(&mut server, "b"), ["before"]);
    assert!(server.file(WITNESS).exists());
}

#[test]
fn link_that_leads_nowhere_is_no_first_start() {
    let folder = tempfile::tempdir().unwrap();
    let server = Configured::new(folder.path(), &[("directory = \"data\"", "directory = \"link/data\"")]);
    std::os::unix::fs::symlink(server.file("disk"), server.file("link")).unwrap();
    let (code, error) = run_for(&server, "serve");
    assert!(code == Some(1) && error.contains("link leads nowhere"), "{error}");
    advice(&server.doctor().1, "data", "create the directory");
    fs::create_dir(server.file("disk")).unwrap();
    assert!(!server.doctor().1.contains(MISSING));
}

#[test]
fn advice_about_the_directory_of_the_witness_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[SMALL]);
    // Permissions would not keep root from writing there.
    fs::write(server.file("witness"), "").unwrap();
    send(&mut server, "before");
    assert!(server.log().contains("admin.sock.witness is still there"), "{}", server.log());
    fs::rename(server.file("data"), server.file("disk")).unwrap();
    refusal(&mut server);
    fs::rename(server.file("disk"), server.file("data")).unwrap();
    advice(&server.doctor().1, "witness", "make that directory");
    fs::remove_file(server.file("witness")).unwrap();
    fs::create_dir(server.file("witness")).unwrap();
    send(&mut server, "after");
    assert!(!server.doctor().1.contains("witness"));
    assert!(server.file(WITNESS).exists() && !server.file("admin.sock.witness").exists());
}

#[test]
fn setup_makes_no_new_master_key_for_missing_data() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, _) = Configured::set_up(folder.path(), "[own_authority]\n", &["--own-authority"]);
    server.start();
    assert_eq!(server.stop(), Some(0));
    fs::remove_dir_all(server.file("state")).unwrap();
    fs::remove_file(server.file("master.key")).unwrap();
    let (code, error) = run_for(&server, "setup localhost --own-authority");
    assert!(code == Some(1) && error.contains(MISSING), "{error}");
    assert!(!server.file("master.key").exists());
}

#[test]
fn setup_begins_no_empty_cluster_beside_the_data_of_a_single_server() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[SMALL]);
    send(&mut server, "before");
    fs::rename(server.file("iris.toml"), server.file("old.toml")).unwrap();
    let setup = format!("setup localhost --own-authority --cluster {},127.0.0.2,127.0.0.3", server.proxy);
    let (code, error) = run_for(&server, &setup);
    assert!(code == Some(1) && error.contains("iris admin import") && error.contains(WITNESS), "{error}");
    assert!(!server.file("iris.toml").exists());
}

#[test]
fn development_server_begins_anew_only_on_purpose() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(folder.path());
    server.kill();
    fs::remove_dir_all(server.data()).unwrap();
    let (code, findings, _) = run(iris().args(["doctor", "--dir"]).arg(server.directory()));
    assert_eq!(code, Some(1), "{findings}");
    server.launch();
    assert_eq!(server.wait(), Some(1));
    remove_as_advised(&advice(&findings, "data", "to begin anew on purpose"));
    server.restart();
}

#[test]
fn advice_about_an_emptied_database_helps() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let mut server = Configured::new(folder.path(), &[SMALL]);
    // A server that began on files goes on with an empty database only on purpose.
    send(&mut server, "earlier");
    server.reconfigure("directory = \"data\"\n", "");
    server.reconfigure("\n[admin]", &format!("\n{}", database_section(&database)));
    remove_as_advised(&refusal(&mut server));
    send(&mut server, "before");
    let dump = database.socket().join("dump").display().to_string();
    database.execute("pg_dump", &["--format=custom", "--schema=iris", "--file", &dump, "postgres"]);

    database.query("TRUNCATE iris.register, iris.log, iris.chunk, iris.run, iris.block");
    advice(&server.doctor().1, "data", "restore a backup of the database");
    refusal(&mut server);
    database.query("DROP SCHEMA iris CASCADE");
    let error = refusal(&mut server);
    advice(&server.doctor().1, "data", "restore a backup of the database");
    assert_eq!(database.query("SELECT count(*) FROM pg_namespace WHERE nspname = 'iris'"), "0");

    remove_as_advised(&error);
    send(&mut server, "anew");
    database.query("DROP SCHEMA iris CASCADE");
    database.execute("pg_restore", &["--dbname=postgres", &dump]);
    advice(&server.doctor().1, "data", "to go on with the other data");
    assert!(refusal(&mut server).contains("has other data"));
    let (code, _, errors) = run(iris().args(command(&error, "iris restore").split(' ').skip(1)));
    assert_eq!(code, Some(0), "{errors}");
    assert_eq!(texts(&mut server, "b"), ["before"]);
}

#[test]
fn import_replaces_missing_data_with_those_of_another_server() {
    let folder = tempfile::tempdir().unwrap();
    let [mut old, mut new] = ["old", "new"].map(|name| Configured::new(&folder.path().join(name), &[SMALL]));
    send(&mut old, "imported");
    send(&mut new, "replaced");
    fs::remove_dir_all(new.file("data")).unwrap();
    let (code, errors) = run_for(&new, &format!("admin import --from {}", old.file("iris.toml").display()));
    assert_eq!(code, Some(0), "{errors}");
    assert_eq!(texts(&mut new, "b"), ["imported"]);
}

#[test]
fn disk_that_comes_back_after_a_restore_is_refused_and_later_restores_are_not() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[SMALL]);
    let data = server.file("data");
    let succeed = |server: &Configured, words: &str, backups: &str| {
        let (code, errors) = run_for(server, &format!("{words} {}", server.file(backups).display()));
        assert_eq!(code, Some(0), "{errors}");
    };
    send(&mut server, "before");
    succeed(&server, "backup --to", "backups");
    fs::rename(&data, server.file("disk")).unwrap();
    // After the second restore, backups that know of neither would lead to a generation below that of the witness.
    succeed(&server, "restore", "backups");
    fs::remove_dir_all(&data).unwrap();
    succeed(&server, "restore", "backups");
    send(&mut server, "after");

    fs::remove_dir_all(&data).unwrap();
    fs::rename(server.file("disk"), &data).unwrap();
    let error = refusal(&mut server);
    assert!(error.contains("has generation 0") && error.contains("has run with generation 2"), "{error}");
    succeed(&server, "backup --to", "other");
    fs::remove_dir_all(&data).unwrap();
    succeed(&server, "restore", "other");
    assert_eq!(texts(&mut server, "b"), ["before"]);
    assert_eq!(fs::read_to_string(server.file(WITNESS)).unwrap().split(' ').nth(2), Some("3"));
}

#[test]
fn import_into_a_database_is_witnessed_and_so_is_its_generation() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let mut server = Configured::new(folder.path(), &[SMALL]);
    send(&mut server, "imported");
    fs::copy(server.file("iris.toml"), server.file("old.toml")).unwrap();
    server.reconfigure("directory = \"data\"\n", "");
    server.reconfigure("\n[admin]", &format!("\n{}", database_section(&database)));
    advice(&server.doctor().1, "data", "they were in a data directory");
    let import = command(&refusal(&mut server), "iris admin import").replace("--from OLD", "--from old.toml");
    assert_eq!(database.query("SELECT count(*) FROM pg_namespace WHERE nspname = 'iris'"), "0");
    let (code, _, errors) = run(iris().current_dir(folder.path()).args(import.split(' ').skip(1)));
    assert_eq!(code, Some(0), "{errors}");
    database.query("CREATE DATABASE wrong");
    server.reconfigure("\ndatabase = \"postgres\"", "\ndatabase = \"wrong\"");
    refusal(&mut server);
    server.reconfigure("\ndatabase = \"wrong\"", "\ndatabase = \"postgres\"");

    let dump = database.socket().join("dump").display().to_string();
    database.execute("pg_dump", &["--format=custom", "--schema=iris", "--file", &dump, "postgres"]);
    assert_eq!(run_for(&server, "restore --database --after-generation 1").0, Some(0));
    send(&mut server, "lost");
    database.query("DROP SCHEMA iris CASCADE");
    database.execute("pg_restore", &["--dbname=postgres", &dump]);
    let error = refusal(&mut server);
    let (code, _, errors) = run(iris().args(command(&error, "iris restore").split(' ').skip(1)));
    assert_eq!(code, Some(0), "{errors}");
    assert_eq!(texts(&mut server, "b"), ["imported"]);
}

#[test]
fn standby_core_that_has_served_creates_nothing_in_an_empty_database() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let spare = Deployment::new(folder.path()).machine("us-spare", &database);
    fs::create_dir(spare.file("witness")).unwrap();
    fs::write(spare.file(WITNESS), "postgresql 0123456789abcdef 1\n").unwrap();
    let (code, _, errors) = run(&mut spare.command());
    assert!(code == Some(1) && errors.contains(MISSING), "{errors}");
    assert_eq!(database.query("SELECT count(*) FROM pg_namespace WHERE nspname = 'iris'"), "0");
}
