//! Loads from the block cache, without a call.

use iris_types::Seq;
use iris_worker::{SharedCache, WorkerLimits};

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

#[test]
fn start_fills_the_cache_so_that_new_conversations_need_no_reads() {
    let mut world = World::unstarted(WorkerLimits::default());
    (world.vnodes, world.cache) = (2, SharedCache::new(16 << 20));
    world.start(1);
    let name = |number: usize| format!("user{number}");
    for number in 0..2_000 {
        world.send(&name(number), &name(number + 1), "old");
    }
    world.settle();
    (world.hold, world.cache) = (vec!["survey"], SharedCache::new(16 << 20));
    world.start(1);
    let worker = world.workers.remove(0).with_block_cache(world.cache.clone());
    world.workers.push(worker);
    world.release();
    for number in (0..2_000).step_by(200) {
        world.send(&name(number), &name(number + 100), "new");
    }
    assert_eq!(world.statistics(|statistics| statistics.loads), 0);
}
