//! Exports the spans of sampled messages to an OpenTelemetry collector.
//!
//! Event loops and workers put spans into a bounded queue, and never wait. One thread sends them in batches. Spans that
//! find no room, whose export fails in all attempts, or that the collector rejects, are dropped and counted.

mod collector;
mod otlp;

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{Receiver, RecvTimeoutError, sync_channel};
use std::time::Duration;

use anyhow::{Context, Result};
use iris_http_client::Retries;
use iris_server_files::{random, read_private};
use iris_server_limits::{
    DEPENDENCY_PROBE_MS, SPAN_EXPORT_INTERVAL_MS, SPANS_PER_EXPORT_MAX, SPANS_WAITING_MAX,
};
use iris_types::pasted;
use iris_types::traces::{Sampler, Span, Tracer};
use tokio::runtime::Runtime;

pub(crate) use self::collector::Collector;
use self::collector::Rejected;
use self::otlp::Encoder;
use super::status::Status;
use crate::config::{Config, Traces};
use crate::dependencies::Service;

/// Starts the thread that exports spans, and returns the tracer that feeds it. Returns `None` if tracing is off. The
/// thread ends when all clones of the tracer are dropped.
pub(crate) fn start(config: &Config, status: &Arc<Status>) -> Result<Option<Tracer>> {
    let Some(traces) = &config.traces else { return Ok(None) };
    let sampler = sampler(config, traces)?;
    let cluster = config.cluster.as_ref();
    let node = cluster.map(|cluster| cluster.node.as_str());
    let region = cluster.and_then(|cluster| cluster.region.as_deref());
    let exporter = Exporter {
        collector: Collector::new(traces, status.dependencies.on(Service::Collector))?,
        encoder: Encoder::new(node, region, u64::from_be_bytes(*random::<8>()?)),
        status: Arc::clone(status),
        runtime: tokio::runtime::Builder::new_current_thread().enable_all().build()?,
        is_dropping: false,
    };
    let (queue, queued) = sync_channel(SPANS_WAITING_MAX);
    #[allow(clippy::disallowed_methods, reason = "the server starts its threads; this one ends by itself")]
    std::thread::Builder::new()
        .name("traces".to_owned())
        .spawn(move || exporter.run(&queued))
        .context("cannot start the thread for traces")?;
    let status = Arc::clone(status);
    let sink = move |span: Span| {
        if queue.try_send(span).is_err() {
            status.spans_dropped.fetch_add(1, Ordering::Relaxed);
        }
    };
    Ok(Some(Tracer { sampler, sink: Arc::new(sink) }))
}

/// Returns the sampler. Its key comes from the token secret, because all nodes of all regions have that.
fn sampler(config: &Config, traces: &Traces) -> Result<Sampler> {
    let secret = read_private(&config.tokens.secret_file, "token secret", "traces need it on every node")?;
    Ok(match pasted::trimmed(&secret) {
        Ok(text) => Sampler::new(text.as_bytes(), traces.one_in),
        Err(_) => Sampler::new(&secret, traces.one_in),
    })
}

struct Exporter {
    collector: Collector,
    encoder: Encoder,
    status: Arc<Status>,
    runtime: Runtime,
    /// `true` if the last export has lost spans. Only the changes are logged.
    is_dropping: bool,
}

impl Exporter {
    fn run(mut self, queued: &Receiver<Span>) {
        loop {
            match queued.recv_timeout(Duration::from_millis(DEPENDENCY_PROBE_MS)) {
                Ok(first) => {
                    let spans = std::iter::once(first).chain(queued.try_iter()).take(SPANS_PER_EXPORT_MAX);
                    self.export(&spans.collect::<Vec<_>>());
                }
                // Spans may be rare, and a problem has to end soon after its cause.
                Err(RecvTimeoutError::Timeout) if self.collector.has_failed() => {
                    let _ = self.runtime.block_on(self.collector.probe());
                }
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => break, // The server stops.
            }
        }
    }

    /// Sends a batch and counts its spans. Pauses afterwards, unless it was full and is accepted.
    fn export(&mut self, spans: &[Span]) {
        let all = spans.len() as u64;
        let sent = self.runtime.block_on(self.collector.export(&self.encoder.encode(spans), Retries::Few));
        let rejected = sent.unwrap_or_else(|error| Rejected { spans: all, reason: format!("{error:#}") });
        let dropped = rejected.spans.min(all);
        self.status.spans_exported.fetch_add(all - dropped, Ordering::Relaxed);
        self.status.spans_dropped.fetch_add(dropped, Ordering::Relaxed);
        match (dropped > 0, self.is_dropping) {
            (true, false) => tracing::warn!(
                "spans are dropped, because `endpoint` in [traces] does not take them: {}",
                rejected.reason
            ),
            (false, true) => tracing::info!("the collector takes spans again"),
            _ => {}
        }
        self.is_dropping = dropped > 0;
        if dropped == all || spans.len() < SPANS_PER_EXPORT_MAX {
            #[allow(
                clippy::disallowed_methods,
                reason = "spans gather meanwhile, and none of them is urgent"
            )]
            std::thread::sleep(Duration::from_millis(SPAN_EXPORT_INTERVAL_MS));
        }
    }
}
