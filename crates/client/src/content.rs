//! The bodies of replies, files, edits, reactions, deletions and timers, and the reasons why they are not sent.

use iris_client_core::{self as core, FileInfo, Reference};
use iris_types::Body;

use crate::mirror::{error_like, mirror};

mirror! {
    /// Reason why a reply, file, edit, reaction, deletion or timer is not sent. `Display` gives a sentence
    /// for the user.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum ContentError {
        Empty,
        TooLong,
        Reactions,
        Timer,
        OldServer,
        NotEncrypted,
        UnknownMessage,
        TooManyEdits,
        UploadGone,
        BeforeNewKeys,
        Poll,
        PollNotEditable,
    },
    from core::ContentError;
    into core::ContentError;
}

error_like!(ContentError, core::ContentError);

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

/// Content that this device sends. Its functions return the body for a [`crate::NewMessage`].
///
/// The client completes a draft when it is next in its conversation. One that it cannot complete ends with
/// [`crate::event::Event::SendFailed`].
#[derive(Debug)]
#[non_exhaustive]
pub struct Draft;

impl Draft {
    /// Returns a text, a reply or a file. `text` is the caption of a file, and may then be empty.
    ///
    /// # Errors
    /// [`ContentError`] if the message is empty or too long.
    pub fn message(
        text: &str,
        reply_to: Option<Reference>,
        file: Option<FileInfo>,
    ) -> Result<Body, ContentError> {
        Ok(core::Draft::message(text, reply_to, file)?)
    }

    /// Returns a text or a file that is marked as forwarded. A text loses the mark in a conversation without encryption.
    ///
    /// # Errors
    /// [`ContentError`] if the message is empty or too long.
    pub fn forwarded(text: &str, file: Option<FileInfo>) -> Result<Body, ContentError> {
        Ok(core::Draft::forwarded(text, file)?)
    }

    /// Returns a poll with 2 to 8 options. With `is_multiple`, each user may vote for several. It needs encryption.
    ///
    /// # Errors
    /// [`ContentError::Poll`] if a text is blank, too long or has several lines, if two options are the same, or if there are
    /// too few or too many.
    pub fn poll(question: &str, options: &[&str], is_multiple: bool) -> Result<Body, ContentError> {
        Ok(core::Draft::poll(&core::Poll::new(question, options, is_multiple)?)?)
    }

    /// Returns the edit that takes the caption from a file of this user. It fails later for a message without a file.
    ///
    /// # Errors
    /// None so far.
    pub fn without_caption(target: Reference) -> Result<Body, ContentError> {
        Ok(core::Draft::without_caption(target)?)
    }

    /// Returns a new text for a message of this user.
    ///
    /// # Errors
    /// [`ContentError`] if the text is empty or too long.
    pub fn edit(target: Reference, text: &str) -> Result<Body, ContentError> {
        Ok(core::Draft::edit(target, text)?)
    }

    /// Returns all reactions of this user to a message. They replace the earlier ones.
    ///
    /// # Errors
    /// [`ContentError::Reactions`] if there are too many, or one is empty, too long or repeated.
    pub fn reaction(target: Reference, emoji: Vec<String>) -> Result<Body, ContentError> {
        Ok(core::Draft::reaction(target, emoji)?)
    }

    /// Returns the deletion of a message for everybody. The user has to be its author, or an admin of the group.
    ///
    /// # Errors
    /// None so far.
    pub fn deletion(target: Reference) -> Result<Body, ContentError> {
        Ok(core::Draft::deletion(target)?)
    }

    /// Returns a new timer for disappearing messages. `None` turns it off. In a group, the user has to be an admin.
    ///
    /// # Errors
    /// [`ContentError::Timer`] if the time is too short or too long.
    pub fn timer(seconds: Option<u32>) -> Result<Body, ContentError> {
        Ok(core::Draft::timer(seconds)?)
    }
}
