//! A cluster whose database is slow, has no standby, or has few connections left.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use crate::support::cluster::Node;
use crate::support::findings::{advice, check_ok};
use crate::support::guide::Guide;
use crate::support::{iris, run};

fn doctor(node: &Node) -> (Option<i32>, String) {
    std::fs::write(node.file("iris.toml"), &node.configuration).unwrap();
    let (code, findings, _) = run(iris().args(["doctor", "--config"]).arg(node.file("iris.toml")));
    (code, findings)
}

#[test]
fn core_that_is_short_of_connections_does_not_join() {
    let folder = tempfile::tempdir().unwrap();
    let guide = Guide::new(folder.path());
    let mut node = guide.node("core-1");
    for limited in ["ROLE iris", "DATABASE iris"] {
        guide.primary.query(&format!("ALTER {limited} CONNECTION LIMIT 6"));
        let (code, findings) = doctor(&node);
        assert_eq!(code, Some(1), "{findings}");
        advice(&findings, "connections", "allow 18 for each core");
        guide.primary.query(&format!("ALTER {limited} CONNECTION LIMIT -1"));
    }
    guide.primary.query("ALTER ROLE iris CONNECTION LIMIT 6");
    let (code, _, errors) = run(&mut node.command());
    assert!(code == Some(1) && errors.contains("too few free connections"), "{errors}");
    let members = "SELECT count(*) FROM iris.register WHERE key LIKE 'member/%'";
    assert_eq!(guide.primary.query_in("iris", members), "0");
    guide.primary.query("ALTER ROLE iris CONNECTION LIMIT 50");
    check_ok(&doctor(&node).1, "connections");
    node.start();
}

mod long {
    use std::time::{Duration, Instant};

    use iris_server_limits::DATABASE_CONNECTIONS_MAX;
    use iris_testkit::relay::Relay;
    use iris_types::limits::{ANSWER_MS_MAX, RETRY_CAP_MS};
    use serde_json::json;

    use super::*;
    use crate::support::PATIENCE;

    fn admin(node: &Node, words: &str) {
        let (code, _, errors) =
            run(iris().arg("admin").args(words.split(' ')).arg("--config").arg(node.file("iris.toml")));
        assert_eq!(code, Some(0), "{words}: {errors}");
    }

    #[test]
    fn slow_standby_makes_everything_slow_and_nothing_else() {
        let folder = tempfile::tempdir().unwrap();
        let guide = Guide::new(folder.path());
        let relay = Relay::between(&guide.standby, &guide.primary);
        let mut nodes = ["core-1", "core-2"].map(|name| guide.node(name));
        nodes.iter_mut().for_each(Node::start);
        admin(&nodes[1], "status --until-settled");
        let mut alice = guide.chat(&nodes[0], "alice", &[]);
        let mut bob = guide.chat(&nodes[1], "bob", &[]);
        alice.ask("send", json!({"to": "bob", "text": "first"}), "sent");
        // A message to another core waits for several commits in a row. Clients give a request up after this time.
        alice.patience = Duration::from_millis(ANSWER_MS_MAX);
        bob.patience = alice.patience;
        let mut expected = vec!["first".to_owned()];
        // The last step is a sudden one.
        for (round, delay_ms) in [500, 1_500, 0, 5_000].into_iter().enumerate() {
            relay.set_delay(Duration::from_millis(delay_ms));
            for durability in ["quorum", "guaranteed", "quorum"] {
                let text = expected.len().to_string();
                let sent =
                    alice.ask("send", json!({"to": "bob", "text": text, "durability": durability}), "sent");
                assert!(sent["seq"].is_u64(), "{sent}");
                expected.push(text);
            }
            bob.wait_for_text(expected.last().unwrap());
            for node in &nodes {
                let (code, text) = node.page("/readyz");
                assert_eq!(code, 200, "{delay_ms} ms: {text}");
            }
            guide.chat(&nodes[1], &format!("visitor{round}"), &["--plain"]);
            admin(&nodes[0], &format!("invite --user guest{round}"));
        }
        assert_eq!(bob.texts(), expected);
        for chat in [&alice, &bob] {
            assert!(chat.seen.iter().all(|event| event.get("disconnected").is_none()), "{:?}", chat.seen);
        }
        for node in &nodes {
            assert!(!node.log().contains("has lost its vnodes"), "{}", node.log());
        }
    }

    #[test]
    fn core_keeps_to_its_connections_while_the_standby_is_away_for_five_minutes() {
        let folder = tempfile::tempdir().unwrap();
        let mut guide = Guide::new(folder.path());
        let mut node = guide.node("core-1");
        node.configuration += "[worker]\nworkers = 1\n";
        node.start();
        let mut alice = guide.chat(&node, "alice", &[]);
        let mut bob = guide.chat(&node, "bob", &[]);
        alice.ask("send", json!({"to": "bob", "text": "before"}), "sent");
        guide.standby.kill();
        alice.command(&json!({"send": {"to": "bob", "text": "meanwhile"}, "ref": "held"}));
        node.wait_for_log("no standby confirms", 1);
        let began = Instant::now();
        while began.elapsed() < Duration::from_secs(300) {
            let count = "SELECT count(*) FROM pg_stat_activity, pg_sleep(1) WHERE usename = 'iris'";
            let count: usize = guide.primary.query(count).parse().unwrap();
            assert!(count <= DATABASE_CONNECTIONS_MAX, "{count} after {:?}", began.elapsed());
            assert_eq!(node.page("/readyz").0, 503);
        }
        advice(&doctor(&node).1, "database", "start a standby");
        guide.standby.restart();
        // The clients have backed off meanwhile.
        alice.patience = Duration::from_millis(RETRY_CAP_MS) + PATIENCE;
        bob.patience = alice.patience;
        alice.wait_until("sent", |sent| sent["ref"] == "held");
        bob.wait_for_text("meanwhile");
        assert_eq!(bob.texts(), ["before", "meanwhile"]);
    }
}
