//! The command's end of the socket of `iris admin`: sends a request, and waits for the reply.

use std::io::{BufRead, BufReader, ErrorKind, Write};
use std::os::unix::net::UnixStream;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::audit::{Filter, Page};
use crate::bots::{BotPage, RevocationStep};
use crate::messages::bots::{BotRequest, RevocationReply};
use crate::messages::clock::{ClockReport, ClockRequest};
use crate::messages::cluster::Report;
use crate::messages::files::FilesRequest;
use crate::messages::organisation::{OrganisationRequest, Stranded};
use crate::messages::secrets::SecretsRequest;
use crate::messages::{
    AdminRequest, AdminResponse, Job, JobProgress, NOT_A_REQUEST, SLOW_ALLOWANCE_MAX, WatchedJob,
};
use crate::open_groups;
use crate::ownerless::{Groups, Members};
use crate::secrets::Secrets;
use crate::{organisation, socket};

/// Maximum time that `iris admin` waits for the server's reply. The server handles requests one at a time, so this
/// allows for an earlier request to finish first, and for a slow database.
const RESPONSE_TIME_LIMIT: Duration = Duration::from_secs(35).saturating_add(SLOW_ALLOWANCE_MAX);

/// Maximum time that `iris admin` waits for a core's report on the cluster. It is short, because a core that takes
/// longer is probably frozen, and another one can be asked.
const STATUS_TIME_LIMIT: Duration = Duration::from_secs(5);

/// Sends a request to the administration socket at `path`, and returns the text of the reply. A refusal is an error.
pub fn ask(path: &Path, request: &AdminRequest) -> Result<String> {
    let stream = socket::connect(path)
        .with_context(|| format!("no server answers at {}: is it running?", path.display()))?;
    let limit = if *request == AdminRequest::Status { STATUS_TIME_LIMIT } else { RESPONSE_TIME_LIMIT };
    stream.set_read_timeout(Some(limit))?;
    match send(stream, request)? {
        AdminResponse::Done { text } => Ok(text),
        AdminResponse::Refused { reason } => bail!("{reason}"),
    }
}

/// Sends a job to the administration socket at `path`, and waits until it is done. Returns the reply, or `None` if no server is running.
/// Its progress is logged.
pub fn give_job(path: &Path, job: &Job) -> Result<Option<String>> {
    match wait_for_job(path, &WatchedJob { watched: job.clone() }) {
        // Servers up to 0.3 report no progress.
        Err(error) if error.to_string().starts_with(NOT_A_REQUEST) => wait_for_job(path, job),
        result => result,
    }
}

fn wait_for_job(path: &Path, job: &impl Serialize) -> Result<Option<String>> {
    let stream = match socket::connect(path) {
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
    for answer in BufReader::new(stream).lines() {
        let answer = answer.context("the server did not answer")?;
        match serde_json::from_str(&answer) {
            Ok(JobProgress { progress }) => tracing::info!("{progress}"),
            Err(_) => {
                return serde_json::from_str(&answer)
                    .context("the server's answer makes no sense: another version?");
            }
        }
    }
    bail!("the server has stopped before it answered")
}

/// Sends a request whose reply is JSON, and decodes that.
fn read<T: DeserializeOwned>(socket: &Path, request: &AdminRequest) -> Result<T> {
    Ok(serde_json::from_str(&ask(socket, request)?)?)
}

/// Returns a page of the audit log.
pub fn audit(socket: &Path, filter: Filter) -> Result<Page> {
    read(socket, &AdminRequest::Audit(filter))
}

/// Counts or removes some files.
pub fn files(socket: &Path, request: FilesRequest) -> Result<crate::files::Page> {
    read(socket, &AdminRequest::Files(request))
}

/// Returns a page of the bots.
pub fn bots(socket: &Path, after: Option<String>) -> Result<BotPage> {
    read(socket, &AdminRequest::Bot(BotRequest::List { after }))
}

/// Takes one step of the revocation of an API key. Returns its result, and the lines of warnings for the operator.
pub fn revoke_key(
    socket: &Path,
    bot: &str,
    id: &str,
    after: Option<String>,
) -> Result<(RevocationStep, Vec<String>)> {
    let request = BotRequest::RevokeKey { bot: bot.to_owned(), id: id.to_owned(), after };
    let text = ask(socket, &AdminRequest::Bot(request))?;
    // A warning about the audit log may follow the JSON.
    let mut lines = text.lines();
    let reply: RevocationReply = serde_json::from_str(lines.next().unwrap_or_default())?;
    let about_backups = reply.warning.map(|warning| format!("warning: {warning}"));
    Ok((reply.step, about_backups.into_iter().chain(lines.map(str::to_owned)).collect()))
}

/// Returns a page of the webhooks and API keys.
pub fn secrets(socket: &Path, after: Option<String>) -> Result<Secrets> {
    read(socket, &AdminRequest::Secrets(SecretsRequest::List { after }))
}

/// Returns the webhooks and API keys that a person may have made.
pub fn secrets_of(socket: &Path, user: &str) -> Result<Secrets> {
    read(socket, &AdminRequest::Secrets(SecretsRequest::ListOf { user: user.to_owned() }))
}

/// Returns the organisation's settings.
pub fn settings(socket: &Path) -> Result<organisation::Report> {
    read(socket, &AdminRequest::Organisation(OrganisationRequest::ReadSettings))
}

/// Returns the state of the clock.
pub fn clock(socket: &Path) -> Result<ClockReport> {
    read(socket, &AdminRequest::Clock(ClockRequest::Show))
}

/// Returns what a new retention will delete, and when. `None` if none is waiting, or the server is of an earlier release.
pub fn retention_countdown(socket: &Path) -> Result<Option<String>> {
    match ask(socket, &AdminRequest::Clock(ClockRequest::RetentionCountdown)) {
        Err(error) if error.to_string().starts_with(NOT_A_REQUEST) => Ok(None),
        text => Ok(Some(text?).filter(|text| !text.is_empty())),
    }
}

/// Returns a page of the groups without an owner.
pub fn ownerless(socket: &Path, after: Option<String>) -> Result<Groups> {
    read(socket, &AdminRequest::Organisation(OrganisationRequest::Ownerless { after }))
}

/// Returns a page of the open groups.
pub fn open_groups(socket: &Path, after: Option<String>) -> Result<open_groups::Page> {
    read(socket, &AdminRequest::Organisation(OrganisationRequest::OpenGroups { after }))
}

/// Has the colleagues in one page of the directory ask to join an open group.
pub fn add_colleagues(socket: &Path, group: &str, after: Option<String>) -> Result<open_groups::Added> {
    let request = OrganisationRequest::AddColleagues { group: group.to_owned(), after };
    read(socket, &AdminRequest::Organisation(request))
}

/// Returns a page of the members of a group without an owner.
pub fn members(socket: &Path, group: &str, after: Option<String>) -> Result<Members> {
    let request = OrganisationRequest::Members { group: group.to_owned(), after };
    read(socket, &AdminRequest::Organisation(request))
}

/// Returns the users behind `after` who are at risk if the server has this address.
pub fn stranded(socket: &Path, address: &str, after: Option<String>) -> Result<Stranded> {
    let request = OrganisationRequest::Stranded { address: address.to_owned(), after };
    read(socket, &AdminRequest::Organisation(request))
}

/// Requests the report of the core whose administration socket is `socket`.
pub fn status(socket: &Path) -> Result<Report> {
    serde_json::from_str(&ask(socket, &AdminRequest::Status)?)
        .context("the core's report makes no sense: another version?")
}
