//! Receipts: information on how far the members of a conversation have received and read it.

use crate::{ConversationId, Seq, Timestamp, UserId};

/// `seq` of the last message that a member of a conversation has received, and of the last one that the member has
/// read. Neither ever decreases.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ReceiptMarkers {
    /// `seq` of the last message that at least one of the member's devices has received.
    pub delivered: Seq,
    /// `seq` of the last message that the member has read. Never greater than [`Self::delivered`].
    pub read: Seq,
}

impl ReceiptMarkers {
    /// Combines two versions of one member's markers: returns the greater `delivered` and the greater `read`. A message
    /// that is read counts as delivered.
    #[must_use]
    pub fn merged(self, other: Self) -> Self {
        let read = self.read.max(other.read);
        Self { delivered: self.delivered.max(other.delivered).max(read), read }
    }
}

/// Receipt in a direct conversation. It tells an author how far the other member has received and read the
/// conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt {
    pub conversation: ConversationId,
    pub user: UserId,
    pub marks: ReceiptMarkers,
    pub at: Timestamp,
}

/// Receipt for an author in a group: the number of members who have received and read the author's last message. The
/// author is not counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GroupReceipt {
    pub group: ConversationId,
    /// `seq` of the author's last message.
    pub seq: Seq,
    pub delivered: u32,
    pub read: u32,
    /// Number of members to whom the author's last message was sent, without the author.
    pub members: u32,
    /// `seq` up to which all other members have received the group's messages, and `seq` up to which all have read
    /// them.
    pub all_members: ReceiptMarkers,
    pub at: Timestamp,
}

/// A page of the members who have received a message, and the total numbers of those who have received and read it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReceiptPage {
    pub delivered: u32,
    pub read: u32,
    /// Number of members to whom the message was sent, without the user who asks.
    pub members: u32,
    /// Members who have received the message, ascending by name, with their receipt markers.
    pub recipients: Vec<(UserId, ReceiptMarkers)>,
    pub more: bool,
}
