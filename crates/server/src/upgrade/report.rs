//! The state of an upgrade as the cores have described it: the nodes, the formats, and the obstacles to finishing it.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use iris_admin::table::table;

use super::advice_about_migrations;
use super::question::{Description, Member, Process};

/// Findings about all regions, in the order of their cells.
pub(crate) struct Report {
    pub(super) regions: Vec<Findings>,
}

/// Findings about the cores of one region.
#[derive(Default)]
pub(super) struct Findings {
    /// Name of the region. Empty without regions.
    pub(super) name: String,
    pub(super) described: Vec<Description>,
    /// Cores that take no questions.
    pub(super) old: Vec<Process>,
    pub(super) absent: Vec<Absent>,
}

/// A core that has not answered.
pub(super) struct Absent {
    pub(super) name: String,
    /// `true` if it writes heartbeats, so that it may serve vnodes with any version.
    pub(super) is_alive: bool,
    pub(super) reason: String,
}

impl Findings {
    pub(super) fn has_reached(&self, name: &str) -> bool {
        self.cores().any(|core| core.name == name)
    }

    /// Returns the members that the described cores name, and that have not replied. A member counts as alive if any
    /// core says so.
    pub(super) fn members_not_reached(&self) -> Vec<Member> {
        let mut members = BTreeMap::new();
        for member in self.described.iter().flat_map(|description| &description.members) {
            if !self.has_reached(&member.name) && (member.is_alive || !members.contains_key(&member.name)) {
                members.insert(&member.name, member.clone());
            }
        }
        members.into_values().collect()
    }

    fn cores(&self) -> impl Iterator<Item = &Process> {
        self.described.iter().map(|description| &description.core).chain(&self.old)
    }

    /// Returns the format of the region's data, or `None` if no core has told it.
    fn format(&self) -> Option<u16> {
        self.described.iter().map(|description| description.format).max()
    }

    /// Returns ` of REGION`, or nothing without regions.
    fn of_region(&self) -> String {
        if self.name.is_empty() { String::new() } else { format!(" of {}", self.name) }
    }
}

impl Report {
    /// Returns the newest format that any node knows, which is the aim of the upgrade.
    pub(super) fn newest(&self) -> u16 {
        self.nodes().iter().map(|(_, node)| node.newest).max().unwrap_or_default()
    }

    /// Returns a line for each reason for which the upgrade must not be finished now.
    pub(crate) fn obstacles(&self) -> Vec<String> {
        let newest = self.newest();
        let nodes = self.nodes().into_iter().map(|(_, node)| node);
        let old: BTreeSet<&str> = nodes.filter(|node| node.newest < newest).map(|node| &*node.name).collect();
        let mut obstacles = Vec::new();
        if !old.is_empty() {
            obstacles
                .push(format!("these nodes do not know format {newest}: {}", Vec::from_iter(old).join(", ")));
        }
        for region in &self.regions {
            if region.cores().next().is_none() {
                obstacles.push(format!("no core{} answers", region.of_region()));
            }
            for Absent { name, reason, .. } in region.absent.iter().filter(|absent| absent.is_alive) {
                obstacles.push(format!("{name} is running, but does not tell its version: {reason}"));
            }
            if let Some(script) = region.described.iter().find_map(|one| one.migrations.as_ref()) {
                let place =
                    if region.name.is_empty() { String::new() } else { format!("in {}, ", region.name) };
                obstacles.push(format!("{place}{}", advice_about_migrations(script.trim_end())));
            }
        }
        if self.descriptions().any(|description| usize::from(description.regions) > self.regions.len()) {
            obstacles.push("a region was added that the configuration of this core lacks".to_owned());
        }
        obstacles
    }

    fn descriptions(&self) -> impl Iterator<Item = &Description> {
        self.regions.iter().flat_map(|region| &region.described)
    }

    /// Returns each node with the name of its region. That is empty for nodes that are known only by their connections:
    /// edges and standby cores, which connect to all regions.
    fn nodes(&self) -> Vec<(&str, &Process)> {
        let mut nodes = Vec::new();
        for region in &self.regions {
            nodes.extend(region.cores().map(|core| (region.name.as_str(), core)));
        }
        for linked in self.descriptions().flat_map(|description| &description.linked) {
            let is_same = |(_, known): &(&str, &Process)| {
                known.name == linked.name && known.role == linked.role && known.version == linked.version
            };
            if !nodes.iter().any(is_same) {
                nodes.push(("", linked));
            }
        }
        nodes.sort_by_key(|(_, node)| (&node.role, &node.name));
        nodes
    }

    /// Returns the sentence that tells the operator the next step.
    fn next_step(&self) -> String {
        let obstacles = self.obstacles();
        if !obstacles.is_empty() {
            return format!("Before `iris upgrade --finish`:\n  {}", obstacles.join("\n  "));
        }
        let newest = self.newest();
        let finished = self.regions.iter().filter(|region| region.format() == Some(newest)).count();
        if finished == self.regions.len() {
            "Nothing remains to do.".to_owned()
        } else if finished > 0 {
            "The upgrade is finished only in part: take no node back, and run `iris upgrade --finish`."
                .to_owned()
        } else {
            format!(
                "All nodes know format {newest}. Make a backup, and run `iris upgrade --finish`. Until then every node can be taken back."
            )
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut rows =
            vec![["node", "role", "version", "knows format", "region", "address"].map(str::to_owned)];
        for (region, Process { name, role, version, newest, address }) in self.nodes() {
            rows.push([name, role, version, &newest.to_string(), region, address].map(str::to_owned));
        }
        writeln!(f, "{}", table(&rows))?;
        for region in &self.regions {
            for Absent { name, reason, .. } in region.absent.iter().filter(|absent| !absent.is_alive) {
                writeln!(f, "No answer from {name}, which is stopped or stands by: {reason}.")?;
            }
            if let Some(format) = region.format() {
                writeln!(f, "The data{} have format {format}.", region.of_region())?;
            }
        }
        f.write_str(&self.next_step())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn process(name: &str, role: &str, newest: u16) -> Process {
        let version = format!("0.{}", newest + 1);
        Process { name: name.to_owned(), role: role.to_owned(), version, newest, address: String::new() }
    }

    fn region(name: &str, format: u16) -> Findings {
        let core = process(&format!("{name}-1"), "core", 2);
        let linked = vec![process("edge-1", "edge", 2), process("eu-1", "core", 2)];
        let description = Description {
            core,
            format,
            regions: 2,
            migrations: None,
            members: Vec::new(),
            linked,
            master_key: None,
        };
        Findings { name: name.to_owned(), described: vec![description], ..Findings::default() }
    }

    /// Returns the obstacles of two upgraded regions after `change` of the second.
    fn obstacles(change: impl FnOnce(&mut Findings)) -> Vec<String> {
        let mut us = region("us", 1);
        change(&mut us);
        Report { regions: vec![region("eu", 1), us] }.obstacles()
    }

    #[test]
    fn old_nodes_of_any_region_are_named() {
        let found = obstacles(|us| {
            us.old.push(process("us-2", "core", 1));
            // The second node is an old process with the certificate of an upgraded one.
            us.described[0].linked.extend([process("eu-spare", "core", 1), process("edge-1", "edge", 1)]);
        });
        assert_eq!(found, ["these nodes do not know format 2: edge-1, eu-spare, us-2"]);
    }

    #[test]
    fn newer_node_makes_the_others_old() {
        let found = obstacles(|us| us.described[0].linked.push(process("edge-2", "edge", 3)));
        assert_eq!(found, ["these nodes do not know format 3: edge-1, eu-1, us-1"]);
    }

    #[test]
    fn silent_core_is_an_obstacle_only_while_it_runs_or_its_region_has_no_other() {
        let absent = |is_alive| Absent { name: "us-2".to_owned(), is_alive, reason: "no answer".to_owned() };
        assert_eq!(obstacles(|us| us.absent.push(absent(false))), [""; 0]);
        let running = obstacles(|us| us.absent.push(absent(true)));
        assert_eq!(running, ["us-2 is running, but does not tell its version: no answer"]);
        assert_eq!(obstacles(|us| us.described.clear()), ["no core of us answers"]);
    }

    #[test]
    fn missing_migration_and_unknown_region_are_obstacles() {
        let found = obstacles(|us| us.described[0].migrations = Some("CREATE TABLE t;\n".to_owned()));
        assert!(found[0].starts_with("in us, ") && found[0].ends_with("\nCREATE TABLE t;"), "{found:?}");
        let found = obstacles(|us| us.described[0].regions = 3);
        assert_eq!(found, ["a region was added that the configuration of this core lacks"]);
    }

    #[test]
    fn report_lists_each_node_once_and_ends_with_the_next_step() {
        let report = |eu, us| Report { regions: vec![region("eu", eu), region("us", us)] }.to_string();
        let expected = "node    role  version  knows format  region  address\n\
                        eu-1    core  0.3      2             eu\n\
                        us-1    core  0.3      2             us\n\
                        edge-1  edge  0.3      2\n\
                        The data of eu have format 2.\n\
                        The data of us have format 1.\n\
                        The upgrade is finished only in part: take no node back, and run `iris upgrade --finish`.";
        assert_eq!(report(2, 1), expected);
        assert!(report(1, 1).ends_with("Until then every node can be taken back."));
        assert!(report(2, 2).ends_with("Nothing remains to do."));
    }
}
