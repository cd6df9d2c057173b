//! Frames between processes: an edge and a core, or two cores.
//!
//! ```text
//! 0  4  number of bytes that follow, at most 2 MiB
//! 4  1  kind
//! 5     payload; behind its last field, tagged fields that later versions may add
//! ```
//!
//! All numbers are big-endian. A receiver skips frames of unknown kinds from 128 on, and closes the link at any other
//! unknown kind. So later versions can add both optional and required kinds.

pub mod hello;
pub(crate) mod relayed;
pub mod to_core;
pub mod to_edge;

use iris_protocol::DecodeError;
use iris_protocol::wire::{Reader, put_u16, put_u32};
use iris_server_limits::LINK_FRAME_BYTES_MAX;
use iris_types::request::ConnectionId;

use crate::AccountBytes;

/// Bytes before the payload of a frame.
pub(crate) const HEADER_BYTES: usize = 5;

/// Values of the kind byte in a frame's header. A value is never reused with another meaning.
pub mod kind {
    /// The greeting, which each end sends as its first frame. See [`super::hello`].
    pub const HELLO: u8 = 1;

    // From an edge, see [`super::to_core`].
    pub const ATTACH: u8 = 3;
    pub const DETACH: u8 = 4;
    pub const REGISTER: u8 = 5;
    pub const REQUEST: u8 = 7;
    pub const ACCOUNT_CALL: u8 = 16;

    // From a core, see [`super::to_edge`].
    pub const SERVING: u8 = 2;
    pub const CORES: u8 = 8;
    pub const ANSWER: u8 = 9;
    pub const CLOSE: u8 = 10;
    pub const PUSH: u8 = 11;
    pub const PRESENCE: u8 = 12;
    pub const TYPING: u8 = 13;
    pub const SYNC_NEEDED: u8 = 14;
    pub const ACCOUNT_ANSWER: u8 = 15;
    pub const REDIRECT: u8 = 16;
    /// It is among the [`OPTIONAL`] kinds, because release 0.2 does not know it.
    pub const LOAD: u8 = 129;
    /// Release 0.2 never gets it, because only data of a later format cause it.
    pub const FORMAT: u8 = 19;

    /// A part of a message from one core to another. See [`crate::BetweenCores`].
    pub const MESSAGE_PART: u8 = 18;

    // To and from gateways, see `relayed.rs`.
    pub const OFFER: u8 = 32;
    pub const WITHDRAWAL: u8 = 33;
    pub const CARRIED: u8 = 34;
    pub const BUSY: u8 = 35;
    pub const EDGE_ENDED: u8 = 36;

    /// Grant of credit. The payload (4 bytes) is a number of bytes of messages that the frame's sender has processed.
    /// The receiver may send that many more.
    pub const CREDIT: u8 = 30;
    /// Sign of life without a payload.
    pub const HEARTBEAT: u8 = 31;

    /// Kinds that a receiver may skip if it does not know them.
    pub const OPTIONAL: std::ops::RangeInclusive<u8> = 128..=255;
}

/// Reason why received bytes cannot be decoded as a frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FrameError {
    #[error("a frame with {0} bytes")]
    Length(usize),
    #[error("a frame of the unknown kind {0}")]
    Kind(u8),
    #[error("a frame of kind {kind}: {error}")]
    Payload { kind: u8, error: DecodeError },
}

/// A frame that was split off the start of a receive buffer, with its payload still encoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Envelope<'a> {
    pub kind: u8,
    pub payload: &'a [u8],
    /// Bytes after the frame.
    pub rest: &'a [u8],
}

/// Splits the first frame off the received `bytes`. Returns `None` if that frame has not arrived completely.
///
/// # Errors
/// [`FrameError::Length`] if the frame is empty or too long, even if it is incomplete.
pub fn split(bytes: &[u8]) -> Result<Option<Envelope<'_>>, FrameError> {
    let Some((header, behind)) = bytes.split_first_chunk::<4>() else { return Ok(None) };
    let length = usize::try_from(u32::from_be_bytes(*header)).unwrap_or(usize::MAX);
    if !(1..=LINK_FRAME_BYTES_MAX).contains(&length) {
        return Err(FrameError::Length(length));
    }
    let Some((frame, rest)) = behind.split_at_checked(length) else { return Ok(None) };
    Ok(frame.split_first().map(|(kind, payload)| Envelope { kind: *kind, payload, rest }))
}

/// Appends a frame of this `kind` to `out`. `write` appends the payload, and the length in the header is filled in
/// afterwards.
pub fn put_frame(out: &mut Vec<u8>, kind: u8, write: impl FnOnce(&mut Vec<u8>)) {
    let start = out.len();
    out.extend_from_slice(&[0, 0, 0, 0, kind]);
    write(out);
    let length = u32::try_from(out.len() - start - 4).unwrap_or(u32::MAX).to_be_bytes();
    if let Some(field) = out.get_mut(start..start + 4) {
        field.copy_from_slice(&length);
    }
}

/// Appends the address of a connection within its edge: event loop (2 bytes), slot (4), generation (4).
fn put_session(out: &mut Vec<u8>, session: ConnectionId) {
    put_u16(out, session.event_loop);
    put_u32(out, session.slot);
    put_u32(out, session.generation);
}

/// Reads a connection's address as `put_session` has written it. The frame does not contain the number of the edge, so
/// the caller passes it as `edge`.
fn read_session(reader: &mut Reader<'_>, edge: u32) -> Result<ConnectionId, DecodeError> {
    Ok(ConnectionId { edge, event_loop: reader.u16()?, slot: reader.u32()?, generation: reader.u32()? })
}

/// Appends an account call or its answer: length (2 bytes), bytes. The bodies of HTTP requests are too short to exceed it.
fn put_account_bytes(out: &mut Vec<u8>, AccountBytes(bytes): &AccountBytes) {
    put_u16(out, bytes.len() as u16);
    out.extend_from_slice(bytes);
}

fn read_account_bytes(reader: &mut Reader<'_>) -> Result<AccountBytes, DecodeError> {
    Ok(AccountBytes(bytes::Bytes::copy_from_slice(reader.long()?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frames_are_split_when_they_are_complete() {
        let mut out = Vec::new();
        put_frame(&mut out, kind::CREDIT, |out| put_u32(out, 7));
        put_frame(&mut out, kind::HEARTBEAT, |_| ());
        for length in 0..9 {
            assert_eq!(split(&out[..length]), Ok(None));
        }
        let credit = Envelope { kind: kind::CREDIT, payload: &[0, 0, 0, 7], rest: &out[9..] };
        assert_eq!(split(&out), Ok(Some(credit)));
        let heartbeat = Envelope { kind: kind::HEARTBEAT, payload: &[], rest: &[] };
        assert_eq!(split(&out[9..]), Ok(Some(heartbeat)));
    }

    #[test]
    fn impossible_length_is_refused_before_the_frame_is_complete() {
        assert_eq!(split(&[0, 0, 0, 0]), Err(FrameError::Length(0)));
        assert_eq!(split(&[0, 0x20, 0, 0]), Ok(None));
        assert_eq!(split(&[0, 0x20, 0, 1]), Err(FrameError::Length(2 * 1_024 * 1_024 + 1)));
    }
}
