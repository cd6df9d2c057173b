//! Lists the devices of a user.

use iris_types::{DeviceId, DeviceSummary};

use crate::UserState;

/// Returns the user's registered devices in the order of their first logins.
#[must_use]
pub fn list(state: &UserState, is_online: impl Fn(&DeviceId) -> bool) -> Vec<DeviceSummary> {
    let devices = state.devices.iter().flat_map(|devices| &devices.list);
    devices
        .map(|device| DeviceSummary {
            device: device.name.clone(),
            label: device.label.clone(),
            registered_at: device.registered_at,
            last_login: device.last_login,
            online: is_online(&device.name),
        })
        .collect()
}
