//! Directory entries of vnodes. An entry has the vnode's epoch, the log of its owner, the checkpoint, the positions of
//! the vnode's streams at the checkpoint, and the runs. It has no names of users.
//!
//! Register `vnode/NNNNN`. Layout: version 2, epoch 8, released 1 (0 or 1), log 16, checkpoint 8, dedup horizon 8,
//! [`StreamEnds`], length and bytes of the manifest ([`Manifest::encode`], which has its own checksum), tagged fields:
//! 1, [`Restores`].

use std::cmp::Ordering;

use std::collections::BTreeSet;

use bytes::{BufMut, Bytes, BytesMut};
use iris_store::{Change, Engine, StoreError};
use iris_tables::{Manifest, RunMeta};
use iris_types::{Epoch, LogId, Position, RunName, Timestamp, VnodeId};
use iris_vnode::codec::{Malformed, Reader, put_sized, put_tagged};
use iris_vnode::stream_ends::StreamEnds;

use crate::rejoin::mark::Restores;

/// Prefix of the keys of all registers that hold directory entries.
pub(crate) const PREFIX: &str = "vnode/";
/// Version of the layout of directory entries. It is the same in all formats so far.
const LAYOUT: u16 = 1;
const RESTORES_TAG: u64 = 1;

/// Reason for which a stored directory entry cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum EntryError {
    #[error("written by a newer version of Iris: start that version, or restore a backup")]
    Newer,
    #[error(transparent)]
    Malformed(#[from] Malformed),
}

impl EntryError {
    /// Converts the error to a `StoreError` whose text names `key`, the register with the directory entry.
    pub(crate) fn of_register(self, key: &str) -> StoreError {
        match self {
            Self::Newer => StoreError::Io(format!("{key}: {self}")),
            Self::Malformed(_) => StoreError::Corrupt { what: format!("{key}: {self}") },
        }
    }
}

/// Directory entry of one vnode.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    pub(crate) epoch: Epoch,
    pub(crate) owner: Owner,
    /// Time before which message ids are refused, because the rows by which their retries would be recognised are
    /// deleted.
    pub(crate) dedup_horizon: Timestamp,
    /// Positions of the vnode's streams at the checkpoint.
    pub(crate) stream_ends: StreamEnds,
    pub(crate) manifest: Manifest,
    pub(crate) restores: Restores,
}

/// The current or last owner of a vnode, identified by its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Owner {
    pub(crate) log: LogId,
    /// The vnode's runs and its directory entry contain all changes of the vnode up to this position of the log.
    pub(crate) checkpoint: Position,
    /// `true` if the owner has released the vnode. The log then has no events of the vnode after the checkpoint, so the
    /// next owner need not seal or replay it.
    pub(crate) is_released: bool,
}

impl Entry {
    /// Returns the entry of a vnode that never had an owner.
    pub(crate) fn unowned() -> Self {
        let owner = Owner { log: LogId([0; 16]), checkpoint: Position::ZERO, is_released: true };
        Self {
            epoch: Epoch(0),
            owner,
            dedup_horizon: Timestamp(0),
            stream_ends: StreamEnds::default(),
            manifest: Manifest::default(),
            restores: Restores::default(),
        }
    }

    /// Returns `true` if the worker with this log has claimed the vnode and not released it.
    pub(crate) fn is_owned_by(&self, log: LogId) -> bool {
        !self.owner.is_released && self.owner.log == log
    }

    pub(crate) fn encode(&self) -> Bytes {
        let mut bytes = BytesMut::new();
        bytes.put_u16(LAYOUT);
        bytes.put_u64(self.epoch.0);
        bytes.put_u8(u8::from(self.owner.is_released));
        bytes.put_slice(&self.owner.log.0);
        bytes.put_u64(self.owner.checkpoint.0);
        bytes.put_u64(self.dedup_horizon.0);
        self.stream_ends.put(&mut bytes);
        put_sized(&mut bytes, &self.manifest.encode());
        if self.restores != Restores::default() {
            put_tagged(&mut bytes, RESTORES_TAG, &self.restores.encode());
        }
        bytes.freeze()
    }

    pub(crate) fn decode(bytes: Bytes) -> Result<Self, EntryError> {
        let what = "directory entry";
        let mut reader = Reader::new(bytes, what);
        match reader.u16()?.cmp(&LAYOUT) {
            Ordering::Less => return Err(Malformed("directory entry's format").into()),
            Ordering::Equal => {}
            Ordering::Greater => return Err(EntryError::Newer),
        }
        let (epoch, is_released) = (Epoch(reader.u64()?), reader.flag()?);
        let (log, checkpoint) = (LogId(reader.array()?), Position(reader.u64()?));
        let owner = Owner { log, checkpoint, is_released };
        let (dedup_horizon, stream_ends) = (Timestamp(reader.u64()?), StreamEnds::read(&mut reader)?);
        let manifest = Manifest::decode(&reader.sized()?).map_err(|_| Malformed("manifest"))?;
        let mut tagged = reader.tagged();
        let restores = tagged.take(RESTORES_TAG)?.map(Restores::read).transpose()?.unwrap_or_default();
        tagged.end()?;
        Ok(Self { epoch, owner, dedup_horizon, stream_ends, manifest, restores })
    }
}

/// Returns the change that creates the directory entry of a vnode whose data are all in runs. Any worker can claim it.
#[must_use]
pub fn unowned_entry(
    vnode: VnodeId,
    dedup_horizon: Timestamp,
    stream_ends: StreamEnds,
    manifest: Manifest,
) -> Change {
    let entry = Entry { dedup_horizon, stream_ends, manifest, ..Entry::unowned() };
    Change { key: key(vnode), expected: None, bytes: entry.encode() }
}

/// Returns the names of all runs in the manifests of all vnodes. These are the runs that the store must contain.
///
/// # Errors
/// Any [`StoreError`].
pub fn named_runs(engine: &Engine) -> Result<BTreeSet<RunName>, StoreError> {
    Ok(runs(engine)?.iter().map(|run| run.name).collect())
}

/// Returns the runs of all vnodes.
///
/// # Errors
/// Any [`StoreError`].
pub fn runs(engine: &Engine) -> Result<Vec<RunMeta>, StoreError> {
    let mut runs = Vec::new();
    for (key, value) in engine.registers.scan(PREFIX)? {
        let entry = Entry::decode(value.bytes).map_err(|error| error.of_register(&key))?;
        runs.extend(entry.manifest.runs());
    }
    Ok(runs)
}

pub(crate) fn key(vnode: VnodeId) -> String {
    format!("{PREFIX}{:05}", vnode.0)
}

pub(crate) fn vnode_of(key: &str) -> Option<VnodeId> {
    key.strip_prefix(PREFIX)?.parse().ok().map(VnodeId)
}
