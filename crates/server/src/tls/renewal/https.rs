//! Sends the requests of the ACME client, with bounded time and size. Those with a nonce are never repeated.

use std::path::Path;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use anyhow::{Context, Result};
use bytes::Bytes;
use http_body_util::BodyExt as _;
use hyper::{Request, Response, StatusCode};
use instant_acme::{BodyWrapper, BytesResponse, Error, HttpClient};
use iris_http_client::{
    Client, Dependency, Policy, Retries, Route, connector, read_authorities, retry_after_ms,
    system_authorities,
};
use iris_server_files::wall;
use iris_server_limits::{ACME_ANSWER_BYTES_MAX, ACME_REQUEST_MS_MAX};

/// A client for HTTPS. Clones share what the authority has asked for.
#[derive(Clone)]
pub(super) struct Https {
    client: Arc<Client>,
    /// The longest pause in milliseconds that the authority has asked for with a refusal. The ACME library does not pass it on.
    asked_pause_ms: Arc<AtomicU64>,
}

impl Https {
    /// Returns a client that trusts the certificates in `ca_file`, or those of the system.
    pub(super) fn new(ca_file: Option<&Path>, dependency: &Arc<Dependency>) -> Result<Self> {
        let certificates = ca_file.map_or_else(|| Ok(system_authorities()), read_authorities)?;
        let tls = connector(certificates).context(
            "no authority is trusted: install the package ca-certificates, or correct `ca_file` in [acme]",
        )?;
        let policy = Policy::new(ACME_REQUEST_MS_MAX, ACME_ANSWER_BYTES_MAX);
        let client = Arc::new(Client::new(Arc::clone(dependency), Route::new(Some(tls)), policy));
        Ok(Self { client, asked_pause_ms: Arc::default() })
    }

    /// Returns the milliseconds for which a busy authority has asked to be left alone, 0 if it has not.
    pub(super) fn asked_pause_ms(&self) -> u64 {
        self.asked_pause_ms.load(Ordering::Relaxed)
    }

    pub(super) async fn exchange(&self, request: Request<BodyWrapper<Bytes>>) -> Result<Response<Bytes>> {
        let (head, body) = request.into_parts();
        let request = Request::from_parts(head, body.collect().await?.to_bytes());
        let answer = self.client.send(&request, Retries::if_safe(&request)).await;
        self.client.dependency().count(answer.as_ref().is_ok_and(|answer| answer.status().is_success()));
        let answer = answer?;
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
