//! Restart of a worker after a defect, on real threads: nothing acknowledged is lost.
#![allow(clippy::unwrap_used, clippy::panic)]

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, mpsc};
use std::time::Duration;

use bytes::Bytes;
use iris_core_runtime::{Core, CoreConfig, CoreEvent, IsolationReply};
use iris_link::{CoreLink, EdgeLink, ToCore, ToEdge};
use iris_server_limits::DEFECTS_MAX;
use iris_store::memory::{DoubtOutcome, MemoryEngine};
use iris_store::{Change, Compared, Doubt, Engine, Registers, StoreError, Value};
use iris_types::placement::VnodeCount;
use iris_types::request::{
    Answer, ConnectionId, CursorCheck, HistoryFrom, Login, ReadHistory, Request, RequestId, SendMessage,
    TokenInfo,
};
use iris_types::{
    Body, BodyKind, DeviceId, Durability, ErrorCode, InboxItem, MessageId, Monotonic, Offset, Timestamp,
    UserId,
};
use iris_worker::{Isolation, Lift, StopReason, WorkerLimits};

const NOW: Timestamp = Timestamp(20_500 * 86_400_000);
const PATIENCE: Duration = Duration::from_secs(60);
const VNODES: VnodeCount = VnodeCount::new(2).unwrap();

/// Registers whose values can panic when the worker drops them, and whose scans wait while a test holds the mutex.
struct FaultyRegisters(Arc<dyn Registers>, Arc<AtomicBool>, Arc<Mutex<()>>);

impl Registers for FaultyRegisters {
    fn read(&self, key: &str) -> Result<Option<Value>, StoreError> {
        self.0.read(key)
    }

    fn scan(&self, prefix: &str) -> Result<Vec<(String, Value)>, StoreError> {
        drop(self.2.lock().unwrap());
        let mut values = self.0.scan(prefix)?;
        for (_, value) in &mut values {
            value.bytes = Bytes::from_owner(Fragile(value.bytes.to_vec(), Arc::clone(&self.1)));
        }
        Ok(values)
    }

    fn compare_and_set(&self, changes: &[Change]) -> Result<Compared, StoreError> {
        self.0.compare_and_set(changes)
    }
}

struct Fragile(Vec<u8>, Arc<AtomicBool>);

impl AsRef<[u8]> for Fragile {
    fn as_ref(&self) -> &[u8] {
        &self.0
    }
}

impl Drop for Fragile {
    fn drop(&mut self) {
        assert!(!self.1.swap(false, Ordering::SeqCst), "made by a test");
    }
}

/// Link to the only event loop. It keeps all messages, in order.
struct Inbox(Mutex<mpsc::SyncSender<ToEdge>>);

impl EdgeLink for Inbox {
    fn deliver(&self, batch: &mut Vec<ToEdge>) {
        let sender = self.0.lock().unwrap();
        batch.drain(..).for_each(|item| sender.send(item).unwrap());
    }
}

struct Server {
    core: Arc<Core>,
    engine: MemoryEngine,
    /// The next register value that is dropped panics.
    panics: Arc<AtomicBool>,
    /// No worker finishes its start while this is locked.
    starts: Arc<Mutex<()>>,
    told: mpsc::Receiver<ToEdge>,
    events: mpsc::Receiver<CoreEvent>,
}

impl Server {
    fn start(workers: u16) -> Self {
        Self::start_on(MemoryEngine::new(), workers, 1)
    }

    /// Starts a core on existing data. `life` has to differ for each start.
    fn start_on(engine: MemoryEngine, workers: u16, life: u8) -> Self {
        let (panics, starts) = (Arc::new(AtomicBool::new(false)), Arc::default());
        let (inbox, told) = mpsc::sync_channel(1_000);
        let (report, events) = mpsc::sync_channel(1_000);
        let report = Mutex::new(report);
        let inner = engine.engine();
        let registers =
            FaultyRegisters(Arc::clone(&inner.registers), Arc::clone(&panics), Arc::clone(&starts));
        let faulty = Engine { registers: Arc::new(registers), ..inner };
        // The clock advances by a millisecond each time it is read.
        let clock = AtomicU64::new(1);
        let clock = move || (NOW, Monotonic(clock.fetch_add(1, Ordering::SeqCst)));
        let core = Core::start(CoreConfig {
            format: iris_types::Format::NEWEST,
            cells: iris_types::placement::Cells::SINGLE,
            to_cells: None,
            vnodes: VNODES,
            workers,
            readers: 2,
            limits: WorkerLimits::default(),
            engine: faulty,
            block_cache_bytes: 0,
            index_cache_bytes: 0,
            seeds: (0..workers).map(|worker| [worker as u8 + 16 * life; 32]).collect(),
            clock: Arc::new(clock),
            settled: iris_worker::SettledClock::new(NOW),
            edges: vec![Arc::new(Inbox(Mutex::new(inbox)))],
            tracer: None,
            member: None,
            report: Arc::new(move |event| report.lock().unwrap().send(event).unwrap()),
        });
        let server = Self { core: core.unwrap(), engine, panics, starts, told, events };
        assert_eq!(server.event(), CoreEvent::Ready);
        server
    }

    /// Makes the next `count` appends return a result that the engine's contract forbids.
    fn plan_defects(&self, count: usize) {
        let defect = || Doubt::Misuse("made by a test".to_owned());
        (0..count).for_each(|_| self.engine.doubt_next_append(DoubtOutcome::NotWritten, defect()));
    }

    fn event(&self) -> CoreEvent {
        self.events.recv_timeout(PATIENCE).unwrap()
    }

    fn next(&self) -> ToEdge {
        self.told.recv_timeout(PATIENCE).unwrap()
    }

    fn answer(&self) -> Answer {
        loop {
            match self.next() {
                ToEdge::Answer { answer, .. } => return answer,
                ToEdge::Push { .. } => {}
                other => panic!("no answer: {other:?}"),
            }
        }
    }

    fn submit(&self, item: ToCore) {
        let mut batch = vec![item];
        self.core.submit(&mut batch);
        assert!(batch.is_empty());
    }

    fn attach(&self, user: &UserId, slot: u32) {
        let token =
            TokenInfo { id: [1; 16], issued_at: NOW, expires_at: NOW.plus_millis(1_000_000), is_bound: true };
        let login = Login { user: user.clone(), device: device(), token, nonce: [slot as u8; 16], at: NOW };
        self.submit(ToCore::Attach { session: session(slot), login });
        let answer = self.answer();
        assert!(matches!(answer, Answer::Attached(_)), "{answer:?}");
    }

    fn request(&self, user: &UserId, slot: u32, request: Request) {
        let (session, user, id) = (session(slot), user.clone(), RequestId(1));
        self.submit(ToCore::Request { session, user, device: device(), id, request, is_bulk: false });
    }

    fn send(&self, user: &UserId, slot: u32, number: u8) {
        self.send_bytes(user, slot, number, Bytes::copy_from_slice(&[b'0' + number]));
    }

    fn send_bytes(&self, user: &UserId, slot: u32, number: u8, bytes: Bytes) {
        let body = Body::new(BodyKind::TEXT, bytes).unwrap();
        let id = MessageId::from_parts(NOW, [number; 10]);
        let send =
            SendMessage { id, to: user.clone().into(), previous: None, body, durability: Durability::Quorum };
        self.request(user, slot, Request::SendMessage(send));
    }

    /// Calls a function of the core that replies with isolations, and returns them.
    fn isolations(&self, ask: impl FnOnce(&Core, IsolationReply)) -> Vec<Isolation> {
        let (sender, receiver) = mpsc::sync_channel(1);
        ask(&self.core, Box::new(move |answer| sender.send(answer).unwrap()));
        receiver.recv_timeout(PATIENCE).unwrap().unwrap()
    }

    fn sent_seq(&self) -> u64 {
        match self.answer() {
            Answer::Sent(sent) => sent.seq.0,
            other => panic!("not sent: {other:?}"),
        }
    }

    /// Returns the numbers of the messages in the user's inbox.
    fn inbox(&self, user: &UserId, slot: u32) -> Vec<u8> {
        self.request(
            user,
            slot,
            Request::ReadInbox { after: Offset::ZERO, check: CursorCheck::PreviousPage },
        );
        let Answer::InboxPage(page) = self.answer() else { panic!("no page") };
        let number = |item: &InboxItem| match item {
            InboxItem::Message(message) => message.body.bytes()[0] - b'0',
            other => panic!("{other:?}"),
        };
        page.entries.iter().map(|entry| number(&entry.item)).collect()
    }
}

fn device() -> DeviceId {
    DeviceId::new("phone").unwrap()
}

fn session(slot: u32) -> ConnectionId {
    ConnectionId { edge: 0, event_loop: 0, slot, generation: 1 }
}

/// Returns a user who is in `vnode`, together with the user's conversation with themselves.
fn user_of(vnode: u16) -> UserId {
    let names = (0..).map(|number| UserId::new(&format!("user{number}")).unwrap());
    let is_there = |user: &UserId| {
        let homes = [VNODES.of_user(user), VNODES.of_direct(user, user)];
        homes.iter().all(|home| home.0 == vnode)
    };
    names.into_iter().find(is_there).unwrap()
}

#[test]
fn stopped_worker_restarts_without_affecting_others() {
    let server = Server::start(2);
    let (alice, bob) = (user_of(0), user_of(1));
    server.attach(&alice, 1);
    server.attach(&bob, 2);
    server.send(&alice, 1, 1);
    assert_eq!(server.sent_seq(), 1);
    server.plan_defects(1);
    server.send(&alice, 1, 2);
    let restarted = server.event();
    assert!(
        matches!(&restarted, CoreEvent::Restarted { worker: 0, reason: StopReason::Defect(_), .. }),
        "{restarted:?}"
    );
    match server.next() {
        ToEdge::VnodesRestarted(vnodes) => {
            let session =
                iris_types::request::ConnectionId { edge: 0, event_loop: 0, slot: 0, generation: 0 };
            assert!(vnodes.include_home_of(&alice, session) && !vnodes.include_home_of(&bob, session));
        }
        other => panic!("an answer of a worker that had stopped: {other:?}"),
    }
    server.send(&bob, 2, 1);
    assert_eq!(server.sent_seq(), 1);
    server.attach(&alice, 3);
    server.send(&alice, 3, 1);
    assert_eq!(server.sent_seq(), 1, "what was acknowledged is known");
    server.send(&alice, 3, 2);
    assert_eq!(server.sent_seq(), 2, "what was not is taken once");
    assert_eq!(server.inbox(&alice, 3), [1, 2]);
    assert_eq!(server.core.statistics().iter().map(|worker| worker.restarts).sum::<u64>(), 1);
}

#[test]
fn page_that_is_requested_during_a_restart_waits_for_its_end() {
    let server = Server::start(1);
    let alice = user_of(0);
    server.attach(&alice, 1);
    server.send(&alice, 1, 1);
    assert_eq!(server.sent_seq(), 1);
    let held_start = server.starts.lock().unwrap();
    server.plan_defects(1);
    server.send(&alice, 1, 2);
    assert!(matches!(server.next(), ToEdge::VnodesRestarted(_)));
    let read = ReadHistory { with: alice.clone().into(), from: HistoryFrom::Latest, limit: 9 };
    server.request(&alice, 2, Request::ReadHistory(read));
    drop(held_start);
    let answer = server.answer();
    assert!(matches!(&answer, Answer::HistoryPage(page) if page.entries.len() == 1), "{answer:?}");
}

#[test]
fn panic_of_a_worker_restarts_it() {
    let server = Server::start(1);
    let alice = user_of(0);
    server.attach(&alice, 1);
    server.send(&alice, 1, 1);
    assert_eq!(server.sent_seq(), 1);
    // The first restart reads the vnode directory, and panics there.
    server.panics.store(true, Ordering::SeqCst);
    server.plan_defects(1);
    server.send(&alice, 1, 2);
    let reasons: Vec<String> = (0..2).map(|_| format!("{:?}", server.event())).collect();
    assert!(reasons[0].contains("made by a test") && reasons[1].contains("panicked"), "{reasons:?}");
    assert!((0..2).all(|_| matches!(server.next(), ToEdge::VnodesRestarted(_))));
    server.attach(&alice, 2);
    assert_eq!(server.inbox(&alice, 2), [1]);
}

#[test]
fn worker_that_keeps_stopping_is_not_restarted() {
    let server = Server::start(1);
    let alice = user_of(0);
    server.attach(&alice, 1);
    server.plan_defects(DEFECTS_MAX + 1);
    server.send(&alice, 1, 1);
    for _ in 0..DEFECTS_MAX {
        assert!(matches!(server.event(), CoreEvent::Restarted { .. }));
    }
    assert_eq!(server.event(), CoreEvent::Stopped(StopReason::Defect("made by a test".to_owned())));
}

#[test]
fn request_that_panics_twice_stops_no_later_process_until_an_operator_lifts_its_isolation() {
    let first = Server::start(1);
    let alice = user_of(0);
    first.send(&alice, 1, 1);
    assert_eq!(first.sent_seq(), 1);
    for _ in 0..2 {
        // The decision finds that the message is a repetition, and panics when it drops the body.
        let body = Bytes::from_owner(Fragile(b"1".to_vec(), Arc::new(AtomicBool::new(true))));
        first.send_bytes(&alice, 1, 1, body);
        assert!(matches!(first.event(), CoreEvent::Restarted { .. }));
        assert!(matches!(first.next(), ToEdge::VnodesRestarted(_)));
    }
    let isolated = first.isolations(Core::read_isolations);
    assert!(matches!(&isolated[..], [Isolation::Request(one)] if one.name == "send_message"), "{isolated:?}");
    first.core.stop();

    let second = Server::start_on(first.engine, 2, 2);
    second.send(&alice, 1, 1);
    let answer = second.answer();
    assert!(
        matches!(&answer, Answer::Refused { refusal, .. } if refusal.code == ErrorCode::DataCorrupt),
        "{answer:?}"
    );
    second.send(&alice, 1, 2);
    assert_eq!(second.sent_seq(), 2, "other requests are served");
    assert_eq!(
        second.isolations(|core, reply| core.lift_isolations(Lift::User(alice.clone()), reply)),
        isolated
    );
    second.send(&alice, 1, 1);
    assert_eq!(second.sent_seq(), 1);
    assert_eq!(Isolation::read_all(&second.engine.engine()), Ok(Vec::new()));
}

#[test]
fn running_core_applies_an_isolation_that_another_process_has_stored() {
    let server = Server::start(1);
    let alice = user_of(0);
    let stored = Isolation::add(&server.engine.engine(), &[Isolation::User(alice.clone())]).unwrap();
    assert_eq!(server.isolations(Core::read_isolations), stored);
    server.send(&alice, 1, 1);
    assert!(matches!(server.answer(), Answer::Refused { .. }));
}
