//! The processor time of each thread of a server. The busiest thread limits a server however many processors it has, which a
//! machine with few processors cannot show by a rate.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use crate::report::Report;
use crate::tally::median;
use crate::workload::Phase;

/// Beginning of the names of the event loops. They are as many as the processors, so none of them is a limit.
const EVENT_LOOP: &str = "edge-";
const WORKER: &str = "worker-";

/// Microseconds of processor time by the name of the thread. Threads with the same name count as one.
#[derive(Clone, Debug, Default)]
pub(crate) struct ThreadTimes(pub(crate) BTreeMap<String, u64>);

impl ThreadTimes {
    pub(crate) fn since(&self, earlier: &Self) -> Self {
        let used = |(name, us): (&String, &u64)| (name.clone(), us.saturating_sub(earlier.of(name)));
        Self(self.0.iter().map(used).filter(|(_, us)| *us > 0).collect())
    }

    fn of(&self, name: &str) -> u64 {
        self.0.get(name).copied().unwrap_or(0)
    }

    /// Returns the time of all workers together.
    fn workers(&self) -> u64 {
        self.0.iter().filter(|(name, _)| name.starts_with(WORKER)).map(|(_, us)| us).sum()
    }

    /// Returns the time of the busiest thread that is no event loop.
    fn busiest(&self) -> u64 {
        self.0.iter().filter(|(name, _)| !name.starts_with(EVENT_LOOP)).map(|(_, us)| *us).max().unwrap_or(0)
    }
}

/// Adds the threads' microseconds for a message to the report, each as the median of the phases.
pub(crate) fn put(report: &mut Report, phases: &[Phase]) {
    let per_message = |time: &dyn Fn(&ThreadTimes) -> u64| {
        median(phases.iter().map(|phase| phase.per_message(time(&phase.time.threads))).collect())
    };
    let names = phases.iter().flat_map(|phase| phase.time.threads.0.keys());
    let each: Map<String, Value> =
        names.map(|name| (name.clone(), json!(per_message(&|times| times.of(name))))).collect();
    report
        .put("workers_cpu_us_per_message", per_message(&ThreadTimes::workers))
        .put("busiest_thread_cpu_us_per_message", per_message(&ThreadTimes::busiest))
        .put("thread_cpu_us_per_message", each);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn times(all: &[(&str, u64)]) -> ThreadTimes {
        ThreadTimes(all.iter().map(|(name, us)| ((*name).to_owned(), *us)).collect())
    }

    #[test]
    fn busiest_thread_is_no_event_loop_and_counts_only_the_measured_period() {
        let before = times(&[("edge-0", 10), ("worker-0", 100), ("worker-1", 10), ("copies", 5)]);
        let after =
            times(&[("edge-0", 90), ("worker-0", 120), ("worker-1", 40), ("copies", 5), ("log-0", 7)]);
        let used = after.since(&before);
        assert_eq!((used.busiest(), used.workers(), used.of("log-0")), (30, 50, 7));
        assert!(!used.0.contains_key("copies"));
    }
}
