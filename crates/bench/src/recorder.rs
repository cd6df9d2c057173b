//! The behaviour of the users in `crash`. Records everything that devices send and receive, for the checkers of
//! `iris-checkers`. Frames are recorded before the client core removes duplicates.

mod readers;

use std::collections::BTreeMap;

use iris_checkers::{
    Device, Fact, LoginFact, Message, Notification, Observation, Recording, RepeatFact, Seen, SendFact,
    ServerFact,
};
use iris_client_core::{
    ClientCore, ClientEvent, MemoryDatabase, MessageNumber, NewMessage, Now, Outcome, SettledMessage,
    StoreOperation,
};
use iris_protocol::batch::BatchItem;
use iris_protocol::entry::Entry;
use iris_protocol::{ClientFrame, ServerFrame};
use iris_stdio::print_error;
use iris_types::request::{Answer, Request};
use iris_types::{Body, ConversationId, DeviceId, Durability, InboxEntry, InboxItem, MessageId, Seq, UserId};

use self::readers::Reader;
use crate::clock::Stopwatch;
use crate::generator::Application;

/// Records what all simulated devices send and receive, and keeps their state.
pub struct Recorder {
    pub history: Recording,
    pub tally: CrashTally,
    clock: Stopwatch,
    devices: Vec<Recorded>,
    /// `true` for each message whose sender has received the acknowledgement.
    acked: Vec<bool>,
    /// `true` for each message whose sender has received its entry in the sender's own inbox.
    echoed: Vec<bool>,
}

/// Counters of the messages and devices.
#[derive(Clone, Copy, Debug, Default)]
pub struct CrashTally {
    pub attempted: u64,
    pub acked: u64,
    pub refused: u64,
    pub shown: u64,
    /// Number of messages whose senders have received their own inbox entries. Such an entry can come after the acknowledgement.
    pub echoed: u64,
    /// Number of devices that have received their inbox.
    pub synced: usize,
}

impl CrashTally {
    /// Returns `true` if each acknowledged message has reached the inboxes of its recipient and of its sender.
    #[must_use]
    pub const fn is_delivered(&self) -> bool {
        self.shown >= self.acked && self.echoed >= self.acked
    }
}

/// State of a simulated device, which continues when its client is restarted.
struct Recorded {
    user: UserId,
    device: Device,
    incarnation: u32,
    database: MemoryDatabase,
    /// Messages without an outcome.
    sends: BTreeMap<MessageNumber, Sending>,
    /// Nonce and time of the last login. The recording of the answer needs them.
    login: (u64, u64),
    synced: bool,
    /// The greatest offset of an inbox entry that the device has got, or was told to be gone.
    last_offset: u64,
    reader: Option<Reader>,
}

#[derive(Clone, Copy, Debug)]
enum Sending {
    First(Message),
    /// The message is sent a second time. Contains the hash of its body, which may be different.
    Repeat(Message, u64),
}

impl Recorder {
    pub fn new(clock: Stopwatch) -> Self {
        Self {
            history: Recording::default(),
            tally: CrashTally::default(),
            clock,
            devices: Vec::new(),
            acked: Vec::new(),
            echoed: Vec::new(),
        }
    }

    /// Adds a device. It must have the same index as in the generator.
    pub fn add(&mut self, user: &UserId, name: &DeviceId) {
        let device = self.history.device(user, name);
        self.push(user, device, None);
    }

    /// Adds a new device that reads the whole inbox and every conversation.
    pub fn add_reader(&mut self, user: &UserId, name: &DeviceId) {
        let device = self.history.fresh_device(user, name);
        self.push(user, device, Some(Reader::default()));
    }

    pub fn server(&mut self, fact: ServerFact) {
        self.push_fact(Device::NOBODY, 0, Fact::Server(fact));
    }

    pub fn observe(&mut self, observation: Observation) {
        self.push_fact(Device::NOBODY, 0, Fact::Observed(observation));
    }

    /// Sends a message and records it. Returns `None` if the client core refused it.
    pub fn send(
        &mut self,
        index: usize,
        core: &mut ClientCore,
        to: &UserId,
        body: &Body,
        now: Now,
    ) -> Option<Message> {
        let new = NewMessage::new(to.into(), body.clone());
        let number = core.send(new, now).ok()?;
        let (message, to) = (self.history.unnamed_message(), self.history.user(to).into());
        self.devices.get_mut(index)?.sends.insert(number, Sending::First(message));
        self.tally.attempted += 1;
        self.fact(index, Fact::Send(SendFact::Invoke { message, to, body: hash_of(body) }));
        Some(message)
    }

    /// Sends an earlier message again, with the same id.
    pub fn repeat(
        &mut self,
        index: usize,
        core: &mut ClientCore,
        (message, to, body): (Message, &UserId, &Body),
        now: Now,
    ) {
        let id = self.history.message_id(message).and_then(|id| MessageId::from_bytes(id).ok());
        let new = NewMessage {
            to: to.into(),
            body: body.clone(),
            id,
            reference: None,
            durability: Durability::Quorum,
        };
        if let (Some(_), Ok(number)) = (id, core.send(new, now))
            && let Some(device) = self.devices.get_mut(index)
        {
            device.sends.insert(number, Sending::Repeat(message, hash_of(body)));
        }
    }

    /// Records that a device's client was killed. Returns the contents of its database for the next start.
    pub fn restart(&mut self, index: usize) -> iris_client_core::Restored {
        let Some(device) = self.devices.get_mut(index) else { return Default::default() };
        device.incarnation += 1;
        device.database.restored()
    }

    /// Records that a device must have received all messages by now.
    pub fn inbox_complete(&mut self, index: usize) {
        self.fact(index, Fact::InboxComplete);
    }

    pub fn devices(&self) -> usize {
        self.devices.len()
    }

    /// Returns the name that the device with this index has in the recording.
    pub fn device(&self, index: usize) -> Option<Device> {
        self.devices.get(index).map(|device| device.device)
    }

    pub fn user(&self, index: usize) -> Option<&UserId> {
        self.devices.get(index).map(|device| &device.user)
    }

    fn push(&mut self, user: &UserId, device: Device, reader: Option<Reader>) {
        self.devices.push(Recorded {
            user: user.clone(),
            device,
            incarnation: 0,
            database: MemoryDatabase::default(),
            sends: BTreeMap::new(),
            login: (0, 0),
            synced: false,
            last_offset: 0,
            reader,
        });
    }

    fn fact(&mut self, index: usize, fact: Fact) {
        if let Some(recorded) = self.devices.get_mut(index) {
            let offset = if let Fact::Gap { last, .. } = fact { Some(last) } else { fact.offset() };
            recorded.last_offset = recorded.last_offset.max(offset.unwrap_or(0));
            let device = recorded.device;
            let incarnation = recorded.incarnation;
            self.push_fact(device, incarnation, fact);
        }
    }

    fn push_fact(&mut self, device: Device, incarnation: u32, fact: Fact) {
        self.history.push(self.clock.micros() / 1_000, device, incarnation, fact);
    }

    fn seen(
        &mut self,
        offset: u64,
        (conversation, seq): (ConversationId, Seq),
        id: MessageId,
        from: &UserId,
        body: Option<&Body>,
    ) -> Seen {
        Seen {
            offset,
            conversation: self.history.conversation(conversation),
            seq: seq.0,
            message: self.history.message(from, id),
            from: self.history.user(from),
            body: body.map_or(0, hash_of),
        }
    }

    /// Records an inbox entry. For a message that the device has sent itself there is no body, because the server does
    /// not send it back.
    fn delivered(&mut self, index: usize, item: &BatchItem) {
        let Some(own) = self.user(index).cloned() else { return };
        let seen = match item {
            BatchItem::Entry(Entry::Whole(InboxEntry { offset, item: InboxItem::Message(message) })) => {
                let place = (message.conversation, message.seq);
                self.seen(offset.0, place, message.id, &message.from, Some(&message.body))
            }
            BatchItem::Entry(Entry::Whole(InboxEntry { offset, item })) => {
                if let Some(notice) = self.history.notification(item) {
                    self.fact(index, Fact::Noticed { offset: offset.0, notice });
                }
                return;
            }
            BatchItem::Entry(Entry::OwnSent(own_sent)) => {
                let place = (own_sent.conversation, own_sent.seq);
                self.seen(own_sent.offset.0, place, own_sent.id, &own, None)
            }
            BatchItem::Entry(entry @ (Entry::QueuedSent(_) | Entry::QueuedRefused(_))) => {
                return self.fact(
                    index,
                    Fact::Noticed { offset: entry.offset().0, notice: Notification::QueuedResult },
                );
            }
            // Only later versions of the protocol have other entries.
            BatchItem::Entry(_) => return,
            BatchItem::Sent(_, sent) => {
                let Some(offset) = sent.offset else { return };
                self.seen(offset.0, (sent.conversation, sent.seq), sent.id, &own, None)
            }
        };
        if seen.from == self.history.user(&own) {
            self.tally.echoed += u64::from(set_flag(&mut self.echoed, seen.message));
        }
        self.fact(index, Fact::Delivered(seen));
    }

    fn settled(&mut self, index: usize, settled: &SettledMessage) {
        let Some(device) = self.devices.get_mut(index) else { return };
        match (device.sends.remove(&settled.number), settled.id) {
            (Some(Sending::Repeat(message, body)), _) => self.repeated(index, message, body, settled.outcome),
            (Some(Sending::First(message)), _) => self.answered(index, message, settled.outcome),
            // The send belongs to an earlier start of the client, which repeats the outcome.
            (None, Some(id)) => {
                let message = self.history.message(&device.user, id);
                self.answered(index, message, settled.outcome);
            }
            (None, None) => {}
        }
    }

    fn answered(&mut self, index: usize, message: Message, outcome: Outcome) {
        match outcome {
            Outcome::Sent { conversation, seq, sent_at, .. } => {
                self.tally.acked += u64::from(set_flag(&mut self.acked, message));
                let conversation = self.history.conversation(conversation);
                let fact = SendFact::Ok { message, conversation, seq: seq.0, sent_at: sent_at.0 };
                self.fact(index, Fact::Send(fact));
            }
            Outcome::Accepted => self.fact(index, Fact::Send(SendFact::Info { message })),
            Outcome::Failed(failure) => {
                self.tally.refused += 1;
                self.fact(
                    index,
                    Fact::Send(SendFact::Fail { message, code: failure.to_released().code as u16 }),
                );
            }
        }
    }

    fn repeated(&mut self, index: usize, message: Message, body: u64, outcome: Outcome) {
        let fact = match outcome {
            Outcome::Sent { conversation, seq, .. } => {
                let conversation = self.history.conversation(conversation);
                RepeatFact::Ok { message, body, conversation, seq: seq.0 }
            }
            Outcome::Accepted => return, // Repetitions have the default durability.
            Outcome::Failed(failure) => {
                RepeatFact::Fail { message, body, code: failure.to_released().code as u16 }
            }
        };
        self.fact(index, Fact::Repeat(fact));
    }

    fn set_synced(&mut self, index: usize, synced: bool) {
        if let Some(device) = self.devices.get_mut(index)
            && std::mem::replace(&mut device.synced, synced) != synced
        {
            if synced { self.tally.synced += 1 } else { self.tally.synced -= 1 }
        }
    }

    fn logged_in(&mut self, index: usize, attached: &iris_types::request::Attached) {
        let Some((nonce, claimed_at)) = self.devices.get(index).map(|device| device.login) else { return };
        let fact = LoginFact::Ok {
            nonce,
            claimed_at,
            // The generator creates the token at the login. Its date is in whole seconds.
            issued_at: claimed_at / 1_000 * 1_000,
            cursor: attached.cursor.0,
            last: attached.last.0,
            server_time: attached.server_time.0,
        };
        self.fact(index, Fact::Login(fact));
    }
}

impl Application for Recorder {
    const SEES_SENT_FRAMES: bool = true;

    fn arrived(&mut self, index: usize, frame: &ServerFrame) {
        match frame {
            ServerFrame::Ready(frame) => self.logged_in(index, &frame.attached),
            ServerFrame::Batch(items) => items.iter().for_each(|item| self.delivered(index, item)),
            ServerFrame::Entry(entry) => self.delivered(index, &BatchItem::Entry(entry.clone())),
            ServerFrame::Answer(id, Answer::Sent(sent)) => {
                self.delivered(index, &BatchItem::Sent(*id, *sent))
            }
            _ => {}
        }
    }

    fn sent(&mut self, index: usize, frame: &ClientFrame) {
        match frame {
            ClientFrame::Authenticate(frame) => {
                let (high, low) = frame.nonce.split_at(8);
                let part = |bytes: &[u8]| bytes.iter().fold(0_u64, |sum, byte| sum << 8 | u64::from(*byte));
                let (nonce, claimed_at) = (part(high) ^ part(low), frame.at.0);
                if let Some(device) = self.devices.get_mut(index) {
                    device.login = (nonce, claimed_at);
                }
                self.fact(index, Fact::Login(LoginFact::Invoke { nonce, claimed_at }));
            }
            ClientFrame::Request(_, Request::Acknowledge { up_to }) => {
                self.fact(index, Fact::Acknowledge { up_to: up_to.0 });
            }
            _ => {}
        }
    }

    fn event(&mut self, index: usize, event: &ClientEvent, _at_us: u64) {
        match event {
            ClientEvent::Message { offset, message } => {
                let place = (message.conversation, message.seq);
                let seen = self.seen(offset.0, place, message.id, &message.from, Some(&message.body));
                self.tally.shown += u64::from(self.devices.get(index).is_some_and(|d| d.reader.is_none()));
                self.fact(index, Fact::Shown(seen));
            }
            ClientEvent::Gap { first, last } => {
                self.fact(index, Fact::Gap { first: first.0, last: last.0 });
            }
            ClientEvent::Settled(settled) => self.settled(index, settled),
            ClientEvent::Synced => self.set_synced(index, true),
            ClientEvent::Stopped(refusal) => {
                print_error!("device {index} was refused for good: {refusal}");
            }
            event => self.reading_event(index, event),
        }
    }

    fn store(&mut self, index: usize, operations: Vec<StoreOperation>) {
        let Some(device) = self.devices.get_mut(index) else { return };
        for operation in &operations {
            if let StoreOperation::PutUnsent(unsent) = operation
                && let (Some(id), Some(Sending::First(message))) =
                    (unsent.id, device.sends.get(&unsent.number))
            {
                self.history.name_message(*message, &device.user, id);
            }
        }
        device.database.apply(operations);
    }

    fn refill(&mut self, index: usize, core: &mut ClientCore, _now: Now) {
        self.ask_next(index, core);
    }

    fn closed(&mut self, index: usize) {
        self.set_synced(index, false);
        self.fact(index, Fact::Login(LoginFact::Closed));
    }
}

/// Sets the flag of a message. Returns `true` if it was not set before.
fn set_flag(flags: &mut Vec<bool>, message: Message) -> bool {
    if flags.len() <= message.index() {
        flags.resize(message.index() + 1, false);
    }
    flags.get_mut(message.index()).is_some_and(|flag| !std::mem::replace(flag, true))
}

fn hash_of(body: &Body) -> u64 {
    iris_checkers::recording::body_hash(body.kind().0, body.bytes())
}
