//! Quiet hours: the times at which a user gets no notification, not even for a mention.
//!
//! They are spans of the week in the user's time zone, and a pause. A client gives the offsets of that zone with the spans, so the
//! server needs no database of zones. Frames and stored rows use one layout:
//!
//! ```text
//! quiet hours  end of the pause, Unix milliseconds (8); schedule
//! schedule     number of spans (1), each: weekday (1), from (2), until (2); length of the zone's name (1), name;
//!              number of offsets (1), each: since, Unix milliseconds (8), minutes (2, signed)
//! ```

use crate::Timestamp;
use crate::limits::{QUIET_SPANS_MAX, ZONE_NAME_BYTES_MAX, ZONE_OFFSETS_MAX};

const DAY_MINUTES: u16 = 24 * 60; // layout
const WEEK_MINUTES: i64 = 7 * DAY_MINUTES as i64; // layout
/// The weekday of 1 January 1970, a Thursday.
const FIRST_WEEKDAY: i64 = 3; // layout

/// The times at which a user gets no notification.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct QuietHours {
    pub schedule: QuietSchedule,
    /// Time by the server's clock until which notifications are paused. Any past time means that they are not.
    pub paused_until: Timestamp,
}

/// A change of a user's quiet hours. A part that is `None` stays as it is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct QuietChange {
    pub schedule: Option<QuietSchedule>,
    pub paused_until: Option<Timestamp>,
}

/// The quiet spans of each week, and the time zone in which they count. The default has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QuietSchedule {
    spans: Vec<QuietSpan>,
    zone: String,
    offsets: Vec<ZoneOffset>,
}

/// A quiet time in each week. It ends on the next day unless `until` is later than `from`, so equal times mean 24 hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct QuietSpan {
    /// The day on which it begins: 0 is Monday, and 6 Sunday.
    pub weekday: u8,
    /// Minutes after midnight.
    pub from: u16,
    pub until: u16,
}

/// The distance of a zone's time from UTC, from a moment on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ZoneOffset {
    pub since: Timestamp,
    /// Positive in the east: Berlin has 60 in winter.
    pub minutes: i16,
}

/// The rule that a schedule breaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum InvalidSchedule {
    #[error("at most {QUIET_SPANS_MAX} spans, each with a weekday and two times from 00:00 to 23:59")]
    Spans,
    #[error("the name of a zone has at most {ZONE_NAME_BYTES_MAX} characters of ASCII, without spaces")]
    Zone,
    #[error("spans need 1 to {ZONE_OFFSETS_MAX} offsets of the zone, ascending by time, each below 24 hours")]
    Offsets,
}

impl QuietHours {
    /// Returns `true` if no notification may leave at `now`.
    #[must_use]
    pub fn is_quiet(&self, now: Timestamp) -> bool {
        now < self.paused_until || self.schedule.contains(now)
    }

    #[must_use]
    pub fn changed(&self, change: QuietChange) -> Self {
        Self {
            schedule: change.schedule.unwrap_or_else(|| self.schedule.clone()),
            paused_until: change.paused_until.unwrap_or(self.paused_until),
        }
    }

    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        [&self.paused_until.0.to_be_bytes()[..], &self.schedule.encode()].concat()
    }

    /// Reads the bytes that [`Self::encode`] has written. `None` for any others.
    #[must_use]
    pub fn decode(mut bytes: &[u8]) -> Option<Self> {
        let paused_until = Timestamp(u64::from_be_bytes(take(&mut bytes)?));
        Some(Self { paused_until, schedule: QuietSchedule::decode(bytes)? })
    }
}

impl QuietChange {
    /// Returns the change that replaces the schedule.
    #[must_use]
    pub const fn schedule(schedule: QuietSchedule) -> Self {
        Self { schedule: Some(schedule), paused_until: None }
    }

    /// Returns the change that pauses notifications until `end`. A past time ends a pause.
    #[must_use]
    pub const fn pause(end: Timestamp) -> Self {
        Self { schedule: None, paused_until: Some(end) }
    }
}

impl QuietSchedule {
    /// Returns a schedule. `zone` is a name such as `Europe/Berlin`, which only clients read, and may be empty. The first of the
    /// `offsets` also holds before its time, and the last one for ever.
    ///
    /// # Errors
    /// [`InvalidSchedule`].
    pub fn new(spans: Vec<QuietSpan>, zone: &str, offsets: Vec<ZoneOffset>) -> Result<Self, InvalidSchedule> {
        let is_in_week = |span: &QuietSpan| span.weekday < 7 && span.from.max(span.until) < DAY_MINUTES;
        if spans.len() > QUIET_SPANS_MAX || !spans.iter().all(is_in_week) {
            return Err(InvalidSchedule::Spans);
        }
        if zone.len() > ZONE_NAME_BYTES_MAX || !zone.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(InvalidSchedule::Zone);
        }
        let has_offsets = (spans.is_empty() || !offsets.is_empty())
            && offsets.len() <= ZONE_OFFSETS_MAX
            && offsets.is_sorted_by(|earlier, later| earlier.since < later.since)
            && offsets.iter().all(|offset| offset.minutes.unsigned_abs() < DAY_MINUTES);
        if has_offsets {
            Ok(Self { spans, zone: zone.to_owned(), offsets })
        } else {
            Err(InvalidSchedule::Offsets)
        }
    }

    #[must_use]
    pub fn spans(&self) -> &[QuietSpan] {
        &self.spans
    }

    #[must_use]
    pub fn zone(&self) -> &str {
        &self.zone
    }

    #[must_use]
    pub fn offsets(&self) -> &[ZoneOffset] {
        &self.offsets
    }

    /// Returns `true` if the zone's clocks show a time in one of the spans at `now`.
    fn contains(&self, now: Timestamp) -> bool {
        let offset = self.offsets.iter().rfind(|offset| offset.since <= now).or(self.offsets.first());
        let local = (now.0 / 60_000).cast_signed() + offset.map_or(0, |offset| i64::from(offset.minutes));
        let since_monday = local + FIRST_WEEKDAY * i64::from(DAY_MINUTES);
        self.spans.iter().any(|span| {
            let start = i64::from(span.weekday) * i64::from(DAY_MINUTES) + i64::from(span.from);
            (since_monday - start).rem_euclid(WEEK_MINUTES) < i64::from(span.minutes())
        })
    }

    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut bytes = vec![self.spans.len() as u8];
        for span in &self.spans {
            bytes.push(span.weekday);
            bytes.extend(span.from.to_be_bytes());
            bytes.extend(span.until.to_be_bytes());
        }
        bytes.push(self.zone.len() as u8);
        bytes.extend(self.zone.bytes());
        bytes.push(self.offsets.len() as u8);
        for offset in &self.offsets {
            bytes.extend(offset.since.0.to_be_bytes());
            bytes.extend(offset.minutes.to_be_bytes());
        }
        bytes
    }

    /// Reads the bytes that [`Self::encode`] has written. `None` for any others.
    #[must_use]
    pub fn decode(mut bytes: &[u8]) -> Option<Self> {
        let rest = &mut bytes;
        let mut spans = Vec::new();
        for _ in 0..u8::from_be_bytes(take(rest)?) {
            let [weekday] = take(rest)?;
            let from = u16::from_be_bytes(take(rest)?);
            spans.push(QuietSpan { weekday, from, until: u16::from_be_bytes(take(rest)?) });
        }
        let [length] = take(rest)?;
        let zone = str::from_utf8(rest.split_off(..usize::from(length))?).ok()?;
        let mut offsets = Vec::new();
        for _ in 0..u8::from_be_bytes(take(rest)?) {
            let since = Timestamp(u64::from_be_bytes(take(rest)?));
            offsets.push(ZoneOffset { since, minutes: i16::from_be_bytes(take(rest)?) });
        }
        Self::new(spans, zone, offsets).ok().filter(|_| rest.is_empty())
    }
}

impl QuietSpan {
    #[must_use]
    pub const fn new(weekday: u8, from: u16, until: u16) -> Self {
        Self { weekday, from, until }
    }

    /// Reads a time of day such as `7:30` or `07:30` as minutes after midnight.
    #[must_use]
    pub fn parse_time(text: &str) -> Option<u16> {
        let (hours, minutes) = text.split_once(':').filter(|(_, minutes)| minutes.len() == 2)?;
        let hours: u16 = hours.parse().ok().filter(|hours| *hours < 24)?;
        let minutes: u16 = minutes.parse().ok().filter(|minutes| *minutes < 60)?;
        Some(hours * 60 + minutes)
    }

    /// Writes minutes after midnight as a time of day, such as `07:30`.
    #[must_use]
    pub fn format_time(minutes: u16) -> String {
        format!("{:02}:{:02}", minutes / 60, minutes % 60)
    }

    const fn minutes(self) -> u16 {
        if self.until > self.from { self.until - self.from } else { DAY_MINUTES - self.from + self.until }
    }
}

impl ZoneOffset {
    #[must_use]
    pub const fn new(since: Timestamp, minutes: i16) -> Self {
        Self { since, minutes }
    }
}

fn take<const N: usize>(bytes: &mut &[u8]) -> Option<[u8; N]> {
    bytes.split_off(..N)?.try_into().ok()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    /// Monday, 22 March 2027, 00:00 UTC. Berlin's clocks go forward on the next Sunday at 01:00 UTC.
    const MONDAY: u64 = 1_805_673_600_000;

    fn utc(day: u64, hour: u64, minute: u64) -> Timestamp {
        Timestamp(MONDAY + ((day * 24 + hour) * 60 + minute) * 60_000)
    }

    fn in_berlin(spans: Vec<QuietSpan>) -> QuietHours {
        let offsets = vec![ZoneOffset::new(utc(1, 0, 0), 60), ZoneOffset::new(utc(6, 1, 0), 120)];
        let schedule = QuietSchedule::new(spans, "Europe/Berlin", offsets).unwrap();
        QuietHours::default().changed(QuietChange::schedule(schedule))
    }

    #[test]
    fn night_is_quiet_by_the_clocks_of_its_zone_also_across_the_week_and_summer_time() {
        let nights = in_berlin([0, 5, 6].map(|day| QuietSpan::new(day, 22 * 60, 7 * 60)).into());
        for (first, end) in
            [(utc(0, 21, 0), utc(1, 6, 0)), (utc(5, 21, 0), utc(6, 5, 0)), (utc(6, 20, 0), utc(7, 5, 0))]
        {
            let around = [first.minus_millis(1), first, end.minus_millis(1), end];
            assert_eq!(around.map(|now| nights.is_quiet(now)), [false, true, true, false], "{first:?}");
        }
        assert!(!nights.is_quiet(utc(1, 23, 0)));
    }

    #[test]
    fn equal_times_are_a_whole_day_and_a_pause_adds_to_the_schedule() {
        let wednesday = in_berlin(vec![QuietSpan::new(2, 0, 0)]);
        let times = [utc(1, 22, 59), utc(1, 23, 0), utc(2, 22, 59), utc(2, 23, 0)];
        assert_eq!(times.map(|now| wednesday.is_quiet(now)), [false, true, true, false]);
        let paused = wednesday.changed(QuietChange::pause(utc(1, 23, 0)));
        assert_eq!(times.map(|now| paused.is_quiet(now)), [true, true, true, false]);
        assert!(
            !QuietHours::default().is_quiet(Timestamp(0)) && !in_berlin(vec![]).is_quiet(Timestamp(u64::MAX))
        );
    }

    #[test]
    fn quiet_hours_are_read_as_written_and_in_no_other_form() {
        let hours = in_berlin(vec![QuietSpan::new(6, 1_439, 1)]).changed(QuietChange::pause(Timestamp(9)));
        let bytes = hours.encode();
        assert_eq!(QuietHours::decode(&bytes), Some(hours));
        assert!((0..bytes.len()).all(|length| QuietHours::decode(&bytes[..length]).is_none()));
        assert_eq!(QuietHours::decode(&[&bytes[..], &[0]].concat()), None);
    }

    #[test]
    fn schedule_beyond_a_limit_is_refused_with_its_rule() {
        let spans = |count| vec![QuietSpan::new(0, 0, 0); count];
        let offsets =
            |count: usize| Vec::from_iter((0..count as u64).map(|at| ZoneOffset::new(Timestamp(at), -1_439)));
        let zone = "z".repeat(ZONE_NAME_BYTES_MAX);
        assert!(QuietSchedule::new(spans(QUIET_SPANS_MAX), &zone, offsets(ZONE_OFFSETS_MAX)).is_ok());
        for (spans, zone, offsets, rule) in [
            (spans(QUIET_SPANS_MAX + 1), "", offsets(1), InvalidSchedule::Spans),
            (vec![QuietSpan::new(7, 0, 0)], "", offsets(1), InvalidSchedule::Spans),
            (vec![QuietSpan::new(0, 0, 1_440)], "", offsets(1), InvalidSchedule::Spans),
            (spans(1), &*format!("{zone}z"), offsets(1), InvalidSchedule::Zone),
            (spans(1), "a\n", offsets(1), InvalidSchedule::Zone),
            (spans(1), "", offsets(0), InvalidSchedule::Offsets),
            (spans(1), "", offsets(ZONE_OFFSETS_MAX + 1), InvalidSchedule::Offsets),
            (spans(1), "", [offsets(1), offsets(1)].concat(), InvalidSchedule::Offsets),
            (spans(1), "", vec![ZoneOffset::new(Timestamp(0), 1_440)], InvalidSchedule::Offsets),
        ] {
            assert_eq!(QuietSchedule::new(spans, zone, offsets), Err(rule));
        }
    }

    #[test]
    fn times_of_day_are_read_and_written() {
        let read = ["7:05", "23:59", "24:00", "7:5", "7", "07:60", ""].map(QuietSpan::parse_time);
        assert_eq!(read, [Some(425), Some(1_439), None, None, None, None, None]);
        assert_eq!(QuietSpan::format_time(425), "07:05");
    }
}
