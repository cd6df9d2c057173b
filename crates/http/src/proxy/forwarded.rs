//! Headers in which a proxy names the client whose request it forwards: `X-Forwarded-For` with `X-Forwarded-Host`, and
//! `Forwarded` (RFC 7239).
//!
//! Each proxy appends the address from which it got the request to a list in the header. A client can send the header
//! too, and so forge the start of the list. Therefore the list is read backwards: the client is the first address that
//! does not belong to a trusted proxy.

use core::net::{IpAddr, SocketAddr};
use std::borrow::Cow;

use super::{Proxies, has};
use crate::RequestHead;
use crate::head::is_host;

/// The client whose request a proxy has forwarded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forwarded {
    pub client: IpAddr,
    /// Host that the client has requested from the proxy. `None` if the proxy does not pass it on.
    pub host: Option<String>,
}

/// Reason why the headers of a trusted proxy are refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum ForwardedError {
    #[error("its request does not name the client")]
    Missing,
    #[error("its request names the client in a way that breaks the header's rules")]
    Malformed,
    /// `X-Forwarded-For` and `Forwarded` name different clients, for example because the client has forged one of them.
    #[error("its request names different clients in X-Forwarded-For and Forwarded")]
    Contradiction,
}

/// One parsed address from the list in an `X-Forwarded-For` or `Forwarded` header. `Ok(None)` if the proxy that wrote
/// it does not know the address or hides it. `Err` if it is malformed.
type Hop = Result<Option<IpAddr>, ForwardedError>;

impl Forwarded {
    /// Reads the client's address and requested host from a request that the proxy at `peer` has forwarded. Uses only
    /// the headers that `proxies` lists for this proxy, because a client could forge the others.
    ///
    /// # Errors
    /// [`ForwardedError`] if the header is missing or malformed, or if two headers name different clients.
    pub fn of(head: &RequestHead, proxies: &Proxies, peer: IpAddr) -> Result<Self, ForwardedError> {
        let older = has(&proxies.x_forwarded_for, peer).then(|| x_forwarded_for(head, proxies, peer));
        let newer = has(&proxies.forwarded, peer).then(|| forwarded(head, proxies, peer));
        match (older.transpose()?.flatten(), newer.transpose()?.flatten()) {
            (Some(older), Some(newer)) if older.client != newer.client => Err(ForwardedError::Contradiction),
            (Some(one), _) | (None, Some(one)) => Ok(one),
            (None, None) => Err(ForwardedError::Missing),
        }
    }
}

fn x_forwarded_for(
    head: &RequestHead,
    proxies: &Proxies,
    peer: IpAddr,
) -> Result<Option<Forwarded>, ForwardedError> {
    let mut hops = Vec::new();
    for value in head.values("x-forwarded-for") {
        let value = std::str::from_utf8(value).map_err(|_| ForwardedError::Malformed)?;
        hops.extend(value.split(',').map(str::trim).filter(|node| !node.is_empty()).map(address));
    }
    if hops.is_empty() {
        return Ok(None);
    }
    let first =
        |value: &'_ [u8]| value.split(|byte| *byte == b',').next().map(|one| one.trim_ascii().to_vec());
    let host = head.values("x-forwarded-host").next().and_then(first);
    let host = host.map(|host| String::from_utf8(host).map_err(|_| ForwardedError::Malformed)).transpose()?;
    Ok(Some(Forwarded { client: nearest_client(hops, proxies, peer)?, host: checked(host)? }))
}

fn forwarded(
    head: &RequestHead,
    proxies: &Proxies,
    peer: IpAddr,
) -> Result<Option<Forwarded>, ForwardedError> {
    let (mut hops, mut host) = (Vec::new(), None);
    for value in head.values("forwarded") {
        let value = std::str::from_utf8(value).map_err(|_| ForwardedError::Malformed)?;
        for element in split(value, ',')? {
            if element.is_empty() {
                continue;
            }
            let mut node = None;
            for pair in split(element, ';')? {
                let (name, value) = pair.split_once('=').ok_or(ForwardedError::Malformed)?;
                let value = unquoted(value)?;
                if name.eq_ignore_ascii_case("for") && node.replace(address(&value)).is_some() {
                    return Err(ForwardedError::Malformed);
                }
                if name.eq_ignore_ascii_case("host") && host.is_none() {
                    host = Some(value.into_owned());
                }
            }
            hops.push(node.unwrap_or(Ok(None)));
        }
    }
    if hops.is_empty() {
        return Ok(None);
    }
    Ok(Some(Forwarded { client: nearest_client(hops, proxies, peer)?, host: checked(host)? }))
}

/// Returns the client's address: the last one in `hops` that is not a trusted proxy's. If a trusted proxy has not named
/// its client, returns the address of that proxy. `peer` is the proxy that is connected to the server.
fn nearest_client(hops: Vec<Hop>, proxies: &Proxies, peer: IpAddr) -> Result<IpAddr, ForwardedError> {
    let mut nearest = peer;
    for hop in hops.into_iter().rev() {
        let Some(address) = hop? else { break }; // This proxy does not name its client.
        nearest = address;
        if !proxies.has(address) {
            break;
        }
    }
    Ok(nearest)
}

/// Parses an address with or without a port. Returns `None` for `unknown`, and for a name that hides an address
/// (`_hidden`).
fn address(node: &str) -> Hop {
    if node.eq_ignore_ascii_case("unknown") || node.starts_with('_') {
        return Ok(None);
    }
    let bare = node.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).unwrap_or(node);
    let address = bare.parse().or_else(|_| node.parse::<SocketAddr>().map(|address| address.ip()));
    address.map(|address: IpAddr| Some(address.to_canonical())).map_err(|_| ForwardedError::Malformed)
}

fn checked(host: Option<String>) -> Result<Option<String>, ForwardedError> {
    let is_good = host.as_ref().is_none_or(|host| is_host(host.as_bytes()));
    if is_good { Ok(host) } else { Err(ForwardedError::Malformed) }
}

/// Splits a text at separators that are outside quoted strings, and trims the parts.
fn split(text: &str, separator: char) -> Result<Vec<&str>, ForwardedError> {
    let (mut parts, mut begin) = (Vec::new(), 0);
    let (mut is_quoted, mut is_escaped) = (false, false);
    for (at, character) in text.char_indices() {
        match character {
            _ if is_escaped => is_escaped = false,
            '\\' if is_quoted => is_escaped = true,
            '"' => is_quoted = !is_quoted,
            _ if character == separator && !is_quoted => {
                parts.push(text.get(begin..at).unwrap_or_default().trim());
                begin = at + 1;
            }
            _ => {}
        }
    }
    parts.push(text.get(begin..).unwrap_or_default().trim());
    if is_quoted { Err(ForwardedError::Malformed) } else { Ok(parts) }
}

/// Returns the content of a quoted string. Returns a text without quotes as it is.
fn unquoted(value: &str) -> Result<Cow<'_, str>, ForwardedError> {
    let Some(rest) = value.strip_prefix('"') else {
        return if value.contains('"') { Err(ForwardedError::Malformed) } else { Ok(value.into()) };
    };
    let inner = rest.strip_suffix('"').ok_or(ForwardedError::Malformed)?;
    let mut text = String::with_capacity(inner.len());
    let mut characters = inner.chars();
    while let Some(character) = characters.next() {
        match character {
            '\\' => text.push(characters.next().ok_or(ForwardedError::Malformed)?),
            '"' => return Err(ForwardedError::Malformed),
            _ => text.push(character),
        }
    }
    Ok(text.into())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use iris_types::Monotonic;

    use super::*;
    use crate::HeadReader;

    const PEER: &str = "10.0.0.1";

    fn outcome(headers: &str, by: &[&str]) -> Result<(String, Option<String>), ForwardedError> {
        let network =
            |name: &str| if by.contains(&name) { vec!["10.0.0.0/8".parse().unwrap()] } else { Vec::new() };
        let proxies =
            Proxies { proxy_protocol: Vec::new(), x_forwarded_for: network("x"), forwarded: network("f") };
        let text = format!("GET / HTTP/1.1\r\nHost: inside\r\n{headers}\r\n");
        let head = HeadReader::new(Monotonic(0)).receive(text.as_bytes()).unwrap().head.unwrap();
        let told = Forwarded::of(&head, &proxies, PEER.parse().unwrap())?;
        Ok((told.client.to_string(), told.host))
    }

    fn check(headers: &str, by: &[&str], client: &str, host: Option<&str>) {
        assert_eq!(outcome(headers, by), Ok((client.to_owned(), host.map(str::to_owned))), "{headers}");
    }

    #[test]
    fn client_is_the_last_address_that_is_no_proxy() {
        let x = ["x"].as_slice();
        check("X-Forwarded-For: 192.0.2.7\r\n", x, "192.0.2.7", None);
        check("X-Forwarded-For: 198.51.100.1, 192.0.2.7, 10.9.9.9\r\n", x, "192.0.2.7", None);
        check("x-forwarded-for: 198.51.100.1\r\nX-Forwarded-For: 192.0.2.7\r\n", x, "192.0.2.7", None);
        check("X-Forwarded-For: what?, 192.0.2.7:4711\r\n", x, "192.0.2.7", None);
        check("X-Forwarded-For: [2001:db8::7]:4711\r\n", x, "2001:db8::7", None);
        check("X-Forwarded-For: 2001:db8::7, 10.0.0.2, \r\n", x, "2001:db8::7", None);
        check("X-Forwarded-For: 10.0.0.3, 10.0.0.2\r\n", x, "10.0.0.3", None);
        check("X-Forwarded-For: 192.0.2.7, unknown, 10.0.0.2\r\n", x, "10.0.0.2", None);
        let host = "X-Forwarded-For: 192.0.2.7\r\nX-Forwarded-Host: chat.example.org, inner\r\n";
        check(host, x, "192.0.2.7", Some("chat.example.org"));

        let f = ["f"].as_slice();
        check("Forwarded: for=192.0.2.7\r\n", f, "192.0.2.7", None);
        let whole = "Forwarded: For=\"198.51.100.1\", for=\"[2001:db8::7]:1\";host=\"chat.example.org:8\";proto=https\r\n";
        check(whole, f, "2001:db8::7", Some("chat.example.org:8"));
        check(
            "Forwarded: for=192.0.2.7;by=\"a,b;c\\\"\"\r\nForwarded: for=10.1.1.1\r\n",
            f,
            "192.0.2.7",
            None,
        );
        check("Forwarded: for=192.0.2.7, for=_hidden\r\n", f, PEER, None);
        check("Forwarded: proto=https\r\n", f, PEER, None);
    }

    #[test]
    fn headers_that_are_not_configured_are_not_believed() {
        let both = "X-Forwarded-For: 192.0.2.7\r\nForwarded: for=198.51.100.1;host=evil.example\r\n";
        check(both, &["x"], "192.0.2.7", None);
        check(both, &["f"], "198.51.100.1", Some("evil.example"));
        assert_eq!(outcome(both, &["x", "f"]), Err(ForwardedError::Contradiction));
        check("Forwarded: for=192.0.2.7\r\n", &["x", "f"], "192.0.2.7", None);
        assert_eq!(outcome("Forwarded: for=192.0.2.7\r\n", &["x"]), Err(ForwardedError::Missing));
        assert_eq!(outcome("", &["x", "f"]), Err(ForwardedError::Missing));
    }

    #[test]
    fn headers_that_break_the_rules_are_refused() {
        for (headers, by) in [
            ("X-Forwarded-For: 192.0.2.7, localhost\r\n", "x"),
            ("X-Forwarded-For: 192.0.2.7\r\nX-Forwarded-Host: a b\r\n", "x"),
            ("Forwarded: for=\"192.0.2.7\r\n", "f"),
            ("Forwarded: for=\"x, for=192.0.2.7\r\n", "f"),
            ("Forwarded: 192.0.2.7\r\n", "f"),
            ("Forwarded: for=192.0.2.7;for=192.0.2.8\r\n", "f"),
            ("Forwarded: for=19\"2.0.2.7\"\r\n", "f"),
            ("Forwarded: for=192.0.2.7;host=\"a;script-src *\"\r\n", "f"),
        ] {
            assert_eq!(outcome(headers, &[by]), Err(ForwardedError::Malformed), "{headers}");
        }
    }
}
