//! Single sign-on in a cluster, with regions, after a restore, and with a provider that hangs.

use std::sync::mpsc::sync_channel;

use iris_server_limits::PROVIDER_WAITING_SIGN_INS_MAX;
use iris_testkit::postgres::PostgresServer;
use serde_json::{Value, json};

use super::browser::{Browser, Edge};
use super::provider::Provider;
use super::{Site, person, refused, section};
use crate::support::cluster::{Cluster, Node};
use crate::support::findings::wrong_clock;
use crate::support::pages::wait_until;
use crate::support::regions::{Deployment, user_in};

#[test]
fn any_edge_takes_any_step_and_only_one_uses_the_refresh_token() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::named(folder.path());
    let provider = Provider::start(&cluster.secrets);
    let edges = [(); 2].map(|()| Edge::at(cluster.secrets.addresses[0], &cluster.secrets));
    for node in &mut cluster.edges {
        node.configuration += &section(&provider, &cluster.secrets, "create = true");
    }
    let start_edges = |cluster: &mut Cluster| {
        for (node, edge) in cluster.edges.iter_mut().zip(&edges) {
            node.start();
            edge.move_to(node.addresses[0]);
        }
    };
    start_edges(&mut cluster);
    let [anna, mut ben] = ["anna", "ben"].map(|name| {
        let mut browser = Browser::new(&edges[0], &provider);
        let url = browser.begin("sign-in", json!({})).unwrap();
        browser.edge = edges[1].clone();
        assert_eq!(
            browser.post("provider/finish", browser.authenticate(&url, &person(name))).unwrap()["user"],
            name
        );
        browser
    });

    provider.state().deleted.insert("ben".to_owned());
    provider.state().ahead_s = 25 * 3_600;
    for node in cluster.edges.iter_mut().chain([&mut cluster.core]) {
        node.kill();
        node.environment = wrong_clock("+25h");
    }
    cluster.core.start();
    start_edges(&mut cluster);
    anna.renew_in_tabs(&edges);
    assert_eq!(provider.state().refreshes, 1);
    assert_eq!(ben.renew(), refused("no_session"));
}

#[test]
fn index_and_account_may_be_in_different_regions_and_each_goes_on_without_the_other() {
    let folder = tempfile::tempdir().unwrap();
    let deployment = Deployment::new(folder.path());
    let provider = Provider::start(&deployment.secrets);
    let databases = [(); 2].map(|()| PostgresServer::start(""));
    let mut nodes =
        [("eu-1", 0), ("us-1", 1)].map(|(name, place)| deployment.named_machine(name, &databases[place]));
    for node in &mut nodes {
        node.configuration = node.configuration.replace("recovery_standby", "# recovery_standby");
        node.configuration += &section(&provider, &deployment.secrets, "create = true");
        node.launch();
    }
    nodes.iter_mut().for_each(Node::wait_until_ready);
    let sign_in = |node: &Node, claims: &Value| {
        let edge = Edge::at(node.addresses[0], &deployment.secrets);
        Browser::new(&edge, &provider).sign_in(claims).map(|answer| answer["user"].clone())
    };
    // A node is ready before its link to the other region is.
    for (node, other) in nodes.iter().zip([1, 0]) {
        wait_until(|| sign_in(node, &person(&user_in(other, "first-"))).is_ok());
    }
    // The provider gives another name at each later sign-in, so only the index leads to the account.
    let renamed = |name: &str| json!({"sub": name, "preferred_username": "renamed"});
    for (region, first, second) in [(0, 0, 1), (0, 1, 0), (1, 0, 1), (1, 1, 0)] {
        let name = user_in(region, &format!("via{first}-"));
        assert_eq!(sign_in(&nodes[first], &person(&name)), Ok(json!(name)));
        assert_eq!(sign_in(&nodes[second], &renamed(&name)), Ok(json!(name)));
    }
    // One of the two has the original of the index.
    for (lost, left) in [(0, 1), (1, 0)] {
        nodes[lost].kill();
        for first in [0, 1] {
            let name = user_in(left, &format!("via{first}-"));
            assert_eq!(sign_in(&nodes[usize::from(left)], &renamed(&name)), Ok(json!(name)));
        }
        nodes[lost].start();
    }
}

#[test]
fn restore_brings_back_neither_an_ended_connection_nor_a_leaver() {
    let mut site = Site::start("create = true");
    let [_, mut ben, mut carl] = ["anna", "ben", "carl"].map(|name| {
        let mut browser = site.browser();
        browser.sign_in(&person(name)).unwrap();
        browser
    });
    let backups = site.server.file("backups");
    site.command(&format!("backup --to {}", backups.display()));
    site.browser().use_link(&site.link("recover --user anna")).unwrap();
    // A command that changes an account answers when all revocations so far are recorded.
    site.link("invite --user dora");
    site.provider.state().deleted.insert("ben".to_owned());
    site.restart_at(25);
    assert_eq!(ben.renew(), refused("no_session"));

    site.server.kill();
    std::fs::remove_dir_all(site.server.file("data")).unwrap();
    site.command(&format!("restore {}", backups.display()));
    site.start_server();
    assert_eq!(site.browser().sign_in(&person("anna")), refused("name_taken"));
    assert_eq!(ben.renew(), refused("no_session"));
    assert_eq!(carl.renew(), Ok(()));
}

#[test]
fn sign_ins_that_wait_for_a_provider_leave_room_for_other_requests() {
    let site = Site::start("create = true");
    let mut ben = site.join("ben");
    let mut browser = site.browser();
    let url = browser.begin("sign-in", json!({})).unwrap();
    let answer = browser.authenticate(&url, &person("anna"));
    let (results, received) = sync_channel(PROVIDER_WAITING_SIGN_INS_MAX + 1);
    std::thread::scope(|scope| {
        // The provider answers nothing while its state is locked.
        let _locked = site.provider.state();
        for _ in 0..=PROVIDER_WAITING_SIGN_INS_MAX {
            scope.spawn(|| results.send(browser.clone().post("provider/finish", answer.clone())).unwrap());
        }
        assert_eq!(received.recv().unwrap(), refused("busy"));
        assert_eq!(ben.renew(), Ok(()));
    });
}
