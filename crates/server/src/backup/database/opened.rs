//! The backup of a database as a storage engine, on which a core can start. It reads runs from their files, and keeps all
//! changes in memory.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use anyhow::{Context, Result, bail};
use bytes::Bytes;
use iris_store::memory::MemoryEngine;
use iris_store::{Engine, Item, NewRun, RunInfo, Runs, StoreError};
use iris_store_local::BackupFile;
use iris_types::{BlockRef, RunName};

use super::items_file;
use super::run_file::{self, RunFile};
use crate::backup::source::listed;
use crate::files::progress::Progress;

/// The backup of a database, with the changes that a core has made since it was opened.
pub(crate) struct OpenedBackup {
    logs_and_registers: MemoryEngine,
    runs: Arc<BackupRuns>,
}

struct BackupRuns(Mutex<BTreeMap<RunName, Run>>);

enum Run {
    InFile(RunFile),
    New(NewRun),
}

/// Reads all run files among `files` in the directory of all backups, and returns the names of the damaged ones.
pub(crate) fn damaged_runs(directory: &Path, files: &[BackupFile]) -> Vec<String> {
    let runs = files.iter().filter(|file| !items_file::is_named(file));
    let count = Progress::of_data("checking");
    let runs = runs.inspect(|file| count(file.bytes));
    let damaged = runs.filter(|file| run_file::verify(directory, &file.name).as_ref() != Some(file));
    damaged.map(|file| file.name.clone()).collect()
}

impl OpenedBackup {
    /// Opens the backup `name` in `directory`, whose list is `files`. Damaged blocks of runs are noticed when they are
    /// decrypted.
    ///
    /// # Errors
    /// Its logs and registers are damaged, or a whole run cannot be read.
    pub(crate) fn open(directory: &Path, name: &str, files: &[BackupFile]) -> Result<Self> {
        let own = files.iter().find(|file| items_file::is_named(file)).context("it is not of a database")?;
        let logs_and_registers = items_file::read(&directory.join(name), own)?;
        let mut runs = BTreeMap::new();
        let mut unreadable = Vec::new();
        for file in files.iter().filter(|file| *file != own) {
            match RunFile::open(directory, &file.name) {
                Ok(run) => drop(runs.insert(run.info.name, Run::InFile(run))),
                Err(error) => unreadable.push(format!("{}: {error:#}", file.name)),
            }
        }
        if !unreadable.is_empty() {
            bail!(
                "these files cannot be read; if you have copied the backups, copy their folder `runs` too:{}",
                listed(&unreadable)
            );
        }
        Ok(Self { logs_and_registers, runs: Arc::new(BackupRuns(Mutex::new(runs))) })
    }

    /// Returns the engine, whose data are encrypted.
    pub(crate) fn engine(&self) -> Engine {
        Engine { runs: Arc::clone(&self.runs) as _, ..self.logs_and_registers.engine() }
    }

    pub(super) fn items(&self) -> Vec<Item> {
        self.logs_and_registers.items()
    }

    pub(super) fn read_run(&self, name: RunName) -> Result<NewRun> {
        match self.runs.all().get(&name).ok_or(StoreError::NoSuchRun(name))? {
            Run::InFile(file) => file.read().with_context(|| format!("cannot read the run {name}")),
            Run::New(run) => Ok(run.clone()),
        }
    }
}

impl BackupRuns {
    fn all(&self) -> MutexGuard<'_, BTreeMap<RunName, Run>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Run {
    fn info(&self) -> RunInfo {
        match self {
            Self::InFile(file) => file.info,
            Self::New(run) => RunInfo {
                vnode: run.vnode,
                name: run.name,
                blocks: u32::try_from(run.blocks.len()).unwrap_or(u32::MAX),
                bytes: run.blocks.iter().map(|block| block.len() as u64).sum(),
            },
        }
    }

    fn read_block(&self, at: &BlockRef) -> Result<Bytes> {
        match self {
            Self::InFile(file) => file.read_block(at),
            Self::New(run) => run.blocks.get(at.number as usize).cloned().context("there is no such block"),
        }
    }
}

impl Runs for BackupRuns {
    fn put(&self, runs: Vec<NewRun>) -> Result<(), StoreError> {
        let mut all = self.all();
        if let Some(run) = runs.iter().find(|run| all.contains_key(&run.name)) {
            return Err(StoreError::RunExists(run.name));
        }
        all.extend(runs.into_iter().map(|run| (run.name, Run::New(run))));
        Ok(())
    }

    fn get(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>> {
        let all = self.all();
        let get = |at: &BlockRef| {
            let read = all.get(&at.run).ok_or(StoreError::NoSuchRun(at.run))?.read_block(at);
            read.map_err(|error| StoreError::Corrupt { what: format!("run {}: {error:#}", at.run) })
        };
        blocks.iter().map(get).collect()
    }

    fn list(&self) -> Result<Vec<RunInfo>, StoreError> {
        Ok(self.all().values().map(Run::info).collect())
    }

    fn drop_runs(&self, names: &[RunName]) -> Result<(), StoreError> {
        let mut all = self.all();
        names.iter().for_each(|name| drop(all.remove(name)));
        Ok(())
    }
}
