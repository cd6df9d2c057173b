//! Devices of a user, their cursors, and revoked tokens.
//!
//! Layout of the row: revoked-before; number of devices, each: name, label (empty: none), registered-at, last-login;
//! number of revoked tokens, each: id 16, expires-at; number of nonces, each: nonce 16, date of the login. Revoked
//! devices are in [`crate::RevokedDevices`].
//!
//! The cursors have a row of their own ([`Cursors`]), because they change with most messages. Layout:
//! receipts-sent-up-to; last-seen; number of devices, each, in the same order: cursor, fingerprint (0 if not known,
//! otherwise 1 and 4 bytes). Both rows are written in one chunk when a device is added or removed.

use bytes::{BufMut, Bytes};
use iris_server_limits::{LOGIN_SKEW_MS_MAX, REVOKED_TOKENS_KEPT_MS, TOKEN_AHEAD_MS_MAX};
use iris_types::limits::NONCE_BYTES;
use iris_types::request::TokenInfo;
use iris_types::{Cursor, DeviceId, DeviceLabel, Fingerprint, Offset, Timestamp};

use crate::Times;
use crate::codec::{Malformed, Reader, put_date, put_name, put_varint};
use crate::settled::SettledTime;

/// Registered devices, revoked tokens and recent nonces of one user.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Devices {
    pub list: Vec<Device>,
    /// Offset in the user's inbox up to which the authors of messages were sent delivery receipts. It follows the
    /// greatest cursor of the user's devices with a delay.
    pub receipts_sent_up_to: Offset,
    /// Last stored time at which the user was online. Logins, acknowledgements and the end of the last connection
    /// update it.
    pub last_seen: Timestamp,
    /// Time up to which all tokens of the user are revoked: tokens issued at or before it are refused. 0 if there was
    /// no such revocation.
    pub revoked_before: Timestamp,
    /// Ids and expiry dates of tokens that were revoked one by one. They are kept for [`REVOKED_TOKENS_KEPT_MS`] after
    /// their expiry.
    pub revoked: Vec<([u8; 16], Timestamp)>,
    /// Nonces and dates of the user's recent logins. They are stored, so that a replayed login is detected even after a
    /// restart of the server.
    pub nonces: Vec<([u8; NONCE_BYTES], Timestamp)>,
}

/// A registered device.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Device {
    pub name: DeviceId,
    pub label: Option<DeviceLabel>,
    /// Time of the device's first login.
    pub registered_at: Timestamp,
    pub last_login: Timestamp,
    /// Time at which the device was last online. It is not stored, and starts as `last_login` when the user is loaded.
    /// That is at most a day too early, because a connection ends when its token expires.
    pub last_seen: Timestamp,
    /// Inbox offset up to which the device's acknowledgements were written to an event. It can lag behind
    /// `acknowledged`.
    pub cursor: Offset,
    /// Last inbox offset that the device has acknowledged. It is kept in memory only, and is copied to `cursor` and
    /// stored when the ack timer expires.
    pub acknowledged: Offset,
    /// Fingerprint of the inbox entry at `acknowledged`, with which the device's cursor is checked after the entry is
    /// deleted. `None` unless that entry was the newest one when it was acknowledged.
    pub fingerprint: Option<Fingerprint>,
    /// `true` if the device has synced since the user was loaded. Not stored. A sync checks the device's cursor, so
    /// later acknowledgements cannot refer to entries that were lost when an operator cut a log.
    pub has_synced: bool,
}

/// Decoded row with the cursors of a user's devices. It also has the other fields of [`Devices`] that change with
/// acknowledgements: `receipts_sent_up_to` and `last_seen`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cursors {
    receipts_sent_up_to: Offset,
    last_seen: Timestamp,
    list: Vec<Cursor>,
}

impl Cursors {
    /// Reads the row of a user's cursors.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(bytes: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "cursors row");
        let (receipts_sent_up_to, last_seen) = (reader.offset()?, reader.date()?);
        let count = reader.count()?;
        let mut cursor = || {
            let offset = reader.offset()?;
            let fingerprint = if reader.flag()? { Some(Fingerprint(reader.array()?)) } else { None };
            Ok(Cursor { offset, fingerprint })
        };
        let list = (0..count).map(|_| cursor()).collect::<Result<_, _>>()?;
        reader.end()?;
        Ok(Self { receipts_sent_up_to, last_seen, list })
    }

    /// Returns `true` if a device has acknowledged entries for which no receipts were sent yet.
    #[must_use]
    pub fn has_unsent_receipts(&self) -> bool {
        self.list.iter().any(|cursor| self.receipts_sent_up_to < cursor.offset)
    }
}

impl Devices {
    #[must_use]
    pub fn device(&self, name: &DeviceId) -> Option<&Device> {
        self.list.iter().find(|device| device.name == *name)
    }

    pub fn device_mut(&mut self, name: &DeviceId) -> Option<&mut Device> {
        self.list.iter_mut().find(|device| device.name == *name)
    }

    /// Returns the greatest cursor of all devices.
    #[must_use]
    pub fn greatest_cursor(&self) -> Offset {
        self.list.iter().map(|device| device.cursor).max().unwrap_or_default()
    }

    #[must_use]
    pub fn is_revoked(&self, token: &TokenInfo) -> bool {
        token.issued_at <= self.revoked_before && self.revoked_before > Timestamp(0)
            || self.revoked.iter().any(|(id, _)| *id == token.id)
    }

    /// Drops revoked tokens that expired more than [`REVOKED_TOKENS_KEPT_MS`] ago.
    pub fn forget_revoked(&mut self, now: SettledTime) {
        self.revoked.retain(|(_, expires_at)| expires_at.plus_millis(REVOKED_TOKENS_KEPT_MS) >= now.get());
    }

    /// Drops the nonces of logins that would now be refused because of their date.
    pub fn expire(&mut self, now: Timestamp) {
        self.nonces.retain(|(_, at)| at.plus_millis(2 * LOGIN_SKEW_MS_MAX) >= now);
    }

    /// Corrects dates that were stored while the server's clock was ahead. Otherwise they would be in the future.
    pub(crate) fn correct_dates(&mut self, times: Times) {
        times.correct_revocation(&mut self.revoked_before, TOKEN_AHEAD_MS_MAX);
        for device in &mut self.list {
            for date in [&mut device.registered_at, &mut device.last_login, &mut device.last_seen] {
                times.correct(date, 0);
            }
        }
    }

    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut bytes = Vec::with_capacity(16 + self.bytes());
        put_date(&mut bytes, self.revoked_before);
        put_varint(&mut bytes, self.list.len() as u64);
        for device in &self.list {
            put_name(&mut bytes, device.name.as_bytes());
            put_name(&mut bytes, device.label.as_ref().map_or(&[], DeviceLabel::as_bytes));
            put_date(&mut bytes, device.registered_at);
            put_date(&mut bytes, device.last_login);
        }
        put_dated(&mut bytes, &self.revoked);
        put_dated(&mut bytes, &self.nonces);
        Bytes::from(bytes)
    }

    /// Encodes the devices' cursors as the value of their own row. [`Self::encode`] encodes the rest of the devices'
    /// state.
    #[must_use]
    pub fn encode_cursors(&self) -> Bytes {
        let mut bytes = Vec::with_capacity(16 + self.list.len() * 16);
        put_varint(&mut bytes, self.receipts_sent_up_to.0);
        put_date(&mut bytes, self.last_seen);
        put_varint(&mut bytes, self.list.len() as u64);
        for device in &self.list {
            put_varint(&mut bytes, device.cursor.0);
            let fingerprint = device.fingerprint.filter(|_| device.acknowledged == device.cursor);
            bytes.put_u8(u8::from(fingerprint.is_some()));
            bytes.put_slice(fingerprint.as_ref().map_or(&[], |Fingerprint(bytes)| bytes));
        }
        Bytes::from(bytes)
    }

    /// Returns these devices with their cursors filled in from `cursors`, which are stored in a row of their own.
    ///
    /// # Errors
    /// [`Malformed`] if the number of cursors is not the number of devices.
    pub fn with_cursors(mut self, cursors: Cursors) -> Result<Self, Malformed> {
        if cursors.list.len() != self.list.len() {
            return Err(Malformed("number of cursors"));
        }
        for (device, cursor) in self.list.iter_mut().zip(cursors.list) {
            (device.cursor, device.acknowledged) = (cursor.offset, cursor.offset);
            device.fingerprint = cursor.fingerprint;
        }
        (self.receipts_sent_up_to, self.last_seen) = (cursors.receipts_sent_up_to, cursors.last_seen);
        Ok(self)
    }

    /// Reads the row of a user's devices. The cursors are added by [`Self::with_cursors`].
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(bytes: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "devices row");
        let revoked_before = reader.date()?;
        let mut list = Vec::new();
        for _ in 0..reader.count()? {
            let (name, label) = (reader.device()?, reader.optional_label()?);
            let (registered_at, last_login) = (reader.date()?, reader.date()?);
            list.push(Device {
                name,
                label,
                registered_at,
                last_login,
                last_seen: last_login,
                cursor: Offset::ZERO,
                acknowledged: Offset::ZERO,
                fingerprint: None,
                has_synced: false,
            });
        }
        // These lists stay in memory for as long as the user is online.
        list.shrink_to_fit();
        let revoked = read_dated(&mut reader)?;
        let mut nonces = read_dated(&mut reader)?;
        nonces.shrink_to_fit();
        reader.end()?;
        Ok(Self { list, revoked_before, revoked, nonces, ..Self::default() })
    }

    /// Returns the approximate memory that a user's devices take, in bytes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        size_of::<Self>() + self.list.len() * 128 + (self.revoked.len() + self.nonces.len()) * 24
    }
}

fn put_dated(bytes: &mut Vec<u8>, items: &[([u8; 16], Timestamp)]) {
    put_varint(bytes, items.len() as u64);
    for (id, at) in items {
        bytes.put_slice(id);
        put_date(bytes, *at);
    }
}

fn read_dated(reader: &mut Reader) -> Result<Vec<([u8; 16], Timestamp)>, Malformed> {
    (0..reader.count()?).map(|_| Ok((reader.array()?, reader.date()?))).collect()
}
