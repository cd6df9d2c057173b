//! Two cores on PostgreSQL and two edges.

use std::path::{Path, PathBuf};
use std::process::Command;

use iris_testkit::postgres::PostgresServer;
use rustix::process::Signal;
use tempfile::TempDir;

use super::release::{Release, from_each_release};
use super::{NEWEST, Traffic, command, documented};
use crate::support::cluster::Node;
use crate::support::configured::Configured;
use crate::support::{run, this_program};

const NAMES: [&str; 4] = ["core-1", "core-2", "edge-1", "edge-2"];
const CORE_1: usize = 0;
const CORE_2: usize = 1;
const EDGE_1: usize = 2;
const EDGE_2: usize = 3;
const FAILURE_OF_CORE_2: &str = "the core core-2 writes no heartbeats";

/// A cluster that the release has created, and its users.
struct Cluster {
    release: Release,
    traffic: Traffic,
    nodes: [Node; 4],
    database: PostgresServer,
    _folder: TempDir,
}

/// Prepares a node with the release's own commands. Nodes listen on fixed ports of an address that no other test has.
fn node(
    release: Release,
    index: usize,
    folder: &Path,
    secrets: &Configured,
    database: &PostgresServer,
) -> Node {
    let name = NAMES[index];
    let host = secrets.proxy;
    let role = if index < EDGE_1 { "core" } else { "edge" };
    let common = format!(
        "tokens.secret_file = 'tokens.secret'\nadmin.listen = '127.0.0.1:0'\n[cluster]\nnode = '{name}'\n\
         ca_file = '../certs/ca.pem'\ncertificate_file = '../certs/nodes/{name}.pem'\nkey_file = '../certs/nodes/{name}.key'\n"
    );
    let own = if role == "core" {
        format!(
            "listen = '{host}:1745{index}'\n[worker]\nvnodes = 16\n[storage]\nmaster_key_file = 'master.key'\n\
             [storage.postgres]\nservers = ['{}']\ndatabase = 'postgres'\nuser = 'postgres'\nsingle_database = true\n",
            database.socket().display()
        )
    } else {
        format!(
            "cores = ['{host}:17450', '{host}:17451']\n[server]\nlisten = '{host}:1744{index}'\n\
             [tls]\ncertificate_file = 'server.pem'\nkey_file = 'server.key'\n"
        )
    };
    let mut node = Node::new(folder.join(name), role, format!("admin.socket = 'admin.sock'\n{common}{own}"));
    node.configuration += &release.files_section("../files");
    // At the default rate, the first user would wait for minutes.
    node.configuration += "[limits]\nmessages_per_minute = 6000\n";
    node.program = release.program();
    let issue = ["admin", "certs", "issue", "--role", role, "--node", name, "--dir"];
    assert_eq!(run(Command::new(release.program()).args(issue).arg(folder.join("certs"))).0, Some(0));
    for file in ["tokens.secret", "master.key", "server.pem", "server.key"] {
        std::fs::copy(secrets.file(file), node.file(file)).unwrap();
    }
    node
}

impl Cluster {
    fn start(release: Release) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let database = PostgresServer::start("");
        let secrets = Configured::new(&folder.path().join("secrets"), &[]);
        let init = ["admin", "certs", "init", "--dir"];
        assert_eq!(
            run(Command::new(release.program()).args(init).arg(folder.path().join("certs"))).0,
            Some(0)
        );
        let mut nodes = std::array::from_fn(|index| node(release, index, folder.path(), &secrets, &database));
        nodes.iter_mut().for_each(Node::start);
        let edges = [EDGE_1, EDGE_2].map(|edge| nodes[edge].addresses[0]);
        let configuration = nodes[CORE_1].file("iris.toml");
        documented("admin status --until-settled", &configuration).unwrap();
        let traffic =
            Traffic::start(release, &secrets, &configuration, &["alice", "bob", "carol", "dave"], &edges);
        let mut cluster = Self { release, traffic, nodes, database, _folder: folder };
        cluster.traffic.check();
        cluster
    }

    fn configuration(&self, node: usize) -> PathBuf {
        self.nodes[node].file("iris.toml")
    }

    /// Waits until all vnodes are where they belong.
    fn settle(&self, core: usize) {
        documented("admin status --until-settled", &self.configuration(core)).unwrap();
    }

    /// Restarts the nodes one by one with another program, while messages are on their way.
    fn replace(&mut self, order: &[usize], program: &Path) {
        for &index in order {
            self.traffic.send();
            assert_eq!(self.nodes[index].stop(), Some(0), "{}", self.nodes[index].log());
            self.traffic.send();
            program.clone_into(&mut self.nodes[index].program);
            self.nodes[index].start();
            self.traffic.send();
            if index < EDGE_1 {
                self.settle(index);
            }
            self.traffic.check();
        }
    }

    fn finish(&self) -> Result<String, String> {
        documented("upgrade --finish", &self.configuration(CORE_1))
    }

    /// Checks that the upgrade cannot be finished because of exactly these nodes.
    fn check_old(&self, names: &str) {
        let refusal = self.finish().unwrap_err();
        assert!(refusal.trim_end().ends_with(&format!("do not know format {NEWEST}: {names}")), "{refusal}");
        assert_eq!(self.database.query("SELECT version FROM iris.version"), self.release.format.to_string());
    }
}

fn cluster_is_upgraded_taken_back_upgraded_again_and_finished_under_traffic(release: Release) {
    let mut cluster = Cluster::start(release);
    if release == Release::V0_2 {
        assert!(cluster.finish().unwrap_err().contains("still runs a version without this command"));
    } else {
        assert!(cluster.finish().unwrap().contains(&format!("the data have format {}", release.format)));
    }

    // The cores go first.
    cluster.replace(&[CORE_1], &this_program());
    cluster.check_old("core-2, edge-1, edge-2");
    let rotate = |key| command(&this_program(), &["admin", "keys", key], &cluster.configuration(CORE_1));
    if release == Release::V0_2 {
        for key in ["rotate-master", "rotate-data"] {
            assert!(rotate(key).unwrap_err().contains("finish the upgrade first"));
        }
    } else {
        // Cores of both versions take part in this rotation.
        rotate("rotate-data").unwrap();
        let refusal = command(&release.program(), &["upgrade", "--finish"], &cluster.configuration(CORE_2));
        assert!(refusal.unwrap_err().contains(&format!("do not know format {NEWEST}")));
    }
    cluster.replace(&[CORE_2, EDGE_1], &this_program());
    cluster.check_old("edge-2");
    cluster.replace(&[EDGE_2], &this_program());
    let report = documented("upgrade", &cluster.configuration(CORE_2)).unwrap();
    assert!(
        report.contains(&format!("The data have format {}.", release.format))
            && report.contains(&format!("All nodes know format {NEWEST}")),
        "{report}"
    );
    assert_eq!(report.matches(env!("CARGO_PKG_VERSION")).count(), NAMES.len(), "{report}");

    // A node that is taken back counts as old again.
    cluster.replace(&[EDGE_1, CORE_2], &release.program());
    cluster.check_old("core-2, edge-1");
    cluster.replace(&[CORE_1, EDGE_2], &release.program());

    // The edges go first.
    cluster.replace(&[EDGE_1, EDGE_2, CORE_1], &this_program());
    cluster.check_old("core-2");
    cluster.replace(&[CORE_2], &this_program());
    cluster.traffic.send();
    cluster.finish().unwrap();
    cluster.traffic.check();
    assert_eq!(cluster.database.query("SELECT version FROM iris.version"), NEWEST.to_string());
    let report = documented("upgrade", &cluster.configuration(CORE_2)).unwrap();
    assert!(
        report.ends_with(&format!("The data have format {NEWEST}.\nNothing remains to do.\n")),
        "{report}"
    );

    for index in [CORE_2, EDGE_2] {
        assert_eq!(cluster.nodes[index].stop(), Some(0));
        cluster.nodes[index].program = release.program();
    }
    let refusal = command(&release.program(), &["serve", "--role", "core"], &cluster.configuration(CORE_2))
        .unwrap_err();
    assert!(refusal.contains("are for another version of Iris"), "{refusal}");
    cluster.nodes[EDGE_2].launch();
    cluster.nodes[EDGE_2].wait_for_log(&format!("speaks only the versions {NEWEST} to {NEWEST}"), 1);
    cluster.traffic.check();
    cluster.traffic.check_history();
}

/// A frozen node has passed all checks of its start, like one that starts in the moment in which the upgrade is finished.
fn old_nodes_that_the_check_has_missed_are_shut_out(release: Release) {
    let mut cluster = Cluster::start(release);
    cluster.replace(&[CORE_1, EDGE_1], &this_program());
    cluster.traffic.send();
    for index in [CORE_2, EDGE_2] {
        let ended = format!("the connection of the {} {}", cluster.nodes[index].role, NAMES[index]);
        let before = cluster.nodes[CORE_1].log().matches(&ended).count();
        cluster.nodes[index].signal(Signal::STOP);
        cluster.nodes[CORE_1].wait_for_log(&ended, before + 1);
    }
    cluster.settle(CORE_1);
    cluster.finish().unwrap();

    cluster.nodes.iter().for_each(|node| node.signal(Signal::CONT));
    cluster.traffic.send();
    let refusal = match release {
        Release::V0_2 => "member/65535: malformed record of a member".to_owned(),
        _ => format!("the data have format {NEWEST}"),
    };
    cluster.nodes[CORE_2].wait_for_log(&refusal, 1);
    cluster.nodes[EDGE_2].wait_for_log(&format!("speaks only the versions {NEWEST} to {NEWEST}"), 1);
    // Until it gives them up, the old edge holds the requests of its clients.
    cluster.nodes[EDGE_2].kill();
    cluster.traffic.check();
    let status = documented("admin status --until-settled", &cluster.configuration(CORE_1)).unwrap();
    assert!(status.lines().any(|line| line.starts_with("core-2") && line.contains("failed")), "{status}");
    cluster.traffic.check_history();
}

fn upgraded_core_that_misses_the_command_reads_the_format_from_the_data(release: Release) {
    let mut cluster = Cluster::start(release);
    cluster.replace(&[EDGE_1, EDGE_2, CORE_1, CORE_2], &this_program());
    let failures = cluster.nodes[CORE_1].log().matches(FAILURE_OF_CORE_2).count();
    cluster.nodes[CORE_2].signal(Signal::STOP);
    cluster.nodes[CORE_1].wait_for_log(FAILURE_OF_CORE_2, failures + 1);
    cluster.finish().unwrap();
    cluster.nodes[CORE_2].signal(Signal::CONT);
    cluster.nodes[CORE_2].wait_for_log("the upgrade is finished", 1);
    cluster.settle(CORE_2);
    cluster.traffic.check();
}

from_each_release!(
    cluster_is_upgraded_taken_back_upgraded_again_and_finished_under_traffic,
    old_nodes_that_the_check_has_missed_are_shut_out,
    upgraded_core_that_misses_the_command_reads_the_format_from_the_data,
);
