//! I35: after a user has blocked another one, no direct message from the blocked user is accepted any more. This holds
//! for messages that are sent after the block was confirmed, until somebody tries to end the block. A message that was
//! accepted before keeps its answer when it is sent again (I12).

use std::collections::BTreeMap;

use crate::attempts::UNANSWERED_MS_MAX;
use crate::index::Index;
use crate::notifications::RequestKind;
use crate::record::{Fact, SendFact, User};
use crate::violation::Findings;

/// A block of one user by another, between two records.
#[derive(Clone, Copy, Debug)]
struct Block {
    begin: usize,
    end: usize,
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
                // A block concerns only direct messages, not groups.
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
            blocks.entry((one.user, user)).or_default().push(Block { begin, end });
        }
    }
    blocks
}

#[cfg(test)]
mod tests {
    use crate::notifications::RequestKind;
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
