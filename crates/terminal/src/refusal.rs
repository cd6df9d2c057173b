//! The words for a refusal of the server.

use iris_types::{ErrorCode, Refusal};

/// Sentences for the user while the server refuses requests because of overload.
pub(crate) const SERVER_BUSY: &str = "The server is busy. Your messages will be sent.";

/// Returns the reason for a refusal as it is shown to people.
pub(crate) const fn reason(refusal: Refusal) -> &'static str {
    match refusal.code {
        ErrorCode::UnknownUser => "nobody has this user name, or its account is suspended",
        ErrorCode::EncryptionRequired => "only encrypted messages are allowed here, so start with --encrypt",
        ErrorCode::UnknownOpcode => "the server is too old for that, or its upgrade is not finished",
        code => code.name(),
    }
}
