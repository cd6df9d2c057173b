//! I33: at the end all receipts are exact. Messages that a device has acknowledged count as delivered, and messages up
//! to a read marker count as read. Recordings without the observation `AllReceiptsArrived` are not checked.

use std::collections::BTreeMap;

use crate::attempts::ReadMarkers;
use crate::group::Group;
use crate::group_change::GroupChange;
use crate::index::Index;
use crate::notifications::{Notification, RequestKind};
use crate::record::{Conversation, Fact, Observation, User};
use crate::violation::Findings;

/// The last receipt that each user has received, for each direct conversation and for each group.
#[derive(Default)]
struct LastNotification {
    marks: BTreeMap<(User, Conversation), (u64, u64, u64)>,
    counts: BTreeMap<(User, Conversation), (u64, [u32; 2], u64)>,
}

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    let is_told = |fact: &Fact| *fact == Fact::Observed(Observation::AllReceiptsArrived);
    // Without this observation some receipts may not have arrived yet.
    let Some(end) = index.recording.records.iter().position(|record| is_told(&record.fact)) else { return };
    let marks = ReadMarkers::of(index.recording, &index.attempts);
    let received = last_notifications(index, end);
    for (conversation, (one, other)) in &index.pairs {
        if one != other && !was_blocked(index, *one, *other) {
            check_direct(index, findings, (*conversation, end), (*one, *other), &received, &marks);
            check_direct(index, findings, (*conversation, end), (*other, *one), &received, &marks);
        }
    }
    for (conversation, group) in index.groups.iter().filter(|(_, group)| group.is_complete()) {
        for author in group.members().map(|(user, _)| user) {
            check_group(index, findings, (*conversation, end), (author, group), &received, &marks);
        }
    }
}

/// Checks the last receipt that `author` has received about `reader` in a direct conversation.
fn check_direct(
    index: &Index<'_>,
    findings: &mut Findings,
    (conversation, end): (Conversation, usize),
    (author, reader): (User, User),
    received: &LastNotification,
    marks: &ReadMarkers,
) {
    let seqs = index.authors.get(&conversation);
    // A marker may be at a message of the reader. So both markers are moved back to the author's last message before
    // it.
    let own = |up_to: u64| {
        let mut own = seqs.into_iter().flat_map(|seqs| seqs.range(..=up_to).rev());
        own.find(|(_, by)| **by == author).map_or(0, |(seq, _)| *seq)
    };
    let (_, delivered, read) = received.marks.get(&(author, conversation)).copied().unwrap_or_default();
    let mut add = |what: &str, shown: u64, is: u64| {
        findings.add(&[end], || {
            let name = |user| index.recording.user_name(user).map_or("?", |name| name.as_str());
            let (author, reader, conversation) = (name(author), name(reader), conversation.0);
            format!("{author} sees {shown} of conversation {conversation} {what} by {reader}; it is {is}")
        });
    };
    let last = own(u64::MAX);
    if own(delivered) != last {
        add("delivered", own(delivered), last);
    }
    if marks.always_sends_receipts(author) && marks.always_sends_receipts(reader) {
        // The reader's marker passes quiet messages by itself, so marking them as read changes nothing and sends no receipt.
        let mut least = own(marks.done(reader, conversation));
        while index.is_quiet(conversation, least) {
            least = own(least - 1);
        }
        let most = own(marks.greatest(reader, conversation, usize::MAX));
        if own(read) < least || own(read) > most {
            add("read", own(read), least);
        }
    }
}

/// Checks the last receipt that an author has received for the author's newest message in a group.
fn check_group(
    index: &Index<'_>,
    findings: &mut Findings,
    (conversation, end): (Conversation, usize),
    (author, group): (User, &Group),
    received: &LastNotification,
    marks: &ReadMarkers,
) {
    let change = |body| index.recording.group_change(body);
    let mut own = group.messages.iter().rev();
    let newest = own.find(|(seq, known)| {
        known.author == author && change(known.body).is_none() && !index.is_quiet(conversation, **seq)
    });
    // The author has not written any message in the group.
    let Some(seq) = newest.map(|(seq, _)| *seq) else { return };
    // When a member joins or leaves, the server sends no new receipt. So such groups are not checked.
    let came_or_went = group.messages.range(seq + 1..).any(|(_, known)| {
        !matches!(
            change(known.body),
            None | Some(GroupChange::Described | GroupChange::Role { .. } | GroupChange::Policy { .. })
        )
    });
    let was_member =
        group.delivered.get(&author).and_then(|spans| spans.last()).is_some_and(|span| span.has(seq));
    if came_or_went || !was_member {
        return;
    }
    let others: Vec<User> = group.members().map(|(user, _)| user).filter(|user| *user != author).collect();
    let (_, [delivered, read], of) =
        received.counts.get(&(author, conversation)).copied().unwrap_or_default();
    let shown = if of == seq { [delivered as usize, read as usize] } else { [0, 0] };
    let count = |has_read: &dyn Fn(User) -> bool| others.iter().filter(|user| has_read(**user)).count();
    let least = count(&|user| marks.done(user, conversation) >= seq);
    let most = count(&|user| marks.greatest(user, conversation, usize::MAX) >= seq);
    let is_plain =
        marks.always_sends_receipts(author) && others.iter().all(|user| marks.always_sends_receipts(*user));
    let is_exact = shown[0] == others.len() && (!is_plain || shown[1] >= least && shown[1] <= most);
    if !is_exact {
        findings.add(&[end], || {
            let name = index.recording.user_name(author).map_or("?", |name| name.as_str());
            let (conversation, members) = (conversation.0, others.len());
            format!(
                "{name} sees seq {seq} of group {conversation} delivered to and read by {shown:?} of {members}; all \
                 have it, {least} to {most} have read it"
            )
        });
    }
}

fn last_notifications(index: &Index<'_>, end: usize) -> LastNotification {
    let mut received = LastNotification::default();
    for (_, owner, record) in index.recording.of_devices().take_while(|(number, ..)| *number < end) {
        let Fact::Noticed { offset, notice } = record.fact else { continue };
        match notice {
            Notification::Receipt { conversation, delivered, read, .. } => {
                let last = received.marks.entry((owner, conversation)).or_default();
                *last = (*last).max((offset, delivered, read));
            }
            Notification::GroupReceipt { group, seq, delivered, read, .. } => {
                let last = received.counts.entry((owner, group)).or_default();
                *last = (*last).max((offset, [delivered, read], seq));
            }
            Notification::State { .. }
            | Notification::Settings(_)
            | Notification::Keys
            | Notification::QueuedResult => {}
        }
    }
    received
}

fn was_blocked(index: &Index<'_>, one: User, other: User) -> bool {
    let is_between = |by: User, user: User| (by, user) == (one, other) || (by, user) == (other, one);
    index
        .attempts
        .iter()
        .any(|one| matches!(one.kind, RequestKind::Block { user, .. } if is_between(one.user, user)))
}

#[cfg(test)]
mod tests {
    use crate::record::Observation::AllReceiptsArrived;
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::FinalReceipts;

    fn sent() -> TestRecording {
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .ok("alice/a", "m1", 1)
            .delivered("bob/b", "m1", 1, 1)
    }

    #[test]
    fn valid_recordings_pass() {
        sent()
            .mark_read("bob/b", "alice", 1)
            .receipt("alice/a", 5, "bob", (1, 1))
            .observed(AllReceiptsArrived)
            .must_pass(FinalReceipts);
        // Valid: the read marker is at the reader's own message.
        sent()
            .send("bob/b", "m2", "alice")
            .ok("bob/b", "m2", 2)
            .mark_read("bob/b", "alice", 2)
            .delivered("alice/a", "m2", 4, 2)
            .receipt("alice/a", 5, "bob", (2, 2))
            .receipt("bob/b", 5, "alice", (2, 0))
            .observed(AllReceiptsArrived)
            .must_pass(FinalReceipts);
        // Valid: the recording has no observation `AllReceiptsArrived`.
        sent().must_pass(FinalReceipts);
    }

    #[test]
    fn violations_are_found() {
        sent().observed(AllReceiptsArrived).must_fail(FinalReceipts);
        sent()
            .mark_read("bob/b", "alice", 1)
            .receipt("alice/a", 5, "bob", (1, 0))
            .observed(AllReceiptsArrived)
            .must_fail(FinalReceipts);
    }

    #[test]
    fn group_counts_are_exact_in_the_end() {
        let received = |delivered, read| {
            TestRecording::new()
                .found("alice/a", "g", 1, &["bob"])
                .founding_seen("bob/b", "g", 1)
                .group_send("alice/a", "m2", "g")
                .group_ok("alice/a", "m2", "g", 2)
                .group_delivered("bob/b", "m2", "g", (2, 2))
                .mark_group_read("bob/b", "g", 2)
                .group_receipt("alice/a", "g", 9, (2, delivered, read, 1))
                .observed(AllReceiptsArrived)
        };
        received(1, 1).must_pass(FinalReceipts);
        received(1, 0).must_fail(FinalReceipts);
        received(0, 0).must_fail(FinalReceipts);
    }
}
