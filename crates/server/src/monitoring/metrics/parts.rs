//! The metrics of the edge and of the workers.

use std::fmt;

use iris_edge::Edge;

use super::page::{Page, labelled, plain};

/// Metrics that are fields of the statistics `S`: name, explanation, and the function that reads the field.
type Table<S> = &'static [(&'static str, &'static str, fn(&S) -> u64)];

#[rustfmt::skip]
const EDGE_COUNTERS: Table<iris_edge::Statistics> = &[
    ("iris_acknowledgements", "Acknowledgements of durable messages, passed to their senders.", |s| s.acknowledgements),
    ("iris_entries_out", "Inbox entries, such as messages and receipts, passed to devices.", |s| s.entries_out),
    ("iris_requests", "Requests, logins and ends of sessions that were passed to the core.", |s| s.submitted),
    ("iris_requests_failed", "Requests that the core has refused by no fault of the client.", |s| s.failed_requests),
    ("iris_requests_shed", "Requests for which the core had no room.", |s| s.refused_busy),
    ("iris_reads_deferred", "Reads of connections that waited because the core had a backlog.", |s| s.reads_deferred),
    ("iris_connections_accepted", "Connections that were accepted.", |s| s.accepted),
    ("iris_connections_closed_slow", "Connections that were closed because their clients read too slowly.", |s| s.closed_slow),
    ("iris_handshakes_failed", "TLS handshakes that were not completed.", |s| s.handshakes_failed),
    ("iris_received_bytes", "Bytes read from clients.", |s| s.bytes_received),
    ("iris_sent_bytes", "Bytes written to clients.", |s| s.bytes_sent),
];

#[rustfmt::skip]
const EDGE_GAUGES: Table<iris_edge::Statistics> = &[
    ("iris_connections", "Open connections of clients.", |s| s.connections),
    ("iris_sessions", "Connections that are logged in.", |s| s.sessions),
    ("iris_output_waiting_bytes", "Output that waits for slow clients.", |s| s.output_waiting),
];

#[rustfmt::skip]
const WORKER_COUNTERS: Table<iris_worker::Statistics> = &[
    ("iris_messages_in", "New messages that were accepted, including changes of groups.", |s| s.sends),
    ("iris_duplicates", "Repeated messages that got their first answer again.", |s| s.duplicates),
    ("iris_messages_rate_limited", "Messages that workers refused because their senders sent too many.", |s| s.rate_limited),
    ("iris_messages_queued", "Messages that were queued for another region.", |s| s.sends_queued),
    ("iris_homes_moved", "Users who were handed over to another region.", |s| s.homes_moved),
    ("iris_forwards_passed_on", "Deliveries that were passed on to the next home of their users.", |s| s.forwards_passed_on),
    ("iris_inbox_entries", "Entries that were appended to inboxes.", |s| s.inbox_entries),
    ("iris_forwards_dropped", "Deliveries that were given up because of damage or defects.", |s| s.forwards_dropped),
    ("iris_commits", "Chunks that were written to the log.", |s| s.chunks),
    ("iris_log_written_bytes", "Bytes written to the log.", |s| s.chunk_bytes),
    ("iris_runs_written_bytes", "Bytes written by flushes, merges and expiry.", |s| s.run_bytes),
    ("iris_purges", "Purges of vnodes that have taken removed messages out of the runs.", |s| s.purges),
    ("iris_worker_restarts", "Restarts of a worker after a defect, or after it lost its vnodes.", |s| s.restarts),
];

#[rustfmt::skip]
const WORKER_GAUGES: Table<iris_worker::Statistics> = &[
    ("iris_requests_waiting", "Requests that wait for rows, or for earlier requests.", |s| s.waiting),
    ("iris_forwards_parked", "Deliveries that wait because rows cannot be read.", |s| s.forwards_parked),
    ("iris_streams_stopped", "Streams between vnodes that are stopped by a damaged row.", |s| s.streams_stopped),
    ("iris_region_queue_bytes", "Messages and receipts that other regions have not confirmed.", |s| s.cell_queue_bytes),
    ("iris_homes_moving", "Users whose rows are still to be copied to another region, or deleted here.", |s| s.homes_moving),
    ("iris_removal_rows", "Records of deleted messages that wait for the purge, counted hourly.", |s| s.removal_rows),
    ("iris_purge_wait_seconds", "Wait of the oldest removed message for the purge, in whole days.", |s| s.purge_wait_days * 86_400),
    ("iris_memory_tables_bytes", "Memory of rows that are not flushed yet.", |s| s.dirty_bytes),
    ("iris_state_bytes", "Memory of loaded users and conversations.", |s| s.state_bytes),
    ("iris_log_tail_bytes", "Bytes of the log that a start would replay.", |s| s.log_tail_bytes),
];

pub(super) fn edge(page: &mut Page<'_>, edge: Option<&Edge>) -> fmt::Result {
    let statistics = edge.map(Edge::statistics);
    for (name, help, read) in EDGE_COUNTERS {
        page.counter(name, help, plain(statistics.iter().map(read)))?;
    }
    for (name, help, read) in EDGE_GAUGES {
        page.gauge(name, help, plain(statistics.iter().map(read)))?;
    }
    let refusals = edge.into_iter().flat_map(Edge::refusal_totals);
    page.counter("iris_refused", "Connections and logins that were refused.", labelled("code", refusals))
}

/// Writes the metrics of each worker under its own label, because one may restart and count from zero again.
pub(super) fn workers(page: &mut Page<'_>, workers: &[iris_worker::Statistics]) -> fmt::Result {
    for (name, help, read) in WORKER_COUNTERS {
        page.counter(name, help, labelled("worker", workers.iter().map(read).enumerate()))?;
    }
    for (name, help, read) in WORKER_GAUGES {
        page.gauge(name, help, labelled("worker", workers.iter().map(read).enumerate()))?;
    }
    let writes = workers.iter().map(|worker| &worker.storage_write).enumerate();
    page.histogram(
        "iris_storage_write_seconds",
        "Time from the arrival of a change at its worker until it is durable.",
        labelled("worker", writes),
    )
}
