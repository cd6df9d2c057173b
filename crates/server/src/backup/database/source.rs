//! Makes the backup of a database, while its servers go on.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::os::unix::ffi::OsStrExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use iris_edge::{Clock, SystemClock};
use iris_server_limits::{BACKUP_MS_MAX, SNAPSHOT_MS_MAX, SNAPSHOT_RUN_BYTES};
use iris_store::encryption::StoreKeys;
use iris_store::memory::MemoryEngine;
use iris_store::{Change, Engine, Item};
use iris_store_local::{BackupFile, Disk as _, RealDisk};
use iris_store_postgres::{BackupReader, PostgresEngine, StoredRun};
use iris_types::Monotonic;
use iris_worker::{Cell, ClusterId, named_runs};

use super::{items_file, run_file};
use crate::backup::directory::{BackupDirectory, ListKeys, Owner};
use crate::backup::user_files::{Occasion, UserFiles};
use crate::backup::writing::{BackupSource, Contents};
use crate::config::{self, Config};
use crate::files::progress::Progress;
use crate::line::Line;
use crate::storage::Storage;

/// Key of the register with the path of the newest backup's folder, by which a core notices that it sees another directory
/// than the others.
const NEWEST: &str = "newest-backup";

/// The open store of a server on PostgreSQL, as the source of backups.
pub(crate) struct DatabaseSource {
    engine: PostgresEngine,
    encrypted: Engine,
    keys: Arc<StoreKeys>,
    config: config::Storage,
    user_files: UserFiles,
}

/// The copies of runs in the directory of all backups.
struct RunCopies<'a> {
    directory: PathBuf,
    reader: &'a BackupReader,
    /// Files that are known to be there, by their names.
    present: BTreeMap<String, BackupFile>,
    /// Names of those files that no finished backup has made durable.
    new: BTreeSet<String>,
}

/// The time by which a step of a backup has to end.
struct Deadline {
    clock: SystemClock,
    at: Monotonic,
    problem: &'static str,
}

impl DatabaseSource {
    /// Returns `None` if the data are in files.
    pub(crate) fn of(config: &Config, storage: &Storage, occasion: Occasion) -> Option<Self> {
        Some(Self {
            engine: storage.database()?.clone(),
            encrypted: storage.engine(),
            keys: Arc::clone(storage.encrypted().keys()),
            config: config.storage.clone(),
            user_files: UserFiles::new(config, storage, occasion),
        })
    }

    fn cluster(&self) -> Result<ClusterId> {
        Ok(Cell::read(&self.encrypted)?.context("no server has run on this database yet")?.cluster)
    }

    /// Stores `folder` as that of the newest backup. After a conflict, that of another core's backup stays.
    fn record_newest(&self, folder: &Path) -> Result<()> {
        let expected = self.encrypted.registers.read(NEWEST)?.map(|value| value.version);
        let bytes = folder.as_os_str().as_bytes().to_vec().into();
        self.encrypted.registers.compare_and_set(&[Change { key: NEWEST.to_owned(), expected, bytes }])?;
        Ok(())
    }
}

impl BackupSource for DatabaseSource {
    fn encrypted(&self) -> &Engine {
        &self.encrypted
    }

    fn data_directory(&self) -> Option<&Path> {
        None
    }

    fn user_files(&self) -> &UserFiles {
        &self.user_files
    }

    fn list_keys(&self) -> Result<ListKeys> {
        Ok(ListKeys::of(&self.keys, Owner::Database(self.cluster()?), Line::read(&self.encrypted)?))
    }

    fn write(&self, backups: &BackupDirectory, name: &str, known: &BTreeSet<BackupFile>) -> Result<Contents> {
        let folder = backups.folder(name);
        RealDisk::open(&folder).with_context(|| format!("cannot write {}", folder.display()))?;
        let mut items = items_file::Writer::create(&folder, self.cluster()?)?;
        let reader = self.engine.backup_reader()?;
        let mut copies = RunCopies::new(backups, &reader, known)?;
        copies.catch_up()?;

        let deadline = Deadline::after(
            SNAPSHOT_MS_MAX,
            "its snapshot has taken too long, and would make the database grow: give the backups a faster disk",
        );
        reader.begin_snapshot()?;
        let runs = reader.runs()?;
        let registers = MemoryEngine::new();
        reader.visit_items(|item| {
            deadline.check()?;
            items.add(&item)?;
            if matches!(item, Item::Register { .. }) {
                registers.load(item);
            }
            anyhow::Ok(())
        })?;
        copies.add(&runs, &deadline)?;
        let RunCopies { directory, present, new, .. } = copies;
        reader.finish().context("the database does not confirm that the backup has its newest data")?;

        let snapshot = Storage::in_memory(registers.engine(), &self.config)?;
        let mut missing = named_runs(&snapshot.engine())?;
        let mut files = vec![items.finish()?];
        let mut new_bytes = files.iter().map(|file| file.bytes).sum();
        for run in &runs {
            let Some(file) = present.get(&run_file::name_of(run)) else { continue }; // It lacks a block.
            missing.remove(&run.info.name);
            if new.contains(&file.name) {
                let path = directory.join(&file.name);
                let synced = File::open(&path).and_then(|file| file.sync_all());
                synced.with_context(|| format!("cannot write {}", path.display()))?;
                new_bytes += file.bytes;
            }
            files.push(file.clone());
        }
        backups.disk.sync_directory(run_file::FOLDER)?;
        let lost = missing.iter().map(|run| format!("run {run}")).collect();
        Ok(Contents { files, new_bytes, keys: snapshot.encrypted().keys().ring(), lost })
    }

    fn finished(&self, to: &Path, name: &str) {
        if let Err(error) = self.record_newest(&to.join(name)) {
            tracing::warn!("the place of this backup is not recorded in the database: {error:#}");
        }
    }

    fn has_other_backups(&self, to: &Path) -> bool {
        let configured =
            self.config.postgres.as_ref().and_then(|postgres| postgres.revocations_directory.as_ref());
        configured.is_some_and(|configured| configured.canonicalize().ok() == to.canonicalize().ok())
    }

    fn newest_of_any_core(&self) -> Option<PathBuf> {
        let (_, value) = self.encrypted.registers.peek(NEWEST).ok()?.pop()?;
        Some(std::ffi::OsStr::from_bytes(&value.bytes).into())
    }
}

impl<'a> RunCopies<'a> {
    /// `known` are the files of the finished backups. Those that have gone or have another length are copied again.
    fn new(
        backups: &BackupDirectory,
        reader: &'a BackupReader,
        known: &BTreeSet<BackupFile>,
    ) -> Result<Self> {
        backups.disk.create_directory(run_file::FOLDER)?;
        backups.disk.sync_directory("")?;
        let directory = backups.folder("");
        let is_there = |file: &&BackupFile| {
            fs::metadata(directory.join(&file.name)).is_ok_and(|it| it.len() == file.bytes)
        };
        let present = known.iter().filter(is_there).map(|file| (file.name.clone(), file.clone())).collect();
        Ok(Self { directory, reader, present, new: BTreeSet::new() })
    }

    /// Copies runs until those that the workers have written meanwhile are few, or no fewer than before.
    fn catch_up(&mut self) -> Result<()> {
        let deadline = Deadline::after(
            BACKUP_MS_MAX,
            "it has taken too long; the next one goes on with what is missing",
        );
        let mut before = u64::MAX;
        loop {
            let copied = self.add(&self.reader.runs()?, &deadline)?;
            if copied <= SNAPSHOT_RUN_BYTES || copied >= before {
                return Ok(());
            }
            before = copied;
        }
    }

    /// Copies those of `runs` that have no file yet, unless the database has dropped them. Returns their size in bytes.
    fn add(&mut self, runs: &[StoredRun], deadline: &Deadline) -> Result<u64> {
        let count = Progress::of_data("backing up");
        let mut bytes = 0;
        for run in runs {
            let name = run_file::name_of(run);
            if self.present.contains_key(&name) {
                continue;
            }
            deadline.check()?;
            let file = match run_file::verify(&self.directory, &name) {
                Some(left_over) => left_over,
                None => match self.reader.read_run(&run.info)? {
                    Some(read) => run_file::write(&self.directory, &name, &read)?,
                    None => continue,
                },
            };
            bytes += file.bytes;
            count(file.bytes);
            self.new.insert(name.clone());
            self.present.insert(name, file);
        }
        Ok(bytes)
    }
}

impl Deadline {
    fn after(millis: u64, problem: &'static str) -> Self {
        let clock = SystemClock::new();
        Self { at: clock.now().monotonic.plus_millis(millis), clock, problem }
    }

    fn check(&self) -> Result<()> {
        ensure!(self.clock.now().monotonic <= self.at, "the backup is given up, because {}", self.problem);
        Ok(())
    }
}
