//! Converts times to the local time of day.

use iris_types::Timestamp;
use jiff::tz::TimeZone;
use jiff::{Timestamp as Instant, ZonedDateTime};

/// Time zone of the process: the value of `TZ`, or else the machine's time zone, or else UTC.
#[derive(Clone, Debug)]
pub(crate) struct LocalTime {
    zone: TimeZone,
}

impl LocalTime {
    pub(crate) fn of_machine() -> Self {
        Self { zone: TimeZone::system() }
    }

    #[cfg(test)]
    pub(crate) const fn utc() -> Self {
        Self { zone: TimeZone::UTC }
    }

    pub(crate) fn at(&self, at: Timestamp) -> ZonedDateTime {
        let millis = i64::try_from(at.0).unwrap_or_default();
        // Only a faulty server sends a time outside the calendar. It is shown as the start of 1970.
        Instant::from_millisecond(millis).unwrap_or_default().to_zoned_datetime(self.zone.clone())
    }

    /// Returns a time like `21:04`.
    pub(crate) fn clock(&self, at: Timestamp) -> String {
        self.at(at).strftime("%H:%M").to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zones_are_known_by_name() -> Result<(), jiff::Error> {
        let zone = TimeZone::get("Asia/Tokyo")?;
        assert_eq!(LocalTime { zone }.clock(Timestamp(1_795_896_000_000)), "05:00");
        assert_eq!(LocalTime::utc().clock(Timestamp(1_795_896_000_000)), "20:00");
        Ok(())
    }
}
