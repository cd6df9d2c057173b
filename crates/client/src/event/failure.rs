//! The reasons why a message, a query or a connection has failed.

use iris_client_core as core;
use iris_types::{ErrorCode, Refusal};

use super::EncryptionFailure;
use crate::{ContentError, HookRefusal};

/// Reason why a message, a query or a connection has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Failure {
    /// The server has refused, or would refuse. `retry_after_ms` is the time that it wants to pass before a retry, 0 if it
    /// sets none.
    #[error("{}", sentence(*code))]
    #[non_exhaustive]
    Refused { code: ErrorCode, retry_after_ms: u32 },
    /// This device cannot send a reply, file, edit, reaction, deletion or timer.
    #[error(transparent)]
    Content(ContentError),
    /// This device cannot do what a query about encryption or a change of a group asks.
    #[error(transparent)]
    Encryption(EncryptionFailure),
    /// The server does not add a webhook.
    #[error(transparent)]
    Hook(HookRefusal),
}

impl Failure {
    /// Returns the name that the failure has in JSON, for example `not_member` or `too_many_edits`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Refused { code, .. } => code.name(),
            Self::Content(error) => error.name(),
            Self::Encryption(failure) => core::EncryptionFailure::from(failure).name(),
            Self::Hook(refusal) => refusal.name(),
        }
    }
}

impl From<Refusal> for Failure {
    fn from(Refusal { code, retry_after_ms }: Refusal) -> Self {
        Self::Refused { code, retry_after_ms }
    }
}

impl From<core::Failure> for Failure {
    fn from(failure: core::Failure) -> Self {
        match failure {
            core::Failure::Refused(refusal) => refusal.into(),
            core::Failure::Content(error) => Self::Content(error.into()),
        }
    }
}

/// Returns the explanation of a code that has one, or else a sentence with its name.
fn sentence(code: ErrorCode) -> String {
    Refusal::new(code).reason().map_or_else(|| format!("the server says {code}"), str::to_owned)
}
