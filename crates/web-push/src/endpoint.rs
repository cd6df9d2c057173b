//! The endpoint of a subscription, which is a URL at a push service.

use hyper::Uri;
use iris_server_limits::SUBSCRIPTION_URL_BYTES_MAX;

const HTTPS_PORT: u16 = 443;

/// The URL of a subscription: HTTPS, with a host and without a user.
pub struct Endpoint {
    pub url: Uri,
    /// Name or address in small letters, without the brackets of IPv6.
    pub host: String,
    pub port: u16,
    /// Host and port as in an origin: `push.example.org`, or `push.example.org:8443`.
    pub service: String,
}

impl Endpoint {
    pub fn parse(text: &str) -> Option<Self> {
        let url: Uri = text.parse().ok().filter(|_| text.len() <= SUBSCRIPTION_URL_BYTES_MAX)?;
        let authority = url.authority().filter(|_| url.scheme_str() == Some("https"))?;
        let (name, port) =
            (authority.host().to_ascii_lowercase(), authority.port_u16().unwrap_or(HTTPS_PORT));
        let service = if port == HTTPS_PORT { name.clone() } else { format!("{name}:{port}") };
        let host = name.trim_matches(['[', ']']).to_owned();
        let endpoint = Self { host, port, service, url: url.clone() };
        // This refuses a user before the host, and a port that is no number.
        (!name.is_empty() && endpoint.is_at(authority.as_str())).then_some(endpoint)
    }

    /// Returns `true` if `service` is the endpoint's host and port. The port 443 may be left out.
    pub fn is_at(&self, service: &str) -> bool {
        service.strip_suffix(":443").unwrap_or(service).eq_ignore_ascii_case(&self.service)
    }

    pub const fn has_usual_port(&self) -> bool {
        self.port == HTTPS_PORT
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn endpoint_is_https_with_a_plain_host() {
        let service = |text: &str| Endpoint::parse(text).map(|endpoint| endpoint.service);
        assert_eq!(service("https://Push.example.org:443/a?b").unwrap(), "push.example.org");
        assert_eq!(service("https://[::1]:8443/a").unwrap(), "[::1]:8443");
        let long = format!("https://a.org/{}", "a".repeat(SUBSCRIPTION_URL_BYTES_MAX));
        for wrong in
            ["http://a.org/", "https://b.org@a.org/", "https://a.org:99999/", "https://:1/", "/a", &long]
        {
            assert_eq!(service(wrong), None, "{wrong}");
        }
        let endpoint = Endpoint::parse("https://a.org:8443/").unwrap();
        assert_eq!(["A.org:8443", "a.org", "a.org:443"].map(|one| endpoint.is_at(one)), [true, false, false]);
    }
}
