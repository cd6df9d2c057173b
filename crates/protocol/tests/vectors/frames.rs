//! The frames in the vectors: each kind at least once, and each optional field both present and missing.

use bytes::Bytes;
use iris_protocol::authenticate::{Authenticate, Ready};
use iris_protocol::batch::BatchItem;
use iris_protocol::drain::{Closed, Drain};
use iris_protocol::entry::Entry;
use iris_protocol::hello::{ClientHello, ServerHello};
use iris_protocol::load::Load;
use iris_protocol::ping::{Ping, Pong};
use iris_protocol::queued::{QueuedRefused, QueuedSent};
use iris_protocol::read_history::{HistoryBatch, HistoryEnd, HistoryItem};
use iris_protocol::read_inbox::{Gap, OwnSent, PageEnd, SyncNeeded};
use iris_protocol::refusal::Refused;
use iris_protocol::server::ACKNOWLEDGE_REQUEST;
use iris_protocol::{Capabilities, ClientFrame, DrainHint, ServerFrame, ServerLimits, Versions};
use iris_types::request::{
    Answer, Attached, ConversationPage, CursorCheck, HistoryFrom, ListConversations, ReadHistory,
    RenameDevice, Request, RequestId, RevokeDevice, SendMessage, Sent,
};
use iris_types::{
    Body, BodyKind, Change, ConversationId, ConversationSummary, ConversationTitle, DeviceId, DeviceLabel,
    DeviceSummary, Durability, ErrorCode, Fingerprint, Flags, GroupTitle, HistoryEntry, InboxEntry,
    InboxItem, InboxMessage, MembershipStatus, MessageId, Offset, Preview, Refusal, Seq, Target, Timestamp,
    UserId,
};

use super::group_frames;

/// 2026-01-01 00:00:00 UTC.
pub(crate) const START: u64 = 1_767_225_600_000;

/// Name of a frame, its side, and tagged fields that no version knows.
pub(crate) const EXTENDED: &[(&str, &str, &str)] = &[
    ("Hello", "client", "07000401020304"),
    ("SendMessage", "client", "fe0000"),
    ("SendBatch", "client", "07000101"),
    ("Sync", "client", "07000101"),
    ("Ready", "server", "0700010108000102"),
    ("Refused", "server", "09000155"),
    ("Delivery", "server", "070003616263"),
    ("Batch", "server", "07000101"),
    ("RenameDevice", "client", "07000101"),
    ("Devices", "server", "07000101"),
    ("CreateGroup", "client", "07000101"),
    ("ChangeGroup", "client", "07000101"),
    ("Typing", "client", "07000101"),
    ("GroupDelivery", "server", "07000101"),
    ("Group", "server", "07000101"),
    ("Presence", "server", "07000101"),
    ("Accepted", "server", "07000101"),
    ("QueuedSent", "server", "07000101"),
];

/// Description of the fault, side, and bytes.
pub(crate) const MALFORMED: &[(&str, &str, &str)] = &[
    ("a fingerprint of 3 bytes", "client", "0300120000000100000000000000010100030a0b0c"),
    ("ends inside a field", "client", "03000b0000000100000000000000"),
    ("more than the fields, and no tagged field", "client", "08000a000000000000000109ff"),
    ("a tagged field that is longer than the rest", "client", "08000c0000000000000001090002ff"),
    ("request 0 is the server's", "client", "03000c000000000000000000000000"),
    ("a batch without items", "client", "2000020000"),
    ("a flag that is neither 0 nor 1", "client", "07000700000001020064"),
    ("an item of a kind that there is not", "server", "a000030001ff"),
    ("a gap whose last lies before its first", "server", "87001000000000000000050000000000000004"),
    ("a label with a control character", "client", "0a000a000000010164034f1b4b"),
    ("a label that is empty", "client", "0a000700000001016400"),
    ("a revocation of request 0", "client", "0b0006000000000164"),
    ("an answer to request 0", "server", "91000400000000"),
    ("a target that is neither a name nor a whole group", "client", "10000d0000000100000000000000002a"),
    (
        "a change that there is not",
        "client",
        "0d002500000001019b76daa81e7e1e9e1e1e1e1e1e1e1e11111111111111111111111111111111ff",
    ),
    ("flags that nobody sets", "client", "12000a0000000103626f620808"),
    ("a setting that is not to be changed and not 0", "client", "1500080000000101010100"),
    ("nobody to ask about", "client", "170006000000010000"),
    ("an item of a Batch that ends before its length", "server", "a00006000114001300"),
    ("an unknown entry without an offset", "server", "b000070000000000000a"),
    ("a presence that is online and was last seen", "server", "9c000d03626f62010000000000000001"),
    (
        "a durability that there is not",
        "client",
        "05002200000002019b76daa802720282020202020202020003626f62010002686901000103",
    ),
];

pub(crate) fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

pub(crate) fn id(number: u8) -> MessageId {
    MessageId::from_parts(Timestamp(START + u64::from(number)), [number; 10])
}

pub(crate) fn text(text: &str) -> Body {
    Body::new(BodyKind::TEXT, Bytes::copy_from_slice(text.as_bytes())).unwrap()
}

pub(crate) fn opaque() -> Body {
    Body::new(BodyKind(200), Bytes::from_static(&[0x00, 0xff, 0x80])).unwrap()
}

pub(crate) fn conversation() -> ConversationId {
    ConversationId::direct(&user("alice"), &user("bob"))
}

pub(crate) fn group() -> ConversationId {
    ConversationId::group(&user("alice"), id(30))
}

fn in_group() -> Target {
    Target::Group(group())
}

pub(crate) fn title() -> GroupTitle {
    GroupTitle::new("Tea 🍵").unwrap()
}

pub(crate) fn request(id: u32, request: Request) -> ClientFrame {
    ClientFrame::Request(RequestId(id), request)
}

pub(crate) fn answer(id: u32, answer: Answer) -> ServerFrame {
    ServerFrame::Answer(RequestId(id), answer)
}

fn message_to(number: u8, to: Target, previous: Option<MessageId>, body: Body) -> SendMessage {
    SendMessage { id: id(number), to, previous, body, durability: Durability::Quorum }
}

fn send(number: u8, previous: Option<MessageId>, body: Body) -> ClientFrame {
    let message = message_to(number, user("bob").into(), previous, body);
    request(number.into(), Request::SendMessage(message))
}

fn sent(number: u8, offset: Option<u64>) -> Sent {
    Sent {
        id: id(number),
        conversation: conversation(),
        seq: Seq(41 + u64::from(number)),
        sent_at: Timestamp(START + 1_000),
        offset: offset.map(Offset),
        durability: Durability::Quorum,
    }
}

/// Returns an entry with a message of a direct conversation or of a group.
pub(crate) fn message(offset: u64, from: &str, with: ConversationTitle, body: Body) -> Entry {
    let conversation = if with.user().is_some() { conversation() } else { group() };
    let message = InboxMessage {
        conversation,
        seq: Seq(offset + 30),
        id: id(offset as u8),
        from: user(from),
        with,
        origin: None,
        sent_at: Timestamp(START + 2_000),
        body,
    };
    Entry::Whole(InboxEntry { offset: Offset(offset), item: InboxItem::Message(message) })
}

fn delivery(offset: u64, from: &str, body: Body) -> Entry {
    message(offset, from, user("bob").into(), body)
}

fn own(offset: u64) -> Entry {
    Entry::OwnSent(OwnSent {
        offset: Offset(offset),
        conversation: conversation(),
        seq: Seq(offset + 30),
        id: id(offset as u8),
        sent_at: Timestamp(START + 3_000),
        expires_at: None,
        mentions_all: false,
        body_hash: None,
    })
}

fn entry(seq: u64, from: &str, body: Body) -> HistoryEntry {
    HistoryEntry { seq: Seq(seq), id: id(seq as u8), from: user(from), sent_at: Timestamp(START + seq), body }
}

fn sync(id: u32, after: u64, fingerprint: Option<Fingerprint>) -> ClientFrame {
    request(id, Request::ReadInbox { after: Offset(after), check: CursorCheck::Claimed(fingerprint) })
}

fn read(id: u32, with: Target, from: HistoryFrom) -> ClientFrame {
    request(id, Request::ReadHistory(ReadHistory { with, from, limit: 50 }))
}

fn list(id: u32, after: Option<ConversationId>) -> ClientFrame {
    request(id, Request::ListConversations(ListConversations { after, limit: 100 }))
}

fn rename(id: u32, device: &str, label: &str) -> ClientFrame {
    let (device, label) = (DeviceId::new(device).unwrap(), DeviceLabel::new(label).unwrap());
    request(id, Request::RenameDevice(RenameDevice { device, label }))
}

fn revoke(id: u32, device: &str) -> ClientFrame {
    request(id, Request::RevokeDevice(RevokeDevice { device: DeviceId::new(device).unwrap() }))
}

pub(crate) fn client() -> Vec<ClientFrame> {
    vec![
        ClientFrame::Hello(ClientHello { versions: Versions::ALL, capabilities: Capabilities(0) }),
        ClientFrame::Hello(ClientHello {
            versions: Versions::ONLY_1,
            capabilities: Capabilities(0x8000_0001),
        }),
        ClientFrame::Authenticate(Authenticate {
            token: Bytes::from_static(b"eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhbGljZSJ9.c2lnbmF0dXJl"),
            device: DeviceId::new("phone").unwrap(),
            nonce: *b"0123456789abcdef",
            at: Timestamp(START),
        }),
        sync(1, 0, None),
        sync(0xffff_fffe, 0x0102_0304_0506, None),
        sync(2, 16, Some(Fingerprint([0, 0x9b, 0xff, 7]))),
        ClientFrame::Request(ACKNOWLEDGE_REQUEST, Request::Acknowledge { up_to: Offset(17) }),
        send(2, None, text("hi")),
        send(3, Some(id(2)), text("Grüße 👋")),
        send(4, None, opaque()),
        request(15, Request::SendMessage(message_to(15, in_group(), None, text("hi all")))),
        read(5, user("bob").into(), HistoryFrom::Latest),
        read(6, user("bob").into(), HistoryFrom::Before(Seq(42))),
        read(7, user("bob").into(), HistoryFrom::After(Seq(42))),
        read(16, in_group(), HistoryFrom::Latest),
        list(8, None),
        list(9, Some(conversation())),
        ClientFrame::Ping(Ping { token: 0x0102_0304 }),
        request(12, Request::ListDevices),
        rename(13, "phone", "Alice's phone 📱"),
        revoke(14, "laptop"),
        ClientFrame::SendBatch(vec![
            (RequestId(10), Ok(message_to(10, user("bob").into(), None, text("one")))),
            (RequestId(11), Ok(message_to(11, user("bob").into(), Some(id(10)), opaque()))),
            (RequestId(17), Ok(message_to(17, in_group(), None, text("and all")))),
        ]),
    ]
    .into_iter()
    .chain(group_frames::client())
    .chain(sends_with_durability())
    .chain(super::key_frames::client())
    .chain(group_frames::of_format_3())
    .collect()
}

fn sends_with_durability() -> [ClientFrame; 3] {
    let send = |number, durability| SendMessage {
        durability,
        ..message_to(number, user("bob").into(), None, text("hi"))
    };
    let item = |number: u8| (RequestId(number.into()), Ok(send(number, Durability::Guaranteed)));
    [
        request(60, Request::SendMessage(send(60, Durability::BestEffort))),
        request(61, Request::SendMessage(send(61, Durability::Guaranteed))),
        ClientFrame::SendBatch(vec![item(62), item(63)]),
    ]
}

/// Returns the frames for guaranteed, best-effort and queued messages.
fn other_results_of_sends() -> [ServerFrame; 7] {
    let Sent { conversation, seq, sent_at, .. } = sent(64, None);
    let committed =
        Entry::QueuedSent(QueuedSent { offset: Offset(40), id: id(64), conversation, seq, sent_at });
    let expired =
        Entry::QueuedRefused(QueuedRefused { offset: Offset(41), id: id(65), code: ErrorCode::Expired });
    [
        answer(60, Answer::Accepted(id(60))),
        answer(61, Answer::Sent(Sent { durability: Durability::Guaranteed, ..sent(61, None) })),
        refused(62, Refusal::after(ErrorCode::NotReplicated, 1_000), 0, None),
        answer(64, Answer::Queued(id(64))),
        ServerFrame::Entry(committed.clone()),
        ServerFrame::Entry(expired.clone()),
        ServerFrame::Batch(vec![BatchItem::Entry(committed), BatchItem::Entry(expired)]),
    ]
}

fn ready(fingerprint: Option<Fingerprint>) -> Ready {
    let attached =
        Attached { cursor: Offset(16), last: Offset(20), server_time: Timestamp(START + 123), fingerprint };
    Ready { attached, limits: ServerLimits::default() }
}

fn refused(request: u32, refusal: Refusal, server_time: u64, opcode: Option<u8>) -> ServerFrame {
    let server_time = Timestamp(server_time);
    ServerFrame::Refused(Refused { request: RequestId(request), refusal, server_time, opcode })
}

fn page_end(last: u64, live: bool) -> ServerFrame {
    let (last, log_end) = (Offset(last), Offset(20));
    ServerFrame::PageEnd(PageEnd { request: RequestId(1), last, log_end, live })
}

fn history_end(more: bool) -> ServerFrame {
    ServerFrame::HistoryEnd(HistoryEnd { request: RequestId(5), conversation: conversation(), more })
}

fn conversations(id: u32, items: Vec<ConversationSummary>, more: bool) -> ServerFrame {
    answer(id, Answer::Conversations(ConversationPage { items, more }))
}

pub(super) fn summaries() -> Vec<ConversationSummary> {
    let summary = |conversation, with, standing, flags, last: &Body| ConversationSummary {
        conversation,
        with,
        standing,
        last_seq: Seq(44),
        read: Seq(40),
        unread: 3,
        flags,
        last: Preview::of(user("alice"), Timestamp(START + 44), last),
    };
    let change = Change::Invited(user("bob")).to_body();
    vec![
        summary(
            conversation(),
            user("bob").into(),
            MembershipStatus::Member,
            Flags::default(),
            &text("see you"),
        ),
        summary(group(), ConversationTitle::Group(title()), MembershipStatus::Invited, Flags::MUTED, &change),
        summary(
            group(),
            ConversationTitle::Group(title()),
            MembershipStatus::Gone,
            Flags::ARCHIVED,
            &opaque(),
        ),
    ]
}

fn device(name: &str, label: Option<&str>, online: bool) -> DeviceSummary {
    DeviceSummary {
        device: DeviceId::new(name).unwrap(),
        label: label.map(|label| DeviceLabel::new(label).unwrap()),
        registered_at: Timestamp(START),
        last_login: Timestamp(START + 60_000),
        online,
    }
}

pub(crate) fn server() -> Vec<ServerFrame> {
    let hint = DrainHint { reconnect_after_ms: 500, jitter_ms: 5_000 };
    let phone = device("phone", Some("Alice's phone 📱"), true);
    vec![
        ServerFrame::Hello(ServerHello { version: 2, capabilities: Capabilities(0) }),
        ServerFrame::Hello(ServerHello { version: 1, capabilities: Capabilities(1) }),
        ServerFrame::Ready(ready(None)),
        ServerFrame::Ready(ready(Some(Fingerprint([0, 0x9b, 0xff, 7])))),
        refused(0, Refusal::new(ErrorCode::StaleTimestamp), START + 5, None),
        refused(2, Refusal::after(ErrorCode::Busy, 100), 0, None),
        refused(0, Refusal::new(ErrorCode::UnknownOpcode), 0, Some(0x7f)),
        answer(2, Answer::Sent(sent(2, Some(21)))),
        answer(3, Answer::Sent(sent(3, None))),
        ServerFrame::Entry(delivery(17, "bob", text("hello"))),
        ServerFrame::Entry(delivery(18, "alice", opaque())),
        ServerFrame::Entry(own(19)),
        ServerFrame::Gap(Gap { first: Offset(3), last: Offset(9) }),
        page_end(19, false),
        page_end(20, true),
        ServerFrame::SyncNeeded(SyncNeeded { last: Offset(20) }),
        ServerFrame::HistoryEntry(HistoryItem {
            request: RequestId(5),
            entry: entry(41, "bob", text("hello")),
        }),
        history_end(false),
        history_end(true),
        conversations(8, Vec::new(), false),
        conversations(9, summaries(), true),
        ServerFrame::Pong(Pong { token: 0x0102_0304 }),
        ServerFrame::Drain(Drain { hint }),
        ServerFrame::Load(Load { level: 4 }),
        ServerFrame::Closed(Closed { refusal: Refusal::new(ErrorCode::Replaced) }),
        ServerFrame::Closed(Closed { refusal: Refusal::after(ErrorCode::Draining, 500) }),
        answer(12, Answer::Devices(Vec::new())),
        answer(12, Answer::Devices(vec![phone, device("laptop", None, false)])),
        answer(13, Answer::Done),
        ServerFrame::Batch(vec![
            BatchItem::Sent(RequestId(10), sent(10, Some(21))),
            BatchItem::Entry(delivery(22, "bob", text("hello"))),
            BatchItem::Entry(delivery(23, "alice", opaque())),
            BatchItem::Entry(own(24)),
            BatchItem::Sent(RequestId(11), sent(11, None)),
        ]),
        ServerFrame::Batch(group_frames::entries().into_iter().map(BatchItem::Entry).collect()),
        ServerFrame::HistoryBatch(HistoryBatch {
            request: RequestId(5),
            entries: vec![
                entry(41, "bob", text("hello")),
                entry(42, "alice", opaque()),
                entry(43, "alice", Change::Invited(user("carol")).to_body()),
            ],
        }),
    ]
    .into_iter()
    .chain(group_frames::server())
    .chain(other_results_of_sends())
    .chain(super::key_frames::server())
    .collect()
}

/// Returns frames of a later version: with an unknown entry alone, and among known ones.
pub(crate) fn later() -> [Vec<u8>; 2] {
    let frame = [&[0xb0, 0, 11][..], &25_u64.to_be_bytes(), &[1, 2, 3]].concat();
    let mut batch = Vec::new();
    ServerFrame::Batch(vec![BatchItem::Entry(own(24)), BatchItem::Entry(own(26))])
        .encode(&mut batch)
        .unwrap();
    let item = [&[0xc8, 0, 10][..], &25_u64.to_be_bytes(), &[9, 9]].concat();
    let second = batch.len() - 57;
    batch.splice(second..second, item);
    let length = u16::try_from(batch.len() - 3).unwrap().to_be_bytes();
    batch[1..3].copy_from_slice(&length);
    batch[4] = 3;
    [frame, batch]
}
