//! The server's counters, which the page `/stats` shows.

use iris_link_tls::LinkStatus;
use iris_store_local::LocalEngine;
use iris_worker::{Histogram, Statistics};
use serde_json::{Value, json};

use super::allocator::allocated_bytes;
use super::health::Health;

/// Returns the current values of all counters. A section is `null` if this process lacks that part of the server, and
/// `store` is `null` if the data are in a database.
pub(crate) fn all(health: &Health) -> Value {
    let workers: Vec<Statistics> = health.cores.iter().flat_map(|part| part.statistics()).collect();
    json!({
        "worker": (!workers.is_empty()).then(|| worker(&sum(&workers))),
        "edge": health.edge.get().map(|edge| edge_figures(&edge.statistics())),
        "store": health.files.as_ref().map(store_figures),
        "links": health.links.as_ref().map(|links| link_figures(links.status())),
        "process": {"allocated_bytes": allocated_bytes()},
    })
}

fn link_figures(status: LinkStatus) -> Value {
    json!({"open": status.links, "vnodes": status.vnodes, "vnodes_with_owner": status.vnodes_with_owner})
}

fn sum(workers: &[Statistics]) -> Statistics {
    let mut sum = Statistics::default();
    for one in workers {
        let counters = [
            (&mut sum.sends, one.sends),
            (&mut sum.duplicates, one.duplicates),
            (&mut sum.rate_limited, one.rate_limited),
            (&mut sum.refusals, one.refusals),
            (&mut sum.inbox_entries, one.inbox_entries),
            (&mut sum.forwards, one.forwards),
            (&mut sum.shortcuts, one.shortcuts),
            (&mut sum.forwards_parked, one.forwards_parked),
            (&mut sum.forwards_dropped, one.forwards_dropped),
            (&mut sum.streams_stopped, one.streams_stopped),
            (&mut sum.sends_queued, one.sends_queued),
            (&mut sum.cell_queue_bytes, one.cell_queue_bytes),
            (&mut sum.homes_moved, one.homes_moved),
            (&mut sum.homes_moving, one.homes_moving),
            (&mut sum.forwards_passed_on, one.forwards_passed_on),
            (&mut sum.chunks, one.chunks),
            (&mut sum.chunk_bytes, one.chunk_bytes),
            (&mut sum.flushes, one.flushes),
            (&mut sum.runs, one.runs),
            (&mut sum.run_bytes, one.run_bytes),
            (&mut sum.merges, one.merges),
            (&mut sum.loads, one.loads),
            (&mut sum.pages_of_all_runs, one.pages_of_all_runs),
            (&mut sum.resumed, one.resumed),
            (&mut sum.evictions, one.evictions),
            (&mut sum.restarts, one.restarts),
            (&mut sum.dirty_bytes, one.dirty_bytes),
            (&mut sum.state_bytes, one.state_bytes),
            (&mut sum.sessions, one.sessions),
            (&mut sum.waiting, one.waiting),
            (&mut sum.index_bytes, one.index_bytes),
            (&mut sum.log_tail_bytes, one.log_tail_bytes),
        ];
        for (total, part) in counters {
            *total += part;
        }
        sum.storage_write.add(&one.storage_write);
    }
    sum
}

fn worker(figures: &Statistics) -> Value {
    json!({
        "sends": figures.sends,
        "duplicates": figures.duplicates,
        "rate_limited": figures.rate_limited,
        "refusals": figures.refusals,
        "inbox_entries": figures.inbox_entries,
        "forwards": figures.forwards,
        "shortcuts": figures.shortcuts,
        "forwards_parked": figures.forwards_parked,
        "forwards_dropped": figures.forwards_dropped,
        "streams_stopped": figures.streams_stopped,
        "sends_queued": figures.sends_queued,
        "region_queue_bytes": figures.cell_queue_bytes,
        "homes_moved": figures.homes_moved,
        "homes_moving": figures.homes_moving,
        "forwards_passed_on": figures.forwards_passed_on,
        "chunks": figures.chunks,
        "chunk_bytes": figures.chunk_bytes,
        "flushes": figures.flushes,
        "runs": figures.runs,
        "run_bytes": figures.run_bytes,
        "merges": figures.merges,
        "loads": figures.loads,
        "pages_of_all_runs": figures.pages_of_all_runs,
        "resumed": figures.resumed,
        "evictions": figures.evictions,
        "restarts": figures.restarts,
        "dirty_bytes": figures.dirty_bytes,
        "state_bytes": figures.state_bytes,
        "sessions": figures.sessions,
        "waiting": figures.waiting,
        "index_bytes": figures.index_bytes,
        "log_tail_bytes": figures.log_tail_bytes,
        "storage_write_ms": percentiles(&figures.storage_write),
    })
}

fn percentiles(histogram: &Histogram) -> Value {
    json!({
        "count": histogram.count(),
        "p50": histogram.percentile_ms(0.5),
        "p99": histogram.percentile_ms(0.99),
        "p999": histogram.percentile_ms(0.999),
        "max": histogram.max_ms(),
    })
}

fn edge_figures(figures: &iris_edge::Statistics) -> Value {
    json!({
        "connections": figures.connections,
        "handshakes_in_flight": figures.handshakes_in_flight,
        "sessions": figures.sessions,
        "accepted": figures.accepted,
        "handshakes_done": figures.handshakes_done,
        "handshakes_failed": figures.handshakes_failed,
        "hellos_answered": figures.hellos_answered,
        "bytes_received": figures.bytes_received,
        "bytes_sent": figures.bytes_sent,
        "records_received": figures.records_received,
        "records_sent": figures.records_sent,
        "writes": figures.writes,
        "submitted": figures.submitted,
        "refused_busy": figures.refused_busy,
        "reads_deferred": figures.reads_deferred,
        "rate_limited": figures.rate_limited,
        "output_waiting": figures.output_waiting,
        "closed_slow": figures.closed_slow,
        "websockets": figures.websockets,
        "turns": figures.turns,
        "event_loop_cpu_us": figures.event_loop_cpu_us,
    })
}

/// Returns the free space of the disk, and the results of scrubbing since the start.
fn store_figures(local: &LocalEngine) -> Value {
    let space = local.free_space().ok();
    let scrubbed = local.scrub_statistics();
    json!({
        "free_bytes": space.map(|space| space.free_bytes),
        "reserve_bytes": space.map(|space| space.reserve_bytes),
        "scrub_pages_read": scrubbed.pages_read,
        "scrub_rounds": scrubbed.rounds,
        "run_files_repaired": scrubbed.files_repaired,
        "run_files_damaged": scrubbed.files_damaged,
        // The names of release 0.1, which counted blocks and runs.
        "scrub_blocks_read": scrubbed.pages_read,
        "scrub_runs_damaged": scrubbed.files_damaged,
    })
}
