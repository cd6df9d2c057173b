//! The state of users.

use iris_tables::Table;
use iris_types::keys::RevocationCause;
use iris_types::{Offset, Timestamp, UserId};
use iris_vnode::codec::Reader;
use iris_vnode::devices::Device;
use iris_vnode::rows::{self, DUE, PendingWork, UnsentReceipts};
use iris_vnode::{Devices, Malformed, RevokedDevice, RevokedDevices, settings};

use crate::ConversionError;
use crate::new_store::VnodeWriter;

/// Converts the row of a user whose old key begins with `letter`.
pub(super) fn convert(
    letter: u8,
    user: &UserId,
    mut value: Reader,
    to: &mut VnodeWriter<'_, '_>,
) -> Result<(), ConversionError> {
    let (new_key, new_value) = match letter {
        b'o' => (rows::last_offset_key(user), rows::offset_value(Offset(value.u64()?))),
        b't' => (rows::trimmed_key(user.as_bytes()), rows::offset_value(Offset(value.u64()?))),
        b'e' => (rows::settings_key(user), settings::encode(settings::decode(value.rest())?.0, None)),
        b'v' => (rows::revoked_devices_key(user), read_revoked_devices(&mut value)?.encode()),
        b'd' => {
            let devices = read_devices(&mut value)?;
            to.put(Table::Users, &rows::cursors_key(user), &devices.encode_cursors())?;
            if devices.receipts_sent_up_to < devices.greatest_cursor() {
                let receipts = PendingWork::Receipts(UnsentReceipts::ByUser(user.clone()));
                to.put(Table::Pending, &receipts.key(), DUE)?;
            }
            (rows::devices_key(user), devices.encode())
        }
        _ => return Err(Malformed("key of a head row").into()),
    };
    value.end()?;
    to.put(Table::Users, &new_key, &new_value)
}

/// Reads the devices of a user: revoked-before 8, receipts-sent-up-to 8, last-seen 8, number of devices 1, the devices,
/// revoked tokens, nonces.
fn read_devices(value: &mut Reader) -> Result<Devices, Malformed> {
    Ok(Devices {
        revoked_before: Timestamp(value.u64()?),
        receipts_sent_up_to: Offset(value.u64()?),
        last_seen: Timestamp(value.u64()?),
        list: (0..value.u8()?).map(|_| read_device(value)).collect::<Result<_, _>>()?,
        revoked: read_dated(value)?,
        nonces: read_dated(value)?,
    })
}

/// Reads a device: name, label, registered-at 8, last-login 8, cursor 8. 0.1 has no fingerprints.
fn read_device(value: &mut Reader) -> Result<Device, Malformed> {
    let name = value.device()?;
    let label = value.optional_label()?;
    let registered_at = Timestamp(value.u64()?);
    let last_login = Timestamp(value.u64()?);
    let cursor = Offset(value.u64()?);
    Ok(Device {
        name,
        label,
        registered_at,
        last_login,
        last_seen: last_login,
        cursor,
        acknowledged: cursor,
        fingerprint: None,
        has_synced: false,
    })
}

/// Reads a list of revoked tokens or of nonces: their number 2, each: 16 bytes, date 8.
fn read_dated(value: &mut Reader) -> Result<Vec<([u8; 16], Timestamp)>, Malformed> {
    (0..value.u16()?).map(|_| Ok((value.array()?, Timestamp(value.u64()?)))).collect()
}

/// Reads the revoked devices of a user: their number 2, each: name, revoked-at 8.
///
/// The dates become 0. Today a date also revokes all earlier tokens that name no device. No token of 0.1 names one, and
/// there a revocation ended only the device, so the upgrade would lock out the user's other devices.
fn read_revoked_devices(value: &mut Reader) -> Result<RevokedDevices, Malformed> {
    let mut list = Vec::new();
    for _ in 0..value.u16()? {
        list.push(RevokedDevice { name: value.device()?, at: Timestamp(0), cause: RevocationCause::Unknown });
        let _revoked_at = value.u64()?;
    }
    Ok(RevokedDevices { list })
}
