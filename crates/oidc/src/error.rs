//! Reasons why a provider has not vouched for a user. No text contains a token, a secret or a claim.

/// Failure of a request to a provider.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// There is no connection, or no answer as the standard has it. A later attempt may succeed.
    #[error("{0}")]
    Unreachable(String),
    /// The provider describes itself in a way that this client cannot use.
    #[error("{0}")]
    Unusable(String),
    #[error("it does not accept the client's id and secret")]
    Client,
    /// The code or refresh token is wrong, used or expired, or its user is gone. Providers do not tell these apart.
    #[error("it answers `invalid_grant`")]
    Grant,
    /// Any other error code of OAuth.
    #[error("it answers `{0}`")]
    Refused(String),
    #[error("its ID token is refused: {0}")]
    Token(#[from] TokenFault),
}

/// Reason why an ID token is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TokenFault {
    #[error("it is missing, malformed, or lacks a required claim")]
    Malformed,
    #[error("its algorithm is none of RS256, PS256, ES256 and EdDSA")]
    Algorithm,
    #[error("the provider has not published its key")]
    UnknownKey,
    #[error("its signature is wrong")]
    Signature,
    #[error("it is from another issuer")]
    Issuer,
    #[error("it is for another client")]
    Audience,
    #[error("it has expired or is not valid yet, so a clock may be wrong")]
    Time,
    #[error("it belongs to another sign-in")]
    Nonce,
    #[error("the provider's answers are about different users")]
    Subject,
}

impl Error {
    /// Returns the error for a `code` of OAuth. The code is cleaned, because it goes into the log.
    #[must_use]
    pub fn of_code(code: &str) -> Self {
        match code {
            "invalid_grant" => Self::Grant,
            "invalid_client" => Self::Client,
            _ => {
                let letters = code.chars().filter(|letter| letter.is_ascii_alphanumeric() || *letter == '_');
                Self::Refused(letters.take(iris_server_limits::PROVIDER_ERROR_BYTES_MAX).collect())
            }
        }
    }

    /// Returns `true` if the failure concerns all users, and not only the one of this request.
    #[must_use]
    pub const fn is_general(&self) -> bool {
        matches!(self, Self::Unreachable(_) | Self::Unusable(_) | Self::Client)
    }
}
