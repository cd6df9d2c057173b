//! The client for other services: it limits, pools and repeats requests.

use std::io::{self, ErrorKind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use bytes::Bytes;
use hyper::Request;
use iris_server_files::{random, wall};
use iris_server_limits::{
    OUTGOING_ATTEMPTS_MAX, OUTGOING_COMMAND_MS_MAX, OUTGOING_RETRY_MS, OUTGOING_RETRY_MS_MAX,
};
use tokio::time::{Instant, sleep, timeout};

use crate::connection::{Answer, Connection, Pool};
use crate::dependency::Dependency;
use crate::retry_after_ms;
use crate::route::{Resolver, Route, resolve};

/// A client for one dependency. It has its own pool, so no connection passes from one [`Route`] to another.
pub struct Client {
    dependency: Arc<Dependency>,
    route: Route,
    policy: Policy,
    pool: Pool,
    has_been_answered: AtomicBool,
}

/// The limits of a client's requests.
pub struct Policy {
    /// Time for one attempt, from the lookup of the name to the end of the answer.
    pub attempt_limit: Duration,
    /// Time for all attempts and their pauses.
    pub total_limit: Duration,
    pub answer_bytes_max: usize,
    /// Statuses after which another attempt may succeed.
    pub transient: &'static [u16],
}

/// The extent to which a request is repeated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Retries {
    /// It is sent once, on a connection of its own, because an idle one may turn out to be closed.
    Never,
    /// The caller has a queue for further attempts. The client only replaces an idle connection that breaks.
    ByCaller,
    /// It gets [`OUTGOING_ATTEMPTS_MAX`] attempts.
    Few,
    /// It is repeated for [`OUTGOING_COMMAND_MS_MAX`]. Until the service has answered once it gets only a few attempts,
    /// because the address may be wrong.
    Patient,
}

impl Policy {
    /// Returns the usual policy, under which all attempts share `limit_ms`.
    pub const fn new(limit_ms: u64, answer_bytes_max: usize) -> Self {
        let limit = Duration::from_millis(limit_ms);
        let transient = &[408, 429, 500, 502, 503, 504];
        Self { attempt_limit: limit, total_limit: limit, answer_bytes_max, transient }
    }
}

impl Retries {
    /// Repeats only a request that reads. Any other may carry a code, a refresh token or a nonce that is valid once.
    pub fn if_safe(request: &Request<Bytes>) -> Self {
        if request.method().is_safe() { Self::Few } else { Self::Never }
    }
}

impl Client {
    pub fn new(dependency: Arc<Dependency>, route: Route, policy: Policy) -> Self {
        Self { dependency, route, policy, pool: Pool::default(), has_been_answered: false.into() }
    }

    pub fn dependency(&self) -> &Dependency {
        &self.dependency
    }

    /// Sends a request with an absolute URL, and returns the result of the last attempt. Errors never name the path.
    pub async fn send(&self, request: &Request<Bytes>, retries: Retries) -> Result<Answer> {
        self.send_with(request, retries, &resolve).await
    }

    /// Does the same as [`Self::send`] with the caller's resolver.
    pub async fn send_with(
        &self,
        request: &Request<Bytes>,
        retries: Retries,
        resolve: &Resolver<'_>,
    ) -> Result<Answer> {
        let began = Instant::now();
        let mut limit = self.policy.attempt_limit;
        let mut attempts = 0;
        loop {
            // The box keeps the futures of all callers small.
            let result = timeout(limit, Box::pin(self.attempt(request, retries, resolve))).await;
            let result = result.unwrap_or_else(|_| {
                let text = format!("no answer within {} seconds", self.policy.attempt_limit.as_secs());
                Err(io::Error::new(ErrorKind::TimedOut, text).into())
            });
            attempts += 1;
            let asked_ms = result.as_ref().ok().and_then(|answer| retry_after_ms(answer.headers(), wall()));
            let pause = Duration::from_millis(backoff_ms(attempts).saturating_add(asked_ms.unwrap_or(0)));
            let left = self.time_allowed(retries, attempts).saturating_sub(began.elapsed() + pause);
            let Some(reason) = self.transient_failure(&result).filter(|_| !left.is_zero()) else {
                return result;
            };
            if attempts == OUTGOING_ATTEMPTS_MAX {
                let host = request.uri().host().unwrap_or_default();
                tracing::warn!("{host} fails, and is asked again for up to {} s: {reason}", left.as_secs());
            }
            self.dependency.count_retry();
            limit = left.min(self.policy.attempt_limit);
            sleep(pause).await;
        }
    }

    async fn attempt(
        &self,
        request: &Request<Bytes>,
        retries: Retries,
        resolve: &Resolver<'_>,
    ) -> Result<Answer> {
        let url = request.uri();
        let host = url.authority().context("the URL has no host")?;
        let scheme = if self.route.tls.is_some() { "https" } else { "http" };
        ensure!(url.scheme_str() == Some(scheme), "a URL of {} does not begin with {scheme}://", host.host());
        let pool = (retries != Retries::Never).then_some(&self.pool);
        let bytes_max = self.policy.answer_bytes_max;
        // An idle connection may be dead without a sign. A request that only reads keeps time for a new one.
        let idle_limit =
            if request.method().is_safe() { self.policy.attempt_limit / 2 } else { Duration::MAX };
        // A service may close an idle connection just when it is used again. That is no failure of the service.
        let (connection, answer) = if let Some(mut idle) = pool.and_then(|pool| pool.take(host))
            && let Ok(Ok(answer)) = timeout(idle_limit, idle.send(request.clone(), bytes_max)).await
        {
            (idle, answer)
        } else {
            let mut new = Connection::over(self.route.open(url, resolve).await?).await?;
            let answer = new.send(request.clone(), bytes_max).await?;
            (new, answer)
        };
        self.has_been_answered.store(true, Ordering::Relaxed);
        // A service that refuses a request may not have read its body.
        let is_clean = answer.body().is_ok() && (answer.status().is_success() || request.body().is_empty());
        if let Some(pool) = pool.filter(|_| is_clean) {
            pool.keep(host, connection);
        }
        Ok(answer)
    }

    /// Returns the time from a request's beginning within which it may have more than `attempts`.
    fn time_allowed(&self, retries: Retries, attempts: u32) -> Duration {
        match retries {
            Retries::Patient if self.has_been_answered.load(Ordering::Relaxed) => {
                Duration::from_millis(OUTGOING_COMMAND_MS_MAX)
            }
            Retries::Few | Retries::Patient if attempts < OUTGOING_ATTEMPTS_MAX => self.policy.total_limit,
            _ => Duration::ZERO,
        }
    }

    /// Returns the reason for which an attempt has failed, if another one may succeed.
    fn transient_failure(&self, result: &Result<Answer>) -> Option<String> {
        let error = match result {
            Ok(answer) if self.policy.transient.contains(&answer.status().as_u16()) => {
                return Some(format!("status {}", answer.status()));
            }
            Ok(answer) => answer.body().as_ref().err()?,
            Err(error) => error,
        };
        // TLS reports a refused certificate as invalid data.
        let is_of_network =
            error.downcast_ref::<io::Error>().is_some_and(|it| it.kind() != ErrorKind::InvalidData);
        (is_of_network || error.is::<hyper::Error>()).then(|| format!("{error:#}"))
    }
}

/// Returns the pause after so many attempts. Half of it is random, so that requests which have failed together part.
fn backoff_ms(attempts: u32) -> u64 {
    let longest =
        OUTGOING_RETRY_MS.saturating_mul(2_u64.saturating_pow(attempts - 1)).min(OUTGOING_RETRY_MS_MAX);
    longest - longest * random::<1>().map_or(0, |byte| u64::from(byte[0])) / 512
}

#[cfg(test)]
mod tests;
