//! The purposes of requests about the keys of conversations.

use iris_e2ee::Member;
use iris_types::{ConversationId, KeyEventNumber, UserId};

use crate::requests;

/// Purpose of a request about the keys of conversations.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tag {
    Conversation(ConversationId, Asked),
    /// A page of the conversation list, for an announcement.
    Conversations,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Asked {
    Page,
    /// A range of a key event, by start and length.
    Range(KeyEventNumber, u32, u16),
    /// The head of an earlier key event.
    Head(KeyEventNumber),
    /// The page after an earlier key event, for a check of grants.
    Earlier(KeyEventNumber),
    /// The same, for a replay of the key log.
    Replay(KeyEventNumber),
    /// The same, for the index of key epochs with messages.
    Past(KeyEventNumber),
    /// The page that begins with an earlier key event, and the bytes of one from a position on: see `earlier.rs`.
    EarlierPage(KeyEventNumber),
    EarlierBytes(KeyEventNumber, u32),
    /// A part of the own key event, or with `None` the key event.
    Put(Option<u16>),
    /// Prekeys of devices of one user, with or without one-time prekeys.
    Prekeys(Vec<Member>, bool),
    Box(BoxRead),
    Roster(u32),
    Group(u32),
    Askers(u32),
    /// The addition of a user who has asked to join.
    LetIn(UserId),
    /// A change of the group's policy that the device makes by itself.
    Policy,
}

impl requests::Tag {
    pub(super) const fn conversation(&self) -> Option<ConversationId> {
        if let Self::Conversations(Tag::Conversation(id, _)) = self { Some(*id) } else { None }
    }

    /// Returns `true` for a read that a key event of this conversation can wait for.
    pub(super) fn is_for_unapplied(&self, conversation: ConversationId) -> bool {
        matches!(self, Self::Conversations(Tag::Conversation(id, Asked::Range(..) | Asked::Head(_))) if *id == conversation)
    }

    pub(super) fn is_put_into(&self, conversation: ConversationId) -> bool {
        matches!(self, Self::Conversations(Tag::Conversation(id, Asked::Put(_))) if *id == conversation)
    }
}

/// A read of the search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum BoxRead {
    /// The page up to a key event, for messages that name the key event `named`.
    UpTo {
        named: KeyEventNumber,
        up_to: KeyEventNumber,
    },
    After(KeyEventNumber),
    Range {
        number: KeyEventNumber,
        from: u32,
        length: u16,
    },
}
