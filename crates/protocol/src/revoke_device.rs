//! The request RevokeDevice, which bars one of the user's devices from ever logging in again. Answered with Done.

use iris_types::request::RevokeDevice;
use iris_types::{DeviceId, ErrorCode};

use crate::payload::{Fields, Payload};
use crate::wire::{Reader, put_name};

/// Fields of a RevokeDevice frame. A device can revoke itself.
///
/// ```text
/// 0    4  request
/// 4    1  length of the device's name, d
/// 5    d  device
///         tagged fields
/// ```
impl Payload for RevokeDevice {
    fn put(&self, out: &mut Vec<u8>) {
        put_name(out, self.device.as_bytes());
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let device = DeviceId::from_bytes(reader.name()?);
        Ok(device.map(|device| Self { device }).map_err(|_| ErrorCode::InvalidName))
    }
}
