//! `iris setup`, and a server that has only its name: one port, an own authority, and messages to systemd.
#![allow(clippy::unwrap_used)]

mod cluster;
mod moving;

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::os::unix::net::UnixDatagram;
use std::path::Path;

use crate::support::configured::Configured;
use crate::support::findings::{check_ok, shell};
use crate::support::pages::{page, wait_for_metric};
use crate::support::{PATIENCE, iris, run};

fn with_own_authority(directory: &Path) -> (Configured, String) {
    let (server, output) = Configured::set_up(directory, "[own_authority]", &["--own-authority"]);
    fs::copy(server.file("authority.pem"), server.file("ca.pem")).unwrap();
    (server, output)
}

fn setup(directory: &Path, arguments: &[&str]) -> (Option<i32>, String, String) {
    run(iris().arg("setup").args(arguments).arg("--config").arg(directory.join("iris.toml")))
}

#[test]
fn server_with_an_own_authority_serves_browsers_and_other_clients_on_one_port() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, output) = with_own_authority(folder.path());
    let systemd = UnixDatagram::bind(server.file("notify")).unwrap();
    systemd.set_read_timeout(Some(PATIENCE)).unwrap();
    let told = || {
        let mut state = [0; 64];
        let length = systemd.recv(&mut state).unwrap();
        String::from_utf8_lossy(&state[..length]).into_owned()
    };
    server.environment.push(("NOTIFY_SOCKET", server.file("notify").display().to_string()));
    server.start();
    assert_eq!(told(), "READY=1");
    assert_eq!(server.addresses[0], server.addresses[1]);
    assert!(server.first_page().unwrap().contains("<html"));
    let [mut alice, mut bob] = ["alice", "bob"].map(|user| server.chat(user, "phone"));
    alice.send("bbo", "hello");
    assert_eq!(alice.wait_for("error")["name"], "unknown_user");
    alice.send("bob", "hello");
    bob.wait_for_text("hello");
    let (_, findings) = server.doctor();
    ["certificate", "served", "master key"].into_iter().for_each(|what| check_ok(&findings, what));

    let command = output.lines().last().unwrap().replacen("iris", env!("CARGO_BIN_EXE_iris"), 1);
    let link = shell(&command);
    assert!(link.starts_with("https://localhost:") && link.contains("/#link="), "{command}: {link}");
    for secret in ["master.key", "tokens.secret", "authority.key", "state/certificates/localhost-own.pem"] {
        assert_eq!(fs::metadata(server.file(secret)).unwrap().mode() & 0o037, 0, "{secret}");
        assert!(!(server.log() + &output).contains(fs::read_to_string(server.file(secret)).unwrap().trim()));
    }
    drop((alice, bob));
    assert_eq!(server.stop(), Some(0));
    assert_eq!(told(), "STOPPING=1");
}

#[test]
fn repeated_setup_replaces_nothing_and_makes_no_master_key_for_existing_data() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, _) = with_own_authority(folder.path());
    server.start();
    assert_eq!(server.stop(), Some(0));
    let files = || {
        ["iris.toml", "master.key", "tokens.secret", "authority.key", "authority.pem"]
            .map(|name| fs::read(server.file(name)).unwrap())
    };
    let before = files();
    assert_eq!(setup(folder.path(), &["localhost", "--own-authority"]).0, Some(0));
    for other in [&["localhost"][..], &["other.test", "--own-authority"]] {
        assert!(
            setup(folder.path(), other)
                .2
                .contains("has another name, or gets its certificate in another way")
        );
    }
    assert_eq!(files(), before);
    fs::remove_file(server.file("master.key")).unwrap();
    let (code, _, errors) = setup(folder.path(), &["localhost", "--own-authority"]);
    assert!(
        code == Some(1) && errors.contains("master key") && !server.file("master.key").exists(),
        "{errors}"
    );
}

#[test]
fn wrong_arguments_of_setup_leave_no_file() {
    let folder = tempfile::tempdir().unwrap();
    for (arguments, told) in [
        (&["https://chat.example.org"][..], "is not a name in the DNS"),
        (&["a.test", "--acme-directory", "ca.test"], "is not https://HOST/PATH"),
        (&["a.test", "--certificate-file", "a.pem", "--key-file", "a.key"], "cannot read the certificate"),
    ] {
        let (code, _, errors) = setup(folder.path(), arguments);
        assert!(code == Some(1) && errors.contains(told), "{errors}");
    }
    assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
}

#[test]
fn authority_of_another_name_keeps_the_server_from_starting() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, _) = with_own_authority(folder.path());
    server.reconfigure("localhost", "other.test");
    let (code, _, errors) = run(iris().args(["serve", "--config"]).arg(server.file("iris.toml")));
    assert!(code == Some(1) && errors.contains("cannot sign for other.test"), "{errors}");
}

#[test]
fn certificate_that_cannot_be_stored_is_served_and_stored_later() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, _) = with_own_authority(folder.path());
    fs::create_dir(server.file("state")).unwrap();
    fs::write(server.file("state/certificates"), "in the way").unwrap();
    server.start();
    let failing = |expected| {
        wait_for_metric(server.addresses[2], "iris_certificate_renewal_failing", |value| value == expected)
    };
    failing(1.0);
    assert!(server.first_page().is_some());
    fs::remove_file(server.file("state/certificates")).unwrap();
    server.signal(rustix::process::Signal::HUP);
    failing(0.0);
    check_ok(&server.doctor().1, "served");
    assert_eq!(server.log().matches("get a new certificate").count(), 1);
}

#[test]
fn lost_certificate_of_the_authority_is_made_again_and_devices_keep_their_trust() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, _) = with_own_authority(folder.path());
    fs::remove_file(server.file("authority.pem")).unwrap();
    assert_eq!(setup(folder.path(), &["localhost", "--own-authority"]).0, Some(0));
    server.start();
    assert!(server.first_page().is_some());
}

#[test]
fn own_authority_is_only_for_servers() {
    let folder = tempfile::tempdir().unwrap();
    let (server, _) = with_own_authority(folder.path());
    let purposes =
        shell(&format!("openssl x509 -noout -purpose -in {}", server.file("authority.pem").display()));
    assert!(
        purposes.contains("\nSSL server CA : Yes") && purposes.contains("S/MIME signing CA : No"),
        "{purposes}"
    );
}

#[test]
fn near_end_of_the_own_authority_is_reported() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, _) = with_own_authority(folder.path());
    shell(&format!(
        "cd {}; openssl x509 -in ca.pem -signkey authority.key -days 10 -out authority.pem",
        folder.path().display()
    ));
    server.start();
    server.wait_for_log("if its authority ends", 1);
    let (code, text) = page(server.addresses[2], "/readyz");
    assert!(code == 200 && text.contains("the certificate in use ends on"), "{text}");
}

#[test]
fn link_in_the_place_of_a_temporary_file_is_not_followed() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("iris.toml"), "name = 'localhost'\nstate_directory = 'state'").unwrap();
    shell(&format!(
        "cd {}; echo kept > other; ln -s other master.key.$$.new; exec {} setup localhost --config iris.toml",
        folder.path().display(),
        env!("CARGO_BIN_EXE_iris")
    ));
    assert_eq!(fs::read_to_string(folder.path().join("other")).unwrap(), "kept\n");
    assert!(fs::symlink_metadata(folder.path().join("master.key")).unwrap().is_file());
}

#[test]
#[allow(clippy::print_stderr)]
fn root_neither_sets_up_nor_checks_backups_in_a_directory_of_another_user() {
    if !rustix::process::geteuid().is_root() {
        return eprintln!("SKIPPED: only root can give a directory to another user");
    }
    let folder = tempfile::tempdir().unwrap();
    let (server, _) = with_own_authority(folder.path());
    let foreign = server.file("foreign");
    fs::create_dir(&foreign).unwrap();
    std::os::unix::fs::chown(&foreign, Some(65_534), None).unwrap();
    let check =
        run(iris().args(["backup", "--check"]).arg(&foreign).arg("--config").arg(server.file("iris.toml")));
    for (code, _, errors) in [check, setup(&foreign, &["localhost"])] {
        assert!(code == Some(1) && errors.contains("run it as the user of the server"), "{errors}");
    }
    assert_eq!(fs::read_dir(foreign).unwrap().count(), 0);
}
