//! Registers of the members of a cluster. They tell which members are alive, and where to send messages. Stale contents
//! cannot cause data loss, because only seals and the vnode directory decide who owns a vnode.
//!
//! - `member/NNNNN`, a [`MemberRecord`], and the time of its write (8 bytes), which release 0.2 leaves out. Its member
//!   writes it as a heartbeat. After the member has gone, a new name may take the register (`member_names.rs`).
//! - `member/plan`, a [`Plan`]. Operators write it.
//! - `member/65535`, the format (2 bytes) that a member has to know. An upgrade writes it. Each heartbeat and each claim
//!   reads it, so it also shuts out a process that has checked the register `cell` just before the format rose.
//!
//! Readers ignore bytes after the last field that they know, so that members of two versions can work together.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bytes::{BufMut, Bytes};
use iris_store::{Change, Compared, Engine, StoreError, Value, Version};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Epoch, Format, LogId, Timestamp, VnodeId};
use iris_vnode::codec::{Malformed, Reader, put_sized, put_varint};

use crate::calls::cell::CellError;
use crate::config::WorkerIndex;

/// Prefix of the register keys of the members' records and of the cluster's plan.
const PREFIX: &str = "member/";
const PLAN: &str = "member/plan";
/// Key of the register with the format that members have to know. It looks like the key of a record, because release
/// 0.2 ignores other keys. That release finds the record malformed, and so cannot take part.
const REQUIRED_FORMAT: &str = "member/65535";

/// Vnodes that a worker serves, in ascending order, each with its epoch.
pub type ServedVnodes = Arc<[(VnodeId, Epoch)]>;

/// The state that a member of a cluster reports about itself. It writes this record to its register as its heartbeat.
///
/// Layout: name, address, weight 1, state 1, process 16, log 16, then varints: sequence, sessions, bytes of the log's tail,
/// number of vnodes, and for each: vnode 2, epoch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberRecord {
    pub name: String,
    /// Host and port at which edges and other cores reach the member.
    pub address: String,
    pub weight: u8,
    pub state: MemberState,
    /// Random id of the member's process. It stays the same when the worker restarts.
    pub process: [u8; 16],
    pub log: LogId,
    /// Counter that orders the records of one worker, that is, those with the same `log`. A later record has a greater
    /// number.
    pub sequence: u64,
    pub sessions: u64,
    /// Bytes of the log that the next owners of the member's vnodes would have to replay.
    pub log_tail_bytes: u64,
    pub vnodes: ServedVnodes,
}

/// Stage in the life of a member of a cluster: active, leaving, or gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberState {
    Active = 1,
    /// The process is stopping. It releases its vnodes, and claims none.
    Leaving = 2,
    /// The process has released all vnodes and ended, or has not written its first heartbeat yet.
    Left = 3,
}

/// Operators' overrides of the assignment of vnodes to members, which is otherwise by hash.
///
/// Layout: number of pins (varint), each vnode 2 and worker 2; number of drained members (varint), each worker 2.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// Vnodes that belong to a chosen member as long as that member is alive and not drained.
    pub pins: BTreeMap<VnodeId, WorkerIndex>,
    /// Members that an operator has drained. They get vnodes only if all active members are drained.
    pub drained: BTreeSet<WorkerIndex>,
}

/// The records of all members and the cluster's plan, from one read of their registers.
#[derive(Clone, Debug, Default)]
pub(crate) struct MemberRegisters {
    pub(crate) records: BTreeMap<WorkerIndex, (Version, MemberRecord)>,
    /// Time at which each record was written, if it says so.
    pub(super) written_at: BTreeMap<WorkerIndex, Timestamp>,
    pub(crate) plan: Plan,
    /// `None` if no plan is stored.
    plan_version: Option<Version>,
}

/// A member's record that is to be written as its heartbeat.
#[derive(Debug)]
pub(crate) struct Heartbeat {
    pub(crate) index: WorkerIndex,
    pub(crate) record: MemberRecord,
    pub(crate) at: Timestamp,
    /// `true` for the first heartbeat of a process, which may replace the record of an earlier process with its name.
    pub(crate) is_first: bool,
}

/// Result of the write of a member's record as its heartbeat.
#[derive(Debug)]
pub(crate) enum HeartbeatResult {
    /// The record was written. The value has the records of all members and the plan, as read just before the write.
    Written(MemberRegisters),
    /// The record is not written, because its register changed after it was read, perhaps by an earlier heartbeat that
    /// arrived late.
    Conflict,
    /// The record was not written, because another process has taken this member's name or register.
    Replaced,
}

impl MemberRecord {
    pub(crate) fn put(&self, into: &mut Vec<u8>) {
        put_sized(into, self.name.as_bytes());
        put_sized(into, self.address.as_bytes());
        into.extend([self.weight, self.state as u8]);
        into.put_slice(&self.process);
        into.put_slice(&self.log.0);
        for number in [self.sequence, self.sessions, self.log_tail_bytes, self.vnodes.len() as u64] {
            put_varint(into, number);
        }
        for (vnode, epoch) in self.vnodes.iter() {
            into.put_u16(vnode.0);
            put_varint(into, epoch.0);
        }
    }

    pub(crate) fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        let mut text = || String::from_utf8(reader.sized()?.to_vec()).map_err(|_| reader.malformed());
        let (name, address, weight) = (text()?, text()?, reader.u8()?);
        let state = match reader.u8()? {
            1 => MemberState::Active,
            3 => MemberState::Left,
            // A member in a state of a later version is alive, but gets no vnodes.
            _ => MemberState::Leaving,
        };
        let (process, log) = (reader.array()?, LogId(reader.array()?));
        let (sequence, sessions, log_tail_bytes) = (reader.varint()?, reader.varint()?, reader.varint()?);
        let mut vnodes = Vec::new();
        for _ in 0..reader.count()? {
            vnodes.push((reader.vnode()?, reader.epoch()?));
        }
        let vnodes = vnodes.into();
        Ok(Self { name, address, weight, state, process, log, sequence, sessions, log_tail_bytes, vnodes })
    }
}

impl MemberRegisters {
    /// Returns the change that stores `record` in the register `index` at the time `at`, unless that has changed.
    pub(super) fn replace(&self, index: WorkerIndex, record: &MemberRecord, at: Timestamp) -> Change {
        let mut bytes = Vec::new();
        record.put(&mut bytes);
        bytes.put_u64(at.0);
        let expected = self.records.get(&index).map(|(version, _)| *version);
        Change { key: key(index), expected, bytes: bytes.into() }
    }

    /// Returns the change that removes a member's pins and its drain mark from the plan. `None` if it has neither.
    pub(super) fn remove_from_plan(&self, index: WorkerIndex) -> Option<Change> {
        let mut plan = self.plan.clone();
        plan.pins.retain(|_, member| *member != index);
        plan.drained.remove(&index);
        (plan != self.plan).then(|| Change {
            key: PLAN.to_owned(),
            expected: self.plan_version,
            bytes: plan.encode(),
        })
    }
}

impl Plan {
    fn encode(&self) -> Bytes {
        let mut bytes = Vec::new();
        put_varint(&mut bytes, self.pins.len() as u64);
        for (vnode, worker) in &self.pins {
            bytes.put_u16(vnode.0);
            bytes.put_u16(worker.0);
        }
        put_varint(&mut bytes, self.drained.len() as u64);
        self.drained.iter().for_each(|worker| bytes.put_u16(worker.0));
        bytes.into()
    }

    fn decode(bytes: Bytes) -> Result<Self, StoreError> {
        let (mut reader, mut plan) = (Reader::new(bytes, "plan of the cluster"), Self::default());
        let mut read = || {
            for _ in 0..reader.count()? {
                plan.pins.insert(reader.vnode()?, WorkerIndex(reader.u16()?));
            }
            for _ in 0..reader.count()? {
                plan.drained.insert(WorkerIndex(reader.u16()?));
            }
            Ok(())
        };
        read().map_err(|error| corrupt(PLAN, error))?;
        Ok(plan)
    }
}

/// Applies `change` to the stored plan of the cluster. `change` is called again if another process writes the plan at
/// the same time. Each member follows the new plan after its next heartbeat.
///
/// # Errors
/// Any [`StoreError`]. Then it is unknown if the plan was changed.
pub fn change_plan(engine: &Engine, change: impl Fn(&mut Plan)) -> Result<(), StoreError> {
    loop {
        let found = engine.registers.read(PLAN)?;
        let expected = found.as_ref().map(|value| value.version);
        let mut plan = found.map(|value| Plan::decode(value.bytes)).transpose()?.unwrap_or_default();
        change(&mut plan);
        let change = Change { key: PLAN.to_owned(), expected, bytes: plan.encode() };
        if engine.registers.compare_and_set(&[change])? == Compared::Set {
            return Ok(());
        }
    }
}

/// Returns the change that shuts out all members that do not know `format`.
pub(crate) fn require_format(engine: &Engine, format: Format) -> Result<Change, StoreError> {
    let expected = engine.registers.read(REQUIRED_FORMAT)?.map(|value| value.version);
    let bytes = Bytes::copy_from_slice(&format.0.to_be_bytes());
    Ok(Change { key: REQUIRED_FORMAT.to_owned(), expected, bytes })
}

/// Reads the records of all members, and the plan. Fails if this program does not know the required format.
pub(crate) fn read_members(engine: &Engine) -> Result<MemberRegisters, StoreError> {
    decode_members(engine.registers.scan(PREFIX)?)
}

/// Decodes the registers of members among `found`, and ignores all others.
pub(crate) fn decode_members(found: Vec<(String, Value)>) -> Result<MemberRegisters, StoreError> {
    let mut registers = MemberRegisters::default();
    for (key, Value { version, bytes }) in found {
        if key == PLAN {
            registers.plan = Plan::decode(bytes)?;
            registers.plan_version = Some(version);
        } else if key == REQUIRED_FORMAT {
            let format = Reader::new(bytes, "required format").u16().map_err(|error| corrupt(&key, error))?;
            if Format(format) > Format::NEWEST {
                return Err(StoreError::Io(CellError::NewerFormat(format).to_string()));
            }
        } else if let Some(index) = key.strip_prefix(PREFIX).and_then(|number| number.parse().ok()) {
            let mut reader = Reader::new(bytes, "record of a member");
            let record = MemberRecord::read(&mut reader).map_err(|error| corrupt(&key, error))?;
            registers.written_at.extend(reader.u64().ok().map(|at| (WorkerIndex(index), Timestamp(at))));
            registers.records.insert(WorkerIndex(index), (version, record));
        }
    }
    Ok(registers)
}

/// Reads the records of all members, and then writes this member's record, unless another process has taken its
/// name or its register.
pub(crate) fn heartbeat(work: &Heartbeat, engine: &Engine) -> Result<HeartbeatResult, StoreError> {
    // With a proven read, a heartbeat would take two commits. A claim reads the records again, with proof.
    let registers = decode_members(engine.registers.peek(PREFIX)?)?;
    let is_own = |found: &MemberRecord| {
        if work.is_first { found.name == work.record.name } else { found.process == work.record.process }
    };
    let overwrites = work.is_first && is_planted(Bug::FirstHeartbeatOverwrites);
    if registers.records.get(&work.index).is_some_and(|(_, found)| !is_own(found)) && !overwrites {
        return Ok(HeartbeatResult::Replaced);
    }
    let change = registers.replace(work.index, &work.record, work.at);
    Ok(match engine.registers.compare_and_set(&[change])? {
        Compared::Set => HeartbeatResult::Written(registers),
        Compared::Conflict { .. } => HeartbeatResult::Conflict,
    })
}

fn key(index: WorkerIndex) -> String {
    format!("{PREFIX}{:05}", index.0)
}

fn corrupt(key: &str, error: Malformed) -> StoreError {
    StoreError::Corrupt { what: format!("{key}: {error}") }
}
