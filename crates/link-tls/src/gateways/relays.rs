//! The links over which a gateway relays the messages of clients.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use iris_link::frame::hello::Hello;
use iris_link::gateways::{CellSet, LinkKind, Peer, PortId, Relay, RelayEnd};
use iris_link::{EdgeLink, LinkError, ToEdge};
use iris_types::placement::VnodeCount;
use iris_types::{CellId, Monotonic};
use tokio::sync::Notify;

use super::Role;
use super::dialler::{DialledEnd, Dialler, POLL};
use crate::connection::{self, End, PeerError, Stream};
use crate::node::{Node, Tasks, lock};

/// The two relays of a gateway.
pub(super) struct Relays {
    /// Relay from the edges of this region to the gateways of other cells.
    pub(super) outward: SharedRelay,
    /// Relay from the gateways of other cells to the cores of this one.
    pub(super) inward: SharedRelay,
    members: Arc<Members>,
}

/// A relay that the tasks of its connections share.
#[derive(Clone)]
pub(super) struct SharedRelay(Arc<Mutex<Switch>>);

struct Switch {
    relay: Relay,
    /// The signal that wakes the connection of each port.
    wakes: BTreeMap<PortId, Arc<Notify>>,
}

/// Addresses of the cores of the own cell.
struct Members(Mutex<Arc<[String]>>);

impl Relays {
    pub(super) fn start(role: Arc<Role>, vnodes: VnodeCount, tasks: &Tasks) -> Arc<Self> {
        let relays = Arc::new(Self {
            outward: SharedRelay::new(Relay::outward(vnodes)),
            inward: SharedRelay::new(Relay::inward(vnodes)),
            members: Arc::new(Members(Mutex::new(role.own.topology.addresses().into()))),
        });
        tasks.spawn(Arc::clone(&relays).keep_links(role, tasks.clone()));
        relays
    }

    /// Returns the receiver of the core's lists of members.
    pub(super) fn members(&self) -> Arc<dyn EdgeLink> {
        Arc::clone(&self.members) as _
    }

    /// Links a gateway to its partners and to the cores of its cell.
    async fn keep_links(self: Arc<Self>, role: Arc<Role>, tasks: Tasks) {
        while !role.is_gateway() {
            tokio::time::sleep(POLL).await;
        }
        tracing::info!("this core is a gateway to the other regions");
        let topology = &role.own.topology;
        let mut partners: Vec<_> =
            topology.other_cells().iter().map(|cell| topology.partner_choice(cell)).collect();
        let relays = Arc::clone(&self);
        let mut dialler = Dialler::new(role.own.clone(), tasks, move |node, (kind, peer), wake| {
            let relay = if *kind == LinkKind::GatewayToOwner { &relays.inward } else { &relays.outward };
            Box::new(relay.open(node, Some(peer.cell), wake))
        });
        loop {
            // A core that leaves keeps its link until it ends, because this core may learn of that before the last answers.
            let to_owners = dialler.open_links().filter(|(kind, _)| *kind == LinkKind::GatewayToOwner);
            let mut wanted: BTreeSet<_> = to_owners.cloned().collect();
            for address in lock(&self.members.0).iter().cloned() {
                wanted.insert((LinkKind::GatewayToOwner, Peer { cell: topology.own(), address }));
            }
            for choice in &mut partners {
                choice.update(|peer| dialler.state(LinkKind::BetweenGateways, peer), role.own.node.now());
                wanted.extend(choice.wanted().map(|peer| (LinkKind::BetweenGateways, peer.clone())));
            }
            dialler.keep(wanted);
            tokio::time::sleep(POLL).await;
        }
    }
}

impl EdgeLink for Members {
    fn deliver(&self, batch: &mut Vec<ToEdge>) {
        for message in batch.drain(..) {
            if let ToEdge::Cores(addresses) = message {
                *lock(&self.0) = addresses;
            }
        }
    }
}

impl SharedRelay {
    fn new(relay: Relay) -> Self {
        Self(Arc::new(Mutex::new(Switch { relay, wakes: BTreeMap::new() })))
    }

    /// Serves a connection that leads towards edges, until it ends.
    pub(super) async fn serve(&self, node: &Node, stream: Stream) -> PeerError {
        let wake = Arc::new(Notify::new());
        connection::run(node, stream, &mut self.open(node, None, Arc::clone(&wake)), &wake).await
    }

    fn open(&self, node: &Node, cell: Option<CellId>, wake: Arc<Notify>) -> Port {
        let (clock, now) = (node.clock)();
        let end = RelayEnd::new(&lock(&self.0).relay, cell, node.greeter(), clock, now);
        Port { node: node.clone(), switch: self.clone(), end, wake }
    }
}

impl Switch {
    fn wake_ports(&mut self) {
        for wake in self.relay.take_woken().iter().filter_map(|port| self.wakes.get(port)) {
            wake.notify_one();
        }
    }
}

/// One connection of a relay. It leaves the relay when this value is dropped.
struct Port {
    node: Node,
    switch: SharedRelay,
    end: RelayEnd,
    wake: Arc<Notify>,
}

impl End for Port {
    fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        let mut switch = lock(&self.switch.0);
        let result = self.end.receive(&mut switch.relay, bytes, now);
        if let Some(port) = self.end.port() {
            switch.wakes.entry(port).or_insert_with(|| Arc::clone(&self.wake));
        }
        switch.wake_ports();
        result
    }

    fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.node.versions.check(self.end.other())?;
        self.end.handle_deadline(&lock(&self.switch.0).relay, now)
    }

    fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        self.end.transmit(&mut lock(&self.switch.0).relay, out, now);
    }

    fn deadline(&self) -> Monotonic {
        self.end.deadline()
    }
}

impl DialledEnd for Port {
    fn greeting(&self) -> Option<&Hello> {
        self.end.other()
    }

    fn reach(&self) -> Option<CellSet> {
        self.end.reach(&lock(&self.switch.0).relay)
    }
}

impl Drop for Port {
    fn drop(&mut self) {
        let mut switch = lock(&self.switch.0);
        if let Some(port) = self.end.port() {
            switch.wakes.remove(&port);
        }
        self.end.close(&mut switch.relay);
        switch.wake_ports();
    }
}
