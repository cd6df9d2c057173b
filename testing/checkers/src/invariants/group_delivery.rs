//! I31: each member receives all messages of a group in order, from the one by which the user joined to the one by
//! which the user left. A new device gets all of them from the inbox, except those in gaps that it is told of, and
//! reads all of them in the history.

use std::collections::BTreeMap;

use crate::group::Group;
use crate::index::{Index, Reading};
use crate::record::{Conversation, Device, Fact, User};
use crate::violation::Findings;

/// Messages of groups that a new device has received when it read its whole inbox.
#[derive(Default)]
struct Synced {
    /// For each conversation, the offset of each message by `seq`.
    seqs: BTreeMap<Conversation, BTreeMap<u64, u64>>,
    /// Number of inbox entries that the device was told to be deleted.
    gone: u64,
    complete_at: Option<usize>,
}

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    for (device, synced) in syncs(index) {
        // A device that does not have its complete inbox may still get messages.
        let (Some(complete_at), Some(user)) = (synced.complete_at, index.recording.user_of(device)) else {
            continue;
        };
        let nothing = BTreeMap::new();
        // A gap can contain only as many missing entries as it has offsets.
        let mut room = synced.gone;
        for (conversation, group) in &index.groups {
            let seqs = synced.seqs.get(conversation).unwrap_or(&nothing);
            let missing: Vec<u64> =
                group.all(group.delivered.get(&user)).filter(|seq| !seqs.contains_key(seq)).collect();
            if missing.len() as u64 > room {
                findings.add(&[complete_at], || {
                    let device = index.device_name(device);
                    format!("{device} lacks seqs {missing:?} of group {}", conversation.0)
                });
            }
            room = room.saturating_sub(missing.len() as u64);
            let offsets: Vec<u64> = seqs.values().copied().collect();
            if !offsets.is_sorted() {
                findings.add(&[complete_at], || {
                    let device = index.device_name(device);
                    format!("{device} has the messages of group {} out of order", conversation.0)
                });
            }
        }
    }
    let complete = index.readings.iter().filter(|reading| reading.complete);
    for reading in complete {
        // Only readings by new devices are checked. Other devices may have read while the group was still changing.
        let is_fresh = index.recording.is_fresh(index.recording.records[reading.invoked].process);
        if let Some(group) = index.groups.get(&reading.conversation).filter(|_| is_fresh) {
            check_reading(index, findings, (reading, reading.reader), group);
        }
    }
}

fn check_reading(
    index: &Index<'_>,
    findings: &mut Findings,
    (reading, user): (&Reading, User),
    group: &Group,
) {
    let mut read: Vec<u64> = reading.rows.iter().map(|(_, seen)| seen.seq).collect();
    read.sort_unstable();
    let readable: Vec<u64> = group.all(group.readable.get(&user)).collect();
    if read != readable {
        findings.add(&[reading.invoked], || {
            let name = index.recording.user_name(user).map_or("?", |name| name.as_str());
            let group = reading.conversation.0;
            format!("{name} reads seqs {read:?} of group {group}, and may read {readable:?}")
        });
    }
}

fn syncs(index: &Index<'_>) -> BTreeMap<Device, Synced> {
    let mut syncs: BTreeMap<Device, Synced> = BTreeMap::new();
    for (number, record) in index.recording.records.iter().enumerate() {
        if !index.recording.is_fresh(record.process) {
            continue;
        }
        let synced = syncs.entry(record.process).or_default();
        match record.fact {
            Fact::Delivered(seen) if synced.complete_at.is_none() => {
                synced.seqs.entry(seen.conversation).or_default().insert(seen.seq, seen.offset);
            }
            Fact::Gap { first, last } => synced.gone += (last + 1).saturating_sub(first),
            Fact::InboxComplete => synced.complete_at = Some(number),
            _ => {}
        }
    }
    syncs
}

#[cfg(test)]
mod tests {
    use crate::group_change::GroupChange;
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::GroupDelivery;

    /// Returns a recording with a group in which bob is a member from message 1 to 3. Message 4 follows.
    fn sample_group() -> TestRecording {
        let recording = TestRecording::new().found("alice/a", "g", 1, &["bob"]);
        let bob = recording.named("bob");
        recording
            .change_seen("alice/a", "g", 1, "alice", GroupChange::Created)
            .change_seen("alice/a", "g", 2, "alice", GroupChange::Described)
            .change_seen("alice/a", "g", 3, "alice", GroupChange::Removed { user: bob })
            .change_seen("alice/a", "g", 4, "alice", GroupChange::Described)
    }

    fn synced(seqs: &[u64]) -> TestRecording {
        let recording = sample_group();
        let bob = recording.named("bob");
        let change = |seq| match seq {
            1 => GroupChange::Created,
            3 => GroupChange::Removed { user: bob },
            _ => GroupChange::Described,
        };
        seqs.iter().fold(recording, |recording, seq| {
            recording.change_seen("bob/fresh", "g", *seq, "alice", change(*seq))
        })
    }

    #[test]
    fn valid_recordings_pass() {
        synced(&[1, 2, 3])
            .inbox_complete("bob/fresh")
            .page("bob/fresh", "g", &[1, 2, 3])
            .must_pass(GroupDelivery);
        synced(&[2, 3]).gap("bob/fresh", 1, 1).inbox_complete("bob/fresh").must_pass(GroupDelivery);
        // Valid: the device does not have its complete inbox yet.
        synced(&[1]).must_pass(GroupDelivery);
    }

    #[test]
    fn violations_are_found() {
        synced(&[1, 3]).inbox_complete("bob/fresh").must_fail(GroupDelivery);
        synced(&[3]).gap("bob/fresh", 1, 1).inbox_complete("bob/fresh").must_fail(GroupDelivery);
        synced(&[1, 3, 2]).inbox_complete("bob/fresh").must_fail(GroupDelivery);
        synced(&[1, 2, 3])
            .inbox_complete("bob/fresh")
            .page("bob/fresh", "g", &[1, 2])
            .must_fail(GroupDelivery);
    }
}
