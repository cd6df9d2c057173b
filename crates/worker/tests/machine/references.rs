//! Messages whose bodies are stored only in their conversations, and pages and pushes that need them.

use iris_server_limits::{
    BODY_COPIES_BYTES_MAX, REFERENCES_ATTEMPTS_MAX, REFERENCES_WAIT_MS_MAX, STREAM_FRAME_FORWARDS_MAX,
};
use iris_types::request::{Answer, CursorCheck, ListConversations, Request, RequestId};
use iris_types::{BodyKind, ConversationId, ErrorCode, Offset, Policy, Position};
use iris_worker::WorkerLimits;

use crate::groups::{names, received, refs};
use crate::parked::Damage;
use crate::world::*;

const ADDS: Policy = Policy::ADMINS_ADD;

/// Returns a text that is too long to be copied to an inbox.
pub(crate) fn long(text: &str) -> String {
    format!("{text} {}", "x".repeat(BODY_COPIES_BYTES_MAX))
}

pub(crate) fn worker_of(world: &World, name: &str) -> usize {
    world.worker_with(world.count().of_user(&user(name)))
}

/// Returns a user on another worker than `z`. Their conversation is there, too, because the user's name is lower.
pub(crate) fn friend_elsewhere(world: &World) -> String {
    let is_elsewhere = |friend: &String| worker_of(world, friend) != worker_of(world, "z");
    (0..).map(|index| format!("friend{index}")).find(is_elsewhere).unwrap()
}

pub(crate) fn read_inbox(world: &mut World, name: &str, after: u64) -> RequestId {
    let id =
        world.begin_any(name, Request::ReadInbox { after: Offset(after), check: CursorCheck::PreviousPage });
    world.run();
    id
}

/// Returns the texts of a page, or the reason why there is none.
pub(crate) fn texts(answer: Option<Answer>) -> Result<Vec<String>, Option<ErrorCode>> {
    match answer {
        Some(Answer::InboxPage(page)) => Ok(page.entries.iter().map(|entry| text_of(entry)).collect()),
        answer => Err(answer.and_then(refused)),
    }
}

#[test]
fn page_has_messages_of_many_conversations_on_all_workers() {
    for workers in [1, 3] {
        let mut world = World::new(workers, small());
        let names = names(40);
        // A body of 120 bytes to 40 members is not copied.
        let groups: Vec<_> = (0..20).map(|_| world.group(&names[0], ADDS, &refs(&names[1..]))).collect();
        let text = |number: usize| format!("{number:0>120}");
        for number in 0..50 {
            world.say(&names[number % 7], groups[number % groups.len()], &text(number)).unwrap();
        }
        world.pass(2_000);
        for is_stored in [false, true] {
            if is_stored {
                world.settle();
                world.restart_without_cache();
            }
            let found = received(&mut world, &names[9]);
            assert_eq!(found[20..], (0..50).map(text).collect::<Vec<_>>(), "{workers} workers, {is_stored}");
        }
        let listed = world.list(&names[9], 9);
        let last = |group: &ConversationId| groups.iter().position(|one| one == group).unwrap();
        for item in &listed {
            let number = last(&item.conversation);
            let number = if number < 10 { number + 40 } else { number + 20 };
            assert_eq!(
                (&item.last.text[..], &item.last.from),
                (text(number).as_bytes(), &user(&names[number % 7]))
            );
        }
        assert_eq!(listed.len(), groups.len());
    }
}

#[test]
fn large_body_is_pushed_to_users_on_every_worker() {
    for workers in [1, 3] {
        let mut world = World::new(workers, WorkerLimits::default());
        let names = names(12);
        let group = world.group(&names[0], ADDS, &refs(&names[1..]));
        world.pass(2_000);
        names.iter().for_each(|name| drop(world.attach(name)));
        world.pushes.clear();
        let text = long("hello");
        world.say(&names[3], group, &text).unwrap();
        let pushed: Vec<_> = world.pushes.iter().map(|(_, entry)| text_of(entry)).collect();
        assert_eq!(pushed, vec![text; 11], "to everybody but the sender's own connection");
        assert_eq!(world.told_to_sync, []);
    }
}

#[test]
fn device_syncs_if_the_body_did_not_come_with_the_forward() {
    let mut world = World::new(2, WorkerLimits::default());
    let friend = friend_elsewhere(&world);
    world.attach("z");
    world.send(&friend, "z", "first");
    // The first attempt is lost. The source keeps the forward, but not the body.
    let own = worker_of(&world, "z");
    let text = long("second");
    let id = world.id();
    world.begin(&friend, message(id, "z", &text));
    let away = std::mem::replace(&mut world.workers[own], crate::group_faults::dead());
    world.run();
    world.workers[own] = away;
    assert_eq!(world.told_to_sync, []);
    world.pass(2_000);
    assert_eq!(world.told_to_sync, [(session("z"), 2)]);
    assert_eq!(received(&mut world, "z"), ["first".to_owned(), text]);
}

#[test]
fn page_ends_before_a_message_that_no_worker_brings() {
    let mut world = World::new(2, WorkerLimits::default());
    let friend = friend_elsewhere(&world);
    world.send("z", "z", "0");
    let all = ["0".to_owned(), long("1"), long("2")];
    all[1..].iter().for_each(|text| assert!(world.send(&friend, "z", text).seq.0 > 0));
    world.pass(2_000);
    world.loses_messages = true;
    let (page, next) = (read_inbox(&mut world, "z", 0), read_inbox(&mut world, "z", 1));
    let list = world.begin_any("z", Request::ListConversations(ListConversations { after: None, limit: 9 }));
    world.pass(REFERENCES_WAIT_MS_MAX - 1);
    assert_eq!((world.answer(page), world.answer(next)), (None, None), "the page waits");
    world.pass(1);
    assert_eq!(texts(world.answer(page)), Ok(vec!["0".to_owned()]));
    // These pages would be empty, so the messages are requested again, and at last the device has to try again.
    for _ in 1..REFERENCES_ATTEMPTS_MAX {
        assert_eq!((world.answer(next), world.answer(list)), (None, None));
        world.pass(REFERENCES_WAIT_MS_MAX);
    }
    assert_eq!(texts(world.answer(next)), Err(Some(ErrorCode::Unavailable)));
    let Some(Answer::Conversations(list)) = world.answer(list) else { panic!("no list") };
    let mut previews: Vec<_> = list.items.iter().map(|item| (item.last.kind, &item.last.text[..])).collect();
    previews.sort_unstable();
    assert_eq!(previews, [(BodyKind::TEXT, &b"0"[..]), (BodyKind::UNREADABLE, b"")]);
    world.loses_messages = false;
    assert_eq!(received(&mut world, "z"), all);
}

#[test]
fn page_waits_until_the_owner_of_its_message_is_back() {
    let mut world = World::new(2, WorkerLimits::default());
    let friend = friend_elsewhere(&world);
    let text = long("1");
    world.send(&friend, "z", &text);
    world.pass(2_000);
    let owner = worker_of(&world, &friend);
    let away = std::mem::replace(&mut world.workers[owner], crate::group_faults::dead());
    let page = read_inbox(&mut world, "z", 0);
    world.pass(REFERENCES_WAIT_MS_MAX);
    world.workers[owner] = away;
    assert_eq!(world.answer(page), None);
    world.pass(REFERENCES_WAIT_MS_MAX);
    assert_eq!(texts(world.answer(page)), Ok(vec![text]));
}

/// Messages do not expire, so no entry is left without its message.
#[test]
fn large_message_can_be_read_until_its_entry_expires() {
    let mut world = World::new(1, small());
    world.send("a", "b", &long("1"));
    world.settle();
    for _ in 0..29 {
        world.pass(DAY);
        world.settle();
    }
    assert_eq!(world.inbox("b", 0), (None, vec![(1, long("1"))]));
    (0..3).for_each(|_| world.pass(DAY));
    assert_eq!(world.inbox("b", 0), (Some((1, 1)), vec![]));
}

#[test]
fn member_who_left_reads_the_messages_in_the_inbox() {
    let mut world = World::new(2, small());
    let names = names(20);
    let group = world.group(&names[0], ADDS, &refs(&names[1..]));
    let text = long("before");
    world.say(&names[1], group, &text).unwrap();
    assert_eq!(refused(world.change(&names[5], group, "leave")), None);
    world.say(&names[1], group, &long("after")).unwrap();
    world.pass(2_000);
    world.settle();
    let found = received(&mut world, &names[5]);
    assert_eq!((found.len(), &found[1]), (3, &text));
}

#[test]
fn unreadable_message_is_a_gap_in_the_inbox_and_holds_up_nobody() {
    let mut world = World::new(1, small());
    // Each has a block of its own.
    let texts = ["1", "broken", "3"].map(|text| format!("{text} {}", "x".repeat(32_750)));
    texts.iter().for_each(|text| assert!(world.send("a", "b", text).seq.0 > 0));
    world.settle();
    world.restart_without_cache();
    world.damage = Damage { texts: vec![b"broken".to_vec()], is_sector: false };
    let (gap, entries) = world.inbox("b", 0);
    assert_eq!((gap, entries), (Some((2, 2)), vec![(1, texts[0].clone()), (3, texts[2].clone())]));
    // The others of the conversation can be listed.
    world.damage.texts = vec![b"3 x".to_vec()];
    let [item] = <[_; 1]>::try_from(world.list("b", 9)).unwrap();
    assert_eq!((item.last_seq.0, item.last.kind), (3, BodyKind::UNREADABLE));
}

/// Returns gap and offsets of the page of `b` that is sent after so many attempts, and not earlier.
fn page_after(world: &mut World, after: u64, attempts: u32) -> (Option<(u64, u64)>, Vec<u64>) {
    let page = read_inbox(world, "b", after);
    for _ in 0..attempts {
        assert_eq!(world.answer(page), None, "the page waits");
        world.pass(REFERENCES_WAIT_MS_MAX);
    }
    let Some(Answer::InboxPage(page)) = world.answer(page) else { panic!("no page") };
    let offsets = page.entries.iter().map(|entry| entry.offset.0).collect();
    (page.gap.map(|(first, last)| (first.0, last.0)), offsets)
}

#[test]
fn messages_of_a_file_that_cannot_be_opened_hold_up_the_inbox_only_once() {
    let mut world = World::new(1, WorkerLimits::default());
    // Each has a block of its own in one run.
    let texts: Vec<_> =
        ["1", "broken", "3", "broken", "5"].map(|text| format!("{text} {}", "x".repeat(32_750))).to_vec();
    texts.iter().for_each(|text| assert!(world.send("a", "b", text).seq.0 > 0));
    world.settle();
    world.restart_without_cache();
    world.damage = Damage { texts: vec![b"broken".to_vec()], is_sector: true };
    let list = Request::ListConversations(ListConversations { after: None, limit: 9 });
    assert_eq!(page_after(&mut world, 0, 0), (None, vec![1]));
    assert_eq!(page_after(&mut world, 1, REFERENCES_ATTEMPTS_MAX), (Some((2, 2)), vec![]));
    // The file is known to be unreadable.
    assert_eq!(world.inbox("b", 2), (Some((4, 4)), vec![(3, texts[2].clone()), (5, texts[4].clone())]));
    world.damage.texts = vec![b"5 x".to_vec()];
    let Answer::Conversations(list) = world.ask("b", list) else { panic!("no list") };
    assert_eq!((list.items[0].last_seq.0, list.items[0].last.kind), (5, BodyKind::UNREADABLE));
    // It can be read again.
    world.damage.texts.clear();
    assert_eq!(received(&mut world, "b"), texts);
}

#[test]
fn destination_keeps_few_bodies_for_a_recipient_who_is_being_loaded() {
    let mut world = World::new(2, WorkerLimits::default());
    let own = worker_of(&world, "z");
    let vnode = world.count().of_user(&user("z"));
    let stranger = (0..).map(|number| format!("stranger{number}"));
    let stranger = stranger.into_iter().find(|name| world.count().of_user(&user(name)) == vnode).unwrap();
    let friend = friend_elsewhere(&world);
    let group = loop {
        let group = world.group(&friend, ADDS, &["z", &stranger]);
        if world.worker_with(world.count().of_group(group)) != own {
            break group;
        }
    };
    world.pass(2_000);
    world.settle();
    world.restart_without_cache();
    world.attach("z");
    world.hold = vec!["load"];
    let text = long("hello");
    let count = STREAM_FRAME_FORWARDS_MAX + 20;
    for _ in 0..count {
        let send = to_group(world.id(), group, &text);
        world.begin(&friend, send);
        world.run();
        world.finish_held_except(own);
    }
    assert_eq!(world.pushes.len(), 0, "the stranger is being loaded");
    world.release();
    world.pass(2_000);
    assert_eq!((world.pushes.len(), world.told_to_sync.len()), (STREAM_FRAME_FORWARDS_MAX, 20));
}

#[test]
fn message_lost_with_a_part_of_the_log_is_a_gap() {
    let mut world = World::new(1, WorkerLimits { flush_bytes: 32_768, ..small() });
    let (reader, writer): (String, String) = {
        let count = world.count();
        let is_apart = |name: &String| count.of_user(&user(name)) != count.of_user(&user("z"));
        ("z".to_owned(), (0..).map(|index| format!("a{index}")).find(is_apart).unwrap())
    };
    world.send(&writer, &reader, "1");
    world.settle();
    let reached = Position(world.statistics(|statistics| statistics.chunks));
    world.send(&writer, &reader, &long("lost"));
    // The vnode of the reader keeps the entry.
    crate::cut::flush_vnode_of(&mut world, &reader);
    crate::cut::cut_at(&mut world, reached);
    world.send(&writer, &reader, &long("next"));
    let (gap, entries) = world.inbox(&reader, 0);
    assert_eq!(gap, Some((2, 2)));
    assert_eq!(entries.first(), Some(&(1, "1".to_owned())));
    assert_eq!(entries.last().map(|(_, text)| text.clone()), Some(long("next")));
}

#[test]
fn only_an_author_with_one_device_has_a_reference_to_a_short_message() {
    for (has_tablet, is_replayed) in [(false, false), (false, true), (true, false)] {
        let mut world = World::new(1, WorkerLimits::default());
        world.attach("alice");
        if has_tablet {
            let login = world.login("alice", "tablet");
            world.attach_as(session("tablet"), login);
        }
        let text = "x".repeat(100);
        world.send("alice", "bob", &text);
        world.attach("carol");
        world.send("carol", "carol", &text);
        if is_replayed {
            world.restart();
        }
        world.settle();
        world.restart_without_cache();
        let loads_of_inbox = |name| {
            // The list has a preview, and loads the user.
            assert_eq!(world.list(name, 9)[0].last.text, text.as_bytes());
            let before = world.statistics(|statistics| statistics.loads);
            let request = read_inbox(&mut world, name, 0);
            assert_eq!(texts(world.answer(request)), Ok(vec![text.clone()]));
            world.statistics(|statistics| statistics.loads) - before
        };
        let [author, recipient, both] = ["alice", "bob", "carol"].map(loads_of_inbox);
        assert_eq!(author, recipient + u64::from(!has_tablet));
        assert_eq!(both, recipient, "a message to oneself keeps its copy");
    }
}
