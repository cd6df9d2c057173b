//! API keys of bots, and the tokens that a client gets for one.

use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use hyper::Method;
use iris_types::{DeviceId, ErrorCode, Refusal, UserId, pasted};
use serde_json::json;
use zeroize::Zeroizing;

use crate::connect::Servers;
use crate::{ConnectError, TokenError, TokenSource, Trust, key_file, server_api};

const PREFIX: &str = "iris_";
/// Bytes of a key's id and secret. They follow the name of its bot.
const ID_AND_SECRET_BYTES: usize = 8 + 32; // layout
/// Beginning of the error of a provider whose key can never get a token. A provider has only text for its errors.
const REFUSED: &str = "the server refuses the API key: ";

/// The API key of a bot, as `iris admin bot create` prints it. It is never printed, and is overwritten when it is dropped.
#[derive(Clone)]
pub struct ApiKey {
    text: Zeroizing<String>,
    user: UserId,
}

/// Reason why there is no [`ApiKey`].
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ApiKeyError {
    #[error("cannot read an API key from {path}: {error}")]
    #[non_exhaustive]
    File { path: PathBuf, error: std::io::Error },
    #[error("that is not an API key: one begins with `iris_`, and `iris admin bot create` prints it")]
    Malformed,
}

impl ApiKey {
    /// Reads a key from a file, however an editor has saved it. Blocks.
    ///
    /// # Errors
    /// [`ApiKeyError`].
    pub fn read(path: impl AsRef<Path>) -> Result<Self, ApiKeyError> {
        let path = path.as_ref();
        let bytes =
            key_file::read(path).map_err(|error| ApiKeyError::File { path: path.to_owned(), error })?;
        Self::from_pasted(&Zeroizing::new(bytes)).ok_or(ApiKeyError::Malformed)
    }

    /// Returns the user name of the key's bot.
    #[must_use]
    pub const fn user(&self) -> &UserId {
        &self.user
    }

    fn from_pasted(bytes: &[u8]) -> Option<Self> {
        let text = pasted::word(bytes).ok()?;
        let decoded = Zeroizing::new(BASE64_URL_SAFE_NO_PAD.decode(text.strip_prefix(PREFIX)?).ok()?);
        let (user, _) = decoded.split_last_chunk::<ID_AND_SECRET_BYTES>()?;
        Some(Self { user: UserId::from_bytes(user).ok()?, text })
    }
}

impl std::str::FromStr for ApiKey {
    type Err = ApiKeyError;

    fn from_str(text: &str) -> Result<Self, ApiKeyError> {
        Self::from_pasted(text.as_bytes()).ok_or(ApiKeyError::Malformed)
    }
}

impl fmt::Debug for ApiKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ApiKey").field("user", &self.user).finish_non_exhaustive()
    }
}

impl TokenSource {
    /// Returns a source that exchanges `key` for a new token of `device` before each connection. The key needs the scope `chat`.
    /// `server` and `trust` are those of [`crate::Options`], and its user is [`ApiKey::user`]. Blocks.
    ///
    /// If the server refuses the key, the client reports the reason as [`crate::event::Event::ConnectFailed`], and then
    /// [`crate::event::Event::Stopped`] with `token_revoked`.
    ///
    /// # Errors
    /// [`ConnectError`] if the address is malformed, or the certificates cannot be read.
    pub fn api_key(
        server: &str,
        trust: &Trust,
        key: ApiKey,
        device: &DeviceId,
    ) -> Result<Self, ConnectError> {
        let servers = Servers::new(server, trust)?;
        let body = json!({"device": device.as_str()}).to_string();
        Ok(Self::Provider(Arc::new(move || {
            // The caller's runtime may have only one thread, which must not wait for this one.
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
            runtime.map_err(|error| error.to_string())?.block_on(fetch_token(&servers, &key, &body))
        })))
    }
}

async fn fetch_token(servers: &Servers, key: &ApiKey, body: &str) -> Result<String, String> {
    match server_api::ask(servers, Method::POST, "me/tokens", &key.text, body).await {
        Ok(answer) => {
            answer["token"].as_str().map(str::to_owned).ok_or_else(|| "the answer has no token".to_owned())
        }
        Err(error) if error.is_about_credentials() => Err(format!("{REFUSED}{error}")),
        Err(error) => Err(error.to_string()),
    }
}

/// Returns the reason to stop for good, if the server has refused an API key.
pub(crate) fn refusal_of(error: &ConnectError) -> Option<Refusal> {
    let is_refused =
        matches!(error, ConnectError::Token(TokenError::Provider(text)) if text.starts_with(REFUSED));
    is_refused.then_some(Refusal::new(ErrorCode::TokenRevoked))
}
