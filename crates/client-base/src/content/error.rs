//! The reasons why content is not sent.

use iris_types::limits::{
    BODY_BYTES_MAX, EDITS_MAX, POLL_OPTION_CHARS_MAX, POLL_OPTIONS_MAX, POLL_QUESTION_CHARS_MAX,
    REACTION_BYTES_MAX, REACTIONS_MAX,
};

/// Reason why a reply, file, edit, reaction, deletion or timer is not sent. `Display` gives a sentence for the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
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
    #[error(
        "this message is from before new keys: nobody can edit it, and all else needs a member who gives the earlier messages back"
    )]
    BeforeNewKeys,
    #[error(
        "a poll has a question of up to {POLL_QUESTION_CHARS_MAX} characters, and 2 to {POLL_OPTIONS_MAX} different options of up to {POLL_OPTION_CHARS_MAX}, each in one line"
    )]
    Poll,
    #[error("a poll cannot be edited: delete it, and make a new one")]
    PollNotEditable,
}

impl ContentError {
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
            Self::BeforeNewKeys => "before_new_keys",
            Self::Poll => "invalid_poll",
            Self::PollNotEditable => "poll_not_editable",
        }
    }
}
