//! Errors of a conversion.

use std::path::PathBuf;

use iris_store::StoreError;
use iris_store_local::{DiskError, OpenError};
use iris_types::RunName;
use iris_vnode::Malformed;

/// Reason for which a conversion has stopped. The second line of each text says what to do.
#[derive(Debug, thiserror::Error)]
pub enum ConversionError {
    #[error("another process uses the directory\n  stop the server of 0.1 first")]
    InUse,
    #[error(
        "the data are damaged: {0}\n  nothing was changed: put the file back from a copy; `iris doctor --verify` of 0.1 \
         lists all damage"
    )]
    Damaged(String),
    #[error(
        "a log was cut with `iris admin quarantine`, and no server has started since\n  nothing was changed: start and \
         stop 0.1 once with one worker, which repairs what depends on that log"
    )]
    CutLog,
    #[error(
        "the run {0} is in the quarantine, and has state of users and conversations: without it revoked tokens could be \
         valid again, and messages could get numbers that were used before\n  nothing was changed: put an intact copy of \
         its file into the directory `runs`, or go on with 0.1"
    )]
    StateLost(RunName),
    #[error(
        "the disk has too little free space\n  nothing was changed: make room for a second copy of the directory `runs`, \
         beside `reserve_bytes`"
    )]
    NoSpace,
    #[error(
        "{} is a link or on another disk, so it cannot be moved\n  nothing was changed: put its files into a plain \
         directory of that name",
        .0.display()
    )]
    NotMovable(PathBuf),
    #[error(
        "another program has made {} while the conversion was interrupted\n  move it out of the data directory, and \
         start again",
        .0.display()
    )]
    InTheWay(PathBuf),
    #[error(
        "the new files differ from what was written: {0}\n  nothing was changed: check the disk, and start again"
    )]
    Mismatch(String),
    #[error("{0}\n  nothing is lost: the next start tries again")]
    Io(String),
}

impl From<Malformed> for ConversionError {
    fn from(error: Malformed) -> Self {
        Self::Damaged(error.to_string())
    }
}

impl From<DiskError> for ConversionError {
    fn from(error: DiskError) -> Self {
        match error {
            DiskError::Locked => Self::InUse,
            DiskError::NoSpace => Self::NoSpace,
            error => Self::Io(error.to_string()),
        }
    }
}

impl From<StoreError> for ConversionError {
    fn from(error: StoreError) -> Self {
        match error {
            StoreError::NoSpace => Self::NoSpace,
            StoreError::Corrupt { what } => Self::Damaged(what),
            StoreError::NoSuchLog(_) | StoreError::NoSuchPosition { .. } => Self::Damaged(error.to_string()),
            error => Self::Io(error.to_string()),
        }
    }
}

impl From<OpenError> for ConversionError {
    fn from(error: OpenError) -> Self {
        match error {
            OpenError::Locked => Self::InUse,
            // The engine passes on only the text of a disk's error.
            OpenError::Disk(text) if text == DiskError::NoSpace.to_string() => Self::NoSpace,
            OpenError::Disk(text) => Self::Io(text),
            OpenError::Refused(finding) => Self::Damaged(finding.to_string()),
        }
    }
}
