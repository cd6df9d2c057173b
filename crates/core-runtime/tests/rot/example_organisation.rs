//! A colleague, an open group with an asker and a pin, and pictures in the data directories of [`crate::formats`].

use std::fmt::Write as _;

use bytes::Bytes;
use iris_types::request::{Answer, Request, SendMessage};
use iris_types::{Attributes, ChangeGroup, ConversationId, CreateGroup, GroupChange, Pin, PinChange, Target};
use iris_vnode::account::ColleagueCall;
use iris_vnode::picture::PictureCall;
use iris_worker::account::{AccountAnswer, AccountCall};

use crate::formats::{create_group, id, to_group};
use crate::server::{Server, sent, user};
use crate::view::TOKEN;

const OWNER: &str = "olga";
const ASKER: &str = "nina";
/// Number in the id of the group's creation. The following ones belong to its messages and changes.
const CREATION: u8 = 150;

fn group() -> ConversationId {
    ConversationId::group(&user(OWNER), id(CREATION))
}

fn picture_calls(call: &PictureCall) -> [AccountCall; 2] {
    [AccountCall::Picture(call.clone()), AccountCall::GroupPicture { group: group(), call: call.clone() }]
}

pub(crate) fn write(server: &mut Server) {
    let create = CreateGroup { id: id(CREATION), members: Vec::new(), ..create_group() };
    sent(server.ask(OWNER, Request::CreateGroup(create))).unwrap();
    let to = Target::Group(group());
    let text = SendMessage { to: to.clone(), ..to_group(CREATION + 1, "to be pinned") };
    let pinned = sent(server.ask(OWNER, Request::SendMessage(text))).unwrap();
    let mut attributes = Attributes::new();
    attributes.quiet = true;
    attributes.pin = Some(PinChange::new(Pin::new(pinned.seq, pinned.id), true));
    let pin = to_group(CREATION + 2, "a pin");
    let pin = SendMessage { to, body: pin.body.with_attributes(attributes), ..pin };
    sent(server.ask(OWNER, Request::SendMessage(pin))).unwrap();

    for name in [OWNER, ASKER] {
        server.attach(name, TOKEN);
    }
    let set_picture = picture_calls(&PictureCall::Set { bytes: Bytes::from_static(b"a picture") });
    let colleague = (ASKER, AccountCall::Colleague(ColleagueCall::Set { is_colleague: true }));
    for (name, call) in set_picture.map(|call| (OWNER, call)).into_iter().chain([colleague]) {
        let answer = server.call_account(name, call);
        assert!(!matches!(answer, AccountAnswer::Refused(_)), "{answer:?}");
    }
    for (name, number, change) in [(OWNER, 4, GroupChange::SetOpen(true)), (ASKER, 5, GroupChange::Join)] {
        let change = ChangeGroup { id: id(CREATION + number), group: group(), change };
        sent(server.ask(name, Request::ChangeGroup(change))).unwrap();
    }
}

/// Describes the examples. Earlier formats have none.
pub(crate) fn describe(server: &mut Server, seen: &mut String) {
    let AccountAnswer::OpenGroup(Some(open)) =
        server.call_account(ASKER, AccountCall::ReadOpenGroup { group: group() })
    else {
        return;
    };
    writeln!(seen, "an open group of {} with the relation {:?}", open.members, open.relation).unwrap();
    let answer = server.call_account(ASKER, AccountCall::Colleague(ColleagueCall::Read));
    if let AccountAnswer::Colleague { is_colleague: true, .. } = answer {
        writeln!(seen, "{ASKER} is a colleague").unwrap();
    }
    if let Answer::Pins(pins) = server.ask(OWNER, Request::ReadPins(Target::Group(group()))) {
        for pin in pins.items {
            writeln!(seen, "message {} is pinned", pin.seq).unwrap();
        }
    }
    for call in picture_calls(&PictureCall::Read { is_whole: true, is_colleague: false }) {
        if let AccountAnswer::Row(bytes) = server.call_account(OWNER, call) {
            writeln!(seen, "picture: {}", String::from_utf8_lossy(&bytes)).unwrap();
        }
    }
}
