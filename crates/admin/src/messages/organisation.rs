//! The messages about the whole organisation: its settings, its groups and its address.

use serde::{Deserialize, Serialize};

use crate::organisation::Change;

/// A request about the whole organisation. The replies of those that only read are JSON.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum OrganisationRequest {
    ReadSettings,
    ChangeSettings(Change),
    Ownerless { after: Option<String> },
    Members { group: String, after: Option<String> },
    SetOwner { group: String, user: String },
    OpenGroups { after: Option<String> },
    SetDefaultGroup { group: String, is_default: bool },
    AddColleagues { group: String, after: Option<String> },
    Stranded { address: String, after: Option<String> },
}

/// A page of the users who may lose their messages by a change of the server's address.
#[derive(Serialize, Deserialize)]
pub struct Stranded {
    /// The server's recent other addresses. Without one there are no such users.
    pub former: Vec<String>,
    pub users: Vec<String>,
    pub next: Option<String>,
}
