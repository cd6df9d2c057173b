//! One TLS connection between two nodes: how it is opened, and how bytes move between it and a state machine.

use std::io::{self, ErrorKind};
use std::sync::Arc;
use std::time::Duration;

use iris_link::LinkError;
use iris_link::gateways::LinkKind;
use iris_server_limits::{
    LINK_CONNECT_MS_MAX, LINK_GREETING_MS_MAX, LINK_READ_BYTES, LINK_REFUSED_RETRY_MS, LINK_RETRY_MS_MAX,
};
use iris_types::Monotonic;
use rustls::ClientConfig;
use rustls::server::Acceptor;
use rustls_pki_types::ServerName;
use tokio::io::{AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::Notify;
use tokio::time::{sleep, timeout};
use tokio_rustls::{LazyConfigAcceptor, TlsConnector, TlsStream};

use crate::identity::{ALPN_OF_JOINS, ALPN_OF_LINKS, ALPN_OF_QUESTIONS, ALPN_OF_REPORTS, Identity};
use crate::names::{NodeNames, NodeRole};
use crate::node::Node;

pub(crate) type Stream = TlsStream<TcpStream>;

/// Reason why a connection was not opened, or has ended.
#[derive(Debug, thiserror::Error)]
pub(crate) enum PeerError {
    #[error("{0}")]
    Network(io::Error),
    #[error("the other end has closed the connection")]
    Closed,
    #[error("no answer in time")]
    TimedOut,
    #[error(
        "TLS: {0}; both nodes need valid certificates for their roles, from the same `iris admin certs init`"
    )]
    Tls(io::Error),
    #[error("the other end names no protocol of Iris")]
    Protocol,
    #[error("its certificate does not allow the role {0} in this cluster")]
    Role(NodeRole),
    #[error("the node {0} was removed with `iris admin node remove`")]
    Removed(String),
    #[error("{0} nodes of its role are connected already")]
    TooMany(usize),
    #[error("too many handshakes are under way, and no address has more of them")]
    Evicted,
    #[error("a question or an answer is too long")]
    TooLong,
    #[error(transparent)]
    Link(#[from] LinkError),
}

impl From<io::Error> for PeerError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            ErrorKind::InvalidData => Self::Tls(error),
            ErrorKind::UnexpectedEof | ErrorKind::ConnectionReset | ErrorKind::BrokenPipe => Self::Closed,
            _ => Self::Network(error),
        }
    }
}

impl PeerError {
    /// Returns `true` if the other machine has refused, reset or closed the connection, as it does when the process is
    /// gone.
    pub(crate) fn is_refusal_or_reset(&self) -> bool {
        match self {
            Self::Network(error) => error.kind() == ErrorKind::ConnectionRefused,
            other => matches!(other, Self::Closed),
        }
    }
}

/// Retry state for connecting to one core. It randomises the pauses between attempts, and keeps a repeated failure from
/// being logged again.
pub(crate) struct Retries {
    random: fastrand::Rng,
    /// Text of the last failure that was logged. Empty if there was none since the last successful connection.
    reason: String,
}

impl Retries {
    pub(crate) fn new(node: &Node) -> Self {
        let seed = u128::from_be_bytes(node.process) as u64 ^ node.now().0;
        Self { random: fastrand::Rng::with_seed(seed), reason: String::new() }
    }

    /// Records that a connection was opened, so that the next failure is logged even if it is the same as the last one.
    pub(crate) fn reset(&mut self) {
        self.reason.clear();
    }

    /// Logs `error` as the reason why there is no connection to `address`, unless the last failure was the same. Then
    /// waits a random time before the next attempt.
    pub(crate) async fn pause(&mut self, address: &str, error: &PeerError) {
        let reason = error.to_string();
        if reason != self.reason {
            tracing::warn!("no connection to the core at {address}: {reason}");
            self.reason = reason;
        }
        let longest_ms = match error {
            PeerError::Network(_)
            | PeerError::Closed
            | PeerError::TimedOut
            | PeerError::Link(LinkError::Silent) => LINK_RETRY_MS_MAX,
            _ => LINK_REFUSED_RETRY_MS,
        };
        sleep(Duration::from_millis(self.random.u64(longest_ms / 2..=longest_ms))).await;
    }
}

/// Opens a TLS connection to the core at `address`. `role` is the role in which this node connects. The other end's
/// certificate must have the DNS name that all cores of this cluster share.
pub(crate) async fn connect(node: &Node, role: NodeRole, address: &str) -> Result<Stream, PeerError> {
    connect_with(node, node.identity.current().client(role), address).await
}

/// Does the same as [`connect`] with the TLS settings `client`.
pub(crate) async fn connect_with(
    node: &Node,
    client: Arc<ClientConfig>,
    address: &str,
) -> Result<Stream, PeerError> {
    let socket = connect_socket(address).await?;
    socket.set_nodelay(true)?;
    let settings = node.identity.current();
    let name = ServerName::try_from(settings.names.of_role(NodeRole::Core)).map_err(io::Error::other)?;
    let stream = within(LINK_GREETING_MS_MAX, TlsConnector::from(client).connect(name, socket)).await?;
    stream.get_ref().1.alpn_protocol().ok_or(PeerError::Protocol)?;
    Ok(stream.into())
}

/// Opens a TCP connection to `address` (`host:port`). Tries each IP address of the host, each with its own time limit.
pub(crate) async fn connect_socket(address: &str) -> Result<TcpStream, PeerError> {
    let mut last = Err(PeerError::Network(ErrorKind::AddrNotAvailable.into()));
    for one in within(LINK_GREETING_MS_MAX, tokio::net::lookup_host(address)).await? {
        last = within(LINK_CONNECT_MS_MAX, TcpStream::connect(one)).await;
        if last.is_ok() {
            break;
        }
    }
    last
}

/// Performs the TLS handshake of an incoming connection at a core.
pub(crate) async fn shake_hands(identity: &Identity, socket: TcpStream) -> Result<Stream, PeerError> {
    socket.set_nodelay(true)?;
    let settings = identity.current();
    let handshake = async {
        let begun = LazyConfigAcceptor::new(Acceptor::default(), socket).await?;
        let is_join = begun.client_hello().alpn().is_some_and(|offered| offered.eq([ALPN_OF_JOINS]));
        let server = if is_join { &settings.server_for_joins } else { &settings.server };
        begun.into_stream(Arc::clone(server)).await
    };
    Ok(within(LINK_GREETING_MS_MAX, Box::pin(handshake)).await?.into())
}

/// Returns an incoming connection with the role and node name that the other end's certificate proves.
pub(crate) fn accept(node: &Node, stream: Stream) -> Result<(Stream, NodeRole, String), PeerError> {
    let role = match stream.get_ref().1.alpn_protocol() {
        Some(ALPN_OF_QUESTIONS) => NodeRole::Core,
        Some(ALPN_OF_REPORTS) if name_of(node, &stream, NodeRole::Core).is_ok() => NodeRole::Core,
        Some(ALPN_OF_REPORTS) => NodeRole::Edge,
        _ if kind_of(&stream).ok_or(PeerError::Protocol)?.is_from_edge() => NodeRole::Edge,
        _ => NodeRole::Core,
    };
    let name = name_of(node, &stream, role)?;
    Ok((stream, role, name))
}

/// Returns the kind of link that a connection carries, or `None` if it has another purpose.
pub(crate) fn kind_of(stream: &Stream) -> Option<LinkKind> {
    let chosen = stream.get_ref().1.alpn_protocol()?;
    ALPN_OF_LINKS.iter().find(|(_, protocol)| *protocol == chosen).map(|(kind, _)| *kind)
}

/// Returns the node name in the certificate of the other end, which has to allow `role` in this node's cluster.
pub(crate) fn name_of(node: &Node, stream: &Stream, role: NodeRole) -> Result<String, PeerError> {
    let settings = node.identity.current();
    let names = names_of(stream);
    check_present(&node.identity, names.as_ref())?;
    let names = names.filter(|names| names.cluster == settings.names.cluster && names.roles.contains(&role));
    Ok(names.ok_or(PeerError::Role(role))?.node)
}

/// Returns the names in the verified certificate of the other end, or `None` if it has shown none of a node.
pub(crate) fn names_of(stream: &Stream) -> Option<NodeNames> {
    NodeNames::of_certificate(stream.get_ref().1.peer_certificates()?.first()?)
}

/// Fails if `other` is a node that was removed from the cluster.
pub(crate) fn check_present(identity: &Identity, other: Option<&NodeNames>) -> Result<(), PeerError> {
    match other {
        Some(names) if identity.is_removed(&names.node) => Err(PeerError::Removed(names.node.clone())),
        _ => Ok(()),
    }
}

async fn within<T>(limit_ms: u64, work: impl Future<Output = io::Result<T>>) -> Result<T, PeerError> {
    Ok(timeout(Duration::from_millis(limit_ms), work).await.map_err(|_| PeerError::TimedOut)??)
}

/// One end of a connection between nodes, as `run` drives it: a state machine that consumes received bytes and produces
/// bytes to send.
pub(crate) trait End {
    fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError>;
    /// Does the work that is due at `now`, such as sending a heartbeat. An error ends the connection.
    fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError>;
    /// Appends the bytes to send to `out`. It is called only after all earlier output was written to the socket.
    fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic);
    fn deadline(&self) -> Monotonic;
}

/// Moves bytes between `stream` and the state machine `end` until the connection ends, and returns the reason. Other
/// tasks notify `wake` when `end` may have new output. Reading never waits for writing, so that two ends cannot block
/// each other.
pub(crate) async fn run(node: &Node, stream: Stream, end: &mut impl End, wake: &Notify) -> PeerError {
    let other = names_of(&stream);
    let (mut reader, mut writer) = tokio::io::split(stream);
    let (mut incoming, mut output) = (vec![0; LINK_READ_BYTES], Output::default());
    let mut timer = std::pin::pin!(sleep(Duration::ZERO));
    let mut timer_at = Monotonic(0);
    // This end greets before it reads, so that both ends can log why they refuse each other.
    let mut has_greeted = false;
    loop {
        let now = node.now();
        if let Err(error) = end.handle_deadline(now) {
            return error.into();
        }
        if let Err(error) = check_present(&node.identity, other.as_ref()) {
            return error;
        }
        // A write takes all that has gathered during the one before, so a busy link writes larger pieces by itself.
        if output.bytes.is_empty() {
            end.transmit(&mut output.bytes, now);
        }
        let deadline = end.deadline();
        // Traffic moves the deadline further away all the time. A timer that ends too early does no harm.
        if timer.is_elapsed() || deadline < timer_at {
            timer_at = deadline;
            timer.set(sleep(Duration::from_millis(timer_at.millis_since(now))));
        }
        let step = tokio::select! {
            read = reader.read(&mut incoming), if has_greeted => match read {
                Ok(0) => Err(PeerError::Closed),
                Ok(length) => end.receive(&incoming[..length], node.now()).map_err(PeerError::from),
                Err(error) => Err(error.into()),
            },
            written = output.write(&mut writer), if !output.bytes.is_empty() => {
                has_greeted = true;
                written.map_err(PeerError::from)
            }
            () = wake.notified() => Ok(()),
            () = &mut timer => Ok(()),
        };
        if let Err(error) = step {
            return error;
        }
    }
}

/// Output buffer of a connection, with the number of its bytes that are written to the socket already.
#[derive(Default)]
struct Output {
    bytes: Vec<u8>,
    written: usize,
}

impl Output {
    /// Writes and flushes the rest of the buffer, and then clears it. This method is cancel safe: a later call
    /// continues where it stopped.
    async fn write(&mut self, writer: &mut (impl AsyncWrite + Unpin)) -> io::Result<()> {
        while let Some(rest) = self.bytes.get(self.written..).filter(|rest| !rest.is_empty()) {
            match writer.write(rest).await? {
                0 => return Err(ErrorKind::WriteZero.into()),
                length => self.written += length,
            }
        }
        writer.flush().await?;
        self.bytes.clear();
        self.written = 0;
        Ok(())
    }
}
