//! Sends the requests of the ACME client: one connection for each, with bounded time and size.

use std::path::Path;
use std::pin::Pin;
use std::time::Duration;

use anyhow::{Context, Result, anyhow};
use bytes::Bytes;
use hyper::Request;
use instant_acme::{BodyWrapper, BytesResponse, Error, HttpClient};
use iris_types::limits::{ACME_ANSWER_BYTES_MAX, ACME_REQUEST_MS_MAX};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;

use crate::https;

const TIME_LIMIT: Duration = Duration::from_millis(ACME_REQUEST_MS_MAX);

/// A client for HTTPS.
pub(super) struct Https(TlsConnector);

impl Https {
    /// Returns a client that trusts the certificates in `ca_file`, or those of the system.
    pub(super) fn new(ca_file: Option<&Path>) -> Result<Self> {
        let certificates =
            ca_file.map_or_else(|| Ok(https::system_authorities()), https::read_authorities)?;
        let tls = https::connector(certificates).context(
            "no authority is trusted: install the package ca-certificates, or correct `ca_file` in [acme]",
        )?;
        Ok(Self(tls))
    }
}

impl HttpClient for Https {
    fn request(
        &self,
        request: Request<BodyWrapper<Bytes>>,
    ) -> Pin<Box<dyn Future<Output = Result<BytesResponse, Error>> + Send>> {
        let tls = self.0.clone();
        Box::pin(async move {
            let answer = tokio::time::timeout(TIME_LIMIT, exchange(tls, request)).await;
            let answer = answer.unwrap_or_else(|_| Err(anyhow!("no answer within {TIME_LIMIT:?}")));
            answer.map_err(|error| Error::Other(format!("{error:#}").into()))
        })
    }
}

async fn exchange(tls: TlsConnector, request: Request<BodyWrapper<Bytes>>) -> Result<BytesResponse> {
    let url = request.uri().clone();
    let authority = url
        .authority()
        .filter(|_| url.scheme_str() == Some("https"))
        .with_context(|| format!("{url} is no address of HTTPS"))?;
    let host = authority.host().trim_matches(['[', ']']);
    let socket = TcpStream::connect((host, authority.port_u16().unwrap_or(443)))
        .await
        .with_context(|| format!("cannot connect to {authority}"))?;
    let (parts, body) = https::exchange(&tls, socket, request, ACME_ANSWER_BYTES_MAX).await?.into_parts();
    Ok(BytesResponse { parts, body: Box::new(body) })
}
