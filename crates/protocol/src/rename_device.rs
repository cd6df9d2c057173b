//! The request RenameDevice, which sets the label (display name) of one of the user's devices. Answered with Done.

use iris_types::request::RenameDevice;
use iris_types::{DeviceId, DeviceLabel, ErrorCode};

use crate::payload::{Fields, Payload};
use crate::wire::{Reader, put_name};

/// Fields of a RenameDevice frame.
///
/// ```text
/// 0    4  request
/// 4    1  length of the device's name, d
/// 5    d  device
/// 5+d  1  length of the label, l
/// 6+d  l  label: 1 to 64 bytes of UTF-8 without control characters
///         tagged fields
/// ```
impl Payload for RenameDevice {
    fn put(&self, out: &mut Vec<u8>) {
        put_name(out, self.device.as_bytes());
        put_name(out, self.label.as_bytes());
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (device, label) = (reader.name()?, reader.name()?);
        Ok(check(device, label).ok_or(ErrorCode::InvalidName))
    }
}

fn check(device: &[u8], label: &[u8]) -> Option<RenameDevice> {
    let (device, label) = (DeviceId::from_bytes(device).ok()?, DeviceLabel::from_bytes(label).ok()?);
    Some(RenameDevice { device, label })
}
