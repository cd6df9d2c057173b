//! An edge with several cores, and cores with each other, over real sockets. The tests play the workers and the event loop.
#![allow(clippy::unwrap_used, clippy::panic, clippy::disallowed_methods)]

#[path = "connections/joins.rs"]
mod joins;

use std::net::TcpListener;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::time::{Duration, Instant};

use iris_link::frame::hello::Build;
use iris_link::{CoreLink, EdgeLink, LinkedCore, Routed, ToCore, ToEdge};
use iris_link_tls::{
    CoreListener, CoreListenerConfig, CoreSender, EdgeLinks, Identity, Node, NodeNames, NodeRole, Versions,
    ask, exchange_reports,
};
use iris_server_limits::{CORE_MESSAGE_BYTES_MAX, CORE_QUESTION_BYTES_MAX};
use iris_types::placement::VnodeCount;
use iris_types::request::{Answer, ConnectionId, Request, RequestId};
use iris_types::{DeviceId, Epoch, Format, Monotonic, Timestamp, UserId, VnodeId};
use rcgen::{BasicConstraints, CertificateParams, DnType, IsCa, Issuer, KeyPair};

const PATIENCE: Duration = Duration::from_secs(30);
const BUILD: Build = Build { version: [0, 3, 0], fingerprint: [7; 4] };

fn next<T>(receiver: &Receiver<T>) -> T {
    receiver.recv_timeout(PATIENCE).unwrap()
}

/// Returns a node that may have both roles.
fn node() -> Node {
    let mut authority = CertificateParams::default();
    let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
    authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    authority.distinguished_name.push(DnType::CommonName, "authority");
    let trusted = authority.self_signed(&key).unwrap().pem();
    let names =
        NodeNames { cluster: "test".into(), node: "one".into(), roles: vec![NodeRole::Edge, NodeRole::Core] };
    let params = CertificateParams::new(names.dns_names()).unwrap();
    let own = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
    let certificate = params.signed_by(&own, &Issuer::new(authority, key)).unwrap().pem();
    let identity =
        Identity::from_pem(trusted.as_bytes(), certificate.as_bytes(), own.serialize_pem().as_bytes());
    let start = Instant::now();
    Node {
        identity: identity.unwrap(),
        process: [1; 16],
        cluster: Arc::default(),
        versions: Arc::new(Versions::new(BUILD)),
        clock: Arc::new(move || (Timestamp(1), Monotonic(start.elapsed().as_millis() as u64))),
        on_failure: Arc::new(|reason| eprintln!("{reason}")),
    }
}

/// Passes on to the test what a listener gives to its core.
struct Workers {
    edges: Sender<Arc<dyn EdgeLink>>,
    disconnected: Sender<()>,
    routed: Sender<Routed>,
}

impl LinkedCore for Workers {
    fn connect_edge(&self, link: Arc<dyn EdgeLink>) -> u32 {
        let _ = self.edges.send(link);
        1
    }

    fn disconnect_edge(&self, _edge: u32) {
        let _ = self.disconnected.send(());
    }

    fn submit_routed(&self, batch: &mut Vec<Routed>) {
        batch.drain(..).for_each(|routed| drop(self.routed.send(routed)));
    }
}

struct Core {
    address: String,
    _listener: CoreListener,
    edges: Receiver<Arc<dyn EdgeLink>>,
    disconnected: Receiver<()>,
    routed: Receiver<Routed>,
    messages: Receiver<Vec<u8>>,
}

fn core(node: &Node, address: &str) -> Core {
    let socket = TcpListener::bind(address).unwrap();
    let (edges, disconnected, routed, messages) = (channel(), channel(), channel(), channel());
    let config = CoreListenerConfig {
        node: node.clone(),
        vnodes: VnodeCount::new(1).unwrap(),
        core: Arc::new(Workers { edges: edges.0, disconnected: disconnected.0, routed: routed.0 }),
        on_message: Arc::new(move |message| drop(messages.0.send(message))),
        on_question: Arc::new(|question| question.repeat(2)),
        on_report: Arc::new(|name, report| [name.as_bytes(), report].concat()),
    };
    let address = socket.local_addr().unwrap().to_string();
    let listener = CoreListener::start(socket, config).unwrap();
    Core {
        address,
        _listener: listener,
        edges: edges.1,
        disconnected: disconnected.1,
        routed: routed.1,
        messages: messages.1,
    }
}

struct Inbox(Sender<ToEdge>);

impl EdgeLink for Inbox {
    fn deliver(&self, batch: &mut Vec<ToEdge>) {
        batch.drain(..).for_each(|message| drop(self.0.send(message)));
    }
}

#[test]
fn edge_finds_a_core_through_another_and_follows_the_vnode_there() {
    let node = node();
    let [first, second] = [2, 3].map(|id| core(&Node { process: [id; 16], ..node.clone() }, "127.0.0.1:0"));
    let (inbox, heard) = channel();
    let links = EdgeLinks::start(node, vec![first.address.clone()], vec![Arc::new(Inbox(inbox))]).unwrap();
    let serving = |epoch| ToEdge::Serving([(VnodeId(0), Epoch(epoch))].into());
    let register = || {
        assert!(matches!(next(&heard), ToEdge::RegisterSessions(_)));
        links.register(0, iris_types::CellId(0), Vec::new());
    };
    let members = ToEdge::Cores([first.address.clone(), second.address.clone()].into());
    next(&first.edges).deliver(&mut vec![serving(1), members]);
    register();
    let session = ConnectionId { edge: 0, event_loop: 0, slot: 1, generation: 1 };
    let (user, device, id) = (UserId::new("alice").unwrap(), DeviceId::new("phone").unwrap(), RequestId(7));
    links.submit(&mut vec![ToCore::Request {
        session,
        user,
        device,
        id,
        request: Request::ListDevices,
        is_bulk: false,
    }]);
    assert_eq!(next(&first.routed).epoch, Epoch(1));

    let to_edge = next(&second.edges);
    to_edge.deliver(&mut vec![serving(2)]);
    register();
    let again = next(&second.routed);
    assert_eq!((again.epoch, links.status().links), (Epoch(2), 2));
    to_edge.deliver(&mut vec![ToEdge::Answer { session: again.message.session(), id, answer: Answer::Done }]);
    assert!(matches!(next(&heard), ToEdge::Answer { id: RequestId(7), .. }));
}

#[test]
fn second_address_of_a_core_is_linked_only_when_the_first_link_ends() {
    let node = node();
    // Both listeners greet as the same process.
    let [first, second] = [(); 2].map(|()| core(&node, "127.0.0.1:0"));
    let (inbox, heard) = channel();
    let links = EdgeLinks::start(node, vec![first.address.clone()], vec![Arc::new(Inbox(inbox))]).unwrap();
    next(&first.edges).deliver(&mut vec![ToEdge::Cores([second.address.clone()].into())]);
    next(&second.edges);
    next(&second.disconnected);
    assert_eq!(links.status().links, 1);
    drop(first);
    next(&second.edges).deliver(&mut vec![ToEdge::Serving([(VnodeId(0), Epoch(1))].into())]);
    assert!(matches!(next(&heard), ToEdge::RegisterSessions(_)));
}

#[test]
fn edge_stays_with_the_cluster_of_its_first_core() {
    let node = node();
    let of_cluster = |id| Node { process: [id; 16], cluster: Arc::new([id; 8].into()), ..node.clone() };
    let [own, foreign] = [2, 3].map(|id| core(&of_cluster(id), "127.0.0.1:0"));
    let (inbox, _heard) = channel();
    let links = EdgeLinks::start(node, vec![own.address.clone()], vec![Arc::new(Inbox(inbox))]).unwrap();
    next(&own.edges).deliver(&mut vec![ToEdge::Cores([foreign.address.clone()].into())]);
    next(&foreign.disconnected);
    assert_eq!(links.status().links, 1);
}

#[test]
fn messages_reach_another_core_in_order_and_its_end_is_reported() {
    let node = node();
    let [_, a, b, c] = std::process::id().to_be_bytes();
    // No other test process uses this address, so its port is still free for the second listener.
    let other = core(&node, &format!("127.{}.{b}.{c}:0", 128 | a));
    let (address, (report, reported)) = (other.address.clone(), channel());
    let on_refused = move |address: &str| drop(report.send(address.to_owned()));
    let sender = CoreSender::start(node.clone(), Arc::new(on_refused)).unwrap();
    // Together they are more than the other core accepts before it gives new credit.
    let length = |number: u8| if number % 50 == 1 { CORE_MESSAGE_BYTES_MAX } else { usize::from(number) };
    (0..200).for_each(|number| sender.send(&address, vec![number; length(number)]));
    (0..200).for_each(|number| assert!(next(&other.messages) == vec![number; length(number)], "{number}"));
    assert!(reported.try_recv().is_err());

    drop(other);
    assert_eq!(next(&reported), address, "the connection is closed");
    sender.send(&address, vec![1]);
    assert_eq!(next(&reported), address, "the next one is refused");
    let other = core(&node, &address);
    sender.send(&address, vec![2]);
    assert_eq!(next(&other.messages), [2]);
}

#[test]
fn question_gets_its_answer_up_to_the_limit() {
    let node = node();
    let core = core(&node, "127.0.0.1:0");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let half = vec![7; CORE_QUESTION_BYTES_MAX as usize / 2];
    let reply = runtime.block_on(ask(&node, &core.address, &half)).unwrap();
    assert!(reply.name == "one" && reply.answer == Some(half.repeat(2)));
    let error = runtime.block_on(ask(&node, &core.address, &[&half[..], &[7]].concat())).unwrap_err();
    assert!(error.to_string().contains("too long"), "{error}");
}

#[test]
fn report_comes_with_the_name_of_its_node_and_makes_no_link() {
    let node = node();
    let core = core(&node, "127.0.0.1:0");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let reply =
        runtime.block_on(exchange_reports(&node, NodeRole::Edge, &core.address, b" is well")).unwrap();
    assert_eq!(reply.answer.unwrap(), b"one is well");
    assert!(core.edges.try_recv().is_err());
}

#[test]
fn linked_node_is_listed_and_loses_its_link_when_a_format_is_required_that_it_does_not_know() {
    let node = node();
    let core = core(&node, "127.0.0.1:0");
    let other = Node { versions: Arc::new(Versions::new(BUILD)), ..node.clone() };
    let (ended, has_ended) = channel();
    let sender = CoreSender::start(other, Arc::new(move |_| _ = ended.send(()))).unwrap();
    // The second message is read after the greeting was processed.
    for _ in 0..2 {
        sender.send(&core.address, vec![1]);
        next(&core.messages);
    }
    let [linked] = &node.versions.linked()[..] else { panic!("{:?}", node.versions) };
    assert_eq!((&*linked.name, linked.role), ("one", NodeRole::Core));
    assert_eq!((linked.build, linked.newest), (Some(BUILD), Format::NEWEST));

    node.versions.require(Format(Format::NEWEST.0 + 1));
    next(&has_ended);
    // The listener's only thread has dropped the entry before it answers this.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(ask(&node, &core.address, b"")).unwrap();
    assert_eq!(node.versions.linked(), []);
}

#[test]
fn removed_node_loses_its_link() {
    let node = node();
    let core = core(&node, "127.0.0.1:0");
    let (inbox, _heard) = channel();
    let _links =
        EdgeLinks::start(node.clone(), vec![core.address.clone()], vec![Arc::new(Inbox(inbox))]).unwrap();
    next(&core.edges);
    node.identity.set_removed(["one".to_owned()].into());
    next(&core.disconnected);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let error = runtime.block_on(ask(&node, &core.address, b"")).unwrap_err();
    assert!(error.to_string().contains("was removed"), "{error}");
}
