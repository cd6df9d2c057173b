//! Opens the stream to a service: directly or through a proxy, and only to addresses that are allowed.

use std::fmt;
use std::net::SocketAddr;
use std::pin::Pin;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use hyper::Uri;
use iris_server_limits::OUTGOING_CONNECT_MS_MAX;
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;

use crate::destination::{is_public, may_tunnel};
use crate::proxy::Proxy;
use crate::{Stream, host_and_port, secure};

/// A function that finds the addresses for a host and a port. It is also called for a host that is an address.
pub type Resolver<'a> = dyn Fn(String, u16) -> Lookup<'a> + Sync + 'a;

/// The work of a [`Resolver`].
pub type Lookup<'a> = Pin<Box<dyn Future<Output = Result<Vec<SocketAddr>>> + Send + 'a>>;

/// The way in which a client connects.
pub struct Route {
    /// With a connector all URLs need `https`, and without one `http`.
    pub tls: Option<TlsConnector>,
    /// `true` if HTTPS goes through the proxy of `HTTPS_PROXY`.
    pub uses_proxy: bool,
    /// `true` if only public addresses are allowed, because somebody else than the operator controls the host.
    pub is_public_only: bool,
    /// Time after which the next address is tried.
    pub connect_limit: Duration,
}

/// The error for a host that [`Route::is_public_only`] forbids.
#[derive(Debug)]
pub struct NotPublic;

impl Route {
    /// Returns the route to a service that the operator has configured.
    pub fn new(tls: Option<TlsConnector>) -> Self {
        let connect_limit = Duration::from_millis(OUTGOING_CONNECT_MS_MAX);
        Self { tls, uses_proxy: true, is_public_only: false, connect_limit }
    }

    /// Returns a stream that is ready for HTTP. The caller has to limit the time.
    pub(crate) async fn open(&self, url: &Uri, resolve: &Resolver<'_>) -> Result<Box<dyn Stream>> {
        let (host, port) = host_and_port(url);
        let stream: Box<dyn Stream> = if self.uses_proxy
            && let Some(tls) = &self.tls
            && let Some(proxy) = Proxy::for_target(url)?
        {
            if self.is_public_only {
                // Behind a proxy, the DNS may not answer at all.
                let found = timeout(self.connect_limit, resolve(host.to_owned(), port)).await;
                ensure!(may_tunnel(host, &found.ok().and_then(Result::ok).unwrap_or_default()), NotPublic);
            }
            Box::new(proxy.tunnel(tls, url).await?)
        } else {
            let socket = self.connect(resolve(host.to_owned(), port).await?).await;
            let socket = socket.with_context(|| format!("cannot connect to {host}:{port}"))?;
            socket.set_nodelay(true)?;
            Box::new(socket)
        };
        match &self.tls {
            Some(tls) => Ok(Box::new(secure(tls, stream, url).await?)),
            None => Ok(stream),
        }
    }

    /// Connects to the first allowed address that answers. So a name that changes its address after the check gains nothing.
    async fn connect(&self, mut addresses: Vec<SocketAddr>) -> Result<TcpStream> {
        ensure!(!addresses.is_empty(), "the name has no address");
        addresses.retain(|address| !self.is_public_only || is_public(address.ip()));
        // One version of IP may not work in this network, so the other one comes second.
        if let Some(other) = addresses.iter().position(|one| one.is_ipv4() != addresses[0].is_ipv4()) {
            addresses.swap(1, other);
        }
        let last = addresses.pop().ok_or(NotPublic)?;
        for address in addresses {
            if let Ok(Ok(socket)) = timeout(self.connect_limit, TcpStream::connect(address)).await {
                return Ok(socket);
            }
        }
        Ok(TcpStream::connect(last).await?)
    }
}

/// Looks a host up with the system's resolver.
pub fn resolve(host: String, port: u16) -> Lookup<'static> {
    Box::pin(async move {
        let found = tokio::net::lookup_host((host.as_str(), port)).await;
        Ok(found.with_context(|| format!("cannot look up {host}"))?.collect())
    })
}

impl fmt::Display for NotPublic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the host has no public address")
    }
}

impl std::error::Error for NotPublic {}
