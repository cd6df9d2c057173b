//! The connections of a running core, also as a gateway.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use iris_link::gateways::{
    CellSet, Duties, EdgeNumbers, GatewayChoice, LinkKind, LinkState, OwnerEnd, PacketEnd, PacketPaths, Peer,
    PortId, Relay, RelayEnd, Topology, address_packet,
};
use iris_link::{BetweenCores, CoreEnd, LinkError, Routed, ToEdge};
use iris_server_limits::LOST_EDGE_MS_MAX;
use iris_types::placement::VnodeCount;
use iris_types::{CellId, Monotonic};
use iris_worker::ServedVnodes;

use super::process::{Link, SocketId, Sockets, States, wall};
use super::world::Shape;

/// Id of all processes. Only the threads of the product compare them.
const PROCESS: [u8; 16] = [1; 16];
/// Indexes of a gateway's two relays.
const OUTWARD: usize = 0;
const INWARD: usize = 1;

pub(super) struct CoreSockets {
    topology: Topology,
    vnodes: VnodeCount,
    duties: Duties,
    ends: BTreeMap<SocketId, End>,
    awake: BTreeSet<SocketId>,
    /// Messages and packets for the worker.
    pub(super) from_edges: Vec<Routed>,
    pub(super) from_cores: Vec<Vec<u8>>,
    edges: Edges,
    /// Detaches of the sessions of lost links, with the times at which they are due.
    detaches: VecDeque<(Monotonic, Vec<Routed>)>,
    serving: ServedVnodes,
    members: Arc<[String]>,
    relays: [Relay; 2],
    ports: BTreeMap<(usize, PortId), SocketId>,
    partners: Vec<GatewayChoice>,
    paths: PacketPaths,
    /// The packets that wait for each link, and the link's socket.
    queues: BTreeMap<Link, (VecDeque<Vec<u8>>, Option<SocketId>)>,
    /// Links to the members that have ever got a packet.
    member_links: BTreeSet<Link>,
    /// Open links to owners. They stay until they end, also if the owner has left.
    owner_links: BTreeMap<SocketId, Link>,
}

enum End {
    Edge(CoreEnd, u32),
    Gateway(OwnerEnd),
    Relay(RelayEnd, usize),
    /// The end that sends packets.
    Sender(PacketEnd, Link),
    /// The end that passes on the packets of a core of this cell.
    Transit(PacketEnd),
    Receiver(BetweenCores),
}

/// The socket of each edge that is connected, by its number.
#[derive(Default)]
struct Edges {
    sockets: BTreeMap<u32, SocketId>,
    last_number: u32,
    /// Socket over which new edges arrive.
    arriving: SocketId,
}

impl EdgeNumbers for Edges {
    fn connect(&mut self) -> u32 {
        self.last_number += 1;
        self.sockets.insert(self.last_number, self.arriving);
        self.last_number
    }

    fn disconnect(&mut self, edge: u32) {
        self.sockets.remove(&edge);
    }
}

impl CoreSockets {
    pub(super) fn new(shape: Shape, topology: Topology) -> Self {
        let is_gateway = topology.position().is_some();
        let duties = Duties { uses_gateways: true, is_gateway, has_announcement: shape.has_announcement };
        let others = topology.other_cells().iter().filter(|_| is_gateway);
        let vnodes = shape.vnode_count();
        Self {
            partners: others.map(|cell| topology.partner_choice(cell)).collect(),
            paths: PacketPaths::new(topology.clone(), duties),
            members: topology.addresses().into(),
            topology,
            vnodes,
            duties,
            ends: BTreeMap::new(),
            awake: BTreeSet::new(),
            from_edges: Vec::new(),
            from_cores: Vec::new(),
            edges: Edges::default(),
            detaches: VecDeque::new(),
            serving: ServedVnodes::default(),
            relays: [Relay::outward(vnodes), Relay::inward(vnodes)],
            ports: BTreeMap::new(),
            queues: BTreeMap::new(),
            member_links: BTreeSet::new(),
            owner_links: BTreeMap::new(),
        }
    }

    pub(super) fn set_serving(&mut self, serving: ServedVnodes) {
        if std::mem::replace(&mut self.serving, Arc::clone(&serving)) != serving {
            self.send_to_edges(ToEdge::Serving(serving));
        }
    }

    pub(super) fn set_members(&mut self, members: Arc<[String]>) {
        if std::mem::replace(&mut self.members, Arc::clone(&members)) != members {
            self.send_to_edges(ToEdge::Cores(members));
        }
    }

    /// Queues a message for the edge of its session, or for all edges if it has none.
    pub(super) fn send_to_edges(&mut self, message: ToEdge) {
        let sockets: Vec<SocketId> = match message.session() {
            Some(session) => self.edges.sockets.get(&session.edge).copied().into_iter().collect(),
            None => self.ends.keys().copied().collect(),
        };
        for socket in sockets {
            match self.ends.get_mut(&socket) {
                Some(End::Edge(end, _)) => end.send(&mut vec![message.clone()]),
                Some(End::Gateway(end)) => end.send(&mut vec![message.clone()]),
                _ => continue,
            }
            self.awake.insert(socket);
        }
    }

    pub(super) fn send_to_member(&mut self, address: &str, packet: Vec<u8>) {
        let link = (LinkKind::BetweenCores, Peer { cell: self.topology.own(), address: address.to_owned() });
        self.member_links.insert(link.clone());
        self.queue(link, packet);
    }

    pub(super) fn send_to_cell(&mut self, to: CellId, mut packet: Vec<u8>) {
        if let Some((kind, peer)) = self.paths.next_hop(to) {
            if kind == LinkKind::CoreToGateway {
                address_packet(&mut packet, to);
            }
            self.queue((kind, peer.clone()), packet);
        }
    }

    fn queue(&mut self, link: Link, packet: Vec<u8>) {
        let (packets, socket) = self.queues.entry(link).or_default();
        packets.push_back(packet);
        self.awake.extend(*socket);
    }

    fn wake_ports(&mut self, relay: usize) {
        let woken = self.relays[relay].take_woken();
        self.awake.extend(woken.into_iter().filter_map(|port| self.ports.get(&(relay, port))));
    }

    fn relay_end(&self, relay: usize, cell: Option<CellId>, now: Monotonic) -> End {
        End::Relay(RelayEnd::new(&self.relays[relay], cell, PROCESS, wall(now), now), relay)
    }
}

impl Sockets for CoreSockets {
    fn wanted(&mut self, states: States<'_>, now: Monotonic) -> BTreeSet<Link> {
        while let Some((_, mut detaches)) = self.detaches.pop_front_if(|(due, _)| *due <= now) {
            self.from_edges.append(&mut detaches);
        }
        self.paths.update(self.duties, states, now);
        let mut wanted = self.paths.wanted();
        wanted.extend(self.member_links.iter().chain(self.owner_links.values()).cloned());
        self.queues.retain(|link, _| wanted.contains(link) && states(link.0, &link.1) != LinkState::Failed);
        for (socket, end) in &self.ends {
            if let End::Sender(_, link) = end {
                self.queues.entry(link.clone()).or_default().1 = Some(*socket);
            }
        }
        for choice in &mut self.partners {
            choice.update(|peer| states(LinkKind::BetweenGateways, peer), now);
            wanted.extend(choice.wanted().map(|peer| (LinkKind::BetweenGateways, peer.clone())));
        }
        for address in self.members.iter().filter(|_| self.duties.is_gateway).cloned() {
            wanted.insert((LinkKind::GatewayToOwner, Peer { cell: self.topology.own(), address }));
        }
        wanted
    }

    fn open(&mut self, socket: SocketId, link: &Link, now: Monotonic) {
        let clock = wall(now);
        let is_caller = socket.is_multiple_of(2);
        let mut lists =
            vec![ToEdge::Serving(Arc::clone(&self.serving)), ToEdge::Cores(Arc::clone(&self.members))];
        let end = match (link.0, is_caller) {
            (LinkKind::EdgeToCore, _) => {
                self.edges.arriving = socket;
                let number = self.edges.connect();
                let mut end = CoreEnd::new(PROCESS, number, self.vnodes, clock, now);
                end.send(&mut lists);
                End::Edge(end, number)
            }
            (LinkKind::GatewayToOwner, false) => {
                let mut end = OwnerEnd::new(PROCESS, self.vnodes, clock, now);
                end.send(&mut lists);
                End::Gateway(end)
            }
            (LinkKind::EdgeToGateway, _) => self.relay_end(OUTWARD, None, now),
            (LinkKind::BetweenGateways, true) => self.relay_end(OUTWARD, Some(link.1.cell), now),
            (LinkKind::BetweenGateways, false) => self.relay_end(INWARD, None, now),
            (LinkKind::GatewayToOwner, true) => {
                self.owner_links.insert(socket, link.clone());
                self.relay_end(INWARD, Some(link.1.cell), now)
            }
            (LinkKind::CoreToGateway | LinkKind::BetweenCores, true) => {
                self.queues.entry(link.clone()).or_default().1 = Some(socket);
                End::Sender(PacketEnd::new(PROCESS, clock, now), link.clone())
            }
            (LinkKind::CoreToGateway, false) => End::Transit(PacketEnd::new(PROCESS, clock, now)),
            (LinkKind::BetweenCores, false) => End::Receiver(BetweenCores::new(PROCESS, clock, now)),
        };
        self.ends.insert(socket, end);
    }

    fn receive(
        &mut self,
        socket: SocketId,
        bytes: &[u8],
        now: Monotonic,
    ) -> Result<Option<CellSet>, LinkError> {
        match self.ends.get_mut(&socket) {
            Some(End::Edge(end, _)) => end.receive(bytes, now)?,
            Some(End::Gateway(end)) => {
                self.edges.arriving = socket;
                end.receive(bytes, now, &mut self.edges)?;
            }
            Some(End::Relay(end, relay)) => {
                let relay = *relay;
                end.receive(&mut self.relays[relay], bytes, now)?;
                self.ports.extend(end.port().map(|port| ((relay, port), socket)));
                let reach = end.reach(&self.relays[relay]);
                self.wake_ports(relay);
                return Ok(reach);
            }
            Some(End::Sender(end, (kind, peer))) => {
                end.receive_reach(bytes, now)?;
                return Ok(end.reach(*kind, peer.cell));
            }
            Some(End::Transit(end)) => {
                let mut packets = Vec::new();
                end.receive_packets(bytes, now, |to, packet| packets.push((to, packet)))?;
                for (to, packet) in packets {
                    if let Some(partner) = self.paths.partner(to) {
                        self.queue((LinkKind::BetweenCores, partner.clone()), packet);
                    }
                }
            }
            Some(End::Receiver(end)) => end.receive(bytes, now, |packet| self.from_cores.push(packet))?,
            None => {}
        }
        Ok(None)
    }

    fn transmit(
        &mut self,
        socket: SocketId,
        out: &mut Vec<u8>,
        now: Monotonic,
    ) -> Result<Monotonic, LinkError> {
        Ok(match self.ends.get_mut(&socket).ok_or(LinkError::Silent)? {
            End::Edge(end, _) => {
                end.handle_deadline(now)?;
                end.transmit(out, now);
                end.take_messages(&mut self.from_edges);
                end.deadline()
            }
            End::Gateway(end) => {
                end.handle_deadline(now)?;
                end.transmit(out, now);
                end.take_messages(&mut self.from_edges, now);
                end.deadline()
            }
            End::Relay(end, relay) => {
                end.handle_deadline(&self.relays[*relay], now)?;
                end.transmit(&mut self.relays[*relay], out, now);
                end.deadline()
            }
            End::Sender(end, link) => {
                end.link.handle_deadline(now)?;
                end.link.transmit(out, now, || self.queues.get_mut(link)?.0.pop_front());
                end.link.deadline()
            }
            End::Transit(end) => {
                end.link.handle_deadline(now)?;
                end.transmit_reach(out, now, self.paths.reach_of_partners());
                end.link.deadline()
            }
            End::Receiver(end) => {
                end.handle_deadline(now)?;
                end.transmit(out, now, || None);
                end.deadline()
            }
        })
    }

    fn close(&mut self, socket: SocketId, now: Monotonic) {
        let due = now.plus_millis(LOST_EDGE_MS_MAX);
        self.owner_links.remove(&socket);
        match self.ends.remove(&socket) {
            Some(End::Edge(end, number)) => {
                self.edges.disconnect(number);
                self.detaches.push_back((due, end.end()));
            }
            Some(End::Gateway(end)) => self.detaches.push_back((due, end.end(&mut self.edges))),
            Some(End::Relay(mut end, relay)) => {
                end.close(&mut self.relays[relay]);
                self.wake_ports(relay);
            }
            Some(End::Sender(..) | End::Transit(_) | End::Receiver(_)) | None => {}
        }
    }

    fn next_awake(&mut self) -> Option<SocketId> {
        self.awake.pop_first()
    }
}
