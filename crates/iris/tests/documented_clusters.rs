//! The configurations of the guides for several nodes give the same product as a single server with a name.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::process::Command;

use iris_testkit::postgres::PostgresServer;
use serde_json::json;

use crate::support::cluster::{Cluster, Node, chat};
use crate::support::configured::Configured;
use crate::support::guide::Guide;
use crate::support::regions::{Deployment, user_in};
use crate::support::{Chat, iris, run};

/// Checks that `edge` serves the web client on the port for all clients.
fn check_web_client(edge: &Node, secrets: &Configured) {
    let address = edge.addresses[0];
    let mut curl = Command::new("curl");
    curl.args(["--silent", "--show-error", "--fail", "--noproxy", "*", "--cacert"])
        .arg(secrets.file("ca.pem"));
    let (code, page, errors) = run(curl.arg(format!("https://{address}/")));
    assert!(code == Some(0) && page.contains("<html"), "{errors}");
}

/// Checks that plain text is refused, and so is a message to somebody who does not exist.
fn check_refusals(mut plain: Chat, mut encrypting: Chat, known: &str, unknown: &str) {
    let refusal =
        |chat: &mut Chat, to| chat.ask("send", json!({"to": to, "text": "hello"}), "sent")["name"].clone();
    assert_eq!(refusal(&mut plain, known), "encryption_required");
    assert_eq!(refusal(&mut encrypting, unknown), "unknown_user");
}

fn invite(core: &Node, more: &[&str]) -> (Option<i32>, String, String) {
    run(iris()
        .args(["admin", "invite", "--user", "carol", "--config"])
        .arg(core.file("iris.toml"))
        .args(more))
}

#[test]
fn cluster_has_the_web_client_invitations_and_the_safe_defaults() {
    let folder = tempfile::tempdir().unwrap();
    let guide = Guide::new(folder.path());
    let mut nodes = ["core-1", "core-2"].map(|name| guide.node(name));
    nodes.iter_mut().for_each(Node::start);
    let [first, second] = &nodes;
    check_web_client(second, guide.secrets());
    let (code, link, errors) = invite(second, &["--role", "owner"]);
    assert!(code == Some(0) && link.contains("https://localhost"), "{link}{errors}");
    let mut alice = guide.chat(first, "alice", &[]);
    let mut bob = guide.chat(second, "bob", &[]);
    alice.send("bob", "hello");
    bob.wait_for_text("hello");
    check_refusals(guide.chat(second, "mallory", &["--plain"]), alice, "bob", "nobody");
}

#[test]
fn core_with_edges_has_them_too() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::named(folder.path());
    cluster.edges[0].start();
    let edge = &cluster.edges[0];
    check_web_client(edge, &cluster.secrets);
    assert!(
        invite(&cluster.core, &[]).2.contains("give --url"),
        "a core does not know the port of the edges"
    );
    assert_eq!(invite(&cluster.core, &["--url", "https://chat.example.org:7443"]).0, Some(0));
    let start = |user, options: &[&str]| chat(folder.path(), &cluster.secrets, user, &[edge], options);
    check_refusals(start("mallory", &["--plain"]), start("alice", &[]), "alice", "nobody");
}

#[test]
fn region_has_them_too() {
    let folder = tempfile::tempdir().unwrap();
    let deployment = Deployment::new(folder.path());
    let database = PostgresServer::start("");
    let mut node = deployment.named_machine("eu-1", &database);
    node.start();
    check_web_client(&node, &deployment.secrets);
    let [mallory, alice, nobody] = ["mallory", "alice", "nobody"].map(|name| user_in(0, name));
    let start = |user, options: &[&str]| chat(folder.path(), &deployment.secrets, user, &[&node], options);
    check_refusals(start(&mallory, &["--plain"]), start(&alice, &[]), &alice, &nobody);
}
