//! Accounts with devices for the tests, and the checks that their keys are in order.

use iris_client_core::{
    ClientEvent, EncryptionConfig, EncryptionEvent, EncryptionFailure, EncryptionQuery, RecoveryKey,
    SecretBytes,
};
use iris_e2ee::{DeviceKey, DeviceList, KeyBackup, ListChange, Prekey};
use iris_protocol::Versions;
use iris_types::DeviceId;
use iris_types::limits::BACKUP_SECRETS_WAIT_MS;

use crate::world::{Death, World, user};

pub(crate) fn device(name: &str) -> DeviceId {
    DeviceId::new(name).unwrap()
}

pub(crate) fn with_key(byte: u8) -> EncryptionConfig {
    EncryptionConfig {
        recovery_key: Some(RecoveryKey::from_bytes(&[byte; 32])),
        ..EncryptionConfig::default()
    }
}

pub(crate) fn add(world: &mut World, user: &str, name: &str) -> usize {
    world.add_encrypted(user, name, EncryptionConfig::default())
}

/// Returns a world in which alice has these approved devices. Their indexes are those of the names.
pub(crate) fn alice_with(names: &[&str]) -> World {
    let mut world = World::new(Versions::ALL);
    for name in names {
        match add(&mut world, "alice", name) {
            0 => world.calm(),
            new => world.approve(0, new),
        }
    }
    world.calm();
    world
}

/// Adds a laptop that alice's first device approves before it is turned off. The laptop never gets its copy of the key
/// backup's secrets, and has stopped waiting for it.
pub(crate) fn add_without_secrets(world: &mut World) -> usize {
    let laptop = add(world, "alice", "laptop");
    let code = world.code(laptop);
    world.turn_off(laptop);
    world.carry_out(0, EncryptionQuery::Approve { code });
    world.turn_off(0);
    world.change_keys("alice", |keys| drop(keys.values.remove(b"copy/laptop".as_slice())));
    world.restart(laptop);
    world.run_for_ms(BACKUP_SECRETS_WAIT_MS + 10_000);
    laptop
}

/// Returns the current device list of a user, as the server has it.
pub(crate) fn list(world: &World, name: &str) -> DeviceList {
    let mut current: Option<DeviceList> = None;
    for entry in &world.server.keys[&user(name)].entries {
        if current.as_mut().is_none_or(|list| list.append(entry).is_err()) {
            current = DeviceList::first(&user(name), entry).ok().or(current);
        }
    }
    current.expect("the user has a device list")
}

pub(crate) fn listed(world: &World, name: &str) -> Vec<String> {
    list(world, name).devices().map(|member| member.device.to_string()).collect()
}

/// Returns the devices that alice's list has removed, each with `true` if it was lost.
pub(crate) fn removals(world: &World) -> Vec<(String, bool)> {
    let removal = |(change, _)| match change {
        ListChange::Remove { device, is_lost } => Some((device.to_string(), is_lost)),
        _ => None,
    };
    list(world, "alice").changes().filter_map(removal).collect()
}

pub(crate) fn stored(world: &World, at: usize, name: &str) -> Option<SecretBytes> {
    world.devices[at]
        .database
        .restored()
        .keys
        .into_iter()
        .find(|(key, _)| key == name)
        .map(|(_, bytes)| bytes)
}

pub(crate) fn device_key(world: &World, at: usize) -> DeviceKey {
    DeviceKey::from_stored(&stored(world, at, "u/device key").unwrap()).unwrap()
}

pub(crate) fn secrets(world: &World, at: usize) -> KeyBackup {
    KeyBackup::from_stored(&stored(world, at, "u/backup").expect("the device has secrets")).unwrap()
}

/// Checks that the devices are in the server's list, have its key backup, and have left only valid prekeys there.
#[track_caller]
pub(crate) fn assert_in_order(world: &World, devices: &[usize]) {
    for at in devices.iter().copied() {
        let one = &world.devices[at];
        let list = list(world, one.user.as_str());
        assert!(one.has_keys() && one.core.is_idle(), "{}: {:?}", one.name, one.status());
        assert!(list.has(device_key(world, at).member()), "{} is not listed", one.name);
        assert!(secrets(world, at).is_current(&list), "{} lacks the secrets", one.name);
        let prekeys = &world.server.keys[&one.user].prekeys[&one.name];
        assert!(prekeys.one_time.len() >= 20, "{} has {} prekeys", one.name, prekeys.one_time.len());
        let kept = stored(world, at, "u/prekeys").unwrap();
        for one_time in [prekeys.one_time.front().unwrap(), prekeys.one_time.back().unwrap()] {
            Prekey::verify(&list, &one.name, &prekeys.signed, Some(one_time), world.server.now).unwrap();
            let end = &one_time[one_time.len() - 32..];
            assert!(kept.windows(32).any(|bytes| bytes == end), "{} has lost a prekey's secret", one.name);
        }
        assert_eq!(one.alarms(), []);
    }
}

#[track_caller]
pub(crate) fn failure(world: &mut World, at: usize, query: EncryptionQuery) -> EncryptionFailure {
    match world.ask(at, query) {
        ClientEvent::Encryption(EncryptionEvent::Failed { failure, .. }) => failure,
        other => panic!("{other:?}"),
    }
}

#[track_caller]
pub(crate) fn create_recovery_key(world: &mut World, at: usize, current: Option<RecoveryKey>) -> RecoveryKey {
    match world.ask(at, EncryptionQuery::CreateRecoveryKey { current }) {
        ClientEvent::Encryption(EncryptionEvent::RecoveryKey { key, .. }) => key,
        other => panic!("{other:?}"),
    }
}

/// Calls `run` with a crash before and after each store, until a run has no more stores. `run` passes its argument the
/// world and the device that is to crash, and counts stores from then on. It returns that device's number of crashes.
pub(crate) fn at_each_store(mut run: impl FnMut(&dyn Fn(&mut World, usize)) -> usize) {
    for store in 1.. {
        for death in [Death::BeforeStore, Death::AfterStore] {
            println!("{:?}", death(store));
            let doom = |world: &mut World, at: usize| {
                world.devices[at].dies = Some(death(world.devices[at].stores_seen() + store));
            };
            if run(&doom) == 0 {
                return assert!(store > 2, "the flow stores nothing");
            }
        }
    }
}

/// Does the same as [`at_each_store`], and gives each run a new world in which alice has these devices.
pub(crate) fn alice_at_each_store(
    names: &[&str],
    mut run: impl FnMut(&mut World, &dyn Fn(&mut World, usize)),
) {
    let template = alice_with(names);
    at_each_store(|doom| {
        let mut world = copy_of(&template);
        run(&mut world, doom);
        world.devices.iter().map(|device| device.deaths).sum()
    });
}

/// Returns a world with the same server and databases. That is much quicker than making the keys again.
pub(crate) fn copy_of(template: &World) -> World {
    let mut world = World::new(Versions::ALL);
    world.server = template.server.clone();
    for device in &template.devices {
        let at = add(&mut world, device.user.as_str(), device.name.as_str());
        world.devices[at].database = device.database.clone();
        world.devices[at].encryption = device.encryption.clone();
    }
    // They restart last, so that they get seeds that the template's devices have not used.
    (0..world.devices.len()).for_each(|at| world.restart(at));
    world.drain();
    world
}
