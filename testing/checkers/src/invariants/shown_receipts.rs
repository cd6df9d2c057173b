//! I32: receipts never move back. They never report more than the reader's devices have acknowledged or marked as read.
//! They concern only members of the conversation. A read marker that was set while read receipts were switched off is
//! never reported.

use std::collections::BTreeMap;

use crate::attempts::ReadMarkers;
use crate::index::Index;
use crate::notifications::Notification;
use crate::record::{Conversation, Fact, User};
use crate::violation::Findings;

/// The messages that users have received, and those that they have acknowledged, after the records so far.
#[derive(Default)]
struct DeliveredMessages {
    /// For each user, the inbox entries that are delivered but not acknowledged: conversation, `seq` and author by
    /// offset.
    entries: BTreeMap<User, BTreeMap<u64, (Conversation, u64, User)>>,
    /// For each user and conversation, the last message of another author that the user's devices have acknowledged.
    acknowledged: BTreeMap<(User, Conversation), u64>,
}

/// Kind of a receipt: the user who receives it, the conversation, and the user whose markers it contains.
type MarkNotification = (User, Conversation, User);

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    let marks = ReadMarkers::of(index.recording, &index.attempts);
    let mut delivered_messages = DeliveredMessages::default();
    let mut received: BTreeMap<MarkNotification, BTreeMap<u64, (u64, u64, usize)>> = BTreeMap::new();
    for (number, owner, record) in index.recording.of_devices() {
        match record.fact {
            Fact::Delivered(seen) if seen.offset > 0 => {
                let entry = (seen.conversation, seen.seq, seen.from);
                delivered_messages.entries.entry(owner).or_default().insert(seen.offset, entry);
            }
            Fact::Acknowledge { up_to } => delivered_messages.acknowledge(owner, up_to),
            Fact::Noticed {
                offset,
                notice: Notification::Receipt { conversation, user, delivered, read },
            } => {
                received
                    .entry((owner, conversation, user))
                    .or_default()
                    .insert(offset, (delivered, read, number));
                let markers = ShownMarkers { number, owner, conversation, user, delivered, read };
                check_mark(index, findings, &markers, &delivered_messages, &marks);
            }
            Fact::ReceiptMarkers { conversation, user, delivered, read } => {
                let markers = ShownMarkers { number, owner, conversation, user, delivered, read };
                check_mark(index, findings, &markers, &delivered_messages, &marks);
            }
            Fact::Noticed {
                notice: Notification::GroupReceipt { group, seq, delivered, read, members },
                ..
            } => {
                let counts = Counts { number, owner, group, seq, delivered, read, members };
                check_counts(index, findings, &counts, &delivered_messages, &marks);
            }
            _ => {}
        }
    }
    for ((_, conversation, user), received) in received {
        check_monotone(index, findings, (conversation, user), &received);
    }
}

struct ShownMarkers {
    number: usize,
    owner: User,
    conversation: Conversation,
    user: User,
    delivered: u64,
    read: u64,
}

fn check_mark(
    index: &Index<'_>,
    findings: &mut Findings,
    markers: &ShownMarkers,
    delivered_messages: &DeliveredMessages,
    marks: &ReadMarkers,
) {
    let ShownMarkers { number, owner, conversation, user, delivered, read } = *markers;
    let name = |user: User| index.recording.user_name(user).map_or("?", |name| name.as_str()).to_owned();
    let mut add = |what: String| findings.add(&[number], || what);
    let is_member = match index.groups.get(&conversation) {
        Some(group) => group.delivered.contains_key(&user),
        None => index
            .pairs
            .get(&conversation)
            .is_none_or(|(one, other)| (owner, user) == (*one, *other) || (user, owner) == (*one, *other)),
    };
    if user == owner || !is_member {
        add(format!("{} received a receipt of {}, who is not another member", name(owner), name(user)));
    }
    // All messages before a user has joined count as delivered and read.
    let begins: Vec<u64> =
        index.groups.get(&conversation).map_or_else(Vec::new, |group| group.joined_at(user));
    let begun = begins.iter().copied().max().unwrap_or_default();
    let greatest = delivered_messages
        .up_to(user, conversation)
        .max(marks.greatest(user, conversation, number))
        .max(begun);
    if delivered > greatest {
        add(format!(
            "{} received a receipt that {} has conversation {} up to {delivered}, but it is {greatest}",
            name(owner),
            name(user),
            conversation.0
        ));
    }
    let is_begin = begins.iter().any(|begin| read == *begin || read + 1 == *begin);
    let is_shown = read == 0 || is_begin || marks.shown(user, conversation, number).any(|mark| mark == read);
    if !is_shown {
        add(format!(
            "{} received a receipt that {} read conversation {} up to {read}, which was never marked, or while read receipts were off",
            name(owner),
            name(user),
            conversation.0
        ));
    }
}

struct Counts {
    number: usize,
    owner: User,
    group: Conversation,
    seq: u64,
    delivered: u32,
    read: u32,
    members: u32,
}

fn check_counts(
    index: &Index<'_>,
    findings: &mut Findings,
    received: &Counts,
    delivered_messages: &DeliveredMessages,
    marks: &ReadMarkers,
) {
    let Counts { number, owner, group: conversation, seq, delivered, read, members } = *received;
    // If changes of the group up to this message are unknown, its members are unknown, too.
    let Some(group) = index.groups.get(&conversation).filter(|group| seq <= group.last) else { return };
    let others =
        || group.readable.keys().copied().filter(|user| *user != owner && group.may_read(*user, seq));
    let came_later = |user: User| group.joined_at(user).into_iter().any(|begin| begin > seq);
    let has = |user: &User| {
        delivered_messages.up_to(*user, conversation).max(marks.greatest(*user, conversation, number)) >= seq
            || came_later(*user)
    };
    let has_read =
        |user: &User| marks.shown(*user, conversation, number).any(|mark| mark >= seq) || came_later(*user);
    let (most_delivered, most_read) = (others().filter(has).count(), others().filter(has_read).count());
    let is_own = group
        .messages
        .get(&seq)
        .is_some_and(|known| known.author == owner && index.recording.group_change(known.body).is_none());
    let is_possible = delivered as usize <= most_delivered
        && read as usize <= most_read
        && read <= delivered
        && delivered <= members
        && is_own;
    if !is_possible {
        findings.add(&[number], || {
            let name = index.recording.user_name(owner).map_or("?", |name| name.as_str());
            format!(
                "{name} was told that of {members} members {delivered} have and {read} have read seq {seq} of \
                 group {}; {most_delivered} and {most_read} at most can",
                conversation.0
            )
        });
    }
}

fn check_monotone(
    index: &Index<'_>,
    findings: &mut Findings,
    (conversation, user): (Conversation, User),
    received: &BTreeMap<u64, (u64, u64, usize)>,
) {
    let (mut last, mut last_read) = ((0, usize::MAX), (0, usize::MAX));
    for (delivered, read, number) in received.values().copied() {
        // The read marker is 0 if one of the two users has switched read receipts off. This does not count as moving
        // back.
        let moves_back = delivered < last.0 || read > 0 && read < last_read.0;
        if moves_back {
            findings.add(&[last.1, last_read.1, number], || {
                let name = index.recording.user_name(user).map_or("?", |name| name.as_str());
                let (conversation, before) = (conversation.0, (last.0, last_read.0));
                format!(
                    "the marks of {name} in conversation {conversation} move from {before:?} back to \
                     {delivered} and {read}"
                )
            });
        }
        last = last.max((delivered, number));
        last_read = last_read.max((read, number));
    }
}

impl DeliveredMessages {
    fn acknowledge(&mut self, user: User, up_to: u64) {
        // The user's devices have not received any message yet.
        let Some(entries) = self.entries.get_mut(&user) else { return };
        let behind = entries.split_off(&(up_to + 1));
        for (conversation, seq, author) in std::mem::replace(entries, behind).into_values() {
            if author != user {
                let known = self.acknowledged.entry((user, conversation)).or_default();
                *known = (*known).max(seq);
            }
        }
    }

    fn up_to(&self, user: User, conversation: Conversation) -> u64 {
        self.acknowledged.get(&(user, conversation)).copied().unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use crate::notifications::RequestKind;
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::ShownReceipts;

    fn sent() -> TestRecording {
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .ok("alice/a", "m1", 1)
            .send("alice/a", "m2", "bob")
            .ok("alice/a", "m2", 2)
            .delivered("bob/b", "m1", 1, 1)
            .delivered("bob/b", "m2", 2, 2)
    }

    fn switch(on: bool) -> RequestKind {
        RequestKind::Settings { read_receipts: Some(on), last_seen: None, typing: None }
    }

    #[test]
    fn valid_recordings_pass() {
        sent()
            .acknowledge("bob/b", 1)
            .receipt("alice/a", 5, "bob", (1, 0))
            .mark_read("bob/b", "alice", 2)
            .receipt("alice/a", 6, "bob", (2, 2))
            .receipt("alice/other", 5, "bob", (1, 0))
            .must_pass(ShownReceipts);
        // Valid: alice has switched read receipts off for a while, so she does not see those of bob either.
        sent()
            .mark_read("bob/b", "alice", 1)
            .receipt("alice/a", 5, "bob", (1, 1))
            .acknowledge("bob/b", 2)
            .receipt("alice/a", 6, "bob", (2, 0))
            .must_pass(ShownReceipts);
        // Valid: the messages were marked as read before the server confirmed the new setting.
        sent()
            .request_sent("bob/b", 1, switch(false))
            .mark_read("bob/b", "alice", 2)
            .answered("bob/b", 1)
            .receipt("alice/a", 5, "bob", (2, 2))
            .must_pass(ShownReceipts);
    }

    #[test]
    fn violations_are_found() {
        sent().receipt("alice/a", 5, "bob", (1, 0)).must_fail(ShownReceipts);
        sent().acknowledge("bob/b", 1).receipt("alice/a", 5, "bob", (2, 0)).must_fail(ShownReceipts);
        sent().acknowledge("bob/b", 2).receipt("alice/a", 5, "bob", (2, 1)).must_fail(ShownReceipts);
        sent()
            .acknowledge("bob/b", 2)
            .receipt("alice/a", 5, "bob", (2, 0))
            .receipt("alice/a", 6, "bob", (1, 0))
            .must_fail(ShownReceipts);
        sent().acknowledge("bob/b", 2).receipt("alice/a", 5, "carol", (1, 0)).must_fail(ShownReceipts);
        // The read marker was set while read receipts were switched off, but is reported later.
        sent()
            .request_sent("bob/b", 1, switch(false))
            .answered("bob/b", 1)
            .mark_read("bob/b", "alice", 2)
            .request_sent("bob/b", 2, switch(true))
            .answered("bob/b", 2)
            .receipt("alice/a", 5, "bob", (2, 2))
            .must_fail(ShownReceipts);
    }

    #[test]
    fn impossible_group_counts_are_violations() {
        let received = |delivered, read| {
            TestRecording::new()
                .found("alice/a", "g", 1, &["bob", "carol"])
                .group_send("alice/a", "m2", "g")
                .group_ok("alice/a", "m2", "g", 2)
                .founding_seen("bob/b", "g", 1)
                .group_delivered("bob/b", "m2", "g", (2, 2))
                .acknowledge("bob/b", 2)
                .group_receipt("alice/a", "g", 9, (2, delivered, read, 2))
        };
        received(1, 0).must_pass(ShownReceipts);
        received(2, 0).must_fail(ShownReceipts);
        received(1, 1).must_fail(ShownReceipts);
    }
}
