//! The store of a server on files, as the source of backups and the object of repairs.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_edge::{Clock, SystemClock};
use iris_server_files::wall;
use iris_store::Engine;
use iris_store::encryption::StoreKeys;
use iris_store::key_ring::{MasterKeys, OpenRing};
use iris_store_local::{BackupFile, BackupTarget, LocalEngine, RealDisk};
use iris_types::limits::BACKUP_MS_MAX;
use iris_worker::named_runs;

use super::directory::{self, BackupDirectory, ListKeys};
use super::revocations;
use super::since::Since;
use crate::config::FILES_FOLDER;
use crate::storage::{REPAIR, Storage, data_key};

/// Maximum number of lines, such as names of damaged files, that an error message lists. Further ones are only counted.
const LINES_MAX: usize = 20; // layout

/// The limit of a region's backups, which every command names that could be taken to promise a restore.
pub const NOT_FOR_REGIONS: &str = "a region cannot be restored from a backup, because the other regions have seen newer data. \
    Its backups serve `iris repair`; only a recovery copy outlasts its loss: see docs/regions.md";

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
}

impl Source {
    /// Returns the parts of a store that a backup needs. `serves` is `true` in a running server. `None` if a database has the
    /// data, because its own tools back it up.
    pub(crate) fn of(storage: &Storage, serves: bool) -> Option<Self> {
        match storage {
            Storage::Files(files) => Some(Self {
                engine: files.local.clone(),
                encrypted: files.encrypted.engine(),
                directory: files.directory.clone(),
                keys: Arc::clone(files.encrypted.keys()),
                serves,
            }),
            Storage::Database(_) => None,
        }
    }

    pub(super) fn list_keys(&self) -> ListKeys {
        let OpenRing { ring, master, .. } = self.keys.ring();
        let previous = self.keys.master_keys().ok().and_then(|configured| configured.previous);
        ListKeys { ring, masters: MasterKeys { current: master, previous }, store: self.engine.store_id() }
    }

    /// Makes a backup in the directory `to`. If `keep` is given, removes the oldest backups so that this number
    /// remains. Returns a summary for the operator.
    ///
    /// # Errors
    /// The error says what the operator can do. The next backup continues the work of a failed one. If the store has
    /// lost data, the backup is made all the same, but an error is returned and no older backup is removed.
    pub(crate) fn back_up(&self, to: &Path, keep: Option<u32>) -> Result<String> {
        let (backups, Written { name, copied, lost }) = self.write_next(to)?;
        if !lost.is_empty() {
            bail!(
                "the backup {name} in {} lacks what the server has lost:{}\n  older ones may have it, so none was \
                 removed: {REPAIR}",
                to.display(),
                listed(&lost)
            );
        }
        let removed = keep.map_or(Ok(0), |keep| backups.prune(keep, &self.list_keys()))?;
        if let Some(oldest) = backups.names(true)?.first().and_then(|name| directory::time_of(name)) {
            Since::of(to).prune(oldest)?;
        }
        let removed = if removed > 0 { format!(", {removed} older ones removed") } else { String::new() };
        Ok(format!("backup {name} in {}: {copied}{removed}", to.display()))
    }

    /// Adds a backup to the directory `to`, even if the store has lost data. Returns the directory, still locked.
    pub(super) fn write_next(&self, to: &Path) -> Result<(BackupDirectory, Written)> {
        if to.canonicalize().is_ok_and(|to| self.directory.canonicalize().is_ok_and(|data| data == to)) {
            bail!("{} is the data directory: give another one, best on another disk", to.display());
        }
        let backups = BackupDirectory::make(to)?;
        let known = backups.known(&self.list_keys())?;
        backups.remove_unfinished()?;
        Since::of(to).make()?;
        // This comes first, so that each revocation is in the backup, or is recorded beside it.
        if let Err(error) = revocations::record_in(&self.encrypted, &self.directory, to) {
            // A server that cannot write its own disk needs a backup most.
            tracing::error!("revocations are not recorded in {}: {error:#}", to.display());
        }
        let name = backups.new_name(wall())?;
        let done = self.write(&backups, &name, &known);
        if done.is_err() {
            // An unfinished backup may have filled the disk. If its removal fails, the next backup removes it.
            let _ = backups.remove_unfinished();
        }
        let written = done?;
        self.record_last_backup(to);
        Ok((backups, written))
    }

    fn write(&self, backups: &BackupDirectory, name: &str, known: &BTreeSet<BackupFile>) -> Result<Written> {
        let folder = backups.folder(name);
        let own = RealDisk::open(&folder).with_context(|| format!("cannot write {}", folder.display()))?;
        let clock = SystemClock::new();
        let began = clock.now().monotonic;
        let should_stop = || clock.now().monotonic.millis_since(began) > BACKUP_MS_MAX;
        let resumed = Cell::new(began);
        let give_way = || {
            let busy_ms = clock.now().monotonic.millis_since(resumed.get()).max(1);
            std::thread::park_timeout(Duration::from_millis(busy_ms * PAUSE_FACTOR).min(PAUSE_MAX));
            resumed.set(clock.now().monotonic);
        };
        let (should_stop, give_way) = (&should_stop, &give_way);
        let target = BackupTarget { shared: &backups.disk, own: &own, known, should_stop, give_way };
        // The parts are copied after the rows, and none is deleted in between, so every row of a message has its parts.
        let _held = iris_file_store::hold_removals(&self.directory.join(FILES_FOLDER))?;
        let pinned = self.keys.pin();
        let report = self.engine.back_up(&target)?;
        data_key::write(&folder, &pinned.open.wrapped)?;
        let missing = self.engine.missing_runs(&|| named_runs(&self.encrypted))?;
        let lost: Vec<String> = report
            .damaged
            .iter()
            .map(ToString::to_string)
            .chain(missing.iter().map(|run| format!("run {run}")))
            .collect();
        let parts = backups.copy_parts(name, &self.directory, give_way)?;
        let name = if lost.is_empty() { name.to_owned() } else { backups.mark_incomplete(name)? };
        backups.write_list(&name, &report.files, &pinned.open.ring.current)?;
        let bytes: u64 = report.files.iter().map(|file| file.bytes).sum();
        let mib = |bytes: u64| bytes.div_ceil(1 << 20);
        let copied = format!(
            "{} files, {} MiB, {} MiB of them new",
            report.files.len(),
            mib(bytes + parts.bytes),
            mib(report.copied_bytes + parts.new_bytes)
        );
        Ok(Written { name, copied, lost })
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

/// Description of a backup that was written.
pub(super) struct Written {
    pub(super) name: String,
    /// Number and size of the files in the backup, as text.
    pub(super) copied: String,
    /// Descriptions of the data that is missing in the backup, because the server has lost it.
    pub(super) lost: Vec<String>,
}

/// Formats `lines` as an indented list for an error message. After `LINES_MAX` lines it ends with "and N more".
pub fn listed(lines: &[String]) -> String {
    let mut text: String = lines.iter().take(LINES_MAX).map(|line| format!("\n  {line}")).collect();
    if let Some(more @ 1..) = lines.len().checked_sub(LINES_MAX) {
        text.push_str(&format!("\n  and {more} more"));
    }
    text
}
