//! Devices of one user that act and fail at random, and at the same time.

use iris_client_core::{EncryptionQuery, EncryptionStatus};
use iris_protocol::Versions;
use iris_types::limits::BACKUP_SECRETS_WAIT_MS;
use iris_types::{ErrorCode, Refusal};

use super::account::{assert_in_order, listed, secrets, with_key};
use crate::world::{Death, World, seed, user};

fn act(world: &mut World, random: &mut fastrand::Rng) {
    let running: Vec<usize> =
        (0..world.devices.len()).filter(|at| !world.devices[*at].core.is_stopped()).collect();
    let (at, other) = (random.choice(&running).copied().unwrap(), random.choice(&running).copied().unwrap());
    match random.u32(..9) {
        0 | 1 if running.len() < 4 => {
            let config = if random.bool() { with_key(1) } else { Default::default() };
            world.add_encrypted("alice", &format!("device-{}", world.devices.len()), config);
        }
        2 => {
            if let EncryptionStatus::WaitingForApproval { code, .. } = world.devices[other].status().clone() {
                world.devices[at].core.ask(EncryptionQuery::Approve { code }).unwrap();
            }
        }
        // The first device stays, so that the secrets are never lost with all that have them.
        3 if other > 0 => {
            let (device, is_lost) = (world.devices[other].name.clone(), random.bool());
            world.devices[at].core.ask(EncryptionQuery::RemoveDevice { device, is_lost }).unwrap();
        }
        4 => {
            world.devices[at].dies =
                Some(Death::AfterStore(world.devices[at].stores_seen() + random.usize(1..5)))
        }
        5 => {
            world.devices[at].dies =
                Some(Death::BeforeStore(world.devices[at].stores_seen() + random.usize(1..5)))
        }
        6 => world.cut_after = Some(world.carried + random.usize(..20_000)),
        7 => world.server.refuse_reads.push_back(Refusal::after(ErrorCode::Unavailable, 50)),
        8 => world.change_keys("alice", |keys| {
            let name = random.choice(keys.values.keys()).cloned();
            keys.values.extend(name.map(|name| (name.clone(), name)));
        }),
        _ => {}
    }
}

#[test]
fn devices_agree_in_the_end_and_lose_no_secret() {
    let mut random = fastrand::Rng::with_seed(seed());
    let mut world = World::new(Versions::ALL);
    world.add_encrypted("alice", "first", with_key(1));
    world.calm();
    let first_secret = secrets(&world, 0);
    for _ in 0..120 {
        act(&mut world, &mut random);
        if random.u32(..3) == 0 {
            world.run_for_ms(random.u64(..2_000));
        }
    }
    world.devices.iter_mut().for_each(|device| device.dies = None);
    world.cut_after = None;
    world.run_for_ms(BACKUP_SECRETS_WAIT_MS / 4);

    let names = listed(&world, "alice");
    let is_listed = |at: &usize| names.contains(&world.devices[*at].name.to_string());
    let devices: Vec<usize> = (0..world.devices.len()).filter(is_listed).collect();
    assert_in_order(&world, &devices);
    assert!(devices.iter().all(|at| !world.devices[*at].core.is_stopped()), "a revoked device is listed");
    assert!(devices.iter().all(|at| secrets(&world, *at).includes(&first_secret)));
    let notices = world.server.last(&user("alice"));
    world.calm();
    assert_eq!(world.server.last(&user("alice")), notices, "the devices go on writing");
}
