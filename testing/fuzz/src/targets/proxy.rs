//! Tests how client addresses are read from proxies: from the PROXY protocol and from HTTP headers. A client can write
//! anything at the beginning of such a header, but must not be taken for another client.

use std::net::{IpAddr, Ipv4Addr};

use iris_http::HeadReader;
use iris_http::proxy::{Forwarded, ForwardedError, Proxies, ProxyHeader};
use iris_server_limits::PROXY_HEADER_BYTES_MAX;
use iris_types::Monotonic;

const PROXY: IpAddr = IpAddr::V4(Ipv4Addr::new(10, 0, 0, 1));
/// The client's real address, which the proxy has added.
const CLIENT: &str = "192.0.2.7";

/// Tests one input. Its first byte chooses between the PROXY protocol and the two headers.
pub(crate) fn run(input: &[u8]) {
    match input.split_first() {
        None => {}
        Some((0..=127, bytes)) => introduction(bytes),
        Some((128..=191, bytes)) => header("X-Forwarded-For", bytes, CLIENT),
        Some((_, bytes)) => header("Forwarded", bytes, &format!("for=\"{CLIENT}:80\"")),
    }
}

fn introduction(bytes: &[u8]) {
    let whole = ProxyHeader::parse(bytes);
    for end in 0..bytes.len().min(PROXY_HEADER_BYTES_MAX + 1) {
        let part = ProxyHeader::parse(bytes.get(..end).unwrap_or_default());
        assert!(part == Ok(None) || part == whole, "a cut changes the outcome");
    }
    match whole {
        Ok(None) => {
            assert!(bytes.len() < PROXY_HEADER_BYTES_MAX, "more is awaited than a header may have");
        }
        Ok(Some(ProxyHeader { length, .. })) => {
            assert!(length <= bytes.len().min(PROXY_HEADER_BYTES_MAX));
        }
        Err(_) => {}
    }
}

/// Tests a header that begins with `told`, as the client has sent it. The proxy has added a comma and `seen`.
fn header(name: &str, told: &[u8], seen: &str) {
    let begins = format!("GET / HTTP/1.1\r\nHost: a\r\n{name}: ");
    let request = [begins.as_bytes(), told, b", ", seen.as_bytes(), b"\r\n\r\n"].concat();
    let Ok(Some(head)) = HeadReader::new(Monotonic(0)).receive(&request).map(|progress| progress.head) else {
        return;
    };
    // If the client could end the line, it could also end the part that the proxy adds. Proxies do not forward such a
    // header.
    if head.values(name).count() != 1 || told.contains(&b'\n') {
        return;
    }
    let network = || PROXY.to_string().parse().into_iter().collect();
    let proxies = Proxies { proxy_protocol: Vec::new(), x_forwarded_for: network(), forwarded: network() };
    match Forwarded::of(&head, &proxies, PROXY) {
        Ok(forwarded) => assert_eq!(forwarded.client.to_string(), CLIENT, "a client passes for another"),
        Err(error) => assert!(error == ForwardedError::Malformed, "{error}"),
    }
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let version_2 = b"\r\n\r\n\0\r\nQUIT\n\x21\x11\0\x0c\xc0\0\x02\x07\x0a\0\0\x01\x10\0\x01\xbb\x16\x03\x01";
    let version_6 = [&b"\r\n\r\n\0\r\nQUIT\n\x21\x21\0\x24"[..], &[0x20; 36]].concat();
    let seeds: [(u8, &[u8]); 9] = [
        (0, b"PROXY TCP4 192.0.2.7 10.0.0.1 56324 443\r\n\x16\x03\x01"),
        (0, b"PROXY TCP6 2001:db8::7 ::1 1 2\r\n"),
        (0, b"PROXY UNKNOWN\r\n"),
        (0, version_2),
        (0, &version_6),
        (128, b"198.51.100.1, unknown, [2001:db8::7]:4711"),
        (128, b""),
        (192, b"for=198.51.100.1;proto=https;host=\"a\", for=\"[2001:db8::7]:1\""),
        (192, b"for=\"198.51.100.1\\"),
    ];
    seeds.iter().map(|(kind, bytes)| [&[*kind][..], bytes].concat()).collect()
}
