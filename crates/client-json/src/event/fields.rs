//! Fields of the events about messages, conversations, groups and the user's account.

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Result of a sent message: the server has committed it.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Sent {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    pub conversation: String,
    pub seq: u64,
    pub sent_at: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    #[serde(rename = "ref", skip_serializing_if = "Option::is_none")]
    pub reference: Option<Value>,
    /// `guaranteed` if every copy has the message. Left out if a quorum has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub durability: Option<String>,
    #[serde(flatten)]
    pub reach: crate::encryption::reach::Reach,
}

/// A message that the server has taken, but has not committed in its conversation.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Taken {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    #[serde(rename = "ref", skip_serializing_if = "Option::is_none")]
    pub reference: Option<Value>,
}

/// A message of a conversation.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Message {
    pub id: String,
    pub conversation: String,
    pub seq: u64,
    pub from: String,
    /// Recipient of a direct message that the client's own user wrote. Missing in received and in group messages.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group_name: Option<String>,
    #[serde(flatten)]
    pub content: Content,
    /// Device that sent one of the user's own messages. Only with [`crate::EventCodec::with_origins`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub origin: Option<String>,
    pub sent_at: u64,
    /// `true` if the message belongs to the answer of a history command.
    #[serde(default, skip_serializing_if = "is_false")]
    pub history: bool,
}

/// Content of a message: `text`, or `kind` and `bytes` (hexadecimal) if it is not text.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Content {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// `true` if the text was encrypted end to end.
    #[serde(default, skip_serializing_if = "is_false")]
    pub encrypted: bool,
    /// `true` if the device that signed the text has left its user's device list since.
    #[serde(default, skip_serializing_if = "is_false")]
    pub doubtful: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<u8>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bytes: Option<String>,
    /// Reason why there is no content: `waiting`, `rejected` or `unsupported`. It follows from `kind`.
    #[serde(skip_deserializing, skip_serializing_if = "Option::is_none")]
    pub unreadable: Option<&'static str>,
}

/// The event `member`: a change of a group, which is also a message in its conversation.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Member {
    pub id: String,
    pub conversation: String,
    pub seq: u64,
    pub group: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group_name: Option<String>,
    /// Name of the user who made the change.
    pub by: String,
    #[serde(flatten)]
    pub change: ChangeFields,
    /// Device that made one of the user's own changes. Only with [`crate::EventCodec::with_origins`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub origin: Option<String>,
    pub sent_at: u64,
    #[serde(default, skip_serializing_if = "is_false")]
    pub history: bool,
}

/// Description of a group change: its kind, the user whom it concerns, and the new values.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeFields {
    pub change: String,
    pub user: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub policy: Option<Vec<String>>,
    /// New owner of the group, if the previous owner has left.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub owner: Option<String>,
}

/// A conversation in the list of conversations.
#[derive(Clone, PartialEq, Serialize)]
pub struct Summary {
    pub conversation: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// Title of the group. Left out for a direct conversation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    pub standing: &'static str,
    pub seq: u64,
    pub read: u64,
    pub unread: u64,
    #[serde(flatten)]
    pub flags: FlagFields,
    pub last: Last,
}

/// Preview of the last message of a conversation. `text` is the beginning of a text message. Otherwise it is `null`,
/// and `change` describes a change of a group, or `kind` is the kind of the body.
#[derive(Clone, PartialEq, Serialize)]
pub struct Last {
    pub from: String,
    pub sent_at: u64,
    pub text: Option<String>,
    /// `true` if somebody else than `from` may be the author, as in [`Content`].
    #[serde(skip_serializing_if = "is_false")]
    pub doubtful: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<u8>,
    #[serde(flatten)]
    pub change: Option<ChangeFields>,
}

/// The event `conversation`: the user's read marker, unread count and flags for one conversation, as changed at the
/// time `at`. All devices of the user share this state.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Conversation {
    pub conversation: String,
    pub read: u64,
    pub unread: u64,
    #[serde(flatten)]
    pub flags: FlagFields,
    pub at: u64,
}

/// Flags of a user for a conversation.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FlagFields {
    pub muted: bool,
    pub pinned: bool,
    pub archived: bool,
    pub blocked: bool,
}

/// Receipt markers: the `seq` of the last message received (`delivered`) and of the last one read. In `GroupReceipt`
/// they hold for all members, elsewhere for one member.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Marks {
    pub delivered: u64,
    pub read: u64,
}

/// The event `receipt`: up to which messages `user`, the other member of a direct conversation, has received and read.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Receipt {
    pub conversation: String,
    pub user: String,
    #[serde(flatten)]
    pub marks: Marks,
    pub at: u64,
}

/// The event `group_receipt`: how many of a group's `members` have received (`delivered`) and `read` the user's last
/// message there. `seq` identifies that message.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct GroupReceipt {
    pub conversation: String,
    pub group: String,
    pub seq: u64,
    pub delivered: u32,
    pub read: u32,
    pub members: u32,
    pub everybody: Marks,
    pub at: u64,
}

/// A member who has received a message, with the member's receipt markers.
#[derive(Clone, PartialEq, Serialize)]
pub struct Reader {
    pub user: String,
    #[serde(flatten)]
    pub marks: Marks,
}

/// Details of a group in the event `group`. `members` and `invited` are counts, `role` is the role of the client's
/// user, and `seq` is that of the group's last message.
#[derive(Clone, PartialEq, Serialize)]
pub struct Group {
    pub name: String,
    pub description: String,
    pub policy: Vec<String>,
    pub created_at: u64,
    pub members: u32,
    pub invited: u32,
    pub role: &'static str,
    pub seq: u64,
}

/// A member or invited user of a group.
#[derive(Clone, PartialEq, Serialize)]
pub struct RosterItem {
    pub user: String,
    pub role: &'static str,
    pub since: u64,
}

/// Presence of a user. `last_seen` is `null` if the user is online, or if the presence is not shown.
#[derive(Clone, PartialEq, Serialize)]
pub struct Presence {
    pub user: String,
    pub online: bool,
    pub last_seen: Option<u64>,
}

/// Privacy settings of the user.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct SettingsFields {
    pub read_receipts: bool,
    pub last_seen: String,
    pub typing: bool,
    /// Time at which the settings were changed. Left out if the event answers a command that only reads them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<u64>,
}

/// One of the user's devices.
#[derive(Clone, PartialEq, Serialize)]
pub struct Device {
    pub device: String,
    pub label: Option<String>,
    pub online: bool,
    pub registered_at: u64,
    pub last_login: u64,
    /// `true` for the device on which this client runs.
    pub current: bool,
}

/// The event `error`: the server or the client has refused a command. `id`, `to` and `group` are set only if sending a
/// message has failed, and identify that message and its recipient.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct ErrorEvent {
    pub code: u16,
    pub name: String,
    pub retryable: bool,
    pub retry_after_ms: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    #[serde(rename = "ref", skip_serializing_if = "Option::is_none")]
    pub reference: Option<Value>,
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
const fn is_false(value: &bool) -> bool {
    !*value
}
