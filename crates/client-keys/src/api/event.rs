//! Events about end-to-end encryption.

use iris_client_base::{MessageNumber, QueryNumber};
use iris_e2ee::RecoveryKey;
use iris_types::{ConversationId, DeviceId, InboxMessage, KeyEventNumber, Refusal, Seq, Target, UserId};

use super::{Contact, ConversationEncryption, EncryptionStatus, FirstKey, KeyChange, OwnDevice, Trust};

/// All that [`crate::Keys`] tells the application. The client core has an event of the same name for each, and describes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeysEvent {
    Encryption(EncryptionEvent),
    Done { query: QueryNumber },
    QueryFailed { query: QueryNumber, refusal: Refusal },
    Refused(Refusal),
    CannotRead { with: Target, users: Vec<UserId>, is_encrypted: bool },
    Reach { number: MessageNumber, with: Target, without_keys: Vec<UserId>, first_keys: Vec<FirstKey> },
    FirstKeys { query: QueryNumber, with: Target, first_keys: Vec<FirstKey> },
    KeysChanged { with: Target, changes: Vec<KeyChange> },
}

/// Number of an [`EncryptionEvent::Decrypted`]. Later events have greater numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DecryptedNumber(pub u64);

/// Event about encryption. Only `Decrypted` is delivered again after a restart, and `Alarm` if the application asks for that.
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
    #[error(
        "the server has given two different lists of {user}'s devices, and Iris keeps the first: tell your administrator"
    )]
    DeviceListForked { user: UserId },
    /// The stored device list stays in use.
    #[error(
        "the server has an outdated list of {user}'s devices: nothing needs doing if it was just restored, otherwise tell your administrator"
    )]
    DeviceListCut { user: UserId },
    /// The key event has no effect.
    #[error(
        "a change in the name of {author} to who can read this chat was not valid, and Iris has ignored it: nothing needs doing"
    )]
    InvalidKeyEvent { conversation: ConversationId, number: KeyEventNumber, author: UserId },
    /// The message has the kind `REJECTED`.
    #[error("a message in the name of {from} is forged, and Iris has hidden it: tell your administrator")]
    ForgedMessage { conversation: ConversationId, seq: Seq, from: UserId },
    /// The message has the kind `REJECTED`.
    #[error(
        "a message in the name of {from} came without encryption, so anybody may have written it, and Iris has hidden it: tell your administrator"
    )]
    PlainText { conversation: ConversationId, seq: Seq, from: UserId },
    #[error(
        "the server has shown you and {from} different messages in this chat: check important ones with them, and tell your administrator"
    )]
    TranscriptMismatch { conversation: ConversationId, seq: Seq, from: UserId },
    /// The user gets no keys without [`super::EncryptionQuery::Admit`].
    #[error("the server lists {user} in this group, but no member has let them in, so they cannot read it")]
    NotAdmitted { conversation: ConversationId, user: UserId },
}

/// Reason why a message cannot be encrypted yet. `Display` gives a sentence for the user.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WaitReason {
    /// If `user` is this device's own, the server cannot encrypt: see [`Self::is_old_server`].
    #[error(
        "{user} has no device that can read encrypted messages yet: yours is sent by itself once there is one"
    )]
    NoKeys { user: UserId },
    #[error(
        "{user} has started over on a new device, or somebody poses as them: ask them, and your message is sent when you accept that"
    )]
    IdentityChanged { user: UserId },
    #[error("this device is not approved yet: your message is sent once you have approved it")]
    NotApproved,
    #[error("no member has let you into this group yet: ask one to admit you, and your message is then sent")]
    NotAdmitted,
    /// [`super::ConversationEncryption::unconfirmed`] has all such users.
    #[error("your message waits until you confirm that {user} and the other members belong in this group")]
    Unconfirmed { user: UserId },
}

/// Reason why a query about encryption has failed. `Display` gives a sentence for the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum EncryptionFailure {
    #[error("no new device shows this code: compare it with the one on that device's screen")]
    WrongCode,
    #[error("this is not your recovery key: check what you have typed")]
    WrongRecoveryKey,
    #[error("you have no recovery key: approve this device on one that you already use, or start over")]
    NoRecoveryKey,
    #[error("you have a recovery key already: give that key to replace it")]
    HasRecoveryKey,
    #[error(
        "this device is not approved yet: approve it on one that you already use, or with your recovery key"
    )]
    NotApproved,
    #[error("no device of that name is waiting for approval")]
    NoSuchDevice,
    #[error("you have too many devices: remove one that you no longer use")]
    TooManyDevices,
    #[error(
        "your list of devices is full or does not match the server's, so it cannot be changed: start over on this device"
    )]
    DeviceListUnusable,
    #[error(
        "this person has no device that can read encrypted messages yet: try again when they have signed in"
    )]
    NoKeys,
    #[error(
        "this person has started over on a new device, or somebody poses as them: compare or accept their new safety number first"
    )]
    SafetyNumberChanged,
    #[error("this chat is encrypted, and that cannot be turned off")]
    AlreadyEncrypted,
    #[error("this person is not in the group: add them first")]
    NotMember,
    #[error("this device cannot write in this chat yet: try again when another member has been online")]
    KeysUnavailable,
    #[error("you have yet to confirm who belongs in this group: look at its members and admit them first")]
    Unconfirmed,
    #[error(
        "you do not have the messages that this person lacks: ask somebody who has been in this chat longer"
    )]
    NoEarlierKeys,
}

impl EncryptionFailure {
    /// Returns the name that this failure has in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::WrongCode => "wrong_code",
            Self::WrongRecoveryKey => "wrong_recovery_key",
            Self::NoRecoveryKey => "no_recovery_key",
            Self::HasRecoveryKey => "has_recovery_key",
            Self::NotApproved => "not_approved",
            Self::NoSuchDevice => "no_such_device",
            Self::TooManyDevices => "too_many_devices",
            Self::DeviceListUnusable => "device_list_unusable",
            Self::NoKeys => "no_keys",
            Self::SafetyNumberChanged => "safety_number_changed",
            Self::AlreadyEncrypted => "already_encrypted",
            Self::NotMember => "not_member",
            Self::KeysUnavailable => "keys_unavailable",
            Self::Unconfirmed => "unconfirmed",
            Self::NoEarlierKeys => "no_earlier_keys",
        }
    }
}
