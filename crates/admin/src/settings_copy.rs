//! The copy of the organisation's settings in each cell, so that its nodes need no other cell to read them.
//!
//! Only the original is changed. A copy that an update has set back is corrected by the next update.

use iris_vnode::account::{AccountAnswer, AccountRefusal, CellCall, Setting};

use crate::cells;
use crate::operator::{Operator, UNAVAILABLE};

/// A row that only a copy has. It tells a copy without settings from none.
fn mark() -> Setting {
    Setting { name: "is_copy".into(), value: "1".into() }
}

/// Reads the settings in the caller's cell. Reads the original if there is no copy yet.
pub async fn read(operator: &impl Operator) -> Result<Vec<Setting>, AccountRefusal> {
    if !keeps_copy(operator) {
        return operator.settings().await;
    }
    let mut copy = match rows_of(operator.ask_cell(None, CellCall::ReadSettings).await) {
        Err(refusal) if cells::is_before_upgrade(refusal) => Vec::new(),
        rows => rows?,
    };
    let Some(place) = copy.iter().position(|row| *row == mark()) else { return operator.settings().await };
    copy.remove(place);
    Ok(copy)
}

/// Makes the copy in the caller's cell equal to the original. Writes nothing if it is.
pub async fn update(operator: &impl Operator) -> Result<(), AccountRefusal> {
    if !keeps_copy(operator) {
        return Ok(());
    }
    let own = Some(operator.cells().own());
    // The copy is read first, so that the original is at least as new.
    let copy = rows_of(operator.ask_cell(own, CellCall::ReadSettings).await)?;
    let mut wanted = operator.settings().await?;
    wanted.push(mark());
    let removed = copy.iter().filter(|row| wanted.iter().all(|other| other.name != row.name));
    let mut changes: Vec<Setting> =
        removed.map(|row| Setting { name: row.name.clone(), value: Default::default() }).collect();
    changes.extend(wanted.into_iter().filter(|row| !copy.contains(row)));
    if !changes.is_empty() {
        operator.ask_cell(own, CellCall::CopySettings { changes }).await?;
    }
    Ok(())
}

/// Updates the copy after a change, so that whoever has made the change reads it. The next regular update makes up for a failure.
pub async fn follow_change(operator: &impl Operator) {
    if let Err(refusal) = update(operator).await
        && !cells::is_before_upgrade(refusal)
    {
        tracing::warn!("changed settings have not reached this cell yet: {refusal}");
    }
}

fn keeps_copy(operator: &impl Operator) -> bool {
    cells::settings_home(operator.cells()) != operator.cells().own()
}

fn rows_of(answer: Result<AccountAnswer, AccountRefusal>) -> Result<Vec<Setting>, AccountRefusal> {
    match answer? {
        AccountAnswer::Settings(rows) => Ok(rows),
        _ => Err(UNAVAILABLE),
    }
}
