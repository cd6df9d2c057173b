//! Edges and a core in processes of their own: chat, the death of each, and the certificates between them.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::io::{ErrorKind, Read};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};

use iris_link_tls::{ALPN_OF_CORES, ALPN_OF_EDGES, NodeNames, NodeRole};
use rcgen::{CertificateParams, DnType, Issuer, KeyPair};
use rustix::io::Errno;
use rustix::net::{RecvFlags, recv};
use rustix::process::Signal;
use rustls_pki_types::pem::PemObject;
use rustls_pki_types::{CertificateDer, PrivateKeyDer};

use crate::support;
use crate::support::cluster::Cluster;
use crate::support::waiting::idle_time;
use crate::support::{Chat, iris, run};

/// Time within which a stranger's connection has to end, without the time in which the nodes work.
const REFUSAL: Duration = Duration::from_secs(5);

fn send(from: &mut Chat, to: &str, numbers: std::ops::Range<usize>) {
    numbers.for_each(|number| from.send(to, &number.to_string()));
}

fn wait_for_number(chat: &mut Chat, number: usize) {
    let text = number.to_string();
    chat.wait_for_text(&text);
}

/// Waits for the messages up to `count`, and checks that each has arrived once and in its order.
fn receive(chat: &mut Chat, count: usize) {
    wait_for_number(chat, count - 1);
    assert_eq!(chat.texts(), (0..count).map(|number| number.to_string()).collect::<Vec<_>>());
}

fn count(chat: &Chat, event: &str) -> usize {
    chat.seen.iter().filter(|seen| seen.get(event).is_some()).count()
}

#[test]
fn clients_of_a_killed_edge_move_on_and_the_others_notice_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::new(folder.path());
    cluster.edges[0].start();
    let mut bob = cluster.chat("bob", &[&cluster.edges[0]]);
    cluster.edges[1].start();
    let mut carol = cluster.chat("carol", &[&cluster.edges[1]]);
    send(&mut bob, "carol", 0..3);
    receive(&mut carol, 3);

    let mut alice = cluster.chat("alice", &[&cluster.edges[0], &cluster.edges[1]]);
    let killed = cluster.edges.iter().position(|edge| edge.figure("edge", "accepted") == 2).unwrap();
    let (mut other, name) = if killed == 0 { (carol, "carol") } else { (bob, "bob") };
    other.seen.clear();
    send(&mut alice, name, 0..20);
    alice.wait_for("sent");
    cluster.edges[killed].kill();
    let since = Instant::now();
    send(&mut alice, name, 20..40);
    receive(&mut other, 40);
    println!("all messages arrived {:?} after the death of the edge", since.elapsed());
    assert_eq!(count(&other, "disconnected"), 0, "{:?}", other.seen);
    assert_eq!(cluster.edges[1 - killed].figure("edge", "accepted"), 2);
}

#[test]
fn clients_stay_connected_while_the_core_is_killed_and_while_it_is_stopped() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::start(folder.path());
    let (mut alice, mut bob) =
        (cluster.chat("alice", &[&cluster.edges[0]]), cluster.chat("bob", &[&cluster.edges[1]]));
    for (round, first) in [0, 30].into_iter().enumerate() {
        assert_eq!(cluster.edges[0].page("/readyz"), (200, "ready\n".to_owned()));
        send(&mut alice, "bob", first..first + 20);
        wait_for_number(&mut bob, first);
        match round {
            0 => cluster.core.kill(),
            _ => assert_eq!(cluster.core.stop(), Some(0)),
        }
        send(&mut alice, "bob", first + 20..first + 30);
        cluster.edges[0].wait_for_log("no connection to the core", 1);
        assert_eq!(cluster.edges[0].page("/healthz").0, 200);
        if round == 0 {
            assert_eq!(
                cluster.edges[0].page("/readyz"),
                (503, "waiting: no core serves this edge\n".to_owned())
            );
        }
        cluster.core.start();
        let since = Instant::now();
        receive(&mut bob, first + 30);
        println!("all messages arrived {:?} after the start of the core", since.elapsed());
    }
    bob.send("alice", "0");
    receive(&mut alice, 1);
    assert_eq!(
        (count(&alice, "sent"), count(&alice, "disconnected"), count(&bob, "disconnected")),
        (60, 0, 0)
    );
    assert_eq!(cluster.edges.each_ref().map(|edge| edge.figure("edge", "accepted")), [1, 1]);

    // The sessions were registered twice meanwhile. A revocation still reaches them.
    cluster.execute("iris admin revoke --user bob --device terminal --config core-1/iris.toml");
    assert_eq!(bob.wait_for("error")["name"], "device_revoked");
    let (code, _, told) = run(iris()
        .args(["admin", "devices", "--user", "bob", "--config"])
        .arg(cluster.edges[0].file("iris.toml")));
    assert!(code == Some(1) && told.contains("run the command at a core"), "{told}");
    assert_eq!(cluster.edges[0].stop(), Some(0));
}

#[test]
fn node_with_both_roles_serves_its_own_clients_and_another_edge() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::new(folder.path());
    cluster.core.kill();
    cluster.edges[0].launch();
    cluster.core.role = "all";
    cluster.core.configuration += "[server]\nlisten = \"127.0.0.1:0\"\n[tls]\ncertificate_file = \"server.pem\"\nkey_file = \"server.key\"\n";
    let (code, _, told) = run(&mut cluster.core.command());
    assert!(code == Some(1) && told.contains("does not allow the role edge"), "{told}");
    cluster.execute(
        "rm iris-certs/nodes/core-1.pem; iris admin certs issue --node core-1 --role all
         cp iris-certs/nodes/core-1.pem core-1/node.pem; cp iris-certs/nodes/core-1.key core-1/node.key",
    );
    cluster.core.start();
    cluster.edges[0].wait_until_ready();
    let (mut alice, mut bob) =
        (cluster.chat("alice", &[&cluster.core]), cluster.chat("bob", &[&cluster.edges[0]]));
    send(&mut alice, "bob", 0..3);
    receive(&mut bob, 3);
    assert_eq!(cluster.core.stop(), Some(0));
}

#[test]
fn renewed_certificates_are_used_without_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::new(folder.path());
    cluster.execute(
        "iris admin certs renew --node edge-1 --days 3; cp iris-certs/nodes/edge-1.pem edge-1/node.pem",
    );
    cluster.edges.iter_mut().for_each(|edge| edge.start());
    assert!(cluster.edges[0].page("/readyz").1.contains("the node certificate ends on"));
    let shown = || probe(&cluster, Some(files_of(&cluster, "edge-2")), ALPN_OF_EDGES).1.unwrap();
    let before = shown();
    cluster.run_commands(1);
    for node in [&cluster.core, &cluster.edges[0]] {
        node.wait_for_log("new connections get the node certificate", 1);
    }
    assert!(shown() != before && shown() == files_of(&cluster, "core-1").0);
    assert_eq!(cluster.edges[0].page("/readyz"), (200, "ready\n".to_owned()));
    cluster.edges[0].check_link_kept(&cluster.core);

    cluster.execute("cp edge-1/node.pem edge-1/node.key core-1/");
    cluster.core.signal(Signal::HUP);
    cluster.core.wait_for_log("is the certificate of edge-1, but cluster.node is core-1", 1);
    assert!(shown() == files_of(&cluster, "core-1").0, "the certificate of before stays in use");
    let (_, findings, _) = run(iris().args(["doctor", "--config"]).arg(cluster.core.file("iris.toml")));
    assert!(findings.contains("is the certificate of edge-1"), "{findings}");
}

type Files = (CertificateDer<'static>, PrivateKeyDer<'static>);

fn files_of(cluster: &Cluster, node: &str) -> Files {
    let file = cluster.directory.join("iris-certs/nodes").join(node);
    let certificate = CertificateDer::from_pem_file(file.with_extension("pem")).unwrap();
    (certificate, PrivateKeyDer::from_pem_file(file.with_extension("key")).unwrap())
}

fn names_of(cluster: &Cluster) -> NodeNames {
    NodeNames::of_certificate(&files_of(cluster, "edge-1").0).unwrap()
}

/// Makes a certificate with any names, in the name of the cluster's authority. It is signed with the key in `authority`.
fn forge(cluster: &Cluster, authority: &str, names: &NodeNames, ends_at: SystemTime) -> Files {
    let mut issuer = CertificateParams::default();
    issuer.distinguished_name.push(DnType::CommonName, format!("Iris cluster {}", names_of(cluster).cluster));
    let key =
        KeyPair::from_pem(&std::fs::read_to_string(cluster.directory.join(authority)).unwrap()).unwrap();
    let mut params = CertificateParams::new(names.dns_names()).unwrap();
    let own = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
    params.not_after = ends_at.into();
    let certificate = params.signed_by(&own, &Issuer::new(issuer, key)).unwrap();
    (certificate.der().clone(), own.serialize_der().try_into().unwrap())
}

/// Returns `true` if the other end sends anything, and `false` if it ends the connection.
fn gets_something(stream: &mut impl Read) -> bool {
    let (read, idle) = idle_time(|| stream.read(&mut [0]));
    assert!(
        idle < REFUSAL && !read.as_ref().is_err_and(|error| error.kind() == ErrorKind::WouldBlock),
        "the connection stays open"
    );
    read.is_ok_and(|length| length > 0)
}

fn connect(address: SocketAddr) -> TcpStream {
    let socket = TcpStream::connect(address).unwrap();
    socket.set_read_timeout(Some(support::PATIENCE)).unwrap();
    socket
}

/// Connects to the core. Returns `true` if it greets, and the certificate that it shows.
fn probe(
    cluster: &Cluster,
    files: Option<Files>,
    protocol: &[u8],
) -> (bool, Option<CertificateDer<'static>>) {
    let mut roots = rustls::RootCertStore::empty();
    roots.add(CertificateDer::from_pem_file(cluster.directory.join("iris-certs/ca.pem")).unwrap()).unwrap();
    let builder = crate::support::tls::client().with_root_certificates(roots);
    let mut config = match files {
        Some((certificate, key)) => builder.with_client_auth_cert(vec![certificate], key).unwrap(),
        None => builder.with_no_client_auth(),
    };
    config.alpn_protocols.extend((!protocol.is_empty()).then(|| protocol.to_vec()));
    let name = names_of(cluster).of_role(NodeRole::Core).try_into().unwrap();
    let tls = rustls::ClientConnection::new(Arc::new(config), name).unwrap();
    let mut stream = rustls::StreamOwned::new(tls, connect(cluster.core.addresses[0]));
    (gets_something(&mut stream), stream.conn.peer_certificates().map(|chain| chain[0].clone()))
}

#[test]
fn core_gives_nothing_to_strangers() {
    let folder = tempfile::tempdir().unwrap();
    let cluster = Cluster::new(folder.path());
    let mut silent = connect(cluster.core.addresses[0]);
    cluster.execute("iris admin certs init --dir other");
    let (hour, now) = (Duration::from_secs(3_600), SystemTime::now());
    let (edge, own) = (names_of(&cluster), "iris-certs/ca.key");
    let elsewhere = NodeNames { cluster: "elsewhere".to_owned(), ..edge.clone() };
    for (case, files, protocol, is_greeted) in [
        ("an edge", Some(forge(&cluster, own, &edge, now + hour)), ALPN_OF_EDGES, true),
        ("a core", Some(files_of(&cluster, "core-1")), ALPN_OF_CORES, true),
        ("no certificate", None, ALPN_OF_EDGES, false),
        ("another authority", Some(forge(&cluster, "other/ca.key", &edge, now + hour)), ALPN_OF_EDGES, false),
        ("expired", Some(forge(&cluster, own, &edge, now - hour)), ALPN_OF_EDGES, false),
        ("another cluster", Some(forge(&cluster, own, &elsewhere, now + hour)), ALPN_OF_EDGES, false),
        ("an edge as a core", Some(files_of(&cluster, "edge-1")), ALPN_OF_CORES, false),
        ("a core as an edge", Some(files_of(&cluster, "core-1")), ALPN_OF_EDGES, false),
        ("no protocol", Some(files_of(&cluster, "edge-1")), b"", false),
    ] {
        assert_eq!(probe(&cluster, files, protocol).0, is_greeted, "{case}");
    }
    assert!(!gets_something(&mut silent));
    cluster.core.wait_for_log("refused a connection from", 1);
}

/// Accepts the edge's next attempt at a link, and answers its first message. Passes over its connections for health reports,
/// and those that it has given up while they waited here.
fn accept_link(
    listener: &TcpListener,
    config: rustls::ServerConfig,
) -> rustls::StreamOwned<rustls::ServerConnection, TcpStream> {
    loop {
        let (mut socket, _) = listener.accept().unwrap();
        socket.set_read_timeout(Some(support::PATIENCE)).unwrap();
        let mut acceptor = rustls::server::Acceptor::default();
        let mut hello = None;
        while hello.is_none() && acceptor.read_tls(&mut socket).is_ok_and(|length| length > 0) {
            hello = acceptor.accept().map_err(|(error, _)| error).unwrap();
        }
        let is_open = recv(&socket, &mut [0], RecvFlags::PEEK | RecvFlags::DONTWAIT) == Err(Errno::AGAIN);
        if let Some(hello) = hello.filter(|_| is_open)
            && hello.client_hello().alpn().into_iter().flatten().any(|protocol| protocol == ALPN_OF_EDGES)
        {
            let tls = hello.into_connection(Arc::new(config)).map_err(|(error, _)| error).unwrap();
            return rustls::StreamOwned::new(tls, socket);
        }
    }
}

#[test]
fn edge_gives_nothing_to_a_false_core() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::new(folder.path());
    cluster.core.kill();
    cluster.execute("iris admin certs init --dir other");
    let listener = TcpListener::bind(cluster.core.addresses[0]).unwrap();
    rustix::net::sockopt::set_socket_timeout(
        &listener,
        rustix::net::sockopt::Timeout::Recv,
        Some(support::PATIENCE),
    )
    .unwrap();
    cluster.edges[0].launch();
    let (hour, now, own) = (Duration::from_secs(3_600), SystemTime::now(), "iris-certs/ca.key");
    let core = NodeNames { roles: vec![NodeRole::Core], ..names_of(&cluster) };
    for (case, (certificate, key), is_greeted) in [
        ("an edge", forge(&cluster, own, &names_of(&cluster), now + hour), false),
        ("another authority", forge(&cluster, "other/ca.key", &core, now + hour), false),
        ("expired", forge(&cluster, own, &core, now - hour), false),
        ("a core", forge(&cluster, own, &core, now + hour), true),
    ] {
        let builder = crate::support::tls::server().with_no_client_auth();
        let mut config = builder.with_single_cert(vec![certificate], key).unwrap();
        config.alpn_protocols = vec![ALPN_OF_EDGES.to_vec()];
        assert_eq!(gets_something(&mut accept_link(&listener, config)), is_greeted, "{case}");
    }
}
