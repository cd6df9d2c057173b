//! ARC-8: overload drops typing notices, pauses presence and delays receipts. Afterwards everything is right again.

use iris_server_limits::{CATCH_UP_MS, DELAYED_RECEIPTS_MS, RECENT_ENTRIES_PER_USER_MAX, WATCH_LEASE_MS};
use iris_types::load::Level;
use iris_types::request::{Answer, BlockUser, MarkRead, Request};
use iris_types::shedding::Class;
use iris_types::{InboxItem, Offset, Policy, PresenceState, PresenceTarget, Seq, Target};
use iris_worker::{Input, WorkerLimits};

use crate::world::{World, session, user};

/// Creates a world in which alice and bob are connected, and all workers are at `level`.
fn world(workers: u16, level: Level) -> World {
    let mut world = World::new(workers, WorkerLimits::default());
    world.attach("alice");
    world.attach("bob");
    set_level(&mut world, level);
    world
}

fn set_level(world: &mut World, level: Level) {
    for index in 0..world.workers.len() {
        world.tell(index, Input::Level(level));
    }
    world.run();
}

fn leave(world: &mut World, name: &str) {
    world.tell_user(name, Input::Detach { session: session(name), user: user(name) });
}

/// Lets alice watch bob, after making them contacts.
fn watch_bob(world: &mut World) {
    world.send("alice", "bob", "hello");
    world.send("bob", "alice", "hello");
    let bob = PresenceTarget { user: user("bob"), group: None };
    assert_eq!(world.ask("alice", Request::Watch(vec![bob])), Answer::Done);
    assert_eq!(presences(world), [PresenceState::Online]);
}

/// Returns the presences that were pushed since the last call.
fn presences(world: &mut World) -> Vec<PresenceState> {
    world.presences.drain(..).map(|(_, presence)| presence.state).collect()
}

/// Returns the receipts that were pushed to alice since the last call: the seqs that are delivered and read, or for a
/// group the numbers of members.
fn receipts(world: &mut World) -> Vec<(u64, u64)> {
    let of = |item: &InboxItem| match item {
        InboxItem::Receipt(receipt) => Some((receipt.marks.delivered.0, receipt.marks.read.0)),
        InboxItem::GroupReceipt(receipt) => Some((receipt.delivered.into(), receipt.read.into())),
        _ => None,
    };
    let to_alice = world.pushes.drain(..).filter(|(to, _)| *to == session("alice"));
    to_alice.filter_map(|(_, entry)| of(&entry.item)).collect()
}

#[test]
fn typing_notices_are_dropped_from_level_1() {
    let mut world = world(1, Level::Normal);
    world.send("alice", "bob", "hello");
    let mut shown_at = |level| {
        set_level(&mut world, level);
        world.pass(2_000);
        world.begin_any("alice", Request::Typing { target: Target::User(user("bob")), on: true });
        world.run();
        std::mem::take(&mut world.typings).len()
    };
    // The first notice loads the rows that the next ones need.
    shown_at(Level::Normal);
    assert_eq!([Level::Normal, Level::ShedsTyping, Level::Normal].map(shown_at), [1, 0, 1]);
    assert_eq!(world.statistics(|one| one.shed.of(Class::Typing)), 1);
}

#[test]
fn watcher_learns_what_level_2_has_kept_back_once_it_ends() {
    for (workers, duration_ms) in [(1, 1), (1, 3 * WATCH_LEASE_MS), (3, 3 * WATCH_LEASE_MS)] {
        let mut world = world(workers, Level::ShedsTyping);
        watch_bob(&mut world);
        set_level(&mut world, Level::ShedsPresence);
        leave(&mut world, "bob");
        world.pass(duration_ms);
        assert_eq!(presences(&mut world), []);
        set_level(&mut world, Level::ShedsTyping);
        world.pass(CATCH_UP_MS);
        assert!(matches!(presences(&mut world)[..], [PresenceState::LastSeen(_)]));
        world.attach("bob");
        assert_eq!(presences(&mut world), [PresenceState::Online], "the watch is in force again");
    }
}

#[test]
fn block_hides_presence_at_once_at_any_level() {
    let mut world = world(2, Level::Normal);
    watch_bob(&mut world);
    set_level(&mut world, Level::ShedsSends);
    let block = Request::BlockUser(BlockUser { user: user("alice"), on: true });
    assert_eq!(world.ask("bob", block), Answer::Done);
    assert_eq!(presences(&mut world), [PresenceState::Hidden]);
}

#[test]
fn level_3_gathers_the_receipts_of_half_a_minute_into_one() {
    for workers in [1, 2] {
        let mut world = world(workers, Level::DelaysReceipts);
        for offset in 1..=3 {
            assert_eq!(receipts(&mut world), []);
            world.send("alice", "bob", "hello");
            world.acknowledge("bob", offset);
            world.pass(DELAYED_RECEIPTS_MS / 3);
        }
        assert_eq!(receipts(&mut world), [(3, 0)]);
    }
}

#[test]
fn level_4_serves_only_the_pages_of_history_that_are_in_memory() {
    let is_served = |world: &mut World, from| {
        let read = iris_types::request::ReadHistory { with: user("bob").into(), from, limit: 10 };
        match world.ask("alice", Request::ReadHistory(read)) {
            Answer::HistoryPage(page) => !page.entries.is_empty(),
            Answer::Refused { refusal, .. } if refusal.code == iris_types::ErrorCode::Busy => false,
            other => panic!("{other:?}"),
        }
    };
    let latest = iris_types::request::HistoryFrom::Latest;
    let mut world = world(1, Level::ShedsReads);
    world.send("alice", "bob", "hello");
    assert!(is_served(&mut world, latest));

    world.settle();
    world.restart_cold();
    world.attach("alice");
    set_level(&mut world, Level::ShedsReads);
    let loads = world.statistics(|statistics| statistics.loads);
    assert!(!is_served(&mut world, latest));
    assert_eq!(world.statistics(|statistics| statistics.loads), loads);
    world.send("alice", "bob", "again");
    assert!(!is_served(&mut world, iris_types::request::HistoryFrom::After(Seq::ZERO)));
    set_level(&mut world, Level::DelaysReceipts);
    assert!(is_served(&mut world, iris_types::request::HistoryFrom::After(Seq::ZERO)));
}

#[test]
fn gathered_receipts_leave_when_the_level_falls_below_3() {
    let mut world = world(2, Level::ShedsReads);
    world.send("alice", "bob", "hello");
    world.acknowledge("bob", 1);
    set_level(&mut world, Level::DelaysReceipts);
    world.pass(5_000);
    assert_eq!(receipts(&mut world), []);
    set_level(&mut world, Level::ShedsPresence);
    world.pass(CATCH_UP_MS);
    assert_eq!(receipts(&mut world), [(1, 0)]);
}

#[test]
fn gathered_receipts_of_a_group_leave_when_the_level_falls_below_3() {
    let mut world = world(1, Level::DelaysReceipts);
    let group = world.group("alice", Policy::ADMINS_ADD, &["bob"]);
    world.say("alice", group, "hello").unwrap();
    world.acknowledge("bob", 2);
    // The conversation gets bob's marker, and keeps the receipt back.
    world.pass(DELAYED_RECEIPTS_MS);
    world.pass(5_000);
    assert_eq!(receipts(&mut world), []);
    set_level(&mut world, Level::Normal);
    world.pass(CATCH_UP_MS);
    assert_eq!(receipts(&mut world), [(1, 0)]);
}

#[test]
fn read_marker_is_stored_at_level_3_and_takes_the_gathered_receipts_along() {
    let mut world = world(1, Level::DelaysReceipts);
    world.send("alice", "bob", "one");
    world.send("alice", "bob", "two");
    world.acknowledge("bob", 2);
    let read = MarkRead { target: Target::User(user("alice")), up_to: Seq(1) };
    let asked = world.begin_any("bob", Request::MarkRead(read));
    world.pass(world.limits.acknowledge_interval_ms);
    assert_eq!(world.answer(asked), Some(Answer::Done));
    assert_eq!(receipts(&mut world), [(2, 1)]);
}

#[test]
fn device_that_leaves_at_level_3_has_its_cursor_committed_at_once() {
    let mut world = world(1, Level::DelaysReceipts);
    world.send("alice", "bob", "hello");
    world.acknowledge("bob", 1);
    leave(&mut world, "bob");
    assert_eq!(receipts(&mut world), [(1, 0)]);
}

#[test]
fn level_3_sends_a_receipt_before_the_recent_entries_overflow() {
    let mut world = world(1, Level::DelaysReceipts);
    world.send("alice", "bob", "hello");
    world.acknowledge("bob", 1);
    for offset in 2..=RECENT_ENTRIES_PER_USER_MAX as u64 {
        world.send("alice", "bob", "hello");
        world.begin_any("bob", Request::Acknowledge { up_to: Offset(offset) });
        world.pass(20);
    }
    assert_eq!(receipts(&mut world).len(), 1);
}
