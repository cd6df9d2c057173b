//! Encryption of the blocks of runs. The nonce is the block's number. Run name and block number are authenticated.

use std::sync::Arc;

use bytes::Bytes;
use iris_types::{BlockRef, RunName};

use super::cipher::{EPOCH_BYTES, NONCE_BYTES, TAG_BYTES};
use super::key_source::KeySource;
use crate::keys::KeyEpoch;
use crate::{NewRun, RunInfo, Runs, StoreError};

/// Number of bytes by which a run block grows when it is encrypted: the data key's number and the authentication tag.
const OVERHEAD_BYTES: u32 = (EPOCH_BYTES + TAG_BYTES) as u32;

pub(super) struct EncryptedRuns {
    inner: Arc<dyn Runs>,
    keys: KeySource,
}

impl EncryptedRuns {
    pub(super) fn new(inner: Arc<dyn Runs>, keys: KeySource) -> Self {
        Self { inner, keys }
    }

    /// Returns the epoch of the key that decrypts a block. All blocks of a run have the same.
    pub(super) fn epoch_of(&self, block: BlockRef) -> Result<KeyEpoch, StoreError> {
        let missing = || StoreError::NoSuchRun(block.run);
        let found = self.inner.get(&[block.with_overhead(OVERHEAD_BYTES)]).pop().ok_or_else(missing)??;
        let epoch = KeyEpoch::of(&found);
        self.decrypt(block, found)?;
        epoch.ok_or_else(missing)
    }

    fn encrypt_run(&self, NewRun { vnode, name, blocks }: NewRun) -> Result<NewRun, StoreError> {
        let subkey = self.keys.for_writing().of_run(name)?;
        let encrypt = |(number, plain): (u32, Bytes)| {
            let mut out = Vec::new();
            subkey.encrypt(nonce(number), &context(name, number), &[], &plain, &mut out)?;
            Ok(Bytes::from(out))
        };
        let blocks = (0..).zip(blocks).map(encrypt).collect::<Result<_, StoreError>>()?;
        Ok(NewRun { vnode, name, blocks })
    }

    fn decrypt(&self, BlockRef { run, number, .. }: BlockRef, found: Bytes) -> Result<Bytes, StoreError> {
        let mut encrypted = Vec::from(found);
        let subkey = self.keys.for_reading(&encrypted)?.of_run(run)?;
        let decrypted = subkey.decrypt(nonce(number), &context(run, number), 0, &mut encrypted);
        let what = || format!("run {run}, block {number}: cannot be decrypted with the data key");
        let length = decrypted.map(<[u8]>::len).ok_or_else(|| StoreError::Corrupt { what: what() })?;
        // Decryption in place has left the plain block between key epoch and tag. `slice` returns it without copying.
        Ok(Bytes::from(encrypted).slice(EPOCH_BYTES..EPOCH_BYTES + length))
    }
}

impl Runs for EncryptedRuns {
    fn put(&self, runs: Vec<NewRun>) -> Result<(), StoreError> {
        self.inner.put(runs.into_iter().map(|run| self.encrypt_run(run)).collect::<Result<_, _>>()?)
    }

    fn get(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>> {
        let encrypted: Vec<BlockRef> =
            blocks.iter().map(|block| block.with_overhead(OVERHEAD_BYTES)).collect();
        let found = self.inner.get(&encrypted).into_iter();
        found.zip(blocks).map(|(found, block)| self.decrypt(*block, found?)).collect()
    }

    fn list(&self) -> Result<Vec<RunInfo>, StoreError> {
        let mut runs = self.inner.list()?;
        for run in &mut runs {
            run.bytes = run.bytes.saturating_sub(u64::from(run.blocks) * u64::from(OVERHEAD_BYTES));
        }
        Ok(runs)
    }

    fn drop_runs(&self, names: &[RunName]) -> Result<(), StoreError> {
        self.inner.drop_runs(names)
    }

    fn has_unreadable_files(&self) -> Result<bool, StoreError> {
        self.inner.has_unreadable_files()
    }

    fn compact(&self) -> Result<(), StoreError> {
        self.inner.compact()
    }
}

fn nonce(block: u32) -> [u8; NONCE_BYTES] {
    let mut nonce = [0; NONCE_BYTES];
    nonce[8..].copy_from_slice(&block.to_be_bytes());
    nonce
}

fn context(run: RunName, block: u32) -> [u8; 20] {
    let mut context = [0; 20];
    context[..16].copy_from_slice(&run.0);
    context[16..].copy_from_slice(&block.to_be_bytes());
    context
}
