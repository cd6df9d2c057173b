//! Sends the requests of the ACME client: HTTP/1.1 over TLS 1.3, one connection for each, with bounded time and size.

use std::path::Path;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail};
use bytes::Bytes;
use http_body_util::{BodyExt as _, Limited};
use hyper::header::{HOST, HeaderValue};
use hyper::{Request, Uri};
use hyper_util::rt::TokioIo;
use instant_acme::{BodyWrapper, BytesResponse, Error, HttpClient};
use iris_types::limits::{ACME_ANSWER_BYTES_MAX, ACME_REQUEST_MS_MAX};
use rustls::{ClientConfig, RootCertStore};
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, ServerName};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;

const TIME_LIMIT: Duration = Duration::from_millis(ACME_REQUEST_MS_MAX);

/// A client for HTTPS.
pub(super) struct Https(TlsConnector);

impl Https {
    /// Returns a client that trusts the certificates in `ca_file`, or those of the system.
    pub(super) fn new(ca_file: Option<&Path>) -> Result<Self> {
        let certificates = match ca_file {
            Some(file) => CertificateDer::pem_file_iter(file)
                .and_then(Iterator::collect)
                .with_context(|| format!("cannot read {}", file.display()))?,
            None => rustls_native_certs::load_native_certs().certs,
        };
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(certificates);
        if roots.is_empty() {
            bail!(
                "no authority is trusted: install the package ca-certificates, or correct `ca_file` in [acme]"
            );
        }
        let config =
            ClientConfig::builder_with_provider(Arc::new(rustls::crypto::aws_lc_rs::default_provider()))
                .with_protocol_versions(&[&rustls::version::TLS13])?
                .with_root_certificates(roots)
                .with_no_client_auth();
        Ok(Self(Arc::new(config).into()))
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

async fn exchange(tls: TlsConnector, mut request: Request<BodyWrapper<Bytes>>) -> Result<BytesResponse> {
    let url = request.uri().clone();
    let authority = url
        .authority()
        .filter(|_| url.scheme_str() == Some("https"))
        .with_context(|| format!("{url} is no address of HTTPS"))?;
    let host = authority.host().trim_matches(['[', ']']);
    let socket = TcpStream::connect((host, authority.port_u16().unwrap_or(443)))
        .await
        .with_context(|| format!("cannot connect to {authority}"))?;
    let stream = tls
        .connect(ServerName::try_from(host.to_owned())?, socket)
        .await
        .with_context(|| format!("no TLS with {authority}"))?;
    request.headers_mut().insert(HOST, HeaderValue::from_str(authority.as_str())?);
    *request.uri_mut() = url.path_and_query().cloned().map_or_else(Uri::default, Uri::from);
    let (mut sender, connection) = hyper::client::conn::http1::handshake(TokioIo::new(stream)).await?;
    let mut answer = pin!(async {
        let (parts, body) = sender.send_request(request).await?.into_parts();
        let body =
            Limited::new(body, ACME_ANSWER_BYTES_MAX).collect().await.map_err(|error| anyhow!(error))?;
        Ok(BytesResponse { parts, body: Box::new(body.to_bytes()) })
    });
    tokio::select! {
        answer = &mut answer => answer,
        // The answer may be complete although the connection has ended. If it is not, it has the error.
        _ = connection => answer.await,
    }
}
