//! Backup of a store while it is in use.
//!
//! A backup contains the data that would be on disk after a power cut at one moment, and a start recovers from it in
//! the same way. Logs, registers and the durable mark are copied for each backup. Run files never change, so backups in
//! the same place share one copy of each, and a new backup copies only new run files.
//!
//! The name of a run file's copy consists of the run file's number and a value derived from its checksums. The number
//! alone is not unique: after a restore the server gives the same numbers to different files.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::MutexGuard;

use iris_store::StoreError;

use crate::block::BLOCK_BYTES;
use crate::catalog::Catalog;
use crate::durable::{self, lock};
use crate::engine::{LocalEngine, Shared};
use crate::journal::{COPY, Journal, REGISTERS};
use crate::log::{Log, LogState};
use crate::mark::{DurablePositions, MARK, Mark};
use crate::parity::Pages;
use crate::run_file::{self, RUNS};
use crate::run_repair::{lost_page, open_pages, write_copy};
use crate::scan::{Scan, Step};
use crate::segment::{self, LOGS, SegmentHeader};
use crate::sha256::Sha256;
use crate::{Disk, DiskError, Finding, Reason};

/// Temporary name of a run file's copy while it is being written.
const NEW: &str = "runs/new";
/// Number of bytes of a file that a backup reads or writes with one call.
const READ_BYTES: usize = iris_server_limits::RUN_FILE_WRITE_BYTES;

/// A file that belongs to a backup, with its checksum.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BackupFile {
    /// Name of the file. If it begins with `runs/`, the file is in the directory that all backups share, otherwise in
    /// this backup's own directory.
    pub name: String,
    pub bytes: u64,
    pub sha256: [u8; 32],
}

impl BackupFile {
    /// Returns `true` for the copy of a run file, which several backups may share.
    #[must_use]
    pub fn is_shared(&self) -> bool {
        parse_copy_name(&self.name).is_some()
    }

    /// Returns the name that this file has in the data directory of a server.
    #[must_use]
    pub fn name_in_store(&self) -> String {
        parse_copy_name(&self.name).map_or_else(|| self.name.clone(), run_file::name)
    }
}

/// Destination of a backup: the directories into which it is written, the copies that are already there, and functions
/// that can stop it and slow it down.
pub struct BackupTarget<'a> {
    /// Directory that all backups share. It contains the copies of run files.
    pub shared: &'a dyn Disk,
    /// Empty directory for the other files of this backup.
    pub own: &'a dyn Disk,
    /// Copies of run files that earlier backups have written to `shared`. The new backup takes their checksums from
    /// here instead of reading the copies again.
    pub known: &'a BTreeSet<BackupFile>,
    /// Function that the backup calls before it copies each segment or run file. If the function returns `true`, the
    /// backup ends unfinished, with `BackupError::Stopped`.
    pub should_stop: &'a dyn Fn() -> bool,
    /// Function that the backup calls after each piece that it has copied, if a log has grown meanwhile. It can pause,
    /// so that the appends have the disk to themselves.
    pub give_way: &'a dyn Fn(),
    /// Function that the backup calls with the size of each segment or run file, once it has a copy of that.
    pub on_copied: &'a dyn Fn(u64),
}

/// Result of a finished backup: the files that belong to it, the amount of copied data, and the damage that it found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BackupReport {
    pub files: Vec<BackupFile>,
    /// Total size of the run files that this backup had to copy, in bytes.
    pub copied_bytes: u64,
    /// Parts of the store that are lost because of damage. They are missing in the backup, too.
    pub damaged: Vec<Finding>,
}

/// Reason for which a backup was not finished. The run files that it has copied remain, so that the next backup need
/// not copy them.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BackupError {
    #[error("another backup is under way")]
    Busy,
    #[error("it took too long; the next one goes on from here")]
    Stopped,
    /// The server's disk is nearly full. A backup prevents the server from deleting some files, so the backup stops then.
    #[error("the server's disk is nearly full")]
    StoreFull,
    #[error("the server's disk: {0}")]
    Store(#[from] StoreError),
    #[error("the disk of the backup: {0}")]
    Target(DiskError),
}

/// State of the store at the start of a backup. The listed segments and run files are copied afterwards.
struct Snapshot {
    /// Number that identifies the backup's hold (`hold.rs`). The hold keeps the engine from removing or reusing the
    /// files in `segments` and `run_files` while they are copied.
    hold: u64,
    store: [u8; 16],
    position: u64,
    chain: u64,
    catalog: Catalog,
    marked: DurablePositions,
    segments: Vec<SegmentPart>,
    run_files: Vec<u64>,
}

/// A log segment that is copied to the backup, up to the end of its last frame.
struct SegmentPart {
    name: String,
    /// Number of blocks to copy: those from the start of the segment to the end of its last frame. It is known only for
    /// a segment that accepts appends. For others it is `None`, and the backup finds the end by reading the frames.
    blocks: Option<u32>,
    /// Position of the last chunk in the segment.
    last: u64,
}

/// Guard that ends a backup's hold (`hold.rs`) when it is dropped, so that the engine removes unneeded files again even
/// if the backup fails. The second field is the number of the hold.
struct Held<'a>(&'a Shared, u64);

impl Drop for Held<'_> {
    fn drop(&mut self) {
        // If this fails, the engine is poisoned. Then the next start removes the files.
        let _ = self.0.end_hold(self.1);
    }
}

impl LocalEngine {
    /// Copies the current state of the store to `target`. Other calls of the engine continue meanwhile, with delays of
    /// a few milliseconds at most. The copy is durable when this function returns.
    ///
    /// # Errors
    /// Any [`BackupError`].
    pub fn back_up(&self, target: &BackupTarget<'_>) -> Result<BackupReport, BackupError> {
        let snapshot = self.shared.snapshot()?;
        let _held = Held(&self.shared, snapshot.hold);
        self.shared.copy_to(snapshot, target)
    }

    /// Returns the number that identifies the running backup, or `None` if no backup is running. While a backup runs,
    /// the engine keeps the segments and run files that it has not copied yet.
    #[must_use]
    pub fn backup_under_way(&self) -> Option<u64> {
        self.shared.active_hold()
    }

    /// Aborts the backup `number` (see `backup_under_way`), and removes the files that the engine has kept only for
    /// that backup. Meant for a backup whose target disk hangs. If the backup ever continues, it fails. Does nothing if
    /// the backup has already ended.
    ///
    /// # Errors
    /// Any [`StoreError`].
    pub fn give_up_backup(&self, number: u64) -> Result<(), StoreError> {
        self.shared.end_hold(number)
    }
}

impl Shared {
    /// Returns everything that a backup has to copy, as of this moment: the register journal's state, the durable
    /// positions, and the lists of segments and run files. Starts a hold (`hold.rs`), so that none of these files is
    /// removed before it is copied.
    fn snapshot(&self) -> Result<Snapshot, BackupError> {
        self.health.check()?;
        // While these locks are held, no other thread writes, removes or reuses a file.
        let _writer = lock(&self.runs_writer);
        let _creating = lock(&self.creating);
        let logs = self.logs.read().unwrap_or_else(std::sync::PoisonError::into_inner).clone();
        let states: Vec<(&Log, MutexGuard<'_, LogState>)> =
            logs.values().map(|log| (&**log, lock(&log.state))).collect();
        let journal = lock(&self.journal);
        let segments: Vec<SegmentPart> = states.iter().flat_map(|(log, state)| parts(log, state)).collect();
        let unreadable = self.unreadable_files();
        let unreadable = unreadable.iter().filter_map(|finding| run_file::parse_path(&finding.file));
        let run_files: Vec<u64> = self.runs_ref().files.keys().copied().chain(unreadable).collect();
        let names = segments.iter().map(|part| part.name.clone());
        let names = names.chain(run_files.iter().copied().map(run_file::name));
        let hold = lock(&self.hold).start(names.collect()).ok_or(BackupError::Busy)?;
        Ok(Snapshot {
            hold,
            store: self.store,
            position: journal.position,
            chain: journal.chain,
            catalog: journal.catalog.clone(),
            marked: self.durable_now(),
            segments,
            run_files,
        })
    }

    fn copy_to(&self, snapshot: Snapshot, target: &BackupTarget<'_>) -> Result<BackupReport, BackupError> {
        let stop = || match self.free_space()?.low {
            true => Err(BackupError::StoreFull),
            // Without the hold, files may have been removed or used again since.
            false if (target.should_stop)() || self.active_hold() != Some(snapshot.hold) => {
                Err(BackupError::Stopped)
            }
            false => Ok(()),
        };
        let durable = Cell::new(self.durable_now());
        let after_piece = || {
            let now = self.durable_now();
            if durable.replace(now.clone()) != now {
                (target.give_way)();
            }
        };
        let count =
            |report: &BackupReport| (target.on_copied)(report.files.last().map_or(0, |file| file.bytes));
        stop()?;
        let mut report = BackupReport::default();
        target.own.create_directory(LOGS).map_err(BackupError::Target)?;
        for part in &snapshot.segments {
            stop()?;
            self.copy_segment(part, target.own, &after_piece, &mut report)?;
            lock(&self.hold).record_copied(snapshot.hold, &part.name);
            count(&report);
        }
        write_registers(&snapshot, target.own).map_err(BackupError::Target)?;
        for name in [REGISTERS, COPY, MARK] {
            report.files.push(read_file(target.own, name).map_err(BackupError::Target)?);
        }
        target.shared.create_directory(RUNS).map_err(BackupError::Target)?;
        let known: BTreeMap<&str, &BackupFile> =
            target.known.iter().map(|file| (file.name.as_str(), file)).collect();
        for number in &snapshot.run_files {
            stop()?;
            self.copy_run_file(*number, target.shared, &known, &after_piece, &mut report)?;
            lock(&self.hold).record_copied(snapshot.hold, &run_file::name(*number));
            count(&report);
        }
        durable::sync_directory(target.shared, RUNS).map_err(BackupError::Target)?;
        stop()?;
        Ok(report)
    }

    /// Copies a log segment to the backup directory `to`, without the unused blocks after its last frame. A damaged
    /// segment is copied as far as possible. Adds the copy and any damage to `report`.
    fn copy_segment(
        &self,
        part: &SegmentPart,
        to: &dyn Disk,
        after_piece: &dyn Fn(),
        report: &mut BackupReport,
    ) -> Result<(), BackupError> {
        let read = match segment::read(&*self.disk, &part.name) {
            Err(DiskError::NotFound) => Err(missing(&part.name)),
            read => read.map_err(StoreError::from)?,
        };
        let mut bytes = match read {
            Ok(bytes) => bytes,
            Err(damage) => {
                report.damaged.push(damage);
                return Ok(());
            }
        };
        report.damaged.extend(cut(part, &mut bytes).err());
        let write = || {
            let (file, mut hash) = (to.create(&part.name)?, Sha256::new());
            for (number, bytes) in (0..).zip(bytes.chunks(READ_BYTES)) {
                file.write_at(number * READ_BYTES as u64, bytes)?;
                file.sync_data()?;
                hash.update(bytes);
                after_piece();
            }
            file.forget_cached();
            Ok(BackupFile { name: part.name.clone(), bytes: bytes.len() as u64, sha256: hash.finish() })
        };
        report.files.push(write().map_err(BackupError::Target)?);
        Ok(())
    }

    /// Copies run file `number` to `to`, the directory that all backups share, unless a copy is there already. Damaged
    /// pages are restored from parity. Adds the copy and any lost data to `report`. `known` has the copies that earlier
    /// backups list, by name.
    fn copy_run_file(
        &self,
        number: u64,
        to: &dyn Disk,
        known: &BTreeMap<&str, &BackupFile>,
        after_piece: &dyn Fn(),
        report: &mut BackupReport,
    ) -> Result<(), BackupError> {
        let source = run_file::name(number);
        let opened = match open_pages(&*self.disk, &source) {
            Err(DiskError::NotFound) => Err(missing(&source)),
            opened => Finding::of_read(&source, opened).map_err(StoreError::from)?.flatten(),
        };
        let pages = match opened {
            Ok(pages) => pages,
            Err(damage) => {
                report.damaged.push(damage);
                return Ok(());
            }
        };
        let (identity, bytes) = (pages.identity(), pages.layout.file_bytes());
        let name = copy_name(number, identity);
        if to.open(&name).and_then(|found| found.length()) == Ok(bytes) {
            // A copy that no backup lists was made by a backup that did not finish. It is complete, but its checksum
            // has to be computed.
            let found = match known.get(name.as_str()) {
                Some(known) => (*known).clone(),
                None => read_file(to, &name).map_err(BackupError::Target)?,
            };
            report.files.push(found);
            return Ok(());
        }
        let (sha256, lost) = write_run_file(&pages, to, NEW, after_piece).map_err(BackupError::Target)?;
        // A copy with a lost page gets another name, so that it replaces neither a complete copy nor one that lacks
        // other pages.
        let name = if lost.is_some() { copy_name(number, beginning(&sha256)) } else { name };
        to.rename(NEW, &name).map_err(BackupError::Target)?;
        report.copied_bytes += bytes;
        report.damaged.extend(lost.map(|page| lost_page(&source, page)));
        report.files.push(BackupFile { name, bytes, sha256 });
        Ok(())
    }
}

/// Durably writes a copy of the run file `pages` to the file `name` on `to`, and restores damaged pages from parity.
/// Returns the SHA-256 of the copy, and the number of the first page that could not be restored, if any.
pub(crate) fn write_run_file(
    pages: &Pages,
    to: &dyn Disk,
    name: &str,
    after_piece: &dyn Fn(),
) -> Result<([u8; 32], Option<u64>), DiskError> {
    let mut hash = Sha256::new();
    let copied = write_copy(pages, &|_| None, (to, name), &mut |bytes| {
        hash.update(bytes);
        after_piece();
    })?;
    Ok((hash.finish(), copied.lost))
}

/// Shortens `bytes`, the contents of a segment, to the end of the last frame, so that a backup stores no unused blocks.
/// Updates the length in the segment's header. If a frame is damaged, returns the first damage as the error and leaves
/// the frames as they are.
fn cut(part: &SegmentPart, bytes: &mut Vec<u8>) -> Result<(), Finding> {
    let mut header = SegmentHeader::decode(&part.name, bytes, bytes.len() as u64)?;
    header.blocks = part.blocks.unwrap_or(header.blocks);
    let scanned = scan(part, bytes, &header);
    header.blocks = *scanned.as_ref().unwrap_or(&header.blocks);
    bytes.truncate(segment::offset(header.blocks) as usize);
    if let Some(first) = bytes.get_mut(..BLOCK_BYTES) {
        first.copy_from_slice(&header.encode());
    }
    scanned.map(drop)
}

/// Checks all frames of a segment. Returns the number of blocks up to the end of the last frame, including the block
/// with the segment's header.
fn scan(part: &SegmentPart, bytes: &[u8], header: &SegmentHeader) -> Result<u32, Finding> {
    let mut scan = Scan::new(&part.name, bytes, header);
    while let Step::Frame(_) = scan.step()? {}
    if scan.last < part.last {
        let detail = format!("the chunks {} to {} are missing", scan.last + 1, part.last);
        return Err(Finding::new(Reason::Gap, &part.name, segment::offset(scan.tail), detail));
    }
    Ok(scan.tail)
}

fn missing(name: &str) -> Finding {
    Finding::new(Reason::MissingFile, name, 0, "the file was there before")
}

fn beginning(sha256: &[u8; 32]) -> u64 {
    sha256.first_chunk().map_or(0, |bytes| u64::from_be_bytes(*bytes))
}

/// Returns the segments of a log that a backup has to copy: all that have not been trimmed.
fn parts(log: &Log, state: &LogState) -> Vec<SegmentPart> {
    let active = state.active_blocks();
    let part = |segment: &crate::log::Segment| SegmentPart {
        name: segment::name(log.id, segment.number),
        blocks: active.filter(|(number, _)| *number == segment.number).map(|(_, blocks)| blocks),
        last: segment.last,
    };
    state.segments.iter().map(part).collect()
}

fn write_registers(snapshot: &Snapshot, to: &dyn Disk) -> Result<(), DiskError> {
    let before = (snapshot.position, snapshot.chain);
    Journal::write_copy(to, snapshot.store, before, &snapshot.catalog)?;
    Mark::create(to, snapshot.store)?.write(&snapshot.marked)?;
    durable::sync_directory(to, LOGS)?;
    durable::sync_directory(to, "")
}

/// Returns the name that a copy of run file `number` has in the shared directory of the backups. `identity`
/// distinguishes copies of files with the same number: see [`Pages::identity`].
fn copy_name(number: u64, identity: u64) -> String {
    format!("{RUNS}/{number:016x}-{identity:016x}.runs")
}

/// Returns the number of the run file of which `name` is a copy, or `None` if `name` is another file.
pub(crate) fn parse_copy_name(name: &str) -> Option<u64> {
    let (number, identity) = name.strip_prefix("runs/")?.strip_suffix(".runs")?.split_once('-')?;
    let parse = |text: &str| (text.len() == 16).then(|| u64::from_str_radix(text, 16).ok())?;
    parse(identity).and(parse(number))
}

/// Reads a file of a backup and returns its name, length and SHA-256.
pub(crate) fn read_file(disk: &dyn Disk, name: &str) -> Result<BackupFile, DiskError> {
    let file = disk.open(name)?;
    let bytes = file.length()?;
    let (mut hash, mut buffer, mut offset) = (Sha256::new(), vec![0; READ_BYTES], 0);
    while offset < bytes {
        let length = (bytes - offset).min(READ_BYTES as u64) as usize;
        let part = buffer.get_mut(..length).unwrap_or_default();
        file.read_at(offset, part)?;
        hash.update(part);
        offset += length as u64;
    }
    Ok(BackupFile { name: name.to_owned(), bytes, sha256: hash.finish() })
}
