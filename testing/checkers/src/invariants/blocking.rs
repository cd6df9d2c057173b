//! I35: after a user has blocked another one, no direct message from the blocked user is accepted any more. This holds
//! for messages that are sent after the block was confirmed, until somebody tries to end the block. A message that was
//! accepted before keeps its answer when it is sent again (I12).
//!
//! Nor does the blocked user add a chat: once a device of the blocker shows the block, no creation of a group, addition or
//! invitation by the blocked user takes the blocker in. A new group leaves nobody out who has not blocked its creator.

use std::collections::BTreeMap;

use crate::attempts::UNANSWERED_MS_MAX;
use crate::group_change::GroupChange;
use crate::index::{Index, Invoked};
use crate::notifications::{Notification, RequestKind};
use crate::record::{Fact, MessageTarget, SendFact, User};
use crate::violation::Findings;

/// The flag of a conversation by which devices show a block.
const BLOCKED: u8 = 8;

/// A block of one user by another, between two records.
#[derive(Clone, Copy, Debug)]
struct Block {
    begin: usize,
    end: usize,
    /// Record in which a device of the blocker has shown this very block, if that is known.
    shown: Option<usize>,
}

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    let blocks = blocks(index);
    let mut invoked = BTreeMap::new();
    for (number, record) in index.recording.records.iter().enumerate() {
        match record.fact {
            Fact::Send(SendFact::Invoke { message, .. }) => {
                invoked.insert(message, number);
            }
            Fact::Send(SendFact::Ok { message, .. }) => {
                // No device has sent this message. The checker for I21 reports that.
                let (Some(begun), Some(send)) = (invoked.get(&message), index.send(message).invoked) else {
                    continue;
                };
                for user in new_members(index, &send) {
                    let blocks = blocks.get(&(user, send.from)).map(Vec::as_slice).unwrap_or_default();
                    let is_in = |block: &&Block| {
                        block.shown.is_some_and(|shown| shown < *begun) && number < block.end
                    };
                    if let Some(block) = blocks.iter().find(is_in) {
                        findings.add(&[block.begin, *begun, number], || {
                            format!(
                                "change {} of a blocked user has put the blocker into a group",
                                index.name(message)
                            )
                        });
                    }
                }
                // Members of a common group go on writing there.
                let Some(to) = send.recipient() else { continue };
                let is_in = |block: &&Block| block.begin < *begun && number < block.end;
                let blocks = blocks.get(&(to, send.from)).map(Vec::as_slice).unwrap_or_default();
                if let Some(block) = blocks.iter().find(is_in) {
                    findings.add(&[block.begin, *begun, number], || {
                        format!("message {} of a blocked user was accepted", index.name(message))
                    });
                }
            }
            _ => {}
        }
    }
    check_left_out(index, findings);
}

/// Returns the users whom an accepted message has put into a group, as members or as invited ones.
fn new_members(index: &Index<'_>, send: &Invoked) -> Vec<User> {
    match (index.recording.group_change(send.body), send.to) {
        (Some(GroupChange::Added { user } | GroupChange::Invited { user }), _) => vec![user],
        (Some(GroupChange::Created), MessageTarget::Group(group)) => {
            index.groups.get(&group).map(|group| group.creation.founders.clone()).unwrap_or_default()
        }
        _ => Vec::new(),
    }
}

/// Reports each user who is missing in a new group without ever having asked to block its creator.
fn check_left_out(index: &Index<'_>, findings: &mut Findings) {
    for creation in index.groups.values().map(|group| &group.creation) {
        // The request of the creation was not recorded.
        let Some((message, send)) = creation.message.and_then(|it| Some((it, index.send(it).invoked?)))
        else {
            continue;
        };
        let block = RequestKind::Block { user: send.from, on: true };
        for user in &creation.left_out {
            if !index.attempts.iter().any(|one| one.user == *user && one.kind == block) {
                findings.add(&[], || {
                    format!("creation {} has left out a user without a block", index.name(message))
                });
            }
        }
    }
}

/// Returns the first record in which a device of `blocker` is told of a block of `other`.
fn first_shown(index: &Index<'_>, blocker: User, other: User) -> Option<usize> {
    let pair = index.recording.direct(blocker, other)?;
    index.recording.of_devices().find_map(|(number, user, record)| match record.fact {
        Fact::Noticed { notice: Notification::State { conversation, flags, .. }, .. } => {
            (user == blocker && flags & BLOCKED != 0 && conversation == pair).then_some(number)
        }
        _ => None,
    })
}

/// Returns all blocks, by the blocking and the blocked user.
fn blocks(index: &Index<'_>) -> BTreeMap<(User, User), Vec<Block>> {
    let time = |record: usize| index.recording.records.get(record).map_or(0, |record| record.t);
    let mut blocks: BTreeMap<(User, User), Vec<Block>> = BTreeMap::new();
    for one in index.attempts.iter().filter(|one| one.is_done()) {
        // Only requests that begin a block matter here.
        let (RequestKind::Block { user, on: true }, Some((begin, _))) = (one.kind, one.answer) else {
            continue;
        };
        let lifts = || {
            let is_lift = |kind| matches!(kind, RequestKind::Block { user: of, on: false } if of == user);
            index.attempts.iter().filter(move |other| other.user == one.user && is_lift(other.kind))
        };
        // If an earlier request to end the block may still be executed, the block is not certain.
        let on_its_way = lifts().any(|lift| {
            let is_over = match lift.answer {
                Some((answered, _)) => answered < one.record,
                None => time(lift.record) + UNANSWERED_MS_MAX < time(one.record),
            };
            lift.record < begin && !is_over
        });
        if !on_its_way {
            let end = lifts().map(|lift| lift.record).find(|asked| *asked > begin).unwrap_or(usize::MAX);
            // An entry does not tell which of several blocks it shows, so only the first one counts.
            let is_first = lifts().all(|lift| lift.record > begin);
            let shown = is_first.then(|| first_shown(index, one.user, user)).flatten();
            blocks.entry((one.user, user)).or_default().push(Block { begin, end, shown });
        }
    }
    blocks
}

#[cfg(test)]
mod tests {
    use crate::notifications::RequestKind;
    use crate::record::Observation;
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Blocking;

    fn block(recording: TestRecording, number: u32, on: bool) -> TestRecording {
        let recording = recording.login("alice/a", number.into(), 0, 0);
        let user = recording.named("alice");
        recording.request_sent("bob/b", number, RequestKind::Block { user, on }).answered("bob/b", number)
    }

    #[test]
    fn valid_recordings_pass() {
        // Valid: the message was sent before the block was confirmed, it was refused, the block was ended before, or it
        // was sent by the user who has blocked.
        let recording = block(TestRecording::new().send("alice/a", "m1", "bob"), 1, true)
            .ok("alice/a", "m1", 1)
            .send("alice/a", "m2", "bob")
            .fail("alice/a", "m2", 405)
            .send("bob/b", "m3", "alice")
            .ok("bob/b", "m3", 2);
        block(recording, 2, false).send("alice/a", "m4", "bob").ok("alice/a", "m4", 3).must_pass(Blocking);
    }

    /// Returns a recording in which bob has blocked alice, and his device has shown it.
    fn shown_block() -> TestRecording {
        let recording = TestRecording::new().send("alice/a", "m1", "bob").ok("alice/a", "m1", 1);
        block(recording, 1, true).state("bob/b", "alice", 2, (0, super::BLOCKED))
    }

    /// Lets alice create a group with bob, of which the server stores `founders`.
    fn created(recording: TestRecording, founders: &[&str]) -> TestRecording {
        let mut recording = recording.found("alice/a", "g", 1, &["bob"]).group_ok("alice/a", "g1", "g", 1);
        for founder in founders {
            let founded =
                Observation::Founded { group: recording.group("g"), user: recording.named(founder) };
            recording = recording.observed(founded);
        }
        recording
    }

    #[test]
    fn new_group_leaves_out_blockers_and_nobody_else() {
        created(shown_block(), &["alice"]).must_pass(Blocking);
        created(shown_block(), &["alice", "bob"]).must_fail(Blocking);
        created(TestRecording::new(), &["alice", "bob"]).must_pass(Blocking);
        created(TestRecording::new(), &["alice"]).must_fail(Blocking);
    }

    #[test]
    fn violations_are_found() {
        block(TestRecording::new(), 1, true)
            .send("alice/a", "m1", "bob")
            .ok("alice/a", "m1", 1)
            .must_fail(Blocking);
        let recording = block(block(TestRecording::new(), 1, false), 2, true);
        recording.send("alice/a", "m1", "bob").ok("alice/a", "m1", 1).must_fail(Blocking);
    }
}
