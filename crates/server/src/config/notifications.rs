//! The section `[notifications]`.

use std::path::PathBuf;

use hyper::Uri;
use hyper::http::uri::Authority;
use serde::Deserialize;

/// Settings for notifications by Web Push.
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields, default)]
pub struct Notifications {
    /// `false` if the server accepts no subscriptions and contacts no push service.
    pub(crate) enabled: bool,
    /// Push services that may have a private address or another port than 443, each as `HOST` or `HOST:PORT`.
    pub(crate) own_services: Vec<String>,
    /// URL with `mailto:` or `https:` at which the operators of push services can reach those of this server.
    pub(crate) contact: Option<String>,
    /// PEM file with certificates that verify push services, in addition to those of the system.
    pub(crate) ca_file: Option<PathBuf>,
}

impl Default for Notifications {
    fn default() -> Self {
        Self { enabled: true, own_services: Vec::new(), contact: None, ca_file: None }
    }
}

impl Notifications {
    pub(super) fn check(&self) -> Result<(), (&'static str, String)> {
        if let Some(contact) = self.contact.as_ref().filter(|contact| !is_contact(contact)) {
            return Err(("contact", format!("`{contact}` is neither mailto:NAME@DOMAIN nor https://HOST")));
        }
        match self.own_services.iter().find(|service| service.parse::<Authority>().is_err()) {
            Some(service) => Err(("own_services", format!("`{service}` is not HOST or HOST:PORT"))),
            None => Ok(()),
        }
    }
}

fn is_contact(text: &str) -> bool {
    let is_mail = text.strip_prefix("mailto:").is_some_and(|address| {
        address.split_once('@').is_some_and(|(name, domain)| !name.is_empty() && domain.contains('.'))
    });
    let is_page = text.parse::<Uri>().is_ok_and(|url| url.scheme_str() == Some("https"));
    // Apple refuses the forms `mailto: NAME@DOMAIN` and `mailto:<NAME@DOMAIN>`.
    (is_mail || is_page) && text.bytes().all(|byte| byte.is_ascii_graphic() && !matches!(byte, b'<' | b'>'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn contact_is_a_plain_url_of_mail_or_https() {
        assert!(is_contact("mailto:it@example.org") && is_contact("https://example.org/help"));
        for wrong in [
            "",
            "it@example.org",
            "mailto: it@example.org",
            "mailto:<it@example.org>",
            "mailto:it@localhost",
            "http://example.org",
        ] {
            assert!(!is_contact(wrong), "{wrong}");
        }
    }
}
