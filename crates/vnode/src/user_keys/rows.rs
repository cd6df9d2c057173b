//! Rows of the table UserKeys. Each key begins with the user and a zero byte.
//!
//! | rest of the key                          | value |
//! |------------------------------------------|-------|
//! | 1, position 4                            | entry of the device list |
//! | 2, device, 0, 1                          | signed prekey |
//! | 2, device, 0, 2                          | number of recent claims, each: 8 bytes of the hash of a user's name, date |
//! | 2, device, 0, 3, number 4                | one-time prekey |
//! | 3                                        | number of shared values, each, ascending: name behind its length, size |
//! | 4, name                                  | shared value |
//! | 5, conversation 16, inverted key event 8 | record of the key backup |
//! | 6, part 1                                | the user's [picture](crate::picture) |
//!
//! The bytes of a client are stored behind their length.

use std::collections::BTreeMap;
use std::ops::Range;

use bytes::Bytes;
use iris_types::{ConversationId, DeviceId, KeyEventNumber, UserId};

use super::Undecided;
use crate::codec::{Malformed, Reader, put_sized};
use crate::events::Event;
use crate::page::Row;

const DEVICE_LIST: u8 = 1;
/// This part and all later ones are removed when the user is erased.
const PREKEYS: u8 = 2;
const SHARED_NAMES: u8 = 3;
const SHARED_VALUE: u8 = 4;
const KEY_BACKUP: u8 = 5;

/// Rows of the table UserKeys that a decision lacks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NeededKeyRows {
    Keys(Vec<Bytes>),
    /// The first `count` rows of a range. Rows that mark a removal may be among them.
    Range {
        keys: Range<Bytes>,
        count: usize,
    },
}

/// Rows of the table UserKeys that were read for one decision.
#[derive(Debug, Default)]
pub struct KeyRows {
    /// Values by key. The value is empty if the row does not exist.
    values: BTreeMap<Bytes, Bytes>,
    range: Option<Vec<Row>>,
}

impl KeyRows {
    /// Adds the result for one key of [`NeededKeyRows::Keys`].
    pub fn add(&mut self, key: Bytes, value: Option<Bytes>) {
        self.values.insert(key, value.unwrap_or_default());
    }

    /// Adds the result of [`NeededKeyRows::Range`], ascending.
    pub fn add_range(&mut self, rows: Vec<Row>) {
        self.range = Some(rows);
    }

    /// Checks that all `keys` were read, so that they are asked for together.
    pub(super) fn require(&self, keys: impl IntoIterator<Item = Bytes>) -> Result<(), Undecided> {
        let missing: Vec<Bytes> = keys.into_iter().filter(|key| !self.values.contains_key(key)).collect();
        if missing.is_empty() { Ok(()) } else { Err(Undecided::Needs(NeededKeyRows::Keys(missing))) }
    }

    /// Returns the value of a row, or `None` if the row does not exist.
    pub(super) fn value(&self, key: &Bytes) -> Result<Option<Bytes>, Undecided> {
        self.require([key.clone()])?;
        Ok(self.values.get(key).filter(|value| !value.is_empty()).cloned())
    }

    /// Returns the bytes that [`store`] has written, or `None` if the row does not exist.
    pub(super) fn stored(&self, key: &Bytes) -> Result<Option<Bytes>, Undecided> {
        Ok(self.value(key)?.map(read_stored).transpose()?)
    }

    pub(super) fn range(&self, keys: Range<Bytes>, count: usize) -> Result<&[Row], NeededKeyRows> {
        self.range.as_deref().ok_or(NeededKeyRows::Range { keys, count })
    }
}

/// Returns the event that stores the bytes of a client.
pub(super) fn store(key: Bytes, bytes: &[u8]) -> Event {
    let mut value = Vec::with_capacity(bytes.len() + 3);
    put_sized(&mut value, bytes);
    Event::KeyRow { key, value: value.into() }
}

pub(super) fn read_stored(value: Bytes) -> Result<Bytes, Malformed> {
    let mut reader = Reader::new(value, "stored key");
    let bytes = reader.sized()?;
    reader.end()?;
    // A copy, because the value keeps its whole block in memory.
    Ok(Bytes::copy_from_slice(&bytes))
}

pub(super) const fn remove(key: Bytes) -> Event {
    Event::KeyRow { key, value: Bytes::new() }
}

/// Returns the range of all rows of a user.
#[must_use]
pub fn all_keys(user: &UserId) -> Range<Bytes> {
    key(user, 0, &[])..key(user, u8::MAX, &[])
}

/// Returns the range of the rows that an erasure removes, behind the key `after`.
pub(super) fn erased_keys(user: &UserId, after: Option<&Bytes>) -> Range<Bytes> {
    after.map_or_else(|| key(user, PREKEYS, &[]), successor)..all_keys(user).end
}

pub(super) fn entry_key(user: &UserId, position: u32) -> Bytes {
    key(user, DEVICE_LIST, &[&position.to_be_bytes()])
}

pub(super) fn signed_key(user: &UserId, device: &DeviceId) -> Bytes {
    key(user, PREKEYS, &[device.as_bytes(), &[0, 1]])
}

pub(super) fn claims_key(user: &UserId, device: &DeviceId) -> Bytes {
    key(user, PREKEYS, &[device.as_bytes(), &[0, 2]])
}

pub(super) fn one_time_key(user: &UserId, device: &DeviceId, number: u32) -> Bytes {
    key(user, PREKEYS, &[device.as_bytes(), &[0, 3], &number.to_be_bytes()])
}

pub(super) fn shared_names_key(user: &UserId) -> Bytes {
    key(user, SHARED_NAMES, &[])
}

pub(super) fn shared_value_key(user: &UserId, name: &[u8]) -> Bytes {
    key(user, SHARED_VALUE, &[name])
}

pub(super) fn backup_key(user: &UserId, conversation: ConversationId, key_event: KeyEventNumber) -> Bytes {
    key(user, KEY_BACKUP, &[&conversation.0, &(!key_event.0).to_be_bytes()])
}

/// Returns the range of the records of a conversation, from the key event `up_to` down.
pub(super) fn backup_keys(
    user: &UserId,
    conversation: ConversationId,
    up_to: KeyEventNumber,
) -> Range<Bytes> {
    backup_key(user, conversation, up_to)..successor(&backup_key(user, conversation, KeyEventNumber(0)))
}

pub(super) fn key_event_of(backup_key: &[u8]) -> Result<KeyEventNumber, Malformed> {
    let inverted = backup_key.last_chunk().ok_or(Malformed("key of a key backup"))?;
    Ok(KeyEventNumber(!u64::from_be_bytes(*inverted)))
}

/// Returns the least key that is greater than `key`.
fn successor(key: &Bytes) -> Bytes {
    [&key[..], &[0]].concat().into()
}

fn key(user: &UserId, part: u8, rest: &[&[u8]]) -> Bytes {
    let mut key = [user.as_bytes(), &[0, part]].concat();
    key.extend(rest.iter().copied().flatten());
    key.into()
}
