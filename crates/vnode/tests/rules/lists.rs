//! Pages of a user's conversation list, with up to two rows per conversation.

use bytes::Bytes;
use iris_server_limits::LIST_ITEMS_MAX;
use iris_types::limits::PREVIEW_BYTES_MAX;
use iris_types::request::{ConversationPage, ListConversations};
use iris_types::{
    Body, BodyKind, ConversationId, ConversationTitle, ErrorCode, Flags, GroupTitle, MembershipStatus,
    Preview, Seq, Target, Timestamp,
};
use iris_vnode::UserConversation;
use iris_vnode::list_conversations::{ConversationPageBuilder, range};
use iris_vnode::page::{FoundMessages, Row};
use iris_vnode::rows::{ConversationListRow, LastMessage, ListRowKind, MessageRow, list_key};
use iris_vnode::{Author, EntryBody, Side, StoredMessage};

use crate::examples::{group_message, inbox_message, referring};
use crate::{NOW, body, id, user};

fn conversation(number: u8) -> ConversationId {
    ConversationId([number; 16])
}

fn last_message_row(number: u8, with: ConversationTitle, standing: MembershipStatus) -> Row {
    let message = LastMessage::Reference { sent_at: Timestamp(9) };
    let value = ConversationListRow { with, standing, last: Seq(10), message }.encode();
    (list_key(&user("a"), conversation(number), ListRowKind::LastMessage), value)
}

fn last_message(target: &Target) -> MessageRow {
    let author = match target {
        Target::User(_) => Author::Side(Side::Higher),
        Target::Group(_) => Author::Member(user("c")),
    };
    MessageRow { author, id: id(1, NOW), sent_at: Timestamp(9), body: body("text") }
}

/// Returns the row of a pinned conversation that is read up to `read`.
fn user_conversation_row(number: u8, read: u64) -> Row {
    let mut row = UserConversation::default();
    row.flags = Flags::PINNED;
    row.mark_read(Seq(read));
    (list_key(&user("a"), conversation(number), ListRowKind::UserConversation), row.encode())
}

/// Reads a page as the worker does.
fn page(all: &[Row], after: Option<ConversationId>, limit: u16) -> Result<ConversationPage, ErrorCode> {
    let request = ListConversations { after, limit };
    let (mut keys, mut builder) = (range(&user("a"), &request), ConversationPageBuilder::new(&request));
    for _ in 0..1_000 {
        let asked = builder.rows();
        let found = all.iter().filter(|(key, _)| keys.contains(key)).take(asked).cloned().collect();
        match builder.take(found, asked)? {
            Some(next) => keys.start = next,
            None => {
                let draft = builder.finish();
                let found = draft.missing().map(|(message, target)| (message, Some(last_message(&target))));
                let found = found.collect();
                return Ok(draft.complete(&user("a"), &found).unwrap());
            }
        }
    }
    panic!("no end");
}

/// Reads all pages. Returns number, read marker, unread count and pinned flag of each conversation.
fn pages(all: &[Row], limit: u16) -> Vec<(u8, u64, u64, bool)> {
    let (mut items, mut after) = (Vec::new(), None);
    loop {
        let page = page(all, after, limit).unwrap();
        assert!(page.items.len() <= usize::from(limit) && (!page.more || !page.items.is_empty()));
        items.extend(
            page.items
                .iter()
                .map(|one| (one.conversation.0[0], one.read.0, one.unread, one.flags.has(Flags::PINNED))),
        );
        after = page.items.last().map(|one| one.conversation);
        if !page.more {
            return items;
        }
    }
}

#[test]
fn both_rows_of_a_conversation_make_one_item() {
    let group = ConversationTitle::Group(GroupTitle::new("Tea").unwrap());
    let rows = [
        last_message_row(1, user("b").into(), MembershipStatus::Member),
        last_message_row(2, group.clone(), MembershipStatus::Invited),
        user_conversation_row(2, 7),
        last_message_row(3, group.clone(), MembershipStatus::Gone),
        user_conversation_row(3, 12),
    ];
    let page = page(&rows, None, 9).unwrap();
    let text = |from| Preview::of(user(from), Timestamp(9), &body("text"));
    let previews: Vec<_> = page.items.iter().map(|one| one.last.clone()).collect();
    assert_eq!(previews, [text("b"), text("c"), text("c")]);
    let found: Vec<_> = page.items.iter().map(|one| (one.with.clone(), one.standing)).collect();
    assert_eq!(
        found,
        [
            (user("b").into(), MembershipStatus::Member),
            (group.clone(), MembershipStatus::Invited),
            (group, MembershipStatus::Gone)
        ]
    );
    assert_eq!(pages(&rows, 9), [(1, 0, 10, false), (2, 7, 3, true), (3, 12, 0, true)]);
}

#[test]
fn pages_of_every_size_have_every_item_once() {
    // Some conversations have both rows, some only one. Many without a message follow each other.
    let has_message = |number: u8| !number.is_multiple_of(3) && !(60..190).contains(&number);
    let has_own_row = |number: u8| !number.is_multiple_of(5);
    let mut rows = Vec::new();
    for number in 1..=250 {
        rows.extend(
            has_message(number).then(|| last_message_row(number, user("b").into(), MembershipStatus::Member)),
        );
        rows.extend(has_own_row(number).then(|| user_conversation_row(number, 4)));
    }
    let item = |number: u8| if has_own_row(number) { (number, 4, 6, true) } else { (number, 0, 10, false) };
    let expected: Vec<_> = (1..=250).filter(|number| has_message(*number)).map(item).collect();
    for limit in [1, 2, 3, 7, 50, 100] {
        assert_eq!(pages(&rows, limit), expected, "{limit}");
    }
}

#[test]
fn page_is_bounded_for_any_limit() {
    let rows: Vec<Row> = (1..=250)
        .map(|number| last_message_row(number, user("b").into(), MembershipStatus::Member))
        .collect();
    for (limit, count) in [(0, 1), (1, 1), (100, LIST_ITEMS_MAX), (u16::MAX, LIST_ITEMS_MAX)] {
        let page = page(&rows, None, limit).unwrap();
        assert_eq!((page.items.len(), page.more), (count, true), "{limit}");
    }
    let last = page(&rows, Some(conversation(240)), 10).unwrap();
    assert_eq!((last.items.len(), last.more), (10, false));
    let none = page(&rows, Some(conversation(250)), 10).unwrap();
    assert_eq!((none.items.len(), none.more), (0, false));
}

#[test]
fn conversations_without_a_message_are_not_listed() {
    let rows: Vec<Row> = (1..=250).map(|number| user_conversation_row(number, 4)).collect();
    let page = page(&rows, None, 1).unwrap();
    assert_eq!((page.items.len(), page.more), (0, false));
}

#[test]
fn unreadable_row_is_data_corrupt() {
    let whole = last_message_row(1, user("b").into(), MembershipStatus::Member);
    let cut = (user_conversation_row(1, 4).0, Bytes::from_static(&[0x80]));
    let key = (Bytes::from_static(b"a\0\x40"), whole.1.clone());
    for rows in [vec![whole.clone(), cut], vec![key]] {
        assert_eq!(page(&rows, None, 9), Err(ErrorCode::DataCorrupt));
    }
}

#[test]
fn list_waits_for_messages_and_shows_lost_ones_as_unreadable() {
    let request = ListConversations { after: None, limit: 9 };
    let draft = |with: ConversationTitle| {
        let mut builder = ConversationPageBuilder::new(&request);
        let rows = vec![last_message_row(1, with, MembershipStatus::Member)];
        assert_eq!(builder.take(rows, builder.rows()), Ok(None));
        builder.finish()
    };
    let with: ConversationTitle = user("b").into();
    assert!(draft(with.clone()).complete(&user("a"), &FoundMessages::default()).is_err());
    // After a part of the log was lost, another message may have the same seq.
    let other = MessageRow { sent_at: Timestamp(8), ..last_message(&Target::User(user("b"))) };
    for found in [None, Some(other)] {
        let lost = FoundMessages::from_iter([((conversation(1), Seq(10)), found)]);
        let page = draft(with.clone()).complete(&user("a"), &lost).unwrap();
        let [item] = &page.items[..] else { panic!("{page:?}") };
        assert_eq!(
            (item.last_seq, item.last.kind, item.last.sent_at),
            (Seq(10), BodyKind::UNREADABLE, Timestamp(9))
        );
    }
}

#[test]
fn row_has_the_preview_if_entries_have_the_body() {
    let text = "long ".repeat(100);
    let data = |kind| EntryBody::Copy(Body::new(kind, Bytes::from_static(b"secret")).unwrap());
    let encrypted = StoredMessage { body: data(BodyKind(2)), ..inbox_message(false) };
    let messages = [
        (inbox_message(true), "a", "hello"),
        (inbox_message(false), "b", "hello"),
        (group_message(&text), "a", &text[..PREVIEW_BYTES_MAX]),
        (encrypted, "b", ""),
    ];
    for (message, from, text) in messages {
        let mut builder = ConversationPageBuilder::new(&ListConversations { after: None, limit: 9 });
        let row = ConversationListRow::of(&message, MembershipStatus::Member);
        let key = list_key(&user("a"), message.conversation, ListRowKind::LastMessage);
        assert_eq!(ConversationListRow::decode(row.encode()), Ok(row.clone()));
        assert_eq!(builder.take(vec![(key, row.encode())], builder.rows()), Ok(None));
        let draft = builder.finish();
        assert_eq!(draft.missing().count(), 0, "nothing else is read");
        let page = draft.complete(&user("a"), &FoundMessages::default()).unwrap();
        let last = &page.items[0].last;
        assert_eq!(
            (&last.from, &last.text[..], last.sent_at),
            (&user(from), text.as_bytes(), Timestamp(NOW))
        );
        let row = ConversationListRow::of(&referring(message), MembershipStatus::Member);
        assert_eq!(row.message, LastMessage::Reference { sent_at: Timestamp(NOW) });
        assert_eq!(ConversationListRow::decode(row.encode()), Ok(row));
    }
}
