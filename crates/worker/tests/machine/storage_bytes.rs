//! Bytes that a message takes in the log and in runs.

use fastrand::Rng;
use iris_store::Runs as _;
use iris_types::limits::BODY_BYTES_MAX;
use iris_types::request::{Answer, SendMessage};
use iris_types::{Body, BodyKind, Durability, Policy};
use iris_worker::WorkerLimits;

use crate::groups::refs;
use crate::world::*;

/// Each user writes to the next six users, and is written to by the six before.
const CONTACTS: usize = 6;
const DAY_MS: u64 = 24 * 3_600_000;

/// Size of a measurement.
struct Scale {
    users: usize,
    vnodes: u32,
    messages: u64,
    /// Milliseconds between two messages.
    interval_ms: u64,
}

const SMALL: Scale = Scale { users: 200, vnodes: 16, messages: 3_000, interval_ms: 1_000 };
/// A server with the default number of vnodes, at 17 messages a second.
const LARGE: Scale = Scale { users: 2_000, vnodes: 256, messages: 60_000, interval_ms: 60 };

fn name(user: usize) -> String {
    format!("user-{user:04}")
}

/// Returns a body like that of an encrypted message of ordinary length.
fn encrypted(random: &mut Rng) -> Body {
    let length = if random.u8(0..3) == 0 { 353 } else { 225 };
    let bytes: Vec<u8> = std::iter::repeat_with(|| random.u8(..)).take(length).collect();
    Body::new(BodyKind(9), bytes.into()).unwrap()
}

fn text(random: &mut Rng) -> Body {
    const WORDS: [&str; 16] = [
        "the", "meeting", "is", "at", "ten", "can", "you", "bring", "a", "list", "of", "rooms", "and", "ask",
        "Maria", "tomorrow",
    ];
    let words: Vec<&str> = (0..26).map(|_| WORDS[random.usize(0..WORDS.len())]).collect();
    body(&words.join(" "))
}

/// Returns the offset of the last inbox entry that a user's client has received, as a push or with the answer to a
/// message of its own. Returns 0 if there is none.
fn last_received(world: &World, user: &str) -> u64 {
    let own = session(user);
    let pushed = world.pushes.iter().filter(|(to, _)| *to == own).map(|(_, entry)| entry.offset);
    let sent = world.answers.iter().filter(|(to, ..)| *to == own).filter_map(|(.., answer)| match answer {
        Answer::Sent(sent) => sent.offset,
        _ => None,
    });
    pushed.chain(sent).max().map_or(0, |offset| offset.0)
}

/// Sends messages for about an hour, between users who acknowledge what they receive. Returns the bytes for each
/// message: in the log, in the runs at the end, in all runs that were written, and in the runs after inbox entries and
/// message ids have expired. The last figure is the number of runs that were written.
fn measure(scale: &Scale, is_away: fn(usize) -> bool, body: fn(&mut Rng) -> Body) -> [u64; 5] {
    let mut random = Rng::with_seed(1);
    let mut world = World::unstarted(WorkerLimits::default());
    world.vnodes = scale.vnodes;
    world.start(1);
    (0..scale.users).filter(|user| !is_away(*user)).for_each(|user| drop(world.attach(&name(user))));
    let mut sent = 0;
    while sent < scale.messages {
        let (from, to) = (random.usize(0..scale.users), random.usize(1..=CONTACTS));
        let to = (from + to) % scale.users;
        if is_away(from) {
            continue; // Users who are away write nothing.
        }
        let body = body(&mut random);
        let send = SendMessage {
            id: world.id(),
            to: user(&name(to)).into(),
            previous: None,
            body,
            durability: Durability::Quorum,
        };
        world.begin(&name(from), send);
        world.run();
        sent += 1;
        for user in [from, to].map(name) {
            let last = last_received(&world, &user);
            if last > 0 {
                world.acknowledge(&user, last);
            }
        }
        world.pushes.clear();
        world.answers.clear();
        world.pass(scale.interval_ms);
    }
    world.settle();
    world.settle();
    let at_rest = bytes_in_runs(&world);
    let log = world.statistics(|statistics| statistics.chunk_bytes);
    let written = world.statistics(|statistics| statistics.run_bytes);
    let runs = world.statistics(|statistics| statistics.runs);
    (0..32).for_each(|_| world.pass(DAY_MS));
    world.settle();
    let [log, at_rest, written, expired] =
        [log, at_rest, written, bytes_in_runs(&world)].map(|bytes| bytes / sent);
    [log, at_rest, written, expired, runs]
}

fn bytes_in_runs(world: &World) -> u64 {
    world.engine.list().unwrap().iter().map(|run| run.bytes).sum()
}

/// Returns the figures of [`measure`] with everybody online, with half of the users away, and for plain text.
fn figures(scale: &Scale) -> [[u64; 5]; 3] {
    let is_away = |user: usize| user.is_multiple_of(2);
    [measure(scale, |_| false, encrypted), measure(scale, is_away, encrypted), measure(scale, is_away, text)]
}

/// Sends one message to a group of 500 members. Returns the bytes of the log and of the runs that it adds.
fn measure_in_group(body: &Body) -> [u64; 2] {
    let mut world = World::new(1, WorkerLimits::default());
    let names: Vec<String> = (0..500).map(name).collect();
    let group = world.group(&names[0], Policy::ADMINS_ADD, &refs(&names[1..]));
    let bytes = |world: &mut World| {
        world.settle();
        world.settle();
        [world.statistics(|statistics| statistics.chunk_bytes), bytes_in_runs(world)]
    };
    let [log, runs] = bytes(&mut world);
    let send = SendMessage { body: body.clone(), ..to_group(world.id(), group, "x") };
    world.send_as(&names[1], send).unwrap();
    let [log_after, runs_after] = bytes(&mut world);
    [log_after - log, runs_after - runs]
}

/// The figures are exact. They may be lowered, and should not grow.
#[test]
fn bytes_of_a_message() {
    let expected = [[500, 406, 427, 371, 294], [448, 548, 557, 351, 291], [296, 233, 305, 158, 303]];
    assert_eq!(figures(&SMALL), expected, "log, at rest, written, after 32 days, runs");
}

#[test]
#[ignore = "takes minutes: cargo test --release --package iris-worker bytes_of_a_message -- --ignored"]
fn bytes_of_a_message_on_a_larger_server() {
    let expected = [[499, 372, 396, 347, 4_732], [445, 518, 521, 334, 4_565], [297, 186, 257, 119, 4_903]];
    assert_eq!(figures(&LARGE), expected, "log, at rest, written, after 32 days, runs");
}

/// Each member has a reference to the body, which is stored once.
#[test]
fn bytes_of_a_message_to_500_members() {
    let mut random = Rng::with_seed(1);
    let mut body = |bytes| {
        let bytes: Vec<u8> = std::iter::repeat_with(|| random.u8(..)).take(bytes).collect();
        Body::new(BodyKind(9), bytes.into()).unwrap()
    };
    let [large, usual] = [BODY_BYTES_MAX, 200].map(|bytes| measure_in_group(&body(bytes)));
    assert!(large[1] <= 100_000, "{large:?}");
    assert_eq!([large, usual], [[39_091, 49_792], [6_521, 17_086]], "log, runs");
}
