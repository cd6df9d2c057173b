//! The phase of the purge. The clocks jump by days, the power fails, and in the end the runs are searched for texts.

use std::collections::BTreeSet;

use iris_checkers::{Message, Observation};
use iris_store::Engine;
use iris_types::Timestamp;
use iris_types::limits::{EXPIRY_CHECK_INTERVAL_MS, PURGE_DELAY_DAYS};

use super::messages_in;
use crate::faults::{DAY_MS, Fault};
use crate::world::World;

/// Maximum number of changes of the disk before the power fails. A purge makes about as many.
const CHANGES_MAX: u64 = 200;

/// The result of the phase.
pub(super) struct Purged {
    /// Time of the wall clock before its jump.
    pub(super) before: Timestamp,
    /// Messages of which a run still has the text.
    pub(super) in_runs: BTreeSet<Message>,
}

impl World {
    /// Lets the server purge all that was removed so far. Returns `false` if the world does not come to rest.
    pub(crate) fn purge_phase(&mut self) -> bool {
        let before = self.wall(0);
        self.jump_clocks(|_| u64::from(PURGE_DELAY_DAYS + 2) * DAY_MS);
        let changes = self.random.u64(..CHANGES_MAX);
        self.storage.cut_power_soon(changes);
        self.pass(self.now + 2 * EXPIRY_CHECK_INTERVAL_MS);
        self.end_fault(Fault::ServerCrash);
        // A worker begins its purges one interval after its start. A vnode that it claims later waits for the next one.
        self.pass(self.now + 5 * EXPIRY_CHECK_INTERVAL_MS);
        self.recorder.observe(Observation::Healed { bound_ms: self.options.until_idle_ms_max() });
        if !self.run_until_idle() {
            return false;
        }
        let found: Result<Vec<Vec<Message>>, String> = self.server.engines().map(messages_in_runs).collect();
        match found {
            Ok(found) => {
                let in_runs = found.into_iter().flatten().collect();
                self.recorder.removals.purged = Some(Purged { before, in_runs });
            }
            Err(problem) => self.defect(|| format!("after the purge: {problem}")),
        }
        true
    }
}

/// Returns the messages of which a run has the text.
fn messages_in_runs(engine: &Engine) -> Result<Vec<Message>, String> {
    let named = iris_worker::runs(engine).map_err(|error| error.to_string())?;
    let mut found = Vec::new();
    for stored in engine.runs.list().map_err(|error| error.to_string())? {
        let Some(run) = named.iter().find(|run| run.name == stored.name) else {
            return Err(format!("no manifest names {stored:?}, so no purge rewrites it"));
        };
        let run = iris_worker::read_run(engine, stored.vnode, *run).map_err(|error| error.to_string())?;
        for block in &run.blocks {
            let plain = iris_tables::unpack(block).map_err(|error| format!("{error:?}"))?;
            found.extend(messages_in(&plain));
        }
    }
    Ok(found)
}
