//! Proves to a push service that a request comes from the server for which the device has subscribed (RFC 8292).

use aws_lc_rs::agreement::{ECDH_P256, PrivateKey, PublicKey};
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use iris_types::Timestamp;
use iris_types::limits::VAPID_SIGNATURE_S;
use iris_worker::account::Subscription;
use serde_json::json;

/// Returns the public key that a device names when it subscribes. Returns `None` for the one private key in 2^32 that is too
/// large for P-256.
pub(crate) fn public_key(signing_key: &[u8; 32]) -> Option<PublicKey> {
    PrivateKey::from_private_key(&ECDH_P256, signing_key).ok()?.compute_public_key().ok()
}

/// Returns the header `Authorization` for a request to `service`, which is a host with an optional port.
pub(super) fn authorization(subscription: &Subscription, service: &str, now: Timestamp) -> Option<String> {
    let (private, public) = (&subscription.signing_key, public_key(&subscription.signing_key)?);
    let pair = EcdsaKeyPair::from_private_key_and_public_key(
        &ECDSA_P256_SHA256_FIXED_SIGNING,
        private,
        public.as_ref(),
    );
    let (header, expiry) = (json!({"typ": "JWT", "alg": "ES256"}), now.0 / 1_000 + VAPID_SIGNATURE_S);
    let claims = json!({"aud": format!("https://{service}"), "exp": expiry, "sub": subscription.contact});
    let signed = [header, claims].map(|part| BASE64.encode(part.to_string())).join(".");
    #[allow(clippy::disallowed_methods, reason = "the library draws the random part of a signature itself")]
    let signature = pair.ok()?.sign(&SystemRandom::new(), signed.as_bytes()).ok()?;
    Some(format!("vapid t={signed}.{}, k={}", BASE64.encode(signature), BASE64.encode(public.as_ref())))
}
