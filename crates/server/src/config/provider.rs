//! The sections `[[provider]]`.

use std::path::PathBuf;

use iris_http_api::ANY_DOMAIN;
use iris_server_limits::{
    PROVIDER_CREATION_LIMITS_MAX, PROVIDER_ISSUER_BYTES_MAX, PROVIDER_SESSION_DAYS,
    PROVIDER_SESSION_DAYS_MAX, PROVIDERS_MAX,
};
use iris_worker::account::DisplayName;
use serde::Deserialize;

/// Settings for single sign-on through one provider of OpenID Connect.
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Provider {
    /// Name on the button.
    pub(crate) name: String,
    pub(crate) issuer: String,
    pub(crate) client_id: String,
    pub(crate) client_secret_file: PathBuf,
    /// The claim that becomes the name of a new user. `None` takes the best one that the provider gives.
    pub(crate) user: Option<String>,
    /// `true` if users without an account get one.
    #[serde(default)]
    pub(crate) create: bool,
    /// The domains to which `create` is limited.
    #[serde(default)]
    pub(crate) create_domains: Vec<String>,
    /// The groups to which `create` is limited.
    #[serde(default)]
    pub(crate) create_groups: Vec<String>,
    /// The claim with a user's groups.
    #[serde(default = "groups")]
    pub(crate) groups_claim: String,
    /// The group whose members become administrators.
    pub(crate) admins: Option<String>,
    /// `true` if only owners sign in with a password or a passkey.
    #[serde(default)]
    pub(crate) only: bool,
    /// `false` if no refresh token is asked for.
    #[serde(default = "yes")]
    pub(crate) leaver_check: bool,
    /// Days for which a sign-in lasts if the provider gives no refresh token.
    #[serde(default = "session_days")]
    pub(crate) session_days: u32,
    /// `false` if the provider gives refresh tokens without `prompt=consent`. `None` goes by the kind of provider.
    pub(crate) ask_consent: Option<bool>,
    /// `true` if a visit re-authenticates although the provider does not ask the user anew.
    #[serde(default)]
    pub(crate) confirm_by_visit: bool,
    /// `true` if the provider's users may join open groups. `None` goes by the limits of new accounts.
    pub(crate) colleagues: Option<bool>,
    /// PEM file with the certificates that verify the provider. `None` selects those of the system.
    pub(crate) ca_file: Option<PathBuf>,
}

impl Provider {
    /// Checks all sections. An error is the name of the offending key and an explanation.
    pub(super) fn check_all(all: &[Self]) -> Result<(), (&'static str, String)> {
        if all.len() > PROVIDERS_MAX {
            return Err(("[[provider]]", format!("at most {PROVIDERS_MAX} of these sections")));
        }
        for (index, provider) in all.iter().enumerate() {
            provider.check()?;
            if all[..index].iter().any(|other| other.issuer == provider.issuer) {
                return Err(("issuer", format!("two providers have {}", provider.issuer)));
            }
        }
        Ok(())
    }

    pub(super) fn paths(&mut self) -> impl Iterator<Item = &mut PathBuf> {
        std::iter::once(&mut self.client_secret_file).chain(&mut self.ca_file)
    }

    fn check(&self) -> Result<(), (&'static str, String)> {
        if self.name.parse::<DisplayName>().is_err() {
            return Err(("[[provider]]", "`name` has 1 to 100 bytes of visible text".to_owned()));
        }
        let issuer = &self.issuer;
        // The value is not repeated, because it may contain a password.
        if !iris_oidc::is_https(issuer) || issuer.contains('?') || issuer.len() > PROVIDER_ISSUER_BYTES_MAX {
            return Err(("issuer", "https://HOST or https://HOST/PATH, as the provider gives it".to_owned()));
        }
        if issuer.contains("/.well-known/") {
            return Err(("issuer", "leave out /.well-known/ and all that follows it".to_owned()));
        }
        let texts = [
            ("client_id", Some(&self.client_id)),
            ("user", self.user.as_ref()),
            ("groups_claim", Some(&self.groups_claim)),
            ("admins", self.admins.as_ref()),
        ];
        if let Some((key, _)) =
            texts.into_iter().find(|(_, text)| text.is_some_and(|text| text.trim().is_empty()))
        {
            return Err((key, "it is empty".to_owned()));
        }
        if !(1..=PROVIDER_SESSION_DAYS_MAX).contains(&self.session_days) {
            return Err(("session_days", format!("1 to {PROVIDER_SESSION_DAYS_MAX}")));
        }
        self.check_creation()
    }

    fn check_creation(&self) -> Result<(), (&'static str, String)> {
        for (key, list) in [("create_domains", &self.create_domains), ("create_groups", &self.create_groups)]
        {
            if list.len() > PROVIDER_CREATION_LIMITS_MAX || list.iter().any(|text| text.trim().is_empty()) {
                return Err((
                    key,
                    format!("at most {PROVIDER_CREATION_LIMITS_MAX} values, none of them empty"),
                ));
            }
        }
        let is_in_domain = |letter: char| letter.is_alphanumeric() || letter == '.' || letter == '-';
        let is_domain = |text: &String| text.chars().all(is_in_domain);
        if self.create_domains != [ANY_DOMAIN] && !self.create_domains.iter().all(is_domain) {
            return Err((
                "create_domains",
                "whole domains such as \"example.org\", or only \"*\"".to_owned(),
            ));
        }
        Ok(())
    }
}

fn groups() -> String {
    "groups".to_owned()
}

const fn session_days() -> u32 {
    PROVIDER_SESSION_DAYS
}

const fn yes() -> bool {
    true
}
