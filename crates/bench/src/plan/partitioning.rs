//! Compares four ways to spread keys over nodes: how even the shares are, and how many keys move when nodes change.

use iris_types::placement::{jump_hash, name_hash};

use super::text::{row, table, whole};

const KEYS: usize = 100_000;
/// Points of each node on the ring.
const RING_POINTS: u32 = 150;
/// The node that leaves is the fourth. Only the last one could leave without renumbering the others.
const LEAVING: u32 = 3;

/// Returns the node of each key, which is one of `nodes`.
type Algorithm = fn(keys: &[u64], nodes: &[u32]) -> Vec<u32>;

const ALGORITHMS: [(&str, Algorithm); 4] =
    [("modulo", modulo), ("ring", ring), ("jump", jump), ("rendezvous", rendezvous)];

/// Returns the comparison for `count` nodes, which are at least four.
pub(super) fn comparison(count: u32) -> String {
    let keys: Vec<u64> = (0..KEYS).map(|number| name_hash(format!("user-{number}").as_bytes())).collect();
    let nodes: Vec<u32> = (0..count).collect();
    let joined: Vec<u32> = (0..=count).collect();
    let left: Vec<u32> = (0..count).filter(|node| *node != LEAVING).collect();
    let percent = |share: f64| format!("{:.1} %", share * 100.0);
    let mut rows = vec![row(["", "fullest node / mean", "move if one joins", "move if the fourth leaves"])];
    for (name, place) in ALGORITHMS {
        let before = place(&keys, &nodes);
        let moved = |nodes: &[u32]| percent(share_moved(&before, &place(&keys, nodes)));
        rows.push(row([name, &format!("{:.2}", imbalance(&before, count)), &moved(&joined), &moved(&left)]));
    }
    let count = f64::from(count);
    rows.push(row(["best possible", "1.00", &percent(1.0 / (count + 1.0)), &percent(1.0 / count)]));
    format!(
        "{} users on {count} nodes\n{}\
         Iris places users on vnodes by jump hash, because vnodes never leave, and vnodes on cores by rendezvous\n\
         hashing, because any core may leave. This is no setting, because stored data depend on it.\n",
        whole(KEYS as f64),
        table(&rows)
    )
}

fn modulo(keys: &[u64], nodes: &[u32]) -> Vec<u32> {
    keys.iter().map(|key| nodes[(key % nodes.len() as u64) as usize]).collect()
}

/// Gives each key to the node of the next point on a ring.
fn ring(keys: &[u64], nodes: &[u32]) -> Vec<u32> {
    let mut points = Vec::new();
    for node in nodes {
        for point in 0..RING_POINTS {
            points.push((name_hash(format!("node-{node}-{point}").as_bytes()), *node));
        }
    }
    points.sort_unstable();
    let next_point = |key: &u64| points.partition_point(|(place, _)| place < key) % points.len();
    keys.iter().map(|key| points[next_point(key)].1).collect()
}

fn jump(keys: &[u64], nodes: &[u32]) -> Vec<u32> {
    keys.iter().map(|key| nodes[jump_hash(*key, nodes.len() as u32) as usize]).collect()
}

/// Gives each key to the node with the highest hash of key and node.
fn rendezvous(keys: &[u64], nodes: &[u32]) -> Vec<u32> {
    let named: Vec<(u64, u32)> = nodes.iter().map(|node| (name_hash(&node.to_be_bytes()), *node)).collect();
    let winner = |key: &u64| {
        let best = named.iter().max_by_key(|(hash, _)| name_hash(&(key ^ hash).to_be_bytes()));
        best.map_or(0, |(_, node)| *node)
    };
    keys.iter().map(winner).collect()
}

/// Returns the ratio of the keys of the fullest node to the mean.
fn imbalance(placed: &[u32], count: u32) -> f64 {
    let mut keys_of_node = vec![0_u32; count as usize];
    for node in placed {
        keys_of_node[*node as usize] += 1;
    }
    let most = keys_of_node.into_iter().max().unwrap_or(0);
    f64::from(most) * f64::from(count) / placed.len() as f64
}

fn share_moved(before: &[u32], after: &[u32]) -> f64 {
    before.iter().zip(after).filter(|(one, other)| one != other).count() as f64 / before.len() as f64
}
