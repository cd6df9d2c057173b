//! Reports of how far long work on data or on users' files is. They go to the log, and to the command for which a server's thread works.

use std::cell::RefCell;
use std::io::Write as _;
use std::os::unix::net::UnixStream;

use anyhow::Result;
use iris_admin::files::Room;
use iris_admin::messages::JobProgress;
use iris_edge::{Clock as _, SystemClock};
use iris_server_limits::{FILE_PROGRESS_MS, LOST_FILES_NAMED_MAX};
use iris_types::Monotonic;

use super::blocking::BlockingStore;
use crate::backup::listed::listed_of;

thread_local! {
    /// The command that waits for this thread. Each job has a thread of its own.
    static WATCHER: RefCell<Option<UnixStream>> = const { RefCell::new(None) };
}

/// The count of the files that one piece of work has dealt with.
pub(crate) struct Progress {
    /// The work and its object, like "copying users' files".
    work: String,
    pub(crate) done: Room,
    clock: SystemClock,
    reported_at: Monotonic,
}

/// Files or parts that are damaged or missing.
#[derive(Debug, Default)]
pub struct Losses {
    pub count: usize,
    /// Descriptions of the first [`LOST_FILES_NAMED_MAX`].
    pub names: Vec<String>,
}

/// Sends the reports of the calling thread to `watcher`, too.
pub(crate) fn report_to(watcher: Option<UnixStream>) {
    WATCHER.set(watcher);
}

impl Progress {
    /// Begins work on users' files. `work` is a word like "copying".
    pub(crate) fn new(work: &str) -> Self {
        Self::of(format!("{work} users' files"))
    }

    /// Begins work on the messages and other data. Returns the function that counts a file or a run of some size.
    pub(crate) fn of_data(work: &str) -> impl Fn(u64) + use<> {
        let progress = RefCell::new(Self::of(format!("{work} the data")));
        move |bytes| progress.borrow_mut().add(bytes)
    }

    fn of(work: String) -> Self {
        let clock = SystemClock::new();
        Self { work, done: Room::default(), reported_at: clock.now().monotonic, clock }
    }

    /// Counts a file of this size.
    pub(crate) fn add(&mut self, bytes: u64) {
        self.done.add(Room::of_file(bytes));
        let now = self.clock.now().monotonic;
        if now.millis_since(self.reported_at) >= FILE_PROGRESS_MS {
            self.reported_at = now;
            report(format!("{}: {} so far", self.work, self.done));
        }
    }
}

impl Losses {
    pub(crate) fn add(&mut self, name: impl ToString) {
        self.count += 1;
        if self.names.len() < LOST_FILES_NAMED_MAX {
            self.names.push(name.to_string());
        }
    }

    /// Returns `None`, and adds the error, if `store` has failed only for this file. So one file holds up no other.
    pub(crate) fn unless_refused<T>(
        &mut self,
        result: Result<T>,
        store: &BlockingStore,
    ) -> Result<Option<T>> {
        match result {
            Err(error) if store.fails_for_one(&error) => {
                self.add(format!("{error:#}"));
                Ok(None)
            }
            result => result.map(Some),
        }
    }

    /// Returns the first names as an indented list, which begins with a line break.
    #[must_use]
    pub fn list(&self) -> String {
        listed_of(&self.names, self.count)
    }
}

/// Tells the operator something at once, and not only with the result.
pub(crate) fn report(progress: String) {
    tracing::info!("{progress}");
    if let Ok(line) = serde_json::to_string(&JobProgress { progress }) {
        // The work goes on if the command was stopped.
        WATCHER.with_borrow_mut(|watcher| watcher.take_if(|stream| writeln!(stream, "{line}").is_err()));
    }
}
