//! The rejoin of a cell that was restored from a backup, while the other cells have gone on (see `docs/design/recovery.md`).
//!
//! No worker of the restored cell runs. It asks the others, and corrects only its own data, with one compare-and-set. So it
//! can be repeated after any interruption, and several restored cells can rejoin in any order.
//!
//! Invariants after a rejoin:
//!
//! - No seq and no position of a stream that another cell has stored is given out again (`conversations.rs`, `streams.rs`).
//! - Whom another cell has seen leave a group is no member (`conversations.rs`).
//! - Each user has one home, the latest that any cell knows (`homes.rs`).
//! - No device gets an inbox entry of a lost message, and each starts over once, because all inboxes begin a new era
//!   (`mark.rs`). The conversation lists show what there is to read (`lists.rs`).
//!
//! `question.rs` has the questions, and `answer.rs` the other cells' side. `regions/restores.rs` is the part of their workers.

mod answer;
mod conversations;
mod corrections;
mod homes;
mod lists;
pub(crate) mod mark;
mod others;
mod question;
mod streams;

use iris_store::{Compared, Engine, StoreError};
use iris_types::limits::ERAS_MAX;
use iris_types::placement::{Cells, VnodeCount};
use iris_types::{CellId, Timestamp, UserId};

pub use self::answer::Answerer;
use self::corrections::Corrections;
pub use self::mark::RestoreMark;
use self::mark::Stored;
pub use self::others::Link;
use self::others::{Others, Statuses};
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

/// A rejoin that has found out what the other cells know, and has changed nothing that anybody can see.
pub struct Rejoin<'a> {
    pub report: Report,
    corrections: Corrections<'a>,
    asked: Vec<CellId>,
    /// The state of the other cells before their rows were read.
    before: Statuses,
    /// Time before which the lost messages were sent that other cells have seen.
    lost_before: Timestamp,
}

/// The findings of a rejoin.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// Number of conversations that have lost messages which other cells have seen.
    pub conversations: u64,
    /// Number of the removals from groups that are repeated.
    pub removals: u64,
    /// Number of the users who have moved here since the backup, and whose former homes still have their rows.
    pub fetched_users: u64,
    /// Users who have moved here since the backup, and whose rows no cell has.
    pub lost_users: Vec<UserId>,
}

/// Reason for which a rejoin has ended early. It can be begun again.
#[derive(Debug, thiserror::Error)]
pub enum RejoinError {
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The [`Link`] has given up.
    #[error("{0}")]
    Link(String),
    #[error("region {} has given an answer that makes no sense", .0.0 + 1)]
    Nonsense(CellId),
    #[error("a core with the former data of this region still runs, and has reached region {}: stop it", .0.0 + 1)]
    FormerCoreRuns(CellId),
    #[error("regions can be restored {ERAS_MAX} times in all, and that many restores are used")]
    NoEraLeft,
}

impl RestoredCell<'_> {
    /// Writes the tails of the logs as runs, and records that the cell waits for its rejoin. An [`Answerer`] can answer for
    /// it from then on.
    ///
    /// # Errors
    /// Any [`StoreError`].
    pub fn prepare(&self) -> Result<(), StoreError> {
        let mut draft = self.draft(IdGenerator::new(self.seed).fork())?;
        draft.replay_logs()?;
        self.commit(|stored| (Stored { is_rejoining: true, ..stored }, draft.changes()))
    }

    fn draft(&self, names: IdGenerator) -> Result<Draft<'_>, StoreError> {
        Draft::read(self.engine, self.cache, self.vnodes, names, self.now)
    }

    /// Stores the changes of directory entries that `change` returns, together with its new value of the register of restores.
    fn commit(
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

impl<'a> Rejoin<'a> {
    /// Reads what the cells `asked` know, after [`RestoredCell::prepare`]. Their workers restart once.
    ///
    /// # Errors
    /// [`RejoinError`].
    pub fn survey(
        cell: &'a RestoredCell<'a>,
        asked: Vec<CellId>,
        link: &mut dyn Link,
    ) -> Result<Self, RejoinError> {
        let mut others = Others { cells: &asked, vnodes: cell.vnodes, link };
        // Afterwards their runs have all that they have got from here, and no move to here can end.
        let before = others.restart(0, Timestamp(0))?;
        let draft = cell.draft(IdGenerator::new(cell.seed))?;
        let mut corrections = Corrections::new(draft, cell);
        let mut report = Report::default();
        homes::correct(&mut corrections, &mut others, &mut report)?;
        lists::correct(&mut corrections, &mut others)?;
        let lost_before = conversations::correct(&mut corrections, &mut others, &mut report)?;
        let lost_before = lost_before.max(streams::end_of_repeats(&corrections)?);
        Ok(Self { report, corrections, asked, before, lost_before })
    }

    /// Makes all devices start over, and stores the corrections. The workers of the other cells restart twice more. The new
    /// era is at least `least_era`, because backups may know only earlier ones than the devices.
    ///
    /// # Errors
    /// [`RejoinError`].
    pub fn finish(mut self, least_era: u16, link: &mut dyn Link) -> Result<Report, RejoinError> {
        let cell = self.corrections.cell;
        let mut others = Others { cells: &self.asked, vnodes: cell.vnodes, link };
        let (_, own) = Stored::read(cell.engine)?;
        let known = self.before.values().map(|status| status.era).fold(own.mark.era, u16::max);
        let era = least_era.max(known.saturating_add(1));
        if era > ERAS_MAX {
            return Err(RejoinError::NoEraLeft);
        }
        others.restart(era, self.lost_before)?;
        // No device of an earlier era is connected now, so the streams' ends are behind all that those have queued.
        let after = others.restart(era, self.lost_before)?;
        streams::join(&mut self.corrections, &self.before, &after)?;
        let mut draft = self.corrections.into_draft()?;
        cell.commit(|Stored { mut mark, .. }| {
            mark.merge(RestoreMark { round: 0, era, lost_before: self.lost_before.min(latest(cell.now)) });
            draft.vnodes.values_mut().for_each(|one| one.entry.restores.mark.merge(mark));
            (Stored { mark, is_rejoining: false }, draft.changes())
        })?;
        Ok(self.report)
    }
}

/// Returns the latest time that a lost message is believed to have. A clock that was far ahead must not turn all entries up
/// to its time into gaps.
const fn latest(now: Timestamp) -> Timestamp {
    now.plus_millis(iris_types::limits::ID_AHEAD_MS_MAX)
}
