//! Tests with impossible states: the worker stops with a defect, and no answer leaves.

#![allow(clippy::unwrap_used, clippy::panic)]

use bytes::Bytes;
use iris_store::memory::MemoryEngine;
use iris_tables::{RunMeta, Table, Window, WrittenRun};
use iris_types::placement::VnodeCount;
use iris_types::request::{
    Answer, ConnectionId, HistoryFrom, Login, ReadHistory, Request, RequestId, SendMessage, TokenInfo,
};
use iris_types::{
    Body, BodyKind, ConversationId, ConversationTitle, DeviceId, Durability, ErrorCode, InboxItem, MessageId,
    Monotonic, Offset, Position, PresenceTarget, ReceiptMarkers, RunName, Seq, Target, Timestamp, UserId,
    VnodeId,
};
use iris_vnode::events::{Authorship, MessageEvent};
use iris_vnode::message_ids::{IdKey, MessageName};
use iris_vnode::rows::PendingWork;
use iris_vnode::{Author, ChunkNumber, EntryBody, Event, Forward, Recipient, Side, StoredMessage};

use crate::answers::answer_caller;
use crate::calls::call::{Outcome, Work};
use crate::calls::read::ReadWhat;
use crate::commands::{Caller, UserCommand, Waiter};
use crate::delivery::group::deliver_group_message;
use crate::delivery::inbox::{append_entry, append_group_entries};
use crate::delivery::streams::{forward_committed, queue_forward};
use crate::delivery::unreadable::{restore_parked, rows_failed};
use crate::dispatch::run_user_command;
use crate::loading::reads::push_read;
use crate::loading::state::LoadPurpose;
use crate::loading::user_conversations::{change_user_conversation, wait_for_user_conversation};
use crate::loading::users::{ensure_user, wait_for_user};
use crate::log::commit::commit;
use crate::memory::conversations::Participants;
use crate::memory::refs::{ConversationKey, ConversationRef, NeededRows, UserRef};
use crate::memory::slab::Ref;
use crate::pending_calls::CallPurpose;
use crate::receipts::markers::apply_receipt;
use crate::receipts::schedule::schedule_ack_soon;
use crate::requests::block_user::take_block;
use crate::requests::read_history::run_history;
use crate::requests::send_message::decide_send;
use crate::tasks::Task;
use crate::worker::Worker;
use crate::{
    Call, CallId, CallResult, Input, Output, Placement, Restarted, SharedCache, StopReason, StreamFrame,
    WorkerConfig, WorkerIndex, WorkerLimits, WorkerMessage, execute,
};

const NOW: Timestamp = Timestamp(20_500 * 86_400_000);
const MONO: Monotonic = Monotonic(1_000);
/// A user who is not in memory.
const NOBODY: UserRef = Ref::NONE;
/// A conversation that is not in memory.
const NOTHING: ConversationRef = Ref::NONE;
/// A vnode that is on another worker.
const NOWHERE: VnodeId = VnodeId(999);

struct Harness {
    engine: MemoryEngine,
    cache: SharedCache,
    worker: Worker,
}

impl Harness {
    /// Returns a serving worker with the conversation of Alice and Bob in memory.
    fn new() -> Self {
        let config = WorkerConfig {
            cells: iris_types::placement::Cells::SINGLE,
            vnodes: VnodeCount::new(4).unwrap(),
            placement: Placement::SINGLE,
            index: WorkerIndex(0),
            limits: WorkerLimits::default(),
            seed: [1; 32],
        };
        let worker = Worker::new(config, NOW, MONO);
        let mut harness = Self { engine: MemoryEngine::new(), cache: SharedCache::new(1 << 20), worker };
        harness.run();
        assert!(matches!(harness.send(1)[..], [Output::Answer { answer: Answer::Sent(_), .. }]));
        harness
    }

    /// Executes all calls and returns all other outputs.
    fn run(&mut self) -> Vec<Output> {
        let mut others = Vec::new();
        loop {
            let outputs: Vec<Output> = self.worker.outputs().collect();
            if outputs.is_empty() {
                return others;
            }
            for output in outputs {
                match output {
                    Output::Call { id, call } => {
                        let result = execute(call, &self.engine.engine(), &self.cache);
                        self.worker.handle(Input::Done { call: id, result }, NOW, MONO);
                    }
                    output => others.push(output),
                }
            }
        }
    }

    fn send(&mut self, number: u8) -> Vec<Output> {
        self.ask(Request::SendMessage(message(number)))
    }

    fn ask(&mut self, request: Request) -> Vec<Output> {
        let Caller { session, id, user, device, .. } = caller();
        self.worker.handle(Input::Request { session, user, device, id, request }, NOW, MONO);
        self.run()
    }

    fn slot_of_conversation(&self) -> ConversationRef {
        self.worker.vnodes.conversation_index[&ConversationKey::Direct(conversation())]
    }
}

fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

fn conversation() -> ConversationId {
    ConversationId::direct(&user("alice"), &user("bob"))
}

fn caller() -> Caller {
    Caller {
        session: ConnectionId { edge: 0, event_loop: 0, slot: 1, generation: 1 },
        id: RequestId(1),
        user: user("alice"),
        device: DeviceId::new("phone").unwrap(),
        arrived: MONO,
    }
}

fn body() -> Body {
    Body::new(BodyKind::TEXT, "hello".into()).unwrap()
}

fn message(number: u8) -> SendMessage {
    let id = MessageId::from_parts(NOW, [number; 10]);
    SendMessage { id, to: user("bob").into(), previous: None, body: body(), durability: Durability::Quorum }
}

fn item() -> StoredMessage {
    StoredMessage {
        conversation: conversation(),
        seq: Seq(2),
        id: message(2).id,
        from: user("alice"),
        with: ConversationTitle::User(user("bob")),
        origin: None,
        sent_at: NOW,
        body: EntryBody::Copy(body()),
    }
}

fn group_event() -> MessageEvent {
    let written = Authorship::Group { author: user("alice") };
    let StoredMessage { conversation, seq, id, sent_at, .. } = item();
    MessageEvent { conversation, authorship: written, seq, id, id_key: IdKey::First, sent_at, body: body() }
}

/// A function that makes the worker take a decision in an impossible state. Its argument is the open chunk.
type Step = fn(&mut Worker, ChunkNumber);

#[rustfmt::skip]
const STEPS: &[(&str, Step)] = &[
    ("event of a vnode elsewhere", |worker, _| {
        commit(&worker.vnodes, &mut worker.cx, NOWHERE, Event::ForwardApplied { source: VnodeId(0), position: Position(1) }, None);
    }),
    ("send to a conversation that is not loaded", |worker, _| {
        decide_send(&mut worker.vnodes, &mut worker.cx, NOTHING, &caller(), &Author::Side(Side::Lower), &message(2), <_>::default());
    }),
    ("message of a group that is not loaded", |worker, chunk| {
        deliver_group_message(&mut worker.vnodes, &mut worker.cx, NOTHING, Some(&caller()), group_event(), None, chunk);
    }),
    ("message of a group that is not loaded, to named recipients", |worker, chunk| {
        deliver_group_message(&mut worker.vnodes, &mut worker.cx, NOTHING, None, group_event(), Some(vec![Recipient::member(user("bob"))]), chunk);
    }),
    ("entry for a user who is not in memory", |worker, chunk| {
        append_entry(&mut worker.vnodes, &mut worker.cx, VnodeId(0), NOBODY, InboxItem::Message(item()), None, chunk);
    }),
    ("group entry for a member who is not in memory", |worker, chunk| {
        append_group_entries(&mut worker.vnodes, &mut worker.cx, VnodeId(0), item(), vec![Recipient::member(user("carol"))], None, chunk);
    }),
    ("forward from a vnode elsewhere", |worker, chunk| {
        queue_forward(&mut worker.vnodes, &mut worker.cx, NOWHERE, VnodeId(0), Forward::Block { version: 0, user: user("alice"), other: user("bob"), on: true }, chunk);
    }),
    ("committed forward of no stream", |worker, _| {
        forward_committed(&mut worker.vnodes, &mut worker.cx, VnodeId(0), NOWHERE, Position(1));
    }),
    ("mark for a conversation that is not loaded", |worker, chunk| {
        apply_receipt(&mut worker.vnodes, &mut worker.cx, NOTHING, &user("alice"), None, ReceiptMarkers::default(), chunk);
    }),
    ("block for a user who is not in memory", |worker, chunk| {
        take_block(&mut worker.vnodes, &mut worker.cx, NOBODY, &user("bob"), true, chunk);
    }),
    ("work that waits for a user who is not in memory", |worker, _| {
        wait_for_user(&mut worker.vnodes, &mut worker.cx, NOBODY, Waiter::Conversation(ConversationKey::Direct(conversation())));
    }),
    ("work that waits for a conversation of a user who is not in memory", |worker, _| {
        let waiter = Waiter::Conversation(ConversationKey::Direct(conversation()));
        wait_for_user_conversation(&mut worker.vnodes, &mut worker.cx, NOBODY, conversation(), waiter);
    }),
    ("read of a vnode elsewhere", |worker, _| {
        let purpose = LoadPurpose::Conversation { slot: NOTHING, memory: Vec::new(), runs_version: 1 };
        let id = MessageId::from_parts(NOW, [1; 10]);
        let what = ReadWhat::MessageWithId(MessageName { conversation: conversation(), id, author: Side::Lower.into() });
        push_read(&mut worker.vnodes, &mut worker.cx, NOWHERE, what, purpose);
    }),
    ("page of the history of a conversation that is not loaded", |worker, _| {
        let read = ReadHistory { with: user("bob").into(), from: HistoryFrom::Latest, limit: 1 };
        run_history(&mut worker.vnodes, &mut worker.cx, NOTHING, caller(), &read);
    }),
    ("request of a user who is not in memory", |worker, _| {
        let command = UserCommand::Request { caller: caller(), request: Request::ListDevices };
        run_user_command(&mut worker.vnodes, &mut worker.cx, NOBODY, command);
    }),
    ("acknowledgement of a user who is not in memory", |worker, _| {
        schedule_ack_soon(&mut worker.vnodes, &mut worker.cx, NOBODY);
    }),
    ("change of a user conversation that is not loaded", |worker, chunk| {
        let slot = worker.vnodes.user_index[&user("bob")];
        change_user_conversation(&mut worker.vnodes, &mut worker.cx, slot, ConversationId([9; 16]), chunk, |_| true);
    }),
];

#[test]
fn impossible_state_stops_the_worker_before_the_answer() {
    for (name, step) in STEPS {
        let mut harness = Harness::new();
        let worker = &mut harness.worker;
        let chunk = worker.cx.log.open_chunk(&worker.cx.config.limits);
        step(worker, chunk);
        answer_caller(&mut worker.cx, &caller(), Answer::Done, chunk);
        answer_caller(&mut worker.cx, &caller(), Answer::Done, ChunkNumber::default());
        let outputs = harness.run();
        assert!(
            matches!(outputs[..], [Output::Stop { reason: StopReason::Defect(_) }]),
            "{name}: {outputs:?}"
        );
        assert!(harness.send(3).is_empty(), "{name}: nothing leaves a worker that has stopped");
    }
}

#[test]
fn direct_message_in_a_group_is_neither_committed_nor_answered() {
    let mut harness = Harness::new();
    let slot = harness.slot_of_conversation();
    harness.worker.vnodes.conversations.get_mut(slot).unwrap().participants =
        Participants::Group { homes: None };
    let (committed, outputs) = (harness.worker.cx.log.position, harness.send(2));
    assert!(matches!(outputs[..], [Output::Stop { reason: StopReason::Defect(_) }]), "{outputs:?}");
    assert_eq!(harness.worker.cx.log.position, committed);
}

#[test]
fn answer_leaves_before_what_else_follows_from_its_request() {
    let mut harness = Harness::new();
    let Caller { session, user: name, device, .. } = caller();
    let expires_at = NOW.plus_millis(1_000);
    let token = TokenInfo { id: [1; 16], issued_at: NOW, expires_at, is_bound: true };
    let login = Login { user: name, device, token, nonce: [1; 16], at: NOW };
    harness.worker.handle(Input::Attach { session, login }, NOW, MONO);
    harness.run();
    // Users who hide their presence do not see that of others, which is known at once.
    let outputs = harness.ask(Request::Watch(vec![PresenceTarget { user: user("stranger"), group: None }]));
    assert!(matches!(outputs[..], [Output::Answer { .. }, Output::Presence { .. }]), "{outputs:?}");
}

#[test]
fn stopped_worker_runs_no_task() {
    let mut harness = Harness::new();
    let slot = harness.slot_of_conversation();
    harness.worker.cx.tasks.push_back(Task::RunCommands(slot));
    harness.worker.defect("a panic");
    harness.worker.handle(Input::Tick, NOW, MONO);
    assert_eq!(harness.worker.cx.tasks.len(), 1);
}

/// The rows of a user cannot be read, and a second attempt fails, too, before the delivery of the user's parked
/// forwards begins.
#[test]
fn parked_forward_whose_rows_fail_again_stays_parked() {
    let mut harness = Harness::new();
    let carol = user("carol");
    let item = InboxItem::Message(StoredMessage { from: user("alice"), ..item() });
    let forward = Forward::Entry { version: 0, to: carol.clone(), item };
    let pending = PendingWork::Parked { user: carol.clone(), source: VnodeId(0), position: Position(1) };
    let cx = &mut harness.worker.cx;
    restore_parked(cx, pending, forward.encode()).unwrap();
    assert!(rows_failed(cx, &NeededRows::User(carol.clone()), ErrorCode::DataCorrupt));
    cx.tasks.push_back(Task::DeliverParked(NeededRows::User(carol)));
    harness.worker.handle(Input::Tick, NOW, MONO);
    assert!(harness.run().is_empty(), "the worker goes on");
    assert_eq!(harness.worker.statistics().forwards_parked, 1);
}

#[test]
fn result_that_no_call_waits_for_stops_the_worker() {
    let mut harness = Harness::new();
    let (call, result) = (CallId(1), CallResult(Outcome::Done(Ok(()))));
    harness.worker.handle(Input::Done { call, result }, NOW, MONO);
    assert!(matches!(harness.run()[..], [Output::Stop { reason: StopReason::Defect(_) }]));
}

#[test]
fn message_to_a_group_named_like_a_direct_conversation_stops_nobody() {
    let mut harness = Harness::new();
    let to = Target::Group(conversation());
    let outputs = harness.ask(Request::SendMessage(SendMessage { to, ..message(2) }));
    assert!(matches!(outputs[..], [Output::Answer { answer: Answer::Refused { .. }, .. }]), "{outputs:?}");
}

/// Makes the worker stop while it decides the second message, and returns the reason.
fn stop(harness: &mut Harness) -> StopReason {
    let slot = harness.slot_of_conversation();
    harness.worker.vnodes.conversations.get_mut(slot).unwrap().participants =
        Participants::Group { homes: None };
    match harness.send(2).pop() {
        Some(Output::Stop { reason }) => reason,
        other => panic!("it did not stop: {other:?}"),
    }
}

fn restart(harness: &mut Harness, reason: &StopReason) -> Restarted {
    let restarted = harness.worker.restart(reason, NOW, MONO).unwrap();
    assert!(matches!(harness.run()[..], [Output::Ready, Output::Serving(_)]));
    restarted
}

/// Returns the seq of a sent message, or the code of its refusal.
fn answered(outputs: &[Output]) -> Result<u64, ErrorCode> {
    match outputs {
        [Output::Answer { answer: Answer::Sent(sent), .. }] => Ok(sent.seq.0),
        [Output::Answer { answer: Answer::Refused { refusal, .. }, .. }] => Err(refusal.code),
        other => panic!("no answer: {other:?}"),
    }
}

#[test]
fn request_that_stops_the_worker_twice_is_refused_and_all_others_are_served() {
    let mut harness = Harness::new();
    for refuses_request in [false, true] {
        let reason = stop(&mut harness);
        assert_eq!(restart(&mut harness, &reason), Restarted { refuses_request });
        assert_eq!(answered(&harness.send(1)), Ok(1), "the acknowledged message exists once");
    }
    assert_eq!(answered(&harness.send(2)), Err(ErrorCode::DataCorrupt));
    assert_eq!(answered(&harness.send(3)), Ok(2), "the refused message left no trace");
}

#[test]
fn result_for_the_worker_before_changes_nothing_and_its_runs_are_dropped() {
    let mut harness = Harness::new();
    let call = harness.worker.cx.calls.next_id();
    harness.worker.cx.call(Work::Merge { merges: Vec::new(), is_overdue: false }, CallPurpose::Merge);
    let reason = stop(&mut harness);
    restart(&mut harness, &reason);
    let name = RunName([7; 16]);
    let (table, window) = (Table::Users, Window(0));
    let meta = RunMeta {
        name,
        table,
        window,
        level: 0,
        age: 1,
        part: 0,
        rows: 1,
        blocks: 1,
        bytes: 1,
        root_bytes: 1,
    };
    let result = CallResult(Outcome::Merged(Ok(vec![Ok(vec![WrittenRun::from(meta)])])));
    harness.worker.handle(Input::Done { call, result }, NOW, MONO);
    let outputs: Vec<Output> = harness.worker.outputs().collect();
    assert!(
        matches!(&outputs[..], [Output::Call { call: Call(Work::DropRuns(names)), .. }] if *names == [name]),
        "{outputs:?}"
    );
}

#[test]
fn only_a_defect_lets_a_worker_begin_anew() {
    for reason in [StopReason::Sealed, StopReason::Poisoned("EIO".to_owned())] {
        let mut harness = Harness::new();
        harness.worker.cx.stop(reason.clone());
        assert_eq!(harness.worker.restart(&reason, NOW, MONO), None);
    }
}

/// Sends Bob's vnode a forward, while Bob's inbox is in an impossible state: no offset is left.
fn send_forward(harness: &mut Harness, forward: &Bytes) -> Vec<Output> {
    let Worker { vnodes, cx, .. } = &mut harness.worker;
    let bob = ensure_user(vnodes, cx, &user("bob")).unwrap();
    harness.run();
    harness.worker.vnodes.loaded_user(bob).unwrap().1.last = Offset(u64::MAX);
    let destination = harness.worker.cx.config.vnodes.of_user(&user("bob"));
    let (source, first) = (VnodeId((destination.0 + 1) % 4), Position(1));
    let frame = StreamFrame { source, destination, first, forwards: vec![forward.clone().into()] };
    harness.worker.handle(Input::FromWorker(WorkerMessage::Frame(frame)), NOW, MONO);
    harness.run()
}

#[test]
fn forward_that_stops_the_worker_twice_is_dropped() {
    let entry = Forward::Entry { version: 0, to: user("bob"), item: InboxItem::Message(item()) }.encode();
    for forward in [Bytes::from_static(b"malformed"), entry] {
        let mut harness = Harness::new();
        for refuses_request in [false, true] {
            let Some(Output::Stop { reason }) = send_forward(&mut harness, &forward).pop() else {
                panic!("it did not stop");
            };
            assert_eq!(restart(&mut harness, &reason), Restarted { refuses_request });
        }
        assert!(send_forward(&mut harness, &forward).is_empty());
        assert_eq!(harness.worker.statistics().forwards_dropped, 1);
    }
}
