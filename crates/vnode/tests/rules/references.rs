//! Bodies that are stored only in their conversations, and pages of entries that refer to them.

use iris_types::limits::PAGE_BYTES_MAX;
use iris_types::request::{CursorCheck, InboxPage};
use iris_types::{Body, InboxItem, Offset, Seq, Target, Timestamp};
use iris_vnode::conversation::Side;
use iris_vnode::page::{FoundMessages, Row};
use iris_vnode::rows::MessageRow;
use iris_vnode::{
    Author, BodyReference, EntryBody, Forward, QueuedForward, StoredMessage, UserState, item, read_inbox,
    rows,
};

use crate::examples::{inbox_message, referring};
use crate::{NOW, body, device, id, user};

/// Returns the text of the message at an offset.
fn text(offset: u64) -> Body {
    body(&format!("message {offset}"))
}

/// Returns the row of an entry that refers to a message, whose seq is its offset.
fn row(offset: u64, body: &Body) -> Row {
    let body = EntryBody::Reference(BodyReference::to(body));
    let number = u8::try_from(offset).unwrap();
    let message = StoredMessage { seq: Seq(offset), id: id(number, NOW), body, ..inbox_message(false) };
    (rows::inbox_key(&user("a"), Offset(offset)), item::encode(&InboxItem::Message(message)))
}

fn found(offset: u64, body: Body) -> MessageRow {
    let id = id(u8::try_from(offset).unwrap(), NOW);
    MessageRow { author: Author::Side(Side::Higher), id, sent_at: Timestamp(NOW), body }
}

/// Returns the page after `after` of an inbox with six entries. `lookups` has the result for each message that was
/// looked up: the offset, and `true` if the conversation has the message.
fn page(after: u64, lookups: &[(u64, bool)]) -> Option<InboxPage> {
    let state = UserState::new(Offset(6), Offset(0), None);
    let plan = read_inbox::plan(&state, &device("d"), Offset(after), CursorCheck::PreviousPage).unwrap();
    let entries = (after + 1..=6).map(|offset| row(offset, &text(offset))).collect();
    let draft = read_inbox::page(&plan, &user("a"), entries).unwrap();
    let conversation = inbox_message(false).conversation;
    assert!(
        draft.missing().eq((after + 1..=6).map(|seq| ((conversation, Seq(seq)), Target::User(user("b")))))
    );
    let lookups = lookups.iter().map(|(offset, is_there)| {
        ((conversation, Seq(*offset)), is_there.then(|| found(*offset, text(*offset))))
    });
    draft.complete(&lookups.collect()).ok()
}

/// Returns gap, first entry and number of entries.
fn shape(page: InboxPage) -> (Option<(u64, u64)>, Option<u64>, usize) {
    for entry in &page.entries {
        let InboxItem::Message(message) = &entry.item else { panic!("{entry:?}") };
        assert_eq!((message.seq.0, &message.body), (entry.offset.0, &text(entry.offset.0)));
    }
    let gap = page.gap.map(|(first, last)| (first.0, last.0));
    (gap, page.entries.first().map(|entry| entry.offset.0), page.entries.len())
}

#[test]
fn small_bodies_are_copied_and_large_ones_referred_to() {
    let is_copy = |bytes, entries| {
        matches!(EntryBody::for_entries(&body(&"x".repeat(bytes)), entries, 4_096), EntryBody::Copy(_))
    };
    assert!(is_copy(2_048, 2) && is_copy(8, 500));
    assert!(!is_copy(2_049, 2) && !is_copy(9, 500) && !is_copy(1, usize::MAX));
}

#[test]
fn page_has_the_bodies_of_its_messages() {
    let all: Vec<_> = (1..=6).map(|offset| (offset, true)).collect();
    assert_eq!(page(0, &all).map(shape), Some((None, Some(1), 6)));
}

#[test]
fn page_ends_before_a_message_that_is_still_missing() {
    assert_eq!(page(0, &[(1, true), (2, true), (4, true)]).map(shape), Some((None, Some(1), 2)));
    assert_eq!(page(0, &[(2, true)]).map(shape), None, "nothing is left of the page");
}

#[test]
fn lost_messages_are_a_gap_before_a_page() {
    let lost = [(1, true), (2, false), (3, false), (4, true), (5, true), (6, false)];
    assert_eq!(page(0, &lost).map(shape), Some((None, Some(1), 1)));
    assert_eq!(page(1, &lost[1..]).map(shape), Some((Some((2, 3)), Some(4), 2)));
    assert_eq!(page(5, &lost[5..]).map(shape), Some((Some((6, 6)), None, 0)));
    assert_eq!(page(1, &lost[1..2]).map(shape), Some((Some((2, 2)), None, 0)), "the gap is told at once");
}

/// After an operator has cut a log, another message may be at the place.
#[test]
fn other_message_at_the_place_counts_as_lost() {
    let state = UserState::new(Offset(1), Offset(0), None);
    let plan = read_inbox::plan(&state, &device("d"), Offset(0), CursorCheck::PreviousPage).unwrap();
    let conversation = inbox_message(false).conversation;
    for other in [found(2, text(1)), found(1, body("of another length"))] {
        let draft = read_inbox::page(&plan, &user("a"), vec![row(1, &text(1))]).unwrap();
        let lookups = FoundMessages::from_iter([((conversation, Seq(1)), Some(other))]);
        assert_eq!(draft.complete(&lookups).ok().map(shape), Some((Some((1, 1)), None, 0)));
    }
}

#[test]
fn page_is_bounded_by_the_bodies_to_which_it_refers() {
    let state = UserState::new(Offset(9), Offset(0), None);
    let plan = read_inbox::plan(&state, &device("d"), Offset(0), CursorCheck::PreviousPage).unwrap();
    for (bytes, count) in [(PAGE_BYTES_MAX / 4, 3), (32_768, 1)] {
        let large = body(&"x".repeat(bytes));
        let entries = (1..=9).map(|offset| row(offset, &large)).collect();
        let draft = read_inbox::page(&plan, &user("a"), entries).unwrap();
        assert_eq!(draft.missing().count(), count);
    }
}

#[test]
fn forward_takes_a_large_body_along_without_storing_it() {
    let large = body(&"x".repeat(5_000));
    let message = StoredMessage { body: EntryBody::for_entries(&large, 2, 4_096), ..inbox_message(false) };
    let forward = Forward::Entry { version: 0, to: user("a"), item: InboxItem::Message(message.clone()) };
    let queued = QueuedForward::from(forward.clone());
    assert!(queued.bytes.len() < 200 && queued.body.as_ref() == Some(&large));
    assert_eq!(queued.clone().decode(), Ok(forward.clone()));
    let stored = Forward::Entry { version: 0, to: user("a"), item: InboxItem::Message(referring(message)) };
    assert_eq!(QueuedForward::from(queued.bytes).decode().as_ref(), Ok(&stored));
    assert_eq!(forward.without_body(), stored);
}
