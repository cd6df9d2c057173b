//! The certificate for clients that all edges of a cluster share, and the state of its renewal.
//!
//! Only cores write it, each under a lease. Edges only read it, so none of them can make the others show anything.

use anyhow::Result;
use iris_server_files::hexadecimal;
use iris_server_limits::{ACME_ORDER_MS_MAX, ACME_REQUEST_MS_MAX};
use iris_types::Timestamp;
use serde::{Deserialize, Serialize};

use crate::config::Config;
use crate::storage::certificate_registers::PREFIX;
use crate::tls::cluster_authority::signer::sha256;
use crate::tls::node_certificate::read_certificates;

/// Milliseconds for which the other cores leave the renewal to the one that has begun it.
const LEASE_MS: u64 = ACME_ORDER_MS_MAX + 2 * ACME_REQUEST_MS_MAX;

/// Value of the register, and of a core's answer to an edge. It has private keys, and therefore no `Debug`.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct SharedCertificate {
    /// The chain followed by its private key. `None` before the first order has succeeded.
    pub(super) pem: Option<String>,
    pub(super) challenge: Option<Challenge>,
    /// End of the lease of the core that is at work, in milliseconds since 1970.
    busy_until: u64,
    /// `None` if the last attempt has succeeded.
    pub(super) failure: Option<Failure>,
}

/// The certificate and key, in DER form, that an edge shows to an authority that validates its name.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Challenge {
    pub(super) certificate: Vec<u8>,
    pub(super) key: Vec<u8>,
}

/// The last failed attempt. Times are in milliseconds since 1970.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Failure {
    pub(super) text: String,
    pub(super) began_at: u64,
    pub(super) retry_at: u64,
    /// Number of attempts in a row that have failed.
    pub(super) count: u32,
}

impl SharedCertificate {
    /// Returns the key of the register, or `None` if this core gets no certificate for a cluster. Another name or
    /// authority has another register.
    pub(crate) fn register(config: &Config) -> Result<Option<String>> {
        let Some(id) = config.certificate_id().filter(|_| config.cluster.is_some()) else { return Ok(None) };
        let authority = config.own_authority.as_ref().map(|own| read_certificates(&own.certificate_file));
        let hash = authority.transpose()?.map(|pem| hexadecimal(&sha256(pem.as_bytes())[..4]));
        Ok(Some(format!("{PREFIX}clients/{id}{}", hash.as_deref().map_or("", String::as_str))))
    }

    /// Takes the lease, unless another core has it or the pause after a failure still lasts. A start or a SIGHUP at
    /// `asked_at` ends the pause after an earlier attempt. Returns `true` if the caller may order.
    pub(super) fn begin(&mut self, now: Timestamp, asked_at: Timestamp) -> bool {
        let pauses = |failure: &Failure| now.0 < failure.retry_at && failure.began_at >= asked_at.0;
        if now.0 < self.busy_until || self.failure.as_ref().is_some_and(pauses) {
            return false;
        }
        self.busy_until = now.0 + LEASE_MS;
        true
    }

    /// Gives the lease back, and withdraws the challenge.
    pub(super) fn end(&mut self, failure: Option<Failure>) {
        self.busy_until = 0;
        self.challenge = None;
        self.failure = failure;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_core_orders_at_a_time_and_all_keep_the_pause() {
        let mut shared = SharedCertificate::default();
        let begin =
            |shared: &mut SharedCertificate, now, asked_at| shared.begin(Timestamp(now), Timestamp(asked_at));
        assert!(begin(&mut shared, 10, 0));
        assert!(!begin(&mut shared, 20, 20), "not even SIGHUP takes the lease away");
        assert!(begin(&mut shared, 10 + LEASE_MS, 0), "its holder has died");

        shared.end(Some(Failure { text: String::new(), began_at: 100, retry_at: 900, count: 1 }));
        assert!(!begin(&mut shared, 899, 99));
        assert!(begin(&mut shared.clone(), 900, 99));
        assert!(begin(&mut shared, 200, 101));
    }
}
