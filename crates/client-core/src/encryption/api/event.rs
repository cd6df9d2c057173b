//! Events about end-to-end encryption.

use iris_e2ee::RecoveryKey;
use iris_types::{ConversationId, DeviceId, InboxMessage, KeyEventNumber, Seq, Target, UserId};

use super::{Contact, ConversationEncryption, EncryptionStatus, OwnDevice, Trust};
use crate::{MessageNumber, QueryNumber};

/// Number of an [`EncryptionEvent::Decrypted`]. Later events have greater numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DecryptedNumber(pub u64);

/// Event about encryption. Only `Decrypted` is delivered again after a restart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EncryptionEvent {
    /// The status of this device. Occurs at the start and after each change.
    Status(EncryptionStatus),
    /// A device has signed in as the user and asks for approval. Occurs again after a restart while it still asks.
    ApprovalRequested { device: DeviceId },
    /// The user's device list has changed, or a device no longer asks for approval.
    OwnDevicesChanged { added: Vec<DeviceId>, removed: Vec<DeviceId> },
    /// The server had only `left` one-time prekeys of this device. The client refills them by itself.
    PrekeysLow { left: u16 },
    /// A contact's device list has changed. A device with a new key is in both lists.
    ContactDevicesChanged { user: UserId, added: Vec<DeviceId>, removed: Vec<DeviceId>, trust: Trust },
    /// A contact has a new identity, and so a new safety number. If `blocks_sending` is set, messages to the contact wait
    /// for [`super::EncryptionQuery::AcceptIdentity`].
    IdentityChanged { user: UserId, blocks_sending: bool },
    /// The server or a member has done something that honest ones do not. The user has to be told.
    Alarm(Alarm),
    /// A message stays in the outbox until the reason has passed.
    SendWaits { number: MessageNumber, to: Target, reason: WaitReason },
    /// The messages of a conversation are encrypted from the `seq` `from` on, for good.
    Encrypted { conversation: ConversationId, with: Target, from: Seq },
    /// This device has first seen the members of a group in a list that `by` has signed, and takes that list on trust.
    MembersConfirmed { group: ConversationId, by: UserId },
    /// A message that was delivered with the kind `ENCRYPTED` or `NO_KEY` now has its final body, which has replaced the other in the
    /// local database. The application gets the event until it reports it as processed.
    Decrypted { number: DecryptedNumber, message: InboxMessage },
    /// Answer to [`super::EncryptionQuery::Summary`]. `undecrypted` counts the received messages that wait for their keys.
    Summary { query: QueryNumber, status: EncryptionStatus, undecrypted: u64 },
    /// Answer to [`super::EncryptionQuery::Devices`], ascending by name.
    Devices { query: QueryNumber, items: Vec<OwnDevice> },
    /// Answer to [`super::EncryptionQuery::CreateRecoveryKey`]. The user has to write the key down, because no device
    /// keeps it.
    RecoveryKey { query: QueryNumber, key: RecoveryKey },
    /// Answer to [`super::EncryptionQuery::Contact`].
    Contact { query: QueryNumber, contact: Contact },
    /// Answer to [`super::EncryptionQuery::Conversation`].
    Conversation { query: QueryNumber, state: ConversationEncryption },
    /// A query has failed. It can also be a query that creates or changes a group.
    Failed { query: QueryNumber, failure: EncryptionFailure },
}

impl EncryptionEvent {
    /// Returns the number of the query that ends with this event, `None` for other events.
    #[must_use]
    pub const fn answers(&self) -> Option<QueryNumber> {
        match self {
            Self::Summary { query, .. }
            | Self::Devices { query, .. }
            | Self::RecoveryKey { query, .. }
            | Self::Contact { query, .. }
            | Self::Conversation { query, .. }
            | Self::Failed { query, .. } => Some(*query),
            _ => None,
        }
    }
}

/// Sign of an attack. `Display` gives a sentence for the user.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Alarm {
    /// The stored device list stays in use.
    #[error("the server shows a list of {user}'s devices that contradicts the known one")]
    DeviceListForked { user: UserId },
    /// The stored device list stays in use.
    #[error(
        "the server shows an outdated list of {user}'s devices: it was restored from a backup, or hides a change"
    )]
    DeviceListCut { user: UserId },
    /// The key event has no effect.
    #[error("the server or {author} has tried an invalid change of the conversation's keys")]
    InvalidKeyEvent { conversation: ConversationId, number: KeyEventNumber, author: UserId },
    /// The message has the kind `REJECTED`.
    #[error("a message in the name of {from} is forged")]
    ForgedMessage { conversation: ConversationId, seq: Seq, from: UserId },
    /// The message has the kind `REJECTED`.
    #[error("a message in the name of {from} is not encrypted, although the conversation is")]
    PlainText { conversation: ConversationId, seq: Seq, from: UserId },
    #[error("the server has shown you and {from} different conversations")]
    TranscriptMismatch { conversation: ConversationId, seq: Seq, from: UserId },
    /// The user gets no keys without [`super::EncryptionQuery::Admit`].
    #[error("the server lists {user} as a member, but no member has admitted them")]
    NotAdmitted { conversation: ConversationId, user: UserId },
}

/// Reason why a message cannot be encrypted yet. `Display` gives a sentence for the user.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WaitReason {
    /// If `user` is this device's own, the server cannot encrypt: see [`Self::is_old_server`].
    #[error("{user} has no device that can decrypt yet: the message is sent when there is one")]
    NoKeys { user: UserId },
    #[error("the safety number with {user} has changed: the message is sent when you accept that")]
    IdentityChanged { user: UserId },
    #[error("this device is not approved: the message is sent when it is")]
    NotApproved,
    #[error("no member has admitted you to the group's keys: the message is sent when one does")]
    NotAdmitted,
    /// [`super::ConversationEncryption::unconfirmed`] has all such users.
    #[error(
        "this device cannot verify that {user} belongs to the group: the message is sent when you admit them"
    )]
    Unconfirmed { user: UserId },
}

/// Reason why a query about encryption has failed. `Display` gives a sentence for the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum EncryptionFailure {
    #[error("no device that asks for approval has this code: compare it with the one on the new device")]
    WrongCode,
    #[error("this is not the account's recovery key: check what was typed")]
    WrongRecoveryKey,
    #[error("the account has no recovery key: approve this device on another one, or reset the identity")]
    NoRecoveryKey,
    #[error("the account has a recovery key, and only that key can replace it")]
    HasRecoveryKey,
    #[error("this device is not approved: approve it on another one, or use the recovery key")]
    NotApproved,
    #[error("no such device asks for approval")]
    NoSuchDevice,
    #[error("the account has too many devices: remove one first")]
    TooManyDevices,
    #[error("the account's device list is full, or the server shows another one: reset the identity")]
    DeviceListUnusable,
    #[error("the user has no keys yet: they have to sign in with a client that encrypts")]
    NoKeys,
    #[error("the safety number has changed: compare the new one")]
    SafetyNumberChanged,
    #[error("the conversation is encrypted, and stays so")]
    AlreadyEncrypted,
    #[error("the user is not a member of the group")]
    NotMember,
    #[error("this device does not have the conversation's keys: try again when a member has been online")]
    KeysUnavailable,
    #[error("this device cannot verify the group's members: admit the unconfirmed ones first")]
    Unconfirmed,
}
