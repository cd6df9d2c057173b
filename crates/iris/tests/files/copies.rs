//! Tests of copies of a server that share its backups or its bucket.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::bucket::Bucket;
use super::device::Device;
use super::{download, start, wait_until_left};
use crate::backup::{command, done, refusal};
use crate::support::pages::{page, wait_until};
use crate::support::{DevServer, iris, run};

/// A server with a first backup, which has the files `a1` and `a2`.
struct Site {
    folder: PathBuf,
    section: String,
    backups: String,
    real: DevServer,
}

impl Site {
    fn new(folder: &Path, section: String) -> Self {
        let real = start(&folder.join("real"), &section);
        let backups = folder.join("backups").display().to_string();
        let mut alice = Device::log_in(&real, "alice");
        alice.send_file("bob", 0xa1, b"first");
        alice.send_file("bob", 0xa2, b"second");
        done(&real, &["backup", "--to", &backups]);
        Self { folder: folder.to_owned(), section, backups, real }
    }

    /// Restores on another machine, and starts the server there. Also returns the output of the restore.
    fn restore(&self, name: &str, flags: &[&str]) -> (DevServer, String) {
        let said = self.restore_only(name, flags);
        (start(&self.folder.join(name), &self.section), said)
    }

    fn restore_only(&self, name: &str, flags: &[&str]) -> String {
        let directory = self.folder.join(name);
        std::fs::create_dir(&directory).unwrap();
        std::fs::copy(self.real.directory().join("master.key"), directory.join("master.key")).unwrap();
        let config = super::configuration(&directory, &self.section);
        let (code, said, errors) =
            run(iris().args(["restore", &self.backups, "--config", &config]).args(flags));
        assert_eq!(code, Some(0), "{said}{errors}");
        said
    }

    /// Makes a backup of `server` that keeps only itself, and returns its name.
    fn back_up(&self, server: &DevServer) -> String {
        done(server, &["backup", "--to", &self.backups, "--keep", "1"]).split(' ').nth(1).unwrap().to_owned()
    }

    fn count_backups(&self) -> usize {
        std::fs::read_dir(&self.backups)
            .unwrap()
            .flatten()
            .filter(|entry| entry.path().join("list").exists())
            .count()
    }
}

fn problems(server: &DevServer) -> String {
    page(server.ready()["admin_address"].as_str().unwrap().parse().unwrap(), "/problems").1
}

fn revoke(server: &DevServer, user: &str) {
    server.chat(user, "phone").wait_for("synced");
    done(server, &["admin", "revoke", "--user", user, "--device", "phone"]);
}

fn is_revoked(server: &DevServer, user: &str) -> bool {
    refusal(server, user, "phone").contains("device_revoked")
}

fn restart(server: &mut DevServer) {
    server.kill();
    server.restart();
}

fn copy_folder(from: &Path, to: &Path) {
    assert!(Command::new("cp").arg("--archive").args([from, to]).status().unwrap().success());
}

#[test]
fn restore_ignores_the_backups_and_revocations_of_a_copy_and_keeps_those_of_a_replacement() {
    let folder = tempfile::tempdir().unwrap();
    let mut site = Site::new(folder.path(), String::new());
    let (copy, _) = site.restore("copy", &[]);
    revoke(&copy, "carol");
    // The copy counts as the replacement until the beat after this backup.
    site.back_up(&site.real);
    let of_real = site.back_up(&site.real);
    site.back_up(&copy);
    let of_copy = site.back_up(&copy);
    assert_eq!(site.count_backups(), 2, "each has removed only its own");
    assert!(problems(&copy).contains("counts as a copy"));
    assert!(problems(&site.real).contains("a copy of this server has used"));
    drop(copy);
    site.real.kill();

    let (second, said) = site.restore("second", &[]);
    assert!(said.contains(&format!("restored the backup {of_real}")) && said.contains(&of_copy), "{said}");
    revoke(&second, "dora");
    drop(second);
    let (third, _) = site.restore("third", &[]);
    assert_eq!(["carol", "dora"].map(|user| is_revoked(&third, user)), [false, true]);
    site.back_up(&third);
    assert_eq!(site.count_backups(), 3);
    let (code, preview, _) = command(&third, &["admin", "take-over"]);
    assert!(code == Some(1) && preview.contains("displace them: 2"), "{preview}");
    done(&third, &["admin", "take-over", "--yes"]);
    site.back_up(&third);
    assert_eq!(site.count_backups(), 1);
    let (fourth, _) = site.restore("fourth", &[]);
    assert!(is_revoked(&fourth, "dora"));
}

#[test]
fn rehearsal_writes_nothing_and_a_copy_deletes_only_after_its_take_over() {
    let folder = tempfile::tempdir().unwrap();
    let bucket = Bucket::start(folder.path());
    rehearse_and_take_over(folder.path(), bucket.section(), &|| format!("{:?}", bucket.state().objects));
}

/// Lets a rehearsal and then a plain copy share the bucket in `section`. `stored` describes all its objects.
pub(super) fn rehearse_and_take_over(folder: &Path, section: String, stored: &dyn Fn() -> String) {
    let mut site = Site::new(folder, section);
    let deleted = Device::log_in(&site.real, "alice").send_file("bob", 0xa3, b"third");
    site.back_up(&site.real);
    // The first note may still wait for a new service.
    done(&site.real, &["admin", "take-over", "--yes"]);
    let shared = || {
        let listing = Command::new("ls").args(["-lR", "--full-time", &site.backups]).output().unwrap().stdout;
        (stored(), String::from_utf8(listing).unwrap())
    };
    let before = shared();
    let (mut rehearsal, _) = site.restore("rehearsal", &["--rehearsal"]);
    Device::log_in(&rehearsal, "alice").delete("bob", deleted);
    revoke(&rehearsal, "carol");
    restart(&mut rehearsal);
    assert_eq!(download(&rehearsal, 0xa1), b"first");
    assert_eq!(Device::log_in(&rehearsal, "alice").create("bob", 9, 1).unwrap().put(0, b"x"), 503);
    for refused in [["admin", "take-over", "--yes"], ["backup", "--to", &site.backups]] {
        let (code, _, error) = command(&rehearsal, &refused);
        assert!(code == Some(1) && error.contains("a rehearsal"), "{error}");
    }
    assert_eq!(rehearsal.stop(), Some(0));
    assert_eq!(shared(), before);

    let (mut copy, _) = site.restore("copy", &[]);
    Device::log_in(&copy, "alice").delete("bob", deleted);
    restart(&mut copy);
    let has_collected = || command(&copy, &["admin", "take-over"]).1.contains("as the owner: 1 ");
    wait_until(has_collected);
    assert_eq!(download(&site.real, 0xa3), b"third");
    done(&copy, &["admin", "take-over", "--yes"]);
    wait_until_left(stored, [true, true, false]);
    restart(&mut site.real);
    assert!(problems(&site.real).contains("has taken over the file store"));
    assert_eq!(Device::log_in(&site.real, "alice").create("bob", 9, 1).unwrap().put(0, b"x"), 503);
}

#[test]
fn snapshot_of_the_data_or_of_the_whole_machine_undoes_no_revocation() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Site::new(folder.path(), String::new()).real;
    for (user, part) in [("carol", server.data()), ("dora", server.directory().to_owned())] {
        let snapshot = folder.path().join("snapshot");
        assert_eq!(server.stop(), Some(0));
        copy_folder(&part, &snapshot);
        server.restart();
        revoke(&server, user);
        server.kill();
        std::fs::remove_dir_all(&part).unwrap();
        std::fs::rename(&snapshot, &part).unwrap();
        server.restart();
        assert!(is_revoked(&server, user), "{user}");
        assert!(!problems(&server).contains("\"warning\""), "{}", problems(&server));
    }
}

#[test]
fn data_that_their_original_has_outlived_displace_no_backup_and_start_as_a_copy() {
    let folder = tempfile::tempdir().unwrap();
    let mut site = Site::new(folder.path(), String::new());
    let clone = folder.path().join("clone");
    assert_eq!(site.real.stop(), Some(0));
    copy_folder(site.real.directory(), &clone);
    site.restore_only("early", &[]);
    site.real.restart();
    let newest = site.back_up(&site.real);
    site.real.kill();
    let (code, _, warning) =
        run(iris().args(["backup", "--keep", "1", "--to", &site.backups, "--dir"]).arg(&clone));
    assert!(code == Some(0) && warning.contains("an older copy"), "{warning}");
    assert!(site.restore_only("late", &[]).contains(&format!("restored the backup {newest}")));
    assert!(problems(&start(&folder.path().join("early"), "")).contains("counts as a copy"));
}

#[test]
fn empty_store_is_adopted_only_by_a_server_without_files_or_on_command() {
    let folder = tempfile::tempdir().unwrap();
    let bucket = Bucket::start(folder.path());
    let mut server = start(&folder.path().join("dev"), &bucket.section());
    let is_wrong = |server: &DevServer| problems(server).contains("the file store is empty");
    bucket.state().objects.clear();
    restart(&mut server);
    wait_until(|| !is_wrong(&server));
    Device::log_in(&server, "alice").send_file("bob", 1, b"part");
    bucket.state().objects.clear();
    restart(&mut server);
    let mut alice = Device::log_in(&server, "alice");
    assert_eq!(alice.open("bob", 1).unwrap().get(0).0, 503);
    assert_eq!(alice.create("bob", 2, 4).unwrap().put(0, b"part"), 503);
    assert!(is_wrong(&server) && bucket.state().objects.is_empty());
    done(&server, &["admin", "take-over", "--yes"]);
    alice.send_file("bob", 3, b"part");
    assert!(!is_wrong(&server));
}

mod long {
    use super::*;

    #[test]
    fn beat_that_keeps_failing_is_a_problem_while_it_lasts() {
        let folder = tempfile::tempdir().unwrap();
        let bucket = Bucket::start(folder.path());
        let mut server = start(&folder.path().join("dev"), &bucket.section());
        bucket.fail(|it| (it.method == "PUT" && it.target.contains("/lines/")).then_some("403 AccessDenied"));
        restart(&mut server);
        let is_listed = || problems(&server).contains("cannot note in the file store that it runs");
        wait_until(is_listed);
        bucket.fail(|_| None);
        wait_until(|| !is_listed());
    }
}
