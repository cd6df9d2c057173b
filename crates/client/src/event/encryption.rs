//! The states, alarms and reasons that events about encryption carry.

use std::fmt;

use iris_client_core as core;
use iris_types::{ConversationId, DeviceId, KeyEventNumber, Seq, UserId};

use crate::mirror::{error_like, mirror};

mirror! {
    /// Ability of this device to encrypt and decrypt. Unless it is `Ready`, messages wait in the outbox and
    /// at the server.
    #[derive(Clone, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum EncryptionStatus {
        /// The device has yet to read or to create the user's device list.
        SettingUp,
        /// The user has a device list without this device. The ways in are `code`, typed on one of the
        /// `approvers`, the recovery key, and an identity reset. The code is a secret that must not pass
        /// through the server.
        #[non_exhaustive]
        WaitingForApproval { code: String, approvers: Vec<DeviceId>, has_recovery_key: bool },
        #[non_exhaustive]
        Ready { has_recovery_key: bool },
        /// The device was in the device list, and no longer is. It stays so until the user asks for approval,
        /// uses the recovery key, or resets the identity. If `is_identity_reset` is set and the user has not
        /// reset it, somebody else has the account, and only another reset is safe.
        #[non_exhaustive]
        Removed { is_identity_reset: bool },
    },
    from core::EncryptionStatus;
    into core::EncryptionStatus;
}

/// Leaves out the approval code.
impl fmt::Debug for EncryptionStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        core::EncryptionStatus::from(self.clone()).fmt(f)
    }
}

mirror! {
    /// Sign of an attack. `Display` gives a sentence for the user.
    #[derive(Clone, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum Alarm {
        /// The stored device list stays in use.
        #[non_exhaustive]
        DeviceListForked { user: UserId },
        /// The stored device list stays in use.
        #[non_exhaustive]
        DeviceListCut { user: UserId },
        /// The key event has no effect.
        #[non_exhaustive]
        InvalidKeyEvent { conversation: ConversationId, number: KeyEventNumber, author: UserId },
        /// The message has the kind `REJECTED`.
        #[non_exhaustive]
        ForgedMessage { conversation: ConversationId, seq: Seq, from: UserId },
        /// The message has the kind `REJECTED`.
        #[non_exhaustive]
        PlainText { conversation: ConversationId, seq: Seq, from: UserId },
        #[non_exhaustive]
        TranscriptMismatch { conversation: ConversationId, seq: Seq, from: UserId },
        /// The user gets no keys without [`crate::EncryptionQuery::Admit`].
        #[non_exhaustive]
        NotAdmitted { conversation: ConversationId, user: UserId },
    },
    from core::Alarm;
    into core::Alarm;
}

error_like!(Alarm, core::Alarm);

mirror! {
    /// Reason why a message cannot be encrypted yet. `Display` gives a sentence for the user.
    #[derive(Clone, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum WaitReason {
        /// If `user` is this device's own, the server cannot encrypt: see [`Self::is_old_server`].
        #[non_exhaustive]
        NoKeys { user: UserId },
        #[non_exhaustive]
        IdentityChanged { user: UserId },
        NotApproved,
        NotAdmitted,
        /// [`crate::ConversationEncryption::unconfirmed`] has all such users.
        #[non_exhaustive]
        Unconfirmed { user: UserId },
    },
    from core::WaitReason;
    into core::WaitReason;
}

error_like!(WaitReason, core::WaitReason);

impl WaitReason {
    /// Returns `true` if a message of the user `me` waits because the server cannot encrypt.
    #[must_use]
    pub fn is_old_server(&self, me: &UserId) -> bool {
        core::WaitReason::from(self.clone()).is_old_server(me)
    }
}

mirror! {
    /// Reason why a query about encryption has failed. `Display` gives a sentence for the user.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum EncryptionFailure {
        WrongCode,
        WrongRecoveryKey,
        NoRecoveryKey,
        HasRecoveryKey,
        NotApproved,
        NoSuchDevice,
        TooManyDevices,
        DeviceListUnusable,
        NoKeys,
        SafetyNumberChanged,
        AlreadyEncrypted,
        NotMember,
        KeysUnavailable,
        Unconfirmed,
        NoEarlierKeys,
    },
    from core::EncryptionFailure;
    into core::EncryptionFailure;
}

error_like!(EncryptionFailure, core::EncryptionFailure);
