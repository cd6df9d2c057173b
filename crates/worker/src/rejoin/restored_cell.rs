//! The data of a cell that is restored, on which no worker runs.

use iris_store::{Compared, Engine, StoreError};
use iris_types::Timestamp;
use iris_types::placement::{Cells, VnodeCount};

use super::mark::{self, Stored};
use crate::calls::blocks::SharedCache;
use crate::ids::IdGenerator;
use crate::repair::draft::Draft;

/// The restored cell.
#[derive(Clone, Copy)]
pub struct RestoredCell<'a> {
    pub engine: &'a Engine,
    pub cache: &'a SharedCache,
    pub cells: Cells,
    pub vnodes: VnodeCount,
    /// Random bytes, from which the names of new runs are made.
    pub seed: [u8; 32],
    pub now: Timestamp,
}

impl RestoredCell<'_> {
    /// Writes the tails of the logs as runs, and records that the cell waits for its rejoin. An [`super::Answerer`] can answer for
    /// it from then on.
    ///
    /// # Errors
    /// Any [`StoreError`].
    pub fn prepare(&self) -> Result<(), StoreError> {
        let mut draft = self.draft(IdGenerator::new(self.seed).fork())?;
        draft.replay_logs()?;
        self.commit(|stored| (Stored { is_rejoining: true, ..stored }, draft.changes()))
    }

    pub(super) fn draft(&self, names: IdGenerator) -> Result<Draft<'_>, StoreError> {
        Draft::read(self.engine, self.cache, self.vnodes, names, self.now)
    }

    /// Stores the changes of directory entries that `change` returns, together with its new value of the register of restores.
    pub(super) fn commit(
        &self,
        mut change: impl FnMut(Stored) -> (Stored, Vec<iris_store::Change>),
    ) -> Result<(), StoreError> {
        loop {
            let (version, stored) = Stored::read(self.engine)?;
            let (new, mut changes) = change(stored);
            changes.push(new.change(version));
            match self.engine.registers.compare_and_set(&changes)? {
                Compared::Set => return Ok(()),
                // Another restored cell has left its mark meanwhile.
                Compared::Conflict { key, .. } if key == mark::KEY => {}
                Compared::Conflict { key, .. } => {
                    return Err(StoreError::Io(format!("another process has changed {key}")));
                }
            }
        }
    }
}
