//! Pacing of appends, flushes and merges.

use iris_server_limits::{FLUSH_CYCLE_BYTES_MAX, RIDE_MS_MAX};
use iris_server_limits::{MERGE_BATCH_BYTES, MERGE_PAUSE_MS_MAX, MERGE_RUNS_MAX, MERGED_PER_NEW_BYTE};
use iris_store::StoreError;
use iris_store::memory::Operation;
use iris_types::{BlockRef, ErrorCode, RunName};
use iris_types::{InboxItem, Seq};
use iris_worker::{CallQueue, Input, Pacing, WorkerLimits};

use crate::world::*;

fn flushes(world: &World) -> u64 {
    world.statistics(|statistics| statistics.flushes)
}

/// Returns a worker with a flush under way that has taken 50 ms, and with more vnodes to flush.
fn after_a_slow_flush() -> World {
    let pacing = Pacing { flush_bytes: 1, busy_chunk_bytes: usize::MAX, ..Pacing::DATABASE };
    let mut world = World::new(1, WorkerLimits { pacing, ..WorkerLimits::default() });
    (0..40).for_each(|number| _ = world.send("alice", &format!("user-{number}"), "hello"));
    world.hold = vec!["flush"];
    world.pass(world.limits.flush_interval_ms);
    assert_eq!(world.held.len(), 1);
    world.pass(50);
    world.finish_held(0);
    assert_eq!((flushes(&world), world.held.len()), (1, 0));
    world
}

#[test]
fn next_flush_follows_after_a_pause_that_grows_with_the_last_one() {
    let mut world = after_a_slow_flush();
    world.pass(50 * Pacing::DATABASE.pause_factor - 1);
    assert_eq!(world.held.len(), 0);
    world.pass(1);
    assert_eq!(world.held.len(), 1);
    world.release();
    assert!(flushes(&world) > 10, "each flush takes one vnode");
    assert_eq!(world.statistics(|statistics| statistics.dirty_bytes), 0);
}

#[test]
fn oversized_memory_table_is_flushed_before_its_turn() {
    let mut world = after_a_slow_flush();
    let dirty_bytes = |world: &World| world.statistics(|statistics| statistics.dirty_bytes);
    let bytes = FLUSH_CYCLE_BYTES_MAX as u64;
    assert!(accepted_bytes(&mut world, bytes) >= bytes);
    let before = dirty_bytes(&world);
    world.pass(50 * Pacing::DATABASE.pause_factor);
    world.finish_held(0);
    assert_eq!(flushes(&world), 2);
    assert!(before - dirty_bytes(&world) >= bytes);
}

#[test]
fn stop_flushes_everything_at_once_during_a_pause() {
    let mut world = after_a_slow_flush();
    world.hold.clear();
    world.tell_all(|| Input::Drain);
    assert_eq!((flushes(&world), world.drained), (2, 1));
}

#[test]
fn receipts_between_workers_need_no_commits_of_their_own_while_messages_flow() {
    let commits = |ride_ms| {
        let mut world = World::new(4, WorkerLimits { ride_ms, ..WorkerLimits::default() });
        let pairs = Vec::from_iter((0..20).map(|number| (format!("alice{number}"), format!("bob{number}"))));
        pairs.iter().flat_map(|(from, to)| [from, to]).for_each(|name| _ = world.attach(name));
        let chunks =
            |world: &World| world.workers.iter().map(|worker| worker.statistics().chunks).sum::<u64>();
        let before = chunks(&world);
        for round in 1..=10 {
            for (from, to) in &pairs {
                world.send(from, to, "hello");
                world.acknowledge(to, round);
                world.pass(50);
            }
        }
        // A receipt takes three commits, each of which may wait.
        (0..20).for_each(|_| world.pass(RIDE_MS_MAX));
        let is_last =
            |item: &InboxItem| matches!(item, InboxItem::Receipt(it) if it.marks.delivered == Seq(10));
        assert_eq!(world.pushes.iter().filter(|(_, entry)| is_last(&entry.item)).count(), pairs.len());
        chunks(&world) - before
    };
    let alone = commits(0);
    let riding = commits(RIDE_MS_MAX);
    assert!(3 * riding < 2 * alone, "{riding} commits instead of {alone}");
}

/// Returns `true` if a worker has read a block from the engine while it flushed and merged a few small runs.
fn reads_while_merging(pacing: Pacing) -> bool {
    let mut world = World::new(1, WorkerLimits { pacing, ..WorkerLimits::default() });
    let planned = StoreError::Io("planned".to_owned());
    world.engine.fail_next(Operation::GetBlock, planned.clone());
    for _ in 0..10 {
        world.send("alice", "bob", "hello");
        world.pass(world.limits.flush_interval_ms);
    }
    assert!(world.statistics(|statistics| statistics.merges) > 0);
    let block = BlockRef { run: RunName([0; 16]), number: 0, offset: 0, length: 1 };
    world.engine.engine().runs.get(&[block]) != [Err(planned)]
}

#[test]
fn small_runs_of_a_database_are_merged_without_reading_them() {
    assert!(!reads_while_merging(Pacing::DATABASE));
    assert!(reads_while_merging(Pacing::FILES));
}

/// Returns a worker whose merges are held, with a call of them under way that was planned after `flushes` more flushes
/// than the one before.
fn with_merges_behind_by(flushes: usize) -> World {
    let mut world = World::new(1, WorkerLimits::default());
    let flush_message = |world: &mut World| {
        world.send("alice", "bob", "hello");
        world.pass(world.limits.flush_interval_ms);
    };
    world.hold = vec!["merge"];
    while world.held.is_empty() {
        flush_message(&mut world);
    }
    (0..flushes).for_each(|_| flush_message(&mut world));
    world.finish_held(0);
    assert_eq!(world.held.len(), 1);
    world
}

/// Sends large messages until one is refused or they have `bytes_max`. Returns the bytes of those that were accepted.
fn accepted_bytes(world: &mut World, bytes_max: u64) -> u64 {
    let (text, mut bytes) = ("x".repeat(32_000), 0);
    while bytes < bytes_max {
        let send = message(world.id(), "bob", &text);
        match world.send_as("alice", send) {
            Ok(_) => bytes += text.len() as u64,
            Err(code) => return if code == ErrorCode::Busy { bytes } else { panic!("{code:?}") },
        }
    }
    bytes
}

#[test]
fn merges_get_normal_priority_when_they_are_overdue() {
    let queue = |flushes| with_merges_behind_by(flushes).held[0].2.queue();
    assert_eq!([4, 20].map(queue), [CallQueue::Background, CallQueue::OverdueMerges]);
}

#[test]
fn messages_are_slowed_down_only_while_merges_are_far_behind() {
    let allowed = MERGE_BATCH_BYTES / MERGED_PER_NEW_BYTE;
    assert!(accepted_bytes(&mut with_merges_behind_by(20), 2 * allowed) >= 2 * allowed);
    let mut world = with_merges_behind_by(MERGE_RUNS_MAX);
    let accepted = accepted_bytes(&mut world, 2 * allowed);
    assert!((allowed * 9 / 10..=allowed).contains(&accepted), "{accepted}");
    world.release();
    world.send("alice", "bob", "the merges have caught up");
}

/// Returns a worker on files that has just merged the rows of many users, and has further merges to do. If `is_busy` is `true`, a
/// short message was sent during that merge.
fn after_a_large_merge(is_busy: bool) -> World {
    let mut world = World::unstarted(WorkerLimits {
        pacing: Pacing { merge_bytes: 1, ..Pacing::FILES },
        ..WorkerLimits::default()
    });
    world.vnodes = 1;
    world.start(1);
    world.hold = vec!["merge"];
    let mut random = fastrand::Rng::with_seed(1);
    while world.held.is_empty() {
        for _ in 0..200 {
            let name: String = (0..30).map(|_| random.lowercase()).collect();
            world.send("alice", &name, "hello");
        }
        world.pass(world.limits.flush_interval_ms);
    }
    if is_busy {
        world.send("alice", "bob", "hello");
    }
    world.finish_held(0);
    world
}

#[test]
fn merges_on_files_keep_step_with_the_log_while_clients_write() {
    assert_eq!(after_a_large_merge(false).held.len(), 1, "an idle worker does not pause");
    let mut world = after_a_large_merge(true);
    world.pass(1);
    assert_eq!(world.held.len(), 0);
    world.pass(MERGE_PAUSE_MS_MAX - 1);
    assert_eq!(world.held.len(), 1, "a pause is limited");
    let mut world = after_a_large_merge(true);
    world.send("alice", "bob", &"x".repeat(32_000));
    assert_eq!(world.held.len(), 1, "the log has caught up");
}
