//! Simulates devices that revoke other devices of the same user.

use std::collections::BTreeMap;

use iris_checkers::{Device, DeviceRevocationFact, Fact};
use iris_client_core::QueryNumber;
use iris_types::request::{RenameDevice, Request, RevokeDevice};
use iris_types::{DeviceLabel, ErrorCode, Refusal};

use crate::device::user_name;
use crate::world::World;

/// Revocations that a device has requested, and the state of its own revocation.
#[derive(Debug, Default)]
pub(crate) struct RevocationState {
    /// `true` if another device has requested the revocation of this one. The simulator uses this to leave each user at
    /// least one device.
    is_targeted: bool,
    /// `true` if the server has refused the device because it was revoked.
    pub(crate) is_revoked: bool,
    asked: BTreeMap<QueryNumber, Device>,
}

impl RevocationState {
    /// Removes requests without an answer, because they are lost when the application is restarted.
    pub(crate) fn crash(&mut self) {
        self.asked.clear();
    }
}

impl World {
    /// Lets a random device revoke another device of its user, or itself, unless only one device would be left.
    pub(crate) fn revoke_some_device(&mut self) {
        let user = user_name(self.random.usize(..usize::from(self.options.users)));
        let is_left = |index: &usize| {
            let process = self.devices.get(*index);
            process.is_some_and(|process| process.user == user && !process.revocation.is_targeted)
        };
        let left: Vec<usize> = (0..self.devices.len()).filter(is_left).collect();
        if left.len() < 2 {
            return;
        }
        let (by, target) = (left[self.random.usize(..left.len())], left[self.random.usize(..left.len())]);
        let (name, ended) = (self.devices[target].name.clone(), self.devices[target].device);
        let process = &mut self.devices[by];
        let (device, incarnation) = (process.device, process.incarnation);
        // The application is not running.
        let Some(core) = &mut process.core else { return };
        // The client core refuses a query if too many are waiting.
        let _ = core.ask(Request::ListDevices);
        if let Ok(label) = DeviceLabel::new("about to go") {
            let _ = core.ask(Request::RenameDevice(RenameDevice { device: name.clone(), label }));
        }
        // The client core refuses a query if too many are waiting.
        let Ok(query) = core.ask(Request::RevokeDevice(RevokeDevice { device: name })) else { return };
        process.revocation.asked.insert(query, ended);
        if let Some(process) = self.devices.get_mut(target) {
            process.revocation.is_targeted = true;
        }
        let fact = DeviceRevocationFact::Invoke { device: ended };
        self.recorder.fact(device, incarnation, Fact::DeviceRevocation(fact));
        self.device_turn(by);
    }

    /// Records that a revocation was confirmed, if `query` was a request for one.
    pub(super) fn change_done(&mut self, index: usize, query: QueryNumber) {
        let process = &mut self.devices[index];
        let (device, incarnation) = (process.device, process.incarnation);
        if let Some(ended) = process.revocation.asked.remove(&query) {
            let fact = DeviceRevocationFact::Ok { device: ended };
            self.recorder.fact(device, incarnation, Fact::DeviceRevocation(fact));
        }
    }

    /// Handles a client core that has given up after a refusal. The application starts again after a while. After the
    /// faults have ended, it does not start again if the device was revoked.
    pub(super) fn device_stopped(&mut self, index: usize, refusal: Refusal) {
        let process = &mut self.devices[index];
        process.revocation.is_revoked |= refusal.code == ErrorCode::DeviceRevoked;
        let device = process.device;
        self.recorder.note(|| format!("device {} stops: {refusal}", device.0));
        let back_in_ms = self.random.u64(50..1_500);
        self.crash_device(index, back_in_ms);
    }
}
