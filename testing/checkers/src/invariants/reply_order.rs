//! I8: if a device sends a message after it has shown another one of the same conversation, the message has the greater
//! `seq`.

use std::collections::BTreeMap;

use crate::index::Index;
use crate::record::{Fact, SendFact};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    let mut shown: BTreeMap<_, (u64, usize)> = BTreeMap::new();
    for (number, record) in index.recording.records.iter().enumerate() {
        match record.fact {
            Fact::Shown(seen) => {
                let known = shown.entry((record.process, seen.conversation)).or_default();
                *known = (*known).max((seen.seq, number));
            }
            Fact::Send(SendFact::Invoke { message, .. }) => {
                // No record contains a `seq` of this message, so it was probably never accepted.
                let Some(place) = index.place(message) else { continue };
                // The device has not shown any message of this conversation before.
                let Some((seq, at)) = shown.get(&(record.process, place.conversation)) else { continue };
                if place.seq <= *seq {
                    findings.add(&[*at, number], || {
                        let (name, device) = (index.name(message), index.device_name(record.process));
                        format!("{device} had seen seq {seq} when it sent message {name}, which has {place}")
                    });
                }
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::ReplyOrder;

    #[test]
    fn valid_recordings_pass() {
        // Valid: the message was sent before its device has shown the other one.
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .send("bob/b", "m2", "alice")
            .shown("bob/b", "m1", 2)
            .ok("bob/b", "m2", 1)
            .send("bob/b", "m3", "alice")
            .ok("bob/b", "m3", 3)
            .must_pass(ReplyOrder);
    }

    #[test]
    fn violations_are_found() {
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .shown("bob/b", "m1", 2)
            .send("bob/b", "m2", "alice")
            .shown("alice/a", "m2", 1)
            .must_fail(ReplyOrder);
    }
}
