//! Queries about end-to-end encryption.

use std::fmt;

use iris_e2ee::RecoveryKey;
use iris_types::{ConversationId, DeviceId, Target, Timestamp, UserId};

/// A query about encryption. It ends with the event that its variant names, or else with the event `Done`.
/// It fails with [`crate::EncryptionEvent::Failed`], or with the event `QueryFailed` if the server refuses it.
#[derive(Clone, PartialEq, Eq)]
pub enum EncryptionQuery {
    /// Ends with [`crate::EncryptionEvent::Summary`], also without a connection.
    Summary,
    /// Requests the user's devices, including those that ask for approval. Ends with [`crate::EncryptionEvent::Devices`].
    Devices,
    /// Adds the device that shows `code` to the device list, and gives it the key backup. The user has to type the code.
    /// It must never come from a link.
    Approve { code: String },
    /// Revokes a device that asks for approval.
    Refuse { device: DeviceId },
    /// Revokes a device and removes it from the device list. `is_lost` says that somebody else may have its keys.
    /// A plain `RevokeDevice` does the same with `false`. A device signs out by removing itself, and
    /// the event `Stopped` can then take the place of the answer.
    RemoveDevice { device: DeviceId, is_lost: bool },
    /// Removes a lost device that the user had for sure until `since`. Only what it has sent from then on is marked. A time in
    /// the future marks everything.
    RemoveLostDevice { device: DeviceId, since: Timestamp },
    /// Makes a recovery key. If the user has one, only that key, as `current`, can replace it. Ends with
    /// [`crate::EncryptionEvent::RecoveryKey`].
    CreateRecoveryKey { current: Option<RecoveryKey> },
    /// Approves this device with the recovery key.
    Recover { key: RecoveryKey },
    /// Lets a device with the status [`crate::EncryptionStatus::Removed`] ask for approval again.
    RequestApproval,
    /// Begins a new device list with only this device. Safety numbers change, contacts are told, and the user's other
    /// devices need approval again. A device that was not approved cannot decrypt earlier messages afterwards.
    ResetIdentity,
    /// Requests the safety number and the devices of a user. Ends with [`crate::EncryptionEvent::Contact`].
    Contact { user: UserId },
    /// Records for all of the user's devices that the safety number was compared, or withdraws that. `safety_number` is
    /// the one that the user has seen, so that an identity that has changed meanwhile is not marked.
    SetCompared { user: UserId, safety_number: String, is_compared: bool },
    /// Accepts a contact's new identity, so that waiting messages are sent.
    AcceptIdentity { user: UserId },
    /// Ends with [`crate::EncryptionEvent::Conversation`].
    Conversation { with: Target },
    /// Stores the user's choice to write plain text in a conversation that is not encrypted, or withdraws it. Withdrawing
    /// also lets a group's encryption begin although some members cannot read it: see the event `CannotRead`.
    AllowPlainText { with: Target, is_allowed: bool },
    /// Lets a user into the MLS group who is in the server's roster, but whom no member has admitted. For an unconfirmed
    /// user, it confirms all whom the last answer to [`Self::Conversation`] has listed as such.
    Admit { group: ConversationId, user: UserId },
    /// Gives the earlier messages of a conversation back to a member who has started over, and to those whom that member has
    /// added since. Whoever has a recovery link can start over, so only a person who has made sure may ask for this.
    Agree { with: Target, user: UserId },
}

/// Writes only the name, because some fields are secrets.
impl fmt::Debug for EncryptionQuery {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Summary => "Summary",
            Self::Devices => "Devices",
            Self::Approve { .. } => "Approve",
            Self::Refuse { .. } => "Refuse",
            Self::RemoveDevice { .. } => "RemoveDevice",
            Self::RemoveLostDevice { .. } => "RemoveLostDevice",
            Self::CreateRecoveryKey { .. } => "CreateRecoveryKey",
            Self::Recover { .. } => "Recover",
            Self::RequestApproval => "RequestApproval",
            Self::ResetIdentity => "ResetIdentity",
            Self::Contact { .. } => "Contact",
            Self::SetCompared { .. } => "SetCompared",
            Self::AcceptIdentity { .. } => "AcceptIdentity",
            Self::Conversation { .. } => "Conversation",
            Self::AllowPlainText { .. } => "AllowPlainText",
            Self::Admit { .. } => "Admit",
            Self::Agree { .. } => "Agree",
        })
    }
}
