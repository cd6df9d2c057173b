//! Keys of the timeline's table. Numbers are big-endian, so that keys sort as they do.
//!
//! ```text
//! c · conversation 16                          the state of a conversation
//! e · time 8 · conversation 16 · id 16 · from  a message that expires then
//! f · conversation 16 · id 16 · from           an item from before a restore of the server
//! h                                            the head
//! i · conversation 16 · seq 8                  a message that is an item
//! n · conversation 16 · id 16 · from           the place and the relations of a message
//! o · conversation 16 · outbox number 8        the seq of a message of this device
//! q · base 8 · start 16 · counter 8            arrivals that are not folded yet, up to the one with this counter
//! s · conversation 16 · seq 8                  a stub that no deletion explains
//! w · conversation 16                          the first stub that a wrong clock may have caused
//! ```

use bytes::Bytes;
use iris_client_base::MessageName;
use iris_types::{ConversationId, Offset, Timestamp};

pub(super) const CHAT: u8 = b'c';
pub(super) const EXPIRY: u8 = b'e';
const FORMER: u8 = b'f';
pub(super) const HEAD: u8 = b'h';
pub(super) const ITEM: u8 = b'i';
const NAME: u8 = b'n';
pub(super) const OWN: u8 = b'o';
pub(super) const INTAKE: u8 = b'q';
pub(super) const STUB: u8 = b's';
pub(super) const WITHHELD: u8 = b'w';

fn join(kind: u8, parts: &[&[u8]]) -> Bytes {
    let mut key = vec![kind];
    parts.iter().for_each(|part| key.extend_from_slice(part));
    key.into()
}

/// Returns the least key of a kind.
pub(super) fn start(kind: u8) -> Bytes {
    join(kind, &[])
}

/// Returns the least key behind all keys of a kind.
pub(super) fn end(kind: u8) -> Bytes {
    join(kind + 1, &[])
}

/// Returns the least key behind `key`.
pub(super) fn after(key: &[u8]) -> Bytes {
    [key, &[0]].concat().into()
}

/// Returns `true` for keys of the same kind and conversation.
pub(super) fn are_neighbours(one: &[u8], other: &[u8]) -> bool {
    one.first_chunk::<17>().is_some_and(|start| other.starts_with(start))
}

pub(super) fn chat(conversation: ConversationId) -> Bytes {
    join(CHAT, &[&conversation.0])
}

pub(super) fn withheld(conversation: ConversationId) -> Bytes {
    join(WITHHELD, &[&conversation.0])
}

/// Returns a key of the kind [`ITEM`], [`STUB`] or [`OWN`].
pub(super) fn numbered(kind: u8, conversation: ConversationId, number: u64) -> Bytes {
    join(kind, &[&conversation.0, &number.to_be_bytes()])
}

pub(super) fn name(name: &MessageName) -> Bytes {
    join(NAME, &[&name.conversation.0, &name.id.to_bytes(), name.from.as_bytes()])
}

pub(super) fn former(name: &MessageName) -> Bytes {
    join(FORMER, &[&name.conversation.0, &name.id.to_bytes(), name.from.as_bytes()])
}

pub(super) fn expiry(at: Timestamp, name: &MessageName) -> Bytes {
    join(EXPIRY, &[&at.0.to_be_bytes(), &name.conversation.0, &name.id.to_bytes(), name.from.as_bytes()])
}

/// Returns the least key of the messages that expire at `at`.
pub(super) fn first_expiry(at: Timestamp) -> Bytes {
    join(EXPIRY, &[&at.0.to_be_bytes()])
}

pub(super) fn intake(base: Offset, start: u128, counter: u64) -> Bytes {
    join(INTAKE, &[&base.0.to_be_bytes(), &start.to_be_bytes(), &counter.to_be_bytes()])
}

/// Returns the number at this place of a key, which is 0 for the first number. Returns 0 if the key is too short.
pub(super) fn number_at(key: &[u8], place: usize) -> u64 {
    let bytes = key.get(1 + 8 * place..).and_then(<[u8]>::first_chunk::<8>);
    bytes.map_or(0, |bytes| u64::from_be_bytes(*bytes))
}
