//! The one list of problems, as `/readyz`, `iris doctor`, `iris admin status`, the console and the metrics show it.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;

use iris_testkit::postgres::query_at;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::json;

use crate::support::api::Api;
use crate::support::cluster::Cluster;
use crate::support::findings::{advice, wrong_clock};
use crate::support::pages::{metric, page, wait_for_metric};
use crate::support::waiting::Deadline;
use crate::support::{DevServer, PATIENCE, iris, run};

/// Runs a command with a configuration. Returns its exit code and its output.
fn command(words: &str, configuration: &Path) -> (Option<i32>, String) {
    let (code, output, _) = run(iris().args(words.split(' ')).arg("--config").arg(configuration));
    (code, output)
}

/// Waits until the text of `/readyz` passes `test`, and returns its status code.
#[track_caller]
fn wait_for_readiness(address: SocketAddr, test: impl Fn(&str) -> bool) -> u16 {
    let deadline = Deadline::after(PATIENCE);
    loop {
        let (code, text) = page(address, "/readyz");
        if test(&text) {
            return code;
        }
        assert!(!deadline.has_passed(), "{text}");
        std::thread::sleep(Duration::from_millis(100)); // poll
    }
}

fn gauge(subject: &str, severity: &str) -> String {
    format!("iris_problems{{subject=\"{subject}\",severity=\"{severity}\"}}")
}

/// Returns the address of the pages for operators that a log names.
fn pages_in(log: &str) -> SocketAddr {
    log.split_once("/readyz").unwrap().0.rsplit_once("http://").unwrap().1.parse().unwrap()
}

#[test]
fn failed_core_and_missing_standby_are_in_all_five_lists_until_they_are_mended() {
    const PROBLEMS: [&str; 2] = ["the core core-2 has failed", "the standby db-4 does not follow"];
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::new(&folder.path().join("dev"));
    let server = server.with(&["--cluster", "2"]).overridden("[worker]\nvnodes = 4\n").started();
    let file = |name: &str| server.directory().join("cluster").join(name);
    let read = |name: &str| std::fs::read_to_string(file(name)).unwrap();
    let core = file("core-1/iris.toml");
    let edge: SocketAddr = server.ready()["admin_address"].as_str().unwrap().parse().unwrap();
    assert_eq!(command("admin status --until-settled", &core).0, Some(0));
    let invite = ["admin", "invite", "--user", "owner", "--role", "owner", "--dir"];
    let api = Api::of(&server);
    let owner = api.join(&run(iris().args(invite).arg(server.directory())).1, "laptop");
    let name_standbys = |names: &str| {
        let _ = query_at(
            &file("db-1"),
            &format!("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 ({names})'"),
        );
        assert_eq!(query_at(&file("db-1"), "SELECT pg_reload_conf()").trim(), "t");
    };

    name_standbys(r#""db-2", "db-3", "db-4""#);
    let second = Pid::from_raw(read("core-2/pid").parse().unwrap()).unwrap();
    kill_process(second, Signal::STOP).unwrap();
    let has_both = |text: &str| PROBLEMS.iter().all(|problem| text.contains(problem));
    // The edge has neither problem itself, and people are served.
    assert_eq!(
        wait_for_readiness(edge, |text| has_both(text) && !text.contains("vnodes have no owner")),
        200
    );
    let console =
        api.post("admin/overview", &owner, &json!({"user": "owner"})).unwrap()["problems"].to_string();
    let status = command("admin status", &core).1;
    for list in [&console, &status, &command("doctor", &core).1] {
        assert!(has_both(list) && list.contains("makes no backups of its database"), "{list}");
    }
    assert!(
        status.lines().any(|line| line.starts_with("edge ") && line.contains(env!("CARGO_PKG_VERSION"))),
        "{status}"
    );
    let pages = pages_in(&read("core-1/log"));
    for subject in ["core", "standby"] {
        let counts = [pages, edge].map(|node| metric(node, &gauge(subject, "warning")));
        assert_eq!(counts, [Some(1.0), Some(0.0)], "{subject}");
    }
    assert!(has_both(&read("core-1/log")));

    name_standbys(r#""db-2", "db-3""#);
    assert_eq!(command("admin drain core-2", &core).0, Some(0));
    wait_for_readiness(pages, |text| !PROBLEMS.iter().any(|problem| text.contains(problem)));
    kill_process(second, Signal::CONT).unwrap();
}

#[test]
fn wrong_clock_of_an_edge_is_reported_by_edge_and_core() {
    const PROBLEM: &str = "the clock of edge-1 is 9 s behind that of core-1";
    // A node names the least difference that fits its last exchange, which is less after a slow one.
    let names_clock =
        |text: &str| (1..=9).any(|seconds| text.contains(&PROBLEM.replace('9', &seconds.to_string())));
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::new(folder.path());
    let [edge, _] = &mut cluster.edges;
    edge.environment = wrong_clock("-9");
    edge.start();
    let pages = [&*edge, &cluster.core].map(|node| *node.addresses.last().unwrap());
    // It is not known which clock is wrong, so no node leaves the load balancer.
    assert_eq!(pages.map(|node| wait_for_readiness(node, |text| text.contains(PROBLEM))), [200; 2]);
    edge.wait_for_log(" s behind that of core-1", 1);
    assert!(names_clock(&edge.log()), "{}", edge.log());
    wait_for_metric(pages[0], &gauge("clock", "critical"), |count| count == 1.0);
    let running = edge
        .configuration
        .replace("[admin]\nlisten = \"127.0.0.1:0", &format!("[admin]\nlisten = \"{}", pages[0]));
    std::fs::write(edge.file("iris.toml"), running).unwrap();
    for node in [&*edge, &cluster.core] {
        let (code, findings) = command("doctor", &node.file("iris.toml"));
        assert!(code == Some(1) && names_clock(&findings), "{findings}");
        advice(&findings, "clock", "run NTP");
    }

    edge.kill();
    edge.environment.clear();
    edge.start();
    wait_for_readiness(pages[1], |text| text == "ready\n");
}

mod long {
    use iris_testkit::postgres::PostgresServer;

    use super::*;
    use crate::support::configured::Configured;
    use crate::support::regions::Deployment;

    #[test]
    fn frozen_server_is_not_healthy() {
        let folder = tempfile::tempdir().unwrap();
        let mut server = Configured::new(folder.path(), &[]);
        server.start();
        server.signal(Signal::STOP);
        advice(&server.doctor().1, "server", "restart it");
        server.kill();
        server.start();
        assert_eq!(server.doctor().0, Some(0));
    }

    #[test]
    fn stopped_recovery_copy_and_silent_region_are_reported_and_take_no_node_out() {
        let folder = tempfile::tempdir().unwrap();
        let deployment = Deployment::new(folder.path());
        let eu_data = PostgresServer::start("");
        let us_data = PostgresServer::start("");
        let mut us_copy = us_data.standby("us-copy");
        let [mut eu, mut us, mut spare] = [("eu-1", &eu_data), ("us-1", &us_data), ("us-spare", &us_copy)]
            .map(|(name, database)| deployment.machine(name, database));
        eu.configuration = eu.configuration.replace("recovery_standby", "# recovery_standby");
        eu.launch();
        spare.launch();
        us.start();
        eu.wait_until_ready();
        spare.wait_for_log("the copy follows its region", 1);
        let [in_eu, in_us] = [&eu, &us].map(|node| *node.addresses.last().unwrap());
        spare.signal(Signal::HUP);
        spare.wait_for_log("new connections get the node certificate", 1);
        let of_spare = pages_in(&spare.log());
        assert_eq!(wait_for_readiness(of_spare, |text| text.starts_with("standing by")), 503);
        wait_for_readiness(in_us, |text| text == "ready\n");
        let status = command("admin status", &us.file("iris.toml")).1;
        let has_row = |name: &str, role: &str, region: &str| {
            status.lines().any(|line| line.starts_with(name) && line.contains(role) && line.ends_with(region))
        };
        assert!(has_row("eu-1", " all ", "eu") && has_row("us-spare", " standby ", "us"), "{status}");
        assert!(status.contains("on eu-1: this region has no recovery copy"), "{status}");

        us_copy.kill();
        for node in [in_us, in_eu] {
            assert_eq!(
                wait_for_readiness(node, |text| text.contains("the recovery copy us-copy does not follow")),
                200
            );
        }
        wait_for_metric(of_spare, &gauge("takeover", "warning"), |count| count == 1.0);
        us_copy.restart();
        wait_for_readiness(in_us, |text| text == "ready\n");

        eu.signal(Signal::STOP);
        assert_eq!(wait_for_readiness(in_us, |text| text.contains("the region eu does not answer")), 200);
        // The standby core may have found that first, and reported it.
        wait_for_metric(in_us, &gauge("region", "critical"), |count| count == 1.0);
        eu.signal(Signal::CONT);
        us.wait_for_log("no longer true: the region eu does not answer", 1);
    }
}
