//! Logs that record every chunk when the storage reports it as durable, before it is encrypted.
//!
//! With some seeds they also leave the outcome of appends in doubt, as a storage on a network would. Such an append is
//! executed immediately, later, or never.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};

use iris_checkers::Observation;
use iris_server_limits::RESERVE_DELETION_BYTES_MAX;
use iris_store::{Appended, Copies, Doubt, LogChunk, LogEnd, LogInfo, Logs, Resolved, StoreError};
use iris_types::{CellId, ChunkId, LogId, Position, Seq};
use iris_vnode::group::Member;
use iris_vnode::{ChunkReader, Event};

use crate::recorder::Recorder;

/// Durable chunks that are not in the recording yet.
#[derive(Clone, Default)]
pub(crate) struct ObservedChunks(Arc<Mutex<Vec<ObservedChunk>>>);

/// A chunk that the storage has reported as durable.
pub(crate) struct ObservedChunk {
    log: LogId,
    position: Position,
    chunk: ChunkId,
    bytes: Vec<u8>,
}

pub(crate) struct ObservedLogs {
    logs: Arc<dyn Logs>,
    observed: ObservedChunks,
    doubts: Mutex<Doubts>,
}

/// Chooses at random the appends whose outcome is in doubt.
struct Doubts {
    random: fastrand::Rng,
    per_cent: u8,
    /// An append that is executed late: just before the next call of `append` or `seal`, for any log.
    late: Option<LateAppend>,
}

struct LateAppend {
    log: LogId,
    at: Position,
    chunk: ChunkId,
    bytes: Vec<u8>,
}

impl ObservedLogs {
    pub(crate) fn new(logs: Arc<dyn Logs>, observed: ObservedChunks, seed: u64, per_cent: u8) -> Self {
        let doubts = Doubts { random: fastrand::Rng::with_seed(seed), per_cent, late: None };
        Self { logs, observed, doubts: Mutex::new(doubts) }
    }

    fn append_now(&self, log: LogId, at: Position, chunk: ChunkId, bytes: &[u8]) -> Appended {
        let appended = self.logs.append(log, at, chunk, bytes);
        if appended == Appended::Committed {
            self.observed.add(log, at, chunk, bytes);
        }
        appended
    }

    /// Executes the append that was delayed, if there is one. Its caller has already got the answer "in doubt".
    fn append_late(&self, doubts: &mut Doubts) {
        if let Some(LateAppend { log, at, chunk, bytes }) = doubts.late.take() {
            let _ = self.append_now(log, at, chunk, &bytes);
        }
    }
}

impl ObservedChunks {
    pub(crate) fn take(&self) -> Vec<ObservedChunk> {
        std::mem::take(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }

    fn add(&self, log: LogId, position: Position, chunk: ChunkId, bytes: &[u8]) {
        let chunk = ObservedChunk { log, position, chunk, bytes: bytes.to_vec() };
        self.0.lock().unwrap_or_else(PoisonError::into_inner).push(chunk);
    }
}

impl ObservedChunk {
    pub(crate) fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    pub(crate) fn record(self, cell: CellId, recorder: &mut Recorder) {
        let log = recorder.log(self.log);
        let position = self.position.0;
        let chunk = iris_checkers::recording::body_hash(0, &self.chunk.0);
        recorder.observe(Observation::Chunk { log, position, chunk });
        let Ok(mut events) = ChunkReader::new(self.bytes.into()) else {
            unreachable!("a worker wrote the chunk")
        };
        while let Ok(Some((vnode, epoch, event))) = events.next_event() {
            if let Event::Member { group, user, member } = &event
                && Member::decode(member.clone()).is_ok_and(|member| member.since == Seq(1))
            {
                let group = recorder.conversation(*group);
                let user = recorder.user(user);
                recorder.observe(Observation::Founded { group, user });
            }
            let Event::Message(event) = event else { continue };
            let conversation = recorder.conversation(event.conversation);
            let message = recorder.message(event.authorship.user(), event.id);
            recorder.removals.note_durable(conversation, message, &event, recorder.recording.records.len());
            // The stored deletion names only the messages that it has removed.
            if !event.body.attributes().removes.is_empty()
                && event.body.bytes().len() <= RESERVE_DELETION_BYTES_MAX
            {
                recorder.observe(Observation::SmallDeletion { message });
            }
            let (vnode, epoch, seq) = (u32::from(cell.0) << 16 | u32::from(vnode.0), epoch.0, event.seq.0);
            recorder.observe(Observation::Durable {
                log,
                position,
                vnode,
                epoch,
                conversation,
                seq,
                message,
            });
        }
    }
}

impl Logs for ObservedLogs {
    fn create(&self, log: LogId) -> Result<(), StoreError> {
        self.logs.create(log)
    }

    fn append(&self, log: LogId, at: Position, chunk: ChunkId, bytes: &[u8]) -> Appended {
        let mut doubts = self.doubts.lock().unwrap_or_else(PoisonError::into_inner);
        self.append_late(&mut doubts);
        if doubts.random.u8(..100) >= doubts.per_cent {
            return self.append_now(log, at, chunk, bytes);
        }
        match doubts.random.u8(..3) {
            0 => match self.append_now(log, at, chunk, bytes) {
                Appended::Committed => {}
                other => return other,
            },
            1 => {}
            _ => doubts.late = Some(LateAppend { log, at, chunk, bytes: bytes.to_vec() }),
        }
        Appended::InDoubt(Doubt::NoAnswer)
    }

    fn resolve(&self, log: LogId, at: Position, chunk: ChunkId) -> Result<Resolved, StoreError> {
        self.logs.resolve(log, at, chunk)
    }

    fn await_copies(&self, log: LogId, at: Position) -> Result<Copies, StoreError> {
        let mut doubts = self.doubts.lock().unwrap_or_else(PoisonError::into_inner);
        if doubts.random.u8(..100) < doubts.per_cent {
            return Ok(Copies::Incomplete("a simulated standby is slow".to_owned()));
        }
        self.logs.await_copies(log, at)
    }

    fn seal(&self, log: LogId) -> Result<LogEnd, StoreError> {
        self.append_late(&mut self.doubts.lock().unwrap_or_else(PoisonError::into_inner));
        self.logs.seal(log)
    }

    fn replay(
        &self,
        log: LogId,
        from: Position,
        visit: &mut dyn FnMut(LogChunk<'_>) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        self.logs.replay(log, from, &mut |chunk| {
            self.observed.add(log, chunk.position, chunk.chunk, chunk.bytes);
            visit(chunk)
        })
    }

    fn trim(&self, log: LogId, before: Position) -> Result<(), StoreError> {
        self.logs.trim(log, before)
    }

    fn list(&self) -> Result<Vec<LogInfo>, StoreError> {
        self.logs.list()
    }

    fn cut(&self) -> Result<BTreeSet<LogId>, StoreError> {
        self.logs.cut()
    }
}
