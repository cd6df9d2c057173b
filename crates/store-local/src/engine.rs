//! The storage engine on files, and the state that all of its modules use.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError, RwLock};

use iris_server_limits::LOGS_MAX;
use iris_store::{Engine, StoreError};
use iris_types::{LogId, Position};

use crate::durable::{Health, lock};
use crate::hold::Hold;
use crate::journal::Journal;
use crate::log::Log;
use crate::mark::{DurablePositions, Mark};
use crate::record::Record;
use crate::run_repair::DamagedFiles;
use crate::runs::RunTable;
use crate::scrub::ScrubCounters;
use crate::spares::Spares;
use crate::{Config, Disk, Finding};

/// The storage engine on files. Its calls block and may come from several threads. It starts no threads. Clones share
/// the same state.
#[derive(Clone)]
pub struct LocalEngine {
    pub(crate) shared: Arc<Shared>,
}

/// Position of the first chunk of a log. A worker appends this chunk only to test that it can write. A log with no
/// other chunk is left out of the durable mark, because losing it loses no data.
pub(crate) const FIRST: Position = Position(1);

/// Free space of the disk, compared with the reserve.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FreeSpace {
    pub free_bytes: u64,
    /// Amount of free space, in bytes, below which `low` is `true` and the server refuses new data.
    pub reserve_bytes: u64,
    pub low: bool,
}

/// Internal state of the engine on files, shared by all clones of a `LocalEngine`. To avoid deadlocks, locks are always
/// taken in this order: `runs_writer`, `creating`, the logs in the order of their ids, `journal`, `runs`, `hold`.
pub(crate) struct Shared {
    pub(crate) disk: Arc<dyn Disk>,
    pub(crate) config: Config,
    pub(crate) store: [u8; 16],
    pub(crate) health: Health,
    /// Lock that is held while a log is created, so that two threads cannot create the same log.
    pub(crate) creating: Mutex<()>,
    pub(crate) logs: RwLock<BTreeMap<LogId, Arc<Log>>>,
    pub(crate) spares: Spares,
    /// Number that the next new run file gets. The mutex is also held while run files are written or removed, so that
    /// only one thread does so at a time.
    pub(crate) runs_writer: Mutex<u64>,
    pub(crate) journal: Mutex<Journal>,
    pub(crate) runs: RwLock<RunTable>,
    /// Run files that could not be read when the store was opened. It is unknown which runs they contain.
    pub(crate) unreadable: Mutex<Vec<Finding>>,
    pub(crate) damaged_files: DamagedFiles,
    pub(crate) hold: Mutex<Hold>,
    pub(crate) mark: Mutex<Mark>,
    /// Position of the last durable commit of the register journal.
    pub(crate) registers: AtomicU64,
    pub(crate) scrub_statistics: ScrubCounters,
}

impl LocalEngine {
    /// Returns an `Engine` whose logs, runs and registers are stored in the files of this engine.
    #[must_use]
    pub fn engine(&self) -> Engine {
        Engine {
            logs: Arc::new(self.clone()),
            runs: Arc::new(self.clone()),
            registers: Arc::new(self.clone()),
        }
    }

    /// Returns a finding for each run file whose header or index cannot be read, so that its runs are unknown. The
    /// engine leaves these files in place. Requests that need their data get an error.
    #[must_use]
    pub fn unreadable_files(&self) -> Vec<Finding> {
        self.shared.unreadable_files()
    }

    /// Returns the id of this store, which never changes.
    #[must_use]
    pub fn store_id(&self) -> [u8; 16] {
        self.shared.store
    }

    /// Returns the free space of the disk.
    ///
    /// # Errors
    /// Any error of the disk.
    pub fn free_space(&self) -> Result<FreeSpace, StoreError> {
        self.shared.free_space()
    }

    /// Creates a spare segment if there is none, so that an append that fills a segment need not wait for a new file.
    /// Returns `true` if it has created one. Call this function about once a second, from a thread that does not
    /// append.
    ///
    /// # Errors
    /// [`StoreError::NoSpace`] if the free space is below the reserve, or any other [`StoreError`].
    pub fn prepare_segment(&self) -> Result<bool, StoreError> {
        self.shared.health.check()?;
        self.shared.spares.prepare(&self.shared).map_err(|error| self.shared.health.store_error(error))
    }

    /// Seals all logs that this process has created, and writes the durable mark. Call it as the last step of a clean
    /// stop: the next start is then faster, because it need not read sealed logs to find their ends.
    ///
    /// # Errors
    /// Any [`StoreError`]. No data is lost.
    pub fn close(&self) -> Result<(), StoreError> {
        let logs = self.shared.logs.read().unwrap_or_else(PoisonError::into_inner).clone();
        for log in logs.values().filter(|log| log.is_own) {
            self.shared.seal(log)?;
        }
        self.write_mark()
    }

    /// Writes to the durable mark how far the register journal and the unsealed logs are durable, if that has changed.
    /// The next start uses the mark to detect lost commits. Has to be called at least every 100 ms.
    ///
    /// # Errors
    /// Any [`StoreError`]. After it, the engine refuses all writes until it is opened again.
    pub fn write_mark(&self) -> Result<(), StoreError> {
        self.shared.health.check()?;
        let marked = self.shared.durable_now();
        lock(&self.shared.mark)
            .write(&marked)
            .map_err(|error| self.shared.health.store_error(crate::durable::fatal(error)))
    }
}

impl std::fmt::Debug for LocalEngine {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("LocalEngine").finish_non_exhaustive()
    }
}

impl Shared {
    pub(crate) fn unreadable_files(&self) -> Vec<Finding> {
        lock(&self.unreadable).clone()
    }

    /// Commits records to the register journal, durably.
    pub(crate) fn commit(&self, records: &[Record]) -> Result<(), StoreError> {
        let mut journal = lock(&self.journal);
        self.commit_locked(&mut journal, records)
    }

    pub(crate) fn commit_locked(&self, journal: &mut Journal, records: &[Record]) -> Result<(), StoreError> {
        journal.commit(&*self.disk, &self.health, records)?;
        self.registers.store(journal.position, Ordering::Release);
        Ok(())
    }

    pub(crate) fn registers_position(&self) -> u64 {
        self.registers.load(Ordering::Acquire)
    }

    pub(crate) fn log(&self, log: LogId) -> Option<Arc<Log>> {
        self.logs.read().unwrap_or_else(PoisonError::into_inner).get(&log).cloned()
    }

    pub(crate) fn free_space(&self) -> Result<FreeSpace, StoreError> {
        let space = self.disk.space()?;
        let reserve_bytes = self.config.reserve_bytes.min(space.total_bytes / 20);
        let free_bytes = space.free_bytes;
        Ok(FreeSpace { free_bytes, reserve_bytes, low: free_bytes < reserve_bytes })
    }

    /// Returns the positions up to which the register journal and the unsealed logs are durable now, for the durable
    /// mark. The logs are listed before the journal's position is read, so that the creation of every listed log is
    /// recorded at or before that position.
    pub(crate) fn durable_now(&self) -> DurablePositions {
        let logs = self.logs.read().unwrap_or_else(PoisonError::into_inner);
        let (own, found): (Vec<&Arc<Log>>, Vec<&Arc<Log>>) =
            logs.values().filter(|log| log.is_open()).partition(|log| log.is_own);
        // The mark has room for `LOGS_MAX` logs. Logs to which this process appends come first, and there are never
        // more than `LOGS_MAX` of them. Logs of earlier processes fill the remaining room.
        let durable = own.into_iter().chain(found).map(|log| (log.id, log.durable()));
        let durable = durable.filter(|(_, position)| *position > FIRST).take(LOGS_MAX);
        DurablePositions {
            registers: self.registers_position(),
            logs: durable.map(|(log, position)| (log, position.0)).collect(),
        }
    }

    /// Returns the number of logs to which this process can append.
    pub(crate) fn own_logs(&self) -> usize {
        let logs = self.logs.read().unwrap_or_else(PoisonError::into_inner);
        logs.values().filter(|log| log.is_own && log.is_open()).count()
    }
}
