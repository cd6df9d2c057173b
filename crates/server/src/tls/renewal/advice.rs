//! ACME Renewal Information (RFC 9773): the time at which the authority wants a certificate to be renewed. It is the only way
//! in which an authority tells a server that it has to revoke the certificate.
//!
//! The requests need no account. They are made here, because the ACME library creates one for them, and refuses answers
//! without `Retry-After`.

use anyhow::{Context, Result, ensure};
use hyper::Request;
use instant_acme::{BodyWrapper, CertificateIdentifier};
use iris_http_client::retry_after_ms;
use iris_server_files::wall;
use iris_server_limits::{RENEWAL_INFO_MS, RENEWAL_INFO_MS_MAX, RENEWAL_INFO_MS_MIN};
use iris_types::Timestamp;
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, Der};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use x509_parser::extensions::ParsedExtension;

use super::https::Https;

/// The authority's answer about one certificate.
pub(super) struct Advice {
    /// `None` if the authority offers no renewal information.
    pub(super) window: Option<Window>,
    /// Milliseconds after which the authority has to be asked again.
    pub(super) valid_for_ms: u64,
}

/// The period in which a certificate should be renewed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Window {
    begins_at: Timestamp,
    ends_at: Timestamp,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Directory {
    renewal_info: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct RenewalInfo {
    suggested_window: SuggestedWindow,
}

#[derive(Deserialize)]
struct SuggestedWindow {
    start: String,
    end: String,
}

impl Window {
    fn parse(suggested: &SuggestedWindow) -> Result<Self> {
        let time = |text: &str| -> Result<Timestamp> {
            let time: jiff::Timestamp =
                text.parse().ok().context("the window is not given in times of RFC 3339")?;
            Ok(Timestamp(u64::try_from(time.as_millisecond()).unwrap_or(0)))
        };
        let window = Self { begins_at: time(&suggested.start)?, ends_at: time(&suggested.end)? };
        ensure!(window.begins_at < window.ends_at, "the window ends before it begins");
        Ok(window)
    }

    /// Returns the time at `position` of 256 steps. Servers choose it at random, so that they do not all order at once.
    pub(super) fn time_at(self, position: u8) -> Timestamp {
        self.begins_at.plus_millis(self.ends_at.millis_since(self.begins_at) / 256 * u64::from(position))
    }
}

/// Returns the name by which an authority knows the first certificate in a PEM file. `None` if that does not name its
/// authority's key.
pub(super) fn identifier(pem: &[u8]) -> Option<CertificateIdentifier<'static>> {
    let der = CertificateDer::from_pem_slice(pem).ok()?;
    let (_, certificate) = x509_parser::parse_x509_certificate(&der).ok()?;
    let key = certificate.iter_extensions().find_map(|extension| match extension.parsed_extension() {
        ParsedExtension::AuthorityKeyIdentifier(authority) => authority.key_identifier.as_ref(),
        _ => None,
    })?;
    Some(CertificateIdentifier::new(Der::from_slice(key.0), Der::from_slice(certificate.raw_serial())))
}

/// Asks the authority with the directory at this URL about a certificate.
pub(super) async fn ask(
    https: &Https,
    directory: &str,
    certificate: &CertificateIdentifier<'_>,
) -> Result<Advice> {
    let (Directory { renewal_info }, _) = get(https, directory).await?;
    let Some(base) = renewal_info else {
        return Ok(Advice { window: None, valid_for_ms: RENEWAL_INFO_MS_MAX });
    };
    let url = format!("{}/{certificate}", base.trim_end_matches('/'));
    let (RenewalInfo { suggested_window }, asked_ms) = get(https, &url).await?;
    Ok(Advice {
        window: Some(Window::parse(&suggested_window).context(url)?),
        valid_for_ms: asked_ms.unwrap_or(RENEWAL_INFO_MS).clamp(RENEWAL_INFO_MS_MIN, RENEWAL_INFO_MS_MAX),
    })
}

/// Returns the JSON at a URL, and the time that `Retry-After` names.
async fn get<T: DeserializeOwned>(https: &Https, url: &str) -> Result<(T, Option<u64>)> {
    // RFC 8555 section 6.1 demands this header.
    let request = Request::get(url).header("User-Agent", "iris").body(BodyWrapper::default())?;
    let answer = https.exchange(request).await?;
    ensure!(answer.status().is_success(), "{url}: status {}", answer.status());
    let value = serde_json::from_slice(answer.body()).with_context(|| url.to_owned())?;
    Ok((value, retry_after_ms(answer.headers(), wall())))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn window_has_two_times_with_any_offset_in_their_order() {
        let parse =
            |start: &str, end: &str| Window::parse(&SuggestedWindow { start: start.into(), end: end.into() });
        let window = parse("1970-01-01T01:00:01.5+01:00", "1970-01-01T00:04:17.5Z").unwrap();
        assert_eq!([0, 255].map(|position| window.time_at(position).0), [1_500, 256_500]);
        for end in ["2030-01-01T00:00:00Z", "2029-01-01T00:00:00Z", "2031-01-01", ""] {
            assert!(parse("2030-01-01T00:00:00Z", end).is_err(), "{end}");
        }
    }
}
