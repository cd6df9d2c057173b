//! Tests of files in the buckets of a real SeaweedFS.

use iris_types::Attributes;

use super::device::{Device, contents};
use super::seaweedfs::{SECRET, SeaweedFs};
use super::{MIB, deletes_the_file_of_a_deleted_message, download, start, survives_kills_during_an_upload};
use crate::support::configured::Configured;
use crate::support::findings::{advice, check_ok};
use crate::support::write_private;

#[test]
fn upload_survives_kills_and_the_file_of_a_deleted_message_is_deleted() {
    let folder = tempfile::tempdir().unwrap();
    let service = SeaweedFs::start(folder.path());
    let mut server = start(&folder.path().join("dev"), &service.new_bucket("iris"));
    survives_kills_during_an_upload(&mut server);
    assert!(!server.data().join("files").exists());
    deletes_the_file_of_a_deleted_message(&mut server, &|| service.objects("iris"));
}

#[test]
fn server_starts_and_texts_flow_while_the_store_is_down() {
    let folder = tempfile::tempdir().unwrap();
    let mut service = SeaweedFs::start(folder.path());
    let section = service.new_bucket("iris");
    service.kill();
    let server = start(&folder.path().join("dev"), &section);
    let mut alice = Device::log_in(&server, "alice");
    let bytes = contents(MIB + 1);
    let upload = alice.create("bob", 1, bytes.len()).unwrap();
    assert_eq!(upload.put(1, &bytes[MIB..]), 503);
    alice.send("bob", Attributes::new());
    service.restart("iris");
    Device::log_in(&server, "alice").send_file("bob", 1, &bytes);
    assert!(download(&server, 1) == bytes);
}

#[test]
fn rehearsal_writes_nothing_and_a_copy_deletes_only_after_its_take_over() {
    let folder = tempfile::tempdir().unwrap();
    let service = SeaweedFs::start(folder.path());
    super::copies::rehearse_and_take_over(folder.path(), service.new_bucket("iris"), &|| {
        service.objects("iris")
    });
}

#[test]
fn advice_about_the_bucket_helps() {
    let folder = tempfile::tempdir().unwrap();
    let mut service = SeaweedFs::start(folder.path());
    let section = format!("{}[admin]", service.new_bucket("iris"));
    let server = Configured::new(&folder.path().join("server"), &[("[admin]", &section)]);
    service.kill();
    advice(&server.doctor().1, "files", "start the service");
    service.restart("iris");
    write_private(&service.secret_file(), b"another-secret");
    let findings = server.doctor().1;
    advice(&findings, "files", "correct the credentials");
    assert!(!findings.contains("another-secret"), "{findings}");
    // As an editor on Windows saves it.
    write_private(&service.secret_file(), format!("\u{feff}{SECRET}\r\n").as_bytes());
    check_ok(&server.doctor().1, "files");
    assert!(!service.objects("iris").contains("<Key>"));
}

mod long {
    use serde_json::json;

    use super::super::upkeep::Site;
    use super::super::{moves_every_file, needs_little_memory_for_the_largest_file};
    use super::*;
    use crate::conversations::{self, event, post};
    use crate::encryption::synced;
    use crate::support::DevServer;
    use crate::support::regions::user_in;

    #[test]
    fn largest_file_needs_little_memory() {
        let folder = tempfile::tempdir().unwrap();
        let service = SeaweedFs::start(folder.path());
        needs_little_memory_for_the_largest_file(&start(
            &folder.path().join("dev"),
            &service.new_bucket("iris"),
        ));
    }

    #[test]
    fn import_brings_every_file_into_and_out_of_a_bucket() {
        let folder = tempfile::tempdir().unwrap();
        let service = SeaweedFs::start(folder.path());
        moves_every_file(folder.path(), [&service.new_bucket("old"), "", &service.new_bucket("new")]);
    }

    #[test]
    fn backup_of_a_bucket_fills_another_bucket_or_a_directory() {
        let folder = tempfile::tempdir().unwrap();
        let service = SeaweedFs::start(folder.path());
        let mut site = Site::new(folder.path(), &service.new_bucket("old"), &[9 * MIB + 1, 3]);
        site.expect("backup --to BACKUPS", 0, "backup");
        site.expect("backup --check BACKUPS", 0, "is whole");
        let listing = service.objects("old");
        let part = listing.split("<Key>").find_map(|rest| rest.split_once("/1</Key>")).unwrap().0;
        service.damage(&format!("old/{part}/1"));
        site.expect("doctor --verify", 1, "damaged or missing: 1");
        site.expect("repair --from BACKUPS", 0, "repaired: 1 file");
        site.opens_all();
        for section in [&service.new_bucket("new"), ""] {
            site.restore_with(section);
            site.opens_all();
        }
    }

    /// Lets each of two real clients send a file to the other.
    fn exchange_files(server: &DevServer, users: [&str; 2]) {
        let mut chats = users.map(|user| synced(conversations::start(server, user, "d")));
        for (from, to) in [(0, 1), (1, 0)] {
            let bytes = contents(MIB + from);
            let path = server.directory().with_extension(format!("from-{from}"));
            std::fs::write(&path, &bytes).unwrap();
            let send = json!({"to": users[to], "file": {"path": path}});
            let message = post(&mut chats[from], users[from], "send", send);
            event(&mut chats[to], "message", |it| it["id"] == message["id"]);
            let copy = path.with_extension(format!("to-{to}"));
            let download = json!({"with": users[from], "message": message, "path": copy});
            let saved = chats[to].ask("download", download, "downloaded");
            assert!(std::fs::read(copy).is_ok_and(|copy| copy == bytes), "{saved}");
        }
    }

    #[test]
    fn files_pass_through_a_separate_edge_and_between_regions() {
        let folder = tempfile::tempdir().unwrap();
        let service = SeaweedFs::start(folder.path());
        for kind in ["cluster", "regions"] {
            let server = DevServer::new(&folder.path().join(kind))
                .with(&[&format!("--{kind}"), "2"])
                .overridden(&format!("[worker]\nvnodes = 8\n{}", service.new_bucket(kind)))
                .started();
            exchange_files(&server, [&user_in(0, "anna"), &user_in(1, "bert")]);
            assert_eq!(service.objects(kind).matches("/1</Key>").count(), 2);
        }
    }
}
