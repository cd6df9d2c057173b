//! The rare events of a run, and their times. Each switch draws its own, so that they overlap in every way.

use std::collections::BTreeSet;

use iris_client_core::{EncryptionQuery, MemoryDatabase};
use iris_types::DeviceId;

use super::{Switch, Switches};
use crate::encryption::restores::{Backup, Restore};
use crate::world::{Event, World};

/// The switches that have events, each with the greatest number of them in a run.
const EVENTS_MAX: [(Switch, usize); 11] = [
    (Switch::NewDevices, 2),
    (Switch::SignOuts, 2),
    (Switch::LostDevices, 2),
    (Switch::Reinstalls, 2),
    (Switch::Copies, 1),
    (Switch::Wipes, 2),
    (Switch::Resets, 1),
    (Switch::FreshStarts, 1),
    (Switch::TakeOvers, 1),
    (Switch::Thefts, 2),
    (Switch::Restores, 1),
];

/// Time in milliseconds after which an event is tried again if no device was fit for it.
const RETRY_MS: u64 = 300;

/// The events that are left, by their times from the beginning of the traffic.
pub(super) struct Agenda {
    events: BTreeSet<(u64, Switch)>,
    end_ms: u64,
    backup: Option<Backup>,
    restore: Option<Restore>,
}

/// Result of one step of an event.
enum Progress {
    Done,
    /// The event goes on after so many milliseconds.
    Later(u64),
}

impl Agenda {
    pub(super) fn draw(seed: u64, switches: &Switches, traffic_ms: u64) -> Self {
        let mut events = BTreeSet::new();
        for (switch, most) in EVENTS_MAX.into_iter().filter(|(switch, _)| switches.has(*switch)) {
            let mut random = switch.stream(seed);
            // These events have a second step.
            let latest = if matches!(switch, Switch::Restores | Switch::Copies) { 5 } else { 9 };
            for _ in 0..random.usize(1..=most) {
                events.insert((random.u64(traffic_ms / 10..=traffic_ms * latest / 10), switch));
            }
        }
        Self { events, end_ms: traffic_ms, backup: None, restore: None }
    }
}

impl World {
    /// Lets the traffic go on until the agenda ends. Returns the losses of its restore, if it had one.
    pub(super) fn follow(&mut self, mut agenda: Agenda) -> Option<Restore> {
        let mut began_at = self.now;
        while let Some((at, switch)) = agenda.events.pop_first().filter(|(at, _)| *at < agenda.end_ms) {
            self.pass(began_at + at);
            let step_at = self.now;
            let progress = self.take_step(switch, &mut agenda);
            // A rejoin takes long, and must not use up the time of the later events.
            began_at += self.now - step_at;
            match progress {
                Progress::Done => _ = self.encryption.acted.insert(switch),
                Progress::Later(ms) => _ = agenda.events.insert((at + ms, switch)),
            }
        }
        self.pass(began_at + agenda.end_ms);
        agenda.restore
    }

    fn take_step(&mut self, switch: Switch, agenda: &mut Agenda) -> Progress {
        if switch == Switch::Restores {
            return self.back_up_or_restore(agenda);
        }
        let Some(index) = self.any_settled_device() else { return Progress::Later(RETRY_MS) };
        let person = self.encryption.devices[index].person;
        self.recorder.note(|| format!("event: {switch} with d{index}"));
        match switch {
            Switch::NewDevices => self.install_soon(person, None),
            Switch::SignOuts => self.plan_removal(index, false),
            Switch::LostDevices => self.plan_removal(index, true),
            Switch::Reinstalls => return self.reinstall(index),
            Switch::Copies => return self.copy_or_go_back(index, agenda.end_ms),
            Switch::Wipes if self.encryption.people[person].configured_key.is_none() => {
                return Progress::Later(RETRY_MS);
            }
            Switch::Wipes => self.wipe(person),
            Switch::Resets => self.ask_noted(index, EncryptionQuery::ResetIdentity),
            Switch::FreshStarts => self.start_over(person),
            Switch::TakeOvers => {
                self.encryption.intruders.insert(self.devices.len());
                self.start_over(person);
            }
            Switch::Thefts => self.steal(index),
            _ => unreachable!("{switch} has no events"),
        }
        Progress::Done
    }

    /// Returns an approved device that is running, and to which nothing else is about to happen.
    fn any_settled_device(&mut self) -> Option<usize> {
        let is_settled = |index: &usize| {
            let device = &self.encryption.devices[*index];
            let process = &self.devices[*index];
            device.is_ready()
                && process.core.is_some()
                && self.twin(*index).is_none()
                && !self.encryption.people[device.person].to_remove.contains_key(&process.name)
        };
        let settled = Vec::from_iter((0..self.devices.len()).filter(is_settled));
        self.random.choice(settled)
    }

    /// Returns `true` if a new device of this device's user can be approved without it.
    fn is_replaceable(&self, index: usize) -> bool {
        let person = self.encryption.devices[index].person;
        self.encryption.people[person].recovery_key.is_some()
            || self.encryption.ready_devices(person).len() > 1
    }

    fn install_soon(&mut self, person: usize, name: Option<DeviceId>) {
        let at = self.now + self.random.u64(..1_000);
        let device = self.install(person, name, MemoryDatabase::default(), at);
        self.schedule(at, Event::Act { device });
    }

    /// Lets the user remove a device, on another one that is added if necessary. A lost device is not always offline.
    fn plan_removal(&mut self, index: usize, is_lost: bool) {
        let person = self.encryption.devices[index].person;
        let is_gone = is_lost && self.is_replaceable(index) && self.random.bool();
        let user = &mut self.encryption.people[person];
        user.to_remove.insert(self.devices[index].name.clone(), is_lost);
        user.has_lost_keys = true;
        if is_gone {
            self.switch_off(index);
            if self.encryption.ready_devices(person).is_empty() {
                self.install_soon(person, None);
            }
        }
    }

    fn reinstall(&mut self, index: usize) -> Progress {
        if !self.is_replaceable(index) {
            return Progress::Later(RETRY_MS);
        }
        self.switch_off(index);
        let name = self.random.bool().then(|| self.devices[index].name.clone());
        self.install_soon(self.encryption.devices[index].person, name);
        Progress::Done
    }

    /// Starts a device from the copy of its storage, if it has one. Sometimes the original runs on beside it.
    fn copy_or_go_back(&mut self, index: usize, traffic_ms: u64) -> Progress {
        let Some(storage) = self.encryption.devices[index].old_storage.take() else {
            self.copy_storage(index);
            return Progress::Later(self.random.u64(1..=traffic_ms / 10));
        };
        if self.random.u8(..4) > 0 {
            self.switch_off(index);
        }
        let at = self.now + self.random.u64(..1_000);
        let device = self.install_copy(index, storage, at);
        self.schedule(at, Event::Act { device });
        Progress::Done
    }

    /// Takes all keys from a user. The next device can only reset the identity.
    fn start_over(&mut self, person: usize) {
        for index in self.encryption.live_devices() {
            if self.encryption.devices[index].person == person {
                self.switch_off(index);
            }
        }
        let user = &mut self.encryption.people[person];
        user.recovery_key = None;
        user.configured_key = None;
        self.install_soon(person, None);
    }

    fn back_up_or_restore(&mut self, agenda: &mut Agenda) -> Progress {
        if self.options.cells > 1 && !self.have_cells_begun() {
            return Progress::Later(RETRY_MS);
        }
        // A disk with a planned fault cannot be copied or replaced. Later faults come as planned.
        self.end_faults();
        self.has_faults = true;
        let Some(backup) = agenda.backup.take() else {
            agenda.backup = Some(self.back_up_server());
            return Progress::Later(self.random.u64(agenda.end_ms / 10..agenda.end_ms * 4 / 10));
        };
        let messages = self.restore_server(backup);
        let acknowledged = self.encryption.note_loss(&messages);
        agenda.restore = Some(Restore { messages, acknowledged });
        if self.options.cells > 1 {
            let cells = self.await_rejoins();
            self.rejoin_all(&cells);
            self.has_faults = true;
        }
        self.keep_devices_away(&(0..agenda.end_ms / 2));
        Progress::Done
    }
}
