//! Connections between the nodes of a cluster: TCP, mutual TLS 1.3, and threads around the state machines of
//! `iris-link`. This crate decides nothing about messages or owners.
//!
//! - [`Node`]: this process, with the [`Identity`] that its certificate proves. [`NodeNames`]: the names in it.
//! - [`EdgeLinks`]: the links of an edge to all cores of a cell. [`CellLinks`]: those to all cells.
//! - [`CoreListener`]: accepts the connections of edges and of other cores.
//! - [`CoreSender`]: sends messages from one core to others.
//! - [`Gateway`]: the links of a core to other cells, also for other nodes. [`RegionalNode`]: a node among several cells.
//! - [`ask`]: puts one question to another core. [`exchange_reports`]: the same for health reports, from any node.
//! - [`JoinConnection`]: asks a core for a certificate, also from a machine that has none yet.
//! - [`Versions`]: the versions of this node and of the connected ones.
//!
//! Links, listener, sender and gateway have threads of their own, which end when the value is dropped.

#![forbid(unsafe_code)]

mod cell_links;
mod connection;
mod core_listener;
mod core_sender;
mod edge_links;
mod gateways;
mod handshakes;
mod identity;
mod join;
mod link_queue;
mod names;
mod node;
mod question;
mod question_listener;
mod versions;

pub use cell_links::CellLinks;
pub use core_listener::{CoreListener, CoreListenerConfig};
pub use core_sender::CoreSender;
pub use edge_links::{EdgeLinks, LinkStatus};
pub use gateways::{Gateway, RegionalNode};
pub use handshakes::to_evict;
pub use identity::{ALPN_OF_CORES, ALPN_OF_EDGES, Identity, IdentityError};
pub use iris_link::gateways::{ListedCell, Peer, Topology};
pub use join::{AuthorityCheck, JoinConnection, JoinError, JoinHandler, answer_join};
pub use names::{NodeNames, NodeRole};
pub use node::Node;
pub use question::{QuestionHandler, Reply, ReportHandler, ask, exchange_reports};
pub use question_listener::QuestionListener;
pub use versions::{LinkedNode, Versions};
