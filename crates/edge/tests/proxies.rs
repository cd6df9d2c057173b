//! Connections through proxies that pass TLS through. The limits are those of the clients that the proxies name.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use std::io::Write;
use std::net::{IpAddr, Ipv4Addr, TcpStream};

use iris_edge::{AdmissionLimits, ProxyFault, RefusalReason};
use iris_http::proxy::{Proxies, ProxyHeaderError};
use iris_protocol::Versions;
use iris_server_limits::RATE_TRIALS_FACTOR;
use iris_types::ErrorCode;
use rustls::crypto::aws_lc_rs;

use crate::support::client::{TlsClient, connect, read_to_close, tls_config};
use crate::support::{Client, World};

const PROXY: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);

fn world() -> World {
    let limits = AdmissionLimits { connections_per_minute: 1, ..AdmissionLimits::default() };
    let proxies = Proxies { proxy_protocol: vec!["127.0.0.1".parse().unwrap()], ..Proxies::default() };
    World::behind_proxies(limits, proxies)
}

/// Opens a connection and sends this header, byte by byte.
fn begun_with(world: &World, header: &str) -> TcpStream {
    let mut socket = connect(world);
    header.bytes().for_each(|byte| socket.write_all(&[byte]).unwrap());
    socket
}

fn log_in(world: &World, mut socket: TcpStream, user: &str) {
    let config = tls_config(world, aws_lc_rs::default_provider());
    let mut tls = rustls::ClientConnection::new(config, "localhost".try_into().unwrap()).unwrap();
    while tls.is_handshaking() {
        tls.complete_io(&mut socket).unwrap();
    }
    let token = world.token(user, 3_600);
    Client::over(TlsClient { socket, tls }, &token, Versions::ALL).wait_until_ready();
}

#[test]
fn clients_behind_a_proxy_are_limited_one_by_one() {
    let world = world();
    let header = |client: &str| format!("PROXY TCP4 {client} 192.0.2.1 50000 7443\r\n");
    let greedy = header("198.51.100.1");
    let held: Vec<_> = (0..=RATE_TRIALS_FACTOR).map(|_| begun_with(&world, &greedy)).collect();
    assert!(read_to_close(&mut begun_with(&world, &greedy)).is_empty());
    log_in(&world, begun_with(&world, &header("198.51.100.2")), "alice");
    // The proxy's own connections are not limited.
    for _ in 0..=2 * RATE_TRIALS_FACTOR {
        drop(begun_with(&world, "PROXY UNKNOWN\r\n"));
    }
    log_in(&world, begun_with(&world, "PROXY UNKNOWN\r\n"), "bob");
    let refused = world.edge.take_refusals();
    assert_eq!(refused.into_iter().collect::<Vec<_>>(), [(RefusalReason::Code(ErrorCode::RateLimited), 1)]);
    drop(held);
}

#[test]
fn proxy_without_a_valid_introduction_is_refused_and_counted() {
    let world = world();
    for (begins, error) in [
        // The first byte of a TLS handshake.
        ("\u{16}", ProxyHeaderError::Missing),
        ("PROXY TCP4 localhost localhost 1 2\r\n", ProxyHeaderError::Malformed),
    ] {
        assert!(read_to_close(&mut begun_with(&world, begins)).is_empty());
        let reason = RefusalReason::Proxy(PROXY, ProxyFault::ProxyHeader(error));
        assert_eq!(world.edge.take_refusals().into_iter().collect::<Vec<_>>(), [(reason, 1)]);
    }
}
