//! Tests of the backups of a server that has its data in PostgreSQL.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::fs;
use std::path::{Path, PathBuf};

use iris_testkit::postgres::PostgresServer;
use serde_json::json;

use crate::support::configured::Configured;
use crate::support::guide::Guide;
use crate::support::pages::wait_for_metric;
use crate::support::{Chat, iris, run, this_program};

/// A server with few vnodes that flushes often, its database, and a directory for backups.
struct Site {
    server: Configured,
    database: PostgresServer,
    backups: PathBuf,
    _folder: tempfile::TempDir,
}

impl Site {
    fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let database = PostgresServer::start("");
        let mut server =
            Configured::on_database(this_program(), &folder.path().join("server"), &database, "postgres");
        server.reconfigure("vnodes = 256", "vnodes = 4");
        server.start();
        Self { server, database, backups: folder.path().join("backups"), _folder: folder }
    }

    /// Runs a command, in which `BACKUPS` stands for their directory. Returns the exit code and all output.
    fn command(&self, words: &str) -> (Option<i32>, String) {
        let words = words.replace("BACKUPS", self.backups.to_str().unwrap());
        let (code, said, errors) =
            run(iris().args(words.split(' ')).arg("--config").arg(self.server.file("iris.toml")));
        (code, said + &errors)
    }

    fn succeeds(&self, words: &str) -> String {
        let (code, output) = self.command(words);
        assert_eq!(code, Some(0), "{words}: {output}");
        output
    }

    fn fails(&self, words: &str, reason: &str) {
        let (code, output) = self.command(words);
        assert!(code == Some(1) && output.contains(reason), "{words}: {output}");
    }

    fn alice(&self) -> Chat {
        self.server.plain_chat_at(self.server.addresses[0], "alice")
    }

    fn send(&self, texts: &[&str]) {
        let mut alice = self.alice();
        for text in texts {
            alice.ask("send", json!({"to": "bob", "text": text}), "sent");
        }
    }

    /// Restarts the server, which writes all rows to runs.
    fn flush(&mut self) {
        assert_eq!(self.server.stop(), Some(0));
        self.server.start();
    }

    fn lose_database(&mut self) {
        self.server.kill();
        self.database.query("DROP SCHEMA iris CASCADE");
    }

    /// Starts the server, and returns the texts that bob finds in his inbox.
    fn texts_of_bob(&mut self) -> Vec<String> {
        self.server.start();
        self.server.plain_chat_at(self.server.addresses[0], "bob").texts()
    }

    fn run_files(&self) -> Vec<PathBuf> {
        entries(&self.backups.join("runs"))
    }
}

fn entries(directory: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<_> = fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    paths
}

fn backups_in(directory: &Path) -> Vec<PathBuf> {
    entries(directory).into_iter().filter(|folder| folder.join("list").exists()).collect()
}

/// OPS-3.
#[test]
fn backup_of_a_running_server_is_restored_with_its_log_and_without_revoked_rights() {
    let mut site = Site::start();
    site.send(&["in a run"]);
    site.flush();
    site.send(&["in the log"]);
    site.server.chat("carla", "phone");
    site.succeeds("backup --to BACKUPS");
    assert!(site.succeeds("backup --check BACKUPS").contains("a server starts with it"));
    site.send(&["too late"]);
    assert!(!site.succeeds("admin revoke --user carla --device phone").contains("warning"));

    site.fails("restore BACKUPS", "the database has data");
    site.lose_database();
    site.fails("serve", "iris restore");
    let restored = site.succeeds("restore BACKUPS");
    assert!(restored.contains("generation 1") && restored.contains("stay in force: 1"), "{restored}");
    assert_eq!(site.texts_of_bob(), ["in a run", "in the log"]);
    let mut carla = site.server.start_chat(site.server.addresses[0], "carla", "phone");
    assert_eq!(carla.wait_for("error")["name"], "device_revoked");

    site.lose_database();
    assert!(site.succeeds("restore BACKUPS").contains("generation 2"));
}

#[test]
fn backups_share_their_runs_and_outlast_a_new_data_key() {
    let mut site = Site::start();
    site.send(&["first"]);
    assert_eq!(site.server.stop(), Some(0));
    site.succeeds("backup --to BACKUPS");
    let written = |files: Vec<PathBuf>| -> Vec<_> {
        files.into_iter().map(|file| (fs::metadata(&file).unwrap().modified().unwrap(), file)).collect()
    };
    let first = written(site.run_files());
    site.succeeds("backup --to BACKUPS");
    assert!(!first.is_empty() && written(site.run_files()) == first);

    site.server.start();
    site.succeeds("admin keys rotate-data");
    site.server.wait_for_log("encrypts all data, and the one before is removed", 1);
    site.send(&["second"]);
    assert!(site.succeeds("backup --to BACKUPS --keep 2").contains("1 older ones removed"));
    let older = backups_in(&site.backups).remove(0);
    site.lose_database();
    site.succeeds(&format!("restore {}", older.display()));
    assert_eq!(site.texts_of_bob(), ["first"]);
    site.succeeds("admin take-over --yes");
    site.succeeds("backup --to BACKUPS --keep 1");
    site.succeeds("backup --check BACKUPS");
    assert_eq!(backups_in(&site.backups).len(), 1);
}

#[test]
fn damage_is_named_and_an_interrupted_restore_serves_nothing_until_it_is_repeated() {
    let mut site = Site::start();
    site.send(&["kept"]);
    site.flush();
    site.succeeds("backup --to BACKUPS");
    site.database.query("DELETE FROM iris.block WHERE run = (SELECT name FROM iris.run LIMIT 1)");
    site.fails("backup --to BACKUPS --keep 1", "lacks what the server has lost");
    site.lose_database();

    let file = site.run_files().remove(0);
    let bytes = fs::read(&file).unwrap();
    let name = file.file_name().unwrap().to_str().unwrap();
    fs::write(&file, &bytes[..bytes.len() - 1]).unwrap();
    site.fails("backup --check BACKUPS", name);
    site.fails("restore BACKUPS", name);
    assert_eq!(site.database.query("SELECT count(*) FROM pg_tables WHERE schemaname = 'iris'"), "0");
    fs::write(&file, bytes).unwrap();

    site.database.query(&run(iris().args(["admin", "schema"])).1);
    site.database.query("ALTER TABLE iris.register ADD CONSTRAINT broken CHECK (key <> 'cell')");
    site.fails("restore BACKUPS", "run this command again");
    site.fails("serve", "iris restore");
    site.database.query("ALTER TABLE iris.register DROP CONSTRAINT broken");
    site.succeeds("restore BACKUPS");
    assert_eq!(site.texts_of_bob(), ["kept"]);

    let on_files = Configured::new(&site.backups.with_file_name("on-files"), &[]);
    let (code, _, errors) =
        run(iris().arg("restore").arg(&site.backups).arg("--config").arg(on_files.file("iris.toml")));
    assert!(code == Some(1) && errors.contains("is of a database"), "{errors}");
    assert!(!on_files.file("data").exists());
}

#[test]
fn cores_share_one_schedule_and_notice_a_directory_that_is_not_shared() {
    let folder = tempfile::tempdir().unwrap();
    let guide = Guide::new(folder.path());
    let backups = folder.path().join("backups");
    fs::create_dir(&backups).unwrap();
    let [mut first, mut second] = ["core-1", "core-2"].map(|name| {
        let mut node = guide.node(name);
        node.configuration += &format!("[worker]\nvnodes = 4\n[backup]\ndirectory = {backups:?}\n");
        node
    });
    first.start();
    first.wait_for_log("a server starts with it", 1);
    second.start();
    for node in [&first, &second] {
        let pages = *node.addresses.last().unwrap();
        wait_for_metric(pages, "iris_backup_check_failing", |failing| failing == 0.0);
        wait_for_metric(pages, "iris_backup_age_seconds", |_| true);
        wait_for_metric(pages, "iris_backup_failing", |failing| failing == 0.0);
    }
    assert_eq!(backups_in(&backups).len(), 1);

    second.kill();
    let (code, _, errors) =
        run(iris().args(["backup", "--to"]).arg(&backups).arg("--config").arg(first.file("iris.toml")));
    assert_eq!(code, Some(0), "{errors}");
    fs::remove_dir_all(backups_in(&backups).remove(1)).unwrap();
    second.start();
    second.wait_for_log("mount the same directory on all cores", 1);
}

#[test]
fn every_worker_of_a_core_records_its_revocations() {
    let folder = tempfile::tempdir().unwrap();
    let guide = Guide::new(folder.path());
    let backups = folder.path().join("backups");
    let mut node = guide.node("core-1");
    node.configuration += "[worker]\nvnodes = 8\nworkers = 2\n";
    node.start();
    let command = |words: &str| {
        let (code, said, errors) =
            run(iris().args(words.split(' ')).arg("--config").arg(node.file("iris.toml")));
        assert_eq!(code, Some(0), "{words}: {errors}");
        said
    };
    command("admin status --until-settled");
    command(&format!("backup --to {}", backups.display()));
    for user in 0..8 {
        command(&format!("admin revoke --user user{user}"));
    }
    let names = entries(&backups.join("since"));
    assert_eq!(
        names.iter().filter(|name| name.to_str().unwrap().contains("/revoked-")).count(),
        8,
        "{names:?}"
    );
}
