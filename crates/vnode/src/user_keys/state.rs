//! The part of a user's keys that is loaded with the user: counters, and no keys.
//!
//! Layout of the row: position of the current identity's first entry; last position; number of devices, each: name,
//! generation 2, number of the first one-time prekey that is left, next number, signed prekey (0 if there is none,
//! otherwise 1 and 8 bytes of its hash). Tagged field 1: date of the last identity reset, and the first 16 bytes of the new
//! identity's hash.

use std::ops::Range;

use bytes::{BufMut, Bytes};
use iris_server_limits::{KEY_WRITES_BURST_KIB, KEY_WRITES_KIB_PER_MINUTE};
use iris_types::{DeviceId, Monotonic, Timestamp, UserId};

use crate::ChunkNumber;
use crate::codec::{Malformed, Reader, put_date, put_name, put_tagged, put_varint};
use crate::events::Event;
use crate::token_bucket::{Rate, TokenBucket};

const RESET_TAG: u64 = 1;

/// Rate at which a user may store keys. A token is a KiB.
pub(super) const WRITES: Rate = Rate { per_minute: KEY_WRITES_KIB_PER_MINUTE, burst: KEY_WRITES_BURST_KIB };

/// End of a user's device list, and the counters of the prekeys of each device.
#[derive(Clone, Debug, Default)]
pub struct UserKeys {
    /// Position of the first entry of the current identity, 0 if there is no device list.
    pub(super) identity: u32,
    /// Position of the last entry of the device list, 0 if there is none.
    pub(super) last: u32,
    /// `None` if the current identity has replaced no other, or if an earlier format has stored that.
    pub(crate) reset: Option<Reset>,
    /// Devices that have stored prekeys, in the order in which they began. One that was removed but not revoked may log in
    /// again and repeat a request, so it keeps its counter.
    pub(super) devices: Vec<DevicePrekeys>,
    /// Number of the chunk with the latest event that changed this state, or a row of the user in the table UserKeys.
    pub last_change: ChunkNumber,
    /// Rate limit of the user's writes. Not stored.
    pub(super) writes: TokenBucket,
}

/// The beginning of an identity that has replaced another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reset {
    pub(crate) at: Timestamp,
    /// The first bytes of the identity hash, as admissions have them.
    pub(crate) identity: [u8; 16],
}

/// Counters of the prekeys of one device.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct DevicePrekeys {
    pub(super) device: DeviceId,
    /// Generation of the cell in which the one-time prekeys were stored.
    pub(super) generation: u16,
    /// Numbers of the stored one-time prekeys. Neither end ever goes down, so no number is given out twice.
    pub(super) one_time: Range<u32>,
    /// The first bytes of the hash of the signed prekey.
    pub(super) signed: Option<[u8; 8]>,
}

impl UserKeys {
    #[must_use]
    pub const fn has_device_list(&self) -> bool {
        self.last > 0
    }

    /// Returns `true` if the rate limit still counts writes of the user. An eviction of the user would forget them.
    #[must_use]
    pub fn has_recent_writes(&self, mono: Monotonic) -> bool {
        !self.writes.is_full(WRITES, mono)
    }

    /// Treats all prekeys as used up, because rows are lost. The devices then store new ones.
    pub fn withdraw_prekeys(&mut self) {
        for prekeys in &mut self.devices {
            (prekeys.one_time.start, prekeys.signed) = (prekeys.one_time.end, None);
        }
    }

    /// Treats the one-time prekeys as used up. The signed ones stay, so that devices can be added while they are offline.
    pub fn use_up_one_time_prekeys(&mut self) {
        for prekeys in &mut self.devices {
            // No cell gets as far as this generation.
            prekeys.generation = u16::MAX;
        }
    }

    /// Adapts the counters of a user who comes from a cell of generation `old` to this cell's generation `new`, and returns
    /// the event that stores them. Prekeys that were used up there by a restore stay used up.
    ///
    /// In a cell that has ever been restored all count as used up. Its backup can have had the user on the way, and the user then
    /// arrives a second time, with prekeys that were given out after the first.
    pub fn move_to_generation(&mut self, user: &UserId, (old, new): (u16, u16), chunk: ChunkNumber) -> Event {
        for prekeys in &mut self.devices {
            // Generations only grow, and no cell gets so far that the number before 0 could be its own.
            let is_valid = prekeys.generation == old && new == 0;
            prekeys.generation = if is_valid { new } else { new.wrapping_sub(1) };
        }
        self.last_change = chunk;
        self.event(user)
    }

    /// Forgets the devices of an erased user, and returns the event that stores it. [`super::erase_rows`] removes their
    /// rows.
    pub(crate) fn erase(&mut self, user: &UserId, chunk: ChunkNumber) -> Event {
        (self.devices, self.last_change) = (Vec::new(), chunk);
        self.event(user)
    }

    pub(super) fn event(&self, user: &UserId) -> Event {
        Event::UserKeys { user: user.clone(), keys: self.encode() }
    }

    pub(super) fn prekeys(&self, device: &DeviceId) -> Option<&DevicePrekeys> {
        self.devices.iter().find(|prekeys| prekeys.device == *device)
    }

    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut bytes = Vec::with_capacity(16 + self.devices.len() * 32);
        put_varint(&mut bytes, self.identity.into());
        put_varint(&mut bytes, self.last.into());
        put_varint(&mut bytes, self.devices.len() as u64);
        for prekeys in &self.devices {
            put_name(&mut bytes, prekeys.device.as_bytes());
            bytes.put_u16(prekeys.generation);
            put_varint(&mut bytes, prekeys.one_time.start.into());
            put_varint(&mut bytes, prekeys.one_time.end.into());
            bytes.put_u8(prekeys.signed.is_some().into());
            bytes.extend(prekeys.signed.iter().flatten());
        }
        if let Some(reset) = self.reset {
            let mut field = Vec::new();
            put_date(&mut field, reset.at);
            field.put_slice(&reset.identity);
            put_tagged(&mut bytes, RESET_TAG, &field);
        }
        Bytes::from(bytes)
    }

    /// Reads the row.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(bytes: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "keys row");
        let (identity, last) = (reader.count()?, reader.count()?);
        let mut devices = Vec::new();
        for _ in 0..reader.count()? {
            let (device, generation) = (reader.device()?, reader.u16()?);
            let one_time = reader.count()?..reader.count()?;
            let signed = reader.flag()?.then(|| reader.array()).transpose()?;
            devices.push(DevicePrekeys { device, generation, one_time, signed });
        }
        let is_valid = |prekeys: &DevicePrekeys| {
            let left = prekeys.one_time.end.checked_sub(prekeys.one_time.start);
            left.is_some_and(|left| u16::try_from(left).is_ok())
        };
        if identity > last || !devices.iter().all(is_valid) {
            return Err(reader.malformed());
        }
        let mut tagged = reader.tagged();
        let mut reset = None;
        if let Some(mut field) = tagged.take(RESET_TAG)? {
            reset = Some(Reset { at: field.date()?, identity: field.array()? });
            field.end()?;
        }
        tagged.end()?;
        devices.shrink_to_fit();
        Ok(Self { identity, last, reset, devices, ..Self::default() })
    }

    /// Returns the approximate memory that the state takes, in bytes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        size_of::<Self>() + self.devices.len() * size_of::<DevicePrekeys>()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn a_reset_is_stored_behind_the_fields_of_earlier_formats() {
        let reset = Reset { at: Timestamp(0x0102), identity: [7; 16] };
        let before = UserKeys { identity: 4, last: 5, ..UserKeys::default() };
        let bytes = UserKeys { reset: Some(reset), ..before.clone() }.encode();
        assert_eq!(before.encode(), [4, 5, 0][..]);
        assert!(bytes.starts_with(&[4, 5, 0, 1]) && bytes.ends_with(&[7; 16]));
        assert_eq!(UserKeys::decode(bytes).unwrap().reset, Some(reset));
        assert_eq!(UserKeys::decode(before.encode()).unwrap().reset, None);
    }

    #[test]
    fn prekeys_stay_valid_only_in_a_cell_that_was_never_restored() {
        let device = DeviceId::new("d").unwrap();
        let prekeys =
            |generation| DevicePrekeys { device: device.clone(), generation, one_time: 2..5, signed: None };
        for new in [0, 2, 3] {
            let mut keys =
                UserKeys { devices: vec![prekeys(3), prekeys(2), prekeys(0)], ..UserKeys::default() };
            keys.move_to_generation(&UserId::new("a").unwrap(), (3, new), ChunkNumber::default());
            let is_valid = keys.devices.iter().map(|prekeys| prekeys.generation == new);
            assert!(is_valid.eq([new == 0, false, false]), "in generation {new}");
        }
    }
}
