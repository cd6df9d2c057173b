//! Calls by which a member of a cluster takes over the vnodes of other members, and trims the logs of former owners.

use std::collections::{BTreeMap, BTreeSet};

use iris_store::{Engine, LogEnd, RunInfo, StoreError, Value};
use iris_types::planted::{Bug, is_planted};
use iris_types::{LogId, Position};

use crate::calls::directory::{self, Entry};
use crate::calls::members::{MemberRegisters, MemberState, read_members};

/// The vnode directory, and the members' registers as read just after it. A member writes its record before it claims a
/// vnode. So a directory entry whose log is in no record belongs to a worker that has ended.
#[derive(Debug)]
pub(crate) struct Ownership {
    pub(crate) directory: Vec<(String, Value)>,
    pub(crate) members: MemberRegisters,
}

/// Result of sealing the logs of failed members before their vnodes are claimed: the end of each log, and all runs.
#[derive(Debug)]
pub(crate) struct Fenced {
    pub(crate) ends: BTreeMap<LogId, LogEnd>,
    /// All runs of the store, listed after the seals. After a successful claim, the runs of the claimed vnodes that are
    /// in no manifest are deleted as leftovers.
    pub(crate) runs: Vec<RunInfo>,
}

pub(crate) fn read_ownership(engine: &Engine) -> Result<Ownership, StoreError> {
    let directory = engine.registers.scan(directory::PREFIX)?;
    Ok(Ownership { directory, members: read_members(engine)? })
}

/// Seals `logs`, so that their workers can no longer commit. Returns the end of each log and a list of all runs.
pub(crate) fn fence(logs: &[LogId], engine: &Engine) -> Result<Fenced, StoreError> {
    let seal = |log: &LogId| Ok((*log, engine.logs.seal(*log)?));
    let ends = logs.iter().map(seal).collect::<Result<_, StoreError>>()?;
    Ok(Fenced { ends, runs: engine.runs.list()? })
}

/// Returns `true` if a log is sealed, so that other workers may own its vnodes.
pub(crate) fn is_sealed(log: LogId, engine: &Engine) -> Result<bool, StoreError> {
    Ok(engine.logs.list()?.iter().any(|info| info.log == log && info.sealed))
}

/// Seals the logs of workers that have ended, and trims the sealed logs that no vnode needs. `vnodes` is the number of
/// vnodes.
///
/// Logs are trimmed only when the directory entries of all vnodes name open logs. Until then, a delayed claim by the
/// worker of a sealed log could still succeed, and that log would be needed again. Afterwards such a claim fails,
/// because it expects an entry that is released or missing, or that names a sealed log.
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
