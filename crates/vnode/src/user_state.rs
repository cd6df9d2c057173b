//! State of a user in memory: the ends of the inbox, and the devices.

use iris_types::request::TokenInfo;
use iris_types::{Cursor, DeviceId, ErrorCode, Fingerprint, Offset, Settings};

use crate::{ChunkNumber, Devices, RevokedDevices, Times};

/// Everything that decisions need to know about a user.
#[derive(Debug, Default)]
pub struct UserState {
    /// Offset of the last inbox entry, committed or not.
    pub last: Offset,
    /// Offset of the last committed entry. Devices see no later one.
    pub committed: Offset,
    /// Offset and fingerprint of the last entry that was appended since the user was loaded. The offset is 0 if none
    /// was, even if the inbox has older entries.
    pub newest: Cursor,
    /// Offset of the last inbox entry when the user was loaded.
    pub last_when_loaded: Offset,
    /// Offset of the last deleted inbox entry. All entries up to it are deleted.
    pub trimmed: Offset,
    /// The user's registered devices, revoked tokens and recent nonces. `None` if the user never logged in and no token
    /// was revoked.
    pub devices: Option<Box<Devices>>,
    /// Devices that the user has revoked. `None` for most users.
    pub revoked: Option<Box<RevokedDevices>>,
    pub settings: Settings,
    /// Chunk of the last event about this user. Answers that depend on the present state leave after its commit.
    pub last_change: ChunkNumber,
    /// Chunk of the last event that changed [`Self::devices`] or [`Self::revoked`].
    pub devices_last_change: ChunkNumber,
}

impl UserState {
    /// Returns the state of a user who was just loaded, with default settings and no revoked devices. The last inbox
    /// entry is at offset `last`, and entries up to `trimmed` are deleted.
    #[must_use]
    pub fn new(last: Offset, trimmed: Offset, devices: Option<Devices>) -> Self {
        let devices = devices.map(Box::new);
        Self { last, committed: last, last_when_loaded: last, trimmed, devices, ..Self::default() }
    }

    /// Returns the fingerprint of the entry at `offset`. `None` if it is not in memory and has to be read with the
    /// entry. In memory are the fingerprints of the newest entry and of each device's last acknowledged entry, which
    /// are enough for most logins.
    #[must_use]
    pub fn fingerprint(&self, offset: Offset) -> Option<Fingerprint> {
        if self.newest.offset == offset {
            return self.newest.fingerprint;
        }
        let devices = self.devices.as_ref()?.list.iter();
        devices.filter(|device| device.acknowledged == offset).find_map(|device| device.fingerprint)
    }

    /// Returns `true` if a device that names `offset` may mean an entry that was lost, instead of the present entry at
    /// this offset. The last entries of an inbox can be lost when an operator cuts a log, and new ones then get the
    /// same offsets. Devices that send a fingerprint need no such check.
    ///
    /// `false` if the device has acknowledged the offset, if it has synced since the user was loaded, or if the entry
    /// is older than that load.
    #[must_use]
    pub fn may_be_of_lost_entry(&self, offset: Offset, device: &DeviceId) -> bool {
        let device = self.devices.as_ref().and_then(|devices| devices.device(device));
        offset > self.last_when_loaded
            && device.is_none_or(|device| !device.has_synced && offset > device.acknowledged)
    }

    /// Refuses a device that the user has revoked.
    ///
    /// # Errors
    /// [`ErrorCode::DeviceRevoked`]. The refusal may leave after chunk [`Self::devices_last_change`] is committed.
    pub fn check_device(&self, device: &DeviceId) -> Result<(), ErrorCode> {
        let is_revoked = self.revoked.as_ref().is_some_and(|revoked| revoked.contains(device));
        if is_revoked { Err(ErrorCode::DeviceRevoked) } else { Ok(()) }
    }

    /// Returns `true` if a token is revoked, or may belong to a revoked device.
    #[must_use]
    pub fn is_revoked(&self, token: &TokenInfo) -> bool {
        let may_be_of_revoked = |revoked: &RevokedDevices| revoked.refuses_unbound(token.issued_at);
        self.devices.as_ref().is_some_and(|devices| devices.is_revoked(token))
            || !token.is_bound && self.revoked.as_deref().is_some_and(may_be_of_revoked)
    }

    /// Corrects dates that were stored while the server's clock was ahead, because valid tokens would be refused until
    /// those dates. Returns `true` if a date in [`Self::revoked`] was wrong.
    pub(crate) fn correct_dates(&mut self, times: Times) -> bool {
        if let Some(devices) = &mut self.devices {
            devices.correct_dates(times);
        }
        self.revoked.as_mut().is_some_and(|revoked| revoked.correct_dates(times))
    }

    /// Returns the offset up to which all devices have acknowledged the inbox and receipts were sent. Entries up to
    /// there need not be written to a run. `None` if all such entries are deleted already, or if the cursors have
    /// changed after `committed`, the last committed chunk.
    #[must_use]
    pub fn delivered_to_all(&self, committed: ChunkNumber) -> Option<Offset> {
        if self.devices_last_change > committed {
            return None;
        }
        let devices = self.devices.as_ref()?;
        let cursors = devices.list.iter().map(|device| device.cursor);
        // Receipts are made from the entries, so an entry is needed until its receipt was sent.
        cursors
            .min()
            .map(|cursor| cursor.min(devices.receipts_sent_up_to))
            .filter(|cursor| *cursor > self.trimmed)
    }

    /// Returns the approximate memory that the state of the user takes, in bytes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        let devices = self.devices.as_ref().map_or(0, |devices| devices.bytes());
        size_of::<Self>() + devices + self.revoked.as_ref().map_or(0, |revoked| revoked.bytes())
    }
}
