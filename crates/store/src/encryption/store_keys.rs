//! The keys of an open store, and their rotation.
//!
//! Data whose key is lost are lost. These invariants prevent that:
//!
//! 1. A key encrypts nothing before the ring that contains it is durable in all its copies.
//! 2. A ring is replaced as a whole and atomically, and keeps its current key in every change.
//! 3. A process that meets an unknown epoch reads the ring again before it reports damage. So a process that has read
//!    anything under a new key writes only with that key from then on.
//! 4. No register is created under an outdated key: its compare-and-set also expects the version of the ring. A change of
//!    an existing register needs no such check, because its author has read the expected version, and 3 applies.
//! 5. The previous key is removed only when the caller has proved that nothing needs it, and that no write under it can
//!    take effect any more. The worker's crate has that proof.
//! 6. The ring does not change while a backup is made, so each backup has the keys of all its data.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock, RwLockReadGuard, TryLockError};

use bytes::Bytes;
use zeroize::Zeroizing;

use super::cipher::{Keys, NONCE_BYTES, Randomness};
use crate::key_ring::{KeyRing, MasterKeys, OpenRing};
use crate::keys::{DataKey, KEY_BYTES, KeyEpoch, KeyError, MasterKey};
use crate::{Change, Compared, Registers, StoreError, Version};

/// Key of the register with the wrapped ring. The layer of encryption does not apply to it.
pub const RING_REGISTER: &str = "key";

/// Function that replaces all copies of a wrapped ring, each of them atomically and durably.
pub type WriteRing = Box<dyn Fn(&[u8]) -> Result<(), StoreError> + Send + Sync>;

/// Function that reads the master keys that the operator gives to this node now. Its error is a text for the operator.
pub type ReadMasterKeys = Box<dyn Fn() -> Result<MasterKeys, String> + Send + Sync>;

/// The place in which a store keeps its wrapped ring.
pub enum RingStorage {
    /// Files that no other process changes.
    Files(WriteRing),
    /// [`RING_REGISTER`] among these registers, which several processes may share.
    Register(Arc<dyn Registers>),
}

/// Reason for which the keys of a store were not changed. Only after `Store` they may have changed all the same.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RotationError {
    #[error("a backup is under way, and the keys do not change before its end")]
    BackupUnderWay,
    #[error("the last rotation of the data key is not finished: see `iris admin keys`")]
    Unfinished,
    #[error("the master key has been replaced: run `iris admin keys rotate-master` first")]
    MasterKeyReplaced,
    #[error("{0}")]
    MasterKeyUnreadable(String),
    #[error(transparent)]
    Store(#[from] StoreError),
}

/// The keys of an open store. All parts of a process share them.
pub struct StoreKeys {
    active: RwLock<Arc<Active>>,
    /// Last known version of [`RING_REGISTER`]. The lock is held while the ring is read or written, and while a register
    /// is created.
    version: Mutex<Version>,
    /// Lock that each backup holds for reading, and a change of the ring for writing.
    backups: RwLock<()>,
    storage: RingStorage,
    read_master_keys: ReadMasterKeys,
    pub(super) randomness: Randomness,
}

/// The ring that is in use, with the ciphers of its keys.
struct Active {
    open: OpenRing,
    current: Arc<Keys>,
    previous: Option<Arc<Keys>>,
}

/// The ring of a store, which does not change as long as this value exists.
pub struct PinnedRing<'a> {
    pub open: OpenRing,
    _guard: RwLockReadGuard<'a, ()>,
}

impl StoreKeys {
    /// Returns the keys of a store. `open` is the ring that `storage` has.
    #[must_use]
    pub fn new(
        open: OpenRing,
        storage: RingStorage,
        read_master_keys: ReadMasterKeys,
        randomness: Randomness,
    ) -> Self {
        let active = RwLock::new(Active::new(open));
        Self {
            active,
            version: Mutex::default(),
            backups: RwLock::default(),
            storage,
            read_master_keys,
            randomness,
        }
    }

    /// Returns the ring as this process knows it.
    #[must_use]
    pub fn ring(&self) -> OpenRing {
        self.active().open.clone()
    }

    /// Returns the ring for a backup, and keeps it from changing.
    #[must_use]
    pub fn pin(&self) -> PinnedRing<'_> {
        let guard = self.backups.read().unwrap_or_else(PoisonError::into_inner);
        PinnedRing { open: self.ring(), _guard: guard }
    }

    /// Reads the master keys that the operator gives to this node now.
    ///
    /// # Errors
    /// [`RotationError::MasterKeyUnreadable`].
    pub fn master_keys(&self) -> Result<MasterKeys, RotationError> {
        (self.read_master_keys)().map_err(RotationError::MasterKeyUnreadable)
    }

    /// Takes over the ring if another process has changed it. Does nothing if the engine does not answer.
    ///
    /// # Errors
    /// The ring has changed, and cannot be read or opened.
    pub fn refresh(&self) -> Result<(), StoreError> {
        let RingStorage::Register(registers) = &self.storage else { return Ok(()) }; // Only this process changes files.
        let found = registers.peek(RING_REGISTER).unwrap_or_default();
        let active = self.active();
        if found.iter().any(|(key, value)| key == RING_REGISTER && value.bytes != active.open.wrapped) {
            self.reload(&mut self.lock())?;
        }
        Ok(())
    }

    /// Wraps the ring with `master`. Returns `false` if that key wraps it already.
    ///
    /// # Errors
    /// Any [`RotationError`].
    pub fn rotate_master_key(&self, master: &MasterKey) -> Result<bool, RotationError> {
        self.change(&|open| Ok((open.master != *master).then(|| (open.ring.clone(), master.clone()))))
    }

    /// Adds a random data key, which encrypts all new data from now on.
    ///
    /// # Errors
    /// Any [`RotationError`].
    pub fn rotate_data_key(&self) -> Result<(), RotationError> {
        let master = self.master_keys()?.current;
        let mut bytes = Zeroizing::new([0; KEY_BYTES]);
        (self.randomness)(bytes.as_mut_slice());
        self.change(&|open| {
            // A master key that is being replaced may have leaked, so it must never wrap the new key.
            if open.master != master {
                return Err(RotationError::MasterKeyReplaced);
            }
            let next = open.ring.current.epoch().0.checked_add(1).filter(|_| open.ring.previous.is_none());
            let current = DataKey::new(*bytes, KeyEpoch(next.ok_or(RotationError::Unfinished)?));
            Ok(Some((KeyRing { current, previous: Some(open.ring.current.clone()) }, master.clone())))
        })?;
        Ok(())
    }

    /// Removes the key before the one with the epoch `current`. Everything that was encrypted with it is lost.
    ///
    /// # Errors
    /// Any [`RotationError`].
    pub fn remove_key_before(&self, current: KeyEpoch) -> Result<(), RotationError> {
        self.change(&|open| {
            let is_due = open.ring.previous.is_some() && open.ring.current.epoch() == current;
            Ok(is_due.then(|| (KeyRing::from(open.ring.current.clone()), open.master.clone())))
        })?;
        Ok(())
    }

    pub(super) fn for_writing(&self) -> Arc<Keys> {
        Arc::clone(&self.active().current)
    }

    /// Returns the key with this epoch, or `None` if the stored ring has none.
    pub(super) fn for_reading(&self, epoch: KeyEpoch) -> Result<Option<Arc<Keys>>, StoreError> {
        if let Some(keys) = self.active().keys(epoch) {
            return Ok(Some(keys));
        }
        self.reload(&mut self.lock())?;
        Ok(self.active().keys(epoch))
    }

    /// Calls `write`, which encrypts and sets registers, so that it has an effect only under the current key. `write` has
    /// to add its argument to its compare-and-set, as the last change.
    pub(super) fn with_ring_unchanged(
        &self,
        write: &dyn Fn(Option<Change>) -> Result<Compared, StoreError>,
    ) -> Result<Compared, StoreError> {
        let mut version = self.lock();
        if matches!(self.storage, RingStorage::Files(_)) {
            return write(None);
        }
        // Each further attempt follows the success of another process.
        loop {
            let unchanged = ring_change(*version, &self.active().open.wrapped);
            let next = unchanged.version();
            match write(Some(unchanged))? {
                Compared::Set => {
                    *version = next;
                    return Ok(Compared::Set);
                }
                Compared::Conflict { key, .. } if key == RING_REGISTER => self.reload(&mut version)?,
                conflict => return Ok(conflict),
            }
        }
    }

    /// Stores the ring that `decide` makes of the stored one. Returns `false` if it makes none.
    fn change(&self, decide: &Decide<'_>) -> Result<bool, RotationError> {
        let mut version = self.lock();
        let _no_backup = match self.backups.try_write() {
            Ok(guard) => guard,
            Err(TryLockError::Poisoned(poisoned)) => poisoned.into_inner(),
            Err(TryLockError::WouldBlock) => return Err(RotationError::BackupUnderWay),
        };
        loop {
            self.reload(&mut version)?;
            let Some((ring, master)) = decide(&self.active().open)? else { return Ok(false) };
            if self.store(&mut version, ring, master)? {
                return Ok(true);
            }
        }
    }

    /// Stores a ring, and then uses it. Returns `false` if the stored one does not have `version` any more.
    fn store(&self, version: &mut Version, ring: KeyRing, master: MasterKey) -> Result<bool, StoreError> {
        let mut nonce = [0; NONCE_BYTES];
        (self.randomness)(&mut nonce);
        let wrapped = ring.wrap(&master, nonce).map_err(unusable)?;
        match &self.storage {
            RingStorage::Files(write) => write(&wrapped)?,
            RingStorage::Register(registers) => {
                let change = ring_change(*version, &wrapped);
                let next = change.version();
                if registers.compare_and_set(&[change])? != Compared::Set {
                    return Ok(false);
                }
                *version = next;
            }
        }
        self.activate(OpenRing { ring, master, wrapped });
        Ok(true)
    }

    /// Reads the ring from its register, and uses it.
    fn reload(&self, version: &mut Version) -> Result<(), StoreError> {
        let RingStorage::Register(registers) = &self.storage else { return Ok(()) }; // Only this process changes files.
        let missing = || StoreError::Io("the database has lost the data key".to_owned());
        let value = registers.read(RING_REGISTER)?.ok_or_else(missing)?;
        let own = self.ring();
        if value.bytes == own.wrapped {
            *version = value.version;
            return Ok(());
        }
        let found = self.open_changed(&value.bytes, &own)?;
        let current = own.ring.current;
        if found.ring.key(current.epoch()) == Some(&current) || found.ring.oldest_epoch() > current.epoch() {
            *version = value.version;
            self.activate(found);
            return Ok(());
        }
        // A fail-over has lost the commit with the new key. The engine appends lost chunks again, and these need the key.
        if found.ring.previous.is_none() && found.ring.current.epoch() < current.epoch() {
            let ring = KeyRing { current, previous: Some(found.ring.current) };
            let mut stored = value.version;
            if self.store(&mut stored, ring, own.master)? {
                *version = stored;
                return Ok(());
            }
        }
        Err(StoreError::Io("the database lacks the data key with which this core writes".to_owned()))
    }

    /// Decrypts a ring that has replaced `own`. The previous master key may have leaked, so it brings in no data key.
    fn open_changed(&self, wrapped: &[u8], own: &OpenRing) -> Result<OpenRing, StoreError> {
        if let Ok(found) = MasterKeys::from(own.master.clone()).open(wrapped) {
            return Ok(found);
        }
        let masters = (self.read_master_keys)().map_err(StoreError::Io)?;
        let found = masters.open(wrapped).map_err(unusable)?;
        let is_trusted = found.master == masters.current || found.ring == own.ring;
        if is_trusted { Ok(found) } else { Err(unusable(KeyError::WrongMasterKey)) }
    }

    fn activate(&self, open: OpenRing) {
        *self.active.write().unwrap_or_else(PoisonError::into_inner) = Active::new(open);
    }

    fn active(&self) -> Arc<Active> {
        Arc::clone(&self.active.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn lock(&self) -> MutexGuard<'_, Version> {
        self.version.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Function that returns the ring and the master key that have to replace the stored ones, if any.
type Decide<'a> = dyn Fn(&OpenRing) -> Result<Option<(KeyRing, MasterKey)>, RotationError> + 'a;

impl Active {
    fn new(open: OpenRing) -> Arc<Self> {
        let current = Arc::new(Keys::new(&open.ring.current));
        let previous = open.ring.previous.as_ref().map(|key| Arc::new(Keys::new(key)));
        Arc::new(Self { open, current, previous })
    }

    fn keys(&self, epoch: KeyEpoch) -> Option<Arc<Keys>> {
        std::iter::once(&self.current).chain(&self.previous).find(|keys| keys.epoch() == epoch).cloned()
    }
}

fn ring_change(expected: Version, wrapped: &[u8]) -> Change {
    Change { key: RING_REGISTER.to_owned(), expected: Some(expected), bytes: Bytes::copy_from_slice(wrapped) }
}

fn unusable(error: KeyError) -> StoreError {
    StoreError::Io(format!("this core cannot use the changed keys, so check its master key: {error}"))
}
