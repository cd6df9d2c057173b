//! The phase of the purge. The clocks jump by days, the power fails, and in the end the runs are searched for texts.

use iris_checkers::Observation;
use iris_server_limits::{EXPIRY_CHECK_INTERVAL_MS, PURGE_DELAY_DAYS};

use super::Purged;
use crate::faults::{DAY_MS, Fault};
use crate::world::World;

/// Maximum number of changes of the disk before the power fails. A purge makes about as many.
const CHANGES_MAX: u64 = 200;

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
        let mut in_runs = Vec::new();
        let storages = [&self.storage].into_iter().chain(&self.other_storages);
        for (storage, engine) in storages.zip(self.server.engines()) {
            let Some(Ok(found)) = storage.texts.as_ref().map(|texts| texts.stored(engine)) else {
                unreachable!("the runs are observed, and the disk has no fault")
            };
            in_runs.extend(found);
        }
        self.recorder.removals.purged = Some(Purged { before, in_runs });
        true
    }
}
