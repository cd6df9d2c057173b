//! The reports in which the nodes of a deployment tell each other their problems.
//!
//! A report has what its own node has found. That of a gateway also has what the nodes of other regions have told it about
//! themselves, which nobody passes on again. So no problem travels in a circle or outlives its cause.

use std::collections::BTreeMap;

use iris_admin::messages::cluster::NodeSummary;
use iris_admin::problem::Problem;
use iris_server_limits::{HEALTH_NODES_MAX, HEALTH_PROBLEMS_MAX, HEALTH_REPORT_MS_MAX, REACH_REPORT_MS_MAX};
use iris_types::Monotonic;
use serde::{Deserialize, Serialize};

/// A node and its problems. Nodes of different versions exchange it as JSON, so all fields have defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct NodeReport {
    pub(crate) node: NodeSummary,
    /// Id with which the nodes of its region greet. `None` if the node does not know it yet.
    pub(crate) cluster: Option<[u8; 8]>,
    /// Wall clock of a core at the time of its answer, in Unix milliseconds.
    pub(crate) clock_ms: u64,
    pub(crate) problems: Vec<Problem>,
    /// `true` if the node is a *whole* edge: it serves clients, and reaches the owners of all vnodes of its region.
    pub(crate) is_whole_edge: bool,
    /// Names of up to two whole edges that have reported to this node. Two are enough for each edge to find another.
    pub(crate) whole_edges: Vec<String>,
    /// Nodes of other regions that have reported problems to this gateway, with these problems.
    pub(crate) distant: Vec<(NodeSummary, Vec<Problem>)>,
}

/// The latest report of this node, and the recent ones of others.
#[derive(Debug, Default)]
pub(crate) struct PeerReports {
    pub(crate) own: NodeReport,
    /// Reports with the times of their arrival, by the names in the certificates of their nodes.
    others: BTreeMap<String, (Monotonic, NodeReport)>,
}

impl PeerReports {
    /// Keeps the report of the node `name`, unless that is this node or too many are kept.
    pub(crate) fn add(&mut self, name: &str, mut report: NodeReport, now: Monotonic) {
        let has_room = self.others.len() < HEALTH_NODES_MAX || self.others.contains_key(name);
        if has_room && name != self.own.node.name {
            name.clone_into(&mut report.node.name);
            report.problems.truncate(HEALTH_PROBLEMS_MAX);
            if report.node.region != self.own.node.region {
                report.distant.clear();
            }
            report.distant = limited(report.distant.into_iter());
            self.others.insert(name.to_owned(), (now, report));
        }
    }

    pub(crate) fn remove_old(&mut self, now: Monotonic) {
        self.others.retain(|_, (arrived, _)| now.millis_since(*arrived) < HEALTH_REPORT_MS_MAX);
    }

    /// Returns the other nodes that have reported.
    pub(crate) fn nodes(&self) -> impl Iterator<Item = &NodeSummary> {
        self.others.values().map(|(_, report)| &report.node)
    }

    /// Returns the value for [`NodeReport::distant`] of this node.
    pub(crate) fn of_other_regions(&self) -> Vec<(NodeSummary, Vec<Problem>)> {
        let distant = self.others.values().filter(|(_, report)| report.node.region != self.own.node.region);
        limited(distant.map(|(_, report)| (report.node.clone(), report.problems.clone())))
    }

    /// Returns the value for [`NodeReport::whole_edges`] of this node.
    pub(crate) fn whole_edges(&self, now: Monotonic) -> Vec<String> {
        let whole = self.fresh_of_region(now).filter(|report| report.is_whole_edge);
        whole.take(2).map(|report| report.node.name.clone()).collect()
    }

    /// Returns `true` if another edge of this region has recently reported that it is whole, to this node or to a core.
    pub(crate) fn has_other_whole_edge(&self, now: Monotonic) -> bool {
        self.fresh_of_region(now).any(|report| {
            report.is_whole_edge || report.whole_edges.iter().any(|name| *name != self.own.node.name)
        })
    }

    fn fresh_of_region(&self, now: Monotonic) -> impl Iterator<Item = &NodeReport> {
        let fresh =
            self.others.values().filter(move |(arrived, _)| now.millis_since(*arrived) < REACH_REPORT_MS_MAX);
        fresh.map(|(_, report)| report).filter(|report| report.node.region == self.own.node.region)
    }

    /// Adds the problems of other nodes to `own`, and returns the most severe ones. A problem that several nodes of one
    /// region report is listed once.
    pub(crate) fn merged_with(&self, own: Vec<Problem>) -> Vec<Problem> {
        let mut all: Vec<_> = own.into_iter().map(|problem| (&self.own.node.region, problem)).collect();
        let reports = || self.others.values().map(|(_, report)| report);
        let distant = reports().flat_map(|report| &report.distant).map(|(node, problems)| (node, problems));
        for (node, problems) in reports().map(|report| (&report.node, &report.problems)).chain(distant) {
            for problem in problems {
                let same = all
                    .iter_mut()
                    .find(|(region, known)| **region == node.region && known.text == problem.text);
                match same {
                    Some((_, known)) if known.nodes.is_empty() || known.nodes.contains(&node.name) => {}
                    Some((_, known)) => known.nodes.push(node.name.clone()),
                    None => all
                        .push((&node.region, Problem { nodes: vec![node.name.clone()], ..problem.clone() })),
                }
            }
            all.sort_by_key(|(_, problem)| problem.severity);
            all.truncate(HEALTH_PROBLEMS_MAX);
        }
        all.into_iter().map(|(_, problem)| problem).collect()
    }
}

/// Returns the nodes that have problems, those with the most severe first, with at most [`HEALTH_PROBLEMS_MAX`] problems in all.
fn limited(nodes: impl Iterator<Item = (NodeSummary, Vec<Problem>)>) -> Vec<(NodeSummary, Vec<Problem>)> {
    let mut nodes: Vec<_> = nodes.collect();
    nodes.sort_by_key(|(_, problems)| problems.iter().map(|problem| problem.severity).min());
    let mut room = HEALTH_PROBLEMS_MAX;
    nodes.retain_mut(|(_, problems)| {
        problems.truncate(room);
        room -= problems.len();
        !problems.is_empty()
    });
    nodes
}

#[cfg(test)]
mod tests {
    use super::*;
    use iris_admin::problem::Subject;

    fn report(region: &str, problems: &[Problem]) -> NodeReport {
        let node = NodeSummary { region: Some(region.to_owned()), ..NodeSummary::default() };
        NodeReport { node, problems: problems.to_vec(), ..NodeReport::default() }
    }

    #[test]
    fn problem_is_listed_once_for_each_region_until_its_reports_are_old() {
        let both = [Problem::warning(Subject::Standby, "a", ""), Problem::critical(Subject::Disk, "b", "")];
        let mut reports = PeerReports { own: report("eu", &[]), ..PeerReports::default() };
        reports.add("eu-2", report("eu", &both), Monotonic(0));
        reports.add("eu-3", report("eu", &both), Monotonic(0));
        reports.add("us-1", report("us", &both[..1]), Monotonic(1));
        let listed = |reports: &PeerReports| -> Vec<String> {
            reports.merged_with(both[..1].to_vec()).iter().map(Problem::located).collect()
        };
        assert_eq!(listed(&reports), ["on eu-2, eu-3: b", "a", "on us-1: a"]);
        reports.remove_old(Monotonic(HEALTH_REPORT_MS_MAX));
        assert_eq!(listed(&reports), ["a", "on us-1: a"]);
    }

    #[test]
    fn gateways_pass_on_the_problems_of_other_regions_once_and_only_to_their_own() {
        let full = [Problem::critical(Subject::Disk, "full", "")];
        let start = Monotonic(0);
        let mut gateway = PeerReports { own: report("eu", &[]), ..PeerReports::default() };
        gateway.add("us-1", report("us", &full), start);
        gateway.add("us-2", report("us", &[]), start);
        gateway.add("eu-2", report("eu", &full), start);
        let passed_on = NodeReport { distant: gateway.of_other_regions(), ..report("eu", &[]) };
        assert_eq!(passed_on.distant.len(), 1);
        for (region, listed) in [("eu", vec!["on us-1: full"]), ("asia", vec![])] {
            let mut node = PeerReports { own: report(region, &[]), ..PeerReports::default() };
            node.add("eu-1", passed_on.clone(), start);
            node.add("eu-3", passed_on.clone(), start);
            assert_eq!(node.merged_with(Vec::new()).iter().map(Problem::located).collect::<Vec<_>>(), listed);
            assert_eq!(node.of_other_regions(), []);
        }
    }

    #[test]
    fn edge_learns_from_a_core_of_another_whole_edge_of_its_region() {
        let mut core = PeerReports { own: report("eu", &[]), ..PeerReports::default() };
        let mut edge = PeerReports { own: report("eu", &[]), ..PeerReports::default() };
        edge.own.node.name = "eu-edge-1".to_owned();
        let start = Monotonic(0);
        let mut hear = |name: &str, region: &str, is_whole_edge| {
            core.add(name, NodeReport { is_whole_edge, ..report(region, &[]) }, start);
            edge.add(
                "eu-core",
                NodeReport { whole_edges: core.whole_edges(start), ..report("eu", &[]) },
                start,
            );
            edge.has_other_whole_edge(start)
        };
        assert!(!hear("eu-edge-1", "eu", true));
        assert!(!hear("us-edge-1", "us", true));
        assert!(!hear("eu-edge-2", "eu", false));
        assert!(hear("eu-edge-2", "eu", true));
        let later = Monotonic(REACH_REPORT_MS_MAX);
        assert!(core.whole_edges(later).is_empty() && !edge.has_other_whole_edge(later));
    }

    #[test]
    fn nodes_and_problems_are_limited_and_the_most_severe_stay() {
        let mut reports = PeerReports::default();
        for number in 0..=HEALTH_NODES_MAX {
            let problem = Problem::warning(Subject::Disk, &number.to_string(), "");
            reports.add(&number.to_string(), report("eu", &[problem]), Monotonic(0));
        }
        reports.add("999", report("eu", &[Problem::critical(Subject::Disk, "full", "")]), Monotonic(0));
        let all = reports.merged_with(Vec::new());
        assert_eq!((reports.nodes().count(), all.len()), (HEALTH_NODES_MAX, HEALTH_PROBLEMS_MAX));
        assert_eq!(all[0].text, "full");
    }
}
