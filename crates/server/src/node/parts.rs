//! The running core of this process. In a cluster on PostgreSQL it has a part for each worker, and otherwise only one.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use iris_core_runtime::{Core, CoreEvent, EventHandler};

use super::regions::Regions;
use crate::storage::Maintenance;
use crate::upgrade::Gate;

/// The parts of a core. Their threads stop when this value is dropped, also after an error.
pub(super) struct Parts {
    /// The part that carries out the commands of operators. It passes them on to the owners of their vnodes.
    pub(super) first: Arc<Core>,
    /// All parts, beginning with `first`.
    pub(super) all: Vec<Arc<Core>>,
    pub(super) gate: Arc<Gate>,
    /// Way to the other regions, whose threads have to run as long as the parts.
    pub(super) regions: Option<Regions>,
    /// Thread that watches the format of the data.
    pub(super) watch: Maintenance,
}

impl Parts {
    pub(super) fn new(first: Arc<Core>, gate: Arc<Gate>) -> Self {
        gate.add(&first);
        Self { all: vec![Arc::clone(&first)], first, gate, regions: None, watch: Maintenance::default() }
    }

    pub(super) fn add(&mut self, part: Arc<Core>) {
        self.gate.add(&part);
        self.all.push(part);
    }
}

impl Drop for Parts {
    fn drop(&mut self) {
        self.all.iter().for_each(|part| part.stop());
    }
}

/// Returns a handler for the events of `parts` parts. It passes `Ready` and `Drained` to `report` only when the last part
/// has sent them, and other events at once.
pub(super) fn report_together(
    parts: usize,
    report: impl Fn(CoreEvent) + Send + Sync + 'static,
) -> EventHandler {
    let (starting, draining) = (AtomicUsize::new(parts), AtomicUsize::new(parts));
    Arc::new(move |event| match event {
        CoreEvent::Ready if starting.fetch_sub(1, Ordering::SeqCst) > 1 => {}
        CoreEvent::Drained if draining.fetch_sub(1, Ordering::SeqCst) > 1 => {}
        event => report(event),
    })
}
