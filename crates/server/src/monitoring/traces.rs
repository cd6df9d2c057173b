//! Exports the spans of sampled messages to an OpenTelemetry collector.
//!
//! Event loops and workers put spans into a bounded queue, and never wait. One thread sends them in batches. Spans that
//! find no room, or whose export fails, are dropped and counted.

mod otlp;

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{Receiver, sync_channel};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use hyper::header::CONTENT_TYPE;
use hyper::{Request, Uri};
use iris_http_client::blocking::{Limits, exchange_over_tls, exchange_without_tls, status_line};
use iris_http_client::{host_and_port, read_authorities, system_authorities};
use iris_server_files::{random, read_private};
use iris_server_limits::{
    COLLECTOR_ANSWER_BYTES_MAX, COLLECTOR_MS_MAX, SPAN_EXPORT_INTERVAL_MS, SPANS_PER_EXPORT_MAX,
    SPANS_WAITING_MAX,
};
use iris_types::pasted;
use iris_types::traces::{Sampler, Span, Tracer};
use rustls::RootCertStore;

use self::otlp::Encoder;
use super::status::Status;
use crate::config::{Config, Traces};

/// Starts the thread that exports spans, and returns the tracer that feeds it. Returns `None` if tracing is off. The
/// thread ends when all clones of the tracer are dropped.
pub(crate) fn start(config: &Config, status: &Arc<Status>) -> Result<Option<Tracer>> {
    let Some(traces) = &config.traces else { return Ok(None) };
    let sampler = sampler(config, traces)?;
    let cluster = config.cluster.as_ref();
    let node = cluster.map(|cluster| cluster.node.as_str());
    let region = cluster.and_then(|cluster| cluster.region.as_deref());
    let exporter = Exporter {
        collector: Collector::new(traces)?,
        encoder: Encoder::new(node, region, u64::from_be_bytes(*random::<8>()?)),
        status: Arc::clone(status),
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
}

impl Exporter {
    fn run(mut self, queued: &Receiver<Span>) {
        let mut is_failing = false;
        while let Ok(first) = queued.recv() {
            let spans: Vec<Span> =
                std::iter::once(first).chain(queued.try_iter()).take(SPANS_PER_EXPORT_MAX).collect();
            let sent = self.collector.send(self.encoder.encode(&spans).to_string());
            let counter = if sent.is_ok() { &self.status.spans_exported } else { &self.status.spans_dropped };
            counter.fetch_add(spans.len() as u64, Ordering::Relaxed);
            match (&sent, is_failing) {
                (Err(error), false) => {
                    tracing::warn!(
                        "spans are dropped, because `endpoint` in [traces] does not take them: {error:#}"
                    );
                }
                (Ok(()), true) => tracing::info!("the collector takes spans again"),
                _ => {}
            }
            is_failing = sent.is_err();
            if is_failing || spans.len() < SPANS_PER_EXPORT_MAX {
                #[allow(
                    clippy::disallowed_methods,
                    reason = "spans gather meanwhile, and none of them is urgent"
                )]
                std::thread::sleep(Duration::from_millis(SPAN_EXPORT_INTERVAL_MS));
            }
        }
    }
}

struct Collector {
    url: Uri,
    /// Authorities that verify the collector. `None` if its URL has `http`.
    roots: Option<RootCertStore>,
}

impl Collector {
    fn new(traces: &Traces) -> Result<Self> {
        let url: Uri = traces.endpoint.parse()?;
        if url.scheme_str() == Some("http") {
            return Ok(Self { url, roots: None });
        }
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(match &traces.ca_file {
            Some(file) => read_authorities(file)?,
            None => system_authorities(),
        });
        ensure!(!roots.is_empty(), "no certificate verifies the collector: give `ca_file` in [traces]");
        Ok(Self { url, roots: Some(roots) })
    }

    fn send(&self, json: String) -> Result<()> {
        let request = Request::post(self.url.clone()).header(CONTENT_TYPE, "application/json").body(json)?;
        let time_limit = Duration::from_millis(COLLECTOR_MS_MAX);
        let limits =
            Limits { connect: time_limit, answer: time_limit, body_bytes: COLLECTOR_ANSWER_BYTES_MAX };
        let (host, port) = host_and_port(&self.url);
        let answer = match &self.roots {
            Some(roots) => exchange_over_tls(host, port, roots.clone(), request, limits)?,
            None => exchange_without_tls(host, port, request, limits)?,
        };
        ensure!(answer.status().is_success(), "{}", status_line(&answer));
        Ok(())
    }
}
