//! Quiet hours as JSON: the command that reads or changes them, and its answer.

use iris_client_core::Query;
use iris_types::request::Request;
use iris_types::{QuietChange, QuietSchedule, Timestamp};
use serde::{Deserialize, Serialize};

use crate::command::{BadCommand, Command};
use crate::values::bad;

const WEEKDAYS: [&str; 7] = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];

/// The times at which the user gets no notification, not even for a mention.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct QuietHours {
    pub spans: Vec<QuietSpan>,
    /// The name of the time zone in which the spans count, such as `Europe/Berlin`. It may be empty.
    pub zone: String,
    /// The offsets of that zone, ascending by time. The first also holds before its time.
    pub offsets: Vec<ZoneOffset>,
    /// The server's time until which notifications are paused. Any past time means that they are not.
    pub paused_until: u64,
    /// The server's time of this answer. A device whose own clock is wrong can correct it by that.
    pub at: u64,
}

/// A quiet time in each week. It ends on the next day unless `until` is later than `from`, so equal times mean 24 hours.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct QuietSpan {
    /// The day on which it begins.
    #[cfg_attr(
        test,
        ts(type = "'monday' | 'tuesday' | 'wednesday' | 'thursday' | 'friday' | 'saturday' | 'sunday'")
    )]
    pub day: String,
    /// A time of day, such as `22:00`.
    pub from: String,
    pub until: String,
}

/// The minutes by which a zone's time is ahead of UTC, from a time on.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct ZoneOffset {
    pub since: u64,
    pub minutes: i16,
}

/// The fields of the command `quiet_hours`. Without any, it only reads.
#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
#[serde(deny_unknown_fields)]
pub(crate) struct Change {
    spans: Option<Vec<QuietSpan>>,
    zone: Option<String>,
    offsets: Option<Vec<ZoneOffset>>,
    paused_until: Option<u64>,
}

impl Change {
    pub(crate) fn command(self) -> Result<Command, BadCommand> {
        let mut change = QuietChange::default();
        change.paused_until = self.paused_until.map(Timestamp);
        match self.spans {
            Some(spans) => {
                let spans = spans.iter().map(QuietSpan::parse).collect::<Result<_, _>>()?;
                let offsets = self.offsets.iter().flatten();
                let offsets =
                    offsets.map(|it| iris_types::ZoneOffset::new(Timestamp(it.since), it.minutes)).collect();
                let schedule = QuietSchedule::new(spans, &self.zone.unwrap_or_default(), offsets);
                change.schedule = Some(schedule.map_err(|rule| BadCommand::Fields(rule.to_string()))?);
            }
            None if self.zone.is_some() || self.offsets.is_some() => {
                return Err(bad("spans", "zone and offsets change only together with them"));
            }
            None => {}
        }
        let is_question = change == QuietChange::default();
        let request =
            if is_question { Request::ReadQuietHours } else { Request::ChangeQuietHours(Box::new(change)) };
        Ok(Command::Ask(Query::Request(request)))
    }
}

impl QuietSpan {
    fn parse(&self) -> Result<iris_types::QuietSpan, BadCommand> {
        let time = |field, text| {
            iris_types::QuietSpan::parse_time(text).ok_or_else(|| bad(field, "a time from 00:00 to 23:59"))
        };
        let weekday = WEEKDAYS.iter().position(|name| *name == self.day);
        let weekday = weekday.ok_or_else(|| bad("day", "monday to sunday"))?;
        Ok(iris_types::QuietSpan::new(weekday as u8, time("from", &self.from)?, time("until", &self.until)?))
    }
}

impl QuietHours {
    pub(crate) fn of(hours: &iris_types::QuietHours, at: Timestamp) -> Self {
        let span = |span: &iris_types::QuietSpan| QuietSpan {
            day: WEEKDAYS.get(usize::from(span.weekday)).copied().unwrap_or_default().to_owned(),
            from: iris_types::QuietSpan::format_time(span.from),
            until: iris_types::QuietSpan::format_time(span.until),
        };
        let offset =
            |offset: &iris_types::ZoneOffset| ZoneOffset { since: offset.since.0, minutes: offset.minutes };
        Self {
            spans: hours.schedule.spans().iter().map(span).collect(),
            zone: hours.schedule.zone().to_owned(),
            offsets: hours.schedule.offsets().iter().map(offset).collect(),
            paused_until: hours.paused_until.0,
            at: at.0,
        }
    }
}
