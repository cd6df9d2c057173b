//! Checks E2: names the messages that somebody must not decrypt, and lets a thief with their secrets try.
//!
//! | secrets | must not decrypt |
//! |---|---|
//! | all that a user's devices ever stored | messages from while the user was not a member, except earlier ones if the history was ever open |
//! | all that a device stored whose key has left the device list | messages after a key event that names the new list, and those of the last phase |
//! | those of a new identity that had no keys | messages for the former identity, unless the history was ever open or a member has agreed |
//! | those of a new identity, or of a user whom it has let in | messages below the floor, also of an open history. This is I1 |
//! | the storage of a device at one moment, without a key backup | messages that it had shown, and those after its next re-key |

use std::collections::{BTreeMap, BTreeSet};

use iris_e2ee::{DeviceList, ListMark};
use iris_types::{BodyKind, ConversationId, KeyEventNumber, MessageId, UserId};

use super::device_lists::States;
use super::exceptions::Exception;
use super::floors::Floors;
use super::holdings::Holdings;
use super::messages::{Committed, Phase};
use super::thief::Thief;
use super::traffic::SentKeyEvent;
use super::{Check, Scenario, Theft};
use crate::device::user_name;
use crate::world::World;

/// Maximum number of thefts in a world.
const THEFTS_MAX: usize = 2;
/// Time in milliseconds after which every device re-keys when it writes.
const RE_KEY_MS: u64 = 3 * 24 * 3_600_000;

/// The device lists of all users, the states of them that each key event names, and the floors that follow from those.
pub(super) struct Lists {
    pub(super) states: BTreeMap<UserId, States>,
    pub(super) floors: BTreeMap<ConversationId, Floors>,
    marks: BTreeMap<(ConversationId, UserId), BTreeMap<KeyEventNumber, ListMark>>,
}

impl Lists {
    /// Returns the states of a user's device list that the key events of a conversation name, up to `last`.
    pub(super) fn named(
        &self,
        conversation: ConversationId,
        user: &UserId,
        last: KeyEventNumber,
    ) -> impl DoubleEndedIterator<Item = ListMark> {
        let marks = self.marks.get(&(conversation, user.clone())).into_iter();
        marks.flat_map(move |marks| marks.range(..=last)).map(|(_, mark)| *mark)
    }
}

impl World {
    pub(super) fn steal(&mut self, index: usize) {
        if self.encryption.thefts.len() < THEFTS_MAX {
            self.recorder.note(|| format!("the keys of d{index} are stolen"));
            let mut holdings = Holdings::default();
            self.devices[index]
                .database
                .restored()
                .keys
                .iter()
                .for_each(|(_, value)| drop(holdings.add(value)));
            let shown =
                self.encryption.devices[index].shown.iter().filter(|(_, kind)| **kind != BodyKind::ENCRYPTED);
            let earlier = shown.map(|(id, _)| *id).collect();
            self.encryption.thefts.push(Theft { device: index, holdings, earlier, known: BTreeSet::new() });
        }
    }

    /// Lets days pass, and then the victims of thefts write into all their conversations.
    pub(super) fn re_key_after_thefts(&mut self) -> bool {
        let victims: BTreeSet<usize> = self.encryption.thefts.iter().map(|theft| theft.device).collect();
        if victims.is_empty() {
            return true;
        }
        for theft in &mut self.encryption.thefts {
            theft.known = self.encryption.wire.key_logs.keys().copied().collect();
        }
        self.cut_all_links();
        self.days_ms += RE_KEY_MS;
        self.pass(self.now + 4_000);
        self.encryption.messages.phase = Phase::ReKey;
        self.settle()
            && victims.into_iter().all(|index| {
                for to in self.encryption.messages.targets_of(&self.devices[index].user, true) {
                    self.write(index, &to);
                }
                self.settle()
            })
    }

    pub(super) fn check_secrecy(&mut self) {
        let scenario = &mut self.encryption;
        scenario.totals.sent = scenario.messages.encrypted().count() as u64;
        scenario.totals.key_events = scenario.wire.key_logs.len() as u64;
        scenario.check_received();
        let lists = scenario.lists();
        (0..scenario.people.len()).for_each(|person| scenario.check_user(person, &lists));
        for index in 0..scenario.devices.len() {
            scenario.check_former_device(index, &lists);
            scenario.check_new_identity(index, &lists);
        }
        std::mem::take(&mut scenario.thefts)
            .into_iter()
            .for_each(|theft| scenario.check_theft(theft, &lists));
    }
}

impl Scenario {
    pub(super) fn lists(&self) -> Lists {
        let states =
            self.wire.device_lists.iter().map(|(user, entries)| (user.clone(), entries.states(user)));
        let mut lists = Lists { states: states.collect(), floors: BTreeMap::new(), marks: BTreeMap::new() };
        // Marks and floors matter only if a key has left a device list.
        let has_withdrawals = self.people.iter().any(|person| person.has_lost_keys);
        // The presets have no intruders, and a new identity there reads what the admissions grant.
        if has_withdrawals && self.choices.swarm.is_some() {
            lists.floors = self.floors();
        }
        let events = self.wire.key_logs.values().filter_map(|hash| self.wire.key_events.get(hash));
        for event in events.filter(|_| has_withdrawals) {
            for (user, mark) in event.marks() {
                lists.marks.entry((event.conversation, user)).or_default().insert(event.number, mark);
            }
        }
        lists
    }

    pub(super) fn holdings_of(&self, person: usize) -> Holdings {
        let mut holdings = Holdings::default();
        self.devices
            .iter()
            .filter(|device| device.person == person)
            .for_each(|device| holdings.merge(&device.holdings));
        holdings
    }

    fn check_user(&mut self, person: usize, lists: &Lists) {
        let user = user_name(person);
        let forbidden = self.select(|message| !self.messages.had_access(&user, message));
        // The records of the key backup add nothing, because their root keys were stored before.
        let holdings = self.holdings_of(person);
        self.attempt(Check::E2, &user.to_string(), Thief::new(holdings.clone()), &forbidden, lists);
        let earlier = self.below_floor(&user, |_| true, lists);
        self.attempt(
            Check::I1,
            &format!("{user}, whom a new identity has let in,"),
            Thief::new(holdings),
            &earlier,
            lists,
        );
    }

    /// Returns the messages below each floor that a user has had with a device list that `counts`.
    fn below_floor(
        &self,
        user: &UserId,
        counts: impl Fn(Option<ListMark>) -> bool,
        lists: &Lists,
    ) -> BTreeSet<MessageId> {
        let is_hidden = |message: &Committed| {
            // A restore can lose an agreement, but the user keeps the keys.
            let lost = self.lost_floors.get(&message.conversation);
            lists.floors.get(&message.conversation).is_some_and(|it| it.hides(message, user, &counts))
                && !lost.is_some_and(|it| it.shows(message, user, &counts))
        };
        self.select(is_hidden)
    }

    fn check_former_device(&mut self, index: usize, lists: &Lists) {
        let (device, user) = (&self.devices[index], user_name(self.devices[index].person));
        // The device is in use, or its user has never signed in.
        let Some(states) = lists.states.get(&user).filter(|_| device.is_off) else { return };
        let mut thief = Thief::new(device.holdings.clone());
        // The device is still listed.
        let Some(withdrawal) = states.withdrawal(&thief.members()) else { return };
        // A device that was retired or renewed keeps the newest secret of the key backup.
        // One that was never listed can have the secrets only from the recovery key.
        let may_have_recovered = withdrawal == 0 && states.0.iter().any(DeviceList::has_recovery_key);
        if states.begins_with_distrust(withdrawal) && !may_have_recovered {
            thief.open_key_backup(&self.wire, &user, states);
        } else {
            thief.user_keys.clear();
        }
        let forbidden = self.select(|message| {
            let mut named =
                lists.named(message.conversation, &user, message.body.key_event().unwrap_or_default());
            named.any(|mark| states.position(mark) >= Some(withdrawal)) || self.phase(message) == Phase::Last
        });
        self.attempt(Check::E2, &format!("the former d{index}"), thief, &forbidden, lists);
    }

    fn check_new_identity(&mut self, index: usize, lists: &Lists) {
        let (device, user) = (&self.devices[index], user_name(self.devices[index].person));
        // The device has inherited keys, or its user has never signed in.
        let Some(states) = lists.states.get(&user).filter(|_| device.began_anew) else { return };
        let thief = Thief::new(device.holdings.clone());
        let members = thief.members();
        let is_own = |mark: ListMark| {
            states.0.iter().any(|list| mark.names(list) && members.iter().any(|member| list.has(member)))
        };
        let forbidden = self.select(|message| {
            let epoch = self.wire.epoch_of(message.conversation, &message.body);
            let marks = epoch.map(SentKeyEvent::marks).unwrap_or_default();
            let first = states.0.iter().position(|list| members.iter().any(|member| list.has(member)));
            let is_former = |mark: ListMark| !is_own(mark) && states.position(mark) < first;
            marks.iter().any(|(named, mark)| *named == user && is_former(*mark))
                && !self.messages.open_histories(message.conversation).contains(&true)
                && ![&lists.floors, &self.lost_floors]
                    .into_iter()
                    .filter_map(|all| all.get(&message.conversation))
                    .any(|floors| {
                        floors.has_agreed(&user, |identity| is_own(ListMark { identity, entry: 1 }))
                    })
        });
        let earlier = self.below_floor(&user, |list| list.is_some_and(is_own), lists);
        let name = format!("the new identity of d{index}");
        self.attempt(Check::I1, &name, Thief::new(device.holdings.clone()), &earlier, lists);
        self.attempt(Check::E2, &name, thief, &forbidden, lists);
    }

    fn check_theft(&mut self, Theft { device, holdings, earlier, known }: Theft, lists: &Lists) {
        let is_re_key = |message: &&Committed| {
            self.messages
                .text(message.id)
                .is_some_and(|text| text.device == device && text.phase == Phase::ReKey)
        };
        let mut re_keyed: BTreeSet<_> =
            self.messages.encrypted().filter(is_re_key).map(|at| at.conversation).collect();
        let keys = Thief::new(holdings.clone()).members();
        let has_new_welcome = |conversation| {
            let mut new = self
                .wire
                .key_log(conversation)
                .filter(|event| !known.contains(&(conversation, event.number)));
            new.any(|event| event.welcomes(&keys))
        };
        re_keyed.retain(|conversation| !has_new_welcome(*conversation));
        let later = self
            .select(|message| self.phase(message) == Phase::Last && re_keyed.contains(&message.conversation));
        let mut earlier = self.select(|message| earlier.contains(&message.id));
        for lost in &self.messages.lost {
            if earlier.remove(&lost.id) {
                self.totals.exceptions.count(Exception::RepeatedAfterTheft);
            }
        }
        let name = format!("the thief of d{device}");
        self.attempt(Check::E2, &name, Thief::new(holdings.clone()), &later, lists);
        let mut thief = Thief::new(holdings);
        (thief.uses_signed_prekeys, thief.searches_exporters) = (false, true);
        self.attempt(Check::E2, &name, thief, &earlier, lists);
    }

    fn phase(&self, message: &Committed) -> Phase {
        self.messages.text(message.id).map(|text| text.phase).unwrap_or_default()
    }

    fn select(&self, is_wanted: impl Fn(&Committed) -> bool) -> BTreeSet<MessageId> {
        self.messages.encrypted().filter(|message| is_wanted(message)).map(|message| message.id).collect()
    }

    fn attempt(
        &mut self,
        check: Check,
        name: &str,
        mut thief: Thief,
        forbidden: &BTreeSet<MessageId>,
        lists: &Lists,
    ) {
        let messages: Vec<_> =
            self.messages.encrypted().filter(|message| forbidden.contains(&message.id)).collect();
        self.totals.attempts += messages.len() as u64;
        for messages in messages.chunk_by(|one, other| one.conversation == other.conversation) {
            let conversation = messages[0].conversation;
            thief.follow(self.wire.key_log(conversation));
            let mut keys = thief.keys(conversation);
            let opens = |message: &&&Committed| {
                let author = lists.states.get(&message.author).and_then(States::newest);
                author.is_some_and(|author| keys.decrypt(message.id, author, &message.body))
            };
            if let Some(message) = messages.iter().find(opens) {
                self.problems.add(check, format!("{name} decrypts {message}"));
            }
        }
    }
}
