//! Tests of a server that has its data in PostgreSQL. The database is real, and is killed like the server.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::time::Duration;

use iris_testkit::postgres::PostgresServer;
use iris_types::limits::RETRY_CAP_MS;
use serde_json::json;

use crate::support::configured::Configured;
use crate::support::{DevServer, PATIENCE, iris, run};

/// Returns the settings for a database on this server.
fn settings(database: &PostgresServer) -> String {
    format!(
        "servers = [\"{}\"]\ndatabase = \"postgres\"\nuser = \"postgres\"\nsingle_database = true\n",
        database.socket().display()
    )
}

/// MSG-3, MSG-4, NFR-8: the clients continue by themselves. No message is lost, doubled or out of order.
#[test]
fn chat_survives_the_death_of_server_and_database() {
    let folder = tempfile::tempdir().unwrap();
    let mut database = PostgresServer::start("");
    let mut server = DevServer::new(&folder.path().join("dev"))
        .overridden(&format!("[worker]\nflush_interval_ms = 500\n[postgres]\n{}", settings(&database)))
        .started();
    let (mut alice, mut bob) = (server.chat("alice", "a"), server.chat("bob", "b"));
    alice.wait_for("synced");
    bob.wait_for("synced");
    // Each short connection doubles the wait for the next one, up to this limit while Bob only reads.
    bob.patience += Duration::from_millis(RETRY_CAP_MS);
    let mut expected = Vec::new();
    for round in 0..4 {
        for number in 0..30 {
            let text = format!("{round}-{number}");
            alice.send("bob", &text);
            expected.push(text);
        }
        bob.wait_for_text(&format!("{round}-5"));
        if round % 2 == 0 {
            database.kill();
            database.restart();
        } else {
            server.kill();
            server.restart();
        }
    }
    let last = expected.last().cloned().unwrap();
    bob.wait_for_text(&last);
    assert_eq!(bob.texts(), expected);
    assert_eq!(server.stop(), Some(0));
    server.restart();
    bob.seen.clear();
    // A query shortens the wait for the next connection.
    bob.patience = PATIENCE;
    bob.command(&json!({"history": {"with": "alice", "limit": 1_000}}));
    assert_eq!(bob.wait_for("history_end")["count"], json!(expected.len()));
    assert!(!server.data().exists(), "nothing is in files");
}

/// ARC-3: a missing standby holds up guaranteed messages, and nothing else.
#[test]
fn guaranteed_message_waits_for_a_stopped_standby_while_the_chat_goes_on() {
    let folder = tempfile::tempdir().unwrap();
    let primary = PostgresServer::start("");
    primary.configure("synchronous_standby_names = 'ANY 1 (one, two)'");
    let [_one, mut two] = ["one", "two"].map(|name| primary.standby(name));
    primary.reload();
    primary.wait_until("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'", "2");
    let section =
        format!("[storage.postgres]\n{}\n[admin]", settings(&primary).replace("single_database = true", ""));
    let mut server = Configured::new(folder.path(), &[("directory = \"data\"\n", ""), ("[admin]", &section)]);
    server.start();
    let (mut alice, mut bob) = (server.chat("alice", "a"), server.chat("bob", "b"));
    let send = |text: &str, durability: &str| json!({"to": "bob", "text": text, "durability": durability});
    assert_eq!(alice.ask("send", send("all", "guaranteed"), "sent")["durability"], "guaranteed");

    two.kill();
    alice.command(&json!({"send": send("held", "guaranteed"), "ref": "held"}));
    server.wait_for_log("the standby two is not connected", 1);
    let plain = alice.ask("send", send("plain", "quorum"), "sent");
    assert_eq!((&plain["seq"], plain.get("durability")), (&json!(3), None));
    assert_eq!(alice.ask("send", send("loose", "best_effort"), "accepted").get("code"), None);
    bob.wait_for_text("loose");
    assert!(alice.seen.iter().all(|event| event["sent"]["ref"] != "held"), "{:?}", alice.seen);

    two.restart();
    let held = alice.wait_until("sent", |sent| sent["ref"] == "held");
    assert_eq!((&held["seq"], &held["durability"]), (&json!(2), &json!("guaranteed")));
    assert_eq!(
        alice.seen.iter().filter(|event| event.get("sent").is_some()).count(),
        3,
        "not the accepted one"
    );
    alice.ask("send", send("last", "quorum"), "sent");
    bob.wait_for_text("last");
    assert_eq!(bob.texts(), ["all", "held", "plain", "loose", "last"]);
}

fn get(server: &Configured, path: &str) -> String {
    use std::io::{Read as _, Write as _};
    let mut stream = std::net::TcpStream::connect(server.addresses[2]).unwrap();
    write!(stream, "GET {path} HTTP/1.0\r\n\r\n").unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).unwrap();
    answer
}

#[test]
fn operator_is_told_about_the_database() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let section = format!("[storage.postgres]\n{}\n", settings(&database));
    let mut server = Configured::new(
        folder.path(),
        &[("directory = \"data\"\n", ""), ("[admin]", &(section + "[admin]"))],
    );
    server.start();
    let (code, findings) = server.doctor();
    assert_eq!(code, Some(0), "{findings}");
    assert!(findings.contains("ok       database       postgres at /"), "{findings}");
    let (code, _, error) = run(iris()
        .args(["repair", "--from"])
        .arg(folder.path())
        .arg("--config")
        .arg(server.file("iris.toml")));
    assert_eq!(code, Some(1));
    assert!(error.contains("pg_amcheck"), "{error}");
    assert!(get(&server, "/readyz").contains(" 200 "));
    database.freeze();
    server.wait_for_log("the database does not answer", 1);
    assert!(get(&server, "/readyz").contains("503 Service Unavailable"));
    database.resume();
    server.wait_for_log("the database answers again", 1);
    assert!(get(&server, "/readyz").contains(" 200 "));
    assert_eq!(server.stop(), Some(0));
    database.query("UPDATE iris.version SET version = 7");
    let (code, findings) = server.doctor();
    assert_eq!(code, Some(1));
    assert!(findings.contains("are for another version of Iris"), "{findings}");
}

#[test]
fn signals_stop_a_server_whose_database_is_away() {
    let folder = tempfile::tempdir().unwrap();
    let mut database = PostgresServer::start("");
    let section = format!("[storage.postgres]\n{}\n[admin]", settings(&database));
    let mut server = Configured::new(folder.path(), &[("directory = \"data\"\n", ""), ("[admin]", &section)]);
    server.start();
    let mut alice = server.chat("alice", "a");
    alice.ask("send", json!({"to": "bob", "text": "not flushed yet"}), "sent");
    database.kill();
    server.signal(rustix::process::Signal::INT);
    alice.wait_for("disconnected");
    assert_eq!(server.stop(), Some(0));
    assert!(server.log().contains("second signal"), "{}", server.log());
    server.launch();
    server.wait_for_log("waiting for the database", 1);
    assert_eq!(server.stop(), Some(0));
    assert!(server.log().contains("stopped during the start"), "{}", server.log());
}

fn import(from: &Configured, to: &Configured) -> (Option<i32>, String, String) {
    let (from, to) = (from.file("iris.toml"), to.file("iris.toml"));
    run(iris().args(["admin", "import", "--from"]).arg(from).arg("--config").arg(to))
}

#[test]
fn import_from_a_server_without_data_is_refused_and_creates_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let section = format!("[storage.postgres]\n{}\n[admin]", settings(&database));
    let mut files = Configured::new(&folder.path().join("files"), &[]);
    let tables = Configured::new(
        &folder.path().join("tables"),
        &[("directory = \"data\"\n", ""), ("[admin]", &section)],
    );
    let refused = |from: &Configured, to: &Configured| {
        let (code, _, error) = import(from, to);
        assert!(code == Some(1) && error.contains("the other server has no data"), "{error}");
    };
    refused(&files, &tables);
    refused(&tables, &files);
    assert!(!files.file("data").exists());
    files.start();
    assert_eq!(files.stop(), Some(0));
    refused(&files, &tables);
    // This fails if the schema exists.
    database.query("CREATE SCHEMA iris");
}

/// MSG-2, NFR-8: whoever began on one machine moves to PostgreSQL, and back, with everything that was acknowledged.
#[test]
fn data_moves_between_files_and_database() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let section = format!("[storage.postgres]\n{}\n[admin]", settings(&database));
    let mut old = Configured::new(&folder.path().join("old"), &[]);
    let mut new =
        Configured::new(&folder.path().join("new"), &[("directory = \"data\"\n", ""), ("[admin]", &section)]);
    let mut back = Configured::new(&folder.path().join("back"), &[]);
    old.start();
    let mut alice = old.chat("alice", "a");
    let texts: Vec<String> = (0..90).map(|number| format!("message {number}")).collect();
    for text in &texts {
        alice.send("bob", text);
    }
    for _ in &texts {
        alice.wait_for("sent");
    }
    // The log has what was not flushed.
    old.kill();
    // The first attempt ends after the runs. No server starts then, and the second attempt goes on. The tables are made by
    // `iris doctor`, which opens the database as a server does.
    let (code, _, error) = run(iris().args(["doctor", "--config"]).arg(new.file("iris.toml")));
    assert_eq!(code, Some(0), "{error}");
    database.query("ALTER TABLE iris.register ADD CONSTRAINT broken CHECK (key NOT LIKE 'vnode/%')");
    let (code, _, error) = import(&old, &new);
    assert_eq!(code, Some(1), "{error}");
    let (code, _, error) = run(iris().args(["serve", "--config"]).arg(new.file("iris.toml")));
    assert_eq!(code, Some(1));
    assert!(error.contains("the import into this store was interrupted"), "{error}");
    database.query("ALTER TABLE iris.register DROP CONSTRAINT broken");
    // A register that the other server does not have keeps the copy from being whole.
    database.query("INSERT INTO iris.register VALUES ('stray', 1, '')");
    let (code, _, error) = import(&old, &new);
    assert!(code == Some(1) && error.contains("the register stray differs"), "{error}");
    database.query("DELETE FROM iris.register WHERE key = 'stray'");
    let (code, said, error) = import(&old, &new);
    assert_eq!(code, Some(0), "{error}");
    assert!(said.contains("copied 256 vnodes") && said.contains("(0 runs were new)"), "{said}");
    new.start();
    let mut bob = new.chat("bob", "b");
    assert_eq!(bob.texts(), texts);
    bob.ask("send", json!({"to": "carol", "text": "from the database"}), "sent");
    assert_eq!(new.stop(), Some(0));
    let (code, _, error) = import(&old, &new);
    assert_eq!(code, Some(1));
    assert!(error.contains("there are data already"), "{error}");
    let (code, said, error) = import(&new, &back);
    assert_eq!(code, Some(0), "{said}{error}");
    back.start();
    assert_eq!(back.chat("carol", "c").texts(), ["from the database"]);
    assert_eq!(back.stop(), Some(0));
}

#[test]
fn restored_database_takes_the_next_generation_and_keeps_its_number_of_vnodes() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let section = format!("[storage.postgres]\n{}\n[admin]", settings(&database));
    let changes = [("directory = \"data\"\n", ""), ("[admin]", section.as_str())];
    let mut server = Configured::new(folder.path(), &changes);
    let file = server.file("iris.toml");
    let restore =
        |more: &[&str]| run(iris().args(["restore", "--database", "--config"]).arg(&file).args(more));
    let (code, _, error) = restore(&[]);
    assert!(code == Some(1) && error.contains("no server has ever started"), "{error}");
    server.start();
    server.chat("alice", "a").ask("send", json!({"to": "bob", "text": "only in the log"}), "sent");
    server.kill();
    for (more, generation) in [(&[][..], "generation 1"), (&["--after-generation", "6"], "generation 7")] {
        let (code, said, error) = restore(more);
        assert!(code == Some(0) && said.contains(generation), "{said}{error}");
    }
    server.start();
    server.wait_for_log("generation 7", 1);
    server.chat("carol", "c").ask("send", json!({"to": "bob", "text": "of generation 7"}), "sent");
    server.kill();
    server.start();
    assert_eq!(server.chat("bob", "b").texts(), ["only in the log", "of generation 7"]);
    assert_eq!(server.stop(), Some(0));
    let text = std::fs::read_to_string(&file).unwrap();
    std::fs::write(&file, text.replace("vnodes = 256", "vnodes = 8")).unwrap();
    let (code, _, error) = run(iris().args(["serve", "--config"]).arg(&file));
    assert!(code == Some(1) && error.contains("set vnodes = 256 in [worker]"), "{error}");
}

#[test]
fn restored_database_gives_back_no_recorded_right() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let section =
        format!("[storage.postgres]\n{}revocations_directory = \"revoked\"\n[admin]", settings(&database));
    let mut server = Configured::new(folder.path(), &[("directory = \"data\"\n", ""), ("[admin]", &section)]);
    std::fs::create_dir(server.file("revoked")).unwrap();
    let (file, dump) = (server.file("iris.toml"), database.socket().join("dump").display().to_string());
    let command = |words: &str| {
        let (code, said, error) = run(iris().args(words.split(' ')).arg("--config").arg(&file));
        assert!(code == Some(0) && !said.contains("warning"), "{said}{error}");
    };
    server.start();
    for user in ["anna", "ben", "carla"] {
        server.chat(user, "phone");
    }
    // The backup contains this suspension and its end.
    command("admin suspend --user carla");
    command("admin resume --user carla");
    database.execute("pg_dump", &["--format=custom", "--schema=iris", "--file", &dump, "postgres"]);
    command("admin suspend --user anna");
    command("admin revoke --user ben --device phone");
    assert_eq!(server.stop(), Some(0));
    database.query("DROP SCHEMA iris CASCADE");
    database.execute("pg_restore", &["--dbname=postgres", &dump]);
    command("restore --database");
    server.start();
    assert_eq!(
        server.start_chat(server.addresses[0], "anna", "laptop").wait_for("error")["name"],
        "token_revoked"
    );
    assert_eq!(
        server.start_chat(server.addresses[0], "ben", "phone").wait_for("error")["name"],
        "device_revoked"
    );
    server.chat("carla", "laptop");
}

/// Starts a server, sends `text` to bob, kills the server, and exports its data to the file `export` in its directory.
fn exported(directory: &std::path::Path, text: &str) -> Configured {
    let mut server = Configured::new(directory, &[]);
    std::fs::write(server.file("master.key"), format!("{:04x}", text.as_bytes()[0]).repeat(16)).unwrap();
    server.start();
    server.chat("alice", "a").ask("send", json!({"to": "bob", "text": text}), "sent");
    let mut export = iris();
    export.args(["admin", "export", "--to"]).arg(server.file("export")).arg("--config");
    export.arg(server.file("iris.toml"));
    let (code, _, error) = run(&mut export);
    assert!(code == Some(1) && error.contains("stop it first"), "{error}");
    server.kill();
    let (code, said, error) = run(&mut export);
    assert!(code == Some(0) && said.contains("exported 256 vnodes"), "{said}{error}");
    let (code, _, error) = run(&mut export);
    assert!(code == Some(1) && error.contains("an export replaces nothing"), "{error}");
    server
}

#[test]
fn export_fills_a_database_and_an_interrupted_import_refuses_another_source() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let section = format!("[storage.postgres]\n{}\n[admin]", settings(&database));
    let [right, wrong] = ["right", "wrong"].map(|name| exported(&folder.path().join(name), name));
    let mut new =
        Configured::new(&folder.path().join("new"), &[("directory = \"data\"\n", ""), ("[admin]", &section)]);
    let import_export = |from: &Configured, key_of: &Configured| {
        let mut command = iris();
        command.args(["admin", "import", "--from"]).arg(from.file("export"));
        command.arg("--master-key-file").arg(key_of.file("master.key"));
        run(command.arg("--config").arg(new.file("iris.toml")))
    };
    let (code, _, error) = import_export(&right, &wrong);
    assert!(code == Some(1) && error.contains("the master key of the exported server"), "{error}");
    assert_eq!(new.doctor().0, Some(0));
    database.query("ALTER TABLE iris.register ADD CONSTRAINT broken CHECK (key NOT LIKE 'vnode/%')");
    assert_eq!(import_export(&right, &right).0, Some(1));
    database.query("ALTER TABLE iris.register DROP CONSTRAINT broken");
    for (code, _, error) in [import_export(&wrong, &wrong), import(&wrong, &new)] {
        assert!(code == Some(1) && error.contains("give the same --from as before"), "{error}");
    }
    let (code, said, error) = import_export(&right, &right);
    assert!(code == Some(0) && said.contains("(0 runs were new)"), "{said}{error}");
    new.start();
    assert_eq!(new.chat("bob", "b").texts(), ["right"]);
    assert_eq!(new.stop(), Some(0));
}
