//! The counters of the service level indicators, which a server and `iris probe` export under the same names.

use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

use axum::Router;
use axum::http::{StatusCode, header};
use axum::routing::get;
use iris_edge::IndicatorCounts;
use prometheus_client::collector::Collector;
use prometheus_client::encoding::{DescriptorEncoder, NoLabelSet, text};
use prometheus_client::metrics::MetricType;
use prometheus_client::registry::Registry;
use tokio::net::TcpListener;

use super::page::{CONTENT_TYPE, Page, labelled};

/// Writes the counters. `counts` is `None` in a process without an edge.
pub(super) fn write(page: &mut Page<'_>, counts: Option<IndicatorCounts>) -> fmt::Result {
    let sends = counts.iter().flat_map(|counts| [("good", counts.good_sends), ("bad", counts.bad_sends)]);
    page.counter(
        "iris_sends",
        "Valid sends within the quota. Good ones were answered with sent or queued within 5 s.",
        labelled("result", sends),
    )?;
    let deliveries =
        counts.iter().flat_map(|counts| [("good", counts.good_deliveries), ("bad", counts.bad_deliveries)]);
    page.counter(
        "iris_deliveries",
        "Messages for connected recipients. Good ones have arrived in time.",
        labelled("result", deliveries),
    )?;
    delivery_times(page, counts)
}

fn delivery_times(page: &mut Page<'_>, counts: Option<IndicatorCounts>) -> fmt::Result {
    let help = "Time from the sender to a connected recipient.";
    let mut encoder = page.0.encode_descriptor("iris_delivery_seconds", help, None, MetricType::Histogram)?;
    let Some(counts) = counts else { return Ok(()) }; // Only the name is given.
    let bounds_ms = (0..counts.delivery_buckets.len() - 1).map(|bits| (1_u64 << bits) - 1);
    let bounds = bounds_ms.map(|ms| ms as f64 / 1_000.0).chain([f64::INFINITY]);
    let buckets: Vec<(f64, u64)> = bounds.zip(counts.delivery_buckets).collect();
    let count = counts.delivery_buckets.iter().sum();
    encoder.encode_histogram::<NoLabelSet>(counts.delivery_sum_ms as f64 / 1_000.0, count, &buckets, None)
}

/// Serves the page `/metrics` of `iris probe`, with the current `counts`, until the future is dropped.
///
/// # Errors
/// The listener has failed.
pub async fn serve_probe_metrics(
    listener: TcpListener,
    counts: Arc<Mutex<IndicatorCounts>>,
) -> std::io::Result<()> {
    let metrics = move || {
        let current = *counts.lock().unwrap_or_else(PoisonError::into_inner);
        let page = probe_page(current).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR);
        std::future::ready(page.map(|page| ([(header::CONTENT_TYPE, CONTENT_TYPE)], page)))
    };
    axum::serve(listener, Router::new().route("/metrics", get(metrics))).await
}

fn probe_page(counts: IndicatorCounts) -> Result<String, fmt::Error> {
    let mut registry = Registry::default();
    registry.register_collector(Box::new(ProbeMetrics(counts)));
    let mut page = String::new();
    text::encode(&mut page, &registry)?;
    Ok(page)
}

#[derive(Debug)]
struct ProbeMetrics(IndicatorCounts);

impl Collector for ProbeMetrics {
    fn encode(&self, encoder: DescriptorEncoder<'_>) -> fmt::Result {
        write(&mut Page(encoder), Some(self.0))
    }
}
