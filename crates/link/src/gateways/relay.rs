//! Passes frames between the links of a gateway. It renumbers routes and edges, and chooses no owner and knows no session.
//!
//! - Each route stands for one unbroken chain of links to one owner. When a link ends, its routes are withdrawn, and those of
//!   the next link get new numbers. So an edge treats a route like a link of its own.
//! - Frames keep their order, and none is repeated. One is dropped only if its route or edge has ended, or if it is a typing
//!   notice or gets `busy`.
//! - Each link has a queue of its own, and all links get credit at once. So a slow link holds up no other.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_server_limits::{
    CORES_MAX, EDGES_MAX, RELAY_QUEUE_BYTES, RELAY_QUEUES_BYTES_MAX, RELAYED_EDGES_MAX,
};
use iris_types::CellId;
use iris_types::placement::VnodeCount;
use iris_types::planted::{Bug, is_planted};
use iris_types::request::{ConnectionId, Request, RequestId};

use crate::frame::FrameError;
use crate::frame::relayed::{EdgeId, Relayed, RouteId};
use crate::frame::to_core::{FromEdge, read_message};
use crate::overload::usable;
use crate::routes::answer_id;
use crate::{LinkError, Routed, ToCore, ToEdge};

/// Id of an open link of a [`Relay`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PortId(u64);

/// Connects links that lead towards edges with links that lead towards owners. A gateway has two: one for the edges of its
/// region, and one for the owners of its cell. So no frame can run in a circle.
#[derive(Debug)]
pub struct Relay {
    vnodes: VnodeCount,
    /// Number of edges that one link may carry.
    edges_of_port_max: usize,
    ports: BTreeMap<PortId, Port>,
    /// The routes by the numbers that they have towards the edges.
    routes: BTreeMap<RouteId, Route>,
    /// The edges that have sent something, by the numbers that they have towards the owners.
    edges: BTreeMap<EdgeId, Edge>,
    /// Last number that a port, a route or an edge has got.
    last_number: u64,
    /// Bytes in the queues of all ports.
    queued_bytes: usize,
    /// Ports that have got something to send, or have to end, since [`Self::take_woken`].
    woken: BTreeSet<PortId>,
}

#[derive(Debug, Default)]
struct Port {
    /// Cell of the owners behind this link. `None` if it leads towards edges.
    cell: Option<CellId>,
    /// This relay's number for each route or edge of the link, by its number on the link.
    routes: BTreeMap<RouteId, RouteId>,
    edges: BTreeMap<EdgeId, EdgeId>,
    /// `true` if the routes of this link have an owner for each vnode.
    is_whole: bool,
    queue: VecDeque<Vec<u8>>,
    queued_bytes: usize,
}

#[derive(Debug)]
struct Route {
    port: PortId,
    /// Number of the route on the link of `port`.
    number: RouteId,
    cell: CellId,
    /// The owner's last list of vnodes and its last load, for links that open later.
    serving: Option<ToEdge>,
    load: Option<ToEdge>,
}

#[derive(Debug)]
struct Edge {
    port: PortId,
    /// Number of the edge on the link of `port`.
    number: EdgeId,
    /// Ports over which frames of this edge have left.
    used: BTreeSet<PortId>,
}

impl Relay {
    /// Returns the relay between the edges of this region and the gateways of other cells.
    #[must_use]
    pub fn outward(vnodes: VnodeCount) -> Self {
        Self { edges_of_port_max: 1, ..Self::inward(vnodes) }
    }

    /// Returns the relay between the gateways of other cells and the cores of this one.
    #[must_use]
    pub const fn inward(vnodes: VnodeCount) -> Self {
        Self {
            vnodes,
            edges_of_port_max: EDGES_MAX,
            ports: BTreeMap::new(),
            routes: BTreeMap::new(),
            edges: BTreeMap::new(),
            last_number: 0,
            queued_bytes: 0,
            woken: BTreeSet::new(),
        }
    }

    /// Returns the ports whose links have something new to do.
    pub fn take_woken(&mut self) -> BTreeSet<PortId> {
        std::mem::take(&mut self.woken)
    }

    pub(super) const fn vnodes(&self) -> VnodeCount {
        self.vnodes
    }

    /// Adds a link to owners in `cell`, or one towards edges, which is offered all routes.
    pub(super) fn open(&mut self, cell: Option<CellId>) -> PortId {
        let port = PortId(self.next_number());
        self.ports.insert(port, Port { cell, ..Port::default() });
        let mut offers = Vec::new();
        for (route, Route { cell, serving, load, .. }) in self.routes.iter().filter(|_| cell.is_none()) {
            let messages = serving.iter().chain(load).cloned();
            offers.extend(messages.map(|message| Relayed::Offer { route: *route, cell: *cell, message }));
        }
        offers.iter().for_each(|offer| self.send(port, offer));
        port
    }

    /// Removes a link, withdraws its routes, and tells the owners that its edges have ended.
    pub(super) fn close(&mut self, port: PortId) {
        let Some(closed) = self.ports.remove(&port) else { return }; // Its backlog has closed it.
        self.queued_bytes -= closed.queued_bytes;
        if closed.cell.is_some() {
            self.edges.values_mut().for_each(|edge| _ = edge.used.remove(&port));
        }
        closed.routes.into_values().for_each(|route| self.withdraw(route));
        closed.edges.into_values().for_each(|edge| self.end_edge(edge));
    }

    /// Returns `false` if the relay has given the link up, because too much waited for it.
    pub(super) fn is_open(&self, port: PortId) -> bool {
        self.ports.contains_key(&port)
    }

    /// Returns `true` if the link leads to an owner of each vnode.
    pub(super) fn is_whole(&self, port: PortId) -> bool {
        self.ports.get(&port).is_some_and(|port| port.is_whole)
    }

    /// Removes and returns the next frame to send over a link.
    pub(super) fn next(&mut self, port: PortId) -> Option<Vec<u8>> {
        let port = self.ports.get_mut(&port)?;
        let frame = port.queue.pop_front()?;
        port.queued_bytes -= memory_of(&frame);
        self.queued_bytes -= memory_of(&frame);
        Some(frame)
    }

    /// Processes a frame that has arrived over a link.
    pub(super) fn receive(&mut self, port: PortId, kind: u8, payload: &[u8]) -> Result<(), LinkError> {
        let frame = Relayed::read(kind, payload, self.vnodes)?;
        match (self.ports.get(&port).ok_or(LinkError::Backlog)?.cell, frame) {
            (Some(cell), Relayed::Offer { route, message, .. }) => {
                self.take_offer(port, route, cell, message)?
            }
            (Some(_), Relayed::Withdrawal { route }) => {
                if let Some(route) = self.ports.get_mut(&port).and_then(|port| port.routes.remove(&route)) {
                    self.withdraw(route);
                    self.check_whole(port);
                }
            }
            (Some(_), frame) => self.pass_to_edge(port, frame),
            (None, Relayed::Carried { route, edge, kind, payload }) => {
                self.pass_to_owner(port, route, edge, kind, payload)?;
            }
            (None, Relayed::EdgeEnded { edge }) => {
                if let Some(edge) = self.ports.get_mut(&port).and_then(|port| port.edges.remove(&edge)) {
                    self.end_edge(edge);
                }
            }
            (None, _) => return Err(FrameError::Kind(kind).into()),
        }
        self.limit_queues();
        Ok(())
    }

    /// Stores the vnodes or the load of a route, and passes them on to all edges.
    fn take_offer(
        &mut self,
        port: PortId,
        number: RouteId,
        cell: CellId,
        message: ToEdge,
    ) -> Result<(), LinkError> {
        let unused = RouteId(self.next_number());
        let routes = &mut self.ports.get_mut(&port).ok_or(LinkError::Backlog)?.routes;
        if routes.len() >= CORES_MAX && !routes.contains_key(&number) {
            return Err(LinkError::Crowded);
        }
        let route = *routes.entry(number).or_insert(unused);
        let stored =
            self.routes.entry(route).or_insert(Route { port, number, cell, serving: None, load: None });
        if matches!(message, ToEdge::Serving(_)) {
            stored.serving = Some(message.clone());
            self.check_whole(port);
        } else {
            stored.load = Some(message.clone());
        }
        self.send_to_all_edges(&Relayed::Offer { route, cell, message });
        Ok(())
    }

    fn withdraw(&mut self, route: RouteId) {
        self.routes.remove(&route);
        if !is_planted(Bug::RouteNotWithdrawn) {
            self.send_to_all_edges(&Relayed::Withdrawal { route });
        }
    }

    fn check_whole(&mut self, port: PortId) {
        let Some(port) = self.ports.get_mut(&port) else { return }; // The link has ended.
        let mut served = BTreeSet::new();
        for route in port.routes.values().filter_map(|route| self.routes.get(route)) {
            if let Some(ToEdge::Serving(list)) = &route.serving {
                served.extend(list.iter().map(|(vnode, _)| *vnode));
            }
        }
        port.is_whole = served.len() == self.vnodes.get() as usize;
    }

    fn end_edge(&mut self, edge: EdgeId) {
        let ended = self.edges.remove(&edge).filter(|_| !is_planted(Bug::EndedEdgeKept));
        for port in ended.into_iter().flat_map(|ended| ended.used) {
            self.send(port, &Relayed::EdgeEnded { edge });
        }
    }

    /// Passes on a frame for one edge, unless that has ended.
    fn pass_to_edge(&mut self, port: PortId, mut frame: Relayed<'_>) {
        let (route, edge) = match &mut frame {
            Relayed::Carried { route, edge, .. } | Relayed::Busy { route, edge, .. } => (Some(route), edge),
            Relayed::EdgeEnded { edge } => (None, edge),
            Relayed::Offer { .. } | Relayed::Withdrawal { .. } => return,
        };
        if let Some(route) = route {
            // A route that was never offered has no sessions.
            let Some(own) = self.ports.get(&port).and_then(|port| port.routes.get(route)) else { return };
            *route = *own;
        }
        if let Some(&Edge { port, number, .. }) = self.edges.get(edge) {
            *edge = number;
            self.send(port, &frame);
        }
    }

    /// Passes on a frame of an edge, or refuses it if the link to the owner or the one back is full.
    fn pass_to_owner(
        &mut self,
        from: PortId,
        route: RouteId,
        number: EdgeId,
        kind: u8,
        payload: &[u8],
    ) -> Result<(), LinkError> {
        // The withdrawal is on its way, and the edge will send the message again.
        let Some(&Route { port: to, number: onward, .. }) = self.routes.get(&route) else { return Ok(()) };
        let queued = |port| self.ports.get(&port).map_or(0, |port| port.queued_bytes);
        match admission(queued(from).max(queued(to)), kind, payload) {
            Admission::Passed => {
                let edge = self.edge_of(from, number, to)?;
                self.send(to, &Relayed::Carried { route: onward, edge, kind, payload });
            }
            Admission::Refused(session, id) => {
                self.send(from, &Relayed::Busy { route, edge: number, session, id })
            }
            Admission::Dropped => {}
        }
        Ok(())
    }

    /// Returns this relay's number for an edge of `port`, and records that the edge uses the port `to`.
    fn edge_of(&mut self, port: PortId, number: EdgeId, to: PortId) -> Result<EdgeId, LinkError> {
        let unused = EdgeId(self.next_number());
        let edges = &mut self.ports.get_mut(&port).ok_or(LinkError::Backlog)?.edges;
        let is_full = edges.len() >= self.edges_of_port_max || self.edges.len() >= RELAYED_EDGES_MAX;
        if is_full && !edges.contains_key(&number) {
            return Err(LinkError::Crowded);
        }
        let edge = *edges.entry(number).or_insert(unused);
        self.edges.entry(edge).or_insert(Edge { port, number, used: BTreeSet::new() }).used.insert(to);
        Ok(edge)
    }

    fn send(&mut self, port: PortId, frame: &Relayed<'_>) {
        let mut bytes = Vec::new();
        frame.put(&mut bytes);
        self.queue(port, bytes);
    }

    fn send_to_all_edges(&mut self, frame: &Relayed<'_>) {
        let mut bytes = Vec::new();
        frame.put(&mut bytes);
        let ports = self.ports.iter().filter(|(_, port)| port.cell.is_none());
        for port in ports.map(|(id, _)| *id).collect::<Vec<_>>() {
            self.queue(port, bytes.clone());
        }
    }

    fn queue(&mut self, id: PortId, frame: Vec<u8>) {
        if let Some(port) = self.ports.get_mut(&id) {
            port.queued_bytes += memory_of(&frame);
            self.queued_bytes += memory_of(&frame);
            port.queue.push_back(frame);
            self.woken.insert(id);
        }
    }

    /// Gives up the links with the longest queues while too much waits. Answers and pushes cannot be refused, and the edges
    /// recover from a lost link.
    fn limit_queues(&mut self) {
        while self.queued_bytes > RELAY_QUEUES_BYTES_MAX
            && let Some((&longest, _)) = self.ports.iter().max_by_key(|(_, port)| port.queued_bytes)
        {
            self.close(longest);
            self.woken.insert(longest);
        }
    }

    const fn next_number(&mut self) -> u64 {
        self.last_number += 1;
        self.last_number
    }
}

/// The fate of an edge's frame at a gateway.
enum Admission {
    Passed,
    Refused(ConnectionId, RequestId),
    Dropped,
}

/// Decides about an edge's frame while `queued_bytes` wait for one of its links. Messages that the edge would not repeat always
/// pass, and bulk requests leave room for those of people.
fn admission(queued_bytes: usize, kind: u8, payload: &[u8]) -> Admission {
    if queued_bytes < usable(RELAY_QUEUE_BYTES, true) {
        return Admission::Passed;
    }
    match read_message(kind, payload, 0) {
        Ok(FromEdge::Message { routed: Routed { message, .. }, .. })
            if queued_bytes >= usable(RELAY_QUEUE_BYTES, message.is_bulk()) =>
        {
            match (answer_id(&message), &message) {
                (Some(id), _) => Admission::Refused(message.session(), id),
                (None, ToCore::Request { request: Request::Typing { .. }, .. }) => Admission::Dropped,
                (None, _) => Admission::Passed,
            }
        }
        // The owner answers what this version cannot read.
        _ => Admission::Passed,
    }
}

fn memory_of(frame: &Vec<u8>) -> usize {
    size_of::<Vec<u8>>() + frame.capacity()
}
