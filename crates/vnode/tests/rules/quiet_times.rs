//! Stored layouts of quiet hours, of the end of a mute, of the mark as unread, and of a mention of all members.

use iris_types::{
    Attributes, ConversationState, Flags, InboxItem, Offset, QuietChange, QuietHours, QuietSchedule,
    QuietSpan, Seq, Timestamp, ZoneOffset,
};
use iris_vnode::events::EntryEvent;
use iris_vnode::{EntryBody, Event, StoredItem, StoredMessage, UserConversation, item, settings};

use crate::examples::{GROUP, SETTINGS, group_message, user_conversation};
use crate::{NOW, body, user};

fn flags() -> Flags {
    Flags::MARKED_UNREAD.muted_until(Timestamp(NOW + 60_000))
}

fn muted() -> UserConversation {
    let mut conversation = user_conversation();
    conversation.flags = flags();
    conversation
}

fn quiet_hours() -> QuietHours {
    let offsets = vec![ZoneOffset::new(Timestamp(NOW), -300)];
    let schedule = QuietSchedule::new(vec![QuietSpan::new(4, 22 * 60, 7 * 60)], "America/Lima", offsets);
    let scheduled = QuietHours::default().changed(QuietChange::schedule(schedule.unwrap()));
    scheduled.changed(QuietChange::pause(Timestamp(NOW + 9)))
}

fn items() -> [StoredItem; 2] {
    let state = ConversationState {
        conversation: GROUP,
        read: Seq(4),
        unread: 1,
        flags: flags(),
        at: Timestamp(NOW),
    };
    let mut attributes = Attributes::new();
    attributes.mentions = vec![user("all")];
    attributes.mentions_all = true;
    let body = EntryBody::Copy(body("@all").with_attributes(attributes));
    [InboxItem::State(state), InboxItem::Message(StoredMessage { body, ..group_message("x") })]
}

pub(crate) fn sample_events() -> Vec<Event> {
    let mut events = vec![
        Event::Settings { user: user("a"), settings: settings::encode(SETTINGS, Some(&quiet_hours())) },
        Event::UserConversation { user: user("a"), conversation: GROUP, row: muted().encode() },
    ];
    events.extend((1..).zip(items()).map(|(offset, item)| {
        Event::Entry(EntryEvent {
            user: user("a"),
            offset: Offset(offset),
            from: None,
            item,
            omits_body: false,
        })
    }));
    events
}

#[test]
fn rows_keep_quiet_hours_the_end_of_a_mute_and_a_mention_of_all() {
    let row = settings::encode(SETTINGS, Some(&quiet_hours()));
    assert_eq!(settings::decode(row), Ok((SETTINGS, Some(Box::new(quiet_hours())))));
    assert_eq!(UserConversation::decode(muted().encode()), Ok(muted()));
    for stored in items() {
        assert_eq!(item::decode(item::encode(&stored), &user("a")), Ok(stored));
    }
}
