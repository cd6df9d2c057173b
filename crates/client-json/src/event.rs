//! Events in JSON, as `docs/reference/chat-json.md` describes them: an object with one key, the name of the event.
//!
//! Times are in milliseconds since 1970 by the server's clock. Fields without a value are left out, unless the document
//! says that they are `null`.
//!
//! `typescript_tests.rs` generates the types of the TypeScript SDK from these types, their `ts` attributes and their comments.
//! A new variant becomes a notice there.

mod fields;

use serde::{Deserialize, Serialize};

use crate::encryption::{
    Alarm, CannotRead, Contact, ConversationEncryption, DeviceKeys, KeysChanged, SendWaits, Status,
    TrustFields,
};
use crate::hooks::{Webhook, WebhookChange, WebhookNotice};
use crate::losses::{BroughtBack, LossEnded, Losses, Lost, Repeated};
use crate::timeline::Pointer;
use crate::timeline::items::{
    ChatSummary, Fetching, MessageChange, SearchBatch, TimelineChanged, TimelinePage,
};

pub(crate) use fields::is_false;
pub use fields::{
    ChangeFields, Chat, Content, Conversation, Device, ErrorEvent, FlagFields, Group, GroupReceipt, Last,
    Load, Marks, Member, Message, MessageReference, NoticePreview, Presence, Reader, Receipt, RosterItem,
    Sent, SettingsFields, Summary, Taken,
};

/// An event for the application, serialised as JSON. Only the variants that a local database stores can be
/// deserialised.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "MachineEvent"))]
#[serde(rename_all = "snake_case")]
pub enum Event {
    #[serde(skip_deserializing)]
    Ready {
        user: String,
        device: String,
    },
    #[serde(skip_deserializing)]
    Synced {},
    Sent(Sent),
    /// Result of a best-effort message: the server has taken it, but it may be lost.
    Accepted(Taken),
    /// The server has the message, which waits for the region of its conversation. `sent` or `error` follows.
    #[serde(skip_deserializing)]
    Queued(Taken),
    Message(Message),
    Member(Member),
    /// The end of the answer to a `history` command. The conversation is named by `with` (the other user) or `group`
    /// (the group's id). `count` messages were returned, and `more` is `true` if further ones exist in that direction.
    #[serde(skip_deserializing)]
    HistoryEnd {
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        with: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        group: Option<String>,
        count: u64,
        more: bool,
    },
    #[serde(skip_deserializing)]
    Conversations {
        items: Vec<Summary>,
        next: Option<String>,
    },
    Conversation(Conversation),
    Receipt(Receipt),
    GroupReceipt(GroupReceipt),
    #[serde(skip_deserializing)]
    Receipts {
        conversation: String,
        seq: u64,
        delivered: u32,
        read: u32,
        /// Number of members who should have the message, without its author.
        members: u32,
        #[cfg_attr(test, ts(inline))]
        by: Vec<Reader>,
    },
    /// Answer to the command `group_create`, with only the id of the new group, or to the command `group`, with
    /// its details as well.
    #[serde(skip_deserializing)]
    Group {
        group: String,
        #[serde(flatten)]
        #[cfg_attr(test, ts(skip))]
        details: Option<Group>,
    },
    #[serde(skip_deserializing)]
    Roster {
        group: String,
        items: Vec<RosterItem>,
        next: Option<String>,
    },
    #[serde(skip_deserializing)]
    Presence(Presence),
    #[serde(skip_deserializing)]
    Typing {
        conversation: String,
        user: String,
        on: bool,
    },
    Settings(SettingsFields),
    #[serde(skip_deserializing)]
    Devices {
        items: Vec<Device>,
    },
    #[serde(skip_deserializing)]
    Done {},
    Gap {
        first: u64,
        last: u64,
    },
    Restored {},
    Error(ErrorEvent),
    #[serde(skip_deserializing)]
    Disconnected {},
    #[serde(skip_deserializing)]
    Encryption {
        #[serde(flatten)]
        #[cfg_attr(test, ts(skip))]
        status: Status,
        /// Number of received messages that wait for their keys. Only in the answer to the command.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        undecrypted: Option<u64>,
    },
    /// A device has signed in as the user and asks for approval.
    #[serde(skip_deserializing)]
    ApprovalRequested {
        device: String,
    },
    /// The user's device list has changed, or a device no longer asks for approval.
    #[serde(skip_deserializing)]
    DevicesChanged {
        added: Vec<String>,
        removed: Vec<String>,
    },
    #[serde(skip_deserializing)]
    DeviceKeys {
        items: Vec<DeviceKeys>,
    },
    /// The server had only `left` one-time prekeys of this device. The client refills them by itself.
    #[serde(skip_deserializing)]
    PrekeysLow {
        left: u16,
    },
    #[serde(skip_deserializing)]
    RecoveryKey {
        key: String,
    },
    #[serde(skip_deserializing)]
    Contact(Contact),
    #[serde(skip_deserializing)]
    ContactChanged {
        user: String,
        added: Vec<String>,
        removed: Vec<String>,
        #[serde(flatten)]
        trust: TrustFields,
    },
    /// A contact has a new identity, and so a new safety number.
    #[serde(skip_deserializing)]
    IdentityChanged {
        user: String,
        blocks_sending: bool,
    },
    #[serde(skip_deserializing)]
    Alarm(Alarm),
    #[serde(skip_deserializing)]
    SendWaits(SendWaits),
    /// The messages of a conversation are encrypted from `seq` on, for good.
    #[serde(skip_deserializing)]
    Encrypted {
        #[serde(flatten)]
        chat: Chat,
        seq: u64,
    },
    /// This device has first seen the members of a group in a list that `user` has signed, and takes that list on trust.
    #[serde(skip_deserializing)]
    MembersConfirmed {
        group: String,
        user: String,
    },
    /// Comes when the list changes, and with each answer to `conversation_encryption` unless it is empty.
    #[serde(skip_deserializing)]
    KeysChanged(KeysChanged),
    #[serde(skip_deserializing)]
    Strict {
        on: bool,
    },
    /// A restore of the server has lost a message, and this device does not repeat it. It stays among the `losses`.
    #[serde(skip_deserializing)]
    Lost(Lost),
    /// A restore has undone a removal or a departure. It stays among the `losses`.
    #[serde(skip_deserializing)]
    BroughtBack(BroughtBack),
    /// Something has left the `losses`.
    #[serde(skip_deserializing)]
    LossEnded(LossEnded),
    /// No `message` announces this message again. The device has it stored.
    #[serde(skip_deserializing)]
    Repeated(Repeated),
    #[serde(skip_deserializing)]
    Losses(Losses),
    /// A message that was `waiting` or had `no_key` has its final content. It comes again after a restart until it is processed.
    #[serde(skip_deserializing)]
    Decrypted(Message),
    #[serde(skip_deserializing)]
    ConversationEncryption(ConversationEncryption),
    /// This device is about to encrypt for users who cannot read that. Comes once for each start and set of users.
    #[serde(skip_deserializing)]
    CannotRead(CannotRead),
    /// The overload level has changed.
    #[serde(skip_deserializing)]
    Load(Load),
    #[serde(skip_deserializing)]
    Timeline(TimelinePage),
    #[serde(skip_deserializing)]
    Found(SearchBatch),
    #[serde(skip_deserializing)]
    Chats {
        items: Vec<ChatSummary>,
    },
    /// Items of a timeline are new, changed or gone.
    #[serde(skip_deserializing)]
    TimelineChanged(TimelineChanged),
    /// Any timeline may have changed.
    #[serde(skip_deserializing)]
    TimelineStale {},
    /// A page of history was fetched.
    #[serde(skip_deserializing)]
    Fetching(Fetching),
    #[serde(skip_deserializing)]
    Edited {
        #[serde(flatten)]
        change: MessageChange,
        #[cfg_attr(test, ts(type = "MessageReference"))]
        message: Pointer,
        text: String,
    },
    /// `emoji` are now all reactions of `from` to the message.
    #[serde(skip_deserializing)]
    Reaction {
        #[serde(flatten)]
        change: MessageChange,
        #[cfg_attr(test, ts(type = "MessageReference"))]
        message: Pointer,
        emoji: Vec<String>,
    },
    #[serde(skip_deserializing)]
    Deleted {
        #[serde(flatten)]
        change: MessageChange,
        #[cfg_attr(test, ts(type = "MessageReference"))]
        message: Pointer,
    },
    #[serde(skip_deserializing)]
    Timer {
        #[serde(flatten)]
        change: MessageChange,
        seconds: Option<u32>,
    },
    /// A message was pinned, or unpinned. `pins` tells which ones are pinned now.
    #[serde(skip_deserializing)]
    Pin {
        #[serde(flatten)]
        change: MessageChange,
        #[cfg_attr(test, ts(type = "MessageReference"))]
        message: Pointer,
        on: bool,
    },
    /// The pinned messages, the one that was pinned last first.
    #[serde(skip_deserializing)]
    Pins {
        #[cfg_attr(test, ts(type = "{ seq: number, id: string }[]"))]
        items: Vec<PinFields>,
    },
    /// A webhook has posted to a group. No `message` announces it, and only the timeline keeps it.
    #[serde(skip_deserializing)]
    Notice(WebhookNotice),
    #[serde(skip_deserializing)]
    WebhookAdded(WebhookChange),
    #[serde(skip_deserializing)]
    WebhookRemoved(WebhookChange),
    #[serde(skip_deserializing)]
    QuietHours(crate::QuietHours),
    #[serde(skip_deserializing)]
    Webhooks {
        group: String,
        items: Vec<Webhook>,
        /// The URL of a webhook that was just added.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        url: Option<String>,
    },
}

/// A pinned message.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct PinFields {
    pub seq: u64,
    pub id: String,
}
