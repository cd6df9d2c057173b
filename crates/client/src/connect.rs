//! Opens a TLS connection to one of the servers, and gets a token for it.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use bytes::Bytes;
use iris_types::UserId;
use iris_types::limits::HANDSHAKE_MS_MAX;
use rustls::RootCertStore;
use rustls_pki_types::pem::PemObject;
use rustls_pki_types::{CertificateDer, ServerName};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

use crate::clock::random_seed;
use crate::race::{Progress, race};
use crate::transport::Transport;
use crate::{ConnectError, Options, TokenError, TokenSource, Trust};

/// Opener of connections for one client. It also gets the login token for each connection.
#[derive(Clone)]
pub(crate) struct Connector {
    pub(crate) servers: Servers,
    token: TokenSource,
    user: UserId,
}

/// Opener of TLS connections to the configured servers.
#[derive(Clone)]
pub(crate) struct Servers {
    /// The servers in a random order, so that clients spread over them.
    servers: Arc<[Server]>,
    /// Index in `servers` of the server to try first. It is the one after the server of the previous connection,
    /// because that server may have failed.
    first: Arc<AtomicUsize>,
    tls: TlsConnector,
    /// The same settings, for HTTP.
    http_tls: TlsConnector,
}

/// One of the comma-separated servers in [`Options::server`]: its `HOST:PORT`, and the name in its certificate.
struct Server {
    address: String,
    name: ServerName<'static>,
}

impl std::fmt::Debug for Connector {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Connector(..)")
    }
}

impl Connector {
    /// Checks the options, and reads the trusted certificates. Blocks.
    pub(crate) fn new(options: &Options) -> Result<Self, ConnectError> {
        let servers = Servers::new(&options.server, &options.trust)?;
        Ok(Self { servers, token: options.token.clone(), user: options.user.clone() })
    }

    /// Waits until `at`. Then gets a token for the login, opens a connection, and returns both.
    pub(crate) async fn connect(self, at: Instant) -> Result<(Transport, Bytes), ConnectError> {
        tokio::time::sleep_until(at.into()).await;
        let token = self.token().await?;
        let (stream, _) = self.servers.open_in_turn(&self.servers.tls).await?;
        Ok((Transport::new(stream), token))
    }

    /// Opens a connection for HTTP, preferably to the server of the frames. Returns it with that server's address.
    pub(crate) async fn open_http(&self) -> Result<(TlsStream<TcpStream>, String), ConnectError> {
        let all = &self.servers;
        let current = all.first.load(Ordering::Relaxed).saturating_sub(1);
        let (stream, place) = all.open(&all.http_tls, current).await?;
        Ok((stream, all.servers[place].address.clone()))
    }

    #[allow(clippy::disallowed_methods, reason = "a token source may block")]
    pub(crate) async fn token(&self) -> Result<Bytes, TokenError> {
        let source = self.token.clone();
        let user = self.user.clone();
        let asked = tokio::task::spawn_blocking(move || source.token(&user));
        asked.await.map_err(|error| TokenError::Provider(error.to_string()))?
    }
}

impl Servers {
    /// Checks the comma-separated `addresses`, and reads the trusted certificates. Blocks.
    pub(crate) fn new(addresses: &str, trust: &Trust) -> Result<Self, ConnectError> {
        let mut tls =
            rustls::ClientConfig::builder_with_provider(rustls::crypto::aws_lc_rs::default_provider().into())
                .with_protocol_versions(&[&rustls::version::TLS13])?
                .with_root_certificates(roots(trust)?)
                .with_no_client_auth();
        let mut http_tls = tls.clone();
        http_tls.alpn_protocols = vec![b"http/1.1".to_vec()];
        tls.alpn_protocols = vec![iris_protocol::ALPN.to_vec()];
        let server =
            |address: &str| server_name(address).map(|name| Server { address: address.to_owned(), name });
        let mut servers = addresses.split(',').map(str::trim).map(server).collect::<Result<Vec<_>, _>>()?;
        servers.sort_by_cached_key(|_| random_seed().ok());
        Ok(Self {
            servers: servers.into(),
            first: Arc::default(),
            tls: TlsConnector::from(Arc::new(tls)),
            http_tls: TlsConnector::from(Arc::new(http_tls)),
        })
    }

    /// Opens a connection for HTTP, preferably to another server than the last. Returns it with that server's address.
    pub(crate) async fn open_http_in_turn(&self) -> Result<(TlsStream<TcpStream>, String), ConnectError> {
        let (stream, place) = self.open_in_turn(&self.http_tls).await?;
        Ok((stream, self.servers[place].address.clone()))
    }

    async fn open_in_turn(&self, tls: &TlsConnector) -> Result<(TlsStream<TcpStream>, usize), ConnectError> {
        let (stream, place) = self.open(tls, self.first.load(Ordering::Relaxed)).await?;
        self.first.store(place + 1, Ordering::Relaxed);
        Ok((stream, place))
    }

    /// Resolves the names of all servers, and returns the first TLS connection that succeeds to one of their addresses,
    /// with the index of its server. `first` is the index of the server to try first. Each attempt has its own timeout. Name
    /// lookups have only the timeout of the operating system.
    async fn open(
        &self,
        tls: &TlsConnector,
        first: usize,
    ) -> Result<(TlsStream<TcpStream>, usize), ConnectError> {
        let (mut addresses, mut failure) = (Vec::new(), None);
        let servers = self.servers.iter().enumerate().cycle().skip(first);
        for (place, server) in servers.take(self.servers.len()) {
            match tokio::net::lookup_host(&server.address).await {
                Ok(found) => addresses.extend(found.map(|address| (address, (place, server)))),
                Err(error) => failure = Some(server.unreachable(error)),
            }
        }
        let opened = race(addresses, |address, (place, server), progress| async move {
            let after_ms = HANDSHAKE_MS_MAX;
            let opened =
                tokio::time::timeout(Duration::from_millis(after_ms), server.secure(tls, address, &progress));
            let too_late = |_| ConnectError::TimedOut { server: server.address.clone(), after_ms };
            Ok((opened.await.map_err(too_late)??, place))
        });
        let no_address = || {
            let server = self.servers.iter().map(|server| &*server.address).collect::<Vec<_>>().join(",");
            ConnectError::Unreachable { server, error: io::ErrorKind::AddrNotAvailable.into() }
        };
        opened.await.unwrap_or_else(|| Err(failure.unwrap_or_else(no_address)))
    }
}

impl Server {
    async fn secure(
        &self,
        tls: &TlsConnector,
        address: SocketAddr,
        progress: &Progress,
    ) -> Result<TlsStream<TcpStream>, ConnectError> {
        let stream = TcpStream::connect(address).await.and_then(|stream| {
            stream.set_nodelay(true)?;
            Ok(stream)
        });
        let stream = stream.map_err(|error| self.unreachable(error))?;
        progress.answered();
        let secured = tls.connect(self.name.clone(), stream).await;
        secured.map_err(|error| ConnectError::Handshake { server: self.address.clone(), error })
    }

    fn unreachable(&self, error: io::Error) -> ConnectError {
        ConnectError::Unreachable { server: self.address.clone(), error }
    }
}

/// Returns the name that the certificate of the server must contain: the host in `HOST:PORT`.
fn server_name(server: &str) -> Result<ServerName<'static>, ConnectError> {
    let wrong = || ConnectError::Address(server.to_owned());
    let (host, port) = server.rsplit_once(':').ok_or_else(wrong)?;
    port.parse::<u16>().map_err(|_| wrong())?;
    let host = host.strip_prefix('[').and_then(|host| host.strip_suffix(']')).unwrap_or(host);
    ServerName::try_from(host.to_owned()).map_err(|_| wrong())
}

fn roots(trust: &Trust) -> Result<RootCertStore, ConnectError> {
    let path = match trust {
        Trust::Roots(roots) => return Ok(roots.clone()),
        Trust::File(path) => path,
    };
    let failed = |reason: String| ConnectError::Trust { path: path.clone(), reason };
    let mut roots = RootCertStore::empty();
    let bytes = crate::key_file::read(path).map_err(|error| failed(error.to_string()))?;
    let pem = iris_types::pasted::pem(&bytes).map_err(|error| failed(error.to_string()))?;
    for certificate in CertificateDer::pem_slice_iter(pem.as_bytes()) {
        let certificate = certificate.map_err(|error| failed(error.to_string()))?;
        roots.add(certificate).map_err(|error| failed(error.to_string()))?;
    }
    if roots.is_empty() {
        return Err(failed("it holds no certificate in PEM form".to_owned()));
    }
    Ok(roots)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn server_name_is_the_host_without_port_and_brackets() {
        for (server, name) in
            [("localhost:7443", "localhost"), ("127.0.0.1:1", "127.0.0.1"), ("[::1]:1", "::1")]
        {
            assert_eq!(server_name(server).unwrap().to_str(), name);
        }
        for wrong in ["localhost", ":7443", "host:port", "host:70000", "a b:1"] {
            assert!(matches!(server_name(wrong), Err(ConnectError::Address(_))), "{wrong}");
        }
    }
}
