use std::sync::Arc;

use iris_server_limits::{ACKNOWLEDGE_INTERVAL_MS_MAX, ACKNOWLEDGE_INTERVAL_MS_MIN};
use iris_types::request::{Answer, MarkRead, Request};
use iris_types::{ErrorCode, InboxEntry, InboxItem, Position, Seq, Target, VnodeId};
use iris_worker::WorkerMessage;
use iris_worker::{Confirm, StreamFrame, WorkerLimits};

use crate::world::*;

/// Returns names of users who are spread over all vnodes.
fn names() -> Vec<String> {
    (0..24).map(|index| format!("user{index}")).collect()
}

/// Sends messages between all neighbours and checks that every inbox is complete.
fn exchange(world: &mut World, rounds: u64) {
    let names = names();
    for round in 0..rounds {
        for (index, from) in names.iter().enumerate() {
            let to = &names[(index + 1 + usize::try_from(round).unwrap()) % names.len()];
            world.send(from, to, "x");
        }
    }
    world.pass(2_000);
    for name in &names {
        assert_eq!(world.inbox(name, 0).1.len() as u64, rounds * 2, "{name}");
    }
}

#[test]
fn messages_on_one_worker_use_no_stream() {
    let mut world = World::new(1, small());
    exchange(&mut world, 3);
    assert_eq!(world.statistics(|statistics| statistics.forwards), 0);
    assert!(world.statistics(|statistics| statistics.shortcuts) > 20);
}

#[test]
fn messages_between_workers_use_streams() {
    for workers in [2, 3] {
        let mut world = World::new(workers, small());
        exchange(&mut world, 3);
        assert!(world.statistics(|statistics| statistics.forwards) > 10);
        world.settle();
        world.restart();
        for name in names() {
            assert_eq!(world.inbox(&name, 0).1.len(), 6);
        }
    }
}

#[test]
fn recipient_not_in_memory_is_reached_through_a_stream() {
    let limits = WorkerLimits { waits_for_recipient: false, ..small() };
    let mut world = World::new(1, limits);
    exchange(&mut world, 2);
    let forwards = world.statistics(|statistics| statistics.forwards);
    assert!(forwards > 10, "{forwards}");
    // After a restart with the other setting, streams continue where they were.
    world.limits.waits_for_recipient = true;
    world.restart();
    let names = names();
    for (index, from) in names.iter().enumerate() {
        world.send(from, &names[(index + 7) % names.len()], "y");
    }
    assert_eq!(world.statistics(|statistics| statistics.forwards), 0);
    for name in &names {
        assert_eq!(world.inbox(name, 0).1.len(), 6, "{name}");
    }
}

#[test]
fn direct_delivery_never_overtakes_a_stream() {
    let limits = WorkerLimits { waits_for_recipient: false, ..WorkerLimits::default() };
    let mut world = World::new(1, limits);
    let to = names().into_iter().find(|name| world_vnode(name) != world_vnode("a")).unwrap();
    world.send("a", &to, "0");
    world.hold = vec!["append"];
    world.restart_cold();
    let begin = |world: &mut World, text: &str| {
        let id = world.id();
        world.begin("a", message(id, &to, text));
        world.run();
    };
    ["1", "2", "3"].iter().for_each(|text| begin(&mut world, text));
    assert!(world.statistics(|statistics| statistics.forwards) >= 3);
    // The recipient is loaded now, but older messages have not arrived yet.
    assert_eq!(world.inbox(&to, 0).1.len(), 1);
    ["4", "5", "6"].iter().for_each(|text| begin(&mut world, text));
    world.release();
    world.pass(2_000);
    let texts: Vec<_> = world.inbox(&to, 0).1.into_iter().map(|(_, text)| text).collect();
    assert_eq!(texts, ["0", "1", "2", "3", "4", "5", "6"]);
}

/// Returns the number of forwards in runs, according to the manifests.
fn forward_rows(world: &World) -> u64 {
    let runs = iris_worker::runs(&world.engine.engine()).unwrap();
    runs.iter().filter(|run| run.table == iris_tables::Table::Pending).map(|run| run.rows).sum()
}

#[test]
fn confirmed_forwards_are_removed_from_runs() {
    let limits = WorkerLimits { waits_for_recipient: false, ..small() };
    let mut world = World::new(1, limits);
    let is_elsewhere = |name: &String| world_vnode(name) != world_vnode("a") && user(name) > user("a");
    let to = names().into_iter().find(is_elsewhere).unwrap();
    let begin = |world: &mut World| {
        let id = world.id();
        world.begin("a", message(id, &to, "x"));
        world.run();
    };
    let finish_held = |world: &mut World| {
        for (index, id, call) in std::mem::take(&mut world.held) {
            world.finish(index, id, call);
        }
        world.run();
    };
    let forwards = |world: &World| world.statistics(|statistics| statistics.forwards);
    let shortcuts = |world: &World| world.statistics(|statistics| statistics.shortcuts);
    world.send(&to, &to, "x");
    world.settle();
    for _ in 0..8 {
        let before = (forwards(&world), shortcuts(&world));
        // A forward to a recipient who is not loaded is written to a run.
        world.hold = vec!["load"];
        begin(&mut world);
        while forwards(&world) == before.0 {
            finish_held(&mut world);
        }
        world.settle();
        // The forward is applied, and the next message arrives before that is committed.
        world.hold = vec!["append"];
        finish_held(&mut world);
        begin(&mut world);
        assert_eq!((forwards(&world), shortcuts(&world)), (before.0 + 1, before.1 + 1));
        world.release();
        world.settle();
    }
    let rows = forward_rows(&world);
    assert!(rows < 4, "{rows} forwards of 8 are kept");
    assert_eq!(world.inbox(&to, 0).1.len(), 17);
}

fn world_vnode(name: &str) -> VnodeId {
    iris_types::placement::VnodeCount::new(16).unwrap().of_user(&user(name))
}

#[test]
fn lost_repeated_and_reordered_frames_deliver_each_message_once() {
    let mut world = World::new(2, WorkerLimits::default());
    let (from, to) = (
        "a",
        names()
            .into_iter()
            .find(|name| world_vnode(name).0 % 2 != world_vnode("a").0 % 2 && user(name) > user("a"))
            .unwrap(),
    );
    world.attach(&to);
    let frame = |first, texts: &[&str]| StreamFrame {
        source: world_vnode(from),
        destination: world_vnode(&to),
        first: Position(first),
        forwards: texts.iter().map(|text| forward(&to, text)).collect(),
    };
    let index = usize::from(world_vnode(&to).0 % 2);
    let frames = [
        frame(2, &["2"]),
        frame(1, &["1"]),
        frame(1, &["again"]),
        frame(1, &["again", "2", "3"]),
        frame(5, &["5"]),
        frame(3, &["again"]),
        frame(4, &["4", "5"]),
    ];
    for frame in frames {
        world.tell(index, iris_worker::Input::FromWorker(WorkerMessage::Frame(frame)));
        world.run();
    }
    let texts: Vec<_> = world.inbox(&to, 0).1.into_iter().map(|(_, text)| text).collect();
    assert_eq!(texts, ["1", "2", "3", "4", "5"]);
    // A confirm of a forward that was never sent is ignored.
    let (source, destination) = (world_vnode(from), world_vnode(&to));
    world.tell(
        1 - index,
        iris_worker::Input::FromWorker(WorkerMessage::Confirm(Confirm {
            source,
            destination,
            up_to: Position(9),
        })),
    );
    world.run();
    assert_eq!(world.stops, []);
}

fn forward(to: &str, text: &str) -> iris_vnode::QueuedForward {
    let id = iris_types::MessageId::from_parts(iris_types::Timestamp(NOON), [3; 10]);
    let message = iris_vnode::StoredMessage {
        conversation: iris_types::ConversationId::direct(&user("a"), &user(to)),
        seq: iris_types::Seq(1),
        id,
        from: user("a"),
        with: user("a").into(),
        origin: None,
        sent_at: iris_types::Timestamp(NOON),
        body: iris_vnode::EntryBody::Copy(body(text)),
    };
    iris_vnode::Forward::Entry { version: 0, to: user(to), item: iris_types::InboxItem::Message(message) }
        .into()
}

#[test]
fn confirm_is_sent_after_the_commit() {
    let mut world = World::new(2, WorkerLimits::default());
    let to = names().into_iter().find(|name| world_vnode(name).0 % 2 != world_vnode("a").0 % 2).unwrap();
    let index = usize::from(world_vnode(&to).0 % 2);
    let frame = || StreamFrame {
        source: world_vnode("a"),
        destination: world_vnode(&to),
        first: Position(1),
        forwards: vec![forward(&to, "1")],
    };
    world.hold = vec!["append"];
    for _ in 0..2 {
        world.now += 1;
        let (now, mono) = (iris_types::Timestamp(world.now), iris_types::Monotonic(world.mono));
        world.workers[index].handle(iris_worker::Input::FromWorker(WorkerMessage::Frame(frame())), now, mono);
        let outputs: Vec<_> = world.workers[index].outputs().collect();
        assert!(
            !outputs.iter().any(|output| matches!(
                output,
                iris_worker::Output::ToWorker { message: WorkerMessage::Confirm(_), .. }
            )),
            "{outputs:?}"
        );
        for output in outputs {
            if let iris_worker::Output::Call { id, call } = output {
                world.held.push((index, id, call));
            }
        }
    }
    for (index, id, call) in std::mem::take(&mut world.held) {
        world.finish(index, id, call);
    }
    let outputs: Vec<_> = world.workers[index].outputs().collect();
    assert!(
        outputs.iter().any(|output| matches!(
            output,
            iris_worker::Output::ToWorker { message: WorkerMessage::Confirm(_), .. }
        )),
        "{outputs:?}"
    );
}

#[test]
fn hot_recipient_gets_half_of_a_stream_and_a_full_stream_refuses_everybody() {
    let limits = WorkerLimits { stream_backlog_max: 100, ..WorkerLimits::default() };
    let mut world = World::new(2, limits);
    let hot = far_friend();
    let neighbours = (0..).map(|number| format!("neighbour{number}"));
    let neighbours: Vec<_> =
        neighbours.filter(|name| world_vnode(name) == world_vnode(&hot)).take(3).collect();
    let index = usize::from(world_vnode(&hot).0 % 2);
    let stalled = std::mem::replace(&mut world.workers[index], dead());
    let mut accepted = |to: &str, count: usize| {
        let results = (0..count).map(|_| {
            let id = world.id();
            world.send_as("a", message(id, to, "x")).err()
        });
        let refusals: Vec<_> = results.flatten().collect();
        assert!(refusals.iter().all(|code| *code == ErrorCode::Busy), "{refusals:?}");
        count - refusals.len()
    };
    assert_eq!(accepted(&hot, 60), 50);
    assert_eq!((accepted(&neighbours[0], 30), accepted(&hot, 1)), (30, 0));
    assert_eq!((accepted(&neighbours[1], 30), accepted(&neighbours[2], 1)), (20, 0));
    world.workers[index] = stalled;
    world.pass(2_000);
    world.send("a", &hot, "y");
    world.pass(2_000);
    assert_eq!((world.texts(&hot).len(), world.texts(&neighbours[1]).len()), (51, 20));
}

/// Returns a user on the other worker than `a`. The conversation of the two is on the worker of `a`.
fn far_friend() -> String {
    let is_far = |name: &String| world_vnode(name).0 % 2 != world_vnode("a").0 % 2 && user(name) > user("a");
    names().into_iter().find(is_far).unwrap()
}

#[test]
fn receipts_for_a_full_stream_are_sent_when_it_has_room() {
    let limits = WorkerLimits { stream_backlog_max: 5, ..WorkerLimits::default() };
    for is_restarted in [false, true] {
        let mut world = World::new(2, limits);
        let friend = far_friend();
        world.attach(&friend);
        let count = 9;
        for _ in 0..count {
            world.send("a", &friend, "x");
        }
        let index = usize::from(world_vnode("a").0 % 2);
        let home = std::mem::replace(&mut world.workers[index], dead());
        for offset in 1..=count {
            world.acknowledge(&friend, offset);
            world.pass(ACKNOWLEDGE_INTERVAL_MS_MAX);
        }
        let read = MarkRead { target: Target::User(user("a")), up_to: Seq(count) };
        let refused = world.begin_any(&friend, Request::MarkRead(read.clone()));
        world.pass(ACKNOWLEDGE_INTERVAL_MS_MIN);
        let is_busy = matches!(world.answer(refused), Some(Answer::Refused { refusal, .. }) if refusal.code == ErrorCode::Busy);
        assert!(is_busy, "the user's client asks again: {:?}", world.answer(refused));
        world.workers[index] = home;
        if is_restarted {
            world.restart();
            world.attach(&friend);
        }
        world.pass(5_000);
        world.pass(5_000);
        assert_eq!(last_receipt(&mut world), Some((count, 0)), "restarted: {is_restarted}");
        let asked = world.begin_any(&friend, Request::MarkRead(read));
        world.pass(2_000);
        world.pass(2_000);
        assert_eq!(world.answer(asked), Some(Answer::Done));
        assert_eq!(last_receipt(&mut world), Some((count, count)), "restarted: {is_restarted}");
    }
}

#[test]
fn receipts_for_more_conversations_than_a_stream_holds_are_all_sent() {
    let limits = WorkerLimits { stream_backlog_max: 3, state_cache_bytes: 0, ..WorkerLimits::default() };
    let mut world = World::new(1, limits);
    let names = (0..).map(|number| format!("author{number}"));
    let authors: Vec<String> = names.filter(|name| world_vnode(name) == VnodeId(3)).take(8).collect();
    for author in &authors {
        world.send(author, "reader", "x");
    }
    // Nothing is in memory any more, so receipts go through streams.
    world.settle();
    world.restart_without_cache();
    world.attach("reader");
    world.acknowledge("reader", authors.len() as u64);
    for _ in 0..20 {
        world.pass(1_000);
    }
    for author in &authors {
        let entries = world.inbox_entries(author);
        let receipts = entries.iter().filter(|entry| matches!(entry.item, InboxItem::Receipt(_)));
        assert_eq!(receipts.count(), 1, "{author}");
    }
}

/// Returns the seqs (delivered, read) of the last receipt that `a` got.
fn last_receipt(world: &mut World) -> Option<(u64, u64)> {
    let of = |entry: &Arc<InboxEntry>| match &entry.item {
        InboxItem::Receipt(receipt) => Some((receipt.marks.delivered.0, receipt.marks.read.0)),
        _ => None,
    };
    world.inbox_entries("a").iter().filter_map(of).next_back()
}

#[test]
fn forwards_are_applied_when_the_full_log_has_room_again() {
    let limits = WorkerLimits { gathered_bytes_max: 1, ..WorkerLimits::default() };
    let mut world = World::new(2, limits);
    let friend = far_friend();
    world.attach(&friend);
    let frame = StreamFrame {
        source: world_vnode("a"),
        destination: world_vnode(&friend),
        first: Position(1),
        forwards: ["1", "2", "3", "4"].iter().map(|text| forward(&friend, text)).collect(),
    };
    world.tell(
        usize::from(world_vnode(&friend).0 % 2),
        iris_worker::Input::FromWorker(WorkerMessage::Frame(frame)),
    );
    world.run();
    // All arrive although the frame was sent only once.
    assert_eq!(world.pushes.len(), 4);
}

#[test]
fn lost_frame_is_sent_again_when_others_follow() {
    let mut world = World::new(2, WorkerLimits::default());
    let to = names()
        .into_iter()
        .find(|name| world_vnode(name).0 % 2 != world_vnode("a").0 % 2 && user(name) > user("a"))
        .unwrap();
    let index = usize::from(world_vnode(&to).0 % 2);
    let other = std::mem::replace(&mut world.workers[index], dead());
    world.send("a", &to, "lost");
    world.workers[index] = other;
    for _ in 0..4 {
        world.pass(400);
        world.send("a", &to, "later");
    }
    assert_eq!(world.inbox(&to, 0).1.len(), 5);
}

/// Creates a worker that never gets an answer from the engine.
fn dead() -> iris_worker::Worker {
    let config = iris_worker::WorkerConfig {
        cells: iris_types::placement::Cells::SINGLE,
        vnodes: iris_types::placement::VnodeCount::new(16).unwrap(),
        placement: iris_worker::Placement::spread(2),
        index: iris_worker::WorkerIndex(0),
        limits: WorkerLimits::default(),
        seed: [99; 32],
    };
    let mut worker = iris_worker::Worker::new(config, iris_types::Timestamp(0), iris_types::Monotonic(0));
    worker.outputs().for_each(drop);
    worker
}
