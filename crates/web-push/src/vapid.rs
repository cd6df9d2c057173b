//! Proves to a push service that a request comes from the server for which the device has subscribed (RFC 8292).

use std::collections::BTreeMap;

use aws_lc_rs::agreement::{ECDH_P256, PrivateKey, PublicKey};
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use iris_server_limits::{VAPID_REUSE_S, VAPID_SIGNATURE_S, VAPID_SIGNATURES_MAX};
use iris_types::Timestamp;
use serde_json::json;

/// The parts of a request that its signature depends on.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Claims {
    pub signing_key: [u8; 32],
    /// Host of the push service, with an optional port.
    pub service: String,
    pub contact: String,
}

/// Signed headers with the times at which they were made. Push services want them to be used for many requests.
#[derive(Default)]
pub struct Signatures(BTreeMap<Claims, (Timestamp, String)>);

impl Signatures {
    /// Returns the header `Authorization` for a request. A header is signed anew after some time, and if the clock was put back.
    pub fn authorization(&mut self, claims: Claims, now: Timestamp) -> Option<String> {
        let is_fresh =
            |signed_at: Timestamp| signed_at <= now && now.millis_since(signed_at) < VAPID_REUSE_S * 1_000;
        if let Some((_, header)) = self.0.get(&claims).filter(|(signed_at, _)| is_fresh(*signed_at)) {
            return Some(header.clone());
        }
        let header = sign(&claims, now)?;
        self.0.retain(|_, (signed_at, _)| is_fresh(*signed_at));
        if self.0.len() < VAPID_SIGNATURES_MAX {
            self.0.insert(claims, (now, header.clone()));
        }
        Some(header)
    }
}

/// Returns the public key that a device names when it subscribes. Returns `None` for the one private key in 2^32 that is too
/// large for P-256.
pub fn public_key(signing_key: &[u8; 32]) -> Option<PublicKey> {
    PrivateKey::from_private_key(&ECDH_P256, signing_key).ok()?.compute_public_key().ok()
}

fn sign(claims: &Claims, now: Timestamp) -> Option<String> {
    let Claims { signing_key: private, service, contact } = claims;
    let public = public_key(private)?;
    let pair = EcdsaKeyPair::from_private_key_and_public_key(
        &ECDSA_P256_SHA256_FIXED_SIGNING,
        private,
        public.as_ref(),
    );
    let (header, expiry) = (json!({"typ": "JWT", "alg": "ES256"}), now.0 / 1_000 + VAPID_SIGNATURE_S);
    let claims = json!({"aud": format!("https://{service}"), "exp": expiry, "sub": contact});
    let signed = [header, claims].map(|part| BASE64.encode(part.to_string())).join(".");
    #[allow(clippy::disallowed_methods, reason = "the library draws the random part of a signature itself")]
    let signature = pair.ok()?.sign(&SystemRandom::new(), signed.as_bytes()).ok()?;
    Some(format!("vapid t={signed}.{}, k={}", BASE64.encode(signature), BASE64.encode(public.as_ref())))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn header_is_reused_for_its_service_until_it_is_old_or_from_the_future() {
        let mut signatures = Signatures::default();
        let mut header = |service: &str, seconds: u64| {
            let claims = Claims {
                signing_key: [7; 32],
                service: service.to_owned(),
                contact: "mailto:a@b.org".to_owned(),
            };
            signatures.authorization(claims, Timestamp(seconds * 1_000)).unwrap()
        };
        let first = header("a.org", 0);
        assert_ne!(header("b.org", 0), first);
        assert_eq!(header("a.org", VAPID_REUSE_S - 1), first);
        let second = header("a.org", VAPID_REUSE_S);
        assert!(second != first && header("a.org", 1) != second);
    }
}
