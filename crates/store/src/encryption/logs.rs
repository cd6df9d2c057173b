//! Encryption of commit logs. The nonce of a chunk consists of the first 4 bytes of the chunk's id, followed by the
//! chunk's position in the log. Log id, position and chunk id are authenticated.

use std::sync::Arc;

use iris_types::{ChunkId, LogId, Position};

use super::cipher::NONCE_BYTES;
use super::key_source::KeySource;
use crate::{Appended, Copies, Doubt, LogChunk, LogEnd, LogInfo, Logs, Resolved, StoreError};

pub(super) struct EncryptedLogs {
    inner: Arc<dyn Logs>,
    keys: KeySource,
}

impl EncryptedLogs {
    pub(super) fn new(inner: Arc<dyn Logs>, keys: KeySource) -> Self {
        Self { inner, keys }
    }

    fn encrypt_chunk(
        &self,
        log: LogId,
        at: Position,
        chunk: ChunkId,
        bytes: &[u8],
    ) -> Result<Vec<u8>, StoreError> {
        let mut out = Vec::new();
        let subkey = self.keys.for_writing().of_log(log)?;
        subkey.encrypt(nonce(at, chunk), &context(log, at, chunk), &[], bytes, &mut out)?;
        Ok(out)
    }
}

impl Logs for EncryptedLogs {
    fn create(&self, log: LogId) -> Result<(), StoreError> {
        self.inner.create(log)
    }

    fn append(&self, log: LogId, at: Position, chunk: ChunkId, bytes: &[u8]) -> Appended {
        match self.encrypt_chunk(log, at, chunk, bytes) {
            Ok(encrypted) => self.inner.append(log, at, chunk, &encrypted),
            Err(error) => Appended::InDoubt(Doubt::Poisoned(error.to_string())),
        }
    }

    fn resolve(&self, log: LogId, at: Position, chunk: ChunkId) -> Result<Resolved, StoreError> {
        self.inner.resolve(log, at, chunk)
    }

    fn await_copies(&self, log: LogId, at: Position) -> Result<Copies, StoreError> {
        self.inner.await_copies(log, at)
    }

    fn seal(&self, log: LogId) -> Result<LogEnd, StoreError> {
        self.inner.seal(log)
    }

    fn replay(
        &self,
        log: LogId,
        from: Position,
        visit: &mut dyn FnMut(LogChunk<'_>) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        let mut buffer = Vec::new();
        self.inner.replay(log, from, &mut |encrypted| {
            let subkey = self.keys.for_reading(encrypted.bytes)?.of_log(log)?;
            buffer.clear();
            buffer.extend_from_slice(encrypted.bytes);
            let LogChunk { position, chunk, .. } = encrypted;
            let decrypted =
                subkey.decrypt(nonce(position, chunk), &context(log, position, chunk), 0, &mut buffer);
            let what = || format!("log {log}, position {position}: cannot be decrypted with the data key");
            let bytes = decrypted.ok_or_else(|| StoreError::Corrupt { what: what() })?;
            visit(LogChunk { position, chunk, bytes })
        })
    }

    fn trim(&self, log: LogId, before: Position) -> Result<(), StoreError> {
        self.inner.trim(log, before)
    }

    fn list(&self) -> Result<Vec<LogInfo>, StoreError> {
        self.inner.list()
    }

    fn cut(&self) -> Result<std::collections::BTreeSet<LogId>, StoreError> {
        self.inner.cut()
    }
}

/// Returns the nonce for encrypting a chunk. Each position of a log has only one chunk, so no nonce is used twice with
/// the log's key. If a defect of the writer broke that rule, the bytes of the chunk's id would still make the nonces
/// differ.
fn nonce(at: Position, chunk: ChunkId) -> [u8; NONCE_BYTES] {
    let mut nonce = [0; NONCE_BYTES];
    let (id, position) = nonce.split_at_mut(4);
    id.copy_from_slice(&chunk.0[..4]);
    position.copy_from_slice(&at.0.to_be_bytes());
    nonce
}

fn context(log: LogId, at: Position, chunk: ChunkId) -> [u8; 40] {
    let mut context = [0; 40];
    context[..16].copy_from_slice(&log.0);
    context[16..24].copy_from_slice(&at.0.to_be_bytes());
    context[24..].copy_from_slice(&chunk.0);
    context
}
