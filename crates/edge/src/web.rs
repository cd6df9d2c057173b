//! Listeners that serve the web client and its WebSockets.

use std::io;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::os::fd::OwnedFd;
use std::sync::Arc;

use iris_http::proxy::Proxies;
use iris_http::{AllowedOrigins, Assets, Site};

use crate::listener::{KeptSockets, Listeners, listen};

/// A listener for browsers: its address, and the files of the web client that it serves.
#[derive(Clone, Debug)]
pub struct WebListener {
    pub address: WebAddress,
    pub assets: Arc<Assets>,
    /// `true` on a development server: every page on the browser's own machine may open WebSockets.
    pub allows_local_pages: bool,
}

/// Address of a listener for browsers, and whether it uses TLS.
#[derive(Clone, Debug)]
pub enum WebAddress {
    /// HTTPS with the certificate of the edge. Pages of `origins` may open WebSockets, in addition to pages from this
    /// listener. A client that names [`iris_protocol::ALPN`] in its handshake speaks Iris frames instead of HTTP.
    Tls { address: SocketAddr, origins: Vec<String> },
    /// HTTP without TLS for a development server, because browsers refuse WebSockets to a server with an untrusted
    /// certificate. The listener uses only the loopback addresses 127.0.0.1 and, if the machine has IPv6, ::1.
    Loopback { port: u16 },
}

/// Protocol that clients speak on a listener.
#[derive(Clone, Debug)]
pub(crate) enum Service {
    Frames,
    Https(Arc<Site>),
    LoopbackHttp(Arc<Site>),
}

/// The listening sockets of one address, at least one for each event loop, and the protocol that clients speak there.
#[derive(Debug)]
pub(crate) struct Endpoint {
    pub(crate) sockets: Vec<OwnedFd>,
    pub(crate) service: Service,
}

impl WebAddress {
    /// Returns the configured address. If its port is 0, the system chooses one later.
    pub(crate) fn socket_address(&self) -> SocketAddr {
        match self {
            Self::Tls { address, .. } => *address,
            Self::Loopback { port } => (Ipv4Addr::LOCALHOST, *port).into(),
        }
    }
}

impl WebListener {
    /// Opens one listening socket per event loop for each address of this listener. Returns the bound address, and the
    /// sockets grouped by address. A loopback listener may have both an IPv4 and an IPv6 address; the IPv4 one is
    /// returned.
    ///
    /// # Errors
    /// An error of the system if the address is in use, does not belong to this machine, or is not permitted.
    pub(crate) fn listen(
        &self,
        event_loops: usize,
        proxies: &Arc<Proxies>,
        kept: &mut KeptSockets,
    ) -> io::Result<(SocketAddr, Vec<Endpoint>)> {
        let Listeners { sockets, address } = listen(self.address.socket_address(), event_loops, kept)?;
        let site = |origins: AllowedOrigins| {
            let allowed_origins = origins.with_local_pages(self.allows_local_pages);
            Arc::new(Site { assets: Arc::clone(&self.assets), allowed_origins, proxies: Arc::clone(proxies) })
        };
        match &self.address {
            WebAddress::Tls { origins, .. } => {
                let service = Service::Https(site(AllowedOrigins::secure(origins.clone())));
                Ok((address, vec![Endpoint { sockets, service }]))
            }
            WebAddress::Loopback { .. } => {
                let service = Service::LoopbackHttp(site(AllowedOrigins::loopback(address.port())));
                let mut endpoints = vec![Endpoint { sockets, service: service.clone() }];
                // Many machines have no IPv6. An error is ignored, because only the IPv4 address is announced.
                if let Ok(also) = listen((Ipv6Addr::LOCALHOST, address.port()).into(), event_loops, kept) {
                    endpoints.push(Endpoint { sockets: also.sockets, service });
                }
                Ok((address, endpoints))
            }
        }
    }
}
