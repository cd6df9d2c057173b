//! I10: a device never sees less than before, and sees its own messages. Messages are shown in the order of `seq`.
//! Offsets of the inbox are consecutive, except for gaps that the device is told of. The end of an inbox never moves
//! back. A complete reading of a history contains everything that the reader knew when it started.

use std::collections::BTreeMap;

use crate::index::{Index, Reading};
use crate::record::{Device, Fact, HistoryFact, LoginFact, Seen, SendFact, User};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    check_shown(index, findings);
    check_wire(index, findings);
    check_inbox_end(index, findings);
    check_own_reads(index, findings);
}

fn check_shown(index: &Index<'_>, findings: &mut Findings) {
    let mut last: BTreeMap<_, (u64, usize)> = BTreeMap::new();
    for (number, record) in index.recording.records.iter().enumerate() {
        let Fact::Shown(seen) = record.fact else { continue };
        let before = last.insert((record.process, seen.conversation), (seen.seq, number));
        // This is the first message of the conversation that the device shows.
        let Some((before, at)) = before else { continue };
        if before > seen.seq {
            findings.add(&[at, number], || {
                let device = index.device_name(record.process);
                format!("{device} showed {} after seq {before}", seen.place())
            });
        }
    }
}

/// Checks that no offset is missing within a connection, except in gaps that the device was told of. Offsets may go
/// back, because entries may be sent again.
fn check_wire(index: &Index<'_>, findings: &mut Findings) {
    let mut gaps = BTreeMap::new();
    for record in &index.recording.records {
        if let Fact::Gap { first, last } = record.fact {
            gaps.insert((record.process, first, last), ());
        }
    }
    let mut last: BTreeMap<_, (u64, usize)> = BTreeMap::new();
    for (number, record) in index.recording.records.iter().enumerate() {
        match record.fact {
            Fact::Login(_) => {
                last.remove(&record.process);
            }
            fact => {
                // This record is not about an inbox entry.
                let Some(offset) = fact.offset().filter(|offset| *offset > 0) else { continue };
                let known = last.entry(record.process).or_insert((offset, number));
                let received = |before: u64| gaps.contains_key(&(record.process, before + 1, offset - 1));
                if offset > known.0 + 1 && !received(known.0) {
                    let (before, at) = *known;
                    findings.add(&[at, number], || {
                        let device = index.device_name(record.process);
                        format!("{device} got offset {offset} after {before} in one connection")
                    });
                }
                *known = (*known).max((offset, number));
            }
        }
    }
}

/// Checks that the end of the inbox that the server reports at a login is not before an entry that the user's devices
/// have seen.
fn check_inbox_end(index: &Index<'_>, findings: &mut Findings) {
    let mut highest: BTreeMap<User, (u64, usize)> = BTreeMap::new();
    // The greatest offset that the user's devices knew when a login started. Other devices may receive later entries
    // before the answer arrives.
    let mut begun: BTreeMap<Device, (u64, usize)> = BTreeMap::new();
    for (number, user, record) in index.recording.of_devices() {
        let known = highest.entry(user).or_default();
        match record.fact {
            Fact::Delivered(Seen { offset, .. }) | Fact::Noticed { offset, .. } => {
                *known = (*known).max((offset, number));
            }
            Fact::Login(LoginFact::Invoke { .. }) => {
                begun.insert(record.process, *known);
            }
            Fact::Login(LoginFact::Ok { last, .. }) => {
                let (before, at) = begun.remove(&record.process).unwrap_or_default();
                if last < before {
                    findings.add(&[at, number], || {
                        let device = index.device_name(record.process);
                        format!("the inbox of {device} ended at {before} and now ends at {last}")
                    });
                }
                *known = (*known).max((last, number));
            }
            _ => {}
        }
    }
}

fn check_own_reads(index: &Index<'_>, findings: &mut Findings) {
    let mut readings = BTreeMap::new();
    // Readings of groups are not checked here, because a user may know of messages that the user may not read.
    let is_direct = |reading: &&Reading| !index.groups.contains_key(&reading.conversation);
    for reading in index.readings.iter().filter(|reading| reading.complete).filter(is_direct) {
        readings.insert(reading.invoked, reading);
    }
    let mut known: BTreeMap<_, (u64, usize)> = BTreeMap::new();
    for (number, user, record) in index.recording.of_devices() {
        let (conversation, seq) = match record.fact {
            Fact::Send(SendFact::Ok { conversation, seq, .. }) => (conversation, seq),
            Fact::Delivered(seen) | Fact::Shown(seen) => (seen.conversation, seen.seq),
            Fact::History(HistoryFact::Invoke { .. }) => {
                // The reading was not completed, or the conversation is a group.
                let Some(reading) = readings.get(&number) else { continue };
                let read = reading.rows.iter().map(|(_, seen)| seen.seq).max().unwrap_or_default();
                let (before, at) = known.get(&(user, reading.conversation)).copied().unwrap_or_default();
                if read < before {
                    findings.add(&[at, number], || {
                        let device = index.device_name(record.process);
                        format!("{device} knew of seq {before} and read back only up to {read}")
                    });
                }
                continue;
            }
            _ => continue,
        };
        let entry = known.entry((user, conversation)).or_default();
        *entry = (*entry).max((seq, number));
    }
}

#[cfg(test)]
mod tests {
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Session;

    fn sent() -> TestRecording {
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .send("alice/a", "m2", "bob")
            .send("alice/a", "m3", "bob")
    }

    #[test]
    fn valid_recordings_pass() {
        // Valid: offsets start again after a reconnect, an entry is sent again, and a gap is reported after the entry
        // that follows it.
        sent()
            .login("bob/b", 1, 0, 2)
            .delivered("bob/b", "m1", 1, 1)
            .delivered("bob/b", "m2", 2, 2)
            .login("bob/b", 2, 0, 2)
            .delivered("bob/b", "m1", 1, 1)
            .delivered("bob/b", "m2", 2, 2)
            .delivered("bob/b", "m2", 2, 2)
            .delivered("bob/b", "m3", 5, 3)
            .gap("bob/b", 3, 4)
            .must_pass(Session);
        // Valid: the message is acknowledged while the history is being read.
        sent()
            .read_begin("alice/a", "bob")
            .ok("alice/a", "m1", 1)
            .read_end("alice/a", "bob", &[])
            .must_pass(Session);
    }

    #[test]
    fn violations_are_found() {
        sent().shown("bob/b", "m2", 2).shown("bob/b", "m1", 1).must_fail(Session);
        sent().delivered("bob/b", "m1", 1, 1).delivered("bob/b", "m3", 3, 3).must_fail(Session);
        sent()
            .delivered("bob/b", "m1", 1, 1)
            .gap("bob/b", 2, 3)
            .delivered("bob/b", "m3", 5, 3)
            .must_fail(Session);
        sent().delivered("bob/b", "m1", 1, 1).login("bob/other", 1, 0, 0).must_fail(Session);
        sent().ok("alice/a", "m1", 1).read("alice/a", "bob", &[]).must_fail(Session);
        sent().shown("bob/b", "m2", 2).read("bob/b", "alice", &[("m1", 1)]).must_fail(Session);
    }
}
