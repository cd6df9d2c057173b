//! The states, alarms and reasons of encryption, as released.
//!
//! A newer one needs a stand-in here. It is never dropped, because a program would then miss a warning or wait without end.

use std::fmt;

use iris_client_core as core;
use iris_types::{ConversationId, DeviceId, KeyEventNumber, Seq, UserId};

use crate::mirror::{error_like, mirror};

mirror! {
    /// The released form of [`crate::event::EncryptionStatus`].
    #[derive(Clone, PartialEq, Eq)]
    pub enum EncryptionStatus {
        SettingUp,
        WaitingForApproval { code: String, approvers: Vec<DeviceId>, has_recovery_key: bool },
        Ready { has_recovery_key: bool },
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
    /// The released form of [`crate::event::Alarm`].
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Alarm {
        DeviceListForked { user: UserId },
        DeviceListCut { user: UserId },
        InvalidKeyEvent { conversation: ConversationId, number: KeyEventNumber, author: UserId },
        ForgedMessage { conversation: ConversationId, seq: Seq, from: UserId },
        PlainText { conversation: ConversationId, seq: Seq, from: UserId },
        TranscriptMismatch { conversation: ConversationId, seq: Seq, from: UserId },
        NotAdmitted { conversation: ConversationId, user: UserId },
    },
    from core::Alarm;
    into core::Alarm;
}

error_like!(Alarm, core::Alarm);

mirror! {
    /// The released form of [`crate::event::WaitReason`].
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum WaitReason {
        NoKeys { user: UserId },
        IdentityChanged { user: UserId },
        NotApproved,
        NotAdmitted,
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
    /// The released form of [`crate::event::EncryptionFailure`].
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
    },
    from core::EncryptionFailure { core::EncryptionFailure::NoEarlierKeys => Self::KeysUnavailable, };
    into core::EncryptionFailure;
}

error_like!(EncryptionFailure, core::EncryptionFailure);
