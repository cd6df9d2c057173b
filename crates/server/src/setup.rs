//! The steps that make a machine a server, or a node of a cluster: its files, and its services.

pub mod cluster;
pub mod database_url;
pub mod files;
pub mod first_joins;
pub mod join;
pub mod moving;
pub mod patroni;
pub mod service;
