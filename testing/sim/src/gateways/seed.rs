//! Runs one seed with faults, and searches for planted bugs.

use iris_types::planted::Bug;

use super::world::{Shape, World};
use crate::planted::plant;

/// Planted bugs that these worlds have to detect, each with a part of the problem that it has to cause.
pub const BUGS: &[(Bug, &str)] = &[
    (Bug::RouteNotWithdrawn, "while one gateway fails"),
    (Bug::FormerOwnerHeard, "answer of a former owner"),
    (Bug::ProbationOfOneHop, "after its revocation"),
    (Bug::OwnerRefusesGateway, "links differ"),
    (Bug::TriedGatewaysKept, "links differ"),
    (Bug::EveryCoreAnnounces, "links differ"),
    (Bug::EndedEdgeKept, "sessions"),
    (Bug::FirstHeartbeatOverwrites, "stops without cause"),
];

/// Result of one seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The faults, with their times.
    pub faults: Vec<String>,
    /// The first problem, which has ended the run.
    pub problem: Option<String>,
    pub acknowledged: usize,
    /// Longest time in milliseconds from a revocation to the end of its connection.
    pub revocation_ms_max: u64,
    /// Bytes over all links. Two runs of a seed have the same number.
    pub link_bytes: u64,
}

/// Runs a seed, with a planted bug if one is given.
#[must_use]
pub fn run(seed: u64, bug: Option<Bug>) -> Report {
    plant(bug);
    let mut random = fastrand::Rng::with_seed(seed);
    let shape = Shape {
        regions: random.u16(2..=3),
        cells_of_region: random.u16(1..=2),
        cores_of_cell: 3,
        gateways_of_cell: 2,
        edges_of_region: 2,
        vnodes: 8,
        has_announcement: random.bool(),
    };
    let mut world = World::new(shape, random);
    let problem = world.run_with_faults(seed).err();
    plant(None);
    Report {
        problem,
        acknowledged: world.people.acknowledged.len(),
        revocation_ms_max: world.people.revocation_ms_max,
        link_bytes: world.nodes.iter().map(|node| node.link_bytes).sum(),
        faults: world.faults,
    }
}

/// Returns the first of the seeds up to `seeds_max` in which the planted `bug` causes a problem that contains `expected`.
#[must_use]
pub fn catch(bug: Bug, expected: &str, seeds_max: u64) -> Option<(u64, String)> {
    let problem_of = |seed| run(seed, Some(bug)).problem.filter(|problem| problem.contains(expected));
    (1..=seeds_max).find_map(|seed| Some((seed, problem_of(seed)?)))
}
