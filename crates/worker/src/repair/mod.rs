//! Implements `iris repair --give-up`, which accepts the loss of unreadable rows for good. No server may run meanwhile.
//!
//! The readable rows of damaged runs are copied to new runs. Older versions of the lost rows would then be visible
//! again, so the affected users and conversations are corrected from other tables. One compare-and-set makes all new
//! runs valid, so a crash leaves the data either unchanged or repaired.

mod conversations;
pub(crate) mod draft;
mod key_logs;
mod lists;
mod lost_blocks;
mod streams;
mod traces;
mod users;

use std::collections::BTreeSet;

use iris_store::{Change, Compared, Engine, StoreError};
use iris_tables::Table;
use iris_types::placement::VnodeCount;
use iris_types::{RunName, Timestamp};

use draft::Draft;
pub use draft::Loss;

use crate::calls::blocks::SharedCache;
use crate::ids::IdGenerator;

/// A prepared repair that gives up unreadable rows. Its new runs are written, but take effect only when `commit` stores
/// the directory entries. Without that call, the next start deletes them.
#[derive(Debug)]
pub struct GiveUp {
    pub loss: Loss,
    /// `true` if state of users, conversations or their lists is lost. Its correction needs the rows of all cells.
    pub needs_all_cells: bool,
    changes: Vec<Change>,
}

impl GiveUp {
    /// Prepares the repair: replays the tails of the logs, copies the readable rows of the `damaged` runs, and corrects
    /// the users and conversations that have lost rows. `seed` has to be random, because the names of new runs are made
    /// from it.
    ///
    /// # Errors
    /// Any [`StoreError`]. Nothing is lost then.
    pub fn prepare(
        engine: &Engine,
        count: VnodeCount,
        damaged: &BTreeSet<RunName>,
        (seed, now): ([u8; 32], Timestamp),
    ) -> Result<Self, StoreError> {
        let cache = SharedCache::new(iris_server_limits::BLOCK_CACHE_BYTES);
        let mut draft = Draft::read(engine, &cache, count, IdGenerator::new(seed), now)?;
        draft.replay_logs()?;
        draft.salvage(damaged)?;
        let missed = streams::close_holes(&mut draft)?;
        users::correct(&mut draft)?;
        conversations::correct(&mut draft)?;
        conversations::restore_message_ids(&mut draft)?;
        key_logs::correct(&mut draft)?;
        lists::correct(&mut draft, &missed)?;
        let state = [Table::Users, Table::Conversations, Table::ConversationLists];
        let needs_all_cells = state.iter().any(|table| !draft.with_loss(*table).is_empty());
        Ok(Self { changes: draft.changes(), loss: draft.loss, needs_all_cells })
    }

    /// Stores the new directory entries, so that the repair takes effect. It cannot be undone.
    ///
    /// # Errors
    /// Any [`StoreError`].
    pub fn commit(&self, engine: &Engine) -> Result<(), StoreError> {
        match engine.registers.compare_and_set(&self.changes)? {
            Compared::Set => Ok(()),
            Compared::Conflict { key, .. } => {
                Err(StoreError::Io(format!("another process has changed {key}")))
            }
        }
    }
}
