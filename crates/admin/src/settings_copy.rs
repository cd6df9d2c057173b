//! The copy of the organisation's settings in each cell, so that its nodes need no other cell to read them.
//!
//! Only the original is changed. A copy that an update has set back is corrected by the next update. A copy also follows an
//! original that a restore has set back, but gives it the keys of passkeys that it has lost.

use iris_vnode::account::{AccountAnswer, AccountCall, AccountRefusal, CellCall, HandleKey, Setting};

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
    // Only a restore removes such a key. The passkeys of the users in all other cells still need it.
    let lost_keys: Vec<HandleKey> =
        copy.iter().filter(|row| !wanted.contains(row)).filter_map(HandleKey::of_setting).collect();
    wanted.extend(lost_keys.iter().map(|key| key.to_setting()));
    wanted.push(mark());
    let removed = copy.iter().filter(|row| wanted.iter().all(|other| other.name != row.name));
    let mut changes: Vec<Setting> =
        removed.map(|row| Setting { name: row.name.clone(), value: Default::default() }).collect();
    changes.extend(wanted.into_iter().filter(|row| !copy.contains(row)));
    if !changes.is_empty() {
        operator.ask_cell(own, CellCall::CopySettings { changes }).await?;
    }
    for key in lost_keys {
        operator.ask_directory(AccountCall::AddHandleKey { key }).await?;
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

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::panic)]

    use std::sync::Mutex;

    use iris_types::placement::{Cells, VnodeCount};
    use iris_types::{CellId, UserId};

    use super::*;

    /// The settings of two cells, as the one with the copy sees them.
    struct Stored {
        original: Mutex<Vec<Setting>>,
        copy: Mutex<Vec<Setting>>,
    }

    impl Operator for Stored {
        async fn ask(&self, _: &UserId, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
            let mut original = self.original.lock().unwrap();
            let mut copy = self.copy.lock().unwrap();
            match call {
                AccountCall::ReadSettings => return Ok(AccountAnswer::Settings(original.clone())),
                AccountCall::AddHandleKey { key } => original.push(key.to_setting()),
                AccountCall::InCell { call: CellCall::ReadSettings, .. } => {
                    return Ok(AccountAnswer::Settings(copy.clone()));
                }
                AccountCall::InCell { call: CellCall::CopySettings { changes }, .. } => {
                    copy.retain(|row| changes.iter().all(|change| change.name != row.name));
                    copy.extend(changes.into_iter().filter(|change| !change.value.is_empty()));
                }
                other => panic!("{other:?}"),
            }
            Ok(AccountAnswer::Done { was_known: true })
        }

        fn cells(&self) -> Cells {
            let view = |own: u16| Cells::new(CellId(own), 2, VnodeCount::new(1).unwrap()).unwrap();
            view(1 - cells::settings_home(view(0)).0)
        }
    }

    fn setting(name: &'static str, value: &'static str) -> Setting {
        Setting { name: name.into(), value: value.into() }
    }

    #[tokio::test]
    async fn copy_follows_a_restored_original_and_gives_it_the_lost_key_of_passkeys() {
        let key = HandleKey([1; 32]).to_setting();
        let copy = vec![setting("name", "New"), setting("group_members", "9"), key.clone(), mark()];
        let stored = Stored { original: Mutex::new(vec![setting("name", "Old")]), copy: Mutex::new(copy) };
        for _ in 0..2 {
            update(&stored).await.unwrap();
            assert_eq!(read(&stored).await.unwrap(), [key.clone(), setting("name", "Old")]);
            assert_eq!(stored.settings().await.unwrap(), [setting("name", "Old"), key.clone()]);
        }
    }
}
