//! Tokens: JSON Web Tokens signed with HS256 and nothing else (RFC 7519, RFC 7518 section 3.2).
//!
//! A token's claims give its user (`sub`), its device (`dev`), its lifetime (`iat` and `exp`, in seconds, at most 24
//! hours apart) and its unique id (`jti`). `nbf` is honoured if present, and all other claims are ignored. A token
//! without `dev` is *unbound*: any device can use it, and it is accepted only if the configuration allows that. Keys
//! named in the header (`kid`, `jku`, `jwk`, `x5c`) are ignored, because there is only one secret. Revocation is
//! checked by the core, not here.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use aws_lc_rs::{digest, hmac};
use iris_server_limits::{TOKEN_AHEAD_MS_MAX, TOKEN_LIFETIME_S_MAX, TOKEN_SECRET_BYTES_MIN};
use iris_types::limits::TOKEN_BYTES_MAX;
use iris_types::request::TokenInfo;
use iris_types::{DeviceId, ErrorCode, Refusal, Timestamp, UserId};
use jsonwebtoken::{Algorithm, DecodingKey, EncodingKey, Header, Validation};
use serde::{Deserialize, Deserializer, Serialize};

/// Beginning of the claim `jti` of each token that an API key gets.
pub const API_KEY_JTI_PREFIX: &str = "iris-api-key-";

/// Least number of distinct byte values that a token secret must contain. It rejects secrets such as "00000000…" or a
/// repeated word. 32 random bytes have about 30 distinct values, and practically never fewer than this.
const DISTINCT_BYTES_MIN: usize = 9;

/// Secret key that signs and verifies tokens. It has at least 32 bytes, is overwritten when it is dropped, and is never
/// printed.
#[derive(Clone)]
pub struct TokenSecret {
    verifying: DecodingKey,
    signing: EncodingKey,
    challenges: hmac::Key,
    tickets: hmac::Key,
    web_push: [u8; 32],
    status: SecretStatus,
}

/// Status of a [`TokenSecret`], which its clones and the sessions of its tokens share.
#[derive(Clone, Debug, Default)]
pub struct SecretStatus {
    is_withdrawn: Arc<AtomicBool>,
}

impl SecretStatus {
    pub(crate) fn withdraw(&self) {
        self.is_withdrawn.store(true, Ordering::Relaxed);
    }

    pub(crate) fn is_withdrawn(&self) -> bool {
        self.is_withdrawn.load(Ordering::Relaxed)
    }
}

/// A token that is good for a login.
#[derive(Clone, Debug)]
pub struct VerifiedToken {
    pub user: UserId,
    pub info: TokenInfo,
    /// Status of the secret that has signed it.
    pub secret: SecretStatus,
}

/// Reason why a secret is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WeakSecret {
    #[error("a token secret has at least {TOKEN_SECRET_BYTES_MIN} bytes, this one has {0}")]
    Short(usize),
    #[error("the token secret repeats itself: use random bytes, for example from `openssl rand -hex 32`")]
    Uniform,
}

/// Reason why a token cannot be created.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MintError {
    #[error("a token lives 1 to {TOKEN_LIFETIME_S_MAX} seconds, not {0}")]
    Lifetime(u64),
    #[error("the token cannot be signed")]
    Signature,
}

/// Reason why a token is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TokenError {
    /// The signature is wrong, or the algorithm is not HS256. Somebody may be guessing the secret.
    #[error("the signature is wrong")]
    Signature,
    /// The signature is valid, but the back-end that has signed the token has to be corrected.
    #[error(transparent)]
    Claims(#[from] ClaimsError),
    /// The signature is valid, but the token is refused for another reason.
    #[error("{0}")]
    Refused(ErrorCode),
}

/// Fault in the claims of a token with a valid signature. Clients get `bad_token` for each, and the log tells them apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum ClaimsError {
    #[error("it needs the claims `sub` and `jti` as text, and `iat` and `exp` as numbers of seconds")]
    Malformed,
    #[error("its `exp` has to be 1 to {TOKEN_LIFETIME_S_MAX} seconds after its `iat`")]
    Lifetime,
    #[error(
        "it names no device: add the claim `dev`, as `iris token --device` does, or set `accept_unbound` in [tokens]"
    )]
    NoDevice,
}

impl TokenError {
    /// Returns the code that is sent to the client.
    #[must_use]
    pub const fn code(self) -> ErrorCode {
        match self {
            Self::Signature | Self::Claims(_) => ErrorCode::BadToken,
            Self::Refused(code) => code,
        }
    }
}

impl From<TokenError> for Refusal {
    fn from(error: TokenError) -> Self {
        Self::new(error.code())
    }
}

impl TokenSecret {
    /// Creates a secret from at least 32 random bytes.
    ///
    /// # Errors
    /// [`WeakSecret`] if there are fewer bytes, or if they are not random.
    pub fn new(bytes: &[u8]) -> Result<Self, WeakSecret> {
        if bytes.len() < TOKEN_SECRET_BYTES_MIN {
            return Err(WeakSecret::Short(bytes.len()));
        }
        if distinct_bytes(bytes) < DISTINCT_BYTES_MIN {
            return Err(WeakSecret::Uniform);
        }
        // No token is signed over a text with spaces, so no token reveals this key.
        let derived = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, bytes), b"iris passkey challenges");
        let tickets = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, bytes), b"iris file tickets");
        let mut web_push = [0; 32];
        web_push.copy_from_slice(
            hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, bytes), b"iris web push").as_ref(),
        );
        // The library refuses only an empty secret.
        let empty = |_| WeakSecret::Short(0);
        Ok(Self {
            web_push,
            verifying: DecodingKey::from_secret(bytes).map_err(empty)?,
            signing: EncodingKey::from_secret(bytes).map_err(empty)?,
            challenges: hmac::Key::new(hmac::HMAC_SHA256, derived.as_ref()),
            tickets: hmac::Key::new(hmac::HMAC_SHA256, tickets.as_ref()),
            status: SecretStatus::default(),
        })
    }

    /// Returns `true` if both secrets were made from the same bytes.
    #[must_use]
    pub fn is_same_as(&self, other: &Self) -> bool {
        self.web_push == other.web_push
    }

    /// Ends the sessions whose tokens this secret or a clone of it has verified, as if those had expired.
    pub fn withdraw(&self) {
        self.status.withdraw();
    }

    /// Returns a key that is derived from the secret. With it, any edge recognises the challenges of all edges.
    #[must_use]
    pub fn challenge_key(&self) -> &hmac::Key {
        &self.challenges
    }

    /// Returns the key that signs the tickets of files. It is derived from the secret, so all edges have the same.
    pub(crate) fn ticket_key(&self) -> &hmac::Key {
        &self.tickets
    }

    /// Returns the private key to which new subscriptions to Web Push are bound. It is derived from the secret, so all
    /// edges have the same.
    #[must_use]
    pub const fn web_push_key(&self) -> &[u8; 32] {
        &self.web_push
    }
}

impl fmt::Debug for TokenSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TokenSecret(..)")
    }
}

/// Creates a signed token for `user` that is valid for `seconds` from `now` on. `jti` identifies the token and has to
/// be unique, except among tokens that are always revoked together: use random text. Without a `device`, any device can use the token.
///
/// # Errors
/// [`MintError::Lifetime`] unless 1 <= `seconds` <= 86,400.
pub fn mint(
    secret: &TokenSecret,
    user: &UserId,
    device: Option<&DeviceId>,
    now: Timestamp,
    seconds: u64,
    jti: &str,
) -> Result<String, MintError> {
    if seconds == 0 || seconds > TOKEN_LIFETIME_S_MAX {
        return Err(MintError::Lifetime(seconds));
    }
    let iat = now.0 / 1_000;
    let dev = device.map(DeviceId::as_str);
    let claims = NewClaims { sub: user.as_str(), dev, iat, exp: iat + seconds, jti };
    jsonwebtoken::encode(&Header::new(Algorithm::HS256), &claims, &secret.signing)
        .map_err(|_| MintError::Signature)
}

/// Checks the signature, claims and times of a token, and that `device` may use it.
///
/// # Errors
/// [`TokenError::Signature`], [`TokenError::Claims`], or [`TokenError::Refused`] with one of these codes:
/// [`ErrorCode::BadToken`] (the header is wrong), [`ErrorCode::InvalidName`], [`ErrorCode::TokenExpired`] (or not valid yet),
/// [`ErrorCode::WrongDevice`].
pub fn verify(
    secret: &TokenSecret,
    accept_unbound: bool,
    token: &[u8],
    device: &DeviceId,
    now: Timestamp,
) -> Result<VerifiedToken, TokenError> {
    let (user, info) = signed_claims(secret, token)?.check(accept_unbound, device, now)?;
    Ok(VerifiedToken { user, info, secret: secret.status.clone() })
}

/// Verifies a token's signature, and returns its user and properties without checking its expiry or device. This allows
/// a token to be revoked even if it has expired.
///
/// # Errors
/// [`TokenError::Signature`], [`TokenError::Claims`], or [`TokenError::Refused`] with [`ErrorCode::BadToken`] or
/// [`ErrorCode::InvalidName`].
pub fn inspect(secret: &TokenSecret, token: &[u8]) -> Result<(UserId, TokenInfo), TokenError> {
    signed_claims(secret, token)?.token_info()
}

/// Does the same as [`inspect`], and also returns the device to which the token is bound, if any.
///
/// # Errors
/// Those of [`inspect`].
pub fn inspect_with_device(
    secret: &TokenSecret,
    token: &[u8],
) -> Result<(UserId, Option<DeviceId>, TokenInfo), TokenError> {
    let claims = signed_claims(secret, token)?;
    let (user, info) = claims.token_info()?;
    let device = claims.dev.as_deref().map(DeviceId::new).transpose();
    Ok((user, device.map_err(|_| TokenError::Refused(ErrorCode::InvalidName))?, info))
}

/// Returns the user that a token names, without a check of the signature. Only for counting failed logins.
pub(crate) fn claimed_user(token: &[u8]) -> Option<UserId> {
    #[derive(Deserialize)]
    struct Claim {
        sub: String,
    }
    if token.len() > TOKEN_BYTES_MAX {
        return None;
    }
    let claim: Claim = jsonwebtoken::dangerous::insecure_decode_claims(token).ok()?;
    UserId::new(&claim.sub).ok()
}

#[derive(Serialize)]
struct NewClaims<'a> {
    sub: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    dev: Option<&'a str>,
    iat: u64,
    exp: u64,
    jti: &'a str,
}

#[derive(Deserialize)]
struct Claims {
    sub: String,
    #[serde(default, deserialize_with = "present")]
    dev: Option<String>,
    iat: NumericDate,
    exp: NumericDate,
    jti: String,
    #[serde(default, deserialize_with = "present")]
    nbf: Option<NumericDate>,
}

/// A time in seconds, which may have a fraction (RFC 7519 section 2).
#[derive(Clone, Copy, Deserialize)]
#[serde(untagged)]
enum NumericDate {
    Whole(u64),
    Fractional(f64),
}

impl NumericDate {
    /// Returns the whole seconds. Without its fraction a token ends earlier and counts as older for revocations, never later.
    fn seconds(self) -> Result<u64, ClaimsError> {
        match self {
            Self::Whole(seconds) => Ok(seconds),
            Self::Fractional(seconds) if seconds >= 0.0 => Ok(seconds as u64),
            Self::Fractional(_) => Err(ClaimsError::Malformed),
        }
    }
}

impl Claims {
    fn token_info(&self) -> Result<(UserId, TokenInfo), TokenError> {
        let issued_s = self.iat.seconds()?;
        let expires_s = self.exp.seconds()?;
        if !(1..=TOKEN_LIFETIME_S_MAX).contains(&expires_s.saturating_sub(issued_s)) {
            return Err(ClaimsError::Lifetime.into());
        }
        if self.jti.is_empty() {
            return Err(ClaimsError::Malformed.into());
        }
        let user = UserId::new(&self.sub).map_err(|_| TokenError::Refused(ErrorCode::InvalidName))?;
        let info = TokenInfo {
            id: token_id(&self.jti),
            issued_at: in_millis(issued_s),
            expires_at: in_millis(expires_s),
            is_bound: self.dev.is_some(),
        };
        Ok((user, info))
    }

    fn check(
        &self,
        accept_unbound: bool,
        device: &DeviceId,
        now: Timestamp,
    ) -> Result<(UserId, TokenInfo), TokenError> {
        let (user, info) = self.token_info()?;
        let not_before = in_millis(self.nbf.map_or(Ok(0), NumericDate::seconds)?);
        let too_early = now < not_before || info.issued_at.millis_since(now) > TOKEN_AHEAD_MS_MAX;
        if too_early || now >= info.expires_at {
            return Err(TokenError::Refused(ErrorCode::TokenExpired));
        }
        match &self.dev {
            Some(name) if name == device.as_str() => Ok((user, info)),
            Some(_) => Err(TokenError::Refused(ErrorCode::WrongDevice)),
            None if accept_unbound => Ok((user, info)),
            None => Err(ClaimsError::NoDevice.into()),
        }
    }
}

/// Returns the claims of a token after it has checked the algorithm (HS256) and the signature.
fn signed_claims(secret: &TokenSecret, token: &[u8]) -> Result<Claims, TokenError> {
    use jsonwebtoken::errors::ErrorKind;
    if token.len() > TOKEN_BYTES_MAX {
        return Err(TokenError::Signature);
    }
    let decoded = jsonwebtoken::decode::<Claims>(token, &secret.verifying, &signature_only());
    let data = decoded.map_err(|error| match error.kind() {
        // The claims are parsed only if the signature is valid. A header that cannot be parsed is no attempt to guess
        // the secret.
        ErrorKind::Json(_) if jsonwebtoken::decode_header(token).is_ok() => ClaimsError::Malformed.into(),
        ErrorKind::Json(_) => TokenError::Refused(ErrorCode::BadToken),
        _ => TokenError::Signature,
    })?;
    // The token requires extensions of the standard, and this server supports none (RFC 7515 section 4.1.11).
    if data.header.crit.is_some() {
        return Err(TokenError::Refused(ErrorCode::BadToken));
    }
    Ok(data.claims)
}

/// Returns settings with which `jsonwebtoken` checks only the algorithm and the signature. This module checks the times
/// itself, against the time that its caller passes in instead of the system's clock.
fn signature_only() -> Validation {
    let mut validation = Validation::new(Algorithm::HS256);
    validation.required_spec_claims.clear();
    validation.validate_exp = false;
    validation.validate_nbf = false;
    validation.validate_aud = false;
    validation
}

/// Reads an optional claim. If the claim is present, it must have the right type, so `null` is an error.
fn present<'de, T: Deserialize<'de>, D: Deserializer<'de>>(deserializer: D) -> Result<Option<T>, D::Error> {
    T::deserialize(deserializer).map(Some)
}

/// Returns the id under which tokens with this claim `jti` are revoked.
#[must_use]
pub fn token_id(jti: &str) -> [u8; 16] {
    let hash = digest::digest(&digest::SHA256, jti.as_bytes());
    let mut id = [0; 16];
    id.iter_mut().zip(hash.as_ref()).for_each(|(to, from)| *to = *from);
    if jti.starts_with(API_KEY_JTI_PREFIX) {
        id.iter_mut().zip(TokenInfo::API_KEY_MARK).for_each(|(to, from)| *to = from);
    }
    id
}

fn in_millis(seconds: u64) -> Timestamp {
    Timestamp(seconds.saturating_mul(1_000))
}

fn distinct_bytes(bytes: &[u8]) -> usize {
    let mut seen = [false; 256];
    bytes.iter().for_each(|byte| seen[usize::from(*byte)] = true);
    seen.iter().filter(|seen| **seen).count()
}

#[cfg(test)]
#[path = "token_tests.rs"]
mod tests;
