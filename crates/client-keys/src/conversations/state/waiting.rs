//! The messages of a conversation that wait for their keys.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::{InboxMessage, KeyEventNumber, MessageId, Monotonic, Seq};

use crate::conversations::halt::{Halt, Step};
use crate::users::Moment;

#[derive(Debug, Default)]
pub(crate) struct WaitingMessages {
    /// The messages. The flag is `true` if the last try has shown that the root key is missing.
    pub(crate) messages: BTreeMap<Seq, (InboxMessage, bool)>,
    pub(crate) bytes: usize,
    /// The last result of `Conversation::keys_expected_from`.
    pub(crate) expected_from: Option<KeyEventNumber>,
    /// The pass over the messages that is under way: the time after which keys have to be read, and the next message.
    pub(crate) pass: Option<(Moment, Seq)>,
    pub(crate) repeat_at: Option<Monotonic>,
    /// The messages that were waiting when a restore was noticed. The application is told once the inbox or the history
    /// brings one again with its text.
    pub(crate) interrupted: BTreeSet<MessageId>,
}

impl WaitingMessages {
    pub(crate) fn len(&self) -> usize {
        self.messages.len()
    }

    /// Returns the number of messages whose keys can still be expected.
    pub(crate) fn expected(&self) -> u64 {
        let is_expected = |(message, lacks_key): &&(InboxMessage, bool)| {
            !lacks_key || is_from(message.body.key_event(), self.expected_from)
        };
        self.messages.values().filter(is_expected).count() as u64
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.messages.is_empty()
    }

    pub(crate) fn has(&self, seq: Seq) -> bool {
        self.messages.contains_key(&seq)
    }

    /// Returns `true` if the message waits, and no try has shown that its root key is missing.
    pub(crate) fn may_have_key(&self, seq: Seq) -> bool {
        self.messages.get(&seq).is_some_and(|(_, lacks_key)| !lacks_key)
    }

    pub(crate) fn seqs(&self) -> impl Iterator<Item = Seq> {
        self.messages.keys().copied()
    }

    pub(crate) const fn is_retrying(&self) -> bool {
        self.pass.is_some()
    }

    pub(crate) fn restore(&mut self, message: Option<InboxMessage>) {
        if let Some(message) = message {
            self.insert(message, false);
            self.retry(Moment::START);
        }
    }

    /// Begins a pass over all messages, with keys that were read after `since`.
    pub(crate) fn retry(&mut self, since: Moment) {
        self.pass = Some((self.pass.map_or(since, |(before, _)| before.max(since)), Seq::ZERO));
    }

    /// Halts until the next repetition, if one is planned.
    pub(crate) fn pause(&self) -> Step {
        self.repeat_at.map_or(Ok(()), |at| Err(Halt::Until(at)))
    }

    pub(crate) fn insert(&mut self, message: InboxMessage, lacks_key: bool) {
        self.remove(message.seq);
        self.bytes += message.body.bytes().len();
        self.messages.insert(message.seq, (message, lacks_key));
    }

    pub(crate) fn remove(&mut self, seq: Seq) {
        self.bytes -= self.messages.remove(&seq).map_or(0, |(message, _)| message.body.bytes().len());
    }
}

/// Returns `true` if a message names the key event `first` or a later one.
pub(crate) fn is_from(named: Option<KeyEventNumber>, first: Option<KeyEventNumber>) -> bool {
    first.is_some() && named >= first
}
