//! Layouts that only a deployment with several cells stores.

use bytes::Bytes;
use iris_tables::{Table, Window};
use iris_types::request::SendMessage;
use iris_types::{
    CellId, Durability, Epoch, ErrorCode, InboxItem, Offset, QueuedOutcome, QueuedResult, VnodeId,
};
use iris_vnode::events::CellEvent;
use iris_vnode::forward::Probe;
use iris_vnode::home::{Home, HomeRow, Spare, Transfer};
use iris_vnode::message_ids::IdKey;
use iris_vnode::move_step::{Move, MoveStep, MovedRow};
use iris_vnode::rows::MessageRow;
use iris_vnode::{Author, ChunkReader, ChunkWriter, Event, Forward, Recipient, StoredMessage};

use crate::examples::{direct_events, group_message};
use crate::layouts::hex;

#[test]
fn events_and_forwards_between_cells_have_their_layouts_and_are_read_back() {
    let StoredMessage { conversation, seq, id, from, sent_at, body, .. } = group_message("hi");
    let (body, code) = (body.into_body().unwrap(), ErrorCode::NotMember);
    let message = MessageRow { author: Author::Member(from.clone()), id, sent_at, body: body.clone() };
    let events = [
        CellEvent::ConversationHome { conversation, cell: CellId(3) },
        CellEvent::Mirrored { conversation, seq, message },
        CellEvent::Refused { conversation, id, author: None, id_key: IdKey::First, code },
    ]
    .map(Event::from);
    let mut writer = ChunkWriter::with_capacity(0);
    events.iter().for_each(|event| writer.push(VnodeId(1), Epoch(2), event));
    let chunk = writer.finish();
    let mut reader = ChunkReader::new(chunk.clone()).unwrap();
    events
        .into_iter()
        .for_each(|event| assert_eq!(reader.next_event(), Ok(Some((VnodeId(1), Epoch(2), event)))));

    let send =
        SendMessage { id, to: conversation.into(), previous: Some(id), body, durability: Durability::Quorum };
    let result = |outcome| Forward::Entry {
        to: from.clone(),
        version: 0,
        item: InboxItem::Queued(QueuedResult { id, outcome, at: sent_at }),
    };
    let forwards = [
        Forward::Send { user: from.clone(), device: crate::device("phone"), send: Box::new(send) },
        result(QueuedOutcome::Sent { conversation, seq, sent_at }),
        result(QueuedOutcome::Refused(code)),
    ];
    forwards.iter().for_each(|forward| assert_eq!(Forward::decode(forward.encode()).as_ref(), Ok(forward)));
    let stored: Vec<String> =
        [chunk].into_iter().chain(forwards.iter().map(Forward::encode)).map(|bytes| hex(&bytes)).collect();
    assert_eq!(
        stored,
        [
            "02000001021c12040404040404040404040404040404040003011d29040404040404040404040404040404040702016101a0c4506c\
             00710181010101010101010001026869011e220404040404040404040404040404040401a0c4506c00710181010101010101010191",
            "0501610570686f6e65000404040404040404040404040404040401a0c4506c00710181010101010101010101a0c4506c0071018101\
             01010101010101026869",
            "0101610801a0c4506c007101810101010101010101a0c4506c00040404040404040404040404040404040700",
            "0101610901a0c4506c007101810101010101010101a0c4506c000191"
        ]
    );
}

/// Returns events that write every row that the user `a` can have in the table Users.
pub(crate) fn user_events() -> Vec<Event> {
    let home = CellEvent::UserHome { user: crate::user("a"), row: HomeRow::unmoved(CellId(3)) };
    direct_events().into_iter().chain([home.into()]).collect()
}

fn moved_rows() -> Vec<MovedRow> {
    vec![MovedRow {
        table: Table::Inbox,
        window: Window(9),
        key: Bytes::from_static(b"k"),
        value: Bytes::from_static(b"v"),
    }]
}

#[test]
fn events_of_moves_have_their_layouts_and_are_read_back() {
    let (user, home) = (crate::user("a"), Home { cell: CellId(3), version: 2 });
    let arriving = Transfer::Arriving { from: CellId(1), version: 3, attempt: 7, is_ready: true };
    let transfers = [
        None,
        Some(Transfer::Leaving(CellId(1))),
        Some(Transfer::Left),
        Some(Transfer::Leftovers),
        Some(arriving),
    ];
    let homes = transfers.map(|transfer| CellEvent::UserHome {
        user: user.clone(),
        row: HomeRow { home, departures: vec![home], transfer, spare: None },
    });
    let others = [
        CellEvent::MemberHome { conversation: group_message("hi").conversation, user: user.clone(), home },
        CellEvent::UserRows { user: user.clone(), rows: moved_rows() },
    ];
    let events: Vec<Event> = homes.into_iter().chain(others).map(Event::from).collect();
    let mut writer = ChunkWriter::with_capacity(0);
    events.iter().for_each(|event| writer.push(VnodeId(1), Epoch(2), event));
    let chunk = writer.finish();
    let mut reader = ChunkReader::new(chunk.clone()).unwrap();
    events
        .into_iter()
        .for_each(|event| assert_eq!(reader.next_event(), Ok(Some((VnodeId(1), Epoch(2), event)))));
    assert_eq!(
        hex(&chunk),
        "0200000102250c01610003000201000300020001250e016100030002010003000201000101250c0161000300020100030002\
         0201250c01610003000201000300020301251901610003000201000300020400010003000000000000000701012416040404\
         0404040404040404040404040401610003000201260c0161010200000009016b0176"
    );
}

#[test]
fn forwards_of_moves_have_their_layouts_and_are_read_back() {
    let (user, cell, message) = (crate::user("a"), CellId(3), group_message("hi"));
    let block = Forward::Block { user: user.clone(), version: 2, other: crate::user("b"), on: true };
    let steps = [
        MoveStep::Begin { version: 2, attempt: 7 },
        MoveStep::Ready { attempt: 7 },
        MoveStep::Rows { attempt: 7, trimmed: Offset(5), rows: moved_rows() },
        MoveStep::HandOver { attempt: 7, generation: 1, rows: Vec::new() },
        MoveStep::Cancel { version: 2 },
        MoveStep::Arrived { version: 2 },
        MoveStep::Gap,
    ];
    let target = crate::user("b").into();
    let others = [
        Forward::Group {
            message,
            recipients: vec![Recipient { version: 2, ..Recipient::member(user.clone()) }],
        },
        Forward::PassedOn(Box::new(block.clone())),
        Forward::Probe(Box::new(Probe { user: user.clone(), version: 2, target, asker: cell, number: 7 })),
        Forward::ConversationHome { user: user.clone(), target: crate::user("b").into(), cell },
    ];
    let moves = steps.map(|step| Forward::Move(Box::new(Move { user: user.clone(), from: cell, step })));
    let forwards: Vec<Forward> = others.into_iter().chain(moves).collect();
    forwards.iter().for_each(|forward| assert_eq!(Forward::decode(forward.encode()).as_ref(), Ok(forward)));
    assert_eq!(
        forwards.iter().map(|forward| hex(&forward.encode())).collect::<Vec<_>>(),
        [
            "0201016110000202040404040404040404040404040404040701a0c4506c00710181010101010101010001610854656520f0\
         9f8db50001026869",
            "07060002040161016201",
            "0801610002016200030000000000000007",
            "09016101620003",
            "0a016100030100020000000000000007",
            "0a01610003020000000000000007",
            "0a0161000303000000000000000705010200000009016b0176",
            "0a01610003040000000000000007000100",
            "0a01610003050002",
            "0a01610003060002",
            "0a0161000307"
        ]
    );
    let twice = Forward::PassedOn(Box::new(Forward::PassedOn(Box::new(block))));
    assert!(Forward::decode(twice.encode()).is_err());
}

#[test]
fn records_for_a_restore_have_their_layouts_and_are_read_back() {
    let (user, home) = (crate::user("a"), Home { cell: CellId(3), version: 2 });
    let transfer = Some(Transfer::Kept { version: 1, until: iris_types::Timestamp(9) });
    let kept = CellEvent::UserHome {
        user: user.clone(),
        row: HomeRow { home, departures: Vec::new(), transfer, spare: None },
    };
    let removal = iris_types::Change::Removed(crate::user("b")).to_body();
    let message = StoredMessage { body: iris_vnode::EntryBody::Copy(removal), ..group_message("hi") };
    let with = iris_types::ConversationTitle::User(crate::user("b"));
    let item = InboxItem::Message(StoredMessage { with, ..group_message("hi") });
    let of_group = Forward::Group { message, recipients: vec![Recipient::member(user.clone())] };
    let seen = [(of_group, false), (Forward::Entry { to: user, version: 0, item }, true)]
        .map(|(forward, is_passed_on)| iris_vnode::seen::Seen::in_forward(&forward, CellId(1), is_passed_on));
    let events =
        Vec::from_iter(seen.concat().into_iter().map(CellEvent::Seen).chain([kept]).map(Event::from));
    let mut writer = ChunkWriter::with_capacity(0);
    events.iter().for_each(|event| writer.push(VnodeId(1), Epoch(2), event));
    let chunk = writer.finish();
    let mut reader = ChunkReader::new(chunk.clone()).unwrap();
    for event in events {
        assert_eq!(reader.next_event(), Ok(Some((VnodeId(1), Epoch(2), event))));
    }
    assert_eq!(
        hex(&chunk),
        "02000001022f1e155e00000104040404040404040404040404040404010701a0c4506c0000012f28165e00000104040404\
         04040404040404040404040403620701a0c4506c00020854656520f09f8db5012f22165e00004004040404040404040404\
         04040404040402610701a0c4506c0001610162012512016100030002000500010000000000000009"
    );
}

#[test]
fn state_of_a_spare_copy_has_its_layout_and_is_read_back() {
    let until = iris_types::Timestamp(9);
    for (spare, layout) in [
        (Spare::Copying { version: 1, until }, "000300000000010b0100010000000000000009"),
        (Spare::Whole { version: 1, until }, "000300000000010b0200010000000000000009"),
        (Spare::Obsolete, "000300000000010103"),
    ] {
        let row = HomeRow { spare: Some(spare), ..HomeRow::unmoved(CellId(3)) };
        assert_eq!(hex(&row.encode()), layout);
        assert_eq!(HomeRow::decode(row.encode()), Ok(row));
    }
}

#[test]
fn spare_copy_of_a_list_has_no_text_of_a_message() {
    let user = crate::user("a");
    let message = group_message("secret");
    let preview = iris_types::Preview {
        from: user.clone(),
        sent_at: message.sent_at,
        kind: iris_types::BodyKind::TEXT,
        text: "secret".into(),
    };
    let listed = iris_vnode::rows::ConversationListRow {
        with: message.with,
        last: message.seq,
        standing: iris_types::MembershipStatus::Member,
        message: iris_vnode::rows::LastMessage::Preview(preview),
    };
    let key = [&message.conversation.0[..], &[0]].concat().into();
    let row =
        MovedRow { table: Table::ConversationLists, window: Window::default(), key, value: listed.encode() };
    let has_text = |row: &MovedRow| row.value.windows(6).any(|bytes| bytes == b"secret");
    let copy = iris_vnode::spare::copy_of(row.clone());
    assert!(has_text(&row) && !has_text(&copy));
    assert_eq!(
        iris_vnode::spare::original_of(copy.table, &copy.key_of(&user)),
        Some((row.table, row.key_of(&user)))
    );
}
