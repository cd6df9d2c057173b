//! Adds the users' files to a backup whose other data are written.
//!
//! The rows say which files the backup needs, whatever the store has. So an empty store displaces no copy. A store that fails,
//! a full disk and the time limit end only the copying: the backup is finished, and says what it lacks.

use std::path::Path;
use std::sync::Arc;

use anyhow::{Result, anyhow};
use iris_core_runtime::Core;
use iris_edge::{Clock as _, SystemClock};
use iris_file_store::{Access, hold_removals};
use iris_server_limits::{BACKUP_MS_MAX, FILE_BACKUP_RESERVE_BYTES};
use iris_store::{Change, Engine};
use iris_types::Monotonic;
use iris_worker::{Cell, SEALS};

use super::check::with_copy;
use super::directory::BackupDirectory;
use super::part_copies::PartCopies;
use super::part_list::{Entry, ListWriter};
use super::source::pauses;
use super::writing::Contents;
use crate::config::{Config, FILES_FOLDER, FilePlace};
use crate::files::blocking::BlockingStore;
use crate::files::copy::{Copied, copy_missing, copy_sealed};
use crate::files::progress::{Losses, Progress};
use crate::files::rows::{KnownFile, Rows};
use crate::files::seal::{Parts as _, SealedFile, lengths};
use crate::files::status::ADVICE;
use crate::node::offline_core;
use crate::storage::Storage;

/// Key of the register that marks data which began after 0.3. Others have a disk for backups that was chosen without the bucket.
const WITH_BUCKET: &str = "backups-with-bucket";

/// The state of the server of which a backup is made.
pub(crate) enum Occasion {
    Serving(Arc<Core>),
    /// The rows are read from a temporary copy of the backup, so that no worker touches the server's data.
    Stopped,
    /// The same, while the server waits to start. A bucket is left out, and only a server with files reads rows.
    Upgrade,
}

/// The users' files of one server, as a source of backups.
pub(crate) struct UserFiles {
    config: Config,
    engine: Engine,
    occasion: Occasion,
}

/// The files of a backup.
#[derive(Default)]
pub(super) struct CopiedParts {
    pub(super) bytes: u64,
    pub(super) new_bytes: u64,
    /// Lines for the operator, each behind a line break.
    pub(super) warnings: String,
    /// Description of the files that the backup lacks, with advice.
    pub(super) lacking: Option<String>,
}

/// The state of one backup's copying.
struct Copying {
    /// `None` if the store is left out, or if the copying has ended early.
    store: Option<BlockingStore>,
    /// The last reason for which a file was not copied.
    failure: Option<anyhow::Error>,
    copies: PartCopies,
    clock: SystemClock,
    deadline: Monotonic,
    progress: Progress,
    new_bytes: u64,
    lost: Losses,
    /// Files whose intact copies differ from their seals. They stay marked, and are listed without the seal.
    differing: Losses,
}

/// Marks a store on which no server has started yet.
pub(crate) fn mark_if_new(engine: &Engine) -> Result<()> {
    if Cell::read(engine)?.is_none() {
        // A conflict means that another start has set the register.
        engine.registers.compare_and_set(&[Change {
            key: WITH_BUCKET.to_owned(),
            expected: None,
            bytes: "1".into(),
        }])?;
    }
    Ok(())
}

/// Returns the place that backups read and restores fill. Files that are switched off stay in the data directory.
pub(super) fn place_of(config: &Config) -> Option<FilePlace<'_>> {
    let beside_data = || Some(FilePlace::Directory(config.storage.directory.as_ref()?.join(FILES_FOLDER)));
    config.file_place(config.cells().own()).or_else(beside_data)
}

impl UserFiles {
    pub(super) fn new(config: &Config, storage: &Storage, occasion: Occasion) -> Self {
        Self { config: config.clone(), engine: storage.engine(), occasion }
    }

    /// Returns `true` if the server has a store for files that backups in the directory `to` do not copy.
    pub(super) fn are_left_out(&self, to: &Path) -> bool {
        let configured = self.config.backup.as_ref().and_then(|backup| backup.files);
        match self.config.file_place(self.config.cells().own()) {
            None => false,
            Some(FilePlace::Directory(_)) => configured == Some(false),
            Some(FilePlace::S3(_)) => {
                let is_upgraded = || matches!(self.engine.registers.read(WITH_BUCKET), Ok(None));
                let is_wanted =
                    configured.unwrap_or_else(|| to.join(FILES_FOLDER).is_dir() || !is_upgraded());
                // Release 0.3 has to restore the backups of its format, and cannot fill a bucket.
                let is_outdated =
                    || matches!(Cell::read(&self.engine), Ok(Some(cell)) if cell.format < SEALS);
                !is_wanted || matches!(self.occasion, Occasion::Upgrade) || is_outdated()
            }
        }
    }

    /// Returns the size of all parts, or 0 if they are in a bucket.
    pub(super) fn bytes_in_directory(&self) -> Result<u64> {
        let Some(place @ FilePlace::Directory(_)) = place_of(&self.config) else { return Ok(0) };
        outside_runtime(|| {
            let mut bytes = 0;
            self.open(&place)?.visit(|_, size| {
                bytes += size;
                Ok(())
            })?;
            Ok(bytes)
        })
    }

    /// Calls `write`, which copies the other data to the new backup `name`. Then adds the files.
    pub(super) fn add_to(
        &self,
        backups: &BackupDirectory,
        name: &str,
        write: impl FnOnce() -> Result<Contents>,
    ) -> Result<(Contents, CopiedParts)> {
        let clock = SystemClock::new();
        let deadline = clock.now().monotonic.plus_millis(BACKUP_MS_MAX);
        // A directory that cannot be locked cannot be read either, which the copying reports.
        let _held = self.config.file_directory().map(|directory| hold_removals(&directory));
        let contents = write()?;
        let parts = outside_runtime(|| self.copy(backups, name, &contents, clock, deadline))?;
        Ok((contents, parts))
    }

    fn copy(
        &self,
        backups: &BackupDirectory,
        name: &str,
        contents: &Contents,
        clock: SystemClock,
        deadline: Monotonic,
    ) -> Result<CopiedParts> {
        let directory = backups.folder("");
        let is_left_out = self.are_left_out(&directory);
        let mut warnings = String::new();
        if is_left_out {
            warnings += "\nnote: the files that users send are not copied: see `files` in [backup]";
        }
        let is_unused = |place: &FilePlace<'_>| {
            matches!(place, FilePlace::Directory(_)) && matches!(self.bytes_in_directory(), Ok(0))
        };
        let is_optional =
            matches!(self.occasion, Occasion::Upgrade) || self.config.file_directory().is_none();
        let place = place_of(&self.config).filter(|place| !(is_left_out || is_optional && is_unused(place)));
        // Copies that the directory has stay for as long as their rows, even if no further ones are made.
        if place.is_none() && !backups.folder(FILES_FOLDER).exists() {
            return Ok(CopiedParts { warnings, ..CopiedParts::default() });
        }
        let mut copies = backups.copies(self.config.cells().own());
        copies.reserve_bytes =
            FILE_BACKUP_RESERVE_BYTES + contents.files.iter().map(|file| file.bytes).sum::<u64>();
        if matches!(self.occasion, Occasion::Serving(_)) {
            copies.give_way = Box::new(pauses());
        }
        let (store, failure) = match place.map(|place| self.open(&place)).transpose() {
            Ok(store) => (store, None),
            Err(error) => (None, Some(error)),
        };
        let progress = Progress::new("backing up");
        let mut copying = Copying {
            store,
            failure,
            copies,
            clock,
            deadline,
            progress,
            new_bytes: 0,
            lost: Losses::default(),
            differing: Losses::default(),
        };
        let mut by_rows = |core: &Core| copying.by_rows(Rows::Core(core), &backups.folder(name));
        let listed = match &self.occasion {
            Occasion::Serving(core) => by_rows(core),
            Occasion::Stopped | Occasion::Upgrade => {
                let start = |config: &Config, copy: &Storage| offline_core::with_core(config, copy, by_rows);
                with_copy(&directory, name, &contents.files, &contents.keys.wrapped, &self.config, start)
            }
        };
        if let Err(error) = listed {
            warnings +=
                &format!("\nwarning: users' files are copied unchecked, and none is removed: {error:#}");
            copying.by_listing(backups, name)?;
        }
        // The way back to the earlier version needs all files.
        if let Some(failure) = copying.failure.take_if(|_| matches!(self.occasion, Occasion::Upgrade)) {
            return Err(failure);
        }
        if copying.differing.count > 0 {
            warnings += "\nwarning: these files have changed before they were sealed, and the backups keep their older bytes:";
            warnings += &copying.differing.list();
        }
        Ok(CopiedParts {
            bytes: copying.progress.done.bytes,
            new_bytes: copying.new_bytes,
            warnings,
            lacking: copying.lacking(),
        })
    }

    /// The store gets no more patience than from an edge, because the messages of the backup wait meanwhile.
    fn open(&self, place: &FilePlace<'_>) -> Result<BlockingStore> {
        BlockingStore::at(place, self.config.cells().own(), Access::default())
    }
}

impl Copying {
    /// Copies the files that have rows, and writes their list into the backup's `folder`.
    fn by_rows(&mut self, rows: Rows<'_>, folder: &Path) -> Result<()> {
        let cell = self.copies.cell;
        let mut list = ListWriter::create(folder)?;
        rows.visit(|file| {
            self.progress.add(file.bytes());
            let sealed = file
                .sealed()
                .or_else(|| self.with_store(|store, copies| rows.seal(&file, &[copies, store]))?);
            if let Some(sealed) = sealed
                && self.needs_whole(rows, &file, &sealed)?
            {
                return list.add(Entry::File(cell, sealed));
            }
            let copied = match sealed {
                Some(_) => Some(0),
                None => {
                    self.with_store(|store, copies| copy_missing(file.stored(), file.size, store, copies))
                }
            };
            self.new_bytes += copied.unwrap_or(0);
            let mut parts = self.copies.sizes(file.stored(), file.size)?;
            // A check and a restore have to miss what was not copied. Each file has at least one part.
            if copied.is_none() && self.failure.is_some() && (file.has_message || file.size.is_none()) {
                parts.extend(lengths(file.size.unwrap_or(1)));
            }
            parts.into_keys().try_for_each(|part| list.add(Entry::Part(cell, (file.stored(), part))))
        })?;
        list.finish()
    }

    /// Copies a file unless the directory has it. Returns `true` if the backup has it, or should have it.
    fn needs_whole(&mut self, rows: Rows<'_>, file: &KnownFile, sealed: &SealedFile) -> Result<bool> {
        let is_marked = self.copies.is_marked(sealed.stored);
        if !is_marked && sealed.seems_whole(&self.copies)? {
            return Ok(true);
        }
        match self.with_store(|store, copies| copy_sealed(sealed, store, copies)) {
            Some(Copied::Whole { new_bytes }) => {
                self.new_bytes += new_bytes;
                if is_marked {
                    if !sealed.is_whole(&self.copies)? {
                        self.differing.add(file);
                        return Ok(false);
                    }
                    self.copies.unmark(sealed.stored)?;
                }
                Ok(true)
            }
            Some(Copied::Lost) => {
                let is_needed = rows.is_needed(file)?;
                if is_needed {
                    self.lost.add(file);
                }
                Ok(is_needed)
            }
            None => Ok(self.failure.is_some()),
        }
    }

    /// Copies what the store lists, and gives the backup `name` a list of all copies, because any of them may be needed.
    fn by_listing(&mut self, backups: &BackupDirectory, name: &str) -> Result<()> {
        let parts = self.with_store(|store, _| store.all_parts()).unwrap_or_default();
        let mut list = ListWriter::create(&backups.folder(name))?;
        for part @ (file, _) in parts {
            if !self.copies.has(part) {
                let copied =
                    self.with_store(|store, copies| copy_missing(file, None, store, copies)).unwrap_or(0);
                self.new_bytes += copied;
                self.progress.add(copied);
                if self.failure.is_some() && !self.copies.has(part) {
                    list.add(Entry::Part(self.copies.cell, part))?;
                }
            }
        }
        backups.visit_copies(|name, _| {
            if name.ending.is_none() { list.add(Entry::Part(name.cell, name.part)) } else { Ok(()) }
        })?;
        list.finish()
    }

    /// Calls `work`, unless the copying has ended. A failure ends it, unless it concerns only one file.
    fn with_store<T>(&mut self, work: impl FnOnce(&BlockingStore, &PartCopies) -> Result<T>) -> Option<T> {
        let store = self.store.as_ref()?;
        let is_late = self.clock.now().monotonic > self.deadline;
        match if is_late { Err(anyhow!("it has taken too long")) } else { work(store, &self.copies) } {
            Ok(result) => Some(result),
            Err(error) => {
                self.store.take_if(|store| !store.fails_for_one(&error));
                self.failure = Some(error);
                None
            }
        }
    }

    fn lacking(&self) -> Option<String> {
        if let Some(failure) = &self.failure {
            return Some(format!(
                "not all files of users: {failure:#}\n  the next backup goes on with the rest"
            ));
        }
        let lost = &self.lost;
        (lost.count > 0).then(|| {
            format!(
                "lacks files of users that the server has lost: {}{}\n  {ADVICE}",
                lost.count,
                lost.list()
            )
        })
    }
}

/// Runs `work`, which may start a runtime. A starting server is inside one already, so there it needs another thread.
fn outside_runtime<T: Send>(work: impl FnOnce() -> Result<T> + Send) -> Result<T> {
    if tokio::runtime::Handle::try_current().is_err() {
        return work();
    }
    std::thread::scope(|scope| {
        let thread = std::thread::Builder::new().name("backup".to_owned()).spawn_scoped(scope, work)?;
        thread.join().map_err(|_| anyhow!("the copy of users' files has met a defect"))?
    })
}
