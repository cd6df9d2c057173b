//! Quiet hours, mutes with an end, and mentions of all members.

use iris_types::limits::MENTION_OF_ALL_MEMBERS_MAX;
use iris_types::request::{Answer, Request, SendMessage, SetFlags};
use iris_types::{
    ConversationId, ErrorCode, Flags, Format, InboxItem, Policy, QuietChange, QuietHours, QuietSchedule,
    QuietSpan, Target, Timestamp, ZoneOffset,
};
use iris_worker::Input;

use crate::attributes::{quiet, with};
use crate::notifications::{forget_everything, from_ben, mute, selected, subscribed};
use crate::world::*;

const MINUTE_MS: u64 = 60_000;

/// Returns anna's quiet hours after a request, and the server's time.
fn hours_after(world: &mut World, request: Request) -> (QuietHours, Timestamp) {
    match world.ask("anna", request) {
        Answer::QuietHours(hours, at) => (*hours, at),
        other => panic!("{other:?}"),
    }
}

fn change(change: QuietChange) -> Request {
    Request::ChangeQuietHours(Box::new(change))
}

fn to_all(world: &mut World, group: ConversationId) -> SendMessage {
    let send = SendMessage { to: Target::Group(group), ..message(world.id(), "anna", "@All") };
    with(send, |attributes| attributes.mentions = vec![user("All")])
}

/// Sends a message, and returns `true` if anna's copy of it mentions all members.
fn reaches_all(world: &mut World, from: &str, send: SendMessage) -> bool {
    let id = world.send_as(from, send).unwrap().id;
    world.pass(2_000);
    let copy = world.inbox_entries("anna").into_iter().find_map(|entry| match &entry.item {
        InboxItem::Message(message) if message.id == id => Some(message.body.attributes().mentions_all),
        _ => None,
    });
    copy.unwrap()
}

/// The model counts minutes since 1970 itself, and shares nothing with `QuietHours::is_quiet`.
#[test]
fn no_device_is_selected_in_quiet_hours_or_under_a_mute_and_each_is_at_all_other_times() {
    let mut outcomes = [0; 2];
    for seed in 0..12 {
        let mut random = fastrand::Rng::with_seed(seed);
        let mut world = subscribed(2);
        from_ben(&mut world);
        let (mut quiet_minutes, mut pause_end, mut mute_end) = (0..0, 0, 0);
        for step in 0..25 {
            let now = hours_after(&mut world, Request::ReadQuietHours).1.0;
            let soon = (now / 1_000 + random.u64(..240)) * 1_000;
            match random.u8(..6) {
                0 => {
                    pause_end = soon;
                    hours_after(&mut world, change(QuietChange::pause(Timestamp(soon))));
                }
                1 => {
                    mute_end = soon;
                    mute(&mut world, Flags::MUTED.muted_until(Timestamp(soon)));
                }
                2 => {
                    quiet_minutes = soon / MINUTE_MS..soon / MINUTE_MS + random.u64(1..4);
                    let zone = random.i16(-720..=840);
                    let local = |minute: u64| minute.strict_add_signed(zone.into());
                    let (from, until) = (local(quiet_minutes.start), local(quiet_minutes.end));
                    let span = QuietSpan::new(
                        ((from / 1_440 + 3) % 7) as u8,
                        (from % 1_440) as u16,
                        (until % 1_440) as u16,
                    );
                    let schedule =
                        QuietSchedule::new(vec![span], "", vec![ZoneOffset::new(Timestamp(0), zone)]);
                    hours_after(&mut world, change(QuietChange::schedule(schedule.unwrap())));
                }
                3 => forget_everything(&mut world),
                4 => world.restart(),
                _ => world.pass(random.u64(..2 * MINUTE_MS)),
            }
            let is_mention = random.bool();
            let mentions = if is_mention { vec![user("anna")] } else { Vec::new() };
            let send =
                with(message(world.id(), "anna", "hello"), |attributes| attributes.mentions = mentions);
            let sent_at = world.send_as("ben", send).unwrap().sent_at.0;
            world.pass(2_000);
            let is_notified =
                world.arrivals.pop().is_some_and(|arrival| selected(&mut world, &arrival).0 == "de");
            let now = hours_after(&mut world, Request::ReadQuietHours).1.0;
            let is_silent = |at: u64| {
                at < pause_end || quiet_minutes.contains(&(at / MINUTE_MS)) || at < mute_end && !is_mention
            };
            // Between the message and its notification the answer may change.
            if is_silent(sent_at) == is_silent(now) {
                assert_eq!(is_notified, !is_silent(now), "seed {seed}, step {step}");
                outcomes[usize::from(is_notified)] += 1;
            }
        }
    }
    assert!(outcomes.iter().all(|count| *count > 50), "{outcomes:?}");
}

#[test]
fn change_of_quiet_hours_is_told_once_and_outlasts_a_change_of_the_privacy_settings() {
    let mut world = World::new(1, small());
    let pause = change(QuietChange::pause(Timestamp(7)));
    let paused = hours_after(&mut world, pause.clone()).0;
    assert_eq!((hours_after(&mut world, pause).0, world.inbox_entries("anna").len()), (paused.clone(), 1));
    let privacy = iris_types::SettingsChange { typing: Some(false), ..Default::default() };
    assert_eq!(world.ask("anna", Request::ChangeSettings(privacy)), Answer::Done);
    forget_everything(&mut world);
    assert_eq!(hours_after(&mut world, Request::ReadQuietHours).0, paused);
    assert!(
        matches!(world.ask("anna", Request::ReadSettings), Answer::Settings(settings) if !settings.typing)
    );
}

#[test]
fn list_and_inbox_have_the_end_of_a_mute_and_the_list_drops_the_mute_then() {
    let mut world = World::new(1, small());
    let sent_at = world.send("ben", "anna", "hello").sent_at;
    let timed = Flags::MUTED.muted_until(sent_at.plus_millis(60 * MINUTE_MS));
    mute(&mut world, timed);
    forget_everything(&mut world);
    assert_eq!(world.list("anna", 9)[0].flags, timed);
    assert!(matches!(world.inbox_entries("anna")[1].item, InboxItem::State(state) if state.flags == timed));
    world.pass(61 * MINUTE_MS);
    assert_eq!(world.list("anna", 9)[0].flags, Flags::default());
}

#[test]
fn mention_of_all_gets_through_a_mute_from_any_member_of_a_small_group_and_from_an_admin_of_a_large_one() {
    let mut world = subscribed(2);
    let others: Vec<String> = (3..MENTION_OF_ALL_MEMBERS_MAX).map(|number| format!("u{number}")).collect();
    let members: Vec<&str> = others.iter().map(String::as_str).chain(["anna", "carl"]).collect();
    let group = world.group("ben", Policy::ADMINS_ADD, &members);
    world.pass(2_000);
    let set = SetFlags { target: Target::Group(group), mask: Flags::MUTED, values: Flags::MUTED };
    assert_eq!(world.ask("anna", Request::SetFlags(set)), Answer::Done);
    let tell_all = |world: &mut World, from: &str| {
        world.arrivals.clear();
        let send = to_all(world, group);
        let is_marked = reaches_all(world, from, send.clone());
        assert!(world.send_as(from, send).is_ok(), "a retry gets the first answer");
        let is_notified = world.arrivals.pop().is_some_and(|arrival| selected(world, &arrival).0 == "de");
        assert_eq!(is_marked, is_notified);
        is_notified
    };
    assert!(tell_all(&mut world, "carl"));
    world.change("ben", group, "add dora");
    assert!(!tell_all(&mut world, "carl") && tell_all(&mut world, "ben"));
    world.change("ben", group, "add all");
    assert!(!tell_all(&mut world, "ben"), "a member of that name wins");
}

#[test]
fn only_a_new_message_of_a_group_mentions_all() {
    let mut world = World::new(1, small());
    let group = world.group("ben", Policy::ADMINS_ADD, &["anna"]);
    let edit = quiet(to_all(&mut world, group));
    let direct = SendMessage { to: Target::User(user("anna")), ..to_all(&mut world, group) };
    assert!(!reaches_all(&mut world, "ben", edit) && !reaches_all(&mut world, "ben", direct));
}

#[test]
fn nothing_of_this_is_stored_until_the_upgrade_is_finished() {
    let mut world = World::new(1, small());
    world.workers = world.workers.drain(..).map(|worker| worker.with_format(Format(2))).collect();
    let group = world.group("ben", Policy::ADMINS_ADD, &["anna"]);
    let set = |mask, values| Request::SetFlags(SetFlags { target: Target::Group(group), mask, values });
    let requests = [
        set(Flags::MARKED_UNREAD, Flags::MARKED_UNREAD),
        set(Flags::MUTED, Flags::MUTED.muted_until(Timestamp(1))),
        change(QuietChange::pause(Timestamp(1))),
    ];
    for is_finished in [false, true] {
        let send = to_all(&mut world, group);
        assert_eq!(reaches_all(&mut world, "ben", send), is_finished);
        for request in requests.clone() {
            assert_eq!(
                refused(world.ask("anna", request)),
                (!is_finished).then_some(ErrorCode::UnknownOpcode)
            );
        }
        world.tell_all(|| Input::Format(Format::QUIET_HOURS));
    }
}
