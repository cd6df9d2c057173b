//! The core's end of the link from a gateway of its cell. It lives as long as the network connection.
//!
//! The link carries many edges. The core gives each a number when it first sends something, so the workers cannot tell it from
//! an edge with a link of its own.

use std::collections::{BTreeMap, VecDeque};

use iris_server_limits::{LOST_EDGE_MS_MAX, RELAYED_EDGES_MAX};
use iris_types::placement::VnodeCount;
use iris_types::{CellId, Monotonic, Timestamp};

use crate::edge_sessions::EdgeSessions;
use crate::frame::hello::{Greeter, Hello};
use crate::frame::relayed::{EdgeId, Relayed, RouteId, put_carried};
use crate::frame::to_core::read_message;
use crate::frame::to_edge::Writer;
use crate::frame::{FrameError, kind};
use crate::peer_connection::{Incoming, LinkError, PeerConnection, greeting};
use crate::{Routed, ToEdge};

/// The only route that an owner offers.
const THIS_CORE: RouteId = RouteId(0);

/// The core's list of edges, as the link from a gateway changes it.
pub trait EdgeNumbers {
    /// Adds an edge whose sessions' messages have to be passed to [`OwnerEnd::send`]. Returns a number that no other edge gets.
    fn connect(&mut self) -> u32;

    fn disconnect(&mut self, edge: u32);
}

/// The core's end of the link from a gateway. It is used like a [`crate::CoreEnd`].
#[derive(Debug)]
pub struct OwnerEnd {
    connection: PeerConnection,
    edges: RelayedEdges,
}

#[derive(Debug)]
struct RelayedEdges {
    vnodes: VnodeCount,
    sessions: EdgeSessions,
    /// The core's number for each edge of the link. `None` for an edge that has sent something unreadable.
    numbers: BTreeMap<EdgeId, Option<u32>>,
    /// The link's number and the encoder for each of the core's numbers.
    writers: BTreeMap<u32, (EdgeId, Writer)>,
    /// Edges that have to be told that the core takes nothing from them any more.
    rejected: Vec<EdgeId>,
    /// Detaches of the sessions of ended edges, with the times at which they are due. If an edge comes back before, it registers
    /// its sessions anew, and nobody seems to be offline.
    detaches: VecDeque<(Monotonic, Vec<Routed>)>,
}

impl OwnerEnd {
    /// Creates the state machine for a new network connection. `own` and `clock`, the wall-clock time, are sent in the greeting.
    #[must_use]
    pub fn new(own: impl Into<Greeter>, vnodes: VnodeCount, clock: Timestamp, now: Monotonic) -> Self {
        let hello = Hello { vnodes: vnodes.get(), ..greeting(own.into(), clock) };
        let edges = RelayedEdges {
            vnodes,
            sessions: EdgeSessions::new(vnodes),
            numbers: BTreeMap::new(),
            writers: BTreeMap::new(),
            rejected: Vec::new(),
            detaches: VecDeque::new(),
        };
        Self { connection: PeerConnection::new(&hello, now), edges }
    }

    /// Returns the greeting of the gateway, `None` until it has arrived.
    #[must_use]
    pub const fn gateway(&self) -> Option<&Hello> {
        self.connection.peer()
    }

    /// Decodes bytes from the gateway. The resulting messages are queued for [`Self::take_messages`].
    ///
    /// # Errors
    /// [`LinkError`] if the connection has to be closed.
    pub fn receive(
        &mut self,
        bytes: &[u8],
        now: Monotonic,
        core: &mut impl EdgeNumbers,
    ) -> Result<(), LinkError> {
        self.connection.receive(bytes, now, |incoming| match incoming {
            Incoming::Hello(_) => Ok(()),
            Incoming::Message { kind, payload } => self.edges.receive(kind, payload, now, core),
        })
    }

    /// Appends the messages that wait for the core to `messages`. The caller submits them, and passes those for which the core has
    /// no room to [`Self::refuse`].
    pub fn take_messages(&mut self, messages: &mut Vec<Routed>, now: Monotonic) {
        self.edges.sessions.take_messages(messages);
        while let Some((_, mut detaches)) = self.edges.detaches.pop_front_if(|(due, _)| *due <= now) {
            messages.append(&mut detaches);
        }
    }

    /// Refuses messages for which the core had no room, or keeps them for a retry if their edges would not repeat them.
    pub fn refuse(&mut self, messages: Vec<Routed>, now: Monotonic) {
        self.edges.sessions.refuse(messages, now);
    }

    /// Returns `true` if no message waits to be encoded, so that the caller may pass more to [`Self::send`].
    #[must_use]
    pub fn wants_messages(&self) -> bool {
        self.edges.sessions.wants_messages()
    }

    /// Queues the core's lists and loads, and its messages for the sessions of this link's edges, in their order. The caller then
    /// calls [`Self::take_messages`].
    pub fn send(&mut self, messages: &mut Vec<ToEdge>) {
        self.edges.sessions.send(messages);
    }

    /// Appends the bytes to send to `out`, as far as the credit allows and the output is not full.
    pub fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        while self.connection.may_send() {
            if let Some(edge) = self.edges.rejected.pop() {
                self.connection.send(|out| Relayed::EdgeEnded { edge }.put(out));
            } else if let Some(message) = self.edges.sessions.next(now) {
                self.connection.send(|out| self.edges.put(out, message));
            } else {
                break;
            }
        }
        if self.edges.sessions.has_room() {
            self.connection.give_credit();
        }
        self.connection.transmit(out, now);
    }

    /// Returns the time at which [`Self::handle_deadline`] and [`Self::take_messages`] have to be called.
    #[must_use]
    pub fn deadline(&self) -> Monotonic {
        let own = self.edges.sessions.deadline().min(self.connection.deadline());
        self.edges.detaches.front().map_or(own, |(due, _)| own.min(*due))
    }

    /// Sends a heartbeat if one is due.
    ///
    /// # Errors
    /// [`LinkError::Silent`] if the gateway was silent for too long.
    pub fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.connection.handle_deadline(now)
    }

    /// Disconnects all edges after the network connection has closed. Returns a detach for each of their sessions, which the
    /// caller has to pass to the core.
    #[must_use]
    pub fn end(self, core: &mut impl EdgeNumbers) -> Vec<Routed> {
        self.edges.writers.into_keys().for_each(|edge| core.disconnect(edge));
        let mut detaches = self.edges.sessions.end();
        detaches.extend(self.edges.detaches.into_iter().flat_map(|(_, detaches)| detaches));
        detaches
    }
}

impl RelayedEdges {
    fn receive(
        &mut self,
        kind: u8,
        payload: &[u8],
        now: Monotonic,
        core: &mut impl EdgeNumbers,
    ) -> Result<(), LinkError> {
        match Relayed::read(kind, payload, self.vnodes)? {
            Relayed::Carried { kind, .. } if kind::OPTIONAL.contains(&kind) => {}
            Relayed::Carried { edge, kind, payload, .. } => {
                let Some(number) = self.number_of(edge, core)? else { return Ok(()) }; // The edge is rejected.
                let message = read_message(kind, payload, number).map_err(LinkError::from);
                // The other edges of the link go on.
                if message.and_then(|message| self.sessions.receive(message)).is_err() {
                    self.numbers.insert(edge, None);
                    self.rejected.push(edge);
                    self.end_edge(number, now, core);
                }
            }
            Relayed::EdgeEnded { edge } => {
                self.rejected.retain(|rejected| *rejected != edge);
                if let Some(Some(number)) = self.numbers.remove(&edge) {
                    self.end_edge(number, now, core);
                }
            }
            Relayed::Offer { .. } | Relayed::Withdrawal { .. } | Relayed::Busy { .. } => {
                return Err(FrameError::Kind(kind).into());
            }
        }
        Ok(())
    }

    /// Returns the core's number for an edge of the link, and connects the edge if it is new.
    fn number_of(&mut self, edge: EdgeId, core: &mut impl EdgeNumbers) -> Result<Option<u32>, LinkError> {
        if let Some(number) = self.numbers.get(&edge) {
            return Ok(*number);
        }
        if self.numbers.len() >= RELAYED_EDGES_MAX {
            return Err(LinkError::Crowded);
        }
        let number = core.connect();
        self.numbers.insert(edge, Some(number));
        self.writers.insert(number, (edge, Writer::default()));
        Ok(Some(number))
    }

    fn end_edge(&mut self, number: u32, now: Monotonic, core: &mut impl EdgeNumbers) {
        core.disconnect(number);
        self.writers.remove(&number);
        let detaches = self.sessions.end_edge(number);
        if !detaches.is_empty() {
            self.detaches.push_back((now.plus_millis(LOST_EDGE_MS_MAX), detaches));
        }
    }

    /// Appends the frame of a message, unless its edge has ended or edges of other regions do not need it.
    fn put(&mut self, out: &mut Vec<u8>, message: ToEdge) {
        if let Some((edge, writer)) =
            message.session().and_then(|session| self.writers.get_mut(&session.edge))
        {
            put_carried(out, THIS_CORE, *edge, |out| writer.put(out, &message));
        } else if matches!(message, ToEdge::Serving(_) | ToEdge::Load(_)) {
            // The gateway fills in the cell.
            Relayed::Offer { route: THIS_CORE, cell: CellId(0), message }.put(out);
        }
    }
}
