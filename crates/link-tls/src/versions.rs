//! The version of this process and the format of its data, and the versions of the nodes that are connected to it.
//!
//! The version of another node is known only as long as its connection lasts. So nothing can be out of date after a node
//! was upgraded or taken back.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Mutex;

use iris_link::LinkError;
use iris_link::frame::hello::{Build, Hello};
use iris_types::Format;

use crate::names::NodeRole;
use crate::node::lock;

/// Versions as one process knows them. All its connections share this value.
#[derive(Debug)]
pub struct Versions {
    pub(crate) build: Build,
    /// Format that other nodes have to know. It stays [`Format::FIRST`] in a process without data.
    required: Mutex<Format>,
    linked: Mutex<Linked>,
}

/// Nodes that have greeted a listener of this process, each under a number of its own.
#[derive(Debug, Default)]
struct Linked {
    nodes: BTreeMap<u64, LinkedNode>,
    last_number: u64,
}

/// An edge or a core that is connected to a listener of this process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkedNode {
    /// Name in the node's certificate.
    pub name: String,
    pub role: NodeRole,
    /// Address from which the connection comes.
    pub address: SocketAddr,
    /// The node's program. `None` for release 0.2.
    pub build: Option<Build>,
    /// Newest format that the node knows.
    pub newest: Format,
}

/// Entry of one connection in the list of linked nodes. It is removed when this value is dropped.
pub(crate) struct Listing<'a> {
    versions: &'a Versions,
    number: u64,
}

impl Versions {
    /// Returns the state of a process that runs `build` and accepts nodes of all versions.
    #[must_use]
    pub fn new(build: Build) -> Self {
        Self { build, required: Mutex::new(Format::FIRST), linked: Mutex::default() }
    }

    /// Refuses nodes that do not know `format` from now on. Their open connections end before anything more is sent.
    pub fn require(&self, format: Format) {
        let mut required = lock(&self.required);
        *required = format.max(*required);
    }

    /// Returns a node for each connection to the listeners of this process.
    #[must_use]
    pub fn linked(&self) -> Vec<LinkedNode> {
        lock(&self.linked).nodes.values().cloned().collect()
    }

    pub(crate) fn required(&self) -> Format {
        *lock(&self.required)
    }

    /// Fails if the other end of a connection has greeted with `hello`, and does not know the required format.
    pub(crate) fn check(&self, hello: Option<&Hello>) -> Result<(), LinkError> {
        hello.map_or(Ok(()), |hello| hello.check_versions(self.required()))
    }

    pub(crate) fn list(&self, node: LinkedNode) -> Listing<'_> {
        let mut linked = lock(&self.linked);
        linked.last_number += 1;
        let number = linked.last_number;
        linked.nodes.insert(number, node);
        Listing { versions: self, number }
    }
}

impl Drop for Listing<'_> {
    fn drop(&mut self) {
        lock(&self.versions.linked).nodes.remove(&self.number);
    }
}
