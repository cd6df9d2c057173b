//! Compares a planned deployment with the fixed limits of Iris.

use iris_server_limits::{CORES_MAX, EDGE_SESSIONS_MAX, EDGES_MAX, MEMBERS_MAX};

use super::text::whole;

/// The id of a vnode has 16 bits.
const VNODES_MAX: f64 = 65_536.0;

/// Size of a planned deployment.
#[derive(Clone, Copy, Debug)]
pub(super) struct Deployment {
    pub(super) connections: f64,
    pub(super) edges: f64,
    pub(super) cores: f64,
    pub(super) cores_of_a_cell: f64,
    pub(super) vnodes: f64,
}

/// Returns a line for each limit that the deployment exceeds. `source` names the estimate.
pub(super) fn describe(source: &str, deployment: Deployment) -> String {
    let Deployment { connections, edges, cores, cores_of_a_cell, vnodes } = deployment;
    let limits = [
        (edges, "edges", EDGES_MAX as f64, "EDGES_MAX: each edge links to each core of its region"),
        (cores, "cores", CORES_MAX as f64, "CORES_MAX: the cores to which one node can link"),
        (cores_of_a_cell, "cores", f64::from(MEMBERS_MAX), "MEMBERS_MAX: the cores of one cell"),
        (vnodes, "vnodes", VNODES_MAX, "the greatest value of the setting `vnodes`"),
        (connections / edges, "connections per edge", EDGE_SESSIONS_MAX as f64, "EDGE_SESSIONS_MAX"),
    ];
    let mut lines = String::new();
    for (planned, things, limit, reason) in limits {
        if planned > limit {
            lines += &format!("- {} {things} are more than {} ({reason})\n", whole(planned), whole(limit));
        }
    }
    if lines.is_empty() {
        return format!("Iris has no limit that {source} exceeds.\n");
    }
    format!("Limits of Iris that {source} exceeds:\n{lines}")
}
