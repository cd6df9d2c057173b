//! Implementation of the `Runs` trait for the engine on files.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError, RwLockReadGuard, RwLockWriteGuard};

use bytes::Bytes;
use iris_store::{NewRun, RunInfo, Runs, StoreError};
use iris_types::{BlockRef, RunName};

use crate::durable::{self, lock};
use crate::engine::{LocalEngine, Shared};
use crate::hold::Hold;
use crate::parity::{Layout, Pages, Writer};
use crate::record::Record;
use crate::run_file::{self, CHECKSUM_BYTES, INDEX_ENTRY_BYTES, IndexedRun, NEW, RUNS, RunIndex, StoredRun};
use crate::{Disk, DiskError, DiskFile};

/// Maximum number of run files that are kept open.
const OPEN_FILES_MAX: usize = iris_server_limits::RUN_FILES_OPEN_MAX;

/// The engine's in-memory list of run files and of *live* runs, which are those that were not dropped. Reads use it to
/// find the file and offset of a run.
#[derive(Default)]
pub(crate) struct RunTable {
    pub(crate) runs: BTreeMap<RunName, Run>,
    pub(crate) files: BTreeMap<u64, RunFile>,
    open: Mutex<BTreeMap<u64, Arc<dyn DiskFile>>>,
}

/// A run that was not dropped, and the number of the file that contains it.
pub(crate) struct Run {
    pub(crate) file: u64,
    pub(crate) indexed: IndexedRun,
}

/// The engine's in-memory data about one run file. `live_bytes` is the size of the runs that are still read from the
/// file. Its other runs were dropped, or moved to another file by a compaction.
pub(crate) struct RunFile {
    /// Total length in bytes of the file's header, index and runs. The checksum and parity pages after them do not
    /// count.
    pub(crate) bytes: u64,
    pub(crate) live_bytes: u64,
    /// Number of the runs that are still read from the file.
    live_runs: usize,
    pub(crate) layout: Layout,
    /// Names of all runs in the file, including dropped ones.
    pub(crate) names: Vec<RunName>,
}

/// An open run file. It stays readable if the file is removed meanwhile.
struct OpenRunFile {
    number: u64,
    layout: Layout,
    file: Arc<dyn DiskFile>,
}

impl Runs for LocalEngine {
    fn put(&self, runs: Vec<NewRun>) -> Result<(), StoreError> {
        let mut writer = lock(&self.shared.runs_writer);
        self.shared.check_new(&runs)?;
        if runs.is_empty() {
            return Ok(());
        }
        let stored: Vec<StoredRun> = runs.iter().map(StoredRun::from).collect();
        let index = self.shared.write_runs(*writer, &stored)?;
        self.shared.runs_mut().insert(*writer, index);
        *writer += 1;
        // The runs are durable even if this fails. The next `put` tries again, or reports that the engine is poisoned.
        let _ = self.shared.pack_small_files(&mut writer);
        Ok(())
    }

    fn get(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>> {
        let ranges = blocks.chunk_by(BlockRef::is_before);
        // The disk works on the later ranges while the first is read.
        ranges.clone().skip(1).for_each(|neighbours| self.shared.announce_read(neighbours));
        ranges.flat_map(|neighbours| self.shared.read_blocks(neighbours)).collect()
    }

    fn list(&self) -> Result<Vec<RunInfo>, StoreError> {
        Ok(self.shared.runs_ref().runs.values().map(|run| info(&run.indexed)).collect())
    }

    fn drop_runs(&self, names: &[RunName]) -> Result<(), StoreError> {
        let _writer = lock(&self.shared.runs_writer);
        self.shared.health.check()?;
        let (recorded, dead_files) = self.shared.runs_ref().plan_drop(names, &lock(&self.shared.hold));
        // Only the commit can fail without poisoning the engine, so it comes before every change.
        if !recorded.is_empty() {
            let records: Vec<Record> = recorded.into_iter().map(Record::RunDropped).collect();
            self.shared.commit(&records)?;
        }
        self.shared.runs_mut().drop_runs(names);
        self.shared.remove_files(&dead_files)
    }

    fn has_unreadable_files(&self) -> Result<bool, StoreError> {
        Ok(!lock(&self.shared.unreadable).is_empty())
    }

    fn compact(&self) -> Result<(), StoreError> {
        let mut writer = lock(&self.shared.runs_writer);
        self.shared.health.check()?;
        self.shared.compact_sparse_files(&mut writer)
    }
}

impl RunFile {
    pub(crate) const fn has_dropped_runs(&self) -> bool {
        self.live_runs < self.names.len()
    }
}

impl RunTable {
    /// Adds run file `number` and the runs that its `index` lists. A run that is already listed in another file is read
    /// from the new file from now on.
    pub(crate) fn insert(&mut self, number: u64, index: RunIndex) {
        let names = index.runs.iter().map(|run| run.name).collect();
        self.files.insert(
            number,
            RunFile { bytes: index.bytes, live_bytes: 0, live_runs: 0, layout: index.layout, names },
        );
        for run in index.runs {
            self.remove_run(run.name);
            self.add_live_run(number, stored_bytes(&run));
            self.runs.insert(run.name, Run { file: number, indexed: run });
        }
    }

    /// Adds run file `number` after it was repaired or restored from a backup. Unlike `insert`, it ignores runs that
    /// are already listed in another file, and those in `dropped`.
    pub(crate) fn insert_missing(&mut self, number: u64, mut index: RunIndex, dropped: &BTreeSet<RunName>) {
        let names: Vec<RunName> = index.runs.iter().map(|run| run.name).collect();
        index.runs.retain(|run| !self.runs.contains_key(&run.name) && !dropped.contains(&run.name));
        self.insert(number, index);
        if let Some(file) = self.files.get_mut(&number) {
            file.names = names;
        }
    }

    /// Removes runs from this list of live runs in memory. Their files are not changed.
    pub(crate) fn drop_runs(&mut self, names: &[RunName]) {
        names.iter().for_each(|name| self.remove_run(*name));
    }

    /// Returns the numbers of the run files that can be removed, because all their runs were dropped or moved to other
    /// files.
    pub(crate) fn dead_files(&self) -> Vec<u64> {
        let used: BTreeSet<u64> = self.runs.values().map(|run| run.file).collect();
        self.files.keys().copied().filter(|number| !used.contains(number)).collect()
    }

    fn remove_run(&mut self, name: RunName) {
        let Some(run) = self.runs.remove(&name) else { return }; // The run is new, or was dropped before.
        if let Some(file) = self.files.get_mut(&run.file) {
            file.live_bytes = file.live_bytes.saturating_sub(stored_bytes(&run.indexed));
            file.live_runs = file.live_runs.saturating_sub(1);
        }
    }

    fn add_live_run(&mut self, number: u64, bytes: u64) {
        if let Some(file) = self.files.get_mut(&number) {
            file.live_bytes += bytes;
            file.live_runs += 1;
        }
    }

    /// Returns `true` if the run `name` is not dropped and is read from run file `number`.
    pub(crate) fn lives_in(&self, name: RunName, number: u64) -> bool {
        self.runs.get(&name).is_some_and(|run| run.file == number)
    }

    /// Determines what dropping the runs `names` requires, without changing anything. Returns two lists. The first has
    /// the runs that the register journal must record as dropped, because a file that contains them is still needed for
    /// other runs or for a backup. The second has the numbers of the run files that the engine no longer needs.
    fn plan_drop(&self, names: &[RunName], hold: &Hold) -> (Vec<RunName>, Vec<u64>) {
        let dropped: BTreeSet<RunName> = names.iter().copied().collect();
        let stays = |number: u64| {
            let live = |name: &RunName| self.lives_in(*name, number) && !dropped.contains(name);
            self.files.get(&number).is_some_and(|file| file.names.iter().any(live))
        };
        let affected: BTreeSet<u64> =
            dropped.iter().filter_map(|name| self.runs.get(name)).map(|run| run.file).collect();
        let (staying, dead): (Vec<u64>, Vec<u64>) = affected.into_iter().partition(|number| stays(*number));
        let remains = |number: u64| staying.binary_search(&number).is_ok() || hold.needs_run_file(number);
        let recorded = dropped
            .into_iter()
            .filter(|name| self.runs.get(name).is_some_and(|run| remains(run.file) || hold.has_run(name)));
        (recorded.collect(), dead)
    }

    fn open(&self, disk: &dyn Disk, number: u64) -> Result<OpenRunFile, DiskError> {
        let layout = self.files.get(&number).ok_or(DiskError::NotFound)?.layout;
        let mut open = lock(&self.open);
        if let Some(file) = open.get(&number) {
            return Ok(OpenRunFile { number, layout, file: Arc::clone(file) });
        }
        let file = disk.open(&run_file::name(number))?;
        if open.len() >= OPEN_FILES_MAX {
            // Closing the next file is about as good as closing a random one, and needs no record of uses.
            let next = open.range(number..).chain(open.iter()).next().map(|(next, _)| *next);
            next.and_then(|next| open.remove(&next));
        }
        open.insert(number, Arc::clone(&file));
        Ok(OpenRunFile { number, layout, file })
    }

    /// Opens run file `number` for reads that verify whole pages.
    pub(crate) fn pages(&self, disk: &dyn Disk, number: u64) -> Result<Pages, DiskError> {
        self.open(disk, number).map(|open| Pages::new(open.file, open.layout))
    }

    /// Closes a file that was removed or replaced. Reads that are under way can finish.
    pub(crate) fn close(&self, number: u64) {
        lock(&self.open).remove(&number);
    }
}

impl Shared {
    pub(crate) fn runs_ref(&self) -> RwLockReadGuard<'_, RunTable> {
        self.runs.read().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn runs_mut(&self) -> RwLockWriteGuard<'_, RunTable> {
        self.runs.write().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the open run file that contains `run`, and the run's offset and length in that file.
    fn locate(&self, run: RunName) -> Result<(OpenRunFile, IndexedRun), StoreError> {
        let table = self.runs_ref();
        let found = table.runs.get(&run).ok_or(StoreError::NoSuchRun(run))?;
        Ok((table.open(&*self.disk, found.file)?, found.indexed))
    }

    /// Asks the disk for consecutive blocks of one run, without waiting for them. Errors are left to the read.
    fn announce_read(&self, neighbours: &[BlockRef]) {
        if let Some(first) = neighbours.first()
            && let Ok((open, run)) = self.locate(first.run)
        {
            let length: u64 =
                neighbours.iter().map(|at| u64::from(at.length) + u64::from(CHECKSUM_BYTES)).sum();
            let offset = first.with_overhead(CHECKSUM_BYTES).offset;
            open.file.will_read(run.offset.saturating_add(offset), length.min(run.bytes));
        }
    }

    /// Reads and verifies consecutive blocks of one run, and returns a result for each. Tries a single read of the disk
    /// first. If that fails or finds damage, reads the blocks one by one and restores damaged ones from parity.
    fn read_blocks(&self, neighbours: &[BlockRef]) -> Vec<Result<Bytes, StoreError>> {
        let located = neighbours.first().map(|first| self.locate(first.run));
        let (file, run) = match located {
            Some(Ok(found)) => found,
            Some(Err(error)) => return vec![Err(error); neighbours.len()],
            None => return Vec::new(),
        };
        let stored: Vec<BlockRef> = neighbours.iter().map(|at| at.with_overhead(CHECKSUM_BYTES)).collect();
        if let Some(blocks) = read_together(&*file.file, run, &stored) {
            return blocks.into_iter().map(Ok).collect();
        }
        stored.iter().map(|at| self.read_block(&file, run, *at)).collect()
    }

    /// Reads and verifies the block `at` of a run. If the block is damaged, restores it from parity and schedules a
    /// repair of the run file. The offset and length in `at` have to include the checksums that follow blocks.
    fn read_block(&self, from: &OpenRunFile, run: IndexedRun, at: BlockRef) -> Result<Bytes, StoreError> {
        let place = |what: &str| {
            format!("{}, run {}, block {}: {what}", run_file::name(from.number), at.run, at.number)
        };
        if at.number >= run.blocks || at.offset.saturating_add(at.length.into()) > run.bytes {
            return Err(StoreError::Corrupt { what: place("the run has no such block") });
        }
        let (offset, length) = (run.offset + at.offset, at.length as usize);
        let mut bytes = vec![0; length];
        let what = match from.file.read_at(offset, &mut bytes) {
            Ok(()) => match contents(at, Bytes::from(bytes)) {
                Some(block) => return Ok(block),
                None => "the checksum does not match".to_owned(),
            },
            Err(error @ (DiskError::Short | DiskError::Io(_))) => error.to_string(),
            Err(error) => return Err(error.into()),
        };
        self.damaged_files.add(from.number);
        let pages = Pages::new(Arc::clone(&from.file), from.layout);
        let computed = pages.read(offset, length).and_then(|bytes| contents(at, bytes.into()));
        computed.ok_or_else(|| StoreError::Corrupt { what: place(&what) })
    }

    fn check_new(&self, runs: &[NewRun]) -> Result<(), StoreError> {
        self.health.check()?;
        let journal = lock(&self.journal);
        let table = self.runs_ref();
        let mut named = BTreeSet::new();
        let used = |name: &RunName| table.runs.contains_key(name) || journal.catalog.dropped.contains(name);
        match runs.iter().find(|run| !named.insert(run.name) || used(&run.name)) {
            Some(run) => Err(StoreError::RunExists(run.name)),
            None => Ok(()),
        }
    }

    /// Durably writes `runs` to the new run file `number`, and returns the file's index. After the error `NoSpace` the
    /// file does not exist.
    pub(crate) fn write_runs(&self, number: u64, runs: &[StoredRun]) -> Result<RunIndex, StoreError> {
        let encoded =
            run_file::encode(self.store, self.registers_position(), self.config.parity_pages_min(), runs);
        let (head, index) = encoded.ok_or_else(|| StoreError::Io("too many runs for one put".to_owned()))?;
        match self.write_run_file(number, &head, index.layout, runs) {
            Ok(()) => Ok(index),
            Err(DiskError::NoSpace) => {
                // If this fails, the file is removed by the next write or the next start.
                let _ = durable::remove(&*self.disk, NEW);
                Err(StoreError::NoSpace)
            }
            Err(error) => Err(self.health.store_error(error)),
        }
    }

    /// Writes a run file and leaves it in the page cache, because merges read most new runs again soon.
    fn write_run_file(
        &self,
        number: u64,
        head: &[u8],
        layout: Layout,
        runs: &[StoredRun],
    ) -> Result<(), DiskError> {
        durable::remove(&*self.disk, NEW)?;
        let file = self.disk.create(NEW)?;
        let mut writer = Writer::new(&*file, layout);
        writer.write(head)?;
        for piece in runs.iter().flat_map(|run| &run.pieces) {
            writer.write(piece)?;
        }
        writer.finish()?;
        durable::sync_data(&*file)?;
        // A file gets its final name when it is complete. So a start knows that files with a temporary name are
        // incomplete.
        self.disk.rename(NEW, &run_file::name(number))?;
        durable::sync_directory(&*self.disk, RUNS)
    }

    /// Removes the run files `numbers`, whose runs were all dropped or moved. Also takes their runs off the register
    /// journal's list of dropped runs, which is needed only while a file contains them. For a file that a backup needs, both
    /// steps are postponed until the backup ends. Every error poisons the engine.
    pub(crate) fn remove_files(&self, numbers: &[u64]) -> Result<(), StoreError> {
        if numbers.is_empty() {
            return Ok(());
        }
        let files: Vec<(u64, Vec<RunName>)> = {
            let table = self.runs_ref();
            let names = |number: &u64| table.files.get(number).map(|file| (*number, file.names.clone()));
            numbers.iter().filter_map(names).collect()
        };
        // The system frees the space of a removed file when it is closed. That must not happen under the lock below,
        // for which all reads wait.
        numbers.iter().for_each(|number| self.runs_ref().close(*number));
        let mut unneeded = Vec::new();
        for (number, names) in &files {
            if !lock(&self.hold).keep_run_file(*number, names) {
                unneeded.push(*number);
            }
        }
        for number in &unneeded {
            let removed = durable::remove(&*self.disk, &run_file::name(*number));
            removed.map_err(|error| self.health.store_error(durable::fatal(error)))?;
        }
        if !unneeded.is_empty() {
            durable::sync_directory(&*self.disk, RUNS).map_err(|error| self.health.store_error(error))?;
        }
        let mut journal = lock(&self.journal);
        let mut table = self.runs_mut();
        let hold = lock(&self.hold);
        for (number, names) in files {
            table.close(number);
            self.damaged_files.forget(number);
            table.files.remove(&number);
            for name in names.iter().filter(|name| !hold.has_run(name)) {
                journal.catalog.dropped.remove(name);
            }
        }
        Ok(())
    }
}

/// Reads consecutive blocks of a run with a single read of the disk, and returns them without their checksums. Returns
/// `None` if there is only one block, if the read fails, or if a block is damaged. The caller then reads the blocks one
/// by one.
fn read_together(file: &dyn DiskFile, run: IndexedRun, blocks: &[BlockRef]) -> Option<Vec<Bytes>> {
    let (first, last) = (blocks.first()?, blocks.last().filter(|_| blocks.len() > 1)?);
    let end = last.offset.checked_add(last.length.into()).filter(|end| *end <= run.bytes)?;
    let mut bytes = vec![0; usize::try_from(end - first.offset).ok()?];
    file.read_at(run.offset + first.offset, &mut bytes).ok()?;
    let bytes = Bytes::from(bytes);
    let block = |at: &BlockRef| {
        let from = usize::try_from(at.offset - first.offset).ok()?;
        contents(*at, bytes.slice(from..from + at.length as usize))
    };
    blocks.iter().map(block).collect()
}

/// Verifies `stored`, the bytes of the run block `at` followed by its checksum, and returns the block without the
/// checksum. Returns `None` if the checksum does not match.
fn contents(at: BlockRef, stored: Bytes) -> Option<Bytes> {
    let (block, checksum) = stored.split_last_chunk()?;
    let is_intact = run_file::checksum(at, block) == u32::from_be_bytes(*checksum);
    is_intact.then(|| stored.slice_ref(block))
}

/// Returns the number of bytes that a run takes in its run file, including its entry in the file's list of runs.
const fn stored_bytes(run: &IndexedRun) -> u64 {
    run.bytes + INDEX_ENTRY_BYTES as u64
}

fn info(run: &IndexedRun) -> RunInfo {
    let bytes = run.bytes - u64::from(run.blocks) * u64::from(CHECKSUM_BYTES);
    RunInfo { vnode: run.vnode, name: run.name, blocks: run.blocks, bytes }
}
