//! Calls to the storage engine, as plain data.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use iris_store::{Appended, Change, Compared, Copies, LogEnd, LogInfo, Resolved, RunInfo, StoreError, Value};
use iris_tables::{BuiltRun, MemTable, MergePlan, RunMeta, RunSet, Table, TableError, Window, WrittenRun};
use iris_types::placement::VnodeCount;
use iris_types::{ChunkId, Epoch, LogId, Offset, Position, RunName, Timestamp, UserId, VnodeId};
use iris_vnode::page::Row;
use iris_vnode::stream_ends::StreamEnds;

use crate::calls::members::{Heartbeat, HeartbeatResult};
use crate::calls::ownership::{Fenced, Ownership};
use crate::calls::read::{Read, ReadResult};
use crate::ids::IdGenerator;

/// Id of a call that is under way. The driver returns it with the call's result. A worker never uses an id twice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CallId(pub u64);

/// A call to the storage engine, opaque to the driver. [`crate::calls::execute::execute()`] carries it out and blocks
/// until it is done.
#[derive(Debug)]
pub struct Call(pub(crate) Work);

/// The result of a [`Call`]. The driver passes it to the worker unchanged.
#[derive(Debug)]
pub struct CallResult(pub(crate) Outcome);

/// The queue in which a call waits for a thread. Slow calls and quick ones have different queues. One thread
/// is enough for a queue, because no call needs another one to be done first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CallQueue {
    /// Appends to the worker's log. They run one at a time, and a request that changes state is answered only after its
    /// append.
    Log,
    /// Reads: many short calls, which may run side by side.
    Read,
    /// Flushes, writes of registers, and steps of takeovers. These calls are few and long. Flushed memory tables are
    /// freed here too, because several would pile up behind a long merge.
    Write,
    /// Heartbeats of a member of a cluster. They have their own queue, because other members would suspect this one if
    /// slow calls delayed them.
    Heartbeat,
    /// Waits for all copies of the store. Such a call takes seconds if a copy is slow, and must delay no other call.
    Copies,
    /// Merges, expiries and other calls that no request waits for.
    Background,
    /// Merges that have fallen behind the flushes. They should get as much processor time as requests, because every
    /// further run takes memory and slows down reads.
    OverdueMerges,
}

/// Purpose of the reads in a call. It lets the driver run reads for pages ahead of the others.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ReadsFor {
    /// Reads that answer a request for a page of a history, an inbox or a conversation list.
    Pages,
    /// Reads of the state that is needed to decide a message, a login or another change.
    Decisions,
}

impl CallQueue {
    /// Returns `true` if a worker must not restart while a call of this queue is under way. See
    /// [`crate::worker::Worker::restart`].
    #[must_use]
    pub const fn hinders_restart(self) -> bool {
        matches!(self, Self::Log | Self::Write | Self::Heartbeat)
    }
}

impl Call {
    #[must_use]
    pub const fn queue(&self) -> CallQueue {
        match &self.0 {
            Work::Append { .. } | Work::Resolve { .. } => CallQueue::Log,
            Work::Load { .. } | Work::WarmUp { .. } => CallQueue::Read,
            Work::AwaitCopies { .. } => CallQueue::Copies,
            Work::Heartbeat(_) => CallQueue::Heartbeat,
            Work::Merge { is_overdue: true, .. } => CallQueue::OverdueMerges,
            Work::Merge { .. }
            | Work::Expire(_)
            | Work::ListRuns
            | Work::DropRuns(_)
            | Work::CollectLogs { .. } => CallQueue::Background,
            _ => CallQueue::Write,
        }
    }

    /// Returns `true` if the call reads rows for a page of a history, an inbox or a conversation list. A driver should
    /// run it ahead of the other calls of [`CallQueue::Read`], because thousands of those may be waiting to load users.
    #[must_use]
    pub const fn reads_for_pages(&self) -> bool {
        matches!(self.0, Work::Load { kind: ReadsFor::Pages, .. })
    }

    /// Returns the name of the call for traces.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self.0 {
            Work::CreateLog(_) => "create log",
            Work::Append { .. } => "append",
            Work::Resolve { .. } => "resolve",
            Work::AwaitCopies { .. } => "await copies",
            Work::Survey => "survey",
            Work::Seal(_) => "seal",
            Work::Recover(_) => "recover",
            Work::Repair(_) => "repair",
            Work::Check(_) => "check",
            Work::CompareAndSet(_) => "compare and set",
            Work::ReadDirectory => "read directory",
            Work::LoadPending(_) | Work::LoadEachPending(_) => "load pending work",
            Work::Trim { .. } => "trim",
            Work::Load { .. } => "load",
            Work::Heartbeat(_) => "heartbeat",
            Work::ReadOwnership => "read ownership",
            Work::Fence(_) => "fence",
            Work::CollectLogs { .. } => "collect logs",
            Work::Flush(_) => "flush",
            Work::Merge { .. } => "merge",
            Work::Expire(_) => "expire",
            Work::ListRuns => "list runs",
            Work::DropRuns(_) => "drop runs",
            Work::Discard(_) => "discard",
            Work::WarmUp { .. } => "warm up",
        }
    }
}

#[derive(Debug)]
pub(crate) enum Work {
    CreateLog(LogId),
    Append {
        log: LogId,
        at: Position,
        chunk: ChunkId,
        bytes: Bytes,
    },
    Resolve {
        log: LogId,
        at: Position,
        chunk: ChunkId,
    },
    AwaitCopies {
        log: LogId,
        at: Position,
    },
    /// Lists all logs, runs and directory entries.
    Survey,
    Seal(Vec<LogId>),
    Recover(Recover),
    Repair(Repair),
    /// Checks that every run in these sets exists in the engine and has the length that its manifest states. Reads no
    /// blocks.
    Check(Vec<RunSet>),
    CompareAndSet(Vec<Change>),
    ReadDirectory,
    /// Reads the pending work of vnodes. An error for one vnode fails the whole call.
    LoadPending(Vec<(VnodeId, RunSet)>),
    /// Reads the pending work of vnodes, with a separate result for each, so that an error affects only its vnode.
    LoadEachPending(Vec<(VnodeId, RunSet)>),
    Trim {
        log: LogId,
        before: Position,
    },
    /// Reads rows. `owner` is the worker's log if it is a member of a cluster, otherwise `None`. If that log is sealed,
    /// a missing row or run is not reported as lost, because the vnode's new owner may have replaced it.
    Load {
        reads: Vec<Read>,
        owner: Option<LogId>,
        kind: ReadsFor,
    },
    Heartbeat(Box<Heartbeat>),
    ReadOwnership,
    /// Seals the logs of members that have failed.
    Fence(Vec<LogId>),
    CollectLogs {
        vnodes: u32,
    },
    Flush(Flush),
    Merge {
        merges: Vec<Merge>,
        /// See [`CallQueue::OverdueMerges`].
        is_overdue: bool,
    },
    Expire(Expire),
    ListRuns,
    DropRuns(Vec<RunName>),
    /// Frees memory tables on another thread, because this takes a while for large ones.
    Discard(Vec<Arc<MemTable>>),
    /// Fills the block cache for one vnode: see [`crate::loading::warm_up`].
    WarmUp {
        runs: RunSet,
        bytes_max: usize,
    },
}

/// Input of a call that replays sealed logs: it writes the events after each vnode's checkpoint as runs.
#[derive(Debug)]
pub(crate) struct Recover {
    pub(crate) tails: Vec<LogTail>,
    /// Size in bytes above which the replayed rows that were collected in memory are written as runs.
    pub(crate) bytes_max: usize,
    pub(crate) names: IdGenerator,
}

/// A sealed log to replay, and the vnodes whose events are taken from it.
#[derive(Debug)]
pub(crate) struct LogTail {
    pub(crate) log: LogId,
    pub(crate) vnodes: Vec<VnodeTail>,
}

/// The part of a log that belongs to one vnode: events of `epoch` in the chunks after `start`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct VnodeTail {
    pub(crate) vnode: VnodeId,
    pub(crate) epoch: Epoch,
    pub(crate) start: Position,
    /// Age of the first runs that the replay writes for the vnode. It is greater than the ages of the vnode's existing
    /// runs.
    pub(crate) age: u64,
}

/// Input of a call that makes vnodes consistent after an operator cut a log. Some of the vnodes may have lost messages
/// to which rows of the others still refer.
#[derive(Debug)]
pub(crate) struct Repair {
    pub(crate) vnodes: Vec<RepairVnode>,
    pub(crate) count: VnodeCount,
    pub(crate) names: IdGenerator,
}

/// A vnode that a [`Repair`] makes consistent with the others after an operator cut a log.
#[derive(Debug)]
pub(crate) struct RepairVnode {
    pub(crate) vnode: VnodeId,
    pub(crate) runs: RunSet,
    /// Log of the vnode's last owner. The vnode's events up to the position `reached` are in `runs`.
    pub(crate) log: LogId,
    pub(crate) reached: Position,
    /// `true` if an operator cut [`Self::log`] at a damaged place, so that events of the vnode may be missing.
    pub(crate) is_cut: bool,
}

/// Memory tables that are to be written as runs.
#[derive(Debug)]
pub(crate) struct Flush {
    pub(crate) vnodes: Vec<FlushVnode>,
    pub(crate) names: IdGenerator,
    /// See [`crate::Pacing::cached_run_bytes_max`].
    pub(crate) cached_run_bytes_max: u64,
}

#[derive(Debug)]
pub(crate) struct FlushVnode {
    pub(crate) vnode: VnodeId,
    pub(crate) mem: Arc<MemTable>,
    pub(crate) age: u64,
    /// Users whose oldest inbox entries in `mem` are left out of the runs, because all of the user's devices have
    /// acknowledged them. Each user comes with the offset of the last entry that is left out.
    pub(crate) elided: Vec<(UserId, Offset)>,
    /// Positions of the vnode's streams. They show which forwards are confirmed, so that their rows need not be
    /// written.
    pub(crate) stream_ends: StreamEnds,
}

#[derive(Debug)]
pub(crate) struct Merge {
    pub(crate) vnode: VnodeId,
    pub(crate) runs: RunSet,
    pub(crate) plan: MergePlan,
    pub(crate) names: IdGenerator,
    /// See [`crate::Pacing::cached_run_bytes_max`].
    pub(crate) cached_run_bytes_max: u64,
    /// Positions of the vnode's streams. They show which forwards are confirmed, so that their rows are not written
    /// again.
    pub(crate) stream_ends: StreamEnds,
    /// Date by which old entries of the audit log are left out, 0 until the wall clock can be trusted.
    pub(crate) today: iris_vnode::settled::SettledTime,
    /// Rules by which removed bodies are replaced. `None` unless the vnode is being purged.
    pub(crate) redaction: Option<iris_vnode::removal::Redaction>,
}

/// Expired runs of one table, by time window.
pub(crate) type ExpiredRuns = BTreeMap<Window, Vec<RunName>>;

/// Input of a call that prepares the deletion of expired runs. It reads what has to outlive them: the last inbox offset
/// of each user, and the time of the newest message id.
#[derive(Debug)]
pub(crate) struct Expire {
    pub(crate) vnodes: Vec<ExpireVnode>,
    pub(crate) names: IdGenerator,
}

#[derive(Debug)]
pub(crate) struct ExpireVnode {
    pub(crate) vnode: VnodeId,
    pub(crate) runs: RunSet,
    /// Expired runs with inbox entries. All their rows are read, to find the last deleted offset of each user.
    pub(crate) inbox: ExpiredRuns,
    /// Expired runs with message ids. Only the newest id of each is read, to move the vnode's dedup horizon past it.
    pub(crate) dedup: ExpiredRuns,
    pub(crate) age: u64,
}

#[derive(Debug)]
pub(crate) enum Outcome {
    Done(Result<(), StoreError>),
    Appended(Appended),
    Resolved(Result<Resolved, StoreError>),
    Copies(Result<Copies, StoreError>),
    Survey(Result<Survey, StoreError>),
    Sealed(Result<Vec<LogEnd>, StoreError>),
    Recovered(Result<Recovered, StoreError>),
    Checked(Result<(), TableError>),
    Compared(Result<Compared, StoreError>),
    Directory(Result<Vec<(String, Value)>, StoreError>),
    Pending(Result<Vec<(VnodeId, PendingRows)>, TableError>),
    EachPending(Vec<(VnodeId, Result<PendingRows, TableError>)>),
    Loaded(Loaded),
    Flushed(Result<Vec<(VnodeId, Vec<WrittenRun>)>, StoreError>),
    Merged(Result<Vec<Merged>, StoreError>),
    Expired(Result<Vec<Trimmed>, StoreError>),
    Heartbeat(Result<HeartbeatResult, StoreError>),
    Ownership(Result<Ownership, StoreError>),
    Fenced(Result<Fenced, StoreError>),
    Runs(Result<Vec<RunInfo>, StoreError>),
    /// A read did not find a row or run, or found damage, and the worker's log is sealed. So the vnode's new owner may
    /// have replaced the runs, and the worker has to stop.
    OwnerSealed,
}

impl Outcome {
    /// Returns the engine's error if this is the result of a failed call that a claim of vnodes makes. Returns `None`
    /// for a success, for other kinds of calls, and for `EachPending`, which has a separate result for each vnode.
    pub(crate) const fn error(&self) -> Option<&StoreError> {
        match self {
            Self::Ownership(Err(error))
            | Self::Fenced(Err(error))
            | Self::Recovered(Err(error))
            | Self::Compared(Err(error)) => Some(error),
            _ => None,
        }
    }
}

/// The results of a `Work::Load` call, in the order of its reads.
#[derive(Debug)]
pub(crate) struct Loaded {
    pub(crate) results: Vec<Result<ReadResult, TableError>>,
    /// Number of reads of an inbox or a history that fell back to searching all runs, because a row was not in the
    /// expected run. It is used for statistics.
    pub(crate) pages_of_all_runs: u64,
}

/// The logs, runs and directory entries that a worker finds in the store when it starts.
#[derive(Debug)]
pub(crate) struct Survey {
    pub(crate) logs: Vec<LogInfo>,
    pub(crate) directory: Vec<(String, Value)>,
    pub(crate) runs: Vec<RunInfo>,
    /// Logs that an operator has cut at a damaged place.
    pub(crate) cut: std::collections::BTreeSet<LogId>,
    /// `true` if members of a cluster have used the store.
    pub(crate) had_members: bool,
}

/// The result of a replay of logs after their checkpoints, or of a repair.
#[derive(Debug, Default)]
pub(crate) struct Recovered {
    /// New runs with the replayed or repaired rows, each with its vnode.
    pub(crate) runs: Vec<(VnodeId, RunMeta)>,
    /// For each vnode, the positions of those streams that the replayed events have moved.
    pub(crate) stream_ends: BTreeMap<VnodeId, StreamEnds>,
}

/// Rows of a vnode's pending work, which is continued after a start.
#[derive(Debug)]
pub(crate) struct PendingRows {
    pub(crate) rows: Vec<Row>,
    /// `true` if some runs with pending work are damaged. Then [`Self::rows`] has only the forwards from undamaged
    /// runs. Other pending work is left out, because a damaged run may contain a newer version of its row.
    pub(crate) is_damaged: bool,
}

/// Result of an expiry for one vnode. `users` has the last deleted inbox offset of each user with expired entries, and
/// `built` has the runs that store these offsets.
#[derive(Debug)]
pub(crate) struct Trimmed {
    pub(crate) vnode: VnodeId,
    pub(crate) built: Vec<BuiltRun>,
    pub(crate) users: Vec<(Bytes, Offset)>,
    /// Expired runs that can be deleted now.
    pub(crate) dropped: Vec<RunName>,
    /// New dedup horizon of the vnode: the time just after the newest message id in the dropped runs. Zero if no
    /// message ids are dropped.
    pub(crate) forgets: Timestamp,
    /// Time windows with a run that could not be read, each with its table and the error. No run of these windows is
    /// deleted.
    pub(crate) failed: Vec<(Table, Window, TableError)>,
}

/// Result of one merge: the new runs in the order of their keys. Empty if the merge has dropped all rows.
pub(crate) type Merged = Result<Vec<WrittenRun>, TableError>;
