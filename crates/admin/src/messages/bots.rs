//! The messages about bots and their API keys.

use serde::{Deserialize, Serialize};

/// A request of `iris admin bot`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum BotRequest {
    Create {
        bot: String,
        name: Option<String>,
        key: KeyRequest,
    },
    AddKey {
        bot: String,
        key: KeyRequest,
    },
    /// Request for one step of a revocation. The first line of the reply is a [`RevocationReply`] as JSON.
    RevokeKey {
        bot: String,
        id: String,
        after: Option<String>,
    },
    Adopt {
        bot: String,
        user: String,
    },
    Release {
        user: String,
    },
    /// The reply is a [`crate::bots::BotPage`] as JSON.
    List {
        after: Option<String>,
    },
}

/// A new API key. The command makes its secret, and sends only the `hash`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyRequest {
    pub id: String,
    pub hash: [u8; 32],
    pub scopes: Vec<String>,
    pub days: Option<u32>,
}

/// The reply to [`BotRequest::RevokeKey`].
#[derive(Serialize, Deserialize)]
pub struct RevocationReply {
    pub step: crate::bots::RevocationStep,
    /// Reason why the revocation is not recorded beside the backups.
    pub warning: Option<String>,
}
