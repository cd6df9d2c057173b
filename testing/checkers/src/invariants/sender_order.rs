//! I7: messages that a device sends in one conversation keep their order, even if some are refused or repeated and the
//! device is restarted. Changes of groups are not checked, because a device requests them one by one.
//!
//! A best-effort message that was accepted and has arrived more than once is not checked either: the accepted attempt may
//! have been lost, and later messages do not wait for the other one.

use std::collections::{BTreeMap, BTreeSet};

use crate::index::Index;
use crate::record::{Fact, Message, Observation, SendFact};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    let mut last = BTreeMap::new();
    let unordered = accepted_and_repeated(index);
    for (number, record) in index.recording.records.iter().enumerate() {
        let Fact::Send(SendFact::Invoke { message, .. }) = record.fact else { continue };
        // The message is a change of a group, or no record contains its `seq`.
        let Some(place) = index.place(message).filter(|_| !index.is_change(message)) else { continue };
        if unordered.contains(&message) {
            continue;
        }
        let (before, at) = last.get(&(record.process, place.conversation)).copied().unwrap_or_default();
        if before > place.seq {
            findings.add(&[at, number], || {
                let (name, device) = (index.name(message), index.device_name(record.process));
                format!("{device} sent message {name} later, and it has {place}, before {before}")
            });
        } else {
            last.insert((record.process, place.conversation), (place.seq, number));
        }
    }
}

/// Returns the messages that the server has accepted, and that have arrived more than once.
fn accepted_and_repeated(index: &Index<'_>) -> BTreeSet<Message> {
    let (mut accepted, mut arrived, mut repeated) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for record in &index.recording.records {
        match record.fact {
            Fact::Observed(Observation::Accepted { message }) => accepted.extend([message]),
            Fact::Observed(Observation::Arrived { message }) if !arrived.insert(message) => {
                repeated.extend([message])
            }
            _ => {}
        }
    }
    &accepted & &repeated
}

#[cfg(test)]
mod tests {
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::SenderOrder;

    #[test]
    fn valid_recordings_pass() {
        // Valid: the first message is acknowledged last, one message is refused, another device sends in between, and
        // another conversation has its own order.
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .send("alice/a", "m2", "bob")
            .send("alice/a", "m3", "bob")
            .send("alice/b", "n1", "bob")
            .fail("alice/a", "m2", 300)
            .ok("alice/b", "n1", 1)
            .ok("alice/a", "m3", 3)
            .ok("alice/a", "m1", 2)
            .send("alice/a", "o1", "carol")
            .ok("alice/a", "o1", 1)
            .must_pass(SenderOrder);
    }

    #[test]
    fn accepted_message_may_be_overtaken_only_if_it_was_repeated() {
        let sent =
            || TestRecording::new().send("alice/a", "m1", "bob").send("alice/a", "m2", "bob").arrived("m1");
        let read = |sent: TestRecording| sent.read("bob/b", "alice", &[("m2", 1), ("m1", 2)]);
        read(sent().accepted("m1").arrived("m1")).must_pass(SenderOrder);
        read(sent().accepted("m1")).must_fail(SenderOrder);
        read(sent().arrived("m1")).must_fail(SenderOrder);
    }

    #[test]
    fn violations_are_found() {
        let sent = || TestRecording::new().send("alice/a", "m1", "bob").send("alice/a", "m2", "bob");
        sent().ok("alice/a", "m1", 2).ok("alice/a", "m2", 1).must_fail(SenderOrder);
        // No message was acknowledged, but a reader sees them in the wrong order.
        sent().read("bob/b", "alice", &[("m2", 1), ("m1", 2)]).must_fail(SenderOrder);
    }
}
