//! Tests of single rules. The simulator runs them together under long overload.

use std::collections::VecDeque;

use iris_server_limits::{BULK_CAPACITY_MIN, INTERACTIVE_STANDING_MIN, LINK_BYTES_MAX, LINK_ITEMS_MAX};
use iris_types::Monotonic;
use iris_types::load::{Level, Load};
use iris_types::request::ConnectionId;

use super::{Intake, LoopLoad, Ticket};

const START: Monotonic = Monotonic(0);

const fn ticket(slot: u32, is_bulk: bool) -> Ticket {
    let session = ConnectionId { edge: 0, event_loop: 0, slot, generation: 1 };
    Ticket { session, is_bulk, heap_bytes: 0 }
}

fn add(intake: &mut Intake<u32>, requests: std::ops::Range<u32>, ticket: Ticket) {
    for request in requests {
        intake.push(request, ticket, START);
    }
}

fn take(intake: &mut Intake<u32>, limit: usize) -> Vec<u32> {
    let mut turn = VecDeque::new();
    intake.take(limit, &mut turn);
    turn.into_iter().map(|(request, _)| request).collect()
}

/// Measures every 100 ms after `from_ms` until `to_ms`, and returns the level.
fn level_after(intake: &mut Intake<u32>, from_ms: u64, to_ms: u64) -> u8 {
    for interval in from_ms / 100 + 1..=to_ms / 100 {
        intake.measure(Monotonic(100 * interval));
    }
    intake.load().level.number()
}

#[test]
fn interactive_requests_overtake_but_leave_a_quarter_of_the_turn() {
    let mut intake = Intake::default();
    add(&mut intake, 100..104, ticket(1, true));
    add(&mut intake, 0..7, ticket(2, false));
    assert_eq!(take(&mut intake, 8), [0, 1, 2, 3, 4, 5, 100, 101]);
    assert_eq!(take(&mut intake, 8), [6, 102, 103]);
}

#[test]
fn requests_of_a_session_keep_their_order() {
    let mut intake = Intake::default();
    add(&mut intake, 0..5, ticket(1, false));
    add(&mut intake, 5..7, ticket(1, true));
    add(&mut intake, 7..9, ticket(1, false));
    assert_eq!([take(&mut intake, 4), take(&mut intake, 9)].concat(), [0, 1, 2, 3, 4, 5, 6, 7, 8]);
    add(&mut intake, 100..101, ticket(2, true));
    add(&mut intake, 9..10, ticket(1, false));
    assert_eq!(take(&mut intake, 4), [9, 100], "the session is interactive again");
}

#[test]
fn bulk_requests_leave_memory_for_interactive_ones() {
    let mut intake = Intake::default();
    add(&mut intake, 0..7, Ticket { heap_bytes: LINK_BYTES_MAX / 8, ..ticket(1, true) });
    assert_eq!((intake.room(), intake.accepts(true), intake.accepts(false)), (0, false, true));
    add(&mut intake, 7..8, Ticket { heap_bytes: LINK_BYTES_MAX, ..ticket(2, false) });
    assert!(!intake.accepts(false));
    take(&mut intake, 8);
    assert!(intake.accepts(true));
    add(&mut intake, 0..LINK_ITEMS_MAX as u32, ticket(2, false));
    assert!(!intake.accepts(false));
}

#[test]
fn room_is_what_the_worker_has_recently_taken_in_200_ms() {
    let mut intake = Intake::default();
    add(&mut intake, 0..96, ticket(1, true));
    assert_eq!(intake.room(), BULK_CAPACITY_MIN - 96);
    take(&mut intake, 96);
    for interval in 1..=8 {
        add(&mut intake, 0..5_000, ticket(1, true));
        take(&mut intake, 5_000);
        assert!(intake.measure(Monotonic(100 * interval)), "the edges get a report");
    }
    assert!((9_900..=10_000).contains(&intake.room()), "{}", intake.room());
    assert_eq!(intake.deadline(), None);
}

#[test]
fn few_requests_that_wait_long_are_no_overload() {
    let mut intake = Intake::default();
    add(&mut intake, 1..INTERACTIVE_STANDING_MIN as u32, ticket(1, false));
    add(&mut intake, 0..1_024, ticket(2, true));
    assert_eq!(level_after(&mut intake, 0, 60_000), 0);
    assert_eq!(intake.status().interactive_wait_ms, 60_000);
}

#[test]
fn stalled_process_with_a_queue_that_then_shrinks_is_no_overload() {
    let mut intake = Intake::default();
    add(&mut intake, 0..5_000, ticket(1, false));
    for interval in 100..150 {
        take(&mut intake, 100);
        intake.measure(Monotonic(100 * interval));
        assert_eq!(intake.load().level, Level::Normal);
    }
}

#[test]
fn requests_that_wait_for_the_start_of_the_worker_are_no_overload() {
    let mut intake = Intake::default();
    add(&mut intake, 0..5_000, ticket(1, false));
    for interval in 1..30 {
        intake.excuse_interval();
        intake.measure(Monotonic(100 * interval));
    }
    assert_eq!(intake.load(), Load::default());
}

#[test]
fn level_rises_every_300_ms_and_falls_every_5_s() {
    let mut intake = Intake::default();
    add(&mut intake, 0..300, ticket(1, false));
    assert_eq!(level_after(&mut intake, 0, 200), 0);
    assert_eq!(level_after(&mut intake, 200, 300), 1);
    assert_eq!(level_after(&mut intake, 300, 1_600), 5);
    assert_eq!(intake.load(), Load { level: Level::ShedsSends, refused_percent: 10, wait_ms: 1_600 });
    assert_eq!(intake.load().retry_after_ms(), 1_600);
    take(&mut intake, 300);
    // The last users are admitted again at 2,600 ms.
    assert_eq!(level_after(&mut intake, 1_600, 7_400), 5);
    assert_eq!(level_after(&mut intake, 7_400, 7_500), 4);
    assert_eq!(level_after(&mut intake, 7_500, 27_400), 1);
    assert_eq!(level_after(&mut intake, 27_400, 27_500), 0);
    assert_eq!(intake.deadline(), None);
}

#[test]
fn level_stays_longer_after_a_fall_that_came_too_early() {
    let mut intake = Intake::default();
    let mut now = 0;
    for hold_ms in [5_000, 40_000, 300_000, 300_000] {
        add(&mut intake, 0..300, ticket(1, false));
        assert_eq!(level_after(&mut intake, now, now + 300), 1);
        take(&mut intake, 300);
        assert_eq!(level_after(&mut intake, now + 300, now + 200 + hold_ms), 1);
        now += 300 + hold_ms;
        assert_eq!(level_after(&mut intake, now - 100, now), 0);
    }
}

#[test]
fn bulk_queue_alone_raises_the_level_to_3() {
    let mut intake = Intake::default();
    add(&mut intake, 0..5_000, ticket(1, true));
    assert_eq!(level_after(&mut intake, 0, 10_000), 3);
}

#[test]
fn forced_levels_end_without_a_slow_descent() {
    let mut intake = Intake::<u32>::default();
    intake.force_level(Level::ShedsPresence, Monotonic(1_000));
    assert!(intake.status().is_drill && intake.deadline().is_some());
    assert!(intake.measure(START));
    intake.set_stalled(true);
    assert_eq!(intake.load(), Load { level: Level::ShedsSends, refused_percent: 100, wait_ms: 0 });
    intake.set_stalled(false);
    assert_eq!(level_after(&mut intake, 0, 900), 2);
    assert!(intake.measure(Monotonic(1_000)));
    assert_eq!((intake.load(), intake.deadline()), (Load::default(), None));
}

#[test]
fn event_loop_is_behind_only_if_its_turns_are_long_and_full() {
    let level_with = |sessions, turn_ms: u64| {
        let mut load = LoopLoad::default();
        for turn in 0..2_000 / turn_ms {
            load.end_turn(sessions, Monotonic(turn * turn_ms), Monotonic((turn + 1) * turn_ms));
        }
        load.load().level.number()
    };
    assert_eq!([level_with(1_000, 20), level_with(100, 200), level_with(1_000, 25)], [0, 0, 5]);
}
