//! Makes an edge give its clients up while it cannot reach vnodes that another edge reaches.
//!
//! An edge alone cannot tell a broken route from a failed core. So each edge reports to the cores whether it is *whole*,
//! and the cores pass that on. If no edge is whole, all keep their clients, because a part of the service is better than none.

use iris_admin::problem::{Problem, Subject};
use iris_edge::DrainPace;
use iris_server_limits::{PARTIAL_EDGE_MS_MAX, WHOLE_EDGE_MS_MIN};
use iris_types::Monotonic;

use super::Health;
use crate::monitoring::status::Phase;

/// State of the decision to give the clients up.
#[derive(Default)]
pub(super) struct ReachWatch {
    /// Time since which the edge has lacked vnodes. `None` while it reaches all.
    partial_since: Option<Monotonic>,
    /// Time since which another edge has been whole. `None` while none is.
    other_whole_since: Option<Monotonic>,
    has_given_up: bool,
}

impl ReachWatch {
    /// Lets the edge of this process give its clients up or admit them again, and posts the problem.
    pub(super) fn look(&mut self, health: &Health, now: Monotonic) {
        let Some(edge) = health.edge.get() else { return }; // The process has no edge, or is starting.
        let gives_up = self.decide(health.lacks_vnodes(), health.knows_whole_edge(), now);
        if gives_up == std::mem::replace(&mut self.has_given_up, gives_up) {
            return;
        }
        if gives_up {
            let text =
                "this edge cannot reach a core that other edges reach, so it sends its clients to them";
            let remedy = "repair the network to that core, which the log of the edge names";
            tracing::error!("{text}\n  {remedy}");
            health.status.post(Subject::Cluster, [Problem::blocking(Subject::Cluster, text, remedy)]);
            edge.give_up_clients(DrainPace::new(&edge.statistics(), true));
        } else {
            tracing::warn!("this edge admits clients again");
            edge.admit_clients();
            health.status.post(Subject::Cluster, None);
        }
    }

    /// Returns `true` if the clients are better served by another edge.
    fn decide(&mut self, lacks_vnodes: bool, knows_whole_edge: bool, now: Monotonic) -> bool {
        self.partial_since = lacks_vnodes.then(|| self.partial_since.unwrap_or(now));
        self.other_whole_since = knows_whole_edge.then(|| self.other_whole_since.unwrap_or(now));
        let has_lasted =
            |since: Option<Monotonic>, millis| since.is_some_and(|since| now.millis_since(since) >= millis);
        has_lasted(self.partial_since, PARTIAL_EDGE_MS_MAX)
            && has_lasted(self.other_whole_since, WHOLE_EDGE_MS_MIN)
    }
}

impl Health {
    /// Returns `true` if this process is an edge of a cluster that serves clients and reaches all vnodes of its region.
    pub(super) fn is_whole_edge(&self) -> bool {
        let is_serving = matches!(self.status.phase(), Phase::Serving | Phase::ReadOnly);
        is_serving && self.links.is_some() && !self.lacks_vnodes()
    }

    /// Returns `true` if another edge of this region is whole.
    pub(crate) fn knows_whole_edge(&self) -> bool {
        self.node.as_ref().is_some_and(|node| self.status.reports().has_other_whole_edge((node.clock)().1))
    }

    fn lacks_vnodes(&self) -> bool {
        self.links
            .as_ref()
            .map(|links| links.status())
            .is_some_and(|links| links.vnodes_with_owner < links.vnodes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn edge_gives_up_only_after_a_lasting_lack_and_while_another_edge_is_whole() {
        const LIMIT: u64 = PARTIAL_EDGE_MS_MAX;
        let mut watch = ReachWatch::default();
        for (at, lacks_vnodes, knows_whole_edge, gives_up) in [
            (0, true, true, false),
            (LIMIT - 1, true, true, false),
            (LIMIT, true, true, true),
            (LIMIT + 1, true, false, false),
            (LIMIT + 2, true, true, false),
            (LIMIT + 2 + WHOLE_EDGE_MS_MIN, true, true, true),
            (2 * LIMIT, false, true, false),
            (4 * LIMIT, true, true, false),
        ] {
            assert_eq!(watch.decide(lacks_vnodes, knows_whole_edge, Monotonic(at)), gives_up, "at {at}");
        }
    }
}
