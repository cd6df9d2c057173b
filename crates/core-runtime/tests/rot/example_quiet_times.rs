//! Quiet hours, a mute with an end and a mention of all members in the data directories of [`crate::formats`].

use std::fmt::Write as _;

use iris_types::request::{
    Answer, HistoryFrom, ListConversations, ReadHistory, Request, SendMessage, SetFlags,
};
use iris_types::{
    Attributes, ConversationId, CreateGroup, Flags, QuietChange, QuietSchedule, QuietSpan, Target, Timestamp,
    ZoneOffset,
};

use crate::formats::{create_group, id, to_group};
use crate::server::{Server, sent, user};

const OWNER: &str = "quentin";
/// Number in the id of the group's creation. The next one belongs to its message.
const CREATION: u8 = 140;

fn group() -> Target {
    Target::Group(ConversationId::group(&user(OWNER), id(CREATION)))
}

pub(crate) fn write(server: &mut Server) {
    let create = CreateGroup { id: id(CREATION), members: Vec::new(), ..create_group() };
    sent(server.ask(OWNER, Request::CreateGroup(create))).unwrap();
    let mut attributes = Attributes::new();
    attributes.mentions = vec![user("all")];
    let send = to_group(CREATION + 1, "@all");
    let send = SendMessage { to: group(), body: send.body.with_attributes(attributes), ..send };
    sent(server.ask(OWNER, Request::SendMessage(send))).unwrap();
    server.settle();

    let mask = Flags::MARKED_UNREAD.changed(Flags::MUTED, Flags::MUTED);
    let set = SetFlags { target: group(), mask, values: mask.muted_until(Timestamp(u64::MAX)) };
    assert_eq!(server.ask(OWNER, Request::SetFlags(set)), Answer::Done);

    let offsets = vec![ZoneOffset::new(Timestamp(0), -300)];
    let schedule = QuietSchedule::new(vec![QuietSpan::new(4, 22 * 60, 7 * 60)], "America/Lima", offsets);
    let change = Box::new(QuietChange::schedule(schedule.unwrap()));
    let answer = server.ask(OWNER, Request::ChangeQuietHours(change));
    assert!(matches!(answer, Answer::QuietHours(..)), "{answer:?}");
}

/// Describes the examples. Earlier formats have none.
pub(crate) fn describe(server: &mut Server, seen: &mut String) {
    if let Answer::QuietHours(hours, _) = server.ask(OWNER, Request::ReadQuietHours) {
        for span in hours.schedule.spans() {
            let zone = hours.schedule.zone();
            writeln!(
                seen,
                "quiet on day {} from minute {} until {} in {zone}",
                span.weekday, span.from, span.until
            )
            .unwrap();
        }
    }
    let list = Request::ListConversations(ListConversations { after: None, limit: 10 });
    if let Answer::Conversations(page) = server.ask(OWNER, list) {
        for item in page.items {
            let end = item.flags.mute_end().map_or(0, |end| end.0);
            writeln!(seen, "flags {}, muted until {end}", item.flags.bits()).unwrap();
        }
    }
    let read = ReadHistory { with: group(), from: HistoryFrom::Latest, limit: 10 };
    if let Answer::HistoryPage(page) = server.ask(OWNER, Request::ReadHistory(read)) {
        for entry in page.entries.iter().filter(|entry| entry.body.attributes().mentions_all) {
            writeln!(seen, "message {} mentions all", entry.seq).unwrap();
        }
    }
}
