//! Tables that several checkers need. They are computed once per recording.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::attempts::{Attempt, attempts};
use crate::group::{Group, KnownMessage};
use crate::record::{
    Conversation, Device, Fact, HistoryFact, Message, MessageTarget, Observation, Seen, SendFact, User,
};
use crate::recording::Recording;

/// A recording with tables for quick access.
pub(crate) struct Index<'h> {
    pub(crate) recording: &'h Recording,
    /// For each message, the records about sending it. They are empty if no device has sent the message.
    pub(crate) sends: Vec<Send>,
    /// Conversation and `seq` of each message, from the first record that contains them. `None` if no record does.
    pub(crate) places: Vec<Option<Place>>,
    /// State of each group after all recorded changes.
    pub(crate) groups: BTreeMap<Conversation, Group>,
    /// The two members of each direct conversation, in ascending order.
    pub(crate) pairs: BTreeMap<Conversation, (User, User)>,
    /// For each conversation, the author of each message by `seq`.
    pub(crate) authors: BTreeMap<Conversation, BTreeMap<u64, User>>,
    /// Places of the quiet messages.
    quiet: BTreeSet<Place>,
    /// All requests that change a user's own state.
    pub(crate) attempts: Vec<Attempt>,
    /// All reads of conversation histories, in the order in which they ended.
    pub(crate) readings: Vec<Reading>,
}

/// The records about sending one message.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Send {
    pub(crate) invoked: Option<Invoked>,
    /// Index of the record with the acknowledgement, and the place that the server has given the message.
    pub(crate) ok: Option<(usize, Place)>,
    /// Index of the record with the final refusal, and its error code.
    pub(crate) failed: Option<(usize, u16)>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Invoked {
    pub(crate) device: Device,
    pub(crate) from: User,
    pub(crate) to: MessageTarget,
    pub(crate) body: u64,
}

/// Place of a message: its conversation and its `seq`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Place {
    pub(crate) conversation: Conversation,
    pub(crate) seq: u64,
}

/// A device's reading of a conversation's history.
#[derive(Clone, Debug)]
pub(crate) struct Reading {
    pub(crate) invoked: usize,
    pub(crate) reader: User,
    pub(crate) conversation: Conversation,
    pub(crate) complete: bool,
    /// The messages that the device has read, in the order in which they arrived, each with the index of its record.
    pub(crate) rows: Vec<(usize, Seen)>,
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "seq {} of conversation {}", self.seq, self.conversation.0)
    }
}

impl<'h> Index<'h> {
    pub(crate) fn of(recording: &'h Recording) -> Self {
        let mut index = Self {
            recording,
            sends: vec![Send::default(); recording.messages()],
            places: vec![None; recording.messages()],
            groups: BTreeMap::new(),
            pairs: BTreeMap::new(),
            authors: BTreeMap::new(),
            quiet: BTreeSet::new(),
            attempts: attempts(recording),
            readings: Vec::new(),
        };
        for (number, user, record) in recording.of_devices() {
            if let Fact::Send(fact) = record.fact {
                index.take_send(number, (record.process, user), fact);
            }
        }
        index.take_places();
        index.take_readings();
        index.take_groups();
        index.take_authors();
        index.take_quiet();
        index
    }

    pub(crate) fn send(&self, message: Message) -> Send {
        self.sends.get(message.index()).copied().unwrap_or_default()
    }

    pub(crate) fn place(&self, message: Message) -> Option<Place> {
        self.places.get(message.index()).copied().flatten()
    }

    /// Returns all records in which a device has got a message: delivered, shown to the user, or read in the history.
    pub(crate) fn sightings(&self) -> impl Iterator<Item = (usize, User, Device, Seen)> + '_ {
        self.recording.records.iter().enumerate().filter_map(|(number, record)| {
            let seen = match record.fact {
                Fact::Delivered(seen) | Fact::Shown(seen) | Fact::History(HistoryFact::Row { seen, .. }) => {
                    seen
                }
                _ => return None,
            };
            Some((number, self.recording.user_of(record.process)?, record.process, seen))
        })
    }

    /// Returns for each user the acknowledged messages that must be in the user's inbox, each with the index of the
    /// record with the acknowledgement.
    pub(crate) fn acked_by_user(&self) -> Vec<Vec<(Message, usize, Place)>> {
        let mut lists = vec![Vec::new(); self.recording.users()];
        for (number, send) in self.sends.iter().enumerate() {
            // A message without an acknowledgement may be missing in an inbox.
            let (Some(invoked), Some((record, place))) = (send.invoked, send.ok) else { continue };
            let message = Message(u32::try_from(number).unwrap_or(u32::MAX));
            for user in self.inboxes(&invoked, place.seq) {
                if let Some(list) = lists.get_mut(user.index()) {
                    list.push((message, record, place));
                }
            }
        }
        lists
    }

    /// Returns the users whose inboxes must contain a message: both members of a direct conversation, or the recipients
    /// in a group.
    pub(crate) fn inboxes(&self, invoked: &Invoked, seq: u64) -> Vec<User> {
        match invoked.to {
            MessageTarget::User(to) if to == invoked.from => vec![to],
            MessageTarget::User(to) => vec![to, invoked.from],
            MessageTarget::Group(group) => {
                self.groups.get(&group).map(|group| group.recipients(seq).collect()).unwrap_or_default()
            }
        }
    }

    /// Returns `true` if the message is a change of a group, and not written by a user.
    pub(crate) fn is_change(&self, message: Message) -> bool {
        self.send(message).invoked.is_some_and(|invoked| self.recording.group_change(invoked.body).is_some())
    }

    pub(crate) fn is_quiet(&self, conversation: Conversation, seq: u64) -> bool {
        self.quiet.contains(&Place { conversation, seq })
    }

    /// Returns the id of a message in hexadecimal digits, for descriptions of violations.
    pub(crate) fn name(&self, message: Message) -> String {
        let id = self.recording.message_id(message).unwrap_or_default();
        id.iter().map(|byte| format!("{byte:02x}")).collect()
    }

    pub(crate) fn device_name(&self, device: Device) -> String {
        match self.recording.device_info(device) {
            Some(info) => {
                let user = self.recording.user_name(info.user).map_or("?", |name| name.as_str());
                format!("{user}/{}", info.name)
            }
            None => "nobody".to_owned(),
        }
    }

    fn take_send(&mut self, number: usize, (device, from): (Device, User), fact: SendFact) {
        match fact {
            SendFact::Invoke { message, to, body } => {
                if let Some(send) = self.sends.get_mut(message.index()) {
                    send.invoked.get_or_insert(Invoked { device, from, to, body });
                }
            }
            SendFact::Ok { message, conversation, seq, .. } => {
                if let Some(send) = self.sends.get_mut(message.index()) {
                    send.ok.get_or_insert((number, Place { conversation, seq }));
                }
            }
            SendFact::Fail { message, code } => {
                if let Some(send) = self.sends.get_mut(message.index()) {
                    send.failed.get_or_insert((number, code));
                }
            }
            SendFact::Info { .. } | SendFact::Nothing { .. } => {}
        }
    }

    fn take_places(&mut self) {
        let mut found: Vec<(Message, Place)> = Vec::new();
        for (number, send) in self.sends.iter().enumerate() {
            if let Some((_, place)) = send.ok {
                found.push((Message(u32::try_from(number).unwrap_or(u32::MAX)), place));
            }
        }
        found.extend(self.sightings().map(|(_, _, _, seen)| (seen.message, seen.place())));
        for (message, place) in found {
            if let Some(known) = self.places.get_mut(message.index()) {
                known.get_or_insert(place);
            }
        }
    }

    fn take_groups(&mut self) {
        let mut founded = BTreeMap::new();
        let mut stored: BTreeMap<Conversation, BTreeSet<User>> = BTreeMap::new();
        for record in &self.recording.records {
            match record.fact {
                Fact::GroupCreation { message, group, policy } => {
                    founded.insert(message, group);
                    let founding = &mut self.groups.entry(group).or_default().creation;
                    (founding.message, founding.policy) = (Some(message), policy);
                }
                Fact::InitialMember { message, user } => {
                    let group = founded.get(&message).and_then(|group| self.groups.get_mut(group));
                    group.into_iter().for_each(|group| group.creation.founders.push(user));
                }
                Fact::Observed(Observation::Durable { conversation, seq, .. }) => {
                    let group = self.groups.get_mut(&conversation);
                    group.into_iter().for_each(|group| group.last_durable = group.last_durable.max(seq));
                }
                Fact::Observed(Observation::Founded { group, user }) => {
                    stored.entry(group).or_default().insert(user);
                }
                _ => {}
            }
        }
        let mut groups = std::mem::take(&mut self.groups);
        for (conversation, group) in &mut groups {
            // A recorder that cannot see the server's log leaves the request as it is.
            let Some(stored) = stored.get(conversation) else { continue };
            let creation = &mut group.creation;
            creation.left_out = creation.founders.extract_if(.., |user| !stored.contains(user)).collect();
        }
        for (record, _, _, seen) in self.sightings() {
            // The conversation is a direct one, so it has no group.
            let Some(group) = groups.get_mut(&seen.conversation) else { continue };
            let Seen { message, from: author, body, .. } = seen;
            let known =
                group.messages.entry(seen.seq).or_insert(KnownMessage { record, message, author, body });
            known.body = known.body.max(body);
        }
        groups.values_mut().for_each(|group| group.replay(self.recording));
        self.groups = groups;
    }

    fn take_authors(&mut self) {
        for (send, place) in self.sends.iter().zip(&self.places) {
            // Without a record of sending or a place, the tables have no entry for this message.
            let (Some(send), Some(place)) = (send.invoked, place) else { continue };
            if let Some(to) = send.recipient() {
                self.pairs.insert(place.conversation, (send.from.min(to), send.from.max(to)));
            }
            self.authors.entry(place.conversation).or_default().insert(place.seq, send.from);
        }
    }

    fn take_quiet(&mut self) {
        for record in &self.recording.records {
            if let Fact::Observed(Observation::QuietMessage { message }) = record.fact
                && let Some(place) = self.place(message)
            {
                self.quiet.insert(place);
            }
        }
    }

    fn take_readings(&mut self) {
        let mut open: BTreeMap<(Device, u32), Reading> = BTreeMap::new();
        for (number, reader, record) in self.recording.of_devices() {
            let Fact::History(fact) = record.fact else { continue };
            match fact {
                HistoryFact::Invoke { reading, .. } => {
                    let conversation = Conversation(u32::MAX);
                    let (invoked, complete, rows) = (number, false, Vec::new());
                    let fresh = Reading { invoked, reader, conversation, complete, rows };
                    open.insert((record.process, reading), fresh);
                }
                HistoryFact::Row { reading, seen } => {
                    if let Some(reading) = open.get_mut(&(record.process, reading)) {
                        reading.rows.push((number, seen));
                    }
                }
                HistoryFact::Ok { reading, conversation, complete } => {
                    if let Some(reading) = open.remove(&(record.process, reading)) {
                        self.readings.push(Reading { conversation, complete, ..reading });
                    }
                }
                HistoryFact::Fail { reading, .. } => {
                    open.remove(&(record.process, reading));
                }
            }
        }
    }
}

impl Invoked {
    /// Returns the recipient of a direct message, or `None` if the message was sent to a group.
    pub(crate) fn recipient(&self) -> Option<User> {
        if let MessageTarget::User(user) = self.to { Some(user) } else { None }
    }
}

impl Seen {
    pub(crate) const fn place(&self) -> Place {
        Place { conversation: self.conversation, seq: self.seq }
    }
}
