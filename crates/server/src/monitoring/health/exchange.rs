//! Both sides of an exchange of reports. Each node calls the cores that it works with, so an edge learns what only cores
//! can see, and a core learns the problems of its edges.

use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use iris_admin::messages::cluster::NodeSummary;
use iris_link::CoreLink as _;
use iris_link_tls::{Node, NodeRole, ReportHandler};
use iris_types::{Format, Timestamp};
use iris_worker::MemberState;

use super::Health;
use super::contacts::{Outcome, ahead_ms};
use crate::config::Region;
use crate::monitoring::peer_reports::NodeReport;
use crate::monitoring::status::{Phase, Status};
use crate::version::THIS_BUILD;

/// Returns the function with which a core takes the report of another node, and answers with its own.
pub(crate) fn report_handler(status: Arc<Status>, node: Node) -> ReportHandler {
    Arc::new(move |name, bytes| {
        let (wall, now) = (node.clock)();
        let mut reports = status.reports();
        if let Ok(report) = serde_json::from_slice(bytes) {
            reports.add(name, report, now);
        }
        // Strings and numbers can always be encoded.
        serde_json::to_vec(&NodeReport { clock_ms: wall.0, ..reports.own.clone() }).unwrap_or_default()
    })
}

impl Health {
    /// Returns this process as a node.
    pub(super) fn summary(&self) -> NodeSummary {
        let role = match (self.config.role.has_core(), self.config.role.has_edge()) {
            _ if self.status.phase() == Phase::StandingBy => "standby",
            (true, true) => "all",
            (true, false) => "core",
            (false, _) => "edge",
        };
        let cluster = self.config.cluster.as_ref();
        NodeSummary {
            name: cluster.map_or("this", |cluster| &cluster.node).to_owned(),
            role: role.to_owned(),
            region: cluster.and_then(|cluster| cluster.region.clone()),
            version: THIS_BUILD.to_string(),
        }
    }

    /// Returns this node and all others that report to it or are connected to it.
    pub(crate) fn nodes(&self) -> Vec<NodeSummary> {
        let mut nodes = vec![self.summary()];
        nodes.extend(self.status.reports().nodes().cloned());
        for linked in self.node.iter().flat_map(|node| node.versions.linked()) {
            if nodes.iter().all(|known| known.name != linked.name) {
                let version = linked.build.map_or_else(|| "0.2".to_owned(), |build| build.to_string());
                nodes.push(NodeSummary {
                    name: linked.name,
                    role: linked.role.to_string(),
                    region: None,
                    version,
                });
            }
        }
        nodes.sort_by(|one, other| (&one.region, &one.name).cmp(&(&other.region, &other.name)));
        nodes
    }

    /// Returns the addresses of the cores of this node's cluster, and of the gateways with which it works.
    pub(super) fn addresses_of_cores(&self) -> Vec<String> {
        let mut addresses: Vec<String> = self.links.iter().flat_map(|links| links.addresses()).collect();
        if let Some(view) = self.cores.first().and_then(|core| core.cluster()) {
            let present = view.members.iter().filter(|member| member.record.state != MemberState::Left);
            addresses.extend(present.map(|member| member.record.address.clone()));
        }
        let partners = self.partners();
        let own = self.config.regions.get(usize::from(self.config.cells().own().0)).map(Region::region_name);
        let listed =
            self.config.regions.iter().filter(|cell| partners.is_none() || Some(cell.region_name()) == own);
        addresses.extend(listed.flat_map(|cell| cell.cores.iter().cloned()));
        addresses.extend(partners.into_iter().flatten());
        addresses.sort_unstable();
        addresses.dedup();
        addresses
    }

    /// Returns the addresses of the only cores in other regions that this node may contact. `None` if it contacts all listed ones,
    /// as a standby core does, and every node while the data have a format without gateways.
    pub(super) fn partners(&self) -> Option<Vec<String>> {
        match (&self.gateway, &self.links) {
            (Some(gateway), _) => gateway.partners(),
            // An edge learns the format from its first link.
            (None, Some(links)) => {
                (links.status().vnodes == 0 || links.format() >= Format::GATEWAYS).then(Vec::new)
            }
            (None, None) => None,
        }
    }

    /// Gives the core at `address` the report of this node, and keeps the core's report.
    pub(super) async fn exchange(&self, node: &Node, address: &str) -> Result<Outcome> {
        let own = self.status.reports().own.clone();
        let role = if self.config.role.has_core() { NodeRole::Core } else { NodeRole::Edge };
        let (before, _) = (node.clock)();
        let reply = iris_link_tls::exchange_reports(node, role, address, &serde_json::to_vec(&own)?).await?;
        let (after, now) = (node.clock)();
        let Some(answer) = reply.answer.filter(|_| reply.name != own.node.name) else {
            return Ok(Outcome::NothingToReport);
        };
        let report: NodeReport = serde_json::from_slice(&answer).context("its report makes no sense")?;
        let listed =
            self.config.all_cells().find(|(_, region)| region.cores.iter().any(|core| core == address));
        let expected = listed.map(|(cells, _)| self.config.id_of_cell(cells.own()).0).or(own.cluster);
        // Such a core refuses all messages of this node.
        ensure!(
            expected.zip(report.cluster).is_none_or(|(expected, found)| expected == found),
            "it belongs to another region, or lists other regions"
        );
        let ahead_ms = ahead_ms(before, Timestamp(report.clock_ms), after);
        self.status.reports().add(&reply.name, report, now);
        Ok(Outcome::Reported { name: reply.name, ahead_ms })
    }
}
