//! Layouts that only a deployment with several cells stores.

use iris_types::request::SendMessage;
use iris_types::{CellId, Durability, Epoch, ErrorCode, InboxItem, QueuedOutcome, QueuedResult, VnodeId};
use iris_vnode::events::CellEvent;
use iris_vnode::rows::MessageRow;
use iris_vnode::{Author, ChunkReader, ChunkWriter, Event, Forward, StoredMessage};

use crate::layouts::{group_message, hex};

#[test]
fn events_and_forwards_between_cells_have_their_layouts_and_are_read_back() {
    let StoredMessage { conversation, seq, id, from, sent_at, body, .. } = group_message("hi");
    let (body, code) = (body.into_body().unwrap(), ErrorCode::NotMember);
    let message = MessageRow { author: Author::Member(from.clone()), id, sent_at, body: body.clone() };
    let events = [
        CellEvent::GroupHome { group: conversation, cell: CellId(3) },
        CellEvent::Mirrored { conversation, seq, message },
        CellEvent::Refused { conversation, id, code },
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
