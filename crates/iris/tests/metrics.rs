//! The page `/metrics`, the files in `deploy/` that use it, and the log as JSON.
#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;
use std::process::Command;

use serde_json::{Value, json};

use crate::support;
use crate::support::cluster::Cluster;
use crate::support::configured::Configured;
use crate::support::pages::{metric, page, wait_for_metric};
use crate::support::{iris, run};

const DASHBOARD: &str = include_str!("../../../deploy/grafana/dashboard.json");
const ALERTS: &str = include_str!("../../../deploy/prometheus/alerts.yml");
const RECORDING_RULES: &str = include_str!("../../../deploy/prometheus/service-levels.yml");
const TEXT: &str = "the salaries are in the drawer";

/// Starts a server and lets alice send three messages to bob.
fn after_a_chat(server: &mut Configured) -> [support::Chat; 2] {
    server.start();
    let [mut alice, mut bob] = ["alice", "bob"].map(|user| server.chat(user, "phone"));
    for _ in 0..3 {
        alice.send("bob", TEXT);
        alice.wait_for("sent");
        bob.wait_for("message");
    }
    [alice, bob]
}

/// OPS-1.
#[test]
fn metrics_count_a_chat_and_a_refusal_and_name_nobody() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    let _chats = after_a_chat(&mut server);
    let admin = server.addresses[2];
    for (name, expected) in [
        ("iris_ready", 1.0),
        ("iris_phase{phase=\"serving\"}", 1.0),
        ("iris_phase{phase=\"starting\"}", 0.0),
        ("iris_messages_in_total{worker=\"0\"}", 3.0),
        ("iris_acknowledgements_total", 3.0),
        ("iris_requests_failed_total", 0.0),
        ("iris_sends_total{result=\"good\"}", 3.0),
        ("iris_sends_total{result=\"bad\"}", 0.0),
        ("iris_messages_lost_total{reported_by=\"repair\"}", 0.0),
        ("iris_sessions", 2.0),
        ("iris_backup_scheduled", 0.0),
    ] {
        wait_for_metric(admin, name, |value| value == expected);
    }
    // A loaded machine may deliver late.
    let late = || metric(admin, "iris_deliveries_total{result=\"bad\"}").unwrap();
    wait_for_metric(admin, "iris_deliveries_total{result=\"good\"}", |in_time| in_time + late() == 3.0);
    assert_eq!(metric(admin, "iris_delivery_seconds_bucket{le=\"+Inf\"}"), Some(3.0));
    wait_for_metric(admin, "iris_entries_out_total", |entries| entries >= 3.0);
    wait_for_metric(admin, "iris_storage_write_seconds_bucket{le=\"+Inf\",worker=\"0\"}", |writes| {
        writes >= 3.0
    });
    let days = metric(admin, "iris_certificate_ends_in_seconds{shown_to=\"clients\"}").unwrap() / 86_400.0;
    assert!((89.9..=90.0).contains(&days), "{days}");
    assert!(metric(admin, "process_resident_memory_bytes").unwrap() > 1e6);
    assert!(metric(admin, "iris_allocated_bytes").unwrap() > 1e5);

    run(iris()
        .args(["admin", "revoke", "--user", "bob", "--device", "phone", "--config"])
        .arg(server.file("iris.toml")));
    let file = |name: &str| server.file(name).display().to_string();
    let address = server.addresses[0].to_string();
    let (ca, token, state) = (file("ca.pem"), file("bob-phone.token"), file("again"));
    let _bob = support::Chat::with(&[
        "--as",
        "bob",
        "--device",
        "phone",
        "--server",
        &address,
        "--ca",
        &ca,
        "--token-file",
        &token,
        "--state",
        &state,
    ]);
    wait_for_metric(admin, "iris_refused_total{code=\"device_revoked\"}", |refused| refused >= 1.0);
    let (_, text) = page(admin, "/metrics");
    assert!(
        text.ends_with("# EOF\n") && !["alice", "bob", "127.0.0.1"].iter().any(|name| text.contains(name))
    );
}

#[test]
fn edge_and_core_each_give_the_values_of_their_own_parts() {
    let folder = tempfile::tempdir().unwrap();
    let cluster = Cluster::start(folder.path());
    let mut alice = cluster.chat("alice", &[&cluster.edges[0]]);
    alice.send("bob", TEXT);
    alice.wait_for("sent");
    let [edge, core] = [&cluster.edges[0], &cluster.core].map(|node| *node.addresses.last().unwrap());
    let (of_edge, of_core) = ("iris_acknowledgements_total", "iris_messages_in_total{worker=\"0\"}");
    wait_for_metric(edge, of_edge, |count| count == 1.0);
    wait_for_metric(core, of_core, |count| count == 1.0);
    assert_eq!((metric(edge, of_core), metric(core, of_edge)), (None, None));
    assert_eq!(
        (metric(edge, "iris_core_links"), metric(edge, "iris_vnodes_without_owner")),
        (Some(1.0), Some(0.0))
    );
    assert!(metric(core, "iris_certificate_ends_in_seconds{shown_to=\"nodes\"}").is_some());
}

/// Returns the words of `text` that look like names of metrics.
fn names(text: &str) -> BTreeSet<&str> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
    words.filter(|word| word.starts_with("iris_") || word.starts_with("process_")).collect()
}

/// OPS-1.
#[test]
fn dashboard_and_alerts_name_only_metrics_that_exist() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.start();
    let (_, text) = page(server.addresses[2], "/metrics");
    // The tests of the gateway's webhooks read this one.
    let mut existing = BTreeSet::from(["iris_gateway_webhooks".to_owned()]);
    for (name, kind) in text.lines().filter_map(|line| line.strip_prefix("# TYPE ")?.split_once(' ')) {
        let endings: &[&str] = match kind {
            "counter" => &["_total"],
            "histogram" => &["_bucket", "_sum", "_count"],
            _ => &[""],
        };
        existing.extend(endings.iter().map(|ending| format!("{name}{ending}")));
    }
    for file in [DASHBOARD, ALERTS, RECORDING_RULES] {
        assert!(names(file).len() > 3);
        let unknown: Vec<&str> = names(file).into_iter().filter(|name| !existing.contains(*name)).collect();
        assert!(unknown.is_empty(), "{unknown:?}");
    }
}

/// Runs `promtool` in the folder with the rules.
fn promtool(arguments: &[&str]) {
    let mut command = Command::new("promtool");
    command.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../deploy/prometheus"));
    let (code, output, errors) = run(command.args(arguments));
    assert_eq!(code, Some(0), "{output}{errors}");
}

/// OPS-1, NFR-9.
#[test]
fn prometheus_accepts_the_rules_and_they_pass_their_tests() {
    promtool(&["check", "config", "prometheus.yml"]);
    promtool(&["test", "rules", "tests.yml"]);
}

#[test]
fn queries_of_the_dashboard_are_valid_and_use_only_recorded_series() {
    let dashboard: Value = serde_json::from_str(DASHBOARD).unwrap();
    let targets =
        dashboard["panels"].as_array().unwrap().iter().flat_map(|panel| panel["targets"].as_array().unwrap());
    let mut rules = Vec::new();
    for (number, target) in targets.enumerate() {
        let query = target["expr"].as_str().unwrap().replace("$__rate_interval", "1m");
        let words = query.split(|letter: char| !letter.is_ascii_alphanumeric() && !"_:".contains(letter));
        for recorded in words.filter(|word| word.starts_with("iris:")) {
            assert!(RECORDING_RULES.contains(&format!("record: {recorded}\n")), "{recorded}");
        }
        rules.push(json!({"record": format!("query{number}"), "expr": query}));
    }
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), json!({"groups": [{"name": "dashboard", "rules": rules}]}).to_string())
        .unwrap();
    promtool(&["check", "rules", file.path().to_str().unwrap()]);
}

/// OPS-1.
#[test]
fn every_line_of_a_json_log_is_an_object_without_contents_or_tokens() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.environment.push(("IRIS_LOG", "json".to_owned()));
    drop(after_a_chat(&mut server));
    assert_eq!(server.stop(), Some(0));
    let (code, _, refused) = run(iris().args(["serve", "--log", "json", "--config", "missing.toml"]));
    assert_eq!(code, Some(1));
    let log = server.log() + &refused;
    let lines: Vec<Value> = log.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let has = |level: &str, text: &str| {
        lines.iter().any(|line| line["level"] == level && line["message"].as_str().unwrap().contains(text))
    };
    assert!(
        has("INFO", "serves clients at") && has("INFO", "stopped") && has("ERROR", "missing.toml"),
        "{log}"
    );
    assert!(lines.iter().all(|line| line["timestamp"].is_string()));
    let token = std::fs::read_to_string(server.file("alice-phone.token")).unwrap();
    assert!(![TEXT, token.trim(), "alice"].iter().any(|secret| log.contains(secret)), "{log}");
}
