//! I6: all members see the messages of a conversation in the same order. It is the order in its history, or that of
//! `seq` if no device has read the history.

use std::collections::BTreeMap;

use crate::index::Index;
use crate::record::Fact;
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    let ranks = ranks(index);
    let mut last = BTreeMap::new();
    for (number, record) in index.recording.records.iter().enumerate() {
        let Fact::Shown(seen) = record.fact else { continue };
        // The order of this message is unknown, because no record contains its `seq`.
        let Some(rank) = ranks.get(seen.message.index()).copied().flatten() else { continue };
        let (before, at) =
            last.insert((record.process, seen.conversation), (rank, number)).unwrap_or_default();
        if before > rank {
            findings.add(&[at, number], || {
                let (name, device) = (index.name(seen.message), index.device_name(record.process));
                format!("{device} showed message {name} after a message that follows it for others")
            });
        }
    }
    check_readings(index, findings, &ranks);
}

/// Checks that all readings of a history have the same order as the last one.
fn check_readings(index: &Index<'_>, findings: &mut Findings, ranks: &[Option<u64>]) {
    for reading in &index.readings {
        let mut rows = reading.rows.clone();
        rows.sort_by_key(|(_, seen)| seen.seq);
        for pair in rows.windows(2) {
            let [one, other] = [&pair[0], &pair[1]]
                .map(|(_, seen)| ranks.get(seen.message.index()).copied().flatten().unwrap_or_default());
            if one > other && other > 0 {
                findings.add(&[pair[0].0, pair[1].0], || {
                    format!("two readings of conversation {} differ in order", reading.conversation.0)
                });
            }
        }
    }
}

fn ranks(index: &Index<'_>) -> Vec<Option<u64>> {
    let mut ranks: Vec<_> = index.places.iter().map(|place| place.map(|place| place.seq)).collect();
    for reading in index.readings.iter().filter(|reading| reading.complete) {
        for (_, seen) in &reading.rows {
            if let Some(rank) = ranks.get_mut(seen.message.index()) {
                *rank = Some(seen.seq);
            }
        }
    }
    ranks
}

#[cfg(test)]
mod tests {
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::CommonOrder;

    fn sent() -> TestRecording {
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .send("bob/b", "m2", "alice")
            .send("alice/a", "m3", "bob")
    }

    #[test]
    fn valid_recordings_pass() {
        // Valid: a device does not show its own messages, and messages of other conversations come in between.
        sent()
            .send("carol/c", "n1", "bob")
            .shown("bob/b", "m1", 1)
            .shown("bob/b", "n1", 1)
            .shown("bob/b", "m3", 3)
            .shown("alice/a", "m2", 2)
            .must_pass(CommonOrder);
    }

    #[test]
    fn violations_are_found() {
        sent()
            .shown("bob/b", "m1", 1)
            .shown("bob/b", "m3", 3)
            .shown("bob/c", "m3", 3)
            .shown("bob/c", "m1", 1)
            .must_fail(CommonOrder);
        // The device reports a wrong `seq` for each message, but the history shows the right order.
        sent()
            .shown("bob/b", "m3", 1)
            .shown("bob/b", "m1", 2)
            .read("alice/a", "bob", &[("m1", 1), ("m2", 2), ("m3", 3)])
            .must_fail(CommonOrder);
        sent()
            .read("alice/a", "bob", &[("m2", 1), ("m1", 2)])
            .read("bob/b", "alice", &[("m1", 1), ("m2", 2)])
            .must_fail(CommonOrder);
    }
}
