//! Users and groups whose receipts are not sent yet. They are stored as rows, so that the next owner of a vnode sends
//! the receipts even if nobody uses the group or user.

use std::collections::{BTreeMap, BTreeSet};

use iris_tables::{MemTable, Table, Window};
use iris_vnode::ChunkNumber;
use iris_vnode::rows::{DUE, PendingWork, UnsentReceipts};

/// Receipts that are not sent yet: those from users of a vnode, and those to the authors of messages in its groups. A
/// row for each such user or group is stored, so that the receipts can be sent after a start. These rows change often,
/// so they are written only when a flush begins. Before that, a start learns the same from the events in the log.
#[derive(Debug, Default)]
pub(crate) struct OwedReceipts {
    /// Users and groups with unsent receipts. The value is the chunk with which the receipts are sent, or `None` if
    /// they still have to be sent.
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

    /// Records the chunk with which the receipts are sent. They count as unsent until it is committed.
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

    /// Adds a user or group for which a stored row, read when the worker began to serve the vnode, says that receipts
    /// are not sent yet.
    pub(crate) fn restore(&mut self, receipts: UnsentReceipts) {
        self.stored.insert(receipts.clone());
        self.receipts.insert(receipts, None);
    }

    /// Adds rows to `mem` for users and groups whose receipts became due, or were sent, since the last flush began.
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
