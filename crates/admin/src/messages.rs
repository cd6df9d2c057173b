//! The requests and replies on the socket of `iris admin`. Each is one line of JSON.

pub mod bots;
pub mod cells;
pub mod clock;
pub mod cluster;
pub mod files;
pub mod homes;
pub mod nodes;
pub mod organisation;
pub mod salvage;
pub mod secrets;

use std::path::PathBuf;
use std::time::Duration;

use anyhow::Result;
use serde::{Deserialize, Serialize};

use self::organisation::OrganisationRequest;
use crate::audit::Filter;

/// A request to the server through the administration socket, encoded as one line of JSON.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum AdminRequest {
    RevokeUser {
        user: String,
    },
    RevokeToken {
        token: String,
    },
    RevokeDevice {
        user: String,
        device: String,
    },
    RetireDevice {
        user: String,
        device: String,
    },
    ListDevices {
        user: String,
    },
    /// Request for the state of the cluster. The reply is a [`cluster::Report`] as JSON.
    Status,
    Plan(cluster::PlanChange),
    ListIsolations,
    LiftUser {
        user: String,
    },
    LiftConversation {
        conversation: String,
    },
    LiftAll,
    Keys(KeysRequest),
    Node(nodes::NodeRequest),
    /// Request to own the file store and the backup directories. Unless it is `confirmed`, the answer only describes that.
    TakeOver {
        confirmed: bool,
    },
    /// Request for a drill: the node stays at this level of overload or above. Level 0 ends a drill.
    Overload {
        level: u8,
        seconds: u64,
    },
    Organisation(OrganisationRequest),
    Bot(bots::BotRequest),
    Secrets(secrets::SecretsRequest),
    Files(files::FilesRequest),
    Homes(homes::HomesRequest),
    Clock(clock::ClockRequest),
    Cells(cells::CellsRequest),
    Salvage(salvage::SalvageRequest),
    Account {
        user: String,
        change: AccountChange,
    },
    /// Request for a page of the audit log. The reply is a [`crate::audit::Page`] as JSON.
    Audit(Filter),
    /// Request for the state of an upgrade, or for its end.
    Upgrade {
        finish: bool,
    },
}

/// A request about the keys that encrypt the stored data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KeysRequest {
    Show,
    RotateMaster,
    RotateData,
}

/// An operator's change of an account. `link` is the hash of the secret of a new link.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum AccountChange {
    Create {
        name: String,
    },
    Invite {
        name: Option<String>,
        role: Option<String>,
        link: [u8; 32],
    },
    /// Invites an owner if nobody else has an account and nobody has signed in. Otherwise the reply is [`HAS_USERS`].
    InviteFirstOwner {
        name: Option<String>,
        link: [u8; 32],
    },
    /// Gives the invitation link its public key. The reply is [`WITHOUT_KEY`] if the server cannot store that yet.
    SetInvitationKey {
        link: [u8; 32],
        invitation: Vec<u8>,
    },
    SetRole {
        role: String,
    },
    SetColleague {
        is_colleague: bool,
    },
    Rename {
        name: String,
    },
    Recover {
        link: [u8; 32],
    },
    Suspend,
    Erase {
        is_urgent: bool,
    },
    Resume,
}

/// Beginning of the reason with which a server refuses a request that it does not know.
pub const NOT_A_REQUEST: &str = "not a request";

/// Reason with which [`AccountChange::InviteFirstOwner`] is refused.
pub const HAS_USERS: &str = "the server has users already";

/// Warning about an invitation link whose key the server has not taken.
pub const WITHOUT_KEY: &str = "warning: until the server's upgrade is finished, messages from before the first sign-in can be \
                                      read only once their author is online again";

/// A long-running request to the server: a backup or a repair. It runs on its own thread, so that other requests of
/// `iris admin` are served meanwhile.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Job {
    BackUp {
        to: PathBuf,
        keep: Option<u32>,
    },
    Repair {
        from: PathBuf,
    },
    /// Copies most of the backup that the next version makes at its start.
    PrepareUpgrade,
}

/// A job whose reply may follow lines of [`JobProgress`].
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WatchedJob {
    pub watched: Job,
}

/// A sentence about a job that is still running.
#[derive(Serialize, Deserialize)]
pub struct JobProgress {
    pub progress: String,
}

/// The server's reply, encoded as one line of JSON. Commands and servers of different releases meet during an upgrade, so
/// this form stays: `text` is a finished sentence, or JSON that a function of [`crate::client`] decodes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AdminResponse {
    Done { text: String },
    Refused { reason: String },
}

impl AdminResponse {
    /// Encodes the server's reply as one line of JSON.
    pub fn line(&self) -> Result<String> {
        Ok(serde_json::to_string(self)? + "\n")
    }
}

/// Maximum time that the server adds to the limits of a request while its database is slow.
pub const SLOW_ALLOWANCE_MAX: Duration = Duration::from_secs(45); // layout
