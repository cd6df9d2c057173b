//! The settings of a user as bytes. Their row has the privacy settings, and the quiet hours as tagged field 1.

use bytes::{BufMut, Bytes};
use iris_types::{Audience, QuietHours, Settings};

use crate::codec::{Malformed, Reader, put_tagged};

const QUIET_HOURS_TAG: u64 = 1;

/// Writes the settings in the layout of their row, one byte each: read receipts, last seen, typing.
pub(crate) fn put_settings(bytes: &mut impl BufMut, settings: Settings) {
    bytes.put_u8(u8::from(settings.read_receipts));
    bytes.put_u8(settings.last_seen.number());
    bytes.put_u8(u8::from(settings.typing));
}

pub(crate) fn read_settings(reader: &mut Reader) -> Result<Settings, Malformed> {
    let read_receipts = reader.flag()?;
    let last_seen = Audience::from_number(reader.u8()?).ok_or(reader.malformed())?;
    Ok(Settings { read_receipts, last_seen, typing: reader.flag()? })
}

#[must_use]
pub fn encode(settings: Settings, quiet_hours: Option<&QuietHours>) -> Bytes {
    let mut bytes = Vec::with_capacity(3);
    put_settings(&mut bytes, settings);
    if let Some(quiet_hours) = quiet_hours {
        put_tagged(&mut bytes, QUIET_HOURS_TAG, &quiet_hours.encode());
    }
    Bytes::from(bytes)
}

/// Reads the row of a user's settings.
///
/// # Errors
/// [`Malformed`].
pub fn decode(value: Bytes) -> Result<(Settings, Option<Box<QuietHours>>), Malformed> {
    let mut reader = Reader::new(value, "settings row");
    let settings = read_settings(&mut reader)?;
    let malformed = reader.malformed();
    let mut tagged = reader.tagged();
    let field = tagged.take(QUIET_HOURS_TAG)?;
    let quiet_hours =
        field.map(|mut field| QuietHours::decode(&field.rest()).ok_or(malformed)).transpose()?;
    tagged.end()?;
    Ok((settings, quiet_hours.map(Box::new)))
}
