//! The reasons for which an upload or a download fails.

use std::io;
use std::path::{Path, PathBuf};

use iris_client_core::FileError;
use iris_types::files::FileRefusal;
use iris_types::limits::{FILE_BYTES_MAX, PICTURE_PIXELS_MAX};

use crate::event::Failure;
use crate::{ContentError, ErrorCode, Refusal};

/// Reason why a transfer has ended without success. `Display` gives a sentence for the user.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum TransferError {
    #[error("cannot read {}: {error}", path.display())]
    #[non_exhaustive]
    Unreadable { path: PathBuf, error: io::Error },
    #[error("cannot write {}: {error}", path.display())]
    #[non_exhaustive]
    Unwritable { path: PathBuf, error: io::Error },
    #[error("{} exists, and is not overwritten: choose another name, or a folder", .0.display())]
    Exists(PathBuf),
    #[error("the file is too large: at most {} MiB can be sent", FILE_BYTES_MAX >> 20)]
    TooLarge,
    #[error("the picture cannot be decoded: it can be sent as a file, with its metadata")]
    Undecodable,
    #[error(
        "the picture has more than {} megapixels: it can be sent as a file, with its metadata",
        PICTURE_PIXELS_MAX / 1_000_000
    )]
    TooManyPixels,
    #[error("the file is damaged or incomplete, and was not saved: ask its sender to send it again")]
    Damaged,
    /// The server has no room for the file, or no longer has it.
    #[error("{0}")]
    Storage(FileRefusal),
    #[error("the server says {0}")]
    Refused(Refusal),
    #[error(transparent)]
    Content(#[from] ContentError),
    #[error("the transfer was cancelled")]
    Cancelled,
    #[error("the transfer broke off because of a defect")]
    Panicked,
    #[error(
        "the picture or video may have a location that cannot be removed: it can be sent as a file, with its metadata"
    )]
    MetadataUnremovable,
    /// The server has refused with a code that is newer than [`Refusal`].
    #[error(transparent)]
    Failed(Failure),
}

impl TransferError {
    /// Returns the name by which programs and translations know the error.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Self::Unreadable { .. } => "file_unreadable",
            Self::Unwritable { .. } => "file_unwritable",
            Self::Exists(_) => "file_exists",
            Self::TooLarge => "file_too_large",
            Self::Undecodable => "picture_undecodable",
            Self::TooManyPixels => "picture_too_large",
            Self::MetadataUnremovable => "metadata_unremovable",
            Self::Damaged => "file_damaged",
            Self::Storage(refusal) => refusal.name(),
            Self::Refused(refusal) => refusal.code.name(),
            Self::Content(error) => error.name(),
            Self::Failed(failure) => failure.name(),
            Self::Cancelled => "cancelled",
            Self::Panicked => "defect",
        }
    }

    pub(crate) fn unreadable(path: &Path) -> impl Fn(io::Error) -> Self {
        move |error| Self::Unreadable { path: path.to_owned(), error }
    }

    pub(crate) fn unwritable(path: &Path) -> impl Fn(io::Error) -> Self {
        move |error| Self::Unwritable { path: path.to_owned(), error }
    }

    /// Returns the error for the refusal of a ticket.
    pub(super) fn of_refusal(refusal: iris_types::Refusal) -> Self {
        match ErrorCode::from_number(refusal.code as u16) {
            Some(ErrorCode::UnknownOpcode) => ContentError::OldServer.into(),
            Some(_) => Self::Refused(refusal.into()),
            None => Self::Failed(refusal.into()),
        }
    }

    pub(super) const fn of_file(error: FileError) -> Self {
        match error {
            FileError::TooLarge => Self::TooLarge,
            _ => Self::Damaged,
        }
    }
}
