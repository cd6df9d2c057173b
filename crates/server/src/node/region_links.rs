//! The circuit breaker between regions. It tells the workers which regions are silent, so that they refuse reads that
//! need one of them without waiting for a time-out.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use iris_core_runtime::Core;
use iris_server_limits::{LINK_SILENCE_MS_MAX, REGION_LINK_POLL_MS};
use iris_types::{CellId, Monotonic};

use super::process::clock_of_the_core;

/// Times since which regions have had no open link.
#[derive(Default)]
struct Outages(BTreeMap<CellId, Monotonic>);

/// Runs until `stop` is set. `unlinked` returns the other regions to which no link is open.
pub(super) fn watch(unlinked: impl Fn() -> Vec<CellId>, cores: &[Arc<Core>], stop: &AtomicBool) {
    let clock = clock_of_the_core();
    let mut outages = Outages::default();
    let mut reported = BTreeSet::new();
    while !stop.load(Ordering::SeqCst) {
        let silent = outages.update(&unlinked(), clock().1);
        if silent != reported {
            cores.iter().for_each(|core| core.set_silent_cells(&silent));
            reported = silent;
        }
        std::thread::park_timeout(Duration::from_millis(REGION_LINK_POLL_MS));
    }
}

impl Outages {
    /// Returns the regions that count as silent. A short outage does not, because reads outlast the restart of a core.
    fn update(&mut self, unlinked: &[CellId], now: Monotonic) -> BTreeSet<CellId> {
        self.0.retain(|cell, _| unlinked.contains(cell));
        for cell in unlinked {
            self.0.entry(*cell).or_insert(now);
        }
        let silent = self.0.iter().filter(|(_, since)| now.millis_since(**since) >= LINK_SILENCE_MS_MAX);
        silent.map(|(cell, _)| *cell).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn region_is_silent_after_a_lasting_outage_until_a_link_opens() {
        const LIMIT: u64 = LINK_SILENCE_MS_MAX;
        let mut outages = Outages::default();
        let cell = [CellId(1)];
        let mut is_silent = |unlinked: &[CellId], at| !outages.update(unlinked, Monotonic(at)).is_empty();
        assert!(!is_silent(&cell, 0) && !is_silent(&cell, LIMIT - 1));
        assert!(is_silent(&cell, LIMIT));
        assert!(!is_silent(&[], LIMIT + 1) && !is_silent(&cell, LIMIT + 2));
    }
}
