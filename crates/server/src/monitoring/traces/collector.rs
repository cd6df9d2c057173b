//! The requests to a collector, by OTLP over HTTP.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, ensure};
use hyper::header::{
    CONNECTION, CONTENT_LENGTH, CONTENT_TYPE, HOST, HeaderMap, HeaderName, HeaderValue, TRANSFER_ENCODING,
};
use hyper::{Request, Uri};
use iris_http_client::blocking::status_line;
use iris_http_client::{
    Client, Dependency, Policy, Retries, Route, connector, read_authorities, short_line, system_authorities,
};
use iris_server_files::read_private;
use iris_server_limits::{
    COLLECTOR_ANSWER_BYTES_MAX, COLLECTOR_HEADERS_MAX, COLLECTOR_MS_MAX, SERVICE_CREDENTIALS_BYTES_MAX,
    SPAN_EXPORT_MS_MAX,
};
use iris_types::pasted;
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::config::Traces;

/// The only kind of request.
const EXPORT: &str = "export";
/// The only statuses after which OTLP allows another attempt.
const TRANSIENT: &[u16] = &[429, 502, 503, 504];
const ABOUT_HEADERS: &str =
    "write a line like `Authorization: Bearer KEY` for each header, and give the file mode 0600";

/// The client of a collector.
pub(crate) struct Collector {
    url: Uri,
    headers: HeaderMap,
    client: Client,
}

/// The spans that a collector has rejected in a request that it has accepted. They must not be sent again.
pub(super) struct Rejected {
    pub(super) spans: u64,
    pub(super) reason: String,
}

impl Collector {
    pub(crate) fn new(traces: &Traces, dependency: Arc<Dependency>) -> Result<Self> {
        let url: Uri = traces.endpoint.parse()?;
        let tls = || {
            let authorities =
                traces.ca_file.as_deref().map_or_else(|| Ok(system_authorities()), read_authorities)?;
            connector(authorities)
                .context("no certificate verifies the collector: give `ca_file` in [traces]")
        };
        let tls = (url.scheme_str() == Some("https")).then(tls).transpose()?;
        let policy = Policy {
            total_limit: Duration::from_millis(SPAN_EXPORT_MS_MAX),
            transient: TRANSIENT,
            ..Policy::new(COLLECTOR_MS_MAX, COLLECTOR_ANSWER_BYTES_MAX)
        };
        let headers = traces.headers_file.as_deref().map(read_headers).transpose()?.unwrap_or_default();
        Ok(Self {
            url,
            headers,
            client: Client::new(dependency, Route { uses_proxy: false, ..Route::new(tls) }, policy),
        })
    }

    /// Sends a request without spans, once.
    pub(crate) async fn probe(&self) -> Result<()> {
        self.export(&json!({"resourceSpans": []}), Retries::ByCaller).await.map(drop)
    }

    /// Returns `true` if the last request has failed.
    pub(super) fn has_failed(&self) -> bool {
        self.client.dependency().has_failed(EXPORT)
    }

    pub(super) async fn export(&self, spans: &Value, retries: Retries) -> Result<Rejected> {
        let began = Instant::now();
        let result = self.send(spans, retries).await;
        let error = result.as_ref().err().map(|error| format!("{error:#}"));
        self.client.dependency().record(EXPORT, began, error.as_deref());
        result
    }

    async fn send(&self, spans: &Value, retries: Retries) -> Result<Rejected> {
        let mut request = Request::post(&self.url)
            .header(CONTENT_TYPE, "application/json")
            .body(spans.to_string().into())?;
        request.headers_mut().extend(self.headers.clone());
        let answer = self.client.send(&request, retries).await?;
        ensure!(answer.status().is_success(), "{}", status_line(&answer));
        let body: Value = serde_json::from_slice(&answer.into_body().unwrap_or_default()).unwrap_or_default();
        let partial = &body["partialSuccess"];
        // The JSON of Protocol Buffers allows a number, or a string with it.
        let count = &partial["rejectedSpans"];
        let spans = count.as_u64().or_else(|| count.as_str()?.parse().ok()).unwrap_or(0);
        Ok(Rejected {
            spans,
            reason: short_line(partial["errorMessage"].as_str().unwrap_or("it gives no reason")),
        })
    }
}

fn read_headers(file: &Path) -> Result<HeaderMap> {
    let bytes = read_private(file, "headers for the collector", ABOUT_HEADERS)?;
    parse_headers(&bytes)
        .map_err(|error| anyhow!("cannot use {}: {error}\n  {ABOUT_HEADERS}", file.display()))
}

/// Reads lines of `NAME: VALUE`. No error quotes a value.
fn parse_headers(bytes: &[u8]) -> Result<HeaderMap> {
    ensure!(
        bytes.len() <= SERVICE_CREDENTIALS_BYTES_MAX,
        "it has more than {SERVICE_CREDENTIALS_BYTES_MAX} bytes"
    );
    let mut headers = HeaderMap::new();
    for (line, number) in pasted::text(bytes)?.lines().flat_map(|line| line.split('\r')).zip(1_usize..) {
        let line = pasted::trimmed(line.as_bytes())?;
        if !line.is_empty() && !line.starts_with('#') {
            let (name, value) =
                header(&line).with_context(|| format!("line {number} is not NAME: VALUE in ASCII"))?;
            let is_own = [CONNECTION, CONTENT_LENGTH, CONTENT_TYPE, HOST, TRANSFER_ENCODING].contains(&name);
            ensure!(!is_own, "line {number} gives {name}, which the server sets itself");
            ensure!(headers.insert(name, value).is_none(), "line {number} repeats a header");
            ensure!(
                headers.len() <= COLLECTOR_HEADERS_MAX,
                "it has more than {COLLECTOR_HEADERS_MAX} headers"
            );
        }
    }
    ensure!(!headers.is_empty(), "it has no header");
    Ok(headers)
}

fn header(line: &str) -> Option<(HeaderName, HeaderValue)> {
    let (name, value) = line.split_once(':')?;
    let value = Some(value.trim()).filter(|value| value.is_ascii() && !value.is_empty())?;
    let mut value: HeaderValue = value.parse().ok()?;
    value.set_sensitive(true);
    Some((name.trim().parse().ok()?, value))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn headers_are_lines_and_a_mistake_is_named_without_its_value() {
        let headers =
            parse_headers("\u{feff}# ours\r\nAuthorization : Basic a:b= \r\n\r\nX-Team:7".as_bytes())
                .unwrap();
        assert_eq!([&headers["authorization"], &headers["x-team"]], ["Basic a:b=", "7"]);
        let many: Vec<String> =
            (0..=COLLECTOR_HEADERS_MAX).map(|number| format!("a{number}: hidden")).collect();
        for (text, expected) in [
            ("", "no header"),
            ("\napi-key=hidden", "line 2 is not"),
            ("a: “hidden”", "line 1 is not"),
            ("a: hidden\nA: hidden", "line 2 repeats"),
            ("Host: hidden", "sets itself"),
            (&many.join("\n"), "more than"),
        ] {
            let error = parse_headers(text.as_bytes()).unwrap_err().to_string();
            assert!(error.contains(expected) && !error.contains("hidden"), "{error}");
        }
    }
}
