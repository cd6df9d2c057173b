//! The state machine of a client, which joins its parts.
//!
//! Only this module and its files see all parts. Each part gets the few others that it needs as arguments.
//!
//! - `asking.rs`: the application's queries.
//! - `pump.rs`, `answer.rs`, `refusals.rs`, `own_entry.rs`, `overload.rs`: what goes to the server, and what comes from it.
//! - `encryption.rs`, `key_steps.rs`, `encrypting.rs`, `decrypting.rs`: the keys.
//! - `drafts.rs`, `content.rs`, `mentions.rs`: replies, edits, reactions, deletions, timers and mentions, on their way out and in.
//! - `timeline.rs`, `timeline_news.rs`: the timeline.
//! - `restores.rs`: the journal.
//! - `tickets.rs`, `hooks.rs`: queries about files and webhooks.

mod answer;
mod asking;
mod content;
mod custom_bodies;
mod decrypting;
mod drafts;
mod encrypting;
mod encryption;
mod hooks;
mod key_steps;
mod mentions;
mod overload;
mod own_entry;
mod pump;
mod refusals;
mod restores;
mod take_back;
mod tickets;
mod timeline;
mod timeline_news;
#[cfg(test)]
mod timeline_tests;

use bytes::Bytes;
use iris_client_base::{ServerClock, StoredKeys, new_message_id};
use iris_client_timeline::Timeline;
use iris_protocol::Capabilities;
use iris_protocol::client::{ClientConfig, ClientConnection};
use iris_types::limits::NONCE_BYTES;
use iris_types::request::Sent;
use iris_types::{ConversationId, Monotonic, Target};

use self::encryption::Encryption;
use self::timeline_news::EncryptionWatch;
use crate::conversations::Conversations;
use crate::inbox::Inbox;
use crate::journal::{Journal, LastMessage, Reaches, restore_clock};
use crate::link::Link;
use crate::load::ServerLoad;
use crate::outbox::Outbox;
use crate::pending_query::PendingQueries;
use crate::read_mark::ReadMarks;
use crate::request::Requests;
use crate::turn_outputs::{AfterStored, TurnOutputs};
use crate::typing::TypingUsers;
use crate::watch::Watch;
use crate::{
    ClientEvent, Config, HandledUpTo, MessageNumber, NewMessage, Now, Outcome, Output, OwnMessage,
    Recognised, Restored, SendError, StoreOperation, StoreToken,
};

/// State machine of a client: one device of one user. It manages the connection, the sync, the outbox, queries and
/// retries.
///
/// The driver calls a method for each thing that happens. Then it calls [`Self::turn`], carries out the outputs, and
/// sends the bytes of [`Self::transmit`]. No method blocks. [`Self::deadline`] returns the time at which the next turn
/// is due at the latest.
#[derive(Debug)]
pub struct ClientCore {
    config: Config,
    random: fastrand::Rng,
    clock: ServerClock,
    link: Link,
    load: ServerLoad,
    requests: Requests,
    outbox: Outbox,
    journal: Journal,
    inbox: Inbox,
    conversations: Conversations,
    queries: PendingQueries,
    read_marks: ReadMarks,
    watch: Watch,
    typing_users: TypingUsers,
    outputs: TurnOutputs,
    /// `None` in a client that does not encrypt.
    encryption: Option<Box<Encryption>>,
    /// `None` in a client that keeps no timeline.
    timeline: Option<Box<Timeline>>,
    encryption_watch: EncryptionWatch,
    /// Send window of this connection: the maximum number of sent messages without an answer. It is the smaller of the
    /// client's setting and the server's limit.
    window: usize,
    /// `true` if the server of the last login knows attributes.
    has_attributes: bool,
    /// `true` if that server has the capability [`Capabilities::FORMAT_3`].
    has_format_3: bool,
}

impl ClientCore {
    /// Creates the state machine from the content of the device's database. `seed` has to be random, and new at each
    /// start, because nonces and message ids depend on it. This client does not encrypt: see [`Self::with_encryption`].
    #[must_use]
    pub fn new(config: Config, restored: Restored, seed: u64) -> Self {
        let mut outputs = TurnOutputs::default();
        let mut keys = StoredKeys::new(restored.keys);
        let mut inbox = Inbox::new(restored.cursor, restored.base, LastMessage::restore(&mut keys));
        let outbox = Outbox::restore(restored.unsent, &restored.settled, restored.last_number);
        let reaches = Reaches::restore(&mut keys, restored.settled, &mut outputs);
        inbox.redeliver(restored.undelivered, &mut outputs);
        Self {
            window: config.window.max(1),
            has_attributes: false,
            has_format_3: false,
            config,
            random: fastrand::Rng::with_seed(seed),
            clock: restore_clock(&mut keys),
            link: Link::default(),
            load: ServerLoad::default(),
            requests: Requests::default(),
            outbox,
            journal: Journal::restore(keys, reaches),
            inbox,
            conversations: Conversations::restore(restored.targets),
            queries: PendingQueries::default(),
            read_marks: ReadMarks::restore(restored.read_marks),
            watch: Watch::default(),
            typing_users: TypingUsers::default(),
            outputs,
            encryption: None,
            timeline: None,
            encryption_watch: EncryptionWatch::default(),
        }
    }

    /// Lets a query that only reads fail with its refusal once the server has refused it temporarily `attempts` times in a row.
    /// With `None`, the default, it is repeated without end, and keeps its place among the open queries.
    #[must_use]
    pub fn with_read_attempts(mut self, attempts: Option<u32>) -> Self {
        self.queries.read_attempts_max = attempts;
        self
    }

    /// With `true`, a message whose chosen id is too old gets a new one if the history proves that it has never arrived.
    #[must_use]
    pub const fn with_renewed_ids(mut self, renews: bool) -> Self {
        self.outbox.renews_given_ids = renews;
        self
    }

    /// Starts the login, after the driver has opened a connection. `token` is the JWT that authenticates the user.
    pub fn connected(&mut self, token: Bytes, now: Now) {
        let mut nonce = [0; NONCE_BYTES];
        self.random.fill(&mut nonce);
        let login = ClientConfig {
            versions: self.config.versions,
            capabilities: Capabilities::ALL,
            token,
            device: self.config.device.clone(),
            nonce,
            at: self.clock.read(now),
        };
        if self.link.is_open() {
            self.forget_connection();
        }
        if !self.link.open(ClientConnection::new(login, now.monotonic)) {
            self.outputs.push(Output::Disconnect);
        }
    }

    /// Checks if the connection still works, after the device slept or its network changed. If the server does not
    /// answer soon, the client opens a new connection.
    pub fn probe(&mut self, now: Now) {
        if let Some(connection) = self.link.ready() {
            connection.probe(now.monotonic);
        }
    }

    /// Processes bytes from the server.
    pub fn received(&mut self, bytes: &[u8], now: Now) {
        let Some(connection) = self.link.connection() else {
            return; // The client has given up the connection, and the next one brings the entries again.
        };
        let mut events = Vec::new();
        connection.receive(bytes, now.monotonic, &mut events);
        self.handle_events(events, now);
    }

    /// Records that the connection has ended or could not be opened, and schedules a reconnect.
    pub fn disconnected(&mut self, now: Now) {
        self.lose(None, now);
    }

    /// Stops the client, because the driver has learnt that it can never get a token. [`ClientEvent::Stopped`] tells the reason.
    pub fn refused_for_good(&mut self, refusal: iris_types::Refusal) {
        if !self.link.is_stopped() {
            self.stop(refusal);
        }
    }

    /// Records that the [`Output::Store`] with this token, and all earlier ones, are durable.
    ///
    /// `recognised` lists the messages in them that the device had before the server was restored from a backup, with the
    /// offsets in ascending order. The application does not get them again. It also has the results of reads.
    pub fn stored(&mut self, token: StoreToken, recognised: &[Recognised]) {
        let mut repeated = Vec::new();
        for message in recognised {
            match message {
                Recognised::Repeated(offset) => repeated.push(*offset),
                Recognised::Rows(rows) => {
                    if let Some(timeline) = &mut self.timeline {
                        timeline.rows_found(rows);
                    }
                }
                Recognised::Messages(messages) => {
                    if let Some(timeline) = &mut self.timeline {
                        timeline.messages_found(
                            messages,
                            |id| self.conversations.target(id),
                            &mut self.outputs,
                        );
                    }
                }
                Recognised::Kept(name, body) => {
                    self.journal_work().lost_body_found(name, body);
                    if let Some(encryption) = &mut self.encryption {
                        encryption.keys.kept_message_found(name, body);
                    }
                }
            }
        }
        for after in self.outputs.stored(token) {
            match after {
                AfterStored::Event(ClientEvent::Message { offset, message })
                    if repeated.binary_search(&offset).is_ok() =>
                {
                    self.inbox.skip(offset);
                    self.journal_work().report_repeated(message);
                }
                after => self.run_after_stored(after),
            }
        }
    }

    /// Adds a message to the outbox. This also works without a connection. The event [`ClientEvent::Stored`] tells
    /// that the message is stored on the device, [`ClientEvent::Settled`] that it was sent or has failed.
    ///
    /// # Errors
    /// [`SendError`] if the message was not accepted.
    pub fn send(&mut self, mut message: NewMessage, now: Now) -> Result<MessageNumber, SendError> {
        let fits = self.with_lifetime(&message.to, &message.body).map(|body| message.body = body);
        let new_id = self.link.is_ready().then(|| new_message_id(&self.clock, &mut self.random, now));
        self.typing_users.sent(&message.to);
        let number = self.outbox.accept(message, new_id, &mut self.outputs)?;
        // It fails in the store that accepts it, so that no later start sends it, and the application keeps its text.
        if let Err(error) = fits {
            self.outbox.settle(number, Outcome::Failed(error.into()), &mut self.outputs);
        }
        Ok(number)
    }

    /// Tells the other members of `target` that the user has started (`on`) or stopped typing. Does nothing without a
    /// connection, or while the server is overloaded. It can be called at each key press, because the client limits the
    /// rate of notices. Sending a message also ends the notice.
    pub fn typing(&mut self, target: &Target, on: bool, now: Now) {
        let Some(connection) = self.link.ready() else { return }; // The notice would be too late.
        if !self.load.drops_typing() && self.typing_users.update_own(target, on, now.monotonic) {
            connection.send_typing(target, on);
        }
    }

    /// Returns the target of a conversation, `None` if this device has never seen the conversation.
    #[must_use]
    pub fn target(&self, conversation: ConversationId) -> Option<Target> {
        self.conversations.target(conversation)
    }

    /// Records that the application has processed an event. `mark` is the event's [`ClientEvent::mark`]. The mark of an
    /// inbox entry also confirms all earlier entries.
    pub fn handled(&mut self, mark: HandledUpTo) {
        match mark {
            HandledUpTo::Entries(up_to) => self.inbox.handled(up_to, &mut self.outputs),
            HandledUpTo::Send(number) => {
                self.outbox.outcome_handled(number, &mut self.outputs);
                self.journal_work().forget_reach(number);
            }
            HandledUpTo::Query(number) => self.queries.part_handled(number),
            HandledUpTo::Decrypted(number) => {
                if let Some(encryption) = &mut self.encryption {
                    encryption.keys.decrypted_handled(number, &mut self.outputs);
                }
            }
        }
    }

    /// Ends a turn: handles expired timers, queues the requests that are due, and appends the work for the driver to
    /// `outputs`.
    pub fn turn(&mut self, now: Now, outputs: &mut Vec<Output>) {
        if self.link.start() {
            self.outputs.push(Output::Connect { at: now.monotonic });
        }
        self.hurry_connection(now);
        self.act_on_time(now);
        self.pump(now);
        // A step can add changes that have to be stored, and so lead to further steps.
        loop {
            self.show_outputs(now);
            self.finish_timeline(now);
            self.keep_alarms();
            let after = self.outputs.finish();
            if after.is_empty() {
                break;
            }
            after.into_iter().for_each(|after| self.run_after_stored(after));
        }
        outputs.append(&mut self.outputs.ready);
    }

    /// Moves the bytes that are ready to be sent to the server into `out`. Returns `true` if there were any. Call it
    /// again once these bytes are written.
    pub fn transmit(&mut self, out: &mut Vec<u8>) -> bool {
        self.link.connection().is_some_and(|connection| connection.transmit(out))
    }

    /// Returns the latest time at which the driver has to call `turn` again, `None` if no timer is running.
    #[must_use]
    pub fn deadline(&self) -> Option<Monotonic> {
        let asks = self.link.is_ready() && !self.link.is_draining();
        let retries = [
            self.outbox.deadline(),
            self.queries.deadline(),
            self.read_marks.deadline().filter(|_| self.inbox.is_accepted()),
            self.watch.deadline().filter(|_| !self.load.pauses_presence()),
            self.journal.deadline().filter(|_| self.inbox.is_accepted()),
            self.inbox.deadline().filter(|_| self.may_sync()),
        ];
        let retry = retries.into_iter().flatten().min().filter(|_| asks);
        let answer = self.requests.deadline().filter(|_| self.link.is_open());
        let acknowledgement = self.inbox.acknowledge_at().filter(|_| self.link.is_ready());
        let typing = self.typing_users.deadline();
        let keys = self.encryption.as_ref().and_then(|encryption| encryption.keys.deadline(asks));
        let timeline = self.timeline.as_ref().and_then(|timeline| timeline.deadline());
        [self.link.deadline(), answer, retry, acknowledgement, typing, keys, timeline]
            .into_iter()
            .flatten()
            .min()
    }

    /// Returns the number of messages in the outbox: the server has neither committed them nor refused them for good.
    #[must_use]
    pub fn unsettled(&self) -> usize {
        self.outbox.len()
    }

    /// Returns `true` if nothing waits for the server or the device's database, so that the application can exit.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.outbox.len() == 0
            && self.has_no_queries()
            && self.read_marks.is_empty()
            && self.watch.is_idle()
            && (self.journal.is_idle() || !self.may_sync())
            && self.outputs.is_empty()
            && self.encryption.as_ref().is_none_or(|encryption| encryption.keys.is_idle())
    }

    /// Returns `true` while the device is logged in.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.link.is_ready()
    }

    /// Returns `true` if the server has refused the device for good. The client does not connect again.
    #[must_use]
    pub fn is_stopped(&self) -> bool {
        self.link.is_stopped()
    }

    /// Settles a message of this device that the server has committed, and adds it to its conversation in the database.
    fn settle_sent(&mut self, number: MessageNumber, sent: &Sent, now: Now) {
        let Sent { conversation, seq, id, sent_at, durability, .. } = *sent;
        let outcome = Outcome::Sent { conversation, seq, sent_at, durability };
        let is_repeat = self.outbox.is_repeat(number);
        if let Some((encryption, unsent)) = self.encryption.as_ref().zip(self.outbox.unsent(number))
            && let Some(reach) = encryption.keys.reach(unsent, seq, &self.config.user)
        {
            self.journal_work().report_reach(reach.into());
        }
        let Some(unsent) = self.outbox.settle(number, outcome, &mut self.outputs) else {
            return; // The answer and the inbox entry both show the message. The first one has settled it.
        };
        self.journal_work().record_sent(&unsent, sent);
        let content = self.sent_content(&unsent);
        let decrypted = self.encryption.is_some().then(|| self.encrypted_settled(&unsent, outcome)).flatten();
        let to = unsent.to;
        let mut body = content.or(decrypted).unwrap_or(unsent.body);
        if let Some(encryption) = &self.encryption {
            body = encryption.keys.with_own_signer(body);
        }
        self.conversations.learn(conversation, to.clone());
        let message = OwnMessage { conversation, seq, id, from: self.config.user.clone(), to, sent_at, body };
        self.content_seen(conversation, &message.from, id, &message.body, now);
        if is_repeat {
            self.journal_work().repeat_sent(&message);
        }
        if let Some(timeline) = &mut self.timeline {
            timeline.own_message_arrived(number, &message, &mut self.outputs);
        }
        self.outputs.store(StoreOperation::PutSent(message));
    }

    /// Resets everything that belongs to the connection. Unanswered queries and messages are sent again on the next
    /// connection.
    fn forget_connection(&mut self) {
        self.set_load(ServerLoad::default());
        self.requests.clear();
        self.outbox.connection_lost();
        self.timeline_connection_lost();
        self.queries.connection_lost();
        self.read_marks.connection_lost();
        self.watch.connection_lost();
        self.typing_users.connection_lost(&mut self.outputs);
        if let Some(encryption) = &mut self.encryption {
            encryption.keys.connection_lost();
        }
    }

    fn may_sync(&self) -> bool {
        self.encryption.as_ref().is_none_or(|encryption| encryption.keys.may_sync())
    }

    fn run_after_stored(&mut self, after: AfterStored) {
        match after {
            AfterStored::Event(event) => self.outputs.event(event),
            AfterStored::Lost(number) => self.journal_work().report_lost(number),
            AfterStored::MessageStored(number) => {
                self.outbox.row_stored(number);
                self.outputs.event(ClientEvent::Stored { number });
            }
            AfterStored::IdStored(number) => self.outbox.row_stored(number),
            AfterStored::Cursor(cursor) => self.inbox.stored(cursor),
        }
    }
}
