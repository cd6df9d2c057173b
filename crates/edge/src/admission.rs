//! Limits on connections and logins, by address, device and account.
//!
//! - An address is an IPv4 address, or the first 64 bits of an IPv6 address, because a provider gives a customer a
//!   network of that size. One person can be behind it, or an office of hundreds. Therefore only connections that never
//!   log in count: after a login, the connection is no longer counted against its address.
//! - An address that has reached its limit gets further connections with a short time for the login
//!   ([`LOGIN_TRIAL_MS_MAX`]), so that users with a valid token can always log in. If the client does not log in in
//!   time, it is refused with `rate_limited`. These connections cost the server a handshake, so their number is
//!   limited, too. Above that, connections are closed without an answer.
//! - Browsers open several connections for a page. They have a higher limit of their own. A WebSocket also counts as a
//!   connection that has to log in.
//! - The logins of each device are limited, so that a faulty client cannot log in again and again.
//! - A token with a wrong signature counts as a failed login, because somebody may be guessing the secret. An expired
//!   token, a revoked one, or one for another device does not count. After too many failed logins for an account,
//!   further ones have to wait. Valid tokens are still accepted, so nobody can lock out a user.

use std::net::{IpAddr, SocketAddr};
use std::sync::{Mutex, MutexGuard, PoisonError};

use iris_types::limits::{
    CONNECTIONS_PER_MINUTE, FAILED_LOGINS_PER_HOUR, LOGIN_TRIAL_MS_MAX, LOGINS_PER_MINUTE,
    RATE_TRIALS_FACTOR, RATE_VISITS_FACTOR, VISITS_PER_PAGE,
};
use iris_types::{DeviceId, ErrorCode, Monotonic, Refusal, UserId};

use crate::clock::Now;
use crate::machine::{TokenCheck, TokenResult};
use crate::rates::{Rate, TokenBuckets};
use crate::token::{self, TokenError};

const MINUTE_MS: u64 = 60_000; // layout
const HOUR_MS: u64 = 3_600_000; // layout

/// Limits on connections and logins, which all event loops of an edge share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AdmissionLimits {
    /// Connections that one address may open per minute without logging in. At least 1.
    pub connections_per_minute: u32,
    /// Logins of one device per minute. At least 1.
    pub logins_per_minute: u32,
    /// Tokens with a wrong signature for one account per hour. At least 1.
    pub failed_logins_per_hour: u32,
}

impl Default for AdmissionLimits {
    fn default() -> Self {
        Self {
            connections_per_minute: CONNECTIONS_PER_MINUTE,
            logins_per_minute: LOGINS_PER_MINUTE,
            failed_logins_per_hour: FAILED_LOGINS_PER_HOUR,
        }
    }
}

/// Part of a client's address by which connections are counted: an IPv4 address, or the first 64 bits of an IPv6
/// address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct AddressKey([u8; 8]);

/// Record that a connection counts towards the limit of its client's address. [`Admission::logged_in`] needs it to stop
/// counting the connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reservation {
    from: AddressKey,
    allowance: Allowance,
    /// `true` if the client is a browser that has loaded the web client from this edge. After the login, the
    /// connections on which it loaded the files no longer count against the address either.
    is_of_page: bool,
    /// Time by which the client has to log in if its address has reached the limit, otherwise the greatest possible
    /// time.
    pub(crate) login_until: Monotonic,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Allowance {
    /// A connection on which a browser loads files.
    Visit,
    Connection,
    /// A connection of an address that has reached its limit. It has only a short time to log in.
    Trial,
}

/// Counts connections and logins for all event loops of an edge.
#[derive(Debug)]
pub(crate) struct Admission(Mutex<Counts>);

#[derive(Debug)]
struct Counts {
    connections: TokenBuckets<AddressKey>,
    trials: TokenBuckets<AddressKey>,
    visits: TokenBuckets<AddressKey>,
    logins: TokenBuckets<(UserId, DeviceId)>,
    failed: TokenBuckets<UserId>,
}

impl AddressKey {
    /// Key for a socket whose address cannot be read, because the connection has already failed.
    pub(crate) const UNKNOWN: Self = Self([0; 8]);

    pub(crate) fn of(address: SocketAddr) -> Self {
        let mut key = [0; 8];
        match address.ip().to_canonical() {
            // The keys of IPv4 addresses begin with 32 zero bits. No public IPv6 address does.
            IpAddr::V4(ip) => key.iter_mut().skip(4).zip(ip.octets()).for_each(|(to, from)| *to = from),
            IpAddr::V6(ip) => key.iter_mut().zip(ip.octets()).for_each(|(to, from)| *to = from),
        }
        Self(key)
    }
}

impl Reservation {
    const fn new(from: AddressKey, allowance: Allowance, is_of_page: bool) -> Self {
        Self { from, allowance, is_of_page, login_until: Monotonic(u64::MAX) }
    }

    /// Returns a reservation for a connection from a trusted proxy. The number of these connections is not limited,
    /// because the clients behind the proxy are counted instead.
    pub(crate) const fn of_proxy(from: AddressKey) -> Self {
        Self::new(from, Allowance::Visit, false)
    }

    /// Starts the short time in which the client has to log in, if its address has reached the limit of connections.
    pub(crate) fn await_login(&mut self, now: Monotonic) {
        if self.allowance == Allowance::Trial {
            self.login_until = now.plus_millis(LOGIN_TRIAL_MS_MAX);
        }
    }
}

impl Admission {
    pub(crate) fn new(limits: AdmissionLimits) -> Self {
        let connections = limits.connections_per_minute;
        let a_minute = |times| Rate::new(times, MINUTE_MS);
        Self(Mutex::new(Counts {
            connections: TokenBuckets::new(a_minute(connections)),
            trials: TokenBuckets::new(a_minute(connections.saturating_mul(RATE_TRIALS_FACTOR))),
            visits: TokenBuckets::new(a_minute(connections.saturating_mul(RATE_VISITS_FACTOR))),
            logins: TokenBuckets::new(a_minute(limits.logins_per_minute)),
            failed: TokenBuckets::new(Rate::new(limits.failed_logins_per_hour, HOUR_MS)),
        }))
    }

    /// Counts a new connection that has to log in. Returns `None` if its address has too many connections, and this one
    /// has to be closed without an answer.
    pub(crate) fn connect(&self, from: AddressKey, now: Monotonic) -> Option<Reservation> {
        let mut counts = self.lock();
        let allowance = if counts.connections.take(&from, now).is_ok() {
            Allowance::Connection
        } else {
            counts.trials.take(&from, now).ok()?;
            Allowance::Trial
        };
        Some(Reservation::new(from, allowance, false))
    }

    /// Counts a new connection on which a browser may load files. Returns `None` if its address has too many
    /// connections, and this one has to be closed without an answer.
    pub(crate) fn visit(&self, from: AddressKey, now: Monotonic) -> Option<Reservation> {
        self.lock().visits.take(&from, now).ok()?;
        Some(Reservation::new(from, Allowance::Visit, true))
    }

    /// Counts a browser's connection that becomes a WebSocket as a new connection. Returns `None` if its address has
    /// too many connections.
    pub(crate) fn upgrade(&self, reservation: &Reservation, now: Monotonic) -> Option<Reservation> {
        let upgraded = self.connect(reservation.from, now)?;
        Some(Reservation { is_of_page: reservation.is_of_page, ..upgraded })
    }

    /// Returns the refusal `rate_limited` for a connection whose address has reached its limit. It tells the client how
    /// long to wait.
    pub(crate) fn refusal(&self, reservation: &Reservation, now: Monotonic) -> Refusal {
        rate_limited(self.lock().connections.wait_ms(&reservation.from, now))
    }

    /// Stops counting the connection against its address, because the client has logged in. Counts the login of the
    /// device.
    pub(crate) fn logged_in(
        &self,
        reservation: &Reservation,
        (user, device): (&UserId, &DeviceId),
        now: Monotonic,
    ) {
        let mut counts = self.lock();
        let from = &reservation.from;
        match reservation.allowance {
            Allowance::Connection => counts.connections.give_back(from, 1),
            Allowance::Trial => counts.trials.give_back(from, 1),
            Allowance::Visit => {}
        }
        if reservation.is_of_page {
            counts.visits.give_back(from, VISITS_PER_PAGE);
        }
        counts.logins.count(&(user.clone(), device.clone()), now);
    }

    /// Checks the token of a login with `check`, and the number of logins of its device. Counts tokens with a wrong
    /// signature.
    ///
    /// # Errors
    /// The error of `check`, or [`ErrorCode::RateLimited`] with the time to wait.
    pub(crate) fn check(
        &self,
        check: &TokenCheck,
        token: &[u8],
        device: &DeviceId,
        now: Now,
    ) -> TokenResult<Refusal> {
        let wait_ms = match check(token, device, now.wall) {
            Ok((user, info)) => {
                match self.lock().logins.wait_ms(&(user.clone(), device.clone()), now.monotonic) {
                    0 => return Ok((user, info)),
                    wait_ms => wait_ms,
                }
            }
            Err(error) => {
                let claimed = (error == TokenError::Signature).then(|| token::claimed_user(token)).flatten();
                match claimed.map(|user| self.lock().failed.take(&user, now.monotonic)) {
                    Some(Err(wait_ms)) => wait_ms,
                    _ => return Err(error.into()),
                }
            }
        };
        Err(rate_limited(wait_ms))
    }

    fn lock(&self) -> MutexGuard<'_, Counts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn rate_limited(wait_ms: u64) -> Refusal {
    Refusal::after(ErrorCode::RateLimited, u32::try_from(wait_ms).unwrap_or(u32::MAX))
}

#[cfg(test)]
#[path = "admission_tests.rs"]
mod tests;
