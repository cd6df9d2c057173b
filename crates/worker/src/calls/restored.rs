//! The registers with the removals that a restore must not undo. Each is a batch: a list of records.
//!
//! Earlier versions do not read these registers, so a restore writes them in every format.

use std::collections::BTreeSet;

use iris_server_limits::REVOCATIONS_PER_REGISTER_MAX;
use iris_store::{Change, Compared, Engine, StoreError};
use iris_vnode::restored::{AuthorName, RestoredHorizon, RestoredRemovals};
use iris_vnode::revocation::{Revocation, Revoked};

const PREFIX: &str = "restored/removals/";

/// Reads the removals that the workers of a core have to be given at their start.
///
/// # Errors
/// Any [`StoreError`].
pub fn read_restored(engine: &Engine) -> Result<RestoredRemovals, StoreError> {
    let mut batches = 0;
    let mut messages = Vec::new();
    let mut files = Vec::new();
    let mut horizons = Vec::new();
    for (key, value) in engine.registers.scan(PREFIX)? {
        let records = Revocation::decode_all(value.bytes)
            .map_err(|error| StoreError::Corrupt { what: format!("register {key}: {error}") })?;
        for record in records {
            match record.revoked {
                Revoked::Message(message) => messages.push((batches, message, record.user)),
                Revoked::File(file) => files.push(file),
                Revoked::Purged(horizon) => {
                    horizons.push(RestoredHorizon { batch: batches, at: record.at, horizon })
                }
                _ => return Err(StoreError::Corrupt { what: format!("register {key}: no removal") }),
            }
        }
        batches += 1;
    }
    Ok(RestoredRemovals::new(batches, messages, files, horizons))
}

/// Adds the new horizons and deletions among `records`. No core may run.
///
/// # Errors
/// Any [`StoreError`].
pub fn store_restored(engine: &Engine, records: &[Revocation]) -> Result<(), StoreError> {
    let known = read_restored(engine)?;
    let mut seen = BTreeSet::new();
    let mut new: Vec<Revocation> = Vec::new();
    for record in records {
        let is_new = match record.revoked {
            Revoked::Message(message) => {
                !known.contains(message.conversation, message.id, AuthorName::User(&record.user))
                    && seen.insert((message, &record.user))
            }
            Revoked::File(file) => !known.has_file(file),
            Revoked::Purged(horizon) => {
                known.horizons(horizon.vnode).iter().all(|one| one.horizon != horizon)
            }
            _ => false,
        };
        new.extend(is_new.then(|| record.clone()));
    }
    // If there are too many, the oldest make room, which the backup is the most likely to contain.
    new.sort_by_key(|record| record.at);
    let first = engine.registers.scan(PREFIX)?.len();
    for (number, batch) in (first..).zip(new.chunks(REVOCATIONS_PER_REGISTER_MAX)) {
        let change = Change {
            key: format!("{PREFIX}{number:06}"),
            expected: None,
            bytes: Revocation::encode_all(batch),
        };
        if let Compared::Conflict { key, .. } = engine.registers.compare_and_set(&[change])? {
            return Err(StoreError::Io(format!("another process has changed {key}")));
        }
    }
    Ok(())
}
