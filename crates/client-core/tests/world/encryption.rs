//! Devices that encrypt, and the steps that their users take.

use iris_client_core::{
    Alarm, ClientEvent, EncryptionConfig, EncryptionEvent, EncryptionQuery, EncryptionStatus, Query,
};
use iris_types::ErrorCode;

use super::server::user_keys::UserKeys;
use super::{Device, World};

impl World {
    /// Adds a device that encrypts, and returns its index.
    pub(crate) fn add_encrypted(&mut self, user: &str, device: &str, config: EncryptionConfig) -> usize {
        let at = self.add(user, device);
        self.server.keys_of(&super::user(user));
        self.devices[at].encryption = Some(config);
        self.restart(at);
        at
    }

    /// Runs for long enough that devices reconnect, and that those without approval ask again.
    pub(crate) fn calm(&mut self) {
        self.run_for_ms(12_000);
    }

    /// Ends an application as a crash does. [`Self::restart`] starts it again.
    pub(crate) fn turn_off(&mut self, at: usize) {
        self.restart(at);
        self.devices[at].is_off = true;
    }

    /// Runs `others` while a device takes no steps. The device keeps its state and its connection.
    pub(crate) fn while_suspended(&mut self, at: usize, others: impl FnOnce(&mut Self)) {
        self.devices[at].is_off = true;
        others(self);
        self.devices[at].is_off = false;
    }

    /// Runs until a query is answered, and returns the answer.
    pub(crate) fn ask(&mut self, at: usize, query: impl Into<Query>) -> ClientEvent {
        let number = self.devices[at].core.ask(query).unwrap();
        self.await_answer(at, number)
    }

    /// Runs until the query that a device has just got is answered, and returns the answer.
    pub(crate) fn await_answer(&mut self, at: usize, number: iris_client_core::QueryNumber) -> ClientEvent {
        let seen = self.devices[at].events.len();
        let answer = |world: &Self| {
            world.devices[at].events[seen..].iter().find(|event| event.answers() == Some(number)).cloned()
        };
        self.run_until(|world| answer(world).is_some());
        answer(self).unwrap()
    }

    /// Runs until a query is answered, which has to be with `Done`.
    #[track_caller]
    pub(crate) fn carry_out(&mut self, at: usize, query: impl Into<Query>) {
        let answer = self.ask(at, query);
        assert!(matches!(answer, ClientEvent::Done { .. }), "{answer:?}");
    }

    /// Runs until a device shows its code, and returns that.
    pub(crate) fn code(&mut self, at: usize) -> String {
        let code = |world: &Self| match world.devices[at].status() {
            EncryptionStatus::WaitingForApproval { code, .. } => Some(code.clone()),
            _ => None,
        };
        self.run_until(|world| code(world).is_some());
        code(self).unwrap()
    }

    /// Types the code of the device `new` on the device `by`, and runs until the new one is ready.
    pub(crate) fn approve(&mut self, by: usize, new: usize) {
        let code = self.code(new);
        self.carry_out(by, EncryptionQuery::Approve { code });
        self.run_until(|world| world.devices[new].has_keys());
    }

    /// Changes what the server has of a user, and tells the user's devices.
    pub(crate) fn change_keys(&mut self, user: &str, change: impl FnOnce(&mut UserKeys)) {
        let (user, mut pushes) = (super::user(user), Vec::new());
        change(self.server.keys_of(&user));
        self.server.notify(&user, &mut pushes);
        self.push(&pushes);
        self.close_revoked();
    }

    pub(super) fn close_revoked(&mut self) {
        for device in &mut self.devices {
            let is_revoked = self
                .server
                .keys
                .get(&device.user)
                .is_some_and(|keys| keys.revoked.contains_key(&device.name));
            if let Some(session) = device.session.as_mut().filter(|session| is_revoked && session.logged_in) {
                session.logged_in = false;
                session.connection.close(ErrorCode::DeviceRevoked);
            }
        }
    }
}

impl Device {
    pub(crate) fn status(&self) -> &EncryptionStatus {
        self.core.encryption_status().unwrap()
    }

    pub(crate) fn has_keys(&self) -> bool {
        matches!(self.status(), EncryptionStatus::Ready { .. })
    }

    pub(crate) fn encryption_events(&self) -> impl Iterator<Item = &EncryptionEvent> {
        self.events
            .iter()
            .filter_map(|event| if let ClientEvent::Encryption(event) = event { Some(event) } else { None })
    }

    pub(crate) fn alarms(&self) -> Vec<Alarm> {
        let alarm = |event: &EncryptionEvent| {
            if let EncryptionEvent::Alarm(alarm) = event { Some(alarm.clone()) } else { None }
        };
        self.encryption_events().filter_map(alarm).collect()
    }
}
