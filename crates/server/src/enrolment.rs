//! The ways in which the nodes of a cluster get certificates and secrets from its cores.
//!
//! | the sender shows | it gets |
//! |---|---|
//! | a join token | once: a certificate for the token's name and role, and the configuration and secrets of that role |
//! | the certificate of a node | a new certificate with the same name and roles |
//! | the certificate of an edge | also the certificate for clients |
//! | the shared secret of edges | a certificate of an edge, and nothing else |
//!
//! A removed name gets nothing. No private key of a node leaves its machine.

pub(crate) mod client;
pub(crate) mod messages;
pub(crate) mod node_files;
pub(crate) mod node_renewal;
pub(crate) mod open_tokens;
pub(crate) mod postgresql_version;
pub(crate) mod removed;
pub(crate) mod service;
pub mod token;
pub(crate) mod watch;
