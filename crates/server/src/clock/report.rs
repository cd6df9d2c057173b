//! Tells operators the state of the clock, and what a confirmation or a retention destroys.

use anyhow::Result;
use iris_admin::messages::clock::ClockReport;
use iris_admin::problem::{Problem, Severity, Subject};
use iris_server_files::date;
use iris_server_limits::{CLOCK_GAP_MS, CLOCK_JUMP_MS, INBOX_TTL_MS, SETTLING_MS};
use iris_store::Engine;
use iris_types::Timestamp;
use iris_worker::{ClockDoubt, OldRows};

use super::{State, Timekeeper};

const MINUTE_MS: u64 = 60_000; // layout
const HOUR_MS: u64 = 60 * MINUTE_MS; // layout
const DAY_MS: u64 = 24 * HOUR_MS; // layout
const REMEDY: &str =
    "if the clock is wrong, set it, and run NTP. If it is right, wait, or run `iris admin clock --confirm`";

impl Timekeeper {
    /// Returns the problem of a wall clock that may be wrong.
    pub(crate) fn problem(&self) -> Option<Problem> {
        let state = self.read();
        let (severity, text) = state.finding(CLOCK_GAP_MS)?;
        Some(Problem::new(severity, Subject::Clock, &text, REMEDY))
    }

    /// Returns the answer to `iris admin clock`. It may wait for the database.
    pub(crate) fn report(&self, engine: &Engine) -> Result<ClockReport> {
        let runs = iris_worker::runs(engine)?;
        let state = self.read().clone();
        let wall = state.wall;
        let settled = state.settled().get();
        let mut destroys = Vec::new();
        if state.lag_ms() > 0 {
            let retained_from = state.retained_from();
            destroys.extend(retained_from.map(|from| old_messages(OldRows::of_messages(&runs, from), from)));
            destroys.push(format!("messages whose timers end before {}, with their files", date(wall)));
            let kept_from = wall.minus_millis(INBOX_TTL_MS);
            let entries = OldRows::of_inboxes(&runs, kept_from).most;
            destroys
                .push(format!("inbox entries from before {} ({entries} at the last flush)", date(kept_from)));
            destroys.push(
                "unsent uploads, audit entries and records of revoked tokens whose time is over".to_owned(),
            );
        }
        let doubt = state.finding(CLOCK_JUMP_MS).map(|(_, text)| text);
        Ok(ClockReport { wall_ms: wall.0, settled_ms: settled.0, doubt, destroys })
    }

    /// Returns what the retention is about to purge, and when. `None` unless it only hides messages so far.
    pub(crate) fn retention_countdown(&self, engine: &Engine) -> Result<Option<String>> {
        let state = self.read().clone();
        let wait_ms = state.retention_wait_ms();
        let Some(from) = state.retained_from().filter(|_| wait_ms > 0) else { return Ok(None) };
        let messages = old_messages(OldRows::of_messages(&iris_worker::runs(engine)?, from), from);
        Ok(Some(format!(
            "in {}, at {}, the server begins to delete for ever all {messages}",
            duration(wait_ms),
            date(state.wall.plus_millis(wait_ms))
        )))
    }
}

impl State {
    /// Describes a doubt about the wall clock, or an expected lead of more than `lag_ms_max`.
    fn finding(&self, lag_ms_max: u64) -> Option<(Severity, String)> {
        let clock = &self.stored.clock;
        // Whole hours, because each change of a problem's text is logged.
        let left_ms = SETTLING_MS.saturating_sub(clock.waited_ms()?).next_multiple_of(HOUR_MS);
        let wait = format!("After {} more of running, the server deletes by it", duration(left_ms));
        let error = duration(self.wall.0.abs_diff(clock.expected().0));
        Some(match clock.doubt() {
            Some(ClockDoubt::Ahead) => (
                Severity::Warning,
                format!(
                    "the clock has jumped ahead by {error}, or the server was stopped for that long. {wait}"
                ),
            ),
            Some(ClockDoubt::Behind) => (
                Severity::Warning,
                format!("the clock has gone back by {error}, and new messages get that date"),
            ),
            None if self.lag_ms() > lag_ms_max => (
                Severity::Notice,
                format!("the clock is {} ahead of the data. {wait}", duration(self.lag_ms())),
            ),
            None => return None,
        })
    }

    fn retained_from(&self) -> Option<Timestamp> {
        Some(self.wall.minus_millis(u64::from(self.retention_days?) * DAY_MS))
    }
}

fn old_messages(rows: OldRows, before: Timestamp) -> String {
    let OldRows { least, most } = rows;
    let count = if least == most { most.to_string() } else { format!("{least} to {most}") };
    format!(
        "messages from before {}, with their files ({count} at the last flush, with those removed earlier)",
        date(before)
    )
}

/// Returns a rounded duration, like `3 hours`.
fn duration(ms: u64) -> String {
    let (unit_ms, unit) = match ms {
        ..=HOUR_MS => (MINUTE_MS, "minute"),
        _ if ms <= SETTLING_MS => (HOUR_MS, "hour"),
        _ => (DAY_MS, "day"),
    };
    let count = (ms.saturating_add(unit_ms / 2) / unit_ms).max(1);
    format!("{count} {unit}{}", if count == 1 { "" } else { "s" })
}
