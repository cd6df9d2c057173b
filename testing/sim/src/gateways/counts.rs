//! Counts links, calls and bytes, and checks that they do not grow with the number of regions.

use std::fmt;

use super::faults::RECOVERY_MS_MAX;
use super::world::{FLUSH_INTERVAL_MS, Node, Shape, World};

/// A region of 50 nodes. The cores link as they do after some region was lost, which takes the most links.
pub const REGIONS_OF_50: Shape = Shape {
    regions: 2,
    cells_of_region: 2,
    cores_of_cell: 10,
    gateways_of_cell: 3,
    edges_of_region: 30,
    vnodes: 32,
    has_announcement: true,
};

/// Milliseconds for which idle nodes are watched.
const IDLE_MS: u64 = 4_000;
const MESSAGES_OF_PERSON: usize = 4;

/// The counts of one deployment. Links are those of the node that has most, and rates the mean of all nodes of a kind.
#[derive(Clone, Copy, Debug)]
pub struct Counts {
    pub shape: Shape,
    pub edge_links: usize,
    /// Links of a core that is no gateway.
    pub core_links: usize,
    pub gateway_links: usize,
    /// Calls of the engine in a second, by an idle core that is no gateway.
    pub idle_core_calls: f64,
    /// Bytes that such a core sends and receives in a second.
    pub idle_core_bytes: f64,
    pub idle_edge_bytes: f64,
    pub idle_gateway_bytes: f64,
    /// Bytes of logs and runs for each direct message to a random partner.
    pub message_bytes: f64,
    /// These bytes in the busiest cell, in relation to the mean of all cells.
    pub busiest_cell: f64,
}

/// Runs a deployment in which each cell has `people_of_cell` people, who all send the same number of messages.
///
/// # Errors
/// The problem that has ended the run.
pub fn measure(shape: Shape, people_of_cell: usize) -> Result<Counts, String> {
    let mut world = World::new(shape, fastrand::Rng::with_seed(1));
    world.cores().for_each(|index| world.start(index));
    world.run_until(RECOVERY_MS_MAX, World::check_cells)?;
    world.edges().for_each(|index| world.start(index));
    world.run_until(RECOVERY_MS_MAX, |world| {
        let is_whole =
            world.edges().all(|index| world.nodes[index].edge().is_some_and(|edge| edge.reaches_all()));
        if is_whole { Ok(()) } else { Err("an edge does not reach all vnodes".to_owned()) }
    })?;
    world.add_people(people_of_cell, false);
    world.run_until(RECOVERY_MS_MAX, World::check_people)?;
    world.run_for(FLUSH_INTERVAL_MS + 1_000)?;
    world.run_until(RECOVERY_MS_MAX, World::check_links)?;

    let before = stored_bytes(&mut world);
    for _ in 0..MESSAGES_OF_PERSON {
        (0..world.people.all.len()).for_each(|person| world.write(person));
        world.run_for(1_000)?;
    }
    world.run_until(RECOVERY_MS_MAX, World::check_people)?;
    world.run_for(FLUSH_INTERVAL_MS + 3_000)?;
    let stored: Vec<f64> =
        stored_bytes(&mut world).iter().zip(before).map(|(after, before)| (after - before) as f64).collect();
    let total: f64 = stored.iter().sum();

    for node in &mut world.nodes {
        node.link_bytes = 0;
        node.engine_calls = 0;
    }
    world.run_for(IDLE_MS)?;
    world.check_links()?;
    let is_edge = |node: &Node| node.is_edge;
    let is_core = |node: &Node| !node.is_edge && !node.is_gateway();
    Ok(Counts {
        shape,
        edge_links: most_links(&world, is_edge),
        core_links: most_links(&world, is_core),
        gateway_links: most_links(&world, Node::is_gateway),
        idle_core_calls: idle_rate(&world, is_core, |node| node.engine_calls),
        idle_core_bytes: idle_rate(&world, is_core, |node| node.link_bytes),
        idle_edge_bytes: idle_rate(&world, is_edge, |node| node.link_bytes),
        idle_gateway_bytes: idle_rate(&world, Node::is_gateway, |node| node.link_bytes),
        message_bytes: total / world.people.acknowledged.len() as f64,
        busiest_cell: stored.iter().copied().fold(0.0, f64::max) * stored.len() as f64 / total,
    })
}

/// Returns the bytes that each cell has written to logs and runs.
fn stored_bytes(world: &mut World) -> Vec<u64> {
    let mut bytes = vec![0; usize::from(world.shape.cells())];
    for node in &mut world.nodes {
        let cell = usize::from(node.topology.own().0);
        if let Some(statistics) = node.core().map(|core| core.worker.statistics()) {
            bytes[cell] += statistics.chunk_bytes + statistics.run_bytes;
        }
    }
    bytes
}

fn most_links(world: &World, is_counted: impl Fn(&Node) -> bool) -> usize {
    let mut links = vec![0; world.nodes.len()];
    for socket in world.network.sockets.iter().filter(|socket| socket.is_open) {
        links[socket.node] += 1;
    }
    world
        .nodes
        .iter()
        .zip(links)
        .filter(|(node, _)| is_counted(node))
        .map(|(_, links)| links)
        .max()
        .unwrap_or(0)
}

fn idle_rate(world: &World, is_counted: impl Fn(&Node) -> bool, count: impl Fn(&Node) -> u64) -> f64 {
    let counts: Vec<u64> = world.nodes.iter().filter(|node| is_counted(node)).map(count).collect();
    counts.iter().sum::<u64>() as f64 / counts.len() as f64 * 1_000.0 / IDLE_MS as f64
}

impl Counts {
    /// Returns the bounds that these counts exceed, in relation to those of a `small` deployment with fewer regions.
    #[must_use]
    pub fn exceeded(&self, small: &Self) -> Vec<&'static str> {
        let cores_of_region = usize::from(self.shape.cells_of_region * self.shape.cores_of_cell);
        let added_cells = usize::from(self.shape.cells() - small.shape.cells());
        let bounds = [
            (
                self.edge_links == cores_of_region + 1 && small.edge_links == self.edge_links,
                "links of an edge",
            ),
            (self.core_links <= small.core_links, "links of a core"),
            (self.gateway_links <= small.gateway_links + 8 * added_cells, "links of a gateway"),
            (self.idle_core_calls <= 1.1 * small.idle_core_calls, "calls of an idle core"),
            (self.idle_core_bytes <= 1.1 * small.idle_core_bytes, "bytes of an idle core"),
            (self.idle_edge_bytes <= 1.1 * small.idle_edge_bytes, "bytes of an idle edge"),
            (self.message_bytes <= 1.3 * small.message_bytes, "bytes of a message"),
            (self.busiest_cell <= 1.2, "bytes of the busiest cell"),
        ];
        bounds.into_iter().filter(|(holds, _)| !holds).map(|(_, name)| name).collect()
    }
}

impl fmt::Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{} regions:", self.shape.regions)?;
        writeln!(
            f,
            "  links: edge {}, core {}, gateway {}",
            self.edge_links, self.core_links, self.gateway_links
        )?;
        writeln!(f, "  engine calls of an idle core in a second: {:.2}", self.idle_core_calls)?;
        writeln!(
            f,
            "  idle bytes in a second: edge {:.0}, core {:.0}, gateway {:.0}",
            self.idle_edge_bytes, self.idle_core_bytes, self.idle_gateway_bytes
        )?;
        write!(
            f,
            "  stored bytes of a message: {:.0}; busiest cell: {:.2} times the mean",
            self.message_bytes, self.busiest_cell
        )
    }
}
