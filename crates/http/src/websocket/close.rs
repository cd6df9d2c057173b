//! Closing of a WebSocket: status codes and close frames.
//!
//! ```text
//! payload of a close frame: empty, or
//! 0  2  code
//! 2     reason, UTF-8, at most 123 bytes
//! ```

use super::frame::{self, Opcode};

/// Code with which the server closes a WebSocket (RFC 6455 section 7.4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u16)]
pub enum CloseCode {
    Normal = 1_000,
    ProtocolError = 1_002,
    UnsupportedData = 1_003,
    InvalidPayload = 1_007,
    MessageTooBig = 1_009,
}

impl CloseCode {
    pub const ALL: [Self; 5] =
        [Self::Normal, Self::ProtocolError, Self::UnsupportedData, Self::InvalidPayload, Self::MessageTooBig];

    /// Returns a text that describes the code. Browsers show it in their console.
    #[must_use]
    pub const fn reason(self) -> &'static str {
        match self {
            Self::Normal => "",
            Self::ProtocolError => "not a frame as RFC 6455 wants it",
            Self::UnsupportedData => "text: send binary messages",
            Self::InvalidPayload => "not whole frames, or a reason that is not UTF-8",
            Self::MessageTooBig => "the message is too long",
        }
    }
}

/// Reason why a WebSocket ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CloseReason {
    /// The server has closed the WebSocket with [`super::WebSocket::close`]. The client learns the reason from the Iris
    /// frame Closed, which precedes the WebSocket close frame.
    Server,
    /// The client has sent a close frame, with a code or without one. The server answers with the same code.
    Client(Option<u16>),
    /// The client has violated the WebSocket protocol.
    Refused(CloseCode),
}

/// Returns the reason why a WebSocket ends, from the payload of the client's close frame.
pub(super) fn end_of(payload: &[u8]) -> CloseReason {
    match payload.split_first_chunk::<2>() {
        None if payload.is_empty() => CloseReason::Client(None),
        None => CloseReason::Refused(CloseCode::ProtocolError),
        Some((code, reason)) => match u16::from_be_bytes(*code) {
            code if !may_be_sent(code) => CloseReason::Refused(CloseCode::ProtocolError),
            _ if std::str::from_utf8(reason).is_err() => CloseReason::Refused(CloseCode::InvalidPayload),
            code => CloseReason::Client(Some(code)),
        },
    }
}

/// Returns `true` if a client may send this code in a close frame. The other codes are not assigned, or are reserved
/// for connections that end without a close code (1005, 1006, 1015).
const fn may_be_sent(code: u16) -> bool {
    matches!(code, 1_000..=1_003 | 1_007..=1_014 | 3_000..=4_999)
}

/// Appends a close frame with the code for this reason.
pub(super) fn put_close(end: CloseReason, out: &mut Vec<u8>) {
    let (code, reason) = match end {
        CloseReason::Client(None) => return frame::put(Opcode::Close, &[], out),
        CloseReason::Client(Some(code)) => (code, ""),
        CloseReason::Server => (CloseCode::Normal as u16, CloseCode::Normal.reason()),
        CloseReason::Refused(code) => (code as u16, code.reason()),
    };
    frame::put(Opcode::Close, &[&code.to_be_bytes(), reason.as_bytes()].concat(), out);
}
