//! The store on files: opens a data directory, and runs the threads that maintain it.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context, Result};
use iris_core_runtime::{Core, CoreClock};
use iris_server_files::random;
use iris_server_limits::{BACKUP_HANGS_MS, BACKUP_MS_MAX};
use iris_store::StoreError;
use iris_store::encryption::{EncryptedStore, RingStorage};
use iris_store_local::{LocalEngine, RealDisk, Scrub};
use iris_types::Monotonic;

use super::{Maintenance, REPAIR, conversion, data_key, directory_owner, encrypt, master_keys};
use crate::config;
use crate::monitoring::status::{Phase, Status};

/// Interval at which the durable mark is written, and at which an empty log segment is prepared if none is left.
const MAINTENANCE: Duration = Duration::from_millis(50);
/// Number of [`MAINTENANCE`] intervals between two checks of the free disk space and of a running backup.
const ROUNDS_PER_LOOK: u32 = 10;

/// An open data directory, with its engine and keys.
pub(crate) struct Files {
    pub(crate) local: LocalEngine,
    pub(crate) encrypted: EncryptedStore,
    pub(crate) directory: PathBuf,
}

impl Files {
    pub(super) fn open(config: &config::Storage, directory: &Path) -> Result<Self> {
        directory_owner::check(directory)?;
        let master = master_keys(config)?;
        conversion::check_before_writing(directory, &master)?;
        if let Some(parent) = directory.parent() {
            std::fs::create_dir_all(parent).with_context(|| format!("cannot create {}", parent.display()))?;
        }
        // This creates the directory if necessary. Only this user gets access.
        let disk = RealDisk::open(directory)
            .with_context(|| format!("cannot use the data directory {}", directory.display()))?;
        let local = LocalEngine::open(Arc::new(disk), engine_config(config)?)
            .with_context(|| format!("cannot start on {}", directory.display()))?;
        for damage in local.unreadable_files() {
            tracing::error!(
                %damage,
                "a file cannot be read: requests that need it are refused with `data_corrupt`, everybody else is served; \
                 to get it back: {REPAIR}"
            );
        }
        // The store is locked for this process, so no other process creates a data key at the same time.
        let open = data_key::read_or_make(directory, &master, &local.engine())?;
        let folder = directory.to_owned();
        let write = move |wrapped: &[u8]| {
            data_key::write(&folder, wrapped).map_err(|error| StoreError::Io(format!("{error:#}")))
        };
        let encrypted = encrypt(local.engine(), open, RingStorage::Files(Box::new(write)), config);
        Ok(Self { local, encrypted, directory: directory.to_owned() })
    }

    /// Starts the threads that maintain the store: one writes the durable mark and checks the free space, one
    /// scrubs, and one erases.
    pub(super) fn maintain(
        &self,
        core: &Arc<Core>,
        status: &Arc<Status>,
        clock: CoreClock,
    ) -> Result<Maintenance> {
        let scrub = Scrub::new(self.local.clone(), u64::from_be_bytes(*random::<8>()?));
        let mut maintenance = Maintenance::default();
        let round = Round {
            local: self.local.clone(),
            core: Arc::clone(core),
            status: Arc::clone(status),
            low: false,
            backup: None,
            clock: Arc::clone(&clock),
        };
        let erase_clock = Arc::clone(&clock);
        maintenance.start("maintenance", move |stop| round.run(stop))?;
        // Scrubbing has a separate thread, because a slow read must not delay the durable mark.
        maintenance.start("scrub", move |stop| super::scrub::run(scrub, || clock().1, stop))?;
        let local = self.local.clone();
        maintenance.start("erase", move |stop| super::erase::run(&local, || erase_clock().1, stop))?;
        Ok(maintenance)
    }

    /// Seals the logs and writes the durable mark, as the last step of a clean stop.
    pub(super) fn close(&self) {
        if let Err(error) = self.local.close() {
            tracing::warn!(%error, "the logs could not be sealed; the next start has to read them");
        }
    }
}

/// Returns the configuration of the engine on files, with a new id in case it creates a store.
pub(super) fn engine_config(config: &config::Storage) -> Result<iris_store_local::Config> {
    let mut local = iris_store_local::Config::new(*random::<16>()?);
    local.segment_bytes = config.segment_bytes;
    local.journal_bytes = local.journal_bytes.min(config.segment_bytes);
    if let Some(reserve) = config.reserve_bytes {
        local.reserve_bytes = reserve;
    }
    Ok(local)
}

/// A running backup as the maintenance thread tracks it, to detect that it hangs.
struct RunningBackup {
    number: u64,
    began: Monotonic,
    /// Time at which the backup was first seen overdue: still running although the disk is nearly full or its time
    /// limit has passed. `BACKUP_HANGS_MS` later it is abandoned. `None` if it is not overdue.
    overdue: Option<Monotonic>,
}

struct Round {
    local: LocalEngine,
    core: Arc<Core>,
    status: Arc<Status>,
    low: bool,
    backup: Option<RunningBackup>,
    clock: CoreClock,
}

impl Round {
    fn run(mut self, stop: &AtomicBool) {
        let mut rounds = 0_u32;
        while !stop.load(Ordering::SeqCst) {
            if let Err(error) = self.local.write_mark().and_then(|()| self.local.prepare_segment().map(drop))
            {
                tracing::debug!(%error, "maintenance of the log");
            }
            if rounds.is_multiple_of(ROUNDS_PER_LOOK) {
                self.check_free_space();
                self.check_backup();
            }
            rounds = rounds.wrapping_add(1);
            std::thread::park_timeout(MAINTENANCE);
        }
    }

    /// Abandons a backup that hangs, so that the run files kept for it do not fill the data disk. A backup normally
    /// stops by itself when that disk is nearly full or its time limit has passed. It cannot do so while a write to the
    /// backup disk blocks.
    fn check_backup(&mut self) {
        let ((_, now), number) = ((self.clock)(), self.local.backup_under_way());
        if self.backup.as_ref().map(|backup| backup.number) != number {
            self.backup = number.map(|number| RunningBackup { number, began: now, overdue: None });
        }
        let Some(backup) = &mut self.backup else { return }; // No backup is under way.
        if !self.low && now.millis_since(backup.began) <= BACKUP_MS_MAX {
            backup.overdue = None;
            return;
        }
        let overdue = *backup.overdue.get_or_insert(now);
        if now.millis_since(overdue) > BACKUP_HANGS_MS {
            tracing::error!("a backup is given up, because its disk does not answer");
            if let Err(error) = self.local.give_up_backup(backup.number) {
                tracing::error!(%error, "the files that the backup kept could not be removed");
            }
        }
    }

    /// Checks the free space. Begins or ends read-only mode if necessary.
    fn check_free_space(&mut self) {
        let low = match self.local.free_space() {
            Ok(space) => space.low,
            Err(error) => {
                tracing::warn!(%error, "cannot ask for the free space");
                return;
            }
        };
        if low != self.low {
            self.low = low;
            self.core.set_read_only(low);
            self.status.enter(if low { Phase::ReadOnly } else { Phase::Serving });
            if low {
                tracing::error!("the disk is nearly full: sends are refused until there is room");
            } else {
                tracing::warn!("the disk has room again: sends are taken");
            }
        }
    }
}
