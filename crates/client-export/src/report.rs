//! The progress and the result of an export.

use serde::Serialize;

/// The contents of an export, and what it lacks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ExportCounts {
    pub messages: u64,
    pub files: u64,
    /// Messages that were left out, because they were sent under a chat's timer.
    pub timed: u64,
    /// Messages that this device cannot open.
    pub unreadable: u64,
    /// Files that the server no longer has, or that are damaged.
    pub missing_files: u64,
    /// Places where the server has lost or removed messages or refuses the history, and parts of the user's own data that it
    /// has not given.
    pub gaps: u64,
}

/// State of a running export.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ExportProgress {
    /// The part of `total` that is done. Both count entries of the history, also hidden ones such as edits.
    pub done: u64,
    pub total: u64,
    /// Size of the ZIP file so far.
    pub bytes: u64,
    /// `true` while the export waits for history from the server.
    pub fetching: bool,
    pub counts: ExportCounts,
}

impl ExportCounts {
    /// Returns what was counted after `earlier`.
    pub(crate) const fn since(self, earlier: Self) -> Self {
        Self {
            messages: self.messages - earlier.messages,
            files: self.files - earlier.files,
            timed: self.timed - earlier.timed,
            unreadable: self.unreadable - earlier.unreadable,
            missing_files: self.missing_files - earlier.missing_files,
            gaps: self.gaps - earlier.gaps,
        }
    }
}
