//! The other cells, as a cell that rejoins asks them.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_types::placement::VnodeCount;
use iris_types::{CellId, Timestamp};

use super::answer::Answerer;
use super::outcome::RejoinError;
use super::question::{Answer, Cursor, FoundRow, Question, Status, Subject};

/// The way from a cell that rejoins to the others. An error of either method is a text for the operator, and ends the rejoin.
pub trait Link {
    /// Gives a question to an [`super::Answerer`] of `cell`, and returns its answer. Every question may be repeated.
    ///
    /// # Errors
    /// The link has given up.
    fn ask(&mut self, cell: CellId, question: Bytes) -> Result<Bytes, String>;

    /// Lets some time pass, because the workers of `cell` have yet to restart.
    ///
    /// # Errors
    /// The link has given up.
    fn wait_for(&mut self, cell: CellId) -> Result<(), String>;
}

/// The restored cell asks its own data in the same way. They have no workers to wait for.
impl Link for Answerer {
    fn ask(&mut self, cell: CellId, question: Bytes) -> Result<Bytes, String> {
        self.answer(cell, question, Timestamp(0)).map_err(|error| error.to_string())
    }

    fn wait_for(&mut self, _: CellId) -> Result<(), String> {
        Ok(())
    }
}

pub(super) type Statuses = BTreeMap<CellId, Status>;

pub(super) struct Others<'a> {
    pub(super) cells: &'a [CellId],
    pub(super) vnodes: VnodeCount,
    pub(super) link: &'a mut dyn Link,
}

impl Others<'_> {
    /// Has all workers restart with these values, and returns the state of each cell once they have.
    pub(super) fn restart(&mut self, era: u16, lost_before: Timestamp) -> Result<Statuses, RejoinError> {
        let mut rounds = Vec::new();
        for &cell in self.cells {
            let Answer::Round(round) = self.ask(cell, &Question::Restart { era, lost_before })? else {
                return Err(RejoinError::Nonsense(cell));
            };
            rounds.push((cell, round));
        }
        rounds.into_iter().map(|(cell, round)| Ok((cell, self.status_in(cell, round)?))).collect()
    }

    /// Passes each row of `subject` that `cell` has to `visit`.
    pub(super) fn visit(
        &mut self,
        cell: CellId,
        subject: &Subject,
        mut visit: impl FnMut(FoundRow) -> Result<(), RejoinError>,
    ) -> Result<(), RejoinError> {
        let mut cursor = Some(Cursor::default());
        while let Some(from) = cursor {
            let question = Question::Rows { subject: subject.clone(), from };
            let Answer::Rows { rows, next } = self.ask(cell, &question)? else {
                return Err(RejoinError::Nonsense(cell));
            };
            if rows.iter().any(|row| u32::from(row.vnode.0) >= self.vnodes.get()) {
                return Err(RejoinError::Nonsense(cell));
            }
            rows.into_iter().try_for_each(&mut visit)?;
            cursor = next;
        }
        Ok(())
    }

    /// Waits until all vnodes of `cell` have been claimed in `round` or later.
    fn status_in(&mut self, cell: CellId, round: u32) -> Result<Status, RejoinError> {
        loop {
            match self.ask(cell, &Question::Status)? {
                Answer::Status(status) if status.round < round => {
                    self.link.wait_for(cell).map_err(RejoinError::Link)?;
                }
                Answer::Status(status) if status.ends.len() == self.vnodes.get() as usize => {
                    return Ok(status);
                }
                _ => return Err(RejoinError::Nonsense(cell)),
            }
        }
    }

    fn ask(&mut self, cell: CellId, question: &Question) -> Result<Answer, RejoinError> {
        let answer = self.link.ask(cell, question.encode()).map_err(RejoinError::Link)?;
        Answer::decode(answer).map_err(|_| RejoinError::Nonsense(cell))
    }
}
