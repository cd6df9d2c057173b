//! The requests of `iris admin node`.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum NodeRequest {
    /// Request to accept a join token. `role` is `edge`, `core` or `all`. The reply is [`TokenParts`] as JSON.
    Token {
        node: String,
        role: String,
        secret_hash: [u8; 32],
    },
    Remove {
        node: String,
        undo: bool,
    },
}

/// The parts of a join token that are not secret.
#[derive(Debug, Serialize, Deserialize)]
pub struct TokenParts {
    /// Address of the core that accepts the token.
    pub address: String,
    /// Hash of the certificate of the cluster's authority.
    pub authority: [u8; 32],
}
