//! Reads the vnodes of a cleanly stopped server, so that they can be copied to another engine. Logs are not copied,
//! because after a clean stop all data of a vnode are in its runs and its directory entry.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_store::{Engine, NewRun, StoreError};
use iris_tables::{Manifest, RunMeta, RunSet};
use iris_types::{LogId, Position, VnodeId};

use crate::calls::blocks::EngineBlocks;
use crate::calls::cut_log::unreadable;
use crate::calls::directory::{self, Entry, PREFIX};

/// A vnode of a cleanly stopped server, with all that has to be copied to move it to another engine.
#[derive(Clone, Debug)]
pub struct CopiedVnode {
    pub vnode: VnodeId,
    /// Key of the register that holds the vnode's directory entry.
    pub key: String,
    /// Directory entry for the copy. It names no owner, so that any worker can take the vnode.
    pub entry: Bytes,
    /// Runs in the vnode's manifest, all of which have to be copied.
    pub runs: Vec<RunMeta>,
}

/// Returns the directory entry and the list of runs of each vnode, for a copy to another engine. The server must have
/// stopped cleanly. Seals the logs of the vnodes' owners.
///
/// # Errors
/// Any [`StoreError`]. [`StoreError::Io`] if a log has events that are not in runs yet.
pub fn vnodes_without_logs(engine: &Engine) -> Result<Vec<CopiedVnode>, StoreError> {
    let mut ends: BTreeMap<LogId, Position> = BTreeMap::new();
    let mut vnodes = Vec::new();
    for (key, value) in engine.registers.scan(PREFIX)? {
        let what = || StoreError::Corrupt { what: key.clone() };
        let vnode = directory::vnode_of(&key).ok_or_else(what)?;
        let mut entry =
            Entry::decode(value.bytes).map_err(|error| StoreError::Io(format!("{key}: {error}")))?;
        let owner = &mut entry.owner;
        if !owner.is_released {
            let end = match ends.get(&owner.log) {
                Some(end) => *end,
                None => engine.logs.seal(owner.log)?.last,
            };
            ends.insert(owner.log, end);
            if end > owner.checkpoint {
                let text = format!("{key}: log {} has events that are in no run", owner.log);
                return Err(StoreError::Io(text));
            }
            owner.is_released = true;
        }
        let runs = entry.manifest.runs().to_vec();
        vnodes.push(CopiedVnode { vnode, entry: entry.encode(), runs, key });
    }
    Ok(vnodes)
}

/// Reads all blocks of a run as they are stored, so that another engine can write them.
///
/// # Errors
/// Any [`StoreError`].
pub fn read_run(engine: &Engine, vnode: VnodeId, run: RunMeta) -> Result<NewRun, StoreError> {
    let blocks = EngineBlocks { runs: engine.runs.as_ref(), cache: None };
    let set = RunSet::open(Manifest::default().change(&[], [run]));
    let places = set.places(run.name, &blocks).map_err(unreadable)?;
    let blocks = engine.runs.get(&places).into_iter().collect::<Result<_, _>>()?;
    Ok(NewRun { vnode, name: run.name, blocks })
}
