//! The PROXY protocol, versions 1 and 2 (`proxy-protocol.txt` of HAProxy): a header that a proxy sends before the bytes
//! of a client.
//!
//! ```text
//! version 1: "PROXY TCP4 " client " " server " " port " " port "\r\n"     (or TCP6; or "PROXY UNKNOWN" anything "\r\n")
//! version 2: signature (12) · version 2 and command (1) · family and transport (1) · length (2) ·
//!            client (4 or 16) · server (4 or 16) · ports (2, 2) · more, which is skipped
//! ```

use core::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use iris_server_limits::PROXY_HEADER_BYTES_MAX;

const TEXT_BEGINS: &[u8] = b"PROXY ";
/// Greatest length in bytes of a PROXY protocol header of version 1: one line of text, including its line break.
const TEXT_BYTES: usize = 107; // layout
const SIGNATURE: &[u8] = b"\r\n\r\n\0\r\nQUIT\n";
/// Number of bytes before the addresses in a PROXY protocol header of version 2.
const FIXED_BYTES: usize = 16; // layout

/// PROXY protocol header at the beginning of a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProxyHeader {
    /// Number of bytes of the header. The bytes of the client follow.
    pub length: usize,
    /// Address of the client. `None` if the proxy does not know it, or if the connection is the proxy's own, for
    /// example to check if the server is alive.
    pub client: Option<IpAddr>,
}

/// Reason why the first bytes of a connection are not a valid PROXY protocol header.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum ProxyHeaderError {
    #[error("it begins without the PROXY protocol")]
    Missing,
    #[error("its PROXY header breaks the protocol")]
    Malformed,
}

impl ProxyHeader {
    /// PROXY protocol header that names no client. A proxy sends it on connections that it opens for itself, such as
    /// health checks.
    pub const OF_PROXY: &[u8] = b"PROXY UNKNOWN\r\n";

    /// Parses the header at the beginning of `bytes`. Returns `None` if it is incomplete.
    ///
    /// # Errors
    /// [`ProxyHeaderError`] if `bytes` cannot become a valid header, whatever bytes follow.
    pub fn parse(bytes: &[u8]) -> Result<Option<Self>, ProxyHeaderError> {
        if begins(bytes, SIGNATURE) {
            binary(bytes)
        } else if begins(bytes, TEXT_BEGINS) {
            text(bytes)
        } else {
            Err(ProxyHeaderError::Missing)
        }
    }
}

/// Returns `true` if `bytes` starts with `beginning`, or is a prefix of it and so may still match when more bytes
/// arrive.
fn begins(bytes: &[u8], beginning: &[u8]) -> bool {
    bytes.iter().zip(beginning).all(|(byte, expected)| byte == expected)
}

fn text(bytes: &[u8]) -> Result<Option<ProxyHeader>, ProxyHeaderError> {
    let line = bytes.get(..TEXT_BYTES).unwrap_or(bytes);
    let Some(end) = line.windows(2).position(|two| two == b"\r\n") else {
        return if line.len() < TEXT_BYTES { Ok(None) } else { Err(ProxyHeaderError::Malformed) };
    };
    let line = std::str::from_utf8(line.get(..end).unwrap_or_default());
    let client = line.ok().and_then(client_of_line).ok_or(ProxyHeaderError::Malformed)?;
    Ok(Some(ProxyHeader { length: end + 2, client }))
}

/// Parses a PROXY protocol header of version 1. Returns `None` if it is not valid, `Some(None)` if it names no client.
#[allow(clippy::option_option, reason = "a line may be right and name nobody")]
fn client_of_line(line: &str) -> Option<Option<IpAddr>> {
    let mut words = line.split(' ').skip(1);
    let family = words.next()?;
    if family == "UNKNOWN" {
        return Some(None);
    }
    let [client, server] = [words.next()?, words.next()?].map(|word| word.parse::<IpAddr>().ok());
    let (client, server) = (client?, server?);
    let has_family = match family {
        "TCP4" => client.is_ipv4() && server.is_ipv4(),
        "TCP6" => client.is_ipv6() && server.is_ipv6(),
        _ => false,
    };
    let is_port = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit()) && word.parse::<u16>().is_ok();
    let has_ports = is_port(words.next()?) && is_port(words.next()?) && words.next().is_none();
    (has_family && has_ports).then_some(Some(client))
}

fn binary(bytes: &[u8]) -> Result<Option<ProxyHeader>, ProxyHeaderError> {
    let Some(&[command, family, high, low]) = bytes.get(SIGNATURE.len()..FIXED_BYTES) else {
        return Ok(None);
    };
    let length = FIXED_BYTES + usize::from(u16::from_be_bytes([high, low]));
    if !matches!(command, 0x20 | 0x21) || length > PROXY_HEADER_BYTES_MAX {
        return Err(ProxyHeaderError::Malformed);
    }
    let Some(addresses) = bytes.get(FIXED_BYTES..length) else { return Ok(None) };
    let client = match (command, family) {
        // TCP over IPv4, then over IPv6. The addresses and ports of client and server follow.
        (0x21, 0x11) => {
            let (client, _) = addresses.split_first_chunk::<4>().ok_or(ProxyHeaderError::Malformed)?;
            (addresses.len() >= 12).then_some(IpAddr::V4(Ipv4Addr::from(*client)))
        }
        (0x21, 0x21) => {
            let (client, _) = addresses.split_first_chunk::<16>().ok_or(ProxyHeaderError::Malformed)?;
            (addresses.len() >= 36).then_some(IpAddr::V6(Ipv6Addr::from(*client)))
        }
        // The proxy's own connection, or a client without an IP address.
        _ => return Ok(Some(ProxyHeader { length, client: None })),
    };
    client.map(|client| Some(ProxyHeader { length, client: Some(client) })).ok_or(ProxyHeaderError::Malformed)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn version_2(command: u8, family: u8, addresses: &[u8]) -> Vec<u8> {
        let length = u16::try_from(addresses.len()).unwrap_or(u16::MAX).to_be_bytes();
        [SIGNATURE, &[command, family], &length, addresses].concat()
    }

    /// Parses `bytes`. Checks that every shorter part from their beginning is incomplete or gives the same result.
    fn outcome(bytes: &[u8]) -> Result<Option<ProxyHeader>, ProxyHeaderError> {
        let whole = ProxyHeader::parse(bytes);
        for end in 0..bytes.len() {
            let part = ProxyHeader::parse(&bytes[..end]);
            assert!(part == Ok(None) || part == whole, "{end} of {bytes:?}: {part:?}");
        }
        whole
    }

    #[test]
    fn client_of_both_versions_is_read() {
        let (four, six) = ([192, 0, 2, 7, 10, 0, 0, 1, 0, 9, 1, 0], [0x20; 36]);
        let more = [&four[..], b"\x04\0\x02ab"].concat();
        for (header, client) in [
            (b"PROXY TCP4 192.0.2.7 10.0.0.1 56324 443\r\n".to_vec(), Some("192.0.2.7")),
            (b"PROXY TCP6 2001:db8::7 ::1 0 65535\r\n".to_vec(), Some("2001:db8::7")),
            (b"PROXY UNKNOWN\r\n".to_vec(), None),
            (b"PROXY UNKNOWN ffff:f...f:ffff 1 2 3 4\r\n".to_vec(), None),
            (version_2(0x21, 0x11, &four), Some("192.0.2.7")),
            (version_2(0x21, 0x11, &more), Some("192.0.2.7")),
            (version_2(0x21, 0x21, &six), Some("2020:2020:2020:2020:2020:2020:2020:2020")),
            (version_2(0x20, 0x11, &four), None),
            (version_2(0x20, 0, &[]), None),
            (version_2(0x21, 0x31, &[0; 216]), None),
        ] {
            let expected =
                ProxyHeader { length: header.len(), client: client.and_then(|client| client.parse().ok()) };
            assert_eq!(outcome(&header), Ok(Some(expected)), "{header:?}");
            let followed = [&header[..], b"\x16\x03\x01"].concat();
            assert_eq!(ProxyHeader::parse(&followed), Ok(Some(expected)));
        }
    }

    #[test]
    fn other_beginnings_are_refused() {
        use ProxyHeaderError::{Malformed, Missing};
        for (bytes, expected) in [
            (b"\x16\x03\x01\x02".to_vec(), Missing),
            (b"GET / HTTP/1.1\r\n".to_vec(), Missing),
            (b"PROXYTCP4".to_vec(), Missing),
            (b"PROXY TCP4 192.0.2.7 10.0.0.1 56324\r\n".to_vec(), Malformed),
            (b"PROXY TCP4 192.0.2.7 10.0.0.1 56324 443 1\r\n".to_vec(), Malformed),
            (b"PROXY TCP4 192.0.2.7 10.0.0.1 56324 +443\r\n".to_vec(), Malformed),
            (b"PROXY TCP4 192.0.2.7 10.0.0.1 56324 65536\r\n".to_vec(), Malformed),
            (b"PROXY TCP4  192.0.2.7 10.0.0.1 1 2\r\n".to_vec(), Malformed),
            (b"PROXY TCP4 ::1 ::1 1 2\r\n".to_vec(), Malformed),
            (b"PROXY TCP5 192.0.2.7 10.0.0.1 1 2\r\n".to_vec(), Malformed),
            (b"PROXY \xff\r\n".to_vec(), Malformed),
            ([b"PROXY UNKNOWN ", &[b'x'; 100][..]].concat(), Malformed),
            (version_2(0x11, 0x11, &[0; 12]), Malformed),
            (version_2(0x22, 0x11, &[0; 12]), Malformed),
            (version_2(0x21, 0x11, &[0; 11]), Malformed),
            (version_2(0x21, 0x21, &[0; 35]), Malformed),
            (version_2(0x21, 0x11, &[0; PROXY_HEADER_BYTES_MAX]), Malformed),
        ] {
            assert_eq!(outcome(&bytes), Err(expected), "{bytes:?}");
        }
    }
}
