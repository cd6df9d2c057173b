//! Repairs run files. A damaged file is replaced by a copy in which damaged pages are restored from parity.

use std::collections::BTreeSet;
use std::sync::Mutex;

use iris_store::StoreError;
use iris_types::RunName;

use crate::durable::{self, lock};
use crate::engine::Shared;
use crate::parity::{PAGE_BYTES, Page, Pages};
use crate::quarantine_directory;
use crate::run_file::{self, RUNS};
use crate::{Disk, DiskError, Finding, Reason};

/// Temporary name of a repaired run file while it is being written.
pub(crate) const COPY: &str = "runs/repaired";
/// Number of bytes that are written and synced at a time while a run file is copied.
const WRITE_BYTES: usize = iris_server_limits::RUN_FILE_WRITE_BYTES;

/// Numbers of the run files that are known to be damaged.
#[derive(Default)]
pub(crate) struct DamagedFiles {
    known: Mutex<Damaged>,
    /// Lock that is held while a repaired copy of a run file is written, because all such copies have the same
    /// temporary name.
    copying: Mutex<()>,
}

#[derive(Default)]
struct Damaged {
    to_repair: BTreeSet<u64>,
    /// Run files with damage that cannot be repaired from parity, so that pages are lost.
    lossy: BTreeSet<u64>,
    /// Numbers of those files in `lossy` for which the disk reported a read error. Such an error may be temporary, so
    /// their repair is tried again after each pass of the scrub.
    unread: BTreeSet<u64>,
    /// Damaged run files whose runs a compaction has copied without loss, and which the scrub has yet to report.
    replaced: Vec<u64>,
}

impl DamagedFiles {
    /// Schedules the repair of a damaged run file, unless a repair has already failed because of lost pages.
    pub(crate) fn add(&self, number: u64) {
        let mut damaged = lock(&self.known);
        if !damaged.lossy.contains(&number) {
            damaged.to_repair.insert(number);
        }
    }

    /// Takes the next run file off the list of files to repair and returns its number, or `None` if the list is empty.
    pub(crate) fn take(&self) -> Option<u64> {
        lock(&self.known).to_repair.pop_first()
    }

    /// Records that a compaction has copied the runs of these damaged run files without loss.
    pub(crate) fn add_replaced(&self, numbers: &[u64]) {
        lock(&self.known).replaced.extend(numbers);
    }

    /// Returns the numbers that `add_replaced` has recorded since the last call.
    pub(crate) fn take_replaced(&self) -> Vec<u64> {
        std::mem::take(&mut lock(&self.known).replaced)
    }

    /// Records that run file `number` has pages that parity cannot restore. `is_unread` means that the disk reported a
    /// read error, so that a later repair may succeed. Returns `true` if the file was not recorded as having lost pages
    /// before.
    fn add_lossy(&self, number: u64, is_unread: bool) -> bool {
        let mut damaged = lock(&self.known);
        if is_unread {
            damaged.unread.insert(number);
        }
        damaged.lossy.insert(number)
    }

    /// Schedules another repair of the run files that the disk could not read completely.
    pub(crate) fn retry_unread(&self) {
        let mut damaged = lock(&self.known);
        let unread = std::mem::take(&mut damaged.unread);
        damaged.to_repair.extend(unread);
    }

    /// Removes run file `number` from all lists of damaged files. Called after the file was deleted or repaired.
    pub(crate) fn forget(&self, number: u64) {
        let mut damaged = lock(&self.known);
        damaged.to_repair.remove(&number);
        damaged.lossy.remove(&number);
        damaged.unread.remove(&number);
    }

    /// Returns the number of run files that are known to have pages that parity cannot restore.
    pub(crate) fn lossy(&self) -> u64 {
        lock(&self.known).lossy.len() as u64
    }
}

/// Result of copying a run file: the number of pages that were repaired in the copy, and the damage that remains.
#[derive(Debug, Default)]
pub(crate) struct Copied {
    /// Number of pages that were damaged in the run file and are intact in the copy.
    pub(crate) repaired: u64,
    /// Number of the first page that could not be repaired, or `None` if the copy is complete.
    pub(crate) lost: Option<u64>,
    /// `true` if a page could be neither restored nor read from the disk, so that the copy has zeros in its place.
    pub(crate) has_gap: bool,
}

/// Durably writes a copy of the run file `pages` to the file `name` on `disk`, and restores damaged pages from parity.
/// If parity cannot restore a page, `find` is asked for its bytes, by page number. If `find` returns `None`, the page
/// stays damaged in the copy. All written bytes are also passed to `visit`, for example to be hashed.
pub(crate) fn write_copy(
    pages: &Pages,
    find: &dyn Fn(u64) -> Option<Vec<u8>>,
    (disk, name): (&dyn Disk, &str),
    visit: &mut dyn FnMut(&[u8]),
) -> Result<Copied, DiskError> {
    durable::remove(disk, name)?;
    let (file, mut copied, mut offset) = (disk.create(name)?, Copied::default(), 0);
    let mut buffer = Vec::with_capacity(WRITE_BYTES);
    for number in 0..pages.layout.pages() {
        match pages.page(number) {
            Page::Intact(page) => buffer.extend_from_slice(&page),
            Page::Computed(page) => {
                copied.repaired += 1;
                buffer.extend_from_slice(&page);
            }
            Page::Lost => {
                let found = find(number);
                copied.repaired += u64::from(found.is_some());
                copied.lost = copied.lost.or(found.is_none().then_some(number));
                let bytes = found.or_else(|| pages.read_page(number));
                copied.has_gap |= bytes.is_none();
                buffer.extend_from_slice(&bytes.unwrap_or_else(|| vec![0; PAGE_BYTES]));
            }
        }
        if buffer.len() >= WRITE_BYTES || number + 1 == pages.layout.pages() {
            visit(&buffer);
            file.write_at(offset, &buffer)?;
            offset += buffer.len() as u64;
            buffer.clear();
            // Syncing often keeps appends to logs on the same disk fast, because their syncs may have to wait for
            // unsynced data of other files.
            durable::sync_data(&*file)?;
        }
    }
    file.forget_cached();
    Ok(copied)
}

/// Result of repairing a run file.
pub(crate) enum Repair {
    /// All pages of the run file are intact now.
    Done,
    /// Some pages of the run file are lost. The finding describes the first one.
    Lossy(Finding),
    /// The file was removed during the repair, because none of its runs is needed any more.
    Gone,
}

impl Shared {
    /// Replaces the damaged run file `number` by a copy in which damaged pages are restored from parity. The result
    /// tells if any pages remain lost.
    pub(crate) fn repair(&self, number: u64) -> Result<Repair, StoreError> {
        let name = run_file::name(number);
        let pages = match open_pages(&*self.disk, &name) {
            Err(DiskError::NotFound) => return Ok(Repair::Gone),
            Ok(Err(finding)) => return Ok(Repair::Lossy(finding)),
            Ok(Ok(pages)) => pages,
            Err(error) => return Err(error.into()),
        };
        self.replace_by(&pages, &|_| None, number)
    }

    /// Replaces run file `number` by a repaired copy of `pages`. If parity cannot restore a page, `find` is asked for
    /// its bytes, which a backup may have.
    ///
    /// Keeps the original file if pages are lost and the copy repairs none. Also keeps it if the disk cannot read one
    /// of the lost pages, because a later read may succeed.
    pub(crate) fn replace_by(
        &self,
        pages: &Pages,
        find: &dyn Fn(u64) -> Option<Vec<u8>>,
        number: u64,
    ) -> Result<Repair, StoreError> {
        let (_copying, name) = (lock(&self.damaged_files.copying), run_file::name(number));
        let copied = write_copy(pages, find, (&*self.disk, COPY), &mut |_| {});
        let replaced = copied.and_then(|copied| match copied.repaired {
            0 if copied.lost.is_some() => Ok((copied, true)),
            _ if copied.has_gap => Ok((copied, true)),
            _ => self.rename_copy(number, &name).map(|exists| (copied, exists)),
        });
        // If this fails, the file is removed by the next repair or the next start.
        let _ = durable::remove(&*self.disk, COPY);
        let (copied, exists) = replaced?;
        let lost = |page: u64| {
            let finding = lost_page(&name, page);
            let reason = if pages.has_read_error() { Reason::Unreadable } else { finding.reason };
            Repair::Lossy(Finding { reason, ..finding })
        };
        Ok(if exists { copied.lost.map_or(Repair::Done, lost) } else { Repair::Gone })
    }

    /// Copies `pages`, a run file in a backup, into the store as a new run file, and returns the new file's number.
    /// Only those of its runs that are named in `needed` become available; the others are ignored.
    pub(crate) fn add_file(&self, pages: &Pages, needed: &BTreeSet<RunName>) -> Result<u64, StoreError> {
        let _copying = lock(&self.damaged_files.copying);
        let copied = write_copy(pages, &|_| None, (&*self.disk, COPY), &mut |_| {});
        let mut writer = lock(&self.runs_writer);
        let (number, name) = (*writer, run_file::name(*writer));
        if let Err(error) = copied.and_then(|_| self.disk.rename(COPY, &name)) {
            // If this fails, the file is removed by the next repair or the next start.
            let _ = durable::remove(&*self.disk, COPY);
            return Err(error.into());
        }
        *writer += 1;
        durable::sync_directory(&*self.disk, RUNS)?;
        if let Ok(mut index) = run_file::read(&*self.disk, &name)? {
            index.runs.retain(|run| needed.contains(&run.name));
            let journal = lock(&self.journal);
            self.runs_mut().insert_missing(number, index, &journal.catalog.dropped);
        }
        Ok(number)
    }

    /// Returns `true` if run file `number` was removed, or is kept only for a backup. The caller has locked `runs_writer`.
    pub(crate) fn is_gone(&self, number: u64) -> bool {
        matches!(self.disk.open(&run_file::name(number)), Err(DiskError::NotFound))
            || lock(&self.hold).has_run_file(number)
    }

    /// Replaces the damaged run file `name` by its repaired copy, [`COPY`]. Returns `false` if the damaged file was
    /// removed meanwhile.
    ///
    /// If the index of the damaged file could not be read, the file is moved to the quarantine: it may contain runs
    /// that the copy lacks, and the disk may be able to read it later.
    fn rename_copy(&self, number: u64, name: &str) -> Result<bool, DiskError> {
        let _writer = lock(&self.runs_writer);
        if self.is_gone(number) {
            return Ok(false);
        }
        if !self.runs_ref().files.contains_key(&number) {
            let short = name.rsplit('/').next().unwrap_or(name);
            quarantine_directory::move_files(&*self.disk, RUNS, &[short.to_owned()])?;
        }
        self.disk.rename(COPY, name)?;
        self.runs_ref().close(number);
        // Both files contain the same runs, so a power cut may leave either of them.
        durable::sync_directory(&*self.disk, RUNS)?;
        Ok(true)
    }

    /// Updates the lists of damaged run files with the result of repairing file `number`. Returns `true` if the operator
    /// should be told: the file was repaired, or has lost pages for the first time.
    ///
    /// Changes a lossy result to `Gone` if the file's last run was dropped during the repair. Nothing is lost then, and nothing
    /// would take the file off the lists later.
    pub(crate) fn record_repair(&self, number: u64, repair: &mut Repair) -> bool {
        let _writer = lock(&self.runs_writer);
        let is_listed = self.runs_ref().files.contains_key(&number);
        if matches!(repair, Repair::Lossy(_)) && !is_listed && self.is_gone(number) {
            *repair = Repair::Gone;
        }
        match repair {
            Repair::Lossy(finding) => {
                self.damaged_files.add_lossy(number, finding.reason == Reason::Unreadable)
            }
            Repair::Done | Repair::Gone => {
                self.damaged_files.forget(number);
                matches!(repair, Repair::Done)
            }
        }
    }
}

/// Returns the finding that page number `page` of the run file `name` is damaged and cannot be restored from parity.
pub(crate) fn lost_page(name: &str, page: u64) -> Finding {
    let detail = "the page is damaged, and so is another one from which it would be computed";
    Finding::new(Reason::CorruptRuns, name, page * PAGE_BYTES as u64, detail)
}

/// Opens a run file for reading its pages. Returns a finding if the file is so damaged that no page can be verified.
pub(crate) fn open_pages(disk: &dyn Disk, name: &str) -> Result<Result<Pages, Finding>, DiskError> {
    let index = run_file::read(disk, name)?;
    let file = disk.open(name)?;
    let length = file.length()?;
    let layout = match index {
        Ok(index) => index.layout,
        Err(finding) => return Ok(Pages::without_header(&file, length).ok_or(finding)),
    };
    if length <= layout.contents_bytes() {
        let detail = "the file is shorter than its contents";
        return Ok(Err(Finding::new(Reason::CorruptRuns, name, length, detail)));
    }
    Ok(Ok(Pages::new(file, layout)))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::sync::Arc;

    use iris_store::{NewRun, Runs as _};

    use super::*;
    use crate::run_file::{HEADER_BYTES, StoredRun};
    use crate::{Config, LocalEngine, SimDisk};

    #[test]
    fn file_that_is_dropped_during_its_repair_does_not_count_as_lossy() {
        let engine = LocalEngine::open(Arc::new(SimDisk::new(1)), Config::small([1; 16])).unwrap();
        let (shared, name) = (&engine.shared, RunName([1; 16]));
        engine
            .put(vec![NewRun { vnode: iris_types::VnodeId(1), name, blocks: vec!["block".into()] }])
            .unwrap();
        let number = *shared.runs_ref().files.keys().next().unwrap();
        let mut repair = Repair::Lossy(lost_page(&run_file::name(number), 0));
        let mut record = || {
            let is_reported = shared.record_repair(number, &mut repair);
            (is_reported, shared.damaged_files.lossy(), matches!(repair, Repair::Gone))
        };
        assert_eq!(record(), (true, 1, false));
        engine.drop_runs(&[name]).unwrap();
        assert_eq!(record(), (false, 0, true));
    }

    /// Checks that a run file is refused if its header names more bytes than the file has, even with correct checksums.
    #[test]
    fn header_that_names_more_than_the_file_has_is_refused() {
        for length in [1 << 32, 1 << 62, u64::MAX - 200] {
            let run = StoredRun {
                vnode: iris_types::VnodeId(1),
                name: RunName([1; 16]),
                blocks: 1,
                pieces: Vec::new(),
            };
            let (mut bytes, index) = run_file::encode([1; 16], 1, 0, &[run]).unwrap();
            let end = bytes.len();
            bytes[end - 8..].copy_from_slice(&length.to_be_bytes());
            bytes[40..48].copy_from_slice(&(index.bytes + length).to_be_bytes());
            let checksum = crc32c::crc32c(&bytes[HEADER_BYTES..]);
            bytes[48..52].copy_from_slice(&checksum.to_be_bytes());
            let checksum = crc32c::crc32c(&bytes[..52]);
            bytes[52..56].copy_from_slice(&checksum.to_be_bytes());
            let disk = SimDisk::new(1);
            disk.create("runs/forged").unwrap().write_at(0, &bytes).unwrap();
            let found = open_pages(&disk, "runs/forged").unwrap();
            assert!(found.is_err_and(|finding| finding.reason == Reason::CorruptRuns), "{length} bytes");
        }
    }
}
