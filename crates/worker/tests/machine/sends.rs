use iris_types::ErrorCode;
use iris_types::request::{Answer, SendMessage};
use iris_worker::WorkerLimits;

use crate::parked::Damage;
use crate::world::*;

fn world() -> World {
    World::new(1, WorkerLimits::default())
}

#[test]
fn seqs_have_no_gaps_and_are_shared_by_both_members() {
    let mut world = world();
    for (index, (from, to)) in [("a", "b"), ("b", "a"), ("a", "b")].into_iter().enumerate() {
        assert_eq!(world.send(from, to, "x").seq.0, index as u64 + 1);
    }
    assert_eq!(world.send("a", "c", "x").seq.0, 1);
    assert_eq!(world.inbox("a", 0).1.len(), 4);
    assert_eq!(world.inbox("b", 0).1.len(), 3);
}

#[test]
fn message_to_oneself_is_one_entry() {
    let mut world = world();
    world.send("a", "a", "note");
    assert_eq!(world.inbox("a", 0), (None, vec![(1, "note".to_owned())]));
    assert_eq!(world.history("a", "a", 10), [(1, "note".to_owned())]);
    assert_eq!(world.conversations("a", 10), [("a".to_owned(), 1)]);
}

#[test]
fn retry_gets_the_first_answer() {
    let mut world = world();
    let id = world.id();
    let first = world.send_as("a", message(id, "b", "x")).unwrap();
    world.send("b", "a", "y");
    let again = world.send_as("a", message(id, "b", "x")).unwrap();
    assert_eq!((again.seq, again.sent_at, again.offset), (first.seq, first.sent_at, None));
    assert_eq!(world.send_as("a", message(id, "b", "other")), Err(ErrorCode::IdConflict));
    // The same id may be used by another author, and in another conversation.
    assert_eq!(world.send_as("b", message(id, "a", "x")).unwrap().seq.0, 3);
    assert_eq!(world.send_as("a", message(id, "c", "x")).unwrap().seq.0, 1);
    assert_eq!(world.history("a", "b", 10).len(), 3);
}

/// Without the message, a retry cannot be told from another message with the same id.
#[test]
fn retry_of_a_damaged_message_is_refused() {
    let mut world = world();
    let id = world.id();
    // The conversation list shows only the beginning, so its rows can be read.
    let text = format!("{}end", "x".repeat(300));
    let first = world.send_as("a", message(id, "b", &text)).unwrap();
    world.settle();
    world.damage = Damage { texts: vec![b"xend".to_vec()], is_sector: false };
    world.restart_without_cache();
    assert_eq!(world.send_as("a", message(id, "b", &text)), Err(ErrorCode::DataCorrupt));
    let next = world.id();
    let send = SendMessage { previous: Some(id), ..message(next, "b", "new") };
    assert_eq!(world.send_as("a", send).unwrap().seq.0, 2, "the damaged message was accepted before it");
    world.damage = Damage::default();
    assert_eq!(world.send_as("a", message(id, "b", &text)).unwrap().seq, first.seq);
}

#[test]
fn duplicates_are_recognized_for_seven_days_in_memory_and_in_runs() {
    let mut world = World::new(1, small());
    let id = world.id();
    let first = world.send_as("a", message(id, "b", "x")).unwrap();
    for day in 1..=6 {
        world.settle();
        world.pass(DAY - 80_000);
        if day == 3 {
            world.restart();
        }
        assert_eq!(world.send_as("a", message(id, "b", "x")).unwrap().seq, first.seq, "day {day}");
        assert_eq!(world.send_as("a", message(id, "b", "z")), Err(ErrorCode::IdConflict), "day {day}");
        assert_eq!(world.send_as("b", message(id, "a", "x")).unwrap().seq.0, 2, "day {day}");
        world.send("a", "b", "more");
    }
    assert_eq!(world.history("a", "b", 100).len(), 8);
    world.pass(3 * DAY);
    world.settle();
    assert_eq!(world.send_as("a", message(id, "b", "x")), Err(ErrorCode::IdTooOld));
}

#[test]
fn message_id_expired_by_a_wrong_clock_is_refused() {
    for restarts in [false, true] {
        let mut world = World::new(1, small());
        let id = world.id();
        world.send_as("a", message(id, "b", "x")).unwrap();
        world.settle();
        let right = world.now;
        world.pass(40 * DAY);
        world.settle();
        world.now = right;
        if restarts {
            world.restart();
        }
        assert_eq!(world.send_as("a", message(id, "b", "x")), Err(ErrorCode::IdTooOld), "{restarts}");
        world.send("a", "b", "new ones are taken");
        assert_eq!(world.history("a", "b", 9).len(), 2);
    }
}

#[test]
fn start_with_a_wrong_clock_does_not_refuse_new_messages() {
    let mut world = World::new(1, small());
    let id = world.id();
    world.send_as("a", message(id, "b", "x")).unwrap();
    world.settle();
    let right = world.now;
    world.now += 9 * DAY;
    // The new workers have not read any key of the runs that they drop.
    world.restart();
    world.pass(small().settling_ms);
    world.settle();
    world.now = right;
    assert_eq!(world.send_as("a", message(id, "b", "x")), Err(ErrorCode::IdTooOld), "its row is dropped");
    world.send("a", "b", "new ones are taken");
    assert_eq!(world.history("a", "b", 9).len(), 2);
}

#[test]
fn message_id_outside_its_time_window_is_refused() {
    let mut world = world();
    let week = 7 * DAY;
    let cases = [
        (NOON - week, Ok(1)),
        (NOON - week - 1, Err(ErrorCode::IdTooOld)),
        (NOON + 300_000, Ok(2)),
        (NOON + 300_001, Err(ErrorCode::IdInFuture)),
    ];
    for (at, expected) in cases {
        let id = world.id_at(at);
        let answer = world.send_as("a", message(id, "b", "x"));
        assert_eq!(answer.map(|sent| sent.seq.0), expected, "{at}");
    }
    // A committed message is found before its id is checked, although the clock was set back since.
    let id = world.id_at(NOON + 300_000);
    assert_eq!(world.send_as("a", message(id, "b", "x")).unwrap().seq.0, 3);
    world.now -= 60_000;
    assert_eq!(world.send_as("a", message(id, "b", "x")).unwrap().seq.0, 3);
}

#[test]
fn send_without_its_predecessor_is_refused() {
    let mut world = world();
    let (one, two, three) = (world.id(), world.id(), world.id());
    let follow = |id, previous, text| SendMessage { previous: Some(previous), ..message(id, "b", text) };
    assert_eq!(world.send_as("a", follow(two, one, "2")), Err(ErrorCode::OutOfOrder));
    // The second send arrives when the first one is decided but not committed.
    let first = world.begin("a", message(one, "b", "1"));
    let second = world.begin("a", follow(two, one, "2"));
    world.run();
    assert_eq!(sent(world.answer(first).unwrap()).unwrap().seq.0, 1);
    assert_eq!(sent(world.answer(second).unwrap()).unwrap().seq.0, 2);
    world.settle();
    world.restart();
    // The predecessor is in a run by now. The id of another user's message does not count.
    assert_eq!(
        world.send_as("b", SendMessage { previous: Some(two), ..message(three, "a", "3") }),
        Err(ErrorCode::OutOfOrder)
    );
    assert_eq!(world.send_as("a", follow(three, two, "3")).unwrap().seq.0, 3);
}

#[test]
fn nothing_is_sent_before_its_commit() {
    let mut world = world();
    world.attach("a");
    world.attach("b");
    world.hold = vec!["append"];
    let id = world.id();
    let first = world.begin("a", message(id, "b", "x"));
    world.run();
    let again = world.begin("a", message(id, "b", "x"));
    let conflict = world.begin("a", message(id, "b", "y"));
    world.run();
    assert_eq!((world.answer(first), world.answer(again), world.answer(conflict)), (None, None, None));
    assert_eq!(world.pushes.len(), 0);
    // Pages are answered at once and show committed messages only.
    assert_eq!(world.inbox("b", 0).1.len(), 0);
    assert_eq!(world.history("a", "b", 10).len(), 0);
    world.release();
    let first = sent(world.answer(first).unwrap()).unwrap();
    assert_eq!(first.offset.map(|offset| offset.0), Some(1));
    assert_eq!(sent(world.answer(again).unwrap()).unwrap().seq, first.seq);
    assert_eq!(sent(world.answer(conflict).unwrap()), Err(ErrorCode::IdConflict));
    // The sender's own connection learns its offset from the answer.
    let pushed: Vec<_> = world.pushes.iter().map(|(to, entry)| (*to, entry.offset.0)).collect();
    assert_eq!(pushed, [(session("b"), 1)]);
}

#[test]
fn other_devices_of_the_sender_get_the_message() {
    let mut world = world();
    world.attach("a");
    let (other, login) = (session("a2"), world.login("a", "d2"));
    assert!(matches!(world.attach_as(other, login), Answer::Attached(_)));
    world.send("a", "b", "x");
    let pushed: Vec<_> = world.pushes.iter().map(|(to, entry)| (*to, text_of(entry))).collect();
    assert_eq!(pushed, [(other, "x".to_owned())]);
}

#[test]
fn sends_are_refused_when_too_many_bytes_wait_for_the_log() {
    let limits = WorkerLimits { gathered_bytes_max: 2_000, ..WorkerLimits::default() };
    let mut world = World::new(1, limits);
    world.hold = vec!["append"];
    let mut requests = Vec::new();
    for _ in 0..20 {
        let id = world.id();
        requests.push(world.begin("a", message(id, "b", &"x".repeat(200))));
        world.run();
    }
    let refused: Vec<_> = requests.iter().filter_map(|id| world.answer(*id)).filter_map(refused).collect();
    assert!(refused.len() > 5 && refused.iter().all(|code| *code == ErrorCode::Busy), "{refused:?}");
    world.release();
    assert!(requests.iter().all(|id| world.answer(*id).is_some()));
    assert_eq!(world.history("a", "b", 100).len(), 20 - refused.len());
}
