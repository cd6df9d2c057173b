//! I2: every message that a device sees was sent by its author, to its conversation, with its body. A refused message
//! is never seen.

use iris_types::ErrorCode;

use crate::group_change::GroupChange;
use crate::index::{Index, Invoked};
use crate::record::{Device, MessageTarget, Seen, User};
use crate::violation::Findings;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    let mut pairs = vec![None; index.recording.conversations()];
    for (record, _, device, seen) in index.sightings() {
        if let Some(problem) = problem_with(index, &mut pairs, &seen) {
            findings.add(&[record], || describe(index, device, &seen, problem));
        }
    }
}

fn problem_with(index: &Index<'_>, pairs: &mut [Option<(User, User)>], seen: &Seen) -> Option<&'static str> {
    let send = index.send(seen.message);
    let Some(invoked) = send.invoked else { return Some("nobody sent it") };
    if invoked.from != seen.from {
        return Some("another user sent it");
    }
    if seen.body != 0 && seen.body != invoked.body && !is_departure(index, &invoked, seen) {
        return Some("its body is another");
    }
    if send.ok.is_none() && send.failed.is_some_and(|(_, code)| proves_absence(code)) {
        return Some("it was refused");
    }
    let is_elsewhere = match invoked.to {
        MessageTarget::Group(group) => group != seen.conversation,
        MessageTarget::User(to) => {
            let pair = (invoked.from.min(to), invoked.from.max(to));
            let known = pairs.get_mut(seen.conversation.index())?;
            *known.get_or_insert(pair) != pair
        }
    };
    is_elsewhere.then_some("it was sent to another conversation")
}

/// Returns `true` if the body differs only because the server has adapted the request. When the owner leaves, the
/// server adds the name of the new owner. When a user removes themselves from a group, the server records that the user
/// has left.
fn is_departure(index: &Index<'_>, invoked: &Invoked, seen: &Seen) -> bool {
    let asked = index.recording.group_change(invoked.body);
    let is_leaving = matches!(asked, Some(GroupChange::Left { .. }))
        || matches!(asked, Some(GroupChange::Removed { user }) if user == invoked.from);
    is_leaving && matches!(index.recording.group_change(seen.body), Some(GroupChange::Left { .. }))
}

/// Returns `true` if a refusal with this code proves that the message was never accepted. Some refusals depend on the
/// time: an earlier attempt with the same id may have been accepted.
fn proves_absence(code: u16) -> bool {
    use ErrorCode::{
        GroupFull, IdConflict, IdTooOld, NotAccepted, NotAllowed, NotMember, UnknownConversation,
        UnknownMember, UnknownUser,
    };
    let depends_on_time = [
        IdConflict,
        IdTooOld,
        NotMember,
        GroupFull,
        NotAllowed,
        UnknownMember,
        NotAccepted,
        UnknownConversation,
        UnknownUser,
    ];
    !depends_on_time.iter().any(|one| *one as u16 == code)
}

fn describe(index: &Index<'_>, device: Device, seen: &Seen, problem: &str) -> String {
    let (name, device) = (index.name(seen.message), index.device_name(device));
    format!("message {name} at {} was seen by {device}: {problem}", seen.place())
}

#[cfg(test)]
mod tests {
    use iris_types::ErrorCode;

    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Phantom;

    #[test]
    fn valid_recordings_pass() {
        // Valid: a message without an outcome appears late, and the refusal of a repeated message says nothing about
        // the first attempt.
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .info("alice/a", "m1")
            .shown("bob/b", "m1", 1)
            .must_pass(Phantom);
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .fail("alice/a", "m1", ErrorCode::IdTooOld as u16)
            .shown("bob/b", "m1", 1)
            .must_pass(Phantom);
        // Valid: a message is shown before its sender gets the acknowledgement.
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .shown("bob/b", "m1", 1)
            .ok("alice/a", "m1", 1)
            .must_pass(Phantom);
    }

    #[test]
    fn violations_are_found() {
        TestRecording::new().shown("bob/b", "m1", 1).must_fail(Phantom);
        TestRecording::new().send("alice/a", "m1", "bob").shown_garbled("bob/b", "m1", 1).must_fail(Phantom);
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .fail("alice/a", "m1", ErrorCode::InvalidBody as u16)
            .delivered("bob/b", "m1", 1, 1)
            .must_fail(Phantom);
        // A message appears in the wrong conversation.
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .send("carol/c", "m2", "bob")
            .read("bob/b", "alice", &[("m1", 1), ("m2", 2)])
            .must_fail(Phantom);
    }
}
