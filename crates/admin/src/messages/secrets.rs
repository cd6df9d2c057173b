//! The messages about webhooks and API keys.

use serde::{Deserialize, Serialize};

use crate::secrets::SecretName;

/// A request of `iris admin secrets`. The replies of the lists are [`crate::secrets::Secrets`] as JSON.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum SecretsRequest {
    List { after: Option<String> },
    ListOf { user: String },
    End(SecretName),
    EndAllOf { user: String },
    TakeOver(SecretName),
}
