//! Tables of the local database, and their changes by [`StoreOperation`]s.

use std::collections::BTreeSet;
use std::ops::Bound;

use bytes::Bytes;
use iris_client_core::{
    ErasedMessage, MessageName, Recognised, Scan, StoreOperation, TableOperation, TableRow, is_kept,
};
use iris_types::{ConversationId, Fingerprint, InboxItem, InboxMessage, Offset, Seq, Target, UserId};
use redb::{ReadableTable, TableDefinition, WriteTransaction};

use crate::DatabaseError;
use crate::files::UploadChange;
use crate::row::{
    WaitingRow, decode_entry, decode_message, decode_waiting, encode_message, encode_own, encode_settled,
    encode_target, encode_unsent, encode_upload, encode_waiting,
};

/// User and device to which the database belongs, under the keys `user` and `device`.
pub(crate) const OWNER: TableDefinition<'_, &str, &str> = TableDefinition::new("owner");
/// Table of single numbers, by name. `layout` is the format version. `cursor` and `fingerprint` are the device's
/// cursor; `fingerprint` is missing if unknown. `last_number` is the greatest message number assigned. `base` is added
/// to the server's offsets to get local ones, and is 0 until the server is restored from a backup.
/// `stays_plain` exists while the device does not encrypt because it is older than encryption.
pub(crate) const COUNTERS: TableDefinition<'_, &str, u64> = TableDefinition::new("counters");
/// Messages in the outbox, by their numbers.
pub(crate) const UNSENT: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("unsent");
/// Results of this device's messages (sent or failed), until the application has processed them. By message number.
pub(crate) const SETTLED: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("settled");
/// Messages, by conversation and `seq`.
pub(crate) const MESSAGES: TableDefinition<'_, (&[u8; 16], u64), &[u8]> = TableDefinition::new("messages");
/// Targets of conversations, by conversation.
pub(crate) const TARGETS: TableDefinition<'_, &[u8; 16], &[u8]> = TableDefinition::new("targets");
/// Read markers that the server has not confirmed, by target.
pub(crate) const READ_MARKS: TableDefinition<'_, &[u8], u64> = TableDefinition::new("read_marks");
/// Inbox entries that the application has not processed, by offset.
pub(crate) const WAITING: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("waiting");
/// The timeline. Only the client core knows its keys and values.
pub(crate) const TIMELINE: TableDefinition<'_, &[u8], &[u8]> = TableDefinition::new("timeline");
/// Files that wait for their upload, by the numbers of their transfers.
pub(crate) const UPLOADS: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("uploads");
/// State of the encryption, by name. Only the client core knows the content.
pub(crate) const KEYS: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("keys");

/// Messages that were received before the server was restored from a backup, by conversation, id and author. If the server
/// sends such a message again, the application does not get it a second time.
const FORMER_NAMES: TableDefinition<'_, NameKey<'_>, ()> = TableDefinition::new("former_names");
/// Ids of such messages, as versions up to 0.2 have stored them. The table is only read.
pub(crate) const FORMER: TableDefinition<'_, &[u8; 16], ()> = TableDefinition::new("former");
/// Rows of the table `messages` that were decrypted before such a restore, by conversation, id and author.
const KEPT: TableDefinition<'_, NameKey<'_>, &[u8]> = TableDefinition::new("kept");

type NameKey<'a> = (&'a [u8; 16], &'a [u8; 16], &'a str);

/// Tables of the local database, opened in one transaction.
pub(crate) struct Tables<'t> {
    counters: redb::Table<'t, &'static str, u64>,
    unsent: redb::Table<'t, u64, &'static [u8]>,
    settled: redb::Table<'t, u64, &'static [u8]>,
    messages: redb::Table<'t, (&'static [u8; 16], u64), &'static [u8]>,
    targets: redb::Table<'t, &'static [u8; 16], &'static [u8]>,
    read_marks: redb::Table<'t, &'static [u8], u64>,
    waiting: redb::Table<'t, u64, &'static [u8]>,
    keys: redb::Table<'t, &'static str, &'static [u8]>,
    timeline: redb::Table<'t, &'static [u8], &'static [u8]>,
    uploads: redb::Table<'t, u64, &'static [u8]>,
    former: redb::Table<'t, &'static [u8; 16], ()>,
    former_names: redb::Table<'t, NameKey<'static>, ()>,
    kept: redb::Table<'t, NameKey<'static>, &'static [u8]>,
}

impl<'t> Tables<'t> {
    pub(crate) fn open(transaction: &'t WriteTransaction) -> Result<Self, DatabaseError> {
        Ok(Self {
            counters: transaction.open_table(COUNTERS)?,
            unsent: transaction.open_table(UNSENT)?,
            settled: transaction.open_table(SETTLED)?,
            messages: transaction.open_table(MESSAGES)?,
            targets: transaction.open_table(TARGETS)?,
            read_marks: transaction.open_table(READ_MARKS)?,
            waiting: transaction.open_table(WAITING)?,
            keys: transaction.open_table(KEYS)?,
            timeline: transaction.open_table(TIMELINE)?,
            uploads: transaction.open_table(UPLOADS)?,
            former: transaction.open_table(FORMER)?,
            former_names: transaction.open_table(FORMER_NAMES)?,
            kept: transaction.open_table(KEPT)?,
        })
    }

    /// Applies one change to the tables of `user`. Returns `None`, unless it reads, or concerns a message that the
    /// device had before the server was restored from a backup.
    pub(crate) fn apply(
        &mut self,
        operation: &StoreOperation,
        user: &UserId,
    ) -> Result<Option<Recognised>, DatabaseError> {
        match operation {
            StoreOperation::PutUnsent(unsent) => {
                self.raise("last_number", unsent.number.0)?;
                self.unsent.insert(unsent.number.0, encode_unsent(unsent).as_slice())?;
            }
            StoreOperation::Settle(settled) => {
                self.unsent.remove(settled.number.0)?;
                self.settled.insert(settled.number.0, encode_settled(settled).as_slice())?;
            }
            StoreOperation::DropSettled(number) => drop(self.settled.remove(number.0)?),
            StoreOperation::PutSent(message) => {
                let key = (&message.conversation.0, message.seq.0);
                self.messages.insert(key, encode_own(message).as_slice())?;
                self.put_target(message.conversation, || message.to.clone())?;
            }
            StoreOperation::PutReceived { offset, item } => {
                if let InboxItem::Message(message) = item {
                    self.put_message(message)?;
                    if self.is_former(message)? {
                        return Ok(Some(Recognised::Repeated(*offset)));
                    }
                }
                self.waiting.insert(offset.0, encode_waiting(&WaitingRow::of(item)).as_slice())?;
            }
            StoreOperation::PutGap { first, last } => {
                let waiting = encode_waiting(&WaitingRow::Gap { first: *first });
                self.waiting.insert(last.0, waiting.as_slice())?;
            }
            StoreOperation::SetShown(up_to) => {
                self.waiting.retain_in(..=up_to.0, |_, _| false)?;
            }
            StoreOperation::SetCursor(cursor) => {
                self.counters.insert("cursor", cursor.offset.0)?;
                match cursor.fingerprint {
                    Some(Fingerprint(bytes)) => {
                        self.counters.insert("fingerprint", u64::from(u32::from_be_bytes(bytes)))?;
                    }
                    None => drop(self.counters.remove("fingerprint")?),
                }
            }
            StoreOperation::PutKeys { name, bytes: Some(bytes) } => {
                drop(self.keys.insert(name.as_str(), &**bytes)?)
            }
            StoreOperation::PutKeys { name, bytes: None } => drop(self.keys.remove(name.as_str())?),
            StoreOperation::PutDecrypted(message) => self.put_message(message)?,
            StoreOperation::StartOver { at } => self.start_over(*at, user)?,
            StoreOperation::FindKept(name) => return self.find_kept(name, user),
            StoreOperation::Timeline(operation) => return self.apply_to_timeline(operation),
            StoreOperation::ReadMessages { after, limit } => {
                return self.read_messages(*after, *limit, user).map(Some);
            }
            StoreOperation::Erase(messages) => self.erase(messages, user)?,
            StoreOperation::PutReadMark { target, up_to } => {
                self.read_marks.insert(encode_target(target).as_slice(), up_to.0)?;
            }
            StoreOperation::DropReadMark(target) => {
                self.read_marks.remove(encode_target(target).as_slice())?;
            }
        }
        Ok(None)
    }

    fn apply_to_timeline(&mut self, operation: &TableOperation) -> Result<Option<Recognised>, DatabaseError> {
        match operation {
            TableOperation::Put(TableRow { key, value }) => drop(self.timeline.insert(&key[..], &value[..])?),
            TableOperation::Delete(key) => drop(self.timeline.remove(&key[..])?),
            TableOperation::DeleteRange { start, end } => {
                self.timeline.retain_in(&start[..]..&end[..], |_, _| false)?;
            }
            TableOperation::Scan(scan) => return Ok(Some(Recognised::Rows(self.scan(scan)?))),
        }
        Ok(None)
    }

    fn scan(&self, Scan { start, end, limit, is_descending }: &Scan) -> Result<Vec<TableRow>, DatabaseError> {
        let mut range = self.timeline.range(&start[..]..&end[..])?;
        let mut rows = Vec::new();
        while rows.len() < *limit
            && let Some(row) = if *is_descending { range.next_back() } else { range.next() }
        {
            let (key, value) = row?;
            let key = Bytes::copy_from_slice(key.value());
            rows.push(TableRow { key, value: Bytes::copy_from_slice(value.value()) });
        }
        Ok(rows)
    }

    fn read_messages(
        &self,
        after: Option<(ConversationId, Seq)>,
        limit: usize,
        user: &UserId,
    ) -> Result<Recognised, DatabaseError> {
        let start = after
            .as_ref()
            .map_or(Bound::Unbounded, |(conversation, seq)| Bound::Excluded((&conversation.0, seq.0)));
        let mut range = self.messages.range::<(&[u8; 16], u64)>((start, Bound::Unbounded))?;
        let mut messages = Vec::new();
        while messages.len() < limit
            && let Some(row) = range.next()
        {
            let (key, row) = row?;
            let (conversation, seq) = key.value();
            let entry = decode_entry(Seq(seq), row.value(), user);
            messages.extend(entry.map(|(entry, _)| (ConversationId(*conversation), entry)));
        }
        Ok(Recognised::Messages(messages))
    }

    /// Removes all copies of messages that were deleted or have expired. No file has to go, because only an upload has a copy.
    fn erase(&mut self, erased: &[ErasedMessage], user: &UserId) -> Result<(), DatabaseError> {
        let mut places = BTreeSet::new();
        for ErasedMessage { name, seq, .. } in erased {
            let place = (&name.conversation.0, seq.0);
            let key = (&name.conversation.0, &name.id.to_bytes(), name.from.as_str());
            self.kept.remove(key)?;
            let found = self.messages.get(place)?.and_then(|row| decode_entry(*seq, row.value(), user));
            if let Some((entry, is_received)) = found
                && entry.id == name.id
                && entry.from == name.from
            {
                self.messages.remove(place)?;
                places.insert((name.conversation, *seq));
                if is_received {
                    self.former_names.insert(key, ())?;
                }
            }
        }
        self.waiting.retain(|_, row| match decode_waiting(row) {
            Some(WaitingRow::Message { conversation, seq }) => !places.contains(&(conversation, seq)),
            Some(WaitingRow::Former(InboxMessage { conversation, id, from, .. })) => {
                let name = MessageName { conversation, id, from };
                erased.iter().all(|message| message.name != name)
            }
            _ => true,
        })?;
        Ok(())
    }

    pub(crate) fn change_upload(&mut self, change: &UploadChange) -> Result<(), DatabaseError> {
        match change {
            UploadChange::Put(upload) => {
                self.uploads.insert(u64::from(upload.number), encode_upload(upload).as_slice())?
            }
            UploadChange::Remove(_, transfer) => self.uploads.remove(u64::from(transfer.number))?,
        };
        Ok(())
    }

    /// Removes messages and read markers, because the server was restored from a backup and may not have them. Keeps
    /// unprocessed and decrypted messages, and the names of received ones. `at` is the offset of the restore notice, and the
    /// new `base`.
    fn start_over(&mut self, at: Offset, user: &UserId) -> Result<(), DatabaseError> {
        let mut unprocessed = Vec::new();
        for row in self.waiting.iter()? {
            let (offset, row) = row?;
            let row = decode_waiting(row.value()).ok_or(DatabaseError::Row { table: "waiting" })?;
            let WaitingRow::Message { conversation, seq } = row else {
                continue; // All other rows are whole without the table of messages.
            };
            let message = self.messages.get((&conversation.0, seq.0))?;
            let message = message.and_then(|row| decode_message(conversation, seq, row.value()));
            let message = message.ok_or(DatabaseError::Row { table: "messages" })?;
            unprocessed.push((offset.value(), encode_waiting(&WaitingRow::Former(message))));
        }
        for (offset, row) in unprocessed {
            self.waiting.insert(offset, row.as_slice())?;
        }
        for row in self.messages.iter()? {
            let (key, row) = row?;
            let Some((entry, is_received)) = decode_entry(Seq::ZERO, row.value(), user) else {
                continue; // A damaged message is delivered again if the server has it.
            };
            let name = (key.value().0, &entry.id.to_bytes(), entry.from.as_str());
            if is_received {
                self.former_names.insert(name, ())?;
            }
            if is_kept(entry.body.kind()) {
                self.kept.insert(name, row.value())?;
            }
        }
        self.messages.retain(|_, _| false)?;
        self.read_marks.retain(|_, _| false)?;
        self.counters.insert("base", at.0)?;
        self.waiting.insert(at.0, encode_waiting(&WaitingRow::ServerRestored).as_slice())?;
        Ok(())
    }

    /// Returns `true` if the device has received the message before the server was restored from a backup.
    fn is_former(&self, message: &InboxMessage) -> Result<bool, DatabaseError> {
        let id = message.id.to_bytes();
        let name = (&message.conversation.0, &id, message.from.as_str());
        Ok(self.former_names.get(name)?.is_some() || self.former.get(&id)?.is_some())
    }

    fn find_kept(&self, name: &MessageName, user: &UserId) -> Result<Option<Recognised>, DatabaseError> {
        let row = self.kept.get((&name.conversation.0, &name.id.to_bytes(), name.from.as_str()))?;
        let found = row.and_then(|row| decode_entry(Seq::ZERO, row.value(), user));
        Ok(found.map(|(entry, _)| Recognised::Kept(name.clone(), entry.body)))
    }

    fn put_message(&mut self, message: &InboxMessage) -> Result<(), DatabaseError> {
        let conversation = message.conversation;
        self.messages.insert((&conversation.0, message.seq.0), encode_message(message).as_slice())?;
        self.put_target(conversation, || message.with.target(conversation))
    }

    /// Stores the target of a conversation if it is not stored yet. A target never changes.
    fn put_target(
        &mut self,
        conversation: ConversationId,
        target: impl FnOnce() -> Target,
    ) -> Result<(), DatabaseError> {
        if self.targets.get(&conversation.0)?.is_none() {
            self.targets.insert(&conversation.0, encode_target(&target()).as_slice())?;
        }
        Ok(())
    }

    fn raise(&mut self, name: &'static str, value: u64) -> Result<(), DatabaseError> {
        let former = self.counters.get(name)?.map_or(0, |former| former.value());
        if value > former {
            self.counters.insert(name, value)?;
        }
        Ok(())
    }
}
