//! Regions whose edges and cores are processes of their own, and reach each other through gateways.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

use std::collections::{BTreeMap, BTreeSet};
use std::net::{Ipv4Addr, SocketAddrV4};
use std::path::Path;
use std::sync::Arc;

use iris_link_tls::{ListedCell, Peer, Topology};
use iris_testkit::postgres::{PostgresServer, wait_for};
use iris_types::placement::{Cells, VnodeCount};
use iris_types::{CellId, UserId};

use crate::support::cluster::Node;
use crate::support::regions::Deployment;
use crate::support::{Chat, iris, run};

/// Regions with one cell each, whose databases are in one PostgreSQL server.
struct Regions {
    nodes: Vec<Machine>,
    listed: Arc<[ListedCell]>,
    cores: Vec<Peer>,
    deployment: Deployment,
    database: PostgresServer,
}

struct Machine {
    node: Node,
    name: String,
    cell: CellId,
    /// Address of a core.
    address: Option<String>,
}

/// The numbers of a region's cores, of those among them that are gateways, and of its edges.
#[derive(Clone, Copy)]
struct Size {
    cores: u16,
    gateways: u16,
    edges: u16,
}

impl Regions {
    /// Writes the files of all nodes. Each has a certificate for its own role alone.
    fn new(directory: &Path, sizes: &[Size]) -> Self {
        let deployment = Deployment::new(directory);
        let database = PostgresServer::start("max_connections = 400\n");
        let address =
            |cell: u16, core: u16| format!("{}:{}", deployment.secrets.proxy, 12_000 + 10 * cell + core);
        let listed = (0..).zip(sizes).map(|(cell, size)| ListedCell {
            region: format!("r{cell}"),
            gateways: (0..size.gateways).map(|core| address(cell, core)).collect(),
        });
        let mut regions =
            Self { nodes: Vec::new(), listed: listed.collect(), cores: Vec::new(), database, deployment };
        for (cell, size) in (0..).zip(sizes) {
            regions.database.query(&format!("CREATE DATABASE r{cell}"));
            for core in 0..size.cores {
                let address = format!("{}:{}", regions.deployment.secrets.proxy, 12_000 + 10 * cell + core);
                regions.cores.push(Peer { cell: CellId(cell), address: address.clone() });
                regions.add(format!("r{cell}-core-{core}"), cell, Some(address));
            }
            (0..size.edges).for_each(|edge| regions.add(format!("r{cell}-edge-{edge}"), cell, None));
        }
        regions
    }

    fn add(&mut self, name: String, cell: u16, address: Option<String>) {
        let own = match &address {
            Some(address) => format!(
                "listen = {address:?}\n[storage]\nmaster_key_file = \"master.key\"\n[storage.postgres]\nservers = [{:?}]\n\
                 database = \"r{cell}\"\nuser = \"postgres\"\nsingle_database = true\n",
                self.database.socket()
            ),
            None => "[server]\nlisten = \"127.0.0.1:0\"\nevent_loops = 1\n\
                     [tls]\ncertificate_file = \"server.pem\"\nkey_file = \"server.key\"\n"
                .to_owned(),
        };
        let entry = |cell: &ListedCell| {
            format!("[[regions]]\nname = {:?}\ncores = {:?}\n", cell.region, cell.gateways)
        };
        let text = format!(
            "[tokens]\nsecret_file = \"tokens.secret\"\naccept_unbound = true\n[worker]\nvnodes = 8\n\
             [admin]\nlisten = \"127.0.0.1:0\"\nsocket = \"admin.sock\"\n{}\
             [cluster]\nnode = {name:?}\nregion = \"r{cell}\"\nca_file = \"cluster-ca.pem\"\n\
             certificate_file = \"node.pem\"\nkey_file = \"node.key\"\n{own}",
            self.listed.iter().map(entry).collect::<String>()
        );
        let node = self.deployment.node_as(&name, if address.is_some() { "core" } else { "edge" }, text);
        self.nodes.push(Machine { node, name, cell: CellId(cell), address });
    }

    /// Starts all cores, and then all edges, a few at a time.
    fn start(&mut self) {
        let (mut cores, mut edges): (Vec<_>, Vec<_>) =
            self.nodes.iter_mut().partition(|machine| machine.address.is_some());
        for some in cores.chunks_mut(4).chain(edges.chunks_mut(4)) {
            some.iter_mut().for_each(|machine| machine.node.launch());
            some.iter_mut().for_each(|machine| machine.node.wait_until_ready());
        }
    }

    fn node(&mut self, name: &str) -> &mut Node {
        &mut self.nodes.iter_mut().find(|machine| machine.name == name).unwrap().node
    }

    /// Returns a name that begins with `prefix`, of a user who is at home in the region with this number.
    fn user_in(&self, region: u16, prefix: &str) -> String {
        let cells =
            Cells::new(CellId(region), self.listed.len() as u16, VnodeCount::new(1).unwrap()).unwrap();
        let mut names = (0..).map(|number| format!("{prefix}{number}"));
        names.find(|name| cells.other_of_user(&UserId::new(name).unwrap()).is_none()).unwrap()
    }

    fn chat(&mut self, user: &str, edge: &str) -> Chat {
        let address = self.node(edge).addresses[0];
        self.deployment.secrets.plain_chat_at(address, user)
    }

    /// Returns the addresses to which a node has to link, each as often as it has links. Links within a cell that only carry packets
    /// are left out, because they open with their first packet.
    fn planned(&self, machine: &Machine) -> Vec<String> {
        let topology = Topology::new(
            Arc::clone(&self.listed),
            machine.cell,
            &machine.name,
            machine.address.iter().cloned().collect(),
        );
        let links = match machine.address {
            Some(_) => topology.links_of_core(&self.cores, false),
            None => topology.links_of_edge(&self.cores),
        };
        links.into_iter().map(|(_, peer)| peer.address).collect()
    }

    /// Waits until the sockets of each node are those of its topology. Returns their number for each node. Fails at once if a node
    /// that is no gateway has a socket to another region.
    fn wait_for_planned_sockets(&self) -> Vec<usize> {
        let mut counts = Vec::new();
        for machine in &self.nodes {
            let cell_of = |address: &String| {
                self.cores.iter().find(|core| core.address == *address).map(|core| core.cell)
            };
            let is_gateway = machine
                .address
                .as_ref()
                .is_some_and(|own| self.listed[usize::from(machine.cell.0)].gateways.contains(own));
            let is_member = |address: &String| {
                machine.address.as_ref().is_some_and(|own| own != address)
                    && cell_of(address) == Some(machine.cell)
            };
            let planned = tally(self.planned(machine));
            let mut before = BTreeMap::new();
            wait_for(|| {
                let mut now = connections(machine.node.pid());
                now.retain(|_, address| cell_of(address).is_some());
                assert!(
                    is_gateway || now.values().all(|address| cell_of(address) == Some(machine.cell)),
                    "{}: {now:?}",
                    machine.name
                );
                // Exchanges of health reports come and go.
                let lasting = now.iter().filter(|(inode, _)| before.contains_key(*inode));
                let found = tally(lasting.map(|(_, address)| address.clone()).collect());
                before = now;
                let is_planned = |address: &String| {
                    let [found, planned] =
                        [&found, &planned].map(|tally| tally.get(address).copied().unwrap_or(0));
                    found == planned || is_member(address) && found == planned + 1
                };
                let is_equal = found.keys().chain(planned.keys()).all(is_planned);
                if is_equal {
                    Ok(())
                } else {
                    Err(format!("{} has {found:?} instead of {planned:?}", machine.name))
                }
            });
            counts.push(planned.values().sum());
        }
        counts
    }
}

fn tally(addresses: Vec<String>) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    addresses.into_iter().for_each(|address| *counts.entry(address).or_default() += 1);
    counts
}

/// Returns the remote address of each established TCP connection of a process, by the inode of its socket.
fn connections(pid: u32) -> BTreeMap<String, String> {
    let files = std::fs::read_dir(format!("/proc/{pid}/fd"))
        .unwrap()
        .filter_map(|file| std::fs::read_link(file.ok()?.path()).ok());
    let inodes: BTreeSet<String> = files
        .filter_map(|target| Some(target.to_str()?.strip_prefix("socket:[")?.strip_suffix(']')?.to_owned()))
        .collect();
    let table = std::fs::read_to_string("/proc/net/tcp").unwrap();
    let connection = |line: &str| {
        let [_, _, remote, "01", _, _, _, _, _, inode, ..] = line.split_whitespace().collect::<Vec<_>>()[..]
        else {
            return None;
        };
        let (ip, port) = remote.split_once(':').filter(|_| inodes.contains(inode))?;
        let ip = Ipv4Addr::from(u32::from_str_radix(ip, 16).ok()?.to_ne_bytes());
        Some((inode.to_owned(), SocketAddrV4::new(ip, u16::from_str_radix(port, 16).ok()?).to_string()))
    };
    table.lines().filter_map(connection).collect()
}

/// Sends a message in each direction, and waits for both.
fn exchange(names: &[String; 2], [one, other]: &mut [Chat; 2], text: &str) {
    one.send(&names[1], &format!("{text}?"));
    other.wait_for_text(&format!("{text}?"));
    other.send(&names[0], &format!("{text}!"));
    one.wait_for_text(&format!("{text}!"));
}

#[test]
fn people_abroad_chat_through_gateways_outlast_the_death_of_one_and_are_revoked() {
    let folder = tempfile::tempdir().unwrap();
    let sizes = [Size { cores: 3, gateways: 2, edges: 1 }, Size { cores: 1, gateways: 1, edges: 1 }];
    let mut regions = Regions::new(folder.path(), &sizes);
    regions.start();
    let names = [regions.user_in(0, "anna"), regions.user_in(1, "bert")];
    let mut chats = [regions.chat(&names[0], "r1-edge-0"), regions.chat(&names[1], "r0-edge-0")];
    exchange(&names, &mut chats, "hello");
    assert_eq!(regions.wait_for_planned_sockets(), [5, 5, 1, 4, 3, 2]);

    // It is the partner of the other region's only gateway.
    regions.node("r0-core-0").kill();
    exchange(&names, &mut chats, "still there");
    assert_eq!(chats.each_ref().map(Chat::texts), [["hello!", "still there!"], ["hello?", "still there?"]]);
    assert!(chats.iter().flat_map(|chat| &chat.seen).all(|event| event.get("disconnected").is_none()));

    let configuration = regions.node("r0-core-2").file("iris.toml");
    let (code, _, errors) = run(iris()
        .args(["admin", "revoke", "--user", &names[0], "--device", "d", "--config"])
        .arg(configuration));
    assert_eq!(code, Some(0), "{errors}");
    assert_eq!(chats[0].wait_for("error")["name"], "device_revoked");
}

mod long {
    use super::*;

    #[test]
    fn core_that_is_listed_under_another_address_works_as_a_gateway() {
        let folder = tempfile::tempdir().unwrap();
        let mut regions = Regions::new(folder.path(), &[Size { cores: 1, gateways: 1, edges: 1 }; 2]);
        for Machine { node, .. } in &mut regions.nodes {
            // A leading zero makes the same port another text, as a DNS name would.
            node.configuration =
                node.configuration.replace(":12000\"]", ":012000\"]").replace(":12010\"]", ":012010\"]");
        }
        regions.start();
        let names = [regions.user_in(0, "anna"), regions.user_in(1, "bert")];
        let mut chats = [regions.chat(&names[0], "r1-edge-0"), regions.chat(&names[1], "r0-edge-0")];
        exchange(&names, &mut chats, "hello");
    }

    /// Checks that an edge has two sockets, and a core two for each other region and one to itself.
    fn check_sockets(count: u16) {
        let folder = tempfile::tempdir().unwrap();
        let mut regions =
            Regions::new(folder.path(), &vec![Size { cores: 1, gateways: 1, edges: 4 }; count.into()]);
        regions.start();
        let last = count - 1;
        let names = [regions.user_in(0, "anna"), regions.user_in(last, "bert")];
        let mut chats =
            [regions.chat(&names[0], &format!("r{last}-edge-3")), regions.chat(&names[1], "r0-edge-0")];
        exchange(&names, &mut chats, "hello");
        let count = usize::from(count);
        assert_eq!(regions.wait_for_planned_sockets(), [2 * count - 1, 2, 2, 2, 2].repeat(count));
    }

    #[test]
    fn sockets_of_2_and_of_5_regions_are_those_of_the_topology() {
        check_sockets(2);
        check_sockets(5);
    }

    #[test]
    #[ignore = "its 100 processes need a machine to themselves"]
    fn sockets_of_20_regions_are_those_of_the_topology() {
        check_sockets(20);
    }
}
