//! Sessions, device lists, prekeys, key backups and shared values of the simple server. Tests change the fields to lie.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bytes::Bytes;
use iris_types::keys::{
    AppendDeviceList, ClaimPrekeys, ClaimedPrekey, DeviceListPage, HELD_SECRET_VALUE, KeyAnswer,
    KeyBackupRecord, KeyNotice, KeyRequest, PrekeyCount, PutPrekeys, ReadKeyBackup, RevocationCause,
    SharedValue, SharedValuePage, USER_KEY_VALUE,
};
use iris_types::limits::{ONE_TIME_PREKEYS_MAX, SHARED_VALUES_MAX};
use iris_types::request::Answer;
use iris_types::{
    ConversationId, DeviceId, DeviceSummary, ErrorCode, InboxItem, KeyEventNumber, Refusal, UserId,
};

use super::{Pushes, Server};

#[derive(Clone, Default)]
pub(crate) struct UserKeys {
    pub(crate) sessions: BTreeSet<DeviceId>,
    pub(crate) revoked: BTreeMap<DeviceId, RevocationCause>,
    pub(crate) entries: Vec<Bytes>,
    identity: u32,
    /// The number of restores that the server reports.
    pub(crate) generation: u16,
    pub(crate) prekeys: BTreeMap<DeviceId, Prekeys>,
    pub(crate) backup: BTreeMap<(ConversationId, KeyEventNumber), Bytes>,
    pub(crate) values: BTreeMap<Bytes, Bytes>,
    /// `true` if appended entries are confirmed and dropped.
    pub(crate) drops_entries: bool,
    /// `true` if the server knows of a device that does not encrypt.
    pub(crate) uses_plain_text: bool,
    /// The invitation that the server gives out while the user has no device list.
    pub(crate) invitation: Option<Bytes>,
    /// Number of the user's requests about keys so far.
    pub(crate) requests: usize,
}

#[derive(Clone, Default)]
pub(crate) struct Prekeys {
    pub(crate) signed: Bytes,
    pub(crate) one_time: VecDeque<Bytes>,
    next: u32,
}

impl Server {
    pub(crate) fn keys_of(&mut self, user: &UserId) -> &mut UserKeys {
        self.keys.entry(user.clone()).or_default()
    }

    pub(crate) fn sign_in(&mut self, user: &UserId, device: &DeviceId) -> Result<(), Refusal> {
        match self.keys.get_mut(user) {
            Some(keys) if keys.revoked.contains_key(device) => return Err(ErrorCode::DeviceRevoked.into()),
            Some(keys) => drop(keys.sessions.insert(device.clone())),
            None => {}
        }
        Ok(())
    }

    pub(super) fn sessions(&self, user: &UserId) -> Vec<DeviceSummary> {
        let (label, registered_at, last_login, online) = (None, self.now, self.now, true);
        let session =
            DeviceSummary { device: DeviceId::new("any").unwrap(), label, registered_at, last_login, online };
        self.keys[user]
            .sessions
            .iter()
            .map(|device| DeviceSummary { device: device.clone(), ..session.clone() })
            .collect()
    }

    pub(crate) fn revoke(
        &mut self,
        user: &UserId,
        device: &DeviceId,
        cause: RevocationCause,
        pushes: &mut Pushes,
    ) -> Answer {
        let keys = self.keys_of(user);
        if keys.sessions.remove(device) {
            keys.revoked.insert(device.clone(), cause);
            keys.prekeys.remove(device);
            self.notify(user, pushes);
        } else if !keys.revoked.contains_key(device) {
            return self.refused(ErrorCode::UnknownDevice);
        }
        Answer::Done
    }

    /// Tells the user's devices that their device list or their shared values have changed.
    pub(crate) fn notify(&mut self, user: &UserId, pushes: &mut Pushes) {
        self.append(user, InboxItem::Keys(KeyNotice { key_event: None, at: self.now }), pushes);
    }

    pub(super) fn key_request(
        &mut self,
        user: &UserId,
        device: &DeviceId,
        request: KeyRequest,
        pushes: &mut Pushes,
    ) -> Answer {
        let page_items = self.page_items;
        let keys = self.keys_of(user);
        keys.requests += 1;
        let is_changed = match request {
            KeyRequest::AppendDeviceList(append) => keys.append(append),
            KeyRequest::PutSharedValue(value) => keys.put_value(value),
            KeyRequest::PutKeyBackup(records) => {
                let mut others = Vec::new();
                for record in records {
                    let place = (record.conversation, record.key_event);
                    let bytes = keys.backup.entry(place).or_insert(record.bytes.clone()).clone();
                    others.extend((bytes != record.bytes).then_some(KeyBackupRecord { bytes, ..record }));
                }
                return Answer::Keys(KeyAnswer::KeyBackup(others));
            }
            KeyRequest::ReadDeviceList(read) => {
                if read.wants_first_key && self.holds_first_keys {
                    self.keys_of(&read.user).hold_first_key(&read.user);
                }
                return Answer::Keys(self.keys_of(&read.user).page(read.after, page_items));
            }
            KeyRequest::ClaimPrekeys(claim) => return Answer::Keys(self.keys_of(&claim.user).claim(&claim)),
            KeyRequest::PutPrekeys(put) => return Answer::Keys(keys.put_prekeys(device, put)),
            KeyRequest::ReadKeyBackup(read) => return Answer::Keys(keys.records(read)),
            KeyRequest::ReadSharedValues { after } => return Answer::Keys(keys.values(&after, page_items)),
            request => return self.key_log_request(user, request, pushes),
        };
        if is_changed == Ok(true) {
            self.notify(user, pushes);
        }
        is_changed.map_or_else(|code| self.refused(code), |_| Answer::Done)
    }
}

impl UserKeys {
    fn hold_first_key(&mut self, user: &UserId) {
        if self.sessions.is_empty() && self.entries.is_empty() && self.invitation.is_none() {
            let secret =
                iris_e2ee::InvitationSecret::from_bytes(&iris_e2ee::KeyEventHash::of(user.as_bytes()).0);
            self.values.insert(HELD_SECRET_VALUE.into(), Bytes::copy_from_slice(secret.bytes()));
            self.invitation = Some(secret.invitation(true).encode().into());
        }
    }

    fn append(&mut self, append: AppendDeviceList) -> Result<bool, ErrorCode> {
        if self.drops_entries || self.entries.get(append.after as usize) == Some(&append.entry) {
            return Ok(false);
        }
        if append.after as usize != self.entries.len() {
            return Err(ErrorCode::DeviceListChanged);
        }
        assert!(append.begins_identity || append.after > 0, "the first entry begins an identity");
        self.entries.push(append.entry);
        if append.begins_identity {
            self.identity = append.after + 1;
        }
        Ok(true)
    }

    fn page(&self, after: Option<u32>, page_items: usize) -> KeyAnswer {
        let last = self.entries.len() as u32;
        let after = after.unwrap_or(self.identity.saturating_sub(1)).min(last);
        let entries: Vec<Bytes> =
            self.entries.iter().skip(after as usize).take(page_items).cloned().collect();
        let active = self.sessions.iter().filter(|device| self.is_active(device)).cloned().collect();
        let identity = self.identity.min(last);
        let lacks_encryption = self.uses_plain_text && last == 0;
        let ends_list = last > 0 && after as usize + entries.len() == self.entries.len();
        KeyAnswer::DeviceList(DeviceListPage {
            identity,
            last,
            after,
            entries,
            active,
            is_known: true,
            lacks_encryption,
            user_key: self.values.get(USER_KEY_VALUE.as_bytes()).filter(|_| ends_list).cloned(),
            invitation: self.invitation.clone().filter(|_| last == 0 && !lacks_encryption),
            serves_groups_of: None,
            generation: self.generation,
            revoked: self.revoked.clone().into_iter().collect(),
        })
    }

    fn is_active(&self, device: &DeviceId) -> bool {
        self.sessions.contains(device)
            && self.prekeys.get(device).is_some_and(|prekeys| !prekeys.signed.is_empty())
    }

    fn put_prekeys(&mut self, device: &DeviceId, put: PutPrekeys) -> KeyAnswer {
        let prekeys = self.prekeys.entry(device.clone()).or_default();
        if !put.signed.is_empty() {
            prekeys.signed = put.signed;
        }
        if put.drops_earlier {
            let kept = (prekeys.next.saturating_sub(put.first) as usize).min(prekeys.one_time.len());
            prekeys.one_time.drain(..prekeys.one_time.len() - kept);
        }
        for (number, prekey) in (put.first..).zip(put.one_time) {
            if number >= prekeys.next {
                prekeys.next = number + 1;
                prekeys.one_time.push_back(prekey);
            }
        }
        prekeys.one_time.drain(..prekeys.one_time.len().saturating_sub(ONE_TIME_PREKEYS_MAX));
        let hash = iris_e2ee::KeyEventHash::of(&prekeys.signed).0;
        let signed = hash.first_chunk().copied().filter(|_| !prekeys.signed.is_empty());
        KeyAnswer::PrekeyCount(PrekeyCount {
            next: prekeys.next,
            left: prekeys.one_time.len() as u16,
            signed,
        })
    }

    fn claim(&mut self, claim: &ClaimPrekeys) -> KeyAnswer {
        let devices: Vec<_> = claim.devices.iter().filter(|device| self.is_active(device)).collect();
        let claimed = |device: &DeviceId| {
            let prekeys = self.prekeys.get_mut(device).unwrap();
            let one_time = if claim.wants_one_time { prekeys.one_time.pop_front() } else { None };
            ClaimedPrekey { device: device.clone(), signed: prekeys.signed.clone(), one_time }
        };
        KeyAnswer::Prekeys(devices.into_iter().map(claimed).collect())
    }

    fn records(&self, ReadKeyBackup { conversation, up_to, limit }: ReadKeyBackup) -> KeyAnswer {
        let records = self.backup.range((conversation, KeyEventNumber(0))..=(conversation, up_to)).rev();
        let record = |((_, key_event), bytes): (&(_, KeyEventNumber), &Bytes)| KeyBackupRecord {
            conversation,
            key_event: *key_event,
            bytes: bytes.clone(),
        };
        KeyAnswer::KeyBackup(records.take(limit.into()).map(record).collect())
    }

    fn put_value(&mut self, SharedValue { name, bytes }: SharedValue) -> Result<bool, ErrorCode> {
        if bytes.is_empty() {
            return Ok(self.values.remove(&name).is_some());
        }
        if self.values.len() >= SHARED_VALUES_MAX && !self.values.contains_key(&name) {
            return Err(ErrorCode::TooManyKeys);
        }
        Ok(self.values.insert(name, bytes.clone()) != Some(bytes))
    }

    fn values(&self, after: &Bytes, page_items: usize) -> KeyAnswer {
        let later = self.values.iter().filter(|(name, _)| *name > after);
        let later = later.filter(|(name, _)| *name != HELD_SECRET_VALUE || !self.entries.is_empty());
        let mut later = later.map(|(name, bytes)| SharedValue { name: name.clone(), bytes: bytes.clone() });
        let values = later.by_ref().take(page_items).collect();
        KeyAnswer::SharedValues(SharedValuePage { values, more: later.next().is_some() })
    }
}
