//! Administration of a server: the operations that `iris admin` and the console share, and the socket of `iris admin`.
//!
//! An [`operation`] reaches accounts through an [`operator::Operator`], which is a core for the shell and an edge for the
//! console. [`messages`] are what crosses the socket, and [`client`] sends them.
//!
//! This crate knows no worker and no store, so that an edge can use it. The server's end of the socket is in `iris-server`.

#![forbid(unsafe_code)]

pub mod addresses;
pub mod api_key;
pub mod audit;
pub mod bots;
pub mod cells;
pub mod client;
pub mod directory;
pub mod files;
pub mod invitation;
pub mod limits;
pub mod management;
pub mod messages;
pub mod operation;
pub mod operator;
pub mod organisation;
pub mod ownerless;
pub mod problem;
pub mod secret;
pub mod settings_copy;
pub mod socket;
pub mod table;
pub mod weights;
