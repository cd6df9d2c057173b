//! The server's side of `iris admin`: a Unix socket that only the server's user can open.

mod accounts;
mod audit;
mod bots;
mod cells;
mod clock;
mod cluster;
mod files;
mod homes;
mod keys;
mod nodes;
mod organisation;
mod overload;
mod repair;
mod salvage;
mod secrets;
mod shell;
mod stranded;
mod unchanged;

use std::io::{self, Write as _};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail};
use iris_admin::messages::bots::BotRequest;
use iris_admin::messages::cluster::Report;
use iris_admin::messages::{AdminRequest, AdminResponse, Job, NOT_A_REQUEST, WatchedJob};
use iris_admin::settings_reader::SettingsReader;
use iris_core_runtime::AdminReply;
use iris_server_files::wall;
use iris_server_limits::ACCEPT_PAUSE_MS;
use iris_store::Engine;
use iris_types::{ConversationId, DeviceSummary, Timestamp, UserId};
use iris_worker::{AdminAnswer, Lift};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{UnixListener, UnixStream};
use tokio::sync::oneshot;
use tokio::time::timeout;

use self::repair::{isolations, repair, repeat_left_revocations};
use self::shell::Shell;
use crate::backup::recorder::Recorder;
use crate::backup::source::{Source, yield_to_clients};
use crate::backup::writing::{BackupSource, has_all_messages};
use crate::config::IN_A_DATABASE;
use crate::core_operator::CoreOperator;
use crate::enrolment::service::JoinService;
use crate::files::progress;
use crate::key_rotation::KeyRotation;
use crate::line::places::Places;
use crate::monitoring::health::Health;
use crate::monitoring::status::Status;
use crate::tls::credentials::Credentials;
use crate::upgrade::Deployment;

/// Maximum length in bytes of a request from `iris admin`. The longest ones name users whose homes move, or have messages.
const REQUEST_BYTES: u64 = 128 * 1_024; // layout
/// Time limit for receiving a request from `iris admin`, and for sending the reply.
const TRANSFER_TIME_LIMIT: Duration = Duration::from_secs(5);
/// Time limit for executing a request of `iris admin`. It allows for a commit and, after a user is revoked, for the
/// wait until new tokens work.
const ANSWER_TIME_LIMIT: Duration = Duration::from_secs(10);
/// Time limit for `iris upgrade`, `iris admin keys`, `cells`, `files`, `bot`, `secrets` and `erase`. It allows for the entry in the audit log, and for three rounds of questions to other cores.
const UPGRADE_TIME_LIMIT: Duration = Duration::from_secs(30);
/// Number of commits that a request may wait for: each of its steps waits for the one under way, and then for its own.
const COMMITS_PER_REQUEST: u32 = 8; // layout
/// Reply to a request that exceeds its time limit.
const NO_ANSWER: &str = "no answer in time: a core or a region may be out of reach. A change may have been made or not, so look or repeat the command";

/// Reply to `iris upgrade --prepare` on PostgreSQL.
const NO_BACKUP_OF_A_DATABASE: &str =
    "nothing to prepare: a server on PostgreSQL makes no backup at its start";

/// Serves the requests of `iris admin`. Contains the parts of the server that they need.
pub(crate) struct AdminSocket {
    pub(crate) health: Health,
    pub(crate) credentials: Arc<Credentials>,
    pub(crate) core: Arc<iris_core_runtime::Core>,
    pub(crate) status: Arc<Status>,
    pub(crate) engine: Engine,
    pub(crate) backup: Arc<dyn BackupSource>,
    /// The store that repairs work on. `None` if the data are in a database.
    pub(crate) files: Option<Arc<Source>>,
    pub(crate) recorder: Recorder,
    pub(crate) places: Arc<Places>,
    /// Limits of the configuration file, which apply unless the organisation has set others.
    pub(crate) configured: iris_admin::limits::Limits,
    pub(crate) settings: SettingsReader,
    /// Names of the regions, in the order of their cells.
    pub(crate) regions: Vec<String>,
    pub(crate) deployment: Deployment,
    pub(crate) keys: Arc<KeyRotation>,
    /// `None` outside a cluster.
    pub(crate) joins: Option<Arc<JoinService>>,
}

impl AdminSocket {
    /// Accepts connections and serves them one after the other, each with a single request. Runs until the future is
    /// dropped.
    pub(crate) async fn serve(self, listener: UnixListener) {
        loop {
            let (stream, _) = accepted(|| listener.accept()).await;
            if let Err(error) = self.serve_connection(stream).await {
                tracing::warn!(%error, "an administrator's connection broke");
            }
        }
    }

    async fn serve_connection(&self, mut stream: UnixStream) -> Result<()> {
        let from = format!("server, uid {}", stream.peer_cred()?.uid());
        let (read, mut write) = stream.split();
        let mut line = String::new();
        let mut request = BufReader::new(read.take(REQUEST_BYTES));
        let length = timeout(TRANSFER_TIME_LIMIT, request.read_line(&mut line))
            .await
            .context("no request in time")??;
        if length == 0 {
            // `iris doctor` connects and sends nothing, to find out if a server is running.
            return Ok(());
        }
        if let Ok(job) = serde_json::from_str(&line) {
            return self.start(job, stream, false);
        }
        if let Ok(WatchedJob { watched }) = serde_json::from_str(&line) {
            return self.start(watched, stream, true);
        }
        let reply = match serde_json::from_str(&line) {
            Ok(request) => timeout(time_limit(&request) + self.allowance(), self.answer(request, &from))
                .await
                .unwrap_or_else(|_| AdminResponse::Refused { reason: NO_ANSWER.to_owned() }),
            Err(error) => AdminResponse::Refused { reason: format!("{NOT_A_REQUEST}: {error}") },
        };
        let line = reply.line()?;
        Ok(timeout(TRANSFER_TIME_LIMIT, write.write_all(line.as_bytes()))
            .await
            .context("nobody reads the answer")??)
    }

    /// Returns the time that is added to the limits of a request while the database is slow.
    fn allowance(&self) -> Duration {
        (COMMITS_PER_REQUEST * self.status.slow_commit()).min(iris_admin::messages::SLOW_ALLOWANCE_MAX)
    }

    /// Executes a long job, such as a backup, on a separate thread, so that other requests do not have to wait.
    fn start(&self, job: Job, stream: UnixStream, is_watched: bool) -> Result<()> {
        let backup = Arc::clone(&self.backup);
        let places = Arc::clone(&self.places);
        let files = self.files.clone();
        let core = Arc::clone(&self.core);
        let status = Arc::clone(&self.status);
        let config = Arc::clone(&self.health.config);
        let mut stream = stream.into_std()?;
        stream.set_nonblocking(false)?;
        stream.set_write_timeout(Some(TRANSFER_TIME_LIMIT))?;
        let watcher = is_watched.then(|| stream.try_clone()).transpose()?;
        let answer = move || {
            progress::report_to(watcher);
            let done = match job {
                Job::BackUp { to, keep } => {
                    yield_to_clients();
                    let asked = status.backup_requests.times_asked();
                    let result = backup.back_up(&to, keep);
                    if has_all_messages(&result) {
                        status.backup_requests.note_backup(asked);
                        places.after_backup(&to);
                    }
                    result
                }
                Job::Repair { from } => {
                    files.context(IN_A_DATABASE).and_then(|files| repair(&files, &core, &from))
                }
                Job::PrepareUpgrade => {
                    yield_to_clients();
                    files.map_or_else(
                        || Ok(NO_BACKUP_OF_A_DATABASE.to_owned()),
                        |files| files.prepare_upgrade(&config),
                    )
                }
            };
            let reply = reply(done, true);
            // If the administrator has stopped the command, the reply cannot be sent. The result is also in the log.
            let _ = reply.line().map(|line| stream.write_all(line.as_bytes()));
        };
        #[allow(
            clippy::disallowed_methods,
            reason = "the server starts its threads; this one ends by itself"
        )]
        std::thread::Builder::new().name("backup".to_owned()).spawn(answer)?;
        Ok(())
    }

    async fn answer(&self, request: AdminRequest, from: &str) -> AdminResponse {
        let shell = Shell::new(CoreOperator(&self.core), from, self.allowance());
        let result = match request {
            AdminRequest::Upgrade { finish: true } => self.finish_upgrade(&shell, &request).await,
            _ => audit::run(&shell, &request, Box::pin(self.act(&shell, request.clone()))).await,
        };
        // These replies are long lists for the command, not sentences.
        let is_list = matches!(
            request,
            AdminRequest::Homes(_)
                | AdminRequest::Files(_)
                | AdminRequest::Salvage(_)
                | AdminRequest::Bot(BotRequest::RevokeKey { .. })
        );
        reply(result.map(|text| shell.with_warning(text)), shell.has_run_change() && !is_list)
    }

    async fn act(&self, shell: &Shell<'_>, request: AdminRequest) -> Result<String> {
        match request {
            AdminRequest::Status => Ok(serde_json::to_string(&self.report())?),
            AdminRequest::Plan(change) => {
                cluster::store(change, &*cluster::view(&self.core)?, self.engine.clone()).await
            }
            AdminRequest::RevokeUser { user } => self.sign_out(shell, &UserId::new(&user)?).await,
            AdminRequest::RevokeToken { token } => {
                let (user, facts) = self
                    .credentials
                    .check_token(|secret| iris_edge::token::inspect(secret, token.as_bytes()))
                    .map_err(|code| anyhow!("this is no token of this server: {code}"))?;
                let (reply, answer) = reply_channel();
                self.core.revoke_token(user.clone(), &facts, reply);
                receive(answer).await?;
                Ok(self.recorded(format!("this token of {user} is refused")).await)
            }
            AdminRequest::RevokeDevice { user, device } => self.revoke_device(shell, &user, &device).await,
            AdminRequest::RetireDevice { user, device } => self.retire_device(shell, &user, &device).await,
            AdminRequest::ListDevices { user } => {
                let user = UserId::new(&user)?;
                let (reply, answer) = reply_channel();
                self.core.list_devices(user.clone(), reply);
                let devices = receive(answer).await?;
                Ok(if devices.is_empty() {
                    format!("{user} has no devices")
                } else {
                    table(&devices, wall())
                })
            }
            AdminRequest::ListIsolations => {
                let all = isolations(|reply| self.core.read_isolations(reply)).await?;
                Ok(if all.is_empty() { "nothing is isolated".to_owned() } else { all.join("\n") })
            }
            AdminRequest::LiftUser { user } => self.lift(Lift::User(UserId::new(&user)?)).await,
            AdminRequest::LiftConversation { conversation } => {
                let conversation = ConversationId::parse(&conversation).context(
                    "a conversation has 32 hexadecimal digits, as `iris admin isolated` prints them",
                )?;
                self.lift(Lift::Conversation(conversation)).await
            }
            AdminRequest::Account { user, change } => {
                self.change_account(shell, &user.parse()?, change).await
            }
            AdminRequest::Audit(filter) => Ok(serde_json::to_string(
                &filter.search(&CoreOperator(&self.core), &self.regions, filter.position()?).await?,
            )?),
            AdminRequest::Organisation(request) => self.act_on_organisation(shell, request).await,
            AdminRequest::Bot(request) => self.act_on_bots(shell, request).await,
            AdminRequest::Secrets(request) => self.act_on_secrets(shell, request).await,
            AdminRequest::Files(request) => self.act_on_files(shell, request).await,
            AdminRequest::Homes(request) => homes::act(&self.core, &self.regions, request).await,
            AdminRequest::Cells(request) => cells::act(&self.core, &self.health.config, request).await,
            AdminRequest::Salvage(request) => {
                salvage::act(&self.core, self.engine.clone(), &self.status, request).await
            }
            AdminRequest::Overload { level, seconds } => overload::drill(&self.health.cores, level, seconds),
            AdminRequest::Keys(request) => keys::act(&self.keys, &self.deployment, request).await,
            AdminRequest::Node(request) => {
                nodes::act(self.joins.as_deref(), &self.health, self.engine.clone(), request).await
            }
            AdminRequest::TakeOver { confirmed: false } => self.places.preview().await,
            AdminRequest::TakeOver { confirmed: true } => self.places.take_over().await,
            AdminRequest::Clock(request) => clock::act(&self.health, self.engine.clone(), request).await,
            AdminRequest::LiftAll => self.lift(Lift::All).await,
            AdminRequest::Upgrade { .. } => Ok(self.deployment.survey().await?.to_string()),
        }
    }

    fn report(&self) -> Report {
        let cluster = self.core.cluster();
        cluster::report(
            cluster.as_deref(),
            self.status.replication(),
            self.health.nodes(),
            self.health.problems(wall()),
        )
    }

    /// Finishes an upgrade unless something stands in its way. The check comes before the entry in the audit log, because
    /// that log may be in a region whose silence the operator has to be told of.
    async fn finish_upgrade(&self, shell: &Shell<'_>, request: &AdminRequest) -> Result<String> {
        let report = self.deployment.survey().await?;
        let obstacles = report.obstacles();
        if !obstacles.is_empty() {
            bail!("the upgrade cannot be finished yet:\n  {}", obstacles.join("\n  "));
        }
        audit::run(shell, request, self.deployment.finish(&report)).await
    }

    /// Waits until all revocations so far are recorded in the backup directories, so that a restore cannot undo them.
    /// Returns `text`, the reply for the operator, with a warning appended if the recording has failed.
    async fn recorded(&self, text: String) -> String {
        match self.recorder.wait().await {
            Some(warning) => format!("{text}\nwarning: {warning}"),
            None => text,
        }
    }

    async fn lift(&self, lift: Lift) -> Result<String> {
        let lifted = isolations(|reply| self.core.lift_isolations(lift, reply)).await?;
        if lifted.is_empty() {
            bail!(unchanged::Unchanged(
                "there is no such isolation: `iris admin isolated` lists all".to_owned()
            ));
        }
        let text = format!("served again: {}", lifted.join(", "));
        match &self.files {
            Some(source) => repeat_left_revocations(source, &self.core, text).await,
            // In a database, `iris restore --database` repeats those that are left.
            None => Ok(text),
        }
    }
}

const fn time_limit(request: &AdminRequest) -> Duration {
    if matches!(
        request,
        AdminRequest::Upgrade { .. }
            | AdminRequest::Keys(_)
            | AdminRequest::Cells(_)
            | AdminRequest::Bot(_)
            | AdminRequest::Secrets(_)
            | AdminRequest::Account { change: iris_admin::messages::AccountChange::Erase { .. }, .. }
            | AdminRequest::Files(_)
            | AdminRequest::TakeOver { .. }
    ) {
        UPGRADE_TIME_LIMIT
    } else {
        ANSWER_TIME_LIMIT
    }
}

/// Converts the result of an administrator's request to the reply for `iris admin`. Logs every failure, and logs a
/// success if `is_change` says that the request modifies the server.
fn reply(result: Result<String>, is_change: bool) -> AdminResponse {
    match result {
        Ok(text) => {
            if is_change {
                tracing::info!("iris admin: {text}");
            }
            AdminResponse::Done { text }
        }
        Err(error) => {
            tracing::warn!("iris admin: refused: {error:#}");
            AdminResponse::Refused { reason: format!("{error:#}") }
        }
    }
}

/// Accepts the next connection to the administration socket. Tries again after an error, because it may have been a
/// lack of file descriptors.
async fn accepted<T, F: Future<Output = io::Result<T>>>(mut accept: impl FnMut() -> F) -> T {
    loop {
        match accept().await {
            Ok(connection) => return connection,
            Err(error) => {
                tracing::warn!(%error, "cannot accept an administrator's connection");
                tokio::time::sleep(Duration::from_millis(ACCEPT_PAUSE_MS)).await;
            }
        }
    }
}

fn reply_channel() -> (AdminReply, oneshot::Receiver<AdminAnswer>) {
    let (sender, receiver) = oneshot::channel();
    // If the administrator's connection has ended, nobody receives the answer. The change is made in any case.
    (Box::new(move |answer| drop(sender.send(answer))), receiver)
}

/// Waits for the core's answer to an administrator's request. Returns the user's devices if the request asked for them,
/// otherwise an empty list.
async fn receive(answer: oneshot::Receiver<AdminAnswer>) -> Result<Vec<DeviceSummary>> {
    match answer.await.context("the server is stopping; ask again when it is back")? {
        AdminAnswer::Done
        | AdminAnswer::Account(_)
        | AdminAnswer::Groups { .. }
        | AdminAnswer::Home(_)
        | AdminAnswer::Sent { .. } => Ok(Vec::new()),
        AdminAnswer::Devices(items) => Ok(items),
        AdminAnswer::Refused(refusal) => {
            Err(unchanged::refused(refusal.into(), format!("refused: {refusal}")))
        }
    }
}

/// Returns a text with one line for each device: its name, its last login and its label.
fn table(devices: &[DeviceSummary], now: Timestamp) -> String {
    let width = devices.iter().map(|one| one.device.as_str().len()).max().unwrap_or(0);
    let line = |one: &DeviceSummary| {
        let last = if one.online { "connected".to_owned() } else { ago(now.millis_since(one.last_login)) };
        let label = one.label.as_ref().map_or("", |label| label.as_str());
        format!("{:width$}  {last:24}  {label}", one.device.as_str()).trim_end().to_owned()
    };
    devices.iter().map(line).collect::<Vec<_>>().join("\n")
}

/// Returns a text like `last login 3 days ago`.
fn ago(millis: u64) -> String {
    let minutes = millis / 60_000;
    let (count, unit) = match minutes {
        0..60 => (minutes, "minute"),
        60..1_440 => (minutes / 60, "hour"),
        _ => (minutes / 1_440, "day"),
    };
    format!("last login {count} {unit}{} ago", if count == 1 { "" } else { "s" })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use iris_types::DeviceId;

    use super::*;

    #[test]
    fn devices_are_shown_one_a_line() {
        let device = |name: &str, label: Option<&str>, last_login, online| DeviceSummary {
            device: DeviceId::new(name).unwrap(),
            label: label.and_then(|label| iris_types::DeviceLabel::new(label).ok()),
            registered_at: Timestamp(0),
            last_login: Timestamp(last_login),
            online,
        };
        let now = Timestamp(10 * 86_400_000);
        let devices = [
            device("phone", Some("Alice's phone"), 0, true),
            device("web-12", None, 0, false),
            device("tv", Some("TV"), now.0 - 3_700_000, false),
        ];
        let expected = "phone   connected                 Alice's phone\n\
                        web-12  last login 10 days ago\n\
                        tv      last login 1 hour ago     TV";
        assert_eq!(table(&devices, now), expected);
    }

    #[tokio::test]
    async fn an_error_is_not_the_end_of_the_socket() {
        let mut outcomes =
            vec![Ok(7), Err(io::ErrorKind::OutOfMemory.into()), Err(io::Error::other("no room"))];
        assert_eq!(accepted(|| std::future::ready(outcomes.pop().unwrap())).await, 7);
        assert!(outcomes.is_empty());
    }
}
