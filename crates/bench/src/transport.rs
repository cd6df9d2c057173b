//! A TLS connection over a non-blocking socket.

use std::io::{self, Read, Write};
use std::net::{IpAddr, Ipv4Addr, SocketAddr, TcpStream};
use std::os::fd::{AsFd, BorrowedFd};
use std::sync::Arc;

use rustix::net::{AddressFamily, SocketFlags, SocketType};
use rustls::{ClientConnection, Connection, ServerConnection};
use rustls_pki_types::ServerName;

/// Maximum number of bytes that are read from a socket at once.
pub const READ_BYTES: usize = 64 * 1_024;
/// Number of connections that the load generator opens from one source IP address before it uses the next. It is a
/// little lower than the number of ephemeral ports that Linux has for one address.
pub(crate) const CONNECTIONS_PER_SOURCE: usize = 25_000;

/// Maximum number of bytes that wait for room in the socket at a server's end. A further write fails.
const SERVER_OUTPUT_BYTES_MAX: usize = 64 << 20;

/// Address of the server, and the TLS settings for connecting to it.
#[derive(Clone)]
pub struct Endpoint {
    pub address: SocketAddr,
    pub tls: Arc<rustls::ClientConfig>,
}

/// A non-blocking socket with its TLS state.
pub struct Transport {
    socket: TcpStream,
    tls: Connection,
}

/// State of the other end of a connection, as a read has found it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Peer {
    Open,
    Closed,
}

impl Transport {
    /// Begins to connect. `number` is the index of the connection and selects its source address, because one address
    /// has too few ports for all connections.
    pub fn open(endpoint: &Endpoint, number: usize) -> io::Result<Self> {
        let name = ServerName::IpAddress(endpoint.address.ip().into());
        let mut tls = ClientConnection::new(Arc::clone(&endpoint.tls), name).map_err(io::Error::other)?;
        // TLS needs no limit for waiting data, because the client core already limits it.
        tls.set_buffer_limit(None);
        Ok(Self { socket: connect(endpoint.address, number)?, tls: tls.into() })
    }

    /// Takes the server's end of a new connection.
    pub(crate) fn accept(socket: TcpStream, config: Arc<rustls::ServerConfig>) -> io::Result<Self> {
        socket.set_nodelay(true)?;
        socket.set_nonblocking(true)?;
        let mut tls = ServerConnection::new(config).map_err(io::Error::other)?;
        tls.set_buffer_limit(Some(SERVER_OUTPUT_BYTES_MAX));
        Ok(Self { socket, tls: tls.into() })
    }

    pub fn descriptor(&self) -> BorrowedFd<'_> {
        self.socket.as_fd()
    }

    pub fn is_secured(&self) -> bool {
        !self.tls.is_handshaking()
    }

    /// Returns `true` while encrypted data waits until the socket can be written to.
    pub fn is_behind(&self) -> bool {
        self.tls.wants_write()
    }

    /// Reads the available bytes from the socket, decrypts them, and appends the result to `plain`. `buffer` is scratch
    /// space. Returns `Peer::Closed` if the other end has closed the connection.
    pub fn read(&mut self, buffer: &mut [u8], plain: &mut Vec<u8>) -> io::Result<Peer> {
        loop {
            let length = match self.socket.read(buffer) {
                Ok(0) => return Ok(Peer::Closed),
                Ok(length) => length,
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => return Ok(Peer::Open),
                Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
                Err(error) => return Err(error),
            };
            let peer = self.take(buffer.get(..length).unwrap_or_default(), plain)?;
            if peer == Peer::Closed || length < buffer.len() {
                return Ok(peer);
            }
        }
    }

    /// Encrypts `plain` and writes as much as the socket accepts. The rest is buffered until `flush` is called.
    /// [`Self::is_behind`] tells if anything is buffered.
    pub fn write(&mut self, plain: &[u8]) -> io::Result<()> {
        self.tls.writer().write_all(plain)?;
        self.flush()
    }

    pub fn flush(&mut self) -> io::Result<()> {
        while self.tls.wants_write() {
            match self.tls.write_tls(&mut self.socket) {
                Ok(_) => {}
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) if is_not_yet(&error) => return Ok(()),
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    /// Closes the connection. First sends the TLS alert `close_notify`, if the socket accepts it without blocking.
    pub fn close(mut self) {
        self.tls.send_close_notify();
        // If the message cannot be sent, the server still notices that the connection has ended.
        let _ = self.flush();
    }

    fn take(&mut self, mut bytes: &[u8], plain: &mut Vec<u8>) -> io::Result<Peer> {
        while !bytes.is_empty() {
            self.tls.read_tls(&mut bytes)?;
            let state = self.tls.process_new_packets().map_err(io::Error::other)?;
            let (length, closed) = (state.plaintext_bytes_to_read(), state.peer_has_closed());
            let from = plain.len();
            plain.resize(from + length, 0);
            self.tls.reader().read_exact(plain.get_mut(from..).unwrap_or_default())?;
            if closed {
                return Ok(Peer::Closed);
            }
        }
        Ok(Peer::Open)
    }
}

/// Returns `true` if the socket cannot be used now because its buffer is full or it is not connected yet.
fn is_not_yet(error: &io::Error) -> bool {
    matches!(error.kind(), io::ErrorKind::WouldBlock | io::ErrorKind::NotConnected)
}

fn connect(address: SocketAddr, number: usize) -> io::Result<TcpStream> {
    let family = if address.is_ipv4() { AddressFamily::INET } else { AddressFamily::INET6 };
    let flags = SocketFlags::NONBLOCK | SocketFlags::CLOEXEC;
    let socket = rustix::net::socket_with(family, SocketType::STREAM, flags, None)?;
    rustix::net::sockopt::set_tcp_nodelay(&socket, true)?;
    if let Some(source) = source(address, number) {
        rustix::net::bind(&socket, &SocketAddr::from((source, 0)))?;
    }
    match rustix::net::connect(&socket, &address) {
        Ok(()) | Err(rustix::io::Errno::INPROGRESS) => Ok(TcpStream::from(socket)),
        Err(error) => Err(error.into()),
    }
}

/// Returns the source IP address for connection `number` to the server at `address`. On IPv4 loopback, each further
/// `CONNECTIONS_PER_SOURCE` connections after the first get another address, so that the ports do not run out.
/// Otherwise returns `None`, which lets the operating system choose.
fn source(address: SocketAddr, number: usize) -> Option<Ipv4Addr> {
    let block = u8::try_from(number / CONNECTIONS_PER_SOURCE).unwrap_or(u8::MAX);
    match address.ip() {
        IpAddr::V4(ip) if ip.is_loopback() && block > 0 => Some(Ipv4Addr::new(127, 0, 1, block)),
        _ => None,
    }
}
