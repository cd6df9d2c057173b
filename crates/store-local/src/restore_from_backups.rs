//! Repairs a store with data from its backups: restores lost pages of run files, and runs that are missing. Logs and
//! registers are not changed.
//!
//! Runs never change, so every backup that contains a run contains the same bytes. The run may be in a different file
//! there, because a compaction moves runs.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use iris_store::StoreError;
use iris_types::RunName;

use crate::backup::parse_copy_name;
use crate::durable::lock;
use crate::engine::{LocalEngine, Shared};
use crate::parity::{PAGE_BYTES, Page, Pages};
use crate::run_file::{self, IndexedRun, RUNS, RunIndex};
use crate::run_repair::{Repair, open_pages};
use crate::{Disk, DiskError, Finding};

/// Function that returns the names of all runs that the vnodes' manifests list at the time of the call.
pub type NeededRuns<'a> = &'a dyn Fn() -> Result<BTreeSet<RunName>, StoreError>;

/// Result of restoring lost data from backups.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RestoreReport {
    /// Names of the run files that were damaged or missing, and are now complete.
    pub repaired: Vec<String>,
    /// A finding for each run file that still has lost pages, because no backup has them. It describes the file's first
    /// lost page.
    pub lost: Vec<Finding>,
    /// Runs that a manifest lists, but that were found neither in the store nor in a backup.
    pub missing: Vec<RunName>,
}

impl LocalEngine {
    /// Returns the names of the runs that a manifest lists (according to `needed`) but that no readable run file of the
    /// store contains. The store can be in use during the call.
    ///
    /// # Errors
    /// Any [`StoreError`].
    pub fn missing_runs(&self, needed: NeededRuns<'_>) -> Result<BTreeSet<RunName>, StoreError> {
        self.shared.missing_runs(needed)
    }

    /// Reads all run files. Restores lost pages and missing runs from backups, as far as a backup has them. `backups`
    /// is the directory that all backups share: see [`BackupTarget::shared`](crate::BackupTarget). The store can be in
    /// use during the call.
    ///
    /// # Errors
    /// Any [`StoreError`]. The call can be repeated.
    pub fn restore_from_backups(
        &self,
        backups: &dyn Disk,
        needed: NeededRuns<'_>,
    ) -> Result<RestoreReport, StoreError> {
        let shared = &self.shared;
        let copies = Copies::list(backups)?;
        let mut numbers: Vec<u64> = shared.runs_ref().files.keys().copied().collect();
        numbers
            .extend(self.unreadable_files().iter().filter_map(|finding| run_file::parse_path(&finding.file)));
        let mut report = RestoreReport::default();
        for number in numbers {
            match shared.restore_run_file(number, &copies)? {
                Some(Repair::Gone) => {}
                None if shared.runs_ref().files.contains_key(&number) => {}
                // The file was unreadable before. Now the disk can read it again, or it was repaired.
                None | Some(Repair::Done) => {
                    if shared.read_again(number)? {
                        report.repaired.push(run_file::name(number));
                    }
                }
                Some(Repair::Lossy(finding)) => report.lost.push(finding),
            }
        }
        shared.restore_missing_runs(&copies, needed, &mut report)?;
        Ok(report)
    }
}

/// For each run, the run files in the backups that contain it: the name of each file, and the run's offset and length
/// in that file.
type Places<'a> = BTreeMap<RunName, Vec<(&'a str, IndexedRun)>>;

/// The runs that a damaged run file should contain, according to the engine's list of runs in memory. They identify the
/// right copy in the backups when the file's own checksums are lost.
struct KnownRuns {
    names: Vec<RunName>,
    /// Those of the runs in `names` that the engine reads from this file. The others were dropped, or moved to another
    /// file.
    live: Vec<IndexedRun>,
}

impl KnownRuns {
    /// Returns `true` if the backup's file with this `index` can replace the damaged run file: it contains all runs in
    /// `names`, and has those in `live` at the same offsets.
    fn are_in(&self, index: &RunIndex) -> bool {
        let found: BTreeMap<RunName, &IndexedRun> = index.runs.iter().map(|run| (run.name, run)).collect();
        self.names.iter().all(|name| found.contains_key(name))
            && self.live.iter().all(|run| found.get(&run.name) == Some(&run))
    }
}

/// The copies of run files in all backups: the directory that contains them, and their file names.
struct Copies<'a> {
    disk: &'a dyn Disk,
    names: Vec<String>,
}

impl<'a> Copies<'a> {
    fn list(disk: &'a dyn Disk) -> Result<Self, DiskError> {
        let names = disk.list(RUNS)?.iter().map(|short| format!("{RUNS}/{short}")).collect();
        Ok(Self { disk, names })
    }

    /// Returns the names of all copies of run file `number` in the backups. There may be several with different
    /// contents, because a server that was restored from a backup reuses the numbers of the files written after that
    /// backup.
    fn of_file(&self, number: u64) -> impl Iterator<Item = &str> {
        self.names.iter().map(String::as_str).filter(move |name| parse_copy_name(name) == Some(number))
    }

    fn pages(&self, name: &str) -> Option<Pages> {
        open_pages(self.disk, name).ok()?.ok()
    }

    fn index(&self, name: &str) -> Option<RunIndex> {
        run_file::read(self.disk, name).ok()?.ok()
    }

    /// Returns a copy of run file `number` from the backups that has no lost pages and contains the runs in `known`, or
    /// `None` if there is none.
    fn with_runs(&self, number: u64, known: &KnownRuns) -> Option<Pages> {
        let same =
            self.of_file(number).filter(|name| self.index(name).is_some_and(|index| known.are_in(&index)));
        same.filter_map(|name| self.pages(name)).find(|copy| lost_pages(copy).next().is_none())
    }

    /// Returns the only copy of run file `number` in the backups. Returns `None` if there are several different ones,
    /// because it is then unknown which is the right one.
    fn only_one(&self, number: u64) -> Option<Pages> {
        let mut names = self.of_file(number);
        names.next().filter(|_| names.next().is_none()).and_then(|name| self.pages(name))
    }

    /// Reads the index of every run file in the backups. Returns, for each run, the files that contain it.
    fn runs(&self) -> Places<'_> {
        let mut places = Places::new();
        for name in &self.names {
            for run in self.index(name).into_iter().flat_map(|index| index.runs) {
                places.entry(run.name).or_default().push((name, run));
            }
        }
        places
    }
}

fn lost_pages(pages: &Pages) -> impl Iterator<Item = u64> {
    (0..pages.layout.pages()).filter(|number| matches!(pages.page(*number), Page::Lost))
}

/// Recovers the pages of a run file that its parity alone cannot restore, and returns them by page number. `find` looks
/// a page up in the backups by its number. For a page that the backups lack, parity is tried again, with the help of
/// the pages that were found. Pages that remain lost are left out.
fn find_lost(pages: &Pages, find: &dyn Fn(u64) -> Option<Vec<u8>>) -> BTreeMap<u64, Vec<u8>> {
    let lost: Vec<u64> = lost_pages(pages).collect();
    let mut found: BTreeMap<u64, Vec<u8>> =
        lost.iter().filter_map(|number| Some((*number, find(*number)?))).collect();
    for number in lost {
        let read = |other: u64| found.get(&other).cloned().or_else(|| pages.page(other).into_bytes());
        let computed = || pages.compute(number, &read).filter(|page| pages.is_intact(number, page));
        if let Some(page) = (!found.contains_key(&number)).then(computed).flatten() {
            found.insert(number, page);
        }
    }
    found
}

/// Rebuilds the lost page `number` of a run file from copies of its runs, which may be in other files in the backups.
/// `runs` are all runs of the damaged file, and `copied` says where the backups have each run. Bytes that belong to no
/// run are kept from `page`, the damaged contents. Returns `None` if the backups lack a run that overlaps the page.
fn assemble(
    mut page: Vec<u8>,
    number: u64,
    runs: &[IndexedRun],
    copies: &Copies<'_>,
    copied: &Places<'_>,
) -> Option<Vec<u8>> {
    let (first, end) = (number * PAGE_BYTES as u64, (number + 1) * PAGE_BYTES as u64);
    for run in runs.iter().filter(|run| run.offset < end && run.offset + run.bytes > first) {
        let (from, to) = (run.offset.max(first), (run.offset + run.bytes).min(end));
        let same = copied.get(&run.name)?.iter().filter(|(_, copy)| copy.bytes == run.bytes);
        let read = |(name, copy): &(&str, IndexedRun)| {
            copies.pages(name)?.read(copy.offset + (from - run.offset), (to - from) as usize)
        };
        let bytes = same.filter_map(read).next()?;
        page.get_mut((from - first) as usize..(to - first) as usize)?.copy_from_slice(&bytes);
    }
    Some(page)
}

impl Shared {
    /// Repairs run file `number` with data from backups, and returns the result of the repair. Returns `None` if the
    /// file has no lost page, so that no backup is needed.
    fn restore_run_file(&self, number: u64, copies: &Copies<'_>) -> Result<Option<Repair>, StoreError> {
        let name = run_file::name(number);
        let pages = match open_pages(&*self.disk, &name) {
            Err(DiskError::NotFound) => return Ok(Some(Repair::Gone)),
            pages => pages?,
        };
        let mut repair = match &pages {
            Ok(pages) if lost_pages(pages).next().is_none() => return Ok(None),
            Ok(pages) if pages.has_checksums() => {
                let files: Vec<Pages> =
                    copies.of_file(number).filter_map(|name| copies.pages(name)).collect();
                let runs = run_file::read(&*self.disk, &name)?;
                let runs = runs.map_or_else(|_| Vec::new(), |index| index.runs);
                let copied = OnceCell::new();
                let find = |number| {
                    let is_intact = |page: &Vec<u8>| pages.is_intact(number, page);
                    let found =
                        files.iter().filter_map(|copy| copy.page(number).into_bytes()).find(is_intact);
                    found.or_else(|| {
                        let present = pages.read_page(number).unwrap_or_else(|| vec![0; PAGE_BYTES]);
                        let copied = copied.get_or_init(|| copies.runs());
                        assemble(present, number, &runs, copies, copied).filter(is_intact)
                    })
                };
                let found = find_lost(pages, &find);
                self.replace_by(pages, &|number| found.get(&number).cloned(), number)?
            }
            // The checksum pages are lost, so single pages cannot be checked. A copy must be chosen by the runs in it
            // and replaces the whole file.
            pages => {
                let copy = match self.known_runs(number) {
                    Some(known) => copies.with_runs(number, &known),
                    None => copies.only_one(number),
                };
                match (copy, pages) {
                    (Some(copy), _) => self.replace_by(&copy, &|_| None, number)?,
                    (None, Ok(pages)) => self.replace_by(pages, &|_| None, number)?,
                    (None, Err(finding)) => Repair::Lossy(finding.clone()),
                }
            }
        };
        self.record_repair(number, &mut repair);
        Ok(Some(repair))
    }

    /// Returns the runs that run file `number` should contain, from the engine's list in memory. Returns `None` if the
    /// file is not in that list, because its index could not be read.
    fn known_runs(&self, number: u64) -> Option<KnownRuns> {
        let table = self.runs_ref();
        let names = table.files.get(&number)?.names.clone();
        let live = names.iter().filter_map(|name| table.runs.get(name)).filter(|run| run.file == number);
        Some(KnownRuns { live: live.map(|run| run.indexed).collect(), names })
    }

    /// Finds the runs that manifests list but the store lacks. Copies the run files that contain them from the backups
    /// to the store, and adds the result to `report`.
    fn restore_missing_runs(
        &self,
        copies: &Copies<'_>,
        needed: NeededRuns<'_>,
        report: &mut RestoreReport,
    ) -> Result<(), StoreError> {
        let missing = self.missing_runs(needed)?;
        if missing.is_empty() {
            return Ok(());
        }
        let copied = copies.runs();
        let files: BTreeSet<&str> =
            missing.iter().filter_map(|name| copied.get(name)?.first()).map(|(name, _)| *name).collect();
        for name in files {
            if let Ok(pages) = open_pages(copies.disk, name)? {
                let number = self.add_file(&pages, &missing)?;
                // If the copy has lost pages, other copies may have them.
                match self.restore_run_file(number, copies)? {
                    Some(Repair::Lossy(finding)) => report.lost.push(finding),
                    None | Some(Repair::Done | Repair::Gone) => report.repaired.push(run_file::name(number)),
                }
            }
        }
        report.missing = self.missing_runs(needed)?.into_iter().collect();
        Ok(())
    }

    fn missing_runs(&self, needed: NeededRuns<'_>) -> Result<BTreeSet<RunName>, StoreError> {
        let mut missing = needed()?;
        missing.retain(|name| !self.runs_ref().runs.contains_key(name));
        if !missing.is_empty() {
            // A run that the store did not need any more may have been dropped since the first call of `needed`. Such a
            // run is not missing.
            let needed = needed()?;
            missing.retain(|name| needed.contains(name));
        }
        Ok(missing)
    }

    /// Tries again to read the index of run file `number`, which was unreadable before. On success, makes the file's
    /// runs available and takes the file off the list of unreadable ones. Returns `false` if the file is gone.
    pub(crate) fn read_again(&self, number: u64) -> Result<bool, StoreError> {
        let name = run_file::name(number);
        let _writer = lock(&self.runs_writer);
        if self.runs_ref().files.contains_key(&number) {
            return Ok(true);
        }
        if self.is_gone(number) {
            return Ok(false);
        }
        if let Ok(index) = run_file::read(&*self.disk, &name)? {
            let journal = lock(&self.journal);
            self.runs_mut().insert_missing(number, index, &journal.catalog.dropped);
            lock(&self.unreadable).retain(|finding| finding.file != name);
        }
        Ok(true)
    }
}
