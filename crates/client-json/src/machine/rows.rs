//! Content of the local database as JSON. Inbox entries and results of messages are stored as the events that the
//! application gets for them.

use iris_client_core::{
    ErasedMessage, MessageName, MessageNumber, Recognised, Restored, StoreOperation, TableOperation,
    UndeliveredEntry,
};
use iris_types::{Cursor, Fingerprint, InboxItem, InboxMessage, Offset, Seq};
use serde::{Deserialize, Serialize};

use crate::{
    Event, EventCodec, InvalidRow, UnsentRow, With, from_hexadecimal, hexadecimal, known_target,
    settled_send, undelivered_entry,
};

/// A change of the local database, or a read of it.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "StoreOperation"))]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum OperationRow {
    PutUnsent {
        unsent: UnsentRow,
    },
    /// Removes a message from the outbox, and stores its result until the application has processed it.
    Settle {
        settled: SettledRow,
    },
    DropSettled {
        number: u64,
    },
    /// Stores a message of this device in its conversation, after the server has committed it.
    PutSent {
        event: Event,
    },
    /// Adds an inbox entry that the application has not processed. If it is a message, also adds it to its
    /// conversation.
    PutReceived {
        offset: u64,
        event: Event,
    },
    SetShown {
        offset: u64,
    },
    /// Stores the device's cursor in the inbox. `fingerprint` is that of the entry at `offset`, or `null` if the entry
    /// has expired or is of an unknown kind.
    SetCursor {
        offset: u64,
        fingerprint: Option<u32>,
    },
    /// Removes messages and read markers, because the server was restored from a backup and may not have them.
    StartOver {
        at: u64,
    },
    /// Looks for a decrypted message that a `start_over` has kept.
    FindKept {
        conversation: String,
        id: String,
        from: String,
    },
    PutReadMark {
        target: With,
        up_to: u64,
    },
    DropReadMark {
        target: With,
    },
    /// Stores hexadecimal `bytes` under a name, or deletes the name.
    PutKeys {
        name: String,
        bytes: Option<String>,
    },
    /// Replaces a message of a conversation that waited for its keys.
    PutDecrypted {
        event: Event,
    },
    /// Stores a row of the timeline's table. Keys are hexadecimal, which keeps their order. `row` is hexadecimal, too, and
    /// is what a scan has to return.
    PutRow {
        key: String,
        row: String,
    },
    DeleteRow {
        key: String,
    },
    /// Deletes the rows with `start <= key < end`.
    DeleteRows {
        start: String,
        end: String,
    },
    /// Reads the first `limit` rows with `start <= key < end`, or the last ones, descending.
    Scan {
        start: String,
        end: String,
        limit: usize,
        is_descending: bool,
    },
    /// Reads the first `limit` messages behind a conversation and `seq`.
    ReadMessages {
        after: Option<(String, u64)>,
        limit: usize,
    },
    Erase {
        messages: Vec<ErasedRow>,
    },
}

/// A message that was deleted or has expired, and the id of its file. Another message, or none, may be at `seq`.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Erased"))]
pub struct ErasedRow {
    conversation: String,
    id: String,
    from: String,
    seq: u64,
    file: Option<String>,
}

/// Result of a message that this device has sent, stored as the event `sent`, `accepted` or `error`.
#[derive(Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Settled"))]
pub struct SettledRow {
    number: u64,
    #[cfg_attr(test, ts(type = "Outcome"))]
    event: Event,
}

/// An inbox entry that the application has not processed, stored as the event that reports it.
#[derive(Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Undelivered"))]
pub struct UndeliveredRow {
    offset: u64,
    event: Event,
}

/// Content of the local database when the client starts. Missing fields are 0 or empty.
#[derive(Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Restored"))]
#[serde(deny_unknown_fields, default)]
pub struct RestoredRows {
    pub cursor: u64,
    pub fingerprint: Option<u32>,
    /// Offset of the last `start_over`, or 0 if there was none.
    pub base: u64,
    pub last_number: u64,
    pub unsent: Vec<UnsentRow>,
    pub settled: Vec<SettledRow>,
    pub undelivered: Vec<UndeliveredRow>,
    pub targets: Vec<(String, With)>,
    pub read_marks: Vec<(With, u64)>,
    /// Names and hexadecimal bytes.
    pub keys: Vec<(String, String)>,
}

impl OperationRow {
    pub(crate) fn new(operation: &StoreOperation, codec: &EventCodec) -> Self {
        match operation {
            StoreOperation::PutUnsent(unsent) => Self::PutUnsent { unsent: unsent.into() },
            StoreOperation::Settle(settled) => Self::Settle {
                settled: SettledRow { number: settled.number.0, event: codec.settled(settled) },
            },
            StoreOperation::DropSettled(number) => Self::DropSettled { number: number.0 },
            StoreOperation::PutSent(message) => Self::PutSent { event: codec.own_message(message) },
            StoreOperation::PutReceived { offset, item } => {
                Self::PutReceived { offset: offset.0, event: codec.item(item) }
            }
            StoreOperation::PutGap { first, last } => {
                Self::PutReceived { offset: last.0, event: Event::Gap { first: first.0, last: last.0 } }
            }
            StoreOperation::SetShown(offset) => Self::SetShown { offset: offset.0 },
            StoreOperation::SetCursor(Cursor { offset, fingerprint }) => Self::SetCursor {
                offset: offset.0,
                fingerprint: fingerprint.map(|Fingerprint(bytes)| u32::from_be_bytes(bytes)),
            },
            StoreOperation::StartOver { at } => Self::StartOver { at: at.0 },
            StoreOperation::FindKept(MessageName { conversation, id, from }) => Self::FindKept {
                conversation: conversation.to_string(),
                id: id.to_string(),
                from: from.to_string(),
            },
            StoreOperation::PutReadMark { target, up_to } => {
                Self::PutReadMark { target: target.into(), up_to: up_to.0 }
            }
            StoreOperation::DropReadMark(target) => Self::DropReadMark { target: target.into() },
            StoreOperation::PutKeys { name, bytes } => {
                Self::PutKeys { name: name.clone(), bytes: bytes.as_deref().map(hexadecimal) }
            }
            StoreOperation::PutDecrypted(message) => Self::PutDecrypted { event: codec.message_row(message) },
            StoreOperation::Timeline(operation) => Self::of_table(operation),
            StoreOperation::ReadMessages { after, limit } => Self::ReadMessages {
                after: after.map(|(conversation, seq)| (conversation.to_string(), seq.0)),
                limit: *limit,
            },
            StoreOperation::Erase(messages) => {
                Self::Erase { messages: messages.iter().map(Into::into).collect() }
            }
        }
    }

    fn of_table(operation: &TableOperation) -> Self {
        match operation {
            TableOperation::Put(row) => {
                Self::PutRow { key: hexadecimal(&row.key), row: hexadecimal(&super::table::pack(row)) }
            }
            TableOperation::Delete(key) => Self::DeleteRow { key: hexadecimal(key) },
            TableOperation::DeleteRange { start, end } => {
                Self::DeleteRows { start: hexadecimal(start), end: hexadecimal(end) }
            }
            TableOperation::Scan(scan) => Self::Scan {
                start: hexadecimal(&scan.start),
                end: hexadecimal(&scan.end),
                limit: scan.limit,
                is_descending: scan.is_descending,
            },
        }
    }
}

impl From<&ErasedMessage> for ErasedRow {
    fn from(erased: &ErasedMessage) -> Self {
        Self {
            conversation: erased.name.conversation.to_string(),
            id: erased.name.id.to_string(),
            from: erased.name.from.to_string(),
            seq: erased.seq.0,
            file: erased.file.map(|file| file.to_string()),
        }
    }
}

impl UndeliveredRow {
    /// Returns the row as the result of a `find_kept`, `None` if it is not a valid message.
    pub fn into_kept(self) -> Option<Recognised> {
        let Ok(UndeliveredEntry::Item { item: InboxItem::Message(message), .. }) =
            undelivered_entry(Offset(self.offset), self.event)
        else {
            return None;
        };
        let InboxMessage { conversation, id, from, body, .. } = message;
        Some(Recognised::Kept(MessageName { conversation, id, from }, body))
    }
}

impl TryFrom<RestoredRows> for Restored {
    type Error = InvalidRow;

    fn try_from(rows: RestoredRows) -> Result<Self, InvalidRow> {
        let settled = rows.settled.into_iter().map(|row| settled_send(MessageNumber(row.number), row.event));
        let undelivered =
            rows.undelivered.into_iter().map(|row| undelivered_entry(Offset(row.offset), row.event));
        let targets = rows.targets.into_iter().map(|(id, with)| known_target(&id, with));
        let read_marks = rows.read_marks.into_iter().map(|(with, up_to)| Ok((with.try_into()?, Seq(up_to))));
        let keys = rows.keys.into_iter().map(|(name, bytes)| Ok((name, from_hexadecimal(&bytes)?.into())));
        Ok(Self {
            cursor: Cursor {
                offset: Offset(rows.cursor),
                fingerprint: rows.fingerprint.map(|number| Fingerprint(number.to_be_bytes())),
            },
            base: Offset(rows.base),
            last_number: MessageNumber(rows.last_number),
            unsent: rows.unsent.into_iter().map(TryInto::try_into).collect::<Result<_, _>>()?,
            settled: settled.collect::<Result<_, _>>()?,
            undelivered: undelivered.collect::<Result<_, _>>()?,
            targets: targets.collect::<Result<_, InvalidRow>>()?,
            keys: keys.collect::<Result<_, InvalidRow>>()?,
            read_marks: read_marks.collect::<Result<_, InvalidRow>>()?,
        })
    }
}
