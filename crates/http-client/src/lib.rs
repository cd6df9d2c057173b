//! Outgoing requests: HTTP/1.1, over TLS 1.3 or 1.2 for other services. Redirects are never followed.
//!
//! - [`Client`]: the only way to another service. It connects by a [`Route`], within the limits of a [`Policy`].
//! - [`Dependency`]: the health and the counters of that service.
//! - [`blocking`]: single requests of commands to a server of Iris.

#![forbid(unsafe_code)]

pub mod blocking;
mod client;
mod connection;
mod dependency;
pub mod destination;
mod proxy;
mod route;

use std::path::Path;
use std::sync::Arc;
use std::time::UNIX_EPOCH;

use anyhow::{Context, Result};
use hyper::Uri;
use hyper::header::{DATE, HeaderMap, RETRY_AFTER};
use iris_types::Timestamp;
use rustls::{ClientConfig, RootCertStore};
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, ServerName};
use tokio::io::{AsyncRead, AsyncWrite};
pub use tokio_rustls::TlsConnector;

pub use crate::client::{Client, Policy, Retries};
pub use crate::connection::Answer;
pub use crate::dependency::{Counts, Dependency, Failure, short_line};
pub use crate::route::{Lookup, NotPublic, Resolver, Route, resolve};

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
    use hyper::header::HeaderValue;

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
