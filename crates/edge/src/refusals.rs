//! Counts refused connections and logins by reason, so that the server can log a summary instead of one line per
//! refusal.

use std::collections::BTreeMap;
use std::fmt;
use std::net::IpAddr;
use std::sync::{Mutex, PoisonError};

use iris_http::proxy::{ForwardedError, ProxyHeaderError};
use iris_link::ToEdge;
use iris_server_limits::REFUSAL_REASONS_MAX;
use iris_types::ErrorCode;
use iris_types::request::Answer;

use crate::machine::EdgeMachine;
use crate::proxied::Proxy;
use crate::token::ClaimsError;

/// Reason why a connection or a login was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RefusalReason {
    /// The client was refused with this error.
    Code(ErrorCode),
    /// The client was refused with `bad_token`, although the signature of its token is valid.
    Claims(ClaimsError),
    /// An HTTP request named a host that is not allowed, or a page of a foreign origin tried to open a WebSocket.
    Origin,
    /// The trusted proxy at this address sent something invalid, which suggests that it is misconfigured.
    Proxy(IpAddr, ProxyFault),
}

/// Fault in a connection from a trusted proxy: a bad PROXY protocol header, a bad forwarding header, or a failed TLS
/// handshake.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProxyFault {
    ProxyHeader(ProxyHeaderError),
    Forwarded(ForwardedError),
    Handshake,
}

/// Counters of refused connections and logins.
#[derive(Debug, Default)]
pub(crate) struct Refusals(Mutex<Counts>);

#[derive(Debug, Default)]
struct Counts {
    /// Number of refusals for each reason, since the last call of [`Refusals::take`].
    recent: BTreeMap<RefusalReason, u64>,
    /// Number of refusals since the start, by [`RefusalReason::name`].
    totals: BTreeMap<&'static str, u64>,
}

impl RefusalReason {
    /// Returns a short name of the reason. It contains no address, so there are only few names.
    fn name(self) -> &'static str {
        match self {
            Self::Code(code) => code.name(),
            Self::Claims(_) => ErrorCode::BadToken.name(),
            Self::Origin => "foreign_origin",
            Self::Proxy(..) => "bad_proxy",
        }
    }
}

impl Refusals {
    pub(crate) fn count(&self, reason: RefusalReason) {
        let mut counts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        *counts.totals.entry(reason.name()).or_default() += 1;
        if counts.recent.len() < REFUSAL_REASONS_MAX || counts.recent.contains_key(&reason) {
            *counts.recent.entry(reason).or_default() += 1;
        }
    }

    /// Counts a refused login if `message` is the core's refusal of the login that `machine` is waiting for. Ignores
    /// all other messages.
    pub(crate) fn count_answer(&self, message: &ToEdge, machine: &EdgeMachine) {
        if let ToEdge::Answer { answer: Answer::Refused { refusal, .. }, .. } = message
            && machine.logging_in().is_some()
        {
            self.count(RefusalReason::Code(refusal.code));
        }
    }

    /// Counts a failed TLS handshake if the peer is a trusted proxy that forwards HTTP requests. Failed handshakes of
    /// other peers are not counted, because an operator can seldom do anything about them.
    pub(crate) fn count_handshake(&self, proxy: Option<Proxy>) {
        if let Some(Proxy::Forwarding(address)) = proxy {
            self.count(RefusalReason::Proxy(address, ProxyFault::Handshake));
        }
    }

    /// Returns the number of refusals for each reason, and sets all to zero.
    pub(crate) fn take(&self) -> BTreeMap<RefusalReason, u64> {
        std::mem::take(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner).recent)
    }

    /// Returns the number of refusals since the start, by the name of their reason.
    pub(crate) fn totals(&self) -> BTreeMap<&'static str, u64> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).totals.clone()
    }
}

/// Writes the reason. If the configuration may be wrong, also writes how to correct it.
impl fmt::Display for RefusalReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Code(code) => write!(f, "{code}"),
            Self::Claims(error) => write!(f, "token with a valid signature (bad_token), because {error}"),
            Self::Origin => f.write_str(
                "WebSocket of a page that is not this server's: if it is, have the proxy pass on the name that browsers \
                 use, or give its origin in [web]",
            ),
            Self::Proxy(address, ProxyFault::ProxyHeader(error)) => write!(
                f,
                "connection of the proxy {address}: {error}; `proxy_protocol on` in nginx, `send-proxy-v2` in HAProxy"
            ),
            Self::Proxy(address, ProxyFault::Forwarded(error)) => {
                write!(f, "request of the proxy {address}: {error}; see [proxies] in the configuration")
            }
            Self::Proxy(address, ProxyFault::Handshake) => write!(
                f,
                "connection of the proxy {address}: its TLS handshake failed; it needs TLS 1.3, in nginx \
                 `proxy_ssl_protocols TLSv1.3`"
            ),
        }
    }
}
