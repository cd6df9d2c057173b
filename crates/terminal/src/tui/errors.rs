//! Sentences for refusals and errors, in the user's language.

use iris_client::TransferError;
use iris_client_core::{ContentError, EncryptionFailure, Failure};
use iris_types::Refusal;

use crate::words::{find, translated};

pub(super) fn describe_refusal(refusal: Refusal) -> String {
    let id = format!("error-{}", refusal.code.name());
    find(&id, &[]).unwrap_or_else(|| translated(&id, &[], crate::refusal::reason(refusal)))
}

pub(super) fn describe_failed_send(failure: Failure) -> String {
    match failure {
        Failure::Refused(refusal) => describe_refusal(refusal),
        Failure::Content(error) => describe_content_error(error),
    }
}

pub(super) fn describe_content_error(error: ContentError) -> String {
    translated(&format!("error-{}", error.name()), &[], error)
}

pub(super) fn describe_transfer_error(error: &TransferError) -> String {
    let detail = match error {
        TransferError::Refused(refusal) => return describe_refusal((*refusal).into()),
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
        EncryptionFailure::NoEarlierKeys => "no-earlier-keys",
    };
    translated(name, &[], failure)
}
