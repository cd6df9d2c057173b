//! Places in a conversation's history and in the own inbox, by which the journal finds its entries again.

use iris_types::{MessageId, Offset, Seq, Timestamp};

/// The place in its conversation that the server has given a message or a change of a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Place {
    pub(super) id: MessageId,
    pub(super) seq: Seq,
    pub(super) sent_at: Timestamp,
    /// The last inbox entry that the device had before it learnt of this place.
    pub(super) after_entry: Offset,
}

impl Place {
    /// Returns `true` if the server has given this place before `other`. A restore gives the same `seq` again, but later.
    pub(super) fn is_before(&self, other: &Self) -> bool {
        (self.sent_at, self.seq) < (other.sent_at, other.seq)
    }
}

/// State of the inbox entry of an acknowledged message or departure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OwnEntry {
    Unknown,
    Awaited,
    /// The entry has come, or the message is looked for in the history.
    Settled,
}
