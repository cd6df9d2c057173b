//! Requests load only the state that they need.

use iris_server_limits::USER_CONVERSATIONS_CACHED_MAX;
use iris_types::request::{Answer, BlockUser, Request};
use iris_types::{ConversationId, ErrorCode, Flags};
use iris_worker::WorkerLimits;

use crate::world::*;

/// Returns a world with one vnode, so that all users and conversations share their runs.
fn one_vnode() -> World {
    let mut world = World::unstarted(WorkerLimits::default());
    world.vnodes = 1;
    world.start(1);
    world
}

#[test]
fn page_of_a_history_loads_no_user() {
    let mut world = one_vnode();
    world.send("alice", "bob", "one");
    world.settle();
    world.restart_without_cache();
    let before = world.statistics(|statistics| statistics.loads);
    assert_eq!(world.history("alice", "bob", 50).len(), 1);
    assert_eq!(world.statistics(|statistics| statistics.loads), before + 2, "the conversation and the page");
}

#[test]
fn reads_of_a_turn_are_spread_over_the_readers() {
    let calls_with = |readers| {
        let mut world = World::new(1, WorkerLimits { readers, ..WorkerLimits::default() });
        let names = ["a", "b", "c", "d", "e", "f", "g", "h"];
        names.iter().for_each(|name| _ = world.send(name, "zoe", "one"));
        world.settle();
        world.restart_without_cache();
        let before = world.statistics(|statistics| statistics.loads);
        for name in names {
            let id = world.id();
            world.begin(name, message(id, "zoe", "two"));
        }
        world.end_turn(0);
        world.statistics(|statistics| statistics.loads) - before
    };
    assert_eq!([calls_with(1), calls_with(4)], [1, 4]);
}

#[test]
fn first_message_of_a_conversation_reads_no_conversation_list() {
    let mut world = one_vnode();
    world.send("alice", "bob", "one");
    world.settle();
    let with_bob = ConversationId::direct(&user("alice"), &user("bob"));
    // Only the keys of conversation lists have a name that is followed by the id of a conversation.
    world.damage.texts = vec![[b"alice\0".as_slice(), &with_bob.0].concat()];
    world.restart_without_cache();
    let id = world.id();
    assert_eq!(world.send_as("alice", message(id, "bob", "two")), Err(ErrorCode::DataCorrupt));
    world.send("alice", "carol", "first");
    world.damage.texts.clear();
    let summaries: Vec<_> = world.list("alice", 9).iter().map(|one| (one.read.0, one.unread)).collect();
    assert_eq!(summaries, [(1, 0); 2], "both messages count as her own");
}

#[test]
fn block_before_the_first_message_is_read_from_the_list() {
    for restarts in [false, true] {
        let mut world = one_vnode();
        let mut block = |name: &str| {
            let block = Request::BlockUser(BlockUser { user: user(name), on: true });
            assert_eq!(world.ask("alice", block), Answer::Done);
        };
        block("bob");
        // These blocks evict her state about the conversation with Bob, but not the conversation.
        (0..2 * USER_CONVERSATIONS_CACHED_MAX).for_each(|number| block(&format!("foe{number}")));
        if restarts {
            world.restart();
            world.history("alice", "bob", 1);
        }
        let unblock = Request::BlockUser(BlockUser { user: user("bob"), on: false });
        let entries = world.inbox_entries("alice").len();
        assert_eq!(world.ask("alice", unblock), Answer::Done);
        assert_eq!(
            world.inbox_entries("alice").len(),
            entries + 1,
            "her devices learn that the block has ended"
        );
        world.send("alice", "bob", "hello");
        assert_eq!(world.list("alice", 9)[0].flags, Flags::default());
    }
}
