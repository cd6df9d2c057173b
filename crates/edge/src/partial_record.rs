//! Received beginning of a TLS record that is incomplete.

use iris_types::Monotonic;
use iris_types::limits::PARTIAL_FRAME_MS_MAX;

/// Received bytes of an incomplete TLS record, and the time by which the rest of the record has to arrive. It uses no
/// memory on the heap if it has no bytes.
pub(crate) struct PartialRecord {
    bytes: Vec<u8>,
    until: Monotonic,
}

impl PartialRecord {
    pub(crate) const fn new() -> Self {
        Self { bytes: Vec::new(), until: Monotonic(u64::MAX) }
    }

    pub(crate) fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Returns the time by which the rest of the record has to arrive. If no record is incomplete, returns the greatest
    /// possible time.
    pub(crate) const fn deadline(&self) -> Monotonic {
        self.until
    }

    /// Buffers `rest`, the incomplete TLS record at the end of an input of `length` bytes, in place of the previous
    /// content. The deadline starts when a new record begins, and is not extended when more of the same record arrives.
    pub(crate) fn keep(&mut self, rest: &[u8], length: usize, now: Monotonic) {
        if rest.is_empty() {
            return self.clear();
        }
        if self.bytes.is_empty() || rest.len() < length {
            self.until = now.plus_millis(PARTIAL_FRAME_MS_MAX);
        }
        self.bytes.clear();
        self.bytes.extend_from_slice(rest);
    }

    pub(crate) fn clear(&mut self) {
        *self = Self::new();
    }
}
