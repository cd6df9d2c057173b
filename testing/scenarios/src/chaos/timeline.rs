//! The times at which messages were sent, acknowledged and shown, from the recording of the clients.

use std::collections::BTreeMap;

use iris_checkers::{Fact, Record, SendFact};

/// Times of the messages that are under way, and the longest waits of the others. All are in milliseconds.
#[derive(Debug, Default)]
pub(super) struct Timeline {
    /// Times at which messages without an answer were sent, by their index. Later messages have greater indexes.
    unanswered: BTreeMap<usize, u64>,
    /// The same for messages that their receiver has not shown.
    unshown: BTreeMap<usize, u64>,
    last_send: u64,
    longest: Waits,
}

/// The longest times from a send to its answer, and to the moment at which the receiver shows it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Waits {
    pub(super) answer_ms: u64,
    pub(super) delivery_ms: u64,
}

impl Timeline {
    pub(super) fn add(&mut self, record: &Record) {
        let waited = |sent: Option<u64>| sent.map_or(0, |sent| record.t - sent);
        match &record.fact {
            Fact::Send(SendFact::Invoke { message, .. }) => {
                self.unanswered.insert(message.index(), record.t);
                self.unshown.insert(message.index(), record.t);
                self.last_send = record.t;
            }
            Fact::Send(SendFact::Ok { message, .. }) => {
                self.longest.answer_ms =
                    self.longest.answer_ms.max(waited(self.unanswered.remove(&message.index())));
            }
            Fact::Send(SendFact::Fail { message, .. }) => {
                self.unanswered.remove(&message.index());
                self.unshown.remove(&message.index());
            }
            Fact::Shown(seen) => {
                self.longest.delivery_ms =
                    self.longest.delivery_ms.max(waited(self.unshown.remove(&seen.message.index())));
            }
            _ => {}
        }
    }

    /// Returns `true` if there are messages from after `time_ms`, and all earlier ones are answered and shown.
    pub(super) fn is_complete_until(&self, time_ms: u64) -> bool {
        let is_later = |open: &BTreeMap<usize, u64>| open.values().next().is_none_or(|sent| *sent > time_ms);
        self.last_send > time_ms && is_later(&self.unanswered) && is_later(&self.unshown)
    }

    /// Returns the longest waits that have ended since the last call.
    pub(super) fn take_longest(&mut self) -> Waits {
        std::mem::take(&mut self.longest)
    }
}

#[cfg(test)]
mod tests {
    use iris_checkers::{Device, Recording, Seen};
    use iris_types::UserId;

    use super::*;

    #[test]
    fn period_is_complete_only_when_its_messages_are_answered_and_shown() -> anyhow::Result<()> {
        let (mut recording, mut timeline) = (Recording::default(), Timeline::default());
        let (name, message, later) =
            (UserId::new("bob")?, recording.unnamed_message(), recording.unnamed_message());
        let conversation =
            recording.conversation(iris_types::Target::from(&name).conversation(&UserId::new("alice")?));
        let from = recording.user(&name);
        for (time_ms, fact, is_complete) in [
            (100, Fact::Send(SendFact::Invoke { message, to: from.into(), body: 1 }), false),
            (300, Fact::Send(SendFact::Invoke { message: later, to: from.into(), body: 2 }), false),
            (400, Fact::Send(SendFact::Ok { message, conversation, seq: 1, sent_at: 0 }), false),
            (900, Fact::Shown(Seen { offset: 1, conversation, seq: 1, message, from, body: 1 }), true),
        ] {
            recording.push(time_ms, Device::NOBODY, 0, fact);
            recording.records.drain(..).for_each(|record| timeline.add(&record));
            assert_eq!(timeline.is_complete_until(200), is_complete, "at {time_ms}");
        }
        assert!(!timeline.is_complete_until(300));
        assert_eq!(timeline.take_longest(), Waits { answer_ms: 300, delivery_ms: 800 });
        Ok(())
    }
}
