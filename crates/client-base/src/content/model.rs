//! The types of content, and references to messages.

use std::fmt;

use iris_types::limits::{REACTION_BYTES_MAX, REACTIONS_MAX};
use iris_types::{MessageId, Timestamp, UserId};

use super::file::FileInfo;
use crate::MessageNumber;

/// Names another message of the same conversation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Reference {
    /// Author and id of a message. Both are signed, while a `seq` is not, and can change in a restore of the server.
    Sent { from: UserId, id: MessageId },
    /// Outbox number of a message of this device, whose id can still be replaced. It never leaves the device.
    Unsent(MessageNumber),
}

/// The signed content of a message. Lifetimes are in seconds. Of two versions the greater one wins, and then the greater
/// message id. A version is 0 until the message leaves the outbox.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Content {
    /// A text, a file, or a file with its caption. The lifetime counts from sending.
    Message { text: String, reply_to: Option<Reference>, file: Option<FileInfo>, lifetime: Option<u32> },
    /// A new text for a message of the same author. An empty one removes the caption of a file.
    Edit { target: Reference, version: u64, text: String },
    /// All emoji of the author on a message. An empty list withdraws them.
    Reaction { target: Reference, version: u64, emoji: Vec<String> },
    /// The deletion of a message for everybody.
    Deletion { target: Reference },
    /// The lifetime of later messages, `None` if they stay.
    Timer { version: u64, lifetime: Option<u32> },
    /// Pins a message for everybody, or ends that. The list of pins is the server's.
    Pin { target: Reference, is_on: bool },
    /// A type of a later version. It is hidden if it has a target, and otherwise shows its text.
    Unknown { target: Option<Reference>, text: Option<String> },
}

impl Content {
    /// Returns the message that this content changes. A reply changes none.
    #[must_use]
    pub const fn target(&self) -> Option<&Reference> {
        match self {
            Self::Edit { target, .. }
            | Self::Reaction { target, .. }
            | Self::Deletion { target }
            | Self::Pin { target, .. } => Some(target),
            Self::Unknown { target, .. } => target.as_ref(),
            Self::Message { .. } | Self::Timer { .. } => None,
        }
    }

    /// Returns `true` if the content changes another message or the timer, and is no message for applications.
    #[must_use]
    pub const fn is_change(&self) -> bool {
        self.target().is_some() || matches!(self, Self::Timer { .. })
    }

    /// Returns the time at which the author wants a message to disappear.
    #[must_use]
    pub fn signed_end(&self, sent_at: Timestamp) -> Option<Timestamp> {
        match self {
            Self::Message { lifetime: Some(seconds), .. } => {
                Some(sent_at.plus_millis(u64::from(*seconds) * 1_000))
            }
            _ => None,
        }
    }
}

/// Writes type and target, never a text.
impl fmt::Debug for Content {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = match self {
            Self::Message { .. } => "Message",
            Self::Edit { .. } => "Edit",
            Self::Reaction { .. } => "Reaction",
            Self::Deletion { .. } => "Deletion",
            Self::Timer { .. } => "Timer",
            Self::Pin { .. } => "Pin",
            Self::Unknown { .. } => "Unknown",
        };
        f.debug_struct(name).field("target", &self.target()).finish_non_exhaustive()
    }
}

/// Returns `true` if one user may have these reactions on a message. Any short text counts as an emoji, because Unicode
/// keeps adding some.
pub(super) fn are_reactions(emoji: &[String]) -> bool {
    let disturbs = |character: char| {
        character.is_control() || matches!(character, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    let is_valid = |(at, one): (usize, &String)| {
        (1..=REACTION_BYTES_MAX).contains(&one.len()) && !one.contains(disturbs) && !emoji[..at].contains(one)
    };
    emoji.len() <= REACTIONS_MAX && emoji.iter().enumerate().all(is_valid)
}
