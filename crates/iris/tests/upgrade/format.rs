//! The rise of the format. These tests mark new data as those of the first format; `previous_release` has real ones.

use std::path::Path;
use std::sync::Arc;

use iris_store::Change;
use iris_store::keys::{DataKey, MasterKey};
use iris_store_local::{Config, LocalEngine, RealDisk};
use iris_store_postgres::SCHEMA;
use iris_testkit::postgres::PostgresServer;
use iris_types::Format;
use serde_json::json;

use super::{back_up, command, names, record_earlier_version, send, texts};
use crate::accounts::console::Site;
use crate::support::cluster::Cluster;
use crate::support::configured::Configured;
use crate::support::pages::wait_for_metric;
use crate::support::{iris, run, this_program};

const UNFINISHED: &str = "The data have format 1.\n";

/// Returns the end of the report of `iris upgrade` after the finish.
fn finished() -> String {
    format!("The data have format {}.\nNothing remains to do.\n", Format::NEWEST)
}

/// Writes the first format into the register `cell` of a data directory that no server uses.
fn lower_format(data: &Path) {
    let master = [0x01, 0x23, 0x45, 0x67, 0x89, 0xab, 0xcd, 0xef].repeat(4).try_into().unwrap();
    let key = DataKey::unwrap(&std::fs::read(data.join("keys")).unwrap(), &MasterKey::new(master)).unwrap();
    let local = LocalEngine::open(Arc::new(RealDisk::open(data).unwrap()), Config::new([0; 16])).unwrap();
    let randomness = Arc::new(|bytes: &mut [u8]| bytes.fill(7));
    let registers = iris_store::encryption::encrypt(local.engine(), &key, randomness).unwrap().registers;
    let cell = registers.read("cell").unwrap().unwrap();
    let bytes = [&Format::FIRST.0.to_be_bytes(), &cell.bytes[2..]].concat().into();
    registers
        .compare_and_set(&[Change { key: "cell".to_owned(), expected: Some(cell.version), bytes }])
        .unwrap();
}

/// Returns a stopped server whose data have the first format and one message.
fn of_first_format(folder: &Path) -> Configured {
    let mut server = Configured::new(folder, &[("segment_bytes = 16777216", "segment_bytes = 65536")]);
    server.start();
    send(&server, "first");
    assert_eq!(server.stop(), Some(0));
    lower_format(&server.file("data"));
    server
}

fn check_report(server: &Configured, part: &str) {
    let (code, report) = command(server, &["upgrade"]);
    assert!(code == Some(0) && report.contains(part), "{report}");
}

#[test]
fn single_server_raises_the_format_after_a_backup_that_keeps_the_old_one() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = of_first_format(folder.path());
    // The format alone shows that this is an upgrade.
    std::fs::remove_file(server.file("data/version")).unwrap();
    server.start();
    check_report(&server, &finished());
    assert_eq!(server.stop(), Some(0));

    std::fs::rename(server.file("data"), server.file("upgraded")).unwrap();
    let backups = server.file("upgraded/upgrade-backups");
    assert_eq!(command(&server, &["restore", backups.to_str().unwrap()]).0, Some(0));
    server.start();
    assert_eq!(server.log().matches("has the data in format 1").count(), 2, "{}", server.log());
    assert_eq!(texts(&server), ["first"]);
}

#[test]
fn server_without_room_for_a_backup_serves_the_old_format_until_it_has_one() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = of_first_format(folder.path());
    record_earlier_version(&server);
    // This file takes no room, but a copy would.
    let ballast = std::fs::File::create(server.file("data/runs/ballast")).unwrap();
    let disk = rustix::fs::statvfs(folder.path()).unwrap();
    ballast.set_len(disk.f_blocks * disk.f_frsize / 2 + 1).unwrap();
    server.start();
    assert!(server.log().contains("more than half of the room on its own disk"), "{}", server.log());
    assert!(!server.file("data/upgrade-backups").exists());
    check_report(&server, UNFINISHED);
    send(&server, "second");

    back_up(&server, &server.file("backups"));
    assert_eq!(server.stop(), Some(0));
    server.start();
    check_report(&server, &finished());
    assert_eq!(names(&server.file("backups")).len(), 2);
    assert_eq!(texts(&server), ["first", "second"]);
}

#[test]
fn core_with_edges_keeps_the_format_until_the_command() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::new(folder.path());
    assert_eq!(cluster.core.stop(), Some(0));
    lower_format(&cluster.core.file("data"));
    cluster.core.start();
    cluster.edges[0].start();
    let [mut alice, mut bob] = ["alice", "bob"].map(|user| cluster.chat(user, &[&cluster.edges[0]]));
    let id = alice.ask("send", json!({"to": "bob", "text": "first"}), "sent")["id"].clone();
    let mut reuse_id = || bob.ask("send", json!({"to": "alice", "text": "second", "id": id}), "sent");
    assert_eq!(reuse_id()["name"], "id_conflict");
    let upgrade = |more: &[&str]| {
        run(iris().arg("upgrade").args(more).arg("--config").arg(cluster.core.file("iris.toml")))
    };
    let report = upgrade(&[]).1;
    let lines: Vec<&str> = report.lines().collect();
    assert!(lines[1].starts_with("core-1  core") && lines[2].starts_with("edge-1  edge"), "{report}");
    assert!(lines[2].contains(env!("CARGO_PKG_VERSION")) && report.contains(UNFINISHED), "{report}");
    let admin = *cluster.core.addresses.last().unwrap();
    let notices = r#"iris_problems{subject="unfinished",severity="notice"}"#;
    wait_for_metric(admin, notices, |count| count == 1.0);
    let status = run(iris().args(["admin", "status", "--config"]).arg(cluster.core.file("iris.toml"))).1;
    assert!(status.contains("the upgrade is not finished"), "{status}");
    for _ in 0..2 {
        assert_eq!(upgrade(&["--finish"]).0, Some(0));
        assert!(upgrade(&[]).1.ends_with(&finished()));
    }
    assert_eq!(reuse_id()["seq"], 2, "the workers write the new format without a restart");
    wait_for_metric(admin, notices, |count| count == 0.0);
    assert!(!cluster.core.log().contains("has ended"), "the edge keeps its link: {}", cluster.core.log());
}

#[test]
fn user_directory_of_the_first_format_is_converted_and_finds_everybody_meanwhile() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::new(folder.path());
    assert_eq!(cluster.core.stop(), Some(0));
    lower_format(&cluster.core.file("data"));
    cluster.core.start();
    cluster.edges[0].configuration += "[web]\n";
    cluster.edges[0].start();
    let site = Site {
        address: cluster.edges[0].addresses[1],
        authority: folder.path().join("secrets/ca.pem"),
        config: cluster.core.file("iris.toml"),
    };
    let owner = site.join("owner", "owner");
    for first in (0..300).step_by(50) {
        let people: Vec<_> =
            (first..first + 50).map(|number| json!({"name": format!("Anna {number:03}")})).collect();
        site.post(&owner, "admin/invite", json!({"people": people})).unwrap();
    }
    let check = || {
        assert_eq!(site.users(&owner, "users/search", json!({"text": "299 an"})), ["anna.299"]);
        assert_eq!(site.users(&owner, "admin/users", json!({"text": "anna 00"})).len(), 10);
        assert_eq!(site.users(&owner, "admin/users", json!({"after": "anna.298"})), ["anna.299", "owner"]);
        assert_eq!(site.audit("--target anna.299"), ["owner invite anna.299 standard done"]);
    };
    check();
    site.command("upgrade --finish");
    let began = std::time::Instant::now();
    while !cluster.core.log().contains("the user directory is converted") {
        assert!(began.elapsed() < crate::support::PATIENCE, "{}", cluster.core.log());
        check();
    }
    assert!(cluster.core.log().contains("converted=301 left=0"), "{}", cluster.core.log());
    check();
}

#[test]
fn import_keeps_the_format_and_the_finish_waits_for_migrations_that_the_role_may_not_apply() {
    let folder = tempfile::tempdir().unwrap();
    let source = of_first_format(&folder.path().join("files"));
    let export = source.file("export");
    assert_eq!(command(&source, &["admin", "export", "--to", export.to_str().unwrap()]).0, Some(0));
    let database = PostgresServer::start("");
    let grants = SCHEMA.lines().filter_map(|line| line.strip_prefix("--   ")).collect::<String>();
    database.query(&format!("CREATE ROLE iris LOGIN; {SCHEMA} {grants}"));
    let mut server =
        Configured::on_database(this_program(), &folder.path().join("database"), &database, "iris");
    let (code, text) = command(&server, &["admin", "import", "--from", export.to_str().unwrap()]);
    assert_eq!(code, Some(0), "{text}");
    server.start();
    check_report(&server, UNFINISHED);
    for rotation in ["rotate-master", "rotate-data"] {
        assert!(command(&server, &["admin", "keys", rotation]).1.contains("finish the upgrade first"));
    }
    let retention = ["admin", "settings", "--set", "retention_days=30"];
    assert!(command(&server, &retention).1.contains("only after `iris upgrade --finish`"));

    let (code, refusal) = command(&server, &["upgrade", "--finish"]);
    assert_eq!((code, database.query("SELECT version FROM iris.version")), (Some(1), "1".to_owned()));
    database.query(refusal.split_once("as its owner:").unwrap().1);
    assert_eq!(command(&server, &["upgrade", "--finish"]).0, Some(0));
    check_report(&server, &finished());
    assert_eq!(texts(&server), ["first"]);
    assert_eq!(command(&server, &retention).0, Some(0));

    // This is what a kill between the two writes of the finish leaves.
    server.kill();
    database.query("UPDATE iris.version SET version = 1");
    server.start();
    assert_eq!(database.query("SELECT version FROM iris.version"), Format::NEWEST.to_string());
}
