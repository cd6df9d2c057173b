//! Decides the revocation of a device by its user. It cannot be undone.

use iris_types::keys::RevocationCause;
use iris_types::{DeviceId, ErrorCode, UserId};

use crate::events::Event;
use crate::{ChunkNumber, RevokedDevice, Times, UserState, attach};

/// Revokes a device. Returns the events that have to be committed in one chunk, or `None` if the device is revoked
/// already.
///
/// # Errors
/// [`ErrorCode::UnknownDevice`] if the device is not registered. [`ErrorCode::TooManyDevices`] if too many were revoked
/// within a day.
pub fn decide(
    state: &mut UserState,
    user: &UserId,
    device: &DeviceId,
    cause: RevocationCause,
    times: Times,
    chunk: ChunkNumber,
) -> Result<Option<[Event; 3]>, ErrorCode> {
    if state.check_device(device).is_err() {
        return Ok(None);
    }
    let list = state.devices.as_mut().map(|devices| &mut devices.list).ok_or(ErrorCode::UnknownDevice)?;
    let index =
        list.iter().position(|registered| registered.name == *device).ok_or(ErrorCode::UnknownDevice)?;
    let revoked = state.revoked.get_or_insert_default();
    revoked.correct_dates(times);
    revoked.make_room(times.settled)?;
    list.remove(index);
    revoked.list.push(RevokedDevice { name: device.clone(), at: times.latest(), cause });
    let revoked = Event::RevokedDevices { user: user.clone(), revoked: revoked.encode() };
    let [devices, cursors] = attach::devices_events(state, user, times.now, chunk);
    Ok(Some([revoked, devices, cursors]))
}
