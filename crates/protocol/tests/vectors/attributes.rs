//! The vectors of frames with attributes and stubs. They have a list of their own, because clients without capability
//! bit 1 skip these tagged fields.

use iris_protocol::entry::Entry;
use iris_protocol::read_history::HistoryItem;
use iris_protocol::read_inbox::OwnSent;
use iris_protocol::{ClientFrame, ServerFrame};
use iris_types::request::{Request, RequestId, SendMessage};
use iris_types::{
    Attributes, Body, Durability, FileId, HistoryEntry, Offset, RemovedMessage, Seq, TakeBack, Timer,
    Timestamp,
};
use serde_json::{Value, json};

use super::client_fields::client_to_json;
use super::frames::{START, conversation, id, message, request, text, user};
use super::items::{hex, unhex};
use super::server_fields::server_to_json;
use super::{single, vector};

const END: Timestamp = Timestamp(START + 3_600_000);

fn with(body: Body, set: impl FnOnce(&mut Attributes)) -> Body {
    let mut attributes = Attributes::new();
    set(&mut attributes);
    body.with_attributes(attributes)
}

/// Returns frames of a client, each with its attributes as JSON.
fn client() -> [(ClientFrame, Value); 4] {
    let send = |body| {
        let (to, durability) = (user("bob").into(), Durability::Quorum);
        request(2, Request::SendMessage(SendMessage { id: id(2), to, previous: None, body, durability }))
    };
    let deletion = with(text("hi"), |attributes| {
        attributes.quiet = true;
        attributes.removes = vec![RemovedMessage::new(Seq(41), id(1))];
    });
    let timer = with(text("hi"), |attributes| attributes.timer = Timer::from_seconds(3_600));
    let file = with(text("hi"), |attributes| {
        attributes.file = Some(FileId::from_bytes([0xf1; 16]));
        attributes.mentions = vec![user("bob"), user("carol")];
    });
    let removes = json!([{"seq": 41, "id": hex(&id(1).to_bytes())}]);
    let statement = TakeBack::new(id(1), [0xa1; 32], [0xa2; 64]);
    let take_back = statement.to_body(deletion.attributes().removes.clone());
    [
        (send(deletion), json!({"quiet": true, "removes": removes})),
        (send(timer), json!({"timer": 3_600})),
        (send(file), json!({"file": hex(&[0xf1; 16]), "mentions": ["bob", "carol"]})),
        (send(take_back), json!({"quiet": true, "removes": removes, "take_back": hex(&statement.encode())})),
    ]
}

/// Returns frames of a server, each with its attributes as JSON.
fn server() -> [(ServerFrame, Value); 5] {
    let expiring = with(text("hello"), |attributes| attributes.expires_at = Some(END));
    let own = OwnSent {
        offset: Offset(19),
        conversation: conversation(),
        seq: Seq(49),
        id: id(19),
        sent_at: Timestamp(START),
        expires_at: Some(END),
        mentions_all: false,
        body_hash: None,
    };
    let body =
        with(text("hello").to_stub(), |attributes| attributes.current_timer = Timer::from_seconds(3_600));
    let entry = HistoryEntry { seq: Seq(41), id: id(41), from: user("bob"), sent_at: Timestamp(START), body };
    [
        (ServerFrame::Entry(message(17, "bob", user("bob").into(), expiring)), json!({"expires_at": END.0})),
        (ServerFrame::Entry(Entry::OwnSent(own)), json!({"expires_at": END.0})),
        (
            ServerFrame::HistoryEntry(HistoryItem { request: RequestId(5), entry }),
            json!({"current_timer": 3_600}),
        ),
        (
            ServerFrame::Entry(Entry::OwnSent(OwnSent { body_hash: Some([7; 8]), ..own })),
            json!({"body_hash": "0707070707070707", "expires_at": END.0}),
        ),
        (
            ServerFrame::Entry(Entry::OwnSent(OwnSent { expires_at: None, mentions_all: true, ..own })),
            json!({"mentions_all": true}),
        ),
    ]
}

pub(super) fn vectors() -> Vec<Value> {
    let mut vectors = Vec::new();
    let mut add = |from: &str, (name, mut fields): (&str, Value), attributes: Value, bytes: &[u8]| {
        fields["attributes"] = attributes;
        vectors.push(vector(name, from, fields, bytes));
    };
    for (frame, attributes) in client() {
        let mut bytes = Vec::new();
        frame.encode(&mut bytes).unwrap();
        add("client", client_to_json(&frame), attributes, &bytes);
    }
    for (frame, attributes) in server() {
        let mut bytes = Vec::new();
        frame.encode(&mut bytes).unwrap();
        add("server", server_to_json(&frame), attributes, &bytes);
    }
    vectors
}

#[test]
fn vector_with_attributes_reads_and_writes_back() {
    let published = super::vectors()["attributes"].as_array().unwrap().clone();
    assert_eq!(published, vectors());
    let bytes: Vec<_> = published.iter().map(|vector| unhex(vector["bytes"].as_str().unwrap())).collect();
    let mut frames = bytes.iter().map(|bytes| single(bytes));
    for (frame, _) in client() {
        let (opcode, payload) = frames.next().unwrap();
        assert_eq!(ClientFrame::decode(opcode, payload), Ok(frame));
    }
    for (frame, _) in server() {
        let (opcode, payload) = frames.next().unwrap();
        assert_eq!(ServerFrame::decode(opcode, payload), Ok(frame));
    }
}

#[test]
fn stub_is_refused_unless_it_is_exactly_a_statement() {
    let statement = TakeBack::new(id(1), [1; 32], [2; 64]).to_body(Vec::new());
    let words = text("words").with_attributes(statement.attributes().clone());
    for body in [words.to_stub(), words, statement.with_attributes(Attributes::new())] {
        let send = SendMessage {
            id: id(2),
            to: user("bob").into(),
            previous: None,
            body,
            durability: Durability::Quorum,
        };
        let mut bytes = Vec::new();
        request(2, Request::SendMessage(send)).encode(&mut bytes).unwrap();
        let (opcode, payload) = single(&bytes);
        let error = format!("{:?}", ClientFrame::decode(opcode, payload).unwrap_err());
        assert!(error.contains("InvalidBody"), "{error}");
    }
}

#[test]
fn end_of_a_mute_is_a_tagged_field_of_the_request_the_entry_and_the_list() {
    use iris_types::request::{Answer, ConversationPage, SetFlags};
    use iris_types::{ConversationState, Flags, InboxEntry, InboxItem};

    let flags = Flags::MARKED_UNREAD.muted_until(Timestamp(0x03e8));
    let set = request(
        1,
        Request::SetFlags(SetFlags { target: user("bob").into(), mask: Flags::MUTED, values: flags }),
    );
    let mut bytes = Vec::new();
    set.encode(&mut bytes).unwrap();
    assert!(hex(&bytes).ends_with("016101000800000000000003e8"), "{}", hex(&bytes));
    let (opcode, payload) = single(&bytes);
    assert_eq!(ClientFrame::decode(opcode, payload), Ok(set));
    assert!(
        ClientFrame::decode(opcode, &payload[..payload.len() - 11]).is_err(),
        "the announced end is missing"
    );

    let state = ConversationState { conversation: conversation(), read: Seq(1), unread: 0, flags, at: END };
    let entry = Entry::Whole(InboxEntry { offset: Offset(1), item: InboxItem::State(state) });
    let mut items = super::frames::summaries();
    items[1].flags = flags;
    for (frame, end) in [
        (ServerFrame::Entry(entry), "01000800000000000003e8"),
        (
            ServerFrame::Answer(RequestId(1), Answer::Conversations(ConversationPage { items, more: false })),
            "01000a000100000000000003e8",
        ),
    ] {
        let mut bytes = Vec::new();
        frame.encode(&mut bytes).unwrap();
        assert!(hex(&bytes).ends_with(end), "{}", hex(&bytes));
        let (opcode, payload) = single(&bytes);
        assert_eq!(ServerFrame::decode(opcode, payload), Ok(frame));
    }
}
