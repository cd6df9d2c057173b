//! Proxies in front of a server, and the client addresses that they pass on.
//!
//! - [`Proxies`]: the trusted proxies, and how each of them reports the client's address. Such reports from any other
//!   peer are not trusted.
//! - [`ProxyHeader`]: the PROXY protocol, with which a proxy begins each connection if it passes TLS through.
//! - [`Forwarded`]: the headers of a proxy that terminates TLS and forwards requests.

mod forwarded;
mod header;
mod network;

use core::net::IpAddr;

pub use self::forwarded::{Forwarded, ForwardedError};
pub use self::header::{ProxyHeader, ProxyHeaderError};
pub use self::network::{Network, NetworkError};

/// Trusted proxies, grouped by how they report the client's IP address. Each proxy is given as an IP address or a
/// network.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Proxies {
    /// Proxies that begin each connection with the PROXY protocol.
    pub proxy_protocol: Vec<Network>,
    /// Proxies that send the header `X-Forwarded-For` with each request.
    pub x_forwarded_for: Vec<Network>,
    /// Proxies that send the header `Forwarded` with each request (RFC 7239).
    pub forwarded: Vec<Network>,
}

impl Proxies {
    /// Returns `true` if connections from this address begin with a [`ProxyHeader`].
    #[must_use]
    pub fn sends_proxy_header(&self, address: IpAddr) -> bool {
        has(&self.proxy_protocol, address)
    }

    /// Returns `true` if `address` is a trusted proxy that reports the client's address in an HTTP header of each
    /// request.
    #[must_use]
    pub fn forwards(&self, address: IpAddr) -> bool {
        has(&self.x_forwarded_for, address) || has(&self.forwarded, address)
    }

    fn has(&self, address: IpAddr) -> bool {
        self.sends_proxy_header(address) || self.forwards(address)
    }
}

fn has(networks: &[Network], address: IpAddr) -> bool {
    networks.iter().any(|network| network.contains(address))
}
