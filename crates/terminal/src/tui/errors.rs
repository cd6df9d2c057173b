//! Sentences for refusals and errors, in the user's language.

use iris_client::{ContentError, EncryptionFailure, Refusal, TransferError};

use crate::words::{find, translated};

pub(super) fn describe_refusal(refusal: Refusal) -> String {
    let id = format!("error-{}", refusal.code.name());
    find(&id, &[]).unwrap_or_else(|| translated(&id, &[], crate::refusal::reason(refusal)))
}

/// Returns the reason why a message has failed. The client fails some by itself, under codes of the server.
pub(super) fn describe_failed_send(refusal: Refusal) -> String {
    ContentError::of_refusal(refusal).map_or_else(|| describe_refusal(refusal), describe_content_error)
}

pub(super) fn describe_content_error(error: ContentError) -> String {
    translated(&format!("error-{}", error.name()), &[], error)
}

pub(super) fn describe_transfer_error(error: &TransferError) -> String {
    let detail = match error {
        TransferError::Refused(refusal) => return describe_refusal(*refusal),
        TransferError::Unreadable { error, .. } | TransferError::Unwritable { error, .. } => {
            error.to_string()
        }
        _ => String::new(),
    };
    translated(&format!("error-{}", error.name()), &[("detail", detail)], error)
}

pub(super) fn describe_failure(failure: EncryptionFailure) -> String {
    let name = match failure {
        EncryptionFailure::WrongCode => "wrong-code",
        EncryptionFailure::WrongRecoveryKey => "wrong-recovery-key",
        EncryptionFailure::NoRecoveryKey => "no-recovery-key",
        EncryptionFailure::HasRecoveryKey => "has-recovery-key",
        EncryptionFailure::NotApproved => "not-approved",
        EncryptionFailure::NoSuchDevice => "no-such-device",
        EncryptionFailure::TooManyDevices => "too-many-devices",
        EncryptionFailure::DeviceListUnusable => "device-list-unusable",
        EncryptionFailure::NoKeys => "no-keys",
        EncryptionFailure::SafetyNumberChanged => "safety-number-changed",
        EncryptionFailure::AlreadyEncrypted => "already-encrypted",
        EncryptionFailure::NotMember => "not-member",
        EncryptionFailure::KeysUnavailable => "keys-unavailable",
        EncryptionFailure::Unconfirmed => "unconfirmed",
    };
    translated(name, &[], failure)
}
