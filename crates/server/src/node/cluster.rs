//! The connections of this process to the other nodes of its cluster.
//!
//! Each worker of a core on PostgreSQL is a member of the cluster, with a name, a listener and links of its own. So a
//! vnode moves between two workers of one process exactly as between two machines.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener};
use std::sync::{Arc, OnceLock, Weak};

use anyhow::{Context, Result};
use iris_core_runtime::{Core, Member};
use iris_edge::{CoreLink, EdgeLink, FailureHandler};
use iris_link::Generations;
use iris_link::gateways::{ListedCell, Topology};
use iris_link_tls::{
    CellLinks, CoreListener, CoreListenerConfig, CoreSender, EdgeLinks, Gateway, Node, RegionalNode, Versions,
};
use iris_server_files::{random, wall};
use iris_server_limits::HEARTBEAT_MS;
use iris_types::CellId;
use iris_worker::{Cell, MemberConfig, member_index};

use super::parts::Parts;
use super::process::{Reporter, clock_of_the_core};
use super::regions::Regions;
use crate::config::{Cluster, Config};
use crate::monitoring::health::report_handler;
use crate::monitoring::status::Status;
use crate::storage::Storage;
use crate::tls::credentials::Credentials;
use crate::version::THIS_BUILD;

/// This process as a node of a cluster, before its core and its edge have started.
pub(super) struct ClusterNode {
    node: Node,
    status: Arc<Status>,
    /// One endpoint for each worker of a member, one for a core on files, and none for an edge.
    endpoints: Vec<Endpoint>,
    /// Addresses of the cores in the configuration.
    cores: Vec<String>,
    /// Generations that mark and filter the packets between cores. Set only in a core of a deployment with regions.
    generations: OnceLock<Arc<Generations>>,
    reporter: Reporter,
}

/// A socket at which other nodes reach a worker of this process, or all workers of a core on files.
struct Endpoint {
    /// This node with a process id for this endpoint alone, because an edge keeps only one link for each id.
    node: Node,
    /// Name as a member of the cluster.
    name: String,
    socket: TcpListener,
    /// Address at which other nodes reach `socket`.
    advertised: String,
    /// The core behind this endpoint, once it has started.
    core: Arc<OnceLock<Weak<Core>>>,
}

/// The connections to other nodes. A server without `[cluster]` has none.
#[derive(Default)]
pub(super) struct Links {
    /// This process as a node.
    pub(super) node: Option<Node>,
    /// Listeners of this process's core, each with the address at which other nodes reach it.
    pub(super) listeners: Vec<(CoreListener, String)>,
    /// Links of this process's edge to all cores of its region, its own included.
    pub(super) edge: Option<Arc<EdgeLinks>>,
    /// Way from that edge to the cores of all regions.
    pub(super) to_cores: Option<Arc<dyn CoreLink>>,
    /// Links of this process's core to the other cells.
    pub(super) gateway: Option<Arc<Gateway>>,
}

impl ClusterNode {
    /// Opens the sockets for other nodes. Returns `None` if the configuration has no `[cluster]`.
    pub(super) fn open(
        config: &Config,
        credentials: &Credentials,
        status: &Arc<Status>,
        on_failure: FailureHandler,
        reporter: Reporter,
    ) -> Result<Option<Self>> {
        let (Some(cluster), Some(identity)) = (&config.cluster, credentials.identity()) else {
            return Ok(None);
        };
        let versions = Arc::new(Versions::new(*THIS_BUILD));
        let node = Node {
            identity,
            process: *random::<16>()?,
            cluster: Arc::default(),
            versions,
            clock: clock_of_the_core(),
            on_failure,
        };
        let count = if config.is_member() { config.worker.workers_on_database() } else { 1 };
        let endpoints = match cluster.listen.filter(|_| config.role.has_core()) {
            Some(listen) => (0..count).map(|worker| Endpoint::open(&node, cluster, listen, worker)).collect(),
            None => Ok(Vec::new()),
        }?;
        let status = Arc::clone(status);
        Ok(Some(Self {
            node,
            status,
            endpoints,
            cores: cluster.cores.clone(),
            generations: OnceLock::new(),
            reporter,
        }))
    }

    pub(super) fn node(&self) -> Node {
        self.node.clone()
    }

    /// Records the cluster to which the data of this process's core belong. Nodes of other clusters are refused, and so
    /// are those that do not know the format of the data. Returns the way to the other regions, if there are any.
    pub(super) fn enter_cell(
        &self,
        config: &Config,
        cell: &Cell,
        storage: &Storage,
    ) -> Result<Option<Regions>> {
        self.node.cluster.get_or_init(|| cell.region.unwrap_or(cell.cluster).0);
        self.node.versions.require(cell.format);
        let regions = (cell.cells > 1)
            .then(|| {
                Regions::enter(config, self.among_cells(config)?, &self.status, cell, storage, self.reporter)
            })
            .transpose()?;
        Ok(regions.inspect(|regions| _ = self.generations.set(Arc::clone(&regions.generations))))
    }

    /// Returns this process as a node among the cells of `config`.
    fn among_cells(&self, config: &Config) -> Result<RegionalNode> {
        let own = config.cells().own();
        let mut addresses: Vec<String> =
            self.endpoints.iter().map(|endpoint| endpoint.advertised.clone()).collect();
        // A core on files is the only one of its cell, and so its gateway, under whatever address the others know it.
        let sole = self.endpoints.first().filter(|_| !config.is_member());
        if let Some(endpoint) = sole {
            addresses = vec![endpoint.local_address()?.to_string()];
        }
        let listed = config.all_cells().map(|(cells, region)| ListedCell {
            region: region.region_name().to_owned(),
            gateways: if sole.is_some() && cells.own() == own {
                addresses.clone()
            } else {
                region.cores.clone()
            },
        });
        let listed = listed.collect();
        Ok(RegionalNode {
            node: self.node.clone(),
            topology: Topology::new(listed, own, &self.node.identity.names().node, addresses),
            cell_ids: config.all_cells().map(|(cells, _)| config.id_of_cell(cells.own()).0).collect(),
        })
    }

    /// Returns the settings with which each worker of this process joins the cluster. Returns none if the process has no
    /// core, or if its data are on files, which no other core can share.
    pub(super) fn members(&self, config: &Config, storage: &Storage) -> Result<Vec<Member>> {
        let Some(cluster) = config.cluster.as_ref().filter(|_| config.is_member()) else {
            return Ok(Vec::new());
        };
        self.endpoints
            .iter()
            .map(|endpoint| endpoint.member(cluster.weight, storage, self.generations.get().cloned()))
            .collect()
    }

    /// Lets other nodes reach `parts`, the parts of this process's core in the order of [`Self::members`], and links the
    /// edge to all cores. `inboxes` is empty if there is no edge.
    pub(super) fn link(
        self,
        config: &Config,
        parts: Option<&Parts>,
        inboxes: Vec<Arc<dyn EdgeLink>>,
    ) -> Result<Links> {
        let regional = self.among_cells(config)?;
        let Self { node, status, endpoints, mut cores, generations, .. } = self;
        let gateway =
            parts.and_then(|parts| parts.regions.as_ref()).map(|regions| Arc::clone(&regions.gateway));
        let mut links = Links { node: Some(node.clone()), gateway, ..Links::default() };
        let each = parts.into_iter().flat_map(|parts| parts.all.iter().map(move |core| (core, parts)));
        for (endpoint, (core, parts)) in endpoints.into_iter().zip(each) {
            endpoint.core.get_or_init(|| Arc::downgrade(core));
            let (receiver, generations) = (Arc::clone(core), generations.get().cloned());
            let on_message = move |message| {
                let packet = match &generations {
                    Some(generations) => generations.receive(message),
                    None => Some(message),
                };
                packet.into_iter().for_each(|packet| receiver.receive_packet(packet));
            };
            let listener = CoreListenerConfig {
                node: endpoint.node,
                vnodes: core.vnodes(),
                core: Arc::clone(core) as _,
                on_message: Arc::new(on_message),
                on_question: parts.question_handler(),
                on_report: report_handler(Arc::clone(&status), node.clone()),
            };
            cores.push(endpoint.advertised.clone());
            let listener = CoreListener::start(endpoint.socket, listener)?;
            if let Some(gateway) = &links.gateway {
                listener.serve_as(Arc::clone(gateway));
            }
            links.listeners.push((listener, endpoint.advertised));
        }
        if inboxes.is_empty() {
            return Ok(links);
        }
        if config.regions.is_empty() {
            let edge = Arc::new(EdgeLinks::start(node, cores, inboxes)?);
            return Ok(Links { edge: Some(Arc::clone(&edge)), to_cores: Some(edge), ..links });
        }
        let views: Vec<_> = config.all_cells().map(|(cells, _)| cells).collect();
        let all = CellLinks::start(regional, &views, &cores, &inboxes)?;
        Ok(Links { edge: all.own(), to_cores: Some(Arc::new(all)), ..links })
    }
}

/// Returns `node` as it greets the cores of `cell`: with their id, so that it reaches no others.
pub(super) fn node_in(node: &Node, config: &Config, cell: CellId) -> Node {
    Node { cluster: Arc::new(config.id_of_cell(cell).0.into()), ..node.clone() }
}

impl Endpoint {
    /// Opens the socket of the worker with this number, counted from 0. `first` is the address of worker 0.
    fn open(node: &Node, cluster: &Cluster, first: SocketAddr, worker: u16) -> Result<Self> {
        let listen = SocketAddr::new(first.ip(), port_of(worker, first.port())?);
        let socket = TcpListener::bind(listen)
            .with_context(|| format!("cannot listen on {listen} (cluster.listen)"))?;
        let advertised = match cluster.advertise.as_ref().and_then(|address| address.rsplit_once(':')) {
            Some((host, port)) => format!("{host}:{}", port_of(worker, port.parse()?)?),
            None => socket.local_addr()?.to_string(),
        };
        let name =
            if worker == 0 { cluster.node.clone() } else { format!("{}/{}", cluster.node, worker + 1) };
        let node = Node { process: *random::<16>()?, ..node.clone() };
        Ok(Self { node, name, socket, advertised, core: Arc::default() })
    }

    /// Returns the address at which this process reaches its own socket.
    fn local_address(&self) -> Result<SocketAddr> {
        let mut address = self.socket.local_addr()?;
        match address.ip() {
            IpAddr::V4(ip) if ip.is_unspecified() => address.set_ip(Ipv4Addr::LOCALHOST.into()),
            IpAddr::V6(ip) if ip.is_unspecified() => address.set_ip(Ipv6Addr::LOCALHOST.into()),
            _ => {}
        }
        Ok(address)
    }

    fn member(&self, weight: u8, storage: &Storage, generations: Option<Arc<Generations>>) -> Result<Member> {
        let index = member_index(&storage.engine(), &self.name, wall()).context("cannot join the cluster")?;
        let core = Arc::clone(&self.core);
        let on_refused = move |address: &str| {
            core.get().and_then(Weak::upgrade).iter().for_each(|core| core.refused_by(address));
        };
        let sender = CoreSender::start(self.node.clone(), Arc::new(on_refused))?;
        let (name, address) = (self.name.clone(), self.advertised.clone());
        let config = MemberConfig { name, address, weight, heartbeat_ms: HEARTBEAT_MS };
        let send = move |address: &str, packet| match &generations {
            Some(generations) => sender.send(address, generations.mark(packet)),
            None => sender.send(address, packet),
        };
        Ok(Member { index, config, send: Arc::new(send) })
    }
}

/// Returns the port of a worker: the ports of all workers follow that of the first. Port 0 lets the system choose each.
fn port_of(worker: u16, first: u16) -> Result<u16> {
    let port = if first == 0 { Some(0) } else { first.checked_add(worker) };
    port.with_context(|| {
        format!("each worker needs a port, and {first} in [cluster] leaves too few behind it")
    })
}
