//! Fields of the events about encryption.

use serde::Serialize;

use crate::event::Device;

/// The event `encryption`: the ability of this device to encrypt and decrypt.
#[derive(Clone, Default, PartialEq, Eq, Serialize)]
pub struct Status {
    pub status: &'static str,
    /// Code that the user types on one of the `approvers`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub approvers: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub has_recovery_key: Option<bool>,
    /// `true` if the device was removed by a reset of the user's identity.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub identity_reset: Option<bool>,
    /// Number of received messages that wait for their keys. Only in the answer to the command.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undecrypted: Option<u64>,
}

/// One of the user's devices, and its relation to the device list. `session` is `null` if the server has ended it.
#[derive(Clone, PartialEq, Serialize)]
pub struct DeviceKeys {
    pub device: String,
    pub state: &'static str,
    pub current: bool,
    pub session: Option<Device>,
}

/// Certainty that a contact's device list is the right one.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
pub struct TrustFields {
    pub trust: &'static str,
    /// `true` if messages to the contact wait until the user accepts the new identity.
    pub blocks_sending: bool,
}

/// The event `contact`: the keys of another user.
#[derive(Clone, PartialEq, Eq, Serialize)]
pub struct Contact {
    pub user: String,
    pub safety_number: String,
    #[serde(flatten)]
    pub trust: TrustFields,
    pub devices: Vec<String>,
}

/// The event `conversation_encryption`.
#[derive(Clone, PartialEq, Eq, Serialize)]
pub struct ConversationEncryption {
    pub conversation: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// `seq` from which messages are encrypted. `null` if they are not.
    pub encrypted_from: Option<u64>,
    pub allows_plain: bool,
    pub without_keys: Vec<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub first_keys: Vec<super::reach::FirstKey>,
    pub not_admitted: Vec<String>,
    pub unconfirmed: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub confirmed_by: Option<String>,
    pub undecrypted: u64,
}

/// The event `alarm`: a sign of an attack. `name` is for programs, and `reason` is a sentence for the user.
#[derive(Clone, PartialEq, Eq, Serialize)]
pub struct Alarm {
    pub name: &'static str,
    pub reason: String,
    pub user: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub conversation: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seq: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key_event: Option<u64>,
}

/// The event `cannot_read`: users of a conversation whose clients do not encrypt. `reason` is a sentence for the user.
#[derive(Clone, PartialEq, Eq, Serialize)]
pub struct CannotRead {
    pub conversation: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    pub users: Vec<String>,
    /// `true` if the conversation is encrypted already, so that plain text is no choice.
    pub encrypted: bool,
    pub reason: String,
}

/// The event `keys_changed`: all places in a conversation at which a user's keys have changed.
#[derive(Clone, PartialEq, Eq, Serialize)]
pub struct KeysChanged {
    pub conversation: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    pub changes: Vec<KeyChange>,
}

/// A place before the first message that is later than both the `seq` `after` and the time `at`.
#[derive(Clone, PartialEq, Eq, Serialize)]
pub struct KeyChange {
    pub user: String,
    pub at: u64,
    pub after: u64,
}

/// The event `send_waits`: a message cannot be encrypted yet. `name` is for programs, and `reason` is a sentence for
/// the user.
#[derive(Clone, PartialEq, Eq, Serialize)]
pub struct SendWaits {
    pub outbox_number: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    pub name: &'static str,
    pub reason: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
}
