//! The edge's end of the link to a gateway. It lives as long as the network connection.
//!
//! The [`Routes`] of a cell get each route of the gateway as a link of its own. So they hold, register and repeat as they do
//! for a core of the own region, and tell a former owner from the present one.

use std::collections::{BTreeMap, VecDeque};

use iris_server_limits::CORES_MAX;
use iris_types::limits::CELLS_MAX;
use iris_types::placement::VnodeCount;
use iris_types::request::{ConnectionId, RequestId};
use iris_types::{CellId, Monotonic, Timestamp};

use super::cell_set::CellSet;
use crate::frame::hello::{Greeter, Hello};
use crate::frame::kind;
use crate::frame::relayed::{EdgeId, Relayed, RouteId, put_carried};
use crate::frame::to_core::put_message;
use crate::frame::to_edge::MessageReader;
use crate::peer_connection::{Incoming, LinkError, PeerConnection, greeting};
use crate::{LinkId, Routes, ToEdge, WithRoutes};

/// Number that an edge gives itself on its link.
const THIS_EDGE: EdgeId = EdgeId(0);

/// The edge's end of the link to a gateway. Its methods reach the routes to a cell through a function `with_routes`, which has to
/// run its second argument on them.
#[derive(Debug)]
pub struct GatewayEnd {
    connection: PeerConnection,
    received: Received,
    /// The id under which the routes to each cell know each route of the gateway.
    links: BTreeMap<CellId, BTreeMap<RouteId, LinkId>>,
    /// Cells whose routes may have messages to send, in the order in which they get their turn.
    waiting: VecDeque<CellId>,
}

/// Decoder of the gateway's frames.
#[derive(Debug, Default)]
struct Received {
    /// Cells that the edge reaches through gateways. Routes to others are ignored.
    cells: CellSet,
    /// Number of vnodes of the deployment, from the greeting.
    vnodes: Option<VnodeCount>,
    readers: BTreeMap<RouteId, (CellId, MessageReader)>,
    /// Events that wait for [`GatewayEnd::deliver`].
    events: BTreeMap<CellId, Vec<(RouteId, Event)>>,
}

#[derive(Debug)]
enum Event {
    Message(ToEdge),
    Busy(ConnectionId, RequestId),
    Withdrawn,
}

impl GatewayEnd {
    /// Creates the state machine for a new network connection, over which the edge wants to reach `cells`. `own` and `clock`,
    /// the wall-clock time, are sent in the greeting.
    #[must_use]
    pub fn new(own: impl Into<Greeter>, cells: CellSet, clock: Timestamp, now: Monotonic) -> Self {
        Self {
            connection: PeerConnection::new(&greeting(own.into(), clock), now),
            received: Received { cells, ..Received::default() },
            links: BTreeMap::new(),
            waiting: VecDeque::new(),
        }
    }

    /// Returns the greeting of the gateway, `None` until it has arrived.
    #[must_use]
    pub const fn gateway(&self) -> Option<&Hello> {
        self.connection.peer()
    }

    /// Returns the number of vnodes of the deployment, `None` until the greeting has arrived.
    #[must_use]
    pub const fn vnodes(&self) -> Option<VnodeCount> {
        self.received.vnodes
    }

    /// Returns the cells to which the gateway has a route, `None` until the greeting has arrived.
    #[must_use]
    pub fn reach(&self) -> Option<CellSet> {
        self.vnodes()?;
        Some(self.links.iter().filter(|(_, links)| !links.is_empty()).map(|(cell, _)| *cell).collect())
    }

    /// Decodes bytes from the gateway. The caller then calls [`Self::deliver`].
    ///
    /// # Errors
    /// [`LinkError`] if the connection has to be closed.
    pub fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        self.connection.receive(bytes, now, |incoming| self.received.take(incoming))
    }

    /// Passes the decoded messages to the routes of their cells.
    pub fn deliver(&mut self, mut with_routes: impl FnMut(CellId, WithRoutes<'_>)) {
        for (cell, mut events) in std::mem::take(&mut self.received.events) {
            let links = self.links.entry(cell).or_default();
            with_routes(cell, &mut |routes, now| {
                for (route, event) in events.drain(..) {
                    let link = *links.entry(route).or_insert_with(|| routes.new_route());
                    match event {
                        Event::Message(message) => routes.receive(link, message, now),
                        Event::Busy(session, id) => routes.refuse_for_gateway(link, session, id, now),
                        Event::Withdrawn => {
                            links.remove(&route);
                            routes.link_lost(link, now);
                        }
                    }
                }
            });
        }
    }

    /// Records that the routes to these cells have messages to send.
    pub fn wake(&mut self, cells: CellSet) {
        let new = cells.without(self.waiting.iter().copied().collect());
        self.waiting.extend(new.iter());
    }

    /// Appends the bytes to send to `out`. Takes the messages of the woken cells as long as there is credit and the output is not
    /// full. Cells and their owners take turns, so that a busy one does not hold up the others.
    pub fn transmit(
        &mut self,
        out: &mut Vec<u8>,
        now: Monotonic,
        mut with_routes: impl FnMut(CellId, WithRoutes<'_>),
    ) {
        self.connection.give_credit();
        while self.connection.may_send()
            && let Some(cell) = self.waiting.pop_front()
        {
            let Some(links) = self.links.get(&cell) else { continue }; // Another gateway has the messages.
            let mut has_sent = false;
            with_routes(cell, &mut |routes, _| has_sent = send_round(&mut self.connection, routes, links));
            if has_sent {
                self.waiting.push_back(cell);
            }
        }
        self.connection.transmit(out, now);
    }

    /// Returns the time at which [`Self::handle_deadline`] has to be called.
    #[must_use]
    pub fn deadline(&self) -> Monotonic {
        self.connection.deadline()
    }

    /// Sends a heartbeat if one is due.
    ///
    /// # Errors
    /// [`LinkError::Silent`] if the gateway was silent for too long.
    pub fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.connection.handle_deadline(now)
    }

    /// Tells the routes that all routes of this gateway are lost, after the network connection has closed.
    pub fn close(&mut self, mut with_routes: impl FnMut(CellId, WithRoutes<'_>)) {
        for (cell, links) in std::mem::take(&mut self.links) {
            with_routes(cell, &mut |routes, now| {
                links.values().for_each(|link| routes.link_lost(*link, now))
            });
        }
    }
}

/// Sends the next message for each of `links`, as far as there is credit. Returns `true` if there was any.
fn send_round(
    connection: &mut PeerConnection,
    routes: &mut Routes,
    links: &BTreeMap<RouteId, LinkId>,
) -> bool {
    let mut has_sent = false;
    for (route, link) in links {
        if connection.may_send()
            && let Some(routed) = routes.next(*link)
        {
            let vnode = routed.message.home(routes.vnodes());
            connection
                .send(|out| put_carried(out, *route, THIS_EDGE, |out| put_message(out, vnode, &routed)));
            has_sent = true;
        }
    }
    has_sent
}

impl Received {
    fn take(&mut self, incoming: Incoming<'_>) -> Result<(), LinkError> {
        let frame = match incoming {
            Incoming::Hello(hello) => {
                self.vnodes = Some(VnodeCount::new(hello.vnodes).ok_or(LinkError::Greeting)?);
                return Ok(());
            }
            Incoming::Message { kind, payload } => {
                Relayed::read(kind, payload, self.vnodes.ok_or(LinkError::Greeting)?)?
            }
        };
        match frame {
            Relayed::Offer { route, cell, message } if self.cells.contains(cell) => {
                self.readers.entry(route).or_insert_with(|| (cell, MessageReader::default()));
                // A gateway that searches has several links to each cell.
                if self.readers.len() > 2 * usize::from(CELLS_MAX) * CORES_MAX {
                    return Err(LinkError::Crowded);
                }
                self.add(route, Event::Message(message));
            }
            Relayed::Offer { .. } => {}
            Relayed::Withdrawal { route } => {
                self.add(route, Event::Withdrawn);
                self.readers.remove(&route);
            }
            Relayed::Carried { route, kind, payload, .. } => {
                if let Some((_, reader)) =
                    self.readers.get_mut(&route).filter(|_| !kind::OPTIONAL.contains(&kind))
                {
                    let message = reader.read(kind, payload)?;
                    self.add(route, Event::Message(message));
                }
            }
            Relayed::Busy { route, session, id, .. } => self.add(route, Event::Busy(session, id)),
            Relayed::EdgeEnded { .. } => return Err(LinkError::Rejected),
        }
        Ok(())
    }

    fn add(&mut self, route: RouteId, event: Event) {
        if let Some((cell, _)) = self.readers.get(&route) {
            self.events.entry(*cell).or_default().push((route, event));
        }
    }
}
