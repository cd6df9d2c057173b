//! Compaction: the needed runs of several run files are copied into a new one, and the old files are removed.
//!
//! Two kinds of files waste space. A *sparse* file consists mostly of dropped runs. In a *small* file, the minimum of
//! parity, which every file costs, is more than a quarter of the needed runs.

use iris_server_limits::{COMPACT_BYTES, COMPACT_WASTE_DIVISOR, SMALL_RUN_FILES_MAX};
use iris_store::StoreError;

use crate::engine::Shared;
use crate::parity::PAGE_BYTES;
use crate::run_file::{HEADER_BYTES, IndexedRun, StoredRun};
use crate::runs::{RunFile, RunTable};

/// Multiple of the minimum of parity below which the needed runs of a file make it a small one. Packed files grow to this
/// size, so that parity adds at most a quarter to them.
const SMALL_FILE_FACTOR: u64 = 4; // layout

/// The numbers of the run files that a compaction replaces, and the contents of their needed runs.
#[derive(Default)]
struct Selection {
    files: Vec<u64>,
    runs: Vec<StoredRun>,
    bytes: u64,
    /// Numbers of those `files` in which a damaged page was restored from parity.
    damaged: Vec<u64>,
}

impl Shared {
    /// Compacts files in which dropped or moved runs take at least half of the bytes. Leaves a file to
    /// `pack_small_files` if it would get less space back than the new file's minimum of parity takes. `next_file` is
    /// the locked `runs_writer`.
    ///
    /// Does nothing while such files waste only a small share of the store and of the free space, and then begins
    /// with the oldest. Most runs of a new file are merged soon, so that the file is removed without a copy.
    pub(crate) fn compact_sparse_files(&self, next_file: &mut u64) -> Result<(), StoreError> {
        let is_sparse = |file: &RunFile| {
            file.live_bytes + HEADER_BYTES as u64 <= file.bytes / 2
                && file.bytes - file.live_bytes >= self.parity_bytes_min()
        };
        let (wasted, all) = self.runs_ref().files.values().fold((0, 0), |(wasted, all), file| {
            (wasted + if is_sparse(file) { file.bytes - file.live_bytes } else { 0 }, all + file.bytes)
        });
        let free = self.disk.space().map_or(0, |space| space.free_bytes);
        if wasted < all.min(free) / COMPACT_WASTE_DIVISOR {
            return Ok(());
        }
        let selection = self.select(&|_, file| is_sparse(file));
        if selection.files.is_empty() { Ok(()) } else { self.replace(next_file, &selection) }
    }

    /// Packs small files into one, up to `COMPACT_BYTES`, if there are more than `SMALL_RUN_FILES_MAX`. `next_file` is
    /// the locked `runs_writer`.
    pub(crate) fn pack_small_files(&self, next_file: &mut u64) -> Result<(), StoreError> {
        let is_small = |file: &RunFile| file.live_bytes < SMALL_FILE_FACTOR * self.parity_bytes_min();
        if self.runs_ref().files.values().filter(|file| is_small(file)).count() <= SMALL_RUN_FILES_MAX {
            return Ok(());
        }
        let selection = self.select(&|_, file| is_small(file));
        // Files with lost pages are not selected. If they counted, every new file would be packed at once.
        if selection.files.len() <= SMALL_RUN_FILES_MAX && selection.bytes < COMPACT_BYTES {
            Ok(())
        } else {
            self.replace(next_file, &selection)
        }
    }

    /// Compacts some of the files that contain a dropped run and have a number below `end`. Returns `false` if none
    /// is left. `next_file` is the locked `runs_writer`.
    pub(crate) fn compact_files_before(&self, end: u64, next_file: &mut u64) -> Result<bool, StoreError> {
        self.health.check()?;
        let selection = self.select(&|number, file| number < end && file.has_dropped_runs());
        if selection.files.is_empty() {
            return Ok(false);
        }
        self.replace(next_file, &selection).map(|()| true)
    }

    fn parity_bytes_min(&self) -> u64 {
        u64::from(self.config.parity_pages_min()) * PAGE_BYTES as u64
    }

    /// Reads the needed runs of the files for which `is_wasteful` returns `true`, until they reach `COMPACT_BYTES`.
    /// Skips a file if one of these runs cannot be read, so that later reads of the run still report the damage.
    fn select(&self, is_wasteful: &dyn Fn(u64, &RunFile) -> bool) -> Selection {
        let table = self.runs_ref();
        let mut selection = Selection::default();
        for (number, file) in table.files.iter().filter(|(number, file)| is_wasteful(**number, file)) {
            if let Some((runs, is_damaged)) = self.read_live_runs(&table, *number, file) {
                selection.bytes += file.live_bytes;
                selection.damaged.extend(is_damaged.then_some(*number));
                selection.files.push(*number);
                selection.runs.extend(runs);
            }
            if selection.bytes >= COMPACT_BYTES {
                break;
            }
        }
        selection
    }

    /// Reads the needed runs of run file `number`, with the checksums of their blocks. Also returns `true` if a page
    /// had to be restored from parity. Returns `None` if a part of the runs cannot be read.
    fn read_live_runs(
        &self,
        table: &RunTable,
        number: u64,
        file: &RunFile,
    ) -> Option<(Vec<StoredRun>, bool)> {
        let pages = table.pages(&*self.disk, number).ok()?;
        let read = |name| {
            let IndexedRun { vnode, name, blocks, offset, bytes } = table.runs.get(name)?.indexed;
            let contents = pages.read(offset, usize::try_from(bytes).ok()?)?;
            Some(StoredRun { vnode, name, blocks, pieces: vec![contents.into()] })
        };
        let live = file.names.iter().filter(|name| table.lives_in(**name, number));
        let runs = live.map(read).collect::<Option<_>>()?;
        Some((runs, pages.has_computed_page()))
    }

    /// Durably writes the selected runs to a new run file, and then removes the selected files.
    fn replace(&self, next_file: &mut u64, selection: &Selection) -> Result<(), StoreError> {
        let index = self.write_runs(*next_file, &selection.runs)?;
        // New reads use the new file from here on. Reads that are under way have the old file open.
        self.runs_mut().insert(*next_file, index);
        *next_file += 1;
        self.damaged_files.add_replaced(&selection.damaged);
        self.remove_files(&selection.files)
    }
}
