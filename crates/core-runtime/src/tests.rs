//! Tests of a running core: its start, the calls that it refuses, and the report of a panic.
#![allow(clippy::unwrap_used)]

use std::sync::atomic::AtomicUsize;
use std::sync::mpsc;
use std::time::Duration;

use iris_link::{AccountBytes, ToEdge};
use iris_types::load::Level;
use iris_types::request::ConnectionId;
use iris_types::{ConversationId, Offset, Seq};
use iris_worker::account::{AccountAnswer, AccountRefusal, Mention, NotificationCall, SecretHash};

use super::*;

fn config(clock: CoreClock, report: EventHandler) -> CoreConfig {
    CoreConfig {
        format: Format::NEWEST,
        vnodes: VnodeCount::new(1).unwrap(),
        cells: Cells::SINGLE,
        to_cells: None,
        workers: 1,
        readers: 2,
        limits: WorkerLimits::default(),
        engine: iris_store::memory::MemoryEngine::new().engine(),
        block_cache_bytes: 0,
        index_cache_bytes: 0,
        seeds: vec![[1; 32]],
        clock,
        settled: iris_worker::SettledClock::new(Timestamp(0)),
        edges: Vec::new(),
        report,
        tracer: None,
        member: None,
    }
}

/// Checks that a start with too few seeds fails. Otherwise a worker would never start, and the core would never
/// report that it is ready.
#[test]
fn worker_without_seed_is_an_error() {
    let config = config(Arc::new(|| (Timestamp(1), Monotonic(1))), Arc::new(drop));
    assert!(Core::start(CoreConfig { seeds: Vec::new(), ..config }).is_err());
}

struct Inbox(mpsc::SyncSender<ToEdge>);

impl EdgeLink for Inbox {
    fn deliver(&self, batch: &mut Vec<ToEdge>) {
        batch.drain(..).for_each(|message| self.0.send(message).unwrap());
    }
}

#[test]
fn edge_cannot_make_the_account_calls_of_operators() {
    let (inbox, answers) = mpsc::sync_channel(4);
    let config = config(Arc::new(|| (Timestamp(1), Monotonic(1))), Arc::new(drop));
    let core = Core::start(CoreConfig { edges: vec![Arc::new(Inbox(inbox))], ..config }).unwrap();
    let (link, user) = (SecretHash([1; 32]), UserId::new("anna").unwrap());
    let session = ConnectionId { edge: 0, event_loop: 0, slot: 0, generation: 0 };
    let not_allowed = AccountRefusal::Other(iris_types::ErrorCode::NotAllowed.into());
    let conversation = ConversationId([1; 16]);
    let select = NotificationCall::Select {
        conversation,
        seq: Seq(1),
        offset: Offset(1),
        mention: Mention(Seq::ZERO),
    };
    for (call, refusal) in [
        (AccountCall::Invite { name: None, link }, not_allowed),
        (AccountCall::Recover { link, maker: None }, not_allowed),
        (AccountCall::Resume, not_allowed),
        (AccountCall::Notifications(select), not_allowed),
        (AccountCall::ReadLink { link }, AccountRefusal::InvalidLink),
    ] {
        core.submit(&mut vec![ToCore::Account {
            session,
            user: user.clone(),
            call: AccountBytes(call.encode()),
        }]);
        let message = answers.recv_timeout(Duration::from_secs(10)).unwrap();
        let refused = AccountAnswer::Refused(refusal).encode();
        assert!(matches!(message, ToEdge::Account { answer, .. } if answer.0 == refused), "{call:?}");
    }
}

#[test]
fn drill_reaches_edges_that_link_during_it_and_ends_on_demand() {
    let core = Core::start(config(Arc::new(|| (Timestamp(1), Monotonic(1))), Arc::new(drop))).unwrap();
    let link = || {
        let (inbox, messages) = mpsc::sync_channel(16);
        core.connect_edge(Arc::new(Inbox(inbox)));
        messages
    };
    let next_level = |messages: &mpsc::Receiver<ToEdge>| loop {
        if let ToEdge::Load(report) = messages.recv_timeout(Duration::from_secs(10)).unwrap() {
            return report.load.level;
        }
    };
    let first = link();
    core.force_level(Level::ShedsReads, 60_000);
    assert_eq!(core.highest_load(), Load::forced(Level::ShedsReads));
    assert!(core.loads()[0].is_drill);
    assert_eq!(next_level(&first), Level::ShedsReads);
    let second = link();
    assert_eq!(next_level(&second), Level::ShedsReads);
    core.force_level(Level::Normal, 0);
    assert_eq!([&first, &second].map(next_level), [Level::Normal; 2]);
    core.stop();
}

#[test]
fn panic_of_a_worker_is_reported() {
    let (events, reported) = mpsc::sync_channel(4);
    let events = Mutex::new(events);
    let (calls, turns) = (AtomicUsize::new(0), 3);
    let clock = move || {
        assert!(calls.fetch_add(1, Ordering::Relaxed) < turns, "a clock that breaks");
        (Timestamp(1), Monotonic(1))
    };
    let report = move |event| drop(lock(&events).try_send(event));
    let core = Core::start(config(Arc::new(clock), Arc::new(report)));
    let stopped = reported.recv_timeout(Duration::from_secs(10)).unwrap();
    assert!(matches!(stopped, CoreEvent::Stopped(StopReason::Defect(_))), "{stopped:?}");
    drop(core);
}
