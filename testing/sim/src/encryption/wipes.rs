//! Checks G4: from the first acknowledged message on, a user who loses all storage gets the history back by signing in.
//!
//! In these worlds each user's first device makes a recovery key, and a sign-in gives it to a new device, as a password
//! or passkey does. The *history* is every text that a device of the user has had. No reason excuses a missing one.

use std::collections::BTreeSet;

use iris_client_core::{MemoryDatabase, Outcome, SettledMessage};
use iris_types::{BodyKind, MessageId};

use super::choices::WIPES;
use super::{Check, Scenario};
use crate::device::user_name;
use crate::world::{Event, World};

impl World {
    /// Sometimes wipes the storage of a message's author, or of another user who has a history, at the acknowledgement.
    pub(super) fn wipe_at_acknowledgement(&mut self, index: usize, settled: &SettledMessage) {
        let is_sent = matches!(settled.outcome, Outcome::Sent { .. });
        let wipes = self.encryption.choices.wipes.filter(|left| *left > 0 && is_sent && self.is_traffic);
        // Half of the worlds begin at their very first acknowledgement.
        let Some(left) = wipes.filter(|left| self.random.u8(..if *left == WIPES { 2 } else { 4 }) == 0)
        else {
            return;
        };
        self.encryption.choices.wipes = Some(left - 1);
        let other = self.random.usize(..self.encryption.people.len());
        let has_history = !self.encryption.history_of(other).is_empty();
        self.wipe(if has_history { other } else { self.encryption.devices[index].person });
    }

    /// Wipes all users at once, so that nobody can be asked for a key, and checks the histories of their new devices.
    pub(super) fn check_wipes(&mut self) {
        if self.encryption.choices.wipes.is_none() {
            return;
        }
        self.recorder.note(|| "phase: everybody loses all storage".to_owned());
        (0..self.encryption.people.len()).for_each(|person| self.wipe(person));
        self.settle();
        self.read_histories();
        for index in self.encryption.live_devices() {
            self.encryption.check_history(index);
        }
    }

    /// Destroys all devices of a user, who signs in on a new one, and may remove the others there.
    pub(super) fn wipe(&mut self, person: usize) {
        self.recorder.note(|| format!("{} loses all storage", user_name(person)));
        // E2 relies on all removals coming before the last messages.
        let tidies_up = self.is_traffic && self.random.bool();
        for index in self.encryption.live_devices() {
            if self.encryption.devices[index].person == person {
                self.switch_off(index);
                let removal = tidies_up.then(|| (self.devices[index].name.clone(), false));
                self.encryption.people[person].to_remove.extend(removal);
            }
        }
        let at = self.now + self.random.u64(..300);
        let device = self.install(person, None, MemoryDatabase::default(), at);
        self.schedule(at, Event::Act { device });
    }
}

impl Scenario {
    /// Returns the texts that any device of a user has sent or decrypted.
    fn history_of(&self, person: usize) -> BTreeSet<MessageId> {
        let devices = self.devices.iter().filter(|device| device.person == person);
        let messages = devices.flat_map(|device| device.shown.iter().chain(&device.read));
        messages.filter(|(_, kind)| is_text(**kind)).map(|(id, _)| *id).collect()
    }

    fn check_history(&mut self, index: usize) {
        let device = &self.devices[index];
        let user = user_name(device.person);
        let history = self.history_of(device.person);
        if device.began_anew || !device.is_ready() {
            self.problems.add(Check::G4, format!("the recovery key of {user} does not approve d{index}"));
        }
        for message in self.messages.encrypted().filter(|message| history.contains(&message.id)) {
            let is_restored = match device.read.get(&message.id) {
                Some(kind) => is_text(*kind),
                // The server begins the history of a group at the user's last joining.
                None => self.messages.is_member_after(message.conversation, &user, message.seq),
            };
            if !is_restored {
                self.problems.add(Check::G4, format!("{user} had {message}, and d{index} cannot read it"));
            }
        }
    }
}

fn is_text(kind: BodyKind) -> bool {
    [BodyKind::DECRYPTED_TEXT, BodyKind::DOUBTFUL_TEXT].contains(&kind)
}
