//! Pinned messages. The server keeps their list in the clear, so it sees which messages are pinned, but not what they say.

use crate::{ConversationId, MessageId, Seq};

/// A pinned message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Pin {
    pub seq: Seq,
    /// Id of the message. A reader compares it, because a restore of the server can give the seq to another message.
    pub id: MessageId,
}

impl Pin {
    #[must_use]
    pub const fn new(seq: Seq, id: MessageId) -> Self {
        Self { seq, id }
    }
}

/// The attribute with which a message pins another one, or ends that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PinChange {
    pub pin: Pin,
    pub is_on: bool,
}

impl PinChange {
    #[must_use]
    pub const fn new(pin: Pin, is_on: bool) -> Self {
        Self { pin, is_on }
    }
}

/// The pins of a conversation, the one that was pinned last first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pins {
    pub conversation: ConversationId,
    pub items: Vec<Pin>,
}
