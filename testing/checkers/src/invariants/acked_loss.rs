//! I1: an acknowledged message is in every complete reading of its conversation that starts later. It is also shown on
//! each device of its recipients that has its complete inbox, unless the server has told the device that the entry was
//! deleted.

use std::collections::BTreeMap;

use crate::group::Group;
use crate::index::{Index, Place, Reading};
use crate::record::{Device, Fact, Message, User};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    check_readings(index, findings);
    check_devices(index, findings);
}

fn check_readings(index: &Index<'_>, findings: &mut Findings) {
    // Only the last complete reading of each member is checked here. The checker `session` compares the earlier ones
    // with it.
    let mut last: BTreeMap<(u32, User), &Reading> = BTreeMap::new();
    for reading in index.readings.iter().filter(|reading| reading.complete) {
        last.insert((reading.conversation.0, reading.reader), reading);
    }
    let mut found: Vec<Vec<Rows>> = vec![Vec::new(); index.recording.conversations()];
    for ((conversation, reader), reading) in last {
        let mut rows: Vec<_> = reading.rows.iter().map(|(_, seen)| (seen.seq, seen.message)).collect();
        rows.sort_unstable();
        if let Some(list) = found.get_mut(conversation as usize) {
            list.push((reading.invoked, reader, rows));
        }
    }
    for (number, send) in index.sends.iter().enumerate() {
        // A message without an acknowledgement may be missing.
        let Some((record, place)) = send.ok else { continue };
        let message = Message(u32::try_from(number).unwrap_or(u32::MAX));
        for (invoked, reader, rows) in found.get(place.conversation.index()).into_iter().flatten() {
            let is_visible = |group: &Group| group.may_read(*reader, place.seq);
            if *invoked > record
                && index.groups.get(&place.conversation).is_none_or(is_visible)
                && rows.binary_search(&(place.seq, message)).is_err()
            {
                findings.add(&[record, *invoked], || {
                    format!("message {} is acknowledged, {place} does not hold it", index.name(message))
                });
            }
        }
    }
}

/// A completed reading of a history: the index of its first record, the reader, and the messages with their `seq`,
/// sorted.
type Rows = (usize, User, Vec<(u64, Message)>);

/// The messages that a device has shown, and the gaps in its inbox that it was told of.
#[derive(Default)]
struct DeviceEntries {
    complete_at: Option<usize>,
    messages: Vec<Message>,
    gaps: Vec<(u64, u64)>,
}

fn check_devices(index: &Index<'_>, findings: &mut Findings) {
    let (devices, offsets) = collect(index);
    let acked = index.acked_by_user();
    for (number, held) in devices.iter().enumerate() {
        let device = Device(u32::try_from(number).unwrap_or(u32::MAX));
        // A device that does not have its complete inbox may still get messages.
        let (Some(complete_at), Some(user)) = (held.complete_at, index.recording.user_of(device)) else {
            continue;
        };
        let list = acked.get(user.index()).map(Vec::as_slice).unwrap_or_default();
        check_device(index, findings, (device, user, complete_at), held, list, &offsets);
    }
}

fn check_device(
    index: &Index<'_>,
    findings: &mut Findings,
    (device, user, complete_at): (Device, User, usize),
    held: &DeviceEntries,
    acked: &[(Message, usize, Place)],
    offsets: &BTreeMap<(User, Message), u64>,
) {
    // A gap can contain only as many missing messages as it has offsets. Messages whose offsets are unknown count as
    // well.
    let mut room: u64 = held.gaps.iter().map(|(first, last)| (last + 1).saturating_sub(*first)).sum();
    for (message, record, place) in acked {
        let own = index.send(*message).invoked.is_some_and(|invoked| invoked.device == device);
        if own || *record > complete_at || held.messages.binary_search(message).is_ok() {
            continue;
        }
        let covered = match offsets.get(&(user, *message)) {
            Some(offset) => held.gaps.iter().any(|(first, last)| (*first..=*last).contains(offset)),
            None => true,
        };
        if covered && room > 0 {
            room -= 1;
            continue;
        }
        findings.add(&[*record, complete_at], || {
            let (name, device) = (index.name(*message), index.device_name(device));
            format!("message {name} ({place}) is acknowledged and never reached {device}")
        });
    }
}

fn collect(index: &Index<'_>) -> (Vec<DeviceEntries>, BTreeMap<(User, Message), u64>) {
    let recording = index.recording;
    let mut devices: Vec<DeviceEntries> =
        std::iter::repeat_with(DeviceEntries::default).take(recording.devices()).collect();
    let mut offsets = BTreeMap::new();
    let has_gaps = recording.records.iter().any(|record| matches!(record.fact, Fact::Gap { .. }));
    for (number, user, record) in recording.of_devices() {
        let held = &mut devices[record.process.index()];
        match record.fact {
            Fact::Shown(seen) => held.messages.push(seen.message),
            Fact::StubDelivered { message } => held.messages.push(message),
            Fact::Delivered(seen) => {
                if recording.is_fresh(record.process) {
                    held.messages.push(seen.message);
                }
                if has_gaps && seen.offset > 0 {
                    offsets.entry((user, seen.message)).or_insert(seen.offset);
                }
            }
            Fact::Gap { first, last } => held.gaps.push((first, last)),
            Fact::InboxComplete => held.complete_at = Some(number),
            _ => {}
        }
    }
    for held in &mut devices {
        held.messages.sort_unstable();
        // A device may report the same gap again after a restart.
        held.gaps.sort_unstable();
        held.gaps.dedup();
    }
    (devices, offsets)
}

#[cfg(test)]
mod tests {
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::AckedLoss;

    fn sent() -> TestRecording {
        TestRecording::new().send("alice/a", "m1", "bob").ok("alice/a", "m1", 1)
    }

    #[test]
    fn valid_recordings_pass() {
        // Valid: a message without an outcome is missing, a device does not show its own message, and a message is in a
        // gap.
        sent()
            .send("alice/a", "m2", "bob")
            .info("alice/a", "m2")
            .shown("bob/b", "m1", 1)
            .inbox_complete("bob/b")
            .inbox_complete("alice/a")
            .read("bob/b", "alice", &[("m1", 1)])
            .must_pass(AckedLoss);
        sent().delivered("bob/c", "m1", 1, 1).gap("bob/b", 1, 1).inbox_complete("bob/b").must_pass(AckedLoss);
        // Valid: the device does not have its complete inbox yet.
        sent().gap("bob/b", 2, 9).must_pass(AckedLoss);
        // Valid: a message without an outcome appears late.
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .info("alice/a", "m1")
            .read("bob/b", "alice", &[("m1", 1)])
            .must_pass(AckedLoss);
    }

    #[test]
    fn violations_are_found() {
        sent().inbox_complete("bob/b").must_fail(AckedLoss);
        sent().inbox_complete("alice/other").must_fail(AckedLoss);
        sent().read("bob/b", "alice", &[]).must_fail(AckedLoss);
        sent().read("alice/a", "bob", &[("m9", 1)]).must_fail(AckedLoss);
        // A message is missing that is not in the gap.
        sent().delivered("bob/c", "m1", 1, 1).gap("bob/b", 2, 5).inbox_complete("bob/b").must_fail(AckedLoss);
        // Two messages are missing, but the gap has only one offset.
        sent()
            .send("alice/a", "m2", "bob")
            .ok("alice/a", "m2", 2)
            .gap("bob/b", 1, 1)
            .inbox_complete("bob/b")
            .must_fail(AckedLoss);
    }
}
