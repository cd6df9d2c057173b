//! Scrubbing: all run files are read slowly in the background, to find damage while it can still be repaired.
//!
//! A scrub has no thread and reads no clock. The caller passes the current time to [`Scrub::turn`], which returns the
//! time for the next call. Logs are not scrubbed, because their contents are written to runs within minutes.

use std::sync::atomic::{AtomicU64, Ordering};

use iris_server_limits as limits;
use iris_types::Monotonic;

use crate::DiskError;
use crate::engine::LocalEngine;
use crate::parity::{PAGE_BYTES, Page, Pages};
use crate::run_file;
use crate::run_repair::{Repair, open_pages};

/// Counters of scrubbing since the engine was opened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ScrubStatistics {
    pub pages_read: u64,
    /// Number of completed passes of the scrub over all run files.
    pub rounds: u64,
    pub files_repaired: u64,
    /// Number of run files with damage that could not be repaired.
    pub files_damaged: u64,
}

/// The engine's counters behind [`ScrubStatistics`], which several threads can change.
#[derive(Default)]
pub(crate) struct ScrubCounters {
    pages_read: AtomicU64,
    rounds: AtomicU64,
    files_repaired: AtomicU64,
}

/// Report of a damaged run file, with the outcome of its repair. The damage was found by a scrub, a compaction or a
/// normal read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Damage {
    /// The file was damaged and is completely repaired.
    Repaired { file: String },
    /// A part of the file is lost. The finding describes the first lost part.
    Lost(crate::Finding),
}

/// Result of one call of [`Scrub::turn`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    /// Time at which the caller has to call [`Scrub::turn`] again.
    pub next: Monotonic,
    /// Run files that were repaired since the last call, or newly found to be beyond repair.
    pub found: Vec<Damage>,
}

/// Reads all run files again and again, and repairs damaged ones. One pass over all files is called a round.
pub struct Scrub {
    engine: LocalEngine,
    /// Number of the run file with which each pass over all files begins. It is chosen at random in each process.
    /// Otherwise a server that is restarted before a pass ends would always read the same files.
    start: u64,
    /// Time at which the scrub reads and verifies the next pages of the run files.
    next: Monotonic,
    /// Time at which the scrub next looks for a run file that is known to be damaged, and tries to repair it.
    next_repair: Monotonic,
    round: Option<Round>,
}

/// State of a pass over all run files.
struct Round {
    began: Monotonic,
    /// Number of the run file that is being read, or is to be read next. If no file has this number, the file with the
    /// next higher number is read.
    file: u64,
    open: Option<(Pages, u64)>,
    /// `true` if this pass has read the run file with the highest number and continued with the lowest.
    has_wrapped: bool,
}

impl Scrub {
    /// Creates a scrub of the run files of `engine`. `random` is any random number; it selects the file with which each
    /// pass over all files begins.
    #[must_use]
    pub fn new(engine: LocalEngine, random: u64) -> Self {
        let last = engine.shared.runs_ref().files.keys().next_back().copied().unwrap_or_default();
        let start = random % last.saturating_add(1).max(1);
        Self { engine, start, next: Monotonic::ZERO, next_repair: Monotonic::ZERO, round: None }
    }

    /// Does the scrubbing work that is due at `now`: repairs at most one damaged run file, and verifies the next few
    /// pages. Each call does little work, so that a stopping server need not wait long. Returns the time for the next
    /// call, and the outcome of the repair.
    pub fn turn(&mut self, now: Monotonic) -> Turn {
        let replaced = self.engine.shared.damaged_files.take_replaced();
        let mut found: Vec<Damage> = replaced.into_iter().map(|number| self.count_repaired(number)).collect();
        if now >= self.next_repair {
            let is_done = self.repair(&mut found);
            let wait = if is_done { limits::REPAIR_INTERVAL_MS } else { limits::REPAIR_RETRY_MS };
            self.next_repair = now.plus_millis(wait);
        }
        if now >= self.next {
            self.next = self.read(now);
        }
        Turn { next: self.next.min(self.next_repair), found }
    }

    /// Repairs one run file that is known to be damaged, if there is one, and adds any new outcome to `found`. Returns
    /// `false` if the repair ended with an error and has to be tried again later.
    fn repair(&self, found: &mut Vec<Damage>) -> bool {
        let shared = &self.engine.shared;
        let Some(number) = shared.damaged_files.take() else { return true };
        let Ok(mut repair) = shared.repair(number) else {
            shared.damaged_files.add(number);
            return false;
        };
        let is_new = shared.record_repair(number, &mut repair);
        match repair {
            Repair::Done => found.push(self.count_repaired(number)),
            Repair::Lossy(finding) if is_new => found.push(Damage::Lost(finding)),
            Repair::Lossy(_) | Repair::Gone => {}
        }
        true
    }

    /// Counts run file `number` as repaired, and returns the report about it.
    fn count_repaired(&self, number: u64) -> Damage {
        self.engine.shared.scrub_statistics.files_repaired.fetch_add(1, Ordering::Relaxed);
        Damage::Repaired { file: run_file::name(number) }
    }

    /// Reads and verifies the next `SCRUB_TURN_BYTES` of the run files, and schedules the repair of damaged files.
    /// Returns the time for the next call, which limits the rate of reading.
    fn read(&mut self, now: Monotonic) -> Monotonic {
        let mut round = self.round.take().unwrap_or_else(|| Round {
            began: now,
            file: self.start,
            open: None,
            has_wrapped: false,
        });
        let shared = &self.engine.shared;
        let mut bytes = 0;
        while bytes < limits::SCRUB_TURN_BYTES {
            let Some((pages, next)) = &mut round.open else {
                match self.open_next(&mut round) {
                    Ok(true) => continue,
                    Ok(false) => return self.finish(&round, now),
                    // Opening the file failed, for example because there is no free file descriptor. The round
                    // continues after a pause.
                    Err(_) => {
                        self.round = Some(round);
                        return now.plus_millis(limits::ACCEPT_PAUSE_MS);
                    }
                }
            };
            let is_intact = matches!(pages.page(*next), Page::Intact(_));
            shared.scrub_statistics.pages_read.fetch_add(1, Ordering::Relaxed);
            bytes += PAGE_BYTES as u64;
            *next += 1;
            if !is_intact {
                shared.damaged_files.add(round.file);
            }
            // After damage the rest of the file need not be read here, because the repair reads all of it.
            if !is_intact || *next >= pages.layout.pages() {
                round.open = None;
                round.file += 1;
            }
        }
        self.round = Some(round);
        now.plus_millis(bytes * 1_000 / limits::SCRUB_BYTES_PER_S + 1)
    }

    /// Opens the next run file of the pass `round`, and stores it in `round.open`. A file that is missing or too
    /// damaged to be opened is skipped. Returns `false` if the pass has no file left.
    fn open_next(&self, round: &mut Round) -> Result<bool, DiskError> {
        let shared = &self.engine.shared;
        let next = |from: u64| shared.runs_ref().files.range(from..).next().map(|(number, _)| *number);
        let mut found = next(round.file);
        if found.is_none() && !round.has_wrapped {
            round.has_wrapped = true;
            found = next(0);
        }
        let Some(number) = found.filter(|number| !round.has_wrapped || *number < self.start) else {
            return Ok(false);
        };
        round.file = number;
        match open_pages(&*shared.disk, &run_file::name(number)) {
            Ok(Ok(pages)) => {
                // Bytes from the page cache would say nothing about those on the disk.
                pages.forget_cached();
                round.open = Some((pages, 0));
            }
            Ok(Err(_)) => {
                shared.damaged_files.add(number);
                round.file += 1;
            }
            // The file was removed during the round.
            Err(DiskError::NotFound) => round.file += 1,
            Err(error) => return Err(error),
        }
        Ok(true)
    }

    /// Ends a pass over all run files. Returns the time at which the next one begins.
    fn finish(&self, round: &Round, now: Monotonic) -> Monotonic {
        self.engine.shared.damaged_files.retry_unread();
        self.engine.shared.scrub_statistics.rounds.fetch_add(1, Ordering::Relaxed);
        round.began.plus_millis(limits::SCRUB_ROUND_MS_MIN).max(now.plus_millis(1))
    }
}

impl LocalEngine {
    /// Returns the counters of all scrubbing since the engine was opened.
    #[must_use]
    pub fn scrub_statistics(&self) -> ScrubStatistics {
        let ScrubCounters { pages_read, rounds, files_repaired } = &self.shared.scrub_statistics;
        let read = |figure: &AtomicU64| figure.load(Ordering::Relaxed);
        ScrubStatistics {
            pages_read: read(pages_read),
            rounds: read(rounds),
            files_repaired: read(files_repaired),
            files_damaged: self.shared.damaged_files.lossy() + self.unreadable_files().len() as u64,
        }
    }
}
