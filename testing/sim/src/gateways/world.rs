//! The nodes, the clock and the event queue of one world.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use iris_link::gateways::{LinkKind, ListedCell, Peer, Topology};
use iris_store::Engine;
use iris_store::memory::MemoryEngine;
use iris_types::placement::{Cells, VnodeCount};
use iris_types::{CellId, Monotonic};
use iris_worker::{
    Call, CallId, Input, MemberConfig, Pacing, Placement, SharedCache, Worker, WorkerConfig, WorkerIndex,
    WorkerLimits, execute, member_index,
};

use super::core_node::{CoreNode, CoreOutput};
use super::edge_node::EdgeNode;
use super::network::{Dialled, Network};
use super::people::People;
use super::process::{Link, SocketId, Sockets, wall};

/// Milliseconds between two looks of a node at its links, and of the people at their connections.
pub(super) const POLL_MS: u64 = 250;
/// Milliseconds after which a worker flushes what it has committed.
pub(super) const FLUSH_INTERVAL_MS: u64 = 8_000;

/// The size of a deployment.
#[derive(Clone, Copy, Debug)]
pub struct Shape {
    pub regions: u16,
    pub cells_of_region: u16,
    pub cores_of_cell: u16,
    /// Number of a cell's first cores that are gateways.
    pub gateways_of_cell: u16,
    pub edges_of_region: u16,
    pub vnodes: u32,
    /// `true` if the cores link as they do once some cell has a second generation.
    pub has_announcement: bool,
}

pub(super) struct World {
    pub(super) shape: Shape,
    pub(super) now: u64,
    pub(super) random: fastrand::Rng,
    events: BTreeMap<u64, VecDeque<Event>>,
    /// The cores, cell by cell, and then the edges.
    pub(super) nodes: Vec<Node>,
    /// Index of each core, by its address.
    pub(super) addresses: BTreeMap<String, usize>,
    pub(super) engines: Vec<Engine>,
    cache: SharedCache,
    pub(super) network: Network,
    pub(super) people: People,
    pub(super) faults: Vec<String>,
    problem: Option<String>,
}

/// An edge or a core, with all processes that it has one after the other.
pub(super) struct Node {
    /// Name of the node. That of a core is also its address.
    pub(super) name: String,
    pub(super) region: u16,
    pub(super) is_edge: bool,
    pub(super) topology: Topology,
    pub(super) process: Option<Process>,
    /// Number of processes that have ended. Their events are ignored.
    life: u32,
    pub(super) dialled: BTreeMap<Link, Dialled>,
    /// Bytes sent and received.
    pub(super) link_bytes: u64,
    pub(super) engine_calls: u64,
    /// `true` if the worker has a reason to stop.
    pub(super) may_stop: bool,
}

pub(super) enum Process {
    Core(Box<CoreNode>),
    Edge(Box<EdgeNode>),
}

pub(super) enum Event {
    /// Bytes arrive at a socket. No bytes mean that the other end has closed.
    Arrival(SocketId, Vec<u8>),
    SocketTimer(SocketId),
    /// An event for a node's process with this number.
    Node(usize, u32, NodeEvent),
    People,
}

pub(super) enum NodeEvent {
    Start,
    Poll,
    Tick,
    Call(CallId, Box<Call>),
}

impl Shape {
    pub(super) const fn cells(self) -> u16 {
        self.regions * self.cells_of_region
    }

    pub(super) fn vnode_count(self) -> VnodeCount {
        VnodeCount::new(self.vnodes).unwrap_or_else(|| unreachable!("a few vnodes"))
    }

    pub(super) fn cells_of(self, own: CellId) -> Cells {
        Cells::new(own, self.cells(), self.vnode_count()).unwrap_or_else(|| unreachable!("at most 64 cells"))
    }
}

impl Node {
    fn new(name: String, region: u16, topology: Topology) -> Self {
        Self {
            name,
            region,
            is_edge: topology.addresses().is_empty(),
            topology,
            process: None,
            life: 0,
            dialled: BTreeMap::new(),
            link_bytes: 0,
            engine_calls: 0,
            may_stop: false,
        }
    }

    pub(super) fn sockets(&mut self) -> Option<&mut dyn Sockets> {
        Some(match self.process.as_mut()? {
            Process::Core(core) => &mut core.sockets,
            Process::Edge(edge) => &mut **edge,
        })
    }

    pub(super) fn core(&mut self) -> Option<&mut CoreNode> {
        if let Some(Process::Core(core)) = &mut self.process { Some(core) } else { None }
    }

    pub(super) fn edge(&mut self) -> Option<&mut EdgeNode> {
        if let Some(Process::Edge(edge)) = &mut self.process { Some(edge) } else { None }
    }

    pub(super) fn is_gateway(&self) -> bool {
        self.topology.position().is_some()
    }
}

impl World {
    /// Returns a world in which no node runs yet.
    pub(super) fn new(shape: Shape, random: fastrand::Rng) -> Self {
        let core_name = |cell: u16, number: u16| format!("core-{cell:02}-{number}");
        let listed = |cell: u16| ListedCell {
            region: (cell / shape.cells_of_region).to_string(),
            gateways: (0..shape.gateways_of_cell).map(|number| core_name(cell, number)).collect(),
        };
        let cells: Arc<[ListedCell]> = (0..shape.cells()).map(listed).collect();
        let mut nodes: Vec<Node> = Vec::new();
        for cell in 0..shape.cells() {
            for name in (0..shape.cores_of_cell).map(|number| core_name(cell, number)) {
                let topology = Topology::new(Arc::clone(&cells), CellId(cell), &name, vec![name.clone()]);
                nodes.push(Node::new(name, cell / shape.cells_of_region, topology));
            }
        }
        let addresses = nodes.iter().enumerate().map(|(index, node)| (node.name.clone(), index)).collect();
        for region in 0..shape.regions {
            for number in 0..shape.edges_of_region {
                let name = format!("edge-{region:02}-{number}");
                let cell = CellId(region * shape.cells_of_region + number % shape.cells_of_region);
                let topology = Topology::new(Arc::clone(&cells), cell, &name, Vec::new());
                nodes.push(Node::new(name, region, topology));
            }
        }
        Self {
            shape,
            now: 0,
            random,
            events: BTreeMap::from([(0, VecDeque::from([Event::People]))]),
            nodes,
            addresses,
            engines: (0..shape.cells()).map(|_| MemoryEngine::new().engine()).collect(),
            cache: SharedCache::new(64 << 20),
            network: Network::default(),
            people: People::default(),
            faults: Vec::new(),
            problem: None,
        }
    }

    pub(super) const fn clock(&self) -> Monotonic {
        Monotonic(self.now)
    }

    pub(super) fn cores(&self) -> std::ops::Range<usize> {
        0..self.addresses.len()
    }

    pub(super) fn edges(&self) -> std::ops::Range<usize> {
        self.addresses.len()..self.nodes.len()
    }

    pub(super) fn schedule(&mut self, at: u64, event: Event) {
        self.events.entry(at).or_default().push_back(event);
    }

    pub(super) fn schedule_for(&mut self, node: usize, after_ms: u64, event: NodeEvent) {
        self.schedule(self.now + after_ms, Event::Node(node, self.nodes[node].life, event));
    }

    /// Records a problem, which ends the run.
    pub(super) fn fail(&mut self, problem: &str) {
        self.problem.get_or_insert_with(|| format!("at {} ms: {problem}", self.now));
    }

    /// Handles the events of the next `millis`.
    pub(super) fn run_for(&mut self, millis: u64) -> Result<(), String> {
        let end = self.now + millis;
        while self.problem.is_none()
            && let Some(first) = self.events.first_entry().filter(|first| *first.key() <= end)
        {
            self.now = *first.key();
            first.remove().into_iter().for_each(|event| self.handle(event));
        }
        self.now = end;
        self.problem.clone().map_or(Ok(()), Err)
    }

    /// Runs until `check` passes. Fails with its reason if that takes longer than `millis`.
    pub(super) fn run_until(
        &mut self,
        millis: u64,
        check: impl Fn(&mut Self) -> Result<(), String>,
    ) -> Result<(), String> {
        let end = self.now + millis;
        while let Err(reason) = check(self) {
            if self.now >= end {
                self.fail(&reason);
            }
            self.run_for(2 * POLL_MS)?;
        }
        Ok(())
    }

    fn handle(&mut self, event: Event) {
        match event {
            Event::Arrival(socket, bytes) => self.arrive(socket, &bytes),
            Event::SocketTimer(socket) => self.socket_timer(socket),
            Event::Node(node, life, event) if life == self.nodes[node].life => self.handle_for(node, event),
            Event::Node(..) => {}
            Event::People => {
                self.poll_people();
                self.schedule(self.now + POLL_MS, Event::People);
            }
        }
    }

    fn handle_for(&mut self, index: usize, event: NodeEvent) {
        let now = self.clock();
        let node = &mut self.nodes[index];
        let engine = &self.engines[usize::from(node.topology.own().0)];
        match event {
            NodeEvent::Start => self.start(index),
            NodeEvent::Poll => {
                self.keep_links(index);
                self.schedule_for(index, POLL_MS, NodeEvent::Poll);
            }
            NodeEvent::Tick => node.core().into_iter().for_each(|core| core.tick(now)),
            NodeEvent::Call(call, work) => {
                node.engine_calls += 1;
                let result = execute(*work, engine, &self.cache);
                if let Some(core) = node.core() {
                    core.handle(Input::Done { call, result }, now);
                }
            }
        }
        self.settle(index);
    }

    pub(super) fn start(&mut self, index: usize) {
        let node = &self.nodes[index];
        if node.is_edge {
            let edge = EdgeNode::new(self.shape, node.topology.clone());
            return self.launch(index, Process::Edge(Box::new(edge)));
        }
        match member_index(&self.engines[usize::from(node.topology.own().0)], &node.name, wall(self.clock()))
        {
            Ok(member) => self.start_core_as(index, member),
            Err(error) => self.fail(&format!("a core cannot join: {error}")),
        }
    }

    /// Starts a core that has got the register `member` for its name.
    pub(super) fn start_core_as(&mut self, index: usize, member: WorkerIndex) {
        let mut seed = [0; 32];
        self.random.fill(&mut seed);
        let Node { name, topology, .. } = &self.nodes[index];
        let config = WorkerConfig {
            vnodes: self.shape.vnode_count(),
            cells: self.shape.cells_of(topology.own()),
            placement: Placement::spread(1),
            index: member,
            limits: WorkerLimits {
                pacing: Pacing::DATABASE,
                flush_interval_ms: FLUSH_INTERVAL_MS,
                ..WorkerLimits::default()
            },
            seed,
        };
        let heartbeat_ms = iris_server_limits::HEARTBEAT_MS;
        let member = MemberConfig { name: name.clone(), address: name.clone(), weight: 1, heartbeat_ms };
        let worker = Worker::join(config, member, wall(self.clock()), self.clock())
            .with_block_cache(self.cache.clone());
        let core = CoreNode::new(worker, self.shape, topology.clone());
        self.launch(index, Process::Core(Box::new(core)));
    }

    fn launch(&mut self, index: usize, process: Process) {
        self.nodes[index].process = Some(process);
        let phase_ms = self.random.u64(..POLL_MS);
        self.schedule_for(index, phase_ms, NodeEvent::Poll);
        self.settle(index);
    }

    /// Ends the process of a node, and starts the next after `down_ms`.
    pub(super) fn kill(&mut self, index: usize, down_ms: u64) {
        let node = &mut self.nodes[index];
        node.process = None;
        node.life += 1;
        node.may_stop = false;
        node.dialled.clear();
        self.close_sockets_of(index);
        self.lose_people_of(index);
        self.schedule_for(index, down_ms, NodeEvent::Start);
    }

    /// Carries out all work of a node that is due.
    pub(super) fn settle(&mut self, index: usize) {
        loop {
            self.settle_core(index);
            self.settle_edge(index);
            // The node has nothing more to send.
            let Some(socket) = self.nodes[index].sockets().and_then(Sockets::next_awake) else { break };
            self.serve(socket);
        }
    }

    fn settle_core(&mut self, index: usize) {
        let now = self.clock();
        for output in self.nodes[index].core().map(|core| core.turn(now)).unwrap_or_default() {
            match output {
                CoreOutput::Call(id, call) => {
                    let delay_ms = self.random.u64(1..=3);
                    self.schedule_for(index, delay_ms, NodeEvent::Call(id, call));
                }
                CoreOutput::TickAfter(millis) => self.schedule_for(index, millis, NodeEvent::Tick),
                CoreOutput::Answered(answer) => _ = self.people.answers.insert(answer),
                CoreOutput::Revoked(person) => self.people.all[person].revoked_at = Some(self.now),
                CoreOutput::Ended(_) if self.nodes[index].may_stop => return self.kill(index, 3_000),
                CoreOutput::Ended(reason) => {
                    return self.fail(&format!("{} stops without cause: {reason}", self.nodes[index].name));
                }
            }
        }
    }

    /// Fails unless all cores run, and each cell's vnodes are where they belong.
    pub(super) fn check_cells(&mut self) -> Result<(), String> {
        for index in self.cores() {
            let members = usize::from(self.shape.cores_of_cell);
            if !self.nodes[index].core().is_some_and(|core| core.is_settled_among(members)) {
                return Err(format!("the vnodes of {} do not come to rest", self.nodes[index].name));
            }
        }
        Ok(())
    }

    /// Fails unless each node has opened exactly the links that its topology names.
    pub(super) fn check_links(&mut self) -> Result<(), String> {
        let peer = |node: &Node| Peer { cell: node.topology.own(), address: node.name.clone() };
        let cores: Vec<Peer> = self.nodes[self.cores()].iter().map(peer).collect();
        for Node { name, is_edge, topology, dialled, .. } in &self.nodes {
            let planned = if *is_edge {
                topology.links_of_edge(&cores)
            } else {
                topology.links_of_core(&cores, self.shape.has_announcement)
            };
            let is_within_cell =
                |(kind, peer): &Link| *kind == LinkKind::BetweenCores && peer.cell == topology.own();
            let open = dialled.iter().filter(|(link, dialled)| dialled.is_open() && !is_within_cell(link));
            let open: BTreeSet<Link> = open.map(|(link, _)| link.clone()).collect();
            if let Some(link) = open.symmetric_difference(&planned).next() {
                return Err(format!("the links differ from the topology: {name} and {link:?}"));
            }
        }
        Ok(())
    }
}
