//! The rule of the settled time.

use iris_server_limits::{CLOCK_LEADS_MAX, SETTLING_MS};
use iris_types::Timestamp;
use iris_vnode::codec::Reader;
use iris_vnode::settled::{ClockDoubt, SettledClock};

use crate::NOW;
use crate::random_changes::Random;

const HOUR: u64 = 3_600_000;
const DAY: u64 = 24 * HOUR;
const YEAR: i64 = 365 * DAY as i64;

/// A server whose wall clock is wrong by `error`.
struct Server {
    clock: SettledClock,
    right: u64,
    error: i64,
}

impl Server {
    fn new() -> Self {
        Self { clock: SettledClock::new(Timestamp(NOW)), right: NOW, error: 0 }
    }

    fn wall(&self) -> Timestamp {
        Timestamp(self.right.saturating_add_signed(self.error))
    }

    fn run(&mut self, ms: u64) {
        self.right += ms;
        self.clock.advance(self.wall(), ms, SETTLING_MS);
    }

    fn set_error(&mut self, error: i64) {
        self.error = error;
        self.run(0);
    }

    /// Stops for `ms`, and starts with the stored clock. Returns its size.
    fn restart(&mut self, ms: u64, error: i64) -> usize {
        let mut bytes = Vec::new();
        self.clock.put(&mut bytes);
        assert_eq!(SettledClock::read(&mut Reader::new(bytes.clone().into(), "clock")).unwrap(), self.clock);
        self.right += ms;
        self.error = error;
        self.clock.resume(self.wall());
        bytes.len()
    }

    /// Returns by how much the settled time is ahead of the right one, and the doubt.
    fn state(&self) -> (i64, Option<ClockDoubt>) {
        (self.clock.time(self.wall()).get().0 as i64 - self.right as i64, self.clock.doubt())
    }
}

#[test]
fn jump_settles_after_exactly_72_hours_and_a_second_one_waits_by_itself() {
    let mut server = Server::new();
    server.set_error(YEAR);
    server.run(DAY);
    server.set_error(2 * YEAR);
    server.run(SETTLING_MS - DAY - 1);
    assert_eq!(server.state(), (0, Some(ClockDoubt::Ahead)));
    server.run(1);
    assert_eq!(server.state(), (YEAR, Some(ClockDoubt::Ahead)));
    server.run(DAY);
    assert_eq!(server.state(), (2 * YEAR, None));
}

#[test]
fn only_a_stop_of_more_than_a_week_is_suspect_and_time_at_rest_does_not_count() {
    for (days, doubt) in [(7, None), (8, Some(ClockDoubt::Ahead))] {
        let mut server = Server::new();
        server.restart(days * DAY, 0);
        server.restart(4 * DAY, 0);
        assert_eq!(server.state(), (-(((days + 4) * DAY) as i64), doubt));
        server.run(SETTLING_MS);
        assert_eq!(server.state(), (0, None));
    }
}

#[test]
fn correction_ends_the_doubt_at_once_also_if_the_error_has_hidden_a_stop() {
    for (error, doubt) in [(YEAR, ClockDoubt::Ahead), (-YEAR, ClockDoubt::Behind)] {
        for stop in [0, 2 * DAY] {
            let mut server = Server::new();
            server.restart(stop, error);
            server.run(2 * DAY);
            assert_eq!(server.clock.doubt(), Some(doubt));
            server.set_error(0);
            assert_eq!(server.state(), (-(stop as i64), None));
        }
    }
}

#[test]
fn clock_that_stays_behind_is_followed_and_protects_against_the_way_back() {
    let mut server = Server::new();
    server.set_error(-YEAR);
    assert_eq!(server.state(), (-YEAR, Some(ClockDoubt::Behind)));
    server.run(SETTLING_MS);
    assert_eq!(server.state(), (-YEAR, None));
    server.set_error(0);
    assert_eq!(server.state(), (-YEAR, Some(ClockDoubt::Ahead)));
}

#[test]
fn server_that_restarts_all_the_time_keeps_up_in_bounded_room() {
    let mut server = Server::new();
    for _ in 0..3_000 {
        assert!(server.restart(60_000, 0) <= 16 * CLOCK_LEADS_MAX);
        server.run(HOUR / 6);
        assert!(matches!(server.state(), (ahead, None) if -ahead < DAY as i64));
    }
}

#[test]
fn no_error_that_is_corrected_in_time_settles_and_the_right_time_always_does() {
    for seed in 1..500 {
        let mut random = Random(seed);
        let mut server = Server::new();
        let mut wrong_for = 0;
        for _ in 0..60 {
            let ms = random.below(2 * DAY);
            let error = ((random.below(730) * DAY) as i64 - YEAR) >> random.below(24);
            if wrong_for + ms >= SETTLING_MS {
                server.set_error(0);
                wrong_for = 0;
            }
            match random.below(4) {
                0 => server.set_error(error),
                1 => _ = server.restart(random.below(20 * DAY) >> random.below(12), error),
                _ => {}
            }
            server.run(ms);
            wrong_for += ms;
            assert!(server.state().0 <= server.error.min(0), "seed {seed}");
        }
        server.set_error(0);
        server.run(SETTLING_MS);
        server.run(SETTLING_MS);
        assert!(matches!(server.state(), (-1_000..=0, None)), "seed {seed}");
    }
}
