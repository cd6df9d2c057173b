//! Users, and the life of their devices: they come, are approved, go, lose their storage, and are copied.

use std::collections::BTreeMap;

use iris_client_core::{
    ClientCore, Config, EncryptionConfig, EncryptionQuery, EncryptionStatus, IdentityChanges, MemoryDatabase,
    Query, RecoveryKey, Restored,
};
use iris_protocol::Versions;
use iris_types::DeviceId;

use super::Scenario;
use super::holdings::Kind;
use super::people::{Device, Person};
use super::swarm::Switch;
use crate::device::user_name;
use crate::world::{Event, World};

impl Scenario {
    pub(crate) fn is_off(&self, index: usize) -> bool {
        self.devices.get(index).is_some_and(|device| device.is_off)
    }

    pub(crate) fn client(&self, index: usize, config: Config, restored: Restored, seed: u64) -> ClientCore {
        let person = &self.people[self.devices[index].person];
        let is_hostile = self.choices.is_hostile();
        let encryption = EncryptionConfig {
            key_backup: self.choices.key_backup,
            identity_changes: if is_hostile { IdentityChanges::Confirm } else { IdentityChanges::Notice },
            recovery_key: person.configured_key.clone(),
        };
        let mut keys_seed = [0; 32];
        fastrand::Rng::with_seed(seed).fill(&mut keys_seed);
        let core = ClientCore::with_encryption(config, restored, seed, encryption, &keys_seed);
        let core = if self.choices.has_content { core.with_timeline() } else { core };
        core.with_one_time_prekeys(self.choices.prekeys)
            .with_strict(self.choices.is_strict())
            .with_invitation(self.invitation_of(index))
            .trusting_complete_drafts(self.intruders.contains(&index))
    }

    pub(super) fn live_devices(&self) -> Vec<usize> {
        (0..self.devices.len()).filter(|index| !self.devices[*index].is_off).collect()
    }

    /// Returns the approved devices of a user.
    pub(super) fn ready_devices(&self, person: usize) -> Vec<usize> {
        let is_wanted = |device: &Device| device.person == person && device.is_ready();
        (0..self.devices.len()).filter(|index| is_wanted(&self.devices[*index])).collect()
    }
}

impl World {
    pub(super) fn add_people(&mut self) {
        for person in 0..usize::from(self.options.users) {
            let choices = &self.encryption.choices;
            let has_wipes = choices.wipes.is_some() || self.encryption.has(Switch::Wipes);
            let is_bot = self.random.u8(..5) == 0 || has_wipes || choices.is_content_preset();
            let recovery_key = is_bot.then(|| RecoveryKey::from_bytes(&self.random_bytes()));
            let configured_key = recovery_key.clone();
            self.encryption.people.push(Person { recovery_key, configured_key, ..Person::default() });
            let is_late = self.random.u8(..100) < self.encryption.choices.late_per_cent;
            let at = self.random.u64(..if is_late { self.options.traffic_ms * 3 / 2 } else { 500 });
            self.encryption.acted.extend(is_late.then_some(Switch::LateSignIns));
            // The last user finds messages in the group whose keys the others have to share first.
            let choices = &self.encryption.choices;
            let is_last = person + 1 == usize::from(self.options.users);
            let comes_last = is_last && choices.is_content_preset() && !choices.has_restore;
            let at = if comes_last { at + self.options.traffic_ms * 3 / 4 } else { at };
            for _ in 0..if self.random.u8(..3) == 0 { 2 } else { 1 } {
                let at = at + self.random.u64(..300);
                self.install(person, None, MemoryDatabase::default(), at);
            }
        }
    }

    pub(super) fn random_bytes<const N: usize>(&mut self) -> [u8; N] {
        let mut bytes = [0; N];
        self.random.fill(&mut bytes);
        bytes
    }

    /// Adds a device that starts at the time `at`. Without a name it gets a new one.
    pub(super) fn install(
        &mut self,
        person: usize,
        name: Option<DeviceId>,
        database: MemoryDatabase,
        at: u64,
    ) -> usize {
        let name = name.map_or_else(|| format!("device-{}", self.devices.len()), |name| name.to_string());
        let version_1 = self.options.devices_version_1 && self.random.bool();
        let versions = if version_1 { Versions::ONLY_1 } else { Versions::ALL };
        let index = self.add_device(user_name(person), &name, versions, false);
        self.recorder.note(|| format!("d{index} is {}/{name}", user_name(person)));
        self.devices[index].database = database;
        self.encryption.devices.push(Device { person, ..Device::default() });
        self.schedule(at, Event::DeviceStart { device: index });
        index
    }

    /// Ends a device for good.
    pub(super) fn switch_off(&mut self, index: usize) {
        self.recorder.note(|| format!("d{index} is switched off"));
        self.crash_device(index, 0);
        let device = &mut self.encryption.devices[index];
        device.is_off = true;
        self.encryption.people[device.person].has_lost_keys = true;
    }

    /// Leaves one of the devices that have the same name, because they end each other's connections.
    pub(super) fn switch_off_copies(&mut self) {
        for index in self.encryption.live_devices() {
            if let Some(twin) = self.twin(index).filter(|_| !self.encryption.is_off(index)) {
                let loser = if self.random.bool() { twin } else { index };
                self.switch_off(loser);
            }
        }
    }

    pub(super) fn twin(&self, index: usize) -> Option<usize> {
        let is_twin =
            |other: &usize| *other != index && self.devices[*other].name == self.devices[index].name;
        self.encryption.live_devices().into_iter().find(is_twin)
    }

    /// Lets something happen to a device, or gives its user another one.
    pub(super) fn change_device(&mut self, index: usize) {
        let (person, name) = (self.encryption.devices[index].person, self.devices[index].name.clone());
        if self.twin(index).is_some() || self.encryption.people[person].to_remove.contains_key(&name) {
            return;
        }
        self.encryption.choices.device_changes -= 1;
        let has_another = self.encryption.ready_devices(person).iter().any(|other| *other != index);
        let (empty, at) = (MemoryDatabase::default(), self.now + self.random.u64(..1_000));
        let storage = self.encryption.devices[index].old_storage.take();
        // The first numbers stand for copies, resets and losses.
        let changes = if self.encryption.choices.is_harsh && self.random.bool() { 6 } else { 16 };
        let new = match (self.random.u8(..changes), storage) {
            (0..=2, Some(storage)) => {
                self.switch_off(index);
                self.install_copy(index, storage, at)
            }
            (3, _) => {
                let mut storage = self.devices[index].database.clone();
                storage.discard_queued();
                self.install_copy(index, storage, at)
            }
            (4, _) if self.encryption.devices[index].is_ready() => {
                return self.ask_noted(index, EncryptionQuery::ResetIdentity);
            }
            (5..=7, _) => {
                self.switch_off(index);
                let keeps_name = self.random.bool();
                if !keeps_name && self.random.bool() {
                    self.encryption.people[person].to_remove.insert(name.clone(), self.random.bool());
                }
                self.install(person, keeps_name.then_some(name), empty, at)
            }
            (8..=12, _) if has_another => {
                let is_lost = self.random.bool();
                self.encryption.people[person].to_remove.insert(name, is_lost);
                self.encryption.people[person].has_lost_keys = true;
                // A lost device is not always offline.
                if is_lost && self.random.bool() {
                    self.switch_off(index);
                }
                return;
            }
            _ => self.install(person, None, empty, at),
        };
        self.schedule(at, Event::Act { device: new });
    }

    pub(super) fn install_copy(&mut self, of: usize, storage: MemoryDatabase, at: u64) -> usize {
        let person = self.encryption.devices[of].person;
        self.encryption.people[person].has_lost_keys = true;
        let restored = storage.restored();
        self.encryption.messages.note_copy(&restored);
        let index = self.install(person, Some(self.devices[of].name.clone()), storage, at);
        self.recorder.note(|| format!("d{index} has a copy of the storage of d{of}"));
        self.encryption.devices[index].is_copy = true;
        restored.keys.iter().for_each(|(_, value)| self.encryption.note_keys(index, value));
        // A device that an identity reset has removed keeps its key backup. So the copy has the rights of the former keys.
        let former = self.encryption.devices[of].holdings.of(Kind::DeviceKey).to_vec();
        let holdings = &mut self.encryption.devices[index].holdings;
        let own = former.iter().position(|key| holdings.of(Kind::DeviceKey).contains(key));
        former.iter().take(own.unwrap_or(former.len())).for_each(|key| drop(holdings.add(key)));
        index
    }

    /// Keeps a copy of the device's storage, from which it may be restored later.
    pub(super) fn copy_storage(&mut self, index: usize) {
        let mut storage = self.devices[index].database.clone();
        storage.discard_queued();
        self.encryption.devices[index].old_storage = Some(storage);
    }

    /// Does what the user has to do for a device: gets it approved, and removes other devices with it.
    pub(super) fn attend(&mut self, index: usize) {
        self.forget_empty_removals(index);
        let device = &self.encryption.devices[index];
        let is_attacked = self.encryption.attacker.is_active && device.was_ready;
        if device.is_off || is_attacked || self.has_open_query(index) {
            return;
        }
        let person = &self.encryption.people[device.person];
        if person.to_remove.contains_key(&self.devices[index].name) {
            // The user has no other device with which to remove this one.
            if self.encryption.live_devices().iter().all(|other| !self.is_kept(*other, device.person)) {
                let new = self.install(device.person, None, MemoryDatabase::default(), self.now);
                self.schedule(self.now, Event::Act { device: new });
            }
            return;
        }
        match device.status.clone() {
            Some(EncryptionStatus::Ready { .. }) => {
                if let Some((device, is_lost)) = person.to_remove.first_key_value() {
                    let query = self.removal_of(device.clone(), *is_lost);
                    self.ask_noted(index, query);
                } else if !self.is_traffic {
                    self.seek_admission(index);
                }
            }
            Some(EncryptionStatus::WaitingForApproval { code, has_recovery_key, .. }) => {
                self.get_approval(index, code, has_recovery_key);
            }
            Some(EncryptionStatus::Removed { .. }) => self.ask_noted(index, EncryptionQuery::RequestApproval),
            Some(EncryptionStatus::SettingUp) | None => {}
        }
    }

    /// Returns `true` if the device is one of the user's, and the user does not want to remove it.
    fn is_kept(&self, index: usize, person: usize) -> bool {
        self.encryption.devices[index].person == person
            && !self.encryption.people[person].to_remove.contains_key(&self.devices[index].name)
    }

    fn get_approval(&mut self, index: usize, code: String, has_recovery_key: bool) {
        let person = self.encryption.devices[index].person;
        let mut others = self.encryption.live_devices();
        others.retain(|other| *other != index && self.encryption.devices[*other].person == person);
        let is_approver = |other: &usize| {
            self.encryption.devices[*other].is_ready()
                && self.devices[*other].name != self.devices[index].name
        };
        let approver = self.random.choice(others.iter().copied().filter(is_approver).collect::<Vec<_>>());
        let key = self.encryption.people[person].recovery_key.clone().filter(|_| has_recovery_key);
        let is_undecided = |other: &usize| {
            matches!(self.encryption.devices[*other].status, None | Some(EncryptionStatus::SettingUp))
                || self.has_open_query(*other)
        };
        let has_to_wait = others.iter().any(is_undecided) || self.twin(index).is_some();
        match (approver, key) {
            (_, Some(key)) if approver.is_none() || self.random.bool() => {
                self.ask_noted(index, EncryptionQuery::Recover { key });
            }
            (Some(approver), _) if !self.has_open_query(approver) => {
                self.ask_noted(approver, EncryptionQuery::Approve { code });
            }
            (None, _) if !has_to_wait => {
                let has_keys = |device: &Device| device.was_ready || device.is_copy;
                let began_anew =
                    !others.iter().chain([&index]).any(|at| has_keys(&self.encryption.devices[*at]));
                self.encryption.devices[index].began_anew = began_anew;
                self.ask_noted(index, EncryptionQuery::ResetIdentity);
            }
            _ => {}
        }
    }

    /// Returns `true` if the device waits for the answer to a query about encryption.
    fn has_open_query(&self, index: usize) -> bool {
        self.open_queries(index).any(|query| matches!(query, Query::Encryption(_)))
    }

    fn open_queries(&self, index: usize) -> impl Iterator<Item = &Query> {
        let (incarnation, queries) = &self.encryption.devices[index].asked;
        queries.values().filter(move |_| *incarnation == self.devices[index].incarnation)
    }

    /// Makes a query, and remembers it until its answer arrives.
    pub(super) fn ask_noted(&mut self, index: usize, query: impl Into<Query>) {
        let (query, process) = (query.into(), &mut self.devices[index]);
        // The application is not running, or too many queries are waiting.
        let Some(Ok(number)) = process.core.as_mut().map(|core| core.ask(query.clone())) else { return };
        self.recorder.note(|| format!("d{index} asks {number:?} {query:?}"));
        let device = &mut self.encryption.devices[index];
        if device.asked.0 != process.incarnation {
            device.asked = (process.incarnation, BTreeMap::new());
        }
        self.encryption.people[device.person].has_lost_keys |= query == EncryptionQuery::ResetIdentity.into();
        self.encryption.calm.note_loss(&query);
        self.encryption.joining.note_choice(&query);
        if matches!(query, Query::Encryption(EncryptionQuery::RemoveLostDevice { .. })) {
            self.encryption.acted.insert(Switch::DatedLosses);
        }
        device.asked.1.insert(number, query);
        (0..self.devices.len()).for_each(|other| self.note_empty_removals(other));
        self.device_turn(index);
    }

    /// Describes the devices that are not approved, or have something left to do.
    pub(super) fn busy_devices(&self) -> Vec<String> {
        let describe = |index: usize| {
            let (device, process) = (&self.encryption.devices[index], &self.devices[index]);
            let person = &self.encryption.people[device.person];
            let rests = device.is_ready()
                && process.is_idle()
                && process.core.as_ref().is_some_and(|core| core.unsettled() == 0)
                && self.open_queries(index).next().is_none()
                && person.to_remove.is_empty();
            let queries = || self.open_queries(index).collect::<Vec<_>>();
            (!rests).then(|| format!("d{index} {} {:?} {:?}", process.state(), device.status, queries()))
        };
        self.encryption.live_devices().into_iter().filter_map(describe).collect()
    }
}
