//! Fields of the events about encryption.

use serde::Serialize;

use crate::event::Device;

/// Ability of this device to encrypt and decrypt. Unless it is `ready`, messages wait in the outbox and at the server.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "EncryptionStatus"))]
#[serde(tag = "status", rename_all = "snake_case")]
pub enum Status {
    SettingUp,
    /// The ways in are `code`, typed on one of the `approvers`, the recovery key, and an identity reset.
    WaitingForApproval {
        code: String,
        approvers: Vec<String>,
        has_recovery_key: bool,
    },
    Ready {
        has_recovery_key: bool,
    },
    /// The device was approved, and no longer is. `identity_reset` is `true` if a reset of the user's identity has removed it.
    Removed {
        identity_reset: bool,
    },
}

/// One of the user's devices, and its relation to the device list. `session` is `null` if the server has ended it.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DeviceKeys {
    pub device: String,
    #[cfg_attr(test, ts(type = "'approved' | 'asks_for_approval' | 'without_keys'"))]
    pub state: &'static str,
    pub current: bool,
    pub session: Option<Device>,
}

/// Certainty that a contact's device list is the right one.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Trust {
    NotCompared,
    Compared,
    Changed,
}

/// The trust in a contact, and its effect.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TrustFields {
    pub trust: Trust,
    /// `true` if messages to the contact wait until the user accepts the new identity.
    pub blocks_sending: bool,
}

/// The keys of another user.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Contact {
    pub user: String,
    /// 12 groups of five digits. Both users see the same.
    pub safety_number: String,
    #[serde(flatten)]
    pub trust: TrustFields,
    pub devices: Vec<String>,
}

/// The state of a conversation's encryption.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct ConversationEncryption {
    pub conversation: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// The first `seq` that has to be encrypted. `null` if the conversation is not encrypted yet.
    #[cfg_attr(test, ts(optional = false))]
    pub encrypted_from: Option<u64>,
    /// The user has chosen to write plain text here.
    pub allows_plain: bool,
    /// Members who have no device that can decrypt.
    pub without_keys: Vec<String>,
    /// Members who have only an invitation key. They are not in `without_keys`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(as = "Option<Vec<super::reach::FirstKey>>"))]
    pub first_keys: Vec<super::reach::FirstKey>,
    /// Users in the server's roster whom no member has admitted. They get no keys.
    pub not_admitted: Vec<String>,
    /// Readers for whom messages wait until one of them is admitted. Show them among the members, even if the roster lacks them.
    pub unconfirmed: Vec<String>,
    /// The other user in whose signed list this device has first seen the group's members.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub confirmed_by: Option<String>,
    /// Number of received messages that wait for their keys.
    pub undecrypted: u64,
}

/// Sign of an attack. The user has to be told. `name` is for programs, and `reason` is a sentence for the user.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct Alarm {
    #[cfg_attr(
        test,
        ts(type = "'device_list_forked' | 'device_list_cut' | 'invalid_key_event' | 'forged_message' \
                | 'plain_text' | 'transcript_mismatch' | 'not_admitted'")
    )]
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

/// Users of a conversation whose clients do not encrypt. `reason` is a sentence for the user.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct CannotRead {
    pub conversation: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    pub users: Vec<String>,
    /// `true` if the conversation is encrypted already, so that messages leave all the same. Otherwise they wait until these
    /// users have keys, or until `allow_plain` decides.
    pub encrypted: bool,
    pub reason: String,
}

/// All places in a conversation at which a user's keys have changed. The list replaces the one before.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct KeysChanged {
    pub conversation: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    pub changes: Vec<KeyChange>,
}

/// The place of a line about changed keys: before the first entry with `seq > after` and `sent_at > at`, or else at the end.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct KeyChange {
    /// A member, a former member, or the user of this device.
    pub user: String,
    pub at: u64,
    pub after: u64,
    /// The new keys lack earlier messages that the user had. This and the following fields are only on a user's last change.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub past_closed: Option<bool>,
    /// The command `agree` can give such messages back.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub can_agree: Option<bool>,
    /// The users whom the new keys have added. They lack the same messages, and an agreement covers them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub added: Option<Vec<String>>,
    /// The member who has given earlier messages back.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub agreed_by: Option<String>,
    /// The messages behind this `seq` and up to `after` have never reached the user, whatever later receipts say.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub undelivered_after: Option<u64>,
}

/// Reason why a message stays in the outbox. `name` is for programs, and `reason` is a sentence for the user.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct SendWaits {
    /// The `number` of the send.
    pub outbox_number: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    // The JSON also has `old_server`, which the TypeScript SDK turns into a field, because its union is released.
    #[cfg_attr(
        test,
        ts(type = "'no_keys' | 'identity_changed' | 'not_approved' | 'not_admitted' | 'unconfirmed'")
    )]
    pub name: &'static str,
    pub reason: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
}
