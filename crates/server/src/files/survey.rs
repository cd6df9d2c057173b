//! The thread of a core that seals new files, counts all, and finds those that are lost.
//!
//! A *survey* at the start and once a day compares the rows with a listing of the store. In a directory it also reads a
//! share of the files, because a disk does not notice its own damage.

use std::collections::{BTreeMap, VecDeque};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, ensure};
use iris_admin::files::Room;
use iris_core_runtime::Core;
use iris_edge::{Clock as _, SystemClock};
use iris_file_store::Access;
use iris_server_files::wall;
use iris_server_limits::{
    FILE_COLLECTION_MS, FILE_COLLECTION_RETRY_MS, FILE_LOOK_MS, FILE_REREAD_SURVEYS, FILE_SWEEP_MS,
    LOST_FILES_NAMED_MAX,
};
use iris_types::Monotonic;
use iris_types::files::StoredFile;
use iris_types::placement::name_hash;

use super::blocking::BlockingStore;
use super::rows::{KnownFile, Rows};
use super::seal::Parts;
use super::status::ADVICE;
use crate::backup::part_copies::PartCopies;
use crate::backup::source::yield_to_clients;
use crate::config::Config;
use crate::monitoring::status::{Phase, Status};

/// The pause after work is this many times as long as the work, up to an hour, so that many files cost little.
const PAUSE_FACTOR: u64 = 20; // layout

struct Surveyor {
    /// The part of the core that is asked for rows.
    first: Arc<Core>,
    parts: Vec<Arc<Core>>,
    store: BlockingStore,
    is_directory: bool,
    /// The directory of the scheduled backups.
    backups: Option<PathBuf>,
    status: Arc<Status>,
    /// The first of the lost files, in the order in which they are looked at again.
    lost: VecDeque<KnownFile>,
    /// Number of the other lost files.
    further_lost: usize,
}

/// Starts the thread, if the cell has files. It ends when the server drains. Nothing waits for it, because a store may hang.
pub(crate) fn start(config: &Config, parts: &[Arc<Core>], status: &Arc<Status>) -> Result<()> {
    let cell = config.cells().own();
    let Some((place, first)) = config.file_place(cell).zip(parts.first()) else { return Ok(()) }; // Files are off.
    let surveyor = Surveyor {
        first: Arc::clone(first),
        parts: parts.to_vec(),
        store: BlockingStore::at(&place, cell, Access::default())?,
        is_directory: config.file_directory().is_some(),
        backups: config.backup.as_ref().map(|backup| backup.directory.clone()),
        status: Arc::clone(status),
        lost: VecDeque::new(),
        further_lost: 0,
    };
    #[allow(clippy::disallowed_methods, reason = "the server starts its threads")]
    std::thread::Builder::new().name("file-survey".to_owned()).spawn(move || surveyor.run())?;
    Ok(())
}

/// Returns a short name for a file, with which sets of many files need little memory.
pub(crate) fn short_name(file: StoredFile) -> u64 {
    name_hash(file.to_string().as_bytes())
}

impl Surveyor {
    fn run(mut self) {
        yield_to_clients();
        let clock = SystemClock::new();
        let mut next_survey = Monotonic(0);
        let mut next_count = Monotonic(0);
        let mut rested_at = Monotonic(0);
        let mut counted_changes = 0;
        let mut known_removals = 0;
        let mut failures = 0_u64;
        while self.status.phase() != Phase::Draining {
            let (changes, removals) = self.changes();
            if std::mem::replace(&mut known_removals, removals) != removals {
                self.status.files.removed.notify_one();
            }
            let began = clock.now().monotonic;
            if began >= rested_at && self.status.phase() != Phase::Starting {
                let surveys = began >= next_survey || (self.lost.is_empty() && self.further_lost > 0);
                let counts = surveys || began >= next_count || changes != counted_changes;
                let result = self.work(counts, surveys);
                let ended = clock.now().monotonic;
                let pause_ms = ended.millis_since(began).saturating_mul(PAUSE_FACTOR).min(FILE_COLLECTION_MS);
                rested_at =
                    ended.plus_millis(if result.is_ok() { pause_ms } else { FILE_COLLECTION_RETRY_MS });
                failures = if result.is_ok() { 0 } else { failures + 1 };
                match result {
                    Ok(()) if counts => {
                        counted_changes = changes;
                        next_count = began.plus_millis(FILE_COLLECTION_MS);
                        if surveys {
                            next_survey = began.plus_millis(FILE_SWEEP_MS);
                        }
                    }
                    // A cluster that is starting fails once.
                    Err(error) if failures == 2 => {
                        tracing::warn!("users' files are not sealed and checked: {error:#}")
                    }
                    _ => {}
                }
            }
            std::thread::park_timeout(Duration::from_millis(FILE_LOOK_MS));
        }
    }

    /// Returns a number that changes with the files of this core's vnodes, and the number of their removals.
    fn changes(&self) -> (u64, u64) {
        let workers = self.parts.iter().flat_map(|part| part.statistics());
        workers.fold((0, 0), |(changes, removals), one| {
            (changes + one.files_bound + one.files_removed + one.files_released, removals + one.files_removed)
        })
    }

    fn work(&mut self, counts: bool, surveys: bool) -> Result<()> {
        if counts {
            self.seal_and_count()?;
        }
        if surveys { self.survey() } else { self.forget_mended() }?;
        self.status.files.figures().lost = self.lost.len() + self.further_lost;
        Ok(())
    }

    fn seal_and_count(&self) -> Result<()> {
        let rows = Rows::Core(&self.first);
        // A file of 0.3 may have been damaged since its backup, so the older bytes come first.
        let copies =
            self.backups.as_deref().map(|directory| PartCopies::below(directory, self.first.cells().own()));
        let places: Vec<&dyn Parts> =
            copies.iter().map(|copies| copies as _).chain([&self.store as _]).collect();
        let mut all = Room::default();
        let mut unsealed = 0;
        rows.visit(|file| {
            ensure!(self.status.phase() != Phase::Draining, "the server stops");
            all.add(Room::of_file(file.bytes()));
            let is_sealed = rows.seal(&file, &places).map(|sealed| sealed.is_some());
            unsealed += u64::from(!self.unless_unreadable(is_sealed)?);
            Ok(())
        })?;
        let mut figures = self.status.files.figures();
        figures.all = Some(all);
        figures.unsealed = unsealed;
        Ok(())
    }

    fn survey(&mut self) -> Result<()> {
        let mut lost = VecDeque::new();
        let mut further_lost = 0;
        let has_files = self.status.files.figures().all.is_some_and(|all| all.files > 0);
        if has_files {
            let mut sizes: BTreeMap<u64, u64> = BTreeMap::new();
            self.store.visit(|(file, _), size| {
                *sizes.entry(short_name(file)).or_default() += size;
                Ok(())
            })?;
            // These are read again, because their lengths may be right.
            for file in &self.lost {
                sizes.remove(&short_name(file.stored()));
            }
            let turn = wall().0 / FILE_SWEEP_MS % FILE_REREAD_SURVEYS;
            Rows::Core(&self.first).visit(|file| {
                let name = short_name(file.stored());
                let is_due = self.is_directory && name % FILE_REREAD_SURVEYS == turn;
                if (is_due || sizes.get(&name).copied() != file.size) && self.is_lost(&file)? {
                    if lost.len() < LOST_FILES_NAMED_MAX {
                        lost.push_back(file);
                    } else {
                        further_lost += 1;
                    }
                }
                Ok(())
            })?;
        }
        if let Some(first) = lost.front() {
            let count = lost.len() + further_lost;
            tracing::error!(
                "files of users that are damaged or missing: {count}, among them {}; {ADVICE}",
                first.stored()
            );
        }
        self.lost = lost;
        self.further_lost = further_lost;
        Ok(())
    }

    /// Looks at the lost files again, until one is still lost. So the problem ends by itself, whoever has mended it.
    fn forget_mended(&mut self) -> Result<()> {
        while let Some(file) = self.lost.front() {
            if self.is_lost(file)? {
                self.lost.rotate_left(1);
                break;
            }
            self.lost.pop_front();
        }
        Ok(())
    }

    fn is_lost(&self, file: &KnownFile) -> Result<bool> {
        let Some(sealed) = file.sealed() else { return Ok(false) }; // Its sender may never have uploaded it all.
        Ok(!self.unless_unreadable(sealed.is_whole(&self.store))?
            && Rows::Core(&self.first).is_needed(file)?)
    }

    /// Turns the failure to read one file into `false`, so that it hides no other.
    fn unless_unreadable(&self, result: Result<bool>) -> Result<bool> {
        result.or_else(|error| if self.store.fails_for_one(&error) { Ok(false) } else { Err(error) })
    }
}
