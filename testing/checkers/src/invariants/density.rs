//! I5: a complete reading of a direct conversation contains the `seq` numbers 1, 2, 3 and so on, up to the greatest one
//! that any device knew before (for groups see I31). A new device that reads its inbox from the start gets all offsets,
//! except those in gaps that it is told of.

use crate::index::{Index, Reading};
use crate::record::{Device, Fact, SendFact};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    check_readings(index, findings);
    check_syncs(index, findings);
}

fn check_readings(index: &Index<'_>, findings: &mut Findings) {
    let is_direct = |reading: &&Reading| !index.groups.contains_key(&reading.conversation);
    let complete = index.readings.iter().filter(|reading| reading.complete);
    let mut readings = complete.filter(is_direct).collect::<Vec<_>>();
    readings.sort_by_key(|reading| reading.invoked);
    let mut readings = readings.into_iter().peekable();
    // For each conversation, the greatest known `seq` and the index of its record.
    let mut highest = vec![(0, usize::MAX); index.recording.conversations()];
    for (number, record) in index.recording.records.iter().enumerate() {
        while let Some(reading) = readings.next_if(|reading| reading.invoked == number) {
            check_reading(index, findings, reading, &highest);
        }
        let (conversation, seq) = match record.fact {
            Fact::Send(SendFact::Ok { conversation, seq, .. }) => (conversation, seq),
            Fact::Delivered(seen) | Fact::Shown(seen) => (seen.conversation, seen.seq),
            Fact::Listed { conversation, last, .. } => (conversation, last),
            _ => continue,
        };
        if let Some(known) = highest.get_mut(conversation.index())
            && known.0 < seq
        {
            *known = (seq, number);
        }
    }
}

fn check_reading(index: &Index<'_>, findings: &mut Findings, reading: &Reading, highest: &[(u64, usize)]) {
    let mut seqs: Vec<(u64, usize)> = reading.rows.iter().map(|(number, seen)| (seen.seq, *number)).collect();
    seqs.sort_unstable();
    for (expected, (seq, record)) in (1..).zip(&seqs) {
        if *seq != expected {
            findings.add(&[*record], || {
                let reader = index.recording.user_name(reading.reader).map_or("?", |name| name.as_str());
                format!(
                    "{reader} read seq {seq} of conversation {} instead of {expected}",
                    reading.conversation.0
                )
            });
            break;
        }
    }
    let (known, record) = highest.get(reading.conversation.index()).copied().unwrap_or_default();
    if (seqs.len() as u64) < known {
        findings.add(&[record, reading.invoked], || {
            let (conversation, found) = (reading.conversation.0, seqs.len());
            format!("conversation {conversation} went up to seq {known} and reads back up to {found}")
        });
    }
}

fn check_syncs(index: &Index<'_>, findings: &mut Findings) {
    let mut next = vec![1_u64; index.recording.devices()];
    let mut gaps: Vec<Vec<(u64, u64)>> = vec![Vec::new(); index.recording.devices()];
    for record in &index.recording.records {
        if let (Fact::Gap { first, last }, Some(list)) = (record.fact, gaps.get_mut(record.process.index())) {
            list.push((first, last));
        }
    }
    for (number, record) in index.recording.records.iter().enumerate() {
        // This record is not about an inbox entry.
        let Some(offset) = record.fact.offset() else { continue };
        if !index.recording.is_fresh(record.process) {
            continue;
        }
        let (next, gaps) = (&mut next[record.process.index()], &gaps[record.process.index()]);
        if offset > *next && !gaps.contains(&(*next, offset - 1)) {
            let expected = *next;
            findings.add(&[number], || hole(index, record.process, expected, offset));
        }
        *next = (offset + 1).max(*next);
    }
}

fn hole(index: &Index<'_>, device: Device, expected: u64, found: u64) -> String {
    format!(
        "{} synced offset {found} after {}, and no such gap was reported",
        index.device_name(device),
        expected - 1
    )
}

#[cfg(test)]
mod tests {
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Density;

    fn sent() -> TestRecording {
        TestRecording::new().send("alice/a", "m1", "bob").send("alice/a", "m2", "bob").ok("alice/a", "m2", 2)
    }

    #[test]
    fn valid_recordings_pass() {
        // Valid: messages are read in any order, a message has no outcome, and missing offsets are reported as a gap.
        sent().read("bob/b", "alice", &[("m2", 2), ("m1", 1)]).must_pass(Density);
        sent().gap("bob/fresh", 1, 1).delivered("bob/fresh", "m2", 2, 2).must_pass(Density);
        sent().delivered("bob/fresh", "m1", 1, 1).delivered("bob/fresh", "m1", 1, 1).must_pass(Density);
    }

    #[test]
    fn violations_are_found() {
        sent().read("bob/b", "alice", &[("m2", 2)]).must_fail(Density);
        sent().read("bob/b", "alice", &[("m1", 1)]).must_fail(Density);
        sent().listed("bob/b", "alice", 3).read("bob/b", "alice", &[("m1", 1), ("m2", 2)]).must_fail(Density);
        sent().delivered("bob/fresh", "m2", 2, 2).must_fail(Density);
        sent().gap("bob/fresh", 1, 2).delivered("bob/fresh", "m2", 4, 2).must_fail(Density);
    }
}
