//! Calls by which members of a cluster take vnodes from each other, and free the logs of former owners.

use std::collections::{BTreeMap, BTreeSet};

use iris_store::{Engine, LogEnd, RunInfo, StoreError, Value};
use iris_types::planted::{Bug, is_planted};
use iris_types::{LogId, Position};

use crate::engine::directory::{self, Entry};
use crate::engine::members::{MemberRegisters, MemberState, read_members};

/// The directory, and the members as they were just after it was read. A member writes its record before it claims a
/// vnode. So if an entry names a log that no record names, that log's worker has ended.
#[derive(Debug)]
pub(crate) struct Ownership {
    pub(crate) directory: Vec<(String, Value)>,
    pub(crate) members: MemberRegisters,
}

/// Result of sealing the logs of failed members before their vnodes are claimed: the end of each log, and all runs.
#[derive(Debug)]
pub(crate) struct Fenced {
    pub(crate) ends: BTreeMap<LogId, LogEnd>,
    /// All runs of the store. Once the claim has succeeded, those of its vnodes that no manifest names can be deleted:
    /// whoever claims these vnodes later writes new ones.
    pub(crate) runs: Vec<RunInfo>,
}

pub(crate) fn read_ownership(engine: &Engine) -> Result<Ownership, StoreError> {
    let directory = engine.registers.scan(directory::PREFIX)?;
    Ok(Ownership { directory, members: read_members(engine)? })
}

/// Seals logs, so that their workers cannot commit anything any more.
pub(crate) fn fence(logs: &[LogId], engine: &Engine) -> Result<Fenced, StoreError> {
    let seal = |log: &LogId| Ok((*log, engine.logs.seal(*log)?));
    let ends = logs.iter().map(seal).collect::<Result<_, StoreError>>()?;
    Ok(Fenced { ends, runs: engine.runs.list()? })
}

/// Returns `true` if a log is sealed, so that other workers may own its vnodes.
pub(crate) fn is_sealed(log: LogId, engine: &Engine) -> Result<bool, StoreError> {
    Ok(engine.logs.list()?.iter().any(|info| info.log == log && info.sealed))
}

/// Seals the logs of workers that have ended, and trims the sealed logs that no vnode needs.
///
/// It is not enough that no directory entry names a sealed log, because a claim of its worker may still be on the way.
/// That claim expects an entry that was released, missing, or had a sealed log before the claimer's own log was sealed.
/// So logs are trimmed only when each of the `vnodes` entries names an open log: then all such claims will fail.
pub(crate) fn collect_logs(vnodes: u32, engine: &Engine) -> Result<(), StoreError> {
    let before = engine.logs.list()?;
    let Ownership { directory, members } = read_ownership(engine)?;
    let records = members.records.values().filter(|(_, record)| record.state != MemberState::Left);
    let in_use: BTreeSet<LogId> = records.map(|(_, record)| record.log).collect();
    for info in before.iter().filter(|info| !info.sealed && !in_use.contains(&info.log)) {
        engine.logs.seal(info.log)?;
    }
    let open: BTreeSet<LogId> =
        engine.logs.list()?.into_iter().filter(|info| !info.sealed).map(|info| info.log).collect();
    let is_owned = |(_, value): &(String, Value)| {
        let entry = Entry::decode(value.bytes.clone());
        entry.is_ok_and(|entry| !entry.owner.is_released && open.contains(&entry.owner.log))
    };
    let are_all_owned = directory.len() as u64 == u64::from(vnodes) && directory.iter().all(is_owned);
    if !are_all_owned && !is_planted(Bug::NeededLogCollected) {
        return Ok(());
    }
    for info in before.iter().filter(|info| info.sealed && info.bytes > 0) {
        let end = engine.logs.seal(info.log)?;
        engine.logs.trim(info.log, Position(end.last.0.saturating_add(1)))?;
    }
    Ok(())
}
