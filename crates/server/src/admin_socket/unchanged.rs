//! The error by which the audit log knows that a command was refused.

use iris_admin::audit;
use iris_worker::account::{AccountRefusal, Outcome};

/// Error of a command that has certainly changed nothing. After any other error the outcome is unknown.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(super) struct Unchanged(pub(super) String);

/// Returns the outcome of a command that has failed with `error`.
pub(super) fn outcome_of(error: &anyhow::Error) -> Outcome {
    if error.is::<Unchanged>() { Outcome::Refused } else { Outcome::Unknown }
}

/// Returns the error with this `text` for a command whose only change was refused.
pub(super) fn refused(refusal: AccountRefusal, text: String) -> anyhow::Error {
    match refusal {
        AccountRefusal::Other(refusal) if audit::outcome_of(refusal.code) == Outcome::Unknown => {
            anyhow::Error::msg(text)
        }
        _ => Unchanged(text).into(),
    }
}
