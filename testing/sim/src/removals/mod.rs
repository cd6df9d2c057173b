//! Worlds with deletions, quiet messages and timers.
//!
//! The checkers take a stub for the body that it replaces. So they demand dense histories and the first answer to a retry for
//! removed messages, too. `audit.rs` checks which messages are stubs, `actions.rs` chooses the attributes of messages, and
//! `purge.rs` lets the server purge.

mod actions;
mod audit;
mod fates;
mod purge;
mod runs;

use std::collections::{BTreeMap, BTreeSet};

use iris_checkers::{Conversation, Device, Message};
use iris_store::RunInfo;
use iris_types::{Body, BodyKind, Change, ConversationSummary, MessageId, Timestamp, UserId};
use iris_vnode::events::MessageEvent;

pub(crate) use self::runs::TextsInRuns;
use crate::canary::messages_in;

/// What the audit needs to know besides the recording.
#[derive(Default)]
pub(crate) struct Removals {
    /// The checkers' hash of each body that was sent, by the SHA-256 in its stub.
    originals: BTreeMap<[u8; 32], u64>,
    /// Indexes of the records in which a device has got a stub.
    stubs: BTreeSet<usize>,
    /// All durable messages, by conversation and seq.
    durable: BTreeMap<(Conversation, u64), DurableMessage>,
    /// Jumps of all wall clocks: the index of the next record, and the milliseconds.
    jumps: Vec<(usize, u64)>,
    listed: Vec<Listed>,
    /// `None` in worlds that do not wait for the purge.
    purged: Option<Purged>,
}

struct DurableMessage {
    message: Message,
    id: MessageId,
    author: UserId,
    sent_at: Timestamp,
    change: Option<Change>,
    /// Index of the first record that calls it durable.
    record: usize,
}

/// An item of a conversation list that a device has got.
struct Listed {
    device: Device,
    conversation: Conversation,
    last_seq: u64,
    /// Time of the message that the item shows as the last one.
    sent_at: Timestamp,
    /// The message whose text the preview has, if any.
    previewed: Option<Message>,
}

/// The result of the phase of the purge.
struct Purged {
    /// Time of the wall clock before its jump.
    before: Timestamp,
    /// Messages of which a run still has the text, each with that run.
    in_runs: Vec<(Message, RunInfo)>,
}

impl Removals {
    /// If `body` is the stub of a body that was sent, notes this for the record `record` and returns that body's hash.
    pub(crate) fn note_stub(&mut self, body: &Body, record: usize) -> Option<u64> {
        let original = *self.originals.get(&body.as_stub()?.hash)?;
        self.stubs.insert(record);
        Some(original)
    }

    /// Returns `true` if `note_stub` has noted a stub for the record `record`.
    pub(crate) fn is_stub(&self, record: usize) -> bool {
        self.stubs.contains(&record)
    }

    pub(crate) fn note_durable(
        &mut self,
        conversation: Conversation,
        message: Message,
        event: &MessageEvent,
        record: usize,
    ) {
        let is_change = event.body.kind() == BodyKind::CHANGE;
        self.durable.entry((conversation, event.seq.0)).or_insert_with(|| DurableMessage {
            message,
            id: event.id,
            author: event.authorship.user().clone(),
            sent_at: event.sent_at,
            change: Change::from_body(&event.body).ok().filter(|_| is_change),
            record,
        });
    }

    pub(crate) fn note_jump(&mut self, record: usize, ms: u64) {
        self.jumps.push((record, ms));
    }

    pub(crate) fn note_listed(
        &mut self,
        device: Device,
        conversation: Conversation,
        item: &ConversationSummary,
    ) {
        let previewed = messages_in(&item.last.text).next();
        let last_seq = item.last_seq.0;
        self.listed.push(Listed { device, conversation, last_seq, sent_at: item.last.sent_at, previewed });
    }
}
