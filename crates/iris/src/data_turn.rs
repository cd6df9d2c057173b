//! Lets a starting server and the commands that open its data directory wait for each other.
//!
//! The store has a lock that refuses a second process. A server must not be refused because a timer has started
//! `iris backup` a moment earlier. So a command holds the turn for as long as it uses the store, and a server holds it
//! until its administration socket accepts the jobs of commands. A second server is still refused by the store.

use std::fs::{File, TryLockError};
use std::path::Path;

use iris_console::print_line;

/// The turn to open a data directory: a lock on the directory itself. It ends when this value is dropped.
pub(crate) struct DataTurn {
    _directory: Option<File>,
}

impl DataTurn {
    /// Waits until no other process has the turn, and takes it. `directory` is `None` if a database has the data.
    ///
    /// Does not wait if the directory is missing or cannot be locked. The lock of the store protects the data anyway,
    /// and opening the store reports what is wrong with the directory.
    pub(crate) fn wait(directory: Option<&Path>) -> Self {
        let locked = directory.and_then(|path| {
            let file = File::open(path).ok()?;
            if let Err(TryLockError::WouldBlock) = file.try_lock() {
                print_line!("Another `iris` command uses {}; waiting until it is done", path.display());
                file.lock().ok()?;
            }
            Some(file)
        });
        Self { _directory: locked }
    }
}
