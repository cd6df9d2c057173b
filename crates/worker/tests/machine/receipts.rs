//! MSG-9: receipts reach the author soon, but not more often than necessary.

use iris_server_limits::{
    ACKNOWLEDGE_INTERVAL_MS_MAX, ACKNOWLEDGE_INTERVAL_MS_MIN, RECENT_ENTRIES_PER_USER_MAX,
};
use iris_types::keys::{AppendDeviceList, KeyRequest};
use iris_types::request::{Answer, MarkRead, Request};
use iris_types::{InboxItem, Policy, Seq, Target};
use iris_worker::{Input, WorkerLimits};

use crate::user_keys::append;
use crate::world::{World, session, user};

fn world(workers: u16) -> World {
    let mut world = World::new(workers, WorkerLimits::default());
    world.attach("alice");
    world.attach("bob");
    world
}

/// Returns the delivered seqs of the receipts that alice got since the last call.
fn delivered(world: &mut World) -> Vec<u64> {
    let pushes = std::mem::take(&mut world.pushes);
    let of = |item: &InboxItem| match item {
        InboxItem::Receipt(receipt) => Some(receipt.marks.delivered.0),
        _ => None,
    };
    pushes.iter().filter(|(to, _)| *to == session("alice")).filter_map(|(_, entry)| of(&entry.item)).collect()
}

#[test]
fn messages_of_one_interval_get_one_receipt() {
    for workers in [1, 2] {
        let mut world = world(workers);
        for _ in 0..3 {
            world.send("alice", "bob", "hello");
        }
        world.acknowledge("bob", 2);
        world.acknowledge("bob", 3);
        assert_eq!(delivered(&mut world), [], "not yet");
        world.pass(WorkerLimits::default().acknowledge_interval_ms);
        assert_eq!(delivered(&mut world), [3]);
    }
}

#[test]
fn more_messages_than_memory_keeps_get_their_receipt() {
    let mut world = world(1);
    let count = RECENT_ENTRIES_PER_USER_MAX as u64 + 10;
    for _ in 0..count {
        world.send("alice", "bob", "hello");
        world.send("bob", "carol", "this entry ends the series");
    }
    world.acknowledge("bob", 2 * 5);
    world.settle();
    assert_eq!(delivered(&mut world), [5]);
    world.acknowledge("bob", 2 * count);
    world.settle();
    assert_eq!(delivered(&mut world).last(), Some(&count));
}

#[test]
fn messages_from_before_the_connection_get_their_receipt() {
    let mut world = World::new(1, WorkerLimits::default());
    world.attach("alice");
    world.send("alice", "bob", "hello");
    world.attach("bob");
    world.send("alice", "bob", "are you there?");
    world.acknowledge("bob", 2);
    world.settle();
    assert_eq!(delivered(&mut world), [2]);
}

#[test]
fn receipts_become_less_frequent_while_messages_continue() {
    let mut world = world(1);
    let (mut offset, mut given) = (0, Vec::new());
    let begin = world.mono;
    while world.mono - begin < 10_000 {
        world.send("alice", "bob", "hello");
        offset += 1;
        world.acknowledge("bob", offset);
        world.pass(25);
        given.extend(delivered(&mut world).iter().map(|_| world.mono - begin));
    }
    assert_eq!(given[..4], [250, 500, 1_000, 2_000]);
    let longest = given.windows(2).map(|two| two[1] - two[0]).max();
    assert_eq!(longest, Some(ACKNOWLEDGE_INTERVAL_MS_MAX), "{given:?}");
    // After a pause the next receipt is quick again. One that somebody waits for is always quick.
    world.pass(3 * ACKNOWLEDGE_INTERVAL_MS_MAX);
    delivered(&mut world);
    for _ in 0..2 {
        world.send("alice", "bob", "hello");
        offset += 1;
        world.acknowledge("bob", offset);
        let read = MarkRead { target: Target::User(user("alice")), up_to: Seq(offset) };
        let asked = world.begin_any("bob", Request::MarkRead(read));
        world.pass(ACKNOWLEDGE_INTERVAL_MS_MIN);
        assert_eq!(world.answer(asked), Some(Answer::Done));
        assert_eq!(delivered(&mut world), [offset]);
    }
}

#[test]
fn new_identity_gives_no_receipt_for_earlier_messages() {
    for restarts in [false, true] {
        let mut world = world(1);
        assert_eq!(world.ask("bob", append(0, "first")), Answer::Done);
        world.send("alice", "bob", "for the old keys");
        world.pass(1_000);
        let reset = AppendDeviceList { after: 1, begins_identity: true, entry: "second".into() };
        assert_eq!(world.ask("bob", KeyRequest::AppendDeviceList(reset).into()), Answer::Done);
        if restarts {
            world.restart();
            world.attach("alice");
            world.attach("bob");
        }
        let reads = |world: &mut World, offset, seq| {
            world.acknowledge("bob", offset);
            let read = MarkRead { target: Target::User(user("alice")), up_to: Seq(seq) };
            let asked = world.begin_any("bob", Request::MarkRead(read));
            world.settle();
            assert_eq!(world.answer(asked), Some(Answer::Done));
            delivered(world)
        };
        assert_eq!(reads(&mut world, 3, 1), [], "restarts: {restarts}");
        world.send("alice", "bob", "for the new keys");
        assert_eq!(reads(&mut world, 5, 2), [2]);
    }
}

/// Returns the counts (delivered, read) of the receipts for alice's message in a group.
fn told_of_group(world: &mut World) -> Vec<(u32, u32)> {
    let entries = world.inbox_entries("alice");
    let of = |item: &InboxItem| match item {
        InboxItem::GroupReceipt(receipt) => Some((receipt.delivered, receipt.read)),
        _ => None,
    };
    entries.iter().filter_map(|entry| of(&entry.item)).collect()
}

#[test]
fn group_receipts_due_at_a_crash_are_sent_after_the_start() {
    for flushes in [false, true] {
        let mut world = world(1);
        let group = world.group("alice", Policy::ADMINS_ADD, &["bob"]);
        world.say("alice", group, "hello").unwrap();
        world.acknowledge("bob", 2);
        world.pass(300);
        assert_eq!(told_of_group(&mut world), [], "not yet");
        if flushes {
            // The receipt marker is in a run then, and not in the part of the log that a start reads.
            let before = world.statistics(|one| one.flushes);
            world.tell_all(|| Input::Drain);
            assert!(world.statistics(|one| one.flushes) > before);
        }
        world.restart();
        for _ in 0..10 {
            world.pass(300);
        }
        assert_eq!(told_of_group(&mut world), [(1, 0)], "flushed: {flushes}");
        // The receipt is sent only once.
        world.settle();
        world.restart();
        world.settle();
        assert_eq!(
            world.statistics(|one| one.loads + one.inbox_entries),
            0,
            "nothing is looked for any more"
        );
        assert_eq!(told_of_group(&mut world), [(1, 0)], "flushed: {flushes}");
    }
}

#[test]
fn user_receipts_due_at_a_crash_are_sent_without_a_login() {
    for flushes in [false, true] {
        let mut world = World::new(1, WorkerLimits::default());
        world.attach("alice");
        world.send("alice", "bob", "hello");
        world.settle();
        world.restart();
        world.cache = iris_worker::SharedCache::new(0);
        world.attach("bob");
        // The entry from before the connection has to be read, and the server stops before that.
        world.hold = vec!["load"];
        world.acknowledge("bob", 1);
        world.pass(300);
        assert!(!world.held.is_empty());
        if flushes {
            world.settle();
        }
        world.restart_cold();
        world.hold.clear();
        for _ in 0..10 {
            world.pass(300);
        }
        let entries = world.inbox_entries("alice");
        let receipts = entries.iter().filter(|entry| matches!(entry.item, InboxItem::Receipt(_)));
        assert_eq!(receipts.count(), 1, "flushed: {flushes}");
    }
}
