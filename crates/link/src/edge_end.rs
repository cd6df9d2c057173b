//! The edge's end of the link to a core in another process. It lives as long as the network connection. State that has
//! to survive a lost connection, such as unanswered requests, is in [`crate::Routes`].

use iris_types::placement::VnodeCount;
use iris_types::{Monotonic, Timestamp};

use crate::frame::hello::{Greeter, Hello};
use crate::frame::to_core::put_message;
use crate::frame::to_edge::MessageReader;
use crate::peer_connection::{Incoming, LinkError, PeerConnection, greeting};
use crate::{Routed, ToEdge};

/// The edge's end of the link to a core in another process: a state machine that lives as long as the network
/// connection.
#[derive(Debug)]
pub struct EdgeEnd {
    connection: PeerConnection,
    reader: MessageReader,
    /// Number of vnodes of the deployment, from the core's greeting. `None` until that has arrived.
    vnodes: Option<VnodeCount>,
}

impl EdgeEnd {
    /// Creates the state machine for a new network connection to a core. The greeting carries `own`, the ids of
    /// process and cluster, the edge's number of `event_loops`, and `clock`, the wall-clock time.
    #[must_use]
    pub fn new(own: impl Into<Greeter>, event_loops: u16, clock: Timestamp, now: Monotonic) -> Self {
        let hello = Hello { event_loops, ..greeting(own.into(), clock) };
        Self { connection: PeerConnection::new(&hello, now), reader: MessageReader::default(), vnodes: None }
    }

    /// Returns the greeting of the core, `None` until it has arrived.
    #[must_use]
    pub const fn core(&self) -> Option<&Hello> {
        self.connection.peer()
    }

    /// Returns the number of vnodes of the deployment, from the core's greeting. `None` until that has arrived.
    #[must_use]
    pub const fn vnodes(&self) -> Option<VnodeCount> {
        self.vnodes
    }

    /// Processes bytes from the core, and appends its messages to `messages`.
    ///
    /// # Errors
    /// [`LinkError`] if the connection has to be closed.
    pub fn receive(
        &mut self,
        bytes: &[u8],
        now: Monotonic,
        messages: &mut Vec<ToEdge>,
    ) -> Result<(), LinkError> {
        let Self { connection, reader, vnodes } = self;
        connection.receive(bytes, now, |incoming| {
            match incoming {
                Incoming::Hello(hello) => {
                    *vnodes = Some(VnodeCount::new(hello.vnodes).ok_or(LinkError::Greeting)?);
                }
                Incoming::Message { kind, payload } => {
                    let message = reader.read(kind, payload)?;
                    if let ToEdge::Serving(list) = &message
                        && list
                            .iter()
                            .any(|(vnode, _)| vnodes.is_none_or(|all| u32::from(vnode.0) >= all.get()))
                    {
                        return Err(LinkError::Placement);
                    }
                    messages.push(message);
                }
            }
            Ok(())
        })
    }

    /// Appends the bytes to send to the core to `out`. Takes new messages from `next` as long as there is credit and
    /// the output is below `LINK_OUTPUT_BYTES_MAX`.
    pub fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic, mut next: impl FnMut() -> Option<Routed>) {
        self.connection.give_credit();
        while let Some(vnodes) = self.vnodes
            && self.connection.may_send()
            && let Some(routed) = next()
        {
            self.connection.send(|out| put_message(out, routed.message.home(vnodes), &routed));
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
    /// [`LinkError::Silent`] if the core was silent for too long. The caller has to close the network connection.
    pub fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.connection.handle_deadline(now)
    }
}
