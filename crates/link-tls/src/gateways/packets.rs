//! The links over which a core's packets reach the other cells.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use iris_link::LinkError;
use iris_link::frame::hello::Hello;
use iris_link::gateways::{CellSet, Duties, LinkKind, LinkState, PacketEnd, PacketPaths, address_packet};
use iris_server_limits::CORE_MESSAGE_BYTES_MAX;
use iris_types::{CellId, Monotonic};
use tokio::sync::Notify;

use super::Role;
use super::dialler::{DialledEnd, Dialler, Link, POLL};
use crate::connection::{self, End, PeerError, Stream};
use crate::core_sender::Queue;
use crate::node::{Node, Tasks, lock};

/// The packets that wait for the links to other cells.
pub(super) struct Packets {
    state: Mutex<State>,
    has_announcement: AtomicBool,
    /// The [`CellSet`] to which this core has links of its own.
    reach: AtomicU64,
}

struct State {
    paths: PacketPaths,
    /// A queue for each link that `paths` wants.
    queues: BTreeMap<Link, Queue>,
}

impl Packets {
    pub(super) fn start(role: Arc<Role>, tasks: &Tasks) -> Arc<Self> {
        let paths = PacketPaths::new(role.own.topology.clone(), duties(&role, false));
        let queues = paths.wanted().into_iter().map(|link| (link, Queue::default())).collect();
        let packets = Arc::new(Self {
            state: Mutex::new(State { paths, queues }),
            has_announcement: AtomicBool::new(false),
            reach: AtomicU64::new(0),
        });
        tasks.spawn(Arc::clone(&packets).keep_links(role, tasks.clone()));
        packets
    }

    pub(super) fn send(&self, to: CellId, mut packet: Vec<u8>) {
        let mut state = lock(&self.state);
        if let Some((kind, peer)) = state.paths.next_hop(to) {
            if kind == LinkKind::CoreToGateway {
                address_packet(&mut packet, to);
            }
            let link = (kind, peer.clone());
            state.push(&link, packet);
        }
    }

    pub(super) fn announce(&self, message: &[u8]) {
        self.has_announcement.store(true, Ordering::SeqCst);
        let mut state = lock(&self.state);
        for peer in state.paths.announced_to() {
            state.push(&(LinkKind::BetweenCores, peer), message.to_vec());
        }
    }

    pub(super) fn unlinked(&self) -> CellSet {
        lock(&self.state).paths.unlinked()
    }

    pub(super) fn partners(&self) -> Vec<String> {
        lock(&self.state).paths.partners().map(|peer| peer.address.clone()).collect()
    }

    /// Passes on the packets of another core of this cell, until its connection ends.
    pub(super) async fn serve(&self, node: &Node, stream: Stream) -> PeerError {
        let (clock, now) = (node.clock)();
        let mut end = FromCore { packets: self, node, end: PacketEnd::new(node.greeter(), clock, now) };
        connection::run(node, stream, &mut end, &Notify::new()).await
    }

    async fn keep_links(self: Arc<Self>, role: Arc<Role>, tasks: Tasks) {
        let packets = Arc::clone(&self);
        let mut dialler = Dialler::new(role.own.clone(), tasks, move |node, link, wake| {
            if let Some(queue) = lock(&packets.state).queues.get_mut(link) {
                queue.wake = wake;
            }
            let (clock, now) = (node.clock)();
            let end = PacketEnd::new(node.greeter(), clock, now);
            Box::new(ToCore { packets: Arc::clone(&packets), link: link.clone(), end })
        });
        loop {
            self.update(&role, &mut dialler);
            tokio::time::sleep(POLL).await;
        }
    }

    fn update(&self, role: &Role, dialler: &mut Dialler) {
        let State { paths, queues } = &mut *lock(&self.state);
        let duties = duties(role, self.has_announcement.load(Ordering::SeqCst));
        paths.update(duties, |kind, peer| dialler.state(kind, peer), role.own.node.now());
        self.reach.store(paths.reach_of_partners().0, Ordering::SeqCst);
        let wanted = paths.wanted();
        queues.retain(|link, _| wanted.contains(link));
        for link in &wanted {
            let queue = queues.entry(link.clone()).or_default();
            // The workers repeat what still matters.
            if dialler.state(link.0, &link.1) == LinkState::Failed {
                queue.clear();
            }
        }
        dialler.keep(wanted);
    }
}

fn duties(role: &Role, has_announcement: bool) -> Duties {
    // The format only rises. In this order, a listed core never seems to use gateways without being one.
    let uses_gateways = role.uses_gateways();
    Duties { uses_gateways, is_gateway: role.is_gateway(), has_announcement }
}

impl State {
    fn push(&mut self, link: &Link, message: Vec<u8>) {
        if message.len() > CORE_MESSAGE_BYTES_MAX {
            tracing::error!(bytes = message.len(), "a message to the core at {} is too long", link.1.address);
        } else if let Some(queue) = self.queues.get_mut(link) {
            queue.push(message);
        }
    }
}

/// The sending end of a connection to a gateway of this cell or of another.
struct ToCore {
    packets: Arc<Packets>,
    link: Link,
    end: PacketEnd,
}

impl End for ToCore {
    fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        self.end.receive_reach(bytes, now)
    }

    fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.end.link.handle_deadline(now)
    }

    fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        self.end.link.transmit(out, now, || lock(&self.packets.state).queues.get_mut(&self.link)?.pop());
    }

    fn deadline(&self) -> Monotonic {
        self.end.link.deadline()
    }
}

impl DialledEnd for ToCore {
    fn greeting(&self) -> Option<&Hello> {
        self.end.link.other()
    }

    fn reach(&self) -> Option<CellSet> {
        self.end.reach(self.link.0, self.link.1.cell)
    }
}

/// The gateway's end of a connection from a core of its cell.
struct FromCore<'a> {
    packets: &'a Packets,
    node: &'a Node,
    end: PacketEnd,
}

impl End for FromCore<'_> {
    fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        self.end.receive_packets(bytes, now, |to, packet| {
            let mut state = lock(&self.packets.state);
            if let Some(partner) = state.paths.partner(to).cloned() {
                state.push(&(LinkKind::BetweenCores, partner), packet);
            }
        })
    }

    fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.node.versions.check(self.end.link.other())?;
        self.end.link.handle_deadline(now)
    }

    /// A change of the reach wakes no connection, so it leaves with the next heartbeat at the latest.
    fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        self.end.transmit_reach(out, now, CellSet(self.packets.reach.load(Ordering::SeqCst)));
    }

    fn deadline(&self) -> Monotonic {
        self.end.link.deadline()
    }
}
