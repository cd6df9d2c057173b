//! Quiet hours and the ends of mutes. Both count by the server's clock, because this machine's may be wrong.

use iris_client::{Flags, QuietChange, QuietHours, QuietSchedule, QuietSpan, Target, Timestamp};
use iris_types::request::{Request, SetFlags};

use super::App;
use crate::tui::effect::Purpose;
use crate::tui::slash::QuietCommand;
use crate::words::t;

/// The user's quiet hours, as the server has last told them.
#[derive(Debug, Default)]
pub(super) struct Quiet {
    hours: QuietHours,
    /// Milliseconds by which the server's clock is ahead of this machine's.
    server_ahead_ms: i64,
}

impl App {
    pub(in crate::tui) fn server_time(&self) -> Timestamp {
        Timestamp(self.calendar.now.0.saturating_add_signed(self.quiet.server_ahead_ms))
    }

    pub(super) fn is_quiet(&self) -> bool {
        self.quiet.hours.is_quiet(self.server_time())
    }

    pub(super) fn mute_for(&mut self, target: Target, seconds: u32) {
        let values = Flags::MUTED.muted_until(self.in_seconds(seconds));
        self.change(Request::SetFlags(SetFlags { target, mask: Flags::MUTED, values }), t!("done"));
    }

    pub(super) fn quiet_command(&mut self, command: QuietCommand) {
        let change = match command {
            QuietCommand::Show => return self.ask(Request::ReadQuietHours, Purpose::Settings),
            QuietCommand::Pause(seconds) => QuietChange::pause(self.in_seconds(seconds)),
            QuietCommand::Off => {
                let mut change = QuietChange::schedule(QuietSchedule::default());
                change.paused_until = Some(Timestamp(0));
                change
            }
            QuietCommand::Daily { from, until } => {
                let spans = (0..7).map(|weekday| QuietSpan::new(weekday, from, until)).collect();
                match self.calendar.local.schedule(spans, self.server_time()) {
                    Ok(schedule) => QuietChange::schedule(schedule),
                    Err(rule) => return self.show_error(rule.to_string()),
                }
            }
        };
        self.ask(Request::ChangeQuietHours(Box::new(change)), Purpose::Settings);
    }

    /// Takes the server's answer, which it has given at its time `at`.
    pub(super) fn take_quiet_hours(&mut self, hours: QuietHours, at: Timestamp, purpose: &Purpose) {
        self.quiet = Quiet { hours, server_ahead_ms: at.0.wrapping_sub(self.calendar.now.0).cast_signed() };
        if *purpose == Purpose::Settings {
            self.show_notice(self.quiet_in_words());
        }
    }

    fn in_seconds(&self, seconds: u32) -> Timestamp {
        self.server_time().plus_millis(u64::from(seconds) * 1_000)
    }

    fn quiet_in_words(&self) -> String {
        let QuietHours { schedule, paused_until, .. } = &self.quiet.hours;
        let spans = schedule.spans();
        let is_daily = |first: &QuietSpan| {
            spans.len() == 7
                && (0..7).all(|day| spans.contains(&QuietSpan::new(day, first.from, first.until)))
        };
        let weekly = match spans.first() {
            None => t!("quiet-none"),
            Some(first) if is_daily(first) => {
                let from = QuietSpan::format_time(first.from);
                t!(
                    "quiet-daily",
                    from = from,
                    until = QuietSpan::format_time(first.until),
                    zone = schedule.zone()
                )
            }
            Some(_) => t!("quiet-weekly"),
        };
        if *paused_until <= self.server_time() {
            return weekly;
        }
        let day = self.calendar.day_name(self.calendar.day(*paused_until));
        format!("{} {weekly}", t!("quiet-paused", day = day, time = self.calendar.clock(*paused_until)))
    }
}
