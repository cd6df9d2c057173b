//! `iris admin` and similar commands: requests to a running server through its administration socket, and changes of
//! the data directory of a stopped server.

mod accounts;
mod audit;
pub(crate) mod cluster;
pub(crate) mod dispatch;
pub(crate) mod homes;
mod organisation;
pub(crate) mod salvage;

use std::io::{BufRead, BufReader, ErrorKind, Write};
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_server_files::DevFiles;
use iris_types::{DeviceId, UserId, pasted};
use serde::{Deserialize, Serialize};

pub(crate) use self::accounts::invite_first_owner;
pub(crate) use self::organisation::{OrganisationRequest, Stranded, stranded};
use crate::cli::{Dev, ServerSelection};
use crate::config::{Config, OF_AN_EDGE};
use crate::dev::default_configuration;
use crate::socket;

/// A request to the server through the administration socket, encoded as one line of JSON.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum AdminRequest {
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
    Organisation(OrganisationRequest),
    Homes(homes::HomesRequest),
    Salvage(salvage::SalvageRequest),
    Account {
        user: String,
        change: AccountChange,
    },
    /// Request for a page of the audit log. The reply is a [`crate::audit::Page`] as JSON.
    Audit(crate::audit::Filter),
    /// Request for the state of an upgrade, or for its end.
    Upgrade {
        finish: bool,
    },
}

/// An operator's change of an account. `link` is the hash of the secret of a new link.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum AccountChange {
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
pub(crate) const NOT_A_REQUEST: &str = "not a request";

/// Reason with which [`AccountChange::InviteFirstOwner`] is refused.
pub(crate) const HAS_USERS: &str = "the server has users already";

/// Warning about an invitation link whose key the server has not taken.
pub(crate) const WITHOUT_KEY: &str = "warning: until the server's upgrade is finished, messages from before the first sign-in can be \
                                      read only once their author is online again";

/// A long-running request to the server: a backup or a repair. It runs on its own thread, so that other requests of
/// `iris admin` are served meanwhile.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Job {
    BackUp { to: PathBuf, keep: Option<u32> },
    Repair { from: PathBuf },
}

/// The server's reply, encoded as one line of JSON.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum AdminResponse {
    Done { text: String },
    Refused { reason: String },
}

impl AdminResponse {
    /// Encodes the server's reply as one line of JSON.
    pub(crate) fn line(&self) -> Result<String> {
        Ok(serde_json::to_string(self)? + "\n")
    }
}

/// Maximum time that `iris admin` waits for the server's reply. The server handles requests one at a time, so this
/// allows for an earlier request to finish first, and for a slow database.
const RESPONSE_TIME_LIMIT: Duration = Duration::from_secs(35).saturating_add(SLOW_ALLOWANCE_MAX);
/// Maximum time that the server adds to the limits of a request while its database is slow.
pub(crate) const SLOW_ALLOWANCE_MAX: Duration = Duration::from_secs(45); // layout

/// Maximum time that `iris admin` waits for a core's report on the cluster. It is short, because a core that takes
/// longer is probably frozen, and another one can be asked.
const STATUS_TIME_LIMIT: Duration = Duration::from_secs(5);

fn revocation(user: Option<&UserId>, device: Option<&DeviceId>, token: Option<&str>) -> Result<AdminRequest> {
    Ok(match (user, device, token) {
        (Some(user), Some(device), _) => {
            AdminRequest::RevokeDevice { user: user.to_string(), device: device.to_string() }
        }
        (Some(user), None, _) => AdminRequest::RevokeUser { user: user.to_string() },
        (None, _, Some(token)) => {
            AdminRequest::RevokeToken { token: pasted::word(token.as_bytes())?.as_str().to_owned() }
        }
        (None, _, None) => bail!("give --user or --token"),
    })
}

/// Gives a user whom the server does not know an account, for which nobody has a link.
pub(crate) fn create_account(server: &ServerSelection, user: &str, name: &str) -> Result<()> {
    let change = AccountChange::Create { name: name.to_owned() };
    ask(&server.socket()?, &AdminRequest::Account { user: user.to_owned(), change }).map(drop)
}

/// Sends a request to the server and prints the reply.
pub(crate) fn run_request(server: &ServerSelection, request: &AdminRequest) -> Result<()> {
    Ok(iris_stdio::print(format_args!("{}\n", ask(&server.socket()?, request)?))?)
}

/// Sends a request to the administration socket at `path`, and returns the text of the reply. A refusal is an error.
fn ask(path: &Path, request: &AdminRequest) -> Result<String> {
    let stream = socket::connect(path)
        .with_context(|| format!("no server answers at {}: is it running?", path.display()))?;
    let limit = if *request == AdminRequest::Status { STATUS_TIME_LIMIT } else { RESPONSE_TIME_LIMIT };
    stream.set_read_timeout(Some(limit))?;
    match send(stream, request)? {
        AdminResponse::Done { text } => Ok(text),
        AdminResponse::Refused { reason } => bail!("{reason}"),
    }
}

/// Sends a job to the server and waits until it is done. Returns the reply, or `None` if no server is running.
pub(crate) fn give_job(server: &ServerSelection, job: &Job) -> Result<Option<String>> {
    let path = server.socket()?;
    let stream = match socket::connect(&path) {
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::ConnectionRefused) => {
            return Ok(None);
        }
        // After any other error it is unknown if a server is running, so the command fails.
        stream => stream.with_context(|| {
            format!("cannot ask the server at {}: run this as the server's user", path.display())
        })?,
    };
    match send(stream, job)? {
        AdminResponse::Done { text } => Ok(Some(text)),
        AdminResponse::Refused { reason } => bail!("{reason}"),
    }
}

/// Sends a request to the server as one line, and waits for the reply.
fn send(mut stream: UnixStream, request: &impl Serialize) -> Result<AdminResponse> {
    stream.set_write_timeout(Some(RESPONSE_TIME_LIMIT))?;
    let mut line = serde_json::to_string(request)?;
    line.push('\n');
    stream.write_all(line.as_bytes())?;
    let mut answer = String::new();
    BufReader::new(stream).read_line(&mut answer).context("the server did not answer")?;
    if answer.is_empty() {
        bail!("the server has stopped before it answered");
    }
    serde_json::from_str(&answer).context("the server's answer makes no sense: another version?")
}

impl ServerSelection {
    /// Returns the path of the server's administration socket.
    pub(crate) fn socket(&self) -> Result<PathBuf> {
        Ok(match &self.config {
            Some(file) => {
                let config = Config::read(file)?;
                if config.storage.is_absent() {
                    bail!("{OF_AN_EDGE}");
                }
                config.admin.socket
            }
            None => {
                let files = DevFiles::new(&self.dir)?;
                crate::dev::cluster::socket_of_a_core(&files).unwrap_or_else(|| files.socket())
            }
        })
    }

    /// Returns ` --config FILE` or ` --dir DIR` for this server, to be appended to commands that are suggested to the
    /// operator.
    pub(crate) fn as_arguments(&self) -> String {
        match &self.config {
            Some(file) => format!(" --config {}", file.display()),
            None => format!(" --dir {}", self.dir.display()),
        }
    }

    /// Returns the complete configuration of the server.
    pub(crate) fn configuration(&self) -> Result<Config> {
        Ok(match &self.config {
            Some(file) => Config::read(file)?,
            None => {
                let [listen, https, _] = Dev::DEFAULT_ADDRESSES;
                default_configuration(&DevFiles::new(&self.dir)?, listen, https)
            }
        })
    }

    /// Returns the server's data directory.
    pub(crate) fn data(&self) -> Result<PathBuf> {
        Ok(match &self.config {
            Some(file) => Config::read(file)?.storage.directory()?.to_owned(),
            None => DevFiles::new(&self.dir)?.data(),
        })
    }
}
