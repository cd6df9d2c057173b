//! One end of a connection between two cores. It carries opaque messages, in order.

use iris_protocol::wire::Reader;
use iris_server_limits::{CORE_MESSAGE_BYTES_MAX, LINK_OUTPUT_BYTES_MAX};
use iris_types::{Monotonic, Timestamp};

use crate::frame::hello::{Greeter, Hello};
use crate::frame::{FrameError, kind, put_frame};
use crate::peer_connection::{Incoming, LinkError, PeerConnection, greeting};

/// One end of a connection between two cores. It lives as long as the network connection.
///
/// A message is sent in parts, because it may be larger than a frame:
///
/// ```text
/// 0  1  1 in the last part of a message
/// 1  4  length of the part, n
/// 5  n  bytes of the message
/// ```
#[derive(Debug)]
pub struct BetweenCores {
    connection: PeerConnection,
    /// Bytes received so far of a message whose last part has not arrived.
    partial: Vec<u8>,
}

impl BetweenCores {
    /// Creates the state machine for a new network connection. `own`, the ids of process and cluster, and `clock`,
    /// the wall-clock time, are sent in the greeting.
    #[must_use]
    pub fn new(own: impl Into<Greeter>, clock: Timestamp, now: Monotonic) -> Self {
        Self { connection: PeerConnection::new(&greeting(own.into(), clock), now), partial: Vec::new() }
    }

    /// Returns `true` once the other core's greeting, the frame Hello, has arrived.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.connection.peer().is_some()
    }

    /// Returns the other core's greeting, `None` until it has arrived.
    #[must_use]
    pub const fn other(&self) -> Option<&Hello> {
        self.connection.peer()
    }

    /// Processes bytes from the other core, and passes each complete message to `handle`.
    ///
    /// # Errors
    /// [`LinkError`] if the connection has to be closed.
    pub fn receive(
        &mut self,
        bytes: &[u8],
        now: Monotonic,
        mut handle: impl FnMut(Vec<u8>),
    ) -> Result<(), LinkError> {
        let Self { connection, partial } = self;
        connection.receive(bytes, now, |incoming| {
            let Incoming::Message { kind, payload } = incoming else { return Ok(()) }; // The greeting is kept.
            let (is_last, part) = read_part(kind, payload)?;
            if partial.len() + part.len() > CORE_MESSAGE_BYTES_MAX {
                return Err(FrameError::Length(partial.len() + part.len()).into());
            }
            partial.extend_from_slice(part);
            if is_last {
                handle(std::mem::take(partial));
            }
            Ok(())
        })
    }

    /// Appends the bytes to send to the other core to `out`. Takes new messages from `next` as long as there is credit
    /// and the output is not full. No message may be longer than [`CORE_MESSAGE_BYTES_MAX`].
    pub fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic, mut next: impl FnMut() -> Option<Vec<u8>>) {
        self.connection.give_credit();
        while self.connection.may_send()
            && let Some(message) = next()
        {
            self.connection.send(|out| put_parts(out, &message));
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
    /// [`LinkError::Silent`] if the other core was silent for too long.
    pub fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.connection.handle_deadline(now)
    }
}

fn put_parts(out: &mut Vec<u8>, mut message: &[u8]) {
    loop {
        let (part, rest) = message.split_at(message.len().min(LINK_OUTPUT_BYTES_MAX));
        put_frame(out, kind::MESSAGE_PART, |out| {
            out.push(u8::from(rest.is_empty()));
            out.extend_from_slice(&(part.len() as u32).to_be_bytes());
            out.extend_from_slice(part);
        });
        if rest.is_empty() {
            return;
        }
        message = rest;
    }
}

/// Decodes a frame that carries a part of a message. Returns a flag that is `true` for the message's last part, and the
/// part's bytes.
fn read_part(kind: u8, payload: &[u8]) -> Result<(bool, &[u8]), FrameError> {
    if kind != kind::MESSAGE_PART {
        return Err(FrameError::Kind(kind));
    }
    let read = || {
        let mut reader = Reader::new(payload);
        let (is_last, length) = (reader.flag()?, reader.u32()?);
        let part = reader.bytes(length as usize)?;
        reader.finish().map(|()| (is_last, part))
    };
    read().map_err(|error| FrameError::Payload { kind, error })
}
