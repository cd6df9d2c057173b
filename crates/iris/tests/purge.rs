//! The promise of deletion on both engines: after 7 days, the bytes of a removed message are nowhere in the store.
//!
//! In the tests of a week, one worker runs on a simulated clock. The engines get no layer of encryption, so that a search of all their files or
//! tables also finds bytes that the engine no longer offers.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, UNIX_EPOCH};

use iris_server_limits::DATABASE_WAIT_MS_MAX;
use iris_store::Engine;
use iris_store_local::{BackupTarget, Disk as _, LocalEngine, SimDisk};
use iris_store_postgres::{PostgresEngine, ServerAddress};
use iris_testkit::postgres::PostgresServer;
use iris_types::placement::{Cells, VnodeCount};
use iris_types::request::{
    Answer, ConnectionId, HistoryFrom, ReadHistory, Request, RequestId, SendMessage, Sent,
};
use iris_types::{
    Attributes, Body, BodyKind, DeviceId, Durability, MessageId, Monotonic, RemovedMessage, Timestamp, UserId,
};
use iris_worker::{
    Input, Output, Placement, SharedCache, Worker, WorkerConfig, WorkerIndex, WorkerLimits, execute,
};
use serde_json::json;

use crate::support::configured::Configured;
use crate::support::{iris, run};

const HOUR: u64 = 3_600_000;
const START: u64 = (20_500 * 24 + 12) * HOUR;
/// Kind of a body that the server relays without knowing it, as it does a ciphertext.
const OPAQUE: BodyKind = BodyKind(9);

/// A store whose stored bytes can be searched.
trait Store {
    /// Opens the store after a kill or a power cut.
    fn open(&mut self) -> Engine;
    /// Does the daily work of the engine.
    fn erase(&self) {}
    fn contains(&self, bytes: &[u8]) -> bool;
}

struct Files {
    disk: SimDisk,
    local: Option<LocalEngine>,
}

impl Store for Files {
    fn open(&mut self) -> Engine {
        self.local = None;
        self.disk.crash();
        let local = LocalEngine::open(Arc::new(self.disk.clone()), iris_store_local::Config::small([5; 16]));
        self.local.insert(local.unwrap()).engine()
    }

    fn erase(&self) {
        self.local.as_ref().unwrap().erase(&|| true).unwrap();
    }

    /// Searches the data directory and a new backup of it.
    fn contains(&self, bytes: &[u8]) -> bool {
        let (shared, own) = (SimDisk::new(2), SimDisk::new(3));
        let known = BTreeSet::new();
        let target = BackupTarget {
            shared: &shared,
            own: &own,
            known: &known,
            should_stop: &|| false,
            give_way: &|| {},
            on_copied: &|_| {},
        };
        self.local.as_ref().unwrap().back_up(&target).unwrap();
        [&self.disk, &shared, &own].into_iter().any(|disk| {
            disk.files().into_iter().any(|(name, length)| {
                let mut file = vec![0; usize::try_from(length).unwrap()];
                disk.open(&name).unwrap().read_at(0, &mut file).unwrap();
                file.windows(bytes.len()).any(|window| window == bytes)
            })
        })
    }
}

impl Store for PostgresServer {
    fn open(&mut self) -> Engine {
        let config = iris_store_postgres::Config {
            servers: vec![ServerAddress::Socket { directory: self.socket().into(), port: 5432 }],
            database: "postgres".to_owned(),
            user: "postgres".to_owned(),
            password: None,
            name: "iris test".to_owned(),
            tls: None,
            is_single: true,
            has_replicated_storage: false,
            wait_max: Duration::from_millis(DATABASE_WAIT_MS_MAX),
            recovery_standby: None,
            clock: Arc::new(|| Timestamp(UNIX_EPOCH.elapsed().unwrap().as_millis().try_into().unwrap())),
            seed: 7,
        };
        PostgresEngine::open(config).unwrap().engine()
    }

    fn contains(&self, bytes: &[u8]) -> bool {
        let hex: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
        let all = "SELECT body FROM iris.chunk UNION ALL SELECT body FROM iris.block UNION ALL SELECT value FROM iris.register";
        self.query(&format!(
            "SELECT count(*) FROM ({all}) AS stored WHERE position(decode('{hex}', 'hex') IN body) > 0"
        )) != "0"
    }
}

struct Server {
    worker: Worker,
    engine: Engine,
    cache: SharedCache,
    now: u64,
    /// Number of calls after which the server is killed.
    calls_left: usize,
    answer: Option<Answer>,
}

impl Server {
    fn start(engine: Engine, life: u8, now: u64) -> Self {
        let config = WorkerConfig {
            cells: Cells::SINGLE,
            vnodes: VnodeCount::new(2).unwrap(),
            placement: Placement::SINGLE,
            index: WorkerIndex(0),
            limits: WorkerLimits::default(),
            seed: [life; 32],
        };
        let worker = Worker::new(config, Timestamp(now), Monotonic(now));
        let mut server =
            Self { worker, engine, cache: SharedCache::new(0), now, calls_left: usize::MAX, answer: None };
        server.pass(0);
        assert!(!server.worker.is_starting());
        server
    }

    fn tell(&mut self, input: Input) {
        self.worker.handle(input, Timestamp(self.now), Monotonic(self.now));
    }

    /// Advances the clock, and carries out all that follows.
    fn pass(&mut self, ms: u64) {
        self.now += ms;
        self.tell(Input::Tick);
        loop {
            let outputs: Vec<Output> = self.worker.outputs().collect();
            if outputs.is_empty() {
                return;
            }
            for output in outputs {
                match output {
                    Output::Call { id, call } if self.calls_left > 0 => {
                        self.calls_left -= 1;
                        let result = execute(call, &self.engine, &self.cache);
                        self.tell(Input::Done { call: id, result });
                    }
                    Output::ToWorker { message, .. } => self.tell(Input::FromWorker(message)),
                    Output::Answer { answer, .. } => self.answer = Some(answer),
                    Output::Stop { reason } => panic!("the worker has stopped: {reason}"),
                    _ => {}
                }
            }
        }
    }

    fn ask(&mut self, request: Request) -> Answer {
        let session = ConnectionId { edge: 0, event_loop: 0, slot: 1, generation: 1 };
        let (user, device) = (UserId::new("alice").unwrap(), DeviceId::new("phone").unwrap());
        self.tell(Input::Request { session, user, device, id: RequestId(1), request });
        self.pass(0);
        self.answer.take().expect("an answer")
    }

    fn send(&mut self, number: u8, body: Body) -> Sent {
        let id = MessageId::from_parts(Timestamp(START), [number; 10]);
        let send = SendMessage { id, to: bob().into(), previous: None, body, durability: Durability::Quorum };
        match self.ask(Request::SendMessage(send)) {
            Answer::Sent(sent) => sent,
            other => panic!("not sent: {other:?}"),
        }
    }
}

fn bob() -> UserId {
    UserId::new("bob").unwrap()
}

/// Returns a body that no compression changes.
fn ciphertext(seed: u64, length: usize) -> Body {
    let mut bytes = vec![0; length];
    fastrand::Rng::with_seed(seed).fill(&mut bytes);
    Body::new(OPAQUE, bytes.into()).unwrap()
}

/// Looks for two pieces of a body, because the end of a block may split one.
fn has(store: &impl Store, body: &Body) -> bool {
    body.bytes().chunks(16).skip(1).take(2).any(|piece| store.contains(piece))
}

/// Kills the server again and again while its purge is due, each time `step` calls later, until a purge ends.
fn kill_during_purge(store: &mut impl Store, mut server: Server, step: usize) -> Server {
    for life in 2..=u8::MAX {
        let now = server.now;
        drop(server);
        server = Server::start(store.open(), life, now);
        server.calls_left = usize::from(life - 1) * step;
        (0..60).for_each(|_| server.pass(10_000));
        if server.calls_left > 0 {
            assert!(life > 4, "the purge was hardly interrupted");
            server.calls_left = usize::MAX;
            return server;
        }
    }
    panic!("the purge does not end");
}

fn check_week(mut store: impl Store, kill_step: Option<usize>) {
    let mut server = Server::start(store.open(), 1, START);
    let mut expiring = Attributes::new();
    expiring.expires_at = Some(Timestamp(START + 2 * HOUR));
    let kept = ciphertext(1, 3_000);
    let removed = [
        ciphertext(2, 100),
        ciphertext(3, 9_000),
        ciphertext(4, 100).with_attributes(expiring),
        ciphertext(5, 100),
    ];
    server.send(1, kept.clone());
    let mut first = vec![server.send(2, removed[0].clone()), server.send(3, removed[1].clone())];
    server.send(4, removed[2].clone());
    server.pass(HOUR);
    // This one is deleted while it is only in the log.
    first.push(server.send(5, removed[3].clone()));
    assert!(removed.iter().all(|body| has(&store, body)));
    let mut deletion = Attributes::new();
    deletion.quiet = true;
    deletion.removes = first.iter().map(|sent| RemovedMessage::new(sent.seq, sent.id)).collect();
    server.send(6, ciphertext(6, 100).with_attributes(deletion));

    for hour in 1..=7 * 24 {
        // The purge is due from midnight of the third day.
        if let Some(step) = kill_step.filter(|_| hour == 59) {
            server.now += HOUR;
            server = kill_during_purge(&mut store, server, step);
        }
        server.pass(HOUR);
        if hour % 24 == 0 {
            store.erase();
        }
        if hour == 6 * 24 {
            let again = server.send(2, removed[0].clone());
            assert_eq!((again.seq, again.sent_at), (first[0].seq, first[0].sent_at));
        }
    }
    for (index, body) in removed.iter().enumerate() {
        assert!(!has(&store, body), "message {index} is still stored");
    }
    assert!(has(&store, &kept));
    let now = server.now;
    drop(server);
    let read = ReadHistory { with: bob().into(), from: HistoryFrom::Latest, limit: 9 };
    let Answer::HistoryPage(page) = Server::start(store.open(), 0, now).ask(Request::ReadHistory(read))
    else {
        panic!("no history");
    };
    let bodies: Vec<Body> = page.entries.into_iter().take(5).map(|entry| entry.body).collect();
    assert_eq!(bodies, [kept].into_iter().chain(removed.iter().map(Body::to_stub)).collect::<Vec<_>>());
}

#[test]
fn removed_bytes_are_in_no_file_and_no_new_backup_after_seven_days() {
    for kill_step in [None, Some(1)] {
        check_week(Files { disk: SimDisk::new(1), local: None }, kill_step);
    }
}

#[test]
fn removed_bytes_are_in_no_table_of_postgresql_after_seven_days() {
    for kill_step in [None, Some(3)] {
        check_week(PostgresServer::start(""), kill_step);
    }
}

#[test]
fn retention_tells_devices_the_end_of_new_messages() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(folder.path(), &[]);
    server.start();
    let set = ["admin", "settings", "--set", "retention_days=30", "--config"];
    assert_eq!(run(iris().args(set).arg(server.file("iris.toml"))).0, Some(0));
    let mut anna = server.chat("anna", "phone");
    server.chat("ben", "phone").ask("send", json!({"to": "anna", "text": "for a month"}), "sent");
    let message = anna.wait_for("message");
    let end = message["sent_at"].as_u64().unwrap() + 30 * 24 * HOUR;
    assert_eq!(message["expires_at"], end, "{message}");
}
