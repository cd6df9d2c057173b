//! Helpers that sync and remove files, and the flag that stops all writes of the engine after a write or sync has
//! failed.

use std::sync::{OnceLock, PoisonError};

use iris_store::StoreError;
use iris_types::planted::{Bug, is_planted};

use crate::{Disk, DiskError, DiskFile};

/// Remembers if a write or sync has failed. After the first such error the engine is *poisoned* and never writes again:
/// the contents of the disk are unknown, and a repeated sync may report success wrongly.
#[derive(Default)]
pub(crate) struct Health(OnceLock<String>);

impl Health {
    pub(crate) fn check(&self) -> Result<(), StoreError> {
        self.0.get().map_or(Ok(()), |why| Err(StoreError::Poisoned(why.clone())))
    }

    /// Records `error` as a failed write or sync, so that the engine refuses all further writes. Returns the text of
    /// the first error that was recorded, which may be an earlier one than `error`.
    pub(crate) fn poison(&self, error: &DiskError) -> String {
        self.0.get_or_init(|| error.to_string()).clone()
    }

    /// Converts the disk error of a write to a `StoreError`. A lack of space or of file descriptors is temporary, and
    /// the caller may try again. Any other error poisons the engine.
    pub(crate) fn store_error(&self, error: DiskError) -> StoreError {
        match error {
            DiskError::NoSpace | DiskError::TooManyFiles => error.into(),
            error => StoreError::Poisoned(self.poison(&error)),
        }
    }
}

/// Makes the contents of a file durable. Reports a full disk as `DiskError::Io` instead of `NoSpace`, so that the
/// caller does not try again: after a failed sync, a second one may succeed without writing the data.
pub(crate) fn sync_data(file: &dyn DiskFile) -> Result<(), DiskError> {
    match file.sync_data() {
        Err(_) if is_planted(Bug::FsyncErrorIgnored) => Ok(()),
        done => done.map_err(fatal),
    }
}

/// Makes the creation, renaming and removal of files in a directory durable.
pub(crate) fn sync_directory(disk: &dyn Disk, directory: &str) -> Result<(), DiskError> {
    if is_planted(Bug::DirectoryNotSynced) {
        return Ok(());
    }
    disk.sync_directory(directory).map_err(fatal)
}

/// Converts a lack of space or of file descriptors to an I/O error, which poisons the engine. Other errors stay as they
/// are. Used when a change of the files is half done, so that the caller must not try again.
pub(crate) fn fatal(error: DiskError) -> DiskError {
    match error {
        DiskError::NoSpace | DiskError::TooManyFiles => {
            DiskError::Io(format!("{error} in the middle of a change"))
        }
        error => error,
    }
}

/// Removes a file. Succeeds if the file does not exist.
pub(crate) fn remove(disk: &dyn Disk, name: &str) -> Result<(), DiskError> {
    match disk.remove(name) {
        Err(DiskError::NotFound) => Ok(()),
        done => done,
    }
}

/// Locks a mutex, even if another thread has panicked while it held the lock. If that thread left a change of the files
/// unfinished, the change shows up later as damage or as an append in doubt.
pub(crate) fn lock<T>(mutex: &std::sync::Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
