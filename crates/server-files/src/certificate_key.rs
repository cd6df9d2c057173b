//! Makes the private keys of certificates.

use rcgen::{KeyPair, PKCS_ECDSA_P256_SHA256};

/// Returns a new key on the curve P-256. ACME accounts and the enrolment of nodes accept no other, and handshakes with it are
/// the cheapest.
///
/// # Errors
/// The system gives no random bytes.
pub fn new_certificate_key() -> Result<KeyPair, rcgen::Error> {
    KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256)
}
