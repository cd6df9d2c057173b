//! The link between edge and core: its messages, and how they travel between processes.
//!
//! In one process the link consists of bounded queues. Between processes, the state machines of this crate turn its
//! messages into bytes and back. They get the time as an argument, and know neither sockets nor encryption, which are in
//! `iris-link-tls`.
//!
//! - [`link`]: messages between edge and core.
//! - [`Routes`]: the owner of each vnode as an edge knows it, and the requests that have no answer yet.
//! - [`submit_to_cells`]: the choice among the routes to several cells.
//! - [`EdgeEnd`], [`CoreEnd`]: the two ends of a link between processes.
//! - [`gateways`]: the links between regions, and the choice among them.
//! - [`SharedWindows`]: the credit that all edges of a core share.
//! - [`BetweenCores`]: a connection between two cores.
//! - [`HeldPackets`], [`Generations`]: the rules for packets between cells, with which a cell can go on with a copy.
//! - [`LossDetector`]: the rule by which a cell is declared lost without an operator.
//! - [`overload`]: the request queues of a worker, and the level of overload.
//! - [`frame`]: messages as bytes.
//! - [`EdgeQueue`]: a bounded queue of messages that wait for an edge.

#![forbid(unsafe_code)]

mod between_cores;
mod cells;
mod core_end;
mod edge_end;
mod edge_queue;
mod edge_sessions;
pub mod frame;
pub mod gateways;
mod generations;
mod held_packets;
pub mod link;
mod loss_detector;
pub mod overload;
mod peer_connection;
mod routes;
mod window;

pub use between_cores::BetweenCores;
pub use cells::{WithRoutes, submit_to_cells};
pub use core_end::CoreEnd;
pub use edge_end::EdgeEnd;
pub use edge_queue::EdgeQueue;
pub use generations::Generations;
pub use held_packets::{CopyProgress, HeldPackets, Question};
pub use link::{
    ACCOUNT_REQUEST, AccountBytes, CoreLink, EdgeLink, LinkedCore, RestartedVnodes, Routed, ToCore, ToEdge,
};
pub use loss_detector::{Abstention, LossDetector, Observation, Verdict};
pub use peer_connection::LinkError;
pub use routes::{LinkId, Routes};
pub use window::{SharedWindows, Window};
