//! Bytes that a message takes in the log and in runs.

use fastrand::Rng;
use iris_store::Runs as _;
use iris_types::limits::BODY_BYTES_MAX;
use iris_types::request::{Answer, SendMessage};
use iris_types::{Body, BodyKind, Policy};
use iris_worker::WorkerLimits;

use crate::groups::refs;
use crate::world::*;

const USERS: usize = 200;
/// Each user writes to the next six users, and is written to by the six before.
const CONTACTS: usize = 6;
const MESSAGES: usize = 3_000;
/// Milliseconds between two messages.
const INTERVAL: u64 = 1_000;

fn name(user: usize) -> String {
    format!("user-{:04}", user % USERS)
}

/// Returns a body like that of an encrypted message of ordinary length.
fn encrypted(random: &mut Rng) -> Body {
    let length = if random.u8(0..3) == 0 { 353 } else { 225 };
    let bytes: Vec<u8> = std::iter::repeat_with(|| random.u8(..)).take(length).collect();
    Body::new(BodyKind(2), bytes.into()).unwrap()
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

/// Sends messages for 50 minutes, between users who acknowledge what they receive. Returns the bytes for each message:
/// in the log, in the runs at the end, and in all runs that were written.
fn measure(is_away: fn(usize) -> bool, body: fn(&mut Rng) -> Body) -> [u64; 3] {
    let mut random = Rng::with_seed(1);
    let mut world = World::unstarted(WorkerLimits::default());
    world.vnodes = 16;
    world.start(1);
    (0..USERS).filter(|user| !is_away(*user)).for_each(|user| drop(world.attach(&name(user))));
    let mut sent = 0;
    while sent < MESSAGES {
        let (from, to) = (random.usize(0..USERS), random.usize(1..=CONTACTS));
        let to = (from + to) % USERS;
        if is_away(from) {
            continue; // Users who are away write nothing.
        }
        let body = body(&mut random);
        let send = SendMessage { id: world.id(), to: user(&name(to)).into(), previous: None, body };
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
        world.pass(INTERVAL);
    }
    world.settle();
    world.settle();
    let runs: u64 = world.engine.list().unwrap().iter().map(|run| run.bytes).sum();
    let messages = MESSAGES as u64;
    let log = world.statistics(|statistics| statistics.chunk_bytes);
    let written = world.statistics(|statistics| statistics.run_bytes);
    [log, runs, written].map(|bytes| bytes / messages)
}

/// Sends one message to a group of 500 members. Returns the bytes of the log and of the runs that it adds.
fn measure_in_group(body: &Body) -> [u64; 2] {
    let mut world = World::new(1, WorkerLimits::default());
    let names: Vec<String> = (0..500).map(name_of_member).collect();
    let group = world.group(&names[0], Policy::ADMINS_ADD, &refs(&names[1..]));
    let bytes = |world: &mut World| {
        world.settle();
        world.settle();
        let runs: u64 = world.engine.list().unwrap().iter().map(|run| run.bytes).sum();
        [world.statistics(|statistics| statistics.chunk_bytes), runs]
    };
    let [log, runs] = bytes(&mut world);
    let send = SendMessage { body: body.clone(), ..to_group(world.id(), group, "x") };
    world.send_as(&names[1], send).unwrap();
    let [log_after, runs_after] = bytes(&mut world);
    [log_after - log, runs_after - runs]
}

fn name_of_member(member: usize) -> String {
    format!("user-{member:04}")
}

/// The figures are exact. They may be lowered, and should not grow.
#[test]
fn bytes_of_a_message() {
    let everybody_online = measure(|_| false, encrypted);
    let half_away = measure(|user| user.is_multiple_of(2), encrypted);
    let text = measure(|user| user.is_multiple_of(2), text);
    assert_eq!(
        [everybody_online, half_away, text],
        [[500, 396, 555], [448, 539, 654], [296, 237, 472]],
        "log, runs, written"
    );
}

/// Each member has a reference to the body, which is stored once.
#[test]
fn bytes_of_a_message_to_500_members() {
    let mut random = Rng::with_seed(1);
    let mut body = |bytes| {
        let bytes: Vec<u8> = std::iter::repeat_with(|| random.u8(..)).take(bytes).collect();
        Body::new(BodyKind(2), bytes.into()).unwrap()
    };
    let [large, usual] = [BODY_BYTES_MAX, 200].map(|bytes| measure_in_group(&body(bytes)));
    assert!(large[1] <= 100_000, "{large:?}");
    assert_eq!([large, usual], [[39_091, 39_654], [6_521, 6_948]], "log, runs");
}
