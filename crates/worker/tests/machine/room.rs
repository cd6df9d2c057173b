//! Space that messages take: memory while they wait for a flush, and bytes on disk.

use iris_store::memory::DoubtOutcome;
use iris_store::{Doubt, Runs};
use iris_types::request::{Answer, Request, RequestId};
use iris_types::{ChangeGroup, ConversationId, ErrorCode, Policy};
use iris_worker::{Input, Pacing, WorkerIndex, WorkerLimits, change_plan};

use crate::groups::{names, refs};
use crate::world::*;

const MIB: usize = 1 << 20;

/// Each message makes rows for every member, so memory has room for a few messages.
#[test]
fn large_group_messages_wait_for_room_without_delaying_others() {
    let limits = WorkerLimits { dirty_bytes_max: 2 * MIB, ..WorkerLimits::default() };
    let mut world = World::new(1, limits);
    let names = names(500);
    let group = world.group(&names[0], Policy::ADMINS_ADD, &refs(&names[1..]));
    world.settle();
    world.hold = vec!["flush"];
    let text = "x".repeat(32_000);
    let sends: Vec<_> = (0..30)
        .map(|_| {
            let id = world.id();
            world.begin(&names[0], to_group(id, group, &text))
        })
        .collect();
    world.run();
    let answered = |world: &World| sends.iter().filter(|id| world.answer(**id).is_some()).count();
    assert!((5..15).contains(&answered(&world)), "{} are answered", answered(&world));
    for _ in 0..50 {
        world.send("somebody", "else", "hello");
    }
    let held = world.statistics(|one| one.dirty_bytes);
    assert!(held < 2 * MIB as u64, "{held} bytes");
    world.release();
    assert_eq!(seqs(&world, &sends), (2..32).collect::<Vec<_>>(), "none is refused, and each has its place");
    for name in &names[1..] {
        let entries = world.inbox(name, 0).1;
        assert!(entries.len() == 31 && entries[1..].iter().all(|(_, found)| *found == text), "{name}");
    }
}

/// Returns a world with two groups of 500 members and their admin, in which all users are loaded.
fn world_with_large_groups(limits: WorkerLimits) -> (World, String, [ConversationId; 2]) {
    let (mut world, names) = (World::new(1, limits), names(500));
    let groups = [(); 2].map(|()| world.group(&names[0], Policy::ADMINS_ADD, &refs(&names[1..])));
    world.send("somebody", "else", "hello");
    (world, names[0].clone(), groups)
}

fn burst(world: &mut World, from: &str, group: ConversationId, count: usize) -> Vec<RequestId> {
    let begin = |_| {
        let id = world.id();
        world.begin(from, to_group(id, group, "x"))
    };
    (0..count).map(begin).collect()
}

fn seqs(world: &World, sends: &[RequestId]) -> Vec<u64> {
    sends.iter().map(|id| sent(world.answer(*id).unwrap()).unwrap().seq.0).collect()
}

fn count_answers(world: &World, requests: &[RequestId]) -> usize {
    requests.iter().filter(|id| world.answer(**id).is_some()).count()
}

#[test]
fn direct_message_does_not_wait_for_a_burst_to_a_large_group() {
    let (mut world, admin, [group, _]) = world_with_large_groups(WorkerLimits::default());
    world.hold = vec!["append"];
    let sends = burst(&mut world, &admin, group, 40);
    let id = world.id();
    let direct = world.begin("somebody", message(id, "else", "hello"));
    world.run();
    world.finish_held(0);
    sent(world.answer(direct).unwrap()).unwrap();
    assert_eq!(count_answers(&world, &sends), 11);
    world.release();
    assert_eq!(seqs(&world, &sends), (2..42).collect::<Vec<_>>());
}

#[test]
fn messages_that_wait_for_a_chunk_wait_for_no_pause_between_commits() {
    let (mut world, admin, [group, _]) = world_with_large_groups(WorkerLimits::default());
    world.hold = vec!["append"];
    let sends = burst(&mut world, &admin, group, 40);
    world.run();
    world.pass(20);
    // Without time passing, only the last chunk may be left.
    world.release();
    assert!(count_answers(&world, &sends) > 30);
}

#[test]
fn large_groups_take_turns_while_one_keeps_sending() {
    let (mut world, admin, [busy, quiet]) = world_with_large_groups(WorkerLimits::default());
    world.hold = vec!["append"];
    burst(&mut world, &admin, busy, 12);
    let single = burst(&mut world, &admin, quiet, 1);
    world.end_turn(0);
    let mut answers = Vec::new();
    for _ in 0..3 {
        // These arrive at an empty chunk, before a turn has resumed anybody.
        burst(&mut world, &admin, busy, 12);
        let (worker, id, call) = world.held.remove(0);
        world.finish(worker, id, call);
        world.end_turn(0);
        answers.push(count_answers(&world, &single));
    }
    assert_eq!(answers, [0, 0, 1]);
}

#[test]
fn release_in_a_cluster_drops_the_messages_that_wait_for_a_chunk_and_the_next_owner_takes_them() {
    let pacing = Pacing { busy_chunk_bytes: usize::MAX, ..Pacing::DATABASE };
    let mut world = World::cluster(2, WorkerLimits { pacing, ..WorkerLimits::default() });
    let names = names(500);
    let group = world.group(&names[0], Policy::ADMINS_ADD, &refs(&names[1..]));
    let vnode = world.count().of_group(group);
    let next = 1 - world.worker_with(vnode);
    let author =
        names.iter().find(|name| world.worker_with(world.count().of_user(&user(name))) != next).unwrap();
    world.say(author, group, "first").unwrap();
    let messages: Vec<_> = (0..40).map(|_| to_group(world.id(), group, "x")).collect();
    world.hold = vec!["append"];
    let sends: Vec<_> = messages.iter().map(|send| world.begin(author, send.clone())).collect();
    world.run();
    let to = WorkerIndex(next.try_into().unwrap());
    change_plan(&world.engine.engine(), |plan| _ = plan.pins.insert(vnode, to)).unwrap();
    world.pass(1_000);
    world.release();
    world.seconds_until(|world| world.owner(vnode) == Some(next));
    let answered = count_answers(&world, &sends);
    assert!((1..40).contains(&answered), "{answered} are answered");
    let repeated: Vec<_> =
        messages[answered..].iter().map(|send| world.begin(author, send.clone())).collect();
    world.pass(2_000);
    let all = [&sends[..answered], &repeated[..]].concat();
    assert_eq!(seqs(&world, &all), (3..43).collect::<Vec<_>>());
    assert_eq!(world.texts(&names[499]).len(), 42);
}

#[test]
fn drain_answers_the_messages_that_wait_for_a_chunk() {
    let (mut world, admin, [group, _]) = world_with_large_groups(WorkerLimits::default());
    world.hold = vec!["append"];
    let sends = burst(&mut world, &admin, group, 30);
    world.tell_all(|| Input::Drain);
    assert_eq!((count_answers(&world, &sends), world.drained), (0, 0));
    world.release();
    assert_eq!((seqs(&world, &sends), world.drained), ((2..32).collect(), 1));
}

#[test]
fn read_of_a_group_waits_until_a_change_of_its_members_has_found_space() {
    let mut world = World::new(1, WorkerLimits::default());
    let group = world.group("owner", Policy::ADMINS_ADD, &["member"]);
    world.engine.doubt_next_append(DoubtOutcome::NotWritten, Doubt::NoSpace);
    let addition = ChangeGroup { id: world.id(), group, change: change_of("add new") };
    world.begin_any("owner", Request::ChangeGroup(addition));
    world.run();
    let read = world.begin_any("member", Request::ReadGroup { group });
    world.run();
    assert_eq!(world.answer(read), None);
    world.tell_all(|| Input::ReadOnly(false));
    assert!(matches!(world.answer(read), Some(Answer::Group(found)) if found.members == 3));
}

#[test]
fn burst_that_meets_a_full_disk_holds_up_no_read_and_is_committed_in_order_later() {
    let (mut world, admin, [group, _]) = world_with_large_groups(WorkerLimits::default());
    world.engine.doubt_next_append(DoubtOutcome::NotWritten, Doubt::NoSpace);
    let sends = burst(&mut world, &admin, group, 40);
    world.run();
    assert_eq!(count_answers(&world, &sends), 0);
    assert_eq!(world.history("somebody", "else", 50).len(), 1);
    assert_eq!(world.history_of(&admin, group.into(), 50).len(), 1, "only the creation is committed");
    world.tell_all(|| Input::ReadOnly(false));
    assert_eq!(seqs(&world, &sends), (2..42).collect::<Vec<_>>());
}

#[test]
fn refused_messages_take_no_room_in_a_chunk() {
    let (mut world, admin, [group, _]) = world_with_large_groups(WorkerLimits::default());
    world.say("somebody", group, "x").unwrap_err();
    world.hold = vec!["append"];
    burst(&mut world, &admin, group, 1);
    burst(&mut world, "somebody", group, 30);
    let last = burst(&mut world, &admin, group, 1);
    world.run();
    world.finish_held(0);
    assert_eq!(count_answers(&world, &last), 1);
}

#[test]
fn burst_to_a_large_group_leaves_half_of_the_waiting_places_to_others() {
    let (mut world, admin, [group, _]) =
        world_with_large_groups(WorkerLimits { waiting_max: 2_000, ..WorkerLimits::default() });
    world.hold = vec!["append"];
    let sends = burst(&mut world, &admin, group, 2_100);
    let id = world.id();
    let direct = world.begin("somebody", message(id, "else", "hello"));
    world.run();
    assert_eq!(world.answer(sends[1_100]).and_then(refused), Some(ErrorCode::Busy));
    world.finish_held(0);
    sent(world.answer(direct).unwrap()).unwrap();
}

/// The number of waiting messages is limited, too. Beyond it the client has to try again.
#[test]
fn too_many_waiting_messages_are_refused_as_busy() {
    let limits = WorkerLimits { dirty_bytes_max: 2 * MIB, ..WorkerLimits::default() };
    let mut world = World::new(1, limits);
    let names = names(500);
    let group = world.group(&names[0], Policy::ADMINS_ADD, &refs(&names[1..]));
    world.hold = vec!["flush"];
    let text = "x".repeat(32_000);
    let sends: Vec<_> = (0..1_500)
        .map(|_| {
            let id = world.id();
            world.begin(&names[0], to_group(id, group, &text))
        })
        .collect();
    world.run();
    let busy = sends.iter().filter(|id| world.answer(**id).and_then(refused) == Some(ErrorCode::Busy));
    assert!((400..500).contains(&busy.count()));
    world.send("somebody", "else", "hello");
}

#[test]
fn memory_tables_make_room_for_forwards_that_are_not_confirmed() {
    let mut world = World::new(2, WorkerLimits { dirty_bytes_max: MIB / 2, ..WorkerLimits::default() });
    let (count, alice) = (world.count(), user("alice"));
    let is_with_alice = |vnode| world.worker_with(vnode) == world.worker_with(count.of_user(&alice));
    let is_far = |name: &String| {
        is_with_alice(count.of_direct(&alice, &user(name))) && !is_with_alice(count.of_user(&user(name)))
    };
    let far = (0..).map(|number| format!("bob{number}")).find(is_far).unwrap();
    world.hold = vec!["append"];
    let stalled = world.worker_with(count.of_user(&user(&far)));
    let refusal = (0..1_000).find_map(|_| {
        let id = world.id();
        let send = world.begin("alice", message(id, &far, &"x".repeat(2_000)));
        world.run();
        world.finish_held_except(stalled);
        refused(world.answer(send).unwrap())
    });
    assert_eq!(refusal, Some(ErrorCode::Busy));
    let unflushed = world.statistics(|one| one.dirty_bytes);
    assert!(unflushed <= MIB as u64 / 16, "refused although a flush would free {unflushed} bytes");
}

#[test]
fn turns_do_not_walk_over_all_vnodes() {
    let mut world = World::unstarted(WorkerLimits::default());
    world.vnodes = 256;
    world.start(1);
    world.send("a", "b", "1");
    // Once a day the expiry looks at all vnodes.
    world.pass(60_000);
    world.pass(1_000);
    let before = world.statistics(|one| one.vnodes_walked);
    for n in 0..300 {
        world.send("a", &format!("u{n}"), "hello");
        world.pass(100);
    }
    world.settle();
    assert!(world.statistics(|one| one.flushes) > 0);
    assert_eq!(world.statistics(|one| one.vnodes_walked), before);
}

/// Returns the bytes on disk for each message: in the log, and in runs after all merges.
fn bytes_of_messages(world: &mut World, count: u64, mut send: impl FnMut(&mut World, u64)) -> (u64, u64) {
    let runs = |world: &World| Runs::list(&world.engine).unwrap().iter().map(|run| run.bytes).sum::<u64>();
    world.settle();
    let (log, at_rest) = (world.statistics(|one| one.chunk_bytes), runs(world));
    (0..count).for_each(|number| send(world, number));
    world.settle();
    world.settle();
    ((world.statistics(|one| one.chunk_bytes) - log) / count, (runs(world) - at_rest) / count)
}

/// These numbers may become smaller. Larger ones need a reason.
#[test]
fn message_takes_a_bounded_number_of_bytes_on_disk() {
    let mut world = World::new(1, WorkerLimits::default());
    let names = names(200);
    let text = "x".repeat(140);
    let direct = bytes_of_messages(&mut world, 4_000, |world, n| {
        let from = n as usize * 7 % 200;
        let to = (from + 1 + n as usize % 12) % 200;
        let id = world.id();
        world.begin(&names[from], message(id, &names[to], &text));
        if n % 50 == 49 {
            world.run();
        }
    });
    let group = world.group(&names[0], Policy::ADMINS_ADD, &refs(&names[1..]));
    let to_group = bytes_of_messages(&mut world, 50, |world, _| {
        world.say(&names[0], group, &text).unwrap();
    });
    assert!(direct.0 <= 250 && direct.1 <= 765, "a direct message, log and runs: {direct:?}");
    assert!(to_group.0 <= 2_650 && to_group.1 <= 44_700, "one to 200 members, log and runs: {to_group:?}");
}
