//! Prints the progress of a benchmark on standard error, one line per second.

use iris_stdio::print_error;

use crate::clock::Stopwatch;
use crate::tally::Tally;

const EVERY_US: u64 = 1_000_000;

/// Prints lines about the progress of a benchmark, at most one a second. Remembers the counters of the last line, to
/// compute messages per second.
pub struct Progress {
    clock: Stopwatch,
    next_us: u64,
    said: Option<(u64, u64, u64)>,
}

impl Progress {
    pub fn new(clock: Stopwatch) -> Self {
        Self { clock, next_us: 0, said: None }
    }

    /// Prints a progress line, labelled `phase`, with the messages per second that were acknowledged and delivered
    /// since the previous line. Does nothing if the previous line is less than a second old.
    pub fn show(&mut self, phase: &str, tally: &Tally) {
        let now_us = self.clock.micros();
        if now_us < self.next_us {
            return;
        }
        self.next_us = now_us + EVERY_US;
        let (at_us, acked, shown) = self.said.replace((now_us, tally.acked, tally.shown)).unwrap_or_default();
        let rate = |count: u64| count * 1_000_000 / now_us.saturating_sub(at_us).max(1);
        let window = &tally.window;
        let mut line = format!(
            "{:>5} s  {phase:<9} acked {:>7}/s  delivered {:>7}/s",
            now_us / 1_000_000,
            rate(tally.acked - acked),
            rate(tally.shown - shown)
        );
        if window.send_to_receive.count() > 0 {
            let p99 = window.send_to_receive.quantile_ms(0.99);
            line += &format!("  send->receive p99 {p99:.1} ms");
        }
        if tally.errors + tally.disconnects > 0 {
            line += &format!("  errors {}  disconnects {}", tally.errors, tally.disconnects);
        }
        print_error!("{line}");
    }

    /// Prints the text that `line` returns, if a second has passed since the last line.
    pub fn show_line(&mut self, line: impl FnOnce() -> String) {
        let now_us = self.clock.micros();
        if now_us >= self.next_us {
            self.next_us = now_us + EVERY_US;
            print_error!("{:>5} s  {}", now_us / 1_000_000, line());
        }
    }
}
