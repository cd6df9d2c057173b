//! A local database in memory, for tests, the simulator and the load generator.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Bound;

use bytes::Bytes;
use iris_e2ee::SecretBytes;
use iris_types::{
    Body, ConversationId, Cursor, HistoryEntry, InboxItem, InboxMessage, Offset, Seq, Target, Timestamp,
};

use crate::{
    ErasedMessage, MessageName, MessageNumber, OwnMessage, Recognised, Restored, Scan, SettledMessage,
    StoreOperation, StoreToken, TableOperation, TableRow, UndeliveredEntry, UnsentMessage, is_kept,
};

/// In-memory version of a device's local database.
///
/// [`Self::apply`] stores changes immediately and never fails. With [`Self::queue`] and [`Self::apply_next`] it behaves
/// like a database that takes time. So a test can let an application crash before its last changes are durable
/// ([`Self::discard_queued`]).
#[derive(Clone, Debug, Default)]
pub struct MemoryDatabase {
    cursor: Cursor,
    base: Offset,
    last_number: MessageNumber,
    unsent: BTreeMap<MessageNumber, UnsentMessage>,
    settled: BTreeMap<MessageNumber, SettledMessage>,
    undelivered: BTreeMap<Offset, UndeliveredEntry>,
    targets: BTreeMap<ConversationId, Target>,
    read_marks: BTreeMap<Target, Seq>,
    keys: BTreeMap<String, SecretBytes>,
    messages: BTreeMap<(ConversationId, Seq), Body>,
    /// Names of the messages received since the server was last restored from a backup. A restore moves them to `former`.
    received: BTreeSet<MessageName>,
    /// Names of the messages received before the server was restored from a backup. If the server sends one of them
    /// again, the application does not get it a second time.
    former: BTreeSet<MessageName>,
    /// Names and times of the messages in `messages`.
    names: BTreeMap<(ConversationId, Seq), (MessageName, Timestamp)>,
    kept: BTreeMap<MessageName, Body>,
    timeline: BTreeMap<Bytes, Bytes>,
    rows_scanned: u64,
    /// Changes added by `queue` and not yet applied, oldest first. A simulated crash loses them.
    queued: VecDeque<(StoreToken, Vec<StoreOperation>)>,
}

impl MemoryDatabase {
    /// Applies the changes of one `Output::Store` immediately. Returns the last argument for
    /// `ClientCore::stored`.
    pub fn apply(&mut self, operations: Vec<StoreOperation>) -> Vec<Recognised> {
        operations.into_iter().filter_map(|operation| self.apply_one(operation)).collect()
    }

    /// Adds the changes of one `Output::Store` to the queue, so that they are not durable yet.
    pub fn queue(&mut self, token: StoreToken, operations: Vec<StoreOperation>) {
        self.queued.push_back((token, operations));
    }

    /// Returns `true` if changes are waiting in the queue.
    #[must_use]
    pub fn has_queued(&self) -> bool {
        !self.queued.is_empty()
    }

    /// Applies the oldest queued changes. Returns the arguments for `ClientCore::stored`, `None` if the queue
    /// is empty.
    pub fn apply_next(&mut self) -> Option<(StoreToken, Vec<Recognised>)> {
        let (token, operations) = self.queued.pop_front()?;
        Some((token, self.apply(operations)))
    }

    /// Applies the queued changes up to the last one that marks an event as processed. This simulates an application
    /// that commits its own results together with that mark, so that a crash cannot make it process an event twice.
    pub fn apply_reports(&mut self) {
        let is_report = |operation: &StoreOperation| {
            matches!(operation, StoreOperation::SetShown(_) | StoreOperation::DropSettled(_))
        };
        let last = self.queued.iter().rposition(|(_, operations)| operations.iter().any(is_report));
        for _ in 0..last.map_or(0, |last| last + 1) {
            self.apply_next();
        }
    }

    /// Drops all changes in the queue, as a crash of the application does.
    pub fn discard_queued(&mut self) {
        self.queued.clear();
    }

    /// Returns the offset up to which the device has stored the inbox.
    #[must_use]
    pub fn cursor(&self) -> Offset {
        self.cursor.offset
    }

    /// Returns the same offset as the server counts it, which begins anew with a restore.
    #[must_use]
    pub fn server_cursor(&self) -> Offset {
        Offset(self.cursor.offset.0.saturating_sub(self.base.0))
    }

    /// Returns the content with which a new `ClientCore` starts.
    #[must_use]
    pub fn restored(&self) -> Restored {
        Restored {
            cursor: self.cursor,
            base: self.base,
            last_number: self.last_number,
            unsent: self.unsent.values().cloned().collect(),
            settled: self.settled.values().cloned().collect(),
            undelivered: self.undelivered.values().cloned().collect(),
            targets: self.targets.iter().map(|(of, target)| (*of, target.clone())).collect(),
            read_marks: self.read_marks.iter().map(|(target, seq)| (target.clone(), *seq)).collect(),
            keys: self.keys.iter().map(|(name, bytes)| (name.clone(), bytes.clone())).collect(),
        }
    }

    /// Returns the bodies of all messages in the database, by conversation and `seq`.
    #[must_use]
    pub fn messages(&self) -> &BTreeMap<(ConversationId, Seq), Body> {
        &self.messages
    }

    /// Returns the rows of the timeline's table.
    #[must_use]
    pub const fn timeline(&self) -> &BTreeMap<Bytes, Bytes> {
        &self.timeline
    }

    /// Returns the number of rows that scans of the timeline's table have read so far.
    #[must_use]
    pub const fn rows_scanned(&self) -> u64 {
        self.rows_scanned
    }

    /// Returns `true` if a message, an unprocessed entry, a kept body or a row of the timeline contains these bytes.
    #[must_use]
    pub fn contains(&self, sought: &[u8]) -> bool {
        let undelivered = self.undelivered.values().filter_map(|entry| match entry {
            UndeliveredEntry::Item { item: InboxItem::Message(message), .. } => Some(&message.body),
            _ => None,
        });
        let bodies = self.messages.values().chain(self.kept.values()).chain(undelivered);
        let mut values = bodies.map(Body::bytes).chain(self.timeline.values());
        values.any(|value| value.windows(sought.len().max(1)).any(|part| part == sought))
    }

    fn put_message(&mut self, seq: Seq, name: MessageName, sent_at: Timestamp, body: Body) {
        let place = (name.conversation, seq);
        self.names.insert(place, (name, sent_at));
        self.messages.insert(place, body);
    }

    fn put_received(
        &mut self,
        InboxMessage { conversation, seq, id, from, sent_at, body, .. }: &InboxMessage,
    ) {
        let name = MessageName { conversation: *conversation, id: *id, from: from.clone() };
        self.put_message(*seq, name, *sent_at, body.clone());
    }

    fn start_over(&mut self, at: Offset) {
        self.base = at;
        self.undelivered.insert(at, UndeliveredEntry::ServerRestored { at });
        self.former.append(&mut self.received);
        for (place, (name, _)) in std::mem::take(&mut self.names) {
            let body = self.messages.remove(&place).filter(|body| is_kept(body.kind()));
            self.kept.extend(body.map(|body| (name, body)));
        }
        self.read_marks.clear();
    }

    fn read_messages(&self, after: Option<(ConversationId, Seq)>, limit: usize) -> Recognised {
        let behind = self.names.range((after.map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded));
        let messages = behind.filter_map(|(&(conversation, seq), (name, sent_at))| {
            let body = self.messages.get(&(conversation, seq))?.clone();
            Some((
                conversation,
                HistoryEntry { seq, id: name.id, from: name.from.clone(), sent_at: *sent_at, body },
            ))
        });
        Recognised::Messages(messages.take(limit).collect())
    }

    fn erase(&mut self, ErasedMessage { name, seq, .. }: ErasedMessage) {
        let place = (name.conversation, seq);
        if self.names.get(&place).is_some_and(|(known, _)| *known == name) {
            self.names.remove(&place);
            self.messages.remove(&place);
            self.former.extend(self.received.take(&name));
        }
        self.undelivered.retain(|_, entry| {
            !matches!(entry, UndeliveredEntry::Item { item: InboxItem::Message(it), .. }
                if it.conversation == name.conversation && it.id == name.id && it.from == name.from)
        });
        self.kept.remove(&name);
    }

    fn change_timeline(&mut self, operation: TableOperation) -> Option<Recognised> {
        match operation {
            TableOperation::Put(TableRow { key, value }) => drop(self.timeline.insert(key, value)),
            TableOperation::Delete(key) => drop(self.timeline.remove(&key)),
            TableOperation::DeleteRange { start, end } => {
                self.timeline.retain(|key, _| *key < start || *key >= end)
            }
            TableOperation::Scan(Scan { start, end, limit, is_descending }) => {
                let rows = self.timeline.range(start..end);
                let rows = rows.map(|(key, value)| TableRow { key: key.clone(), value: value.clone() });
                let rows: Vec<TableRow> =
                    if is_descending { rows.rev().take(limit).collect() } else { rows.take(limit).collect() };
                self.rows_scanned += rows.len() as u64;
                return Some(Recognised::Rows(rows));
            }
        }
        None
    }

    fn apply_one(&mut self, operation: StoreOperation) -> Option<Recognised> {
        match operation {
            StoreOperation::PutUnsent(unsent) => {
                self.last_number = self.last_number.max(unsent.number);
                self.unsent.insert(unsent.number, unsent);
            }
            StoreOperation::Settle(settled) => {
                self.unsent.remove(&settled.number);
                self.settled.insert(settled.number, settled);
            }
            StoreOperation::DropSettled(number) => drop(self.settled.remove(&number)),
            StoreOperation::PutSent(OwnMessage { conversation, seq, id, from, to, sent_at, body }) => {
                self.targets.insert(conversation, to);
                self.put_message(seq, MessageName { conversation, id, from }, sent_at, body);
            }
            StoreOperation::PutReceived { offset, item } => {
                if let InboxItem::Message(message) = &item {
                    let conversation = message.conversation;
                    self.targets.insert(conversation, message.with.target(conversation));
                    self.put_received(message);
                    let name = MessageName { conversation, id: message.id, from: message.from.clone() };
                    if self.former.contains(&name) {
                        return Some(Recognised::Repeated(offset));
                    }
                    self.received.insert(name);
                }
                self.undelivered.insert(offset, UndeliveredEntry::Item { offset, item });
            }
            StoreOperation::PutGap { first, last } => {
                self.undelivered.insert(last, UndeliveredEntry::Gap { first, last });
            }
            StoreOperation::SetShown(up_to) => {
                self.undelivered.retain(|offset, _| *offset > up_to);
            }
            StoreOperation::SetCursor(cursor) => self.cursor = cursor,
            StoreOperation::StartOver { at } => self.start_over(at),
            StoreOperation::FindKept(name) => {
                return self.kept.get(&name).map(|body| Recognised::Kept(name, body.clone()));
            }
            StoreOperation::PutReadMark { target, up_to } => drop(self.read_marks.insert(target, up_to)),
            StoreOperation::DropReadMark(target) => drop(self.read_marks.remove(&target)),
            StoreOperation::PutKeys { name, bytes: Some(bytes) } => drop(self.keys.insert(name, bytes)),
            StoreOperation::PutKeys { name, bytes: None } => drop(self.keys.remove(&name)),
            StoreOperation::PutDecrypted(message) => {
                self.targets.insert(message.conversation, message.with.target(message.conversation));
                self.put_received(&message);
            }
            StoreOperation::Timeline(operation) => return self.change_timeline(operation),
            StoreOperation::ReadMessages { after, limit } => return Some(self.read_messages(after, limit)),
            StoreOperation::Erase(messages) => messages.into_iter().for_each(|message| self.erase(message)),
        }
        None
    }
}
