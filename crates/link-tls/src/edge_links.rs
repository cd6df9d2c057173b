//! The links of an edge to all cores. This module opens the connections and moves messages over them. [`Routes`]
//! decides which core gets each message.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::atomic::{AtomicBool, AtomicU16, Ordering};
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

use iris_link::frame::hello::Hello;
use iris_link::{CoreLink, EdgeEnd, EdgeLink, LinkError, LinkId, Routes, ToCore, ToEdge, WithRoutes};
use iris_server_limits::{CORES_MAX, LINK_HEARTBEAT_MS};
use iris_types::load::Load;
use iris_types::placement::{Cells, VnodeCount};
use iris_types::{CellId, Format, Monotonic};
use tokio::sync::{Notify, watch};

use crate::connection::{self, End, PeerError, Retries, Stream};
use crate::names::NodeRole;
use crate::node::{Node, Tasks, Thread, lock};

/// The links of an edge to all cores. The event loops use it as their [`CoreLink`].
pub struct EdgeLinks {
    shared: Arc<Shared>,
    _thread: Thread,
}

/// State of the links of an edge, for operators.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LinkStatus {
    /// Number of open links: those on which the core's greeting has arrived.
    pub links: usize,
    /// Number of vnodes of the deployment. 0 until the first core has sent its greeting.
    pub vnodes: usize,
    pub vnodes_with_owner: usize,
}

struct Shared {
    node: Node,
    cells: Cells,
    tasks: Tasks,
    /// Function that tells the links to gateways that the routes have messages to send. Only a cell of another region has one.
    on_next: OnceLock<Box<dyn Fn() + Send + Sync>>,
    /// `true` once gateways have replaced the links to the cores.
    has_hung_up: AtomicBool,
    /// Queue to each event loop of this edge, indexed by the event loop's number.
    inboxes: Vec<Arc<dyn EdgeLink>>,
    /// Flag that becomes `true` when the first greeting of a core arrives.
    has_greeted: watch::Sender<bool>,
    /// Number of the newest format of the data that a core has reported.
    format: AtomicU16,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// Routes to the owners of the vnodes. `None` until a core's greeting has said how many vnodes there are.
    routes: Option<Routes>,
    links: BTreeMap<LinkId, Link>,
    /// Addresses of the cores that the configuration lists. The edge keeps connecting to them even if no core reports
    /// them.
    configured: Vec<String>,
    /// Addresses of the cores of the cluster, as the linked cores have reported them.
    members: BTreeSet<String>,
    /// Addresses of cores to which a task is connected, or tries to connect.
    dialled: BTreeSet<String>,
    /// Scratch buffer for the messages from `routes` to the event loops. They are then sorted into `batches`, which has
    /// one buffer per event loop. All are empty between calls of `Shared::change`.
    messages: Vec<ToEdge>,
    batches: Vec<Vec<ToEdge>>,
}

/// An open link to a core whose greeting has arrived.
struct Link {
    wake: Arc<Notify>,
    members: Arc<[String]>,
    /// Random id of the core's process, by which a second link to the same core is detected.
    process: [u8; 16],
    /// Channel that carries no messages and is closed when the link ends. `Shared::end_of_link` waits for that.
    open: watch::Sender<()>,
}

impl EdgeLinks {
    /// Begins to connect to the cores at the addresses `cores`, and later to the other cores that these report.
    /// `inboxes` has the queue of each event loop, in the order of their numbers.
    ///
    /// # Errors
    /// The system's error if the thread cannot be started.
    pub fn start(node: Node, cores: Vec<String>, inboxes: Vec<Arc<dyn EdgeLink>>) -> io::Result<Self> {
        Self::to_cell(node, Cells::SINGLE, cores, inboxes)
    }

    /// Does the same as [`Self::start`] for the own cell of `cells`, whose id `node` has to have.
    ///
    /// # Errors
    /// The system's error if the thread cannot be started.
    pub(crate) fn to_cell(
        node: Node,
        cells: Cells,
        cores: Vec<String>,
        inboxes: Vec<Arc<dyn EdgeLink>>,
    ) -> io::Result<Self> {
        let thread = Thread::start("edge-links", &node)?;
        let state = Mutex::new(State { batches: vec![Vec::new(); inboxes.len()], ..State::default() });
        let (tasks, has_greeted) = (thread.tasks(), watch::Sender::new(false));
        let format = AtomicU16::new(Format::FIRST.0);
        let on_next = OnceLock::new();
        let has_hung_up = AtomicBool::new(false);
        let shared = Arc::new(Shared {
            node,
            cells,
            tasks,
            on_next,
            has_hung_up,
            inboxes,
            has_greeted,
            format,
            state,
        });
        shared.tasks.spawn(Arc::clone(&shared).keep_deadlines());
        let links = Self { shared, _thread: thread };
        links.dial(cores);
        Ok(links)
    }

    /// Begins to connect to the cores at these addresses, and to those that they report.
    pub(crate) fn dial(&self, cores: Vec<String>) {
        let mut state = lock(&self.shared.state);
        state.configured = cores;
        self.shared.dial_new(&mut state);
    }

    /// Ends all links to cores for good, each within a heartbeat. The routes stay.
    pub(crate) fn hang_up(&self) {
        self.shared.has_hung_up.store(true, Ordering::SeqCst);
    }

    /// Creates the routes with as many vnodes as those of `other` have. `on_next` is called whenever they have messages to send.
    pub(crate) fn prepare_like(&self, other: &Self, on_next: Box<dyn Fn() + Send + Sync>) {
        self.shared.on_next.get_or_init(|| on_next);
        if let Some(vnodes) = other.read_routes(Routes::vnodes) {
            lock(&self.shared.state).routes.get_or_insert_with(|| self.shared.new_routes(vnodes));
        }
    }

    /// Runs `work`, which only takes messages to send, and so has to wake nobody.
    pub(crate) fn take_from_routes(&self, work: WithRoutes<'_>, now: Monotonic) {
        if let Some(routes) = &mut lock(&self.shared.state).routes {
            work(routes, now);
        }
    }

    /// Waits until the first greeting of any core has arrived. Until then the edge cannot route messages, because it
    /// learns the number of vnodes from that greeting.
    pub async fn first_greeting(&self) {
        // The sender lives as long as `self`.
        let _ = self.shared.has_greeted.subscribe().wait_for(|has_greeted| *has_greeted).await;
    }

    pub(crate) fn with_routes(&self, work: WithRoutes<'_>) {
        self.shared.change(work);
    }

    /// Returns the result of `read` for the routes, or `None` before the first greeting of a core.
    pub(crate) fn read_routes<R>(&self, read: impl FnOnce(&Routes) -> R) -> Option<R> {
        lock(&self.shared.state).routes.as_ref().map(read)
    }

    /// Returns the addresses of the cores to which this edge is linked, or tries to connect.
    #[must_use]
    pub fn addresses(&self) -> Vec<String> {
        lock(&self.shared.state).dialled.iter().cloned().collect()
    }

    #[must_use]
    pub fn status(&self) -> LinkStatus {
        let state = lock(&self.shared.state);
        state.routes.as_ref().map_or_else(LinkStatus::default, |routes| LinkStatus {
            links: state.links.len(),
            vnodes: routes.vnodes().get() as usize,
            vnodes_with_owner: routes.owned(),
        })
    }
}

impl CoreLink for EdgeLinks {
    fn submit(&self, batch: &mut Vec<ToCore>) {
        self.shared.change(|routes, now| routes.submit(batch, now));
    }

    fn room(&self) -> usize {
        let now = self.shared.node.now();
        self.read_routes(|routes| routes.room(now)).unwrap_or(usize::MAX)
    }

    fn format(&self) -> Format {
        Format(self.shared.format.load(Ordering::SeqCst))
    }

    fn highest_load(&self) -> Load {
        self.read_routes(Routes::highest_load).unwrap_or_default()
    }

    fn load_for(&self, message: &ToCore) -> Load {
        self.read_routes(|routes| routes.load_for(message)).unwrap_or_default()
    }

    fn register(&self, event_loop: u16, _: CellId, sessions: Vec<ToCore>) {
        self.shared.change(|routes, _| routes.register(event_loop, sessions));
    }
}

impl Shared {
    fn new_routes(&self, vnodes: VnodeCount) -> Routes {
        Routes::new(vnodes, self.inboxes.len() as u16).of_cell(self.cells)
    }

    fn has_hung_up(&self) -> bool {
        self.has_hung_up.load(Ordering::SeqCst)
    }

    /// Applies `change` to the routes, wakes the links that have messages to send, and delivers messages to the event
    /// loops. The lock is held throughout, so that messages are delivered in order. Does nothing before the first
    /// greeting of a core.
    fn change(&self, change: impl FnOnce(&mut Routes, Monotonic)) {
        let State { routes, links, messages, batches, .. } = &mut *lock(&self.state);
        let Some(routes) = routes else { return }; // No core has greeted yet.
        change(routes, self.node.now());
        links.iter().filter(|(id, _)| routes.has_next(**id)).for_each(|(_, link)| link.wake.notify_one());
        if let Some(on_next) = self.on_next.get().filter(|_| routes.has_any_next()) {
            on_next();
        }
        routes.take_messages(messages);
        for message in messages.drain(..) {
            match message.session() {
                None => batches.iter_mut().for_each(|batch| batch.push(message.clone())),
                Some(session) => {
                    if let Some(batch) = batches.get_mut(usize::from(session.event_loop)) {
                        batch.push(message);
                    }
                }
            }
        }
        for (inbox, batch) in self.inboxes.iter().zip(batches).filter(|(_, batch)| !batch.is_empty()) {
            inbox.deliver(batch);
        }
    }

    /// Calls `Routes::handle_deadline` in an endless loop, at least every `LINK_HEARTBEAT_MS`. A new deadline needs no
    /// wake-up, because it is always further away than that.
    async fn keep_deadlines(self: Arc<Self>) {
        loop {
            let mut pause_ms = LINK_HEARTBEAT_MS;
            self.change(|routes, now| {
                routes.handle_deadline(now);
                pause_ms = routes.deadline().map_or(pause_ms, |at| at.millis_since(now).min(pause_ms));
            });
            tokio::time::sleep(Duration::from_millis(pause_ms)).await;
        }
    }

    /// Starts a task that connects to each configured or reported address of a core, unless there is one already.
    fn dial_new(self: &Arc<Self>, state: &mut State) {
        for address in state.configured.iter().chain(&state.members) {
            if state.dialled.len() < CORES_MAX && state.dialled.insert(address.clone()) {
                self.tasks.spawn(Arc::clone(self).dial(address.clone()));
            }
        }
    }

    /// Keeps a link to the core at `address`, and connects again whenever it ends. Returns if the link has ended and
    /// the address is neither configured nor reported by a linked core.
    async fn dial(self: Arc<Self>, address: String) {
        let mut retries = Retries::new(&self.node);
        loop {
            let error = match connection::connect(&self.node, NodeRole::Edge, &address).await {
                Ok(stream) => self.run_link(stream, &address, &mut retries).await,
                Err(error) => error,
            };
            if self.has_hung_up() {
                return;
            }
            retries.pause(&address, &error).await;
            let mut state = lock(&self.state);
            if !state.configured.contains(&address) && !state.members.contains(&address) {
                state.dialled.remove(&address);
                return self.dial_new(&mut state);
            }
        }
    }

    async fn run_link(self: &Arc<Self>, stream: Stream, address: &str, retries: &mut Retries) -> PeerError {
        let (clock, now) = (self.node.clock)();
        let end = EdgeEnd::new(self.node.greeter(), self.inboxes.len() as u16, clock, now);
        let wake = Arc::new(Notify::new());
        let mut link = OpenLink { shared: self, address, end, wake: &wake, id: None, received: Vec::new() };
        let error = connection::run(&self.node, stream, &mut link, &wake).await;
        if let (PeerError::Link(LinkError::Duplicate), Some(hello)) = (&error, link.end.core()) {
            tracing::info!("the core at {address} is linked already, under another address");
            self.end_of_link(hello.process).await;
            return PeerError::Closed;
        }
        if let Some(id) = link.id {
            retries.reset();
            lock(&self.state).links.remove(&id);
            self.change(|routes, now| routes.link_lost(id, now));
        }
        error
    }

    /// Waits until the link to the core with the process id `process` has ended. Returns at once if there is no such
    /// link.
    async fn end_of_link(&self, process: [u8; 16]) {
        let open = lock(&self.state)
            .links
            .values()
            .find(|link| link.process == process)
            .map(|link| link.open.subscribe());
        if let Some(mut open) = open {
            // The only result is that the channel is closed.
            let _ = open.changed().await;
        }
    }

    /// Adds a link after its core's greeting has arrived, and returns the link's id. Fails if that core is linked
    /// already, or if it has another number of vnodes than the first core.
    fn add_link(
        &self,
        &Hello { process, cluster, versions: (required, _), .. }: &Hello,
        vnodes: VnodeCount,
        wake: Arc<Notify>,
    ) -> Result<LinkId, LinkError> {
        // This link may have begun before another one told the edge its cluster.
        if cluster.is_some_and(|cluster| *self.node.cluster.get_or_init(|| cluster) != cluster) {
            return Err(LinkError::OtherCluster);
        }
        let mut state = lock(&self.state);
        if state.links.values().any(|link| link.process == process) {
            return Err(LinkError::Duplicate);
        }
        let routes = state.routes.get_or_insert_with(|| self.new_routes(vnodes));
        if routes.vnodes() != vnodes {
            return Err(LinkError::Placement);
        }
        let id = routes.new_link();
        state.links.insert(id, Link { wake, members: Arc::new([]), process, open: watch::Sender::new(()) });
        // The first clients come before the first message of the core.
        self.format.fetch_max(required.into(), Ordering::SeqCst);
        self.has_greeted.send_replace(true);
        Ok(id)
    }

    /// Records the addresses of cores that the core at link `id` has reported, and connects to new ones. The edge keeps
    /// connecting to an address as long as any linked core reports it.
    fn set_members(self: &Arc<Self>, id: LinkId, members: &Arc<[String]>) {
        let mut state = lock(&self.state);
        if let Some(link) = state.links.get_mut(&id) {
            link.members = Arc::clone(members);
        }
        state.members = state.links.values().flat_map(|link| link.members.iter().cloned()).collect();
        self.dial_new(&mut state);
    }
}

/// The edge's end of one connection to a core.
struct OpenLink<'a> {
    shared: &'a Arc<Shared>,
    address: &'a str,
    end: EdgeEnd,
    wake: &'a Arc<Notify>,
    /// Number of this link in the routes. `None` until the core's greeting has arrived.
    id: Option<LinkId>,
    /// Scratch buffer for messages decoded from the core. It is empty between calls of `receive`.
    received: Vec<ToEdge>,
}

impl End for OpenLink<'_> {
    fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        self.end.receive(bytes, now, &mut self.received)?;
        if let (None, Some(vnodes), Some(hello)) = (self.id, self.end.vnodes(), self.end.core()) {
            self.id = Some(self.shared.add_link(hello, vnodes, Arc::clone(self.wake))?);
            tracing::info!("linked to the core at {}", self.address);
            self.shared.node.compare_clocks(self.address, hello);
        }
        let Some(id) = self.id else { return Ok(()) }; // The greeting is not complete.
        for message in &self.received {
            match message {
                ToEdge::Cores(members) => self.shared.set_members(id, members),
                ToEdge::Format(format) => _ = self.shared.format.fetch_max(format.0, Ordering::SeqCst),
                _ => {}
            }
        }
        self.shared
            .change(|routes, now| self.received.drain(..).for_each(|one| routes.receive(id, one, now)));
        Ok(())
    }

    fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        if self.shared.has_hung_up() {
            return Err(LinkError::Superseded);
        }
        self.end.handle_deadline(now)
    }

    fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        let mut state = lock(&self.shared.state);
        self.end.transmit(out, now, || state.routes.as_mut()?.next(self.id?));
    }

    fn deadline(&self) -> Monotonic {
        self.end.deadline()
    }
}
