//! Configuration of an edge.

use std::net::SocketAddr;
use std::sync::Arc;

use iris_http::proxy::Proxies;
use iris_protocol::server::ServerConfig;
use iris_types::placement::Cells;
use iris_types::traces::Tracer;

use crate::admission::AdmissionLimits;
use crate::api::ApiHandler;
use crate::clock::Clock;
use crate::files::FileService;
use crate::inbox::EdgeInbox;
use crate::machine::TokenCheck;
use crate::tls::TlsConfig;
use crate::web::WebListener;

/// Callback that gets the error message when an event loop fails. It has to make the process exit, because the loop's
/// connections are lost and nobody reads its queue from the core any more. It must not block.
pub type FailureHandler = Arc<dyn Fn(String) + Send + Sync>;

/// Configuration of an edge.
pub struct EdgeConfig {
    /// Address at which the edge listens for clients that are not browsers. With port 0 the system chooses a port, which
    /// [`crate::Edge::local_address`] returns. `None` if they share the first listener of `web`.
    pub address: Option<SocketAddr>,
    /// Listeners for browsers.
    pub web: Vec<WebListener>,
    /// Receiver of the requests to the HTTP API, on all listeners for browsers.
    pub api: ApiHandler,
    /// Receiver of the requests for files, on all listeners. `None` if the server has no file store.
    pub files: Option<Arc<dyn FileService>>,
    /// Queues from the core to the event loops, from [`EdgeInbox::for_loops`]. The edge starts one event loop for each.
    /// The core gets the same queues.
    pub inboxes: Vec<Arc<EdgeInbox>>,
    pub tls: TlsConfig,
    pub token_check: Arc<TokenCheck>,
    /// Versions and limits of the client protocol.
    pub protocol: Arc<ServerConfig>,
    pub clock: Arc<dyn Clock>,
    /// Trusted proxies. They tell the edge the addresses of their clients.
    pub proxies: Arc<Proxies>,
    /// Limits of connections and logins.
    pub admission: AdmissionLimits,
    /// Greatest number of open connections. Each needs a file descriptor. Further clients wait until a connection is
    /// closed. The number is divided equally among the event loops.
    pub connections_max: usize,
    /// Greatest number of TLS handshakes in progress. The number is divided equally among the event loops, of which each gets at
    /// least [`iris_server_limits::HANDSHAKES_IN_FLIGHT_MIN`].
    pub handshakes_max: usize,
    /// Greatest number of output bytes that may wait for slow clients, summed over all connections. Above it, the
    /// connections that have been stalled longest are closed. The number is divided equally among the event loops.
    pub output_bytes_max: usize,
    /// The regions of the deployment, as this edge's own sees them.
    pub cells: Cells,
    /// Receiver of the spans of sampled messages. `None` if tracing is off.
    pub tracer: Option<Tracer>,
    pub on_failure: FailureHandler,
}
