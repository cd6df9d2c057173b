//! Lets users give the earlier messages back, and checks I2: once that is done, the member reads them from boxes alone.

use iris_client_core::EncryptionQuery;
use iris_e2ee::{Admissions, EpochHeader, KeyBackup};
use iris_types::{ConversationId, Target, UserId};

use super::Check;
use super::boxes::key_pairs;
use super::holdings::{Holdings, Kind};
use super::swarm::Switch;
use super::thief::Thief;
use super::traffic::{SentKeyEvent, Wire};
use crate::device::user_name;
use crate::world::World;

impl World {
    /// Returns the agreements that the lines about changed keys offer on a device.
    pub(super) fn offered_agreements(&self, index: usize) -> Vec<EncryptionQuery> {
        let own = &self.devices[index].user;
        let mut offers = Vec::new();
        for with in self.encryption.messages.targets_of(own, false) {
            let lines = self.encryption.calm.lines.get(&(index, with.conversation(own)));
            for line in lines.into_iter().flatten().filter(|line| line.can_agree) {
                offers.push(EncryptionQuery::Agree { with: with.clone(), user: line.user.clone() });
            }
        }
        offers
    }

    /// Lets users accept some of the offers that are left after the traffic.
    pub(super) fn agree_at_last(&mut self) -> bool {
        if !self.encryption.has(Switch::Agreements) {
            return true;
        }
        for index in self.encryption.live_devices() {
            if let Some(offer) = self.random.choice(self.offered_agreements(index)) {
                self.ask_noted(index, offer);
            }
        }
        self.settle()
    }

    /// Checks that the boxes for a user have each root key that the agreeing device has had, from the user's `since` on.
    pub(super) fn check_agreement(&mut self, index: usize, with: &Target, user: &UserId) {
        let conversation = with.conversation(&self.devices[index].user);
        let Some((event, thief)) = self.reader_of_boxes(index, conversation, user) else { return }; // Nothing is promised.
        let scenario = &self.encryption;
        let since = event.admissions().and_then(|admissions| admissions.users.get(user)?.since);
        let floor = event.admissions_before(&scenario.wire).and_then(|it| it.users.get(user)?.since);
        let holdings = &scenario.devices[index].holdings;
        let lists = scenario.lists();
        let mut keys = thief.keys(conversation);
        let mut missing = Vec::new();
        let mut count = 0;
        for message in scenario.messages.encrypted().filter(|it| it.conversation == conversation) {
            let epoch = scenario.wire.epoch_of(conversation, &message.body).map(|epoch| epoch.number);
            let is_held =
                holdings.within(Kind::RootKey, conversation).any(|(number, _)| Some(number) == epoch);
            let author = lists.states.get(&message.author).and_then(|states| states.newest());
            if let Some(author) = author.filter(|_| is_held && since <= epoch && epoch < floor) {
                count += 1;
                missing
                    .extend((!keys.decrypt(message.id, author, &message.body)).then(|| message.to_string()));
            }
        }
        self.encryption.totals.given_back += count;
        self.encryption.acted.insert(Switch::Agreements);
        if let Some(message) = missing.first() {
            self.encryption
                .problems
                .add(Check::I2, format!("d{index} has given {user} no box for {message}"));
        }
    }

    /// Returns the last key event by which this device has agreed to a user, and a thief who has only opened that user's boxes.
    /// `None` if there is no promise: without a key backup, without a box, or if the device has dropped its earlier keys.
    fn reader_of_boxes(
        &self,
        index: usize,
        conversation: ConversationId,
        user: &UserId,
    ) -> Option<(&SentKeyEvent, Thief)> {
        let scenario = &self.encryption;
        let since_in = |admissions: Option<Admissions>| admissions?.users.get(user)?.since;
        let event = scenario.wire.key_log(conversation).rev().find(|event| {
            let both = since_in(event.admissions()).zip(since_in(event.admissions_before(&scenario.wire)));
            both.is_some_and(|(since, before)| since < before)
        })?;
        let person = (0..scenario.people.len()).find(|person| user_name(*person) == *user)?;
        let pairs = key_pairs(&scenario.holdings_of(person).parsed(Kind::KeyBackup, KeyBackup::from_stored));
        let holdings = &scenario.devices[index].holdings;
        let header = EpochHeader::decode(event.slot(), &event.bytes).ok()?;
        let is_own = Thief::new(holdings.clone()).members() == [header.signer().clone()];
        event.own_box(&pairs).filter(|_| is_own)?;
        let mut thief = Thief::new(Holdings::default());
        thief.user_keys = pairs;
        thief.follow(scenario.wire.key_log(conversation));
        Some((event, thief))
    }
}

impl SentKeyEvent {
    pub(super) fn admissions_before(&self, wire: &Wire) -> Option<Admissions> {
        let mut earlier =
            wire.key_log(self.conversation).rev().skip_while(|event| event.number >= self.number);
        earlier.find_map(Self::admissions)
    }
}
