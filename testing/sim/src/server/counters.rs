//! Counters of the simulated server.

use iris_worker::Statistics;

/// Counters of all processes that the server has had, for the summary of many seeds.
#[derive(Clone, Debug, Default)]
pub struct ServerCounters {
    pub starts: u64,
    pub crashes: u64,
    pub crashes_while_starting: u64,
    pub stops: u64,
    /// Number of workers that were restarted after a defect, or after a seal, while their process continued.
    pub restarts: u64,
    pub chunks: u64,
    pub sends: u64,
    /// Messages that were answered with Queued.
    pub queued: u64,
    pub duplicates: u64,
    pub flushes: u64,
    pub runs: u64,
    pub merges: u64,
    pub purges: u64,
    pub loads: u64,
    pub evictions: u64,
    pub forwards: u64,
    pub shortcuts: u64,
    /// Vnodes that members of a cluster have claimed.
    pub moves: u64,
    pub homes_moved: u64,
    /// Forwards that a former home has passed on.
    pub passed_on: u64,
    /// Requests of devices that the edge has shed.
    pub shed: u64,
}

impl ServerCounters {
    pub(super) fn take(&mut self, statistics: &Statistics) {
        self.moves += statistics.claims;
        self.homes_moved += statistics.homes_moved;
        self.passed_on += statistics.forwards_passed_on;
        self.chunks += statistics.chunks;
        self.sends += statistics.sends;
        self.queued += statistics.sends_queued;
        self.duplicates += statistics.duplicates;
        self.flushes += statistics.flushes;
        self.runs += statistics.runs;
        self.merges += statistics.merges;
        self.purges += statistics.purges;
        self.loads += statistics.loads;
        self.evictions += statistics.evictions;
        self.forwards += statistics.forwards;
        self.shortcuts += statistics.shortcuts;
    }

    pub fn add(&mut self, other: &Self) {
        for (mine, theirs) in self.fields().into_iter().zip(other.clone().fields()) {
            *mine += *theirs;
        }
    }

    fn fields(&mut self) -> [&mut u64; 21] {
        [
            &mut self.starts,
            &mut self.crashes,
            &mut self.crashes_while_starting,
            &mut self.stops,
            &mut self.restarts,
            &mut self.chunks,
            &mut self.sends,
            &mut self.queued,
            &mut self.duplicates,
            &mut self.flushes,
            &mut self.runs,
            &mut self.merges,
            &mut self.purges,
            &mut self.loads,
            &mut self.evictions,
            &mut self.forwards,
            &mut self.shortcuts,
            &mut self.moves,
            &mut self.homes_moved,
            &mut self.passed_on,
            &mut self.shed,
        ]
    }
}
