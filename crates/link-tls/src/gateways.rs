//! The connections between regions, around the machines of [`iris_link::gateways`].

mod dialler;
mod edge;
mod owner;
mod packets;
mod relays;

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use iris_link::LinkedCore;
use iris_link::gateways::{LinkKind, Topology};
use iris_types::placement::VnodeCount;
use iris_types::{CellId, Format};

pub(crate) use self::edge::link_far_cells;
pub(crate) use self::owner::serve_gateway;
use self::packets::Packets;
use self::relays::Relays;
use crate::connection::{PeerError, Stream};
use crate::node::{Node, Thread};

/// A node of a deployment with several cells.
#[derive(Clone)]
pub struct RegionalNode {
    pub node: Node,
    pub topology: Topology,
    /// Id with which the nodes of each cell greet, in the order of the cells' numbers.
    pub cell_ids: Vec<[u8; 8]>,
}

/// The links of a core to the other cells, and its work as a gateway. Its threads stop when this value is dropped.
pub struct Gateway {
    role: Arc<Role>,
    packets: Arc<Packets>,
    relays: Arc<Relays>,
    _threads: [Thread; 2],
}

/// The facts that decide if a core is a gateway.
struct Role {
    own: RegionalNode,
    /// `true` once another node has used this core as a gateway. The configuration may list it under an address that the core does
    /// not know as its own, and another cell may get its new format first.
    is_asked: AtomicBool,
}

impl RegionalNode {
    /// Returns this node as it greets the cores of `cell`: with their id, so that it reaches no others.
    pub(crate) fn in_cell(&self, cell: CellId) -> Node {
        let id = self.cell_ids.get(usize::from(cell.0)).copied().unwrap_or_default();
        Node { cluster: Arc::new(id.into()), ..self.node.clone() }
    }
}

impl Role {
    fn uses_gateways(&self) -> bool {
        self.own.node.versions.required() >= Format::GATEWAYS
    }

    fn is_gateway(&self) -> bool {
        self.is_asked.load(Ordering::SeqCst) || self.uses_gateways() && self.own.topology.position().is_some()
    }
}

impl Gateway {
    /// Begins to link the core `own` to the other cells. The links follow the format that its node requires.
    ///
    /// # Errors
    /// The system's error if a thread cannot be started.
    pub fn start(own: RegionalNode, vnodes: VnodeCount) -> io::Result<Self> {
        let threads = [Thread::start("cell-packets", &own.node)?, Thread::start("gateway", &own.node)?];
        let role = Arc::new(Role { own, is_asked: AtomicBool::new(false) });
        let packets = Packets::start(Arc::clone(&role), &threads[0].tasks());
        let relays = Relays::start(Arc::clone(&role), vnodes, &threads[1].tasks());
        Ok(Self { role, packets, relays, _threads: threads })
    }

    /// Lets the gateway learn the other cores of its cell from `core`, as an edge does.
    pub fn follow_members(&self, core: &dyn LinkedCore) {
        core.connect_edge(self.relays.members());
    }

    /// Sends a packet to some core of the cell `to`. Never blocks. The packet is dropped if a queue is full or a link fails.
    pub fn send(&self, to: CellId, packet: Vec<u8>) {
        self.packets.send(to, packet);
    }

    /// Sends an announcement of generations to the cores that this one has to tell.
    pub fn announce(&self, message: &[u8]) {
        self.packets.announce(message);
    }

    /// Returns the other cells that packets cannot reach now.
    #[must_use]
    pub fn unlinked(&self) -> Vec<CellId> {
        self.packets.unlinked().iter().collect()
    }

    /// Returns the addresses of the cores in other cells with which this one works. `None` while the data have a format without
    /// gateways.
    #[must_use]
    pub fn partners(&self) -> Option<Vec<String>> {
        self.role.uses_gateways().then(|| self.packets.partners())
    }

    /// Returns `true` if this core works as a gateway.
    #[must_use]
    pub fn is_active(&self) -> bool {
        self.role.is_gateway()
    }

    /// Serves a connection of a node that uses this core as a gateway, until it ends.
    pub(crate) async fn serve(&self, node: &Node, kind: LinkKind, stream: Stream) -> PeerError {
        self.role.is_asked.store(true, Ordering::SeqCst);
        match kind {
            LinkKind::EdgeToGateway => self.relays.outward.serve(node, stream).await,
            LinkKind::BetweenGateways => self.relays.inward.serve(node, stream).await,
            LinkKind::CoreToGateway => self.packets.serve(node, stream).await,
            LinkKind::EdgeToCore | LinkKind::GatewayToOwner | LinkKind::BetweenCores => PeerError::Protocol,
        }
    }
}
