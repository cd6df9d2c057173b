//! The header of a frame: writes it before a payload, and finds the end of a frame by it.

use iris_types::limits::FRAME_PAYLOAD_BYTES_MAX;

/// Bytes of the header of a frame: opcode (1 byte) and length of the payload (2 bytes, big-endian).
pub const HEADER_BYTES: usize = 3;

/// Error for a frame whose payload exceeds the maximum size.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a frame's payload has at most {FRAME_PAYLOAD_BYTES_MAX} bytes")]
pub struct FrameTooLong;

/// The first frame in a buffer of received bytes, with its payload not yet decoded, and the rest of the buffer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Envelope<'a> {
    pub opcode: u8,
    pub payload: &'a [u8],
    /// Bytes after the frame.
    pub rest: &'a [u8],
}

/// Splits off the first frame. Returns `None` if it is incomplete.
///
/// # Errors
/// [`FrameTooLong`] if the header announces more than `payload_bytes_max` bytes, even if the frame is incomplete.
pub fn split(bytes: &[u8], payload_bytes_max: usize) -> Result<Option<Envelope<'_>>, FrameTooLong> {
    let Some((header, behind)) = bytes.split_first_chunk::<HEADER_BYTES>() else { return Ok(None) };
    let [opcode, high, low] = *header;
    let length = usize::from(u16::from_be_bytes([high, low]));
    if length > payload_bytes_max {
        return Err(FrameTooLong);
    }
    Ok(behind.split_at_checked(length).map(|(payload, rest)| Envelope { opcode, payload, rest }))
}

/// Appends a frame. `write` appends the payload.
pub(crate) fn put_frame(out: &mut Vec<u8>, opcode: u8, write: impl FnOnce(&mut Vec<u8>)) {
    let start = out.len();
    out.extend_from_slice(&[opcode, 0, 0]);
    write(out);
    set_length(out, start);
}

/// Writes the length of a frame into its header. The frame begins at `start` and ends at the end of `out`.
pub(crate) fn set_length(out: &mut [u8], start: usize) {
    let payload = out.len().saturating_sub(start + HEADER_BYTES);
    let length = u16::try_from(payload).unwrap_or(u16::MAX).to_be_bytes();
    if let Some(field) = out.get_mut(start + 1..start + HEADER_BYTES) {
        field.copy_from_slice(&length);
    }
}

/// Checks the size of the last frame in `out`, which begins at index `start`. If it exceeds the maximum, removes the
/// frame and returns an error.
pub(crate) fn check_length(out: &mut Vec<u8>, start: usize) -> Result<(), FrameTooLong> {
    if out.len() - start <= HEADER_BYTES + FRAME_PAYLOAD_BYTES_MAX {
        return Ok(());
    }
    out.truncate(start);
    Err(FrameTooLong)
}
