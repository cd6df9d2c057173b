//! Decides when a command is ended.
//!
//! A slow machine is no failure, so a build has no limit by the clock. It is ended only when it has stopped working: when it has
//! for a long time neither printed, nor computed, nor read or written anything.

use std::time::Duration;

use crate::descendants::Work;

/// Time without work after which a command is ended.
const IDLE_MAX: Duration = Duration::from_secs(15 * 60);
/// The least that counts as work. A program that only waits and polls stays below it for longer than [`IDLE_MAX`].
const WORK_MIN: Work = Work { processor_time: Duration::from_secs(5), bytes: 1 << 20 };
/// Cargo prints this before it waits for another build, however long that takes.
const WAITS_FOR_BUILD: &str = "Blocking waiting for file lock";

/// The limit of a command.
#[derive(Clone, Copy)]
pub(crate) enum Limit {
    /// Time by the clock, for a test that waits for servers.
    Clock(Duration),
    /// Processor time, for a test that only computes. It also has to keep working.
    Processor(Duration),
    /// It only has to keep working.
    WhileWorking,
}

/// The progress of one command. All times count from its start.
pub(crate) struct Watchdog {
    limit: Limit,
    last_active: Duration,
    last_work: Work,
    waits_for_build: bool,
}

impl Watchdog {
    pub(crate) fn new(limit: Limit) -> Self {
        Self { limit, last_active: Duration::ZERO, last_work: Work::default(), waits_for_build: false }
    }

    pub(crate) fn note_line(&mut self, now: Duration, line: &str) {
        self.last_active = now;
        self.waits_for_build = line.contains(WAITS_FOR_BUILD);
    }

    /// Returns the reason to end the command, if there is one. `work` is all that it has done.
    pub(crate) fn check(&mut self, now: Duration, work: Work) -> Option<String> {
        // The sums fall when a process outlives its parent.
        let has_worked = work.processor_time.abs_diff(self.last_work.processor_time)
            >= WORK_MIN.processor_time
            || work.bytes.abs_diff(self.last_work.bytes) >= WORK_MIN.bytes;
        if has_worked || self.waits_for_build {
            self.last_active = now;
            self.last_work = work;
        }
        match self.limit {
            Limit::Clock(most) => (now >= most).then(|| format!("it has run for {} s", most.as_secs())),
            Limit::Processor(most) if work.processor_time >= most => {
                Some(format!("it has used {} s of processor time", most.as_secs()))
            }
            Limit::Processor(_) | Limit::WhileWorking => (now >= self.last_active + IDLE_MAX)
                .then(|| format!("it has done nothing for {} minutes", IDLE_MAX.as_secs() / 60)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE: Duration = Duration::from_secs(60);

    /// Returns the minute of a day in which a command is ended that prints `line`, and then does this much in each minute.
    fn ended(limit: Limit, line: &str, processor_ms: u64, bytes: u64) -> Option<u32> {
        let mut watchdog = Watchdog::new(limit);
        watchdog.note_line(MINUTE, line);
        (1..=24 * 60).find(|&minute| {
            let processor_time = Duration::from_millis(processor_ms) * minute;
            watchdog
                .check(MINUTE * minute, Work { processor_time, bytes: bytes * u64::from(minute) })
                .is_some()
        })
    }

    #[test]
    fn a_silent_build_or_download_goes_on_however_slow_it_is() {
        assert_eq!(ended(Limit::WhileWorking, "Compiling iris", 600, 0), None);
        assert_eq!(ended(Limit::WhileWorking, "Downloading", 0, 100_000), None);
        assert_eq!(
            ended(Limit::WhileWorking, "  Blocking waiting for file lock on build directory", 0, 0),
            None
        );
    }

    #[test]
    fn a_build_that_only_polls_is_ended() {
        assert_eq!(ended(Limit::WhileWorking, "Compiling iris", 20, 1_000), Some(16));
    }

    #[test]
    fn a_test_is_ended_at_its_limit_although_it_works() {
        assert_eq!(ended(Limit::Clock(MINUTE * 20), "", 6_000, 0), Some(20));
        assert_eq!(ended(Limit::Processor(MINUTE * 20), "", 6_000, 0), Some(200));
    }
}
