//! Checks G3. With an honest server and default settings, nothing that users do with their devices causes a question or a
//! mark, each reset causes one line in a chat, and every text of a lost device is marked. `events.rs` reports the alarms.

use iris_client_core::{
    ClientEvent, ConversationEncryption, EncryptionEvent, EncryptionFailure, EncryptionQuery, KeyChange,
    Query, WaitReason,
};
use iris_e2ee::{DeviceKey, DeviceList, ListMark};
use iris_types::{BodyKind, ConversationId, DeviceId, MessageId, Target, Timestamp, UserId};

use super::exceptions::Exception;
use super::holdings::Kind;
use super::messages::Committed;
use super::secrecy::Lists;
use super::swarm::Switch;
use super::{Calm, Check, Scenario};
use crate::device::user_name;
use crate::world::World;

impl World {
    pub(crate) fn note_key_changes(&mut self, index: usize, notice: &ClientEvent) {
        if let ClientEvent::KeysChanged { with, changes, .. } = notice {
            let conversation = with.conversation(&self.devices[index].user);
            self.encryption.calm.lines.insert((index, conversation), changes.clone());
        }
    }

    /// Lets the user of a strict device look at the members when it asks. Any other question is a failure, unless the server
    /// attacks.
    pub(super) fn check_question(&mut self, index: usize, event: &EncryptionEvent, asked: Option<&Query>) {
        let is_strict = self.encryption.choices.is_strict();
        match event {
            EncryptionEvent::SendWaits { to, reason: WaitReason::Unconfirmed { .. }, .. } if is_strict => {
                self.ask_at_once(index, EncryptionQuery::Conversation { with: to.clone() });
            }
            EncryptionEvent::Conversation { state, .. } if is_strict => self.confirm_members(index, state),
            // An agreement holds for the identity that its user has seen, and another one can follow at any time.
            EncryptionEvent::Failed { failure: EncryptionFailure::SafetyNumberChanged, .. }
                if asked.is_some_and(|query| self.encryption.may_be_outdated(query)) =>
            {
                self.encryption.totals.exceptions.count(Exception::AgreementOutdated);
            }
            EncryptionEvent::SendWaits {
                reason: WaitReason::Unconfirmed { .. } | WaitReason::IdentityChanged { .. },
                ..
            }
            | EncryptionEvent::Failed {
                failure: EncryptionFailure::Unconfirmed | EncryptionFailure::SafetyNumberChanged,
                ..
            } if !is_strict && !self.encryption.attacker.is_active => {
                self.encryption.problems.add(Check::G3, format!("d{index} asks its user: {event:?}"));
            }
            _ => {}
        }
    }

    /// Confirms the members of a group, unless the server's accomplice is among them.
    fn confirm_members(&mut self, index: usize, state: &ConversationEncryption) {
        if let (Target::Group(group), Some(user)) = (&state.with, state.unconfirmed.first())
            && !state.unconfirmed.iter().any(|user| self.encryption.is_accomplice(user))
        {
            self.encryption.totals.confirmations += 1;
            self.ask_at_once(index, EncryptionQuery::Admit { group: *group, user: user.clone() });
        }
    }

    fn ask_at_once(&mut self, index: usize, query: EncryptionQuery) {
        if let Some(core) = &mut self.devices[index].core {
            let _ = core.ask(query);
        }
    }

    /// Returns the query that removes a device. With [`Switch::DatedLosses`], the user had a lost one until the middle of its messages.
    pub(super) fn removal_of(&self, device: DeviceId, is_lost: bool) -> EncryptionQuery {
        let scenario = &self.encryption;
        let written =
            scenario.messages.encrypted().filter(|it| scenario.contents.writers.get(&it.id) == Some(&device));
        let mut times = Vec::from_iter(written.map(|message| message.sent_at));
        times.sort_unstable();
        let known = scenario.calm.lost.get(&device).map(|(_, latest)| *latest);
        match known.or(times.get(times.len() / 2).copied()) {
            Some(since) if is_lost && scenario.has(Switch::DatedLosses) => {
                EncryptionQuery::RemoveLostDevice { device, since }
            }
            _ => EncryptionQuery::RemoveDevice { device, is_lost },
        }
    }

    /// Checks a text that a device has marked although the server is honest.
    pub(super) fn check_mark(&mut self, index: usize, id: MessageId) {
        let scenario = &mut self.encryption;
        if let Some(written) = scenario.messages.text(id)
            && !scenario.versions(id).any(|version| scenario.may_be_lost(version))
        {
            if scenario.messages.encrypted().any(|it| it.id == id && scenario.may_be_marked_blindly(it)) {
                return scenario.totals.exceptions.count(Exception::MarkedBlindly);
            }
            let text = format!("d{index} marks {id} of d{}, which was not lost", written.device);
            scenario.problems.add(Check::G3, text);
        }
    }

    /// Lets every device open all its chats, in which it then shows the lines about changed keys.
    pub(super) fn open_chats(&mut self) -> bool {
        for index in self.encryption.live_devices() {
            for with in self.encryption.messages.targets_of(&self.devices[index].user, false) {
                self.ask_noted(index, EncryptionQuery::Conversation { with });
            }
        }
        self.settle()
    }
}

impl Calm {
    /// Records a query if it reports a lost device.
    pub(super) fn note_loss(&mut self, query: &Query) {
        let (device, since) = match query {
            Query::Encryption(EncryptionQuery::RemoveDevice { device, is_lost: true }) => {
                (device, Timestamp(0))
            }
            Query::Encryption(EncryptionQuery::RemoveLostDevice { device, since }) => (device, *since),
            _ => return,
        };
        let (earliest, latest) = self.lost.entry(device.clone()).or_insert((since, since));
        *earliest = since.min(*earliest);
        *latest = since.max(*latest);
    }
}

impl Scenario {
    /// Checks the marks and the lines in the histories that the devices have read at the end.
    pub(super) fn check_marks_and_lines(&mut self) {
        let lists = self.lists();
        let mut problems = Vec::new();
        for message in self.messages.encrypted() {
            let is_lost = self.is_from_lost_device(message, &lists) && !self.is_deleted(message.id);
            let resets = self.resets_since(message, &lists);
            for index in self.live_devices() {
                let kind = self.devices[index].read.get(&message.id).copied();
                if is_lost && kind == Some(BodyKind::DECRYPTED_TEXT) {
                    problems
                        .push(format!("d{index} does not mark {message}, which a lost device has written"));
                }
                let lines = self.lines_about(index, message.conversation, &message.author);
                let below = lines.filter(|line| line.after >= message.seq).count();
                if kind.is_some_and(BodyKind::is_text) && below < resets {
                    problems.push(format!("d{index} has {below} lines for {resets} resets below {message}"));
                }
            }
        }
        for (index, conversation) in self.calm.lines.keys() {
            for user in (0..self.people.len()).map(user_name) {
                let lines = self.lines_about(*index, *conversation, &user).count();
                let swaps = usize::from(self.newcomer.swapped.as_ref() == Some(&user));
                if lines > identities(&lists, &user).len().saturating_sub(1) + swaps {
                    problems
                        .push(format!("d{index} has more lines about {user} than resets in {conversation}"));
                }
            }
        }
        for problem in problems {
            self.problems.add(Check::G3, problem);
        }
    }

    /// Returns `true` for an agreement to a user who has started over more than once.
    fn may_be_outdated(&self, query: &Query) -> bool {
        matches!(query, Query::Encryption(EncryptionQuery::Agree { user, .. }) if identities(&self.lists(), user).len() > 2)
    }

    fn lines_about(
        &self,
        index: usize,
        conversation: ConversationId,
        user: &UserId,
    ) -> impl Iterator<Item = &KeyChange> {
        self.calm
            .lines
            .get(&(index, conversation))
            .into_iter()
            .flatten()
            .filter(move |line| line.user == *user)
    }

    /// Returns `true` if a user has reported the device as lost that has written this message, with no date or an earlier one.
    pub(super) fn may_be_lost(&self, id: MessageId) -> bool {
        let dates = self.contents.writers.get(&id).and_then(|name| self.calm.lost.get(name));
        let mut copies =
            self.messages.encrypted().chain(&self.messages.lost).filter(|message| message.id == id);
        dates.is_some_and(|(earliest, _)| {
            *earliest == Timestamp(0) || copies.any(|it| it.sent_at >= *earliest)
        })
    }

    /// Returns `true` if a device can have lost the root key of a message, and its author had lost a device by its time.
    pub(super) fn may_be_marked_blindly(&self, message: &Committed) -> bool {
        let states =
            self.wire.device_lists.get(&message.author).map(|entries| entries.states(&message.author));
        (self.messages.is_from_backup(message) || self.messages.lost.iter().any(|it| it.id == message.id))
            && states.is_some_and(|it| {
                it.0.iter().filter_map(DeviceList::first_loss).any(|since| since <= message.sent_at)
            })
    }

    /// Returns `true` if each key with which the writing device can have signed has left its device list as lost, and the message
    /// is from after the date of that loss.
    pub(super) fn is_from_lost_device(&self, message: &Committed, lists: &Lists) -> bool {
        let dates = self.contents.writers.get(&message.id).and_then(|name| self.calm.lost.get(name));
        let is_spared = dates.is_some_and(|(_, latest)| message.sent_at < *latest);
        let written = self.messages.text(message.id).filter(|written| !written.is_copied && !is_spared);
        written.zip(lists.states.get(&message.author)).is_some_and(|(written, states)| {
            let keys = self.devices[written.device].holdings.parsed(Kind::DeviceKey, DeviceKey::from_stored);
            keys.iter().all(|key| states.0.iter().any(|list| list.has_lost(key.member())))
        })
    }

    /// Returns the number of times that the author has reset the identity since the key epoch of a message.
    fn resets_since(&self, message: &Committed, lists: &Lists) -> usize {
        let marks = self.wire.epoch_of(message.conversation, &message.body).map(|event| event.marks());
        let mark = marks.into_iter().flatten().find(|(user, _)| *user == message.author);
        let identities = identities(lists, &message.author);
        mark.and_then(|(_, mark)| identities.iter().rev().position(|it| *it == mark.identity)).unwrap_or(0)
    }
}

/// Returns a user's identities, the oldest first.
fn identities(lists: &Lists, user: &UserId) -> Vec<[u8; 16]> {
    let states = lists.states.get(user).into_iter().flat_map(|states| &states.0);
    let mut identities: Vec<[u8; 16]> = states.map(|list| ListMark::of(list).identity).collect();
    identities.dedup();
    identities
}
