//! Errors of opening a store, and descriptions of damage.

use iris_store::StoreError;

use crate::DiskError;

/// Reason for which a store cannot be opened. After `Locked` and `Refused`, nothing in its directory was changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OpenError {
    #[error("another process uses the data directory")]
    Locked,
    #[error("the disk: {0}")]
    Disk(String),
    #[error("refusing to start: {0}\n  {advice}", advice = .0.advice())]
    Refused(Finding),
}

/// Damage that was found in the data directory.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{reason}: {file}, byte {offset}: {detail}")]
pub struct Finding {
    pub reason: Reason,
    /// Name of the damaged file, relative to the data directory.
    pub file: String,
    /// Byte offset of the damage, or 0 if the whole file is concerned.
    pub offset: u64,
    pub detail: String,
}

/// Kind of damage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum Reason {
    #[error("corrupt block")]
    CorruptBlock,
    #[error("corrupt frame")]
    CorruptFrame,
    #[error("gap in a log")]
    Gap,
    #[error("missing file")]
    MissingFile,
    #[error("file of another store")]
    WrongStore,
    #[error("written by a newer version")]
    TooNew,
    #[error("durable mark above the end of the log")]
    MarkAboveEnd,
    #[error("registers older than logs, runs or the mark")]
    RegistersTooOld,
    #[error("damaged run file")]
    CorruptRuns,
    #[error("damaged durable mark")]
    CorruptMark,
    #[error("unreadable file")]
    Unreadable,
}

impl Finding {
    pub(crate) fn new(reason: Reason, file: &str, offset: u64, detail: impl Into<String>) -> Self {
        Self { reason, file: file.to_owned(), offset, detail: detail.into() }
    }

    /// Returns a text that tells an operator what to do first if the server refuses to start because of this finding.
    #[must_use]
    pub const fn advice(&self) -> &'static str {
        match self.reason {
            Reason::TooNew => {
                "nothing is damaged: start the newer version of Iris that wrote the data, or restore a backup from before \
                 the upgrade"
            }
            _ => {
                "`iris doctor --verify` reads everything, lists what is damaged and says what to do about it"
            }
        }
    }

    /// Returns `true` if a faulty disk can have caused this finding in a log: a part is corrupt, missing or unreadable.
    /// The rest of the log may then still be used. Returns `false` for other findings, such as a file of another store
    /// or of a newer version.
    pub(crate) const fn is_damage(&self) -> bool {
        use Reason::{CorruptBlock, CorruptFrame, Gap, MissingFile, Unreadable};
        matches!(self.reason, CorruptBlock | CorruptFrame | Gap | MissingFile | Unreadable)
    }

    /// Turns an I/O error in `read`, the result of reading `file`, into `Ok(Err(finding))`. So the caller can report a
    /// file with a bad sector and continue with other files. Other errors are returned as `Err`, and a successful read
    /// as `Ok(Ok(value))`.
    pub(crate) fn of_read<T>(file: &str, read: Result<T, DiskError>) -> Result<Result<T, Self>, DiskError> {
        match read {
            Err(DiskError::Io(error)) => Ok(Err(Self::new(Reason::Unreadable, file, 0, error))),
            read => read.map(Ok),
        }
    }
}

impl From<DiskError> for OpenError {
    fn from(error: DiskError) -> Self {
        match error {
            DiskError::Locked => Self::Locked,
            error => Self::Disk(error.to_string()),
        }
    }
}

impl From<Finding> for OpenError {
    fn from(finding: Finding) -> Self {
        Self::Refused(finding)
    }
}

impl From<DiskError> for StoreError {
    fn from(error: DiskError) -> Self {
        match error {
            DiskError::NoSpace => Self::NoSpace,
            error => Self::Io(error.to_string()),
        }
    }
}
