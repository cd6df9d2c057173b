//! Tests of best-effort, guaranteed and queued messages, and of the delays of retries, against a scripted server.

#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use bytes::Bytes;
use iris_client_core::{ClientCore, ClientEvent, Config, MemoryDatabase, NewMessage, Now, Outcome, Output};
use iris_protocol::authenticate::Ready;
use iris_protocol::batch::BatchItem;
use iris_protocol::entry::Entry;
use iris_protocol::hello::ServerHello;
use iris_protocol::queued::{QueuedRefused, QueuedSent};
use iris_protocol::read_history::{HistoryBatch, HistoryEnd};
use iris_protocol::read_inbox::{Gap, OwnSent, PageEnd};
use iris_protocol::refusal::Refused;
use iris_protocol::{Capabilities, ClientFrame, ServerFrame, ServerLimits, frame};
use iris_types::limits::{CLIENT_WINDOW, REQUEST_RETRY_CAP_MS, RETRY_AWAITED_CAP_MS};
use iris_types::request::{Answer, Attached, Request, RequestId, SendMessage, Sent};
use iris_types::{
    Body, BodyKind, ConversationId, DeviceId, Durability, ErrorCode, Fingerprint, HistoryEntry, MessageId,
    Monotonic, Offset, Seq, Timestamp, UserId,
};

const START: Timestamp = Timestamp(1_767_225_600_000);

/// A device of Alice. The test plays the server, frame by frame.
struct Device {
    core: ClientCore,
    database: MemoryDatabase,
    now: Now,
    events: Vec<ClientEvent>,
    /// Messages that the device has sent and that the test has not taken yet.
    sends: Vec<(RequestId, SendMessage)>,
    sync: RequestId,
    /// Last request for a page of a history.
    history: Option<RequestId>,
    connect_at: Monotonic,
}

fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

fn conversation() -> ConversationId {
    ConversationId::direct(&user("alice"), &user("bob"))
}

fn outcome(seq: u64, durability: Durability) -> Outcome {
    Outcome::Sent { conversation: conversation(), seq: Seq(seq), sent_at: START, durability }
}

fn queued_sent(offset: u64, id: MessageId) -> Entry {
    let (offset, conversation, seq) = (Offset(offset), conversation(), Seq(offset));
    Entry::QueuedSent(QueuedSent { offset, id, conversation, seq, sent_at: START })
}

fn queued_refused(offset: u64, id: MessageId, code: ErrorCode) -> Entry {
    Entry::QueuedRefused(QueuedRefused { offset: Offset(offset), id, code })
}

fn own_entry(offset: u64, id: MessageId) -> ServerFrame {
    let (offset, conversation, seq) = (Offset(offset), conversation(), Seq(offset));
    ServerFrame::Entry(Entry::OwnSent(OwnSent {
        offset,
        id,
        conversation,
        seq,
        sent_at: START,
        expires_at: None,
        mentions_all: false,
        body_hash: None,
    }))
}

impl Device {
    /// Starts a device with a database, and lets it log in. Its sync is not answered yet.
    fn start(database: MemoryDatabase) -> Self {
        let core = ClientCore::new(
            Config::new(user("alice"), DeviceId::new("phone").unwrap()),
            database.restored(),
            7,
        );
        let now = Now { wall: START, monotonic: Monotonic(0) };
        let (events, sends, sync) = (Vec::new(), Vec::new(), RequestId(0));
        let mut device =
            Self { core, database, now, events, sends, sync, history: None, connect_at: Monotonic(0) };
        device.run();
        device.core.connected(Bytes::from_static(b"token"), now);
        device.hear(&ServerFrame::Hello(ServerHello { version: 2, capabilities: Capabilities(0) }));
        let attached = Attached { cursor: Offset(0), last: Offset(0), server_time: START, fingerprint: None };
        device.hear(&ServerFrame::Ready(Ready { attached, limits: ServerLimits::default() }));
        device
    }

    fn live() -> Self {
        let mut device = Self::start(MemoryDatabase::default());
        let (request, last) = (device.sync, Offset(0));
        device.hear(&ServerFrame::PageEnd(PageEnd { request, last, log_end: last, live: true }));
        device
    }

    /// Carries out all outputs, and collects the requests.
    fn run(&mut self) {
        let mut outputs = Vec::new();
        self.core.turn(self.now, &mut outputs);
        let is_done = outputs.is_empty();
        for output in outputs {
            match output {
                Output::Store { token, operations } => {
                    self.core.stored(token, &self.database.apply(operations))
                }
                Output::Event(event) => self.events.push(event),
                Output::Connect { at } => self.connect_at = at,
                Output::Disconnect => panic!("the device disconnects: {:?}", self.events),
            }
        }
        let mut bytes = Vec::new();
        self.core.transmit(&mut bytes);
        let mut rest = &bytes[..];
        while let Some(envelope) = frame::split(rest, usize::MAX).unwrap() {
            match ClientFrame::decode(envelope.opcode, envelope.payload).unwrap() {
                ClientFrame::Request(id, Request::SendMessage(send)) => self.sends.push((id, send)),
                ClientFrame::Request(id, Request::ReadInbox { .. }) => self.sync = id,
                ClientFrame::Request(id, Request::ReadHistory(_)) => self.history = Some(id),
                ClientFrame::SendBatch(items) => {
                    self.sends.extend(items.into_iter().map(|(id, send)| (id, send.unwrap())))
                }
                _ => {}
            }
            rest = envelope.rest;
        }
        if !is_done {
            self.run();
        }
    }

    fn hear(&mut self, frame: &ServerFrame) {
        let mut bytes = Vec::new();
        frame.encode(&mut bytes).unwrap();
        self.core.received(&bytes, self.now);
        self.run();
    }

    fn refuse(&mut self, request: RequestId, code: ErrorCode) {
        self.hear(&ServerFrame::Refused(Refused {
            request,
            refusal: code.into(),
            server_time: START,
            opcode: None,
        }));
    }

    fn commit(&mut self, (request, send): &(RequestId, SendMessage), seq: u64, durability: Durability) {
        let (conversation, seq) = (conversation(), Seq(seq));
        let sent = Sent { id: send.id, conversation, seq, sent_at: START, offset: None, durability };
        self.hear(&ServerFrame::Answer(*request, Answer::Sent(sent)));
    }

    fn add(&mut self, durability: Durability) {
        let message = NewMessage::new(user("bob").into(), Body::new(BodyKind::TEXT, "hi".into()).unwrap());
        self.core.send(NewMessage { durability, ..message }, self.now).unwrap();
        self.run();
    }

    /// Sends a message to Bob. Returns the request, which has to leave at once and alone.
    fn send(&mut self, durability: Durability) -> (RequestId, SendMessage) {
        self.add(durability);
        assert_eq!(self.sends.iter().map(|(_, send)| send.durability).collect::<Vec<_>>(), [durability]);
        self.sends.remove(0)
    }

    /// Sends a message that the server queues.
    fn queue(&mut self) -> SendMessage {
        let (request, send) = self.send(Durability::Quorum);
        self.hear(&ServerFrame::Answer(request, Answer::Queued(send.id)));
        send
    }

    /// Lets the longest delay of a retry pass. Returns the messages that the device has sent meanwhile.
    fn retries(&mut self) -> Vec<(RequestId, SendMessage)> {
        let end = self.now.monotonic.plus_millis(REQUEST_RETRY_CAP_MS);
        while let Some(at) = self.core.deadline().filter(|at| *at <= end) {
            self.now.monotonic = self.now.monotonic.max(at);
            self.run();
        }
        std::mem::take(&mut self.sends)
    }

    fn retried_ids(&mut self) -> Vec<MessageId> {
        self.retries().iter().map(|(_, send)| send.id).collect()
    }

    fn outcomes(&self) -> Vec<Outcome> {
        let outcome = |event: &ClientEvent| {
            if let ClientEvent::Settled(one) = event { Some(one.outcome) } else { None }
        };
        self.events.iter().filter_map(outcome).collect()
    }
}

#[test]
fn accepted_message_is_settled_and_never_reported_as_sent() {
    let mut device = Device::live();
    let (request, send) = device.send(Durability::BestEffort);
    device.hear(&ServerFrame::Answer(request, Answer::Accepted(send.id)));
    device.hear(&own_entry(1, send.id));
    assert_eq!((device.outcomes(), device.core.unsettled()), (vec![Outcome::Accepted], 0));
    assert_eq!(device.send(Durability::Quorum).1.previous, None, "nothing waits for what may be lost");
}

#[test]
fn message_that_asked_for_more_is_repeated_after_the_answer_accepted() {
    let mut device = Device::live();
    let (request, send) = device.send(Durability::Quorum);
    device.hear(&ServerFrame::Answer(request, Answer::Accepted(send.id)));
    assert_eq!((device.outcomes(), device.retried_ids()), (vec![], vec![send.id]));
}

#[test]
fn guaranteed_message_is_repeated_alone_until_all_copies_have_it() {
    let mut device = Device::live();
    let (request, send) = device.send(Durability::Guaranteed);
    device.hear(&own_entry(1, send.id));
    device.refuse(request, ErrorCode::NotReplicated);
    let later = device.send(Durability::Quorum);
    device.commit(&later, 2, Durability::Quorum);
    assert_eq!(device.outcomes(), [outcome(2, Durability::Quorum)], "the own entry is no guarantee");
    let restarted = Device::start(device.database.clone());
    assert_eq!(restarted.sends[0].1, send);
    let retries = device.retries();
    assert_eq!((retries.len(), &retries[0].1), (1, &send));
    device.commit(&retries[0], 1, Durability::Guaranteed);
    assert_eq!(device.outcomes()[1], outcome(1, Durability::Guaranteed));
}

#[test]
fn repetitions_of_guaranteed_messages_leave_half_of_the_window_to_other_messages() {
    let mut device = Device::live();
    let window = CLIENT_WINDOW.min(usize::from(ServerLimits::default().requests_in_flight_max));
    for _ in 0..window + 10 {
        let (request, _) = device.send(Durability::Guaranteed);
        device.refuse(request, ErrorCode::NotReplicated);
    }
    let mut repeated = device.retries();
    assert_eq!(repeated.len(), window / 2);
    let later = device.send(Durability::Quorum);
    device.commit(&later, 1_000, Durability::Quorum);
    while let Some(send) = repeated.pop() {
        device.commit(&send, 1, Durability::Guaranteed);
        repeated.append(&mut device.sends);
    }
    assert_eq!(device.core.unsettled(), 0);
}

#[test]
fn queued_message_whose_id_is_too_old_is_looked_for_in_the_history() {
    for is_committed in [true, false] {
        let mut device = Device::live();
        let SendMessage { id, body, .. } = device.queue();
        device.hear(&ServerFrame::Entry(queued_refused(1, id, ErrorCode::IdTooOld)));
        assert_eq!((device.outcomes(), device.retried_ids()), (vec![], vec![]));
        assert_eq!(Device::start(device.database.clone()).retried_ids(), [id]);
        let entry = HistoryEntry { seq: Seq(4), id, from: user("alice"), sent_at: START, body };
        let request = device.history.unwrap();
        if is_committed {
            device.hear(&ServerFrame::HistoryBatch(HistoryBatch { request, entries: vec![entry] }));
        }
        device.hear(&ServerFrame::HistoryEnd(HistoryEnd {
            request,
            conversation: conversation(),
            more: false,
        }));
        let resent = device.retried_ids();
        if is_committed {
            assert_eq!((device.outcomes(), resent), (vec![outcome(4, Durability::Quorum)], vec![]));
        } else {
            assert!(matches!(resent[..], [new_id] if new_id != id), "{resent:?}");
        }
    }
}

#[test]
fn committed_message_with_a_given_id_is_sent_although_its_second_copy_expires() {
    let mut device = Device::live();
    let (id, body) = (MessageId::from_parts(START, [1; 10]), Body::new(BodyKind::TEXT, "hi".into()).unwrap());
    let message = NewMessage { id: Some(id), ..NewMessage::new(user("bob").into(), body.clone()) };
    device.core.send(message, device.now).unwrap();
    device.run();
    device.hear(&ServerFrame::Entry(queued_sent(1, id)));
    // The result has overtaken the first answer, so the message is queued twice.
    for _ in 0..2 {
        let (request, _) = device.retries().remove(0);
        device.hear(&ServerFrame::Answer(request, Answer::Queued(id)));
    }
    device.hear(&ServerFrame::Entry(queued_refused(2, id, ErrorCode::Expired)));
    assert_eq!(device.outcomes(), []);
    let request = device.history.unwrap();
    let entries = vec![HistoryEntry { seq: Seq(1), id, from: user("alice"), sent_at: START, body }];
    device.hear(&ServerFrame::HistoryBatch(HistoryBatch { request, entries }));
    device.hear(&ServerFrame::HistoryEnd(HistoryEnd { request, conversation: conversation(), more: false }));
    assert_eq!(device.outcomes(), [outcome(1, Durability::Quorum)]);
}

#[test]
fn queued_messages_wait_over_a_restart_for_their_entries() {
    let mut device = Device::live();
    let (first, second) = (device.queue(), device.queue());
    assert_eq!(second.previous, Some(first.id));
    assert_eq!(device.events.iter().filter(|event| matches!(event, ClientEvent::Queued { .. })).count(), 2);
    assert_eq!((device.outcomes(), device.retried_ids()), (vec![], vec![]));
    let mut device = Device::start(device.database);
    assert_eq!((device.core.unsettled(), device.retried_ids()), (2, vec![]));
    let entries = [queued_sent(1, first.id), queued_refused(2, second.id, ErrorCode::Expired)];
    device.hear(&ServerFrame::Batch(entries.map(BatchItem::Entry).into()));
    let expected = [outcome(1, Durability::Quorum), Outcome::Failed(ErrorCode::Expired.into())];
    assert_eq!(device.outcomes(), expected);
    assert_eq!(device.database.messages().len(), 1);
    assert_eq!(device.database.restored().cursor.fingerprint, Some(Fingerprint::of_message(second.id)));
    // The entries of a repetition change nothing.
    device.hear(&ServerFrame::Entry(queued_sent(3, first.id)));
    assert_eq!((device.outcomes(), device.database.cursor()), (expected.into(), Offset(3)));
}

#[test]
fn queued_messages_are_repeated_in_order_after_a_temporary_refusal() {
    let mut device = Device::live();
    let (first, second) = (device.queue(), device.queue());
    device.hear(&ServerFrame::Entry(queued_refused(1, first.id, ErrorCode::RateLimited)));
    device.hear(&ServerFrame::Entry(queued_refused(2, second.id, ErrorCode::OutOfOrder)));
    assert!(device.database.restored().unsent.iter().all(|unsent| !unsent.is_queued));
    assert_eq!((device.outcomes(), device.retried_ids()), (vec![], vec![first.id, second.id]));
}

#[test]
fn message_whose_result_overtakes_the_answer_queued_is_repeated_once() {
    let mut device = Device::live();
    let (request, SendMessage { id, .. }) = device.send(Durability::Quorum);
    device.hear(&ServerFrame::Entry(queued_refused(1, id, ErrorCode::NotAccepted)));
    device.hear(&ServerFrame::Answer(request, Answer::Queued(id)));
    let (request, repeated) = device.retries().remove(0);
    device.hear(&ServerFrame::Answer(request, Answer::Queued(id)));
    assert_eq!((repeated.id, device.retried_ids()), (id, vec![]));
    device.hear(&ServerFrame::Entry(queued_refused(2, id, ErrorCode::NotAccepted)));
    assert_eq!(device.outcomes(), [Outcome::Failed(ErrorCode::NotAccepted.into())]);
}

#[test]
fn queued_message_is_repeated_if_its_entry_may_be_lost() {
    let mut device = Device::live();
    device.hear(&own_entry(1, MessageId::from_parts(START, [1; 10])));
    let send = device.queue();
    let mut expired = Device::start(device.database.clone());
    expired.hear(&ServerFrame::Gap(Gap { first: Offset(2), last: Offset(5) }));
    assert_eq!(expired.retried_ids(), [send.id]);
    let mut restored = Device::start(device.database);
    restored.refuse(restored.sync, ErrorCode::CursorInvalid);
    assert_eq!(restored.retried_ids(), [send.id]);
}

#[test]
fn queued_message_without_a_result_is_repeated_after_the_first_sync_of_a_connection() {
    let mut device = Device::live();
    let (first, second) = (device.queue(), device.queue());
    let mut device = Device::start(device.database);
    device.hear(&ServerFrame::Entry(queued_sent(1, first.id)));
    let (request, last) = (device.sync, Offset(1));
    device.hear(&ServerFrame::PageEnd(PageEnd { request, last, log_end: last, live: true }));
    assert_eq!(device.retried_ids(), [second.id]);
}

#[test]
fn connected_device_repeats_a_refused_message_within_seconds() {
    let mut device = Device::live();
    let (mut request, _) = device.send(Durability::Quorum);
    for _ in 0..30 {
        device.refuse(request, ErrorCode::Unavailable);
        request = device.retries()[0].0;
    }
}

#[test]
fn only_a_device_with_unsent_messages_reconnects_within_seconds() {
    let longest_wait = |device: &mut Device| {
        let wait = |_| {
            device.core.disconnected(device.now);
            device.run();
            device.connect_at.millis_since(device.now.monotonic)
        };
        (0..50).map(wait).max().unwrap()
    };
    let mut device = Device::live();
    device.queue();
    assert!(longest_wait(&mut device) > 4 * RETRY_AWAITED_CAP_MS);
    device.add(Durability::Quorum);
    assert!(longest_wait(&mut device) <= RETRY_AWAITED_CAP_MS);
}

/// Returns a device that has failed to connect so often that it waits more than half a minute.
fn device_in_a_long_wait() -> Device {
    let mut device = Device::live();
    while device.connect_at.millis_since(device.now.monotonic) < 3 * RETRY_AWAITED_CAP_MS {
        device.core.disconnected(device.now);
        device.run();
    }
    device
}

#[test]
fn message_or_query_during_a_long_wait_shortens_it() {
    let mut writer = device_in_a_long_wait();
    writer.add(Durability::Quorum);
    let mut reader = device_in_a_long_wait();
    reader.core.ask(Request::ListDevices).unwrap();
    reader.run();
    for device in [writer, reader] {
        assert!(device.connect_at.millis_since(device.now.monotonic) <= RETRY_AWAITED_CAP_MS);
    }
}

#[test]
fn message_late_in_a_long_wait_connects_at_once_but_cancels_no_attempt() {
    let mut device = device_in_a_long_wait();
    device.now.monotonic = device.now.monotonic.plus_millis(2 * RETRY_AWAITED_CAP_MS);
    device.add(Durability::Quorum);
    let attempt = device.now.monotonic;
    assert_eq!(device.connect_at, attempt);
    device.now.monotonic = attempt.plus_millis(1);
    device.add(Durability::Quorum);
    assert_eq!(device.connect_at, attempt);

    let mut device = device_in_a_long_wait();
    let attempt = device.connect_at;
    device.now.monotonic = attempt.plus_millis(1);
    device.add(Durability::Quorum);
    assert_eq!(device.connect_at, attempt);
}
