//! The section `[notifications]`.

use std::path::PathBuf;

use hyper::http::uri::Authority;
use serde::Deserialize;

/// Settings for notifications by Web Push.
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Notifications {
    /// `false` if the server accepts no subscriptions and contacts no push service.
    pub(crate) enabled: bool,
    /// Push services that may have a private address or another port than 443, each as `HOST` or `HOST:PORT`.
    pub(crate) own_services: Vec<String>,
    /// PEM file with certificates that verify push services, in addition to those of the system.
    pub(crate) ca_file: Option<PathBuf>,
}

impl Default for Notifications {
    fn default() -> Self {
        Self { enabled: true, own_services: Vec::new(), ca_file: None }
    }
}

impl Notifications {
    pub(super) fn check(&self) -> Result<(), (&'static str, String)> {
        match self.own_services.iter().find(|service| service.parse::<Authority>().is_err()) {
            Some(service) => Err(("own_services", format!("`{service}` is not HOST or HOST:PORT"))),
            None => Ok(()),
        }
    }
}
