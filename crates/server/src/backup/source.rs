//! The store of a server on files, as the source of backups and the object of repairs.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_edge::{Clock, SystemClock};
use iris_server_limits::BACKUP_MS_MAX;
use iris_store::Engine;
use iris_store::encryption::StoreKeys;
use iris_store_local::{BackupFile, BackupTarget, LocalEngine, RealDisk};
use iris_worker::named_runs;

use super::directory::{BackupDirectory, ListKeys, Owner};
pub use super::listed::listed;
use super::user_files::{Occasion, UserFiles};
use super::writing::{BackupSource, Contents};
use crate::config::Config;
use crate::files::progress::Progress;
use crate::line::Line;
use crate::storage::Storage;

/// Niceness of a thread that makes a backup. It gets about a tenth of the processor time of a thread that serves
/// clients. With much less, it would hold the store's locks for too long on a busy machine.
const NICENESS: i32 = 10; // layout

/// Length of the pause after each piece of a backup while clients write, as a multiple of the time that the piece took.
/// Niceness does not keep the backup's syncs from delaying those of the log.
const PAUSE_FACTOR: u64 = 3; // layout

/// Longest such pause.
const PAUSE_MAX: Duration = Duration::from_millis(30); // layout

/// Lowers the priority of the calling thread, which is about to make a backup in a running server.
pub(crate) fn yield_to_clients() {
    // On Linux, this changes only the calling thread. If it fails, the thread keeps its priority.
    let _ = rustix::process::setpriority_process(None, NICENESS);
}

/// Returns the function that pauses after each piece of a backup.
pub(super) fn pauses() -> impl Fn() {
    let clock = SystemClock::new();
    let resumed = Cell::new(clock.now().monotonic);
    move || {
        let busy_ms = clock.now().monotonic.millis_since(resumed.get()).max(1);
        std::thread::park_timeout(Duration::from_millis(busy_ms * PAUSE_FACTOR).min(PAUSE_MAX));
        resumed.set(clock.now().monotonic);
    }
}

/// The open store of a server on files, with the keys that backups and repairs need.
pub(crate) struct Source {
    pub(crate) engine: LocalEngine,
    pub(crate) encrypted: Engine,
    /// The data directory.
    pub(crate) directory: PathBuf,
    /// The keys of the store. Each backup contains their ring, encrypted with the master key.
    pub(crate) keys: Arc<StoreKeys>,
    /// `true` if a running server uses the store. The summary of a repair then advises a restart, because the server
    /// keeps refusing requests for data that it could not read at startup.
    pub(crate) serves: bool,
    user_files: UserFiles,
}

impl Source {
    /// Returns the parts of a store that a backup needs. `None` unless the data are in files.
    pub(crate) fn of(config: &Config, storage: &Storage, occasion: Occasion) -> Option<Self> {
        match storage {
            Storage::Files(files) => Some(Self {
                engine: files.local.clone(),
                encrypted: files.encrypted.engine(),
                directory: files.directory.clone(),
                keys: Arc::clone(files.encrypted.keys()),
                serves: matches!(occasion, Occasion::Serving(_)),
                user_files: UserFiles::new(config, storage, occasion),
            }),
            Storage::Database(_) | Storage::Memory(_) => None,
        }
    }

    /// Restores lost parts of run files from the backups in the directory `from`. Returns a summary for the operator.
    ///
    /// # Errors
    /// Some parts are in no backup, or a disk failed.
    pub(crate) fn repair(&self, from: &Path) -> Result<String> {
        let backups = BackupDirectory::open(from)?;
        let report = self.engine.restore_from_backups(&backups.disk, &|| named_runs(&self.encrypted))?;
        let repaired = match &report.repaired[..] {
            [] => "nothing was repaired".to_owned(),
            files if self.serves => {
                format!(
                    "repaired: {}\nRestart the server, so that it serves everybody again.",
                    files.join(", ")
                )
            }
            files => format!("repaired: {}", files.join(", ")),
        };
        if report.lost.is_empty() && report.missing.is_empty() {
            return Ok(if report.repaired.is_empty() {
                "no run file lacks anything".to_owned()
            } else {
                repaired
            });
        }
        let mut lost: Vec<String> = report.lost.iter().map(ToString::to_string).collect();
        lost.extend(report.missing.iter().map(|run| format!("run {run}")));
        bail!("{repaired}; these backups do not have:{}", listed(&lost))
    }
}

impl BackupSource for Source {
    fn encrypted(&self) -> &Engine {
        &self.encrypted
    }

    fn data_directory(&self) -> Option<&Path> {
        Some(&self.directory)
    }

    fn user_files(&self) -> &UserFiles {
        &self.user_files
    }

    fn list_keys(&self) -> Result<ListKeys> {
        Ok(ListKeys::of(&self.keys, Owner::Files(self.engine.store_id()), Line::read(&self.encrypted)?))
    }

    fn write(&self, backups: &BackupDirectory, name: &str, known: &BTreeSet<BackupFile>) -> Result<Contents> {
        let folder = backups.folder(name);
        let own = RealDisk::open(&folder).with_context(|| format!("cannot write {}", folder.display()))?;
        let clock = SystemClock::new();
        let began = clock.now().monotonic;
        let should_stop = || clock.now().monotonic.millis_since(began) > BACKUP_MS_MAX;
        let target = BackupTarget {
            shared: &backups.disk,
            own: &own,
            known,
            should_stop: &should_stop,
            give_way: &pauses(),
            on_copied: &Progress::of_data("backing up"),
        };
        let pinned = self.keys.pin();
        let report = self.engine.back_up(&target)?;
        let missing = self.engine.missing_runs(&|| named_runs(&self.encrypted))?;
        let lost: Vec<String> = report
            .damaged
            .iter()
            .map(ToString::to_string)
            .chain(missing.iter().map(|run| format!("run {run}")))
            .collect();
        Ok(Contents { files: report.files, new_bytes: report.copied_bytes, keys: pinned.open.clone(), lost })
    }

    fn finished(&self, to: &Path, _: &str) {
        self.record_last_backup(to);
    }
}
