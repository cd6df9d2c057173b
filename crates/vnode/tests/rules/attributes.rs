//! Stored layouts of messages with attributes, of the timer, and of quiet messages.

use iris_types::{Attributes, FileId, InboxItem, Offset, RemovedMessage, Seq, Timer, Timestamp};
use iris_vnode::events::EntryEvent;
use iris_vnode::group::GroupInfo;
use iris_vnode::{EntryBody, Event, Forward, StoredMessage, UserConversation, item};

use crate::examples::{GROUP, group_message, inbox_message, info, recipients, referring};
use crate::{NOW, body, id, user};

fn with_attributes(message: StoredMessage) -> StoredMessage {
    let mut attributes = Attributes::new();
    attributes.quiet = true;
    attributes.removes = vec![RemovedMessage::new(Seq(3), id(2, NOW))];
    attributes.expires_at = Some(Timestamp(NOW + 9));
    attributes.file = Some(FileId::from_bytes([6; 16]));
    attributes.mentions = vec![user("b")];
    StoredMessage { body: EntryBody::Copy(body("hello").with_attributes(attributes)), ..message }
}

fn timed_info() -> GroupInfo {
    GroupInfo { timer: Timer::from_seconds(3_600).unwrap(), ..info() }
}

fn after_quiet_message() -> UserConversation {
    let mut conversation = UserConversation::default();
    conversation.add_quiet_message(Seq(2), false);
    conversation
}

pub(crate) fn sample_events() -> Vec<Event> {
    let entry = |offset, message| {
        let item = InboxItem::Message(message);
        Event::Entry(EntryEvent {
            user: user("a"),
            offset: Offset(offset),
            from: None,
            item,
            omits_body: false,
        })
    };
    vec![
        entry(1, with_attributes(inbox_message(false))),
        entry(2, referring(with_attributes(inbox_message(false)))),
        Event::Group { group: GROUP, info: timed_info().encode() },
        Event::UserConversation { user: user("a"), conversation: GROUP, row: after_quiet_message().encode() },
    ]
}

#[test]
fn copies_references_and_forwards_keep_attributes() {
    for message in [with_attributes(group_message("x")), referring(with_attributes(group_message("x")))] {
        assert!(message.body.attributes().quiet);
        let stored = InboxItem::Message(message.clone());
        assert_eq!(item::decode(item::encode(&stored), &user("a")), Ok(stored));
        let forward = Forward::Group { message, recipients: recipients() };
        assert_eq!(Forward::decode(forward.encode()), Ok(forward));
    }
    assert_eq!(GroupInfo::decode(timed_info().encode()), Ok(timed_info()));
}

#[test]
fn quiet_message_of_a_stranger_makes_no_contact() {
    let conversation = UserConversation::decode(after_quiet_message().encode()).unwrap();
    assert_eq!(conversation.newest(Seq(1)), Seq(2));
    assert_eq!((conversation.unread(Seq(1)), conversation.unread(Seq(2))), (1, 1));
    assert!(!conversation.is_mutual(Seq(2)));
}
