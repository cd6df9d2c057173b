//! Data that the connections of one event loop share: time, settings, limits, ciphers, buffers, counters.

use std::sync::Arc;

use iris_http::proxy::Proxies;
use iris_protocol::Capabilities;
use iris_protocol::server::ServerConfig;
use iris_types::load::Load;
use iris_types::{ErrorCode, Format};

use crate::admission::Admission;
use crate::api::ApiHandler;
use crate::ciphers::Ciphers;
use crate::clock::Now;
use crate::config::EdgeConfig;
use crate::control::Statistics;
use crate::files::FileService;
use crate::inbox::EdgeInbox;
use crate::machine::{CoreBatch, TokenCheck};
use crate::refusals::{RefusalReason, Refusals};
use crate::tls::TlsConfig;

/// Size in bytes of an event loop's input buffer. It bounds one read from a socket, together with the incomplete TLS
/// record left from earlier reads.
const INPUT_BYTES: usize = iris_server_limits::SOCKET_READ_BYTES;

/// Data that the connections of one event loop share. The loop lends it to each connection that it processes.
pub(crate) struct LoopContext {
    pub(crate) now: Now,
    /// Load of this event loop at the beginning of the turn.
    pub(crate) own_load: Load,
    /// The highest load among this event loop and all workers, at the beginning of the turn.
    pub(crate) load: Load,
    pub(crate) event_loop: u16,
    pub(crate) tls: TlsConfig,
    /// Format of the data, at the beginning of the turn.
    pub(crate) format: Format,
    protocol: Arc<ServerConfig>,
    pub(crate) check: Arc<TokenCheck>,
    pub(crate) api: ApiHandler,
    pub(crate) files: Option<Arc<dyn FileService>>,
    /// Queue of this event loop, in which the HTTP API puts its responses.
    pub(crate) inbox: Arc<EdgeInbox>,
    pub(crate) admission: Arc<Admission>,
    pub(crate) refusals: Arc<Refusals>,
    pub(crate) proxies: Arc<Proxies>,
    pub(crate) ciphers: Ciphers,
    pub(crate) core_batch: CoreBatch,
    /// Buffer for encrypted bytes from a socket.
    pub(crate) input: Vec<u8>,
    /// Buffer for Iris frames before they are put into WebSocket messages.
    pub(crate) frames: Vec<u8>,
    /// Buffer for output before it is encrypted.
    pub(crate) plaintext: Vec<u8>,
    /// Buffer for encrypted output.
    pub(crate) output: Vec<u8>,
    /// Number of the connections that have sent no byte of their ClientHello.
    pub(crate) silent_connections: usize,
    /// Counters of this event loop since its start.
    pub(crate) totals: Statistics,
}

impl LoopContext {
    pub(crate) fn new(
        (event_loop, inbox): (u16, &Arc<EdgeInbox>),
        config: &EdgeConfig,
        admission: Arc<Admission>,
        refusals: Arc<Refusals>,
    ) -> Self {
        Self {
            now: config.clock.now(),
            own_load: Load::default(),
            load: Load::default(),
            event_loop,
            tls: config.tls.clone(),
            format: Format::FIRST,
            protocol: Arc::clone(&config.protocol),
            check: Arc::clone(&config.token_check),
            api: Arc::clone(&config.api),
            files: config.files.clone(),
            inbox: Arc::clone(inbox),
            admission,
            refusals,
            proxies: Arc::clone(&config.proxies),
            ciphers: Ciphers::new(),
            silent_connections: 0,
            core_batch: CoreBatch::default(),
            input: vec![0; INPUT_BYTES],
            frames: Vec::new(),
            plaintext: Vec::new(),
            output: Vec::new(),
            totals: Statistics::default(),
        }
    }

    /// Returns the settings of the protocol for a new connection. They offer only what the format of the data can store.
    pub(crate) fn protocol(&self) -> Arc<ServerConfig> {
        if self.format >= Format(3) {
            return Arc::clone(&self.protocol);
        }
        let mut capabilities = self.protocol.capabilities.without(Capabilities::FORMAT_3);
        if self.format < Format::ATTRIBUTES {
            capabilities = capabilities.without(Capabilities::ATTRIBUTES);
        }
        Arc::new(ServerConfig { capabilities, ..ServerConfig::clone(&self.protocol) })
    }

    /// Counts a connection that is refused because its address has too many connections.
    pub(crate) fn count_rate_limited(&mut self) {
        self.totals.rate_limited += 1;
        self.refusals.count(RefusalReason::Code(ErrorCode::RateLimited));
    }
}
