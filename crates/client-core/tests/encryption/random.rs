//! Random histories with an honest server: messages, changes of a group, new devices, crashes and broken connections.

use iris_client_core::{EncryptionQuery, NewMessage, Query};
use iris_types::{ConversationId, GroupChange, Policy, Target};

use super::account::add;
use super::chat::*;
use crate::world::server::Server;
use crate::world::{Death, World, seed, text, user};

const NAMES: [&str; 4] = ["alice", "bob", "carol", "dave"];

fn act(
    world: &mut World,
    random: &mut fastrand::Rng,
    group: ConversationId,
    number: usize,
    has_upsets: bool,
) {
    let (at, other) = (random.usize(..world.devices.len()), NAMES[random.usize(..NAMES.len())]);
    let change =
        |world: &mut World, change| _ = world.devices[at].core.ask(Query::ChangeGroup { group, change });
    match random.u32(..24) {
        0..6 => _ = world.send(at, NewMessage::new(Target::Group(group), text(&number.to_string()))),
        6..10 => _ = world.send(at, NewMessage::new(to(other), text(&number.to_string()))),
        10 => change(world, GroupChange::Add(user(other))),
        11 => change(world, GroupChange::Invite(user(other))),
        12 => change(world, GroupChange::Accept),
        13 if other != "alice" => change(world, GroupChange::Remove(user(other))),
        14 => world.turn_off(at),
        15 | 16 => world.restart(at),
        17 => world.cut_after = Some(world.carried + random.usize(..6_000)),
        18 | 19 => {
            let store = world.devices[at].stores_seen() + random.usize(1..8);
            world.devices[at].dies =
                Some(if random.bool() { Death::BeforeStore(store) } else { Death::AfterStore(store) });
        }
        20 if !has_upsets && world.devices.len() < 8 && at < NAMES.len() && world.devices[at].has_keys() => {
            world.devices[at].dies = None;
            world.restart(at);
            approved(world, at, &format!("device{number}"));
        }
        21 if at >= NAMES.len() => {
            let by = world.devices.iter().position(|it| it.user == world.devices[at].user).unwrap();
            let device = world.devices[at].name.clone();
            _ = world.devices[by].core.ask(EncryptionQuery::RemoveDevice { device, is_lost: random.bool() });
        }
        22 if random.u32(..4) == 0 => world.pass_ms(25 * 3_600_000),
        _ => {}
    }
    match random.u32(..4) {
        0 => world.run_for_ms(random.u64(..3_000)),
        1 => world.drain(),
        _ => {}
    }
}

/// Resets an identity, or restores the server from `backup`.
fn upset(world: &mut World, random: &mut fastrand::Rng, backup: &mut Server) {
    match random.u32(..24) {
        0 => *backup = world.server.clone(),
        1 => world.restore_server(backup.clone()),
        2 => _ = world.devices[random.usize(..NAMES.len())].core.ask(EncryptionQuery::ResetIdentity),
        _ => {}
    }
}

/// Returns the devices that take part at the end.
fn living(world: &World) -> Vec<usize> {
    (0..world.devices.len())
        .filter(|at| world.devices[*at].has_keys() && !world.devices[*at].core.is_stopped())
        .collect()
}

fn history_of(seed: u64, has_upsets: bool) -> (World, ConversationId) {
    println!("run {seed}");
    let (mut world, mut random) = (world_of(&NAMES[..3]), fastrand::Rng::with_seed(seed));
    let open = if random.bool() { Policy::OPEN_HISTORY } else { Policy::default() };
    let (group, _) = create_group(&mut world, 0, Policy::ADMINS_ADD.with(open), &["bob", "dave"]);
    say(&mut world, 0, &Target::Group(group), "first");
    add(&mut world, "dave", "phone");
    if has_upsets {
        world.calm();
    }
    let mut backup = world.server.clone();
    for number in 0..80 {
        act(&mut world, &mut random, group, number, has_upsets);
        if has_upsets {
            upset(&mut world, &mut random, &mut backup);
        }
    }
    for at in 0..world.devices.len() {
        world.devices[at].dies = None;
        world.restart(at);
    }
    world.run_for_ms(300_000);
    let events = |world: &World| world.server.key_logs.values().map(|log| log.events.len()).sum::<usize>();
    let before = events(&world);
    world.run_for_ms(200_000);
    assert!(before < 250 && events(&world) <= before + 8, "{before} key events, then {}", events(&world));
    (world, group)
}

/// Checks that each device writes to everybody, and reads all that is written now.
fn assert_working(world: &mut World, group: ConversationId) {
    let (devices, name) = (living(world), |world: &World, at: usize| world.devices[at].user.clone());
    for &author in &devices {
        let (words, other) = (format!("last {author}"), user(NAMES[author % 3]));
        for target in [Target::Group(group), other.clone().into()] {
            let conversation = target.conversation(&name(world, author));
            let takes_part = |world: &World, at: usize| match &target {
                Target::Group(_) => world.server.is_member(group, &name(world, at)),
                Target::User(_) => [name(world, author), other.clone()].contains(&name(world, at)),
            };
            say(world, author, &target, &words);
            world.run_for_ms(3_000);
            for &at in devices.iter().filter(|at| takes_part(world, author) && takes_part(world, **at)) {
                assert_eq!(read(world, at, conversation).last(), Some(&words), "{at} in {target:?}");
            }
        }
    }
    assert!(devices.iter().all(|at| world.devices[*at].core.is_idle()));
}

/// Returns the seeds of a test. `TEST_RUNS` sets their number.
pub(crate) fn seeds(runs: u64) -> std::ops::Range<u64> {
    let (seed, runs) = (seed(), std::env::var("TEST_RUNS").map_or(runs, |runs| runs.parse().unwrap()));
    seed..seed + runs
}

#[test]
fn every_device_decrypts_all_that_it_may() {
    for seed in seeds(3) {
        let (mut world, group) = history_of(seed, false);
        for at in living(&world) {
            let has_left = !world.server.has_always_had(group, &world.devices[at].user);
            for conversation in world.server.key_logs.keys().filter(|id| **id != group || !has_left) {
                let lines = read(&world, at, *conversation);
                assert!(
                    lines.iter().all(|line| !["(waiting)", "(rejected)"].contains(&line.as_str())),
                    "{at}: {lines:?}"
                );
            }
        }
        assert_working(&mut world, group);
        world
            .devices
            .iter()
            .for_each(|device| assert_eq!(device.alarms(), [], "{}/{}", device.user, device.name));
    }
}

#[test]
fn conversations_work_after_restores_and_new_identities() {
    for seed in seeds(2) {
        let (mut world, group) = history_of(seed, true);
        // Members who were removed after the backup are in the roster again, and need a new admission.
        for (at, name) in (0..NAMES.len()).flat_map(|at| NAMES.map(|name| (at, name))) {
            world.ask(at, EncryptionQuery::Admit { group, user: user(name) });
        }
        assert_working(&mut world, group);
    }
}
