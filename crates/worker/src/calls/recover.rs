//! Replays the tails of sealed logs, and writes their events as rows in new runs. No command is decided again.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_store::{Engine, StoreError};
use iris_tables::{BuiltRun, MemTable, Table};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Position, VnodeId};
use iris_vnode::{ChunkReader, Map};

use crate::calls::call::{LogTail, Recover, Recovered, VnodeTail};
use crate::calls::cell::without_generation;
use crate::calls::execute::{log_error, put_runs};
use crate::ids::IdGenerator;

struct Recovery<'a> {
    engine: &'a Engine,
    names: IdGenerator,
    bytes_max: usize,
    tables: BTreeMap<VnodeId, MemTable>,
    bytes: usize,
    /// Age that the next runs written for each vnode get.
    ages: BTreeMap<VnodeId, u64>,
    recovered: Recovered,
}

impl Recovery<'_> {
    fn read(&mut self, log: &LogTail) -> Result<(), StoreError> {
        // Without vnodes nothing of the log is needed.
        let Some(least) = log.vnodes.iter().map(|tail| tail.start).min() else { return Ok(()) };
        let tails: Map<VnodeId, VnodeTail> = log.vnodes.iter().map(|tail| (tail.vnode, *tail)).collect();
        for tail in &log.vnodes {
            self.ages.insert(tail.vnode, tail.age);
        }
        let from = least.next().ok_or_else(|| corrupt("a checkpoint at the greatest possible position"))?;
        let engine = self.engine;
        engine.logs.replay(log.log, from, &mut |chunk| {
            self.apply(&tails, chunk.position, Bytes::copy_from_slice(chunk.bytes))?;
            if self.bytes > self.bytes_max { self.write() } else { Ok(()) }
        })
    }

    fn apply(
        &mut self,
        tails: &Map<VnodeId, VnodeTail>,
        position: Position,
        bytes: Bytes,
    ) -> Result<(), StoreError> {
        let malformed = |error| corrupt(&format!("chunk {position}: {error}"));
        let mut reader = ChunkReader::new(bytes).map_err(malformed)?;
        while let Some((vnode, epoch, event)) = reader.next_event().map_err(malformed)? {
            // Events of earlier epochs are in the runs already. Events of later epochs cannot be in this log.
            let counts = |tail: &VnodeTail| without_generation(tail.epoch) == epoch && position > tail.start;
            if !tails.get(&vnode).is_some_and(counts) {
                continue;
            }
            let mem = self.tables.entry(vnode).or_default();
            let before = mem.bytes();
            if let Some(progress) = event.stream_progress() {
                self.recovered.stream_ends.entry(vnode).or_default().record(progress);
            }
            event.replayed_rows(&mut |table, window, key, value| {
                if table != Table::MessageIds || !is_planted(Bug::DedupLostAtRestart) {
                    mem.put(table, window, key, value);
                }
            });
            self.bytes = self.bytes + mem.bytes() - before;
        }
        Ok(())
    }

    fn write(&mut self) -> Result<(), StoreError> {
        let mut built: Vec<(VnodeId, Vec<BuiltRun>)> = Vec::new();
        for (vnode, mem) in std::mem::take(&mut self.tables) {
            let age = self.ages.entry(vnode).or_insert(1);
            let runs = mem.build_runs(&mut || self.names.run(), *age);
            *age += 1;
            built.push((vnode, runs));
        }
        self.bytes = 0;
        let runs = || built.iter().flat_map(|(vnode, runs)| runs.iter().map(|run| (*vnode, run)));
        put_runs(runs(), self.engine)?;
        self.recovered.runs.extend(runs().map(|(vnode, run)| (vnode, run.meta)));
        Ok(())
    }
}

/// Replays the tails of sealed logs into new runs. Returns these runs and the newest positions of streams. Runs that
/// were written before a crash or an error do no harm, because no manifest names them.
pub(crate) fn recover(work: Recover, engine: &Engine) -> Result<Recovered, StoreError> {
    let mut recovery = Recovery {
        engine,
        names: work.names,
        bytes_max: work.bytes_max,
        tables: BTreeMap::new(),
        bytes: 0,
        ages: BTreeMap::new(),
        recovered: Recovered::default(),
    };
    for log in &work.tails {
        recovery.read(log).map_err(|error| log_error(log.log, &error))?;
    }
    recovery.write()?;
    Ok(recovery.recovered)
}

fn corrupt(what: &str) -> StoreError {
    StoreError::Corrupt { what: what.to_owned() }
}
