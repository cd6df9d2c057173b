//! Names of the events.

use std::fmt;

use crate::Event;

macro_rules! names {
    ($($variant:ident $name:literal,)*) => {
        impl Event {
            /// Names of all events.
            pub const NAMES: &'static [&'static str] = &[$($name,)*];

            #[must_use]
            pub const fn name(&self) -> &'static str {
                match self { $(Self::$variant { .. } => $name,)* }
            }
        }
    };
}

names! {
    Ready "ready",
    Synced "synced",
    Sent "sent",
    Accepted "accepted",
    Queued "queued",
    Message "message",
    Member "member",
    HistoryEnd "history_end",
    Conversations "conversations",
    Conversation "conversation",
    Receipt "receipt",
    GroupReceipt "group_receipt",
    Receipts "receipts",
    Group "group",
    Roster "roster",
    Presence "presence",
    Typing "typing",
    Settings "settings",
    Devices "devices",
    Done "done",
    Gap "gap",
    Restored "restored",
    Lost "lost",
    BroughtBack "brought_back",
    LossEnded "loss_ended",
    Repeated "repeated",
    Losses "losses",
    Error "error",
    Disconnected "disconnected",
    Load "load",
    Encryption "encryption",
    ApprovalRequested "approval_requested",
    DevicesChanged "devices_changed",
    DeviceKeys "device_keys",
    PrekeysLow "prekeys_low",
    RecoveryKey "recovery_key",
    Contact "contact",
    ContactChanged "contact_changed",
    IdentityChanged "identity_changed",
    Alarm "alarm",
    SendWaits "send_waits",
    Encrypted "encrypted",
    MembersConfirmed "members_confirmed",
    KeysChanged "keys_changed",
    Strict "strict",
    Decrypted "decrypted",
    ConversationEncryption "conversation_encryption",
    CannotRead "cannot_read",
    Timeline "timeline",
    Found "found",
    Chats "chats",
    TimelineChanged "timeline_changed",
    TimelineStale "timeline_stale",
    Fetching "fetching",
    Edited "edited",
    Reaction "reaction",
    Deleted "deleted",
    Timer "timer",
    Pin "pin",
    Pins "pins",
    Notice "notice",
    WebhookAdded "webhook_added",
    WebhookRemoved "webhook_removed",
    QuietHours "quiet_hours",
    Webhooks "webhooks",
}

/// Writes only the name of the event, because logs must not contain messages.
impl fmt::Debug for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Event({})", self.name())
    }
}
