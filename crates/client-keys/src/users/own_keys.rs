//! The stored secrets of this device, and what it has to remember about its place in the device list.
//!
//! ```text
//! state: is listed 1 · removed 1 · identity 4+n · entries seen 4 · explained cursor 8 · signed prekey's hash 4+n
//!        · has filled prekeys 1 · recovery X-Wing key 4+n · count 4 · seen sessions 1+n · count 4 · (device 1+n · is lost 1)
//! endorsed at: time 8
//! ```

use std::collections::{BTreeMap, BTreeSet};

use iris_client_base::{StoredKeys, defect};
use iris_e2ee::{
    CollectTree, DeviceKey, IdentityHash, InvitationSecret, KeyBackup, Malformed, PrekeySecrets, Reader,
    RecoveryKey, SecretBytes, Stored, Writer,
};
use iris_types::UserId;
use iris_types::{DeviceId, Offset, Timestamp};

use crate::context::Context;

const DEVICE_KEY: &str = "u/device key";
const PREKEYS: &str = "u/prekeys";
const STATE: &str = "u/state";
const STORED_STATE: Stored = Stored::new(131, "stored state of the device");
const STORED_ENDORSED_AT: Stored = Stored::new(133, "stored time of an endorsed list");

/// A value that is in the local database whenever it is in memory.
#[derive(Debug)]
pub(super) struct Kept<T> {
    name: &'static str,
    value: Option<T>,
    encode: fn(&T) -> SecretBytes,
}

impl<T> Kept<T> {
    fn restore(
        stored: &mut StoredKeys,
        name: &'static str,
        decode: fn(&[u8]) -> Result<T, Malformed>,
        encode: fn(&T) -> SecretBytes,
    ) -> Self {
        Self { name, value: stored.decode(name, decode), encode }
    }

    pub(super) const fn get(&self) -> Option<&T> {
        self.value.as_ref()
    }

    /// Stores a value, and returns the one before.
    pub(super) fn replace(&mut self, value: T, cx: &mut Context<'_>) -> Option<T> {
        cx.put(self.name.to_owned(), (self.encode)(&value));
        self.value.replace(value)
    }

    /// Deletes the value, and returns it.
    pub(super) fn take(&mut self, cx: &mut Context<'_>) -> Option<T> {
        self.value.take().inspect(|_| cx.delete(self.name.to_owned()))
    }
}

/// Reason why a device that was in the device list no longer is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Removal {
    ByEntry = 1,
    ByIdentityReset = 2,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct State {
    /// `true` once the device has found its key in the device list.
    pub(super) is_listed: bool,
    /// Set until the user decides to bring the device back. The user has to learn of the removal first.
    pub(super) removed: Option<Removal>,
    /// The identity that the device knows to be its user's: it has begun it, or its approval code or the recovery key has
    /// proved it. Its secrets of the key backup belong to that identity.
    pub(super) identity: Option<IdentityHash>,
    /// Number of the entries of that identity of which the conversations were told.
    pub(super) entries_seen: u32,
    /// The server's cursor for this device's name when it got its key. Up to here, the cursor being ahead of the local
    /// database does not mean that a copy of the key has run.
    pub(super) explained_cursor: Offset,
    /// Hash of the last signed prekey of this device's key that the server has confirmed.
    pub(super) signed_prekey: Option<[u8; 8]>,
    /// `true` once the server had a full pool of one-time prekeys of this device's key.
    pub(super) has_filled_prekeys: bool,
    /// The X-Wing key of the recovery key, empty if it is not known. It is kept because the server's can be overwritten.
    pub(super) recovery_x_wing_key: Vec<u8>,
    /// Listed devices that had a session at the server.
    pub(super) seen_sessions: BTreeSet<DeviceId>,
    /// Devices that the user has decided to remove, each with `true` if it is lost.
    pub(super) removals: BTreeMap<DeviceId, bool>,
    /// The dates that the user has given for lost ones. Release 0.3 has stored none, and no count of them.
    pub(super) dates_of_losses: BTreeMap<DeviceId, Timestamp>,
}

#[derive(Debug)]
pub(super) struct OwnKeys {
    pub(super) device: Option<(DeviceKey, PrekeySecrets)>,
    /// The key that replaces the device's key once it is in the device list.
    pub(super) next_key: Kept<DeviceKey>,
    pub(super) backup: Kept<KeyBackup>,
    /// The secrets that replace `backup` once the device list names them.
    pub(super) next_backup: Kept<KeyBackup>,
    /// Secrets that `backup` lacks. They only decrypt.
    pub(super) other_backup: Kept<KeyBackup>,
    /// The secret from the invitation link, until `backup` has it.
    pub(super) invitation: Kept<InvitationSecret>,
    /// A recovery key that the user has not seen yet.
    pub(super) new_recovery_key: Kept<RecoveryKey>,
    /// Time of the first device list that the device's key has endorsed, until the device has an identity.
    pub(super) endorsed_at: Kept<Timestamp>,
    pub(super) state: State,
}

impl OwnKeys {
    pub(super) fn restore(user: &UserId, device: &DeviceId, stored: &mut StoredKeys) -> Self {
        let is_own = |key: &DeviceKey| (&key.member().user, &key.member().device) == (user, device);
        let key = stored.decode(DEVICE_KEY, DeviceKey::from_stored).filter(is_own);
        let device = key.zip(stored.decode(PREKEYS, PrekeySecrets::from_stored));
        let mut state = stored.decode(STATE, State::decode).unwrap_or_default();
        state.is_listed &= device.is_some();
        let mut next_key =
            Kept::restore(stored, "u/next device key", DeviceKey::from_stored, DeviceKey::to_stored);
        next_key.value.take_if(|key| !is_own(key));
        let mut backup = |name| Kept::restore(stored, name, KeyBackup::from_stored, KeyBackup::to_stored);
        Self {
            device,
            next_key,
            next_backup: backup("u/next backup"),
            other_backup: backup("u/other backup"),
            backup: backup("u/backup"),
            invitation: Kept::restore(
                stored,
                "u/invitation",
                InvitationSecret::from_stored,
                InvitationSecret::to_stored,
            ),
            new_recovery_key: Kept::restore(
                stored,
                "u/recovery key",
                RecoveryKey::from_stored,
                RecoveryKey::to_stored,
            ),
            endorsed_at: Kept::restore(
                stored,
                "u/endorsed at",
                |bytes| Reader::stored(bytes, STORED_ENDORSED_AT)?.u64().map(Timestamp),
                |time| Writer::stored(STORED_ENDORSED_AT, |writer| _ = writer.u64(time.0)),
            ),
            state,
        }
    }

    pub(super) fn key(&self) -> Option<&DeviceKey> {
        self.device.as_ref().map(|(key, _)| key)
    }

    /// Replaces the device's key, which is then not listed, and makes its first prekey.
    pub(super) fn set_key(&mut self, key: DeviceKey, cx: &mut Context<'_>) {
        let Ok(prekeys) = PrekeySecrets::generate(&key, cx.time, cx.random) else {
            return defect("MLS has refused to make a prekey");
        };
        cx.put(DEVICE_KEY.to_owned(), key.to_stored());
        self.device = Some((key, prekeys));
        self.store_prekeys(cx);
        self.endorsed_at.take(cx);
        self.state.is_listed = false;
        self.state.removed = None;
        self.state.signed_prekey = None;
        self.state.has_filled_prekeys = false;
        self.store_state(cx);
    }

    pub(super) fn drop_key(&mut self, removal: Removal, cx: &mut Context<'_>) {
        self.device = None;
        cx.delete(DEVICE_KEY.to_owned());
        cx.delete(PREKEYS.to_owned());
        self.next_key.take(cx);
        self.endorsed_at.take(cx);
        self.new_recovery_key.take(cx);
        self.state.is_listed = false;
        self.state.removed = Some(removal);
        self.store_state(cx);
    }

    pub(super) fn drop_backups(&mut self, cx: &mut Context<'_>) {
        self.backup.take(cx);
        self.next_backup.take(cx);
        self.other_backup.take(cx);
    }

    pub(super) fn store_prekeys(&self, cx: &mut Context<'_>) {
        if let Some((_, prekeys)) = &self.device {
            cx.put(PREKEYS.to_owned(), prekeys.to_stored());
        }
    }

    pub(super) fn store_state(&self, cx: &mut Context<'_>) {
        cx.put(STATE.to_owned(), self.state.encode());
    }
}

impl State {
    fn encode(&self) -> SecretBytes {
        Writer::stored(STORED_STATE, |writer| {
            writer.u8(self.is_listed.into()).u8(self.removed.map_or(0, |removal| removal as u8));
            writer.sized(self.identity.as_ref().map_or(&[], |identity| &identity.0));
            writer.u32(self.entries_seen).u64(self.explained_cursor.0);
            writer
                .sized(self.signed_prekey.as_ref().map_or(&[], |hash| hash))
                .u8(self.has_filled_prekeys.into());
            writer.sized(&self.recovery_x_wing_key).count(self.seen_sessions.len());
            for device in &self.seen_sessions {
                writer.name(device.as_bytes());
            }
            writer.count(self.removals.len());
            for (device, is_lost) in &self.removals {
                writer.name(device.as_bytes()).u8((*is_lost).into());
            }
            writer.count(self.dates_of_losses.len());
            for (device, since) in &self.dates_of_losses {
                writer.name(device.as_bytes()).u64(since.0);
            }
        })
    }

    fn decode(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, STORED_STATE)?;
        Ok(Self {
            is_listed: reader.flag()?,
            removed: match reader.u8()? {
                0 => None,
                1 => Some(Removal::ByEntry),
                _ => Some(Removal::ByIdentityReset),
            },
            identity: reader.sized()?.try_into().ok().map(IdentityHash),
            entries_seen: reader.u32()?,
            explained_cursor: Offset(reader.u64()?),
            signed_prekey: reader.sized()?.try_into().ok(),
            has_filled_prekeys: reader.flag()?,
            recovery_x_wing_key: reader.sized()?.to_vec(),
            seen_sessions: (0..reader.u32()?).map(|_| reader.device()).try_collect_tree()?,
            removals: (0..reader.u32()?)
                .map(|_| Ok((reader.device()?, reader.flag()?)))
                .try_collect_tree::<_, Malformed, _>()?,
            dates_of_losses: (0..reader.u32().unwrap_or(0))
                .map(|_| Ok((reader.device()?, Timestamp(reader.u64()?))))
                .try_collect_tree::<_, Malformed, _>()?,
        })
    }
}
