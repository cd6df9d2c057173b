//! A local database in memory, for tests, the simulator and the load generator.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_e2ee::SecretBytes;
use iris_types::{Body, ConversationId, Cursor, InboxItem, InboxMessage, Offset, Seq, Target};

use crate::{
    MessageName, MessageNumber, OwnMessage, Recognised, Restored, SettledMessage, StoreOperation, StoreToken,
    UndeliveredEntry, UnsentMessage, is_kept,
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
    /// Names of the messages in `messages` that a restore of the server moves to `kept`.
    names: BTreeMap<(ConversationId, Seq), MessageName>,
    kept: BTreeMap<MessageName, Body>,
    /// Changes added by `queue` and not yet applied, oldest first. A simulated crash loses them.
    queued: VecDeque<(StoreToken, Vec<StoreOperation>)>,
}

impl MemoryDatabase {
    /// Applies the changes of one [`crate::Output::Store`] immediately. Returns the last argument for
    /// [`crate::ClientCore::stored`].
    pub fn apply(&mut self, operations: Vec<StoreOperation>) -> Vec<Recognised> {
        operations.into_iter().filter_map(|operation| self.apply_one(operation)).collect()
    }

    /// Adds the changes of one [`crate::Output::Store`] to the queue, so that they are not durable yet.
    pub fn queue(&mut self, token: StoreToken, operations: Vec<StoreOperation>) {
        self.queued.push_back((token, operations));
    }

    /// Returns `true` if changes are waiting in the queue.
    #[must_use]
    pub fn has_queued(&self) -> bool {
        !self.queued.is_empty()
    }

    /// Applies the oldest queued changes. Returns the arguments for [`crate::ClientCore::stored`], `None` if the queue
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

    /// Returns the content with which a new [`crate::ClientCore`] starts.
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

    fn put_message(&mut self, seq: Seq, name: MessageName, body: Body) {
        let place = (name.conversation, seq);
        if is_kept(body.kind()) {
            self.names.insert(place, name);
        } else {
            self.names.remove(&place);
        }
        self.messages.insert(place, body);
    }

    fn put_received(&mut self, InboxMessage { conversation, seq, id, from, body, .. }: &InboxMessage) {
        let name = MessageName { conversation: *conversation, id: *id, from: from.clone() };
        self.put_message(*seq, name, body.clone());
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
            StoreOperation::PutSent(OwnMessage { conversation, seq, id, from, to, body, .. }) => {
                self.targets.insert(conversation, to);
                self.put_message(seq, MessageName { conversation, id, from }, body);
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
            StoreOperation::StartOver { at } => {
                self.base = at;
                self.undelivered.insert(at, UndeliveredEntry::ServerRestored { at });
                self.former.append(&mut self.received);
                for (place, name) in std::mem::take(&mut self.names) {
                    self.kept.extend(self.messages.remove(&place).map(|body| (name, body)));
                }
                self.messages.clear();
                self.read_marks.clear();
            }
            StoreOperation::FindKept(name) => {
                return self.kept.get(&name).map(|body| Recognised::Kept(name, body.clone()));
            }
            StoreOperation::PutReadMark { target, up_to } => drop(self.read_marks.insert(target, up_to)),
            StoreOperation::DropReadMark(target) => drop(self.read_marks.remove(&target)),
            StoreOperation::PutKeys { name, bytes: Some(bytes) } => drop(self.keys.insert(name, bytes)),
            StoreOperation::PutKeys { name, bytes: None } => drop(self.keys.remove(&name)),
            StoreOperation::PutDecrypted(message) => self.put_received(&message),
        }
        None
    }
}
