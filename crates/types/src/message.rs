//! Message ids and bodies.

use std::fmt;
use std::sync::Arc;

use bytes::Bytes;

use crate::limits::{BODY_BYTES_MAX, ENCRYPTED_BODY_BYTES_MAX, PREVIEW_BYTES_MAX};
use crate::{Attributes, KeyEventNumber, Signer, Timestamp, attributes, hook};

/// Id of a message: a UUID version 7 (RFC 9562 section 5.7). The sender's device creates it for the first attempt and
/// keeps it for all retries.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId([u8; 16]);

/// Error for bytes or a text that are not a valid message id, which is a UUID version 7.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a message id is a UUID version 7")]
pub struct InvalidMessageId;

impl MessageId {
    /// Returns the id with these bytes.
    ///
    /// # Errors
    /// [`InvalidMessageId`] if the version and variant bits are not those of a UUID version 7.
    pub fn from_bytes(bytes: [u8; 16]) -> Result<Self, InvalidMessageId> {
        if bytes[6] >> 4 == 7 && bytes[8] >> 6 == 0b10 { Ok(Self(bytes)) } else { Err(InvalidMessageId) }
    }

    /// Creates a UUID version 7 from the time `at` and 10 random bytes. Six of the random bits are replaced by the
    /// UUID's version and variant.
    #[must_use]
    pub fn from_parts(at: Timestamp, random: [u8; 10]) -> Self {
        let mut bytes = [0; 16];
        bytes[..6].copy_from_slice(&at.0.to_be_bytes()[2..]);
        bytes[6..].copy_from_slice(&random);
        bytes[6] = 0x70 | (bytes[6] & 0x0f);
        bytes[8] = 0x80 | (bytes[8] & 0x3f);
        Self(bytes)
    }

    #[must_use]
    pub const fn to_bytes(self) -> [u8; 16] {
        self.0
    }

    /// Returns the time at which the sender's device created the id.
    #[must_use]
    pub fn timestamp(self) -> Timestamp {
        let mut millis = [0; 8];
        millis[2..].copy_from_slice(&self.0[..6]);
        Timestamp(u64::from_be_bytes(millis))
    }

    /// Parses a message id from the text form of a UUID: hexadecimal digits with hyphens.
    ///
    /// # Errors
    /// [`InvalidMessageId`] if it is not a UUID version 7.
    pub fn parse(text: &str) -> Result<Self, InvalidMessageId> {
        let uuid = uuid::Uuid::try_parse(text).map_err(|_| InvalidMessageId)?;
        Self::from_bytes(uuid.into_bytes())
    }
}

impl fmt::Display for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        uuid::Uuid::from_bytes(self.0).fmt(f)
    }
}

impl fmt::Debug for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "MessageId({self})")
    }
}

/// Type of a message's content. The server interprets only text and changes of groups, and passes other kinds on
/// unchanged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BodyKind(pub u8);

impl BodyKind {
    /// A [`crate::Change`] of a group, or a [`hook::HookChange`]. Only the server writes it.
    pub const CHANGE: Self = Self(0);
    /// UTF-8 text.
    pub const TEXT: Self = Self(1);
    /// An end-to-end encrypted message. An application that gets this kind shows "Waiting for this message".
    pub const ENCRYPTED: Self = Self(2);
    /// A reply, file, edit, reaction, deletion or timer in the outbox. `iris-client-core` makes and reads it.
    pub const DRAFT: Self = Self(247);
    /// Decrypted content of that sort, from a device that has left its user's device list since.
    pub const DOUBTFUL_CONTENT: Self = Self(248);
    /// Decrypted content of that sort, which a device of its author has signed. Events carry its text instead.
    pub const CONTENT: Self = Self(249);
    /// An encrypted message for which this device has no key and expects none. If one comes, the message is decrypted.
    pub const NO_KEY: Self = Self(250);
    /// A decrypted message with content that this version cannot show.
    pub const UNSUPPORTED: Self = Self(251);
    /// A message that a client does not show, because it is forged, or is plain text in an encrypted conversation.
    pub const REJECTED: Self = Self(252);
    /// A decrypted text from a device that has left its user's device list since. A thief may be the author.
    pub const DOUBTFUL_TEXT: Self = Self(253);
    /// A decrypted text that a device of its author has signed.
    pub const DECRYPTED_TEXT: Self = Self(254);
    /// Placeholder kind in a preview of the conversation list. It says that the server has lost the conversation's last
    /// message. No real message has this kind.
    pub const UNREADABLE: Self = Self(255);

    /// Returns `true` for the kinds that are UTF-8 text.
    #[must_use]
    pub const fn is_text(self) -> bool {
        matches!(self, Self::TEXT | Self::DOUBTFUL_TEXT | Self::DECRYPTED_TEXT)
    }

    /// Returns `true` for the kinds whose bytes are content beyond plain text.
    #[must_use]
    pub const fn is_content(self) -> bool {
        matches!(self, Self::DRAFT | Self::DOUBTFUL_CONTENT | Self::CONTENT)
    }

    /// Returns `true` for the kinds from 240 on, which no message has on the wire. A client must not take them from a
    /// server, which could otherwise pass off its own text as a decrypted one.
    #[must_use]
    pub const fn is_local(self) -> bool {
        self.0 >= 240
    }

    /// Returns the maximum size in bytes of a body of this kind.
    #[must_use]
    pub const fn bytes_max(self) -> usize {
        if matches!(self, Self::ENCRYPTED) { ENCRYPTED_BODY_BYTES_MAX } else { BODY_BYTES_MAX }
    }
}

/// Kind, content and attributes of a message. The content has 1 to [`BodyKind::bytes_max`] bytes. For the kinds of text it
/// is valid UTF-8.
#[derive(Clone, Eq)]
pub struct Body {
    kind: BodyKind,
    bytes: Bytes,
    /// `None` if all are empty, so that an ordinary message pays for one pointer only.
    extras: Option<Arc<Extras>>,
}

#[derive(Clone, Default, PartialEq, Eq)]
struct Extras {
    attributes: Attributes,
    shown: Option<Shown>,
    signer: Option<Signer>,
}

/// Leaves out the signer, so that a text is the same whichever device has written it.
impl PartialEq for Body {
    fn eq(&self, other: &Self) -> bool {
        self.kind == other.kind
            && self.bytes == other.bytes
            && (self.extras == other.extras
                || self.attributes() == other.attributes() && self.shown() == other.shown())
    }
}

/// The content for which a text stands in an event of a client. It is neither sent nor stored.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Shown {
    /// Bytes of content kind 2.
    pub content: Bytes,
    /// `true` if the text is that of an edit.
    pub is_edited: bool,
}

impl Shown {
    #[must_use]
    pub const fn new(content: Bytes, is_edited: bool) -> Self {
        Self { content, is_edited }
    }
}

/// Reason why bytes are not a valid body.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidBody {
    #[error("a message is empty")]
    Empty,
    #[error("a message has at most {BODY_BYTES_MAX} bytes, this one has {0}")]
    TooLong(usize),
    #[error("text is not UTF-8 from byte {at} on")]
    NotUtf8 { at: usize },
}

impl Body {
    /// Creates a body, after checking its length and, for text, its encoding.
    ///
    /// # Errors
    /// [`InvalidBody`] if it is empty, too long, or text that is not UTF-8.
    pub fn new(kind: BodyKind, bytes: Bytes) -> Result<Self, InvalidBody> {
        if bytes.is_empty() {
            return Err(InvalidBody::Empty);
        }
        if bytes.len() > BODY_BYTES_MAX && bytes.len() > kind.bytes_max() {
            return Err(InvalidBody::TooLong(bytes.len()));
        }
        if kind.is_text()
            && let Err(error) = std::str::from_utf8(&bytes)
        {
            return Err(InvalidBody::NotUtf8 { at: error.valid_up_to() });
        }
        Ok(Self { kind, bytes, extras: None })
    }

    /// Wraps an encoded [`crate::Change`] in a body. It skips the checks of `new`, because such bytes are always valid.
    pub(crate) const fn of_change(bytes: Bytes) -> Self {
        Self::unchecked(BodyKind::CHANGE, bytes)
    }

    /// Wraps bytes that are known to be valid for their kind.
    pub(crate) const fn unchecked(kind: BodyKind, bytes: Bytes) -> Self {
        Self { kind, bytes, extras: None }
    }

    /// Returns the body with `attributes` instead of those that it has.
    #[must_use]
    pub fn with_attributes(mut self, attributes: Attributes) -> Self {
        self.extras = match self.extras.as_deref() {
            Some(Extras { shown, signer, .. }) if shown.is_some() || signer.is_some() => {
                Some(Arc::new(Extras { attributes, shown: shown.clone(), signer: signer.clone() }))
            }
            _ if attributes.is_empty() => None,
            _ => Some(Arc::new(Extras { attributes, shown: None, signer: None })),
        };
        self
    }

    /// Returns the body as a text that stands for other content.
    #[must_use]
    pub fn with_shown(mut self, shown: Shown) -> Self {
        Arc::make_mut(self.extras.get_or_insert_default()).shown = Some(shown);
        self
    }

    /// Returns the body with its signer, for the timeline of a client. The signer is never sent, and a stored body lacks it.
    #[must_use]
    pub fn with_signer(mut self, signer: Signer) -> Self {
        Arc::make_mut(self.extras.get_or_insert_default()).signer = Some(signer);
        self
    }

    #[must_use]
    pub fn signer(&self) -> Option<&Signer> {
        self.extras.as_ref()?.signer.as_ref()
    }

    /// Returns the content for which this text stands, `None` for an ordinary text.
    #[must_use]
    pub fn shown(&self) -> Option<&Shown> {
        self.extras.as_ref()?.shown.as_ref()
    }

    /// Returns the attributes, which are empty for an ordinary message.
    #[must_use]
    #[inline]
    pub fn attributes(&self) -> &Attributes {
        self.extras.as_deref().map_or(&attributes::NONE, |extras| &extras.attributes)
    }

    #[must_use]
    #[inline]
    pub fn has_attributes(&self) -> bool {
        self.extras.as_ref().is_some_and(|extras| !extras.attributes.is_empty())
    }

    #[must_use]
    pub const fn kind(&self) -> BodyKind {
        self.kind
    }

    #[must_use]
    pub const fn bytes(&self) -> &Bytes {
        &self.bytes
    }

    /// Returns the size in bytes of the content, with the structure of a notice. All other attributes are small.
    #[must_use]
    #[inline]
    pub fn size(&self) -> usize {
        let structure = self.attributes().structure.as_ref();
        self.bytes.len() + structure.map_or(0, |structure| structure.as_bytes().len())
    }

    /// Returns the key event that an encrypted body names in its first 8 bytes. `None` for other kinds, and if the body
    /// is shorter.
    #[must_use]
    pub fn key_event(&self) -> Option<KeyEventNumber> {
        let number = self.bytes.first_chunk().filter(|_| self.kind == BodyKind::ENCRYPTED)?;
        Some(KeyEventNumber(u64::from_be_bytes(*number)))
    }

    /// Returns `true` for the notice of a webhook, which [`hook::HookChange::from_body`] reads.
    #[must_use]
    pub fn is_notice(&self) -> bool {
        hook::is_notice(self.kind, &self.bytes)
    }

    /// Returns the beginning of the message for the conversation list, as [`crate::Preview::text`] describes it.
    #[must_use]
    pub fn preview(&self) -> Bytes {
        match self.kind {
            kind if (kind == BodyKind::CHANGE || kind.is_text()) && self.bytes.len() <= PREVIEW_BYTES_MAX => {
                self.bytes.clone()
            }
            kind if kind.is_text() => {
                let text = self.as_text().unwrap_or_default();
                self.bytes.slice(..text.floor_char_boundary(PREVIEW_BYTES_MAX))
            }
            _ if self.is_notice() => hook::cut_notice(&self.bytes),
            _ => Bytes::new(),
        }
    }

    /// Returns a copy of the body, cut to the bytes that its preview needs. Keeping the copy instead of the whole body
    /// saves memory.
    #[must_use]
    pub fn shortened(&self) -> Self {
        let bytes = match self.kind {
            BodyKind::CHANGE if !self.is_notice() => &self.bytes[..],
            // The preview of other kinds is empty, but no body is.
            _ => self.bytes.get(..self.preview().len().max(1)).unwrap_or_default(),
        };
        let short =
            Self { kind: self.kind, bytes: Bytes::copy_from_slice(bytes), extras: self.extras.clone() };
        if self.attributes().structure.is_none() {
            return short;
        }
        short.with_attributes(Attributes { structure: None, ..self.attributes().clone() })
    }

    /// Returns the text, or `None` for other kinds of bodies.
    #[must_use]
    pub fn as_text(&self) -> Option<&str> {
        if self.kind.is_text() { std::str::from_utf8(&self.bytes).ok() } else { None }
    }
}

/// Writes kind and length, never the content.
impl fmt::Debug for Body {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Body(kind {}, {} bytes)", self.kind.0, self.bytes.len())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn message_id_contains_its_time_and_version() {
        let id = MessageId::from_parts(Timestamp(0x0192_3456_789a), [0xff; 10]);
        assert_eq!(id.to_string(), "01923456-789a-7fff-bfff-ffffffffffff");
        assert_eq!(id.timestamp(), Timestamp(0x0192_3456_789a));
        assert_eq!(MessageId::parse("01923456-789a-7fff-bfff-ffffffffffff"), Ok(id));
        assert_eq!(MessageId::from_bytes(id.to_bytes()), Ok(id));
        assert_eq!(MessageId::parse("01923456-789a-4fff-bfff-ffffffffffff"), Err(InvalidMessageId));
        assert_eq!(MessageId::parse("01923456-789a-7fff-3fff-ffffffffffff"), Err(InvalidMessageId));
    }

    #[test]
    fn body_with_a_bad_length_or_invalid_utf8_is_refused() {
        let body = |kind, bytes: &[u8]| Body::new(BodyKind(kind), Bytes::copy_from_slice(bytes));
        assert_eq!(body(1, b""), Err(InvalidBody::Empty));
        assert!(body(1, &[b'a'; BODY_BYTES_MAX]).is_ok());
        assert_eq!(body(9, &[0; BODY_BYTES_MAX + 1]), Err(InvalidBody::TooLong(BODY_BYTES_MAX + 1)));
        assert_eq!(body(1, b"ab\xff"), Err(InvalidBody::NotUtf8 { at: 2 }));
        assert!(body(2, b"ab\xff").is_ok());
        assert!(body(2, &[0; ENCRYPTED_BODY_BYTES_MAX]).is_ok());
        assert!(body(2, &[0; ENCRYPTED_BODY_BYTES_MAX + 1]).is_err());
    }

    #[test]
    fn shortened_body_has_the_same_preview() {
        let long = "ä".repeat(5_000);
        for (kind, text) in [(0, "x"), (0, &long), (1, "x"), (1, &long), (2, "x"), (2, &long)] {
            let body = Body::new(BodyKind(kind), Bytes::copy_from_slice(text.as_bytes())).unwrap();
            let short = body.shortened();
            assert_eq!((short.kind, short.preview()), (body.kind, body.preview()));
            assert!(!short.bytes.is_empty() && (kind == 0 || short.bytes.len() <= PREVIEW_BYTES_MAX));
        }
    }

    #[test]
    fn debug_of_a_body_hides_its_text() {
        let body = Body::new(BodyKind::TEXT, Bytes::from_static(b"secret"));
        assert_eq!(body.map(|body| format!("{body:?}")), Ok("Body(kind 1, 6 bytes)".to_owned()));
    }
}
