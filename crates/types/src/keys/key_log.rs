//! The key log of a conversation: key events with the numbers 1, 2, 3 and so on, beside its messages.

use bytes::Bytes;

use crate::{KeyEventNumber, Seq, Target, Timestamp, UserId};

/// Type of a key event. The server passes on kinds that it does not know, and clients skip them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct KeyEventKind(pub u8);

impl KeyEventKind {
    /// A user has entered or left a group, or has lost an invitation. Only the server writes it. Its bytes are the body
    /// of the [`crate::Change`], and its author is the author of that change.
    pub const MEMBERSHIP_CHANGED: Self = Self(0);
    /// A new MLS group. From the first one on, the server refuses messages that are not encrypted.
    pub const CREATED: Self = Self(1);
    /// An MLS Commit.
    pub const REKEYED: Self = Self(2);
    /// The author's device list has changed, or one of the author's devices asks for keys.
    pub const KEYS_REQUESTED: Self = Self(3);
    /// Root keys of earlier key epochs, encrypted for a device that has asked for them.
    pub const KEYS_SHARED: Self = Self(4);
}

/// A key event, as a page of the key log has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyEvent {
    pub number: KeyEventNumber,
    pub kind: KeyEventKind,
    pub author: UserId,
    /// `seq` of the conversation's last message before this key event, 0 if there was none. A change of membership
    /// comes after the message that records it.
    pub seq: Seq,
    pub at: Timestamp,
    /// Number of bytes of the whole key event.
    pub length: u32,
    /// SHA-256 of all its bytes.
    pub hash: [u8; 32],
    /// Its first [`crate::limits::KEY_EVENT_HEAD_BYTES_MAX`] bytes, which is all of most key events.
    pub head: Bytes,
}

/// Request to append a key event. It gets the number `after + 1`, or is refused with `keys_changed` if the key log does
/// not end with `after`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PutKeyEvent {
    pub target: Target,
    pub after: KeyEventNumber,
    pub kind: KeyEventKind,
    /// SHA-256 of all bytes of the key event.
    pub hash: [u8; 32],
    /// Number of parts of [`crate::limits::KEY_EVENT_PART_BYTES`] that were sent before with [`PutKeyEventPart`].
    pub parts: u16,
    /// The bytes behind those parts: at least one, and at most as many as a part has.
    pub rest: Bytes,
    /// Members whose inboxes get a [`super::KeyNotice`], at most [`crate::limits::KEY_EVENT_NOTIFIED_MAX`]. All others
    /// learn of the key event from the next message. Users who are not members are ignored.
    pub notify: Vec<UserId>,
}

/// Request to keep a part of a key event that does not fit one frame, until its [`PutKeyEvent`] arrives.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PutKeyEventPart {
    pub target: Target,
    pub after: KeyEventNumber,
    /// SHA-256 of all bytes of the key event.
    pub hash: [u8; 32],
    /// Number of the part, from 0.
    pub part: u16,
    /// Exactly [`crate::limits::KEY_EVENT_PART_BYTES`] bytes.
    pub bytes: Bytes,
}

/// Request for a page of a key log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadKeyLog {
    pub target: Target,
    pub from: KeyLogFrom,
    /// Greatest number of key events in the page. With 0, the answer only tells how the key log ends.
    pub limit: u16,
}

/// Part of a key log that a page contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyLogFrom {
    /// The oldest key events after this one.
    After(KeyEventNumber),
    /// The newest key events up to and including this one, which need not exist.
    UpTo(KeyEventNumber),
}

/// A page of a key log. It fits one frame, so it can have fewer key events than requested, but has one if any exists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyLogPage {
    /// Number of the last key event, 0 if there is none. For a former member, the key log ends with the membership.
    pub last: KeyEventNumber,
    /// Number of the last key event of the kind [`KeyEventKind::CREATED`], 0 if there is none.
    pub created: KeyEventNumber,
    /// Key events with consecutive numbers, ascending.
    pub events: Vec<KeyEvent>,
    /// The members who have started over before all messages had reached them, each with the last `seq` that had. An agreement
    /// removes a member. There are at most [`crate::limits::UNDELIVERED_USERS_MAX`].
    pub undelivered: Vec<(UserId, Seq)>,
}

/// Request for a range of the bytes of a key event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadKeyEvent {
    pub target: Target,
    pub number: KeyEventNumber,
    pub from: u32,
    /// Number of bytes, at most [`crate::limits::KEY_EVENT_PART_BYTES`].
    pub length: u16,
}
