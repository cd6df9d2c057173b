//! One certificate for all edges of a cluster, which a core orders.

use std::fs;
use std::process::Command;

use rustix::process::Signal;

use super::{FAILED, Pebble};
use crate::support::cluster::{Cluster, Node};
use crate::support::pages::wait_until;
use crate::support::run;

const GIVEN: &str = "[tls]\ncertificate_file = \"server.pem\"\nkey_file = \"server.key\"\n";
const PORT: u16 = 14_010;

#[test]
fn core_orders_for_all_edges_whichever_of_them_the_authority_reaches() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::named(folder.path());
    let secrets = &cluster.secrets;
    fs::rename(secrets.file("ca.pem"), secrets.file("pebble-ca.pem")).unwrap();
    let acme = format!(
        "[acme]\ndirectory = 'https://{}:{PORT}/dir'\nca_file = {:?}\n",
        secrets.proxy,
        secrets.file("pebble-ca.pem")
    );
    assert_eq!(cluster.core.stop(), Some(0));
    for node in std::iter::once(&mut cluster.core).chain(&mut cluster.edges) {
        node.configuration =
            format!("state_directory = 'state'\n{}{acme}", node.configuration.replace(GIVEN, ""));
        node.start();
    }
    // A load balancer has to let the authority through.
    for edge in &cluster.edges {
        wait_until(|| edge.page("/readyz").1.contains(FAILED));
        let (code, text) = edge.page("/readyz");
        assert!(code == 200 && text.contains("no certificate yet"), "{text}");
    }

    let _pebble = Pebble::start(secrets, PORT, cluster.edges[1].addresses[0].port(), 90 * 86_400);
    cluster.core.signal(Signal::HUP);
    let check_served = |edge: &Node| {
        wait_until(|| edge.page("/readyz") == (200, "ready\n".to_owned()));
        let mut curl = Command::new("curl");
        curl.args(["--silent", "--show-error", "--fail", "--noproxy", "*", "--cacert"])
            .arg(secrets.file("ca.pem"));
        let (code, page, errors) = run(curl.arg(format!("https://localhost:{}/", edge.addresses[0].port())));
        assert!(code == Some(0) && page.contains("<html"), "{errors}");
    };
    cluster.edges.iter().for_each(check_served);
    assert_eq!(
        fs::read_to_string(secrets.file("pebble.log")).unwrap().matches("Issued certificate").count(),
        1
    );
}
