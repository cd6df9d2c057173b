//! Handles acknowledgements, by which a device reports the offset up to which it has stored its user's inbox.

use iris_types::{DeviceId, ErrorCode, Offset};

use crate::UserState;

/// Records in memory that a device has acknowledged all inbox entries up to `up_to`. [`move_cursors`] moves the
/// device's cursor there later. Returns `true` if the acknowledgement is new, and `false` if the device had already
/// acknowledged this offset or a later one.
///
/// # Errors
/// [`ErrorCode::CursorAhead`] if the inbox does not have this offset, or if the device may have acknowledged an entry
/// that was lost ([`UserState::may_be_of_lost_entry`]). [`ErrorCode::WrongState`] for a device that never logged in.
pub fn note(state: &mut UserState, device: &DeviceId, up_to: Offset) -> Result<bool, ErrorCode> {
    if up_to > state.committed || state.may_be_of_lost_entry(up_to, device) {
        return Err(ErrorCode::CursorAhead);
    }
    if state.is_of_earlier_era(up_to) {
        return Ok(false); // The next sync tells the device to start over.
    }
    let newest = state.newest;
    let device = state.devices.as_mut().and_then(|devices| devices.device_mut(device));
    let device = device.ok_or(ErrorCode::WrongState)?;
    let is_new = up_to > device.acknowledged;
    if is_new {
        device.acknowledged = up_to;
        device.fingerprint = newest.fingerprint.filter(|_| newest.offset == up_to);
    }
    Ok(is_new)
}

/// Moves each device's cursor to the last offset that the device has acknowledged. Returns `true` if a cursor has
/// moved. The caller then has to commit [`crate::attach::cursors_event`].
pub fn move_cursors(state: &mut UserState) -> bool {
    // Devices that are not loaded have acknowledged nothing.
    let Some(devices) = state.devices.as_mut() else { return false };
    let mut has_moved = false;
    for device in &mut devices.list {
        has_moved |= device.acknowledged > device.cursor;
        device.cursor = device.cursor.max(device.acknowledged);
    }
    has_moved
}
