//! The rows and forwards that a rejoin adds to the restored data. None takes effect before the directory entries are stored.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_server_limits::RECOVER_BYTES_MAX;
use iris_store::StoreError;
use iris_tables::{MemTable, Table, Window};
use iris_types::{CellId, ConversationId, UserId, VnodeId};
use iris_vnode::home::HomeRow;
use iris_vnode::rows::{self, ConversationListRow, ListRowKind};
use iris_vnode::{Forward, Malformed, UserConversation};

use super::restored_cell::RestoredCell;
use crate::repair::draft::{Draft, malformed};

pub(super) struct Corrections<'a> {
    pub(super) cell: &'a RestoredCell<'a>,
    /// The restored data, with the rows that were written so far. Its scans lack those of `unwritten`.
    pub(super) draft: Draft<'a>,
    /// Forwards that go behind all others of their streams, each with its source and the cell to which it goes.
    pub(super) forwards: Vec<(VnodeId, CellId, Forward)>,
    unwritten: BTreeMap<VnodeId, MemTable>,
    unwritten_bytes: usize,
}

impl<'a> Corrections<'a> {
    pub(super) const fn new(draft: Draft<'a>, cell: &'a RestoredCell<'a>) -> Self {
        Self { cell, draft, forwards: Vec::new(), unwritten: BTreeMap::new(), unwritten_bytes: 0 }
    }

    /// Sets a row of a table without time windows. An empty value removes it.
    pub(super) fn put(
        &mut self,
        vnode: VnodeId,
        table: Table,
        key: &[u8],
        value: &[u8],
    ) -> Result<(), StoreError> {
        self.unwritten.entry(vnode).or_default().put(table, Window::default(), key, value);
        self.unwritten_bytes += key.len() + value.len();
        if self.unwritten_bytes >= RECOVER_BYTES_MAX { self.write() } else { Ok(()) }
    }

    /// Returns the corrected value of a row, as `decode` reads it.
    pub(super) fn get<T>(
        &self,
        vnode: VnodeId,
        table: Table,
        key: &[u8],
        decode: impl FnOnce(Bytes) -> Result<T, Malformed>,
    ) -> Result<Option<T>, StoreError> {
        let value = match self.unwritten.get(&vnode).and_then(|rows| rows.get(table, key)) {
            Some(value) => (!table.is_removed(&value)).then(|| Bytes::copy_from_slice(&value)),
            None => self.draft.get(vnode, table, key)?,
        };
        value.map(decode).transpose().map_err(malformed)
    }

    /// Returns the home of a user as this cell knows it.
    pub(super) fn home(&self, user: &UserId) -> Result<HomeRow, StoreError> {
        let row =
            self.get(self.cell.vnodes.of_user(user), Table::Users, &rows::home_key(user), HomeRow::decode)?;
        Ok(row.unwrap_or_else(|| HomeRow::unmoved(self.cell.cells.of_user(user))))
    }

    pub(super) fn is_at_home(&self, user: &UserId) -> Result<bool, StoreError> {
        Ok(self.home(user)?.home.cell == self.cell.cells.own())
    }

    /// Lets `change` correct both rows of a conversation in a user's list, and sets those that it has changed.
    pub(super) fn change_list(
        &mut self,
        user: &UserId,
        id: ConversationId,
        change: impl FnOnce(&mut Option<ConversationListRow>, &mut UserConversation),
    ) -> Result<(), StoreError> {
        let vnode = self.cell.vnodes.of_user(user);
        let table = Table::ConversationLists;
        let row_key = rows::list_key(user, id, ListRowKind::LastMessage);
        let state_key = rows::list_key(user, id, ListRowKind::UserConversation);
        let old_row = self.get(vnode, table, &row_key, ConversationListRow::decode)?;
        let old_state = self.get(vnode, table, &state_key, UserConversation::decode)?.unwrap_or_default();
        let mut row = old_row.clone();
        let mut state = old_state.clone();
        change(&mut row, &mut state);
        if let Some(row) = row.filter(|row| Some(row) != old_row.as_ref()) {
            self.put(vnode, table, &row_key, &row.encode())?;
        }
        if state == old_state { Ok(()) } else { self.put(vnode, table, &state_key, &state.encode()) }
    }

    pub(super) fn into_draft(mut self) -> Result<Draft<'a>, StoreError> {
        self.write()?;
        Ok(self.draft)
    }

    fn write(&mut self) -> Result<(), StoreError> {
        self.unwritten_bytes = 0;
        let tables = std::mem::take(&mut self.unwritten);
        self.draft.add_to_each(tables.iter().map(|(vnode, rows)| (*vnode, rows)))
    }
}
