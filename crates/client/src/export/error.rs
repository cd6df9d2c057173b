//! The reasons for which an export fails.

use std::io;
use std::path::{Path, PathBuf};

use iris_client_export::Error;

use crate::{ClientError, TransferError};

/// Reason why an export has ended without a file. `Display` gives a sentence for the user.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ExportError {
    /// The disk is full, or its quota or largest file is reached.
    #[error("there is no room for the export at {}: make room, or choose another place; no message is lost", .0.display())]
    NoRoom(PathBuf),
    /// A local file exists already, or cannot be written or read.
    #[error(transparent)]
    File(TransferError),
    /// The chats cannot be read, because of the error with this name, such as `unknown_conversation`.
    #[error("the chats cannot be read: {}", .0.replace('_', " "))]
    Refused(String),
    #[error("the server was restored from a backup meanwhile: export again")]
    Restored,
    #[error(transparent)]
    Client(#[from] ClientError),
    #[error("the export has ended before")]
    Ended,
    #[error("the export broke off because of a defect")]
    Defect,
}

impl ExportError {
    /// Returns the name by which programs and translations know the error.
    #[must_use]
    pub fn name(&self) -> &str {
        match self {
            Self::NoRoom(_) => "no_room",
            Self::File(error) => error.name(),
            Self::Refused(name) => name,
            Self::Restored => "restored",
            Self::Client(ClientError::Closed) | Self::Ended => "closed",
            Self::Client(_) => "busy",
            Self::Defect => "defect",
        }
    }

    fn is_lack_of_room(error: &io::Error) -> bool {
        use io::ErrorKind::{FileTooLarge, QuotaExceeded, StorageFull};
        matches!(error.kind(), StorageFull | QuotaExceeded | FileTooLarge)
    }

    fn folder_of(path: &Path) -> PathBuf {
        path.parent().unwrap_or(path).to_owned()
    }
}

impl From<TransferError> for ExportError {
    fn from(error: TransferError) -> Self {
        match error {
            TransferError::Unwritable { path, error } if Self::is_lack_of_room(&error) => {
                Self::NoRoom(Self::folder_of(&path))
            }
            error => Self::File(error),
        }
    }
}

impl From<Error<Self>> for ExportError {
    fn from(error: Error<Self>) -> Self {
        match error {
            Error::Device(error) => error,
            Error::Refused(name) => Self::Refused(name),
            Error::Restored => Self::Restored,
            Error::Format(_) => Self::Defect,
        }
    }
}
