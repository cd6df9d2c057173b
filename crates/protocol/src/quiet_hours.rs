//! The requests ReadQuietHours and ChangeQuietHours, and their answer QuietHours. [`iris_types::QuietHours`] has the layout of
//! a schedule.

use iris_types::{ErrorCode, QuietChange, QuietHours, QuietSchedule, Timestamp};

use crate::payload::{Fields, Payload};
use crate::wire::{DecodeError, Reader, put_long, put_u64};

/// Fields of a ChangeQuietHours frame.
///
/// ```text
/// 0    4  request
/// 4    1  1 when the end of the pause follows
/// 5    8  end of the pause, Unix milliseconds; a = 8 or 0 bytes
/// 5+a  2  length of the schedule, 0 if it stays as it is
/// 7+a     schedule
///         tagged fields
/// ```
impl Payload for QuietChange {
    fn put(&self, out: &mut Vec<u8>) {
        out.push(u8::from(self.paused_until.is_some()));
        if let Some(end) = self.paused_until {
            put_u64(out, end.0);
        }
        put_long(out, &self.schedule.as_ref().map(QuietSchedule::encode).unwrap_or_default());
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let mut change = Self::default();
        if reader.flag()? {
            change.paused_until = Some(reader.timestamp()?);
        }
        let schedule = reader.long()?;
        change.schedule = QuietSchedule::decode(schedule);
        Ok(if change.schedule.is_some() || schedule.is_empty() {
            Ok(change)
        } else {
            Err(ErrorCode::BadFrame)
        })
    }
}

/// Fields of a QuietHours frame.
///
/// ```text
/// 0   4  request
/// 4   8  time of the server, Unix milliseconds
/// 12  2  length of the next two fields
/// 14  8  end of the pause, Unix milliseconds
/// 22     schedule
///        tagged fields
/// ```
impl Payload for (Box<QuietHours>, Timestamp) {
    fn put(&self, out: &mut Vec<u8>) {
        let (hours, at) = self;
        put_u64(out, at.0);
        put_long(out, &hours.encode());
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let at = reader.timestamp()?;
        let hours = QuietHours::decode(reader.long()?).ok_or(DecodeError::Value)?;
        Ok(Ok((Box::new(hours), at)))
    }
}
