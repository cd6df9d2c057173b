//! Opens a store: reads and checks its files, repairs the consequences of a crash, and builds the engine.
//!
//! Nothing is changed if the check finds damage that prevents a start. If a crash interrupts a repair, the next start
//! repeats it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex, RwLock};

use iris_server_limits::LOGS_MAX;
use iris_types::LogId;

use crate::block::{self, BLOCK_BYTES};
use crate::durable::{self, Health};
use crate::engine::{FIRST, LocalEngine, Shared};
use crate::found_log::{Depth, FoundLog, LastSegment};
use crate::inspect::{Inspection, inspect};
use crate::journal::{Journal, REGISTERS};
use crate::log::Log;
use crate::mark::{DurablePositions, Mark};
use crate::quarantine_directory::{self, QUARANTINE};
use crate::run_file::{self, RUNS};
use crate::run_repair::DamagedFiles;
use crate::runs::RunTable;
use crate::scrub::ScrubCounters;
use crate::segment::{self, LOGS};
use crate::spares::Spares;
use crate::{Config, Disk, DiskError, OpenError};

impl LocalEngine {
    /// Opens the store on a disk, or creates one if there is none. Locks the disk for this process.
    ///
    /// A log that an earlier process did not seal can be sealed and replayed, but accepts no appends.
    ///
    /// # Errors
    /// [`OpenError::Refused`] if needed data is damaged or missing. Then nothing was changed. Also
    /// [`OpenError::Locked`] and [`OpenError::Disk`].
    pub fn open(disk: Arc<dyn Disk>, config: Config) -> Result<Self, OpenError> {
        disk.lock()?;
        let mut inspection = inspect(&*disk, Depth::Start)?;
        if !inspection.findings.is_empty() {
            return Err(inspection.findings.swap_remove(0).into());
        }
        let (journal, mark) = if inspection.is_absent {
            create(&*disk, &config)?
        } else {
            repair(&*disk, &config, &mut inspection)?
        };
        build(disk, config, inspection, journal, mark)
    }
}

/// Creates the directories and files of an empty store. The register journal is created last, so that a store with a
/// journal is complete even after a crash.
fn create(disk: &dyn Disk, config: &Config) -> Result<(Journal, Mark), DiskError> {
    for directory in [LOGS, RUNS, QUARANTINE] {
        disk.create_directory(directory)?;
    }
    let mark = Mark::create(disk, config.store_id)?;
    durable::sync_directory(disk, "")?;
    let journal = Journal::create(disk, config.store_id, config.journal_bytes)?;
    Ok((journal, mark))
}

fn repair(disk: &dyn Disk, config: &Config, found: &mut Inspection) -> Result<(Journal, Mark), DiskError> {
    // The file names that were read may be in the page cache only. These syncs make them durable.
    for directory in ["", LOGS, RUNS] {
        durable::sync_directory(disk, directory)?;
    }
    if let Some((offset, torn)) = &found.journal.torn {
        quarantine_directory::keep(disk, &format!("{REGISTERS}-{}-{offset}", found.journal.position), torn)?;
    }
    for last in found.logs.iter_mut().filter_map(|log| log.last.take()) {
        write_again(disk, last)?;
    }
    for name in &found.leftovers {
        durable::remove(disk, name)?;
    }
    durable::sync_directory(disk, LOGS)?;
    let journal = std::mem::take(&mut found.journal).rewrite(disk, config.journal_bytes)?;
    let mark = Mark::renew(disk, journal.store, &found.mark, &marked(&found.logs, &journal))?;
    Ok((journal, mark))
}

/// Returns the positions that a start writes to the durable mark: the ends of the register journal and of the unsealed
/// logs. Leaves out logs that contain at most the initial test chunk, and logs beyond the mark's limit of `LOGS_MAX`.
/// Leaving out a log does no harm, because the logs of earlier processes are sealed before the first new chunk is
/// written.
fn marked(logs: &[FoundLog], journal: &Journal) -> DurablePositions {
    let open = logs.iter().filter(|log| log.sealed.is_none() && log.end.last > FIRST);
    let logs = open.map(|log| (log.log, log.end.last.0)).take(LOGS_MAX).collect();
    DurablePositions { registers: journal.position, logs }
}

/// Rewrites and syncs the last segment of an unsealed log, because an earlier process may have left its contents in the
/// page cache only. Copies a torn tail to the quarantine and replaces it by blank blocks.
///
/// Damaged blocks before the tail are not overwritten: if the disk could not read them now, it may be able to read them
/// later.
fn write_again(disk: &dyn Disk, mut last: LastSegment) -> Result<(), DiskError> {
    let from = last.tail as usize * BLOCK_BYTES;
    if last.torn {
        let short = last.name.rsplit('/').next().unwrap_or_default();
        let rest = last.bytes.get(from..).unwrap_or_default();
        quarantine_directory::keep(disk, &format!("{short}-{from}"), rest)?;
        block::write_blank(last.bytes.get_mut(from..).unwrap_or_default(), last.tail);
    }
    let file = disk.open(&last.name)?;
    let blocks: Vec<(u32, &[u8])> = (0..).zip(last.bytes.chunks(BLOCK_BYTES)).collect();
    let is_valid = |(number, bytes): &(u32, &[u8])| block::read(bytes, *number).is_some();
    for part in blocks.chunk_by(|one, next| is_valid(one) == is_valid(next)) {
        if let Some(first) = part.first().filter(|first| is_valid(first)) {
            let from = first.0 as usize * BLOCK_BYTES;
            let bytes = last.bytes.get(from..from + part.len() * BLOCK_BYTES).unwrap_or_default();
            file.write_at(segment::offset(first.0), bytes)?;
        }
    }
    durable::sync_data(&*file)
}

fn build(
    disk: Arc<dyn Disk>,
    config: Config,
    found: Inspection,
    mut journal: Journal,
    mark: Mark,
) -> Result<LocalEngine, OpenError> {
    let next_run_file = found.last_run_file.saturating_add(1);
    let damaged_files = DamagedFiles::default();
    for (number, _) in found.runs.iter().filter(|(_, index)| index.is_damaged) {
        damaged_files.add(*number);
    }
    let runs = build_runs(&*disk, found.runs, &journal)?;
    if found.unreadable_runs.is_empty() {
        let in_files: BTreeSet<_> = runs.files.values().flat_map(|file| &file.names).collect();
        journal.catalog.dropped.retain(|name| in_files.contains(name));
    }
    let logs: BTreeMap<LogId, Arc<Log>> = found
        .logs
        .into_iter()
        .map(|log| (log.log, Arc::new(Log::found(log.log, log.sealed, log.end, log.segments))))
        .collect();
    let shared = Shared {
        disk,
        config,
        store: journal.store,
        health: Health::default(),
        creating: Mutex::default(),
        logs: RwLock::new(logs),
        spares: Spares::default(),
        runs_writer: Mutex::new(next_run_file),
        registers: AtomicU64::new(journal.position),
        journal: Mutex::new(journal),
        runs: RwLock::new(runs),
        unreadable: Mutex::new(found.unreadable_runs),
        damaged_files,
        hold: Mutex::default(),
        mark: Mutex::new(mark),
        scrub_statistics: ScrubCounters::default(),
    };
    Ok(LocalEngine { shared: Arc::new(shared) })
}

/// Builds the engine's in-memory list of runs from `files`, which has the index of each run file by file number. Leaves
/// out dropped runs, and removes files that contain no other runs from the disk. If two files contain the same run, as
/// after a crash during a compaction, the newer file is used.
fn build_runs(
    disk: &dyn Disk,
    files: BTreeMap<u64, run_file::RunIndex>,
    journal: &Journal,
) -> Result<RunTable, DiskError> {
    let mut table = RunTable::default();
    for (number, index) in files {
        table.insert(number, index);
    }
    let dropped: Vec<_> = journal.catalog.dropped.iter().copied().collect();
    table.drop_runs(&dropped);
    let dead = table.dead_files();
    for number in &dead {
        durable::remove(disk, &run_file::name(*number))?;
        table.files.remove(number);
    }
    if !dead.is_empty() {
        durable::sync_directory(disk, RUNS)?;
    }
    Ok(table)
}
