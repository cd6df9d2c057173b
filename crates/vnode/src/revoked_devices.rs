//! Devices that a user has revoked. They are refused at every login.
//!
//! Layout of the row: number of devices, each: name, revoked-at; tagged field 1: the cause of each, in one byte.
//! They are not in the row of the registered devices, because that row is written with each login.

use bytes::Bytes;
use iris_server_limits::{REVOKED_DEVICES_MAX, TOKEN_AHEAD_MS_MAX, TOKEN_LIFETIME_S_MAX};
use iris_types::keys::RevocationCause;
use iris_types::{DeviceId, ErrorCode, Timestamp};

use crate::Times;
use crate::codec::{Malformed, Reader, put_date, put_name, put_tagged, put_varint};
use crate::settled::SettledTime;

const TAG_CAUSES: u64 = 1;

/// Revoked devices of one user, in the order of their revocation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RevokedDevices {
    pub list: Vec<RevokedDevice>,
}

/// A device, with the time and the cause of its revocation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RevokedDevice {
    pub name: DeviceId,
    pub at: Timestamp,
    pub cause: RevocationCause,
}

impl RevokedDevices {
    #[must_use]
    pub fn contains(&self, device: &DeviceId) -> bool {
        self.list.iter().any(|revoked| revoked.name == *device)
    }

    /// Returns `true` if a token that names no device and was issued at `issued_at` has to be refused. A revoked device
    /// could use any such token from before the latest revocation. Slightly later tokens are refused too, because the
    /// clock of their issuer may have been ahead.
    #[must_use]
    pub fn refuses_unbound(&self, issued_at: Timestamp) -> bool {
        let last = self.list.iter().map(|revoked| revoked.at).max();
        last.is_some_and(|revoked_at| issued_at <= revoked_at.plus_millis(TOKEN_AHEAD_MS_MAX))
    }

    /// Makes room in the list for one more revoked device. If the list is full, forgets the device that was revoked
    /// first, provided that all tokens from before its revocation have expired.
    ///
    /// Fails with [`ErrorCode::TooManyDevices`] if the list is full and such tokens may still be valid.
    pub(crate) fn make_room(&mut self, now: SettledTime) -> Result<(), ErrorCode> {
        let Some(oldest) = self.list.first().filter(|_| self.list.len() >= REVOKED_DEVICES_MAX) else {
            return Ok(()); // There is room.
        };
        if now.get().millis_since(oldest.at) <= TOKEN_LIFETIME_S_MAX * 1_000 + TOKEN_AHEAD_MS_MAX {
            return Err(ErrorCode::TooManyDevices);
        }
        self.list.remove(0);
        Ok(())
    }

    /// Corrects dates that were stored while the server's clock was ahead. Returns `true` if there were any.
    pub(crate) fn correct_dates(&mut self, times: Times) -> bool {
        let mut was_wrong = false;
        for revoked in &mut self.list {
            was_wrong |= times.correct_revocation(&mut revoked.at, 0);
        }
        was_wrong
    }

    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut bytes = Vec::with_capacity(2 + self.list.len() * 24);
        put_varint(&mut bytes, self.list.len() as u64);
        for revoked in &self.list {
            put_name(&mut bytes, revoked.name.as_bytes());
            put_date(&mut bytes, revoked.at);
        }
        if self.list.iter().any(|revoked| revoked.cause != RevocationCause::Unknown) {
            let causes: Vec<u8> = self.list.iter().map(|revoked| revoked.cause as u8).collect();
            put_tagged(&mut bytes, TAG_CAUSES, &causes);
        }
        Bytes::from(bytes)
    }

    /// Reads the row of a user's revoked devices.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(bytes: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "revoked devices row");
        let mut list = Vec::new();
        for _ in 0..reader.count()? {
            list.push(RevokedDevice {
                name: reader.device()?,
                at: reader.date()?,
                cause: RevocationCause::Unknown,
            });
        }
        let mut fields = reader.tagged();
        if let Some(mut causes) = fields.take(TAG_CAUSES)? {
            for revoked in &mut list {
                revoked.cause = RevocationCause::from_byte(causes.u8()?).ok_or(causes.malformed())?;
            }
            causes.end()?;
        }
        fields.end()?;
        Ok(Self { list })
    }

    /// Returns the approximate memory that the list of revoked devices takes, in bytes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        size_of::<Self>() + self.list.len() * 64
    }
}
