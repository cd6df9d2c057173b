//! The error of all operations.

use std::error::Error;
use std::{fmt, io};

use hyper::StatusCode;

/// A failure of the store. The operation can be repeated.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{text}")]
pub struct FileStoreError {
    pub(crate) text: String,
    /// Status with which S3 has refused the request.
    pub(crate) status: Option<StatusCode>,
}

impl FileStoreError {
    /// Returns `true` if a disk cannot read what it has stored, as with a bad sector.
    #[must_use]
    pub fn is_damage(&self) -> bool {
        const EIO: i32 = 5;
        self.text == io::Error::from_raw_os_error(EIO).to_string()
    }

    pub(crate) fn new(reason: impl fmt::Display) -> Self {
        Self { text: format!("{reason:#}"), status: None }
    }
}

impl From<object_store::Error> for FileStoreError {
    /// Keeps only the cause. The library adds the object's name and a duration, so that no two failures would read the same.
    fn from(error: object_store::Error) -> Self {
        let first: &(dyn Error + 'static) = &error;
        let cause = std::iter::successors(Some(first), |cause| (*cause).source()).find_map(|cause| {
            cause.downcast_ref::<Self>().cloned().or_else(|| cause.downcast_ref::<io::Error>().map(Self::new))
        });
        cause.unwrap_or_else(|| Self::new(error))
    }
}
