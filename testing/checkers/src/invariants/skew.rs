//! I26: even with wrong clocks, the server accepts no message whose id is dated too far in the future, or so far back
//! that a retry could not be recognised. The other checkers verify order and duplicates on recordings with wrong
//! clocks.

use iris_types::limits::{DEDUP_WINDOW_MS, ID_AHEAD_MS_MAX};

use crate::index::Index;
use crate::record::{Fact, SendFact};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    for (number, record) in index.recording.records.iter().enumerate() {
        let Fact::Send(SendFact::Ok { message, sent_at, .. }) = record.fact else { continue };
        if sent_at == 0 {
            continue;
        }
        let minted = minted(index.recording.message_id(message).unwrap_or_default());
        if minted > sent_at + ID_AHEAD_MS_MAX || minted + DEDUP_WINDOW_MS < sent_at {
            findings.add(&[number], || {
                format!("message {} is dated {minted} and was committed at {sent_at}", index.name(message))
            });
        }
    }
}

/// Returns the time in a message id, which is a UUID version 7, in milliseconds.
fn minted(id: [u8; 16]) -> u64 {
    id[..6].iter().fold(0, |millis, byte| millis << 8 | u64::from(*byte))
}

#[cfg(test)]
mod tests {
    use iris_types::limits::DEDUP_WINDOW_MS;

    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Skew;

    #[test]
    fn valid_recordings_pass() {
        // Valid: the ids are dated 0, and the clock is set back between two commits, so the later message has the
        // earlier time.
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .ok_at("alice/a", "m1", 1, DEDUP_WINDOW_MS)
            .send("alice/a", "m2", "bob")
            .ok_at("alice/a", "m2", 2, 5)
            .must_pass(Skew);
    }

    #[test]
    fn violations_are_found() {
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .ok_at("alice/a", "m1", 1, DEDUP_WINDOW_MS + 1)
            .must_fail(Skew);
    }

    #[test]
    fn id_dated_in_the_future_is_a_violation() {
        let ahead = iris_types::MessageId::from_parts(iris_types::Timestamp(400_000), [0; 10]);
        let mut recording = TestRecording::new().send("alice/a", "m1", "bob");
        let message = recording.recording.message_bytes(ahead.to_bytes(), None);
        let fact = crate::record::SendFact::Ok {
            message,
            conversation: crate::record::Conversation(0),
            seq: 1,
            sent_at: 99_999,
        };
        recording.recording.push(0, crate::record::Device(0), 0, crate::record::Fact::Send(fact));
        recording.must_fail(Skew);
    }
}
