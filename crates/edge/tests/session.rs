//! Whole sessions over real TLS.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use iris_edge::DrainPace;
use iris_link::{CoreLink, ToCore};
use iris_protocol::client::{ClientEvent, Entry};
use iris_protocol::server::ServerConfig;
use iris_protocol::{Capabilities, DrainHint, Versions};
use iris_server_limits::{DEFERRABLE_REQUESTS_MIN, DEFERRED_READ_MS_MAX};
use iris_types::request::RequestId;
use iris_types::{ErrorCode, Format, InboxEntry, InboxItem, Offset};
use rustls::HandshakeKind;
use rustls::crypto::aws_lc_rs::{cipher_suite, default_provider, kx_group};

use crate::support::client::{Stream, TlsClient, connect, read_to_close, tls_config};
use crate::support::{Client, PATIENCE, World};

/// Sends a message from Alice to Bob, and checks that it arrives.
fn one_message(alice: &mut Client, bob: &mut Client, number: u32) {
    alice.send(number, "bob", b"hello");
    alice.flush();
    let sent = alice.wait(|event| matches!(event, ClientEvent::Sent { .. }));
    assert!(matches!(sent, ClientEvent::Sent { request, .. } if request == RequestId(number)));
    match bob.wait(|event| matches!(event, ClientEvent::Entries { .. })) {
        ClientEvent::Entries { entries, .. } => match entries.as_slice() {
            [Entry::Whole(InboxEntry { item: InboxItem::Message(message), .. })] => {
                assert_eq!(message.body.bytes().as_ref(), b"hello");
            }
            other => panic!("{other:?}"),
        },
        _ => unreachable!(),
    }
}

#[test]
fn clients_of_all_versions_exchange_messages_over_any_event_loop() {
    for (offered, spoken) in
        [(Versions::ALL, Versions::ALL), (Versions::ONLY_1, Versions::ALL), (Versions::ALL, Versions::ONLY_1)]
    {
        let world = World::with(2, ServerConfig { versions: offered, ..ServerConfig::default() });
        let mut bob = Client::live(&world, "bob", spoken);
        for number in 1..=4 {
            let mut alice = Client::login(&world, "alice", spoken);
            one_message(&mut alice, &mut bob, number);
        }
        bob.machine.acknowledge(Offset(4));
        bob.flush();
        world.core.wait_for_acknowledgement("bob", Offset(4));
        let statistics = world.edge.statistics();
        assert_eq!(statistics.handshakes_done, 5);
        assert_eq!(statistics.event_loop_cpu_us.len(), 2);
        world.edge.stop().unwrap();
    }
}

/// A core whose data still has the first format.
struct BeforeUpgrade(Arc<dyn CoreLink>);

impl CoreLink for BeforeUpgrade {
    fn submit(&self, batch: &mut Vec<ToCore>) {
        self.0.submit(batch);
    }

    fn format(&self) -> Format {
        Format::FIRST
    }
}

#[test]
fn attributes_are_offered_only_once_the_format_is_raised() {
    let offered = |world: World| {
        let mut alice = Client::begin(&world, "alice", Versions::ALL);
        match alice.wait(|event| matches!(event, ClientEvent::Ready { .. })) {
            ClientEvent::Ready { capabilities, .. } => capabilities,
            _ => unreachable!(),
        }
    };
    let before_upgrade = World::behind(1, ServerConfig::default(), |core| Arc::new(BeforeUpgrade(core)));
    assert_eq!(offered(before_upgrade), Capabilities::LOAD);
    assert_eq!(offered(World::new()), Capabilities::ALL);
}

#[test]
fn client_whose_first_key_exchange_is_not_offered_is_asked_for_another() {
    let world = World::new();
    let mut provider = default_provider();
    provider.kx_groups = vec![kx_group::MLKEM768, kx_group::SECP256R1];
    let stream = TlsClient::with(&world, tls_config(&world, provider));
    assert_eq!(stream.tls.negotiated_key_exchange_group().unwrap().name(), kx_group::SECP256R1.name());
    Client::over(stream, &world.token("alice", 60), Versions::ALL).wait_until_ready();
}

#[test]
fn offered_cipher_suites_and_key_exchanges_work() {
    let world = World::new();
    let suites = [
        cipher_suite::TLS13_AES_256_GCM_SHA384,
        cipher_suite::TLS13_AES_128_GCM_SHA256,
        cipher_suite::TLS13_CHACHA20_POLY1305_SHA256,
    ];
    let mut bob = Client::live(&world, "bob", Versions::ALL);
    for (number, suite) in suites.into_iter().enumerate() {
        for group in [
            kx_group::X25519MLKEM768,
            kx_group::SECP256R1MLKEM768,
            kx_group::X25519,
            kx_group::SECP256R1,
            kx_group::SECP384R1,
        ] {
            let mut provider = default_provider();
            provider.cipher_suites = vec![suite];
            provider.kx_groups = vec![group];
            let stream = TlsClient::with(&world, tls_config(&world, provider));
            assert_eq!(stream.tls.negotiated_key_exchange_group().unwrap().name(), group.name());
            let mut alice = Client::over(stream, &world.token("alice", 60), Versions::ALL);
            alice.wait_until_ready();
            one_message(&mut alice, &mut bob, number as u32 + 1);
        }
    }
}

#[test]
fn returning_client_resumes_with_its_ticket() {
    let world = World::new();
    let config = tls_config(&world, default_provider());
    let login = || {
        let stream = TlsClient::with(&world, config.clone());
        let mut client = Client::over(stream, &world.token("alice", 60), Versions::ALL);
        client.wait_until_ready();
        (client.stream.tls.handshake_kind(), client.stream.tls.tls13_tickets_received())
    };
    assert_eq!(login(), (Some(HandshakeKind::Full), 1));
    assert_eq!(login(), (Some(HandshakeKind::Resumed), 1));
}

#[test]
fn keys_are_updated_in_both_directions() {
    let world = World::new();
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    let mut bob = Client::live(&world, "bob", Versions::ALL);
    for number in 1..=40 {
        // The server has to update its key, too. Bob's key changes while he only receives.
        alice.stream.tls.refresh_traffic_keys().unwrap();
        bob.stream.tls.refresh_traffic_keys().unwrap();
        bob.stream.flush();
        one_message(&mut alice, &mut bob, number);
        bob.machine.ping(iris_types::Monotonic(0));
        bob.flush();
        bob.wait(|event| matches!(event, ClientEvent::Pong));
    }
}

#[test]
fn refused_login_gets_a_reason_and_is_closed() {
    let world = World::new();
    let over = |token: &str| {
        let mut client = Client::over(TlsClient::connect(&world), token, Versions::ALL);
        let refused = client.wait(|event| matches!(event, ClientEvent::LoginRefused { .. }));
        assert!(client.stream.read_to_close().is_empty());
        match refused {
            ClientEvent::LoginRefused { refusal, .. } => refusal.code,
            _ => unreachable!(),
        }
    };
    assert_eq!(over("nonsense"), ErrorCode::BadToken);
    assert_eq!(over(&world.token("refused", 60)), ErrorCode::TokenRevoked);
    let token = world.token("alice", 60);
    world.advance(60_000);
    assert_eq!(over(&token), ErrorCode::TokenExpired);
    world.wait_for("empty", |statistics| statistics.connections == 0);
    assert_eq!(world.core.sessions(), 0);
}

#[test]
fn expired_token_closes_the_session() {
    let world = World::new();
    let mut idle = Client::over(TlsClient::connect(&world), &world.token("alice", 60), Versions::ALL);
    idle.wait_until_ready();
    world.advance(60_000);
    assert_eq!(idle.closed_with(), Some(ErrorCode::TokenExpired));
    world.core.wait_for_detach("alice");
}

#[test]
fn session_closed_by_the_core_gets_the_reason() {
    let world = World::new();
    let mut first = Client::login(&world, "alice", Versions::ALL);
    let mut second = Client::login(&world, "alice", Versions::ALL);
    assert_eq!(first.closed_with(), Some(ErrorCode::Replaced));
    second.send(1, "bob", b"still here");
    second.flush();
    second.wait(|event| matches!(event, ClientEvent::Sent { .. }));
}

#[test]
fn pipelined_requests_are_answered_in_few_writes() {
    const COUNT: u32 = 1_000;
    let world = World::new();
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    let before = world.edge.statistics().writes;
    (1..=COUNT).for_each(|number| alice.send(number, "bob", &[7; 200]));
    alice.flush();
    for number in 1..=COUNT {
        let sent = alice.wait(|event| matches!(event, ClientEvent::Sent { .. }));
        assert!(matches!(sent, ClientEvent::Sent { request, .. } if request == RequestId(number)));
    }
    let writes = world.edge.statistics().writes - before;
    assert!(writes < u64::from(COUNT) / 10, "{writes} writes for {COUNT} answers");
}

#[test]
fn request_to_a_full_core_is_refused_and_a_detach_repeated() {
    let world = World::new();
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    world.core.is_full.store(true, Ordering::SeqCst);
    alice.send(1, "bob", b"x");
    alice.flush();
    match alice.wait(|event| matches!(event, ClientEvent::Refused { .. })) {
        ClientEvent::Refused { request, refusal, .. } => {
            assert_eq!((request, refusal.code), (RequestId(1), ErrorCode::Busy));
            assert!(refusal.retry_after_ms > 0);
        }
        _ => unreachable!(),
    }
    let mut bob = Client::begin(&world, "bob", Versions::ALL);
    let refused = bob.wait(|event| matches!(event, ClientEvent::LoginRefused { .. }));
    assert!(matches!(refused, ClientEvent::LoginRefused { refusal, .. } if refusal.code == ErrorCode::Busy));
    drop(alice);
    world.wait_for("one less", |statistics| statistics.sessions == 0);
    world.core.is_full.store(false, Ordering::SeqCst);
    world.edge.wake();
    world.core.wait_for_detach("alice");
}

/// Lets Alice send many messages at once, and then one more while the core has a backlog. Its read is deferred.
fn defer_a_message(world: &World) -> Client {
    let mut alice = Client::login(world, "alice", Versions::ALL);
    (1..=DEFERRABLE_REQUESTS_MIN).for_each(|number| alice.send(number, "carol", b"x"));
    alice.flush();
    (1..=DEFERRABLE_REQUESTS_MIN).for_each(|_| wait_until_sent(&mut alice));
    world.core.has_backlog.store(true, Ordering::SeqCst);
    world.advance_and_look(0);
    alice.send(100, "carol", b"x");
    alice.flush();
    world.wait_for("a deferred read", |statistics| statistics.reads_deferred == 1);
    alice
}

fn wait_until_sent(client: &mut Client) {
    client.wait(|event| matches!(event, ClientEvent::Sent { .. }));
}

#[test]
fn backlog_of_the_core_defers_only_clients_that_send_much() {
    let world = World::new();
    let mut alice = defer_a_message(&world);
    let mut bob = Client::login(&world, "bob", Versions::ALL);
    for number in 1..=2 {
        bob.send(number, "carol", b"x");
        bob.flush();
        wait_until_sent(&mut bob);
    }
    assert_eq!(world.core.requests(), u64::from(DEFERRABLE_REQUESTS_MIN) + 2, "Alice's last message waits");
    world.core.has_backlog.store(false, Ordering::SeqCst);
    wait_until_sent(&mut alice);
    world.wait_for("reading again", |statistics| statistics.reading_paused == 0);
}

#[test]
fn deferred_read_is_performed_in_time_although_the_backlog_stays() {
    let world = World::new();
    let mut alice = defer_a_message(&world);
    world.advance_and_look(DEFERRED_READ_MS_MAX - 1);
    assert_eq!(world.core.requests(), u64::from(DEFERRABLE_REQUESTS_MIN));
    world.advance(1);
    wait_until_sent(&mut alice);
}

#[test]
fn session_ends_if_its_client_leaves_while_its_read_is_deferred() {
    let world = World::new();
    drop(defer_a_message(&world));
    world.advance(DEFERRED_READ_MS_MAX);
    world.core.wait_for_detach("alice");
    world.wait_for("no connection", |statistics| statistics.connections + statistics.reading_paused == 0);
}

#[test]
fn slow_client_syncs_and_misses_nothing() {
    let world = World::new();
    let mut bob = Client::live(&world, "bob", Versions::ALL);
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    // The messages exceed Bob's push window, and he acknowledges none.
    for number in 1..=40_u32 {
        alice.send(number, "bob", &[9; 20_000]);
        alice.flush();
        alice.wait(|event| matches!(event, ClientEvent::Sent { .. }));
    }
    let mut last = Offset::ZERO;
    loop {
        match bob.next().unwrap() {
            ClientEvent::Entries { entries, .. } => last = entries.last().unwrap().offset(),
            ClientEvent::SyncNeeded => break,
            _ => {}
        }
    }
    assert!(last < Offset(40));
    bob.machine.acknowledge(last);
    assert_eq!(bob.sync_to_the_end(last), Offset(40));
}

#[test]
fn client_that_does_not_read_is_not_read_either() {
    let world = World::new();
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    // Each ping is answered. The client reads no answers, so they fill the buffers of the sockets and then that of the
    // server.
    alice.ask_until_read_no_further(&world);
    // Other clients are served meanwhile. Alice is served again when she reads her answers.
    let mut bob = Client::live(&world, "bob", Versions::ALL);
    bob.machine.ping(iris_types::Monotonic(0));
    bob.flush();
    bob.wait(|event| matches!(event, ClientEvent::Pong));
    let mut unread = vec![0; 256 * 1_024];
    while world.edge.statistics().reading_paused == 1 {
        assert!(std::io::Read::read(&mut alice.stream.socket, &mut unread).unwrap() > 0);
    }
}

#[test]
fn slowest_client_is_closed_when_too_much_output_waits_for_all_together() {
    let max = 3 * iris_types::limits::OUTPUT_BYTES_MAX / 2;
    let world = World::with_output_bound(max);
    let mut reader = Client::live(&world, "carol", Versions::ALL);
    let [mut alice, mut bob] = ["alice", "bob"].map(|name| Client::login(&world, name, Versions::ALL));
    alice.ask_until_read_no_further(&world);
    assert_eq!(world.edge.statistics().closed_slow, 0);
    bob.ask_until(|| {
        let statistics = world.edge.statistics();
        assert!(statistics.output_waiting <= max as u64, "{statistics:?}");
        statistics.closed_slow > 0
    });
    world.core.wait_for_detach("alice");
    reader.machine.ping(iris_types::Monotonic(0));
    reader.flush();
    reader.wait(|event| matches!(event, ClientEvent::Pong));
    assert_eq!(world.edge.statistics().connections, 2);
    drop(bob);
    world.wait_for("nothing waits", |statistics| statistics.output_waiting == 0);
}

#[test]
fn drain_notifies_clients_then_closes_them() {
    let world = World::new();
    let mut alice = Client::live(&world, "alice", Versions::ALL);
    let mut shy = connect(&world);
    world.wait_for("two", |statistics| statistics.connections == 2);
    let hint = DrainHint { reconnect_after_ms: 1_000, jitter_ms: 5_000 };
    world.edge.drain(DrainPace { hint, spread_ms: 0, grace_ms: 10_000 });
    assert_eq!(alice.wait(|event| matches!(event, ClientEvent::Drain(_))), ClientEvent::Drain(hint));
    assert!(read_to_close(&mut shy).is_empty());
    assert!(std::net::TcpStream::connect(world.address()).is_err());
    assert!(!world.edge.wait_until_empty(Duration::ZERO));
    world.advance(10_000);
    assert_eq!(alice.closed_with(), Some(ErrorCode::Draining));
    drop(alice);
    assert!(world.edge.wait_until_empty(PATIENCE));
    world.core.wait_for_detach("alice");
}

#[test]
fn clients_that_come_during_a_restart_are_served_by_the_next_edge_with_more_or_fewer_loops() {
    static KEPT: std::sync::Mutex<Vec<std::net::TcpListener>> = std::sync::Mutex::new(Vec::new());
    let kept = || iris_edge::KeptSockets {
        inherited: KEPT.lock().unwrap().iter().map(|socket| socket.try_clone().unwrap()).collect(),
        keep: Some(|_, socket| KEPT.lock().unwrap().push(socket.try_clone_to_owned().unwrap().into())),
    };
    let mut world = World::keeping(([127, 0, 0, 1], 0).into(), 2, kept());
    let address = world.address();
    for event_loops in [3, 1] {
        drop(world);
        // These attempts are given up. They are more than the address may make.
        (0..500).for_each(|_| drop(std::net::TcpStream::connect(address).unwrap()));
        let waiting: Vec<_> = (0..50).map(|_| std::net::TcpStream::connect(address).unwrap()).collect();
        world = World::keeping(address, event_loops, kept());
        world.wait_for("all that have waited", |statistics| statistics.connections == waiting.len() as u64);
        assert_eq!(KEPT.lock().unwrap().len(), 3);
        Client::live(&world, "alice", Versions::ALL);
    }
}

#[test]
fn drain_with_a_spread_serves_each_client_until_its_turn() {
    let world = World::new();
    let mut alice = Client::live(&world, "alice", Versions::ALL);
    let mut carol = Client::live(&world, "carol", Versions::ALL);
    let mut bob = Client::live(&world, "bob", Versions::ALL);
    let hint = DrainHint { reconnect_after_ms: 200, jitter_ms: 1_000 };
    world.edge.drain(DrainPace { hint, spread_ms: 3_000, grace_ms: 5_000 });
    world.advance_and_look(0);
    world.advance(1_000);
    alice.wait(|event| matches!(event, ClientEvent::Drain(_)));
    one_message(&mut carol, &mut bob, 1);
    world.advance(2_000);
    carol.wait(|event| matches!(event, ClientEvent::Drain(_)));
    bob.wait(|event| matches!(event, ClientEvent::Drain(_)));
}

#[test]
fn edge_that_has_given_its_clients_up_admits_none_until_it_is_told_to() {
    let world = World::new();
    let mut alice = Client::live(&world, "alice", Versions::ALL);
    let hint = DrainHint { reconnect_after_ms: 200, jitter_ms: 1_000 };
    let pace = DrainPace { hint, spread_ms: 0, grace_ms: 5_000 };
    world.edge.give_up_clients(pace);
    alice.wait(|event| matches!(event, ClientEvent::Drain(_)));
    assert!(read_to_close(&mut connect(&world)).is_empty());

    world.edge.admit_clients();
    assert_eq!(alice.closed_with(), Some(ErrorCode::Draining));
    let mut bob = Client::live(&world, "bob", Versions::ALL);
    world.wait_for("two handshakes", |statistics| statistics.hellos_answered == 2);

    // The drain of a stop is not withdrawn.
    world.edge.drain(pace);
    world.edge.admit_clients();
    bob.wait(|event| matches!(event, ClientEvent::Drain(_)));
}

#[test]
fn stop_closes_all_connections_and_detaches_them() {
    let world = World::with(2, ServerConfig::default());
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    let World { edge, core, .. } = world;
    edge.stop().unwrap();
    assert_eq!(alice.closed_with(), Some(ErrorCode::Draining));
    core.wait_for_detach("alice");
    assert_eq!(core.sessions(), 0);
}

/// A core that panics in the thread of the event loop.
struct BrokenCore;

impl CoreLink for BrokenCore {
    fn submit(&self, _: &mut Vec<ToCore>) {
        panic!("a defect");
    }
}

#[test]
fn event_loop_that_panics_is_reported() {
    let world = World::behind(1, ServerConfig::default(), |_| Arc::new(BrokenCore));
    let mut alice = Client::begin(&world, "alice", Versions::ALL);
    while !alice.stream.read().is_empty() {}
    let World { edge, failures, .. } = world;
    assert!(edge.stop().is_err());
    assert_eq!(*failures.lock().unwrap(), ["an event loop of the edge panicked"]);
}

#[test]
fn pages_of_a_sync_arrive_ahead_of_their_acknowledgements() {
    let world = World::new();
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    // The core's pages have 16 entries.
    for number in 1..=40_u32 {
        alice.send(number, "bob", b"hi");
        alice.flush();
        alice.wait(|event| matches!(event, ClientEvent::Sent { .. }));
    }
    let mut bob = Client::login(&world, "bob", Versions::ALL);
    bob.machine.sync(RequestId(1), Offset::ZERO);
    bob.flush();
    let end = bob.wait(|event| matches!(event, ClientEvent::PageEnd { live: true, .. }));
    assert!(matches!(end, ClientEvent::PageEnd { last: Offset(40), .. }), "{end:?}");
}
