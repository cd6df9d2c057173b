//! Splits received bytes into frames. Only an incomplete frame is kept in memory.

use std::fmt;

use iris_types::Monotonic;

use crate::frame::{Envelope, FrameTooLong, HEADER_BYTES, split};

/// An incomplete frame: the bytes received so far.
#[derive(Default)]
pub(crate) struct PartialFrame {
    bytes: Vec<u8>,
    begun_at: Monotonic,
}

impl PartialFrame {
    /// Returns the time at which the first byte of the incomplete frame was received, `None` if there is none.
    pub(crate) fn begun_at(&self) -> Option<Monotonic> {
        if self.bytes.is_empty() { None } else { Some(self.begun_at) }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.bytes.capacity()
    }

    /// Buffers `bytes`, the beginning of an incomplete frame, and records `now` as its time of arrival. Does nothing if
    /// `bytes` is empty.
    pub(crate) fn keep(&mut self, bytes: &[u8], now: Monotonic) {
        if !bytes.is_empty() {
            self.bytes = bytes.to_vec();
            self.begun_at = now;
        }
    }

    /// Moves bytes from the front of `input` into the buffered frame, as many as it lacks. Returns the whole frame with
    /// its header once it is complete, or `None` if more bytes are needed.
    ///
    /// # Errors
    /// [`FrameTooLong`] if the header announces more than `payload_bytes_max` bytes, even if the frame is incomplete.
    pub(crate) fn complete(
        &mut self,
        input: &mut &[u8],
        payload_bytes_max: usize,
    ) -> Result<Option<Vec<u8>>, FrameTooLong> {
        self.take(input, HEADER_BYTES);
        let Some(&[_, high, low]) = self.bytes.first_chunk() else { return Ok(None) };
        let length = usize::from(u16::from_be_bytes([high, low]));
        if length > payload_bytes_max {
            return Err(FrameTooLong);
        }
        self.take(input, HEADER_BYTES + length);
        let is_whole = self.bytes.len() == HEADER_BYTES + length;
        Ok(is_whole.then(|| std::mem::take(&mut self.bytes)))
    }

    fn take(&mut self, input: &mut &[u8], up_to: usize) {
        let missing = up_to.saturating_sub(self.bytes.len()).min(input.len());
        let (taken, rest) = input.split_at(missing);
        self.bytes.extend_from_slice(taken);
        *input = rest;
    }
}

/// Splits `bytes` into frames, and calls `handle` with the opcode and payload of each, until it returns `false`. A
/// frame that is split across two calls is buffered in the `PartialFrame` that `partial` selects from `machine`.
///
/// # Errors
/// [`FrameTooLong`] as soon as a header announces more than the current `payload_bytes_max`.
pub(crate) fn each_frame<M>(
    machine: &mut M,
    partial: fn(&mut M) -> &mut PartialFrame,
    payload_bytes_max: fn(&M) -> usize,
    mut bytes: &[u8],
    now: Monotonic,
    mut handle: impl FnMut(&mut M, u8, &[u8]) -> bool,
) -> Result<(), FrameTooLong> {
    if partial(machine).begun_at().is_some() {
        let bound = payload_bytes_max(machine);
        let Some(whole) = partial(machine).complete(&mut bytes, bound)? else {
            return Ok(()); // The frame is still incomplete, and its bytes are kept.
        };
        if let Some(Envelope { opcode, payload, .. }) = split(&whole, bound)?
            && !handle(machine, opcode, payload)
        {
            return Ok(());
        }
    }
    while let Some(Envelope { opcode, payload, rest }) = split(bytes, payload_bytes_max(machine))? {
        if !handle(machine, opcode, payload) {
            return Ok(());
        }
        bytes = rest;
    }
    partial(machine).keep(bytes, now);
    Ok(())
}

/// Shows only the number of bytes, because frames contain tokens and messages.
impl fmt::Debug for PartialFrame {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Partial({} bytes)", self.bytes.len())
    }
}
