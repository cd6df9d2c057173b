//! The audit log: one row for each change that an administrator or operator has asked for, at the vnode of
//! [`super::DIRECTORY_HOME`] in the cell that has got the request. No call deletes an entry.
//!
//! The key of a row is `%`, 0, and the entry's id with all bits inverted, so that the newest comes first. No user has
//! that name, so the rows share the table Users. The value is the entry.

use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::{AUDIT_KEPT_MS, AUDIT_TEXT_BYTES_MAX};
use iris_types::{Timestamp, UserId};

const PREFIX: &[u8] = b"%\0";
/// Number of random bits in an [`AuditId`].
const RANDOM_BITS: u32 = 80; // layout

/// An entry of the audit log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditEntry {
    pub id: AuditId,
    /// User who has asked for the change, `None` for a command on the server.
    pub actor: Option<UserId>,
    /// Address of the actor's client, or the user of the operating system who has run the command.
    pub from: AuditText,
    /// Stable name of the kind of change, like `suspend`.
    pub action: AuditText,
    /// User or other thing that is changed. It may be empty.
    pub target: AuditText,
    pub detail: AuditText,
    pub outcome: Outcome,
}

/// Id of an [`AuditEntry`]: its date in 48 bits, then random bits. Its author chooses it, so that a call which is sent
/// again makes no second entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AuditId(pub u128);

/// A field of an [`AuditEntry`]: at most [`AUDIT_TEXT_BYTES_MAX`] bytes of UTF-8 without control characters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AuditText(String);

/// Result of the change that an [`AuditEntry`] describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The change was begun, and may have been made wholly, in part or not at all.
    Unknown,
    Done,
    /// Nothing was changed.
    Refused,
}

impl AuditId {
    #[must_use]
    pub fn new(at: Timestamp, random: [u8; 10]) -> Self {
        Self(random.into_iter().fold(u128::from(at.0), |id, byte| id << 8 | u128::from(byte)))
    }

    #[must_use]
    pub const fn at(self) -> Timestamp {
        Timestamp((self.0 >> RANDOM_BITS) as u64)
    }

    /// Returns the key of the entry's row.
    #[must_use]
    pub fn key(self) -> Bytes {
        [PREFIX, &(!self.0).to_be_bytes()].concat().into()
    }

    /// Returns the keys of the entries before `before`, or of all entries.
    #[must_use]
    pub fn keys_before(before: Option<Self>) -> Range<Bytes> {
        let start = before.map_or(PREFIX.to_vec(), |id| [&id.key()[..], &[0]].concat());
        start.into()..Bytes::from_static(b"%\x01")
    }

    /// Returns `true` if `key`, of the table Users, is that of an entry which need not be kept at `now`.
    #[must_use]
    pub fn is_expired(key: &[u8], now: Timestamp) -> bool {
        let inverted = key.strip_prefix(PREFIX).and_then(|id| id.try_into().ok()).map(u128::from_be_bytes);
        inverted.is_some_and(|inverted| now.millis_since(Self(!inverted).at()) > AUDIT_KEPT_MS)
    }
}

impl AuditText {
    /// Returns the beginning of `text`, with a space for each control character and each that hides or reverses text.
    #[must_use]
    pub fn new(text: &str) -> Self {
        let beginning = &text[..text.floor_char_boundary(AUDIT_TEXT_BYTES_MAX)];
        Self(iris_types::hidden_text::replace(beginning, ' ').replace(char::is_control, " "))
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl Outcome {
    /// Returns the name in commands and in the HTTP API.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Unknown => "unknown",
            Self::Done => "done",
            Self::Refused => "refused",
        }
    }
}
