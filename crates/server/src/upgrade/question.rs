//! The questions about an upgrade that cores ask each other, and their answers, as JSON.
//!
//! Cores of different versions exchange these values. So readers ignore unknown fields, and a new field needs a default.

use iris_link::frame::hello::Build;
use iris_link_tls::LinkedNode;
use serde::{Deserialize, Serialize};

/// Version of a node that names none. Only this release does so.
const UNNAMED_VERSION: &str = "0.2";

/// Request that a core describe itself.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Question {
    /// Id with which the nodes of the asked core's region greet. A core with another id refuses.
    pub(super) cluster: Option<[u8; 8]>,
    /// Format to which the core has to raise its data first, if any.
    pub(super) finish: Option<u16>,
}

/// The description of a core, or the reason for which it refuses a question.
pub(super) type Answer = Result<Description, String>;

/// A core, its data, and the other nodes that it knows.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Description {
    pub(super) core: Process,
    /// Format of the data.
    pub(super) format: u16,
    /// Number of regions that the data know.
    pub(super) regions: u16,
    /// SQL of the migrations that the database lacks, if any.
    pub(super) migrations: Option<String>,
    /// The cores that share or have shared the data.
    pub(super) members: Vec<Member>,
    /// Edges and cores, also standby cores, that are connected to this core.
    pub(super) linked: Vec<Process>,
    /// Fingerprint of the master key that the core would read now, if it can.
    #[serde(default)]
    pub(super) master_key: Option<Vec<u8>>,
}

/// A running edge or core.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Process {
    pub(super) name: String,
    /// `edge`, `core`, or `server` outside a cluster.
    pub(super) role: String,
    pub(super) version: String,
    /// Newest format that the node knows.
    pub(super) newest: u16,
    pub(super) address: String,
}

/// A core as the registers of its cluster have it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Member {
    pub(super) name: String,
    pub(super) address: String,
    /// `false` if the core has stopped, or if its heartbeats have.
    pub(super) is_alive: bool,
}

impl Process {
    /// Returns a core that takes no questions.
    pub(super) fn unnamed_core(name: String, address: String) -> Self {
        let version = UNNAMED_VERSION.to_owned();
        Self { name, role: "core".to_owned(), version, newest: iris_types::Format::FIRST.0, address }
    }
}

impl From<LinkedNode> for Process {
    fn from(node: LinkedNode) -> Self {
        Self {
            name: node.name,
            role: node.role.to_string(),
            version: node.build.as_ref().map_or_else(|| UNNAMED_VERSION.to_owned(), Build::to_string),
            newest: node.newest.0,
            // The port of an incoming connection means nothing.
            address: node.address.ip().to_string(),
        }
    }
}
