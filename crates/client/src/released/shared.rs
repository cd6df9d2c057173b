//! The frozen types that the SDK still shares with the inside, because neither has needed another member.
//!
//! When the inside needs one, take the type out of this list, and give it a copy with conversions in this folder.

pub use iris_client_core::{
    Contact, ConversationEncryption, ConversationsQuery, DecryptedNumber, DeviceState, EncryptionConfig,
    HandledUpTo, HistoryQuery, IdentityChanges, InvalidRecoveryKey, MessageNumber, NewGroup, NewMessage,
    OwnDevice, QueryError, QueryNumber, RosterQuery, SendError, Trust as ContactTrust,
};
pub use iris_protocol::Versions;
pub use iris_types::{
    Audience, BodyKind, ConversationId, ConversationState, ConversationSummary, ConversationTitle,
    DeviceSummary, Durability, GroupReceipt, GroupSummary, HistoryEntry, InboxMessage, InvalidText,
    MembershipStatus, Offset, Presence, PresenceState, PresenceTarget, Preview, Receipt, ReceiptMarkers,
    ReceiptPage, Role, RosterItem, Seq, Settings, SettingsChange, Target, Timestamp, Typing,
};
