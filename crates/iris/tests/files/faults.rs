//! Tests with a bucket that fails, lacks a feature, or wants temporary credentials.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::path::Path;

use iris_testkit::postgres::PostgresServer;
use serde_json::json;

use super::bucket::Bucket;
use super::device::{Device, contents};
use super::upkeep::wait_until_sealed;
use super::{configuration, download, start};
use crate::support::cluster::Cluster;
use crate::support::configured::Configured;
use crate::support::findings::{advice, check_ok};
use crate::support::pages::{metric, page, wait_until};
use crate::support::{DevServer, iris, run, this_program, write_private};

pub(super) fn pages_of(server: &DevServer) -> SocketAddr {
    server.ready()["admin_address"].as_str().unwrap().parse().unwrap()
}

fn configured(folder: &Path, section: &str) -> Configured {
    Configured::new(&folder.join("server"), &[("[admin]", &format!("{section}[admin]"))])
}

/// Lets the bucket accept only the credentials called `name`.
fn demand(bucket: &Bucket, name: &'static str) {
    bucket.fail(move |request| {
        let has_key = request.headers["authorization"].contains(&format!("Credential={name}/"));
        let has_token = request.headers["x-amz-security-token"] == format!("{name}-token");
        (!has_key || !has_token).then_some("400 ExpiredToken")
    });
}

#[test]
fn conflict_is_repeated_and_neither_it_nor_a_missing_bucket_is_taken_for_an_answer() {
    let folder = tempfile::tempdir().unwrap();
    let bucket = Bucket::start(folder.path());
    let server = start(&folder.path().join("dev"), &bucket.section());
    let mut alice = Device::log_in(&server, "alice");
    let mut refusals = vec!["409 ConditionalRequestConflict", "503 SlowDown"];
    bucket.fail(move |request| refusals.pop_if(|_| request.method == "PUT"));
    alice.send_file("bob", 1, b"part");
    assert_eq!(download(&server, 1), b"part");
    let retried = "iris_dependency_requests_total{subject=\"files\",result=\"retried\"}";
    assert_eq!(metric(pages_of(&server), retried), Some(2.0));

    bucket.fail(|request| (request.method == "PUT").then_some("409 ConditionalRequestConflict"));
    assert_eq!(alice.create("bob", 2, 4).unwrap().put(0, b"part"), 503);
    for refusal in ["404 NoSuchBucket", "404 NoRoute"] {
        bucket.fail(move |_| Some(refusal));
        assert_eq!(alice.open("bob", 1).unwrap().get(0).0, 503);
    }
}

#[test]
fn part_is_written_once_however_the_service_treats_conditions_and_connections_are_shared() {
    for (treatment, requests_per_part) in [("honoured", 1), ("ignored", 2), ("refused", 2)] {
        let folder = tempfile::tempdir().unwrap();
        let bucket = Bucket::start(folder.path());
        bucket.state().ignores_conditions = treatment == "ignored";
        if treatment == "refused" {
            bucket.fail(|request| request.headers.get("if-none-match").map(|_| "501 NotImplemented"));
        }
        let server = start(&folder.path().join("dev"), &bucket.section());
        let mut alice = Device::log_in(&server, "alice");
        let upload = alice.create("bob", 0, 5).unwrap();
        assert_eq!([upload.put(0, b"first"), upload.put(0, b"other")], [204; 2], "{treatment}");
        alice.send_message_of("bob", 0);
        assert_eq!(download(&server, 0), b"first", "{treatment}");

        wait_until_sealed(&server, 1);
        bucket.state().requests.clear();
        for number in 1..=8 {
            assert_eq!(alice.create("bob", number, 4).unwrap().put(0, b"part"), 204);
        }
        let mut requests = std::mem::take(&mut bucket.state().requests);
        requests.retain(|request| request.target.ends_with("/0"));
        assert_eq!(requests.len(), 8 * requests_per_part, "{treatment}");
        // A probe may occupy a connection meanwhile.
        assert!(BTreeSet::from_iter(requests.iter().map(|request| request.connection)).len() <= 2);
    }
}

#[test]
fn renewed_credentials_are_used_without_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let bucket = Bucket::start(folder.path());
    demand(&bucket, "first");
    let server = start(&folder.path().join("dev"), &bucket.section());
    let mut alice = Device::log_in(&server, "alice");
    alice.send_file("bob", 1, b"part");
    let file = alice.open("bob", 1).unwrap();
    demand(&bucket, "second");
    assert_eq!(file.get(0).0, 503);
    bucket.write_credentials("second");
    assert_eq!(file.get(0).0, 200);
    write_private(&bucket.credentials_file, b"[default]\n");
    assert_eq!(file.get(0).0, 200, "an unfinished file changes nothing");
}

#[test]
fn credentials_come_from_the_environment_and_are_in_no_error() {
    let folder = tempfile::tempdir().unwrap();
    let bucket = Bucket::start(folder.path());
    demand(&bucket, "new");
    let server = configured(folder.path(), &bucket.section_with("credentials_from_environment = true"));
    let doctor = |name: &str| {
        let mut command = iris();
        command.args(["doctor", "--config"]).arg(server.file("iris.toml"));
        command.env("AWS_ACCESS_KEY_ID", name).env("AWS_SECRET_ACCESS_KEY", "s");
        run(command.env("AWS_SESSION_TOKEN", format!("{name}-token"))).1
    };
    advice(&doctor(""), "files", "set AWS_ACCESS_KEY_ID");
    assert!(bucket.state().requests.is_empty());
    let findings = doctor("old");
    assert!(findings.contains("(ExpiredToken)") && !findings.contains("old-token"), "{findings}");
    check_ok(&doctor("new"), "files");
}

#[test]
fn advice_about_versioning_helps() {
    let folder = tempfile::tempdir().unwrap();
    let bucket = Bucket::start(folder.path());
    let server = configured(folder.path(), &bucket.section());
    bucket.state().names_versions = true;
    advice(&server.doctor().1, "files", "suspend its versioning");
    bucket.state().names_versions = false;
    bucket.state().settings.insert("versioning", "<Status>Suspended</Status>");
    check_ok(&server.doctor().1, "files");
    bucket.state().settings.insert("versioning", "<Status>Enabled</Status>");
    advice(&server.doctor().1, "files", "lifecycle rule");
    let rule =
        "<Rule><Status>Enabled</Status><NoncurrentVersionExpiration></NoncurrentVersionExpiration></Rule>";
    bucket.state().settings.insert("lifecycle", rule);
    check_ok(&server.doctor().1, "files");
    assert!(bucket.state().objects.is_empty());
}

#[test]
fn import_outlasts_a_busy_bucket_and_resumes_after_a_refusal() {
    let folder = tempfile::tempdir().unwrap();
    let mut old = start(&folder.path().join("old"), "");
    let mut alice = Device::log_in(&old, "alice");
    for number in 1..=4 {
        alice.send_file("bob", number, &contents(number.into()));
    }
    drop(alice);
    assert_eq!(old.stop(), Some(0));
    let bucket = Bucket::start(folder.path());
    let new = folder.path().join("new");
    std::fs::create_dir(&new).unwrap();
    std::fs::copy(old.directory().join("master.key"), new.join("master.key")).unwrap();
    let from = configuration(old.directory(), "");
    let to = configuration(&new, &bucket.section());
    let import = || run(iris().args(["admin", "import", "--from", &from, "--config", &to]));

    let mut targets = BTreeSet::new();
    bucket.fail(move |request| {
        let is_new = targets.insert(request.target.clone());
        // These are the listing and two parts.
        if targets.len() <= 3 { is_new.then_some("503 SlowDown") } else { Some("403 AccessDenied") }
    });
    assert!(import().2.contains("cannot write a file: status 403"));
    let copied = bucket.state().objects.clone();
    assert_eq!(copied.len(), 2);

    let keys: Vec<String> = copied.keys().map(|key| format!("/iris/{key}")).collect();
    bucket.fail(move |it| (it.method == "PUT" && keys.contains(&it.target)).then_some("400 WrittenAgain"));
    bucket.state().objects.first_entry().unwrap().insert(b"changed".to_vec());
    assert!(import().2.contains("the file store has another part"));
    assert_eq!(bucket.state().objects.len(), 4, "the missing parts come first");
    bucket.state().objects.extend(copied);
    assert_eq!(import().0, Some(0));
    let server = start(&new, &bucket.section());
    for number in 1..=4 {
        assert_eq!(download(&server, number), contents(number.into()));
    }
}

#[test]
fn directory_that_cannot_be_written_is_a_problem_before_anybody_sends_a_file() {
    let folder = tempfile::tempdir().unwrap();
    let server = start(&folder.path().join("dev"), "");
    let readiness = || page(pages_of(&server), "/readyz");
    let away = folder.path().join("away");
    std::fs::rename(server.data().join("files"), &away).unwrap();
    std::fs::write(server.data().join("files"), "in the way").unwrap();
    wait_until(|| readiness().1.starts_with("ready\nthe server may not write to the directory for files"));
    std::fs::remove_file(server.data().join("files")).unwrap();
    std::fs::rename(&away, server.data().join("files")).unwrap();
    wait_until(|| readiness() == (200, "ready\n".to_owned()));
}

#[test]
fn doctor_of_a_stopped_server_finds_a_closed_directory_for_files() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let mut server = Configured::on_database(this_program(), folder.path(), &database, "postgres");
    server.reconfigure("[admin]", "[files]\ndirectory = 'disk/files'\n[admin]");
    std::fs::write(server.file("disk"), "in the way").unwrap();
    advice(&server.doctor().1, "files", "let the server write there");
}

#[test]
fn edge_with_another_store_than_its_core_takes_no_file() {
    let folders = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let [right, wrong] = folders.each_ref().map(|folder| Bucket::start(folder.path()));
    let mut cluster = Cluster::new(folders[0].path());
    assert_eq!(cluster.core.stop(), Some(0));
    let [first, second] = &mut cluster.edges;
    for (node, bucket) in [(&mut cluster.core, &right), (first, &right), (second, &wrong)] {
        node.configuration += &format!("\n{}", bucket.section());
        node.start();
    }
    wait_until(|| cluster.edges[1].page("/problems").1.contains("the file store is empty"));
    let path = folders[0].path().join("menu.txt");
    std::fs::write(&path, "menu").unwrap();
    let send = json!({"send": {"to": "alice", "text": "", "file": {"path": path}}});
    let [mut alice, mut bob] =
        [("alice", 0), ("bob", 1)].map(|(user, edge)| cluster.chat(user, &[&cluster.edges[edge]]));
    bob.command(&send);
    bob.wait_until("transfer", |transfer| transfer["state"] == "interrupted");
    assert!(wrong.state().objects.is_empty());
    alice.command(&json!({"send": {"to": "bob", "text": "", "file": {"path": path}}}));
    alice.wait_for("sent");
}

#[test]
fn backups_inside_the_data_directory_are_a_problem() {
    for (directory, is_inside) in [("data/backups", true), ("data/../backups", false)] {
        let folder = tempfile::tempdir().unwrap();
        let mut server = configured(folder.path(), &format!("[backup]\ndirectory = '{directory}'\n"));
        std::fs::create_dir_all(server.file(directory)).unwrap();
        server.start();
        let (_, problems) = page(server.addresses[2], "/problems");
        assert_eq!(problems.contains("the backups are inside the data directory"), is_inside, "{problems}");
    }
}

mod long {
    use super::*;
    use crate::support::pages::wait_for_metric;

    /// Waits until the problem is listed. Then mends the bucket, and waits for the end of the problem.
    fn is_reported_while_it_lasts(server: &DevServer, bucket: &Bucket, text: &str) {
        let pages = pages_of(server);
        wait_for_metric(
            pages,
            "iris_dependency_requests_total{subject=\"files\",result=\"failed\"}",
            |failed| failed >= 3.0,
        );
        wait_for_metric(pages, "iris_problems{subject=\"files\",severity=\"critical\"}", |count| {
            count == 1.0
        });
        let (code, readiness) = page(pages, "/readyz");
        assert!(
            code == 200 && readiness.contains(text) && readiness.contains("(AccessDenied)"),
            "{readiness}"
        );
        bucket.fail(|_| None);
        wait_until(|| page(pages, "/readyz").1 == "ready\n");
    }

    #[test]
    fn bucket_that_refuses_is_a_problem_although_nobody_uses_it() {
        let folder = tempfile::tempdir().unwrap();
        let bucket = Bucket::start(folder.path());
        bucket.fail(|_| Some("403 AccessDenied"));
        is_reported_while_it_lasts(
            &start(&folder.path().join("dev"), &bucket.section()),
            &bucket,
            "read files",
        );
    }

    #[test]
    fn bucket_that_takes_only_small_objects_is_a_problem() {
        let folder = tempfile::tempdir().unwrap();
        let bucket = Bucket::start(folder.path());
        bucket.fail(|request| (request.body.len() >= 999).then_some("403 AccessDenied"));
        let server = start(&folder.path().join("dev"), &bucket.section());
        assert_eq!(Device::log_in(&server, "alice").create("bob", 1, 999).unwrap().put(0, &[0; 999]), 503);
        is_reported_while_it_lasts(&server, &bucket, "cannot write files");
    }
}
