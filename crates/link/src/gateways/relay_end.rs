//! A gateway's end of a link to an edge, another gateway or an owner. It lives as long as the network connection.

use iris_types::{CellId, Monotonic, Timestamp};

use super::cell_set::CellSet;
use super::relay::{PortId, Relay};
use crate::frame::hello::{Greeter, Hello};
use crate::peer_connection::{Incoming, LinkError, PeerConnection, greeting};

/// A gateway's end of one link. All its methods have to get the same [`Relay`].
#[derive(Debug)]
pub struct RelayEnd {
    connection: PeerConnection,
    /// Cell of the owners behind this link. `None` if it leads towards edges.
    cell: Option<CellId>,
    /// `None` until the greeting has arrived.
    port: Option<PortId>,
}

impl RelayEnd {
    /// Creates the state machine for a new network connection. It leads towards the owners in `cell` if this gateway has opened
    /// it, and otherwise towards edges. `own` and `clock`, the wall-clock time, are sent in the greeting.
    #[must_use]
    pub fn new(
        relay: &Relay,
        cell: Option<CellId>,
        own: impl Into<Greeter>,
        clock: Timestamp,
        now: Monotonic,
    ) -> Self {
        let hello = Hello { vnodes: relay.vnodes().get(), ..greeting(own.into(), clock) };
        Self { connection: PeerConnection::new(&hello, now), cell, port: None }
    }

    /// Returns the greeting of the other end, `None` until it has arrived.
    #[must_use]
    pub const fn other(&self) -> Option<&Hello> {
        self.connection.peer()
    }

    /// Returns the id by which [`Relay::take_woken`] names this link, `None` until the greeting has arrived.
    #[must_use]
    pub const fn port(&self) -> Option<PortId> {
        self.port
    }

    /// Returns the cell behind this link if all its vnodes can be reached, and else no cell. `None` until the greeting has arrived.
    #[must_use]
    pub fn reach(&self, relay: &Relay) -> Option<CellSet> {
        let port = self.port?;
        Some(self.cell.filter(|_| relay.is_whole(port)).into_iter().collect())
    }

    /// Passes received bytes to the relay.
    ///
    /// # Errors
    /// [`LinkError`] if the connection has to be closed.
    pub fn receive(&mut self, relay: &mut Relay, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        self.connection.receive(bytes, now, |incoming| match incoming {
            Incoming::Hello(_) => {
                self.port = Some(relay.open(self.cell));
                Ok(())
            }
            Incoming::Message { kind, payload } => {
                relay.receive(self.port.ok_or(LinkError::Greeting)?, kind, payload)
            }
        })
    }

    /// Appends the bytes to send to `out`, as far as the credit allows and the output is not full.
    pub fn transmit(&mut self, relay: &mut Relay, out: &mut Vec<u8>, now: Monotonic) {
        self.connection.give_credit();
        while self.connection.may_send()
            && let Some(frame) = self.port.and_then(|port| relay.next(port))
        {
            self.connection.send(|out| out.extend_from_slice(&frame));
        }
        self.connection.transmit(out, now);
    }

    /// Returns the time at which [`Self::handle_deadline`] has to be called.
    #[must_use]
    pub fn deadline(&self) -> Monotonic {
        self.connection.deadline()
    }

    /// Sends a heartbeat if one is due. The caller also calls it when the relay has woken this link.
    ///
    /// # Errors
    /// [`LinkError`] if the other end was silent for too long, or if the relay has given it up.
    pub fn handle_deadline(&mut self, relay: &Relay, now: Monotonic) -> Result<(), LinkError> {
        if self.port.is_some_and(|port| !relay.is_open(port)) {
            return Err(LinkError::Backlog);
        }
        self.connection.handle_deadline(now)
    }

    /// Removes the link from the relay, after its network connection has closed.
    pub fn close(&mut self, relay: &mut Relay) {
        if let Some(port) = self.port.take() {
            relay.close(port);
        }
    }
}
