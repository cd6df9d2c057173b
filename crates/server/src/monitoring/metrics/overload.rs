//! The metrics of overload.

use std::fmt;

use iris_types::shedding::Class;

use super::page::{Page, labelled, plain};
use crate::monitoring::health::Health;

pub(super) fn write(page: &mut Page<'_>, health: &Health) -> fmt::Result {
    page.gauge(
        "iris_overload_level",
        "Highest level of overload among the workers and event loops of this node, from 0 to 5.",
        plain([u64::from(health.load().level.number())]),
    )?;
    let workers = health.worker_loads();
    let waits_ms = [
        ("interactive", workers.iter().map(|worker| worker.interactive_wait_ms).max()),
        ("bulk", workers.iter().map(|worker| worker.bulk_wait_ms).max()),
    ];
    let waits = waits_ms.into_iter().filter_map(|(queue, ms)| Some((queue, f64::from(ms?) / 1_000.0)));
    page.gauge(
        "iris_queue_wait_seconds",
        "Smallest waiting time of a request in the last 100 ms, at the worker where it is longest.",
        labelled("queue", waits),
    )?;
    let mut shed = health.edge.get().map(|edge| edge.statistics().shed).unwrap_or_default();
    for worker in health.cores.iter().flat_map(|core| core.statistics()) {
        shed += worker.shed;
    }
    page.counter(
        "iris_shed",
        "Requests and other work that overload has refused, dropped or delayed.",
        labelled("class", Class::NAMES.map(|(class, name)| (name, shed.of(class)))),
    )
}
