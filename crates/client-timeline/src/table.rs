//! Transactions on the timeline's table.
//!
//! The database answers reads only later. So a job is a function that can be run again: a read whose result is missing gives
//! no rows, and is requested. The job's changes count only in the run that has missed nothing. One job runs at a time, and
//! so its reads stay true.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_client_base::{
    ErasedMessage, MessageName, MessageNumber, Scan, StoreOperation, TableOperation, TableRow,
};
use iris_types::{ConversationId, RemovedMessage, Seq, Target, Timestamp, UserId};

use super::api::TimelineNotice;
use super::chat::Chat;
use super::fields::{Field, decode, encode};
use super::keys;
use super::reads::Reads;
use super::rows::{Head, Message, Named, earlier};
use super::unsent::Unsent;
use crate::TimelineEvent;

/// The table, with the parts of it that are kept in memory.
#[derive(Debug, Default)]
pub(super) struct Table {
    pub(super) head: Head,
    pub(super) chats: BTreeMap<ConversationId, Chat>,
    pub(super) unsent: BTreeMap<MessageNumber, Unsent>,
    /// No stored message expires before this time. `None` if none expires.
    pub(super) next_expiry: Option<Timestamp>,
    /// Number of transactions so far that have changed a conversation.
    pub(super) version: u64,
    /// `false` if no conversation lacks history.
    pub(super) may_have_holes: bool,
    /// `true` while the server's clock is ahead of the device's, and may be wrong.
    pub(super) is_clock_disputed: bool,
    pub(super) erasures: Erasures,
    reads: Reads,
}

/// What the jobs of the timeline have erased, until the rest of the client has acted on it.
#[derive(Debug, Default)]
pub(super) struct Erasures {
    /// Deleted messages, each with its leftovers: see `leftovers.rs`.
    pub(super) deleted: Vec<(MessageName, Vec<RemovedMessage>)>,
    /// Deleted and expired messages, and their edits.
    pub(super) erased: Vec<MessageName>,
}

/// The receiver of the operations and events of a [`crate::Timeline`].
pub type Outputs = dyn iris_client_base::Outputs<TimelineEvent>;

/// The parts of a turn that jobs need.
pub(super) struct Turn<'a> {
    pub(super) me: &'a UserId,
    /// Estimate of the server's time.
    pub(super) now: Timestamp,
    pub(super) outputs: &'a mut Outputs,
}

/// One run of a job.
pub(super) struct Transaction<'a> {
    pub(super) me: &'a UserId,
    pub(super) now: Timestamp,
    pub(super) is_clock_disputed: bool,
    pub(super) head: Head,
    pub(super) unsent: &'a BTreeMap<MessageNumber, Unsent>,
    /// The conversations as they were before the job.
    pub(super) chats: &'a BTreeMap<ConversationId, Chat>,
    pub(super) changes: Changes,
    reads: &'a mut Reads,
}

/// The effects of a job.
#[derive(Default)]
pub(super) struct Changes {
    /// Kinds of keys whose rows are all deleted first.
    pub(super) cleared: Vec<u8>,
    rows: BTreeMap<Bytes, Option<Bytes>>,
    pub(super) chats: BTreeMap<ConversationId, Chat>,
    pub(super) erased: Vec<ErasedMessage>,
    /// See the field of [`Erasures`].
    pub(super) deleted: Vec<(MessageName, Vec<RemovedMessage>)>,
    /// Messages of this device that are no longer unsent.
    pub(super) sent: Vec<MessageNumber>,
    pub(super) next_expiry: Option<Timestamp>,
    pub(super) news: News,
    pub(super) is_stale: bool,
}

/// The conversations that have changed, each with its target, the keys of its changed items, and those of the gone ones.
#[derive(Default)]
pub(super) struct News(Vec<TimelineNotice>);

impl News {
    /// Records that a conversation has changed. `key` names an item, and says if that is gone.
    pub(super) fn add(&mut self, conversation: ConversationId, with: &Target, key: Option<(String, bool)>) {
        let is_same = |notice: &TimelineNotice| matches!(notice, TimelineNotice::Changed { conversation: known, .. } if *known == conversation);
        let at = self.0.iter().rposition(is_same).unwrap_or(self.0.len());
        if at == self.0.len() {
            let with = with.clone();
            self.0.push(TimelineNotice::Changed { with, conversation, keys: Vec::new(), gone: Vec::new() });
        }
        if let (Some(TimelineNotice::Changed { keys, gone, .. }), Some((key, is_gone))) =
            (self.0.get_mut(at), key)
        {
            let keys = if is_gone { gone } else { keys };
            if keys.last() != Some(&key) {
                keys.push(key);
            }
        }
    }

    pub(super) fn into_notices(self) -> Vec<TimelineNotice> {
        self.0
    }

    /// Tells the application, once the changes are stored.
    pub(super) fn report(self, outputs: &mut Outputs) {
        self.0.into_iter().for_each(|notice| report(notice, outputs));
    }
}

/// Sends a notice once all changes so far are stored.
pub(super) fn report(notice: TimelineNotice, outputs: &mut Outputs) {
    outputs.event_once_stored(TimelineEvent::Timeline(notice));
}

impl Table {
    pub(super) fn is_reading(&self) -> bool {
        self.reads.is_waiting()
    }

    /// Takes the result of the oldest unanswered scan.
    pub(super) fn scanned(&mut self, rows: &[TableRow]) {
        self.reads.scanned(rows);
    }

    /// Returns the state of a conversation, which is empty if the device has none.
    pub(super) fn chat(&self, conversation: ConversationId, with: &Target) -> Chat {
        self.chats.get(&conversation).cloned().unwrap_or_else(|| Chat::new(with.clone()))
    }

    /// Runs a job. Stores its changes and returns its result, or returns `None` and requests the reads that it has missed.
    pub(super) fn attempt<T>(
        &mut self,
        turn: &mut Turn<'_>,
        job: impl FnOnce(&mut Transaction<'_>) -> T,
    ) -> Option<T> {
        let mut transaction = Transaction {
            me: turn.me,
            now: turn.now,
            is_clock_disputed: self.is_clock_disputed,
            head: self.head,
            unsent: &self.unsent,
            chats: &self.chats,
            changes: Changes::default(),
            reads: &mut self.reads,
        };
        let result = job(&mut transaction);
        let Transaction { head, changes, .. } = transaction;
        self.end_attempt(head, changes, turn.outputs).then_some(result)
    }

    /// Requests the missing reads, or else stores the changes. Returns `true` in the second case.
    fn end_attempt(&mut self, head: Head, mut changes: Changes, outputs: &mut Outputs) -> bool {
        let mut store = |operation| outputs.store(StoreOperation::Timeline(operation));
        if self.reads.has_missed() {
            self.reads.request().for_each(|scan| store(TableOperation::Scan(scan.clone())));
            return false;
        }
        self.reads = Reads::default();
        if std::mem::replace(&mut self.head, head) != head {
            changes.rows.insert(keys::start(keys::HEAD), Some(encode(&head)));
        }
        self.version += u64::from(!changes.chats.is_empty());
        for (conversation, chat) in changes.chats {
            changes.rows.insert(keys::chat(conversation), Some(encode(&(conversation, chat.clone()))));
            self.may_have_holes |= chat.hole().is_some();
            self.chats.insert(conversation, chat);
        }
        for kind in changes.cleared {
            store(TableOperation::DeleteRange { start: keys::start(kind), end: keys::end(kind) });
        }
        for (key, value) in changes.rows {
            store(match value {
                Some(value) => TableOperation::Put(TableRow { key, value }),
                None => TableOperation::Delete(key),
            });
        }
        self.erasures.deleted.append(&mut changes.deleted);
        for erased in &changes.erased {
            self.erasures.erased.push(erased.name.clone());
        }
        if !changes.erased.is_empty() {
            outputs.store(StoreOperation::Erase(changes.erased));
        }
        for number in changes.sent {
            self.unsent.remove(&number);
        }
        self.next_expiry = earlier(self.next_expiry, changes.next_expiry);
        changes.news.report(outputs);
        if changes.is_stale {
            report(TimelineNotice::Stale, outputs);
        }
        true
    }
}

impl Transaction<'_> {
    /// Returns `true` if this run has missed a read, so that its result will not count.
    pub(super) fn is_missing_rows(&self) -> bool {
        self.reads.has_missed()
    }

    /// Returns rows with `start <= key < end` as they were before the job.
    pub(super) fn scan(
        &mut self,
        start: Bytes,
        end: Bytes,
        limit: usize,
        is_descending: bool,
    ) -> Vec<TableRow> {
        if start >= end {
            return Vec::new();
        }
        self.reads.rows(Scan { start, end, limit, is_descending })
    }

    /// Returns a value, with the changes of this job.
    pub(super) fn get<T: Field>(&mut self, key: Bytes) -> Option<T> {
        decode(&self.value(key)?)
    }

    pub(super) fn put(&mut self, key: Bytes, value: &impl Field) {
        self.changes.rows.insert(key, Some(encode(value)));
    }

    pub(super) fn delete(&mut self, key: Bytes) {
        self.changes.rows.insert(key, None);
    }

    pub(super) fn chat(&self, conversation: ConversationId) -> Option<&Chat> {
        self.changes.chats.get(&conversation).or_else(|| self.chats.get(&conversation))
    }

    /// Returns a conversation that is going to change, `None` if the device has none.
    pub(super) fn change_chat(&mut self, conversation: ConversationId) -> Option<&mut Chat> {
        let with = self.chat(conversation)?.with.clone();
        Some(self.open_chat(conversation, &with))
    }

    /// Returns a conversation that is going to change, and creates it if the device has none.
    pub(super) fn open_chat(&mut self, conversation: ConversationId, with: &Target) -> &mut Chat {
        let stored = self.chats.get(&conversation);
        let copy = || stored.cloned().unwrap_or_else(|| Chat::new(with.clone()));
        self.changes.chats.entry(conversation).or_insert_with(copy)
    }

    /// Records that a conversation has changed, as [`News::add`] does.
    pub(super) fn announce(&mut self, conversation: ConversationId, key: Option<(String, bool)>) {
        if let Some(with) = self.chat(conversation).map(|chat| chat.with.clone()) {
            self.changes.news.add(conversation, &with, key);
        }
    }

    pub(super) fn named(&mut self, name: &MessageName) -> Named {
        self.get(keys::name(name)).unwrap_or_default()
    }

    /// Returns the item or the stub at this place, if it has this name. `kind` is [`keys::ITEM`] or [`keys::STUB`].
    pub(super) fn message(&mut self, kind: u8, name: &MessageName, seq: Seq) -> Option<Message> {
        self.get::<Message>(keys::numbered(kind, name.conversation, seq.0)).filter(|it| it.has_name(name))
    }

    /// Returns items or stubs with `seqs.start <= seq < seqs.end`, as they were before the job, and the `seq` at which a
    /// further scan would go on. That is `None` if there are no more.
    pub(super) fn messages(
        &mut self,
        kind: u8,
        conversation: ConversationId,
        seqs: std::ops::Range<u64>,
        limit: usize,
        is_descending: bool,
    ) -> (Vec<Message>, Option<u64>) {
        let key = |seq| keys::numbered(kind, conversation, seq);
        let rows = self.scan(key(seqs.start), key(seqs.end), limit, is_descending);
        let last = rows.last().filter(|_| rows.len() >= limit).map(|row| keys::number_at(&row.key, 2));
        let next = last.map(|seq| seq.saturating_add(u64::from(!is_descending)));
        (rows.iter().filter_map(|row| decode(&row.value)).collect(), next)
    }

    fn value(&mut self, key: Bytes) -> Option<Bytes> {
        if let Some(changed) = self.changes.rows.get(&key) {
            return changed.clone();
        }
        self.reads.value(key)
    }
}
