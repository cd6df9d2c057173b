//! The request ListDevices, and its answer Devices: the devices of the user.

use iris_types::{DeviceId, DeviceLabel, DeviceSummary};

use crate::payload::{Fields, Payload};
use crate::wire::{DecodeError, Reader, put_name, put_u16, put_u64};

/// Fields of a Devices frame, the answer to ListDevices. The devices are ordered by their first login. A user has at
/// most 10 devices of at most 147 bytes each, so the list always fits one frame.
///
/// ```text
/// 0  4  request
/// 4  2  number of items
/// 6     the items: length of the device's name (1), device, length of the label (1), label (length 0: none),
///       first login (8) and last login (8), Unix milliseconds, 1 when it is connected (1)
///       tagged fields
/// ```
impl Payload for Vec<DeviceSummary> {
    fn put(&self, out: &mut Vec<u8>) {
        put_u16(out, self.len() as u16);
        for item in self {
            put_name(out, item.device.as_bytes());
            put_name(out, item.label.as_ref().map_or(&[], DeviceLabel::as_bytes));
            put_u64(out, item.registered_at.0);
            put_u64(out, item.last_login.0);
            out.push(u8::from(item.online));
        }
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        reader.list(ITEM_BYTES_MIN, read_item).map(Ok)
    }
}

const ITEM_BYTES_MIN: usize = 20;

fn read_item(reader: &mut Reader<'_>) -> Result<DeviceSummary, DecodeError> {
    let device = DeviceId::from_bytes(reader.name()?).map_err(|_| DecodeError::Value)?;
    let label = match reader.name()? {
        [] => None,
        label => Some(DeviceLabel::from_bytes(label).map_err(|_| DecodeError::Value)?),
    };
    let (registered_at, last_login, online) = (reader.timestamp()?, reader.timestamp()?, reader.flag()?);
    Ok(DeviceSummary { device, label, registered_at, last_login, online })
}
