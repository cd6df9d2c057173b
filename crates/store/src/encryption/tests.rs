//! Tests of the rotation of keys, with several processes on one store.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering};

use bytes::Bytes;

use super::{EncryptedStore, RING_REGISTER, RingStorage, RotationError, StoreKeys};
use crate::key_ring::MasterKeys;
use crate::keys::{DataKey, KeyEpoch, MasterKey};
use crate::memory::{MemoryEngine, Operation};
use crate::{Change, Compared, Engine, StoreError};

const OLD_MASTER: u8 = 8;
const NEW_MASTER: u8 = 9;

fn master(byte: u8) -> MasterKey {
    MasterKey::new([byte; 32])
}

/// Returns an engine with a ring of one key.
fn new_engine() -> MemoryEngine {
    let engine = MemoryEngine::new();
    let wrapped = DataKey::new([7; 32], KeyEpoch(1)).wrap(&master(OLD_MASTER), [1; 12]).unwrap();
    set(&engine.engine(), RING_REGISTER, &wrapped);
    engine
}

/// Opens the store as a process does whose operator has replaced the master key by `configured` since its start.
fn process(engine: &MemoryEngine, configured: u8) -> EncryptedStore {
    let engine = engine.engine();
    let open = MasterKeys::from(master(OLD_MASTER)).open(&read(&engine, RING_REGISTER).unwrap()).unwrap();
    let next = AtomicU8::new(100);
    let randomness = Arc::new(move |bytes: &mut [u8]| bytes.fill(next.fetch_add(1, Ordering::Relaxed)));
    let storage = RingStorage::Register(Arc::clone(&engine.registers));
    let masters = MasterKeys { current: master(configured), previous: Some(master(OLD_MASTER)) };
    let keys = StoreKeys::new(open, storage, Box::new(move || Ok(masters.clone())), randomness);
    EncryptedStore::new(engine, keys)
}

fn set(engine: &Engine, key: &str, bytes: &[u8]) {
    let expected = engine.registers.read(key).unwrap().map(|value| value.version);
    let change = Change { key: key.to_owned(), expected, bytes: Bytes::copy_from_slice(bytes) };
    assert_eq!(engine.registers.compare_and_set(&[change]), Ok(Compared::Set));
}

fn read(engine: &Engine, key: &str) -> Result<Bytes, StoreError> {
    Ok(engine.registers.read(key)?.unwrap().bytes)
}

fn epoch_of(engine: &MemoryEngine, key: &str) -> u32 {
    KeyEpoch::of(&read(&engine.engine(), key).unwrap()).unwrap().0
}

#[test]
fn process_that_has_read_under_a_new_key_writes_with_it() {
    let engine = new_engine();
    let [first, second] = [(); 2].map(|()| process(&engine, OLD_MASTER));
    set(&second.engine(), "old", b"1");
    first.keys().rotate_data_key().unwrap();
    assert_eq!(first.keys().rotate_data_key(), Err(RotationError::Unfinished));
    set(&first.engine(), "new", b"2");
    assert_eq!(read(&second.engine(), "new").unwrap(), "2");
    assert_eq!(read(&second.engine(), "old").unwrap(), "1");
    set(&second.engine(), "old", b"3");
    assert_eq!(epoch_of(&engine, "old"), 2);
}

#[test]
fn process_that_has_missed_a_whole_rotation_creates_no_register_under_the_removed_key() {
    let engine = new_engine();
    let [first, late] = [(); 2].map(|()| process(&engine, OLD_MASTER));
    set(&late.engine(), "before", b"1");
    first.keys().rotate_data_key().unwrap();
    first.keys().remove_key_before(KeyEpoch(2)).unwrap();
    set(&late.engine(), "after", b"2");
    assert_eq!(read(&first.engine(), "after").unwrap(), "2");
    for process in [first, late] {
        assert!(matches!(read(&process.engine(), "before"), Err(StoreError::Corrupt { .. })));
    }
}

#[test]
fn changed_epoch_is_damage_even_if_it_names_the_other_key() {
    let engine = new_engine();
    let store = process(&engine, OLD_MASTER);
    store.keys().rotate_data_key().unwrap();
    set(&store.engine(), "value", b"1");
    let stored = read(&engine.engine(), "value").unwrap();
    for epoch in (0..32).map(|bit| 2_u32 ^ (1 << bit)).chain([1, 2]) {
        let other = MemoryEngine::new();
        set(&other.engine(), RING_REGISTER, &read(&engine.engine(), RING_REGISTER).unwrap());
        set(&other.engine(), "value", &[&epoch.to_be_bytes()[..], &stored[4..]].concat());
        let found = read(&process(&other, OLD_MASTER).engine(), "value");
        assert_eq!(matches!(found, Err(StoreError::Corrupt { .. })), epoch != 2, "{epoch}: {found:?}");
    }
}

#[test]
fn key_that_is_not_stored_encrypts_nothing() {
    let engine = new_engine();
    let store = process(&engine, OLD_MASTER);
    engine.fail_next(Operation::CompareAndSet, StoreError::NoSpace);
    assert_eq!(store.keys().rotate_data_key(), Err(StoreError::NoSpace.into()));
    set(&store.engine(), "value", b"1");
    assert_eq!(epoch_of(&engine, "value"), 1);
}

#[test]
fn key_that_the_database_has_lost_is_stored_again() {
    let engine = new_engine();
    let store = process(&engine, OLD_MASTER);
    let before = read(&engine.engine(), RING_REGISTER).unwrap();
    store.keys().rotate_data_key().unwrap();
    set(&store.engine(), "value", b"1");
    set(&engine.engine(), RING_REGISTER, &before);
    store.keys().refresh().unwrap();
    assert_eq!(read(&process(&engine, OLD_MASTER).engine(), "value").unwrap(), "1");
}

#[test]
fn replaced_master_key_wraps_no_new_key_and_a_missing_one_is_no_damage() {
    let engine = new_engine();
    let [first, second, forgotten] = [NEW_MASTER, NEW_MASTER, OLD_MASTER].map(|key| process(&engine, key));
    assert_eq!(first.keys().rotate_data_key(), Err(RotationError::MasterKeyReplaced));
    assert_eq!(first.keys().rotate_master_key(&master(NEW_MASTER)), Ok(true));
    assert_eq!(second.keys().rotate_master_key(&master(NEW_MASTER)), Ok(false));
    first.keys().rotate_data_key().unwrap();
    set(&first.engine(), "value", b"1");
    assert_eq!(read(&second.engine(), "value").unwrap(), "1");
    assert!(matches!(read(&forgotten.engine(), "value"), Err(StoreError::Io(_))));
}

#[test]
fn previous_master_key_brings_no_data_key_into_a_running_process() {
    let engine = new_engine();
    let store = process(&engine, NEW_MASTER);
    store.keys().rotate_master_key(&master(NEW_MASTER)).unwrap();
    let foreign = DataKey::new([5; 32], KeyEpoch(2)).wrap(&master(OLD_MASTER), [2; 12]).unwrap();
    set(&engine.engine(), RING_REGISTER, &foreign);
    assert!(store.keys().refresh().is_err());
    assert_eq!(store.keys().ring().ring.current.epoch(), KeyEpoch(1));
}

#[test]
fn keys_do_not_change_during_a_backup() {
    let store = process(&new_engine(), OLD_MASTER);
    let pinned = store.keys().pin();
    assert_eq!(store.keys().rotate_data_key(), Err(RotationError::BackupUnderWay));
    drop(pinned);
    store.keys().rotate_data_key().unwrap();
}
