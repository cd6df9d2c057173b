//! Two regions, one of them with a standby core.

use iris_testkit::postgres::PostgresServer;
use iris_types::Format;

use super::release::{Release, from_each_release};
use super::{NEWEST, Traffic, command, documented};
use crate::support::cluster::Node;
use crate::support::regions::{Deployment, user_in};
use crate::support::this_program;

const VERSION: &str = "SELECT version FROM iris.version";

fn upgrade(node: &mut Node) {
    node.stop();
    node.program = this_program();
    node.launch();
}

fn one_command_finishes_all_regions_once_their_cores_and_standby_cores_are_upgraded(release: Release) {
    let folder = tempfile::tempdir().unwrap();
    let deployment = Deployment::new(folder.path());
    let eu_data = PostgresServer::start("");
    let us_data = PostgresServer::start("");
    let us_copy = us_data.standby("us-copy");
    let mut eu = deployment.machine("eu-1", &eu_data);
    let mut us = deployment.machine("us-1", &us_data);
    let mut spare = deployment.machine("us-spare", &us_copy);
    eu.configuration = eu.configuration.replace("recovery_standby", "# recovery_standby");
    // The standby core must not take the region over while its only core is stopped.
    spare.configuration = spare.configuration.replace("seconds = 30", "seconds = 600");
    for node in [&mut eu, &mut us, &mut spare] {
        node.configuration += &release.files_section("../files");
        node.program = release.program();
        node.launch();
    }
    eu.wait_until_ready();
    us.wait_until_ready();
    let users = [user_in(0, "anna"), user_in(1, "bert"), user_in(1, "cora")];
    let edges = [eu.addresses[0], us.addresses[0]];
    let configuration = eu.file("iris.toml");
    let mut traffic = Traffic::start(
        release,
        &deployment.secrets,
        &configuration,
        &users.each_ref().map(String::as_str),
        &edges,
    );
    traffic.check();
    let formats = || [&eu_data, &us_data].map(|data| Format(data.query(VERSION).parse().unwrap()));
    let finish = || documented("upgrade --finish", &configuration);
    let invite = |program: &std::path::Path, user: &str| {
        command(program, &["admin", "invite", "--user", user, "--url", "https://a.test"], &configuration)
            .unwrap()
    };
    let audit = |node: &Node| command(&this_program(), &["admin", "audit"], &node.file("iris.toml")).unwrap();
    invite(&release.program(), "of.the.release");
    let restart = |node: &mut Node, traffic: &mut Traffic| {
        traffic.send();
        upgrade(node);
        node.wait_until_ready();
        traffic.check();
    };

    restart(&mut eu, &mut traffic);
    invite(&this_program(), "beside.the.release");
    assert!(audit(&eu).contains("of.the.release"));
    let refusal = finish().unwrap_err();
    assert!(refusal.contains(&format!("do not know format {NEWEST}: us-1, us-spare\n")), "{refusal}");
    restart(&mut us, &mut traffic);
    let refusal = finish().unwrap_err();
    assert!(refusal.contains(&format!("do not know format {NEWEST}: us-spare\n")), "{refusal}");
    let connections = eu.log().matches("the core us-spare at").count();
    upgrade(&mut spare);
    // One line says that the old connection has ended, and one that the new one is there.
    eu.wait_for_log("the core us-spare at", connections + 2);

    assert_eq!(us.stop(), Some(0));
    let refusal = finish().unwrap_err();
    assert!(refusal.contains("no core of us answers"), "{refusal}");
    assert_eq!(formats(), [release.format; 2]);
    us.start();
    traffic.check();

    // The command is interrupted after it has changed only one region.
    us_data.query("ALTER TABLE iris.register ADD CONSTRAINT fault CHECK (key <> 'cell') NOT VALID");
    assert!(finish().unwrap_err().contains("take no node back, and run this command again"));
    traffic.check();
    assert_eq!(formats(), [NEWEST, release.format]);
    let report = documented("upgrade", &us.file("iris.toml")).unwrap();
    assert!(report.contains("The upgrade is finished only in part"), "{report}");
    us_data.query("ALTER TABLE iris.register DROP CONSTRAINT fault");

    traffic.send();
    assert_eq!(us.log().contains("linked to the gateway"), release.format >= Format::GATEWAYS);
    finish().unwrap();
    [&eu, &us].into_iter().for_each(|node| node.wait_for_log("linked to the gateway", 1));
    traffic.check();
    assert_eq!(formats(), [NEWEST; 2]);
    let report = documented("upgrade", &us.file("iris.toml")).unwrap();
    assert!(report.contains("us-spare") && report.ends_with("Nothing remains to do.\n"), "{report}");
    traffic.check_history();
    if release.format < Format::CELL_DIRECTORIES {
        us.wait_for_log("the user directory is converted converted=2 left=0", 1);
    }
    invite(&this_program(), "after.the.release");
    assert_eq!([&eu, &us].map(|node| audit(node).matches(".the.release").count()), [3, 3]);
}

from_each_release!(one_command_finishes_all_regions_once_their_cores_and_standby_cores_are_upgraded,);

#[test]
fn backups_from_before_the_finish_restore_one_region_or_take_all_back() {
    let release = Release::LATEST;
    let folder = tempfile::tempdir().unwrap();
    let deployment = Deployment::new(folder.path());
    let databases = [PostgresServer::start(""), PostgresServer::start("")];
    let mut nodes = [deployment.machine("eu-1", &databases[0]), deployment.machine("us-1", &databases[1])];
    for node in &mut nodes {
        node.configuration = node.configuration.replace("recovery_standby", "# recovery_standby");
        node.configuration += &release.files_section("../files");
        node.program = release.program();
        node.launch();
    }
    nodes.iter_mut().for_each(Node::wait_until_ready);
    let configurations = nodes.each_ref().map(|node| node.file("iris.toml"));
    let with_backups = |words: &[&str], region: usize| {
        let backups = configurations[region].with_file_name("backups");
        command(&this_program(), &[words, &[backups.to_str().unwrap()]].concat(), &configurations[region])
            .unwrap();
    };
    let users = [user_in(0, "anna"), user_in(1, "bert"), user_in(1, "cora")];
    let users = users.each_ref().map(String::as_str);
    let edge = nodes[0].addresses[0];
    let mut traffic = Traffic::start(release, &deployment.secrets, &configurations[0], &users, &[edge]);
    traffic.check();
    traffic.chats.clear();
    for (region, node) in nodes.iter_mut().enumerate() {
        upgrade(node);
        node.wait_until_ready();
        with_backups(&["backup", "--to"], region);
    }
    documented("upgrade --finish", &configurations[0]).unwrap();

    nodes[1].kill();
    databases[1].query("DROP SCHEMA iris CASCADE");
    with_backups(&["restore"], 1);
    nodes[1].start();
    traffic.check_restored(release, &deployment.secrets, edge);
    traffic.chats.clear();
    assert!(documented("upgrade", &configurations[0]).unwrap().contains("finished only in part"));
    documented("upgrade --finish", &configurations[0]).unwrap();
    assert_eq!(databases[1].query(VERSION), NEWEST.to_string());

    for (node, database) in nodes.iter_mut().zip(&databases) {
        node.kill();
        database.query("DROP SCHEMA iris CASCADE");
    }
    std::thread::scope(|scope| {
        for (region, node) in nodes.iter_mut().enumerate() {
            scope.spawn(move || {
                with_backups(&["restore"], region);
                // The other restore may still have questions for this region.
                node.program = release.program();
                node.start();
            });
        }
    });
    traffic.check_restored(release, &deployment.secrets, edge);
}
