//! A provider's description of itself (OpenID Connect Discovery 1.0).

use hyper::{Request, Uri};
use iris_http_client::Client;
use iris_types::Timestamp;
use serde::Deserialize;

use crate::error::Error;
use crate::transport;

/// The scope that asks for a refresh token which outlasts the user's session at the provider.
pub(crate) const OFFLINE_ACCESS: &str = "offline_access";

/// The endpoints and abilities of a provider. A list that it leaves out is `None`.
#[derive(Clone, Debug, Deserialize)]
pub struct Metadata {
    issuer: String,
    pub(crate) authorization_endpoint: String,
    pub(crate) token_endpoint: String,
    pub(crate) jwks_uri: String,
    pub(crate) userinfo_endpoint: Option<String>,
    scopes_supported: Option<Vec<String>>,
    token_endpoint_auth_methods_supported: Option<Vec<String>>,
    id_token_signing_alg_values_supported: Option<Vec<String>>,
    /// `true` if each answer at the callback names the issuer (RFC 9207).
    #[serde(default)]
    authorization_response_iss_parameter_supported: bool,
    /// The provider's clock when it has answered, in whole seconds.
    #[serde(skip)]
    pub date: Option<Timestamp>,
}

impl Metadata {
    pub(crate) async fn fetch(http: &Client, issuer: &str) -> Result<Self, Error> {
        let url = format!("{}/.well-known/openid-configuration", issuer.trim_end_matches('/'));
        let answer = transport::send(http, "discovery document", Request::get(url), String::new()).await?;
        let metadata = Self { date: answer.date, ..answer.json()? };
        metadata.check(issuer)?;
        Ok(metadata)
    }

    /// Returns `true` unless the provider says that it has no scope for refresh tokens.
    #[must_use]
    pub fn may_offer_offline_access(&self) -> bool {
        lists(&self.scopes_supported, OFFLINE_ACCESS).unwrap_or(true)
    }

    pub(crate) fn offers_scope(&self, scope: &str) -> bool {
        lists(&self.scopes_supported, scope).unwrap_or(false)
    }

    /// Returns `true` if the client's secret has to be in the body, instead of the header that the standard prefers.
    pub(crate) fn wants_secret_in_body(&self) -> bool {
        let methods = &self.token_endpoint_auth_methods_supported;
        lists(methods, "client_secret_basic") == Some(false)
            && lists(methods, "client_secret_post") == Some(true)
    }

    /// Returns `true` if an answer at the callback with this parameter `iss` can be from this provider.
    pub(crate) fn has_sent(&self, iss: Option<&str>) -> bool {
        iss.map_or(!self.authorization_response_iss_parameter_supported, |iss| iss == self.issuer)
    }

    fn check(&self, issuer: &str) -> Result<(), Error> {
        if self.issuer != issuer {
            let named = if is_https(&self.issuer) { &self.issuer } else { "no URL with https" };
            return Err(Error::Unusable(format!("it gives its issuer as {named}, and not as {issuer}")));
        }
        let required = [&self.authorization_endpoint, &self.token_endpoint, &self.jwks_uri];
        if !required.into_iter().chain(&self.userinfo_endpoint).all(|url| is_https(url)) {
            return Err(Error::Unusable("one of its endpoints is no URL with https".to_owned()));
        }
        let algorithms = &self.id_token_signing_alg_values_supported;
        if ["RS256", "PS256", "ES256", "EdDSA"].iter().all(|name| lists(algorithms, name) == Some(false)) {
            return Err(Error::Unusable("it signs with none of RS256, PS256, ES256 and EdDSA".to_owned()));
        }
        Ok(())
    }
}

/// Returns `true` for a URL with `https` and a host, and without a login or a fragment.
#[must_use]
pub fn is_https(text: &str) -> bool {
    let Ok(url) = text.parse::<Uri>() else { return false }; // It is no URL at all.
    let has_login = url.authority().is_some_and(|authority| authority.as_str().contains('@'));
    let has_host = url.host().is_some_and(|host| !host.is_empty());
    text.starts_with("https://") && has_host && !has_login && !text.contains('#')
}

fn lists(list: &Option<Vec<String>>, value: &str) -> Option<bool> {
    list.as_ref().map(|list| list.iter().any(|one| one == value))
}
