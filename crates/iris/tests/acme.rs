//! Certificates from a real ACME authority: Pebble, the test server of Let's Encrypt.
#![allow(clippy::unwrap_used)]

mod advice;
mod cluster;

use std::fs::{self, File};
use std::path::Path;
use std::process::{Child, Command};

use rustix::process::Signal;
use serde_json::json;

use crate::support::configured::Configured;
use crate::support::findings::{advice, check_ok, shell};
use crate::support::pages::{metric, page, wait_for_metric};

const NEW: &str = "new connections get a new certificate";
const FAILED: &str = "the server gets no new certificate";
const ENDS_IN: &str = "iris_certificate_ends_in_seconds{shown_to=\"clients\"}";

/// A running Pebble. It is killed when this value is dropped.
struct Pebble(Child);

/// Returns a running server whose authority does not run yet, so that its first order has failed. `at` is the
/// authority's port, which no other test uses.
fn waiting_server(directory: &Path, at: u16) -> Configured {
    let placeholder = "https://pebble.test/dir";
    let source = format!("[acme]\ndirectory = \"{placeholder}\"\nca_file = \"pebble-ca.pem\"");
    let (mut server, _) = Configured::set_up(directory, &source, &["--acme-directory", placeholder]);
    // Pebble gets the certificate that the test's own authority has made for this address.
    server.reconfigure("pebble.test", &format!("{}:{at}", server.proxy));
    fs::rename(server.file("ca.pem"), server.file("pebble-ca.pem")).unwrap();
    server.start();
    server.wait_for_log(FAILED, 1);
    server
}

impl Pebble {
    /// Starts an authority at the port `at`. It validates names at `port`, and its certificates are valid for `seconds`.
    /// Writes its root to `ca.pem`.
    fn start(server: &Configured, at: u16, port: u16, seconds: u64) -> Self {
        let (address, file) = (server.proxy, |name| server.file(name).display().to_string());
        let management = at + 1;
        let config = json!({"pebble": {
            "listenAddress": format!("{address}:{at}"),
            "managementListenAddress": format!("{address}:{management}"),
            "certificate": file("server.pem"),
            "privateKey": file("server.key"),
            "tlsPort": port,
            "certificateValidityPeriod": seconds,
        }});
        fs::write(file("pebble.json"), config.to_string()).unwrap();
        let mut command = Command::new("pebble");
        command
            .args(["-strict", "-config", &file("pebble.json")])
            .stdout(File::create(file("pebble.log")).unwrap());
        // By default Pebble pauses, refuses and forgets at random.
        command.envs([
            ("PEBBLE_VA_NOSLEEP", "1"),
            ("PEBBLE_WFE_NONCEREJECT", "0"),
            ("PEBBLE_AUTHZREUSE", "100"),
        ]);
        let pebble = Self(command.spawn().unwrap());
        let curl = format!(
            "curl -sSf --noproxy '*' --retry 30 --retry-delay 1 --retry-connrefused --cacert {}",
            file("pebble-ca.pem")
        );
        shell(&format!(
            "{curl} https://{address}:{at}/dir; {curl} -o {} https://{address}:{management}/roots/0",
            file("ca.pem")
        ));
        pebble
    }
}

impl Drop for Pebble {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[test]
fn first_certificate_comes_once_the_authority_reaches_the_server() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = waiting_server(folder.path(), 14_000);
    let [clients, _, admin] = server.addresses;
    let (code, text) = page(admin, "/readyz");
    assert!(
        code == 503 && text.contains("no certificate yet") && text.contains("cannot connect to"),
        "{text}"
    );
    advice(&server.doctor().1, "certificate", "its log says why: remove the cause, then send it SIGHUP");

    let misled = Pebble::start(&server, 14_000, admin.port(), 90 * 86_400);
    server.signal(Signal::HUP);
    server.wait_for_log("has to reach this server on port 443", 1);
    assert_eq!((metric(admin, "iris_certificate_renewal_failing"), server.first_page()), (Some(1.0), None));
    drop(misled);

    let pebble = Pebble::start(&server, 14_000, clients.port(), 90 * 86_400);
    server.signal(Signal::HUP);
    wait_for_metric(admin, "iris_certificate_renewal_failing", |failing| failing == 0.0);
    assert_eq!(page(admin, "/readyz"), (200, "ready\n".to_owned()));
    assert!(server.first_page().unwrap().contains("<html"));
    let (_, findings) = server.doctor();
    ["certificate", "served"].into_iter().for_each(|what| check_ok(&findings, what));

    // A restart needs no authority.
    drop(pebble);
    assert_eq!(server.stop(), Some(0));
    server.start();
    let mut alice = server.chat("alice", "phone");
    alice.send("alice", "hello");
    alice.wait_for("sent");
    assert_eq!([NEW, FAILED].map(|text| server.log().matches(text).count()), [1, 2], "{}", server.log());
}

#[test]
fn certificate_is_renewed_before_its_end_and_stays_if_the_authority_is_gone() {
    let folder = tempfile::tempdir().unwrap();
    let server = waiting_server(folder.path(), 14_002);
    let pebble = Pebble::start(&server, 14_002, server.addresses[0].port(), 18);
    server.signal(Signal::HUP);
    server.wait_for_log(NEW, 1);
    let mut alice = server.chat("alice", "phone");
    server.wait_for_log(NEW, 2);
    drop(pebble);
    let mut bob = server.chat("bob", "phone");
    alice.send("bob", "still here");
    bob.wait_for_text("still here");
    assert_eq!(
        alice.seen.iter().filter(|event| event.get("synced").is_some()).count(),
        1,
        "{:?}",
        alice.seen
    );

    server.wait_for_log(FAILED, 2);
    let left = metric(server.addresses[2], ENDS_IN).unwrap();
    assert!(left < 7.0, "the renewal was tried with {left} s of 18 left");
    let (code, text) = page(server.addresses[2], "/readyz");
    assert!(code == 200 && text.contains(FAILED) && text.contains("the certificate in use end"), "{text}");
}
