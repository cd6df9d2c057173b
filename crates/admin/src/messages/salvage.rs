//! The messages with which `iris admin salvage` sends again what a lost region has accepted.

use iris_types::BodyKind;
use serde::{Deserialize, Serialize};

/// Messages from the data with this id and generation, which the server's have replaced. The reply is a [`SalvageReply`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SalvageRequest {
    pub cluster: [u8; 8],
    pub generation: u16,
    pub messages: Vec<OldMessage>,
    /// Number of all lost messages, for the server's metrics. Only the command's last request has it.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub lost: u64,
}

const fn is_zero(count: &u64) -> bool {
    *count == 0
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OldMessage {
    pub from: String,
    pub to: Recipient,
    pub id: [u8; 16],
    pub sent_at: u64,
    pub kind: u8,
    /// The bytes of the body in base64.
    pub body: String,
    /// `true` if an earlier change of the message's group is lost.
    pub is_behind_lost_change: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Recipient {
    User(String),
    Group([u8; 16]),
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SalvageReply {
    /// Generation of the server's data.
    pub generation: u16,
    /// Time in milliseconds from which on the copy may lack messages.
    pub since: u64,
    /// The fates of the first messages of the request. The others have to be asked about again.
    pub fates: Vec<Fate>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fate {
    InCopy,
    /// The copy lacked the message, and the conversation has it now: from this command, another region, or its device.
    Recovered,
    Lost(String),
    /// The conversation has forgotten ids of that age.
    Unknown,
}

impl OldMessage {
    /// Returns the reason for which the message is only looked for, and must not be sent.
    pub const fn obstacle(&self) -> Option<&'static str> {
        match BodyKind(self.kind) {
            BodyKind::CHANGE => Some("change of the group"),
            BodyKind::ENCRYPTED => Some("encrypted"),
            _ if self.is_behind_lost_change => Some("behind a lost change of the group"),
            _ => None,
        }
    }
}
