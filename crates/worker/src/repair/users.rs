//! Corrects users whose state or inbox has lost rows.

use std::collections::{BTreeMap, BTreeSet};

use iris_store::StoreError;
use iris_tables::{MemTable, Table, Window};
use iris_types::{Offset, UserId, VnodeId};
use iris_vnode::home::{HomeRow, Spare};
use iris_vnode::rows::{MoveWork, PendingWork};
use iris_vnode::user_keys::{self, UserKeys};
use iris_vnode::{UserState, rows, spare};

use super::draft::{Draft, malformed};

/// Number of offsets that an inbox skips if the row with its last offset may be lost. No user gets this many entries,
/// so no offset is used twice.
const SKIPPED_OFFSETS: u64 = 1 << 32;

pub(super) fn correct(draft: &mut Draft<'_>) -> Result<(), StoreError> {
    let tables = [Table::Users, Table::Inbox, Table::UserKeys];
    for vnode in tables.iter().flat_map(|table| draft.with_loss(*table)).collect::<BTreeSet<_>>() {
        let mut corrected = MemTable::new();
        for (user, in_inbox) in known_users(draft, vnode)? {
            correct_keys(draft, vnode, &user, &mut corrected)?;
            correct_spare(draft, vnode, &user, &mut corrected)?;
            if draft.is_concerned(vnode, Table::Users, &rows::user_range(&user))? {
                correct_state(draft, vnode, &user, in_inbox, &mut corrected)?;
                draft.loss.users.insert(user.clone());
                draft.loss.gaps.insert(user);
            } else if let Some(lost) = last_lost_entry(draft, vnode, &user)? {
                put(&mut corrected, &rows::trimmed_key(user.as_bytes()), &rows::offset_value(lost));
                draft.loss.gaps.insert(user);
            }
        }
        draft.add(vnode, &corrected)?;
    }
    Ok(())
}

/// Returns the users that appear in any remaining row of the vnode, each with the greatest offset among the user's
/// remaining inbox entries, or zero if there are none.
fn known_users(draft: &Draft<'_>, vnode: VnodeId) -> Result<BTreeMap<UserId, Offset>, StoreError> {
    let mut users: BTreeMap<UserId, Offset> = BTreeMap::new();
    for table in [Table::Users, Table::ConversationLists, Table::Inbox] {
        draft.visit(vnode, table, |key, _| {
            let name = key.split(|byte| *byte == 0).next().and_then(|name| UserId::from_bytes(name).ok());
            let offset =
                rows::split_inbox_key(key).filter(|_| table == Table::Inbox).map(|(_, offset)| offset);
            if let Some(greatest) = name.map(|name| users.entry(name).or_default()) {
                *greatest = offset.unwrap_or_default().max(*greatest);
            }
        })?;
    }
    Ok(users)
}

/// Adds to `corrected` the new rows for a user whose state has lost rows. All tokens issued so far are revoked, because
/// revocations may be lost. The inbox continues after a gap, far beyond the cursor of any device. `in_inbox` is the
/// greatest offset among the remaining entries.
fn correct_state(
    draft: &Draft<'_>,
    vnode: VnodeId,
    user: &UserId,
    in_inbox: Offset,
    corrected: &mut MemTable,
) -> Result<(), StoreError> {
    let found = draft.scan(vnode, Table::Users, &rows::user_range(user))?;
    let (devices_key, cursors_key) = (rows::devices_key(user), rows::cursors_key(user));
    let others =
        found.iter().filter(|(key, _)| *key != devices_key && *key != cursors_key).cloned().collect();
    let state = rows::read_user(others).map_err(malformed)?;
    // The rows of devices and cursors may be of different times. Then the devices register again at their next login.
    let mut devices = rows::read_user(found).ok().and_then(|state| state.devices).unwrap_or_default();
    // A conversation that has lost all its rows begins anew. Devices may still have its messages, and would take the new ones
    // for repetitions. A device that the server does not know is told to start over.
    if [Table::Messages, Table::Conversations].iter().all(|table| !draft.with_loss(*table).is_empty()) {
        devices.list.clear();
    }
    devices.revoked_before = devices.revoked_before.max(draft.now);
    let known = state.last.max(state.trimmed).max(in_inbox).max(devices.greatest_cursor());
    // The remaining row may be an old one, with a password or a session that was withdrawn since.
    if let Some(mut account) = state.account {
        account.withdraw_access();
        put(corrected, &rows::account_key(user), &account.encode());
    }
    put(corrected, &devices_key, &devices.encode());
    put(corrected, &cursors_key, &devices.encode_cursors());
    put_gap(corrected, user, Offset(known.0.saturating_add(SKIPPED_OFFSETS)));
    Ok(())
}

/// Withdraws the prekeys of a user whose keys may have lost rows. Their counters may have gone back to prekeys that were
/// given out, or may name rows that are lost.
fn correct_keys(
    draft: &mut Draft<'_>,
    vnode: VnodeId,
    user: &UserId,
    corrected: &mut MemTable,
) -> Result<(), StoreError> {
    let is_concerned = draft.is_concerned(vnode, Table::Users, &rows::user_range(user))?
        || draft.is_concerned(vnode, Table::UserKeys, &user_keys::all_keys(user))?;
    let key = rows::keys_key(user);
    if is_concerned && let Some(value) = draft.get(vnode, Table::Users, &key)? {
        let mut keys = UserKeys::decode(value).map_err(malformed)?;
        keys.withdraw_prekeys();
        put(corrected, &key, &keys.encode());
        draft.loss.keys.insert(user.clone());
    }
    Ok(())
}

/// Gives up a user's spare copy that may have lost rows, so that no rejoin takes the rest for all.
fn correct_spare(
    draft: &Draft<'_>,
    vnode: VnodeId,
    user: &UserId,
    corrected: &mut MemTable,
) -> Result<(), StoreError> {
    let key = rows::home_key(user);
    if draft.is_concerned(vnode, Table::UserKeys, &spare::keys_of(user))?
        && let Some(value) = draft.get(vnode, Table::Users, &key)?
        && let row @ HomeRow { spare: Some(Spare::Whole { .. }), .. } =
            HomeRow::decode(value).map_err(malformed)?
    {
        let row = HomeRow { spare: Some(Spare::Obsolete), ..row };
        let work = MoveWork::of(&row).map(MoveWork::encode).unwrap_or_default();
        put(corrected, &key, &row.encode());
        corrected.put(Table::Pending, Window::default(), &PendingWork::Move(user.clone()).key(), &work);
    }
    Ok(())
}

/// Returns the offset of the last lost entry of the user's inbox. `None` if no entry after the trimmed-to offset is
/// lost.
fn last_lost_entry(draft: &Draft<'_>, vnode: VnodeId, user: &UserId) -> Result<Option<Offset>, StoreError> {
    let state = read_state(draft, vnode, user)?;
    let key_after = |offset: Offset| rows::inbox_key(user, Offset(offset.0.saturating_add(1)));
    let keys = key_after(state.trimmed)..key_after(state.last);
    if !draft.is_concerned(vnode, Table::Inbox, &keys)? {
        return Ok(None);
    }
    let mut lost = state.last;
    for (key, _) in draft.scan(vnode, Table::Inbox, &keys)?.iter().rev() {
        if *key == rows::inbox_key(user, lost) {
            lost = Offset(lost.0.saturating_sub(1));
        }
    }
    Ok((lost > state.trimmed).then_some(lost))
}

pub(super) fn read_state(draft: &Draft<'_>, vnode: VnodeId, user: &UserId) -> Result<UserState, StoreError> {
    rows::read_user(draft.scan(vnode, Table::Users, &rows::user_range(user))?).map_err(malformed)
}

/// Adds rows to `corrected` that set both the last offset and the trimmed-to offset of the user's inbox to `last`.
/// Devices then see all entries up to `last` as a gap.
pub(super) fn put_gap(corrected: &mut MemTable, user: &UserId, last: Offset) {
    put(corrected, &rows::last_offset_key(user), &rows::offset_value(last));
    put(corrected, &rows::trimmed_key(user.as_bytes()), &rows::offset_value(last));
}

fn put(corrected: &mut MemTable, key: &[u8], value: &[u8]) {
    corrected.put(Table::Users, Window::default(), key, value);
}
