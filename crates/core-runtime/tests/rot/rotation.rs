//! SEC-7: a rotation of the master key and of the data key, with a power cut after each change of the disk.

use std::sync::Arc;

use iris_store::StoreError;
use iris_store::encryption::{EncryptedStore, RingStorage, StoreKeys, encrypt};
use iris_store::key_ring::{KeyRing, MasterKeys};
use iris_store::keys::{KeyEpoch, MasterKey};
use iris_store_local::{Disk as _, DiskError, LocalEngine, SimDisk};
use iris_worker::{Rotation, runs};

use crate::server::{KEYS, MASTER, Server, config, message, randomness, read_keys, sent};
use crate::view::{Acknowledged, read_everything};
use crate::{Author, Store, check_complete, store};

const NEW_MASTER: [u8; 32] = [0x4e; 32];
/// Number of rounds after which a rotation has to be finished.
const ROUNDS: usize = 20;

fn write_keys(disk: &SimDisk, wrapped: &[u8]) -> Result<(), DiskError> {
    // The file exists only after a power cut.
    let _ = disk.remove("keys.new");
    let file = disk.create("keys.new")?;
    file.write_at(0, wrapped)?;
    file.sync_data()?;
    disk.rename("keys.new", KEYS)?;
    disk.sync_directory("")
}

/// Starts a server whose operator has replaced the master key, and has kept the previous one.
fn start(disk: &SimDisk, life: u8) -> (Server, EncryptedStore) {
    let masters = MasterKeys { current: MasterKey::new(NEW_MASTER), previous: Some(MasterKey::new(MASTER)) };
    let open = masters.open(&read_keys(disk)).unwrap();
    let own = disk.clone();
    let write = move |wrapped: &[u8]| write_keys(&own, wrapped).map_err(StoreError::from);
    let storage = RingStorage::Files(Box::new(write));
    let keys = StoreKeys::new(open, storage, Box::new(move || Ok(masters.clone())), randomness(life));
    let local = LocalEngine::open(Arc::new(disk.clone()), config()).unwrap();
    let store = EncryptedStore::new(local.engine(), keys);
    (Server::start_on(local, store.engine(), life).unwrap(), store)
}

/// Takes the steps of both rotations that remain, while messages are sent. Returns `None` if the disk fails.
fn rotate(server: &mut Server, store: &EncryptedStore, author: &mut Author) -> Option<()> {
    store.keys().rotate_master_key(&MasterKey::new(NEW_MASTER)).ok()?;
    if store.keys().ring().ring.current.epoch() == KeyEpoch(1) {
        store.keys().rotate_data_key().ok()?;
    }
    let mut rotation = Rotation::new(store.clone());
    for _ in 0..ROUNDS {
        let (id, text) = author.next(server);
        let sent = sent(server.try_ask("alice", message(id, "bob", &text))?).ok()?;
        author.messages.push(Acknowledged { from: "alice", to: "bob", id, text, sent });
        let rekeyed = Vec::from_iter(server.statistics().rekeyed_log);
        match rotation.round(&rekeyed, &|_| true).ok()? {
            Some(progress) if !progress.is_finished => server.rekey(progress.order),
            _ => return Some(()),
        }
        server.pass(1_000);
    }
    None
}

/// Cuts the power after `changes` changes of the disk. Returns `false` if the rotation has ended before.
fn check_power_cut(before: &Store, changes: u64) -> bool {
    let disk = before.disk.copy();
    let old_key = KeyRing::unwrap(&read_keys(&disk), &MasterKey::new(MASTER)).unwrap().current;
    let mut author = Author { messages: before.messages.clone() };
    let (mut server, store) = start(&disk, 11);
    // Only the log has this message, under the old key.
    author.send(&mut server, "bob", "carol");
    let last = disk.counters().changes + changes;
    disk.cut_power_after(last);
    let is_cut = rotate(&mut server, &store, &mut author).is_none();
    assert!(!is_cut || disk.counters().changes >= last, "the rotation fails although the disk works");
    disk.crash();

    let (mut server, store) = start(&disk, 12);
    assert!(rotate(&mut server, &store, &mut author).is_some(), "after {changes} changes");
    disk.crash();

    let wrapped = read_keys(&disk);
    assert!(KeyRing::unwrap(&wrapped, &MasterKey::new(MASTER)).is_err());
    let ring = KeyRing::unwrap(&wrapped, &MasterKey::new(NEW_MASTER)).unwrap();
    assert_eq!((ring.current.epoch(), &ring.previous), (KeyEpoch(2), &None));
    let local = LocalEngine::open(Arc::new(disk.clone()), config()).unwrap();
    let stored = local.engine();
    let [new, old] =
        [&ring.current, &old_key].map(|key| encrypt(stored.clone(), key, randomness(13)).unwrap());
    for (key, _) in stored.registers.scan("").unwrap() {
        assert!(new.registers.read(&key).is_ok() && old.registers.read(&key).is_err(), "{key}");
    }
    for run in runs(&new).unwrap() {
        let reads = [&new, &old].map(|engine| engine.runs.get(&[run.last_block()])[0].is_ok());
        assert_eq!(reads, [true, false]);
    }
    // This start replays the log with the new key alone.
    let mut server = Server::start_on(local, new, 13).unwrap();
    check_complete(&read_everything(&mut server, &author.messages), &author.messages);
    is_cut
}

/// Returns the number of power cuts, one at every `step`th change of the disk.
fn check_power_cuts(step: usize) -> usize {
    let before = store(false);
    (0..).step_by(step).take_while(|changes| check_power_cut(&before, *changes)).count()
}

#[test]
fn rotation_survives_power_cuts_and_leaves_nothing_under_the_old_keys() {
    assert!(check_power_cuts(11) > 3);
}

mod long {
    #[test]
    fn rotation_survives_a_power_cut_at_every_step() {
        assert!(super::check_power_cuts(1) > 40);
    }
}
