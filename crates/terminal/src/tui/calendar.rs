//! Converts times to texts in the local time zone.

use iris_types::Timestamp;
use jiff::civil::Date;

use crate::local_time::LocalTime;
use crate::words::t;

/// Converts times to text. It knows the local time zone and the current time.
#[derive(Clone, Debug)]
pub(super) struct Calendar {
    pub(super) local: LocalTime,
    pub(super) now: Timestamp,
}

impl Calendar {
    pub(super) fn of_machine(now: Timestamp) -> Self {
        Self { local: LocalTime::of_machine(), now }
    }

    #[cfg(test)]
    pub(super) const fn utc(now: Timestamp) -> Self {
        Self { local: LocalTime::utc(), now }
    }

    pub(super) fn day(&self, at: Timestamp) -> Date {
        self.local.at(at).date()
    }

    /// Returns a time like `21:04`.
    pub(super) fn clock(&self, at: Timestamp) -> String {
        self.local.clock(at)
    }

    /// Returns `Today`, `Yesterday`, or a date like `Saturday, 28 November`. The year is added if it is not the current
    /// one.
    pub(super) fn day_name(&self, day: Date) -> String {
        let today = self.day(self.now);
        if day == today {
            t!("today")
        } else if Some(day) == today.yesterday().ok() {
            t!("yesterday")
        } else if day.year() == today.year() {
            t!("day-of-this-year", weekday = day.strftime("%a"), day = day.day(), month = day.strftime("%b"))
        } else {
            t!("day-of-other-year", day = day.day(), month = day.strftime("%b"), year = day.year())
        }
    }

    /// Returns a short text for the list of conversations: the time of day for today, the weekday for the last six
    /// days, or else the date.
    pub(super) fn short(&self, at: Timestamp) -> String {
        let day = self.day(at);
        let today = self.day(self.now);
        let days = today.since(day).map_or(0, |span| span.get_days());
        match days {
            0 => self.clock(at),
            1..=6 => t!("short-weekday", weekday = day.strftime("%a")),
            _ => day.strftime("%d.%m.%y").to_string(),
        }
    }

    /// Returns a relative time like `5 minutes ago`.
    pub(super) fn ago(&self, at: Timestamp) -> String {
        let minutes = self.now.0.saturating_sub(at.0) / 60_000;
        let (day, today) = (self.day(at), self.day(self.now));
        match minutes {
            0 => t!("just-now"),
            1..=59 => t!("minutes-ago", count = minutes),
            _ if day == today => t!("today-at", time = self.clock(at)),
            _ if Some(day) == today.yesterday().ok() => t!("yesterday-at", time = self.clock(at)),
            _ => t!("day-at", day = self.day_name(day), time = self.clock(at)),
        }
    }
}

/// Returns the length of a timer, like `7 days`.
pub(super) fn duration(seconds: u32) -> String {
    match (seconds % 86_400, seconds % 3_600) {
        (0, _) => t!("days", count = seconds / 86_400),
        (_, 0) => t!("hours", count = seconds / 3_600),
        _ => t!("minutes", count = seconds / 60),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_as_short_as_they_can_be() {
        // 2026-11-28 20:00 UTC, a Saturday.
        let now = 1_795_896_000_000;
        let calendar = Calendar::utc(Timestamp(now));
        let before = |minutes: u64| Timestamp(now - minutes * 60_000);
        let day = 24 * 60;
        for (minutes, short, ago) in [
            (0, "20:00", "just now"),
            (5, "19:55", "5 minutes ago"),
            (90, "18:30", "today at 18:30"),
            (day, "Fri", "yesterday at 20:00"),
            (6 * day, "Sun", "Sunday, 22 November at 20:00"),
            (400 * day, "24.10.25", "24 October 2025 at 20:00"),
        ] {
            assert_eq!(calendar.short(before(minutes)), short);
            assert_eq!(calendar.ago(before(minutes)), ago);
        }
        assert_eq!(calendar.day_name(calendar.day(before(0))), "Today");
        assert_eq!(calendar.clock(Timestamp(u64::MAX)), "00:00", "no time breaks it");
    }
}
