//! The requests ReadSettings and ChangeSettings: privacy settings of a user. The inbox entry SettingsEntry reports
//! changed settings to the user's devices.

use iris_types::{Audience, ErrorCode, Offset, Settings, SettingsChange, Timestamp};

use crate::payload::{Fields, Payload};
use crate::wire::{DecodeError, Reader, put_u64};

const READ_RECEIPTS: u8 = 1;
const LAST_SEEN: u8 = 2;
const TYPING: u8 = 4;

/// Fields of a ChangeSettings frame. Answered with Done.
///
/// ```text
/// 0  4  request
/// 4  1  mask, the settings to change: 1 read receipts, 2 last seen, 4 typing; the others' fields are 0
/// 5  1  1: the user gives read receipts, and sees those of others
/// 6  1  who sees when the user is online and was last seen: 0 everybody, 1 contacts, 2 nobody
/// 7  1  1: the user sends typing notices, and gets those of others
/// 8     tagged fields
/// ```
impl Payload for SettingsChange {
    fn put(&self, out: &mut Vec<u8>) {
        let Self { read_receipts, last_seen, typing } = *self;
        let bit = |is_set, bit| if is_set { bit } else { 0 };
        let mask = bit(read_receipts.is_some(), READ_RECEIPTS)
            | bit(last_seen.is_some(), LAST_SEEN)
            | bit(typing.is_some(), TYPING);
        out.extend_from_slice(&[
            mask,
            u8::from(read_receipts.unwrap_or_default()),
            last_seen.map_or(0, Audience::number),
            u8::from(typing.unwrap_or_default()),
        ]);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let mask = reader.u8()?;
        let (read_receipts, last_seen, typing) = (reader.flag()?, reader.u8()?, reader.flag()?);
        Ok(check(mask, read_receipts, last_seen, typing).ok_or(ErrorCode::BadFrame))
    }
}

fn check(mask: u8, read_receipts: bool, last_seen: u8, typing: bool) -> Option<SettingsChange> {
    let last_seen = Audience::from_number(last_seen)?;
    let change = SettingsChange {
        read_receipts: (mask & READ_RECEIPTS != 0).then_some(read_receipts),
        last_seen: (mask & LAST_SEEN != 0).then_some(last_seen),
        typing: (mask & TYPING != 0).then_some(typing),
    };
    let is_clean = mask & !(READ_RECEIPTS | LAST_SEEN | TYPING) == 0
        && (change.read_receipts.is_some() || !read_receipts)
        && (change.last_seen.is_some() || last_seen.number() == 0)
        && (change.typing.is_some() || !typing);
    is_clean.then_some(change)
}

/// Fields of a Settings frame, the answer to ReadSettings.
///
/// ```text
/// 0  4  request
/// 4  3  read receipts, last seen, typing, as in ChangeSettings
/// 7     tagged fields
/// ```
impl Payload for Settings {
    fn put(&self, out: &mut Vec<u8>) {
        put_settings(out, *self);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        read_settings(reader).map(Ok)
    }
}

/// Appends the fields of a SettingsEntry. This is an inbox entry: the new privacy settings of the user.
///
/// ```text
/// 0   8  offset
/// 8   3  read receipts, last seen, typing, as in ChangeSettings
/// 11  8  time, Unix milliseconds
/// ```
pub(crate) fn put_settings_entry(out: &mut Vec<u8>, offset: Offset, settings: Settings, at: Timestamp) {
    put_u64(out, offset.0);
    put_settings(out, settings);
    put_u64(out, at.0);
}

/// Number of bytes that [`put_settings_entry`] appends.
pub(crate) const SETTINGS_ENTRY_BYTES: usize = 19;

fn put_settings(out: &mut Vec<u8>, settings: Settings) {
    let Settings { read_receipts, last_seen, typing } = settings;
    out.extend_from_slice(&[u8::from(read_receipts), last_seen.number(), u8::from(typing)]);
}

pub(crate) fn read_settings(reader: &mut Reader<'_>) -> Result<Settings, DecodeError> {
    Ok(Settings {
        read_receipts: reader.flag()?,
        last_seen: Audience::from_number(reader.u8()?).ok_or(DecodeError::Value)?,
        typing: reader.flag()?,
    })
}
