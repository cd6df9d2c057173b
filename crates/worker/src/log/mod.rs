//! The commit log of the worker.

pub(crate) mod cadence;
pub(crate) mod commit;
pub(crate) mod copies;
pub(crate) mod guarantees;
pub(crate) mod state;
