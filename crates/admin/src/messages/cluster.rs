//! The messages about the nodes of a cluster, their vnodes, and the plan for these.

use serde::{Deserialize, Serialize};

use crate::problem::Problem;

/// The cluster as one core sees it. `iris admin status --json` prints it.
#[derive(Debug, Default, Serialize, Deserialize, PartialEq, Eq)]
#[serde(default)]
pub struct Report {
    /// `true` if the server is no member of a cluster, and serves all vnodes itself.
    pub stands_alone: bool,
    pub cores: Vec<CoreReport>,
    /// All vnodes, by their number.
    pub vnodes: Vec<VnodeReport>,
    /// Number of vnodes that have no owner, or are going to move.
    pub unsettled: usize,
    /// `true` if the reporting core cannot write its heartbeats to the database, so that the report may be out of date.
    pub in_doubt: bool,
    /// The primary PostgreSQL server, as text for the operator. `None` while the database does not answer.
    pub primary: Option<String>,
    pub standbys: Vec<String>,
    /// The edges and cores of all regions that the core has heard of lately. Empty from a core of release 0.2.
    pub nodes: Vec<NodeSummary>,
    pub problems: Vec<Problem>,
}

#[derive(Debug, Serialize, Deserialize, PartialEq, Eq)]
pub struct CoreReport {
    pub name: String,
    pub address: String,
    /// State of the core: `active`, `drained`, `stopping`, `stopped` or `failed`.
    pub state: String,
    pub weight: u8,
    pub vnodes: usize,
    pub connections: u64,
    /// Bytes of the core's log that other cores would have to replay if it failed.
    pub log_tail_bytes: u64,
}

#[derive(Debug, Serialize, Deserialize, PartialEq, Eq)]
pub struct VnodeReport {
    pub owner: Option<String>,
    pub epoch: Option<u64>,
    pub pinned: bool,
}

/// A change of the plan, in which the operator pins vnodes to cores and marks cores as drained.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum PlanChange {
    /// Pins a vnode to the named core, so that it moves there and stays. If `core` is `None`, removes the pin.
    Pin {
        vnode: u16,
        core: Option<String>,
    },
    Drain {
        core: String,
        on: bool,
    },
}

/// Returns `true` if `member` is `name`, or a further worker of the core `name`, like `core-1/2`.
pub fn is_part_of(member: &str, name: &str) -> bool {
    member.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// A node as `iris admin status` lists it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct NodeSummary {
    pub name: String,
    /// `edge`, `core`, `all` or `standby`.
    pub role: String,
    pub region: Option<String>,
    pub version: String,
}
