//! State of a user in memory: the range of offsets in the inbox, the devices, and the settings.

use iris_server_limits::TOKEN_AHEAD_MS_MAX;
use iris_types::request::TokenInfo;
use iris_types::{Cursor, DeviceId, ErrorCode, Fingerprint, Offset, QuietHours, Settings, Timestamp, UserId};

use crate::account::Account;
use crate::home::HomeRow;
use crate::user_keys::UserKeys;
use crate::{ChunkNumber, Devices, RevokedDevices, Times};

/// In-memory state of a user, on which logins and requests are decided: offsets of the inbox, devices, revocations and
/// settings.
#[derive(Debug, Default)]
pub struct UserState {
    /// Offset of the last inbox entry, committed or not.
    pub last: Offset,
    /// Offset of the last committed inbox entry. Later entries are not sent to devices yet.
    pub committed: Offset,
    /// Offset and fingerprint of the last entry that was appended since the user was loaded. The offset is 0 if none
    /// was, even if the inbox has older entries.
    pub newest: Cursor,
    /// Offset of the last inbox entry at the time when the user was loaded into memory. Later offsets may have been
    /// used before, for entries that were lost (see `may_be_of_lost_entry`).
    pub last_when_loaded: Offset,
    /// Offset of the last deleted inbox entry. All entries up to it are deleted.
    pub trimmed: Offset,
    /// `true` if the inbox had never had an entry when [`Self::begin_era`] moved it.
    pub was_empty: bool,
    /// The user's registered devices, revoked tokens and recent nonces. `None` if the user never logged in and no token
    /// was revoked.
    pub devices: Option<Box<Devices>>,
    /// Devices that the user has revoked. `None` if the user has never revoked one.
    pub revoked: Option<Box<RevokedDevices>>,
    /// The user's account. `None` if the user only gets tokens from a back-end.
    pub account: Option<Box<Account>>,
    /// Counters of the user's keys. `None` if the user has stored none.
    pub keys: Option<Box<UserKeys>>,
    /// The user's home as this cell knows it. `None` if it has heard of no move.
    pub home: Option<Box<HomeRow>>,
    pub settings: Settings,
    /// `None` if the user has neither a schedule nor a pause.
    pub quiet_hours: Option<Box<QuietHours>>,
    /// Number of the chunk with the latest event that changed this user. Answers that depend on the current state are
    /// sent only after that chunk is committed.
    pub last_change: ChunkNumber,
    /// Number of the chunk with the latest event that changed [`Self::devices`], [`Self::revoked`] or
    /// [`Self::account`].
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

    /// Moves the inbox of a user who was just loaded into `era`, unless it is there already. All earlier entries become a
    /// gap, and all earlier cursors invalid, so that each device starts over. Nothing has to be stored, because every load
    /// gives the same result.
    pub fn begin_era(&mut self, era: u16) {
        // A user who has moved here may bring a later era.
        let start = Offset::of_era(era).max(self.last.max(self.trimmed).era_start());
        if self.last < start {
            self.was_empty = self.last == Offset::ZERO;
            self.last = start;
            self.committed = start;
            self.last_when_loaded = start;
        }
        self.trimmed = self.trimmed.max(start);
        let devices = self.devices.iter_mut().flat_map(|devices| &mut devices.list);
        for device in devices.filter(|device| device.cursor < start) {
            device.cursor = Offset::ZERO;
            device.acknowledged = Offset::ZERO;
            device.fingerprint = None;
        }
    }

    /// Returns `true` if `offset` is that of an entry from before the present era.
    #[must_use]
    pub fn is_of_earlier_era(&self, offset: Offset) -> bool {
        offset > Offset::ZERO && offset < self.committed.era_start()
    }

    /// Returns `true` if the inbox has ever had an entry.
    #[must_use]
    pub fn has_had_entries(&self) -> bool {
        self.last > if self.was_empty { self.last_when_loaded } else { Offset::ZERO }
    }

    /// Returns `true` if the name has ever had an account, a device or a message.
    #[must_use]
    pub fn is_known(&self) -> bool {
        self.account.is_some() || self.devices.is_some() || self.has_had_entries()
    }

    #[must_use]
    pub fn is_bot(&self) -> bool {
        self.account.as_ref().is_some_and(|account| account.bot.is_some())
    }

    #[must_use]
    pub fn is_managed_by(&self, bot: &UserId) -> bool {
        self.account
            .as_ref()
            .and_then(|account| account.manager.as_ref())
            .is_some_and(|manager| manager.bot == *bot)
    }

    /// Returns the version of the user's home. Only entries for this version are appended to the inbox.
    #[inline]
    #[must_use]
    pub fn home_version(&self) -> u16 {
        self.home.as_ref().map_or(0, |row| row.home.version)
    }

    /// Returns the fingerprint of the inbox entry at `offset` if it is in memory. Otherwise returns `None`, and the
    /// caller has to read the entry. Only the fingerprints of the newest entry and of each device's last acknowledged
    /// entry are kept in memory.
    #[must_use]
    pub fn fingerprint(&self, offset: Offset) -> Option<Fingerprint> {
        if self.newest.offset == offset {
            return self.newest.fingerprint;
        }
        let devices = self.devices.as_ref()?.list.iter();
        devices.filter(|device| device.acknowledged == offset).find_map(|device| device.fingerprint)
    }

    /// Returns `true` if the entry that `device` has at `offset` may differ from the entry that the inbox has there
    /// now. This can happen after an operator has cut a log: the last entries of an inbox are lost, and new ones reuse
    /// their offsets.
    ///
    /// Returns `false` if the device has already acknowledged `offset`, if it has synced since the user was loaded, or
    /// if the entry existed when the user was loaded.
    #[must_use]
    pub fn may_be_of_lost_entry(&self, offset: Offset, device: &DeviceId) -> bool {
        let device = self.devices.as_ref().and_then(|devices| devices.device(device));
        offset > self.last_when_loaded
            && device.is_none_or(|device| !device.has_synced && offset > device.acknowledged)
    }

    /// Refuses a device that the user has revoked.
    ///
    /// # Errors
    /// [`ErrorCode::DeviceRevoked`]. The refusal may be sent only after chunk [`Self::devices_last_change`] is
    /// committed.
    pub fn check_device(&self, device: &DeviceId) -> Result<(), ErrorCode> {
        let is_revoked = self.revoked.as_ref().is_some_and(|revoked| revoked.contains(device));
        if is_revoked { Err(ErrorCode::DeviceRevoked) } else { Ok(()) }
    }

    /// Returns `true` if a token is revoked, may belong to a revoked device, or belongs to a suspended user.
    #[must_use]
    pub fn is_revoked(&self, token: &TokenInfo) -> bool {
        let may_be_of_revoked = |revoked: &RevokedDevices| revoked.refuses_unbound(token.issued_at);
        self.devices.as_ref().is_some_and(|devices| devices.is_revoked(token))
            || self.account.as_ref().is_some_and(|account| account.is_suspended)
            || !token.is_bound && self.revoked.as_deref().is_some_and(may_be_of_revoked)
    }

    /// Returns `true` for a token from an API key if the account lacks the bot's key, or the management under which it was
    /// granted. A restore may have lost these, and then no revocation of the key reaches the token.
    #[must_use]
    pub fn is_orphaned(&self, token: &TokenInfo, now: Timestamp) -> bool {
        if !token.id.starts_with(&TokenInfo::API_KEY_MARK) {
            return false;
        }
        let account = self.account.as_deref();
        if let Some(bot) = account.and_then(|account| account.bot.as_ref()) {
            return bot.keys.iter().all(|key| key.details.token != token.id);
        }
        // Tokens are dated in whole seconds, and the clocks of cores differ.
        let latest_grant = token.issued_at.plus_millis(1_000 + TOKEN_AHEAD_MS_MAX);
        let manager = account.and_then(|account| account.manager.as_ref());
        // A date in the future was stored while the clock was ahead, and tells nothing.
        manager.is_none_or(|manager| latest_grant < manager.since && manager.since <= now)
    }

    /// Corrects dates that were stored while the server's clock was ahead, because valid tokens would be refused until
    /// those dates. Returns `true` if a date in [`Self::revoked`] was wrong.
    pub(crate) fn correct_dates(&mut self, times: Times) -> bool {
        if let Some(devices) = &mut self.devices {
            devices.correct_dates(times);
        }
        if let Some(reset) = self.keys.as_mut().and_then(|keys| keys.reset.as_mut()) {
            times.correct(&mut reset.at, 0); // Until that date the user would give no read receipts.
        }
        self.revoked.as_mut().is_some_and(|revoked| revoked.correct_dates(times))
    }

    /// Returns the offset up to which a flush may drop inbox entries, because all devices have acknowledged them and
    /// their receipts were sent. `committed` is the last committed chunk. Returns `None` if there is nothing to drop,
    /// or if a change of the devices or cursors is not committed yet.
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
        let account = self.account.as_ref().map_or(0, |account| account.bytes());
        let keys = self.keys.as_ref().map_or(0, |keys| keys.bytes());
        let quiet_hours = self.quiet_hours.as_ref().map_or(0, |hours| {
            let schedule = &hours.schedule;
            size_of::<QuietHours>()
                + size_of_val(schedule.spans())
                + schedule.zone().len()
                + size_of_val(schedule.offsets())
        });
        size_of::<Self>()
            + quiet_hours
            + devices
            + account
            + keys
            + self.revoked.as_ref().map_or(0, |revoked| revoked.bytes())
    }
}
