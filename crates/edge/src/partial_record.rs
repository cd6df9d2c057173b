//! Received beginning of a TLS record that is incomplete.

use iris_types::Monotonic;
use iris_types::limits::PARTIAL_FRAME_MS_MAX;

/// The incomplete TLS record of a connection, if it has one. Most have none, and then need no room for it.
pub(crate) struct PartialRecord(Option<Box<Beginning>>);

struct Beginning {
    bytes: Vec<u8>,
    /// Time by which the rest of the record has to arrive.
    until: Monotonic,
}

impl PartialRecord {
    pub(crate) const fn new() -> Self {
        Self(None)
    }

    pub(crate) fn bytes(&self) -> &[u8] {
        self.0.as_ref().map_or(&[], |beginning| &beginning.bytes)
    }

    /// Returns the time by which the rest of the record has to arrive. If no record is incomplete, returns the greatest
    /// possible time.
    pub(crate) fn deadline(&self) -> Monotonic {
        self.0.as_ref().map_or(Monotonic(u64::MAX), |beginning| beginning.until)
    }

    /// Buffers `rest`, the incomplete TLS record at the end of an input of `length` bytes, in place of the previous
    /// content. The deadline starts when a new record begins, and is not extended when more of the same record arrives.
    pub(crate) fn keep(&mut self, rest: &[u8], length: usize, now: Monotonic) {
        if rest.is_empty() {
            return self.clear();
        }
        let until = now.plus_millis(PARTIAL_FRAME_MS_MAX);
        let beginning = self.0.get_or_insert_with(|| Box::new(Beginning { bytes: Vec::new(), until }));
        if rest.len() < length {
            beginning.until = until;
        }
        beginning.bytes.clear();
        beginning.bytes.extend_from_slice(rest);
    }

    pub(crate) fn clear(&mut self) {
        self.0 = None;
    }
}
