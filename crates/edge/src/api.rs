//! The way from event loops to the HTTP API and back, and the rate limits of the API.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use iris_http::ApiRequest;
use iris_server_limits::{KNOWN_ADDRESS_MS, RATE_VISITS_FACTOR, WRONG_PASSWORDS_FACTOR};
use iris_types::{Monotonic, Refusal, UserId};

use crate::admission::{AddressKey, AdmissionLimits, HOUR_MS, MINUTE_MS, rate_limited};
use crate::rates::{Rate, TokenBuckets};
use crate::reply::ApiReply;

/// Function that gets each complete request to the HTTP API, with the address of its client. It runs on an event loop,
/// so it must not block.
pub type ApiHandler = Arc<dyn Fn(ApiRequest, AddressKey, ApiReply) + Send + Sync>;

/// Rate limits of the HTTP API of one edge.
///
/// Unlike a token, a password has to be refused before it is checked. One address cannot use up an account's attempts,
/// strangers cannot use up those at the addresses of its sessions, and no limit on passwords affects sessions, passkeys or links.
#[derive(Debug)]
pub struct ApiLimits(Mutex<Counts>);

#[derive(Debug)]
struct Counts {
    requests: TokenBuckets<AddressKey>,
    requests_of_user: TokenBuckets<UserId>,
    requests_of_key: TokenBuckets<Vec<u8>>,
    passwords_of_pair: TokenBuckets<(UserId, AddressKey)>,
    /// Each account has one bucket for known addresses, and one for all others.
    passwords_of_account: TokenBuckets<(UserId, CountedPassword)>,
    passwords_of_address: TokenBuckets<AddressKey>,
    /// Addresses from which a session of the user has sent a request lately. Their buckets are empty.
    known_addresses: TokenBuckets<(UserId, AddressKey)>,
}

/// Record of how a password was counted, by which [`ApiLimits::forgive_password`] undoes the count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CountedPassword {
    is_from_known_address: bool,
}

impl ApiLimits {
    #[must_use]
    pub fn new(limits: AdmissionLimits) -> Self {
        let requests = limits.connections_per_minute.saturating_mul(RATE_VISITS_FACTOR);
        let (of_pair, wider) = password_rates(limits);
        Self(Mutex::new(Counts {
            known_addresses: TokenBuckets::new(Rate::new(1, KNOWN_ADDRESS_MS)),
            requests: TokenBuckets::new(Rate::new(requests, MINUTE_MS)),
            requests_of_user: TokenBuckets::new(Rate::new(requests, MINUTE_MS)),
            requests_of_key: TokenBuckets::new(Rate::new(requests, MINUTE_MS)),
            passwords_of_pair: TokenBuckets::new(of_pair),
            passwords_of_account: TokenBuckets::new(wider),
            passwords_of_address: TokenBuckets::new(wider),
        }))
    }

    /// Replaces the limits on wrong passwords.
    pub fn set_login_limits(&self, limits: AdmissionLimits) {
        let ((of_pair, wider), mut counts) = (password_rates(limits), self.lock());
        counts.passwords_of_pair.set_rate(of_pair);
        counts.passwords_of_account.set_rate(wider);
        counts.passwords_of_address.set_rate(wider);
    }

    /// Counts a request.
    ///
    /// # Errors
    /// `rate_limited`, with the time to wait.
    pub fn count_request(&self, from: AddressKey, now: Monotonic) -> Result<(), Refusal> {
        self.lock().requests.take(&from, now).map_err(rate_limited)
    }

    /// Counts a request for its signed-in user instead of its address, because a whole office may share an address.
    ///
    /// # Errors
    /// `rate_limited`, with the time to wait. Then the request still counts for the address.
    pub fn move_request(&self, from: AddressKey, user: &UserId, now: Monotonic) -> Result<(), Refusal> {
        let mut counts = self.lock();
        counts.requests_of_user.take(user, now).map_err(rate_limited)?;
        counts.requests.give_back(&from, 1);
        counts.known_addresses.count(&(user.clone(), from), now);
        Ok(())
    }

    /// Counts a request for the key that has authenticated it instead of its address, because many programs may share an
    /// address. `key` identifies the key among all keys, and is not its secret.
    ///
    /// # Errors
    /// `rate_limited`, with the time to wait. The request does not count for the address then either, so that one busy key
    /// does not lock out the others.
    pub fn move_request_to_key(&self, from: AddressKey, key: &[u8], now: Monotonic) -> Result<(), Refusal> {
        let mut counts = self.lock();
        counts.requests.give_back(&from, 1);
        counts.requests_of_key.take(&key.to_vec(), now).map_err(rate_limited)
    }

    /// Counts a request for an API key before the key is checked, so that concurrent requests cannot exceed its limit. `hash`
    /// is that of the key's secret, so nobody else can use up its requests. The request also counts for its address, until
    /// [`Self::forgive_request`].
    ///
    /// # Errors
    /// `rate_limited`, with the time to wait. Then the request does not count for the address, so that one busy key does not
    /// lock out the others.
    pub fn count_unchecked_key(&self, from: AddressKey, hash: &[u8], now: Monotonic) -> Result<(), Refusal> {
        let mut counts = self.lock();
        let taken = counts.requests_of_key.take(&hash.to_vec(), now);
        if taken.is_err() {
            counts.requests.give_back(&from, 1);
        }
        taken.map_err(rate_limited)
    }

    /// Takes back the count of a request for its address, because another limit has counted it.
    pub fn forgive_request(&self, from: AddressKey) {
        self.lock().requests.give_back(&from, 1);
    }

    /// Counts a password as wrong before it is checked, so that concurrent attempts cannot exceed the limits.
    ///
    /// # Errors
    /// `rate_limited`, with the time to wait. Then nothing is counted.
    pub fn count_password(
        &self,
        user: &UserId,
        from: AddressKey,
        now: Monotonic,
    ) -> Result<CountedPassword, Refusal> {
        let (mut counts, pair) = (self.lock(), (user.clone(), from));
        let counted =
            CountedPassword { is_from_known_address: counts.known_addresses.wait_ms(&pair, now) > 0 };
        let account = (user.clone(), counted);
        let of_account = counts.passwords_of_account.wait_ms(&account, now);
        let of_address = counts.passwords_of_address.wait_ms(&from, now);
        match counts.passwords_of_pair.wait_ms(&pair, now).max(of_account).max(of_address) {
            0 => {
                counts.passwords_of_pair.count(&pair, now);
                counts.passwords_of_account.count(&account, now);
                counts.passwords_of_address.count(&from, now);
                Ok(counted)
            }
            wait_ms => Err(rate_limited(wait_ms)),
        }
    }

    /// Undoes [`Self::count_password`], because the password was right or could not be checked.
    pub fn forgive_password(&self, user: &UserId, from: AddressKey, counted: CountedPassword) {
        let mut counts = self.lock();
        counts.passwords_of_pair.give_back(&(user.clone(), from), 1);
        counts.passwords_of_account.give_back(&(user.clone(), counted), 1);
        counts.passwords_of_address.give_back(&from, 1);
    }

    fn lock(&self) -> MutexGuard<'_, Counts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns the rate of wrong passwords for one account from one address, and that for an account or an address as a whole.
fn password_rates(limits: AdmissionLimits) -> (Rate, Rate) {
    let times = limits.failed_logins_per_hour;
    (Rate::new(times, HOUR_MS), Rate::new(times.saturating_mul(WRONG_PASSWORDS_FACTOR), HOUR_MS))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    /// Returns how many of 1,000 wrong passwords are checked.
    fn checked(limits: &ApiLimits, attempt: impl Fn(u16) -> (u16, u16)) -> usize {
        let is_checked = |(user, address): (u16, u16)| {
            let [high, low] = address.to_be_bytes();
            let from = AddressKey::of(([10, 0, high, low], 1).into());
            limits.count_password(&UserId::new(&format!("u{user}")).unwrap(), from, Monotonic(0)).is_ok()
        };
        (0..1_000).filter(|number| is_checked(attempt(*number))).count()
    }

    #[test]
    fn wrong_passwords_are_limited_by_account_and_address() {
        let limits = || ApiLimits::new(AdmissionLimits::default());
        assert_eq!(checked(&limits(), |number| (0, number)), 100);
        assert_eq!(checked(&limits(), |number| (number, 0)), 100);
        let limits = limits();
        assert_eq!(checked(&limits, |_| (0, 0)), 10);
        assert_eq!(checked(&limits, |_| (0, 1)), 10, "one address does not lock the user out");
    }

    #[test]
    fn busy_key_does_not_use_up_the_requests_of_its_address() {
        let limits = ApiLimits::new(AdmissionLimits { connections_per_minute: 1, ..Default::default() });
        let from = AddressKey::of(([10, 0, 0, 1], 1).into());
        for key in [b"a", b"b"] {
            let is_allowed = |_: &u32| {
                limits.count_request(from, Monotonic(0)).unwrap();
                limits.move_request_to_key(from, key, Monotonic(0)).is_ok()
            };
            assert_eq!((0..1_000).filter(is_allowed).count(), RATE_VISITS_FACTOR as usize);
        }
    }

    #[test]
    fn key_is_limited_before_its_check_and_only_wrong_keys_count_for_the_address() {
        let limits = ApiLimits::new(AdmissionLimits { connections_per_minute: 1, ..Default::default() });
        let from = AddressKey::of(([10, 0, 0, 1], 1).into());
        let is_checked = |hash: u32| {
            limits.count_request(from, Monotonic(0)).is_ok()
                && limits.count_unchecked_key(from, &hash.to_be_bytes(), Monotonic(0)).is_ok()
        };
        for valid in [1, 2] {
            let mut checks = 0;
            for _ in (0..1_000).filter(|_| is_checked(valid)) {
                limits.forgive_request(from);
                checks += 1;
            }
            assert_eq!(checks, RATE_VISITS_FACTOR);
        }
        assert_eq!((3..1_000).filter(|wrong| is_checked(*wrong)).count(), RATE_VISITS_FACTOR as usize);
    }

    #[test]
    fn strangers_do_not_use_up_the_attempts_at_addresses_of_sessions() {
        let limits = ApiLimits::new(AdmissionLimits::default());
        for low in 0..=u8::MAX {
            let from = AddressKey::of(([10, 0, 8, low], 1).into());
            limits.move_request(from, &UserId::new("u0").unwrap(), Monotonic(0)).unwrap();
        }
        assert_eq!(checked(&limits, |number| (0, number)), 100);
        assert_eq!(
            checked(&limits, |number| (0, 8 * 256 + number % 256)),
            100,
            "a stolen session is limited, too"
        );
    }
}
