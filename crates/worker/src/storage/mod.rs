//! Background work on the tables of all vnodes: flushes, merges, expiry, the purge, and changes of the manifests that name the
//! runs.

pub(crate) mod expiry;
pub(crate) mod flush;
pub(crate) mod garbage;
pub(crate) mod manifests;
pub(crate) mod merge;
pub(crate) mod purge;
pub(crate) mod rekey;

use iris_types::{Monotonic, Position};

use crate::config::WorkerConfig;
use crate::storage::expiry::Expiry;
use crate::storage::flush::Flusher;
use crate::storage::garbage::Garbage;
use crate::storage::manifests::ManifestPublisher;
use crate::storage::merge::MergeScheduler;
use crate::storage::purge::Purges;
use crate::storage::rekey::Rekeying;

/// State of the background work on the tables of all vnodes.
#[derive(Debug)]
pub(crate) struct Storage {
    pub(crate) flush: Flusher,
    pub(crate) merging: MergeScheduler,
    pub(crate) expiring: Expiry,
    pub(crate) publishing: ManifestPublisher,
    pub(crate) garbage: Garbage,
    pub(crate) rekeying: Rekeying,
    pub(crate) purges: Purges,
}

impl Storage {
    pub(crate) fn new(config: &WorkerConfig, mono: Monotonic) -> Self {
        Self {
            flush: Flusher::new(mono, config.limits.flush_interval_ms),
            merging: MergeScheduler::new(mono),
            expiring: Expiry::new(mono),
            publishing: ManifestPublisher::default(),
            garbage: Garbage::default(),
            rekeying: Rekeying::default(),
            purges: Purges::new(mono),
        }
    }

    /// Returns the position that all checkpoints have to reach, for a rotation of the data key or for the purge.
    fn least_checkpoint(&self) -> Position {
        self.rekeying.least_checkpoint().max(self.purges.least_checkpoint)
    }
}
