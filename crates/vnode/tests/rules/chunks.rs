//! Chunks: events as bytes.

use bytes::Bytes;
use iris_types::{Epoch, InboxItem, Offset, Position, VnodeId};
use iris_vnode::events::{Authorship, EntryEvent};
use iris_vnode::{ChunkReader, ChunkWriter, EntryBody, Event, Forward, Side, StoredMessage};

use crate::examples::{direct_events, group_events, group_message, inbox_message, message_event, recipients};
use crate::{body, user};

pub(crate) fn chunk(events: &[Event]) -> Bytes {
    let mut writer = ChunkWriter::default();
    events.iter().for_each(|event| writer.push(VnodeId(2), Epoch(3), event));
    writer.finish()
}

fn read(bytes: Bytes) -> Result<Vec<Event>, iris_vnode::Malformed> {
    let (mut reader, mut events) = (ChunkReader::new(bytes)?, Vec::new());
    while let Some((vnode, epoch, event)) = reader.next_event()? {
        assert_eq!((vnode, epoch), (VnodeId(2), Epoch(3)));
        events.push(event);
    }
    Ok(events)
}

fn count(bytes: &[u8], text: &[u8]) -> usize {
    bytes.windows(text.len()).filter(|window| *window == text).count()
}

#[test]
fn encoded_chunk_decodes_to_the_same_events() {
    for events in [direct_events(), group_events()] {
        assert_eq!(read(chunk(&events)), Ok(events));
    }
    assert!(ChunkWriter::default().is_empty());
    // A body is in the chunk once per message, not once per inbox. A long one is not in the forwards either.
    let direct = chunk(&direct_events());
    assert_eq!(count(&direct, b"hello"), 4, "of the message, the second entry and two forwards");
    assert_eq!(count(&chunk(&group_events()), b"long long"), 19, "of the message");
}

#[test]
fn forward_without_its_shared_body_is_malformed() {
    let events = group_events();
    let Some(index) = events.iter().position(|event| matches!(event, Event::Forward { .. })) else {
        panic!("no forward")
    };
    let whole = chunk(&events[index - 2..=index]);
    assert_eq!(read(whole.clone()), Ok(events[index - 2..=index].to_vec()));
    // Without the message event, the body of the forward is unknown.
    // The first event also names its vnode, in the bytes up to the fifth one.
    let end = chunk(&events[index - 2..index - 1]).len();
    let without_message = Bytes::from([&whole[..5], &whole[end + 1..]].concat());
    assert!(read(without_message).is_err());
}

#[test]
fn forward_leaves_out_only_long_equal_bodies() {
    let message = group_message(&"x".repeat(63));
    let author = Authorship::Group { author: user("a") };
    let forward = |message: &StoredMessage| Event::Forward {
        destination: VnodeId(6),
        position: Position(8),
        confirmed: Position(7),
        forward: Forward::Group { message: message.clone(), recipients: recipients() }.encode(),
    };
    let bytes_of = |first: &StoredMessage, second: &StoredMessage| {
        let events = [message_event(first, author.clone()), forward(second)];
        assert_eq!(read(chunk(&events)), Ok(events.to_vec()));
        chunk(&events).len() - chunk(&events[..1]).len() - chunk(&[]).len() + 1
    };
    let (long, other) = (group_message(&"x".repeat(64)), group_message(&"y".repeat(64)));
    // The length of the longer event takes one byte more.
    assert_eq!(bytes_of(&message, &message), bytes_of(&long, &long) + 63 + 1);
    assert_eq!(bytes_of(&long, &other), bytes_of(&long, &long) + 64 + 1);
    assert_eq!(bytes_of(&other, &other), bytes_of(&long, &long));
}

#[test]
fn entry_of_a_message_does_not_repeat_it_however_long_it_is() {
    let members = Authorship::Direct { lower: user("a"), higher: user("b"), side: Side::Lower };
    for (length, omits_body) in [(1, false), (100, false), (100, true), (20_000, false)] {
        let message =
            StoredMessage { body: EntryBody::Copy(body(&"x".repeat(length))), ..inbox_message(true) };
        let (first, item) = (message_event(&message, members.clone()), InboxItem::Message(message));
        let entry = EntryEvent { user: user("a"), offset: Offset(1), from: None, item, omits_body };
        let events = [first, Event::Entry(entry)];
        assert_eq!(read(chunk(&events)), Ok(events.to_vec()));
        // Vnode, kind, length, side, offset, source, and the name of the device.
        assert_eq!(chunk(&events).len() - chunk(&events[..1]).len(), 6 + 1 + "phone".len());
        let (mut bytes, side_at) = (chunk(&events).to_vec(), chunk(&events[..1]).len() + 3);
        assert_eq!(bytes[side_at], if omits_body { 4 } else { 0 });
        for unknown in 6..=u8::MAX {
            bytes[side_at] = unknown;
            assert!(read(bytes.clone().into()).is_err(), "{unknown}");
        }
    }
}

#[test]
fn truncated_or_damaged_chunk_never_panics() {
    for events in [direct_events(), group_events()] {
        let whole = chunk(&events);
        for length in 0..whole.len() {
            let read = read(whole.slice(..length));
            assert!(read.is_err() || read.is_ok_and(|some| some.len() < events.len()), "{length}");
        }
        for index in 0..whole.len() {
            let mut bytes = whole.to_vec();
            bytes[index] ^= 0x5a;
            let mut reader = match ChunkReader::new(bytes.into()) {
                Ok(reader) => reader,
                Err(_) => continue,
            };
            while let Ok(Some((_, _, event))) = reader.next_event() {
                event.replayed_rows(&mut |_, _, _, _| {});
            }
        }
    }
}
