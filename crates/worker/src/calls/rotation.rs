//! Leads a rotation of the data key to its end: finds out what still needs the previous key, and removes that key when
//! nothing does. Every core does this in rounds, and remembers nothing that it cannot find out again after a kill.
//!
//! The key is removed only if one snapshot of all registers shows all of this:
//!
//! 1. Every register has the new key. So a compare-and-set that was prepared under the previous key meets a conflict.
//! 2. Every run in a manifest has the new key, as proved by decrypting a block of it.
//! 3. The log of every vnode's owner is confirmed: see `storage/rekey.rs`. So no replay needs an old chunk, and no old run
//!    is about to enter a manifest.
//! 4. The log of every other member is confirmed or sealed. A member cannot begin another log without a heartbeat, in
//!    which it meets the new key.
//!
//! The register `rotation` has the epoch of the new key (4 bytes), followed by the confirmed logs (16 bytes each).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use iris_server_limits::ROTATION_ROUND_RUNS_MAX;
use iris_store::encryption::{EncryptedStore, RotationError};
use iris_store::keys::KeyEpoch;
use iris_store::{Change, Engine, StoreError, Value};
use iris_tables::RunMeta;
use iris_types::{LogId, RunName};

use crate::calls::directory::{self, Entry};
use crate::calls::members::{MemberState, decode_members};
use crate::storage::rekey::Rekey;

const REGISTER: &str = "rotation";

/// One core's work on the rotations of a store.
pub struct Rotation {
    store: EncryptedStore,
    /// Epochs of the runs that were examined. A run never changes.
    epochs: BTreeMap<RunName, KeyEpoch>,
}

/// The state of a rotation after a round.
#[derive(Clone, Debug)]
pub struct RotationProgress {
    /// Order that the workers of this core have to get.
    pub order: Rekey,
    /// Bytes of the runs and registers that have the new key.
    pub new_bytes: u64,
    /// Bytes of the other runs and registers, including the runs that are not examined yet.
    pub old_bytes: u64,
    /// Number of logs that may still need the previous key.
    pub old_logs: usize,
    /// Number of runs that cannot be read. The previous key stays, because their repair may need it.
    pub damaged_runs: usize,
    /// `true` if this round has found that nothing needs the previous key, which is removed now.
    pub is_finished: bool,
}

impl Rotation {
    #[must_use]
    pub const fn new(store: EncryptedStore) -> Self {
        Self { store, epochs: BTreeMap::new() }
    }

    /// Takes over keys that another core has changed, and continues the rotation. Returns `None` if there is none.
    ///
    /// `rekeyed` has [`crate::Statistics::rekeyed_log`] of this core's workers. `is_silent` returns `true` for the log of a
    /// member that seems to have failed. Such a log is sealed, so a wrong answer costs a fail-over, but no data.
    ///
    /// # Errors
    /// Any [`RotationError`]. The next round tries again.
    pub fn round(
        &mut self,
        rekeyed: &[(KeyEpoch, LogId)],
        is_silent: &dyn Fn(LogId) -> bool,
    ) -> Result<Option<RotationProgress>, RotationError> {
        self.store.keys().refresh()?;
        let ring = self.store.keys().ring().ring;
        if ring.previous.is_none() {
            self.epochs.clear();
            return Ok(None);
        }
        let epoch = ring.current.epoch();
        let engine = self.store.engine();
        confirm(&engine, epoch, rekeyed)?;
        let snapshot = Snapshot::of(self.store.registers_with_epochs()?, epoch)?;
        for change in &snapshot.rewrites {
            // After a conflict, the next round looks at the register again.
            engine.registers.compare_and_set(std::slice::from_ref(change))?;
        }
        let mut progress = self.examine_runs(&snapshot.runs, epoch)?;
        progress.new_bytes += snapshot.new_bytes;
        progress.old_bytes += snapshot.old_bytes;
        let mut old_logs = snapshot.unconfirmed_owners;
        for log in snapshot.unconfirmed_members {
            if old_logs.is_empty() && is_silent(log) {
                engine.logs.seal(log)?;
            } else {
                old_logs.insert(log);
            }
        }
        progress.old_logs = old_logs.len();
        progress.is_finished = progress.old_bytes == 0 && old_logs.is_empty();
        if progress.is_finished {
            self.store.keys().remove_key_before(epoch)?;
        }
        Ok(Some(progress))
    }

    /// Finds out the keys of further runs. Returns the progress as far as runs are concerned.
    fn examine_runs(&mut self, runs: &[RunMeta], epoch: KeyEpoch) -> Result<RotationProgress, StoreError> {
        let mut damaged_runs = 0;
        let unknown: Vec<&RunMeta> = runs.iter().filter(|run| !self.epochs.contains_key(&run.name)).collect();
        for run in unknown.into_iter().take(ROTATION_ROUND_RUNS_MAX) {
            match self.store.epoch_of(run.last_block()) {
                Ok(found) => {
                    self.epochs.insert(run.name, found);
                }
                // A run that a merge has just replaced is missing, too, but only for this round.
                Err(StoreError::Corrupt { .. } | StoreError::NoSuchRun(_)) => damaged_runs += 1,
                Err(error) => return Err(error),
            }
        }
        let mut old_runs = BTreeSet::new();
        let mut new_bytes = 0;
        let mut old_bytes = 0;
        for run in runs {
            let found = self.epochs.get(&run.name).copied();
            if found == Some(epoch) {
                new_bytes += run.bytes;
            } else {
                old_bytes += run.bytes;
                old_runs.extend(found.map(|_| run.name));
            }
        }
        let order = Rekey { epoch, old_runs: Arc::new(old_runs) };
        Ok(RotationProgress { order, new_bytes, old_bytes, old_logs: 0, damaged_runs, is_finished: false })
    }
}

/// The findings in one snapshot of all registers.
#[derive(Default)]
struct Snapshot {
    new_bytes: u64,
    /// Bytes of the registers that have the previous key, including their names. So an empty register counts, too.
    old_bytes: u64,
    /// Changes that write those registers again. Directory entries are left to their owners, who stop if another process
    /// changes one.
    rewrites: Vec<Change>,
    runs: Vec<RunMeta>,
    unconfirmed_owners: BTreeSet<LogId>,
    unconfirmed_members: BTreeSet<LogId>,
}

impl Snapshot {
    fn of(registers: Vec<(String, Value, KeyEpoch)>, epoch: KeyEpoch) -> Result<Self, StoreError> {
        let mut snapshot = Self::default();
        let mut confirmed = BTreeSet::new();
        let mut others = Vec::new();
        for (key, value, found) in registers {
            let is_old = found != epoch;
            let bytes = if is_old { &mut snapshot.old_bytes } else { &mut snapshot.new_bytes };
            *bytes += (key.len() + value.bytes.len()) as u64;
            if key.starts_with(directory::PREFIX) {
                let entry = Entry::decode(value.bytes).map_err(|error| error.of_register(&key))?;
                snapshot.runs.extend(entry.manifest.runs());
                snapshot.unconfirmed_owners.extend((!entry.owner.is_released).then_some(entry.owner.log));
                continue;
            }
            if is_old {
                let expected = Some(value.version);
                snapshot.rewrites.push(Change { key: key.clone(), expected, bytes: value.bytes.clone() });
            }
            if key == REGISTER {
                confirmed = confirmed_logs(&value.bytes, epoch);
            }
            others.push((key, value));
        }
        let records = decode_members(others)?.records.into_values().map(|(_, record)| record);
        let logs = records.filter(|record| record.state != MemberState::Left).map(|record| record.log);
        snapshot.unconfirmed_members = logs.filter(|log| !confirmed.contains(log)).collect();
        snapshot.unconfirmed_owners.retain(|log| !confirmed.contains(log));
        Ok(snapshot)
    }
}

/// Adds the logs that are confirmed for `epoch` to the register. After a conflict, the next round does so.
fn confirm(engine: &Engine, epoch: KeyEpoch, rekeyed: &[(KeyEpoch, LogId)]) -> Result<(), StoreError> {
    let stored = engine.registers.read(REGISTER)?;
    let mut logs = stored.as_ref().map(|value| confirmed_logs(&value.bytes, epoch)).unwrap_or_default();
    let before = logs.len();
    logs.extend(rekeyed.iter().filter(|(of, _)| *of == epoch).map(|(_, log)| *log));
    if logs.len() > before {
        let bytes: Vec<u8> =
            epoch.0.to_be_bytes().into_iter().chain(logs.iter().flat_map(|log| log.0)).collect();
        let expected = stored.map(|value| value.version);
        engine.registers.compare_and_set(&[Change {
            key: REGISTER.to_owned(),
            expected,
            bytes: bytes.into(),
        }])?;
    }
    Ok(())
}

/// Decodes the register. Returns no logs if it is left from another rotation.
fn confirmed_logs(bytes: &[u8], epoch: KeyEpoch) -> BTreeSet<LogId> {
    let logs = bytes.strip_prefix(epoch.0.to_be_bytes().as_slice()).unwrap_or_default();
    logs.as_chunks().0.iter().copied().map(LogId).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use bytes::Bytes;
    use iris_store::NewRun;
    use iris_store::encryption::{RingStorage, StoreKeys};
    use iris_store::key_ring::MasterKeys;
    use iris_store::keys::{DataKey, MasterKey};
    use iris_store::memory::MemoryEngine;
    use iris_tables::{Manifest, Table, Window};
    use iris_types::{Position, VnodeId};

    use super::*;
    use crate::calls::directory::Owner;
    use crate::calls::members::{Heartbeat, MemberRecord, heartbeat};
    use crate::config::WorkerIndex;

    const LOG: LogId = LogId([1; 16]);

    fn store() -> EncryptedStore {
        let masters = MasterKeys::from(MasterKey::new([9; 32]));
        let wrapped = DataKey::new([7; 32], KeyEpoch(1)).wrap(&masters.current, [1; 12]).unwrap();
        let keys = StoreKeys::new(
            masters.open(&wrapped).unwrap(),
            RingStorage::Files(Box::new(|_| Ok(()))),
            Box::new(move || Ok(masters.clone())),
            Arc::new(|bytes: &mut [u8]| bytes.fill(3)),
        );
        EncryptedStore::new(MemoryEngine::new().engine(), keys)
    }

    fn publish(store: &EncryptedStore, entry: &Entry) {
        let registers = store.engine().registers;
        let key = directory::key(VnodeId(0));
        let expected = registers.read(&key).unwrap().map(|value| value.version);
        registers.compare_and_set(&[Change { key, expected, bytes: entry.encode() }]).unwrap();
    }

    /// Returns `true` if the previous key is removed within two rounds, which is enough to rewrite the registers.
    fn ends(store: &EncryptedStore, rekeyed: &[(KeyEpoch, LogId)], is_silent: bool) -> bool {
        let mut rotation = Rotation::new(store.clone());
        for _ in 0..2 {
            rotation.round(rekeyed, &|_| is_silent).unwrap();
        }
        store.keys().ring().ring.previous.is_none()
    }

    #[test]
    fn key_stays_until_the_owner_has_published_and_confirmed() {
        let owner = Owner { log: LOG, checkpoint: Position(1), is_released: false };
        let entry = Entry { owner, ..Entry::unowned() };
        let store = store();
        publish(&store, &entry);
        store.keys().rotate_data_key().unwrap();
        assert!(!ends(&store, &[(KeyEpoch(2), LOG)], true), "the entry has the old key");
        publish(&store, &entry);
        assert!(ends(&store, &[], true), "the confirmation was stored");

        store.keys().rotate_data_key().unwrap();
        publish(&store, &entry);
        assert!(!ends(&store, &[(KeyEpoch(2), LOG)], true), "the confirmation is of the rotation before");
        assert!(ends(&store, &[(KeyEpoch(3), LOG)], true));
    }

    #[test]
    fn key_stays_until_a_member_without_vnodes_has_confirmed_or_is_sealed() {
        let store = store();
        let record = MemberRecord {
            name: "other".to_owned(),
            address: String::new(),
            weight: 1,
            state: MemberState::Active,
            process: [0; 16],
            log: LOG,
            sequence: 1,
            sessions: 0,
            log_tail_bytes: 0,
            vnodes: [].into(),
        };
        heartbeat(
            &Heartbeat { at: iris_types::Timestamp(0), index: WorkerIndex(1), record, is_first: true },
            &store.engine(),
        )
        .unwrap();
        store.keys().rotate_data_key().unwrap();
        assert!(!ends(&store, &[], false));
        assert!(ends(&store, &[], true));
        assert!(store.engine().logs.list().unwrap().iter().any(|info| info.log == LOG && info.sealed));
        assert_eq!(store.engine().registers.scan("member/").unwrap().len(), 1);
    }

    #[test]
    fn key_stays_while_a_run_has_it_or_cannot_be_read() {
        let store = store();
        let name = RunName([2; 16]);
        let run = NewRun { vnode: VnodeId(0), name, blocks: vec![Bytes::from("root")] };
        store.engine().runs.put(vec![run]).unwrap();
        store.keys().rotate_data_key().unwrap();
        let meta = RunMeta {
            name,
            table: Table::Users,
            window: Window(0),
            level: 0,
            age: 1,
            part: 0,
            rows: 1,
            blocks: 1,
            bytes: 4,
            root_bytes: 4,
        };
        publish(&store, &Entry { manifest: Manifest::default().change(&[], [meta]), ..Entry::unowned() });
        let round = || Rotation::new(store.clone()).round(&[], &|_| true).unwrap().unwrap();
        let progress = round();
        assert!(!progress.is_finished && progress.order.old_runs.contains(&name));
        store.engine().runs.drop_runs(&[name]).unwrap();
        let progress = round();
        assert!(!progress.is_finished && progress.damaged_runs == 1);
        publish(&store, &Entry::unowned());
        assert!(round().is_finished);
    }
}
