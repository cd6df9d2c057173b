//! A running edge: its routes to all cells, and its connections.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use iris_link::gateways::{CellSet, GatewayChoice, GatewayEnd, LinkKind, Peer, Topology};
use iris_link::{EdgeEnd, LinkError, LinkId, Routes, ToCore, ToEdge, WithRoutes, submit_to_cells};
use iris_types::placement::Cells;
use iris_types::{CellId, Epoch, Monotonic, VnodeId};

use super::process::{Link, SocketId, Sockets, States, wall};
use super::world::Shape;

/// Id of all processes. Only the threads of the product compare them.
const PROCESS: [u8; 16] = [2; 16];

pub(super) struct EdgeNode {
    cells: Cells,
    far: CellSet,
    /// The gateways of the own region, from which the edge learns its other cores.
    listed: Vec<Peer>,
    choice: GatewayChoice,
    routes: AllRoutes,
    ends: BTreeMap<SocketId, End>,
    awake: BTreeSet<SocketId>,
    /// Numbers of the people who are connected here.
    pub(super) people: BTreeSet<usize>,
}

/// The routes to each cell.
struct AllRoutes {
    routes: Vec<Routes>,
    /// Cells whose routes may have something to pass on.
    changed: BTreeSet<CellId>,
}

enum End {
    Core { end: EdgeEnd, cell: CellId, link: LinkId, members: Arc<[String]> },
    Gateway(GatewayEnd),
}

impl AllRoutes {
    fn change(&mut self, cell: CellId) -> &mut Routes {
        self.changed.insert(cell);
        &mut self.routes[usize::from(cell.0)]
    }

    fn changing(&mut self, now: Monotonic) -> impl FnMut(CellId, WithRoutes<'_>) {
        move |cell, work| work(self.change(cell), now)
    }
}

impl EdgeNode {
    pub(super) fn new(shape: Shape, topology: Topology) -> Self {
        let routes_to = |cell| Routes::new(shape.vnode_count(), 1).of_cell(shape.cells_of(CellId(cell)));
        Self {
            cells: shape.cells_of(topology.own()),
            far: topology.far_cells(),
            listed: topology.gateways(topology.near_cells()),
            choice: topology.edge_choice(),
            routes: AllRoutes {
                routes: (0..shape.cells()).map(routes_to).collect(),
                changed: BTreeSet::new(),
            },
            ends: BTreeMap::new(),
            awake: BTreeSet::new(),
            people: BTreeSet::new(),
        }
    }

    /// Passes a message to the routes of `cell`, or to those that the product chooses. Returns `false` if they have no room.
    pub(super) fn submit(&mut self, cell: Option<CellId>, message: ToCore, now: Monotonic) -> bool {
        let mut batch = vec![message];
        match cell {
            Some(cell) => self.routes.change(cell).submit(&mut batch, now),
            None => submit_to_cells(self.cells, &mut batch, self.routes.changing(now)),
        }
        batch.is_empty()
    }

    pub(super) fn register(&mut self, cell: CellId, sessions: Vec<ToCore>) {
        self.routes.change(cell).register(0, sessions);
    }

    pub(super) fn epoch_of(&self, cell: CellId, vnode: VnodeId) -> Option<Epoch> {
        self.routes.routes[usize::from(cell.0)].epoch_of(vnode)
    }

    /// Returns `true` if each vnode of each cell has an owner.
    pub(super) fn reaches_all(&self) -> bool {
        self.routes.routes.iter().all(|routes| routes.owned() == routes.vnodes().get() as usize)
    }

    /// Wakes the sockets that have messages to send, and returns the messages for the people.
    pub(super) fn take_messages(&mut self) -> Vec<ToEdge> {
        let mut messages = Vec::new();
        for changed in std::mem::take(&mut self.routes.changed) {
            let routes = &mut self.routes.routes[usize::from(changed.0)];
            routes.take_messages(&mut messages);
            for (socket, end) in self.ends.iter_mut().filter(|_| routes.has_any_next()) {
                match end {
                    End::Core { cell, link, .. } if *cell == changed && routes.has_next(*link) => {}
                    End::Core { .. } => continue,
                    End::Gateway(end) => end.wake(CellSet::of(changed)),
                }
                self.awake.insert(*socket);
            }
        }
        messages
    }
}

impl Sockets for EdgeNode {
    fn wanted(&mut self, states: States<'_>, now: Monotonic) -> BTreeSet<Link> {
        for cell in (0..self.cells.count()).map(CellId) {
            if self.routes.routes[usize::from(cell.0)].deadline().is_some_and(|at| at <= now) {
                self.routes.change(cell).handle_deadline(now);
            }
        }
        self.choice.update(|peer| states(LinkKind::EdgeToGateway, peer), now);
        let mut cores: BTreeSet<(CellId, &String)> =
            self.listed.iter().map(|peer| (peer.cell, &peer.address)).collect();
        for end in self.ends.values() {
            if let End::Core { cell, members, .. } = end {
                cores.extend(members.iter().map(|address| (*cell, address)));
            }
        }
        let direct = cores
            .into_iter()
            .map(|(cell, address)| (LinkKind::EdgeToCore, Peer { cell, address: address.clone() }));
        direct.chain(self.choice.wanted().map(|peer| (LinkKind::EdgeToGateway, peer.clone()))).collect()
    }

    fn open(&mut self, socket: SocketId, (kind, peer): &Link, now: Monotonic) {
        let end = if *kind == LinkKind::EdgeToGateway {
            End::Gateway(GatewayEnd::new(PROCESS, self.far, wall(now), now))
        } else {
            let link = self.routes.change(peer.cell).new_link();
            End::Core {
                end: EdgeEnd::new(PROCESS, 1, wall(now), now),
                cell: peer.cell,
                link,
                members: Arc::default(),
            }
        };
        self.ends.insert(socket, end);
    }

    fn receive(
        &mut self,
        socket: SocketId,
        bytes: &[u8],
        now: Monotonic,
    ) -> Result<Option<CellSet>, LinkError> {
        match self.ends.get_mut(&socket).ok_or(LinkError::Silent)? {
            End::Core { end, cell, link, members } => {
                let mut messages = Vec::new();
                end.receive(bytes, now, &mut messages)?;
                for message in messages {
                    match message {
                        ToEdge::Cores(addresses) => *members = addresses,
                        message => self.routes.change(*cell).receive(*link, message, now),
                    }
                }
                Ok(end.core().map(|_| CellSet::of(*cell)))
            }
            End::Gateway(end) => {
                end.receive(bytes, now)?;
                end.deliver(self.routes.changing(now));
                Ok(end.reach())
            }
        }
    }

    fn transmit(
        &mut self,
        socket: SocketId,
        out: &mut Vec<u8>,
        now: Monotonic,
    ) -> Result<Monotonic, LinkError> {
        let routes = &mut self.routes.routes;
        match self.ends.get_mut(&socket).ok_or(LinkError::Silent)? {
            End::Core { end, cell, link, .. } => {
                end.handle_deadline(now)?;
                end.transmit(out, now, || routes[usize::from(cell.0)].next(*link));
                Ok(end.deadline())
            }
            End::Gateway(end) => {
                end.handle_deadline(now)?;
                end.transmit(out, now, |cell, work| work(&mut routes[usize::from(cell.0)], now));
                Ok(end.deadline())
            }
        }
    }

    fn close(&mut self, socket: SocketId, now: Monotonic) {
        match self.ends.remove(&socket) {
            Some(End::Core { cell, link, .. }) => self.routes.change(cell).link_lost(link, now),
            Some(End::Gateway(mut end)) => end.close(self.routes.changing(now)),
            None => {}
        }
    }

    fn next_awake(&mut self) -> Option<SocketId> {
        self.awake.pop_first()
    }
}
