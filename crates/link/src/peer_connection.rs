//! The part of a connection between two processes that is the same at both ends: greeting, frames, heartbeats and
//! credit.
//!
//! Each end may send only as many bytes of messages as it has credit for, and is disconnected if it sends more. The
//! receiver grants new credit as it processes messages. Greetings, credit frames and heartbeats cost no credit.

use iris_protocol::DecodeError;
use iris_protocol::wire::{Reader, put_u32};
use iris_server_limits::{
    CORE_MESSAGE_BYTES_MAX, LINK_FRAME_BYTES_MAX, LINK_GREETING_MS_MAX, LINK_HEARTBEAT_MS,
    LINK_OUTPUT_BYTES_MAX, LINK_SILENCE_MS_MAX,
};
use iris_types::{Format, Monotonic, Timestamp};

use crate::frame::hello::{Greeter, Hello, VERSIONS, version_of};
use crate::frame::{Envelope, FrameError, HEADER_BYTES, kind, put_frame, split};
use crate::window::Window;

/// Divisor of the window that gives the smallest grant of credit: new credit is sent once a quarter of the
/// window is processed.
const CREDIT_PARTS: usize = 4;
/// Number of bytes by which the other end may exceed the window before it is disconnected. Its last message may overdraw
/// the credit.
const OVERDRAFT_BYTES_MAX: usize = CORE_MESSAGE_BYTES_MAX + LINK_FRAME_BYTES_MAX;

/// Reason why a connection between two processes has to be closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    #[error("the other end sends {0}")]
    Frame(#[from] FrameError),
    #[error(
        "the other end speaks only the versions {lowest} to {highest} of the link's protocol: upgrade the older node"
    )]
    Version { lowest: u8, highest: u8 },
    #[error("the other end sends something else before its greeting, or greets twice")]
    Greeting,
    #[error(
        "edge and core do not place users in the same vnodes: do they have the same version? Was worker.vnodes changed?"
    )]
    Placement,
    #[error(
        "the other end belongs to another cluster, with other data: check the addresses in [cluster], and restart an edge \
         that is meant to change its cluster"
    )]
    OtherCluster,
    #[error("no sign of life from the other end")]
    Silent,
    #[error("the other end sends more than its credit allows")]
    Credit,
    #[error("another link leads to the same process")]
    Duplicate,
    #[error("a gateway carries the messages from now on")]
    Superseded,
    #[error("the other end takes messages too slowly, and too many wait for it")]
    Backlog,
    #[error("the other end names more edges or cores than one link may carry")]
    Crowded,
    #[error("a core of another region cannot read the messages of this edge: do they have the same version?")]
    Rejected,
}

/// State of a connection between two processes.
#[derive(Debug)]
pub(crate) struct PeerConnection {
    peer: Option<Hello>,
    /// Id of this end's cluster. `None` if it is not known yet.
    cluster: Option<[u8; 8]>,
    /// Format that the other end has to know.
    required: Format,
    /// Received bytes of a frame whose rest has not arrived yet.
    partial: Vec<u8>,
    output: Vec<u8>,
    /// Bytes of messages that this end may still send. A message of any size may be sent while this is positive, so it
    /// can become negative.
    credit: i64,
    /// Bytes of messages received since this end last granted credit.
    processed: usize,
    window: Window,
    opened_at: Monotonic,
    received_at: Monotonic,
    sent_at: Monotonic,
}

/// A received frame for the user of a `PeerConnection`: the greeting or a message. Credit and heartbeats are not passed
/// on.
#[derive(Debug)]
pub(crate) enum Incoming<'a> {
    Hello(Hello),
    Message { kind: u8, payload: &'a [u8] },
}

impl PeerConnection {
    /// Creates the state of a new connection, and queues this end's greeting `hello` as its first output.
    pub(crate) fn new(hello: &Hello, now: Monotonic) -> Self {
        Self::with_window(hello, Window::whole(), now)
    }

    /// Does the same as [`Self::new`], and offers the other end `window`.
    pub(crate) fn with_window(hello: &Hello, window: Window, now: Monotonic) -> Self {
        let mut output = Vec::new();
        Hello { window: u32::try_from(window.bytes()).unwrap_or(u32::MAX), ..*hello }.encode(&mut output);
        Self {
            peer: None,
            cluster: hello.cluster,
            required: Format(hello.versions.0.into()),
            partial: Vec::new(),
            output,
            credit: 0,
            processed: 0,
            window,
            opened_at: now,
            received_at: now,
            sent_at: now,
        }
    }

    /// Returns the greeting of the other end, `None` until it has arrived.
    pub(crate) const fn peer(&self) -> Option<&Hello> {
        self.peer.as_ref()
    }

    /// Processes received bytes, and passes the greeting and each complete message to `handle`. An error means that the
    /// connection has to be closed.
    pub(crate) fn receive(
        &mut self,
        bytes: &[u8],
        now: Monotonic,
        mut handle: impl FnMut(Incoming<'_>) -> Result<(), LinkError>,
    ) -> Result<(), LinkError> {
        self.received_at = now;
        if self.partial.is_empty() {
            let rest = self.receive_frames(bytes, &mut handle)?;
            self.partial.extend_from_slice(rest);
            return Ok(());
        }
        let mut buffer = std::mem::take(&mut self.partial);
        buffer.extend_from_slice(bytes);
        let rest = self.receive_frames(&buffer, &mut handle)?.len();
        buffer.drain(..buffer.len() - rest);
        self.partial = buffer;
        Ok(())
    }

    /// Processes all complete frames in `bytes`. Returns the remaining bytes, which are the start of an incomplete
    /// frame.
    fn receive_frames<'a>(
        &mut self,
        mut bytes: &'a [u8],
        handle: &mut impl FnMut(Incoming<'_>) -> Result<(), LinkError>,
    ) -> Result<&'a [u8], LinkError> {
        while let Some(Envelope { kind, payload, rest }) = split(bytes)? {
            if let Some(incoming) = self.receive_frame(kind, payload)? {
                handle(incoming)?;
            }
            bytes = rest;
        }
        Ok(bytes)
    }

    /// Processes a frame. Returns it if it is the greeting or a message, which the caller has to handle. Returns `None`
    /// for credit, heartbeats and unknown optional frames.
    fn receive_frame<'a>(&mut self, kind: u8, payload: &'a [u8]) -> Result<Option<Incoming<'a>>, LinkError> {
        let invalid = |error: DecodeError| FrameError::Payload { kind, error };
        match (kind, &self.peer) {
            (kind::HELLO, None) => {
                let hello = Hello::decode(payload).map_err(invalid)?;
                hello.check_versions(self.required)?;
                if self.cluster.zip(hello.cluster).is_some_and(|(own, other)| own != other) {
                    return Err(LinkError::OtherCluster);
                }
                self.credit = hello.window.into();
                self.peer = Some(hello);
                return Ok(Some(Incoming::Hello(hello)));
            }
            (kind::HELLO, Some(_)) | (_, None) => return Err(LinkError::Greeting),
            (kind::CREDIT, _) => {
                let mut reader = Reader::new(payload);
                let bytes =
                    reader.u32().and_then(|bytes| reader.finish().map(|()| bytes)).map_err(invalid)?;
                self.credit = self.credit.saturating_add(bytes.into());
            }
            (kind::HEARTBEAT, _) => {}
            _ => {
                self.processed += HEADER_BYTES + payload.len();
                if self.processed > self.window.bytes() + OVERDRAFT_BYTES_MAX {
                    return Err(LinkError::Credit);
                }
                // A frame that is skipped has cost its sender credit, too.
                let is_skipped = kind::OPTIONAL.contains(&kind) && kind != kind::LOAD;
                return Ok((!is_skipped).then_some(Incoming::Message { kind, payload }));
            }
        }
        Ok(None)
    }

    /// Returns `true` if a message may be sent now: there is credit left, and less than `LINK_OUTPUT_BYTES_MAX` of
    /// output waits.
    pub(crate) fn may_send(&self) -> bool {
        self.credit > 0 && !self.is_full()
    }

    /// Returns `true` if at least `LINK_OUTPUT_BYTES_MAX` bytes of output wait for [`Self::transmit`].
    pub(crate) fn is_full(&self) -> bool {
        self.output.len() >= LINK_OUTPUT_BYTES_MAX
    }

    /// Queues a message, and deducts its size from the credit. `write` appends the message's frames to the output.
    pub(crate) fn send(&mut self, write: impl FnOnce(&mut Vec<u8>)) {
        let before = self.output.len();
        write(&mut self.output);
        self.credit = self.credit.saturating_sub_unsigned((self.output.len() - before) as u64);
    }

    /// Queues a frame that grants the other end credit for the bytes received since the last grant. Does nothing while
    /// these are less than a quarter of the window.
    pub(crate) fn give_credit(&mut self) {
        if self.processed >= self.window.bytes() / CREDIT_PARTS {
            let credit = self.window.renew(std::mem::take(&mut self.processed));
            let bytes = u32::try_from(credit).unwrap_or(u32::MAX);
            put_frame(&mut self.output, kind::CREDIT, |out| put_u32(out, bytes));
        }
    }

    /// Moves all waiting output to `out`.
    pub(crate) fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        if !self.output.is_empty() {
            out.append(&mut self.output);
            self.sent_at = now;
        }
    }

    /// Returns the time at which [`Self::handle_deadline`] has to be called.
    pub(crate) fn deadline(&self) -> Monotonic {
        let heartbeat = self.sent_at.plus_millis(LINK_HEARTBEAT_MS);
        if self.output.is_empty() { self.lost_at().min(heartbeat) } else { self.lost_at() }
    }

    /// Sends a heartbeat if nothing else was sent for a while.
    ///
    /// # Errors
    /// [`LinkError::Silent`] if the other end has not greeted in time, or was silent for too long.
    pub(crate) fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        if now >= self.lost_at() {
            return Err(LinkError::Silent);
        }
        if self.output.is_empty() && now >= self.sent_at.plus_millis(LINK_HEARTBEAT_MS) {
            put_frame(&mut self.output, kind::HEARTBEAT, |_| ());
        }
        Ok(())
    }

    fn lost_at(&self) -> Monotonic {
        match self.peer {
            None => self.opened_at.plus_millis(LINK_GREETING_MS_MAX),
            Some(_) => self.received_at.plus_millis(LINK_SILENCE_MS_MAX),
        }
    }
}

/// Returns this process's greeting, with the fields `window`, `event_loops` and `vnodes` set to 0. The connection sets
/// `window`. On a link between edge and core, the edge sets `event_loops`, and the core sets `vnodes`.
pub(crate) fn greeting(Greeter { process, cluster, format, build }: Greeter, clock: Timestamp) -> Hello {
    let versions = (version_of(format), VERSIONS.1);
    Hello { versions, process, clock, window: 0, event_loops: 0, vnodes: 0, cluster, build }
}
