//! Inbox entries and pages of history that are held back until their keys arrive.

use std::collections::VecDeque;

use iris_client_base::{MessageNumber, QueryNumber};
use iris_protocol::client::Entry;
use iris_types::limits::KEY_WAIT_MS_MAX;
use iris_types::request::{HistoryPage, Sent};
use iris_types::{Body, InboxEntry, InboxItem, InboxMessage, MessageId, Monotonic, Offset, Target};

use super::halt::Halt;
use crate::users::Moment;

/// Something that the connection has reported about the inbox.
#[derive(Debug)]
pub enum Arrival {
    Gap(Offset, Offset),
    Entry(Entry),
    /// The answer to a send, which takes the place of the inbox entry at this offset.
    Sent(Offset, Sent),
    PageEnd {
        live: bool,
    },
    SyncNeeded,
}

/// The arrivals of this connection that are not processed yet.
#[derive(Debug, Default)]
pub(super) struct HeldInbox {
    pub(super) arrivals: VecDeque<(Arrival, Patience)>,
    pub(super) bytes: usize,
    /// Number of arrivals at the front for which the reads have begun.
    pub(super) prefetched: usize,
    /// Time at which the first one is tried again at the latest.
    pub(super) deadline: Option<Monotonic>,
}

/// The wait of a message for its keys.
#[derive(Clone, Copy, Debug)]
pub(super) struct Patience {
    /// Time of its arrival. Keys that the server does not have after that count as missing.
    pub(super) since: Moment,
    pub(super) until: Monotonic,
    pub(super) has_read_log: bool,
}

impl Patience {
    pub(super) const fn new(since: Moment, now: Monotonic) -> Self {
        Self { since, until: now.plus_millis(KEY_WAIT_MS_MAX), has_read_log: false }
    }

    /// Returns the time at which a message that has halted is tried again at the latest.
    pub(super) fn deadline(&self, halt: &Halt) -> Monotonic {
        if let Halt::Until(at) = halt { self.until.min(*at) } else { self.until }
    }
}

impl Arrival {
    pub(super) const fn message(&self) -> Option<&InboxMessage> {
        match self {
            Self::Entry(Entry::Whole(InboxEntry { item: InboxItem::Message(message), .. })) => Some(message),
            _ => None,
        }
    }

    pub(super) fn bytes(&self) -> usize {
        self.message().map_or(0, |message| message.body.bytes().len())
    }
}

impl HeldInbox {
    pub(super) fn is_empty(&self) -> bool {
        self.arrivals.is_empty()
    }
}

/// A page that waits for keys. Each query has at most one.
#[derive(Debug)]
pub struct HeldPage {
    pub(super) query: QueryNumber,
    pub(super) with: Target,
    /// The own message that the query looks for, if it is not a query of the application.
    pub(super) sought: Option<Sought>,
    pub(super) page: HistoryPage,
    /// Number of entries that are done.
    pub(super) done: usize,
    /// `true` once a read of the key log has begun for this page.
    pub(super) has_read_log: bool,
    pub(super) patience: Patience,
    pub(super) deadline: Monotonic,
}

/// A message of this device that the server may have committed, and that a query looks for in the history.
#[derive(Clone, Debug)]
pub struct Sought {
    pub number: MessageNumber,
    pub id: MessageId,
    /// `true` if the device has drawn the id, so that no other message can have it.
    pub has_own_id: bool,
    /// The body before its encryption.
    pub body: Body,
}
