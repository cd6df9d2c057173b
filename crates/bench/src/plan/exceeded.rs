//! Compares a planned deployment with the fixed limits of Iris.

use iris_server_limits::{
    CORES_MAX, DATABASE_CONNECTIONS_MAX, DATABASE_OPTIONAL_CONNECTIONS, EDGE_SESSIONS_MAX, EDGES_MAX,
    MEMBERS_MAX, OWN_DATABASE_CONNECTIONS,
};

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
    let database = of_database(cores_of_a_cell).unwrap_or_default();
    if lines.is_empty() {
        return format!("Iris has no limit that {source} exceeds.\n{database}");
    }
    format!("Limits of Iris that {source} exceeds:\n{lines}{database}")
}

/// Describes the connections that the cores of one cell need, if the database of `iris setup` has too few.
fn of_database(cores: f64) -> Option<String> {
    let of_a_core = DATABASE_CONNECTIONS_MAX + DATABASE_OPTIONAL_CONNECTIONS;
    let most = OWN_DATABASE_CONNECTIONS / of_a_core;
    (cores > most as f64).then(|| {
        format!(
            "The database of `iris setup` takes only {most} cores. For {}, raise its `max_connections` above {}, or add cells.\n",
            whole(cores),
            whole(cores * of_a_core as f64)
        )
    })
}
