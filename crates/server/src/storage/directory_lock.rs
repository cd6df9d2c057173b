//! Lets a starting server and the commands that open its data directory wait for each other.
//!
//! The store's own lock makes a second process fail, but a server must not fail just because a scheduled `iris backup`
//! is running. So both first wait for a second lock, on the directory. A command holds it while it uses the store. A server
//! holds it until its administration socket accepts jobs. A second server still fails on the store's lock.

use std::fs::{File, TryLockError};
use std::path::Path;

/// A lock on the data directory for which a starting server and commands such as `iris backup` wait, so that they open
/// the store one after the other. It is released when this value is dropped.
pub(crate) struct DirectoryLock {
    _directory: Option<File>,
}

impl DirectoryLock {
    /// Blocks until no other process holds the lock on `directory`, and takes it. Does nothing if `directory` is
    /// `None`, as for data in a database. Calls `on_wait` before it blocks.
    ///
    /// Does not wait if the directory is missing or cannot be locked. The lock of the store protects the data anyway,
    /// and opening the store reports what is wrong with the directory.
    pub(crate) fn wait(directory: Option<&Path>, on_wait: impl FnOnce(&Path)) -> Self {
        let locked = directory.and_then(|path| {
            let file = File::open(path).ok()?;
            if let Err(TryLockError::WouldBlock) = file.try_lock() {
                on_wait(path);
                file.lock().ok()?;
            }
            Some(file)
        });
        Self { _directory: locked }
    }
}
