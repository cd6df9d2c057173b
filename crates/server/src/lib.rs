//! An Iris server as a library: it connects edge, core and store with real sockets, files and clocks.
//!
//! [`config`] reads what to run, and [`node::run`] runs it. [`backup`], [`doctor`] and [`setup`] do the work of the commands
//! that look after a server.
//!
//! This crate parses no command line, and prints nothing: it logs, returns results, and reports through callbacks. The
//! commands are in `iris`.

#![forbid(unsafe_code)]
#![cfg_attr(not(test), deny(clippy::print_stdout, clippy::print_stderr))]

mod address;
mod admin_socket;
pub mod backup;
mod clock;
pub mod config;
mod core_operator;
mod dependencies;
pub mod doctor;
pub mod enrolment;
pub mod files;
mod key_rotation;
mod line;
mod machine;
mod monitoring;
pub mod node;
pub mod setup;
mod sign_on;
pub mod storage;
pub mod tls;
mod upgrade;
mod version;
mod web_push;

pub use monitoring::serve_probe_metrics;
