//! The reasons why content is not sent.

use iris_types::limits::{BODY_BYTES_MAX, EDITS_MAX, REACTION_BYTES_MAX, REACTIONS_MAX};
use iris_types::{ErrorCode, Refusal};

/// Reason why a reply, file, edit, reaction, deletion or timer is not sent. `Display` gives a sentence for the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ContentError {
    #[error("a message is empty")]
    Empty,
    #[error(
        "a message has at most {BODY_BYTES_MAX} bytes, with its thumbnail and lifetime: shorten the text"
    )]
    TooLong,
    #[error(
        "a user has at most {REACTIONS_MAX} different reactions on a message, of 1 to {REACTION_BYTES_MAX} bytes each"
    )]
    Reactions,
    #[error("a timer is between 1 hour and 90 days, or off")]
    Timer,
    #[error("the server carries only texts: ask its operator to finish the upgrade, or send a text")]
    OldServer,
    #[error(
        "this needs end-to-end encryption, which the chat or this client does not use: send a text instead"
    )]
    NotEncrypted,
    #[error("the chat has no such message, or it was deleted or has disappeared")]
    UnknownMessage,
    #[error("a message can be edited {EDITS_MAX} times: delete it, and send a new one")]
    TooManyEdits,
    #[error("the server has dropped the upload, after two days or in a restore: send the file again")]
    UploadGone,
}

impl ContentError {
    /// The errors that end a message of the outbox, with their codes. [`ErrorCode`] cannot grow, so they borrow codes with
    /// which no server that knows content refuses a message.
    const LATE: [(Self, ErrorCode); 5] = [
        (Self::OldServer, ErrorCode::UnknownOpcode),
        (Self::NotEncrypted, ErrorCode::UnsupportedVersion),
        (Self::UnknownMessage, ErrorCode::CursorInvalid),
        (Self::TooManyEdits, ErrorCode::TooManyKeys),
        (Self::UploadGone, ErrorCode::CursorAhead),
    ];

    /// Returns the error for which the refusal of a message or of a file's ticket stands. `None` if the refusal means what
    /// its code says.
    #[must_use]
    pub fn of_refusal(refusal: Refusal) -> Option<Self> {
        Self::LATE.into_iter().find(|(_, code)| *code == refusal.code).map(|(error, _)| error)
    }

    /// Returns the refusal with which a message fails for this reason.
    #[must_use]
    pub fn refusal(self) -> Refusal {
        let late = Self::LATE.into_iter().find(|(error, _)| *error == self);
        late.map_or(ErrorCode::InvalidBody, |(_, code)| code).into()
    }

    /// Returns the name that this error has in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Empty | Self::TooLong => "invalid_body",
            Self::Reactions => "invalid_reaction",
            Self::Timer => "invalid_timer",
            Self::OldServer | Self::NotEncrypted => "not_supported",
            Self::UnknownMessage => "unknown_message",
            Self::TooManyEdits => "too_many_edits",
            Self::UploadGone => "upload_gone",
        }
    }
}
