//! Makes records of the writes to a device list, which are kept beside the backups, and repeats them after a restore.
//!
//! Two shared values go with the entries, because a list that names new secrets outdates them: the user key, for which contacts
//! make boxes, and the recovery key's copy of the secrets. Devices repair all other values in any order.
//!
//! A new identity is repeated, too. Its user may have begun it to lock out a thief, and contacts have seen it.

use bytes::Bytes;
use iris_types::keys::{SharedValue, USER_KEY_VALUE};
use iris_types::{ErrorCode, UserId};

use super::device_list::{positions, store_entry};
use super::rows::KeyRows;
use super::{Decision, Situation, Undecided, change, shared_values};
use crate::restored::KeyWrite;
use crate::{ChunkNumber, UserState};

/// Beginning of the names of the shared values for the recovery key.
const RECOVERY_VALUES: &[u8] = b"recovery/";

pub(super) fn goes_with_list(name: &[u8]) -> bool {
    name == USER_KEY_VALUE.as_bytes() || name.starts_with(RECOVERY_VALUES)
}

/// Returns the record of a write that `state` has just taken: of the value `name`, or else of an entry.
pub(super) fn of(state: &UserState, name: Option<&[u8]>, bytes: &[u8], situation: Situation<'_>) -> KeyWrite {
    let (identity, position) = positions(state);
    // These are copies, because a request keeps its whole frame in memory.
    KeyWrite {
        identity,
        position,
        generation: situation.generation,
        name: name.map(Bytes::copy_from_slice),
        bytes: Bytes::copy_from_slice(bytes),
    }
}

/// Repeats a `write` if the user's list is as it was before that write. Otherwise it changes nothing.
///
/// # Errors
/// [`Undecided`].
pub fn repeat(
    state: &mut UserState,
    user: &UserId,
    write: &KeyWrite,
    rows: &KeyRows,
    chunk: ChunkNumber,
) -> Result<Decision, Undecided> {
    let (identity, last) = positions(state);
    let is_next = last.checked_add(write.name.is_none().into()) == Some(write.position);
    let is_erased = state.account.as_ref().is_some_and(|account| account.is_erased);
    let continues = last > 0 && identity == write.identity;
    if !(continues || write.begins_identity()) || !is_next || is_erased {
        return Ok(Decision::default());
    }
    let events = if let Some(name) = &write.name {
        let value = SharedValue { name: name.clone(), bytes: write.bytes.clone() };
        let events = match shared_values::events(&value, rows, user) {
            // Without room for the value, a device writes it later.
            Err(Undecided::Refused(refusal)) if refusal.code == ErrorCode::TooManyKeys => Vec::new(),
            events => events?,
        };
        if !events.is_empty() {
            change(state, chunk);
        }
        events
    } else {
        store_entry(state, user, write, chunk)
    };
    Ok(Decision { events, ..Decision::default() })
}
