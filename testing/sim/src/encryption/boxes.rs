//! Checks G1: an acknowledged message is readable without its author, or anybody else.
//!
//! The promise is for each other user who was a member at the commit, unless the acknowledgement has named them as without
//! keys. `delivery.rs` demands that their devices decrypt the message.

use std::collections::BTreeMap;

use iris_client_core::{ClientEvent, Outcome, SettledMessage};
use iris_e2ee::{KeyBackup, UserKeyPair};
use iris_types::{KeyEventNumber, UserId};

use super::device_lists::States;
use super::holdings::Kind;
use super::messages::Committed;
use super::secrecy::Lists;
use super::traffic::SentKeyEvent;
use super::{Check, Scenario};
use crate::device::user_name;
use crate::world::World;

const DAY_MS: u64 = 24 * 3_600_000;
/// Absences in days: beyond the inbox and an idle device, beyond a signed prekey, and beyond a year.
const ABSENCES: [u64; 3] = [31, 50, 400];
/// Simulated time in milliseconds for which the absent user's applications are closed.
const AWAY_MS: u64 = 25_000;

impl Scenario {
    pub(crate) fn note_reach(&mut self, index: usize, notice: &ClientEvent) {
        if let ClientEvent::Reach { number, without_keys, first_keys, .. } = notice {
            // Invitation keys have an invariant of their own.
            let users = without_keys.iter().chain(first_keys.iter().map(|key| &key.user));
            self.promises.named.insert((index, *number), users.cloned().collect());
        }
        // A message that is repeated after a restore reaches those who have keys by then.
        if let ClientEvent::Repeated { entry, .. } = notice
            && self.messages.text(entry.id).is_some_and(|written| written.device == index)
        {
            let promises = &mut self.promises;
            let places = promises.ids.iter().filter(|((device, _), id)| *device == index && **id == entry.id);
            let named = places.filter_map(|(place, _)| promises.named.remove(place)).flatten();
            promises.without_keys.insert(entry.id, named.collect());
        }
    }

    pub(super) fn note_acknowledgement(&mut self, index: usize, settled: &SettledMessage) {
        let named = self.promises.named.remove(&(index, settled.number)).unwrap_or_default();
        if let (Some(id), Outcome::Sent { .. }) = (settled.id, settled.outcome)
            // The acknowledgement can have been on its way while a restore lost the message.
            && (self.messages.lost.iter().all(|it| it.id != id) || self.messages.encrypted().any(|it| it.id == id))
        {
            self.promises.without_keys.entry(id).or_default().extend(named);
        }
    }

    /// Returns `true` if the author's application was told that the user can read the message.
    pub(super) fn is_promised(&self, message: &Committed, user: &UserId) -> bool {
        self.choices.key_backup
            && message.author != *user
            && self.messages.text(message.id).is_some_and(|written| !written.is_copied)
            && self.messages.was_member(message.conversation, user, message.seq)
            && self.promises.without_keys.get(&message.id).is_some_and(|named| !named.contains(user))
    }

    /// Returns `true` if a user has no recovery key, and only devices that are gone have had the secret of a key event's box.
    pub(super) fn has_lost_secret(&self, person: usize, event: &SentKeyEvent) -> bool {
        let opens = |index: &usize| {
            let device = &self.devices[*index];
            let backups = || device.holdings.parsed(Kind::KeyBackup, KeyBackup::from_stored);
            device.person == person && event.own_box(&key_pairs(&backups())).is_some()
        };
        let user = &self.people[person];
        self.choices.swarm.is_some()
            && user.has_lost_keys
            && user.recovery_key.is_none()
            && !self.live_devices().iter().any(opens)
    }

    /// Checks that each promise rests on a box, and that no user is named whose key the writer had to know.
    pub(super) fn check_boxes(&mut self, lists: &Lists) {
        let mut problems = Vec::new();
        for person in 0..self.people.len() {
            let user = user_name(person);
            let backups = self.holdings_of(person).parsed(Kind::KeyBackup, KeyBackup::from_stored);
            let pairs = key_pairs(&backups);
            for message in self.messages.encrypted() {
                let Some(epoch) = self.wire.epoch_of(message.conversation, &message.body) else { continue }; // No device has read it.
                let is_named =
                    self.promises.without_keys.get(&message.id).is_some_and(|it| it.contains(&user));
                if self.is_promised(message, &user) && epoch.own_box(&pairs).is_none() {
                    problems.push(format!("{message} is acknowledged without a box for {user}"));
                } else if is_named && self.has_announced_key(message, &user, lists) {
                    problems.push(format!("{message} names {user}, who had announced a key"));
                }
            }
        }
        problems.into_iter().for_each(|text| self.problems.add(Check::G1, text));
    }

    /// Returns `true` if the user was admitted, and the key log before the message names the user key that is still valid.
    fn has_announced_key(&self, message: &Committed, user: &UserId, lists: &Lists) -> bool {
        let admissions =
            self.wire.epoch_of(message.conversation, &message.body).and_then(|epoch| epoch.admissions());
        let is_admitted =
            admissions.is_some_and(|it| it.users.get(user).is_some_and(|terms| terms.since.is_some()));
        let list = lists.states.get(user).and_then(States::newest);
        let named = message.body.key_event().unwrap_or(KeyEventNumber::ZERO);
        let events = self.wire.key_log(message.conversation).filter(|event| event.number <= named);
        let mut marks = events.flat_map(|event| event.marks()).filter(|(of, _)| of == user);
        is_admitted
            && !self.messages.overlaps.contains(&(message.conversation, user.clone()))
            && list.is_some_and(|list| {
                marks.any(|(_, mark)| {
                    mark.names(list) && list.user_key_entry().is_some_and(|entry| entry <= mark.entry)
                })
            })
    }
}

/// Returns the key pairs of all secrets, each once.
pub(super) fn key_pairs(backups: &[KeyBackup]) -> Vec<UserKeyPair> {
    let pairs = backups.iter().flat_map(KeyBackup::user_key_pairs).map(|pair| (pair.public().tag(), pair));
    pairs.collect::<BTreeMap<_, _>>().into_values().collect()
}

impl World {
    /// Lets a user be away for long while the others write, and destroys all their devices before that user is back.
    pub(super) fn run_absence(&mut self) -> bool {
        self.recorder.note(|| "phase: absence".to_owned());
        let absent = self.random.usize(..self.encryption.people.len());
        let live = self.encryption.live_devices().into_iter();
        let (own, others): (Vec<_>, Vec<_>) =
            live.partition(|at| self.encryption.devices[*at].person == absent);
        for index in own {
            self.crash_device(index, AWAY_MS);
        }
        let back_at = self.now + AWAY_MS;
        self.cut_all_links();
        self.days_ms += ABSENCES[self.random.usize(..ABSENCES.len())] * DAY_MS;
        // The first message can cause a regular re-key, which leaves out idle devices.
        for _ in 0..2 {
            self.pass(self.now + AWAY_MS / 4);
            for &index in &others {
                for to in self.encryption.messages.targets_of(&self.devices[index].user, true) {
                    self.write(index, &to);
                }
            }
        }
        self.pass(back_at - 1);
        others.into_iter().for_each(|index| self.switch_off(index));
        self.pass(back_at + 1);
        self.settle() && self.read_histories() && self.ask_summaries()
    }
}
