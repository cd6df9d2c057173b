//! Committed positions of a vnode's streams. They are stored in the vnode's directory entry, as of its checkpoint, and
//! not in its runs: a vnode has to recognise repeated forwards even if runs are damaged. The events after the
//! checkpoint contain the newer positions.

use std::collections::BTreeMap;

use bytes::BufMut;
use iris_types::{Position, VnodeId};

use crate::codec::{Malformed, Reader, put_varint};

/// Positions of the streams from and to one other vnode. None of them ever decreases.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StreamEnd {
    /// Position of the last forward that was committed for the other vnode. It may not have arrived yet.
    pub sent: Position,
    /// Position of the last forward that the other vnode has confirmed.
    pub confirmed: Position,
    /// Position of the last forward from the other vnode that this vnode has applied.
    pub applied: Position,
}

/// Positions of all streams of a vnode, by the vnode at the other end.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StreamEnds(BTreeMap<VnodeId, StreamEnd>);

/// A committed change of a stream's positions, at its source or at its destination.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StreamProgress {
    Outgoing { destination: VnodeId, sent: Position, confirmed: Position },
    Incoming { source: VnodeId, applied: Position },
}

impl StreamEnds {
    #[must_use]
    pub fn get(&self, other: VnodeId) -> StreamEnd {
        self.0.get(&other).copied().unwrap_or_default()
    }

    pub fn iter(&self) -> impl Iterator<Item = (VnodeId, StreamEnd)> {
        self.0.iter().map(|(other, end)| (*other, *end))
    }

    /// Advances the positions of one stream to those in `progress`. Positions never move back.
    pub fn record(&mut self, progress: StreamProgress) {
        match progress {
            StreamProgress::Outgoing { destination, sent, confirmed } => {
                let end = self.0.entry(destination).or_default();
                (end.sent, end.confirmed) = (end.sent.max(sent), end.confirmed.max(confirmed));
            }
            StreamProgress::Incoming { source, applied } => {
                let end = self.0.entry(source).or_default();
                end.applied = end.applied.max(applied);
            }
        }
    }

    /// Advances the positions of all streams to those in `newer`. Streams that `newer` does not contain keep their
    /// positions.
    pub fn extend(&mut self, newer: &Self) {
        for (other, StreamEnd { sent, confirmed, applied }) in newer.iter() {
            self.record(StreamProgress::Outgoing { destination: other, sent, confirmed });
            self.record(StreamProgress::Incoming { source: other, applied });
        }
    }

    /// Returns `true` if the destination of a forward has confirmed it, so that its row can be deleted.
    #[must_use]
    pub fn has_confirmed(&self, destination: VnodeId, position: Position) -> bool {
        position <= self.get(destination).confirmed
    }

    /// Writes the number of vnodes at the other ends, then for each: its id (2 bytes), the position of the last sent
    /// forward, the number of unconfirmed forwards, the position of the last applied forward.
    pub fn put(&self, into: &mut impl BufMut) {
        put_varint(into, self.0.len() as u64);
        for (other, end) in self.iter() {
            into.put_u16(other.0);
            put_varint(into, end.sent.0);
            put_varint(into, end.sent.0.saturating_sub(end.confirmed.0));
            put_varint(into, end.applied.0);
        }
    }

    /// Reads the positions of a vnode's streams, as written by [`Self::put`].
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        let count = reader.count()?;
        let mut ends = BTreeMap::new();
        for _ in 0..count {
            let (other, sent) = (reader.vnode()?, reader.position()?);
            let confirmed = sent.0.checked_sub(reader.varint()?).ok_or(reader.malformed())?;
            let end = StreamEnd { sent, confirmed: Position(confirmed), applied: reader.position()? };
            if ends.last_key_value().is_some_and(|(last, _)| *last >= other) {
                return Err(reader.malformed());
            }
            ends.insert(other, end);
        }
        Ok(Self(ends))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn positions_are_read_as_written_and_in_no_other_order() {
        let mut ends = StreamEnds::default();
        let (sent, confirmed) = (Position(300), Position(200));
        ends.record(StreamProgress::Outgoing { destination: VnodeId(7), sent, confirmed });
        ends.record(StreamProgress::Incoming { source: VnodeId(3), applied: Position(u64::MAX) });
        let mut bytes = Vec::new();
        ends.put(&mut bytes);
        let read = |bytes: &[u8]| StreamEnds::read(&mut Reader::new(bytes.to_vec().into(), "test"));
        assert_eq!(read(&bytes), Ok(ends));
        assert_eq!(read(&[2, 0, 7, 1, 0, 0, 0, 7, 1, 0, 0]), Err(Malformed("test")), "a vnode twice");
        assert_eq!(read(&[1, 0, 7, 1, 2, 0]), Err(Malformed("test")), "less than nothing is confirmed");
    }

    #[test]
    fn repeated_change_does_not_move_a_position_back() {
        let mut ends = StreamEnds::default();
        for applied in [Position(5), Position(4)] {
            ends.record(StreamProgress::Incoming { source: VnodeId(3), applied });
        }
        assert_eq!(ends.get(VnodeId(3)).applied, Position(5));
    }
}
