//! The failures that end the loop.

use std::io;
use std::sync::Arc;

use iris_client::{ClientError, DatabaseError};

/// Error text if the client has stopped because of a defect. The panic message is on standard error.
pub const CLIENT_PANICKED: &str =
    "the client stopped because of a defect; what it had stored is there at the next start";

/// Failure that ends [`crate::run`]. A refused command is none: it is answered with the event `error`.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Client(#[from] ClientError),
    #[error("{0}")]
    Database(Arc<DatabaseError>),
    #[error("{CLIENT_PANICKED}")]
    Panicked,
    /// The [`crate::Output`] takes no more events.
    #[error(transparent)]
    Output(#[from] io::Error),
}

pub(crate) type Result<T, E = Error> = std::result::Result<T, E>;
