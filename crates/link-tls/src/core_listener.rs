//! The listener of a core for edges and other cores.

use std::collections::VecDeque;
use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

use iris_link::frame::hello::Hello;
use iris_link::gateways::LinkKind;
use iris_link::{BetweenCores, CoreEnd, LinkError, LinkedCore, Routed, SharedWindows, ToEdge};
use iris_server_limits::{
    ACCEPT_PAUSE_MS, EDGES_MAX, HEALTH_NODES_MAX, INCOMING_CORES_MAX, LINK_HANDSHAKES_MAX,
    LINK_REFUSAL_LOG_MS, LOST_EDGE_MS_MAX,
};
use iris_types::Monotonic;
use iris_types::placement::VnodeCount;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Notify, Semaphore};
use tokio::task::AbortHandle;
use tokio::time::sleep;

use crate::connection::{self, End, PeerError, Stream};
use crate::gateways::{Gateway, serve_gateway};
use crate::handshakes::to_evict;
use crate::identity::{ALPN_OF_QUESTIONS, ALPN_OF_REPORTS};
use crate::join::{self, JoinHandler};
use crate::link_queue::LinkQueue;
use crate::names::NodeRole;
use crate::node::{Node, Tasks, Thread, lock};
use crate::question::{self, QuestionHandler, ReportHandler};
use crate::versions::{LinkedNode, Listing, Versions};

/// Configuration of a [`CoreListener`].
pub struct CoreListenerConfig {
    pub node: Node,
    pub vnodes: VnodeCount,
    pub core: Arc<dyn LinkedCore>,
    /// Callback for each message received from another core. It runs on the listener's thread, and must not block.
    pub on_message: Arc<dyn Fn(Vec<u8>) + Send + Sync>,
    pub on_question: QuestionHandler,
    pub on_report: ReportHandler,
}

/// Listener that accepts a core's connections from edges and other cores, and serves them on its own thread. They all
/// end when this value is dropped.
pub struct CoreListener {
    _thread: Thread,
    on_join: Arc<OnceLock<JoinHandler>>,
    gateway: Arc<OnceLock<Arc<Gateway>>>,
}

struct Shared {
    config: CoreListenerConfig,
    tasks: Tasks,
    /// Semaphore that limits the connections from edges to `EDGES_MAX`. `cores` does the same for those from cores.
    edges: Semaphore,
    cores: Semaphore,
    /// The same for the edges that use this core as their gateway, which have a second connection.
    gateway_edges: Semaphore,
    gateway: Arc<OnceLock<Arc<Gateway>>>,
    windows: SharedWindows,
    /// Semaphore that limits the exchanges of health reports, so that they never take the place of a link.
    reports: Semaphore,
    refusals: Mutex<Refusals>,
    on_join: Arc<OnceLock<JoinHandler>>,
}

/// Number of refused connections since the last log line about them, and the earliest time of the next line.
#[derive(Default)]
struct Refusals {
    count: u64,
    /// Number of the refused connections whose TLS handshake was aborted to make room for a newer one.
    evicted: u64,
    next_line_at: Monotonic,
}

impl CoreListener {
    /// Starts the listener's thread, which accepts connections on `socket`. The socket must be listening already.
    ///
    /// # Errors
    /// The system's error if the thread cannot be started.
    pub fn start(socket: std::net::TcpListener, config: CoreListenerConfig) -> io::Result<Self> {
        let thread = Thread::start("core-listener", &config.node)?;
        let tasks = thread.tasks();
        socket.set_nonblocking(true)?;
        let listener = {
            let _runtime = tasks.runtime.enter();
            TcpListener::from_std(socket)?
        };
        let edges = Semaphore::new(EDGES_MAX);
        let cores = Semaphore::new(INCOMING_CORES_MAX);
        let reports = Semaphore::new(HEALTH_NODES_MAX);
        let windows = SharedWindows::default();
        let on_join = Arc::default();
        let gateway = Arc::default();
        let shared = Shared {
            config,
            tasks: tasks.clone(),
            edges,
            cores,
            gateway_edges: Semaphore::new(EDGES_MAX),
            gateway: Arc::clone(&gateway),
            windows,
            reports,
            refusals: Mutex::default(),
            on_join: Arc::clone(&on_join),
        };
        tasks.spawn(Arc::new(shared).listen(listener));
        Ok(Self { _thread: thread, on_join, gateway })
    }

    /// Gives `gateway` the connections of nodes that use this core as one. They are refused before the first call.
    pub fn serve_as(&self, gateway: Arc<Gateway>) {
        self.gateway.get_or_init(|| gateway);
    }

    /// Gives requests for certificates to `handler`. They are refused before the first call. A further one has no effect.
    pub fn answer_joins(&self, handler: JoinHandler) {
        self.on_join.get_or_init(|| handler);
    }
}

impl Shared {
    async fn listen(self: Arc<Self>, listener: TcpListener) {
        let mut handshakes: VecDeque<(SocketAddr, AbortHandle)> = VecDeque::new();
        loop {
            let Ok((socket, address)) = listener.accept().await else {
                // The process has no descriptor left at the moment, or the other end has given up.
                sleep(Duration::from_millis(ACCEPT_PAUSE_MS)).await;
                continue;
            };
            handshakes.retain(|(_, handshake)| !handshake.is_finished());
            if handshakes.len() >= LINK_HANDSHAKES_MAX
                && let Some(position) = to_evict(handshakes.iter().map(|(from, _)| from.ip()))
                && let Some((from, handshake)) = handshakes.remove(position)
            {
                handshake.abort();
                self.log_refusal(from, &PeerError::Evicted);
            }
            handshakes.push_back((address, self.tasks.spawn(Arc::clone(&self).shake_hands(socket, address))));
        }
    }

    async fn shake_hands(self: Arc<Self>, socket: TcpStream, address: SocketAddr) {
        if let Err(error) = self.admit(socket, address).await {
            self.log_refusal(address, &error);
        }
    }

    /// Gives a new connection a task of its own, if it comes from a node. Anybody can ask for a certificate, so such a
    /// request counts as a handshake until its end, and can be evicted like one.
    async fn admit(self: &Arc<Self>, socket: TcpStream, address: SocketAddr) -> Result<(), PeerError> {
        let node = &self.config.node;
        let stream = connection::shake_hands(&node.identity, socket).await?;
        if join::is_join(&stream) {
            let handler = self.on_join.get().ok_or(PeerError::Protocol)?;
            return join::answer(&node.identity, stream, Arc::clone(handler)).await;
        }
        let (stream, role, name) = connection::accept(node, stream)?;
        self.tasks.spawn(Arc::clone(self).serve(stream, address, role, name));
        Ok(())
    }

    async fn serve(self: Arc<Self>, stream: Stream, address: SocketAddr, role: NodeRole, name: String) {
        let is_report = stream.get_ref().1.alpn_protocol() == Some(ALPN_OF_REPORTS);
        let kind = connection::kind_of(&stream);
        let (room, most) = match role {
            _ if is_report => (&self.reports, HEALTH_NODES_MAX),
            _ if kind == Some(LinkKind::EdgeToGateway) => (&self.gateway_edges, EDGES_MAX),
            NodeRole::Edge => (&self.edges, EDGES_MAX),
            NodeRole::Core => (&self.cores, INCOMING_CORES_MAX),
        };
        let Ok(place) = room.try_acquire() else {
            return self.log_refusal(address, &PeerError::TooMany(most));
        };
        if is_report {
            let handler = Arc::clone(&self.config.on_report);
            // The other node notices a failure, and asks again.
            let _ = question::answer(stream, Arc::new(move |report| handler(&name, report))).await;
            return;
        }
        if stream.get_ref().1.alpn_protocol() == Some(ALPN_OF_QUESTIONS) {
            if let Err(error) = question::answer(stream, Arc::clone(&self.config.on_question)).await {
                tracing::warn!("a question of the core {name} at {address} is not answered: {error}");
            }
            return;
        }
        let versions = &self.config.node.versions;
        let origin = Origin { versions, name: name.clone(), role, address, listing: None };
        let purpose = match kind {
            Some(LinkKind::EdgeToGateway | LinkKind::CoreToGateway) => ", for other regions,",
            Some(LinkKind::BetweenGateways | LinkKind::GatewayToOwner) => ", as a gateway,",
            Some(LinkKind::EdgeToCore | LinkKind::BetweenCores) | None => "",
        };
        let name = format!("the {role} {name}{purpose} at {address}");
        tracing::info!("{name} has connected");
        let CoreListenerConfig { node, vnodes, core, .. } = &self.config;
        let (error, mut ended) = match (kind, self.gateway.get()) {
            (Some(LinkKind::EdgeToCore), _) => self.serve_edge(stream, &name, origin).await,
            (Some(LinkKind::BetweenCores), _) => (self.serve_core(stream, origin).await, Vec::new()),
            (Some(LinkKind::GatewayToOwner), _) => serve_gateway(node, &**core, *vnodes, stream).await,
            (Some(kind), Some(gateway)) => (gateway.serve(node, kind, stream).await, Vec::new()),
            _ => (PeerError::Protocol, Vec::new()),
        };
        drop(place);
        tracing::info!("the connection of {name} has ended: {error}");
        // If the edge comes back in time, it registers its sessions anew, and nobody seems to be offline.
        sleep(Duration::from_millis(LOST_EDGE_MS_MAX)).await;
        self.config.core.submit_routed(&mut ended);
    }

    /// Serves an edge until its connection ends. Returns the reason, and a detach for each of the edge's sessions,
    /// which the caller has to submit to the core.
    async fn serve_edge(&self, stream: Stream, name: &str, origin: Origin<'_>) -> (PeerError, Vec<Routed>) {
        let CoreListenerConfig { node, vnodes, core, .. } = &self.config;
        let queue = Arc::new(LinkQueue::default());
        let edge = ConnectedEdge { core: &**core, number: core.connect_edge(Arc::clone(&queue) as _) };
        let (clock, now) = (node.clock)();
        let end = CoreEnd::with_window(node.greeter(), edge.number, *vnodes, self.windows.open(), clock, now);
        let (to_core, to_edge) = (Vec::new(), Vec::new());
        let mut link = FromEdge { config: &self.config, name, origin, end, queue: &queue, to_core, to_edge };
        let error = connection::run(node, stream, &mut link, &queue.wake).await;
        (error, link.end.end())
    }

    async fn serve_core(&self, stream: Stream, origin: Origin<'_>) -> PeerError {
        let node = &self.config.node;
        let (clock, now) = (node.clock)();
        let mut end =
            FromCore { config: &self.config, origin, end: BetweenCores::new(node.greeter(), clock, now) };
        connection::run(node, stream, &mut end, &Notify::new()).await
    }

    /// Counts a refused connection, and logs it at most once per `LINK_REFUSAL_LOG_MS`, so that an attacker cannot
    /// flood the log.
    fn log_refusal(&self, address: SocketAddr, error: &PeerError) {
        let (mut refusals, now) = (lock(&self.refusals), self.config.node.now());
        refusals.count += 1;
        refusals.evicted += u64::from(matches!(error, PeerError::Evicted));
        if now >= refusals.next_line_at {
            let Refusals { count, evicted, .. } = std::mem::take(&mut *refusals);
            refusals.next_line_at = now.plus_millis(LINK_REFUSAL_LOG_MS);
            tracing::warn!(count, evicted, "refused a connection from {address} at cluster.listen: {error}");
        }
    }
}

/// The node from which a connection comes. It is listed among the linked nodes from its greeting until this value is
/// dropped.
struct Origin<'a> {
    versions: &'a Versions,
    name: String,
    role: NodeRole,
    address: SocketAddr,
    listing: Option<Listing<'a>>,
}

impl Origin<'_> {
    /// Lists the node once it has greeted with `hello`. Fails if it does not know the format that is required by now.
    fn check(&mut self, hello: Option<&Hello>) -> Result<(), LinkError> {
        if let Some(hello) = hello.filter(|_| self.listing.is_none()) {
            self.listing = Some(self.versions.list(LinkedNode {
                name: self.name.clone(),
                role: self.role,
                address: self.address,
                build: hello.build,
                newest: hello.newest_format(),
            }));
        }
        self.versions.check(hello)
    }
}

/// Guard that removes an edge from the core when it is dropped.
struct ConnectedEdge<'a> {
    core: &'a dyn LinkedCore,
    number: u32,
}

impl Drop for ConnectedEdge<'_> {
    fn drop(&mut self) {
        self.core.disconnect_edge(self.number);
    }
}

/// The core's end of a connection from an edge.
struct FromEdge<'a> {
    config: &'a CoreListenerConfig,
    name: &'a str,
    origin: Origin<'a>,
    end: CoreEnd,
    queue: &'a LinkQueue,
    /// Scratch buffers for messages to the core (`to_core`) and to the edge (`to_edge`). They are empty between method
    /// calls, and kept only to reuse their memory.
    to_core: Vec<Routed>,
    to_edge: Vec<ToEdge>,
}

impl FromEdge<'_> {
    fn submit(&mut self, now: Monotonic) {
        self.end.take_messages(&mut self.to_core);
        if !self.to_core.is_empty() {
            self.config.core.submit_routed(&mut self.to_core);
            self.end.refuse(std::mem::take(&mut self.to_core), now);
        }
    }
}

impl End for FromEdge<'_> {
    fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        let has_greeted = self.end.edge().is_some();
        self.end.receive(bytes, now)?;
        if let Some(hello) = self.end.edge().filter(|_| !has_greeted) {
            self.config.node.compare_clocks(self.name, hello);
        }
        Ok(())
    }

    fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.origin.check(self.end.edge())?;
        self.submit(now);
        self.end.handle_deadline(now)
    }

    fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        // Otherwise the messages stay in the queue, whose length is limited.
        if self.end.wants_messages() {
            self.queue.take(&mut self.to_edge);
            self.end.send(&mut self.to_edge);
            self.submit(now);
        }
        self.end.transmit(out, now);
    }

    fn deadline(&self) -> Monotonic {
        self.end.deadline()
    }
}

/// The receiving end of a connection from another core.
struct FromCore<'a> {
    config: &'a CoreListenerConfig,
    origin: Origin<'a>,
    end: BetweenCores,
}

impl End for FromCore<'_> {
    fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        self.end.receive(bytes, now, &*self.config.on_message)
    }

    fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.origin.check(self.end.other())?;
        self.end.handle_deadline(now)
    }

    fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        self.end.transmit(out, now, || None);
    }

    fn deadline(&self) -> Monotonic {
        self.end.deadline()
    }
}
