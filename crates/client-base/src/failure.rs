//! The reasons why a message of the outbox is not sent.

use iris_types::{ErrorCode, Refusal};

use crate::ContentError;

/// Reason why a message has left the outbox without being sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Failure {
    /// The server has refused the message for good, or would refuse it.
    #[error(transparent)]
    Refused(#[from] Refusal),
    /// This device cannot send the message's content.
    #[error(transparent)]
    Content(#[from] ContentError),
}

impl From<ErrorCode> for Failure {
    fn from(code: ErrorCode) -> Self {
        Self::Refused(code.into())
    }
}
