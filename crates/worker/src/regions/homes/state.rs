//! The moves of homes that a worker carries out. All of this is built again from pending work after a takeover.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::{HOME_MOVE_CHANGES_BYTES_MAX, HOME_MOVES_RUNNING_MAX};
use iris_tables::{BatchRow, RowBatch, Table, TableError};
use iris_types::placement::VnodeCount;
use iris_types::{CellId, Monotonic, Offset, UserId, VnodeId};
use iris_vnode::ChunkNumber;
use iris_vnode::events::Committable;
use iris_vnode::move_step::{MovedRow, USER_TABLES};
use iris_vnode::page::Row;
use iris_vnode::rows::{self, MoveWork};

use crate::regions::homes::kept::KeptRows;

/// The users who are leaving this worker's cell, and those whose old rows it deletes.
#[derive(Debug, Default)]
pub(crate) struct HomeMoves {
    /// Each cell has a queue of its own, so that one that is out of reach holds up no others.
    pub(super) departures: BTreeMap<CellId, Jobs<Departure>>,
    pub(super) deletions: Jobs<Deletion>,
    /// Users whose rows are deleted later.
    pub(super) kept: KeptRows,
    /// For each user whose rows are being copied, by name: the rows that have changed since the copy began.
    pub(super) changes: BTreeMap<Box<[u8]>, Changes>,
    /// Earliest time at which a job repeats a read that has failed.
    pub(super) retry_at: Option<Monotonic>,
}

/// Jobs of one kind, of which a limited number run at a time.
#[derive(Debug)]
pub(super) struct Jobs<J> {
    pub(super) waiting: BTreeSet<UserId>,
    pub(super) running: BTreeMap<UserId, J>,
}

/// The copy of one user's rows to another cell.
#[derive(Debug, Default)]
pub(super) struct Departure {
    /// `None` until the other cell has been asked to get ready.
    pub(super) attempt: Option<u64>,
    /// `true` once it is.
    pub(super) is_copying: bool,
    pub(super) scan: Scan,
    /// Rows that are sent next, each with `false` while it waits for the message to which it refers.
    pub(super) page: Vec<(MovedRow, bool)>,
    /// Chunk that has to be committed before rows or messages are read, because reads find only committed ones.
    pub(super) reads_after: ChunkNumber,
    /// Rows of the table Users, by the rest of their keys. They go with the hand-over.
    pub(super) state: BTreeMap<Bytes, Bytes>,
    /// Offset of the last inbox entry that was copied, or found to be deleted.
    pub(super) last_entry: Offset,
    /// Offset up to which the inbox has no entries, if the other cell has not been told yet. Otherwise 0.
    pub(super) trimmed: Offset,
    pub(super) rows_sent: u64,
}

/// The deletion of one user's old rows, or the spare copy that is made before it.
#[derive(Debug, Default)]
pub(super) struct Deletion {
    pub(super) scan: Scan,
    /// `true` once the home row has told which rows `scan` reads.
    pub(super) has_begun: bool,
}

/// A read of all rows of one user in some tables, page by page.
#[derive(Debug, Default)]
pub(crate) struct Scan {
    /// The keys that have not been read.
    pub(super) ranges: VecDeque<(Table, Range<Bytes>)>,
    pub(super) read: Option<PageRead>,
    /// Time before which nothing is read, because a read has failed or the user is being loaded.
    pub(super) paused_until: Monotonic,
}

/// A read of runs for one page of a [`Scan`].
#[derive(Debug)]
pub(super) struct PageRead {
    /// Number by which the result finds this read.
    pub(super) number: u64,
    /// Rows that the memory tables had when the read began.
    pub(super) memory: Vec<Row>,
    pub(super) result: Option<Result<Vec<Row>, TableError>>,
}

/// The latest values of a user's rows that have changed, by table and the rest of their keys.
#[derive(Debug, Default)]
pub(super) struct Changes {
    pub(super) rows: BTreeMap<(Table, Bytes), Bytes>,
    pub(super) bytes: usize,
}

impl Changes {
    /// Returns `true` if changes were dropped, because there were too many.
    pub(super) const fn has_overflowed(&self) -> bool {
        self.bytes > HOME_MOVE_CHANGES_BYTES_MAX
    }
}

impl<J> Default for Jobs<J> {
    fn default() -> Self {
        Self { waiting: BTreeSet::new(), running: BTreeMap::new() }
    }
}

impl<J> Jobs<J> {
    /// Begins as many waiting jobs as may run, each made by `new`. Returns the users of all running jobs.
    pub(super) fn start(&mut self, new: impl Fn(&UserId) -> J) -> Vec<UserId> {
        while self.running.len() < HOME_MOVES_RUNNING_MAX
            && let Some(user) = self.waiting.pop_first()
        {
            let job = new(&user);
            self.running.insert(user, job);
        }
        self.running.keys().cloned().collect()
    }

    /// Returns `true` if a job could begin.
    pub(super) fn has_next(&self) -> bool {
        !self.waiting.is_empty() && self.running.len() < HOME_MOVES_RUNNING_MAX
    }

    fn remove(&mut self, user: &UserId) {
        self.waiting.remove(user);
        self.running.remove(user);
    }

    fn retain(&mut self, stays: impl Fn(&UserId) -> bool) {
        self.waiting.retain(&stays);
        self.running.retain(|user, _| stays(user));
    }

    fn len(&self) -> usize {
        self.waiting.len() + self.running.len()
    }
}

impl HomeMoves {
    /// Replaces the job for `user`, if there is one, by a new one for `work`.
    pub(crate) fn set_work(&mut self, user: &UserId, work: Option<MoveWork>) {
        self.departures.values_mut().for_each(|jobs| jobs.remove(user));
        self.deletions.remove(user);
        self.kept.remove(user);
        self.changes.remove(user.as_bytes());
        match work {
            Some(MoveWork::Copy(to)) => {
                _ = self.departures.entry(to).or_default().waiting.insert(user.clone())
            }
            Some(MoveWork::Delete) => _ = self.deletions.waiting.insert(user.clone()),
            Some(MoveWork::DeleteAt(at)) => self.kept.insert(user, at),
            None => {}
        }
    }

    /// Drops the jobs of a vnode that is being released. Its next owner begins them again.
    pub(crate) fn forget(&mut self, vnode: VnodeId, vnodes: VnodeCount) {
        let stays = |user: &UserId| vnodes.of_user(user) != vnode;
        self.departures.values_mut().for_each(|jobs| jobs.retain(stays));
        self.deletions.retain(stays);
        self.kept.retain(stays);
        self.changes.retain(|name, _| UserId::from_bytes(name).is_ok_and(|user| stays(&user)));
    }

    /// Returns the number of jobs, running or waiting.
    pub(crate) fn count(&self) -> usize {
        self.departures.values().map(Jobs::len).sum::<usize>() + self.deletions.len()
    }

    pub(crate) const fn deadline(&self) -> Option<Monotonic> {
        self.retry_at
    }

    /// Notes that a job goes on at the time `at`.
    pub(super) fn retry(&mut self, at: Monotonic) {
        self.retry_at = Some(self.retry_at.map_or(at, |earlier| earlier.min(at)));
    }

    /// Keeps the rows that a newly decided event writes for users whose rows are being copied.
    #[inline]
    pub(crate) fn note(&mut self, event: &impl Committable) {
        if !self.changes.is_empty() {
            self.note_rows(event);
        }
    }

    #[cold]
    fn note_rows(&mut self, event: &dyn Committable) {
        let mut batch = RowBatch::default();
        event.rows(&mut batch);
        for BatchRow { table, key, value, shared, .. } in batch.iter() {
            if let Some((name, key)) = rows::split_user_key(key).filter(|_| USER_TABLES.contains(&table))
                && let Some(changes) = self.changes.get_mut(name).filter(|changes| !changes.has_overflowed())
            {
                let value = [value, shared.map_or(&[], |shared| shared)].concat();
                changes.bytes += key.len() + value.len();
                changes.rows.insert((table, Bytes::copy_from_slice(key)), value.into());
            }
        }
    }

    /// Gives the result of a read of runs to the scan that waits for it. That may have ended since.
    pub(crate) fn page_read(&mut self, user: &UserId, number: u64, result: Result<Vec<Row>, TableError>) {
        let copies =
            self.departures.values_mut().filter_map(|jobs| Some(&mut jobs.running.get_mut(user)?.scan));
        let deletion = self.deletions.running.get_mut(user).map(|job| &mut job.scan);
        let mut reads = copies.chain(deletion).filter_map(|scan| scan.read.as_mut());
        if let Some(read) = reads.find(|read| read.number == number) {
            read.result = Some(result);
        }
    }
}
