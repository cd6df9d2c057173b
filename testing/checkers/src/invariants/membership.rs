//! I30: a user sees only the messages of a group from the periods of membership, and the changes that concern the user.
//! This holds for inboxes and for the history. The list of conversations shows the right membership.

use crate::group::Group;
use crate::index::Index;
use crate::record::{ConversationState, Fact, User};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    for (record, user, device, seen) in index.sightings() {
        // The conversation is a direct one, or some changes of the group before this message are unknown.
        let Some(group) = index.groups.get(&seen.conversation).filter(|group| seen.seq <= group.last) else {
            continue;
        };
        let is_page = matches!(index.recording.records[record].fact, Fact::History(_));
        let (is_theirs, what) = match is_page {
            true => (group.may_read(user, seen.seq), "read back"),
            false => (group.is_recipient(user, seen.seq), "got"),
        };
        if !is_theirs {
            findings.add(&[record], || {
                format!("{} {what} {}, outside of every membership", index.device_name(device), seen.place())
            });
        }
    }
    for (number, user, record) in index.recording.of_devices() {
        let Fact::ListedState(received) = record.fact else { continue };
        let group = index.groups.get(&received.conversation).filter(|group| group.is_complete());
        // Only new devices read their list of conversations after all changes.
        let Some(group) = group.filter(|_| index.recording.is_fresh(record.process)) else { continue };
        let (standing, last) = (standing(group, user), group.last_of(user));
        if (received.standing, received.last) != (standing, last) {
            let ConversationState { conversation, standing: is, last: ends, .. } = received;
            findings.add(&[number], || {
                let device = index.device_name(record.process);
                format!(
                    "{device} has group {} with standing {is} up to {ends}, not {standing} up to {last}",
                    conversation.0
                )
            });
        }
    }
}

fn standing(group: &Group, user: User) -> u8 {
    match group.memberships.get(&user) {
        Some(place) if place.role > 0 => 0,
        Some(_) => 1,
        None => 2,
    }
}

#[cfg(test)]
mod tests {
    use crate::group_change::GroupChange;
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Membership;

    /// Returns a recording with a group. Bob is invited by message 1, declines with message 2, is added by message 4,
    /// and removed by message 5.
    fn sample_group() -> TestRecording {
        let recording = TestRecording::new().found("alice/a", "g", 0, &["bob"]);
        let bob = recording.named("bob");
        recording
            .change_seen("alice/a", "g", 1, "alice", GroupChange::Created)
            .change_seen("alice/a", "g", 2, "bob", GroupChange::Left { successor: None })
            .change_seen("alice/a", "g", 3, "alice", GroupChange::Policy { bits: 1 })
            .change_seen("alice/a", "g", 4, "alice", GroupChange::Added { user: bob })
            .change_seen("alice/a", "g", 5, "alice", GroupChange::Removed { user: bob })
            .change_seen("alice/a", "g", 6, "alice", GroupChange::Described)
    }

    #[test]
    fn valid_recordings_pass() {
        let bob = sample_group().named("bob");
        sample_group()
            .change_seen("bob/b", "g", 1, "alice", GroupChange::Created)
            .change_seen("bob/b", "g", 2, "bob", GroupChange::Left { successor: None })
            .change_seen("bob/b", "g", 4, "alice", GroupChange::Added { user: bob })
            .change_seen("bob/b", "g", 5, "alice", GroupChange::Removed { user: bob })
            .page("bob/b", "g", &[4, 5])
            .listed_state("bob/fresh", "g", 2, (5, 3, 2, 0))
            .must_pass(Membership);
    }

    #[test]
    fn violations_are_found() {
        sample_group().change_seen("bob/b", "g", 6, "alice", GroupChange::Described).must_fail(Membership);
        sample_group()
            .change_seen("bob/b", "g", 3, "alice", GroupChange::Policy { bits: 1 })
            .must_fail(Membership);
        sample_group()
            .change_seen("carol/c", "g", 3, "alice", GroupChange::Policy { bits: 1 })
            .must_fail(Membership);
        // An invited user may not read the history.
        sample_group().page("bob/b", "g", &[1]).must_fail(Membership);
        sample_group().page("bob/b", "g", &[4, 5, 6]).must_fail(Membership);
        sample_group().listed_state("bob/fresh", "g", 0, (5, 3, 2, 0)).must_fail(Membership);
        sample_group().listed_state("bob/fresh", "g", 2, (6, 3, 2, 0)).must_fail(Membership);
    }
}
