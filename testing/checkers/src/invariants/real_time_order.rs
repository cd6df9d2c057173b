//! I9: if a message is sent after another one of the same conversation was acknowledged, it has the greater `seq`.

use crate::index::Index;
use crate::record::{Fact, SendFact};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    let mut acked = vec![(0, usize::MAX); index.recording.conversations()];
    for (number, record) in index.recording.records.iter().enumerate() {
        match record.fact {
            Fact::Send(SendFact::Ok { conversation, seq, .. }) => {
                if let Some(highest) = acked.get_mut(conversation.index())
                    && highest.0 < seq
                {
                    *highest = (seq, number);
                }
            }
            Fact::Send(SendFact::Invoke { message, .. }) => {
                // No record contains a `seq` of this message, so it was probably never accepted.
                let Some(place) = index.place(message) else { continue };
                let (seq, at) = acked.get(place.conversation.index()).copied().unwrap_or_default();
                if place.seq <= seq {
                    findings.add(&[at, number], || {
                        let name = index.name(message);
                        format!("message {name} was sent after {seq} was acknowledged and has {place}")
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
    use crate::violation::Invariant::RealTimeOrder;

    #[test]
    fn valid_recordings_pass() {
        // Valid: two messages that are sent at the same time have any order, and other conversations do not matter.
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .send("bob/b", "m2", "alice")
            .ok("bob/b", "m2", 1)
            .ok("alice/a", "m1", 2)
            .send("carol/c", "n1", "bob")
            .ok("carol/c", "n1", 1)
            .must_pass(RealTimeOrder);
    }

    #[test]
    fn violations_are_found() {
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .ok("alice/a", "m1", 2)
            .send("bob/b", "m2", "alice")
            .ok("bob/b", "m2", 1)
            .must_fail(RealTimeOrder);
    }
}
