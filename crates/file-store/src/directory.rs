//! The parts of a store in a directory that `object_store` does not cover: opening it lazily, and removing whole files.

use std::fs::{self, File, TryLockError};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::Duration;

use iris_server_limits::FILE_LOOK_MS;
use object_store::local::LocalFileSystem;

use crate::FileStoreError;

/// Keeps all processes from removing files in `directory` until the returned lock is dropped. Waits for a removal that is
/// under way. Returns `None` if the directory does not exist, so that it has no files to keep.
///
/// # Errors
/// The directory cannot be opened or locked.
pub fn hold_removals(directory: &Path) -> io::Result<Option<File>> {
    let lock = unless_missing(File::open(directory))?;
    lock.as_ref().map(File::lock_shared).transpose()?;
    Ok(lock)
}

/// Returns a store whose root exists, and the prefix that leads from there to `path`. So a server on a full disk starts.
pub(crate) fn open(path: &Path) -> Result<(LocalFileSystem, object_store::path::Path), FileStoreError> {
    let absolute = std::path::absolute(path).map_err(|error| failure(path, &error))?;
    let root = absolute.ancestors().skip(1).find(|folder| folder.is_dir()).unwrap_or(Path::new("/"));
    let rest = absolute.strip_prefix(root).ok().and_then(Path::to_str);
    let prefix = rest.and_then(|rest| object_store::path::Path::parse(rest).ok());
    let prefix =
        prefix.ok_or_else(|| FileStoreError::new(format!("cannot use the path {}", path.display())))?;
    Ok((LocalFileSystem::new_with_prefix(root)?.with_fsync(true), prefix))
}

/// Removes the `folder` of a file, with the remains of interrupted writes, once no backup holds `directory`.
pub(crate) async fn remove(directory: &Path, folder: PathBuf) -> Result<(), FileStoreError> {
    let lock = unless_missing(File::open(directory)).map_err(|error| failure(directory, &error))?;
    let Some(lock) = lock else { return Ok(()) }; // No part was ever stored.
    // A thread that waited for the lock would keep the server from stopping.
    while let Err(error) = lock.try_lock() {
        match error {
            TryLockError::WouldBlock => tokio::time::sleep(Duration::from_millis(FILE_LOOK_MS)).await,
            TryLockError::Error(error) => return Err(failure(directory, &error)),
        }
    }
    let remove = move || {
        let _lock = lock;
        unless_missing(fs::remove_dir_all(&folder)).map(drop).map_err(|error| failure(&folder, &error))
    };
    #[allow(clippy::disallowed_methods, reason = "the disk must not block the caller's runtime")]
    let removed = tokio::task::spawn_blocking(remove).await;
    removed.map_err(FileStoreError::new)?
}

fn unless_missing<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

fn failure(path: &Path, error: &io::Error) -> FileStoreError {
    FileStoreError::new(format!("{}: {error}", path.display()))
}
