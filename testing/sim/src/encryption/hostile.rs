//! A hostile server. It changes the frames that the real server sends (`hostile/frames.rs`), and gives the real server
//! requests in the names of users (`hostile/requests.rs`). It makes keys of its own, and has those of the last user.
//!
//! The attacker must decrypt nothing, and must get no Welcome. `events.rs` checks that no forged text is shown.

mod forks;
mod frames;
mod requests;

use std::collections::{BTreeMap, BTreeSet};

use iris_e2ee::{DeviceKey, PrekeySecrets, Random};
use iris_types::{ConversationId, DeviceId, Seq, Timestamp, UserId};

use super::attacker::Attack;
use super::device_lists::States;
use super::thief::Thief;
use super::traffic::SentKeyEvent;
use super::{Check, Scenario};
use crate::device::user_name;
use crate::world::World;

impl Scenario {
    pub(super) fn is_accomplice(&self, user: &UserId) -> bool {
        self.choices.is_hostile() && *user == self.accomplice()
    }

    /// Returns `true` if the server can have made a device begin at admissions with the accomplice, whose texts it then shows
    /// under the accomplice's own name.
    pub(super) fn may_begin_falsely(&self, index: usize, conversation: ConversationId) -> bool {
        !self.attacker.begun.contains(&(index, conversation))
    }

    fn accomplice(&self) -> UserId {
        user_name(self.people.len() - 1)
    }

    /// Returns `true` if the conversation is a direct one of the accomplice.
    fn is_open_to_attacker(&self, conversation: ConversationId) -> bool {
        (0..self.people.len())
            .any(|person| ConversationId::direct(&user_name(person), &self.accomplice()) == conversation)
    }

    fn check_attacker(&mut self) {
        let mut holdings = self.holdings_of(self.people.len() - 1);
        holdings.merge(&self.attacker.holdings);
        let (mut thief, lists) = (Thief::new(holdings), self.lists());
        let mut events: Vec<&SentKeyEvent> = self.wire.key_events.values().collect();
        events.retain(|event| !self.is_open_to_attacker(event.conversation));
        events.sort_by_key(|event| event.number);
        let (members, accomplice) = (thief.members(), self.accomplice());
        for event in events.iter().filter(|event| event.author != accomplice) {
            if event.welcomes(&members) {
                let text = format!(
                    "{} welcomes the attacker to {} in {:?}",
                    event.author, event.conversation, event.number
                );
                self.problems.add(Check::E2, text);
            }
        }
        thief.follow(events.into_iter());
        let mut keys = BTreeMap::new();
        for ((conversation, id, named, _), (author, body)) in &self.wire.bodies {
            let list = lists.states.get(author).and_then(States::newest);
            if !self.is_open_to_attacker(*conversation) && *author != self.accomplice() {
                self.totals.attempts += 1;
                let keys = keys.entry(*conversation).or_insert_with(|| thief.keys(*conversation));
                if list.is_some_and(|list| keys.decrypt(*id, list, body)) {
                    let text =
                        format!("the attacker decrypts {id} of {author} in {conversation}, after {named:?}");
                    self.problems.add(Check::E2, text);
                }
            }
        }
    }

    /// Checks that no device has shown a text twice, or has missed a withheld message, without an alarm.
    fn check_alarms(&mut self) {
        let (attacker, mut ids) = (&self.attacker, BTreeSet::new());
        let epoch = |conversation, seq| {
            let message = self.messages.at(conversation, seq)?;
            self.wire.epoch_of(conversation, &message.body).map(|event| event.number)
        };
        for (index, conversation, seq, id) in
            attacker.shown.iter().filter(|shown| !attacker.alarmed.contains(&shown.0))
        {
            if !ids.insert((index, id)) {
                self.problems.add(Check::Alarm, format!("d{index} shows {id} twice without an alarm"));
            }
            // The author had seen the withheld message, and so has signed a transcript with it.
            let seen = self.messages.text(*id).map(|text| text.seen).unwrap_or_default();
            let reveals = |(of, at): &&(ConversationId, Seq)| {
                of == conversation && *at <= seen && epoch(*of, *at) == epoch(*of, *seq)
            };
            if let Some((_, at)) =
                attacker.withheld.iter().find(reveals).filter(|_| *index == attacker.victim)
            {
                let text =
                    format!("d{index} does not notice at {seq:?} that {at:?} in {conversation} is withheld");
                self.problems.add(Check::Alarm, text);
            }
        }
    }
}

impl World {
    pub(super) fn begin_attacks(&mut self) {
        self.recorder.note(|| "phase: attacks".to_owned());
        let attacker = &mut self.encryption.attacker;
        attacker.is_active = true;
        attacker.begun =
            attacker.shown.iter().map(|(index, conversation, ..)| (*index, *conversation)).collect();
        self.encryption.attacker.victim = self.random.usize(..self.devices.len());
    }

    pub(super) fn check_attacks(&mut self) {
        let scenario = &mut self.encryption;
        scenario.totals.sent = scenario.messages.encrypted().count() as u64;
        scenario.totals.decrypted = scenario.attacker.shown.len() as u64;
        scenario.totals.key_events = scenario.wire.key_logs.len() as u64;
        scenario.check_received();
        scenario.check_attacker();
        scenario.check_alarms();
        scenario.check_hidden_removals();
    }

    /// Returns `true` if this attack is one of the world's, and happens now. It does so once in `rarity` times.
    fn attacks(&mut self, attack: Attack, rarity: u8) -> bool {
        let scenario = &mut self.encryption;
        let attacks = scenario.attacker.is_active
            && self.is_traffic
            && scenario.choices.attacks.contains(&attack)
            && self.random.u8(..rarity) == 0;
        scenario.totals.attacks += u64::from(attacks);
        attacks
    }

    /// Returns the attacker's key and prekeys for a device of another user.
    fn forged_device(&mut self, user: &UserId, device: &DeviceId) -> (DeviceKey, PrekeySecrets) {
        let (mut random, now) = (Random::from_seed(&self.random_bytes()), self.wall(0));
        let attacker = &mut self.encryption.attacker;
        let forged = attacker.forged.entry((user.clone(), device.clone())).or_insert_with(|| {
            let key = DeviceKey::generate(user.clone(), device.clone(), &mut random);
            let Ok(prekeys) = PrekeySecrets::generate(&key, now, &mut random) else {
                unreachable!("a valid key")
            };
            attacker.holdings.add(&key.to_stored());
            attacker.holdings.add(&prekeys.to_stored());
            (key, prekeys)
        });
        forged.clone()
    }

    /// Returns the attacker's key for a user's first device, and a device list that begins with it.
    fn forged_identity(&mut self, user: &UserId) -> (DeviceKey, iris_e2ee::DeviceList) {
        let first =
            self.devices.iter().find(|process| process.user == *user).map(|process| process.name.clone());
        let (key, _) = self.forged_device(user, &first.unwrap_or_else(ghost));
        let list = iris_e2ee::DeviceList::create(&key, Timestamp(0));
        (key, list)
    }

    /// Returns an entry that adds a device of the attacker to the user's real list. Only its signature is wrong.
    fn forged_entry(&mut self, user: &UserId) -> Option<Vec<u8>> {
        let ((key, list), (added, _)) = (self.forged_identity(user), self.forged_device(user, &ghost()));
        let change = iris_e2ee::ListChange::Add(added.credential());
        let mut entry = list.next_entry(change, iris_e2ee::Signer::Device(&key), self.wall(0)).ok()?;
        let states = self.encryption.wire.device_lists.get(user)?.states(user);
        let real = states.newest()?;
        let before = iris_e2ee::KeyEventHash::of(real.entries().last()?).0;
        let at = 2 + user.as_bytes().len();
        entry.splice(at..at + 36, (real.newest() + 1).to_be_bytes().into_iter().chain(before));
        Some(entry)
    }
}

/// Returns the name of the device that the attacker adds to device lists.
fn ghost() -> DeviceId {
    DeviceId::new("ghost").unwrap_or_else(|_| unreachable!("a valid name"))
}
