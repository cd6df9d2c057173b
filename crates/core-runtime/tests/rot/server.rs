//! One worker over an encrypted store on a simulated disk, set up as in the binary and advanced by the tests.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use bytes::Bytes;
use iris_store::Engine;
use iris_store::encryption::{Randomness, encrypt};
use iris_store::keys::{DataKey, KeyEpoch, MasterKey};
use iris_store_local::{Config, Disk as _, LocalEngine, OpenError, SimDisk};
use iris_types::placement::{Cells, VnodeCount};
use iris_types::request::{
    Answer, ConnectionId, CursorCheck, Login, Request, RequestId, SendMessage, Sent, TokenInfo,
};
use iris_types::{
    Body, BodyKind, DeviceId, Durability, ErrorCode, MessageId, Monotonic, Offset, Timestamp, UserId,
};
use iris_worker::account::{AccountAnswer, AccountCall};
use iris_worker::{
    AdminAnswer, AdminCommand, AdminId, HomeStatus, Input, MoveOrder, Output, Placement, SharedCache,
    StopReason, Worker, WorkerConfig, WorkerIndex, WorkerLimits, WorkerMessage, execute,
};

/// Name of the file with the wrapped data key, in the data directory.
pub(crate) const KEYS: &str = "keys";
/// Noon of a day in 2026, as milliseconds since 1970.
pub(crate) const NOON: u64 = (20_500 * 24 + 12) * 3_600_000;
pub(crate) const MASTER: [u8; 32] = [0x4d; 32];
pub(crate) const VNODES: u32 = 2;

/// Reason for which a server did not start.
#[derive(Debug)]
pub(crate) struct Refused {
    pub(crate) by: By,
    pub(crate) why: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum By {
    Store,
    Keys,
    Worker,
}

pub(crate) struct Server {
    worker: Worker,
    local: LocalEngine,
    pub(crate) engine: Engine,
    cache: SharedCache,
    life: u8,
    pub(crate) now: u64,
    /// Date of the tokens of later logins.
    pub(crate) issued_at: u64,
    answers: Vec<(RequestId, Answer)>,
    attached: Vec<(ConnectionId, Answer)>,
    admin: Vec<AdminAnswer>,
    /// Messages for the other cell that are not delivered yet.
    to_cell: Vec<WorkerMessage>,
    stop: Option<StopReason>,
    is_ready: bool,
    is_drained: bool,
    requests: u32,
}

pub(crate) fn config() -> Config {
    Config { segment_bytes: 2 * 1_024, journal_bytes: 2 * 1_024, ..Config::small([0x51; 16]) }
}

/// Returns limits with which nothing stays in memory that can be read again.
fn limits() -> WorkerLimits {
    WorkerLimits { state_cache_bytes: 0, waits_for_recipient: false, ..WorkerLimits::default() }
}

/// Creates the data key of a new store.
pub(crate) fn make_keys(disk: &SimDisk) {
    let wrapped = DataKey::new([0x6b; 32], KeyEpoch(1)).wrap(&MasterKey::new(MASTER), [0x6e; 12]).unwrap();
    let file = disk.create(KEYS).unwrap();
    file.write_at(0, &wrapped).unwrap();
    file.sync_data().unwrap();
    disk.sync_directory("").unwrap();
}

pub(crate) fn read_keys(disk: &SimDisk) -> Vec<u8> {
    let file = disk.open(KEYS).unwrap();
    let mut wrapped = vec![0; usize::try_from(file.length().unwrap()).unwrap()];
    file.read_at(0, &mut wrapped).unwrap();
    wrapped
}

fn unwrap_keys(disk: &SimDisk) -> Result<DataKey, Refused> {
    DataKey::unwrap(&read_keys(disk), &MasterKey::new(MASTER))
        .map_err(|error| Refused { by: By::Keys, why: error.to_string() })
}

/// Returns random bytes that differ in each `life` of a store.
pub(crate) fn randomness(life: u8) -> Randomness {
    let count = AtomicU64::new(0);
    Arc::new(move |bytes: &mut [u8]| {
        bytes.fill(life);
        let number = count.fetch_add(1, Ordering::Relaxed).to_be_bytes();
        bytes.iter_mut().rev().zip(number.iter().rev()).for_each(|(byte, number)| *byte = *number);
    })
}

/// Opens the store without a worker, as the commands of an operator do.
pub(crate) fn open_store(disk: &SimDisk, life: u8) -> (LocalEngine, Engine) {
    let local = LocalEngine::open(Arc::new(disk.clone()), config()).unwrap();
    let engine = encrypt(local.engine(), &unwrap_keys(disk).unwrap(), randomness(life)).unwrap();
    (local, engine)
}

impl Server {
    /// Starts a server on the contents of the disk. `life` has to differ for each start of a store.
    pub(crate) fn start(disk: &SimDisk, life: u8) -> Result<Self, Refused> {
        Self::start_with(disk, life, VNODES, limits())
    }

    pub(crate) fn start_with(
        disk: &SimDisk,
        life: u8,
        vnodes: u32,
        limits: WorkerLimits,
    ) -> Result<Self, Refused> {
        Self::open(disk, life, vnodes, limits, Cells::SINGLE)
    }

    /// Starts a server as one of two cells.
    pub(crate) fn start_cell(disk: &SimDisk, life: u8, cells: Cells) -> Result<Self, Refused> {
        Self::open(disk, life, VNODES, limits(), cells)
    }

    fn open(
        disk: &SimDisk,
        life: u8,
        vnodes: u32,
        limits: WorkerLimits,
        cells: Cells,
    ) -> Result<Self, Refused> {
        let local = match LocalEngine::open(Arc::new(disk.clone()), config()) {
            Ok(local) => local,
            Err(OpenError::Refused(finding)) => {
                return Err(Refused { by: By::Store, why: finding.to_string() });
            }
            Err(other) => panic!("{other}"),
        };
        let engine = encrypt(local.engine(), &unwrap_keys(disk)?, randomness(life)).unwrap();
        Self::on_engine(local, engine, life, vnodes, limits, cells)
    }

    /// Starts a server on a store that is open already. `engine` encrypts, and writes to `local`.
    pub(crate) fn start_on(local: LocalEngine, engine: Engine, life: u8) -> Result<Self, Refused> {
        Self::on_engine(local, engine, life, VNODES, limits(), Cells::SINGLE)
    }

    fn on_engine(
        local: LocalEngine,
        engine: Engine,
        life: u8,
        vnodes: u32,
        limits: WorkerLimits,
        cells: Cells,
    ) -> Result<Self, Refused> {
        let config = WorkerConfig {
            cells,
            vnodes: VnodeCount::new(vnodes).unwrap(),
            placement: Placement::SINGLE,
            index: WorkerIndex(0),
            limits,
            seed: [life; 32],
        };
        let now = NOON + u64::from(life) * 1_000_000;
        let mut server = Self {
            worker: Worker::new(config, Timestamp(now), Monotonic(now)),
            local,
            engine,
            cache: SharedCache::new(1 << 20),
            life,
            now,
            issued_at: NOON,
            answers: Vec::new(),
            attached: Vec::new(),
            admin: Vec::new(),
            to_cell: Vec::new(),
            stop: None,
            is_ready: false,
            is_drained: false,
            requests: 0,
        };
        server.run();
        match server.stop.take() {
            Some(StopReason::StartRefused(why)) => Err(Refused { by: By::Worker, why }),
            Some(other) => panic!("stopped in its start: {other}"),
            None => {
                assert!(server.is_ready, "neither ready nor refused");
                Ok(server)
            }
        }
    }

    /// Stops the server after a flush.
    pub(crate) fn stop(mut self) {
        self.tell(Input::Drain);
        self.run();
        assert!(self.is_drained && self.stop.is_none());
        self.local.close().unwrap();
    }

    /// Does the regular maintenance of the store, which the binary does in a thread.
    pub(crate) fn maintain(&self) {
        self.local.write_mark().unwrap();
        self.local.prepare_segment().unwrap();
    }

    /// Lets enough time pass for all delayed work: acknowledgements, flushes and merges.
    pub(crate) fn settle(&mut self) {
        for ms in [limits().acknowledge_interval_ms, limits().flush_interval_ms, 10_000] {
            self.pass(ms);
        }
    }

    pub(crate) fn pass(&mut self, ms: u64) {
        self.now += ms;
        self.tell(Input::Tick);
        self.run();
    }

    /// Returns the reason for which the worker stopped, or `None` while it runs.
    pub(crate) fn stopped(&self) -> Option<&StopReason> {
        self.stop.as_ref()
    }

    pub(crate) fn ask(&mut self, from: &str, request: Request) -> Answer {
        let id = self.begin(from, request);
        self.run();
        self.answer(id)
    }

    /// Sends a request. Returns `None` if it gets no answer, because the disk has failed.
    pub(crate) fn try_ask(&mut self, from: &str, request: Request) -> Option<Answer> {
        let id = self.begin(from, request);
        self.run();
        self.answers.iter().any(|(answered, _)| *answered == id).then(|| self.answer(id))
    }

    pub(crate) fn rekey(&mut self, order: iris_worker::Rekey) {
        self.tell(Input::Rekey(order));
        self.run();
    }

    pub(crate) const fn statistics(&self) -> &iris_worker::Statistics {
        self.worker.statistics()
    }

    /// Sends a request, and stops the worker's work right after its answer.
    pub(crate) fn ask_and_hold(&mut self, from: &str, request: Request) -> Answer {
        let id = self.begin(from, request);
        while !self.answers.iter().any(|(answered, _)| *answered == id) {
            assert!(self.turn(|output| matches!(output, Output::Answer { .. })), "no answer");
        }
        self.answer(id)
    }

    pub(crate) fn send(&mut self, from: &str, to: &str, id: MessageId, text: &str) -> Sent {
        sent(self.ask(from, message(id, to, text))).unwrap()
    }

    pub(crate) fn acknowledge(&mut self, name: &str, up_to: u64) {
        // Syncs first, as every device does.
        self.ask(name, Request::ReadInbox { after: Offset(0), check: CursorCheck::PreviousPage });
        self.begin(name, Request::Acknowledge { up_to: Offset(up_to) });
        self.run();
    }

    pub(crate) fn attach(&mut self, name: &str, token: [u8; 16]) -> Answer {
        self.requests += 1;
        let mut nonce = [self.life; 16];
        nonce[..4].copy_from_slice(&self.requests.to_be_bytes());
        let token = TokenInfo {
            id: token,
            issued_at: Timestamp(self.issued_at),
            expires_at: Timestamp(NOON + 24 * 3_600_000),
            is_bound: true,
        };
        let login = Login { user: user(name), device: device(), token, nonce, at: Timestamp(self.now) };
        let session = session(name);
        self.tell(Input::Attach { session, login });
        self.run();
        let found = self.attached.iter().rposition(|(of, _)| *of == session).expect("an answer");
        self.attached.remove(found).1
    }

    pub(crate) fn revoke(&mut self, name: &str, token: [u8; 16]) {
        let expires_at = Timestamp(NOON + 24 * 3_600_000);
        let command = AdminCommand::RevokeToken { user: user(name), token, expires_at };
        self.tell(Input::Admin { id: AdminId(1), command });
        self.run();
        assert_eq!(self.admin.pop(), Some(AdminAnswer::Done));
    }

    pub(crate) fn call_account(&mut self, name: &str, call: AccountCall) -> AccountAnswer {
        let command = AdminCommand::of_account_call(user(name), call);
        self.tell(Input::Admin { id: AdminId(1), command });
        self.run();
        self.admin.pop().expect("an answer").of_account_call()
    }

    /// Returns the home of a user of this cell, after carrying out `order`.
    pub(crate) fn home(&mut self, name: &str, order: Option<MoveOrder>) -> HomeStatus {
        self.tell(Input::Admin { id: AdminId(1), command: AdminCommand::Home { user: user(name), order } });
        self.run();
        match self.admin.pop() {
            Some(AdminAnswer::Home(status)) => status,
            other => panic!("no home of {name}: {other:?}"),
        }
    }

    /// Passes on all that this cell has sent to the other one.
    pub(crate) fn deliver_to(&mut self, other: &mut Self) {
        self.to_cell.drain(..).for_each(|message| other.tell(Input::FromWorker(message)));
    }

    pub(crate) fn begin(&mut self, from: &str, request: Request) -> RequestId {
        self.requests += 1;
        let id = RequestId(self.requests);
        self.tell(Input::Request { session: session(from), user: user(from), device: device(), id, request });
        id
    }

    fn answer(&mut self, id: RequestId) -> Answer {
        let found = self.answers.iter().position(|(answered, _)| *answered == id);
        self.answers.remove(found.expect("an answer")).1
    }

    fn tell(&mut self, input: Input) {
        self.worker.handle(input, Timestamp(self.now), Monotonic(self.now));
    }

    fn run(&mut self) {
        while self.turn(|_| false) {}
    }

    /// Carries out outputs up to the first for which `is_last` is true. Returns `false` if there was none to carry out.
    fn turn(&mut self, is_last: fn(&Output) -> bool) -> bool {
        let outputs: Vec<Output> = self.worker.outputs().collect();
        let is_busy = !outputs.is_empty();
        for output in outputs {
            let ends = is_last(&output);
            self.carry_out(output);
            if ends {
                break;
            }
        }
        is_busy
    }

    fn carry_out(&mut self, output: Output) {
        match output {
            Output::Call { id: call, call: work } => {
                let result = execute(work, &self.engine, &self.cache);
                self.tell(Input::Done { call, result });
            }
            Output::Answer { session, id: RequestId(0), answer } => self.attached.push((session, answer)),
            Output::Answer { id, answer, .. } => self.answers.push((id, answer)),
            Output::ToWorker { message, .. } => self.tell(Input::FromWorker(message)),
            Output::DeviceRemoved { .. } | Output::Revoked(_) | Output::Arrival(_) => {}
            Output::Admin { answer, .. } => self.admin.push(answer),
            Output::ToCell { message, .. } => self.to_cell.push(message),
            Output::Ready => self.is_ready = true,
            Output::Drained => self.is_drained = true,
            Output::Stop { reason } => self.stop = Some(reason),
            // There is only one worker, so nothing is sent to others.
            Output::Push { .. }
            | Output::SyncNeeded { .. }
            | Output::Close { .. }
            | Output::Redirect { .. }
            | Output::Presence { .. }
            | Output::Typing { .. }
            | Output::Serving(_)
            | Output::Cluster(_)
            | Output::Warning(_) => {}
        }
    }
}

pub(crate) fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

pub(crate) fn device() -> DeviceId {
    DeviceId::new("d").unwrap()
}

pub(crate) fn message(id: MessageId, to: &str, text: &str) -> Request {
    let body = Body::new(BodyKind::TEXT, Bytes::copy_from_slice(text.as_bytes())).unwrap();
    Request::SendMessage(SendMessage {
        id,
        to: user(to).into(),
        previous: None,
        body,
        durability: Durability::Quorum,
    })
}

pub(crate) fn sent(answer: Answer) -> Result<Sent, ErrorCode> {
    match answer {
        Answer::Sent(sent) => Ok(sent),
        Answer::Refused { refusal, .. } => Err(refusal.code),
        other => panic!("not the answer to a send: {other:?}"),
    }
}

/// Returns the address of the user's only connection.
fn session(name: &str) -> ConnectionId {
    let slot = name.bytes().fold(0_u32, |slot, byte| slot.wrapping_mul(31).wrapping_add(u32::from(byte)));
    ConnectionId { edge: 0, event_loop: 0, slot, generation: 1 }
}
