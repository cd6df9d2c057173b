//! Outgoing requests: HTTP/1.1 with one connection for each, over TLS 1.3 or 1.2 for other services.
//! Redirects are never followed.

#![forbid(unsafe_code)]

pub mod blocking;
pub mod destination;
mod proxy;

use std::path::Path;
use std::pin::pin;
use std::sync::Arc;
use std::time::UNIX_EPOCH;

use anyhow::{Context, Result, anyhow};
use bytes::Bytes;
use http_body_util::{BodyExt as _, Collected, Limited};
use hyper::body::Body;
use hyper::header::{DATE, HOST, HeaderMap, HeaderValue, RETRY_AFTER};
use hyper::{Request, Response, Uri};
use hyper_util::rt::TokioIo;
use iris_types::Timestamp;
use rustls::{ClientConfig, RootCertStore};
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, ServerName};
use tokio::io::{AsyncRead, AsyncWrite};
pub use tokio_rustls::TlsConnector;

pub use crate::proxy::Proxy;

/// A connection to a server: a socket, or a tunnel through a proxy.
pub trait Stream: AsyncRead + AsyncWrite + Unpin + Send + 'static {}

impl<T: AsyncRead + AsyncWrite + Unpin + Send + 'static> Stream for T {}

/// Certificates of the authorities that a client trusts.
pub type Authorities = Vec<CertificateDer<'static>>;

pub fn read_authorities(file: &Path) -> Result<Authorities> {
    iris_server_files::read_pem(file)
        .and_then(|pem| Ok(CertificateDer::pem_slice_iter(pem.as_bytes()).collect::<Result<_, _>>()?))
        .with_context(|| format!("cannot read {}", file.display()))
}

pub fn system_authorities() -> Authorities {
    rustls_native_certs::load_native_certs().certs
}

/// Returns a connector that trusts `authorities`, or `None` if none of them is usable.
pub fn connector(authorities: Authorities) -> Option<TlsConnector> {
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

/// Sends a request with an absolute URL over `socket`, and returns the answer. Its body is an error if it is cut short or
/// has more than `bytes_max` bytes. The caller has to limit the time. Errors name the host, but not the path.
pub async fn exchange(
    tls: &TlsConnector,
    socket: impl Stream,
    request: Request<impl Body<Data: Send, Error: std::error::Error + Send + Sync> + 'static>,
    bytes_max: usize,
) -> Result<Response<Result<Bytes>>> {
    let url = request.uri().clone();
    let stream = secure(tls, socket, &url).await?;
    send(stream, request, bytes_max).await
}

/// Does the work of [`exchange`] on a stream that is ready for HTTP. Without TLS, that is only for this machine.
pub async fn send(
    stream: impl Stream,
    mut request: Request<impl Body<Data: Send, Error: std::error::Error + Send + Sync> + 'static>,
    bytes_max: usize,
) -> Result<Response<Result<Bytes>>> {
    let url = request.uri().clone();
    let authority = url.authority().context("the URL has no host")?;
    request.headers_mut().insert(HOST, HeaderValue::from_str(authority.as_str())?);
    *request.uri_mut() = url.path_and_query().cloned().map_or_else(Uri::default, Uri::from);
    let (mut sender, connection) = hyper::client::conn::http1::handshake(TokioIo::new(stream)).await?;
    let mut answer = pin!(async {
        let (parts, body) = sender.send_request(request).await?.into_parts();
        let body = Limited::new(body, bytes_max).collect().await.map_err(|error| anyhow!(error));
        Ok(Response::from_parts(parts, body.map(Collected::to_bytes)))
    });
    tokio::select! {
        answer = &mut answer => answer,
        // The answer may be complete although the connection has ended. If it is not, it has the error.
        _ = connection => answer.await,
    }
}

/// Returns the host of a URL, without the brackets of IPv6, and its port.
pub fn host_and_port(url: &Uri) -> (&str, u16) {
    let usual_port = if url.scheme_str() == Some("http") { 80 } else { 443 };
    (url.host().unwrap_or_default().trim_matches(['[', ']']), url.port_u16().unwrap_or(usual_port))
}

/// Returns the milliseconds for which an answer asks to be left alone (RFC 9110 section 10.2.3), or `None` if it names no time.
/// A date is compared with the answer's own `Date` if there is one, because the two clocks may differ.
pub fn retry_after_ms(headers: &HeaderMap, now: Timestamp) -> Option<u64> {
    let millis = |date: &str| {
        let since = httpdate::parse_http_date(date).ok()?.duration_since(UNIX_EPOCH).ok()?;
        u64::try_from(since.as_millis()).ok()
    };
    let value = headers.get(RETRY_AFTER)?.to_str().ok()?.trim();
    if !value.is_empty() && value.bytes().all(|byte| byte.is_ascii_digit()) {
        return Some(value.parse().unwrap_or(u64::MAX).saturating_mul(1_000));
    }
    let sent_at = headers.get(DATE).and_then(|date| millis(date.to_str().ok()?));
    Some(millis(value)?.saturating_sub(sent_at.unwrap_or(now.0)))
}

/// Makes the TLS handshake with the host of `url`.
async fn secure<S: Stream>(
    tls: &TlsConnector,
    socket: S,
    url: &Uri,
) -> Result<tokio_rustls::client::TlsStream<S>> {
    let (host, port) = host_and_port(url);
    let name = ServerName::try_from(host.to_owned())?;
    tls.connect(name, socket).await.with_context(|| format!("no TLS with {host}:{port}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retry_after_is_seconds_or_a_date() {
        let minute = "Thu, 01 Jan 1970 00:01:00 GMT";
        for (value, date, expected) in [
            ("120", "", Some(120_000)),
            ("99999999999999999999999", "", Some(u64::MAX)),
            (minute, "", Some(50_000)),
            (minute, "Thu, 01 Jan 1970 00:00:58 GMT", Some(2_000)),
            (minute, "Fri, 02 Jan 1970 00:00:00 GMT", Some(0)),
            ("-1", "", None),
            ("", "", None),
        ] {
            let headers =
                [(RETRY_AFTER, HeaderValue::from_static(value)), (DATE, HeaderValue::from_static(date))];
            assert_eq!(
                retry_after_ms(&HeaderMap::from_iter(headers), Timestamp(10_000)),
                expected,
                "{value}"
            );
        }
    }
}
