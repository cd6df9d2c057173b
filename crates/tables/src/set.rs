//! A snapshot of a vnode's runs, through which rows are read.

use std::collections::HashMap;
use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use foldhash::fast::FixedState;
use iris_types::{BlockRef, RunName};

use crate::cursor::{KeyRange, Range};
use crate::filter::PrefixHash;
use crate::merged::Merged;
use crate::prefix::{prefix_of, window_of};
use crate::root::Root;
use crate::run::{Run, WrittenRun, open_together, visit_rows};
use crate::scan::Page;
use crate::sequence::{Sequence, Summary, continues, front};
use crate::{BlockKind, Blocks, Direction, Limit, Manifest, RunMeta, Table, TableError, Window};

/// A snapshot of the runs in a manifest, from which rows are read. It never changes, and clones are cheap. The root of
/// each run is read at its first use and stays in memory. The store must not delete the runs while a snapshot is in
/// use.
#[derive(Clone, Debug, Default)]
pub struct RunSet {
    inner: Arc<Inner>,
}

#[derive(Debug, Default)]
struct Inner {
    manifest: Manifest,
    /// All runs, sorted by table, window, age and part, as in the manifest.
    runs: Vec<Arc<Run>>,
    /// All sequences, in the order of `runs`. A lookup finds those of its table here without visiting any other run.
    sequences: Vec<SequenceEntry>,
    /// For each table, the index in `sequences` behind its last sequence.
    table_ends: [u32; Table::ALL.len()],
}

/// Table and time window of a sequence, and the indexes of its runs in [`Inner::runs`].
#[derive(Debug)]
struct SequenceEntry {
    table: Table,
    window: Window,
    runs: std::ops::Range<u32>,
    /// Empty until a lookup finds the last root of the sequence in memory.
    summary: OnceLock<Summary>,
}

impl SequenceEntry {
    fn parts<'a>(&self, runs: &'a [Arc<Run>]) -> &'a [Arc<Run>] {
        runs.get(self.runs.start as usize..self.runs.end as usize).unwrap_or_default()
    }

    #[inline]
    fn summary(&self, runs: &[Arc<Run>]) -> Option<&Summary> {
        self.summary
            .get()
            .or_else(|| Summary::of(self.parts(runs)).map(|new| self.summary.get_or_init(|| new)))
    }
}

/// Groups the runs of a manifest into sequences.
fn list_sequences(runs: &[RunMeta]) -> Vec<SequenceEntry> {
    let mut end = 0;
    let entry = |parts: &[RunMeta]| {
        let (start, RunMeta { table, window, .. }) = (end, *parts.first()?);
        end += parts.len() as u32;
        Some(SequenceEntry { table, window, runs: start..end, summary: OnceLock::new() })
    };
    runs.chunk_by(continues).filter_map(entry).collect()
}

impl RunSet {
    /// Creates a snapshot of the runs in `manifest`. Nothing is read from the store until the first lookup.
    #[must_use]
    pub fn open(manifest: Manifest) -> Self {
        Self::default().change(manifest, &[])
    }

    /// Returns a new snapshot for `manifest`, a changed version of this snapshot's manifest. Roots that are loaded in
    /// this snapshot or in `written` are reused instead of being read again.
    #[must_use]
    pub fn change(&self, manifest: Manifest, written: &[WrittenRun]) -> Self {
        // Names and properties are taken from the manifest, because a look into each run misses the processor's cache.
        let known = self.manifest().runs().iter().zip(&self.inner.runs);
        let known = known.chain(written.iter().map(|WrittenRun(run)| (&run.meta, run)));
        let known: HashMap<RunName, _, FixedState> =
            known.map(|(meta, run)| (meta.name, (meta, run))).collect();
        let take = |meta: &RunMeta| match known.get(&meta.name) {
            Some((known, run)) if *known == meta => Arc::clone(run),
            _ => Arc::new(Run::new(*meta)),
        };
        let runs: Vec<_> = manifest.runs().iter().map(take).collect();
        let sequences = list_sequences(manifest.runs());
        let table_ends =
            Table::ALL.map(|table| sequences.partition_point(|entry| entry.table <= table) as u32);
        Self { inner: Arc::new(Inner { manifest, runs, sequences, table_ends }) }
    }

    #[must_use]
    pub fn manifest(&self) -> &Manifest {
        &self.inner.manifest
    }

    /// Returns the memory that the roots of the runs take, in bytes.
    #[must_use]
    pub fn index_bytes(&self) -> usize {
        self.inner.runs.iter().filter_map(|run| run.known_root()).map(Root::bytes).sum()
    }

    /// Reads the roots of a table's runs that are not in memory yet, all with one call. After a start, the first scan of
    /// the table would otherwise wait for one after the other.
    pub fn read_roots(&self, table: Table, blocks: &dyn Blocks) {
        let runs = self.sequences(table, None).flat_map(|sequence| sequence.parts.first());
        open_together(runs.filter(|run| run.known_root().is_none()), blocks);
    }

    /// Reads the roots of a table, and the blocks directly below them, newest first, so that `blocks` can cache them. Blocks of
    /// rows are read only if `lowest` is `Rows` and the index has one level. Stops when the blocks below the roots have used up
    /// `budget` bytes, and returns the rest of it. Skips what cannot be read.
    pub fn preload(&self, table: Table, lowest: BlockKind, mut budget: usize, blocks: &dyn Blocks) -> usize {
        self.read_roots(table, blocks);
        for run in self.sequences(table, None).flat_map(|sequence| sequence.parts) {
            let (kind, node) = match (run.top_node(blocks), lowest) {
                (Ok((Root { levels: 2, .. }, node)), _) => (BlockKind::Index, node),
                (Ok((Root { levels: 1, .. }, node)), BlockKind::Rows) => (BlockKind::Rows, node),
                _ => continue,
            };
            for at in run.children(run.last_block(), node).unwrap_or_default() {
                if budget == 0 {
                    return 0;
                }
                let bytes = blocks.read_one(at, kind).map_or(at.length as usize, |block| block.len());
                budget = budget.saturating_sub(bytes);
            }
        }
        budget
    }

    /// Returns the greatest key of a run.
    ///
    /// # Errors
    /// [`TableError`] if the root of the run cannot be read.
    pub fn last_key(&self, name: RunName, blocks: &dyn Blocks) -> Result<&[u8], TableError> {
        self.run(name)?.root(blocks).map(|root| &*root.last_key)
    }

    /// Returns the positions of all blocks of a run, ascending, so that it can be copied.
    ///
    /// # Errors
    /// [`TableError`] if the index of the run cannot be read.
    pub fn places(&self, name: RunName, blocks: &dyn Blocks) -> Result<Vec<BlockRef>, TableError> {
        self.run(name)?.places(blocks)
    }

    fn run(&self, name: RunName) -> Result<&Arc<Run>, TableError> {
        let run = self.inner.runs.iter().find(|run| run.meta.name == name);
        run.ok_or(TableError::Missing { run: name, block: 0 })
    }

    /// Returns the newest value of a key, or `None` if there is no row or it was removed. The value is a copy, so that
    /// it does not keep a whole block in memory.
    ///
    /// # Errors
    /// [`TableError`] if a block that may have the key cannot be read.
    pub fn get(&self, table: Table, key: &[u8], blocks: &dyn Blocks) -> Result<Option<Bytes>, TableError> {
        let prefix = prefix_of(table, key).map(PrefixHash::of);
        let mut unreadable = None;
        for Sequence { parts } in self.candidates(table, window_of(table, key), key, prefix) {
            let part = if parts.len() > 1 { Sequence { parts }.part_of(key, blocks) } else { Ok(0) };
            match part.and_then(|part| parts.get(part).map_or(Ok(None), |run| run.get(key, prefix, blocks))) {
                Ok(Some(value)) => return Ok((!table.is_removed(&value)).then_some(value)),
                Ok(None) => {}
                // A row that is written once may be in another run.
                Err(error) if !table.is_replaced() => unreadable = unreadable.or(Some(error)),
                Err(error) => return Err(error),
            }
        }
        unreadable.map_or(Ok(None), Err)
    }

    /// Returns the rows with keys from `from` up to `to`, excluding `to`, in the given direction.
    ///
    /// The result ends after `limit.rows` rows, or before the row that would exceed `limit.bytes`. If the range has a
    /// row, at least one is returned, even if it is longer than `limit.bytes`. Values keep their whole block in memory,
    /// so copy those that are kept for long.
    ///
    /// # Errors
    /// [`TableError`] if a block that may have one of these rows, or the next one, cannot be read.
    pub fn scan(
        &self,
        table: Table,
        from: &[u8],
        to: &[u8],
        direction: Direction,
        limit: Limit,
        blocks: &dyn Blocks,
    ) -> Result<Vec<(Bytes, Bytes)>, TableError> {
        let range = Range::new(table, KeyRange { from, to: Some(to) }, direction);
        if from >= to {
            return Ok(Vec::new());
        }
        let mut merged = Merged::open(self.candidates(table, None, from, range.prefix), range, blocks)?;
        let mut page = Page::new(table, limit);
        while !page.is_full() && merged.next(|row| page.add(row))?.is_some() {}
        Ok(page.rows)
    }

    /// Passes every row of one run to `visit`, ascending by key, including rows that newer runs replace.
    ///
    /// # Errors
    /// [`TableError`] if a block cannot be read. The rows before it were passed to `visit`.
    pub fn visit_run(
        &self,
        name: RunName,
        visit: &mut dyn FnMut(&[u8], &[u8]),
        blocks: &dyn Blocks,
    ) -> Result<(), TableError> {
        visit_rows(self.run(name)?, visit, blocks)
    }

    /// Returns the sequences of runs of a table, newest first. Runs of a later time window are newer than those of an
    /// earlier one. If `window` is given, returns only the sequences of that window.
    pub(crate) fn sequences(
        &self,
        table: Table,
        window: Option<Window>,
    ) -> impl Iterator<Item = Sequence<'_>> {
        self.candidates(table, window, &[], None)
    }

    /// Returns the sequences as [`Self::sequences`] does, without those whose [`Summary`] shows that they have no key
    /// from `from` on with the prefix `prefix`.
    pub(crate) fn candidates(
        &self,
        table: Table,
        window: Option<Window>,
        from: &[u8],
        prefix: Option<PrefixHash>,
    ) -> impl Iterator<Item = Sequence<'_>> + use<'_> {
        let least_front = front(from);
        let Inner { runs, sequences, table_ends, .. } = &*self.inner;
        let (first, last) = window.map_or((Window(0), Window(u32::MAX)), |window| (window, window));
        let mut up_to_last = sequences.get(..table_ends[table.place()] as usize).unwrap_or_default();
        if up_to_last.last().is_some_and(|entry| entry.window > last) {
            let end = up_to_last.partition_point(|entry| (entry.table, entry.window) <= (table, last));
            up_to_last = up_to_last.split_at(end).0;
        }
        let newest_first = up_to_last.iter().rev();
        newest_first
            .take_while(move |entry| (entry.table, entry.window) >= (table, first))
            .filter(move |entry| {
                entry.summary(runs).is_none_or(|summary| summary.may_have(least_front, prefix))
            })
            .map(|entry| Sequence { parts: entry.parts(runs) })
    }
}
