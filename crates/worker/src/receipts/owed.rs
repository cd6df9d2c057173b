//! Tracks the users and groups whose receipts are not sent yet. This is stored in rows, so that the next owner of a
//! vnode sends the receipts even if no request loads the user or group.

use std::collections::{BTreeMap, BTreeSet};

use iris_tables::{MemTable, Table, Window};
use iris_vnode::ChunkNumber;
use iris_vnode::rows::{DUE, PendingWork, UnsentReceipts};

/// The users of a vnode who still have to send receipts, and its groups whose authors still have to get receipts. A row
/// is stored for each, so that the receipts can be sent after a start. These rows change often, so they are written
/// only when a flush begins; a start recovers later changes from the log.
#[derive(Debug, Default)]
pub(crate) struct OwedReceipts {
    /// Users and groups with unsent receipts. The value is `None` until the receipts are sent, and then the number of
    /// the chunk that contains them.
    receipts: BTreeMap<UnsentReceipts, Option<ChunkNumber>>,
    /// Users and groups for which a stored row says that receipts are not sent yet.
    stored: BTreeSet<UnsentReceipts>,
}

impl OwedReceipts {
    pub(crate) fn is_empty(&self) -> bool {
        self.receipts.is_empty()
    }

    pub(crate) fn add(&mut self, receipts: UnsentReceipts) {
        self.receipts.insert(receipts, None);
    }

    /// Records that the receipts of a user or group were added to `chunk`. They still count as unsent until that chunk
    /// is committed.
    pub(crate) fn mark_sent(&mut self, receipts: &UnsentReceipts, chunk: ChunkNumber) {
        if let Some(sent_with) = self.receipts.get_mut(receipts) {
            *sent_with = Some(chunk);
        }
    }

    /// Returns the users whose receipts still have to be sent, without those whose receipts only wait for a commit.
    pub(crate) fn by_users(&self) -> impl Iterator<Item = UnsentReceipts> + '_ {
        let is_user = |receipts: &&UnsentReceipts| matches!(receipts, UnsentReceipts::ByUser(_));
        self.receipts
            .iter()
            .filter(|(_, sent_with)| sent_with.is_none())
            .map(|(receipts, _)| receipts)
            .filter(is_user)
            .cloned()
    }

    /// Adds a user or group with unsent receipts from its stored row, when this worker takes over the vnode.
    pub(crate) fn restore(&mut self, receipts: UnsentReceipts) {
        self.stored.insert(receipts.clone());
        self.receipts.insert(receipts, None);
    }

    /// Updates the stored rows at the start of a flush: adds a row to `mem` for each user or group that has newly got
    /// unsent receipts, and a deletion for each whose receipts are sent. `committed` is the number of the last
    /// committed chunk.
    pub(crate) fn put_changes(&mut self, committed: ChunkNumber, mem: &mut MemTable) {
        self.receipts.retain(|_, sent_with| sent_with.is_none_or(|chunk| chunk > committed));
        let mut put = |receipts: &UnsentReceipts, value| {
            mem.put(Table::Pending, Window::default(), &PendingWork::Receipts(receipts.clone()).key(), value);
        };
        self.stored.retain(|receipts| {
            let is_owed = self.receipts.contains_key(receipts);
            if !is_owed {
                put(receipts, &[]);
            }
            is_owed
        });
        for receipts in self.receipts.keys() {
            if self.stored.insert(receipts.clone()) {
                put(receipts, DUE);
            }
        }
    }
}
