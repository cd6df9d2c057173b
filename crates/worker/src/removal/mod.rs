//! Removal of messages by deletions, timers and retention. Their bytes leave the runs in [`crate::storage::purge`].

pub(crate) mod cutoff;
pub(crate) mod record;
pub(crate) mod report;
pub(crate) mod state;
pub(crate) mod targets;
