//! The names in the certificate of a node. They say to which cluster it belongs, and which roles it may have.
//!
//! ```text
//! NODE.node.CLUSTER.iris.internal    its own name
//! edge.CLUSTER.iris.internal         it may be an edge
//! core.CLUSTER.iris.internal         it may be a core
//! ```
//!
//! No name server knows them. Nodes are found by their addresses, which certificates do not contain.

use std::fmt;

use x509_parser::extensions::GeneralName;

const DOMAIN: &str = ".iris.internal";
/// Greatest number of bytes in a part of a DNS name between two dots.
const LABEL_BYTES_MAX: usize = 63; // layout

/// Role in which a node takes part in a connection: as an edge or as a core.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeRole {
    Edge,
    Core,
}

impl fmt::Display for NodeRole {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Edge => "edge",
            Self::Core => "core",
        })
    }
}

/// The cluster, node name and roles that the DNS names in a node's certificate state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeNames {
    /// Id of the cluster, as it appears in the DNS names of the certificate.
    pub cluster: String,
    pub node: String,
    pub roles: Vec<NodeRole>,
}

impl NodeNames {
    /// Reads the names of a certificate in DER form, without checking its signature. Returns `None` if it is not the
    /// certificate of a node.
    #[must_use]
    pub fn of_certificate(certificate: &[u8]) -> Option<Self> {
        let (_, certificate) = x509_parser::parse_x509_certificate(certificate).ok()?;
        let all = &certificate.subject_alternative_name().ok()??.value.general_names;
        let names = || {
            all.iter()
                .filter_map(|name| if let GeneralName::DNSName(name) = name { Some(*name) } else { None })
        };
        let (node, cluster) = names().find_map(|name| name.strip_suffix(DOMAIN)?.split_once(".node."))?;
        let mut own = Self { cluster: cluster.to_owned(), node: node.to_owned(), roles: Vec::new() };
        let roles = [NodeRole::Edge, NodeRole::Core].into_iter();
        own.roles = roles.filter(|role| names().any(|name| name == own.of_role(*role))).collect();
        (Self::is_valid(node) && Self::is_valid(cluster)).then_some(own)
    }

    /// Returns `true` if a node or a cluster can have this name: 1 to 63 lower-case letters, digits and hyphens, with
    /// no hyphen at either end.
    #[must_use]
    pub fn is_valid(name: &str) -> bool {
        (1..=LABEL_BYTES_MAX).contains(&name.len())
            && name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
            && name.trim_matches('-') == name
    }

    /// Returns the DNS names to put into this node's certificate: one for the node itself, and one for each of its
    /// roles.
    #[must_use]
    pub fn dns_names(&self) -> Vec<String> {
        let own = format!("{}.node.{}{DOMAIN}", self.node, self.cluster);
        std::iter::once(own).chain(self.roles.iter().map(|role| self.of_role(*role))).collect()
    }

    /// Returns the DNS name shared by all nodes of this cluster that may have `role`, for example
    /// `core.CLUSTER.iris.internal`.
    #[must_use]
    pub fn of_role(&self, role: NodeRole) -> String {
        format!("{role}.{}{DOMAIN}", self.cluster)
    }
}
