//! The server's end of a WebSocket (RFC 6455). It carries the same frames as a TLS connection, for browsers.
//!
//! ```text
//! bytes ──► HttpConnection ──► Upgrade ──► 101 ─┐
//!                                               ▼
//! bytes ──────────────────────────────────► WebSocket ──► frames ──► ServerConnection
//! bytes ◄────────────────────────────────── WebSocket ◄── frames ◄── ServerConnection
//! ```
//!
//! - [`Upgrade`], [`UpgradeError`]: a request that opens a WebSocket, and the responses to it.
//! - [`WebSocket`]: the connection after the upgrade. It does not buffer messages, but unmasks them in place. Iris
//!   frames are reassembled and checked by [`iris_protocol::server::ServerConnection`].
//!
//! No extension and no subprotocol is ever accepted, so messages are not compressed.

mod close;
mod frame;
mod upgrade;

use std::fmt;

use iris_server_limits::WEBSOCKET_PONG_BYTES_MAX;
use iris_types::Monotonic;
use iris_types::limits::PARTIAL_FRAME_MS_MAX;

use self::frame::{Control, Opcode, Reader, ReceivedBytes};

pub use self::close::{CloseCode, CloseReason};
pub use self::upgrade::{Upgrade, UpgradeError};

/// State machine of an open WebSocket.
///
/// If the connection is idle, it uses no memory on the heap. Otherwise it holds one incomplete control frame (at most
/// 125 bytes), and answers to pings that wait to be sent (at most twice [`WEBSOCKET_PONG_BYTES_MAX`], because vectors
/// double when they grow).
#[derive(Default)]
pub struct WebSocket {
    reader: Reader,
    /// Pong frames that wait to be sent.
    pongs: Vec<u8>,
    end: Option<CloseReason>,
    /// `true` if the close frame was sent. Nothing may be sent after it.
    is_close_sent: bool,
}

impl WebSocket {
    /// Creates the state machine for a connection on which the server has sent the response 101.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Decodes received bytes in place, and returns the concatenated payloads of the WebSocket messages. The payloads
    /// are Iris frames, of which the first and the last may be incomplete. The caller has to check [`Self::end`]
    /// afterwards, because the input may have closed the WebSocket.
    pub fn receive<'a>(&mut self, bytes: &'a mut [u8], now: Monotonic) -> &'a [u8] {
        let mut received = ReceivedBytes::new(bytes);
        while self.end.is_none() {
            match self.reader.next(&mut received, now) {
                Ok(None) => break,
                Ok(Some(Control::Ping(payload))) => self.pong(&payload),
                Ok(Some(Control::Pong)) => {}
                Ok(Some(Control::Close(payload))) => self.finish(close::end_of(&payload)),
                Err(code) => self.finish(CloseReason::Refused(code)),
            }
        }
        received.into_plain()
    }

    /// Appends waiting pongs, then `frames` as binary messages, and a close frame if the WebSocket has ended. `frames`
    /// must contain only complete Iris frames. Returns `true` if anything was appended.
    pub fn transmit(&mut self, frames: &[u8], out: &mut Vec<u8>) -> bool {
        let before = out.len();
        let pongs = std::mem::take(&mut self.pongs);
        if !self.is_close_sent {
            out.extend_from_slice(&pongs);
            frame::put_messages(frames, out);
        }
        if let Some(end) = self.end
            && !std::mem::replace(&mut self.is_close_sent, true)
        {
            close::put_close(end, out);
        }
        out.len() > before
    }

    /// Returns the number of bytes that wait for [`Self::transmit`], not counting a close frame.
    #[must_use]
    pub fn pending_output_bytes(&self) -> usize {
        self.pongs.len()
    }

    /// Ends the WebSocket: ignores further input, and lets the next [`Self::transmit`] append a close frame. Does
    /// nothing if the WebSocket has already ended.
    pub fn close(&mut self) {
        self.finish(CloseReason::Server);
    }

    /// Returns the reason why the WebSocket has ended, `None` while it is open. The caller has to close the transport
    /// after it has sent the last bytes of [`Self::transmit`].
    #[must_use]
    pub fn end(&self) -> Option<CloseReason> {
        self.end
    }

    /// Returns the time by which the client has to send the rest of an incomplete frame or message, `None` if there is
    /// none.
    #[must_use]
    pub fn deadline(&self) -> Option<Monotonic> {
        self.reader.begun_at().map(|begun| begun.plus_millis(PARTIAL_FRAME_MS_MAX))
    }

    /// Returns the number of bytes that the WebSocket uses on the heap.
    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        self.reader.heap_bytes() + self.pongs.capacity()
    }

    /// Queues a pong that answers a ping with this `payload`. If too many pongs are queued, drops the older ones, as
    /// RFC 6455 section 5.5.3 allows.
    fn pong(&mut self, payload: &[u8]) {
        let bytes = frame::HEADER_BYTES_MIN + payload.len();
        if self.pongs.len() + bytes > WEBSOCKET_PONG_BYTES_MAX {
            self.pongs.clear();
        }
        frame::put(Opcode::Pong, payload, &mut self.pongs);
    }

    fn finish(&mut self, end: CloseReason) {
        if self.end.is_none() {
            self.end = Some(end);
            self.reader = Reader::default();
        }
    }
}

/// Shows the state without payloads, because they contain messages.
impl fmt::Debug for WebSocket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("WebSocket")
            .field("end", &self.end)
            .field("is_close_sent", &self.is_close_sent)
            .field("pending_output_bytes", &self.pending_output_bytes())
            .finish_non_exhaustive()
    }
}
