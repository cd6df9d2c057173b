//! One message id in the hands of several authors: events, rows, and the look-up among them.

use std::cell::Cell;
use std::convert::Infallible;

use bytes::Bytes;
use iris_tables::{MemTable, Table, Window};
use iris_types::{ConversationId, Epoch, ErrorCode, Seq, Timestamp, VnodeId};
use iris_vnode::events::{Authorship, CellEvent, MessageEvent};
use iris_vnode::message_ids::{IdKey, IdUse, MessageName};
use iris_vnode::{Author, ChunkReader, ChunkWriter, Event, rows};

use crate::layouts::hex;
use crate::{NOW, body, id, user};

const GROUP: ConversationId = ConversationId([4; 16]);

fn name(author: &str) -> MessageName {
    MessageName { conversation: GROUP, id: id(1, NOW), author: Author::Member(user(author)) }
}

fn message(author: &str, seq: u64, id_key: IdKey) -> MessageEvent {
    MessageEvent {
        conversation: GROUP,
        authorship: Authorship::Group { author: user(author) },
        seq: Seq(seq),
        id: id(1, NOW),
        id_key,
        sent_at: Timestamp(NOW),
        body: body("hi"),
    }
}

fn refusal(author: Option<&str>, id_key: IdKey) -> Event {
    let author = author.map(|author| Author::Member(user(author)));
    CellEvent::Refused { conversation: GROUP, id: id(1, NOW), author, id_key, code: ErrorCode::NotMember }
        .into()
}

fn chunk(event: &Event) -> Bytes {
    let mut writer = ChunkWriter::default();
    writer.push(VnodeId(1), Epoch(2), event);
    writer.finish()
}

/// Returns the rows that a replay of the events writes.
fn replayed(events: &[Event]) -> MemTable {
    let mut table = MemTable::new();
    for event in events {
        let (_, _, read) = ChunkReader::new(chunk(event)).unwrap().next_event().unwrap().unwrap();
        assert_eq!(read, *event);
        read.replayed_rows(&mut |of, window, key, value| table.put(of, window, key, value));
    }
    table
}

/// Returns the meaning of the id for `author`, and the number of look-ups that this took.
fn look_up(rows: &MemTable, author: &str) -> (IdUse, u32) {
    let count = Cell::new(0);
    let Ok(found) = name(author).find_rows(&|table, key| {
        count.set(count.get() + 1);
        Ok::<_, Infallible>(rows.get(table, key).map(|value| Bytes::copy_from_slice(&value)))
    });
    (name(author).use_in(found), count.get())
}

fn seq_of(rows: &MemTable, author: &str) -> Option<u64> {
    if let IdUse::Accepted(accepted) = look_up(rows, author).0 { Some(accepted.seq.0) } else { None }
}

/// Returns the events that only a later use of an id writes.
pub(crate) fn sample_events() -> Vec<Event> {
    vec![Event::Message(message("b", 2, IdKey::Author)), refusal(Some("c"), IdKey::Author)]
}

#[test]
fn each_author_finds_the_own_message_or_refusal() {
    let rows = replayed(&[
        Event::Message(message("a", 1, IdKey::First)),
        Event::Message(message("b", 2, IdKey::Author)),
        refusal(Some("c"), IdKey::Author),
    ]);
    assert_eq!(["a", "b"].map(|author| seq_of(&rows, author)), [Some(1), Some(2)]);
    assert_eq!(look_up(&rows, "c").0, IdUse::Refused(ErrorCode::NotMember));
    assert_eq!(look_up(&rows, "d").0, IdUse::Taken);
}

#[test]
fn id_of_one_author_needs_no_further_look_up() {
    assert_eq!(look_up(&MemTable::new(), "a"), (IdUse::Free, 1));
    assert_eq!(look_up(&replayed(&[Event::Message(message("a", 1, IdKey::First))]), "a").1, 2);
}

#[test]
fn refusal_holds_for_its_author_or_in_format_1_for_all() {
    let rows = replayed(&[refusal(Some("a"), IdKey::First), Event::Message(message("b", 1, IdKey::Author))]);
    assert_eq!(look_up(&rows, "a").0, IdUse::Refused(ErrorCode::NotMember));
    assert_eq!(seq_of(&rows, "b"), Some(1));
    assert_eq!(look_up(&rows, "c").0, IdUse::Taken);
    let rows = replayed(&[refusal(None, IdKey::First)]);
    assert_eq!(look_up(&rows, "c").0, IdUse::Refused(ErrorCode::NotMember));
}

#[test]
fn missing_first_message_does_not_hide_those_of_others() {
    let mut rows = replayed(&[Event::Message(message("b", 2, IdKey::Author))]);
    rows.put(Table::MessageIds, Window::of(Timestamp(NOW)), &name("a").key(IdKey::First), &[1]);
    assert_eq!(look_up(&rows, "a").0, IdUse::Damaged);
    assert_eq!(seq_of(&rows, "b"), Some(2));
}

#[test]
fn id_of_another_conversation_with_the_same_first_key_is_taken() {
    let mut similar = GROUP;
    similar.0[15] = 5;
    let rows = replayed(&[
        Event::Message(MessageEvent { id: id(2, NOW), ..message("a", 1, IdKey::First) }),
        Event::Message(MessageEvent { conversation: similar, ..message("a", 1, IdKey::First) }),
    ]);
    assert_eq!(look_up(&rows, "a").0, IdUse::Taken);
}

#[test]
fn later_uses_of_an_id_have_their_layouts() {
    let behind = |long: &Event, short: &Event| hex(&chunk(long)[chunk(short).len()..]);
    let [first, later] = [IdKey::First, IdKey::Author].map(|key| Event::Message(message("b", 2, key)));
    assert_eq!(behind(&later, &first), "0100");
    assert_eq!(behind(&refusal(Some("b"), IdKey::Author), &refusal(None, IdKey::First)), "01030201620200");
    assert_eq!(
        hex(&rows::refused_id_value(ErrorCode::NotMember, Some(&name("b").author))),
        "0001910103020162"
    );
    assert_eq!(
        hex(&name("b").key(IdKey::Author)),
        "01a0c4506c007101810101010101010104040404040404040404040404040404020162"
    );
}
