//! Reads that ask every cell, and go on without those that do not answer.

use std::collections::BTreeMap;
use std::time::Duration;

use iris_server_limits::CELL_ANSWER_MS_MAX;
use iris_types::placement::Cells;
use iris_types::{CellId, ErrorCode, UserId};
use iris_vnode::account::{AccountAnswer, AccountRefusal, CellCall, DIRECTORY_HOME};

use crate::operator::{Operator, UNAVAILABLE};

/// The cells whose part of an answer is missing, each with the reason.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unanswered(BTreeMap<CellId, AccountRefusal>);

impl Unanswered {
    pub fn add(&mut self, cell: CellId, refusal: AccountRefusal) {
        self.0.insert(cell, refusal);
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn contains(&self, cell: CellId) -> bool {
        self.0.contains_key(&cell)
    }

    /// Returns the first reason as an error, for a caller that needs the whole answer.
    pub fn check(&self) -> Result<(), AccountRefusal> {
        self.0.values().next().map_or(Ok(()), |refusal| Err(*refusal))
    }

    /// Returns the names of these cells. `all` are the names of all cells, which a server without regions does not have.
    pub fn names(&self, all: &[String]) -> Vec<String> {
        self.0.keys().filter_map(|cell| all.get(usize::from(cell.0)).cloned()).collect()
    }
}

/// Returns all cells, in the order of their numbers.
pub fn all(cells: Cells) -> impl Iterator<Item = CellId> {
    (0..cells.count()).map(CellId)
}

/// Returns the cell that has the original of the settings, and the user directory and the audit log of format 1.
pub fn settings_home(cells: Cells) -> CellId {
    UserId::new(DIRECTORY_HOME).map_or(cells.own(), |name| cells.of_user(&name))
}

/// Returns `true` if a call was refused because the upgrade to its format is not finished.
pub fn is_before_upgrade(refusal: AccountRefusal) -> bool {
    matches!(refusal, AccountRefusal::Other(refusal) if refusal.code == ErrorCode::UnknownOpcode)
}

/// Makes a call that reads in `cell`, with the time limit of [`in_time`].
pub async fn read(
    operator: &impl Operator,
    cell: CellId,
    call: CellCall,
) -> Result<AccountAnswer, AccountRefusal> {
    in_time(operator.cells(), cell, operator.ask_cell(Some(cell), call)).await
}

/// Waits for a `read` in `cell`. Gives another cell only a short time, so that its silence does not hold up the others.
pub async fn in_time<T>(
    cells: Cells,
    cell: CellId,
    read: impl Future<Output = Result<T, AccountRefusal>>,
) -> Result<T, AccountRefusal> {
    if cell == cells.own() {
        return read.await;
    }
    tokio::time::timeout(Duration::from_millis(CELL_ANSWER_MS_MAX), read).await.unwrap_or(Err(UNAVAILABLE))
}
