//! The form in which applications get content: a reply or a file is a text that carries its details along, and a change of
//! another message is no message.

use bytes::Bytes;
use iris_types::{Body, BodyKind, Shown, Timestamp, UserId};

use super::cbor::{NO_CAPTION, is_forwarded, poll_of};
use super::file::FileInfo;
use super::model::{Content, Reference};
use super::poll::Poll;
use super::text::{is_all, member_named, mentions};

/// All that a message of an event or of the history says beyond [`Body::as_text`].
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Details {
    /// The text. It is empty for a file without a caption, whose body has the file's name instead.
    pub text: String,
    pub reply_to: Option<Reference>,
    pub file: Option<FileInfo>,
    /// The names behind `@`. They need not be those of members, unlike the mentions of a timeline's item.
    pub mentions: Vec<UserId>,
    /// `true` if the text has `@all`, and the server has let that notify all members of the group.
    pub mentions_all: bool,
    /// `true` if the author has passed on somebody's text or file.
    pub forwarded: bool,
    /// The question and the options that the text lists. The votes are in the item of the timeline.
    pub poll: Option<Poll>,
    /// `true` if the history has given a later version of the text.
    pub edited: bool,
    /// The earlier of the ends that the author and the server have set.
    pub expires_at: Option<Timestamp>,
}

impl Details {
    /// Returns the details of a message with this body and time. They are empty if the body is no text.
    #[must_use]
    pub fn of(body: &Body, sent_at: Timestamp) -> Self {
        let content = content_of(body);
        let signed_end = content.as_ref().and_then(|content| content.signed_end(sent_at));
        let Some(Content::Message { text, reply_to, file, .. }) = content else { return Self::default() };
        let mentions = spelled_mentions(&text, &body.attributes().mentions);
        Self {
            mentions_all: body.attributes().mentions_all && mentions.iter().any(is_all),
            mentions,
            forwarded: is_forwarded(body),
            poll: poll_of(body),
            text,
            reply_to,
            file,
            edited: body.shown().is_some_and(|shown| shown.is_edited),
            expires_at: signed_end.into_iter().chain(body.attributes().expires_at).min(),
        }
    }
}

/// Writes the references, never the text.
impl std::fmt::Debug for Details {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Details")
            .field("reply_to", &self.reply_to)
            .field("file", &self.file)
            .finish_non_exhaustive()
    }
}

/// Returns the names that a text mentions, with the capitals of the users whom its sender has notified.
fn spelled_mentions(text: &str, notified: &[UserId]) -> Vec<UserId> {
    let notified = Vec::from_iter(notified);
    let mut users = Vec::new();
    for typed in mentions(text) {
        let user = member_named(&typed, &notified).cloned().unwrap_or(typed);
        if !users.contains(&user) {
            users.push(user);
        }
    }
    users
}

/// Returns the content of a body, also after [`show`].
fn content_of(body: &Body) -> Option<Content> {
    match body.shown() {
        Some(shown) => Content::from_bytes(&shown.content),
        None => Content::of(body),
    }
}

/// Returns `true` if applications get no message for this body: it is a change of a message or of the timer, or a stub. The
/// attributes count only while the content is unknown, because they are not signed.
#[must_use]
pub fn is_hidden(body: &Body) -> bool {
    match body.kind() {
        BodyKind::CONTENT | BodyKind::DOUBTFUL_CONTENT => Content::of(body).is_some_and(|it| it.is_change()),
        BodyKind::CHANGE => body.as_stub().is_some(),
        BodyKind::ENCRYPTED | BodyKind::NO_KEY | BodyKind::REJECTED | BodyKind::UNSUPPORTED => {
            body.attributes().quiet || body.attributes().timer.is_some()
        }
        _ => false,
    }
}

/// Returns `true` for a body of one of the kinds that are free for applications.
#[must_use]
pub fn is_custom(body: &Body) -> bool {
    body.kind() > BodyKind::ENCRYPTED && !body.kind().is_local()
}

/// Returns `true` for a decrypted edit, reaction or deletion.
#[must_use]
pub fn is_relation(body: &Body) -> bool {
    body.kind().is_content() && Content::of(body).is_some_and(|content| content.target().is_some())
}

/// Returns `true` if the lifetime that the author has signed is over.
pub fn has_ended(body: &Body, sent_at: Timestamp, now: Timestamp) -> bool {
    body.kind().is_content()
        && Content::of(body).and_then(|it| it.signed_end(sent_at)).is_some_and(|end| end <= now)
}

/// Replaces a body of content by the text that stands for it. Leaves other bodies as they are. A driver calls it for the
/// messages that it reads from the database for the application.
pub fn show(body: &mut Body) {
    if body.kind().is_content()
        && let Some(content) = Content::of(body)
    {
        show_as(body, &content, None);
    }
}

/// Replaces a body by the text that stands for `content`. `edit` is the kind of the edit that has the text, if any.
pub fn show_as(body: &mut Body, content: &Content, edit: Option<BodyKind>) {
    let text = match content {
        Content::Message { text, file: Some(file), .. } if text.is_empty() => file.name.clone(),
        // A body needs a text. Release 0.3 can edit a message without a file to this character.
        Content::Message { text, .. } | Content::Edit { text, .. } if text.is_empty() => {
            NO_CAPTION.to_owned()
        }
        Content::Message { text, .. } | Content::Edit { text, .. } => text.clone(),
        Content::Unknown { text, .. } => text.clone().unwrap_or_default(),
        Content::Reaction { emoji, .. } => emoji.concat(),
        Content::Deletion { .. } | Content::Timer { .. } | Content::Pin { .. } => String::new(),
    };
    let kind = match body.kind() {
        BodyKind::DOUBTFUL_CONTENT | BodyKind::DOUBTFUL_TEXT => BodyKind::DOUBTFUL_TEXT,
        _ if edit == Some(BodyKind::DOUBTFUL_CONTENT) => BodyKind::DOUBTFUL_TEXT,
        BodyKind::DRAFT => BodyKind::TEXT,
        _ => BodyKind::DECRYPTED_TEXT,
    };
    let shown = match Body::new(kind, text.into()) {
        Ok(text) if matches!(content, Content::Message { .. }) => {
            let poll = poll_of(body).filter(|_| edit.is_none());
            let bytes = content.to_bytes_with(is_forwarded(body), poll.as_ref(), None);
            Ok(text.with_shown(Shown::new(bytes.into(), edit.is_some())))
        }
        Ok(text) => Ok(text),
        Err(_) => Body::new(BodyKind::UNSUPPORTED, Bytes::from_static(&[0])),
    };
    if let Ok(shown) = shown {
        *body = shown.with_attributes(body.attributes().clone());
    }
}

/// Returns a body of the kind `NO_KEY`, `REJECTED` or `UNSUPPORTED`. Its one byte is zero.
#[expect(clippy::expect_used, reason = "a zero byte is a valid body of any kind")]
#[must_use]
pub fn placeholder(kind: BodyKind) -> Body {
    Body::new(kind, Bytes::from_static(&[0])).expect("the body is valid")
}

/// Returns a decrypted body with the kind that marks it as doubtful. Any other body stays as it is.
#[must_use]
pub fn marked_as_doubtful(body: Body) -> Body {
    let kind = match body.kind() {
        BodyKind::DECRYPTED_TEXT => BodyKind::DOUBTFUL_TEXT,
        BodyKind::CONTENT => BodyKind::DOUBTFUL_CONTENT,
        _ => return body,
    };
    match Body::new(kind, body.bytes().clone()) {
        Ok(marked) if body.has_attributes() => marked.with_attributes(body.attributes().clone()),
        Ok(marked) => marked,
        Err(_) => body,
    }
}
