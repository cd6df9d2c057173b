//! Refusals of the HTTP API, as problem details (RFC 9457).

use iris_protocol::http::{ApiResponse, NOT_FOUND};
use iris_types::limits::BUSY_RETRY_AFTER_MS;
use iris_types::{ErrorCode, Refusal};
use iris_worker::account::AccountRefusal;
use serde_json::json;

/// Reason why a request is refused. The texts never repeat anything of the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum Problem {
    #[error("The API has no such request.")]
    NotFound,
    #[error("All requests are POST.")]
    Method,
    #[error("The Content-Type has to be application/json.")]
    MediaType,
    #[error("{0}")]
    BadRequest(&'static str),
    #[error("{0}")]
    WeakPassword(&'static str),
    #[error("The user name or the password is wrong.")]
    WrongPassword,
    #[error("This passkey is not accepted. Try again, or ask for a recovery link.")]
    WrongPasskey,
    #[error("This link is wrong, used or expired. Ask for a new one.")]
    InvalidLink,
    #[error("This code is wrong, used or expired. Make a new one.")]
    InvalidCode,
    #[error("The session has ended. Sign in again.")]
    NoSession,
    #[error("This account is suspended.")]
    Suspended,
    /// A reason that the client protocol has, too.
    #[error("The server has refused the request: {0}.")]
    Refused(#[from] Refusal),
}

impl Problem {
    pub(super) const fn busy() -> Self {
        Self::Refused(Refusal::after(ErrorCode::Busy, BUSY_RETRY_AFTER_MS))
    }

    pub(super) const fn unavailable() -> Self {
        Self::Refused(Refusal::new(ErrorCode::Unavailable))
    }

    /// Logs a failure of the server itself, and returns the problem for the client.
    pub(super) fn internal(error: impl std::fmt::Display) -> Self {
        tracing::error!("the HTTP API cannot answer: {error:#}");
        Self::unavailable()
    }

    /// Returns the status of the response, and the stable name of the problem.
    const fn status_and_code(self) -> ((u16, &'static str), &'static str) {
        const BAD_REQUEST: (u16, &str) = (400, "Bad Request");
        // 401 would require a scheme of HTTP authentication.
        const FORBIDDEN: (u16, &str) = (403, "Forbidden");
        match self {
            Self::NotFound => (NOT_FOUND, "not_found"),
            Self::Method => ((405, "Method Not Allowed"), "bad_request"),
            Self::MediaType => ((415, "Unsupported Media Type"), "bad_request"),
            Self::BadRequest(_) => (BAD_REQUEST, "bad_request"),
            Self::WeakPassword(_) => (BAD_REQUEST, "weak_password"),
            Self::WrongPassword => (FORBIDDEN, "wrong_password"),
            Self::WrongPasskey => (FORBIDDEN, "wrong_passkey"),
            Self::InvalidLink => (FORBIDDEN, "invalid_link"),
            Self::InvalidCode => (FORBIDDEN, "invalid_code"),
            Self::NoSession => (FORBIDDEN, "no_session"),
            Self::Suspended => (FORBIDDEN, "suspended"),
            Self::Refused(Refusal { code, .. }) => {
                let status = match code {
                    ErrorCode::RateLimited => (429, "Too Many Requests"),
                    ErrorCode::DeviceRevoked | ErrorCode::TooManyDevices => FORBIDDEN,
                    _ => (503, "Service Unavailable"),
                };
                (status, code.name())
            }
        }
    }
}

impl From<AccountRefusal> for Problem {
    fn from(refusal: AccountRefusal) -> Self {
        match refusal {
            AccountRefusal::InvalidLink => Self::InvalidLink,
            AccountRefusal::NoSession => Self::NoSession,
            AccountRefusal::StaleCredentials | AccountRefusal::NoAccount => Self::WrongPassword,
            AccountRefusal::Suspended => Self::Suspended,
            AccountRefusal::Exists | AccountRefusal::CapitalLetters => {
                Refusal::new(ErrorCode::NotAllowed).into()
            }
            AccountRefusal::Other(refusal) => refusal.into(),
        }
    }
}

impl From<Problem> for ApiResponse {
    fn from(problem: Problem) -> Self {
        let (status, code) = problem.status_and_code();
        let mut body =
            json!({"title": status.1, "status": status.0, "code": code, "detail": problem.to_string()});
        let mut headers = vec![("Content-Type", "application/problem+json".to_owned())];
        match problem {
            Problem::Refused(Refusal { retry_after_ms: wait_ms @ 1.., .. }) => {
                body["retry_after_ms"] = wait_ms.into();
                headers.push(("Retry-After", wait_ms.div_ceil(1_000).to_string()));
            }
            Problem::Method => headers.push(("Allow", "POST".to_owned())),
            _ => {}
        }
        Self { status, headers, body: body.to_string().into() }
    }
}
