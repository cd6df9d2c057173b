//! Sends the requests of the ACME client: one connection for each, with bounded time and size.

use std::path::Path;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, anyhow, ensure};
use bytes::Bytes;
use hyper::{Request, Response, StatusCode};
use instant_acme::{BodyWrapper, BytesResponse, Error, HttpClient};
use iris_http_client::{
    Proxy, connector, host_and_port, read_authorities, retry_after_ms, system_authorities,
};
use iris_server_files::wall;
use iris_server_limits::{ACME_ANSWER_BYTES_MAX, ACME_REQUEST_MS_MAX};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;

const TIME_LIMIT: Duration = Duration::from_millis(ACME_REQUEST_MS_MAX);

/// A client for HTTPS. Clones share what the authority has asked for.
#[derive(Clone)]
pub(super) struct Https {
    tls: TlsConnector,
    /// The longest pause in milliseconds that the authority has asked for with a refusal. The ACME library does not pass it on.
    asked_pause_ms: Arc<AtomicU64>,
}

impl Https {
    /// Returns a client that trusts the certificates in `ca_file`, or those of the system.
    pub(super) fn new(ca_file: Option<&Path>) -> Result<Self> {
        let certificates = ca_file.map_or_else(|| Ok(system_authorities()), read_authorities)?;
        let tls = connector(certificates).context(
            "no authority is trusted: install the package ca-certificates, or correct `ca_file` in [acme]",
        )?;
        Ok(Self { tls, asked_pause_ms: Arc::default() })
    }

    /// Returns the milliseconds for which a busy authority has asked to be left alone, 0 if it has not.
    pub(super) fn asked_pause_ms(&self) -> u64 {
        self.asked_pause_ms.load(Ordering::Relaxed)
    }

    pub(super) async fn exchange(&self, request: Request<BodyWrapper<Bytes>>) -> Result<Response<Bytes>> {
        let answer = tokio::time::timeout(TIME_LIMIT, Box::pin(exchange(&self.tls, request))).await;
        let answer = answer.unwrap_or_else(|_| Err(anyhow!("no answer within {TIME_LIMIT:?}")))?;
        if matches!(answer.status(), StatusCode::TOO_MANY_REQUESTS | StatusCode::SERVICE_UNAVAILABLE)
            && let Some(pause_ms) = retry_after_ms(answer.headers(), wall())
        {
            self.asked_pause_ms.fetch_max(pause_ms, Ordering::Relaxed);
        }
        let (parts, body) = answer.into_parts();
        Ok(Response::from_parts(parts, body?))
    }
}

impl HttpClient for Https {
    fn request(
        &self,
        request: Request<BodyWrapper<Bytes>>,
    ) -> Pin<Box<dyn Future<Output = Result<BytesResponse, Error>> + Send>> {
        let https = self.clone();
        Box::pin(async move {
            let answer =
                https.exchange(request).await.map_err(|error| Error::Other(format!("{error:#}").into()))?;
            let (parts, body) = answer.into_parts();
            Ok(BytesResponse { parts, body: Box::new(body) })
        })
    }
}

async fn exchange(
    tls: &TlsConnector,
    request: Request<BodyWrapper<Bytes>>,
) -> Result<Response<Result<Bytes>>> {
    let url = request.uri().clone();
    ensure!(url.scheme_str() == Some("https"), "{url} is no address of HTTPS");
    if let Some(proxy) = Proxy::for_target(&url)? {
        let tunnel = proxy.tunnel(tls, &url).await?;
        return Box::pin(iris_http_client::exchange(tls, tunnel, request, ACME_ANSWER_BYTES_MAX)).await;
    }
    let (host, port) = host_and_port(&url);
    let socket =
        TcpStream::connect((host, port)).await.with_context(|| format!("cannot connect to {host}:{port}"))?;
    Box::pin(iris_http_client::exchange(tls, socket, request, ACME_ANSWER_BYTES_MAX)).await
}
