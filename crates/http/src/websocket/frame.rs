//! WebSocket frames (RFC 6455 section 5.2).
//!
//! ```text
//! 0  1  last of its message (1 bit) · reserved, 0 (3 bits) · opcode (4 bits)
//! 1  1  masked (1 bit) · length (7 bits); 126: the length is in 2 more bytes, 127: in 8 more; the shortest form
//!    4  mask: in every frame of a client, in none of a server
//!       payload; of a client each byte is XORed with a byte of the mask, in turn
//! ```

use iris_protocol::frame::{HEADER_BYTES, split};
use iris_server_limits::WEBSOCKET_MESSAGE_BYTES_MAX;
use iris_types::Monotonic;
use iris_types::limits::FRAME_PAYLOAD_BYTES_MAX;

use super::CloseCode;

pub(super) const HEADER_BYTES_MIN: usize = 2;
/// Greatest number of bytes of a frame's header: two fixed bytes, the longest form of the length, and the mask.
const HEADER_BYTES_MAX: usize = 14; // layout
const MASK_BYTES: usize = 4;
/// Greatest payload length in bytes that fits the second byte of a WebSocket frame's header. It is also the limit for
/// control frames.
const SHORT_LENGTH_MAX: u8 = 125; // layout

const LAST: u8 = 0x80;
const RESERVED: u8 = 0x70;
const OPCODE: u8 = 0x0f;
const MASKED: u8 = 0x80;

/// Kind of a WebSocket frame. Text frames are not supported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub(super) enum Opcode {
    Continuation = 0,
    Binary = 2,
    Close = 8,
    Ping = 9,
    Pong = 10,
}

/// A control frame from the client: close, ping or pong.
pub(super) enum Control {
    Ping(Vec<u8>),
    Pong,
    Close(Vec<u8>),
}

/// Buffer of received WebSocket bytes that is decoded in place. As frames are read, the payloads of data frames are
/// moved together at the start of the buffer, overwriting the frame headers.
pub(super) struct ReceivedBytes<'a> {
    bytes: &'a mut [u8],
    at: usize,
    plain: usize,
}

/// Reads WebSocket frames from the client. Between two calls it keeps the state of an incomplete frame.
#[derive(Default)]
pub(super) struct Reader {
    stage: Stage,
    header: HeaderBytes,
    /// Received part of the payload of an incomplete control frame.
    control: Vec<u8>,
    /// Payload bytes of the WebSocket message that is being received, summed over its frames whose headers have
    /// arrived. Used to limit the size of a message. `None` between two messages.
    message_bytes: Option<u32>,
    boundary: FrameBoundary,
    /// Time at which the first byte of an incomplete frame or message was received. `None` if all are complete.
    begun_at: Option<Monotonic>,
}

/// Part of a WebSocket frame that is read next.
#[derive(Clone, Copy, Default)]
enum Stage {
    #[default]
    Header,
    Data {
        left: u32,
        mask: [u8; MASK_BYTES],
        is_last: bool,
    },
    Control {
        opcode: Opcode,
        left: u8,
        mask: [u8; MASK_BYTES],
    },
}

/// Received part of the header of a WebSocket frame.
#[derive(Clone, Copy, Default)]
struct HeaderBytes {
    bytes: [u8; HEADER_BYTES_MAX],
    length: u8,
}

enum Parsed {
    /// The header is incomplete. The whole header has at least this number of bytes.
    Needs(usize),
    Whole(Header),
}

#[derive(Clone, Copy)]
struct Header {
    opcode: Opcode,
    is_last: bool,
    length: u64,
    mask: [u8; MASK_BYTES],
}

/// Position in the stream of Iris frames that the WebSocket carries. It is tracked to check that each WebSocket message
/// ends at the end of an Iris frame.
#[derive(Clone, Copy, Default)]
struct FrameBoundary {
    /// Number of bytes of the current Iris frame's header that were received.
    header_bytes: u8,
    /// Number of payload bytes of the current Iris frame that are still to come. Valid once its header is complete.
    payload_left: u16,
}

impl Reader {
    pub(super) fn begun_at(&self) -> Option<Monotonic> {
        self.begun_at
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.control.capacity()
    }

    /// Decodes `received` up to the next complete control frame (close, ping or pong), and returns that frame. Returns
    /// `None` when the input is used up. The payloads of data frames are unmasked and collected in `received`.
    ///
    /// # Errors
    /// The code with which the WebSocket has to be closed, because the client violated the protocol.
    pub(super) fn next(
        &mut self,
        received: &mut ReceivedBytes<'_>,
        now: Monotonic,
    ) -> Result<Option<Control>, CloseCode> {
        loop {
            match self.stage {
                Stage::Header if received.is_over() => return Ok(None),
                Stage::Header => {
                    self.begun_at.get_or_insert(now);
                    let Some(header) = self.header.complete(received)? else { return Ok(None) };
                    self.stage = self.begin(header)?;
                }
                Stage::Data { left, mask, is_last } => {
                    self.stage = self.data(received, left, mask, is_last)?;
                    if matches!(self.stage, Stage::Data { .. }) {
                        return Ok(None);
                    }
                }
                Stage::Control { opcode, left, mask } => {
                    self.stage = self.control(received, opcode, left, mask);
                    if matches!(self.stage, Stage::Header) {
                        return Ok(Some(self.finish_control(opcode)));
                    }
                    return Ok(None);
                }
            }
        }
    }

    /// Checks the header of a frame. Returns the stage that reads its payload.
    fn begin(&mut self, header: Header) -> Result<Stage, CloseCode> {
        let Header { opcode, is_last, length, mask } = header;
        let before = match (opcode, self.message_bytes) {
            (Opcode::Binary, None) => 0,
            (Opcode::Continuation, Some(before)) => before,
            (Opcode::Binary, Some(_)) | (Opcode::Continuation, None) => return Err(CloseCode::ProtocolError),
            (Opcode::Close | Opcode::Ping | Opcode::Pong, _) => {
                self.control = Vec::with_capacity(length as usize);
                return Ok(Stage::Control { opcode, left: length as u8, mask });
            }
        };
        let bytes = u64::from(before).saturating_add(length);
        if bytes > WEBSOCKET_MESSAGE_BYTES_MAX as u64 {
            return Err(CloseCode::MessageTooBig);
        }
        self.message_bytes = Some(bytes as u32);
        Ok(Stage::Data { left: length as u32, mask, is_last })
    }

    fn data(
        &mut self,
        received: &mut ReceivedBytes<'_>,
        left: u32,
        mut mask: [u8; MASK_BYTES],
        is_last: bool,
    ) -> Result<Stage, CloseCode> {
        let piece = received.keep(left as usize);
        unmask(piece, &mut mask);
        self.boundary.advance(piece);
        let left = left - piece.len() as u32;
        if left > 0 {
            return Ok(Stage::Data { left, mask, is_last });
        }
        if is_last {
            self.begun_at = None;
            // A message must contain at least one Iris frame, and must end where an Iris frame ends.
            if self.message_bytes.take() == Some(0) || !self.boundary.is_between_frames() {
                return Err(CloseCode::InvalidPayload);
            }
        }
        Ok(Stage::Header)
    }

    fn control(
        &mut self,
        received: &mut ReceivedBytes<'_>,
        opcode: Opcode,
        left: u8,
        mut mask: [u8; MASK_BYTES],
    ) -> Stage {
        let piece = received.take(usize::from(left));
        unmask(piece, &mut mask);
        self.control.extend_from_slice(piece);
        match left - piece.len() as u8 {
            0 => Stage::Header,
            left => Stage::Control { opcode, left, mask },
        }
    }

    fn finish_control(&mut self, opcode: Opcode) -> Control {
        if self.message_bytes.is_none() {
            self.begun_at = None;
        }
        let payload = std::mem::take(&mut self.control);
        match opcode {
            Opcode::Ping => Control::Ping(payload),
            Opcode::Close => Control::Close(payload),
            // Only control frames reach this stage, so these kinds cannot occur.
            Opcode::Pong | Opcode::Binary | Opcode::Continuation => Control::Pong,
        }
    }
}

impl HeaderBytes {
    /// Moves the missing bytes of the frame header out of `received`. Returns the header once it is complete, or `None`
    /// if more input is needed. Fails as soon as the header is known to be invalid, even if it is incomplete.
    fn complete(&mut self, received: &mut ReceivedBytes<'_>) -> Result<Option<Header>, CloseCode> {
        loop {
            let length = usize::from(self.length);
            match parse(self.bytes.get(..length).unwrap_or_default())? {
                Parsed::Whole(header) => {
                    self.length = 0;
                    return Ok(Some(header));
                }
                Parsed::Needs(_) if received.is_over() => return Ok(None),
                Parsed::Needs(total) => {
                    let taken = received.take(total - length);
                    let room = self.bytes.iter_mut().skip(length);
                    room.zip(taken.iter()).for_each(|(byte, new)| *byte = *new);
                    self.length += taken.len() as u8;
                }
            }
        }
    }
}

fn parse(bytes: &[u8]) -> Result<Parsed, CloseCode> {
    let Some(first) = bytes.first() else { return Ok(Parsed::Needs(HEADER_BYTES_MIN)) };
    let (opcode, is_last) = (opcode(*first)?, first & LAST != 0);
    let Some(second) = bytes.get(1) else { return Ok(Parsed::Needs(HEADER_BYTES_MIN)) };
    let short = second & !MASKED;
    let is_control = opcode as u8 >= Opcode::Close as u8;
    if second & MASKED == 0 || is_control && (short > SHORT_LENGTH_MAX || !is_last) {
        return Err(CloseCode::ProtocolError);
    }
    // Number of bytes of the longer length, and the least length for which this form is allowed.
    let (length_bytes, least) = match short {
        126 => (2, 126),
        127 => (8, 0x1_0000),
        _ => (0, 0),
    };
    let total = HEADER_BYTES_MIN + length_bytes + MASK_BYTES;
    let rest = bytes.get(HEADER_BYTES_MIN..total).and_then(|rest| rest.split_last_chunk::<MASK_BYTES>());
    let Some((long, mask)) = rest else { return Ok(Parsed::Needs(total)) };
    let length = match long {
        [] => u64::from(short),
        bytes => bytes.iter().fold(0, |length, byte| length << 8 | u64::from(*byte)),
    };
    if length < least || length > u64::MAX / 2 {
        return Err(CloseCode::ProtocolError);
    }
    Ok(Parsed::Whole(Header { opcode, is_last, length, mask: *mask }))
}

fn opcode(first: u8) -> Result<Opcode, CloseCode> {
    const TEXT: u8 = 1;
    if first & RESERVED != 0 {
        return Err(CloseCode::ProtocolError);
    }
    let all = [Opcode::Continuation, Opcode::Binary, Opcode::Close, Opcode::Ping, Opcode::Pong];
    match (first & OPCODE, all.into_iter().find(|opcode| *opcode as u8 == first & OPCODE)) {
        (_, Some(opcode)) => Ok(opcode),
        (TEXT, None) => Err(CloseCode::UnsupportedData),
        (_, None) => Err(CloseCode::ProtocolError),
    }
}

/// Unmasks `piece`, a part of a frame's payload, in place by XOR with `mask`. Then rotates `mask`, so that it lines up
/// with the next part of the same payload.
fn unmask(piece: &mut [u8], mask: &mut [u8; MASK_BYTES]) {
    let [a, b, c, d] = *mask;
    let wide = u64::from_ne_bytes([a, b, c, d, a, b, c, d]);
    let length = piece.len();
    let (words, rest) = piece.as_chunks_mut::<8>();
    words.iter_mut().for_each(|word| *word = (u64::from_ne_bytes(*word) ^ wide).to_ne_bytes());
    rest.iter_mut().zip(mask.iter().cycle()).for_each(|(byte, key)| *byte ^= key);
    mask.rotate_left(length % MASK_BYTES);
}

impl FrameBoundary {
    fn is_between_frames(self) -> bool {
        self.header_bytes == 0
    }

    fn advance(&mut self, mut piece: &[u8]) {
        while let Some((first, rest)) = piece.split_first() {
            if usize::from(self.header_bytes) < HEADER_BYTES {
                // The first byte of the header is the opcode, the others are the length.
                let is_length = self.header_bytes > 0;
                self.payload_left = self.payload_left << 8 | if is_length { u16::from(*first) } else { 0 };
                self.header_bytes += 1;
                piece = rest;
            } else {
                let skipped = piece.len().min(usize::from(self.payload_left));
                self.payload_left -= skipped as u16;
                piece = piece.get(skipped..).unwrap_or_default();
            }
            if usize::from(self.header_bytes) == HEADER_BYTES && self.payload_left == 0 {
                self.header_bytes = 0;
            }
        }
    }
}

impl<'a> ReceivedBytes<'a> {
    pub(super) fn new(bytes: &'a mut [u8]) -> Self {
        Self { bytes, at: 0, plain: 0 }
    }

    fn is_over(&self) -> bool {
        self.at == self.bytes.len()
    }

    /// Returns the unmasked payloads of the data frames that were read from this buffer, concatenated.
    pub(super) fn into_plain(self) -> &'a [u8] {
        self.bytes.get(..self.plain).unwrap_or_default()
    }

    /// Returns the next bytes, at most `most`, and moves past them.
    fn take(&mut self, most: usize) -> &mut [u8] {
        let start = self.at;
        self.at += most.min(self.bytes.len() - start);
        self.bytes.get_mut(start..self.at).unwrap_or_default()
    }

    /// Consumes up to `most` bytes of payload, and appends them to the payloads collected at the start of the buffer.
    /// Returns the bytes at their new position.
    fn keep(&mut self, most: usize) -> &mut [u8] {
        let start = self.at;
        self.at += most.min(self.bytes.len() - start);
        let to = self.plain;
        self.bytes.copy_within(start..self.at, to);
        self.plain += self.at - start;
        self.bytes.get_mut(to..self.plain).unwrap_or_default()
    }
}

/// Appends an unfragmented, unmasked WebSocket frame with `opcode` and `payload` to `out`.
pub(super) fn put(opcode: Opcode, payload: &[u8], out: &mut Vec<u8>) {
    out.push(LAST | opcode as u8);
    match (u8::try_from(payload.len()), u16::try_from(payload.len())) {
        (Ok(length @ ..=SHORT_LENGTH_MAX), _) => out.push(length),
        (_, Ok(length)) => {
            out.push(126);
            out.extend_from_slice(&length.to_be_bytes());
        }
        (_, Err(_)) => {
            out.push(127);
            out.extend_from_slice(&(payload.len() as u64).to_be_bytes());
        }
    }
    out.extend_from_slice(payload);
}

/// Wraps `frames`, a sequence of complete Iris frames, in binary WebSocket messages and appends them to `out`. Each
/// message holds as many whole Iris frames as its size limit allows.
pub(super) fn put_messages(mut frames: &[u8], out: &mut Vec<u8>) {
    while !frames.is_empty() {
        let (message, rest) = frames.split_at(message_length(frames));
        put(Opcode::Binary, message, out);
        frames = rest;
    }
}

/// Returns the length in bytes of the longest prefix of `frames` that consists of whole Iris frames and fits one
/// WebSocket message.
fn message_length(frames: &[u8]) -> usize {
    const { assert!(WEBSOCKET_MESSAGE_BYTES_MAX >= HEADER_BYTES + FRAME_PAYLOAD_BYTES_MAX) };
    if frames.len() <= WEBSOCKET_MESSAGE_BYTES_MAX {
        return frames.len();
    }
    let (mut length, mut rest) = (0, frames);
    while let Ok(Some(frame)) = split(rest, FRAME_PAYLOAD_BYTES_MAX) {
        let end = frames.len() - frame.rest.len();
        if end > WEBSOCKET_MESSAGE_BYTES_MAX {
            break;
        }
        (length, rest) = (end, frame.rest);
    }
    // The first Iris frame is incomplete or too long. Only a mistake of the caller can cause that, and the bytes are
    // sent as they are.
    if length == 0 { frames.len() } else { length }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mask_continues_over_pieces() {
        let plain: Vec<u8> = (0..100).collect();
        let key = [0x37, 0xfa, 0x21, 0x3d];
        let masked: Vec<u8> = plain.iter().zip(key.iter().cycle()).map(|(byte, key)| byte ^ key).collect();
        for cut in 0..plain.len() {
            let (mut bytes, mut mask) = (masked.clone(), key);
            let (one, other) = bytes.split_at_mut(cut);
            unmask(one, &mut mask);
            unmask(other, &mut mask);
            assert_eq!(bytes, plain, "cut at {cut}");
        }
    }

    #[test]
    fn frame_boundary_is_found_over_any_cut() {
        let frames = [&[1, 0, 0][..], &[2, 1, 0], &[7; 256], &[3, 0, 1, 9]].concat();
        let ends = [0, 3, 3 + 3 + 256, frames.len()];
        for at in 0..=frames.len() {
            let mut boundary = FrameBoundary::default();
            frames.get(..at).unwrap_or_default().chunks(5).for_each(|piece| boundary.advance(piece));
            assert_eq!(boundary.is_between_frames(), ends.contains(&at), "after {at} bytes");
        }
    }
}
