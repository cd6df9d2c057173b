//! The connections between the nodes. Bytes arrive in order, but a connection may stall, or lose all further bytes.

use std::collections::BTreeSet;

use iris_link::frame::{kind, split};
use iris_link::gateways::{LinkKind, LinkState, Peer};
use iris_types::CellId;

use super::process::{Link, SocketId};
use super::world::{Event, World};

/// A link that a node wants.
#[derive(Default)]
pub(super) struct Dialled {
    state: LinkState,
    socket: Option<SocketId>,
}

#[derive(Default)]
pub(super) struct Network {
    pub(super) sockets: Vec<Socket>,
    /// Pairs of nodes that cannot connect, in both orders.
    pub(super) cuts: BTreeSet<(usize, usize)>,
    /// Cell in which each link from a gateway to an owner breaks unnoticed as soon as it carries an edge's message.
    pub(super) brittle_cell: Option<CellId>,
}

/// One end of a connection.
pub(super) struct Socket {
    pub(super) node: usize,
    pub(super) link: Link,
    pub(super) is_open: bool,
    latency_ms: u64,
    /// Time before which no further bytes arrive here.
    pub(super) arrivals_from: u64,
    /// `true` if nothing arrives here any more, not even the end of the connection.
    pub(super) is_deaf: bool,
    /// `true` if the other end does not learn that this one closes.
    closes_unnoticed: bool,
    timer_at: u64,
}

impl Dialled {
    pub(super) const fn is_open(&self) -> bool {
        matches!(self.state, LinkState::Open(_))
    }
}

impl Network {
    /// Returns the open sockets that `is_wanted` selects. It also gets `true` for the end that has opened its connection.
    pub(super) fn select(&self, is_wanted: impl Fn(&Socket, bool) -> bool) -> Vec<SocketId> {
        let all = self.sockets.iter().enumerate();
        all.filter(|(id, socket)| socket.is_open && is_wanted(socket, id % 2 == 0))
            .map(|(id, _)| id)
            .collect()
    }

    /// Lets nothing pass between two nodes until `cuts` is cleared. Their present connections stay dead.
    pub(super) fn cut(&mut self, pairs: impl IntoIterator<Item = (usize, usize)>) {
        self.cuts.extend(pairs.into_iter().flat_map(|(one, other)| [(one, other), (other, one)]));
        for [one, other] in self.sockets.as_chunks_mut().0 {
            if self.cuts.contains(&(one.node, other.node)) {
                one.is_deaf = true;
                other.is_deaf = true;
            }
        }
    }
}

impl World {
    /// Opens the links that a node wants and does not have, and closes those that it does not want.
    pub(super) fn keep_links(&mut self, index: usize) {
        let now = self.clock();
        let mut dialled = std::mem::take(&mut self.nodes[index].dialled);
        let state = |kind, peer: &Peer| {
            dialled.get(&(kind, peer.clone())).map_or(LinkState::Connecting, |one| one.state)
        };
        let wanted =
            self.nodes[index].sockets().map(|sockets| sockets.wanted(&state, now)).unwrap_or_default();
        for (_, unwanted) in dialled.extract_if(.., |link, _| !wanted.contains(link)) {
            unwanted.socket.into_iter().for_each(|socket| self.close(socket));
        }
        let mut opened = Vec::new();
        for link in wanted {
            if dialled.get(&link).is_none_or(|one| one.socket.is_none()) {
                let socket = self.connect(index, &link);
                let one = dialled.entry(link).or_default();
                one.socket = socket;
                one.state = if socket.is_some() { one.state } else { LinkState::Failed };
                opened.extend(socket);
            }
        }
        self.nodes[index].dialled = dialled;
        for socket in opened.into_iter().flat_map(|socket| [socket, socket + 1]) {
            self.schedule(self.now, Event::SocketTimer(socket));
        }
    }

    /// Opens a connection, unless its target is down or cut off, or refuses the certificate.
    fn connect(&mut self, from: usize, link: &Link) -> Option<SocketId> {
        let to = *self.addresses.get(&link.1.address)?;
        let is_refused = link.0.is_from_edge() != self.nodes[from].is_edge;
        if is_refused || self.nodes[to].process.is_none() || self.network.cuts.contains(&(from, to)) {
            return None;
        }
        let is_near = self.nodes[from].region == self.nodes[to].region;
        let latency_ms = if is_near { 1 } else { self.random.u64(20..=150) };
        let first = self.network.sockets.len();
        let now = self.clock();
        for (socket, node) in [(first, from), (first + 1, to)] {
            self.network.sockets.push(Socket {
                node,
                link: link.clone(),
                is_open: true,
                latency_ms,
                arrivals_from: 0,
                is_deaf: false,
                closes_unnoticed: false,
                timer_at: self.now,
            });
            self.nodes[node].sockets()?.open(socket, link, now);
        }
        Some(first)
    }

    pub(super) fn arrive(&mut self, id: SocketId, bytes: &[u8]) {
        let now = self.clock();
        let socket = &mut self.network.sockets[id];
        let (kind, peer) = &socket.link;
        if *kind == LinkKind::GatewayToOwner
            && id % 2 == 1
            && self.network.brittle_cell == Some(peer.cell)
            && carries(bytes)
        {
            socket.is_deaf = true;
            socket.closes_unnoticed = true;
        }
        if !socket.is_open || socket.is_deaf {
            return;
        }
        let index = socket.node;
        self.nodes[index].link_bytes += bytes.len() as u64;
        self.note_epochs(index);
        // The node is down.
        let Some(sockets) = self.nodes[index].sockets() else { return };
        match sockets.receive(id, bytes, now) {
            Ok(_) if bytes.is_empty() => self.close(id),
            Ok(reach) => {
                if let Some((reach, dialled)) = reach.zip(self.dialled_by(id)) {
                    dialled.state = LinkState::Open(reach);
                }
                self.serve(id);
            }
            Err(error) => self.fail(&format!("a link of {} ends: {error}", self.nodes[index].name)),
        }
        self.settle(index);
    }

    pub(super) fn socket_timer(&mut self, id: SocketId) {
        let socket = &self.network.sockets[id];
        if socket.is_open && socket.timer_at == self.now {
            let index = socket.node;
            self.serve(id);
            self.settle(index);
        }
    }

    /// Lets a socket do its due work, and sends its output.
    pub(super) fn serve(&mut self, id: SocketId) {
        let now = self.clock();
        // The socket is closed.
        let Socket { node, is_open: true, .. } = self.network.sockets[id] else { return };
        // The node is down.
        let Some(sockets) = self.nodes[node].sockets() else { return };
        let mut bytes = Vec::new();
        let Ok(deadline) = sockets.transmit(id, &mut bytes, now) else { return self.close(id) };
        let deadline = deadline.0.max(self.now + 1);
        let socket = &mut self.network.sockets[id];
        if socket.timer_at <= self.now || deadline < socket.timer_at {
            socket.timer_at = deadline;
            self.schedule(deadline, Event::SocketTimer(id));
        }
        if !bytes.is_empty() {
            self.nodes[node].link_bytes += bytes.len() as u64;
            self.send(id, bytes);
        }
    }

    fn send(&mut self, from: SocketId, bytes: Vec<u8>) {
        let to = &mut self.network.sockets[from ^ 1];
        to.arrivals_from = to.arrivals_from.max(self.now + to.latency_ms);
        let at = to.arrivals_from;
        self.schedule(at, Event::Arrival(from ^ 1, bytes));
    }

    fn close(&mut self, id: SocketId) {
        let now = self.clock();
        let socket = &mut self.network.sockets[id];
        socket.is_open = false;
        let node = socket.node;
        if !socket.closes_unnoticed {
            self.send(id, Vec::new());
        }
        self.nodes[node].sockets().into_iter().for_each(|sockets| sockets.close(id, now));
        if let Some(dialled) = self.dialled_by(id) {
            *dialled = Dialled { state: LinkState::Failed, socket: None };
        }
    }

    pub(super) fn close_sockets_of(&mut self, index: usize) {
        self.network.select(|socket, _| socket.node == index).into_iter().for_each(|id| self.close(id));
    }

    fn dialled_by(&mut self, id: SocketId) -> Option<&mut Dialled> {
        let socket = &self.network.sockets[id];
        self.nodes[socket.node].dialled.get_mut(&socket.link).filter(|dialled| dialled.socket == Some(id))
    }
}

/// Returns `true` if one of these frames has a message of an edge.
fn carries(mut bytes: &[u8]) -> bool {
    while let Ok(Some(frame)) = split(bytes) {
        if frame.kind == kind::CARRIED {
            return true;
        }
        bytes = frame.rest;
    }
    false
}
