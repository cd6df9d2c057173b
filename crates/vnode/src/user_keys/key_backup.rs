//! Adds records to a user's key backup, and reads them.

use std::collections::BTreeMap;

use iris_types::UserId;
use iris_types::keys::{KeyAnswer, KeyBackupRecord, ReadKeyBackup};
use iris_types::limits::KEY_BACKUP_PAGE_MAX;

use super::rows::{self, KeyRows};
use super::{Decision, Situation, Undecided, admit_write};
use crate::UserState;

/// Stores the records that are new. A stored one is never replaced, so a thief of a token cannot destroy the backup.
/// The answer has the stored records that differ from the given ones, because the device may be unable to decrypt them.
pub(super) fn put(
    state: &mut UserState,
    records: &[KeyBackupRecord],
    rows: &KeyRows,
    situation: Situation<'_>,
) -> Result<Decision, Undecided> {
    let key_of =
        |record: &KeyBackupRecord| rows::backup_key(situation.user, record.conversation, record.key_event);
    rows.require(records.iter().map(key_of))?;
    let (mut new, mut others) = (BTreeMap::new(), Vec::new());
    for record in records {
        let key = key_of(record);
        match rows.stored(&key)? {
            None => _ = new.entry(key).or_insert(&record.bytes),
            Some(bytes) if bytes != record.bytes => others.push(KeyBackupRecord { bytes, ..*record }),
            Some(_) => {}
        }
    }
    if !new.is_empty() {
        admit_write(state, new.iter().map(|(key, bytes)| key.len() + bytes.len()).sum(), situation)?;
    }
    let events = new.into_iter().map(|(key, bytes)| rows::store(key, bytes)).collect();
    Ok(Decision { events, ..Decision::answer(KeyAnswer::KeyBackup(others)) })
}

pub(super) fn read(read: &ReadKeyBackup, rows: &KeyRows, user: &UserId) -> Result<Decision, Undecided> {
    let ReadKeyBackup { conversation, up_to, limit } = *read;
    let found =
        rows.range(rows::backup_keys(user, conversation, up_to), KEY_BACKUP_PAGE_MAX.min(limit.into()))?;
    let mut records = Vec::new();
    // Only an erasure removes records.
    for (key, value) in found.iter().filter(|(_, value)| !value.is_empty()) {
        let (key_event, bytes) = (rows::key_event_of(key)?, rows::read_stored(value.clone())?);
        records.push(KeyBackupRecord { conversation, key_event, bytes });
    }
    Ok(Decision::answer(KeyAnswer::KeyBackup(records)))
}
