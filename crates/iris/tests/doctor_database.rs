//! Tests of the advice of `iris doctor` about a real PostgreSQL database. Each causes a finding, does what the advice
//! says, and sees the finding gone.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::os::unix::fs::PermissionsExt as _;

use iris_testkit::port::ReservedPort;
use iris_testkit::postgres::PostgresServer;
use serde_json::json;

use crate::support::configured::Configured;
use crate::support::findings::{advice, check_ok, command, findings_with_clock, shell};
use crate::support::{iris, run, write_private};

const SINGLE: &str = "user = \"postgres\"\nsingle_database = true";

/// Returns a stopped server that has its data in `database`. `login` has further lines of `[storage.postgres]`.
fn server_on(database: &PostgresServer, folder: &tempfile::TempDir, login: &str) -> Configured {
    let socket = database.socket().display();
    let section =
        format!("[storage.postgres]\nservers = [\"{socket}\"]\ndatabase = \"postgres\"\n{login}\n[admin]");
    Configured::new(folder.path(), &[("directory = \"data\"\n", ""), ("[admin]", &section)])
}

/// Starts the server, sends `text` to bob, and stops the server.
fn send(server: &mut Configured, text: &str) {
    server.start();
    server.chat("alice", text).ask("send", json!({"to": "bob", "text": text}), "sent");
    assert_eq!(server.stop(), Some(0));
}

/// Each step removes one problem, which shows the next one.
#[test]
fn advice_about_the_login_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut database = PostgresServer::start("");
    database.query("CREATE ROLE iris LOGIN");
    database.kill();
    let login =
        "user = \"nobody\"\npassword_file = \"password\"\nca_file = \"trusted.pem\"\nsingle_database = true";
    let mut server = server_on(&database, &folder, login);
    let (password, trusted) = (server.file("password"), server.file("trusted.pem"));
    advice(&server.doctor().1, "database", "write it to this file");
    write_private(&password, b"not asked for on this socket");
    std::fs::set_permissions(&password, std::fs::Permissions::from_mode(0o644)).unwrap();
    shell(advice(&server.doctor().1, "database", "chmod").strip_prefix("run: ").unwrap());
    std::fs::write(&trusted, "no certificate").unwrap();
    advice(&server.doctor().1, "database", "mend the file");
    std::fs::copy(server.file("ca.pem"), &trusted).unwrap();
    advice(&server.doctor().1, "database", "start the database");
    database.restart();
    let findings = server.doctor().1;
    assert!(findings.contains("role \"nobody\" does not exist"), "{findings}");
    advice(&findings, "database", "correct the login");
    server.reconfigure("user = \"nobody\"", "user = \"iris\"");
    let advice = advice(&server.doctor().1, "database", "as the owner of the database");
    let schema = run(iris().args(command(&advice, "iris").split(' ').skip(1))).1;
    database.query(&schema);
    // The comment at the top of the schema says to run these afterwards.
    schema
        .lines()
        .filter_map(|line| line.strip_prefix("--   "))
        .for_each(|grant| drop(database.query(grant)));
    check_ok(&server.doctor().1, "database");
}

#[test]
fn advice_about_durability_helps() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("fsync = off\nfull_page_writes = off");
    let mut server = server_on(&database, &folder, "user = \"postgres\"");
    for setting in ["fsync", "full_page_writes"] {
        database.configure(advice(&server.doctor().1, "database", setting).strip_prefix("set ").unwrap());
        database.reload();
        database.wait_until(&format!("SHOW {setting}"), "on");
    }
    let about_standbys = advice(&server.doctor().1, "database", "single_database = true");
    server.reconfigure("\n[admin]", "\nsingle_database = true\n[admin]");
    check_ok(&server.doctor().1, "database");

    server.reconfigure("\nsingle_database = true\n[admin]", "\n[admin]");
    assert_eq!(server.doctor().0, Some(1));
    let _standbys = ["db2", "db3"].map(|name| database.standby(name));
    database.configure(command(&about_standbys, "synchronous_standby_names"));
    database.reload();
    database.wait_until("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'", "2");
    check_ok(&server.doctor().1, "database");
    send(&mut server, "replicated");

    database.query("CREATE ROLE plain LOGIN IN ROLE pg_read_all_data, pg_write_all_data");
    server.reconfigure("user = \"postgres\"", "user = \"plain\"");
    send(&mut server, "unseen");
    database.query(command(&advice(&server.doctor().1, "standbys", "GRANT"), "GRANT"));
    assert!(!server.doctor().1.contains("standbys"));
}

/// The database refuses the functions of the write-ahead log and has no standby, as Amazon Aurora.
#[test]
fn advice_about_a_managed_service_helps() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    database.query("CREATE ROLE iris LOGIN; GRANT CREATE ON DATABASE postgres TO iris");
    database.query("REVOKE EXECUTE ON FUNCTION pg_current_wal_lsn, pg_current_wal_flush_lsn FROM PUBLIC");
    let mut server = server_on(&database, &folder, "user = \"iris\"");
    database.set_standby_names("unseen");
    advice(&server.doctor().1, "database", "let the role execute");
    database.set_standby_names("");
    advice(&server.doctor().1, "database", "replicated_storage = true");
    server.reconfigure("\n[admin]", "\nreplicated_storage = true\n[admin]");
    check_ok(&server.doctor().1, "database");

    database.configure("full_page_writes = off");
    database.reload();
    database.wait_until("SHOW full_page_writes", "off");
    advice(&server.doctor().1, "database", "full_page_writes = on");
    database.query("CREATE FUNCTION aurora_version() RETURNS text LANGUAGE sql AS 'SELECT version()'");
    let (code, findings) = server.doctor();
    assert!(code == Some(0) && !findings.contains("standbys"), "{findings}");
    server.start();
    let message = json!({"to": "bob", "text": "stored", "durability": "guaranteed"});
    assert_eq!(server.chat("alice", "a").ask("send", message, "sent")["durability"], "guaranteed");
}

#[test]
fn advice_about_tls_helps() {
    let folder = tempfile::tempdir().unwrap();
    let reserved = ReservedPort::any();
    let port = reserved.address.port();
    let mut database = PostgresServer::start("ssl_max_protocol_version = 'TLSv1.2'");
    let mut server = server_on(&database, &folder, &format!("{SINGLE}\nca_file = \"trusted.pem\""));
    server.reconfigure(database.socket().to_str().unwrap(), &format!("localhost:{port}"));
    std::fs::copy(server.file("ca.pem"), server.file("trusted.pem")).unwrap();
    let made = folder.path().join("made");
    std::fs::create_dir(&made).unwrap();
    let install = |database: &mut PostgresServer, command: &str, settings: &str| {
        shell(&format!("cd {}; {}", made.display(), command.replace("NAME", "localhost")));
        let [certificate, key] =
            ["server.crt", "server.key"].map(|name| std::fs::read_to_string(made.join(name)));
        database.kill();
        database.listen(port, &certificate.unwrap(), &key.unwrap());
        database.configure(settings);
        database.restart();
    };
    let usual = "openssl req -x509 -nodes -subj /CN=NAME -keyout server.key -out server.crt";
    install(&mut database, usual, "ssl = off");
    advice(&server.doctor().1, "database", "set ssl = on");
    install(&mut database, usual, "");
    let findings = server.doctor().1;
    assert!(findings.contains("CA:TRUE"), "{findings}");
    install(&mut database, command(&advice(&findings, "database", "self-signed"), "openssl"), "");
    let findings = server.doctor().1;
    assert!(findings.contains("signed by no authority in ca_file"), "{findings}");
    std::fs::copy(made.join("server.crt"), server.file("trusted.pem")).unwrap();
    check_ok(&server.doctor().1, "database");
}

#[test]
fn advice_about_the_clock_of_the_database_helps() {
    let (folder, database) = (tempfile::tempdir().unwrap(), PostgresServer::start(""));
    let server = server_on(&database, &folder, SINGLE);
    for offset in ["-1h", "+1h"] {
        advice(&findings_with_clock(offset, &server), "database", "set the clock that is wrong");
    }
    check_ok(&findings_with_clock("+0", &server), "database");
}

#[test]
fn advice_about_tables_of_another_version_helps() {
    let (folder, database) = (tempfile::tempdir().unwrap(), PostgresServer::start(""));
    let mut server = server_on(&database, &folder, SINGLE);
    send(&mut server, "before");
    let dump = database.socket().join("dump").display().to_string();
    database.execute("pg_dump", &["--format=custom", "--compress=0", "--file", &dump]);
    database.query("UPDATE iris.version SET version = version + 1");
    let advice = advice(&server.doctor().1, "database", "restore a backup of the database");
    database.query("DROP SCHEMA iris CASCADE");
    database.execute("pg_restore", &["--dbname=postgres", "--single-transaction", &dump]);
    let arguments = command(&advice, "iris").split(' ').skip(1);
    let (code, _, error) = run(iris().args(arguments).arg("--config").arg(server.file("iris.toml")));
    assert_eq!(code, Some(0), "{error}");
    check_ok(&server.doctor().1, "database");
    server.start();
    assert_eq!(server.chat("bob", "b").texts(), ["before"]);
}

#[test]
fn advice_about_the_master_key_of_a_database_helps() {
    let (folder, database) = (tempfile::tempdir().unwrap(), PostgresServer::start(""));
    let mut server = server_on(&database, &folder, SINGLE);
    let file = server.file("master.key");
    std::fs::remove_file(&file).unwrap();
    let make = advice(&server.doctor().1, "master key", "only for a new database make one with: ");
    shell(&make.split_once("with: ").unwrap().1.replace("FILE", file.to_str().unwrap()));
    check_ok(&server.doctor().1, "master key");
    send(&mut server, "encrypted");
    let copy = std::fs::read(&file).unwrap();
    std::fs::remove_file(&file).unwrap();
    advice(&server.doctor().1, "master key", "put the file back");
    write_private(&file, "fedcba9876543210".repeat(4).as_bytes());
    advice(&server.doctor().1, "master key", "put the file back");
    write_private(&file, &copy);
    let findings = server.doctor().1;
    check_ok(&findings, "master key");
    assert!(findings.contains("fits the data"), "{findings}");
}

/// Iris does not read a database for `--verify`, so here the advised command takes the place of the check.
#[test]
fn advice_about_verifying_a_database_helps() {
    let (folder, database) = (tempfile::tempdir().unwrap(), PostgresServer::start(""));
    let server = server_on(&database, &folder, SINGLE);
    let (code, findings, _) =
        run(iris().args(["doctor", "--verify", "--config"]).arg(server.file("iris.toml")));
    assert_eq!(code, Some(1), "{findings}");
    let advice = advice(&findings, "data", "pg_amcheck");
    let mut arguments: Vec<&str> = command(&advice, "pg_amcheck").split(' ').skip(1).collect();
    // This fails unless the tables of Iris are among those that are checked.
    arguments.extend(["--schema=iris", "postgres"]);
    database.execute("pg_amcheck", &arguments);
}
