//! One end of a connection over which packets leave a cell. It lives as long as the network connection.
//!
//! On a [`LinkKind::CoreToGateway`], the core appends the number of the destination cell (2 bytes) to each packet. The gateway
//! sends the [`CellSet`] that it reaches (8 bytes) whenever that changes.

use iris_types::{CellId, Monotonic, Timestamp};

use super::cell_set::CellSet;
use super::topology::LinkKind;
use crate::frame::hello::Greeter;
use crate::{BetweenCores, LinkError};

/// One end of a connection from a core to a gateway, of its own cell or of another.
#[derive(Debug)]
pub struct PacketEnd {
    pub link: BetweenCores,
    /// The cells that the gateway has last reported on this connection.
    reported: CellSet,
}

/// Makes a packet into a message for a gateway of the own cell, which passes it on to the cell `to`.
pub fn address_packet(packet: &mut Vec<u8>, to: CellId) {
    packet.extend_from_slice(&to.0.to_be_bytes());
}

impl PacketEnd {
    /// Creates the state machine for a new network connection. `own` and `clock`, the wall-clock time, are sent in the greeting.
    #[must_use]
    pub fn new(own: impl Into<Greeter>, clock: Timestamp, now: Monotonic) -> Self {
        Self { link: BetweenCores::new(own, clock, now), reported: CellSet(0) }
    }

    /// Returns the cells to which this link of `kind` to a core of `cell` leads, `None` until the greeting has arrived.
    #[must_use]
    pub fn reach(&self, kind: LinkKind, cell: CellId) -> Option<CellSet> {
        let reach = if kind == LinkKind::CoreToGateway { self.reported } else { CellSet::of(cell) };
        self.link.is_open().then_some(reach)
    }

    /// Processes the bytes that arrive at the core. Messages that only a later version knows are skipped.
    ///
    /// # Errors
    /// [`LinkError`] if the connection has to be closed.
    pub fn receive_reach(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        self.link.receive(bytes, now, |message| {
            if let Ok(bits) = message.try_into() {
                self.reported = CellSet(u64::from_be_bytes(bits));
            }
        })
    }

    /// Processes the bytes that arrive at the gateway, and gives each packet with its destination to `pass_on`.
    ///
    /// # Errors
    /// [`LinkError`] if the connection has to be closed.
    pub fn receive_packets(
        &mut self,
        bytes: &[u8],
        now: Monotonic,
        mut pass_on: impl FnMut(CellId, Vec<u8>),
    ) -> Result<(), LinkError> {
        self.link.receive(bytes, now, |mut message| {
            if let Some((packet, to)) = message.split_last_chunk() {
                let to = CellId(u16::from_be_bytes(*to));
                message.truncate(packet.len());
                pass_on(to, message);
            }
        })
    }

    /// Appends the bytes that the gateway sends to `out`. `reach` are the cells to which it has links now.
    pub fn transmit_reach(&mut self, out: &mut Vec<u8>, now: Monotonic, reach: CellSet) {
        self.link.transmit(out, now, || {
            (std::mem::replace(&mut self.reported, reach) != reach).then(|| reach.0.to_be_bytes().to_vec())
        });
    }
}
