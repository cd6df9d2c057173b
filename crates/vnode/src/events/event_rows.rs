//! The rows that each kind of event writes, at its commit and when it is replayed.

use iris_tables::{RowBatch, Table, Window};

use super::{ChunkWriter, Committable, ENTRY_ROWS_BYTES, Event, OVERHEAD_BYTES, RowSink, VnodeChange};
use crate::account::DirectoryEntry;
use crate::devices::Cursors;
use crate::rows::{self, DUE, ListRowKind, PendingWork, UnsentReceipts};

impl Committable for Event {
    fn put_fields(&self, writer: &mut ChunkWriter) -> u8 {
        writer.put_fields(self)
    }

    fn rows(&self, rows: &mut RowBatch) {
        let none = Window::default();
        match self {
            Self::Message(event) => event.rows(rows),
            Self::Entry(event) => event.borrowed().rows(rows),
            Self::Forward { destination, position, forward, .. } => {
                rows.put(Table::Pending, none, &rows::forward_key(*destination, *position), forward);
            }
            Self::Stream { .. } => {}
            Self::Devices { user, devices } => {
                rows.put(Table::Users, none, &rows::devices_key(user), devices);
            }
            Self::Cursors { user, cursors } => {
                rows.put(Table::Users, none, &rows::cursors_key(user), cursors);
            }
            Self::RevokedDevices { user, revoked } => {
                rows.put(Table::Users, none, &rows::revoked_devices_key(user), revoked);
            }
            Self::Account { user, account } => {
                rows.put(Table::Users, none, &rows::account_key(user), account)
            }
            Self::UserKeys { user, keys } => rows.put(Table::Users, none, &rows::keys_key(user), keys),
            Self::KeyRow { key, value } => rows.put(Table::UserKeys, none, key, value),
            Self::Listed { user, name } => rows.put(Table::Users, none, &DirectoryEntry::key(user), name),
            Self::Audited { id, entry } => rows.put(Table::Users, none, &id.key(), entry),
            Self::Setting(setting) => rows.put(Table::Users, none, &setting.key(), &setting.value),
            Self::Group { group, info } => {
                rows.put(Table::Conversations, none, &rows::group_key(*group), info);
            }
            Self::Member { group, user, member } => {
                rows.put(Table::Conversations, none, &rows::member_key(*group, user.as_bytes()), member);
            }
            Self::GroupEntries(event) => event.rows(rows),
            Self::Cell(event) => event.rows(rows),
            Self::KeyLog(event) => event.rows(rows),
            Self::File(event) => event.rows(rows),
            Self::UserConversation { user, conversation, row } => {
                let key = rows::list_key(user, *conversation, ListRowKind::UserConversation);
                rows.put(Table::ConversationLists, none, &key, row);
            }
            Self::DirectMembers { conversation, members } => {
                rows.put(Table::Conversations, none, &rows::direct_members_key(*conversation), members);
            }
            Self::Settings { user, settings } => {
                rows.put(Table::Users, none, &rows::settings_key(user), settings);
            }
            Self::LastSent { group, user, sent } => {
                let key = rows::last_sent_key(*group, user.as_bytes());
                rows.put(Table::Conversations, none, &key, &rows::last_sent_value(*sent));
            }
            Self::ForwardApplied { .. } => {}
            Self::Parked(event) => event.rows(rows),
            Self::Unparked(event) => event.rows(rows),
            Self::Skipped(event) => event.rows(rows),
            Self::Purge { row, is_done } => {
                let value: &[u8] = if *is_done { &[] } else { DUE };
                rows.put(Table::Pending, none, &PendingWork::Purge(*row).key(), value);
            }
        }
    }

    fn row_bytes(&self) -> usize {
        match self {
            Self::Message(event) => event.row_bytes(),
            Self::Entry(event) => event.borrowed().row_bytes(),
            Self::GroupEntries(event) => {
                event.entries.len() * (ENTRY_ROWS_BYTES + event.message.body.stored_bytes())
            }
            Self::Forward { forward, .. } => OVERHEAD_BYTES + forward.len(),
            Self::KeyRow { value, .. } => OVERHEAD_BYTES + value.len(),
            Self::Cell(event) => OVERHEAD_BYTES + event.body_bytes(),
            Self::File(event) => 2 * OVERHEAD_BYTES + event.uploads.len(),
            Self::KeyLog(event) => 2 * OVERHEAD_BYTES + event.stored_bytes(),
            _ => OVERHEAD_BYTES,
        }
    }

    fn bytes(&self) -> usize {
        match self {
            Self::Forward { forward, .. } => forward.len(),
            Self::GroupEntries(event) => event.entries.len() * 2 * OVERHEAD_BYTES,
            _ => 0,
        }
    }

    fn vnode_change(&self) -> Option<VnodeChange> {
        match self {
            Self::Purge { row, is_done } => Some(VnodeChange::Purge { row: *row, is_done: *is_done }),
            _ => self.stream_progress().map(VnodeChange::Stream),
        }
    }
}

impl Event {
    /// Passes to `put` the rows that a takeover writes when it replays the event. These are the rows of [`Committable::rows`],
    /// and a row of pending work if the event may have left receipts unsent.
    pub fn replayed_rows(&self, put: &mut RowSink<'_>) {
        let mut batch = RowBatch::default();
        self.rows(&mut batch);
        for row in batch.iter() {
            match row.shared {
                Some(shared) => put(row.table, row.window, row.key, &[row.value, shared].concat()),
                None => put(row.table, row.window, row.key, row.value),
            }
        }
        if let Some(receipts) = self.unsent_receipts() {
            put(Table::Pending, Window::default(), &PendingWork::Receipts(receipts).key(), DUE);
        }
    }

    /// Returns the group or user for which this event may have left receipts unsent. `None` if the event causes no
    /// receipts. A takeover stores the result as pending work, and checks later if receipts are really missing.
    fn unsent_receipts(&self) -> Option<UnsentReceipts> {
        match self {
            Self::Member { group, .. } => Some(UnsentReceipts::InGroup(*group)),
            Self::Cursors { user, cursors } => {
                let cursors = Cursors::decode(cursors.clone()).ok()?;
                cursors.has_unsent_receipts().then(|| UnsentReceipts::ByUser(user.clone()))
            }
            _ => None,
        }
    }
}
