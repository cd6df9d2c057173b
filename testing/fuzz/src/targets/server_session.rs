//! Tests a server's connection with frames, answers, pushes and timers in any order.
//!
//! An input consists of steps. Each step is a byte that chooses an action, followed by the arguments of the action.

use std::sync::Arc;

use bytes::Bytes;
use iris_protocol::DrainHint;
use iris_protocol::frame::opcode;
use iris_protocol::hello::ClientHello;
use iris_protocol::server::{ACKNOWLEDGE_REQUEST, ServerConfig, ServerConnection, ServerEvent};
use iris_protocol::{Capabilities, ClientFrame, Versions};
use iris_types::files::FileTicket;
use iris_types::keys::KeyAnswer;
use iris_types::limits::{FRAME_PAYLOAD_BYTES_MAX, OUTPUT_BYTES_MAX, REQUESTS_IN_FLIGHT_MAX};
use iris_types::request::{
    Answer, AnswerKind, Attached, ConversationPage, CursorCheck, HistoryPage, InboxPage, Request, RequestId,
    Sent,
};
use iris_types::{
    Body, BodyKind, Change, ConversationId, ConversationState, ConversationTitle, DeviceId, Durability,
    ErrorCode, Fingerprint, Flags, GroupDescription, GroupReceipt, GroupSummary, GroupTitle, InboxEntry,
    InboxItem, InboxMessage, MessageId, Monotonic, Offset, Policy, Presence, PresenceState, Receipt,
    ReceiptMarkers, ReceiptPage, Refusal, RosterPage, Seq, Settings, Timestamp, Typing, UserId,
};

use super::{Script, frames};

/// Maximum number of bytes that a connection may keep in memory: its output, an incomplete frame, and its own state.
const HELD_BYTES_MAX: usize = 2 * OUTPUT_BYTES_MAX + FRAME_PAYLOAD_BYTES_MAX + 64 * REQUESTS_IN_FLIGHT_MAX;
const RECEIVE: u8 = 0;
const WAIT: u8 = 1;
const ANSWER: u8 = 2;
const REFUSE: u8 = 3;
const PUSH: u8 = 4;
const TRANSMIT: u8 = 5;
const CLOSE: u8 = 6;
const DRAIN: u8 = 7;

/// A server's connection, and a simple model of the server behind it.
struct World {
    connection: ServerConnection,
    now: Monotonic,
    waiting: Vec<(RequestId, Option<Request>)>,
    log_end: u64,
    logins: u32,
    is_closed: bool,
}

pub(crate) fn run(input: &[u8]) {
    let mut world = World::new();
    let mut script = Script::new(input);
    while !script.is_over() {
        world.step(&mut script);
        world.check();
    }
}

impl World {
    fn new() -> Self {
        let config = Arc::new(ServerConfig::default());
        let now = Monotonic(1_000);
        let connection = ServerConnection::new(&config, now);
        Self { connection, now, waiting: Vec::new(), log_end: 3, logins: 0, is_closed: false }
    }

    fn step(&mut self, script: &mut Script<'_>) {
        match script.byte() % 8 {
            RECEIVE => {
                let count = script.number() as usize;
                self.receive(script.bytes(count));
            }
            WAIT => self.wait(script.number() * 16),
            ANSWER => self.answer(script.byte()),
            REFUSE => self.refuse(script.byte()),
            PUSH => self.push(script.byte()),
            TRANSMIT => self.transmit(),
            CLOSE => self.connection.close(ErrorCode::Replaced),
            DRAIN => self.connection.drain(DrainHint { reconnect_after_ms: 5, jitter_ms: 9 }),
            _ => unreachable!("a remainder of eight"),
        }
    }

    fn receive(&mut self, bytes: &[u8]) {
        let mut events = Vec::new();
        let was_closing = self.connection.is_closing();
        self.connection.receive(bytes, self.now, &mut events);
        assert!(!was_closing || events.is_empty(), "a closing connection asks for something");
        for event in events {
            self.take(event);
        }
    }

    fn take(&mut self, event: ServerEvent) {
        assert!(!self.is_closed, "something comes after Close");
        match event {
            ServerEvent::Authenticate { .. } => {
                self.logins += 1;
                assert_eq!(self.logins, 1, "a second login");
                self.waiting.push((ACKNOWLEDGE_REQUEST, None));
            }
            ServerEvent::Request { id, request } => {
                assert_eq!(self.logins, 1, "a request before the login");
                if !matches!(request, Request::Acknowledge { .. } | Request::Typing { .. }) {
                    self.waiting.push((id, Some(request)));
                }
            }
            ServerEvent::Close => self.is_closed = true,
        }
    }

    fn wait(&mut self, milliseconds: u64) {
        self.now = self.now.plus_millis(milliseconds);
        if self.connection.deadline().is_some_and(|deadline| deadline <= self.now) {
            self.connection.handle_deadline(self.now);
            let still = self.connection.deadline().is_some_and(|deadline| deadline <= self.now);
            assert!(!still || self.connection.is_closing(), "a deadline that was handled stays");
        }
    }

    fn answer(&mut self, which: u8) {
        if self.waiting.is_empty() {
            return;
        }
        let (id, request) = self.waiting.remove(usize::from(which) % self.waiting.len());
        match request {
            None => {
                let attached = Attached {
                    cursor: Offset(1),
                    last: Offset(self.log_end),
                    server_time: Timestamp(9),
                    fingerprint: None,
                };
                self.connection.accept_login(attached);
            }
            Some(request) => {
                let answer = self.answer_to(&request);
                self.connection.answer(id, answer);
            }
        }
    }

    fn answer_to(&mut self, request: &Request) -> Answer {
        match request {
            Request::SendMessage(_) => {
                self.log_end += 1;
                Answer::Sent(Sent { offset: Some(Offset(self.log_end)), ..sent(self.log_end) })
            }
            Request::ReadInbox { check: CursorCheck::Claimed(Some(Fingerprint([odd, ..]))), .. }
                if odd % 2 == 1 =>
            {
                Answer::Refused { refusal: ErrorCode::CursorInvalid.into(), server_time: Timestamp(10) }
            }
            Request::ReadInbox { after, .. } => Answer::InboxPage(InboxPage {
                after: *after,
                gap: None,
                entries: (after.0.saturating_add(1)..=self.log_end.min(after.0.saturating_add(4)))
                    .filter_map(entry)
                    .collect(),
                last: Offset(self.log_end),
            }),
            Request::ReadPresence(watched) => {
                let hidden = |user: &UserId| Presence { user: user.clone(), state: PresenceState::Hidden };
                Answer::Presence(watched.iter().map(|one| hidden(&one.user)).collect())
            }
            request => any_answer(request.properties().answer),
        }
    }

    fn refuse(&mut self, which: u8) {
        if self.waiting.is_empty() {
            return;
        }
        let (id, request) = self.waiting.remove(usize::from(which) % self.waiting.len());
        let refusal = Refusal::new(ErrorCode::Busy);
        match request {
            None => self.connection.refuse_login(refusal, Timestamp(5)),
            Some(_) => self.connection.answer(id, Answer::Refused { refusal, server_time: Timestamp(5) }),
        }
    }

    /// Pushes the next inbox entry. Depending on `how`, pushes instead an earlier or later one, or something else than
    /// an entry.
    fn push(&mut self, how: u8) {
        if how >= 128 {
            return self.tell(how);
        }
        let offset = match how % 8 {
            0 => self.log_end,
            1 => self.log_end + 2,
            _ => self.log_end + 1,
        };
        self.log_end = self.log_end.max(offset);
        if let Some(entry) = entry(offset) {
            self.connection.push(&entry);
        }
    }

    fn tell(&mut self, how: u8) {
        let Ok(user) = UserId::new(&format!("user{}", how % 32)) else { return };
        let conversation = ConversationId([4; 16]);
        if how.is_multiple_of(2) {
            self.connection.push_presence(&Presence { user, state: PresenceState::Online });
        } else {
            self.connection.push_typing(&Typing { conversation, user, on: true });
        }
    }

    fn transmit(&mut self) {
        let mut out = Vec::new();
        let said = self.connection.transmit(&mut out);
        assert_eq!(said, !out.is_empty(), "transmit says whether there was anything");
    }

    fn check(&self) {
        assert!(
            self.connection.heap_bytes() <= HELD_BYTES_MAX,
            "{} bytes held",
            self.connection.heap_bytes()
        );
        assert!(self.waiting.len() <= REQUESTS_IN_FLIGHT_MAX + 2, "{} requests wait", self.waiting.len());
    }
}

/// Returns an answer of this kind without items in it.
fn any_answer(kind: AnswerKind) -> Answer {
    let conversation = ConversationId([4; 16]);
    match kind {
        AnswerKind::Sent | AnswerKind::SentOrDone => Answer::Sent(sent(1)),
        AnswerKind::None | AnswerKind::Done | AnswerKind::InboxPage => Answer::Done,
        AnswerKind::HistoryPage => {
            Answer::HistoryPage(HistoryPage { conversation, entries: Vec::new(), more: false })
        }
        AnswerKind::Conversations => {
            Answer::Conversations(ConversationPage { items: Vec::new(), more: true })
        }
        AnswerKind::Devices => Answer::Devices(Vec::new()),
        AnswerKind::Group => group_of(conversation).map_or(Answer::Done, Answer::Group),
        AnswerKind::Roster => Answer::Roster(RosterPage { items: Vec::new(), more: false }),
        AnswerKind::Receipts => Answer::Receipts(ReceiptPage {
            delivered: 0,
            read: 0,
            members: 3,
            recipients: Vec::new(),
            more: false,
        }),
        AnswerKind::QuietHours => Answer::QuietHours(Box::default(), iris_types::Timestamp(1)),
        AnswerKind::Settings => Answer::Settings(Settings::default()),
        AnswerKind::Presence => Answer::Presence(Vec::new()),
        AnswerKind::FileTicket => {
            Answer::FileTicket(Ok(FileTicket { size: 1_500_000, ticket: "a.ticket".to_owned() }))
        }
        AnswerKind::Pins => Answer::Pins(iris_types::Pins {
            conversation: iris_types::ConversationId([1; 16]),
            items: Vec::new(),
        }),
        AnswerKind::Hooks => Answer::Hooks(Ok(Vec::new())),
        AnswerKind::Keys(kind) => KeyAnswer::samples()
            .into_iter()
            .find(|answer| answer.kind() == kind)
            .map_or(Answer::Done, Answer::Keys),
    }
}

fn sent(seq: u64) -> Sent {
    Sent {
        id: MessageId::from_parts(Timestamp(9), [2; 10]),
        conversation: ConversationId([4; 16]),
        seq: Seq(seq),
        sent_at: Timestamp(10),
        offset: None,
        durability: Durability::Quorum,
    }
}

fn group_of(group: ConversationId) -> Option<GroupSummary> {
    Some(GroupSummary {
        group,
        title: GroupTitle::new("Tea").ok()?,
        description: GroupDescription::new("").ok()?,
        policy: Policy::default(),
        created_at: Timestamp(9),
        members: 2,
        invited: 0,
        role: None,
        last_seq: Seq(3),
    })
}

/// Returns an inbox entry. Its kind depends on the offset. Every third message was sent by the device itself.
fn entry(offset: u64) -> Option<Arc<InboxEntry>> {
    let (conversation, at) = (ConversationId([4; 16]), Timestamp(offset));
    let marks = ReceiptMarkers { delivered: Seq(offset), read: Seq(1) };
    let (title, bob) = (GroupTitle::new("Tea").ok()?, UserId::new("bob").ok()?);
    let text = Body::new(BodyKind::TEXT, Bytes::from_static(b"hello")).ok()?;
    let item = match offset % 11 {
        5 => message(offset, ConversationTitle::Group(title), text)?,
        6 => message(offset, ConversationTitle::Group(title), Change::Invited(bob).to_body())?,
        7 => InboxItem::Receipt(Receipt { conversation, user: bob, marks, at }),
        8 => {
            let (group, seq) = (conversation, Seq(offset));
            let (delivered, read, members) = (2, 1, 3);
            InboxItem::GroupReceipt(GroupReceipt {
                group,
                seq,
                delivered,
                read,
                members,
                all_members: marks,
                at,
            })
        }
        9 => {
            let (read, flags) = (Seq(1), Flags::MUTED);
            InboxItem::State(ConversationState { conversation, read, unread: 2, flags, at })
        }
        10 => InboxItem::Settings(Settings::default(), at),
        _ => message(offset, ConversationTitle::User(UserId::new("alice").ok()?), text)?,
    };
    Some(Arc::new(InboxEntry { offset: Offset(offset), item }))
}

fn message(offset: u64, with: ConversationTitle, body: Body) -> Option<InboxItem> {
    Some(InboxItem::Message(InboxMessage {
        conversation: ConversationId([4; 16]),
        seq: Seq(offset),
        id: MessageId::from_parts(Timestamp(offset), [2; 10]),
        from: UserId::new("bob").ok()?,
        with,
        origin: DeviceId::new("phone").ok().filter(|_| offset.is_multiple_of(3)),
        sent_at: Timestamp(offset),
        body,
    }))
}

/// Returns inputs that log in and then receive one frame each, and one input with pushes until the connection ends.
pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let frames = frames::client_seeds();
    let is_login = |frame: &&Vec<u8>| frame.first() == Some(&opcode::AUTHENTICATE);
    let login = frames.iter().find(is_login).map(|frame| received(frame)).unwrap_or_default();
    let mut seeds = Vec::new();
    for versions in [Versions::ONLY_1, Versions::ALL] {
        let hello = ClientFrame::Hello(ClientHello { versions, capabilities: Capabilities::ALL });
        let session = [&received(&frames::encoded(&hello))[..], &login, &[ANSWER, 0, TRANSMIT]].concat();
        let with = |steps: &[u8]| [&session, steps].concat();
        seeds.extend(
            frames.iter().map(|frame| with(&[&received(frame)[..], &[ANSWER, 0, TRANSMIT]].concat())),
        );
        seeds.push(with(
            &[&[PUSH, 2].repeat(12)[..], &[PUSH, 128, PUSH, 129, TRANSMIT, PUSH, 0, PUSH, 1]].concat(),
        ));
        seeds.push(with(&[PUSH, 2, DRAIN, WAIT, 0xff, 0xff, TRANSMIT, CLOSE, TRANSMIT]));
    }
    seeds
}

fn received(frame: &[u8]) -> Vec<u8> {
    let length = (frame.len() as u16).to_be_bytes();
    [&[RECEIVE][..], &length, frame].concat()
}
