//! I34: at the end the list of conversations is right. The read marker is the greatest one that was set, or the end of
//! the user's own messages that directly follow it. All later messages of other users count as unread, except quiet
//! ones. The flags are as they were set last, and the last inbox entry about the conversation contains the same
//! values.

use std::collections::BTreeMap;

use crate::attempts::{Attempt, ReadMarkers, UNANSWERED_MS_MAX, up_to};
use crate::index::Index;
use crate::notifications::{Notification, RequestKind};
use crate::record::{Conversation, ConversationState, Fact, Record, User};
use crate::violation::Findings;

/// Up to this number of separate groups of own messages after the read marker, the server's unread count is exact. If
/// there are more, the count may be too high.
const RUNS_MAX: usize = 16;

/// For each user and conversation, the last inbox entry about its state: offset, read marker and flags.
type States = BTreeMap<(User, Conversation), (u64, u64, u8)>;

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    let marks = ReadMarkers::of(index.recording, &index.attempts);
    let states = states(index);
    for (number, user, record) in index.recording.of_devices() {
        let Fact::ListedState(received) = record.fact else { continue };
        if !index.recording.is_fresh(record.process) {
            continue;
        }
        let problem = problem_with(index, user, &received, &marks)
            .or_else(|| problem_with_flags(index, user, &received, &states));
        if let Some(problem) = problem {
            findings.add(&[number], || {
                let device = index.device_name(record.process);
                format!("{device} has conversation {} as {received:?}: {problem}", received.conversation.0)
            });
        }
    }
}

fn problem_with(
    index: &Index<'_>,
    user: User,
    received: &ConversationState,
    marks: &ReadMarkers,
) -> Option<String> {
    let ConversationState { conversation, last, read, unread, .. } = *received;
    let authors = index.authors.get(&conversation)?;
    // Counting starts with the message by which the user has joined the group.
    let base = match index.groups.get(&conversation) {
        Some(group) if !group.is_complete() => return None,
        Some(group) => group.delivered.get(&user)?.last()?.first - 1,
        None => 0,
    };
    // Quiet messages count like the user's own.
    let is_own = |seq: u64| authors.get(&seq) == Some(&user) || index.is_quiet(conversation, seq);
    let onward = |mut mark: u64| {
        while mark < last && is_own(mark + 1) {
            mark += 1;
        }
        mark
    };
    let recount = (read + 1..=last).filter(|seq| !is_own(*seq)).count() as u64;
    let runs = (base + 1..=last).filter(|seq| is_own(*seq) && !is_own(seq - 1)).count();
    let least = onward(base.max(marks.done(user, conversation)));
    if runs > RUNS_MAX {
        let is_possible = read >= least.min(marks.done(user, conversation)) && unread >= recount;
        return (!is_possible).then(|| format!("it is read up to {least} at least, unread are {recount}"));
    }
    let marked = marks.all(user, conversation).map(up_to).chain([base]);
    if read < least || !marked.map(onward).any(|mark| mark == read) {
        return Some(format!("it was marked up to {least}"));
    }
    (unread != recount).then(|| format!("unread are {recount}"))
}

fn problem_with_flags(
    index: &Index<'_>,
    user: User,
    received: &ConversationState,
    states: &States,
) -> Option<String> {
    let ConversationState { conversation, read, flags, .. } = *received;
    let state = states.get(&(user, conversation)).copied();
    let (_, state_read, state_flags) = state.unwrap_or_default();
    // The last entry may have been deleted before any device could read it.
    let is_gone = |record: &Record| {
        matches!(record.fact, Fact::Gap { .. }) && index.recording.user_of(record.process) == Some(user)
    };
    if index.recording.records.iter().any(is_gone) {
        return None;
    }
    if state_flags != flags || state_read > read {
        return Some(format!("the last entry says read {state_read}, flags {state_flags}"));
    }
    let asked: Vec<FlagChange> = index
        .attempts
        .iter()
        .filter(|one| one.user == user)
        .filter_map(|one| of(index, one, conversation))
        .collect();
    // When a user joins a group again, the state of the conversation starts anew, so earlier changes do not count.
    let begins = index.groups.get(&conversation).map_or(1, |group| group.times_joined(user));
    if begins > 1 {
        return None;
    }
    let (mask, values) = in_turn(index, &asked)?;
    (flags & mask != values).then(|| format!("of the flags {mask} the last ones set are {values}"))
}

/// A request to change the flags of a conversation.
struct FlagChange {
    mask: u8,
    values: u8,
    attempt: Attempt,
}

fn of(index: &Index<'_>, attempt: &Attempt, conversation: Conversation) -> Option<FlagChange> {
    let (mask, values) = match attempt.kind {
        RequestKind::Flags { conversation: of, mask, values } if of == conversation => (mask, values),
        RequestKind::Block { user, on } => {
            let pair = index.pairs.get(&conversation)?;
            if *pair != (attempt.user.min(user), attempt.user.max(user)) {
                return None;
            }
            (8, if on { 8 } else { 0 })
        }
        _ => return None,
    };
    Some(FlagChange { mask, values, attempt: *attempt })
}

/// Returns the flags after all changes, and a mask of the flags that were changed. Returns `None` if the order in which
/// the server has executed the changes is uncertain.
fn in_turn(index: &Index<'_>, asked: &[FlagChange]) -> Option<(u8, u8)> {
    let time = |record: usize| index.recording.records.get(record).map_or(0, |record| record.t);
    let (mut mask, mut values, mut free) = (0, 0, 0);
    for one in asked {
        if time(one.attempt.record) < free {
            return None;
        }
        // The server may execute a request for some time although there was no answer.
        let (answered, code) = one.attempt.answer?;
        free = time(answered).max(if code == 0 { 0 } else { time(one.attempt.record) + UNANSWERED_MS_MAX });
        if code == 0 {
            mask |= one.mask;
            values = values & !one.mask | one.values & one.mask;
        }
    }
    Some((mask, values))
}

fn states(index: &Index<'_>) -> States {
    // Entries from an earlier membership do not count, so the offset at which each user has joined a group last is
    // needed.
    let mut begun: BTreeMap<(User, Conversation), u64> = BTreeMap::new();
    for (_, user, _, seen) in index.sightings() {
        // A direct conversation has no such offset.
        let Some(group) = index.groups.get(&seen.conversation) else { continue };
        let first = group.delivered.get(&user).and_then(|spans| spans.last()).map(|span| span.first);
        if first == Some(seen.seq) && seen.offset > 0 {
            begun.insert((user, seen.conversation), seen.offset);
        }
    }
    let mut states = States::new();
    for (_, user, record) in index.recording.of_devices() {
        let Fact::Noticed { offset, notice: Notification::State { conversation, read, flags, .. } } =
            record.fact
        else {
            continue;
        };
        if begun.get(&(user, conversation)).is_none_or(|begun| offset > *begun) {
            let last = states.entry((user, conversation)).or_default();
            *last = (*last).max((offset, read, flags));
        }
    }
    states
}

#[cfg(test)]
mod tests {
    use crate::notifications::RequestKind;
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Unread;

    /// Returns a recording of a conversation with four messages, from alice, bob, bob and alice.
    fn talked() -> TestRecording {
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .ok("alice/a", "m1", 1)
            .send("bob/b", "m2", "alice")
            .ok("bob/b", "m2", 2)
            .send("bob/b", "m3", "alice")
            .ok("bob/b", "m3", 3)
            .send("alice/a", "m4", "bob")
            .ok("alice/a", "m4", 4)
    }

    #[test]
    fn valid_recordings_pass() {
        talked().direct_listed_state("bob/fresh", "alice", (4, 0, 2, 0)).must_pass(Unread);
        // Valid: the user's own messages directly after the read marker count as read.
        talked()
            .mark_read("bob/b", "alice", 1)
            .state("bob/b", "alice", 9, (3, 0))
            .direct_listed_state("bob/fresh", "alice", (4, 3, 1, 0))
            .must_pass(Unread);
    }

    #[test]
    fn violations_are_found() {
        talked().direct_listed_state("bob/fresh", "alice", (4, 0, 4, 0)).must_fail(Unread);
        talked()
            .mark_read("bob/b", "alice", 1)
            .direct_listed_state("bob/fresh", "alice", (4, 0, 2, 0))
            .must_fail(Unread);
        // No request has set the read marker to message 4.
        talked().direct_listed_state("bob/fresh", "alice", (4, 4, 0, 0)).must_fail(Unread);
        // The conversation is muted, once according to an inbox entry and once according to a request, but the list
        // does not say so.
        talked()
            .state("bob/b", "alice", 9, (0, 1))
            .direct_listed_state("bob/fresh", "alice", (4, 0, 2, 0))
            .must_fail(Unread);
        let recording = talked();
        let conversation = recording.direct("alice", "bob");
        recording
            .request_sent("bob/b", 1, RequestKind::Flags { conversation, mask: 1, values: 1 })
            .answered("bob/b", 1)
            .direct_listed_state("bob/fresh", "alice", (4, 0, 2, 0))
            .must_fail(Unread);
    }
}
