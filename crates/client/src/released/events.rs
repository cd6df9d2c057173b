//! The events of the client core, as released. A newer event has no variant here, so no released program gets it.

use bytes::Bytes;
use iris_client_core::{
    self as core, Contact, ConversationEncryption, DecryptedNumber, HandledUpTo, MessageNumber, OwnDevice,
    QueryNumber, RecoveryKey, Trust,
};
use iris_types::{
    ConversationId, ConversationState, ConversationSummary, DeviceId, DeviceSummary, GroupReceipt,
    GroupSummary, HistoryEntry, InboxMessage, MessageId, Offset, Presence, Receipt, ReceiptPage, RosterItem,
    Seq, Settings, Target, Timestamp, Typing, UserId,
};

use super::encryption::{Alarm, EncryptionFailure, EncryptionStatus, WaitReason};
use super::errors::{ErrorCode, Refusal, SettledMessage};
use crate::mirror::mirror;

mirror! {
    /// The released form of most variants of [`crate::event::Event`], which describes them.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ClientEvent {
        Ready,
        Synced,
        Stored { number: MessageNumber },
        Queued { number: MessageNumber, to: Target, id: MessageId, reference: Option<Bytes> },
        Settled(settled: SettledMessage),
        Message { offset: Offset, message: InboxMessage },
        Receipt { offset: Offset, receipt: Receipt },
        GroupReceipt { offset: Offset, receipt: GroupReceipt },
        State { offset: Offset, state: ConversationState },
        SettingsChanged { offset: Offset, settings: Settings, at: Timestamp },
        Gap { first: Offset, last: Offset },
        ServerRestored { offset: Offset },
        HistoryPage {
            query: QueryNumber,
            conversation: ConversationId,
            with: Target,
            entries: Vec<HistoryEntry>,
        },
        HistoryEnd { query: QueryNumber, with: Target, count: u64, more: bool },
        Conversations { query: QueryNumber, items: Vec<ConversationSummary>, next: Option<ConversationId> },
        Devices { query: QueryNumber, items: Vec<DeviceSummary> },
        Done { query: QueryNumber },
        GroupCreated { query: QueryNumber, group: ConversationId },
        GroupChanged { query: QueryNumber, group: ConversationId, seq: Option<Seq> },
        Group { query: QueryNumber, group: GroupSummary },
        Roster { query: QueryNumber, group: ConversationId, items: Vec<RosterItem>, next: Option<UserId> },
        Receipts { query: QueryNumber, target: Target, seq: Seq, receipts: ReceiptPage },
        Settings { query: QueryNumber, settings: Settings },
        Presences { query: QueryNumber, items: Vec<Presence> },
        Presence(presence: Presence),
        Typing(typing: Typing),
        QueryFailed { query: QueryNumber, refusal: Refusal },
        Refused(refusal: Refusal),
        Stopped(refusal: Refusal),
        Disconnected,
    } also {
        Encryption(EncryptionEvent),
    },
    try_from core::ClientEvent;
}

impl ClientEvent {
    /// Returns the released form of an event of the client core, or that event itself if it has none.
    #[allow(clippy::result_large_err, reason = "the error is the argument")]
    pub(super) fn of(event: core::ClientEvent) -> Result<Self, core::ClientEvent> {
        match event {
            core::ClientEvent::Encryption(event) => {
                event.try_into().map(Self::Encryption).map_err(core::ClientEvent::Encryption)
            }
            event => event.try_into(),
        }
    }

    /// Returns the number of the query that ends with this event, `None` for other events.
    #[must_use]
    pub const fn answers(&self) -> Option<QueryNumber> {
        match self {
            Self::HistoryEnd { query, .. }
            | Self::Conversations { query, .. }
            | Self::Devices { query, .. }
            | Self::Done { query }
            | Self::GroupCreated { query, .. }
            | Self::GroupChanged { query, .. }
            | Self::Group { query, .. }
            | Self::Roster { query, .. }
            | Self::Receipts { query, .. }
            | Self::Settings { query, .. }
            | Self::Presences { query, .. }
            | Self::QueryFailed { query, .. } => Some(*query),
            Self::Encryption(event) => event.answers(),
            _ => None,
        }
    }

    /// Returns `true` for the [`Self::Refused`] with `unknown_opcode`, which stands for [`crate::event::Event::OldServer`].
    #[must_use]
    pub const fn is_old_server(&self) -> bool {
        matches!(self, Self::Refused(Refusal { code: ErrorCode::UnknownOpcode, .. }))
    }

    /// Returns the value for [`crate::Events::handled`], `None` if the event needs no confirmation.
    #[must_use]
    pub const fn mark(&self) -> Option<HandledUpTo> {
        match self {
            Self::Message { offset, .. }
            | Self::Receipt { offset, .. }
            | Self::GroupReceipt { offset, .. }
            | Self::State { offset, .. }
            | Self::SettingsChanged { offset, .. } => Some(HandledUpTo::Entries(*offset)),
            Self::Gap { last: offset, .. } | Self::ServerRestored { offset } => {
                Some(HandledUpTo::Entries(*offset))
            }
            Self::Settled(settled) => Some(HandledUpTo::Send(settled.number)),
            Self::HistoryPage { query, .. } => Some(HandledUpTo::Query(*query)),
            Self::Encryption(EncryptionEvent::Decrypted { number, .. }) => {
                Some(HandledUpTo::Decrypted(*number))
            }
            _ => None,
        }
    }
}

mirror! {
    /// The released form of the variants of [`crate::event::Event`] that are about encryption.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum EncryptionEvent {
        Status(status: EncryptionStatus),
        ApprovalRequested { device: DeviceId },
        OwnDevicesChanged { added: Vec<DeviceId>, removed: Vec<DeviceId> },
        PrekeysLow { left: u16 },
        ContactDevicesChanged { user: UserId, added: Vec<DeviceId>, removed: Vec<DeviceId>, trust: Trust },
        IdentityChanged { user: UserId, blocks_sending: bool },
        Alarm(alarm: Alarm),
        SendWaits { number: MessageNumber, to: Target, reason: WaitReason },
        Encrypted { conversation: ConversationId, with: Target, from: Seq },
        MembersConfirmed { group: ConversationId, by: UserId },
        Decrypted { number: DecryptedNumber, message: InboxMessage },
        Summary { query: QueryNumber, status: EncryptionStatus, undecrypted: u64 },
        Devices { query: QueryNumber, items: Vec<OwnDevice> },
        RecoveryKey { query: QueryNumber, key: RecoveryKey },
        Contact { query: QueryNumber, contact: Contact },
        Conversation { query: QueryNumber, state: ConversationEncryption },
        Failed { query: QueryNumber, failure: EncryptionFailure },
    },
    try_from core::EncryptionEvent;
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
