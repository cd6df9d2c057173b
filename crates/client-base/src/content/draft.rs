//! Content in the outbox and in the journal.

use iris_types::{Attributes, Body, BodyKind, Seq, Timer, Timestamp};

use super::cbor::{draft_attributes, is_forwarded, poll_of};
use super::error::ContentError;
use super::file::FileInfo;
use super::model::{Content, Reference, are_reactions};
use super::poll::Poll;

/// Content that this device sends. Its functions return the body for a [`crate::NewMessage`].
///
/// The client completes a draft when it is next in its conversation: it resolves outbox numbers, chooses the version, and
/// derives the attributes. A message that cannot be completed fails with [`crate::Failure::Content`].
#[derive(Debug)]
pub struct Draft {
    pub content: Content,
    /// `None` until the draft is complete. They are stored, because all attempts have to carry the same ones.
    pub attributes: Option<Attributes>,
    /// `true` for a message that passes on somebody's text or file. It is not in [`Content`], whose released variants cannot grow.
    pub is_forwarded: bool,
    /// The poll whose text the message has. It is not in [`Content`] for the same reason.
    pub poll: Option<Poll>,
}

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
        if text.is_empty() && file.is_none() {
            return Err(ContentError::Empty);
        }
        if reply_to.is_none() && file.is_none() {
            return Body::new(BodyKind::TEXT, text.to_owned().into()).map_err(|_| ContentError::TooLong);
        }
        Self::new(Content::Message { text: text.to_owned(), reply_to, file, lifetime: None }).to_body()
    }

    /// Returns a text or a file that is marked as forwarded. A text loses the mark in a conversation without encryption.
    ///
    /// # Errors
    /// [`ContentError`] if the message is empty or too long.
    pub fn forwarded(text: &str, file: Option<FileInfo>) -> Result<Body, ContentError> {
        if text.is_empty() && file.is_none() {
            return Err(ContentError::Empty);
        }
        let content =
            Content::Message { text: text.to_owned(), reply_to: None, file: file.clone(), lifetime: None };
        // The longest texts leave no room for the mark.
        Self { is_forwarded: true, ..Self::new(content) }
            .to_body()
            .or_else(|_| Self::message(text, None, file))
    }

    /// Returns the message of a poll.
    ///
    /// # Errors
    /// None so far.
    pub fn poll(poll: &Poll) -> Result<Body, ContentError> {
        let content = Content::Message { text: poll.text(), reply_to: None, file: None, lifetime: None };
        Self { poll: Some(poll.clone()), ..Self::new(content) }.to_body()
    }

    /// Returns the edit that takes the caption from a file of this user. It fails later for a message without a file.
    ///
    /// # Errors
    /// None so far.
    pub fn without_caption(target: Reference) -> Result<Body, ContentError> {
        Self::new(Content::Edit { target, version: 0, text: String::new() }).to_body()
    }

    /// Returns a new text for a message of this user.
    ///
    /// # Errors
    /// [`ContentError`] if the text is empty or too long.
    pub fn edit(target: Reference, text: &str) -> Result<Body, ContentError> {
        if text.is_empty() {
            return Err(ContentError::Empty);
        }
        Self::new(Content::Edit { target, version: 0, text: text.to_owned() }).to_body()
    }

    /// Returns all reactions of this user to a message. They replace the earlier ones.
    ///
    /// # Errors
    /// [`ContentError::Reactions`] if there are too many, or one is empty, too long or repeated.
    pub fn reaction(target: Reference, emoji: Vec<String>) -> Result<Body, ContentError> {
        if !are_reactions(&emoji) {
            return Err(ContentError::Reactions);
        }
        Self::new(Content::Reaction { target, version: 0, emoji }).to_body()
    }

    /// Returns the deletion of a message for everybody. The user has to be its author, or an admin of the group.
    ///
    /// # Errors
    /// None so far.
    pub fn deletion(target: Reference) -> Result<Body, ContentError> {
        Self::new(Content::Deletion { target }).to_body()
    }

    /// Returns the message that pins another one for everybody, or unpins it.
    ///
    /// # Errors
    /// None so far.
    pub fn pin(target: Reference, is_on: bool) -> Result<Body, ContentError> {
        Self::new(Content::Pin { target, is_on }).to_body()
    }

    /// Returns a new timer for disappearing messages. `None` turns it off. In a group, the user has to be an admin.
    ///
    /// # Errors
    /// [`ContentError::Timer`] if the time is too short or too long.
    pub fn timer(seconds: Option<u32>) -> Result<Body, ContentError> {
        if seconds.is_some_and(|seconds| Timer::from_seconds(seconds).and_then(Timer::seconds).is_none()) {
            return Err(ContentError::Timer);
        }
        Self::new(Content::Timer { version: 0, lifetime: seconds }).to_body()
    }

    /// Returns a draft. A message that names no outbox number is complete at once.
    pub fn new(content: Content) -> Self {
        let attributes = match &content {
            Content::Message { reply_to: None | Some(Reference::Sent { .. }), file, .. } => {
                let mut attributes = Attributes::new();
                attributes.file = file.as_ref().map(|file| file.id);
                Some(attributes)
            }
            _ => None,
        };
        Self { content, attributes, is_forwarded: false, poll: None }
    }

    /// Returns a draft of `content` that keeps the forwarding mark and the poll of the message in `body`.
    pub fn replacing(body: &Body, content: Content) -> Self {
        Self { is_forwarded: is_forwarded(body), poll: poll_of(body), ..Self::new(content) }
    }

    /// Returns the time at which a draft that was committed at `sent_at` disappears. `None` for other bodies.
    pub fn end(body: &Body, sent_at: Timestamp) -> Option<Timestamp> {
        let draft = Self::of(body)?;
        draft.content.signed_end(sent_at).into_iter().chain(draft.attributes?.expires_at).min()
    }

    /// Returns the body with which a message is sent again after a restore. It keeps the `end` that it had the first time.
    pub fn for_repeat(body: Body, end: Option<Timestamp>) -> Body {
        if end.is_none() {
            return body;
        }
        let Some(mut draft) = Self::of(&body) else {
            let mut attributes = body.attributes().clone();
            attributes.expires_at = end;
            return body.with_attributes(attributes);
        };
        if let Some(attributes) = &mut draft.attributes {
            attributes.expires_at = end;
        }
        draft.to_body().unwrap_or(body)
    }

    pub fn is_deletion(body: &Body) -> bool {
        Self::of(body).is_some_and(|draft| matches!(draft.content, Content::Deletion { .. }))
    }

    /// Reads a body of the kind [`BodyKind::DRAFT`]. `None` for all others.
    pub fn of(body: &Body) -> Option<Self> {
        if body.kind() != BodyKind::DRAFT {
            return None;
        }
        Some(Self {
            content: Content::of(body)?,
            attributes: draft_attributes(body.bytes()),
            is_forwarded: is_forwarded(body),
            poll: poll_of(body),
        })
    }

    pub fn to_body(&self) -> Result<Body, ContentError> {
        let bytes =
            self.content.to_bytes_with(self.is_forwarded, self.poll.as_ref(), self.attributes.as_ref());
        Body::new(BodyKind::DRAFT, bytes.into()).map_err(|_| ContentError::TooLong)
    }

    /// Returns the bytes that are encrypted.
    pub fn to_plaintext(&self) -> Vec<u8> {
        self.content.to_bytes_with(self.is_forwarded, self.poll.as_ref(), None)
    }

    /// Returns the body that the readers of a complete draft get. `limit` is the last message that a change does not reach.
    pub fn to_sent_body(&self, limit: Seq) -> Option<Body> {
        let bytes =
            if limit > Seq::ZERO { self.content.to_limited_bytes(limit) } else { self.to_plaintext() };
        let body = Body::new(BodyKind::CONTENT, bytes.into()).ok()?;
        Some(body.with_attributes(self.attributes.clone()?))
    }
}
