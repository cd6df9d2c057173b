//! Hosts and origins for which a web listener answers requests. Browsers send the header `Host` with every request, and
//! `Origin` when a page opens a WebSocket. A page's scripts cannot forge either header.

/// Hosts under which a web listener can be reached, and origins whose pages may open WebSockets to it.
#[derive(Clone, Debug)]
pub struct AllowedOrigins {
    /// Scheme of the URLs of this listener: `http` or `https`.
    scheme: &'static str,
    /// Allowed values of the header `Host`. `None` allows any host: it is used with TLS, where the browser checks the
    /// host against the certificate.
    hosts: Option<Vec<String>>,
    /// Origins of other web sites whose pages may open WebSockets.
    origins: Vec<String>,
    /// `true` if every page on the browser's own machine may open WebSockets.
    allows_local_pages: bool,
}

/// Names of the loopback addresses, as they stand in a URL.
const LOOPBACK_NAMES: [&str; 3] = ["127.0.0.1", "localhost", "[::1]"];

impl AllowedOrigins {
    /// Creates the rules for a listener with TLS. Pages of its own origin and of `origins` (`https://host`, with the
    /// port if it is not 443, or a [local one](Self::is_local)) may open WebSockets.
    #[must_use]
    pub fn secure(origins: Vec<String>) -> Self {
        Self { scheme: "https", hosts: None, origins, allows_local_pages: false }
    }

    /// Creates the rules for a listener without TLS on this machine's loopback addresses. No certificate vouches for a
    /// name there, and an attacker's name can be made to resolve to these addresses (DNS rebinding). Therefore only the
    /// names of the loopback addresses are allowed.
    #[must_use]
    pub fn loopback(port: u16) -> Self {
        let hosts = LOOPBACK_NAMES.map(|name| match port {
            80 => name.to_owned(),
            port => format!("{name}:{port}"),
        });
        Self { scheme: "http", hosts: Some(hosts.to_vec()), origins: Vec::new(), allows_local_pages: false }
    }

    /// With `true`, lets the pages of all [local origins](Self::is_local) open WebSockets, for apps under development.
    #[must_use]
    pub const fn with_local_pages(mut self, are_allowed: bool) -> Self {
        self.allows_local_pages = are_allowed;
        self
    }

    /// Returns `true` for the origin of a page on the browser's own machine, such as `http://localhost:5173`.
    #[must_use]
    pub fn is_local(origin: &str) -> bool {
        let is_port = |port: &str| !port.starts_with('+') && port.parse::<u16>().is_ok();
        let host = origin.strip_prefix("http://").or_else(|| origin.strip_prefix("https://"));
        let rest = host.and_then(|host| LOOPBACK_NAMES.iter().find_map(|name| host.strip_prefix(name)));
        rest.is_some_and(|rest| rest.is_empty() || rest.strip_prefix(':').is_some_and(is_port))
    }

    /// Returns `true` if the listener answers requests for this host.
    #[must_use]
    pub fn allows_host(&self, host: &str) -> bool {
        self.hosts
            .as_ref()
            .is_none_or(|hosts| hosts.iter().any(|known| known.eq_ignore_ascii_case(self.short(host))))
    }

    /// Returns `true` if a page of `origin` may open a WebSocket to this host. Browsers always send an origin, so
    /// `None` means another kind of client. Only the host is checked then.
    #[must_use]
    pub fn allows_websocket(&self, host: &str, origin: Option<&str>) -> bool {
        let is_guest = |origin| self.lists(origin) || (self.allows_local_pages && Self::is_local(origin));
        self.allows_api(host, origin) || (self.allows_host(host) && origin.is_some_and(is_guest))
    }

    /// Returns `true` if a page of `origin` may call the HTTP API of this host. A call carries the user's cookie, while a
    /// WebSocket needs a token. So of the other origins, only those that are listed and have TLS may.
    #[must_use]
    pub fn allows_api(&self, host: &str, origin: Option<&str>) -> bool {
        let Some(origin) = origin else { return self.allows_host(host) };
        let is_own = origin
            .strip_prefix(self.scheme)
            .and_then(|rest| rest.strip_prefix("://"))
            .is_some_and(|of| of.eq_ignore_ascii_case(self.short(host)));
        self.allows_host(host) && (is_own || (origin.starts_with("https://") && self.lists(origin)))
    }

    fn lists(&self, origin: &str) -> bool {
        self.origins.iter().any(|known| known.eq_ignore_ascii_case(origin))
    }

    /// Returns the `ws://` or `wss://` URL of this host, for the content security policy. The policy has to list it,
    /// because in older browsers the source `'self'` does not cover WebSockets.
    pub(crate) fn websocket_source(&self, host: &str) -> String {
        let scheme = if self.scheme == "https" { "wss" } else { "ws" };
        format!("{scheme}://{host}")
    }

    /// Returns the host without the scheme's default port, because origins are written without it.
    fn short<'a>(&self, host: &'a str) -> &'a str {
        let port = if self.scheme == "https" { ":443" } else { ":80" };
        host.strip_suffix(port).unwrap_or(host)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn listener_with_tls_allows_its_own_and_configured_origins() {
        let allowed_origins = AllowedOrigins::secure(vec!["https://chat.example.org".to_owned()]);
        let cases = [
            ("iris.test:8443", Some("https://iris.test:8443"), true),
            ("Iris.Test:8443", Some("https://iris.test:8443"), true),
            ("iris.test:8443", Some("https://chat.example.org"), true),
            ("iris.test:8443", None, true),
            ("iris.test:443", Some("https://iris.test"), true),
            ("iris.test", Some("https://iris.test"), true),
            ("iris.test:8443", Some("http://iris.test:8443"), false),
            ("iris.test:8443", Some("https://iris.test"), false),
            ("iris.test:8443", Some("https://iris.test:8443.evil.example"), false),
            ("iris.test:8443", Some("https://evil.example"), false),
            ("iris.test:8443", Some("https://chat.example.org.evil.example"), false),
            ("iris.test:8443", Some("https://sub.chat.example.org"), false),
            ("iris.test:8443", Some("null"), false),
            ("iris.test:8443", Some(""), false),
        ];
        for (host, origin, expected) in cases {
            assert!(allowed_origins.allows_host(host));
            assert_eq!(allowed_origins.allows_websocket(host, origin), expected, "{host} {origin:?}");
        }
    }

    #[test]
    fn local_pages_get_websockets_but_not_the_api() {
        let host = "localhost:7445";
        let open = AllowedOrigins::loopback(7445).with_local_pages(true);
        for origin in
            ["http://localhost:5173", "https://127.0.0.1:1", "http://[::1]:3000", "http://localhost"]
        {
            assert!(
                open.allows_websocket(host, Some(origin)) && !open.allows_api(host, Some(origin)),
                "{origin}"
            );
            assert!(!open.allows_websocket("evil.example", Some(origin)), "{origin}");
        }
        for rest in [".evil.example", ":1.evil.example", ":1@evil.example", ":", ":+1", ":65536", ":1/", "x"]
        {
            assert!(!open.allows_websocket(host, Some(&format!("http://localhost{rest}"))), "{rest}");
        }
        let listing = AllowedOrigins::secure(vec!["http://localhost:5173".to_owned()]);
        assert!(listing.allows_websocket("iris.test", Some("http://localhost:5173")));
        assert!(!listing.allows_websocket("iris.test", Some("http://localhost:5174")));
        assert!(!listing.allows_api("iris.test", Some("http://localhost:5173")));
    }

    #[test]
    fn listener_without_tls_allows_only_loopback_names() {
        let allowed_origins = AllowedOrigins::loopback(7445);
        for host in ["127.0.0.1:7445", "localhost:7445", "LOCALHOST:7445", "[::1]:7445"] {
            assert!(
                allowed_origins.allows_host(host) && allowed_origins.allows_websocket(host, None),
                "{host}"
            );
            assert!(allowed_origins.allows_websocket(host, Some(&format!("http://{host}"))), "{host}");
            for origin in ["https://127.0.0.1:7445", "http://127.0.0.1", "http://evil.example", "null"] {
                assert!(!allowed_origins.allows_websocket(host, Some(origin)), "{host} {origin}");
            }
        }
        assert!(!allowed_origins.allows_websocket("localhost:7445", Some("http://127.0.0.1:7445")));
        for host in ["evil.example:7445", "127.0.0.1", "127.0.0.1:7446", "127.0.0.2:7445", "localhost.:7445"]
        {
            assert!(!allowed_origins.allows_host(host), "{host}");
            assert!(
                !allowed_origins.allows_websocket(host, None)
                    && !allowed_origins.allows_websocket(host, Some(&format!("http://{host}")))
            );
        }
        assert!(AllowedOrigins::loopback(80).allows_websocket("localhost", Some("http://localhost")));
    }
}
