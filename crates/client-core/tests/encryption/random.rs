//! Random histories with an honest server: messages, changes of a group, new devices, crashes and broken connections.

use iris_client_core::{Alarm, EncryptionQuery, NewMessage, Query};
use iris_types::{ConversationId, GroupChange, Policy, Target};

use crate::account::add;
use crate::chat::*;
use crate::world::{Death, World, seed, text, user};

const NAMES: [&str; 4] = ["alice", "bob", "carol", "dave"];

fn act(world: &mut World, random: &mut fastrand::Rng, group: ConversationId, number: usize) {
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
        20 if world.devices.len() < 8 && at < NAMES.len() && world.devices[at].has_keys() => {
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

fn run(seed: u64) {
    println!("run {seed}");
    let (mut world, mut random) = (world_of(&NAMES[..3]), fastrand::Rng::with_seed(seed));
    let open = if random.bool() { Policy::OPEN_HISTORY } else { Policy::default() };
    let (group, _) = create_group(&mut world, 0, Policy::ADMINS_ADD.with(open), &["bob", "dave"]);
    say(&mut world, 0, &Target::Group(group), "first");
    add(&mut world, "dave", "phone");
    (0..80).for_each(|number| act(&mut world, &mut random, group, number));
    for at in 0..world.devices.len() {
        world.devices[at].dies = None;
        world.restart(at);
    }
    world.run_for_ms(300_000);
    for (at, device) in world.devices.iter().enumerate().filter(|(_, device)| !device.core.is_stopped()) {
        let name = format!("{}/{}", device.user, device.name);
        assert!(device.core.is_idle(), "{name} has work");
        assert_eq!(device.alarms(), [] as [Alarm; 0], "{name}");
        let has_left = !world.server.has_always_had(group, &device.user);
        for conversation in world.server.key_logs.keys().filter(|id| **id != group || !has_left) {
            let lines = read(&world, at, *conversation);
            assert!(
                lines.iter().all(|line| !["(waiting)", "(rejected)"].contains(&line.as_str())),
                "{name}: {lines:?}"
            );
        }
    }
    let events = |world: &World| world.server.key_logs.values().map(|log| log.events.len()).sum::<usize>();
    let before = events(&world);
    world.run_for_ms(200_000);
    assert!(before < 250 && events(&world) <= before + 8, "{before} key events, then {}", events(&world));
}

/// `TEST_RUNS` sets the number of histories.
#[test]
fn every_device_decrypts_all_that_it_may() {
    let (seed, runs) = (seed(), std::env::var("TEST_RUNS").map_or(6, |runs| runs.parse().unwrap()));
    (seed..seed + runs).for_each(run);
}
