//! The state of a running server, as operators and their tools see it: problems, metrics, statistics and traces.

mod allocator;
pub(crate) mod health;
mod metrics;
pub(crate) mod overview;
mod peer_reports;
mod stats;
pub(crate) mod status;
pub(crate) mod traces;
pub(crate) mod unfinished;

pub use self::metrics::serve_probe_metrics;
