//! The section `[traces]`.

use std::num::NonZeroU64;
use std::path::PathBuf;

use hyper::Uri;
use serde::Deserialize;

/// Settings for the export of traces.
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Traces {
    /// URL at which a collector takes traces by OTLP over HTTP.
    pub(crate) endpoint: String,
    /// One message in so many is traced.
    #[serde(default = "one_in_a_thousand")]
    pub(crate) one_in: NonZeroU64,
    /// PEM file with the certificates that verify the collector. `None` selects those of the system.
    pub(crate) ca_file: Option<PathBuf>,
    /// File with further headers for each request, such as a key.
    pub(crate) headers_file: Option<PathBuf>,
}

impl Traces {
    pub(super) fn paths(&mut self) -> impl Iterator<Item = &mut PathBuf> {
        self.ca_file.iter_mut().chain(&mut self.headers_file)
    }

    pub(super) fn check(&self) -> Result<(), (&'static str, String)> {
        if is_endpoint(&self.endpoint) {
            return Ok(());
        }
        // The value is not repeated, because it may contain a password.
        Err((
            "endpoint",
            "a URL with a path and without a login, like http://127.0.0.1:4318/v1/traces".to_owned(),
        ))
    }
}

fn one_in_a_thousand() -> NonZeroU64 {
    NonZeroU64::MIN.saturating_add(999)
}

fn is_endpoint(text: &str) -> bool {
    text.parse::<Uri>().is_ok_and(|url| {
        let has_host = url.host().is_some_and(|host| !host.is_empty());
        let has_login = url.authority().is_some_and(|authority| authority.as_str().contains('@'));
        matches!(url.scheme_str(), Some("http" | "https")) && has_host && !has_login && url.path() != "/"
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn endpoint_is_a_whole_url_of_http() {
        assert!(is_endpoint("http://127.0.0.1:4318/v1/traces") && is_endpoint("https://example.org/otlp"));
        for wrong in
            ["", "localhost:4317", "grpc://a/b", "http://a:4318", "http://a/", "https://me:secret@a/b"]
        {
            assert!(!is_endpoint(wrong), "{wrong}");
        }
    }
}
