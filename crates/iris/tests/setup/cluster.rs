//! `iris setup --cluster` and `--join`, join tokens, and node certificates that renew themselves. The machines are
//! directories with loopback addresses. `deploy/test/cluster.sh` does the same with packages, systemd and Patroni.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use iris_testkit::postgres::PostgresServer;

use crate::support::cluster::{Cluster, Node};
use crate::support::configured::Configured;
use crate::support::{Chat, PATIENCE, iris, lines_of, run, wait};

/// Keys with which a node stays in its directory and on free ports.
const LOCAL: &str =
    "state_directory = 'state'\nserver.listen = '127.0.0.1:0'\nadmin.listen = '127.0.0.1:0'\n";

/// Returns loopback addresses that no other test uses.
fn addresses(folder: &Path) -> [String; 4] {
    let [_, a, b, c] = Configured::new(&folder.join("unused"), &[]).proxy.octets();
    [0, 64, 128, 192].map(|bits| format!("127.{}.{b}.{c}", a ^ bits))
}

pub(super) fn url(database: &PostgresServer, options: &str) -> String {
    format!("postgresql://postgres@/postgres?host={}{options}", database.socket().display())
}

fn setup(directory: &Path, arguments: &[&str]) -> Command {
    let mut command = iris();
    command.arg("setup").args(arguments).arg("--config").arg(directory.join("iris.toml"));
    command
}

pub(super) fn first(directory: &Path, machines: &str, more: &[&str]) -> Command {
    setup(directory, &[&["localhost", "--own-authority", "--cluster", machines], more].concat())
}

#[track_caller]
fn succeeds(mut command: Command) -> String {
    let (code, output, errors) = run(&mut command);
    assert_eq!(code, Some(0), "{output}{errors}");
    output
}

/// Checks that a command is refused with all these words, and has not even made the directory.
#[track_caller]
fn check_refused(mut command: Command, directory: &Path, words: &[&str]) {
    let (code, _, errors) = run(&mut command);
    assert!(code == Some(1) && words.iter().all(|word| errors.contains(word)), "{words:?}: {errors}");
    assert!(!directory.exists(), "{errors}");
}

fn admin(node: &Node, words: &str) -> Command {
    let mut command = iris();
    command.arg("admin").args(words.split(' ')).arg("--config").arg(node.file("iris.toml"));
    command
}

/// Returns the node that a setup has written to `directory`, with `prefix` before its configuration.
fn node(directory: impl AsRef<Path>, prefix: &str) -> Node {
    let directory = directory.as_ref();
    let configuration = format!("{prefix}{}", fs::read_to_string(directory.join("iris.toml")).unwrap());
    // A new node makes its directory itself.
    let written = directory.with_extension("written");
    fs::rename(directory, &written).unwrap();
    let node = Node::new(directory.to_owned(), "all", configuration);
    fs::rename(written, directory).unwrap();
    node
}

/// Starts a client at `node`, which has the authority of `first`.
fn chat(first: &Node, node: &Node, user: &str) -> Chat {
    let mut command = iris();
    command
        .args(["token", "--user", user, "--device", "terminal", "--secret-file"])
        .arg(node.file("tokens.secret"));
    let [token, state, authority] =
        [node.file(&format!("{user}.token")), node.file(user), first.file("authority.pem")]
            .map(|path| path.display().to_string());
    fs::write(&token, succeeds(command)).unwrap();
    let server = format!("localhost:{}", node.addresses[0].port());
    let mut chat = Chat::with(&[
        "--as",
        user,
        "--server",
        &server,
        "--ca",
        &authority,
        "--token-file",
        &token,
        "--state",
        &state,
    ]);
    chat.wait_for("synced");
    chat
}

fn start_with_certificate(node: &mut Node) {
    node.start();
    node.wait_for_log("new connections get the cluster's certificate", 1);
}

#[test]
fn three_machines_become_a_cluster_and_wrong_tokens_change_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let database = PostgresServer::start("");
    let addresses = addresses(folder.path());
    let [one, two, three, spare] = ["one", "two", "three", "spare"].map(|name| folder.path().join(name));
    let begin = |directory: &Path, machines: &[String], more: &[&str]| {
        let mut child = first(directory, &machines.join(", "), more).stdout(Stdio::piped()).spawn().unwrap();
        let lines = lines_of(child.stdout.take().unwrap());
        let mut said = std::iter::repeat_with(|| lines.recv_timeout(PATIENCE).unwrap());
        let token = said.find_map(|line| Some(line.split_once("iris setup --join ")?.1.to_owned())).unwrap();
        (child, lines, token)
    };
    let join = |directory: &Path, token: &str, address: &str| {
        setup(directory, &["--join", token, "--address", address])
    };

    // A cluster with a database of its own, whose first command is interrupted and repeated.
    let other = folder.path().join("other");
    let (mut interrupted, _, outdated) = begin(&other, &addresses[..3], &[]);
    interrupted.kill().unwrap();
    wait(interrupted);
    check_refused(
        join(&spare, &outdated, &addresses[1]),
        &spare,
        &["cannot reach the core", "repeat this command"],
    );
    let (mut repeated, _lines, foreign) = begin(&other, &addresses[..3], &[]);
    check_refused(
        join(&spare, &outdated, &addresses[1]),
        &spare,
        &["does not know this token", "make a new one"],
    );
    let other_two = folder.path().join("other-two");
    succeeds(join(&other_two, &foreign, &addresses[1]));
    let read = |directory: &Path, name| fs::read_to_string(directory.join(name)).unwrap();
    assert_eq!(read(&other, "database/server.key"), read(&other_two, "database/server.key"));
    assert!(read(&other_two, "database/patroni.yml").contains("name: db-2"));
    repeated.kill().unwrap();
    wait(repeated);

    let url = url(&database, "&single_database=true");
    let (waiting, _lines, token) = begin(&one, &addresses[..3], &["--database", &url]);
    check_refused(join(&spare, &foreign, &addresses[1]), &spare, &["belongs to another cluster"]);
    check_refused(
        join(&spare, &token[..token.len() - 3], &addresses[1]),
        &spare,
        &["cut off", "copy all of it"],
    );
    check_refused(join(&spare, &token, &addresses[3]), &spare, &["the token is for", "--address"]);
    assert!(succeeds(join(&two, &token, &addresses[1])).contains("this machine is core-2"));
    check_refused(
        join(&spare, &token, &addresses[1]),
        &spare,
        &["was used already", "each machine needs its own"],
    );
    assert!(succeeds(join(&two, &token, &addresses[1])).contains("core-2 already"));
    let (_, _, errors) = run(&mut join(&other_two, &token, &addresses[2]));
    assert!(errors.contains("another server than the cluster of this token"), "{errors}");
    succeeds(join(&three, &format!(" {token}\r\n"), &addresses[2]));
    assert_eq!(wait(waiting), Some(0));
    assert_ne!(read(&two, "node.key"), read(&three, "node.key"));

    let mut nodes = [one, three].map(|directory| node(directory, LOCAL));
    nodes.iter_mut().for_each(start_with_certificate);
    let [one, three] = &nodes;
    let mut alice = chat(one, one, "alice");
    let mut bob = chat(one, three, "bob");
    alice.send("bob", "hello");
    bob.wait_for_text("hello");
    let (_, _, errors) = run(&mut admin(one, "node remove core-3"));
    assert!(errors.contains("is a running core"), "{errors}");
    let refused = first(&spare, &addresses[3], &["--database", &url]);
    check_refused(refused, &spare, &["has the data of another Iris server", "give an empty database"]);
    let secret = read(&one.file("."), "master.key");
    assert!(nodes.iter().all(|node| !node.log().contains(&secret) && !node.log().contains("PRIVATE KEY")));
}

#[test]
fn database_or_addresses_that_do_not_fit_are_refused_and_change_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let directory = folder.path().join("one");
    let database = PostgresServer::start("max_connections = 30");
    let [one, two, ..] = addresses(folder.path());
    let both = format!("{one},{two}");
    let single = url(&database, "&single_database=true");
    for (machines, url, words) in [
        (&one, url(&database, ""), ["no synchronous standby", "?single_database=true"]),
        (&both, single.clone(), ["the cores need 36", "raise max_connections"]),
        (&one, single.replace("/postgres?", "/missing?"), ["does not exist", "nothing is changed"]),
        (&format!("{one},{one}"), single.clone(), ["--cluster names", "twice"]),
        (&"192.0.2.1".to_owned(), single, ["none of the addresses", "ip address"]),
    ] {
        check_refused(first(&directory, machines, &["--database", &url]), &directory, &words);
    }
    check_refused(first(&directory, &both, &[]), &directory, &["exactly 3 machines", "--database"]);
    assert_eq!(database.query("SELECT count(*) FROM pg_namespace WHERE nspname = 'iris'"), "0");
}

#[test]
fn existing_cluster_delegates_admits_an_edge_and_removes_it() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::new(folder.path());
    let [directory, spare] = ["edge-3", "spare"].map(|name| folder.path().join(name));
    cluster.core.configuration +=
        "[server]\nlisten = '127.0.0.1:0'\n[tls]\ncertificate_file = 'server.pem'\nkey_file = 'server.key'\n";
    cluster.core.command();
    let core = &cluster.core;
    let make_token = || admin(core, "node token edge-3 --role edge");
    check_refused(make_token(), &spare, &["cannot sign", "iris admin certs delegate"]);
    cluster.execute("iris admin certs delegate --config core-1/iris.toml < iris-certs/ca.key");
    check_refused(admin(core, "node token core-2 --role core"), &spare, &["no further core can share"]);

    let token = succeeds(make_token());
    let from_input = |directory: &Path, text: &str| {
        let file = folder.path().join("token.txt");
        fs::write(&file, text).unwrap();
        let mut command = setup(directory, &["--join", "-"]);
        wait(command.stdin(fs::File::open(file).unwrap()).spawn().unwrap())
    };
    assert_eq!(from_input(&spare, ""), Some(1));
    assert_eq!(from_input(&directory, &format!("\u{feff} {token}\r\n")), Some(0));
    let mut files: Vec<_> =
        fs::read_dir(&directory).unwrap().map(|entry| entry.unwrap().file_name()).collect();
    files.sort();
    assert_eq!(
        files,
        ["cluster-ca.pem", "iris.toml", "node.key", "node.pem", "server.key", "server.pem", "tokens.secret"]
    );
    let mut edge = node(directory, "");
    edge.start();
    let [mut alice, mut bob] = ["alice", "bob"].map(|user| cluster.chat(user, &[&edge]));
    alice.send("bob", "hello");
    bob.wait_for_text("hello");
    check_refused(make_token(), &spare, &["is running"]);

    let unused = succeeds(admin(core, "node token edge-4 --role edge"));
    for name in ["edge-3", "edge-4"] {
        succeeds(admin(core, &format!("node remove {name}")));
    }
    core.wait_for_log("has ended: the node edge-3 was removed", 1);
    check_refused(setup(&spare, &["--join", &unused]), &spare, &["edge-4 was removed", "--undo"]);
    succeeds(admin(core, "node remove edge-3 --undo"));
    edge.wait_for_log("linked to the core", 2);
    let audit = succeeds(admin(core, "audit"));
    assert!(audit.contains("join-token") && audit.contains("remove-node"), "{audit}");
}

mod long {
    use std::time::{Duration, SystemTime, UNIX_EPOCH};

    use iris_link_tls::{NodeNames, NodeRole};
    use iris_server_files::wall;
    use rcgen::{CertificateParams, DnType, ExtendedKeyUsagePurpose, Issuer, KeyPair};
    use x509_parser::pem::parse_x509_pem;

    use super::*;

    const RENEWED: &str = "this node has renewed its certificate";

    fn now() -> SystemTime {
        UNIX_EPOCH + Duration::from_millis(wall().0)
    }

    /// Replaces the certificate of `node` with one that is due already, so that its renewal has all the time until `end`.
    fn make_due(node: &Node, core: &Node, end: SystemTime) {
        let key = |file: std::path::PathBuf| KeyPair::from_pem(&fs::read_to_string(file).unwrap()).unwrap();
        let text = fs::read(node.file("node.pem")).unwrap();
        let (_, pem) = parse_x509_pem(&text).unwrap();
        let former = pem.parse_x509().unwrap();
        let issuer_name = former.issuer().iter_common_name().next().unwrap().as_str().unwrap();
        let mut authority = CertificateParams::new(Vec::new()).unwrap();
        authority.distinguished_name.push(DnType::CommonName, issuer_name);
        let issuer = Issuer::new(authority, key(core.file("delegated-ca.key")));

        let names = NodeNames::of_certificate(&pem.contents).unwrap();
        let mut params = CertificateParams::new(names.dns_names()).unwrap();
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ClientAuth];
        if names.roles.contains(&NodeRole::Core) {
            params.extended_key_usages.push(ExtendedKeyUsagePurpose::ServerAuth);
        }
        params.not_before = (end - 4 * PATIENCE).into();
        params.not_after = end.into();
        let certificate = params.signed_by(&key(node.file("node.key")), &issuer).unwrap();
        fs::write(node.file("node.pem"), certificate.pem()).unwrap();
    }

    /// Waits until a certificate with this end is refused. It is valid during all of its last second.
    #[allow(clippy::disallowed_methods, reason = "the event is a time of the clock")]
    fn wait_beyond(end: SystemTime) {
        while now() < end + Duration::from_secs(1) {
            std::thread::sleep(Duration::from_millis(100)); // poll: other processes compare with the real clock
        }
    }

    /// SEC-4.
    #[test]
    fn nodes_outlast_their_certificates_and_come_back_after_them() {
        let folder = tempfile::tempdir().unwrap();
        let database = PostgresServer::start("");
        let [address, second_address, ..] = addresses(folder.path());
        let [one, two, of_edge] = ["one", "two", "edge"].map(|name| folder.path().join(name));
        let url = url(&database, "&single_database=true");
        succeeds(first(&one, &address, &["--database", &url, "--node-certificate-lifetime", "1h"]));
        let mut core = node(one, LOCAL);
        make_due(&core, &core, now() + PATIENCE);
        start_with_certificate(&mut core);
        let join = |directory: &Path, words: &str| {
            let token = succeeds(admin(&core, &format!("node token {words}")));
            succeeds(setup(directory, &["--join", &token, "--address", &second_address]))
        };
        join(&two, "core-2 --role core");
        join(&of_edge, "edge-1 --role edge");
        let mut edge = node(&of_edge, "");
        let end = now() + PATIENCE;
        make_due(&edge, &core, end);
        start_with_certificate(&mut edge);
        assert!(
            ["master.key", "authority.key", "delegated-ca.key"].iter().all(|name| !edge.file(name).exists())
        );
        let mut alice = chat(&core, &edge, "alice");

        core.wait_for_log(RENEWED, 1);
        edge.wait_for_log(RENEWED, 1);
        wait_beyond(end);
        edge.check_link_kept(&core);
        assert_eq!(edge.page("/readyz"), (200, "ready\n".to_owned()));
        let mut bob = chat(&core, &core, "bob");
        alice.send("bob", "still here");
        bob.wait_for_text("still here");
        drop(alice);
        assert_eq!(edge.stop(), Some(0));
        edge.start();

        // A core signs a new certificate for itself, and an edge needs a new token.
        let mut second = node(two, "");
        make_due(&second, &core, now() - PATIENCE);
        second.start();
        assert_eq!([edge.stop(), second.stop()], [Some(0); 2]);
        // At once, as a script would.
        succeeds(admin(&core, "node remove core-2"));
        fs::remove_file(edge.file("state/renewed-edge-1.pem")).unwrap();
        let (_, _, errors) = run(&mut edge.command());
        assert!(errors.contains("expired") && errors.contains("iris setup --join"), "{errors}");
        let (_, _, errors) = run(&mut second.command());
        assert!(errors.contains("core-2 was removed"), "{errors}");
        crate::support::pages::wait_until(|| !succeeds(admin(&core, "status")).contains("edge-1"));
        assert!(join(&of_edge, "edge-1 --role edge").contains("this machine is edge-1\n"));
        edge.start();
    }
}
