//! Converts times to the local time of day.

use iris_types::Timestamp;
#[cfg(feature = "tui")]
use iris_types::{InvalidSchedule, QuietSchedule, QuietSpan, ZoneOffset, limits::ZONE_OFFSETS_MAX};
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

    /// Returns a schedule with these spans in this zone, and as many of its offsets from `now` on as a schedule holds.
    #[cfg(feature = "tui")]
    pub(crate) fn schedule(
        &self,
        spans: Vec<QuietSpan>,
        now: Timestamp,
    ) -> Result<QuietSchedule, InvalidSchedule> {
        let offset = |since: Instant, offset: jiff::tz::Offset| {
            ZoneOffset::new(Timestamp(since.as_millisecond().cast_unsigned()), (offset.seconds() / 60) as i16)
        };
        let now = self.at(now).timestamp();
        let later = self.zone.following(now).map(|change| offset(change.timestamp(), change.offset()));
        let offsets = [offset(now, self.zone.to_offset(now))].into_iter().chain(later).take(ZONE_OFFSETS_MAX);
        QuietSchedule::new(spans, self.zone.iana_name().unwrap_or_default(), offsets.collect())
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
