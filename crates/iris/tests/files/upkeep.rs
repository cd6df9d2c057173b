//! Tests of seals, backups, repairs, removals and moves of files.

use std::fs;
use std::path::{Path, PathBuf};

use iris_types::files::FileRefusal;

use super::bucket::Bucket;
use super::device::{Device, contents};
use super::faults::pages_of;
use super::{MIB, configuration, download, start};
use crate::support::findings::{advice, check_ok};
use crate::support::pages::{metric, page, wait_for_metric, wait_until};
use crate::support::{DevServer, iris, run};

/// A server to which Alice has sent files for Bob, with a configuration for commands, and a directory for backups.
pub(super) struct Site {
    pub(super) server: DevServer,
    pub(super) config: String,
    pub(super) backups: String,
    /// Sizes of the files, whose numbers begin with 1.
    sizes: Vec<usize>,
}

/// Waits until the server has `count` sealed files.
pub(super) fn wait_until_sealed(server: &DevServer, count: u32) {
    let read = |name| metric(pages_of(server), name).unwrap_or(0.0);
    wait_until(|| read("iris_files") - read("iris_files_unsealed") == f64::from(count));
}

impl Site {
    pub(super) fn new(folder: &Path, section: &str, sizes: &[usize]) -> Self {
        let server = start(&folder.join("dev"), section);
        let config = configuration(server.directory(), section);
        let backups = folder.join("backups").display().to_string();
        let mut site = Self { server, config, backups, sizes: Vec::new() };
        site.send(sizes);
        site
    }

    fn send(&mut self, sizes: &[usize]) {
        let mut alice = Device::log_in(&self.server, "alice");
        for size in sizes {
            self.sizes.push(*size);
            alice.send_file("bob", self.sizes.len().try_into().unwrap(), &contents(*size));
        }
    }

    /// Runs a command, in which `BACKUPS` stands for their directory. Returns its exit code and all its output.
    fn run(&self, command: &str) -> (Option<i32>, String) {
        let words = command.split(' ').map(|word| word.replace("BACKUPS", &self.backups));
        let (code, said, errors) = run(iris().args(words).args(["--config", &self.config]));
        (code, said + &errors)
    }

    /// Runs a command that has to end with `code`, and to say `text`. Returns its output.
    #[track_caller]
    pub(super) fn expect(&self, command: &str, code: i32, text: &str) -> String {
        let (found, said) = self.run(command);
        assert!(found == Some(code) && said.contains(text), "{command} ends with {found:?}: {said}");
        said
    }

    /// Returns the path of a part in the data directory.
    fn part(&self, number: u8, part: u32) -> PathBuf {
        named(&self.server.data().join("files/0"), number, "").join(part.to_string())
    }

    /// Returns the path of the copy of a part in the backups.
    fn copy(&self, number: u8, part: u32) -> PathBuf {
        named(&Path::new(&self.backups).join("files"), number, &format!("_{part}"))
    }

    /// Loses the data, restores the newest backup, and starts a server whose configuration of files is `section`.
    pub(super) fn restore_with(&mut self, section: &str) {
        self.server.kill();
        fs::remove_dir_all(self.server.data()).unwrap();
        self.config = configuration(self.server.directory(), section);
        self.expect("restore BACKUPS", 0, "restored");
        self.server = start(self.server.directory(), section);
    }

    #[track_caller]
    pub(super) fn opens_all(&self) {
        let mut bob = Device::log_in(&self.server, "bob");
        for (number, size) in (1..).zip(&self.sizes) {
            assert!(bob.open("alice", number).unwrap().download() == contents(*size), "file {number}");
        }
    }
}

fn id(number: u8) -> String {
    format!("{number:02x}").repeat(16)
}

fn named(folder: &Path, number: u8, ending: &str) -> PathBuf {
    let mut names =
        fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    folder.join(names.find(|name| name.contains(&id(number)) && name.ends_with(ending)).unwrap())
}

fn flip_a_bit(path: &Path) {
    let mut bytes = fs::read(path).unwrap();
    bytes[0] ^= 1;
    fs::write(path, bytes).unwrap();
}

#[test]
fn damaged_files_are_reported_and_repaired_or_given_up() {
    let folder = tempfile::tempdir().unwrap();
    let mut site = Site::new(folder.path(), "", &[MIB + 1, 20, 30]);
    site.expect("backup --to BACKUPS", 0, "backup");
    site.send(&[40]);
    wait_until_sealed(&site.server, 4);
    assert_eq!(site.server.stop(), Some(0));
    flip_a_bit(&site.part(1, 1));
    flip_a_bit(&site.copy(1, 0));
    fs::write(site.part(2, 0), "short").unwrap();
    for number in [3, 4] {
        fs::remove_file(site.part(number, 0)).unwrap();
    }
    advice(&site.expect("doctor --verify", 1, "damaged or missing: 4"), "files", "iris repair --from");
    site.server.restart();
    let pages = pages_of(&site.server);
    wait_for_metric(pages, "iris_files_lost", |lost| lost >= 3.0);
    assert!(page(pages, "/readyz").1.contains("damaged or missing"));
    assert!(site.expect("repair --from BACKUPS", 1, "repaired: 3 files").contains(&id(4)));
    wait_for_metric(pages, "iris_files_lost", |lost| lost == 1.0);
    site.expect("backup --to BACKUPS", 1, &id(4));

    assert_eq!(site.server.stop(), Some(0));
    site.expect("repair --give-up", 1, "these are lost: 1 file");
    let store = site.server.data().join("files");
    let unmounted = folder.path().join("unmounted");
    fs::rename(&store, &unmounted).unwrap();
    site.expect("repair --give-up --accept-loss", 1, "is not the store");
    fs::rename(&unmounted, &store).unwrap();
    site.expect("repair --give-up --accept-loss", 0, "sent by alice");
    check_ok(&site.run("doctor --verify").1, "files");
    site.server.restart();
    assert_eq!(Device::log_in(&site.server, "bob").open("alice", 4).err(), Some(FileRefusal::Gone));
    site.sizes.pop();
    site.opens_all();
}

#[test]
fn half_an_upload_and_the_file_of_a_deleted_message_are_never_lost() {
    let folder = tempfile::tempdir().unwrap();
    let site = Site::new(folder.path(), "", &[]);
    let mut alice = Device::log_in(&site.server, "alice");
    assert_eq!(alice.create("bob", 1, MIB + 1).unwrap().put(1, b"x"), 204);
    alice.send_message_of("bob", 1);
    let deleted = alice.send_file("bob", 2, b"deleted");
    site.expect("backup --to BACKUPS-first", 0, "backup");
    fs::remove_file(site.part(2, 0)).unwrap();
    alice.delete("bob", deleted);
    site.expect("backup --to BACKUPS", 0, "backup");
    site.expect("backup --check BACKUPS", 0, "is whole");
    check_ok(&site.run("doctor --verify").1, "files");
    let inside = format!("backup --to {}/copies", site.server.data().display());
    site.expect(&inside, 0, "inside the data directory");
}

#[test]
fn backups_mend_their_copies_and_outlast_a_damaged_and_an_empty_store() {
    let folder = tempfile::tempdir().unwrap();
    let mut site = Site::new(folder.path(), "", &[9 * MIB + 1, 20]);
    site.expect("backup --to BACKUPS", 0, "backup");
    flip_a_bit(&site.copy(1, 9));
    site.expect("backup --check BACKUPS", 1, &id(1));
    fs::write(site.part(2, 0), "short").unwrap();
    let said = site.expect("backup --to BACKUPS --keep 1", 0, "1 older ones removed");
    assert!(said.contains("removing old backups, up to "), "{said}");
    site.expect("backup --to BACKUPS-new", 1, &id(2));
    site.expect("backup --check BACKUPS-new", 1, &id(2));
    site.server.kill();
    fs::remove_dir_all(site.server.data().join("files")).unwrap();
    site.expect("backup --to BACKUPS --keep 1", 0, "backup");
    site.restore_with("");
    site.opens_all();
}

#[test]
fn bucket_is_read_once_and_its_failure_costs_no_message() {
    let folder = tempfile::tempdir().unwrap();
    let bucket = Bucket::start(folder.path());
    let mut site = Site::new(folder.path(), &bucket.section(), &[MIB + 1, 20]);
    wait_until_sealed(&site.server, 2);
    bucket.fail(|request| request.target.contains(&id(1)).then_some("403 AccessDenied"));
    site.expect("backup --to BACKUPS", 1, "has all messages, but not all files");
    site.expect("repair --from BACKUPS", 1, "refuses some files");
    bucket.fail(|request| request.target.contains(&id(2)).then_some("400 ReadAgain"));
    site.expect("backup --to BACKUPS", 0, "backup");
    bucket.fail(|request| {
        [1, 2].iter().any(|file| request.target.contains(&id(*file))).then_some("400 ReadAgain")
    });
    site.expect("backup --to BACKUPS", 0, "backup");

    bucket.fail(|request| {
        (request.method == "PUT" && request.target.contains(&id(1))).then_some("400 WrittenAgain")
    });
    bucket.state().objects.iter_mut().find(|(key, _)| key.contains(&id(2))).unwrap().1[0] ^= 1;
    site.restore_with(&bucket.section());
    site.opens_all();
}

#[test]
fn status_says_that_the_backups_lack_the_bucket() {
    let folder = tempfile::tempdir().unwrap();
    let bucket = Bucket::start(folder.path());
    let scheduled = folder.path().join("scheduled");
    fs::create_dir(&scheduled).unwrap();
    let section = format!("{}[backup]\ndirectory = {scheduled:?}\nfiles = false\n", bucket.section());
    let site = Site::new(folder.path(), &section, &[20]);
    // The server makes one backup at a time, and the scheduled one begins at its start.
    wait_for_metric(pages_of(&site.server), "iris_backup_age_seconds", |_| true);
    site.expect("backup --to BACKUPS", 0, "are not copied");
    assert!(!Path::new(&site.backups).join("files").exists());
    wait_until(|| site.run("admin status").1.contains("the backups lack the files"));
}

#[test]
fn removal_says_what_it_takes_asks_and_frees_only_that() {
    let folder = tempfile::tempdir().unwrap();
    let site = Site::new(folder.path(), "", &[2_048, 1_024]);
    Device::log_in(&site.server, "bob").send_file("alice", 3, b"stays");
    site.expect("admin files usage", 0, "alice  2      3 KiB\nbob    1      1 KiB");
    site.expect("admin files remove --yes", 1, "give --user");
    site.expect("admin files remove --conversation x --yes", 1, "32 hexadecimal digits");
    site.expect(&format!("admin files remove --conversation {} --yes", id(1)), 0, "no such file");
    site.expect("admin files remove --older-than 1d --yes", 0, "no such file");
    site.expect("admin files remove --user alice", 1, "This removes 2 files, 3 KiB");
    site.opens_all();
    site.expect("admin suspend --user alice", 0, "suspended");
    site.expect("admin erase --user alice --now", 0, "iris admin files remove --user alice");
    let parts = [1, 2].map(|number| site.part(number, 0));
    site.expect("admin files remove --user alice --yes", 0, "removed 2 files");
    assert_eq!(Device::log_in(&site.server, "bob").open("alice", 1).err(), Some(FileRefusal::Gone));
    site.expect("admin audit --target alice", 0, "remove-files");
    wait_until(|| !parts.iter().any(|part| part.exists()));
    wait_for_metric(pages_of(&site.server), "iris_files_bytes", |bytes| bytes == 5.0);
    assert_eq!(download(&site.server, 3), b"stays");
}

#[test]
fn move_copies_while_the_server_runs_and_the_rest_after_its_stop() {
    let folder = tempfile::tempdir().unwrap();
    let bucket = Bucket::start(folder.path());
    let mut site = Site::new(folder.path(), "", &[MIB + 1]);
    site.expect(&format!("admin files move --to {}", site.config), 1, "both configurations");
    let command =
        format!("admin files move --to {}", configuration(&folder.path().join("new"), &bucket.section()));
    site.expect(&command, 0, "Stop all nodes");
    site.send(&[20]);
    assert_eq!(site.server.stop(), Some(0));
    bucket.fail(|request| {
        (request.method == "PUT" && request.target.contains(&id(1))).then_some("400 WrittenAgain")
    });
    site.expect(&command, 0, "the new [files]");
    assert!(site.part(1, 0).exists());
    site.server = start(site.server.directory(), &bucket.section());
    site.opens_all();
}

mod long {
    use iris_testkit::postgres::PostgresServer;

    use super::*;
    use crate::support::configured::Configured;
    use crate::support::this_program;

    #[test]
    fn lost_file_stops_no_pruning_and_one_that_the_backups_have_is_not_given_up() {
        let folder = tempfile::tempdir().unwrap();
        let mut site = Site::new(folder.path(), "", &[10, 20]);
        wait_until_sealed(&site.server, 2);
        fs::remove_file(site.part(1, 0)).unwrap();
        site.expect("backup --to BACKUPS", 1, &id(1));
        site.expect("backup --check BACKUPS", 1, &id(1));
        let mut folders = fs::read_dir(&site.backups).unwrap().map(|entry| entry.unwrap().path());
        let first = folders.find(|folder| folder.join("list").exists()).unwrap();
        assert_eq!(site.server.stop(), Some(0));
        fs::remove_file(site.part(2, 0)).unwrap();
        let section = format!("[backup]\ndirectory = {:?}\nevery = '1s'\nkeep = 1\n", site.backups);
        site.config = configuration(site.server.directory(), &section);
        site.expect("repair --give-up --accept-loss", 1, "the backups have some");
        site.server = start(site.server.directory(), &section);
        wait_until(|| !first.exists());
        site.expect("repair --from BACKUPS", 1, "repaired: 1 file");
    }

    #[test]
    fn messages_are_restored_while_the_bucket_refuses_and_files_follow_by_a_repair() {
        let folder = tempfile::tempdir().unwrap();
        let bucket = Bucket::start(folder.path());
        let mut site = Site::new(folder.path(), &bucket.section(), &[10]);
        site.expect("backup --to BACKUPS", 0, "backup");
        site.server.kill();
        fs::remove_dir_all(site.server.data()).unwrap();
        bucket.state().objects.retain(|key, _| !key.ends_with("/0"));
        bucket.fail(|_| Some("403 AccessDenied"));
        site.expect("restore BACKUPS", 1, "all else is restored");
        site.server.restart();
        bucket.fail(|_| None);
        site.expect("repair --from BACKUPS", 0, "repaired: 1 file");
        site.opens_all();
    }

    #[test]
    fn files_beside_a_database_are_backed_up_repaired_and_given_up() {
        let folder = tempfile::tempdir().unwrap();
        let database = PostgresServer::start("");
        let bucket = Bucket::start(folder.path());
        let postgres = format!(
            "servers = [{:?}]\ndatabase = 'postgres'\nuser = 'postgres'\nsingle_database = true\n",
            database.socket()
        );
        let mut site =
            Site::new(folder.path(), &format!("{}[postgres]\n{postgres}", bucket.section()), &[10]);
        let mut commands =
            Configured::on_database(this_program(), &folder.path().join("commands"), &database, "postgres");
        commands.reconfigure("vnodes = 256", "vnodes = 8");
        commands.reconfigure("[admin]", &format!("{}[admin]", bucket.section()));
        for name in ["admin.sock", "master.key"] {
            commands.reconfigure(&format!("{name:?}"), &format!("{:?}", site.server.directory().join(name)));
        }
        site.config = commands.file("iris.toml").display().to_string();
        assert_eq!(site.server.stop(), Some(0));
        assert!(!site.expect("backup --to BACKUPS", 0, "backup").contains("unchecked"));
        site.server.restart();
        site.send(&[20]);
        wait_until_sealed(&site.server, 2);
        assert_eq!(site.server.stop(), Some(0));
        bucket.state().objects.retain(|key, _| !key.ends_with("/0"));
        site.expect("doctor --verify", 1, "damaged or missing: 2");
        site.expect("repair --from BACKUPS", 1, "repaired: 1 file");
        site.server.restart();
        wait_for_metric(pages_of(&site.server), "iris_files_lost", |lost| lost == 1.0);
        site.expect("repair --give-up --accept-loss", 0, &id(2));
        wait_for_metric(pages_of(&site.server), "iris_files_lost", |lost| lost == 0.0);
        assert_eq!(download(&site.server, 1), contents(10));
    }
}
