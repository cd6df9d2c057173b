//! Working copy of all vnodes, for `iris repair --give-up` and for the rejoin of a restored cell. It has their runs both before
//! and after the repair.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::RECOVER_BYTES_MAX;
use iris_store::{Change, Engine, StoreError, Version};
use iris_tables::{
    Direction, Limit, Manifest, MemTable, RunMeta, RunSet, Table, TableError, Window, salvage,
};
use iris_types::placement::VnodeCount;
use iris_types::{ConversationId, LogId, Position, RunName, Timestamp, UserId, VnodeId};
use iris_vnode::Malformed;
use iris_vnode::page::Row;

use super::lost_blocks::LostBlocks;
use crate::calls::blocks::{EngineBlocks, SharedCache};
use crate::calls::call::{LogTail, Recover, VnodeTail};
use crate::calls::cut_log::unreadable;
use crate::calls::directory::{self, Entry};
use crate::calls::execute::put_runs;
use crate::calls::recover::recover;
use crate::ids::IdGenerator;

const ALL: Limit = Limit { rows: usize::MAX, bytes: usize::MAX };

/// Report of a repair that gives up lost rows: their number, and the users and conversations that are affected, as far
/// as the remaining rows show.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Loss {
    /// Number of lost rows, including those that newer rows had replaced.
    pub rows: u64,
    pub messages: u64,
    /// Users whose devices, revocations and settings may have gone back to an older state. Their tokens are revoked, so
    /// they need new ones.
    pub users: BTreeSet<UserId>,
    /// Users whose inbox has a gap after the repair, because entries may be lost. Their devices learn of it at their
    /// next sync.
    pub gaps: BTreeSet<UserId>,
    /// Users whose device list, key backup and shared values may lack parts. Their prekeys count as used up.
    pub keys: BTreeSet<UserId>,
    /// Conversations in whose key logs lost key events or pieces were replaced.
    pub key_logs: BTreeSet<ConversationId>,
    /// Pairs of users whose direct conversation has lost rows. Their receipts, and whether one has blocked the other,
    /// may have gone back to an older state.
    pub direct: BTreeSet<[UserId; 2]>,
    /// Groups whose roles and settings may have gone back to an older state.
    pub groups: BTreeSet<ConversationId>,
    /// Conversations whose members could not be determined from the remaining rows. A direct conversation returns to
    /// its members' conversation lists with its next message. A group cannot be used any more.
    pub nameless: BTreeSet<ConversationId>,
}

/// Working copy of all vnodes during a repair. Its changes take effect only when its directory entries are stored.
pub(crate) struct Draft<'a> {
    engine: &'a Engine,
    blocks: EngineBlocks<'a>,
    lost_blocks: LostBlocks,
    names: IdGenerator,
    pub(crate) count: VnodeCount,
    pub(crate) now: Timestamp,
    pub(crate) vnodes: BTreeMap<VnodeId, DraftVnode>,
    pub(crate) loss: Loss,
}

pub(crate) struct DraftVnode {
    pub(crate) version: Version,
    /// The vnode's directory entry. Its manifest is out of date until the end of the repair, when that of `runs`
    /// replaces it.
    pub(crate) entry: Entry,
    pub(crate) runs: RunSet,
    /// The vnode's runs as they were before the damaged ones were replaced. They are kept to test which key ranges may
    /// have lost rows: a read of such a range fails.
    damaged: RunSet,
    /// Number of lost rows by table and time window.
    pub(crate) lost: BTreeMap<(Table, Window), u64>,
}

impl<'a> Draft<'a> {
    pub(crate) fn read(
        engine: &'a Engine,
        cache: &'a SharedCache,
        count: VnodeCount,
        names: IdGenerator,
        now: Timestamp,
    ) -> Result<Self, StoreError> {
        let mut vnodes = BTreeMap::new();
        for (key, value) in engine.registers.scan(directory::PREFIX)? {
            let vnode = directory::vnode_of(&key).ok_or_else(|| StoreError::Corrupt { what: key.clone() })?;
            let entry = Entry::decode(value.bytes).map_err(|error| error.of_register(&key))?;
            let (runs, damaged) = (RunSet::open(entry.manifest.clone()), RunSet::default());
            vnodes.insert(
                vnode,
                DraftVnode { version: value.version, entry, runs, damaged, lost: BTreeMap::new() },
            );
        }
        let blocks = EngineBlocks { runs: engine.runs.as_ref(), cache: Some(cache) };
        Ok(Self {
            engine,
            blocks,
            lost_blocks: LostBlocks::default(),
            names,
            count,
            now,
            vnodes,
            loss: Loss::default(),
        })
    }

    /// Writes the tails of the logs as runs, and moves the checkpoints to the ends of the logs. Otherwise the next
    /// start would replay the tails and overwrite corrected rows.
    pub(crate) fn replay_logs(&mut self) -> Result<(), StoreError> {
        let mut logs: BTreeMap<LogId, (Position, Vec<VnodeTail>)> = BTreeMap::new();
        for (vnode, one) in self.vnodes.iter_mut().filter(|(_, one)| !one.entry.owner.is_released) {
            let (epoch, age, owner) = (one.entry.epoch, one.entry.manifest.next_age(), &mut one.entry.owner);
            let (end, tails) = match logs.entry(owner.log) {
                std::collections::btree_map::Entry::Occupied(known) => known.into_mut(),
                std::collections::btree_map::Entry::Vacant(new) => {
                    new.insert((self.engine.logs.seal(owner.log)?.last, Vec::new()))
                }
            };
            if owner.checkpoint < *end {
                tails.push(VnodeTail { vnode: *vnode, epoch, start: owner.checkpoint, age });
                owner.checkpoint = *end;
            }
        }
        let tails = logs.into_iter().map(|(log, (_, vnodes))| LogTail { log, vnodes }).collect();
        let work = Recover { tails, bytes_max: RECOVER_BYTES_MAX, names: self.names.fork() };
        let recovered = recover(work, self.engine)?;
        for (vnode, one) in &mut self.vnodes {
            let added = recovered.runs.iter().filter(|(of, _)| of == vnode).map(|(_, run)| *run);
            one.runs = RunSet::open(one.runs.manifest().change(&[], added));
            recovered
                .stream_ends
                .get(vnode)
                .into_iter()
                .for_each(|newer| one.entry.stream_ends.extend(newer));
        }
        Ok(())
    }

    /// Replaces the runs in `damaged`, and those that the engine does not have, by copies of their readable rows.
    pub(crate) fn salvage(&mut self, damaged: &BTreeSet<RunName>) -> Result<(), StoreError> {
        let stored: BTreeSet<RunName> = self.engine.runs.list()?.iter().map(|run| run.name).collect();
        let blocks = self.lost_blocks.recording(&self.blocks);
        for (vnode, one) in &mut self.vnodes {
            let (mut kept, mut copies): (Vec<RunMeta>, _) = (Vec::new(), Vec::new());
            for run in one.runs.manifest().runs() {
                let mut run = Some(*run);
                if let Some(old) =
                    run.filter(|run| damaged.contains(&run.name) || !stored.contains(&run.name))
                {
                    let copy = salvage(old, self.names.run(), &blocks).map_err(unreadable)?;
                    run = copy.as_ref().map(|copy| copy.meta);
                    copies.extend(copy);
                    if let lost @ 1.. = old.rows.saturating_sub(run.map_or(0, |run| run.rows)) {
                        *one.lost.entry((old.table, old.window)).or_default() += lost;
                    }
                }
                kept.extend(run.map(|run| RunMeta { part: part_after(kept.last(), &run), ..run }));
            }
            put_runs(copies.iter().map(|copy| (*vnode, copy)), self.engine)?;
            one.damaged =
                std::mem::replace(&mut one.runs, RunSet::open(Manifest::default().change(&[], kept)));
            self.loss.rows += one.lost.values().sum::<u64>();
            self.loss.messages += one.lost_rows(Table::Messages);
        }
        Ok(())
    }

    /// Returns the vnodes that have lost rows of a table.
    pub(crate) fn with_loss(&self, table: Table) -> BTreeSet<VnodeId> {
        self.vnodes.iter().filter(|(_, one)| one.lost_rows(table) > 0).map(|(vnode, _)| *vnode).collect()
    }

    pub(crate) fn vnode(&self, vnode: VnodeId) -> Result<&DraftVnode, StoreError> {
        let what = || format!("{} is missing", directory::key(vnode));
        self.vnodes.get(&vnode).ok_or_else(|| StoreError::Corrupt { what: what() })
    }

    /// Returns `true` if a lost row may have had a key in the range `keys`, which means that a read of the range fails
    /// in the damaged runs.
    pub(crate) fn is_concerned(
        &self,
        vnode: VnodeId,
        table: Table,
        keys: &Range<Bytes>,
    ) -> Result<bool, StoreError> {
        match self.vnode(vnode)?.damaged.scan(
            table,
            &keys.start,
            &keys.end,
            Direction::Forward,
            ALL,
            &self.lost_blocks.replaying(&self.blocks),
        ) {
            Ok(_) => Ok(false),
            Err(TableError::Corrupt { .. } | TableError::Missing { .. }) => Ok(true),
            Err(error @ TableError::Io { .. }) => Err(unreadable(error)),
        }
    }

    pub(crate) fn get(&self, vnode: VnodeId, table: Table, key: &[u8]) -> Result<Option<Bytes>, StoreError> {
        self.vnode(vnode)?.runs.get(table, key, &self.blocks).map_err(unreadable)
    }

    pub(crate) fn scan(
        &self,
        vnode: VnodeId,
        table: Table,
        keys: &Range<Bytes>,
    ) -> Result<Vec<Row>, StoreError> {
        let runs = &self.vnode(vnode)?.runs;
        runs.scan(table, &keys.start, &keys.end, Direction::Forward, ALL, &self.blocks).map_err(unreadable)
    }

    /// Returns all rows of a table, ascending by key.
    pub(crate) fn rows(&self, vnode: VnodeId, table: Table) -> Result<Vec<Row>, StoreError> {
        // No key is as great as this one.
        self.scan(vnode, table, &(Bytes::new()..Bytes::from_static(&[u8::MAX; 18])))
    }

    /// Passes the key and value of each row of a table to `visit`, in any order, including old versions of rows. Unlike
    /// `rows`, it does not hold the whole table in memory.
    pub(crate) fn visit(
        &self,
        vnode: VnodeId,
        table: Table,
        mut visit: impl FnMut(&[u8], &[u8]),
    ) -> Result<(), StoreError> {
        let runs = &self.vnode(vnode)?.runs;
        let mut of_table = runs.manifest().runs().iter().filter(|run| run.table == table);
        of_table.try_for_each(|run| runs.visit_run(run.name, &mut visit, &self.blocks)).map_err(unreadable)
    }

    /// Writes rows as the newest runs of a vnode.
    pub(crate) fn add(&mut self, vnode: VnodeId, rows: &MemTable) -> Result<(), StoreError> {
        self.add_to_each([(vnode, rows)])
    }

    /// Writes rows as the newest runs of several vnodes, with one call of the engine.
    pub(crate) fn add_to_each<'t>(
        &mut self,
        tables: impl IntoIterator<Item = (VnodeId, &'t MemTable)>,
    ) -> Result<(), StoreError> {
        let mut all = Vec::new();
        for (vnode, rows) in tables {
            let manifest = self.vnode(vnode)?.runs.manifest().clone();
            let built = rows.build_runs(&mut || self.names.run(), manifest.next_age());
            let runs = RunSet::open(manifest.change(&[], built.iter().map(|run| run.meta)));
            self.vnodes.entry(vnode).and_modify(|one| one.runs = runs);
            all.extend(built.into_iter().map(|run| (vnode, run)));
        }
        put_runs(all.iter().map(|(vnode, run)| (*vnode, run)), self.engine)
    }

    /// Returns the changes of all directory entries by which the draft takes effect.
    pub(crate) fn changes(&self) -> Vec<Change> {
        let change = |(vnode, one): (&VnodeId, &DraftVnode)| {
            let entry = Entry { manifest: one.runs.manifest().clone(), ..one.entry.clone() };
            Change { key: directory::key(*vnode), expected: Some(one.version), bytes: entry.encode() }
        };
        self.vnodes.iter().map(change).collect()
    }
}

impl DraftVnode {
    pub(crate) fn lost_rows(&self, table: Table) -> u64 {
        self.lost.iter().filter(|((of, _), _)| *of == table).map(|(_, rows)| rows).sum()
    }
}

/// Returns the part number for `run`: one more than that of `before`, the run before it in the manifest, if both are in
/// the same sequence, otherwise 0. So a lost run leaves no hole in the numbers of its sequence.
fn part_after(before: Option<&RunMeta>, run: &RunMeta) -> u16 {
    let sequence = |run: &RunMeta| (run.table, run.window, run.age);
    before
        .filter(|before| sequence(before) == sequence(run))
        .map_or(0, |before| before.part.saturating_add(1))
}

pub(crate) fn malformed(error: Malformed) -> StoreError {
    StoreError::Corrupt { what: error.to_string() }
}
