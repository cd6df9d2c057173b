//! Work that other threads carry out for the worker: reads, appends, flushes, merges and repairs. Nothing here has
//! access to the worker's state.

pub mod blocks;
pub mod call;
pub mod cell;
pub mod clock;
pub mod copy;
pub(crate) mod cut_log;
pub(crate) mod directory;
pub mod execute;
pub mod isolation;
pub mod member_names;
pub mod members;
pub(crate) mod merge;
pub mod messages;
pub(crate) mod ownership;
pub(crate) mod read;
pub(crate) mod recover;
pub mod restored;
pub mod rotation;
mod run_writer;
