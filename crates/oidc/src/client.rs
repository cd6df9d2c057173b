//! The requests to one provider. Its metadata and keys are kept between them.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use form_urlencoded::{Serializer, byte_serialize};
use hyper::header::{AUTHORIZATION, CONTENT_TYPE};
use hyper::{Request, StatusCode};
use iris_http_client::{Dependency, TlsConnector};
use iris_server_limits::{PROVIDER_KEYS_REFETCH_MS, REFRESH_TOKEN_BYTES_MAX, SESSION_IDLE_MS_MAX};
use iris_types::Timestamp;
use serde::Deserialize;
use tokio::time::Instant;
use zeroize::Zeroizing;

use crate::authorization::Authorization;
use crate::error::{Error, TokenFault};
use crate::id_token::{self, Expected};
use crate::keys::Keys;
use crate::metadata::{Metadata, OFFLINE_ACCESS};
use crate::person::Person;
use crate::transport;

/// A code or refresh token that no provider has issued. Its refusal shows that the client's secret is accepted.
const NEVER_ISSUED: &str = "iris-checks-its-client-secret";

/// This server as a client of a provider.
pub struct Registration {
    pub issuer: String,
    pub client_id: String,
    pub client_secret: Zeroizing<String>,
    pub tls: TlsConnector,
    /// The claims that the caller reads. They decide the scopes, and if the userinfo endpoint is asked.
    pub claims: Vec<String>,
    /// `true` if `prompt=consent` is sent, without which the standard gives no refresh token.
    pub asks_consent: bool,
}

/// The client of one provider.
pub struct Client {
    registration: Registration,
    http: iris_http_client::Client,
    metadata: Mutex<Option<Arc<Metadata>>>,
    /// Checks wait at this lock while one of them fetches the keys.
    keys: tokio::sync::Mutex<KnownKeys>,
}

#[derive(Default)]
struct KnownKeys {
    keys: Keys,
    /// Last time at which a token with an unknown key has made this client fetch the keys.
    missed_at: Option<Instant>,
}

/// The answer of a token endpoint.
#[derive(Deserialize)]
pub struct Tokens {
    access_token: String,
    id_token: Option<String>,
    pub refresh_token: Option<String>,
}

#[derive(Deserialize)]
struct Refusal {
    error: String,
}

impl Client {
    #[must_use]
    pub fn new(registration: Registration, dependency: Arc<Dependency>) -> Self {
        let http = transport::client(dependency, registration.tls.clone());
        Self { registration, http, metadata: Mutex::default(), keys: tokio::sync::Mutex::default() }
    }

    #[must_use]
    pub fn issuer(&self) -> &str {
        &self.registration.issuer
    }

    /// Fetches metadata and keys anew. A key that the provider has withdrawn is refused from then on.
    pub async fn reload(&self) -> Result<Arc<Metadata>, Error> {
        let metadata = self.fetch_metadata().await?;
        let keys = Keys::fetch(&self.http, &metadata.jwks_uri).await?;
        self.keys.lock().await.keys = keys;
        Ok(metadata)
    }

    /// Checks that the token endpoint answers, and accepts the client's secret.
    pub async fn check_secret(&self, redirect_uri: &str) -> Result<(), Error> {
        match self.redeem_code(NEVER_ISSUED, redirect_uri, &NEVER_ISSUED.repeat(2)).await {
            Err(error) if error.is_general() => Err(error),
            _ => Ok(()),
        }
    }

    /// Returns `false` if the token endpoint refuses all refresh tokens of this client.
    pub async fn may_refresh(&self) -> bool {
        matches!(self.refresh(NEVER_ISSUED).await, Err(Error::Grant))
    }

    /// Returns the address at which the user signs in.
    pub async fn authorization_url(&self, visit: &Authorization) -> Result<String, Error> {
        let metadata = self.metadata().await?;
        let is_offline = !visit.is_reauthentication && metadata.may_offer_offline_access();
        // With any `max_age` the provider has to tell when the user has authenticated.
        let max_age_s = if visit.is_reauthentication { 0 } else { SESSION_IDLE_MS_MAX / 1_000 };
        let mut query = Serializer::new(String::new());
        query.extend_pairs([
            ("response_type", "code"),
            ("client_id", &self.registration.client_id),
            ("redirect_uri", &visit.redirect_uri),
            ("scope", &self.scopes(&metadata, is_offline)),
            ("state", &visit.state),
            ("nonce", &visit.nonce),
            ("code_challenge", &visit.challenge()),
            ("code_challenge_method", "S256"),
            ("max_age", &max_age_s.to_string()),
        ]);
        if visit.is_reauthentication {
            query.append_pair("prompt", "login");
        } else if is_offline && self.registration.asks_consent {
            query.append_pair("prompt", "consent");
        }
        let endpoint = &metadata.authorization_endpoint;
        let separator = if endpoint.contains('?') { '&' } else { '?' };
        Ok(format!("{endpoint}{separator}{}", query.finish()))
    }

    /// Redeems the code with which a browser has returned. `iss` is the parameter beside it.
    pub async fn finish(
        &self,
        visit: &Authorization,
        code: &str,
        iss: Option<&str>,
        now: Timestamp,
    ) -> Result<(Person, Tokens), Error> {
        // The code of another provider must not reach this one (RFC 9207).
        if !self.metadata().await?.has_sent(iss) {
            return Err(TokenFault::Issuer.into());
        }
        let tokens = self.redeem_code(code, &visit.redirect_uri, &visit.verifier).await?;
        let person = self.person(&tokens, Some(&visit.nonce), now).await?;
        Ok((person, tokens))
    }

    /// Uses a refresh token. If the answer has another one, the first may have ended.
    pub async fn refresh(&self, refresh_token: &str) -> Result<Tokens, Error> {
        let fields = [("grant_type", "refresh_token"), ("refresh_token", refresh_token)];
        match self.ask_for_tokens(&fields).await {
            // Not every provider keeps to the standard's code. Dex answers a revoked token with `invalid_request`.
            Err(Error::Refused(code)) if code == "invalid_request" || code == "access_denied" => {
                Err(Error::Grant)
            }
            answer => answer,
        }
    }

    /// Returns the present claims of `subject` after a refresh, or `None` if the answer was without an ID token.
    pub async fn refreshed_person(
        &self,
        tokens: &Tokens,
        subject: &str,
        now: Timestamp,
    ) -> Result<Option<Person>, Error> {
        if tokens.id_token.is_none() {
            return Ok(None);
        }
        let person = self.person(tokens, None, now).await?;
        if person.subject == subject { Ok(Some(person)) } else { Err(TokenFault::Subject.into()) }
    }

    fn scopes(&self, metadata: &Metadata, is_offline: bool) -> String {
        let reads = |claim: &str| self.registration.claims.iter().any(|wanted| wanted == claim);
        let mut scopes = vec!["openid", "profile"];
        scopes.extend(reads("email").then_some("email"));
        // The standard has no such scope, and some providers refuse one that they do not know.
        scopes.extend((reads("groups") && metadata.offers_scope("groups")).then_some("groups"));
        scopes.extend(is_offline.then_some(OFFLINE_ACCESS));
        scopes.join(" ")
    }

    async fn metadata(&self) -> Result<Arc<Metadata>, Error> {
        let known = self.metadata.lock().unwrap_or_else(PoisonError::into_inner).clone();
        match known {
            Some(metadata) => Ok(metadata),
            None => self.fetch_metadata().await,
        }
    }

    async fn fetch_metadata(&self) -> Result<Arc<Metadata>, Error> {
        let metadata = Arc::new(Metadata::fetch(&self.http, self.issuer()).await?);
        *self.metadata.lock().unwrap_or_else(PoisonError::into_inner) = Some(Arc::clone(&metadata));
        Ok(metadata)
    }

    async fn redeem_code(&self, code: &str, redirect_uri: &str, verifier: &str) -> Result<Tokens, Error> {
        let fields = [
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", redirect_uri),
            ("code_verifier", verifier),
        ];
        self.ask_for_tokens(&fields).await
    }

    async fn ask_for_tokens(&self, fields: &[(&str, &str)]) -> Result<Tokens, Error> {
        let Registration { client_id, client_secret, .. } = &self.registration;
        let metadata = self.metadata().await?;
        let mut request =
            Request::post(&metadata.token_endpoint).header(CONTENT_TYPE, "application/x-www-form-urlencoded");
        let mut fields = fields.to_vec();
        if metadata.wants_secret_in_body() {
            fields.extend([("client_id", client_id.as_str()), ("client_secret", client_secret.as_str())]);
        } else {
            request = request.header(AUTHORIZATION, basic_authorization(client_id, client_secret));
        }
        let body = Serializer::new(String::new()).extend_pairs(fields).finish();
        let answer = transport::send(&self.http, "token endpoint", request, body).await?;
        if answer.status.is_client_error()
            && answer.status != StatusCode::TOO_MANY_REQUESTS
            && let Ok(Refusal { error }) = serde_json::from_slice(&answer.body)
        {
            return Err(match Error::of_code(&error) {
                Error::Refused(_) if answer.status == StatusCode::UNAUTHORIZED => Error::Client,
                error => error,
            });
        }
        let mut tokens: Tokens = answer.json()?;
        tokens.refresh_token.take_if(|token| !(1..=REFRESH_TOKEN_BYTES_MAX).contains(&token.len()));
        Ok(tokens)
    }

    /// Checks the ID token, and asks the userinfo endpoint for the claims that it lacks.
    async fn person(&self, tokens: &Tokens, nonce: Option<&str>, now: Timestamp) -> Result<Person, Error> {
        let Registration { issuer, client_id, claims, .. } = &self.registration;
        let metadata = self.metadata().await?;
        let token = tokens.id_token.as_deref().ok_or(TokenFault::Malformed)?;
        let mut person = self.verify(&metadata, token, &Expected { issuer, client_id, nonce, now }).await?;
        let lacks_claims = claims.iter().any(|claim| !person.has(claim));
        if let Some(url) = metadata.userinfo_endpoint.as_ref().filter(|_| lacks_claims) {
            let request = Request::get(url).header(AUTHORIZATION, format!("Bearer {}", tokens.access_token));
            person.add(
                transport::send(&self.http, "userinfo endpoint", request, String::new()).await?.json()?,
            )?;
        }
        Ok(person)
    }

    /// Checks an ID token. One with an unknown key fetches the keys again, but not more often than the limit allows.
    async fn verify(
        &self,
        metadata: &Metadata,
        token: &str,
        expected: &Expected<'_>,
    ) -> Result<Person, Error> {
        let mut known = self.keys.lock().await;
        let pause = Duration::from_millis(PROVIDER_KEYS_REFETCH_MS);
        match id_token::verify(token, &known.keys, expected) {
            Err(TokenFault::UnknownKey) if known.missed_at.is_none_or(|at| at.elapsed() >= pause) => {
                // The first keys may be on their way still. Fetching those must not delay the next new one.
                if !known.keys.is_empty() {
                    known.missed_at = Some(Instant::now());
                }
                known.keys = Keys::fetch(&self.http, &metadata.jwks_uri).await?;
                Ok(id_token::verify(token, &known.keys, expected)?)
            }
            checked => Ok(checked?),
        }
    }
}

/// Returns the header with the client's id and secret. Both are encoded as in a form (RFC 6749 section 2.3.1).
fn basic_authorization(client_id: &str, secret: &str) -> String {
    let encoded = |text: &str| byte_serialize(text.as_bytes()).collect::<String>();
    format!("Basic {}", BASE64_STANDARD.encode(format!("{}:{}", encoded(client_id), encoded(secret))))
}
