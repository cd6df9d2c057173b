//! The requests about the keys of a user, and their answers: device list, prekeys, key backup and shared values.
//!
//! In the layouts, *bytes* are a length (2 bytes) and that many bytes, and a *list* is a count (2 bytes) and the items.

use bytes::Bytes;
use iris_types::keys::{
    AppendDeviceList, ClaimPrekeys, ClaimedPrekey, DeviceListPage, KeyBackupRecord, PrekeyCount, PutPrekeys,
    ReadDeviceList, ReadKeyBackup, RevocationCause, SharedValue, SharedValuePage,
};
use iris_types::limits::{
    DEVICE_LIST_ENTRY_BYTES_MAX, DEVICES_PER_USER_MAX, KEY_BACKUP_PAGE_MAX, KEY_BACKUP_RECORD_BYTES_MAX,
    MLS_LEAF_BYTES_MAX, PREKEY_REFILL_MAX, SHARED_VALUE_BYTES_MAX, SHARED_VALUE_NAME_BYTES_MAX,
    SIGNED_PREKEY_BYTES_MAX, USER_KEY_BYTES_MAX,
};
use iris_types::{DeviceId, ErrorCode};

use crate::payload::{Fields, Payload, bounded};
use crate::wire::{DecodeError, Reader, put_list, put_long, put_name, put_u16, put_u32, put_u64, user};

/// Tag of the empty field in a DeviceList frame which says that the user's clients do not encrypt.
const TAG_LACKS_ENCRYPTION: u8 = 1;
/// Tags of the fields in a DeviceList frame with the user key and with the invitation.
const TAG_USER_KEY: u8 = 2;
const TAG_INVITATION: u8 = 3;
/// Tag of the field in a DeviceList frame with the revoked devices.
const TAG_REVOKED: u8 = 4;
const TAG_SERVES_GROUPS_OF: u8 = 5;
const TAG_GENERATION: u8 = 6;
/// Tag of the empty field in a ReadDeviceList frame which asks for a first key.
const TAG_WANTS_FIRST_KEY: u8 = 1;

/// Fields of an AppendDeviceList frame. Answered with Done.
///
/// ```text
/// 0  4  request
/// 4  4  position of the last entry
/// 8  1  1 when the entry begins a new identity
/// 9     entry (bytes), and tagged fields
/// ```
impl Payload for AppendDeviceList {
    fn put(&self, out: &mut Vec<u8>) {
        put_u32(out, self.after);
        out.push(u8::from(self.begins_identity));
        put_long(out, &self.entry);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (after, begins_identity, entry) = (reader.u32()?, reader.flag()?, reader.copied()?);
        Ok(bounded(fits(&entry, DEVICE_LIST_ENTRY_BYTES_MAX), Self { after, begins_identity, entry }))
    }
}

/// Fields of a ReadDeviceList frame.
///
/// ```text
/// 0    4  request
/// 4    1  length of the user's name, n
/// 5    n  user
/// 5+n  1  1 when a position follows
/// 6+n  4  position after which the page begins, 0 or 4 bytes
///         tagged fields: 1 = a first key is wanted (empty)
/// ```
impl Payload for ReadDeviceList {
    fn put(&self, out: &mut Vec<u8>) {
        put_name(out, self.user.as_bytes());
        out.push(u8::from(self.after.is_some()));
        self.after.into_iter().for_each(|after| put_u32(out, after));
        if self.wants_first_key {
            out.extend_from_slice(&[TAG_WANTS_FIRST_KEY, 0, 0]);
        }
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let name = reader.name()?;
        let after = if reader.flag()? { Some(reader.u32()?) } else { None };
        let mut wants_first_key = false;
        reader.clone().finish_with(|tag, _| {
            wants_first_key |= tag == TAG_WANTS_FIRST_KEY;
            Ok(())
        })?;
        Ok(user(name).map(|user| Self { user, after, wants_first_key }))
    }
}

/// Fields of a DeviceList frame, the answer to ReadDeviceList.
///
/// ```text
/// 0   4  request
/// 4   4  position of the first entry of the current identity
/// 8   4  position of the last entry
/// 12  4  position after which the entries begin
/// 16  1  1 when the user is known
/// 17     list of entries (bytes), list of active devices (names)
///        tagged fields: 1 = the user's clients do not encrypt (empty), 2 = user key, 3 = invitation,
///        4 = list of revoked devices: name, cause (1), 5 = the bot whose groups a held key serves, 6 = generation (2)
/// ```
impl Payload for DeviceListPage {
    fn put(&self, out: &mut Vec<u8>) {
        [self.identity, self.last, self.after].into_iter().for_each(|position| put_u32(out, position));
        out.push(u8::from(self.is_known));
        put_list(out, &self.entries, |out, entry| put_long(out, entry));
        put_list(out, &self.active, |out, device| put_name(out, device.as_bytes()));
        if self.lacks_encryption {
            out.extend_from_slice(&[TAG_LACKS_ENCRYPTION, 0, 0]);
        }
        for (tag, field) in [(TAG_USER_KEY, &self.user_key), (TAG_INVITATION, &self.invitation)] {
            if let Some(bytes) = field {
                out.push(tag);
                put_long(out, bytes);
            }
        }
        if !self.revoked.is_empty() {
            let mut field = Vec::new();
            put_list(&mut field, &self.revoked, |out, (device, cause)| {
                put_name(out, device.as_bytes());
                out.push(*cause as u8);
            });
            out.push(TAG_REVOKED);
            put_long(out, &field);
        }
        if let Some(bot) = &self.serves_groups_of {
            out.push(TAG_SERVES_GROUPS_OF);
            put_long(out, bot.as_bytes());
        }
        if self.generation > 0 {
            out.push(TAG_GENERATION);
            put_long(out, &self.generation.to_be_bytes());
        }
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (identity, last, after, is_known) = (reader.u32()?, reader.u32()?, reader.u32()?, reader.flag()?);
        let (entries, active) = (reader.list(3, Reader::copied)?, reader.list(2, read_device)?);
        let is_in_bounds = entries.iter().all(|entry| fits(entry, DEVICE_LIST_ENTRY_BYTES_MAX));
        let mut lacks_encryption = false;
        let mut user_key = None;
        let mut invitation = None;
        let mut serves_groups_of = None;
        let mut generation = 0;
        let mut revoked = Vec::new();
        reader.clone().finish_with(|tag, bytes| {
            // The list is of use without a key, so one of another size counts as absent.
            let key = || fits(bytes, USER_KEY_BYTES_MAX).then(|| Bytes::copy_from_slice(bytes));
            match tag {
                TAG_LACKS_ENCRYPTION => lacks_encryption = true,
                TAG_USER_KEY => user_key = key(),
                TAG_INVITATION => invitation = key(),
                TAG_SERVES_GROUPS_OF => serves_groups_of = iris_types::UserId::from_bytes(bytes).ok(),
                TAG_GENERATION => generation = Reader::new(bytes).u16()?,
                TAG_REVOKED => revoked = Reader::new(bytes).list(3, read_revoked)?,
                _ => {}
            }
            Ok(())
        })?;
        let page = Self {
            identity,
            last,
            after,
            entries,
            active,
            is_known,
            lacks_encryption,
            user_key,
            invitation,
            serves_groups_of,
            generation,
            revoked,
        };
        Ok(bounded(is_in_bounds, page))
    }
}

/// Fields of a PutPrekeys frame.
///
/// ```text
/// 0  4  request
/// 4  4  number of the first one-time prekey
/// 8  1  1 when those below it are to be deleted
/// 9     signed prekey (bytes; none: unchanged), list of one-time prekeys (bytes), and tagged fields
/// ```
impl Payload for PutPrekeys {
    fn put(&self, out: &mut Vec<u8>) {
        put_u32(out, self.first);
        out.push(u8::from(self.drops_earlier));
        put_long(out, &self.signed);
        put_list(out, &self.one_time, |out, prekey| put_long(out, prekey));
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (first, drops_earlier, signed) = (reader.u32()?, reader.flag()?, reader.copied()?);
        let one_time = reader.list(3, Reader::copied)?;
        let is_in_bounds = signed.len() <= SIGNED_PREKEY_BYTES_MAX
            && one_time.len() <= PREKEY_REFILL_MAX
            && first.checked_add(one_time.len() as u32).is_some()
            && one_time.iter().all(|prekey| fits(prekey, MLS_LEAF_BYTES_MAX));
        Ok(bounded(is_in_bounds, Self { signed, first, drops_earlier, one_time }))
    }
}

/// Fields of a PrekeyCount frame, the answer to PutPrekeys.
///
/// ```text
/// 0   4  request
/// 4   4  number for the next one-time prekey
/// 8   2  one-time prekeys that are left
/// 10  1  1 when there is a signed prekey
/// 11  8  beginning of its SHA-256, 0 or 8 bytes
///        tagged fields
/// ```
impl Payload for PrekeyCount {
    fn put(&self, out: &mut Vec<u8>) {
        put_u32(out, self.next);
        put_u16(out, self.left);
        out.push(u8::from(self.signed.is_some()));
        out.extend(self.signed.iter().flatten());
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (next, left) = (reader.u32()?, reader.u16()?);
        let signed = if reader.flag()? { Some(reader.array()?) } else { None };
        Ok(Ok(Self { next, left, signed }))
    }
}

/// Fields of a ClaimPrekeys frame.
///
/// ```text
/// 0    4  request
/// 4    1  length of the user's name, n
/// 5    n  user
/// 5+n  1  1 when one-time prekeys are wanted
/// 6+n     list of devices (names), and tagged fields
/// ```
impl Payload for ClaimPrekeys {
    fn put(&self, out: &mut Vec<u8>) {
        put_name(out, self.user.as_bytes());
        out.push(u8::from(self.wants_one_time));
        put_list(out, &self.devices, |out, device| put_name(out, device.as_bytes()));
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (name, wants_one_time, devices) = (reader.name()?, reader.flag()?, reader.list(1, Reader::name)?);
        Ok(bounded(devices.len() <= DEVICES_PER_USER_MAX, devices).and_then(|devices| {
            let devices: Result<_, _> = devices.into_iter().map(DeviceId::from_bytes).collect();
            let devices = devices.map_err(|_| ErrorCode::InvalidName)?;
            Ok(Self { user: user(name)?, devices, wants_one_time })
        }))
    }
}

/// Fields of a Prekeys frame, the answer to ClaimPrekeys.
///
/// ```text
/// 0  4  request
/// 4     list: device (name), signed prekey (bytes), one-time prekey (bytes; none: there is none)
///       tagged fields
/// ```
impl Payload for Vec<ClaimedPrekey> {
    fn put(&self, out: &mut Vec<u8>) {
        put_list(out, self, |out, item| {
            put_name(out, item.device.as_bytes());
            put_long(out, &item.signed);
            put_long(out, item.one_time.as_deref().unwrap_or_default());
        });
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let items = reader.list(7, |reader| {
            let (device, signed, one_time) = (read_device(reader)?, reader.copied()?, reader.copied()?);
            if !fits(&signed, SIGNED_PREKEY_BYTES_MAX) || one_time.len() > MLS_LEAF_BYTES_MAX {
                return Err(DecodeError::Value);
            }
            Ok(ClaimedPrekey { device, signed, one_time: Some(one_time).filter(|prekey| !prekey.is_empty()) })
        })?;
        Ok(bounded(items.len() <= DEVICES_PER_USER_MAX, items))
    }
}

/// Fields of a PutKeyBackup frame, and of a KeyBackup frame, which answers it and ReadKeyBackup.
///
/// ```text
/// 0  4  request
/// 4     list: conversation (16), key event (8), record (bytes)
///       tagged fields
/// ```
impl Payload for Vec<KeyBackupRecord> {
    fn put(&self, out: &mut Vec<u8>) {
        put_list(out, self, |out, record| {
            out.extend_from_slice(&record.conversation.0);
            put_u64(out, record.key_event.0);
            put_long(out, &record.bytes);
        });
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let records = reader.list(27, |reader| {
            let (conversation, key_event) = (reader.conversation()?, reader.key_event()?);
            Ok(KeyBackupRecord { conversation, key_event, bytes: reader.copied()? })
        })?;
        let is_in_bounds = records.len() <= KEY_BACKUP_PAGE_MAX
            && records.iter().all(|record| fits(&record.bytes, KEY_BACKUP_RECORD_BYTES_MAX));
        Ok(bounded(is_in_bounds, records))
    }
}

/// Fields of a ReadKeyBackup frame.
///
/// ```text
/// 0   4  request
/// 4   16 conversation
/// 20  8  greatest key event
/// 28  2  records wanted, at least 1; the server may give fewer
/// 30     tagged fields
/// ```
impl Payload for ReadKeyBackup {
    fn put(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.conversation.0);
        put_u64(out, self.up_to.0);
        put_u16(out, self.limit);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (conversation, up_to, limit) = (reader.conversation()?, reader.key_event()?, reader.u16()?);
        let is_in_bounds = (1..=KEY_BACKUP_PAGE_MAX).contains(&usize::from(limit));
        Ok(bounded(is_in_bounds, Self { conversation, up_to, limit }))
    }
}

/// Fields of a PutSharedValue frame. Answered with Done.
///
/// ```text
/// 0  4  request
/// 4     name (bytes), value (bytes; none: delete it), and tagged fields
/// ```
impl Payload for SharedValue {
    fn put(&self, out: &mut Vec<u8>) {
        put_long(out, &self.name);
        put_long(out, &self.bytes);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (name, bytes) = (reader.copied()?, reader.copied()?);
        let is_in_bounds = fits(&name, SHARED_VALUE_NAME_BYTES_MAX) && bytes.len() <= SHARED_VALUE_BYTES_MAX;
        Ok(bounded(is_in_bounds, Self { name, bytes }))
    }
}

/// Fields of a ReadSharedValues frame.
///
/// ```text
/// 0  4  request
/// 4     name after which the page begins (bytes; none: from the start), and tagged fields
/// ```
pub(crate) struct ReadSharedValues(pub(crate) Bytes);

impl Payload for ReadSharedValues {
    fn put(&self, out: &mut Vec<u8>) {
        put_long(out, &self.0);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        reader.copied().map(|after| bounded(after.len() <= SHARED_VALUE_NAME_BYTES_MAX, Self(after)))
    }
}

/// Fields of a SharedValues frame, the answer to ReadSharedValues.
///
/// ```text
/// 0  4  request
/// 4  1  1 when there are more values
/// 5     list: name (bytes), value (bytes)
///       tagged fields
/// ```
impl Payload for SharedValuePage {
    fn put(&self, out: &mut Vec<u8>) {
        out.push(u8::from(self.more));
        put_list(out, &self.values, |out, value| value.put(out));
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let more = reader.flag()?;
        let values = reader.list(5, |reader| SharedValue::read(reader)?.map_err(|_| DecodeError::Value))?;
        Ok(Ok(Self { values, more }))
    }
}

/// Returns `true` if there are 1 to `bytes_max` bytes.
fn fits(bytes: &[u8], bytes_max: usize) -> bool {
    (1..=bytes_max).contains(&bytes.len())
}

/// Reads a revoked device. A cause of a later version counts as unknown.
fn read_revoked(reader: &mut Reader<'_>) -> Result<(DeviceId, RevocationCause), DecodeError> {
    Ok((read_device(reader)?, RevocationCause::from_byte(reader.u8()?).unwrap_or(RevocationCause::Unknown)))
}

/// Reads the name of a device in a frame from a server.
fn read_device(reader: &mut Reader<'_>) -> Result<DeviceId, DecodeError> {
    DeviceId::from_bytes(reader.name()?).map_err(|_| DecodeError::Value)
}
