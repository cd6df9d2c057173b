//! Appends to a user's device list, and reads it.

use bytes::Bytes;
use iris_server_limits::{DEVICE_LIST_PAGE_MAX, DEVICE_SETUP_MS};
use iris_types::keys::{AppendDeviceList, DeviceListPage, KeyAnswer, ReadDeviceList, USER_KEY_VALUE};
use iris_types::limits::{DEVICE_LIST_DEVICES_MAX, DEVICE_LIST_ENTRIES_MAX, USER_KEY_BYTES_MAX};
use iris_types::{ErrorCode, Offset, Timestamp, UserId};

use super::invitation::{self, Offer};
use super::rows::{self, KeyRows};
use super::{Decision, Situation, Undecided, admit_write, change, prekeys, records};
use crate::account::account_event;
use crate::events::Event;
use crate::restored::KeyWrite;
use crate::{ChunkNumber, UserState, recipients};

/// Stands for an entry that an operator has given up. Clients skip it as invalid, and can still begin a new identity.
const LOST_ENTRY: Bytes = Bytes::from_static(&[0]);

pub(super) fn append(
    state: &mut UserState,
    append: &AppendDeviceList,
    rows: &KeyRows,
    situation: Situation<'_>,
) -> Result<Decision, Undecided> {
    let (user, (identity, last)) = (situation.user, positions(state));
    if append.after != last {
        let is_repeated = append.after < last
            && rows.stored(&rows::entry_key(user, append.after + 1))?.as_ref() == Some(&append.entry);
        return if is_repeated { Ok(Decision::default()) } else { Err(ErrorCode::DeviceListChanged.into()) };
    }
    if last == 0 && !append.begins_identity {
        return Err(ErrorCode::NotAllowed.into());
    }
    let has_room = ((last - identity) as usize) < DEVICE_LIST_ENTRIES_MAX - 1;
    let position = last.checked_add(1).filter(|_| has_room || append.begins_identity);
    let position = position.ok_or(ErrorCode::TooManyKeys)?;
    admit_write(state, append.entry.len(), situation)?;
    let write = KeyWrite {
        identity: if append.begins_identity { position } else { identity },
        position,
        ..records::of(state, None, &append.entry, situation)
    };
    let events = store_entry(state, user, &write, situation.chunk);
    Ok(Decision { answer: None, events, notifies: true, record: Some(write) })
}

/// Makes the entry of `write` the last of the user's device lists, and returns the events that store it.
pub(super) fn store_entry(
    state: &mut UserState,
    user: &UserId,
    write: &KeyWrite,
    chunk: ChunkNumber,
) -> Vec<Event> {
    let keys = change(state, chunk);
    keys.identity = write.identity;
    keys.last = write.position;
    let mut events = vec![rows::store(rows::entry_key(user, write.position), &write.bytes), keys.event(user)];
    // The account is kept in memory, and its invitation is never given out again.
    if state.account.as_mut().and_then(|account| account.invitation.take()).is_some() {
        events.extend(account_event(state, user, chunk));
    }
    events
}

pub(super) fn read(
    state: &mut UserState,
    read: &ReadDeviceList,
    rows: &KeyRows,
    situation: Situation<'_>,
) -> Result<Decision, Undecided> {
    let (identity, last) = positions(state);
    let after = read.after.unwrap_or(identity.saturating_sub(1)).min(last);
    let keys =
        (after..last).take(DEVICE_LIST_PAGE_MAX).map(|before| rows::entry_key(situation.user, before + 1));
    let ends_list = last > 0 && (last - after) as usize <= DEVICE_LIST_PAGE_MAX;
    let user_key_row = ends_list.then(|| rows::shared_value_key(situation.user, USER_KEY_VALUE.as_bytes()));
    rows.require(keys.clone().chain(user_key_row.clone()))?;
    let user_key = user_key_row.map(|key| rows.stored(&key)).transpose()?.flatten();
    let user_key = user_key.filter(|bytes| bytes.len() <= USER_KEY_BYTES_MAX);
    let entries = keys
        .map(|key| rows.stored(&key).map(|entry| entry.unwrap_or(LOST_ENTRY)))
        .collect::<Result<_, _>>()?;
    let active = prekeys::active(state, situation.now).map(|prekeys| prekeys.device.clone()).collect();
    let is_known = !situation.refuses_unknown || recipients::is_reachable(state);
    let lacks_encryption =
        last == 0 && !situation.requires_encryption && uses_plain_text(state, situation.now);
    let is_awaited = last == 0 && is_known && !lacks_encryption;
    let Offer { invitation, serves_groups_of, events } =
        if is_awaited { invitation::offer(state, rows, situation)? } else { Offer::default() };
    let revoked = state.revoked.iter().filter(|_| situation.caller.0 == situation.user);
    let latest = revoked.flat_map(|revoked| revoked.list.iter().rev().take(DEVICE_LIST_DEVICES_MAX));
    let page = DeviceListPage {
        identity,
        last,
        after,
        entries,
        active,
        is_known,
        lacks_encryption,
        user_key,
        invitation,
        serves_groups_of,
        generation: if situation.caller.0 == situation.user { situation.generation } else { 0 },
        revoked: latest.map(|revoked| (revoked.name.clone(), revoked.cause)).collect(),
    };
    Ok(Decision { answer: Some(KeyAnswer::DeviceList(page)), events, ..Decision::default() })
}

/// Returns `true` if a user without a device list has a device that is not about to make one. A client that encrypts makes
/// it right after its first login, and before it reads its inbox.
fn uses_plain_text(state: &UserState, now: Timestamp) -> bool {
    let mut devices = state.devices.iter().flat_map(|devices| &devices.list);
    recipients::is_reachable(state)
        && devices.any(|device| {
            let has_read = device.has_synced || device.acknowledged > Offset::ZERO;
            has_read || now.millis_since(device.registered_at) >= DEVICE_SETUP_MS
        })
}

/// Returns the positions of the current identity's first entry and of the last entry.
pub(super) fn positions(state: &UserState) -> (u32, u32) {
    state.keys.as_ref().map_or((0, 0), |keys| (keys.identity, keys.last))
}
