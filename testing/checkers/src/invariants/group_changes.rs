//! I29: each change of a group was allowed when it was made. The members and roles that the server returns at the end
//! are the result of all changes.

use std::collections::BTreeMap;

use crate::index::Index;
use crate::record::{Conversation, Device, Fact, User};
use crate::violation::Findings;

/// Members and invited users of a group, each with the role and the `seq` of the last change of the membership.
type Roster = BTreeMap<User, (u8, u64)>;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    for (conversation, group) in &index.groups {
        for (record, problem) in &group.problems {
            findings.add(&[*record], || format!("group {}: {problem}", conversation.0));
        }
    }
    let mut received: BTreeMap<(Device, Conversation), Roster> = BTreeMap::new();
    for (number, record) in index.recording.records.iter().enumerate() {
        match record.fact {
            Fact::RosterMember { group, user, role, since } => {
                received.entry((record.process, group)).or_default().insert(user, (role, since));
            }
            Fact::RosterEnd { group } => {
                let received = received.remove(&(record.process, group)).unwrap_or_default();
                check_roster(index, findings, (number, group), &received);
            }
            _ => {}
        }
    }
}

fn check_roster(
    index: &Index<'_>,
    findings: &mut Findings,
    (record, conversation): (usize, Conversation),
    received: &Roster,
) {
    // If a message of the group is unknown, the result of its changes is unknown, too.
    let Some(group) = index.groups.get(&conversation).filter(|group| group.is_complete()) else { return };
    let expected: Roster =
        group.memberships.iter().map(|(user, place)| (*user, (place.role, place.since))).collect();
    if *received != expected {
        findings.add(&[record], || {
            format!(
                "the roster of group {} is {received:?}; its changes lead to {expected:?}",
                conversation.0
            )
        });
    }
}

#[cfg(test)]
mod tests {
    use crate::group_change::GroupChange;
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::GroupChanges;

    /// Returns a recording with a group of alice and bob, in which admins may add users.
    fn founded() -> TestRecording {
        TestRecording::new().found("alice/a", "g", 1, &["bob"]).change_seen(
            "bob/b",
            "g",
            1,
            "alice",
            GroupChange::Created,
        )
    }

    #[test]
    fn valid_recordings_pass() {
        let recording = founded();
        let carol = recording.named("carol");
        recording
            .change_seen("bob/b", "g", 2, "alice", GroupChange::Added { user: carol })
            .roster("bob/b", "g", &[("alice", 3, 1), ("bob", 1, 1), ("carol", 1, 2)])
            .must_pass(GroupChanges);
        // Valid: the owner has left. Two members joined with the same message, so the first by name becomes the owner.
        let recording = TestRecording::new().found("alice/a", "g", 1, &["carol", "bob"]).change_seen(
            "bob/b",
            "g",
            1,
            "alice",
            GroupChange::Created,
        );
        let bob = recording.named("bob");
        recording
            .change_seen("bob/b", "g", 2, "alice", GroupChange::Left { successor: Some(bob) })
            .roster("bob/b", "g", &[("bob", 3, 1), ("carol", 1, 1)])
            .must_pass(GroupChanges);
    }

    #[test]
    fn violations_are_found() {
        let carol = founded().named("carol");
        // Bob adds a user, although he is no admin.
        founded()
            .change_seen("alice/a", "g", 2, "bob", GroupChange::Added { user: carol })
            .must_fail(GroupChanges);
        founded()
            .change_seen("alice/a", "g", 2, "alice", GroupChange::Added { user: carol })
            .roster("alice/a", "g", &[("alice", 3, 1), ("bob", 1, 1)])
            .must_fail(GroupChanges);
        founded().roster("alice/a", "g", &[("alice", 3, 1), ("bob", 2, 1)]).must_fail(GroupChanges);
        // The owner has left, and the wrong member becomes the owner.
        let recording = founded();
        let carol = recording.named("carol");
        recording
            .change_seen("alice/a", "g", 2, "alice", GroupChange::Added { user: carol })
            .change_seen("bob/b", "g", 3, "alice", GroupChange::Left { successor: Some(carol) })
            .must_fail(GroupChanges);
    }
}
