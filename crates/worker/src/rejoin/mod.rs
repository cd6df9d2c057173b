//! The rejoin of a cell that was restored from a backup, while the other cells have gone on (see `docs/internals/recovery.md`).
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
mod moved_lists;
mod others;
mod outcome;
mod question;
mod restored_cell;
mod streams;

use iris_server_limits::ERAS_MAX;
use iris_types::{CellId, Timestamp};

pub use self::answer::Answerer;
use self::corrections::Corrections;
pub use self::mark::RestoreMark;
use self::mark::{Stored, latest};
pub use self::others::Link;
use self::others::{Others, Statuses};
pub use self::outcome::{RejoinError, Report};
pub use self::restored_cell::RestoredCell;
use crate::ids::IdGenerator;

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

impl<'a> Rejoin<'a> {
    /// Reads what the cells `asked` know, after [`RestoredCell::prepare`]. Their workers restart once or twice.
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
        let moved = homes::correct(&mut corrections, &mut others, &mut report)?;
        lists::correct(&mut corrections, &mut others)?;
        let lost_before = conversations::correct(&mut corrections, &mut others, &moved, &mut report)?;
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
            let lost_before = self.lost_before.min(latest(cell.now));
            mark.merge(RestoreMark { round: 0, era, lost_before, marked_at: cell.now });
            draft.vnodes.values_mut().for_each(|one| one.entry.restores.mark.merge(mark));
            (Stored { mark, is_rejoining: false }, draft.changes())
        })?;
        Ok(self.report)
    }
}
