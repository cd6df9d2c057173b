//! Attributes of messages: quiet messages, the timer, retries, and the format that they need.

use iris_types::request::{Answer, HistoryFrom, MarkRead, ReadHistory, Request, SendMessage, SetFlags};
use iris_types::{
    Attributes, ErrorCode, Flags, Format, HistoryEntry, InboxItem, Policy, Seq, Target, Timer, Timestamp,
};
use iris_worker::{Input, WorkerLimits};

use crate::world::*;

const HOUR: u64 = 3_600_000;

pub(crate) fn with(send: SendMessage, set: impl FnOnce(&mut Attributes)) -> SendMessage {
    let mut attributes = Attributes::new();
    set(&mut attributes);
    SendMessage { body: send.body.with_attributes(attributes), ..send }
}

pub(crate) fn quiet(send: SendMessage) -> SendMessage {
    with(send, |attributes| attributes.quiet = true)
}

fn timer(send: SendMessage, seconds: u32) -> SendMessage {
    with(send, |attributes| attributes.timer = Timer::from_seconds(seconds))
}

fn to(world: &mut World, target: &Target, text: &str) -> SendMessage {
    SendMessage { to: target.clone(), ..message(world.id(), "nobody", text) }
}

/// Returns unread count, last seq and preview of the only conversation in the list.
fn summary(world: &mut World, who: &str) -> (u64, u64, String) {
    let [one] = <[_; 1]>::try_from(world.list(who, 9)).unwrap();
    (one.unread, one.last_seq.0, String::from_utf8_lossy(&one.last.text).into_owned())
}

fn latest(world: &mut World, who: &str, with: &Target) -> Vec<HistoryEntry> {
    let read = ReadHistory { with: with.clone(), from: HistoryFrom::Latest, limit: 99 };
    match world.ask(who, Request::ReadHistory(read)) {
        Answer::HistoryPage(page) => page.entries,
        other => panic!("no page: {other:?}"),
    }
}

fn forget_everything(world: &mut World) {
    world.settle();
    world.restart_without_cache();
}

#[test]
fn quiet_message_is_delivered_but_neither_unread_nor_the_last_message() {
    // With the limit 0, inboxes and lists refer to all messages.
    for (workers, body_copies_bytes_max, is_group) in
        [(1, 4_096, false), (2, 0, false), (1, 0, true), (2, 4_096, true)]
    {
        let mut world = World::new(workers, WorkerLimits { body_copies_bytes_max, ..small() });
        let (to_b, to_a) = if is_group {
            let group = Target::Group(world.group("a", Policy::ADMINS_ADD, &["b", "c", "d"]));
            (group.clone(), group)
        } else {
            (Target::User(user("b")), Target::User(user("a")))
        };
        let send = to(&mut world, &to_b, "text");
        let seq = world.send_as("a", send).unwrap().seq.0;
        forget_everything(&mut world);
        // More ranges than a user conversation stores.
        for round in 1..=20 {
            for send in [to(&mut world, &to_b, "text"), quiet(to(&mut world, &to_b, "reaction"))] {
                world.send_as("a", send).unwrap();
            }
            world.pass(2_000);
            assert_eq!(summary(&mut world, "b"), (seq + round, seq + 2 * round, "text".to_owned()));
        }
        forget_everything(&mut world);
        assert_eq!(summary(&mut world, "a"), (0, seq + 40, "text".to_owned()));
        assert_eq!(summary(&mut world, "b"), (seq + 20, seq + 40, "text".to_owned()));
        let last = world.inbox_entries("b").pop().unwrap();
        assert!(matches!(&last.item, InboxItem::Message(message) if message.body.attributes().quiet));

        let mark = world.begin_any("b", Request::MarkRead(MarkRead { target: to_a, up_to: Seq(seq + 40) }));
        world.run();
        world.pass(300);
        assert_eq!(world.answer(mark), Some(Answer::Done));
        assert_eq!(summary(&mut world, "b").0, 0);
    }
}

#[test]
fn group_receipts_are_about_the_last_message_that_is_not_quiet() {
    let mut world = World::new(1, small());
    let group = world.group("a", Policy::ADMINS_ADD, &["b"]);
    let text = world.say("a", group, "text").unwrap();
    let send = quiet(to_group(world.id(), group, "reaction"));
    let reaction = world.send_as("a", send).unwrap();
    forget_everything(&mut world);
    world.begin_any("b", Request::MarkRead(MarkRead { target: Target::Group(group), up_to: text.seq }));
    world.run();
    world.pass(300);
    world.settle();
    let receipts = world.inbox_entries("a").into_iter().filter_map(|entry| match &entry.item {
        InboxItem::GroupReceipt(receipt) => Some((receipt.seq, receipt.read)),
        _ => None,
    });
    assert!(text.seq < reaction.seq);
    assert_eq!(receipts.collect::<Vec<_>>(), [(text.seq, 1)]);
}

#[test]
fn timer_stamps_later_messages_that_are_not_quiet_until_it_is_turned_off() {
    for is_group in [false, true] {
        let mut world = World::new(2, small());
        let (to_b, to_a) = if is_group {
            let group = Target::Group(world.group("a", Policy::ADMINS_ADD, &["b"]));
            (group.clone(), group)
        } else {
            (Target::User(user("b")), Target::User(user("a")))
        };
        for send in [to(&mut world, &to_b, "before"), timer(to(&mut world, &to_b, "on"), 3_600)] {
            world.send_as("a", send).unwrap();
        }
        forget_everything(&mut world);
        let now = world.now;
        let ending = |send, end| with(send, |attributes| attributes.expires_at = Some(Timestamp(end)));
        for send in [
            to(&mut world, &to_a, "plain"),
            ending(to(&mut world, &to_a, "earlier"), now + HOUR / 2),
            ending(to(&mut world, &to_a, "later"), now + 2 * HOUR),
            quiet(to(&mut world, &to_a, "reaction")),
        ] {
            world.send_as("b", send).unwrap();
        }
        let told: Vec<_> = latest(&mut world, "b", &to_a)
            .iter()
            .rev()
            .map(|entry| entry.body.attributes().current_timer)
            .collect();
        assert_eq!(told[..2], [Timer::from_seconds(3_600), None]);
        for send in [timer(to(&mut world, &to_b, "off"), 0), to(&mut world, &to_b, "after")] {
            world.send_as("a", send).unwrap();
        }
        forget_everything(&mut world);
        let history = latest(&mut world, "a", &to_b);
        let lifetimes: Vec<_> = history[usize::from(is_group)..]
            .iter()
            .map(|entry| entry.body.attributes().expires_at.map(|end| end.0 - now))
            .collect();
        assert_eq!(lifetimes, [None, None, Some(HOUR), Some(HOUR / 2), Some(HOUR), None, None, None]);
        assert!(history.iter().all(|entry| entry.body.attributes().current_timer.is_none()));
    }
}

#[test]
fn only_admins_set_the_timer_of_a_group() {
    let mut world = World::new(1, small());
    let group = world.group("a", Policy::ADMINS_ADD, &["b"]);
    let set = |world: &mut World, who| {
        let send = timer(to_group(world.id(), group, "on"), 3_600);
        world.send_as(who, send).err()
    };
    assert_eq!(set(&mut world, "b"), Some(ErrorCode::NotAllowed));
    assert_eq!(set(&mut world, "c"), Some(ErrorCode::NotMember));
    world.change("a", group, "role b admin");
    assert_eq!(set(&mut world, "b"), None);
    // A change of the group writes the row with the timer, too.
    world.change("a", group, "rename Tea");
    forget_everything(&mut world);
    let newest = latest(&mut world, "a", &Target::Group(group)).pop().unwrap();
    assert_eq!(newest.body.attributes().current_timer, Timer::from_seconds(3_600));
    assert_eq!(newest.body.attributes().expires_at, None);
}

#[test]
fn sender_of_a_stamped_message_gets_its_entry_and_may_retry_only_with_the_same_attributes() {
    let mut world = World::new(1, WorkerLimits::default());
    world.attach("a");
    let on = timer(message(world.id(), "b", "on"), 3_600);
    world.send_as("a", on.clone()).unwrap();
    let send = message(world.id(), "b", "text");
    let first = world.send_as("a", send.clone()).unwrap();
    assert_eq!(first.offset, None);
    let (pushed_to, entry) = world.pushes.last().unwrap();
    let InboxItem::Message(own) = &entry.item else { panic!("{entry:?}") };
    assert_eq!(
        (*pushed_to, own.body.attributes().expires_at),
        (session("a"), Some(first.sent_at.plus_millis(HOUR)))
    );

    forget_everything(&mut world);
    assert_eq!(world.send_as("a", send.clone()), Ok(first));
    assert_eq!(
        world.send_as("a", with(send.clone(), |attributes| attributes.mentions = vec![user("b")])),
        Ok(first)
    );
    let early = with(send.clone(), |attributes| attributes.expires_at = Some(first.sent_at));
    for other in [quiet(send), early, timer(on, 7_200)] {
        assert_eq!(world.send_as("a", other), Err(ErrorCode::IdConflict));
    }
}

#[test]
fn attributes_and_muted_mentions_are_refused_until_the_format_is_raised() {
    let mut world = World::new(1, small());
    world.workers = world.workers.drain(..).map(|worker| worker.with_format(Format::FIRST)).collect();
    world.send("a", "b", "text");
    let send = quiet(message(world.id(), "b", "reaction"));
    let flags = Flags::MENTIONS_MUTED;
    let set = Request::SetFlags(SetFlags { target: Target::User(user("b")), mask: flags, values: flags });
    assert_eq!(world.send_as("a", send.clone()), Err(ErrorCode::Unavailable));
    assert_eq!(refused(world.ask("a", set.clone())), Some(ErrorCode::BadFrame));
    world.tell_all(|| Input::Format(Format::ATTRIBUTES));
    assert_eq!(world.send_as("a", send).map(|sent| sent.seq), Ok(Seq(2)));
    assert_eq!(world.ask("a", set), Answer::Done);
}
