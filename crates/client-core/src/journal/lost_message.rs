//! A message that a restore of the server has lost, as the application gets it.

use iris_types::{Body, Durability, MessageId, Target, Timestamp};

use crate::MessageNumber;

/// A message of this device that the server had acknowledged and has lost. Its recipients may have got it before.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LostMessage {
    /// The number that the message had in the outbox.
    pub number: MessageNumber,
    pub to: Target,
    pub id: MessageId,
    pub sent_at: Timestamp,
    /// `None` if the device no longer has it, which can happen only with [`LossCause::TooOld`].
    pub body: Option<Body>,
    pub durability: Durability,
    pub cause: LossCause,
    /// `true` in the event of a lost deletion, whose target others may still have. `body` is then only a placeholder.
    pub is_deletion: bool,
}

/// Reason why a device has not repeated a lost message. `Display` gives a part of a sentence for the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum LossCause {
    #[error("it is too old to be sent again automatically")]
    TooOld,
    /// A reader was none when the message was written, or has another identity now.
    #[error("the people who would read it, or their keys, have changed")]
    ReadersChanged,
    /// The server has lost the group, the user's place in it or the recipient, or refuses the message for another reason.
    #[error("the server no longer accepts it in this chat")]
    Refused,
    #[error("the server has lost its file, too: send the file again")]
    UploadGone,
}

impl LossCause {
    /// The causes in the order of their stored numbers.
    pub(super) const ALL: [Self; 4] = [Self::TooOld, Self::ReadersChanged, Self::Refused, Self::UploadGone];

    /// Returns the name that this cause has in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::TooOld => "too_old",
            Self::ReadersChanged => "readers_changed",
            Self::Refused => "refused",
            Self::UploadGone => "upload_gone",
        }
    }
}
