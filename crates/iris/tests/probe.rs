//! `iris probe` against a real server.
#![allow(clippy::unwrap_used)]

use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};

use crate::support::pages::{metric, wait_for_metric};
use crate::support::{DevServer, PATIENCE, iris, lines_of, run};

const GOOD_SENDS: &str = "iris_sends_total{result=\"good\"}";
const BAD_SENDS: &str = "iris_sends_total{result=\"bad\"}";
const GOOD_DELIVERIES: &str = "iris_deliveries_total{result=\"good\"}";

/// A running probe. It is killed when this value is dropped.
struct Probe(Child);

impl Drop for Probe {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Returns the command that probes `server`, without the source of its tokens.
fn command(server: &DevServer, state: &Path) -> Command {
    let ready = server.ready();
    let mut command = iris();
    command.args(["probe", "--every", "1", "--delivery-ms", "5000", "--listen", "127.0.0.1:0"]);
    command.args([
        "--server",
        ready["address"].as_str().unwrap(),
        "--ca",
        ready["ca_file"].as_str().unwrap(),
    ]);
    command.arg("--state").arg(state);
    command
}

/// NFR-9.
#[test]
fn probe_counts_the_outage_of_a_server_and_its_return() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let secret = server.ready()["secret_file"].as_str().unwrap().to_owned();
    let mut start = command(&server, &folder.path().join("probe"));
    let mut probe = Probe(start.args(["--secret-file", &secret]).stdout(Stdio::piped()).spawn().unwrap());
    let lines = lines_of(probe.0.stdout.take().unwrap());
    let line = lines.recv_timeout(PATIENCE).unwrap();
    let address: SocketAddr = line.split('/').nth(2).unwrap().parse().unwrap();
    wait_for_metric(address, GOOD_DELIVERIES, |count| count >= 1.0);

    server.kill();
    let bad = metric(address, BAD_SENDS).unwrap();
    wait_for_metric(address, BAD_SENDS, |count| count > bad);
    let good = metric(address, GOOD_SENDS).unwrap();
    wait_for_metric(address, BAD_SENDS, |count| count > bad + 1.0);
    assert_eq!(metric(address, GOOD_SENDS), Some(good));
    server.restart();
    wait_for_metric(address, GOOD_SENDS, |count| count > good);

    // Mistakes of the operator end the probe, so that they do not count against the server.
    drop(probe);
    let without_keys = || command(&server, &folder.path().join("other"));
    let (code, _, error) = run(without_keys().arg("--token-dir").arg(folder.path()));
    assert!(code == Some(1) && error.contains("probe-recipient.token is missing"), "{error}");
    let (code, _, error) = run(without_keys().args(["--secret-file", &secret]));
    assert!(code == Some(1) && error.contains("lacks the keys of these users"), "{error}");
}
