//! The task that finds the problems that show only over time or between nodes, and writes them to the log.

use std::convert::Infallible;
use std::time::Duration;

use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;
use iris_admin::problem::{Problem, Subject};
use iris_edge::{Clock as _, SystemClock};
use iris_server_files::wall;
use iris_server_limits::{HEALTH_CHECK_MS, LINK_CLOCK_SKEW_MS_MAX, REGION_QUEUE_STILL_MS_MAX};
use iris_types::{Monotonic, Timestamp};
use tokio::time::MissedTickBehavior;

use super::Health;
use super::contacts::{Contacts, Outcome, ahead_ms};
use super::reach::ReachWatch;
use crate::config::Region;
use crate::monitoring::peer_reports::NodeReport;

/// Subjects whose problems this task logs. All others are logged where they arise.
const LOGGED: [Subject; 6] =
    [Subject::Clock, Subject::Core, Subject::Files, Subject::Queue, Subject::Region, Subject::Standby];

#[derive(Default)]
struct Monitor {
    contacts: Contacts,
    queue: QueueWatch,
    reach: ReachWatch,
    /// Wall clock at the last look, less the monotonic clock. It changes only if the clock is set.
    clock_origin: Option<Timestamp>,
    /// Texts of the problems that are logged, and have not ended.
    logged: Vec<String>,
}

/// Notices when the queue for other regions does not shrink.
#[derive(Default)]
struct QueueWatch {
    bytes: u64,
    /// Last time at which the queue was empty, or shorter than before.
    moved_at: Monotonic,
}

/// Runs as long as the server does.
pub(crate) async fn monitor(health: Health) -> Infallible {
    let health = &health;
    let own_clock = SystemClock::new();
    // Reports are dated by the clock of the node.
    let now = || health.node.as_ref().map_or_else(|| own_clock.now().monotonic, |node| (node.clock)().1);
    let mut monitor = Monitor::default();
    let mut exchanges = FuturesUnordered::new();
    let mut ticks = tokio::time::interval(Duration::from_millis(HEALTH_CHECK_MS));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            biased;
            Some(ended) = exchanges.next() => {
                let (address, outcome): (String, Outcome) = ended;
                monitor.contacts.finish(&address, outcome);
            }
            _ = ticks.tick() => {
                monitor.log_clock_step(now);
                let has_news = monitor.look(health, now());
                let Some(node) = &health.node else { continue }; // There are no other nodes.
                for address in monitor.contacts.begin(&health.addresses_of_cores(), has_news, now()) {
                    exchanges.push(async move {
                        let outcome = health.exchange(node, &address).await;
                        (address, outcome.unwrap_or_else(|error| Outcome::Failed(format!("{error:#}"))))
                    });
                }
            }
        }
    }
}

impl Monitor {
    /// Renews the report of this node. Returns `true` if it has changed.
    fn look(&mut self, health: &Health, now: Monotonic) -> bool {
        let node = health.summary();
        let is_gateway = health.gateway.as_ref().is_some_and(|gateway| gateway.is_active());
        let needs_gateway = !is_gateway && health.partners().is_some();
        let silent = health.config.regions.iter().filter_map(|Region { name, cores, .. }| {
            if Some(name) == node.region.as_ref() {
                self.contacts.lack_of_gateways(name, cores, now).filter(|_| needs_gateway)
            } else {
                self.contacts.silence(name, cores, now)
            }
        });
        health.status.post(Subject::Region, silent);
        health.status.post(Subject::Clock, self.contacts.wrong_clock(&node.name));
        let workers = health.cores.iter().flat_map(|core| core.statistics());
        health
            .status
            .post(Subject::Queue, self.queue.look(workers.map(|worker| worker.cell_queue_bytes).sum(), now));
        self.reach.look(health, now);

        let problems = health.own_problems(wall());
        self.log(&problems);
        let cluster = health.node.as_ref().and_then(|node| node.cluster.get().copied());
        let is_whole_edge = health.is_whole_edge();
        let mut reports = health.status.reports();
        reports.remove_old(now);
        let whole_edges = reports.whole_edges(now);
        let distant = if is_gateway { reports.of_other_regions() } else { Vec::new() };
        // Problems of other regions are no news, or each would make all gateways call each other.
        reports.own.distant.clone_from(&distant);
        let report = NodeReport { node, cluster, clock_ms: 0, problems, is_whole_edge, whole_edges, distant };
        let has_changed = reports.own != report;
        reports.own = report;
        has_changed
    }

    fn log(&mut self, problems: &[Problem]) {
        let present: Vec<&Problem> =
            problems.iter().filter(|problem| LOGGED.contains(&problem.subject)).collect();
        for ended in self.logged.iter().filter(|text| present.iter().all(|problem| problem.text != **text)) {
            tracing::info!("no longer true: {ended}");
        }
        for Problem { text, remedy, .. } in
            present.iter().filter(|problem| !self.logged.contains(&problem.text))
        {
            tracing::warn!("{text}\n  {remedy}");
        }
        self.logged = present.iter().map(|problem| problem.text.clone()).collect();
    }

    /// Logs a step of the wall clock. A single server on files has no other clock with which to compare it.
    fn log_clock_step(&mut self, now: impl Fn() -> Monotonic) {
        let before = now();
        let wall = wall();
        // The thread may have paused between the readings, so the origin is known only within bounds.
        let earliest = wall.minus_millis(now().0);
        let latest = wall.minus_millis(before.0);
        let step_ms = self.clock_origin.map_or(0, |origin| -ahead_ms(earliest, origin, latest));
        if step_ms.unsigned_abs() > LINK_CLOCK_SKEW_MS_MAX {
            let direction = if step_ms > 0 { "ahead" } else { "back" };
            tracing::warn!("the clock of this machine was set {direction} by {} ms", step_ms.unsigned_abs());
        }
        self.clock_origin = (latest.millis_since(earliest) < HEALTH_CHECK_MS).then_some(latest);
    }
}

impl QueueWatch {
    fn look(&mut self, bytes: u64, now: Monotonic) -> Option<Problem> {
        if self.bytes == 0 || bytes < self.bytes {
            self.moved_at = now;
        }
        self.bytes = bytes;
        (now.millis_since(self.moved_at) >= REGION_QUEUE_STILL_MS_MAX).then(|| {
            let remedy = "mend the problems of the regions and of their recovery copies. If there are none, read the logs of \
                          the cores. A full queue refuses new messages";
            Problem::critical(Subject::Queue, "messages for other regions are not confirmed, and pile up", remedy)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn queue_is_stuck_only_while_it_has_not_shrunk_for_long() {
        let mut watch = QueueWatch::default();
        let looks =
            [(0, 0), (3, 0), (6, 5), (7, 9), (8, 9), (9, 8), (10, 8), (12, 0)].map(|(halves, bytes)| {
                watch.look(bytes, Monotonic(halves * REGION_QUEUE_STILL_MS_MAX / 2)).is_some()
            });
        assert_eq!(looks, [false, false, false, false, true, false, false, false]);
    }
}
