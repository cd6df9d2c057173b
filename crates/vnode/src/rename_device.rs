//! Decides a request to change the label of a device.

use iris_types::request::RenameDevice;
use iris_types::{DeviceLabel, ErrorCode, Timestamp, UserId};

use crate::events::Event;
use crate::{ChunkNumber, UserState, attach};

/// Sets the label of a device, and returns the event that stores it. Returns `None` if the device has this label
/// already.
///
/// # Errors
/// [`ErrorCode::UnknownDevice`] if the device never logged in, or was revoked. [`ErrorCode::InvalidName`] if the label
/// has hidden characters.
pub fn decide(
    state: &mut UserState,
    user: &UserId,
    rename: &RenameDevice,
    now: Timestamp,
    chunk: ChunkNumber,
) -> Result<Option<Event>, ErrorCode> {
    let device = state.devices.as_mut().and_then(|devices| devices.device_mut(&rename.device));
    let device = device.ok_or(ErrorCode::UnknownDevice)?;
    if device.label.as_ref() == Some(&rename.label) {
        return Ok(None);
    }
    device.label = Some(DeviceLabel::new(rename.label.as_str()).map_err(|_| ErrorCode::InvalidName)?);
    Ok(Some(attach::devices_event(state, user, now, chunk)))
}
