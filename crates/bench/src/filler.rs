//! The behaviour of the users in `fill`: senders write to users who never log in.

use std::collections::BTreeMap;
use std::num::NonZeroU64;

use anyhow::Result;
use iris_client_core::{
    ClientCore, ClientEvent, HistoryQuery, MessageNumber, NewMessage, Now, Outcome, QueryNumber,
    StoreOperation,
};
use iris_protocol::ServerFrame;
use iris_types::request::HistoryFrom;
use iris_types::{Body, ConversationId, Cursor, Durability, MessageId, Seq, UserId};

use crate::clock::Stopwatch;
use crate::generator::Application;
use crate::message_tag::MessageTag;
use crate::tally::Tally;

/// Interval, in messages, at which a message is remembered. After the server's restart, remembered messages are read
/// from the history and sent again.
const REMEMBERED: u64 = 1_000;
/// Age of the message ids of remembered messages, in milliseconds: six days. The server recognises a repeated id for
/// seven days.
const AGE_MS: u64 = 6 * 24 * 3_600_000;
/// Number of messages that a history query asks for.
const PAGE: NonZeroU64 = NonZeroU64::new(50).unwrap();

/// State of all senders, and the counters of their messages.
pub(crate) struct Filler {
    pub(crate) tally: Tally,
    /// Number of messages that remain to be sent while the server is filled.
    pub(crate) quota: u64,
    pub(crate) window: usize,
    pub(crate) remembered: Vec<Remembered>,
    pub(crate) synced: usize,
    /// Cursor of each sender's device. A device that starts without it downloads its whole inbox again.
    pub(crate) cursors: Vec<Cursor>,
    /// Number of repeated messages that the server did not recognise: they got another place than the first time, or
    /// were refused.
    pub(crate) forgotten: u64,
    pub(crate) pages: crate::tally::Latency,
    pub(crate) empty_pages: u64,
    clock: Stopwatch,
    random: fastrand::Rng,
    recipients: Recipients,
    senders: Vec<Sender>,
    filling: Vec<u8>,
}

/// Names of the users who receive messages and never log in.
#[derive(Clone)]
pub(crate) struct Recipients {
    pub(crate) run: String,
    pub(crate) count: u32,
}

/// A message with an old id. It is sent again after the server's restart, to check that the server recognises it.
#[derive(Clone)]
pub(crate) struct Remembered {
    pub(crate) sender: usize,
    pub(crate) to: UserId,
    body: Body,
    id: MessageId,
    place: Option<(ConversationId, Seq)>,
}

#[derive(Default)]
struct Sender {
    /// Intended time of each message without an outcome. For a remembered message, also its index.
    sends: BTreeMap<MessageNumber, (u64, Option<usize>)>,
    pages: BTreeMap<QueryNumber, u64>,
    synced: bool,
}

/// Returns the query for the newest messages of the direct conversation with `other`.
pub(crate) fn newest_page(other: &UserId) -> HistoryQuery {
    HistoryQuery { with: other.into(), from: HistoryFrom::Latest, limit: PAGE }
}

impl Remembered {
    /// Returns `true` if the server has acknowledged the message.
    pub(crate) const fn is_acknowledged(&self) -> bool {
        self.place.is_some()
    }
}

impl Recipients {
    fn name(&self, number: u32) -> Option<UserId> {
        UserId::new(&format!("fill-{}-{number}", self.run)).ok()
    }
}

impl Filler {
    pub(crate) fn new(
        clock: Stopwatch,
        seed: u64,
        recipients: Recipients,
        senders: usize,
        body_bytes: usize,
    ) -> Result<Self> {
        Ok(Self {
            tally: Tally::new()?,
            quota: 0,
            window: 0,
            remembered: Vec::new(),
            synced: 0,
            cursors: vec![Cursor::default(); senders],
            forgotten: 0,
            pages: crate::tally::Latency::new()?,
            empty_pages: 0,
            clock,
            random: fastrand::Rng::with_seed(seed),
            recipients,
            senders: std::iter::repeat_with(Sender::default).take(senders).collect(),
            filling: vec![0; body_bytes],
        })
    }

    /// Sends a message to a random user. While the server is filled, some messages get an old id and are added to
    /// `remembered`.
    pub(crate) fn send(&mut self, index: usize, core: &mut ClientCore, intended_us: u64, now: Now) -> bool {
        let Some(to) = self.recipients.name(self.random.u32(..self.recipients.count)) else { return false };
        let tag = MessageTag { intended_us, sender: u32::try_from(index).unwrap_or(u32::MAX), number: 0 };
        // Encrypted bodies cannot be compressed, so these are random.
        self.random.fill(&mut self.filling);
        let Some(body) = tag.body(&self.filling) else { return false };
        let mut remembered = None;
        let mut id = None;
        if self.quota > 0 && self.tally.sent.is_multiple_of(REMEMBERED) {
            let mut bytes = [0; 10];
            self.random.fill(&mut bytes);
            let old = MessageId::from_parts(now.wall.minus_millis(AGE_MS), bytes);
            (id, remembered) = (Some(old), Some(self.remembered.len()));
            self.remembered.push(Remembered {
                sender: index,
                to: to.clone(),
                body: body.clone(),
                id: old,
                place: None,
            });
        }
        self.tally.sent += 1;
        self.send_message(
            index,
            core,
            NewMessage { to: to.into(), body, id, reference: None, durability: Durability::Quorum },
            (intended_us, remembered),
            now,
        )
    }

    /// Sends a remembered message again.
    pub(crate) fn repeat(&mut self, which: usize, core: &mut ClientCore, now: Now) {
        let Some(Remembered { sender, to, body, id, .. }) = self.remembered.get(which).cloned() else {
            return;
        };
        let message =
            NewMessage { to: to.into(), body, id: Some(id), reference: None, durability: Durability::Quorum };
        self.send_message(sender, core, message, (self.clock.micros(), Some(which)), now);
    }

    /// Reads the newest messages of the conversation to which a remembered message belongs.
    pub(crate) fn read_newest(&mut self, which: usize, core: &mut ClientCore) {
        let Some(Remembered { sender, to, .. }) = self.remembered.get(which) else { return };
        let question = newest_page(to);
        let at_us = self.clock.micros();
        if let (Ok(query), Some(sender)) = (core.history(question), self.senders.get_mut(*sender)) {
            sender.pages.insert(query, at_us);
        }
    }

    /// Returns `true` if all messages and queries are answered.
    pub(crate) fn is_answered(&self) -> bool {
        self.senders.iter().all(|sender| sender.sends.is_empty() && sender.pages.is_empty())
    }

    /// Removes the state of all devices except their cursors, because they start again with empty outboxes.
    pub(crate) fn forget_devices(&mut self) {
        self.senders.iter_mut().for_each(|sender| *sender = Sender::default());
        self.synced = 0;
    }

    fn send_message(
        &mut self,
        index: usize,
        core: &mut ClientCore,
        message: NewMessage,
        what: (u64, Option<usize>),
        now: Now,
    ) -> bool {
        let (Ok(number), Some(sender)) = (core.send(message, now), self.senders.get_mut(index)) else {
            self.tally.errors += 1;
            return false;
        };
        sender.sends.insert(number, what);
        true
    }

    fn settled(&mut self, index: usize, number: MessageNumber, outcome: Outcome, at_us: u64) {
        let Some((intended_us, which)) = self.senders.get_mut(index).and_then(|s| s.sends.remove(&number))
        else {
            return;
        };
        match outcome {
            Outcome::Sent { conversation, seq, .. } => {
                self.tally.acknowledged(intended_us, at_us);
                if let Some(message) = which.and_then(|which| self.remembered.get_mut(which)) {
                    let place = (conversation, seq);
                    self.forgotten += u64::from(message.place.is_some_and(|first| first != place));
                    message.place = Some(place);
                }
            }
            Outcome::Accepted | Outcome::Failed(_) => {
                self.tally.errors += 1;
                self.forgotten += u64::from(which.is_some());
            }
        }
    }

    fn page_ended(&mut self, index: usize, query: QueryNumber, count: u64, at_us: u64) {
        if let Some(asked_us) = self.senders.get_mut(index).and_then(|sender| sender.pages.remove(&query)) {
            self.pages.record_us(at_us.saturating_sub(asked_us));
            self.empty_pages += u64::from(count == 0);
        }
    }
}

impl Application for Filler {
    const SEES_SENT_FRAMES: bool = false;

    fn arrived(&mut self, _who: usize, frame: &ServerFrame) {
        self.tally.arrived(frame);
    }

    fn event(&mut self, index: usize, event: &ClientEvent, at_us: u64) {
        match event {
            ClientEvent::Settled(settled) => self.settled(index, settled.number, settled.outcome, at_us),
            ClientEvent::HistoryEnd { query, count, .. } => self.page_ended(index, *query, *count, at_us),
            ClientEvent::QueryFailed { query, .. } => {
                self.tally.errors += 1;
                self.page_ended(index, *query, 0, at_us);
            }
            ClientEvent::Synced => {
                if let Some(sender) = self.senders.get_mut(index) {
                    self.synced += usize::from(!std::mem::replace(&mut sender.synced, true));
                }
            }
            ClientEvent::Disconnected => self.tally.disconnects += 1,
            ClientEvent::Refused(_) | ClientEvent::Stopped(_) => self.tally.errors += 1,
            _ => {}
        }
    }

    fn store(&mut self, index: usize, operations: Vec<StoreOperation>) {
        for operation in operations {
            if let (StoreOperation::SetCursor(cursor), Some(stored)) =
                (operation, self.cursors.get_mut(index))
            {
                *stored = cursor;
            }
        }
    }

    fn refill(&mut self, index: usize, core: &mut ClientCore, now: Now) {
        let at_us = self.clock.micros();
        while self.quota > 0 && core.is_ready() && core.unsettled() < self.window {
            if !self.send(index, core, at_us, now) {
                return;
            }
            self.quota -= 1;
        }
    }

    fn closed(&mut self, index: usize) {
        if let Some(sender) = self.senders.get_mut(index) {
            self.synced -= usize::from(std::mem::replace(&mut sender.synced, false));
        }
    }
}
