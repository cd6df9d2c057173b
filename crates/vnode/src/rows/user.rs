//! Rows of a user's state: everything that a login needs, in one range of keys.

use std::ops::Range;

use bytes::{BufMut, Bytes};
use iris_types::{Offset, UserId};

use super::build;
use crate::account::Account;
use crate::codec::{Malformed, Reader, put_varint};
use crate::devices::Cursors;
use crate::home::HomeRow;
use crate::page::Row;
use crate::user_keys::UserKeys;
use crate::{Devices, RevokedDevices, UserState, settings};

/// Maximum number of rows that store the state of one user, which [`read_user`] decodes.
pub const USER_ROWS_MAX: usize = 9; // layout

/// Lowest number that is reserved for future kinds of a user's rows which a login does not need. The key of a user's
/// row ends with the number of its kind (`UserPart`), and a login reads only the kinds below this number.
const OTHER_PARTS: u8 = 64; // layout

/// Kinds of rows that store the state of a user. The number is the last byte of the row's key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum UserPart {
    Account = 1,
    Devices = 2,
    LastOffset = 3,
    TrimmedTo = 4,
    Cursors = 5,
    Settings = 6,
    RevokedDevices = 9,
    Keys = 10,
    Home = 11,
}

impl UserPart {
    const fn from_number(number: u8) -> Option<Self> {
        match number {
            1 => Some(Self::Account),
            2 => Some(Self::Devices),
            3 => Some(Self::LastOffset),
            4 => Some(Self::TrimmedTo),
            5 => Some(Self::Cursors),
            6 => Some(Self::Settings),
            9 => Some(Self::RevokedDevices),
            10 => Some(Self::Keys),
            11 => Some(Self::Home),
            _ => None,
        }
    }
}

/// Returns the keys of the rows that [`read_user`] needs, ascending.
#[must_use]
pub fn user_keys(user: &UserId) -> [Bytes; USER_ROWS_MAX] {
    let name = user.as_bytes();
    [
        user_key(name, UserPart::Account),
        user_key(name, UserPart::Devices),
        user_key(name, UserPart::LastOffset),
        user_key(name, UserPart::TrimmedTo),
        user_key(name, UserPart::Cursors),
        user_key(name, UserPart::Settings),
        user_key(name, UserPart::RevokedDevices),
        user_key(name, UserPart::Keys),
        user_key(name, UserPart::Home),
    ]
}

/// Returns the range of keys of all rows of a user, in each of [`crate::move_step::USER_TABLES`].
#[must_use]
pub fn all_rows_of(user: &UserId) -> Range<Bytes> {
    let key = |end: u8| Bytes::from([user.as_bytes(), &[end]].concat());
    key(0)..key(1)
}

/// Returns the range of keys that contains all rows which are read to load a user: those of [`user_keys`]. It starts at
/// their prefix, and ends before the rows numbered from [`OTHER_PARTS`] on.
#[must_use]
pub fn user_range(user: &UserId) -> Range<Bytes> {
    let key = |part: &[u8]| {
        build(user.as_bytes().len() + 2, |bytes| {
            put_name_key(bytes, user.as_bytes());
            bytes.put_slice(part);
        })
    };
    key(&[])..key(&[OTHER_PARTS])
}

/// Reads the state of a user from its rows. Without rows, the user never logged in and has no entries.
///
/// # Errors
/// [`Malformed`], also for a row that this version does not know.
pub fn read_user(rows: Vec<Row>) -> Result<UserState, Malformed> {
    let (mut last, mut trimmed) = (Offset::ZERO, Offset::ZERO);
    let (mut devices, mut cursors, mut settings, mut revoked) = (None, None, None, None);
    let (mut account, mut keys, mut home) = (None, None, None);
    for (key, value) in rows {
        let part = split_user_key(&key).and_then(|(_, part)| match part {
            [part] => UserPart::from_number(*part),
            _ => None,
        });
        match part {
            Some(UserPart::Account) => account = Some(Box::new(Account::decode(&value)?)),
            Some(UserPart::Devices) => devices = Some(Devices::decode(value)?),
            Some(UserPart::LastOffset) => last = read_offset(value)?,
            Some(UserPart::TrimmedTo) => trimmed = read_offset(value)?,
            Some(UserPart::Cursors) => cursors = Some(Cursors::decode(value)?),
            Some(UserPart::Settings) => settings = Some(settings::decode(value)?),
            Some(UserPart::RevokedDevices) => revoked = Some(Box::new(RevokedDevices::decode(value)?)),
            Some(UserPart::Keys) => keys = Some(Box::new(UserKeys::decode(value)?)),
            Some(UserPart::Home) => home = Some(Box::new(HomeRow::decode(value)?)),
            None => return Err(Malformed("key of a user's state")),
        }
    }
    let devices = match cursors {
        Some(cursors) => Some(devices.unwrap_or_default().with_cursors(cursors)?),
        // Tokens of a user who never logged in may be revoked.
        None if devices.as_ref().is_none_or(|devices| devices.list.is_empty()) => devices,
        None => return Err(Malformed("devices without cursors")),
    };
    let (settings, quiet_hours) = settings.unwrap_or_default();
    Ok(UserState {
        revoked,
        account,
        keys,
        home,
        settings,
        quiet_hours,
        ..UserState::new(last, trimmed, devices)
    })
}

#[must_use]
pub fn last_offset_key(user: &UserId) -> Bytes {
    user_key(user.as_bytes(), UserPart::LastOffset)
}

#[inline]
pub fn put_last_offset_key(bytes: &mut Vec<u8>, user: &UserId) {
    put_user_key(bytes, user.as_bytes(), UserPart::LastOffset);
}

#[must_use]
pub fn trimmed_key(user: &[u8]) -> Bytes {
    user_key(user, UserPart::TrimmedTo)
}

#[must_use]
pub fn account_key(user: &UserId) -> Bytes {
    user_key(user.as_bytes(), UserPart::Account)
}

#[must_use]
pub fn devices_key(user: &UserId) -> Bytes {
    user_key(user.as_bytes(), UserPart::Devices)
}

#[must_use]
pub fn cursors_key(user: &UserId) -> Bytes {
    user_key(user.as_bytes(), UserPart::Cursors)
}

#[must_use]
pub fn revoked_devices_key(user: &UserId) -> Bytes {
    user_key(user.as_bytes(), UserPart::RevokedDevices)
}

#[must_use]
pub fn keys_key(user: &UserId) -> Bytes {
    user_key(user.as_bytes(), UserPart::Keys)
}

#[must_use]
pub fn home_key(user: &UserId) -> Bytes {
    user_key(user.as_bytes(), UserPart::Home)
}

/// Returns `true` if [`home_key`] has made `key`, which is one of the table Users.
#[must_use]
pub fn is_home_key(key: &[u8]) -> bool {
    split_user_key(key)
        .is_some_and(|(name, part)| part == [UserPart::Home as u8] && UserId::from_bytes(name).is_ok())
}

#[must_use]
pub fn settings_key(user: &UserId) -> Bytes {
    user_key(user.as_bytes(), UserPart::Settings)
}

/// Returns the user's name if `key` belongs to the row that stores the last offset of that user's inbox. `None` for any
/// other key.
#[must_use]
pub fn split_last_offset_key(key: &[u8]) -> Option<&[u8]> {
    let (user, part) = split_user_key(key)?;
    (part == [UserPart::LastOffset as u8]).then_some(user)
}

/// Splits a key that begins with a user's name into the name and the bytes after the zero byte that ends it. `None` if
/// the key contains no user's name.
#[must_use]
pub fn split_user_key(key: &[u8]) -> Option<(&[u8], &[u8])> {
    let end = key.iter().position(|byte| *byte == 0).filter(|end| *end > 0)?;
    Some((key.get(..end)?, key.get(end + 1..)?))
}

#[must_use]
pub fn offset_value(offset: Offset) -> Bytes {
    build(9, |bytes| put_varint(bytes, offset.0))
}

pub fn read_offset(value: Bytes) -> Result<Offset, Malformed> {
    let mut reader = Reader::new(value, "offset row");
    let offset = reader.offset()?;
    reader.end()?;
    Ok(offset)
}

fn user_key(user: &[u8], part: UserPart) -> Bytes {
    build(user.len() + 2, |bytes| put_user_key(bytes, user, part))
}

pub(super) fn put_user_key(bytes: &mut Vec<u8>, user: &[u8], part: UserPart) {
    put_name_key(bytes, user);
    bytes.put_u8(part as u8);
}

/// Writes the prefix that all keys of a user's rows share: the name and a zero byte.
pub(super) fn put_name_key(bytes: &mut Vec<u8>, user: &[u8]) {
    bytes.put_slice(user);
    bytes.put_u8(0);
}
