//! The client as an application uses it: connecting, sending, queries, and closing.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use iris_client_core::{ClientCore, Config, MessageNumber, NewMessage, QueryNumber, Restored};
use iris_types::limits::CLIENT_CALLS_MAX;
use iris_types::{Body, BodyKind, ConversationId, Target};
use tokio::sync::{mpsc, oneshot};

use crate::clock::{random, random_seed};
use crate::command::Command;
use crate::connect::Connector;
use crate::database::{Database, Wish};
use crate::driver::Driver;
use crate::event::Alarm;
#[cfg(doc)]
use crate::event::Event;
use crate::files::{Folder, Transfers, Upload};
use crate::readers::Readers;
use crate::stream::EventQueue;
use crate::{ClientError, ConnectError, Encryption, EncryptionMode, Events, Options, Query, WaitReason};

/// A running client: one device of a user. Clones belong to the same client.
#[derive(Clone, Debug)]
pub struct Client {
    commands: mpsc::Sender<Command>,
    mode: EncryptionMode,
    server_url: Arc<str>,
    pub(crate) identity: Arc<(iris_types::UserId, iris_types::DeviceId)>,
    pub(crate) connector: Arc<Connector>,
}

/// Result of [`Client::close`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Closed {
    /// Number of messages that are not settled, and of uploads. They stay on the device, and are sent after the next start.
    pub unsettled: usize,
    /// Reasons why some of these messages could not be encrypted, each once.
    pub wait_reasons: Vec<WaitReason>,
}

/// Settings of a client beyond its [`Options`]. [`Client::builder`] makes it.
#[derive(Debug)]
#[must_use]
pub struct ClientBuilder {
    options: Options,
    wish: Wish,
    waits_for_old_clients: bool,
    invitation: Option<crate::InvitationSecret>,
    strict: Option<bool>,
    reports_changes: bool,
    fetches_history: bool,
    keeps_alarms: bool,
    read_attempts: Option<u32>,
    renews_ids: bool,
    pub(crate) delivers_relations: bool,
}

impl ClientBuilder {
    /// With `true`, ends [`EncryptionMode::KeptPlain`]: the device encrypts from now on, for good. Set it when the user has
    /// chosen that, because devices that stay in plain text cannot read the conversations in which this one then writes. It
    /// has no effect with [`Encryption::PlainText`].
    pub const fn start_encrypting(mut self, starts: bool) -> Self {
        self.wish = if starts { Wish::OptIn } else { Wish::Default };
        self
    }

    /// With `true`, the first encrypted message of a group waits while some of its users have no client that encrypts, because
    /// it would shut them out. The application then has to ask its user, and to answer with
    /// [`crate::EncryptionQuery::AllowPlainText`]. [`Event::CannotRead`] names these users either way.
    pub const fn wait_for_old_clients(mut self, waits: bool) -> Self {
        self.waits_for_old_clients = waits;
        self
    }

    /// Gives the device the secret behind `&key=` in its user's invitation link, with which it reads the messages from before
    /// the first sign-in. Pass it at each start until the status has been `Ready`. It must never reach the server.
    pub fn invitation(mut self, secret: Option<crate::InvitationSecret>) -> Self {
        self.invitation = secret;
        self
    }

    /// Turns the strict behaviour on or off before the client connects: see [`Client::set_strict`]. Without this call, the
    /// device keeps its setting.
    pub const fn strict(mut self, is_on: bool) -> Self {
        self.strict = Some(is_on);
        self
    }

    /// With `true`, [`Events::recv`] also returns [`Event::Changed`] for edits, reactions, deletions and timers,
    /// and the changes of the timeline. A [`crate::Subscription`] works without it.
    pub const fn report_changes(mut self, reports: bool) -> Self {
        self.reports_changes = reports;
        self
    }

    /// With `true`, the client fetches the history of all conversations in the background, so that a search covers it.
    pub const fn fetch_history(mut self, fetches: bool) -> Self {
        self.fetches_history = fetches;
        self
    }

    /// With `true`, the client stores each [`Alarm`], and raises it again at each start until [`Client::dismiss_alarm`].
    /// Otherwise a crash can lose an alarm.
    pub const fn keep_alarms(mut self, keeps: bool) -> Self {
        self.keeps_alarms = keeps;
        self
    }

    /// Lets a query that only reads end with [`Event::QueryFailed`] once the server has refused it temporarily
    /// this often in a row. Without this call, the client repeats it without end.
    pub const fn read_attempts(mut self, attempts: u32) -> Self {
        self.read_attempts = Some(attempts);
        self
    }

    /// With `true`, a message whose [chosen id](crate::NewMessage::id) has become too old is sent under a new one, if it is certain
    /// that it has never arrived. Recognise its result by its `reference`, and never send its former id again. Without this call,
    /// such a message fails with `id_too_old`.
    pub const fn renew_ids(mut self, renews: bool) -> Self {
        self.renews_ids = renews;
        self
    }

    /// Starts the client, as [`Client::connect`] describes.
    ///
    /// # Errors
    /// Those of [`Client::connect`].
    pub async fn connect(self) -> Result<(Client, Events), ClientError> {
        let (client, events, _) = self.start().await?;
        Ok((client, events))
    }

    /// Starts the client. Also returns the `reference` of each message and upload whose result the application still gets.
    pub(crate) async fn start(self) -> Result<(Client, Events, Vec<Bytes>), ClientError> {
        let Self {
            options,
            wish,
            waits_for_old_clients,
            invitation,
            strict,
            reports_changes,
            fetches_history,
            keeps_alarms,
            read_attempts,
            renews_ids,
            delivers_relations,
        } = self;
        let server_url = crate::hooks::server_url(&options.server).into();
        let identity = Arc::new((options.user.clone(), options.device.clone()));
        let opening = move || {
            let connector = Connector::new(&options)?;
            let (database, restored) = Database::open(&options.state_dir, &options.user, &options.device)?;
            let folder = Folder::of(&options.state_dir);
            let uploads = database.uploads()?;
            folder.delete_all_but(uploads.iter().map(|upload| upload.file.id))?;
            let references = references_of(&restored, &uploads);
            let Options { user, device, versions, encryption, .. } = options;
            let transfers = Transfers::new(user.clone(), folder, connector.clone(), uploads);
            let wish = if matches!(encryption, Encryption::PlainText) { Wish::PlainText } else { wish };
            if wish == Wish::PlainText {
                database.release_encryption(&restored)?;
            }
            let mode = database.claim_encryption(&options.state_dir, wish)?;
            let seed = random_seed().map_err(ConnectError::Tls)?;
            let config = Config { versions, ..Config::new(user, device) };
            let core = match encryption {
                Encryption::EndToEnd(encryption) if mode == EncryptionMode::EndToEnd => {
                    let keys_seed = random().map_err(ConnectError::Tls)?;
                    ClientCore::with_encryption(config, restored, seed, encryption, &keys_seed)
                        .waiting_for_old_clients(waits_for_old_clients)
                        .keeping_alarms(keeps_alarms)
                        .delivering_relations(delivers_relations)
                        .with_invitation(invitation)
                }
                _ => ClientCore::new(config, restored, seed),
            };
            let core = match strict {
                Some(is_on) => core.with_strict(is_on),
                None => core,
            };
            let mut core =
                core.with_timeline().with_read_attempts(read_attempts).with_renewed_ids(renews_ids);
            core.fetch_all_history(fetches_history);
            Ok::<_, ClientError>((connector, database, transfers, core, mode, references))
        };
        let (connector, database, transfers, core, mode, references) = blocking(opening).await??;
        let queue = Arc::new(EventQueue::default());
        let (commands, inbox) = mpsc::channel(CLIENT_CALLS_MAX);
        let readers = Readers::new(reports_changes);
        let driver =
            Driver::new(core, connector.clone(), database, transfers, readers, Arc::clone(&queue), inbox);
        start(driver);
        Ok((
            Client { commands, mode, server_url, identity, connector: Arc::new(connector) },
            Events::new(queue),
            references,
        ))
    }
}

fn references_of(restored: &Restored, uploads: &[Upload]) -> Vec<Bytes> {
    let unsent = restored.unsent.iter().map(|message| &message.reference);
    let settled = restored.settled.iter().map(|message| &message.reference);
    unsent.chain(settled).chain(uploads.iter().map(|upload| &upload.reference)).flatten().cloned().collect()
}

impl Client {
    /// Opens the local database and starts the client. Returns without waiting for the server. The client connects, and
    /// reconnects after each failure, until [`Self::close`] is called. Needs a tokio runtime with time and IO.
    ///
    /// # Errors
    /// [`ClientError::Connect`] if an option is not valid, [`ClientError::Database`] if the local database cannot be
    /// used.
    pub async fn connect(options: Options) -> Result<(Self, Events), ClientError> {
        Self::builder(options).connect().await
    }

    /// Returns a builder, which starts a client like [`Self::connect`] and has further settings.
    pub const fn builder(options: Options) -> ClientBuilder {
        ClientBuilder {
            options,
            wish: Wish::Default,
            waits_for_old_clients: false,
            invitation: None,
            strict: None,
            reports_changes: false,
            fetches_history: false,
            keeps_alarms: false,
            read_attempts: None,
            renews_ids: false,
            delivers_relations: false,
        }
    }

    /// Returns the protection that this client gives its messages.
    #[must_use]
    pub const fn encryption_mode(&self) -> EncryptionMode {
        self.mode
    }

    /// Sends a text message. [`Self::send`] describes the details.
    ///
    /// # Errors
    /// Those of [`Self::send`], and [`ClientError::Body`] if the text is empty or too long.
    pub async fn send_text(&self, to: impl Into<Target>, text: &str) -> Result<MessageNumber, ClientError> {
        let body = Body::new(BodyKind::TEXT, Bytes::copy_from_slice(text.as_bytes()))?;
        self.send(NewMessage::new(to.into(), body)).await
    }

    /// Sends a message. This also works without a connection. When this method returns, the message is stored on the
    /// device. [`Event::Sent`], [`Event::Accepted`] or [`Event::SendFailed`] reports the result.
    ///
    /// # Errors
    /// [`ClientError::Send`] if the message was not accepted. [`ClientError::Closed`] if the client has stopped: the
    /// message is then possibly stored, and is sent after the next start.
    pub async fn send(&self, message: NewMessage) -> Result<MessageNumber, ClientError> {
        let sent = self.call(|reply| Command::Send { message, reply }).await?;
        Ok(sent?)
    }

    /// Tells the members of a conversation that the user has started or stopped writing. The application can call this
    /// at each key press. Does nothing without a connection. A sent message also ends the notice.
    ///
    /// # Errors
    /// [`ClientError::Closed`] if the client has stopped.
    pub async fn typing(&self, target: impl Into<Target>, on: bool) -> Result<(), ClientError> {
        let command = Command::Typing { target: target.into(), on };
        self.commands.send(command).await.map_err(|_| ClientError::Closed)
    }

    /// Has an alarm deleted that [`ClientBuilder::keep_alarms`] has stored. Does not wait for that, so the alarm can still come
    /// again after a crash.
    ///
    /// # Errors
    /// [`ClientError::Closed`] if the client has stopped.
    pub async fn dismiss_alarm(&self, alarm: Alarm) -> Result<(), ClientError> {
        self.commands
            .send(Command::ForgetAlarm { alarm: alarm.into() })
            .await
            .map_err(|_| ClientError::Closed)
    }

    /// Returns the target that names a conversation in queries. `None` if this device has never seen the conversation
    /// in a message or in a conversation list.
    ///
    /// # Errors
    /// [`ClientError::Closed`] if the client has stopped.
    pub async fn target(&self, conversation: ConversationId) -> Result<Option<Target>, ClientError> {
        self.call(|reply| Command::Target { conversation, reply }).await
    }

    /// Starts a query, which may also change data, and returns its number. The event that answers it has the same
    /// number, and is documented on each variant of [`Query`]. The methods from [`Self::history`] to [`Self::presence`]
    /// are shortcuts for this one.
    ///
    /// # Errors
    /// [`ClientError::Query`] if the query was not accepted, because it is not valid or too many are waiting.
    pub async fn ask(&self, query: impl Into<Query>) -> Result<QueryNumber, ClientError> {
        let query: Query = query.into();
        self.start_query(query.into()).await
    }

    /// Turns the strict behaviour on or off for this device, and stores that. It treats every contact like one whose safety
    /// number was compared, writes to nobody by an invitation key, and holds the first message in a group until
    /// [`crate::EncryptionQuery::Admit`] has confirmed the members. Ends like [`Self::ask_strict`].
    ///
    /// # Errors
    /// [`ClientError::Query`] if the client does not encrypt.
    pub async fn set_strict(&self, is_on: bool) -> Result<QueryNumber, ClientError> {
        Ok(self.call(|reply| Command::Strict { is_on: Some(is_on), reply }).await??)
    }

    /// Returns the beginning of the URLs of the server's HTTP API, such as `https://chat.example.org`.
    #[must_use]
    pub fn server_url(&self) -> &str {
        &self.server_url
    }

    /// Requests [`Event::Strict`], which [`Event::Done`] follows.
    ///
    /// # Errors
    /// [`ClientError::Query`] if the client does not encrypt.
    pub async fn ask_strict(&self) -> Result<QueryNumber, ClientError> {
        Ok(self.call(|reply| Command::Strict { is_on: None, reply }).await??)
    }

    /// Closes the client. Accepts no more calls, waits until all messages are settled and all queries are answered, and
    /// disconnects. Disconnects earlier if `deadline` has passed, or if the server refuses the device for good. Events
    /// that have already arrived can still be read from [`Events`].
    ///
    /// It waits for transfers in the same way, and beyond the deadline for files that are still being encrypted.
    ///
    /// # Errors
    /// [`ClientError::Closed`] if the client has stopped before.
    pub async fn close(self, deadline: Duration) -> Result<Closed, ClientError> {
        self.call(|reply| Command::Close { deadline, reply }).await
    }

    pub(crate) async fn start_query(
        &self,
        query: iris_client_core::Query,
    ) -> Result<QueryNumber, ClientError> {
        Ok(self.call(|reply| Command::Ask { query: Box::new(query), reply }).await??)
    }

    pub(crate) async fn call<T>(
        &self,
        command: impl FnOnce(oneshot::Sender<T>) -> Command,
    ) -> Result<T, ClientError> {
        let (reply, answer) = oneshot::channel();
        self.commands.send(command(reply)).await.map_err(|_| ClientError::Closed)?;
        answer.await.map_err(|_| ClientError::Closed)
    }
}

/// Runs `work` on tokio's blocking thread pool and returns its result. Returns `ClientError::Closed` if it panics.
#[allow(clippy::disallowed_methods, reason = "reading files and opening the database block")]
async fn blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Result<T, ClientError> {
    tokio::task::spawn_blocking(work).await.map_err(|_| ClientError::Closed)
}

#[allow(clippy::disallowed_methods, reason = "the one task of a client; it ends with the client")]
fn start(driver: Driver) {
    tokio::spawn(driver.run());
}
