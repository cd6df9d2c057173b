//! Runs of the engine in memory.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_types::{BlockRef, RunName, VnodeId};

use super::MemoryEngine;
use super::faults::Operation;
use crate::{NewRun, RunInfo, Runs, StoreError};

/// Runs by name. The value is `None` for a dropped run, so that its name cannot be used again.
pub(super) type RunMap = BTreeMap<RunName, Option<MemoryRun>>;

pub(super) struct MemoryRun {
    vnode: VnodeId,
    blocks: Vec<(BlockRef, Bytes)>,
}

impl Runs for MemoryEngine {
    fn put(&self, runs: Vec<NewRun>) -> Result<(), StoreError> {
        let mut state = self.state();
        state.faults.check(Operation::PutRuns)?;
        for (index, run) in runs.iter().enumerate() {
            let twice = runs.iter().skip(index + 1).any(|other| other.name == run.name);
            if twice || state.runs.contains_key(&run.name) {
                return Err(StoreError::RunExists(run.name));
            }
        }
        for run in runs {
            let blocks = run.places().zip(run.blocks.iter().cloned()).collect();
            let kept = MemoryRun { vnode: run.vnode, blocks };
            state.runs.insert(run.name, Some(kept));
        }
        Ok(())
    }

    fn get(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>> {
        let mut state = self.state();
        let mut get = |at: &BlockRef| {
            state.faults.check(Operation::GetBlock)?;
            let run =
                state.runs.get(&at.run).and_then(Option::as_ref).ok_or(StoreError::NoSuchRun(at.run))?;
            let found = usize::try_from(at.number).ok().and_then(|number| run.blocks.get(number));
            let found = found.filter(|(place, _)| place == at).map(|(_, bytes)| bytes.clone());
            let what = || format!("run {} has no block {} at this place", at.run, at.number);
            found.ok_or_else(|| StoreError::Corrupt { what: what() })
        };
        blocks.iter().map(&mut get).collect()
    }

    fn list(&self) -> Result<Vec<RunInfo>, StoreError> {
        let mut state = self.state();
        state.faults.check(Operation::ListRuns)?;
        let live = state.runs.iter().filter_map(|(name, run)| run.as_ref().map(|run| (name, run)));
        Ok(live.map(|(name, run)| info(*name, run)).collect())
    }

    fn drop_runs(&self, names: &[RunName]) -> Result<(), StoreError> {
        let mut state = self.state();
        state.faults.check(Operation::DropRuns)?;
        for name in names {
            if let Some(run) = state.runs.get_mut(name) {
                *run = None;
            }
        }
        Ok(())
    }
}

fn info(name: RunName, run: &MemoryRun) -> RunInfo {
    RunInfo {
        vnode: run.vnode,
        name,
        blocks: u32::try_from(run.blocks.len()).unwrap_or(u32::MAX),
        bytes: run.blocks.iter().map(|(place, _)| u64::from(place.length)).sum(),
    }
}
