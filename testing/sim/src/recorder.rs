//! Writes the recording for the checkers. Also keeps the last events as text, for the report about a failed seed.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_checkers::{Conversation, Device, Fact, Message, Observation, Recording, Seen, User};
use iris_types::{Body, ConversationId, LogId, MessageId, UserId};

use crate::removals::Removals;
use crate::trace::Trace;

#[derive(Default)]
pub(crate) struct Recorder {
    pub(crate) recording: Recording,
    pub(crate) trace: Trace,
    /// Simulated time in milliseconds since the start.
    pub(crate) now: u64,
    pub(crate) lines: VecDeque<String>,
    /// Maximum number of events that are kept as text. With 0, none is.
    pub(crate) lines_max: usize,
    pub(crate) logs: BTreeMap<LogId, u32>,
    /// Changes of groups that devices have requested.
    pub(crate) changes: BTreeSet<Message>,
    pub(crate) removals: Removals,
    /// `true` if complete readings of histories are recorded from the frames, and not from the events of applications.
    pub(crate) records_pages: bool,
}

impl Recorder {
    pub(crate) fn fact(&mut self, device: Device, incarnation: u32, fact: Fact) {
        self.trace.take(&(self.now, device.0, fact));
        self.recording.push(self.now, device, incarnation, fact);
        if self.lines_max > 0 {
            let number = self.recording.records.len() - 1;
            self.say(format!("#{number} device {} {fact:?}", device.0));
        }
    }

    pub(crate) fn observe(&mut self, observation: Observation) {
        self.fact(Device::NOBODY, 0, Fact::Observed(observation));
    }

    pub(crate) fn note(&mut self, line: impl FnOnce() -> String) {
        if self.lines_max > 0 {
            self.say(line());
        }
    }

    pub(crate) fn last_lines(self) -> Vec<String> {
        self.lines.into()
    }

    /// Describes a message for the next record. A stub gets the hash of the body that it replaces.
    pub(crate) fn seen(
        &mut self,
        offset: u64,
        (conversation, seq): (ConversationId, u64),
        id: MessageId,
        from: &UserId,
        body: Option<&Body>,
    ) -> Seen {
        let original = body.and_then(|body| self.removals.note_stub(body, self.recording.records.len()));
        Seen {
            offset,
            conversation: self.conversation(conversation),
            seq,
            message: self.message(from, id),
            from: self.user(from),
            body: original.unwrap_or_else(|| body.map_or(0, |body| self.recording.body(body))),
        }
    }

    pub(crate) fn user(&mut self, name: &UserId) -> User {
        self.recording.user(name)
    }

    pub(crate) fn conversation(&mut self, id: ConversationId) -> Conversation {
        self.recording.conversation(id)
    }

    pub(crate) fn message(&mut self, author: &UserId, id: MessageId) -> Message {
        self.recording.message(author, id)
    }

    /// Returns `true` if this is the first attempt to make a change of a group.
    pub(crate) fn is_new_change(&mut self, message: Message) -> bool {
        self.changes.insert(message)
    }

    pub(crate) fn log(&mut self, log: LogId) -> u32 {
        let next = u32::try_from(self.logs.len()).unwrap_or(u32::MAX);
        *self.logs.entry(log).or_insert(next)
    }

    fn say(&mut self, line: String) {
        if self.lines.len() == self.lines_max {
            self.lines.pop_front();
        }
        self.lines.push_back(format!("{:>7} {line}", self.now));
    }
}

pub(crate) fn hash_of(body: &Body) -> u64 {
    iris_checkers::recording::body_hash(body.kind().0, body.bytes())
}
