//! Output buffer of a connection. In protocol version 2, it combines consecutive messages, inbox entries or Sent
//! answers into one batch frame.

use std::fmt;
use std::num::NonZeroU16;

use iris_types::limits::{BATCH_ITEMS_MAX, FRAME_PAYLOAD_BYTES_MAX};

use crate::frame::{HEADER_BYTES, set_length};

/// Encoded frames that wait to be sent, in their order. The last one may be an *open* batch frame: one to which more
/// items can still be added.
#[derive(Default)]
pub(crate) struct Output {
    bytes: Vec<u8>,
    open: Option<OpenBatch>,
}

/// Bytes of buffer space that are reserved when a batch frame begins, so that adding items seldom reallocates the
/// buffer.
const FIRST_BYTES: usize = iris_types::limits::BATCH_CAPACITY_BYTES;

#[derive(Clone, Copy, Debug)]
struct OpenBatch {
    start: u32,
    items: NonZeroU16,
}

impl Output {
    /// Returns the output buffer, so that the caller can append whole frames. If the buffer ends with an unfinished
    /// batch frame, that frame is finished first.
    pub(crate) fn frames(&mut self) -> &mut Vec<u8> {
        self.close_batch();
        &mut self.bytes
    }

    /// Returns the output buffer, so that the caller can append one batch item of `item_bytes` bytes. Begins a new
    /// batch frame with `opcode` unless the buffer ends with an unfinished one that has room. `opcode` must be the same
    /// in every call.
    pub(crate) fn item(&mut self, opcode: u8, item_bytes: usize) -> &mut Vec<u8> {
        let fits = self.open.is_some_and(|open| {
            let payload = self.bytes.len() - open.start as usize - HEADER_BYTES;
            payload + item_bytes <= FRAME_PAYLOAD_BYTES_MAX && usize::from(open.items.get()) < BATCH_ITEMS_MAX
        });
        if !fits {
            self.close_batch();
            // Most batches hold several items. Without this, the buffer would be copied each time it grows.
            self.bytes.reserve(FIRST_BYTES.max(item_bytes + HEADER_BYTES + 2));
            self.open = Some(OpenBatch { start: self.bytes.len() as u32, items: NonZeroU16::MIN });
            self.bytes.extend_from_slice(&[opcode, 0, 0, 0, 0]);
        } else if let Some(open) = &mut self.open {
            open.items = open.items.saturating_add(1);
        }
        &mut self.bytes
    }

    /// Moves all bytes to `out` and frees their memory. Returns `true` if there were any.
    pub(crate) fn transmit(&mut self, out: &mut Vec<u8>) -> bool {
        self.close_batch();
        let bytes = std::mem::take(&mut self.bytes);
        out.extend_from_slice(&bytes);
        !bytes.is_empty()
    }

    pub(crate) fn len(&self) -> usize {
        self.bytes.len()
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.bytes.capacity()
    }

    fn close_batch(&mut self) {
        let Some(open) = self.open.take() else { return }; // The last frame is no batch, or there is none.
        let start = open.start as usize;
        set_length(&mut self.bytes, start);
        if let Some(count) = self.bytes.get_mut(start + HEADER_BYTES..start + HEADER_BYTES + 2) {
            count.copy_from_slice(&open.items.get().to_be_bytes());
        }
    }
}

/// Shows only the number of bytes, because frames contain tokens and messages.
impl fmt::Debug for Output {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Output({} bytes)", self.bytes.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame::split;

    #[test]
    fn items_share_a_frame_until_it_is_full_or_another_frame_follows() {
        let mut output = Output::default();
        for _ in 0..BATCH_ITEMS_MAX + 1 {
            output.item(0x20, 1).push(7);
        }
        output.frames().extend_from_slice(&[1, 0, 0]);
        for _ in 0..3 {
            output.item(0x20, 30_000).extend_from_slice(&[7; 30_000]);
        }
        let mut out = Vec::new();
        assert!(output.transmit(&mut out));
        assert!(!output.transmit(&mut out));
        assert_eq!(output.heap_bytes(), 0);
        let mut seen = Vec::new();
        let mut rest = out.as_slice();
        while let Ok(Some(frame)) = split(rest, FRAME_PAYLOAD_BYTES_MAX) {
            let items = frame.payload.first_chunk().map(|count| u16::from_be_bytes(*count));
            seen.push((frame.opcode, items));
            rest = frame.rest;
        }
        assert!(rest.is_empty());
        assert_eq!(seen, [(0x20, Some(1_024)), (0x20, Some(1)), (1, None), (0x20, Some(2)), (0x20, Some(1))]);
    }
}
