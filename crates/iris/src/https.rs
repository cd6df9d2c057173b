//! Outgoing requests: HTTP/1.1 over TLS 1.3 or 1.2, one connection for each. Redirects are never followed.

use std::path::Path;
use std::pin::pin;
use std::sync::Arc;

use anyhow::{Context, Result, anyhow};
use bytes::Bytes;
use http_body_util::{BodyExt as _, Limited};
use hyper::body::Body;
use hyper::header::{HOST, HeaderValue};
use hyper::{Request, Response, Uri};
use hyper_util::rt::TokioIo;
use rustls::{ClientConfig, RootCertStore};
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, ServerName};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;

/// Certificates of the authorities that a client trusts.
pub(crate) type Authorities = Vec<CertificateDer<'static>>;

pub(crate) fn read_authorities(file: &Path) -> Result<Authorities> {
    iris_server_files::read_pem(file)
        .and_then(|pem| Ok(CertificateDer::pem_slice_iter(pem.as_bytes()).collect::<Result<_, _>>()?))
        .with_context(|| format!("cannot read {}", file.display()))
}

pub(crate) fn system_authorities() -> Authorities {
    rustls_native_certs::load_native_certs().certs
}

/// Returns a connector that trusts `authorities`, or `None` if none of them is usable.
pub(crate) fn connector(authorities: Authorities) -> Option<TlsConnector> {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(authorities);
    let config = ClientConfig::builder_with_provider(Arc::new(rustls::crypto::aws_lc_rs::default_provider()))
        .with_safe_default_protocol_versions()
        .ok()
        .filter(|_| !roots.is_empty())?
        .with_root_certificates(roots)
        .with_no_client_auth();
    Some(Arc::new(config).into())
}

/// Sends a request with an absolute URL over `socket`, and returns the answer if its body has at most `bytes_max` bytes.
/// The caller has to limit the time. Errors name the host, but not the path.
pub(crate) async fn exchange(
    tls: &TlsConnector,
    socket: TcpStream,
    mut request: Request<impl Body<Data: Send, Error: std::error::Error + Send + Sync> + 'static>,
    bytes_max: usize,
) -> Result<Response<Bytes>> {
    let url = request.uri().clone();
    let authority = url.authority().context("the URL has no host")?;
    let stream = tls
        .connect(ServerName::try_from(authority.host().trim_matches(['[', ']']).to_owned())?, socket)
        .await
        .with_context(|| format!("no TLS with {authority}"))?;
    request.headers_mut().insert(HOST, HeaderValue::from_str(authority.as_str())?);
    *request.uri_mut() = url.path_and_query().cloned().map_or_else(Uri::default, Uri::from);
    let (mut sender, connection) = hyper::client::conn::http1::handshake(TokioIo::new(stream)).await?;
    let mut answer = pin!(async {
        let (parts, body) = sender.send_request(request).await?.into_parts();
        let body = Limited::new(body, bytes_max).collect().await.map_err(|error| anyhow!(error))?;
        Ok(Response::from_parts(parts, body.to_bytes()))
    });
    tokio::select! {
        answer = &mut answer => answer,
        // The answer may be complete although the connection has ended. If it is not, it has the error.
        _ = connection => answer.await,
    }
}
