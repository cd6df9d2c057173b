//! The signed, hash-chained list of a user's devices. The server stores it, and cannot extend it.
//!
//! Any current device may sign an entry, and so may the recovery key. Once there is a recovery key, only that key can
//! replace it. So it takes the list back from a thief who has removed all other devices.

use std::collections::BTreeMap;

use iris_types::limits::{DEVICE_LIST_DEVICES_MAX, DEVICE_LIST_ENTRIES_MAX, DEVICE_LIST_RECOVERY_ENTRIES};
use iris_types::{DeviceId, Timestamp, UserId};

use crate::codec::{Malformed, Reader, Stored, Writer};
use crate::crypto::{PublicKey, prefix, sha256};
use crate::device_key::{Credential, DeviceKey, Member};
use crate::device_list_entry::{Entry, ListChange, Withdrawal};
use crate::recovery_key::RecoveryKey;

/// Device lists by their users.
pub type DeviceLists = BTreeMap<UserId, DeviceList>;

/// Hash of the first entry of a device list. It stands for the user, and changes only with an identity reset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IdentityHash(pub [u8; 32]);

/// Key that signs an entry of a device list.
#[derive(Clone, Copy, Debug)]
pub enum Signer<'a> {
    Device(&'a DeviceKey),
    RecoveryKey(&'a RecoveryKey),
}

/// Reason why an entry does not extend a device list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AppendError {
    #[error(transparent)]
    Malformed(#[from] Malformed),
    #[error("the entry belongs to another user")]
    OtherUser,
    #[error("entries are missing before this one: read the device list after entry {after}")]
    Gap { after: u32 },
    #[error("the entry begins another device list: the user has reset their identity, or the server lies")]
    OtherIdentity,
    #[error("the entry contradicts the stored device list: keep the stored one, and warn the user")]
    Fork,
    #[error("the entry is not signed by a current device or by the recovery key")]
    NotSigned,
    #[error("the entry breaks a rule: {0}")]
    NotAllowed(&'static str),
    #[error("a device list has at most {DEVICE_LIST_DEVICES_MAX} devices: remove one first")]
    TooManyDevices,
    #[error("the device list is full: reset the identity")]
    Full,
}

/// A key that is or was in the list.
#[derive(Clone, Debug)]
struct Listed {
    member: Member,
    /// Number of the entry that has added the key.
    since: u32,
    /// Number of the entry that has withdrawn the key, and the reason.
    withdrawn: Option<(u32, Withdrawal)>,
}

/// The devices of a user, as far as this client knows them. It has at least one entry, and all entries are valid.
#[derive(Clone, Debug)]
pub struct DeviceList {
    user: UserId,
    entries: Vec<Vec<u8>>,
    hashes: Vec<[u8; 32]>,
    keys: Vec<Listed>,
    /// The recovery key's public key, and the hash of its X-Wing key.
    recovery: Option<(PublicKey, [u8; 32])>,
    /// The id and the number of each entry that has named other secrets of the key backup than the one before.
    key_backups: Vec<([u8; 32], u32)>,
    /// Number of the last entry that has named the current secrets again.
    user_key_entry: Option<u32>,
    /// The ids that were current when devices were removed as lost.
    lost_key_backups: Vec<[u8; 32]>,
}

/// Origin of an entry. Signatures of stored entries were checked when they arrived.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    Network,
    Store,
}

impl DeviceList {
    /// Begins a list with the user's first device, or after an identity reset.
    #[must_use]
    pub fn create(device: &DeviceKey, now: Timestamp) -> Self {
        let mut list = Self::empty(device.member().user.clone());
        let (entry, bytes) = list.sign(ListChange::Create(device.credential()), Signer::Device(device), now);
        list.apply(entry, &bytes);
        list
    }

    /// Begins the list of a contact with its first entry. Only a safety number proves that it is the right one.
    pub fn first(user: &UserId, entry: &[u8]) -> Result<Self, AppendError> {
        let mut list = Self::empty(user.clone());
        list.append(entry).map(|_| list)
    }

    const fn empty(user: UserId) -> Self {
        Self {
            user,
            entries: Vec::new(),
            hashes: Vec::new(),
            keys: Vec::new(),
            recovery: None,
            key_backups: Vec::new(),
            user_key_entry: None,
            lost_key_backups: Vec::new(),
        }
    }

    /// Checks an entry and appends it. Returns its change, or `None` if the list already has this entry.
    pub fn append(&mut self, entry: &[u8]) -> Result<Option<ListChange>, AppendError> {
        self.append_from(entry, Origin::Network)
    }

    /// Returns the next entry, signed. The list does not change, because another device's entry may reach the server
    /// first. The caller appends the entry when the server has accepted it.
    pub fn next_entry(
        &self,
        change: ListChange,
        by: Signer<'_>,
        now: Timestamp,
    ) -> Result<Vec<u8>, AppendError> {
        let (_, bytes) = self.sign(change, by, now);
        self.check(&Entry::decode(&bytes)?, &bytes, Origin::Network).map(|()| bytes)
    }

    #[must_use]
    pub const fn user(&self) -> &UserId {
        &self.user
    }

    #[must_use]
    pub fn identity(&self) -> IdentityHash {
        IdentityHash(self.hashes.first().copied().unwrap_or_default())
    }

    /// Returns the number of the newest entry.
    #[must_use]
    pub fn newest(&self) -> u32 {
        u32::try_from(self.entries.len()).unwrap_or(u32::MAX)
    }

    /// Returns all entries, for the server.
    #[must_use]
    pub fn entries(&self) -> &[Vec<u8>] {
        &self.entries
    }

    /// Returns the current devices.
    pub fn devices(&self) -> impl Iterator<Item = &Member> {
        self.keys.iter().filter(|listed| listed.withdrawn.is_none()).map(|listed| &listed.member)
    }

    #[must_use]
    pub fn device(&self, device: &DeviceId) -> Option<&Member> {
        self.devices().find(|member| member.device == *device)
    }

    /// Returns `true` if the device is in the list now, with this key.
    #[must_use]
    pub fn has(&self, member: &Member) -> bool {
        self.device(&member.device) == Some(member)
    }

    #[must_use]
    pub const fn has_recovery_key(&self) -> bool {
        self.recovery.is_some()
    }

    /// Returns `true` if the list names a recovery key, and `x_wing_key` is that key's [`RecoveryKey::x_wing_key`].
    #[must_use]
    pub fn is_recovery_x_wing_key(&self, x_wing_key: &[u8]) -> bool {
        self.recovery_x_wing_hash() == Some(sha256(x_wing_key))
    }

    /// Returns the change and the signer of each entry, the oldest first. The signer `None` is the recovery key.
    pub fn changes(&self) -> impl DoubleEndedIterator<Item = (ListChange, Option<DeviceId>)> {
        let entries = self.entries.iter().filter_map(|bytes| Entry::decode(bytes).ok());
        entries.map(|entry| (entry.change, entry.signer))
    }

    /// Returns the devices that are or were in the list, once for each of their keys.
    pub(crate) fn all_members(&self) -> impl Iterator<Item = &Member> {
        self.keys.iter().map(|listed| &listed.member)
    }

    /// Returns `true` if the device is or was in the list with this key.
    #[must_use]
    pub fn has_had(&self, member: &Member) -> bool {
        self.keys.iter().any(|listed| listed.member == *member)
    }

    /// Returns the time that the entry has which added the device's key.
    #[must_use]
    pub fn listed_at(&self, member: &Member) -> Option<Timestamp> {
        let since = self.keys.iter().find(|listed| listed.member == *member)?.since;
        let entry = self.entries.get(usize::try_from(since.checked_sub(1)?).ok()?)?;
        Entry::decode(entry).ok().map(|entry| entry.at)
    }

    /// Returns `true` if a key has entered the list after the entry `number`.
    #[must_use]
    pub fn has_added_after(&self, number: u32) -> bool {
        self.keys.iter().any(|listed| listed.since > number)
    }

    /// Returns `true` if a key has left the list after the entry `number`.
    #[must_use]
    pub fn has_withdrawn_after(&self, number: u32) -> bool {
        self.keys.iter().any(|listed| listed.withdrawn.is_some_and(|(at, _)| at > number))
    }

    /// Returns `true` if the key backup has got a new secret after the entry `number`.
    #[must_use]
    pub fn has_new_secret_after(&self, number: u32) -> bool {
        self.key_backups.last().is_some_and(|(_, at)| *at > number)
    }

    /// Returns the number of the entry which says that the current user key is published. Such an entry names the same
    /// secrets of the key backup again. `None` if there is none, or if a device was lost since.
    #[must_use]
    pub fn user_key_entry(&self) -> Option<u32> {
        self.user_key_entry.filter(|_| !self.is_key_backup_lost())
    }

    /// Returns the id in the first entry about the key backup. It is the [`crate::Invitation::id`] if the first device had
    /// an invitation key.
    #[must_use]
    pub fn first_key_backup(&self) -> Option<[u8; 32]> {
        self.key_backups.first().map(|(id, _)| *id)
    }

    /// Returns `true` if the entry `number` or an earlier one has added the device's key.
    #[must_use]
    pub fn was_added_by(&self, member: &Member, number: u32) -> bool {
        self.keys.iter().any(|listed| listed.member == *member && listed.since <= number)
    }

    /// Returns `true` if the entry `number` or an earlier one has withdrawn the device's key.
    #[must_use]
    pub fn was_withdrawn_by(&self, member: &Member, number: u32) -> bool {
        let is_withdrawn = |listed: &Listed| listed.withdrawn.is_some_and(|(at, _)| at <= number);
        self.keys.iter().any(|listed| listed.member == *member && is_withdrawn(listed))
    }

    /// Returns `true` if the device's key was withdrawn as lost.
    #[must_use]
    pub fn has_lost(&self, member: &Member) -> bool {
        self.losses().any(|(lost, _)| lost == member)
    }

    /// Returns the devices whose keys were withdrawn as lost, each with the date of its loss.
    pub fn losses(&self) -> impl Iterator<Item = (&Member, Timestamp)> {
        self.keys.iter().filter_map(|listed| match listed.withdrawn {
            Some((_, Withdrawal::Lost(since))) => Some((&listed.member, since)),
            _ => None,
        })
    }

    /// Returns the earliest date of the loss of any device.
    #[must_use]
    pub fn first_loss(&self) -> Option<Timestamp> {
        self.losses().map(|(_, since)| since).min()
    }

    /// Returns `true` if the device's key had left the list at this time, or the date of its loss is not later.
    #[must_use]
    pub fn was_withdrawn_at(&self, member: &Member, time: Timestamp) -> bool {
        let listed = self.keys.iter().find(|listed| listed.member == *member);
        match listed.and_then(|listed| listed.withdrawn) {
            None => false,
            Some((_, Withdrawal::Lost(since))) => since <= time,
            Some((number, _)) => self.time_of(number) <= Some(time),
        }
    }

    /// Returns the time that the signer of the entry `number` has stated.
    #[must_use]
    pub fn time_of(&self, number: u32) -> Option<Timestamp> {
        let bytes = self.entries.get(number.checked_sub(1)? as usize)?;
        Entry::decode(bytes).ok().map(|entry| entry.at)
    }

    /// Returns `true` if the device has created the list.
    #[must_use]
    pub fn begins_with(&self, member: &Member) -> bool {
        self.keys.first().is_some_and(|listed| listed.member == *member)
    }

    /// Returns the key that a device had after the entry `number`, and the reason if it was withdrawn since.
    pub(crate) fn key_at(&self, device: &DeviceId, number: u32) -> Option<(PublicKey, Option<Withdrawal>)> {
        let was_valid =
            |key: &&Listed| key.since <= number && key.withdrawn.is_none_or(|(at, _)| number < at);
        let listed = self.keys.iter().filter(was_valid).find(|listed| listed.member.device == *device)?;
        Some((listed.member.key, listed.withdrawn.map(|(_, reason)| reason)))
    }

    /// Returns the beginning of the hash of the entry `number`, as messages contain it.
    pub(crate) fn short_hash(&self, number: u32) -> Option<[u8; 8]> {
        self.hash(number).map(prefix)
    }

    fn recovery_x_wing_hash(&self) -> Option<[u8; 32]> {
        self.recovery.map(|(_, hash)| hash)
    }

    pub(crate) fn key_backup(&self) -> Option<[u8; 32]> {
        self.key_backups.last().map(|(id, _)| *id)
    }

    /// Returns the devices that were in the list when it named the current secrets of the key backup, or later.
    pub(crate) fn listed_with_key_backup(&self) -> impl Iterator<Item = &Member> {
        let named_at = self.key_backups.last().map_or(u32::MAX, |(_, number)| *number);
        let listed =
            self.keys.iter().filter(move |listed| listed.withdrawn.is_none_or(|(at, _)| at > named_at));
        listed.map(|listed| &listed.member)
    }

    /// Returns `true` if a lost device may know the newest secret of the key backup that the list names.
    pub(crate) fn is_key_backup_lost(&self) -> bool {
        self.key_backup().is_some_and(|id| self.lost_key_backups.contains(&id))
    }

    #[must_use]
    pub fn to_stored(&self) -> Vec<u8> {
        let stored = Writer::stored(Stored::DEVICE_LIST, |writer| {
            writer.name(self.user.as_bytes());
            for entry in &self.entries {
                writer.sized(entry);
            }
        });
        stored.to_vec()
    }

    /// Reads a list from the client's own store. Signatures are not checked again, so the bytes must not come from others.
    pub fn from_stored(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, Stored::DEVICE_LIST)?;
        let mut list = Self::empty(reader.user()?);
        while list.entries.is_empty() || !reader.rest().is_empty() {
            let appended = list.append_from(reader.sized()?, Origin::Store);
            reader.require(matches!(appended, Ok(Some(_))))?;
        }
        Ok(list)
    }

    fn hash(&self, number: u32) -> Option<&[u8; 32]> {
        self.hashes.get(usize::try_from(number.checked_sub(1)?).ok()?)
    }

    fn sign(&self, change: ListChange, by: Signer<'_>, at: Timestamp) -> (Entry, Vec<u8>) {
        let (signer, key) = match by {
            Signer::Device(device) => (Some(device.member().device.clone()), device.key().clone()),
            Signer::RecoveryKey(recovery) => (None, recovery.signature_key()),
        };
        let previous = self.hashes.last().copied().unwrap_or_default();
        let entry =
            Entry { user: self.user.clone(), number: self.newest() + 1, previous, at, change, signer };
        let bytes = entry.sign(&key);
        (entry, bytes)
    }

    fn append_from(&mut self, bytes: &[u8], origin: Origin) -> Result<Option<ListChange>, AppendError> {
        let entry = Entry::decode(bytes)?;
        if entry.user != self.user {
            return Err(AppendError::OtherUser);
        }
        match self.hash(entry.number) {
            Some(known) if *known == sha256(bytes) => Ok(None),
            Some(_) if entry.number == 1 => Err(AppendError::OtherIdentity),
            Some(_) => Err(AppendError::Fork),
            None => self.check(&entry, bytes, origin).map(|()| Some(self.apply(entry, bytes))),
        }
    }

    fn check(&self, entry: &Entry, bytes: &[u8], origin: Origin) -> Result<(), AppendError> {
        if entry.number != self.newest() + 1 {
            return Err(AppendError::Gap { after: self.newest() });
        }
        if entry.previous != self.hashes.last().copied().unwrap_or_default() {
            return Err(AppendError::Fork);
        }
        let key = self.signer_key(entry).ok_or(AppendError::NotSigned)?;
        if origin == Origin::Network && !entry.is_signed(bytes, &key) {
            return Err(AppendError::NotSigned);
        }
        let reserved = if entry.signer.is_some() { DEVICE_LIST_RECOVERY_ENTRIES } else { 0 };
        if self.entries.len() + reserved >= DEVICE_LIST_ENTRIES_MAX {
            return Err(AppendError::Full);
        }
        self.check_change(entry)
    }

    fn signer_key(&self, entry: &Entry) -> Option<PublicKey> {
        match (&entry.signer, &entry.change) {
            (Some(signer), ListChange::Create(first)) if self.entries.is_empty() => {
                (*signer == first.member().device).then_some(first.member().key)
            }
            (Some(signer), _) => self.device(signer).map(|member| member.key),
            (None, _) => self.recovery.map(|(key, _)| key),
        }
    }

    fn check_change(&self, entry: &Entry) -> Result<(), AppendError> {
        let is_listed = |device: &DeviceId| self.device(device).is_some();
        let is_used = |new: &Credential| self.keys.iter().any(|listed| listed.member.key == new.member().key);
        let rule = match &entry.change {
            ListChange::Create(_) if !self.entries.is_empty() => "only the first entry creates the list",
            ListChange::Add(new) if is_listed(&new.member().device) => {
                "a device with this name is in the list"
            }
            ListChange::Renew(new) if !is_listed(&new.member().device) => "the device is not in the list",
            ListChange::Remove { device, .. } | ListChange::RemoveLost { device, .. }
                if !is_listed(device) =>
            {
                "the device is not in the list"
            }
            ListChange::Add(new) | ListChange::Renew(new) if is_used(new) => {
                "a key enters the list only once"
            }
            ListChange::Add(_) if self.devices().count() >= DEVICE_LIST_DEVICES_MAX => {
                return Err(AppendError::TooManyDevices);
            }
            ListChange::RecoveryKey { .. } if self.recovery.is_some() && entry.signer.is_some() => {
                "only the recovery key replaces the recovery key"
            }
            _ => return Ok(()),
        };
        Err(AppendError::NotAllowed(rule))
    }

    fn apply(&mut self, entry: Entry, bytes: &[u8]) -> ListChange {
        let number = entry.number;
        let listed =
            |new: &Credential| Listed { member: new.member().clone(), since: number, withdrawn: None };
        match &entry.change {
            ListChange::Create(new) | ListChange::Add(new) => self.keys.push(listed(new)),
            ListChange::Remove { device, is_lost: false } => {
                self.withdraw(device, number, Withdrawal::Retired)
            }
            ListChange::Remove { device, is_lost: true } => {
                self.withdraw(device, number, Withdrawal::Lost(Timestamp(0)))
            }
            ListChange::RemoveLost { device, since } => {
                self.withdraw(device, number, Withdrawal::Lost(*since))
            }
            ListChange::Renew(new) => {
                self.withdraw(&new.member().device, number, Withdrawal::Renewed);
                self.keys.push(listed(new));
            }
            ListChange::RecoveryKey { key, x_wing_hash } => self.recovery = Some((*key, *x_wing_hash)),
            ListChange::KeyBackup { id } if self.key_backup() == Some(*id) => {
                self.user_key_entry = Some(number)
            }
            ListChange::KeyBackup { id } => {
                self.key_backups.push((*id, number));
                self.user_key_entry = None;
            }
        }
        self.hashes.push(sha256(bytes));
        self.entries.push(bytes.to_vec());
        entry.change
    }

    fn withdraw(&mut self, device: &DeviceId, number: u32, reason: Withdrawal) {
        self.lost_key_backups.extend(self.key_backup().filter(|_| matches!(reason, Withdrawal::Lost(_))));
        for listed in self.keys.iter_mut().filter(|listed| listed.member.device == *device) {
            listed.withdrawn.get_or_insert((number, reason));
        }
    }
}
