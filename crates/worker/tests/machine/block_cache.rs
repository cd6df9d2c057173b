//! Loads from the block cache, without a call.

use iris_types::{ErrorCode, Seq};
use iris_worker::{Input, SharedCache, WorkerLimits};

use crate::world::*;

#[test]
fn evicted_state_is_loaded_without_a_call_once_its_blocks_are_cached() {
    let mut world = World::new(1, WorkerLimits { state_cache_bytes: 0, ..WorkerLimits::default() });
    let worker = world.workers.remove(0).with_block_cache(world.cache.clone());
    world.workers.push(worker);
    world.send("alice", "bob", "one");
    world.settle();
    let loads = |world: &World| world.statistics(|statistics| statistics.loads);
    let before = loads(&world);
    // A read of the history changes no row, so the conversation can only come from runs.
    assert_eq!(world.history("alice", "bob", 50).len(), 1);
    let cold = loads(&world);
    assert_eq!(cold, before + 1, "one call reads the state and the blocks of the page");
    world.pass(1);
    assert_eq!(world.statistics(|statistics| statistics.state_bytes), 0, "the conversation is evicted again");
    assert_eq!(world.history("alice", "bob", 50).len(), 1);
    assert_eq!(loads(&world), cold, "the page comes from the cache, too");
    assert_eq!(world.send("alice", "bob", "two").seq, Seq(2));
    assert_eq!(world.history("alice", "bob", 50).len(), 2, "from a memory table and a cached run");
}

fn name(number: usize) -> String {
    format!("user{number}")
}

/// Returns a world with 2,000 old conversations, and a new worker with an empty cache. Its start is held back.
fn starting_with_cache_of(bytes: usize) -> World {
    let mut world = World::unstarted(WorkerLimits::default());
    world.vnodes = 2;
    world.start(1);
    for number in 0..2_000 {
        world.send(&name(number), &name(number + 1), "old");
    }
    world.settle();
    (world.hold, world.cache) = (vec!["survey"], SharedCache::new(bytes));
    world.start(1);
    let worker = world.workers.remove(0).with_block_cache(world.cache.clone());
    world.workers.push(worker);
    world
}

#[test]
fn start_fills_the_cache_so_that_new_conversations_need_no_reads() {
    // The last cache is too small for the blocks of the users.
    for (bytes, needs_reads) in [(16 << 20, false), (1 << 20, false), (1 << 10, true)] {
        let mut world = starting_with_cache_of(bytes);
        world.release();
        for number in (0..2_000).step_by(200) {
            world.send(&name(number), &name(number + 100), "new");
        }
        assert_eq!(world.statistics(|statistics| statistics.loads) > 0, needs_reads, "{bytes}");
    }
}

#[test]
fn warm_up_leaves_damage_to_the_requests_that_need_the_rows() {
    let mut world = starting_with_cache_of(16 << 20);
    world.damage.texts = vec![b"user".to_vec()];
    world.release();
    assert_eq!((world.ready, &world.stops[..]), (1, &[][..]));
    let send = message(world.id(), &name(1), "new");
    assert_eq!(world.send_as(&name(0), send), Err(ErrorCode::DataCorrupt));
    world.damage.texts.clear();
    assert_eq!(world.send(&name(0), &name(1), "new").seq, Seq(2));
    assert_eq!(world.inbox_entries(&name(1)).len(), 3);
}

#[test]
fn drain_ends_the_warm_up() {
    let mut world = starting_with_cache_of(16 << 20);
    world.hold = vec!["warm up"];
    world.finish_held(0);
    assert_eq!(world.held.len(), 1);
    let drained = world.drained;
    world.tell_all(|| Input::Drain);
    world.finish_held(0);
    assert_eq!((world.held.len(), world.drained), (0, drained + 1));
}

#[test]
fn roots_that_the_warm_up_reads_are_counted() {
    let mut world = starting_with_cache_of(16 << 20);
    world.hold = vec!["warm up"];
    world.finish_held(0);
    let before = world.statistics(|statistics| statistics.index_bytes);
    world.finish_held(0);
    assert!(world.statistics(|statistics| statistics.index_bytes) > before);
}
