//! The state of encryption of this device, of the user's other devices, of contacts and of conversations.

use std::fmt;

use iris_types::{DeviceId, DeviceSummary, Seq, Target, Timestamp, UserId};

/// Ability of this device to encrypt and decrypt. Unless it is `Ready`, messages wait in the outbox and at the server.
#[derive(Clone, PartialEq, Eq)]
pub enum EncryptionStatus {
    /// The device has yet to read or to create the user's device list.
    SettingUp,
    /// The user has a device list without this device. The ways in are `code`, typed on one of the `approvers`, the
    /// recovery key, and an identity reset. The code is a secret that must not pass through the server.
    WaitingForApproval {
        code: String,
        approvers: Vec<DeviceId>,
        has_recovery_key: bool,
    },
    Ready {
        has_recovery_key: bool,
    },
    /// The device was in the device list, and no longer is. It stays so until the user asks for approval, uses the
    /// recovery key, or resets the identity. If `is_identity_reset` is set and the user has not reset it, somebody
    /// else has the account, and only another reset is safe.
    Removed {
        is_identity_reset: bool,
    },
}

/// Leaves out the approval code.
impl fmt::Debug for EncryptionStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SettingUp => f.write_str("SettingUp"),
            Self::WaitingForApproval { approvers, has_recovery_key, .. } => {
                write!(
                    f,
                    "WaitingForApproval {{ approvers: {approvers:?}, has_recovery_key: {has_recovery_key} }}"
                )
            }
            Self::Ready { has_recovery_key } => write!(f, "Ready {{ has_recovery_key: {has_recovery_key} }}"),
            Self::Removed { is_identity_reset } => {
                write!(f, "Removed {{ is_identity_reset: {is_identity_reset} }}")
            }
        }
    }
}

/// One of the user's devices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnDevice {
    pub device: DeviceId,
    pub state: DeviceState,
    /// Label and logins, as the server tells them. `None` if the server has ended the device's session.
    pub session: Option<DeviceSummary>,
}

/// Relation of one of the user's devices to the device list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeviceState {
    Approved,
    AsksForApproval,
    /// The device has signed in and does not ask for approval, for example because it does not encrypt.
    WithoutKeys,
}

/// The keys of another user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contact {
    pub user: UserId,
    /// 12 groups of five digits, separated by spaces. Both users see the same.
    pub safety_number: String,
    pub trust: Trust,
    pub devices: Vec<DeviceId>,
}

/// Certainty that a contact's device list is the right one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trust {
    NotCompared,
    /// The user has compared the safety number, on any device.
    Compared,
    /// The contact has a new identity that the user has not accepted. If `blocks_sending` is set, messages wait for that.
    Changed {
        blocks_sending: bool,
    },
}

/// The state of encryption of a conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConversationEncryption {
    pub with: Target,
    /// `seq` from which messages are encrypted. `None` if the conversation has no MLS group yet.
    pub encrypted_from: Option<Seq>,
    /// `true` if the user has chosen to write plain text here.
    pub allows_plain_text: bool,
    /// Members who have no device that can decrypt.
    pub without_keys: Vec<UserId>,
    /// Users in the server's roster whom no member has admitted. They get no keys.
    pub not_admitted: Vec<UserId>,
    /// Readers for whom messages wait until [`super::EncryptionQuery::Admit`]: all others before a strict device first writes,
    /// and those whom the chat or the last roster has shown as not being members. Applications show them among the members.
    pub unconfirmed: Vec<UserId>,
    /// The other user in whose signed list this device has first seen the group's members.
    pub confirmed_by: Option<UserId>,
    /// Number of received messages that wait for their keys.
    pub undecrypted: u64,
}

/// A member who has not signed in yet, and for whom messages are encrypted to an invitation key. Whoever has invited the
/// member or runs the server may be able to read them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct FirstKey {
    pub user: UserId,
    /// `true` if the server says that it has the key's secret. Nothing proves the opposite.
    pub is_held_by_server: bool,
}

impl FirstKey {
    #[must_use]
    pub const fn new(user: UserId, is_held_by_server: bool) -> Self {
        Self { user, is_held_by_server }
    }
}

/// The place of the line that says that a user's keys have changed. It stands before the first message that is later than both
/// `after` and `at`, or else at the end.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyChange {
    /// A member, a former member, or this device's own user.
    pub user: UserId,
    pub at: Timestamp,
    pub after: Seq,
    /// `true` if the new keys lack earlier messages that the user had. This and the following are set on a user's last change.
    pub is_past_closed: bool,
    /// `true` if this device's user can give such messages back, by [`super::EncryptionQuery::Agree`].
    pub can_agree: bool,
    /// The users whom the new keys have added. They lack the same messages, and an agreement covers them.
    pub added: Vec<UserId>,
    /// The member who has given earlier messages back.
    pub agreed_by: Option<UserId>,
    /// The messages behind this one and up to `after` have never reached the user, whatever later receipts say.
    pub undelivered_after: Option<Seq>,
}

impl KeyChange {
    #[must_use]
    pub const fn new(user: UserId, at: Timestamp, after: Seq) -> Self {
        Self {
            user,
            at,
            after,
            is_past_closed: false,
            can_agree: false,
            added: Vec::new(),
            agreed_by: None,
            undelivered_after: None,
        }
    }
}
