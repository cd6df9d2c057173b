//! The contact that requests to push services name (RFC 8292 section 2.1).

use hyper::Uri;
use iris_http_client::destination::is_public_name;

/// The contact of a server that has no public name. Apple refuses names that cannot be on the Internet. This one is there, and
/// is reserved (RFC 2606), so that it leads to no stranger.
const NOBODY: &str = "https://example.com";

/// Returns the contact for a server whose configuration has none. `origin` is the URL under which a device knows the server.
pub(super) fn default_contact(origin: &str) -> String {
    match origin.parse::<Uri>().ok().as_ref().and_then(Uri::host) {
        Some(host) if is_public_name(host) => format!("https://{host}"),
        _ => NOBODY.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_public_name_is_the_contact() {
        assert_eq!(default_contact("https://chat.example.org:8443"), "https://chat.example.org");
        for host in "localhost:7444 chat Chat.Office.LOCAL chat.local. a.home.arpa a.internal 192.0.2.1 [::1]"
            .split(' ')
        {
            assert_eq!(default_contact(&format!("https://{host}")), NOBODY, "{host}");
        }
    }
}
