//! The task that runs a client. It waits for events, passes them to the client core, and carries out the core's
//! outputs.

use std::collections::BTreeMap;
use std::future::{Future, pending};
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::Bytes;
use iris_client_core::{
    ClientCore, ClientEvent, EncryptionEvent, MessageNumber, Output, Recognised, SendError, StoreOperation,
    StoreToken, WaitReason,
};
use iris_types::Monotonic;
use iris_types::limits::{ENTROPY_INTERVAL_MS, SLEEP_CHECK_INTERVAL_MS};
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinHandle;

use crate::clock::{Clock, random};
use crate::command::{Accepted, Command};
use crate::commit_pace::CommitPace;
use crate::connect::Connector;
use crate::database::Database;
use crate::files::{TransferEvent, Transfers, UploadChange};
use crate::previews::Previews;
use crate::readers::Readers;
use crate::stream::{EventQueue, FinishOnDrop, Report};
use crate::transport::{TransferredBytes, Transport};
use crate::{Closed, ConnectError, DatabaseError};

/// An event that wakes the [`Driver`], for example a call of the application or bytes from the server.
enum DriverEvent {
    Command(Option<Command>),
    /// The application has processed events, or has dropped [`crate::Events`].
    EventsHandled,
    Transferred(io::Result<TransferredBytes>),
    Connected(Result<(Transport, Bytes), ConnectError>),
    Stored(Stored),
    File(TransferEvent),
    Timer,
}

/// Result of a database transaction: the arguments for `ClientCore::stored`. They are the token of the last durable
/// [`Output::Store`], and the messages that the database has from before a restore of the server. The changes of uploads follow.
type Stored = Result<(StoreToken, Vec<Recognised>, Vec<UploadChange>), DatabaseError>;
type Connecting = Pin<Box<dyn Future<Output = Result<(Transport, Bytes), ConnectError>> + Send>>;

/// Runs the client core with a connection, a clock and a database.
pub(crate) struct Driver {
    core: ClientCore,
    clock: Clock,
    connector: Connector,
    database: Arc<Database>,
    queue: Arc<EventQueue>,
    commands: mpsc::Receiver<Command>,
    connecting: Option<Connecting>,
    transport: Option<Transport>,
    /// Database changes collected for the next transaction, which starts when the running one has finished.
    unstored: Vec<StoreOperation>,
    unstored_token: StoreToken,
    storing: Option<JoinHandle<Stored>>,
    pace: CommitPace,
    /// Reply channels of `Client::send` calls, by message number. Each gets its reply once the message is durable.
    accepting: BTreeMap<MessageNumber, oneshot::Sender<Result<MessageNumber, SendError>>>,
    /// Reasons why messages of the outbox cannot be encrypted yet.
    wait_reasons: BTreeMap<MessageNumber, WaitReason>,
    previews: Previews,
    transfers: Transfers,
    readers: Readers,
    entropy_added_at: Monotonic,
    closing: Option<Closing>,
    reported_failure: Option<String>,
}

/// Stage of the client's shutdown. In every stage, the client accepts no more calls.
enum Closing {
    Until {
        deadline: Instant,
        reply: Option<oneshot::Sender<Closed>>,
    },
    /// The client has disconnected. The application can still read events that have already arrived.
    Closed,
}

/// State of the driver's task after a turn: it goes on, or it has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TaskState {
    Running,
    Finished,
}

impl Driver {
    pub(crate) fn new(
        core: ClientCore,
        connector: Connector,
        database: Database,
        transfers: Transfers,
        readers: Readers,
        queue: Arc<EventQueue>,
        commands: mpsc::Receiver<Command>,
    ) -> Self {
        Self {
            core,
            clock: Clock::start(),
            connector,
            database: Arc::new(database),
            queue,
            commands,
            connecting: None,
            transport: None,
            unstored: Vec::new(),
            unstored_token: StoreToken::default(),
            storing: None,
            pace: CommitPace::default(),
            accepting: BTreeMap::new(),
            wait_reasons: BTreeMap::new(),
            previews: Previews::default(),
            transfers,
            readers,
            entropy_added_at: Monotonic(0),
            closing: None,
            reported_failure: None,
        }
    }

    pub(crate) async fn run(self) {
        // This value is dropped last, after the database is closed.
        let _finish = FinishOnDrop(Arc::clone(&self.queue));
        let mut driver = self;
        if let Err(error) = driver.take_turns().await {
            tracing::error!(%error, "the local database failed; the client stops");
            driver.queue.push(Report::DatabaseFailed(Arc::new(error)));
        }
        if let Some(storing) = driver.storing.take() {
            // The database is closed only when the running transaction has finished.
            drop(storing.await);
        }
    }

    async fn take_turns(&mut self) -> Result<(), DatabaseError> {
        while self.turn().await? == TaskState::Running {
            let event = self.next().await;
            self.handle(event)?;
        }
        Ok(())
    }

    /// Waits for the next event. The call can be cancelled without losing an event.
    async fn next(&mut self) -> DriverEvent {
        let takes_commands = self.closing.is_none();
        let wake_at = self.wake_at();
        tokio::select! {
            command = self.commands.recv(), if takes_commands => DriverEvent::Command(command),
            () = self.queue.handled.notified() => DriverEvent::EventsHandled,
            bytes = or_pending(self.transport.as_mut().map(Transport::transfer)) => DriverEvent::Transferred(bytes),
            connected = or_pending(self.connecting.as_mut()) => DriverEvent::Connected(connected),
            stored = or_pending(self.storing.as_mut()) => DriverEvent::Stored(flatten(stored)),
            event = self.transfers.next() => DriverEvent::File(event),
            () = or_pending(wake_at.map(|at| tokio::time::sleep_until(at.into()))) => DriverEvent::Timer,
        }
    }

    /// Returns the time of the driver's next timer: the client core's deadline, the deadline for closing, or the end of
    /// a pause between commits. `None` if no timer is needed. Long waits are split, because tokio's timers stop while the
    /// device sleeps.
    fn wake_at(&self) -> Option<Instant> {
        let look = Clock::instant_after(Duration::from_millis(SLEEP_CHECK_INTERVAL_MS));
        let due = [self.core.deadline(), self.previews.deadline()].into_iter().flatten().min();
        let core = due.map(|at| self.clock.instant(at).min(look));
        let close = match &self.closing {
            Some(Closing::Until { deadline, .. }) => (!self.transfers.is_preparing()).then_some(*deadline),
            Some(Closing::Closed) => return self.pace.deadline(),
            None => None,
        };
        [core, close, self.pace.deadline()].into_iter().flatten().min()
    }

    /// Passes an event to the client core.
    fn handle(&mut self, event: DriverEvent) -> Result<(), DatabaseError> {
        let now = self.clock.now();
        let is_due = now.monotonic.0.saturating_sub(self.entropy_added_at.0) >= ENTROPY_INTERVAL_MS;
        // Without new entropy the core goes on with its seed, and the next event tries again.
        if (is_due || matches!(event, DriverEvent::Connected(Ok(_))))
            && let Ok(entropy) = random()
        {
            self.core.add_entropy(&entropy);
            self.entropy_added_at = now.monotonic;
        }
        match event {
            DriverEvent::Command(command) => self.handle_command(command),
            DriverEvent::EventsHandled
            | DriverEvent::Timer
            | DriverEvent::Transferred(Ok(TransferredBytes::Written)) => {}
            DriverEvent::Transferred(Ok(TransferredBytes::Read(length))) if length > 0 => {
                if let Some(transport) = &self.transport {
                    self.core.received(transport.incoming(length), now);
                }
            }
            DriverEvent::Transferred(_) => {
                self.transport = None;
                self.core.disconnected(now);
            }
            DriverEvent::Connected(Ok((transport, token))) => {
                self.connecting = None;
                self.transport = Some(transport);
                self.reported_failure = None;
                self.core.connected(token, now);
            }
            DriverEvent::Connected(Err(error)) => {
                self.connecting = None;
                let refusal = crate::api_key::refusal_of(&error);
                self.report_failure(error);
                match refusal {
                    Some(refusal) => self.core.refused_for_good(refusal),
                    None => self.core.disconnected(now),
                }
            }
            DriverEvent::Stored(stored) => {
                self.storing = None;
                self.pace.end(Clock::instant_after(Duration::ZERO), self.has_unstored());
                let (token, recognised, uploads) = stored?;
                self.core.stored(token, &recognised);
                self.transfers.stored(uploads);
            }
            DriverEvent::File(event) => self.transfers.handle(event, &mut self.core),
        }
        self.queue.take_handled().into_iter().for_each(|mark| self.core.handled(mark));
        Ok(())
    }

    fn handle_command(&mut self, command: Option<Command>) {
        // If a caller no longer waits for the reply, the call is carried out all the same.
        match command {
            Some(Command::Send { message, reply }) => match self.core.send(message, self.clock.now()) {
                Ok(number) => drop(self.accepting.insert(number, reply)),
                Err(error) => drop(reply.send(Err(error))),
            },
            Some(Command::SendFile { file, fallback, reply }) => {
                let _ = reply.send(self.transfers.send_file(*file, fallback));
            }
            Some(Command::Download { with, file, destination, reply }) => {
                let _ = reply.send(self.transfers.download(with, *file, destination));
            }
            Some(Command::OpenFile { with, file, reply }) => {
                drop(reply.send(self.transfers.open(with, *file)))
            }
            Some(Command::AskForExport { command, reply }) => {
                self.readers.exports.ask(*command, reply, &mut self.core, self.clock.now());
            }
            Some(Command::CancelTransfer { number, reply }) => {
                let _ = reply.send(self.transfers.cancel(number));
            }
            Some(Command::Ask { query, reply }) => drop(reply.send(self.core.ask(*query))),
            Some(Command::CreateGroup { id, group, reply }) => {
                let _ = reply.send(self.core.create_group_with_id(id, *group));
            }
            Some(Command::Page { query, reply }) => {
                drop(reply.send(self.core.ask_timeline(query).map(|query| self.readers.await_page(query))));
            }
            Some(Command::AskTimeline { query, reply }) => drop(reply.send(self.core.ask_timeline(query))),
            Some(Command::EndSearch { query, reply }) => {
                self.core.end_search(query);
                let _ = reply.send(());
            }
            Some(Command::Subscribe { reply }) => drop(reply.send(self.readers.subscribe())),
            Some(Command::Strict { is_on, reply }) => {
                let _ = reply.send(match is_on {
                    Some(is_on) => self.core.set_strict(is_on),
                    None => self.core.ask_strict(),
                });
            }
            Some(Command::Hooks { group, query, reply }) => {
                let _ = reply.send(self.core.ask_hooks(group, query));
            }
            Some(Command::InstallRecoveryKey { key, current, reply }) => {
                let _ = reply.send(self.core.install_recovery_key(key, current));
            }
            Some(Command::Typing { target, on }) => self.core.typing(&target, on, self.clock.now()),
            Some(Command::ForgetAlarm { alarm }) => self.core.forget_alarm(&alarm),
            Some(Command::Target { conversation, reply }) => {
                let _ = reply.send(self.core.target(conversation));
            }
            Some(Command::Losses { reply }) => drop(reply.send(self.core.losses())),
            Some(Command::SendAgain { lost, reference, reply }) => {
                let number = self.core.send_again(lost, reference, self.clock.now());
                drop(reply.send(number.map(|number| number.map(|number| self.await_store(number)))));
            }
            Some(Command::DiscardLost { lost, reply }) => {
                let _ = reply.send(self.core.discard_lost(lost));
            }
            #[cfg(feature = "internal")]
            Some(Command::WithCore { call, reply }) => {
                let message = call.run(&mut self.core, self.clock.now());
                drop(reply.send(message.map(|number| self.await_store(number))));
            }
            Some(Command::Close { deadline, reply }) => self.close(deadline, Some(reply)),
            // The application has dropped all handles of the client, so no further call can follow.
            None => self.close(Duration::ZERO, None),
        }
    }

    fn await_store(&mut self, number: MessageNumber) -> Accepted {
        let (sender, receiver) = oneshot::channel();
        self.accepting.insert(number, sender);
        receiver
    }

    fn close(&mut self, deadline: Duration, reply: Option<oneshot::Sender<Closed>>) {
        self.commands.close();
        self.closing = Some(Closing::Until { deadline: Clock::instant_after(deadline), reply });
    }

    /// Runs a turn of the client core, and carries out its outputs.
    async fn turn(&mut self) -> Result<TaskState, DatabaseError> {
        let mut outputs = Vec::new();
        self.transfers.turn(&mut self.core, self.clock.now());
        self.core.turn(self.clock.now(), &mut outputs);
        self.pass_transfers();
        for output in outputs {
            self.perform(output).await;
        }
        self.store();
        if let Some(transport) = &mut self.transport
            && let Some(outgoing) = transport.outgoing()
        {
            self.core.transmit(outgoing);
        }
        self.pass_lists().await?;
        self.finish_closing().await
    }

    fn pass_transfers(&mut self) {
        for transfer in self.transfers.news.drain(..) {
            self.queue.push(Report::Transfer(transfer));
        }
    }

    /// Passes the lists of conversations to the application that have waited for their previews.
    async fn pass_lists(&mut self) -> Result<(), DatabaseError> {
        for list in self.previews.take_due(&self.database, self.clock.now()).await? {
            self.queue.push(list);
        }
        Ok(())
    }

    async fn perform(&mut self, output: Output) {
        match output {
            Output::Connect { at } => {
                if !matches!(self.closing, Some(Closing::Closed)) {
                    let at = self.clock.instant(at);
                    self.connecting = Some(Box::pin(self.connector.clone().connect(at)));
                }
            }
            Output::Disconnect => self.disconnect().await,
            Output::Store { token, operations } => {
                self.unstored.extend(operations);
                self.unstored_token = token;
            }
            Output::Event(ClientEvent::Stored { number }) => {
                if let Some(reply) = self.accepting.remove(&number) {
                    // The caller may have stopped waiting. The message is sent all the same.
                    let _ = reply.send(Ok(number));
                }
            }
            Output::Event(event) => {
                match &event {
                    ClientEvent::Encryption(EncryptionEvent::SendWaits { number, reason, .. }) => {
                        self.wait_reasons.insert(*number, reason.clone());
                    }
                    ClientEvent::Settled(settled) => drop(self.wait_reasons.remove(&settled.number)),
                    _ => {}
                }
                if let Some(event) = self.transfers.intercept(event)
                    && let Some(event) = self.readers.intercept(event)
                    && let Some(event) = self.previews.intercept(event, self.clock.now().monotonic)
                {
                    self.queue.push(event);
                }
            }
        }
    }

    /// Starts a transaction with the collected changes, unless another one is running or the client pauses after it.
    #[allow(clippy::disallowed_methods, reason = "a commit blocks; there is one at a time")]
    fn store(&mut self) {
        let now = Clock::instant_after(Duration::ZERO);
        if self.storing.is_some() || !self.has_unstored() || !self.pace.begin(now) {
            return;
        }
        let (database, token) = (Arc::clone(&self.database), self.unstored_token);
        let operations = std::mem::take(&mut self.unstored);
        let uploads = std::mem::take(&mut self.transfers.unstored);
        let commit = move || {
            let recognised = database.apply(&operations, &uploads)?;
            Ok((token, recognised, uploads))
        };
        self.storing = Some(tokio::task::spawn_blocking(commit));
    }

    fn has_unstored(&self) -> bool {
        !self.unstored.is_empty() || !self.transfers.unstored.is_empty()
    }

    /// Advances the shutdown, if one was requested. Disconnects once the client is idle, has stopped, or the deadline
    /// has passed. Returns `Finished` when, after that, all changes are stored and the application has confirmed all
    /// events.
    async fn finish_closing(&mut self) -> Result<TaskState, DatabaseError> {
        if let Some(Closing::Until { deadline, reply }) = &mut self.closing {
            let is_over = Clock::is_past(*deadline);
            let is_idle = self.core.is_idle() && self.previews.is_empty() && self.transfers.is_empty();
            if self.transfers.is_preparing() || !(is_idle || self.core.is_stopped() || is_over) {
                return Ok(TaskState::Running);
            }
            let reply = reply.take();
            let unsettled = self.core.unsettled() + self.transfers.stop();
            self.pass_transfers();
            self.closing = Some(Closing::Closed);
            self.connecting = None;
            self.disconnect().await;
            self.readers.close();
            self.previews.stop_waiting();
            self.pass_lists().await?;
            if let Some(reply) = reply {
                let mut wait_reasons = Vec::new();
                for reason in self.wait_reasons.values().cloned().map(Into::into) {
                    if !wait_reasons.contains(&reason) {
                        wait_reasons.push(reason);
                    }
                }
                let _ = reply.send(Closed { unsettled, wait_reasons });
            }
        }
        let is_stored = self.storing.is_none() && !self.has_unstored();
        let is_closed = matches!(self.closing, Some(Closing::Closed));
        let is_finished = is_closed && is_stored && self.queue.is_done();
        Ok(if is_finished { TaskState::Finished } else { TaskState::Running })
    }

    async fn disconnect(&mut self) {
        self.connecting = None;
        if let Some(transport) = self.transport.take() {
            transport.shut_down().await;
        }
    }

    fn report_failure(&mut self, error: ConnectError) {
        let text = error.to_string();
        if self.reported_failure.as_ref() != Some(&text) {
            self.reported_failure = Some(text);
            self.queue.push(Report::ConnectFailed(Arc::new(error)));
        }
    }
}

/// Awaits `future`, or never completes if it is `None`. This disables a branch of `select!`.
async fn or_pending<F: Future>(future: Option<F>) -> F::Output {
    match future {
        Some(future) => future.await,
        None => pending().await,
    }
}

/// Unwraps the result of the task that ran a database transaction. A panic becomes `DatabaseError::Panicked`.
fn flatten(stored: Result<Stored, tokio::task::JoinError>) -> Stored {
    stored.unwrap_or(Err(DatabaseError::Panicked))
}
