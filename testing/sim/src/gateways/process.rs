//! The interface between the simulated network and a running edge or core.

use std::collections::BTreeSet;

use iris_link::LinkError;
use iris_link::gateways::{CellSet, LinkKind, LinkState, Peer};
use iris_types::{Monotonic, Timestamp};

/// Wall clock at the start of a world.
pub(super) const START: Timestamp = Timestamp(1_767_225_600_000);

/// Number of one end of a connection. The end that has opened it has an even number, and the other end the next.
pub(super) type SocketId = usize;

/// A connection as the node that opens it names it.
pub(super) type Link = (LinkKind, Peer);

/// Function that returns the state of a link that a node opens.
pub(super) type States<'a> = &'a dyn Fn(LinkKind, &Peer) -> LinkState;

pub(super) fn wall(now: Monotonic) -> Timestamp {
    START.plus_millis(now.0)
}

/// The connections of a running node. It does what the threads of `iris-link-tls` do.
pub(super) trait Sockets {
    /// Returns the links that the node has to open or keep.
    fn wanted(&mut self, states: States<'_>, now: Monotonic) -> BTreeSet<Link>;

    /// Adds the node's end of a new connection.
    fn open(&mut self, socket: SocketId, link: &Link, now: Monotonic);

    /// Processes received bytes. Returns the cells to which the link leads, if this node has opened it and it is greeted.
    fn receive(
        &mut self,
        socket: SocketId,
        bytes: &[u8],
        now: Monotonic,
    ) -> Result<Option<CellSet>, LinkError>;

    /// Does the work that is due, and appends the bytes to send to `out`. Returns the time of the next work.
    fn transmit(
        &mut self,
        socket: SocketId,
        out: &mut Vec<u8>,
        now: Monotonic,
    ) -> Result<Monotonic, LinkError>;

    fn close(&mut self, socket: SocketId, now: Monotonic);

    /// Removes and returns a socket that may have something to send.
    fn next_awake(&mut self) -> Option<SocketId>;
}
