//! The connections of this process to the other nodes of its cluster.

use std::net::TcpListener;
use std::sync::{Arc, OnceLock, Weak};

use anyhow::{Context, Result};
use iris_core::{Core, CoreClock, Member};
use iris_edge::{EdgeLink, FailureHandler};
use iris_peer::{CoreListener, CoreListenerConfig, CoreSender, EdgeLinks, Node};
use iris_server_files::random;
use iris_types::limits::HEARTBEAT_MS;
use iris_worker::{ClusterId, MemberConfig, member_index};

use crate::config::Config;
use crate::credentials::Credentials;
use crate::storage::Storage;

/// This process as a node of a cluster, before its core and its edge have started.
pub(super) struct ClusterNode {
    node: Node,
    /// Socket at which a core listens for other nodes, and the address at which they reach it. `None` for an edge.
    socket: Option<(TcpListener, String)>,
    /// Addresses of the cores from `cores` in `[cluster]`, which the edge contacts first.
    cores: Vec<String>,
    /// The core of this process, set once it has started. It is notified when another core refuses a connection.
    core: Arc<OnceLock<Weak<Core>>>,
}

/// The connections to other nodes. A server without `[cluster]` has none.
#[derive(Default)]
pub(super) struct Links {
    /// Listener on which this process's core accepts other nodes, and the address that it advertises to them. `None`
    /// without a core, or outside a cluster.
    pub(super) listener: Option<(CoreListener, String)>,
    /// Links from this process's edge to all cores, including the core of this process. `None` without an edge, or
    /// outside a cluster.
    pub(super) edge: Option<Arc<EdgeLinks>>,
}

impl ClusterNode {
    /// Prepares this process as a node of a cluster. If it runs a core, binds the socket for other nodes. Returns
    /// `None` if the configuration has no `[cluster]`.
    pub(super) fn open(
        config: &Config,
        credentials: &Credentials,
        (clock, on_failure): (CoreClock, FailureHandler),
    ) -> Result<Option<Self>> {
        let (Some(cluster), Some(identity)) = (&config.cluster, credentials.identity()) else {
            return Ok(None);
        };
        let bind = |address| {
            let socket = TcpListener::bind(address)
                .with_context(|| format!("cannot listen on {address} (cluster.listen)"))?;
            let advertised = cluster.advertise.clone().unwrap_or(socket.local_addr()?.to_string());
            anyhow::Ok((socket, advertised))
        };
        let socket = cluster.listen.filter(|_| config.role.has_core()).map(bind).transpose()?;
        let node = Node { identity, process: *random::<16>()?, cluster: Arc::default(), clock, on_failure };
        Ok(Some(Self { node, socket, cores: cluster.cores.clone(), core: Arc::default() }))
    }

    /// Records the cluster to which the data of this process's core belong. Nodes of other clusters are refused.
    pub(super) fn set_cluster(&self, cluster: ClusterId) {
        self.node.cluster.get_or_init(|| cluster.0);
    }

    /// Returns the settings with which this process's core joins the cluster. Returns `None` if the process has no
    /// core, or if its data are on files, which no other core can share.
    pub(super) fn member(&self, config: &Config, storage: &Storage) -> Result<Option<Member>> {
        let (Some(cluster), Some((_, address)), true) = (&config.cluster, &self.socket, config.is_member())
        else {
            return Ok(None);
        };
        let index = member_index(&storage.engine(), &cluster.node).context("cannot join the cluster")?;
        let core = Arc::clone(&self.core);
        let on_refused = move |address: &str| {
            core.get().and_then(Weak::upgrade).iter().for_each(|core| core.refused_by(address));
        };
        let sender = CoreSender::start(self.node.clone(), Arc::new(on_refused))?;
        let (name, address) = (cluster.node.clone(), address.clone());
        let config = MemberConfig { name, address, weight: cluster.weight, heartbeat_ms: HEARTBEAT_MS };
        Ok(Some(Member {
            index,
            config,
            send: Arc::new(move |address, packet| sender.send(address, packet)),
        }))
    }

    /// Starts the core's listener for other nodes, and the edge's links to all cores. `inboxes` are the queues of the
    /// edge's event loops, and empty if the process has no edge.
    pub(super) fn link(self, core: Option<&Arc<Core>>, inboxes: Vec<Arc<dyn EdgeLink>>) -> Result<Links> {
        let Self { node, socket, mut cores, core: started } = self;
        let mut links = Links::default();
        if let Some((core, (socket, advertised))) = core.zip(socket) {
            started.get_or_init(|| Arc::downgrade(core));
            let receiver = Arc::clone(core);
            let config = CoreListenerConfig {
                node: node.clone(),
                vnodes: core.vnodes(),
                core: Arc::clone(core) as _,
                on_message: Arc::new(move |packet| receiver.receive_packet(packet)),
            };
            cores.push(advertised.clone());
            links.listener = Some((CoreListener::start(socket, config)?, advertised));
        }
        if !inboxes.is_empty() {
            links.edge = Some(Arc::new(EdgeLinks::start(node, cores, inboxes)?));
        }
        Ok(links)
    }
}
