//! Nonces of recent logins. A user can use each nonce only once.

use std::collections::VecDeque;

use iris_server_limits::{LOGIN_SKEW_MS_MAX, NONCES_PER_USER_MAX};
use iris_types::limits::NONCE_BYTES;
use iris_types::{Monotonic, UserId};

use crate::Map;

/// Milliseconds for which a nonce is kept. A login is accepted if its date is at most [`LOGIN_SKEW_MS_MAX`] ahead of
/// the clock or behind it, so it could be replayed during twice that time. This is doubled in case the clock is set
/// back.
const KEPT_MS: u64 = 4 * LOGIN_SKEW_MS_MAX;

/// Nonces of the recent logins of all users of a worker. A login that repeats one is refused as a replay.
#[derive(Debug, Default)]
pub struct Nonces {
    users: Map<UserId, Vec<[u8; NONCE_BYTES]>>,
    order: VecDeque<(Monotonic, UserId)>,
    /// Times at which users have recently come from another cell, which has the nonces of their earlier logins.
    arrivals: Map<UserId, Monotonic>,
    arrival_order: VecDeque<(Monotonic, UserId)>,
}

/// Result of checking if the user has recently used a login's nonce.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NonceCheck {
    Fresh,
    Replayed,
    /// The nonce cannot be remembered, because the user has logged in too often recently. The login is refused.
    Full,
}

impl Nonces {
    /// Checks if `user` has recently logged in with `nonce`. It does not record the nonce: `remember` does that.
    #[must_use]
    pub fn check(&self, user: &UserId, nonce: &[u8; NONCE_BYTES]) -> NonceCheck {
        match self.users.get(user) {
            Some(nonces) if nonces.contains(nonce) => NonceCheck::Replayed,
            Some(nonces) if nonces.len() >= NONCES_PER_USER_MAX => NonceCheck::Full,
            _ => NonceCheck::Fresh,
        }
    }

    pub fn remember(&mut self, user: &UserId, nonce: [u8; NONCE_BYTES], mono: Monotonic) {
        self.users.entry(user.clone()).or_insert_with(|| Vec::with_capacity(1)).push(nonce);
        self.order.push_back((mono, user.clone()));
    }

    /// Records that `user` has come from another cell, so that earlier logins have to be refused.
    pub fn note_arrival(&mut self, user: &UserId, mono: Monotonic) {
        self.expire(mono);
        self.arrivals.insert(user.clone(), mono);
        self.arrival_order.push_back((mono, user.clone()));
    }

    /// Returns the time at which `user` has come from another cell, or zero if that was long ago or never.
    #[must_use]
    pub fn arrival(&self, user: &UserId) -> Monotonic {
        self.arrivals.get(user).copied().unwrap_or(Monotonic::ZERO)
    }

    /// Drops the nonces of logins that would now be refused because of their date, and arrivals of that age.
    pub fn expire(&mut self, mono: Monotonic) {
        while let Some((at, user)) =
            self.arrival_order.pop_front_if(|(at, _)| mono.millis_since(*at) > KEPT_MS)
        {
            if self.arrival(&user) == at {
                self.arrivals.remove(&user);
            }
        }
        while let Some((_, user)) = self.order.pop_front_if(|(at, _)| mono.millis_since(*at) > KEPT_MS) {
            if let Some(nonces) = self.users.get_mut(&user) {
                // The oldest entry of `order` belongs to the user's first nonce, because both lists are in the order of
                // the logins.
                nonces.remove(0);
                if nonces.is_empty() {
                    self.users.remove(&user);
                }
            }
        }
    }
}
