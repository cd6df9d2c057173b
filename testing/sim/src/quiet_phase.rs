//! The quiet phase, between the last fault and the last phase. All devices watch the presence of all other users. One
//! user disconnects and connects again, and nothing else happens. After that, each device must know the right presence
//! of all users.

use iris_checkers::Observation;
use iris_types::request::Request;

use crate::device::{DeviceProcess, user_name};
use crate::world::{Event, World};

/// Maximum time in milliseconds until all devices know a change of presence, even if connections or processes have
/// failed.
const KNOWN_MS: u64 = 32_000;
/// Maximum time in milliseconds until all devices know a change of presence, if nothing has failed.
const TOLD_MS: u64 = 2_000;

impl World {
    /// Runs the phase without faults and messages, in which all devices must learn the presence of all users. Returns
    /// `false` if the devices do not finish their work in time.
    pub(crate) fn quiet_phase(&mut self) -> bool {
        let watchers: Vec<usize> = (0..self.devices.len()).collect();
        for index in watchers {
            let watched = self.other_users(index);
            self.ask(index, Request::Watch(watched));
            // This request makes the server load the groups. After a restart the server sends the receipts of a group
            // only when the group is loaded.
            for group in self.groups.clone() {
                self.ask(index, Request::ReadGroup { group });
            }
            self.device_turn(index);
        }
        if !self.run_until_idle() {
            return false;
        }
        // The time is random, so that devices have to renew their watches during it with some seeds only.
        let until = self.now + self.random.u64(1_000..40_000);
        self.pass(until);
        if self.options.flood.is_some() {
            self.flood_again();
        }
        let user = user_name(self.random.usize(..usize::from(self.options.users)));
        let is_theirs = |process: &DeviceProcess| process.user == user && !process.is_retired();
        let theirs: Vec<usize> =
            (0..self.devices.len()).filter(|index| self.devices.get(*index).is_some_and(is_theirs)).collect();
        theirs.iter().for_each(|index| self.sleep_device(*index));
        if self.is_flooded {
            self.end_flood();
            self.pass(self.now + TOLD_MS);
        } else {
            self.pass(self.now + KNOWN_MS);
        }
        self.recorder.observe(Observation::Quiet);
        for index in theirs {
            if let Some(process) = self.devices.get_mut(index) {
                process.is_asleep = false;
            }
            self.schedule(self.now, Event::DeviceStart { device: index });
        }
        if !self.run_until_idle() {
            return false;
        }
        self.pass(self.now + TOLD_MS);
        self.recorder.observe(Observation::Quiet);
        if self.options.has_all_receipts() {
            self.recorder.observe(Observation::AllReceiptsArrived);
        }
        true
    }

    pub(crate) fn pass(&mut self, until: u64) {
        while self.can_continue() && self.step(until) {}
    }

    /// Closes the application of a device without starting it again.
    fn sleep_device(&mut self, index: usize) {
        self.close_device_end(index);
        if let Some(process) = self.devices.get_mut(index) {
            process.core = None;
            process.is_asleep = true;
            process.incarnation += 1;
        }
    }
}
