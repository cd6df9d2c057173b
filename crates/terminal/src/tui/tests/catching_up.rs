//! Tests of mutes with an end, quiet hours, and the marks as read and unread.

use iris_client::{ConversationState, QuietChange, QuietHours, QuietSchedule, QuietSpan, ZoneOffset};
use iris_types::ErrorCode;
use iris_types::request::{MarkRead, Request, SetFlags};

use super::*;

const HOUR: u64 = 60 * MINUTE;

/// Removes the latest query with this request, and returns its number. Panics if there is none.
fn asked(screen: &mut TestScreen, request: Request) -> QueryNumber {
    let wanted = Query::Request(request);
    screen.asked(|query| *query == wanted)
}

fn set_flags(mask: Flags, values: Flags) -> Request {
    Request::SetFlags(SetFlags { target: user("bob").into(), mask, values })
}

fn tell_flags(screen: &mut TestScreen, flags: Flags) {
    let state =
        ConversationState { conversation: direct("bob"), read: Seq(4), unread: 0, flags, at: Timestamp(NOW) };
    screen.tell(ClientEvent::State { offset: Offset(1), state });
}

/// Returns `true` if a message of bob rings the bell at the time `now` of this machine.
fn rings(screen: &mut TestScreen, seq: u64, now: u64) -> bool {
    screen.done.clear();
    screen.app.set_terminal_focus(false);
    screen.app.set_now(Timestamp(now));
    screen.tell(message(user("bob").into(), direct("bob"), seq, "bob", text("hello")));
    screen.done.contains(&Effect::Bell)
}

#[test]
fn mute_ends_by_the_clock_of_the_server() {
    let mut screen = TestScreen::with_list(80, 24, list());
    let query = asked(&mut screen, Request::ReadQuietHours);
    screen.tell(ClientEvent::QuietHours { query, hours: Box::default(), at: Timestamp(NOW + 24 * HOUR) });
    screen.line("/to bob");
    screen.line("/mute 8h");
    let timed = Flags::MUTED.muted_until(Timestamp(NOW + 32 * HOUR));
    asked(&mut screen, set_flags(Flags::MUTED, timed));
    tell_flags(&mut screen, timed);
    assert!(!rings(&mut screen, 5, NOW + 7 * HOUR));
    assert!(rings(&mut screen, 6, NOW + 8 * HOUR));
}

#[test]
fn bell_is_silent_in_quiet_hours() {
    let mut screen = TestScreen::with_list(120, 24, list());
    screen.line("/quiet 22:00-07:00");
    let spans = (0..7).map(|weekday| QuietSpan::new(weekday, 22 * 60, 7 * 60)).collect();
    let schedule = QuietSchedule::new(spans, "UTC", vec![ZoneOffset::new(Timestamp(NOW), 0)]);
    let change = QuietChange::schedule(schedule.unwrap());
    let query = asked(&mut screen, Request::ChangeQuietHours(Box::new(change.clone())));
    let hours = Box::new(QuietHours::default().changed(change));
    screen.tell(ClientEvent::QuietHours { query, hours, at: Timestamp(NOW) });
    assert!(screen.shows("Quiet each day from 22:00 until 07:00"), "{:#?}", screen.rows());
    assert!(rings(&mut screen, 5, NOW + HOUR));
    assert!(!rings(&mut screen, 6, NOW + 2 * HOUR));
    assert!(rings(&mut screen, 7, NOW + 11 * HOUR));
}

#[test]
fn server_without_quiet_hours_causes_no_error_after_a_sync() {
    let mut screen = TestScreen::with_list(80, 24, list());
    let query = asked(&mut screen, Request::ReadQuietHours);
    screen.tell(ClientEvent::QueryFailed { query, refusal: ErrorCode::UnknownOpcode.into() });
    assert!(!screen.shows("too old"));
}

#[test]
fn mark_as_unread_goes_when_the_conversation_is_opened() {
    let mut screen = TestScreen::with_list(80, 24, list());
    screen.line("/to bob");
    screen.line("/mark unread");
    asked(&mut screen, set_flags(Flags::MARKED_UNREAD, Flags::MARKED_UNREAD));
    tell_flags(&mut screen, Flags::MARKED_UNREAD);
    screen.line("/to carol");
    assert!(screen.shows(" •"), "{:#?}", screen.rows());
    screen.line("/to bob");
    asked(&mut screen, set_flags(Flags::MARKED_UNREAD, Flags::default()));
}

#[test]
fn all_conversations_are_marked_as_read() {
    let mut screen = TestScreen::with_list(80, 24, list());
    tell_flags(&mut screen, Flags::MARKED_UNREAD);
    screen.line("/mark all");
    asked(&mut screen, set_flags(Flags::MARKED_UNREAD, Flags::default()));
    for (target, seq) in [(Target::Group(tea().0), 9), (user("carol").into(), 5)] {
        asked(&mut screen, Request::MarkRead(MarkRead { target, up_to: Seq(seq) }));
    }
}
