//! Fields of the events about messages, conversations, groups and the user's account.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::FileFields;

/// Result of a sent message: the server has committed it.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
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
    #[cfg_attr(test, ts(skip))]
    pub reference: Option<Value>,
    /// `guaranteed` if every copy has the message. Left out if a quorum has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "'guaranteed'"))]
    pub durability: Option<String>,
    #[serde(flatten)]
    pub reach: crate::encryption::reach::Reach,
}

/// A message that the server has taken, but has not committed in its conversation.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct Taken {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    #[serde(rename = "ref", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(skip))]
    pub reference: Option<Value>,
}

/// The conversation of an event: its id, and either its other member or its group.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct Chat {
    pub conversation: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
}

/// A message as others refer to it: by its author and its id.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageReference {
    pub from: String,
    pub id: String,
}

/// A message of a conversation.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct Message {
    pub id: String,
    /// Opaque, and the same for all members.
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
    /// The message to which this one replies.
    #[serde(skip_deserializing, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<MessageReference>,
    /// With a file, `text` is its caption or else its name.
    #[serde(skip_deserializing, skip_serializing_if = "Option::is_none")]
    pub file: Option<Box<FileFields>>,
    /// With a poll, `text` is its question and its numbered options.
    #[serde(skip_deserializing, skip_serializing_if = "Option::is_none")]
    pub poll: Option<Box<crate::PollFields>>,
    /// Users whom the text mentions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(type = "Array<string>"))]
    pub mentions: Vec<String>,
    /// `true` if the text has `@all`, and that has notified all members of the group.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(type = "true"))]
    pub mentions_all: bool,
    /// `true` if the author has passed on somebody's text or file.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(type = "true"))]
    pub forwarded: bool,
    /// `true` if the text is not the first version.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(type = "true"))]
    pub edited: bool,
    /// Time at which the message disappears.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<u64>,
    /// The body with its attributes, if the other fields do not tell all of it. Only rows of a local database have it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(skip))]
    pub raw: Option<String>,
    /// `true` in a row that applications do not get, such as an edit.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(skip))]
    pub hidden: bool,
    /// Device that sent one of the user's own messages. Only with [`crate::EventCodec::with_origins`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub origin: Option<String>,
    pub sent_at: u64,
    /// `true` if the message belongs to the answer of a history command.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(type = "true"))]
    pub history: bool,
}

/// Content of a message: `text`, or `kind` and `bytes` (hexadecimal) if it is not text.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct Content {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// `true` if the text was encrypted end to end, and a device of its author has signed it.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(type = "true"))]
    pub encrypted: bool,
    /// `true` if the device that signed the text has left the device list since, or has an identity that was not
    /// accepted, so that a thief may be the author. Also `true` if the server has shown signs of a false key log, so
    /// that the author may not belong to the group.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(type = "true"))]
    pub doubtful: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<u8>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bytes: Option<String>,
    /// Reason why there is no content. It follows from `kind`.
    ///
    /// - `waiting`: its keys have not come. A `decrypted` event follows if they do.
    /// - `no_key`: the same, but the keys are not expected.
    /// - `rejected`: it is forged, or is plain text in an encrypted conversation.
    /// - `unsupported`: this version cannot show it.
    #[serde(skip_deserializing, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "'waiting' | 'no_key' | 'rejected' | 'unsupported'"))]
    pub unreadable: Option<&'static str>,
}

/// The event `member`: a change of a group, which is also a message in its conversation.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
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
    /// `true` if the change belongs to the answer of a history command.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(type = "true"))]
    pub history: bool,
}

/// Description of a group change: its kind, the user whom it concerns, and the new values.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields, rename = "Change"))]
pub struct ChangeFields {
    pub change: String,
    pub user: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "Role"))]
    pub role: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "Policy[]"))]
    pub policy: Option<Vec<String>>,
    /// `true` if the group is open to all colleagues after this change of its policy.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub open: bool,
    /// New owner of the group, if the previous owner has left.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub owner: Option<String>,
}

/// A conversation in the list of conversations. A direct one has `with`, a group has `group` and `name`.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct Summary {
    pub conversation: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// Title of the group. Left out for a direct conversation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[cfg_attr(test, ts(type = "'member' | 'invited' | 'gone'"))]
    pub standing: &'static str,
    /// The last message that the user may see.
    pub seq: u64,
    pub read: u64,
    /// Number of messages of others after `read`.
    pub unread: u64,
    #[serde(flatten)]
    pub flags: FlagFields,
    pub last: Last,
}

/// Preview of the last message of a conversation. `text` is the beginning of a text message. Otherwise it is `null`,
/// and `change` describes a change of a group, or `kind` is the kind of the body. An encrypted message has the kind 2
/// until this device has its text.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct Last {
    pub from: String,
    pub sent_at: u64,
    pub text: Option<String>,
    /// `true` if somebody else than `from` may be the author, as in a message.
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub doubtful: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<u8>,
    /// The beginning of a webhook's notice, whose `kind` is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "{ webhook: string; text: string }"))]
    pub notice: Option<NoticePreview>,
    #[serde(flatten)]
    #[cfg_attr(test, ts(skip))]
    pub change: Option<ChangeFields>,
}

/// The name of a webhook, and the beginning of its notice.
#[derive(Clone, PartialEq, Serialize)]
pub struct NoticePreview {
    pub webhook: String,
    pub text: String,
}

/// The event `conversation`: the user's read marker, unread count and flags for one conversation, as changed at the
/// time `at`. All devices of the user share this state.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Flags"))]
pub struct FlagFields {
    pub muted: bool,
    pub pinned: bool,
    pub archived: bool,
    /// `true` if the user has blocked the other member of a direct conversation.
    pub blocked: bool,
    /// `true` if mentions do not get through `muted`.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(type = "true"))]
    pub mentions_muted: bool,
    /// The server's time at which `muted` ends. No event tells that it has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub muted_until: Option<u64>,
    /// `true` if the user has marked the conversation as unread.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(type = "true"))]
    pub marked_unread: bool,
}

/// Receipt markers: the `seq` of the last message received (`delivered`) and of the last one read.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Marks {
    pub delivered: u64,
    pub read: u64,
}

/// The event `receipt`: up to which messages `user`, the other member of a direct conversation, has received and read.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GroupReceipt {
    pub conversation: String,
    pub group: String,
    pub seq: u64,
    pub delivered: u32,
    pub read: u32,
    pub members: u32,
    /// The last messages that all members have received and read.
    pub everybody: Marks,
    pub at: u64,
}

/// A member who has received a message, with the member's receipt markers.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Reader {
    pub user: String,
    #[serde(flatten)]
    pub marks: Marks,
}

/// Details of a group in the event `group`. `members` and `invited` are counts, `role` is the role of the client's
/// user, and `seq` is that of the group's last message.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Group {
    pub name: String,
    pub description: String,
    #[cfg_attr(test, ts(type = "Policy[]"))]
    pub policy: Vec<String>,
    /// `true` if every colleague may join the group, and read all of it.
    #[serde(default, skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub open: bool,
    pub created_at: u64,
    pub members: u32,
    pub invited: u32,
    #[cfg_attr(test, ts(type = "Role | 'invited'"))]
    pub role: &'static str,
    pub seq: u64,
}

/// A member or invited user of a group.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RosterItem {
    pub user: String,
    #[cfg_attr(test, ts(type = "Role | 'invited'"))]
    pub role: &'static str,
    /// The message that made the user a member, or invited the user.
    pub since: u64,
}

/// Presence of a user. `last_seen` is `null` if the user is online, or if the presence is not shown.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "PresenceState"))]
pub struct Presence {
    pub user: String,
    pub online: bool,
    pub last_seen: Option<u64>,
}

/// Privacy settings of the user.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields, rename = "Settings"))]
pub struct SettingsFields {
    pub read_receipts: bool,
    #[cfg_attr(test, ts(type = "'everybody' | 'contacts' | 'nobody'"))]
    pub last_seen: String,
    pub typing: bool,
    /// Time at which the settings were changed. Left out if the event answers a command that only reads them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<u64>,
}

/// One of the user's devices.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Device {
    pub device: String,
    pub label: Option<String>,
    pub online: bool,
    pub registered_at: u64,
    /// Exact to a minute.
    pub last_login: u64,
    /// `true` for the device on which this client runs.
    pub current: bool,
}

/// The server's overload level: 0 without overload and without a connection, and at most 5 so far. From 1, typing notices are
/// not sent. From 2, watched users are reported like those who show nothing, until the level falls.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Load {
    pub level: u8,
    /// True from level 4: answers and messages may take long, so tell the user. The client repeats all requests by itself.
    pub busy: bool,
}

/// The event `error`: the server or the client has refused a command. `id`, `to` and `group` are set only if sending a
/// message has failed, and identify that message and its recipient.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields, rename = "Refusal"))]
pub struct ErrorEvent {
    pub code: u16,
    pub name: String,
    pub retryable: bool,
    /// Minimum time before a retry. 0 if the client chooses.
    pub retry_after_ms: u32,
    /// A sentence that explains the refusal, if its name does not say enough.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    #[serde(rename = "ref", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(skip))]
    pub reference: Option<Value>,
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
pub(crate) const fn is_false(value: &bool) -> bool {
    !*value
}
