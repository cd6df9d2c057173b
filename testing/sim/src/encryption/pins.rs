//! Checks the part of O4 about pins: every device gets those that the conversation's log leads to, and none of a deleted message.

use iris_client_core::Query;
use iris_types::limits::PINS_MAX;
use iris_types::request::Request;
use iris_types::{ConversationId, Pin, Target};

use super::swarm::Switch;
use super::{Check, Scenario};
use crate::world::World;

impl World {
    /// Lets every device read the pins of all its conversations.
    pub(super) fn read_pins(&mut self) -> bool {
        if !self.encryption.has(Switch::Pins) {
            return true;
        }
        for index in self.encryption.live_devices() {
            for with in self.encryption.messages.targets_of(&self.devices[index].user, true) {
                self.ask_noted(index, Query::Request(Request::ReadPins(with)));
            }
        }
        self.settle()
    }

    /// Checks an answer that a device has got while nobody writes.
    pub(super) fn check_pins(&mut self, index: usize, with: &Target, got: &[Pin]) {
        let user = &self.devices[index].user;
        let conversation = with.conversation(user);
        let scenario = &self.encryption;
        let mut expected = scenario.pins_by_log(conversation);
        // An open history may show more, and a later membership fewer.
        let is_due = |pin: &Pin| {
            scenario.messages.was_member(conversation, user, pin.seq)
                && !scenario.messages.is_member_after(conversation, user, pin.seq)
        };
        expected.retain(|pin| is_due(pin) || got.contains(pin));
        if got != expected {
            self.encryption
                .problems
                .add(Check::O4, format!("d{index} has the pins {got:?} in {conversation}, not {expected:?}"));
        }
    }
}

impl Scenario {
    fn pins_by_log(&self, conversation: ConversationId) -> Vec<Pin> {
        let mut pins: Vec<Pin> = Vec::new();
        for message in self.messages.all_of(conversation) {
            let attributes = message.body.attributes();
            pins.retain(|pin| {
                !attributes.removes.iter().any(|removed| (removed.seq, removed.id) == (pin.seq, pin.id))
            });
            if let Some(change) = attributes.pin {
                pins.retain(|pin| pin.id != change.pin.id);
                if change.is_on {
                    pins.insert(0, change.pin);
                }
            }
            pins.truncate(PINS_MAX);
        }
        pins
    }
}
