//! Certificates and keys: those that a server presents, their renewal, and the authority of a cluster's nodes.

pub mod certificate;
pub mod cluster_authority;
pub mod credentials;
pub(crate) mod node_certificate;
pub(crate) mod renewal;
pub mod token_secrets;
