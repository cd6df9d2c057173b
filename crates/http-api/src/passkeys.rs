//! Checks passkeys (WebAuthn level 3, sections 7.1 and 7.2), without attestation.
//!
//! The id of the relying party is the host of the page's origin. The signature counter is ignored, because synchronised
//! passkeys have none.
//!
//! A challenge is its date (8 bytes), 16 random bytes, and an HMAC of both, so no edge has to remember it. The user's
//! vnode refuses a second use, by the date.

use anyhow::Result;
use aws_lc_rs::hmac;
use aws_lc_rs::signature::{self, ParsedPublicKey, VerificationAlgorithm};
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use iris_admin::secret::sha256;
use iris_server_files::random;
use iris_server_limits::{PASSKEY_CHALLENGE_MS, PASSKEY_FIELD_BYTES_MAX};
use iris_types::Timestamp;
use iris_vnode::account::{Credential, Passkey, PasskeyAlgorithm};
use serde::Deserialize;

use crate::attestation;

/// Bytes of a challenge before its HMAC.
const SIGNED_BYTES: usize = 24;
/// Flags that a person was present (bit 0), and was verified by a PIN or biometrics (bit 2).
const PRESENT_AND_VERIFIED: u8 = 0b101;
/// Flag that the authenticator data contain a new credential.
const HAS_CREDENTIAL: u8 = 1 << 6;

/// The values that a passkey's answer has to match.
pub(crate) struct Ceremony<'a> {
    /// Origin of the page, which the listener has allowed.
    pub(crate) origin: &'a str,
    pub(crate) key: &'a hmac::Key,
    pub(crate) now: Timestamp,
}

/// A new passkey, as the browser returns it. Bytes are in base64url.
#[derive(Deserialize)]
pub(crate) struct Registration {
    id: String,
    client_data: String,
    /// The answer as every browser and password manager gives it. It contains the authenticator data.
    attestation_object: Option<String>,
    authenticator_data: Option<String>,
    /// Number of the algorithm in COSE. With `public_key` it takes the place of the key in the authenticator data.
    algorithm: Option<i128>,
    /// The key as SubjectPublicKeyInfo.
    public_key: Option<String>,
}

/// A passkey's signature, as the browser returns it. Bytes are in base64url.
#[derive(Deserialize)]
pub(crate) struct Assertion {
    id: String,
    client_data: String,
    authenticator_data: String,
    signature: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ClientData {
    r#type: String,
    challenge: String,
    origin: String,
    #[serde(default)]
    cross_origin: bool,
}

/// Returns a new challenge in base64url.
pub(crate) fn challenge(key: &hmac::Key, now: Timestamp) -> Result<String> {
    let signed = [&now.0.to_be_bytes()[..], &*random::<16>()?].concat();
    Ok(BASE64.encode([&signed[..], hmac::sign(key, &signed).as_ref()].concat()))
}

impl Registration {
    /// Returns the passkey to store, or `None` if any check fails.
    pub(crate) fn verify(&self, ceremony: &Ceremony<'_>) -> Option<Passkey> {
        let data = match &self.attestation_object {
            Some(object) => attestation::authenticator_data(&decode(object)?)?,
            None => decode(self.authenticator_data.as_deref()?)?,
        };
        let flags = PRESENT_AND_VERIFIED | HAS_CREDENTIAL;
        ceremony.check("webauthn.create", &decode(&self.client_data)?, &data, flags)?;
        let (id, cose_key) = attestation::credential(&data)?;
        let (algorithm, public_key) = match self.public_key.as_deref().filter(|key| !key.is_empty()) {
            Some(key) => (attestation::algorithm(self.algorithm?)?, decode(key)?),
            None => attestation::public_key(cose_key)?,
        };
        let is_valid = id == decode(&self.id)?
            && [id, &public_key].iter().all(|field| (1..=PASSKEY_FIELD_BYTES_MAX).contains(&field.len()));
        let passkey =
            Passkey { id: id.to_vec().into(), algorithm, public_key: public_key.into(), label: None };
        (is_valid && parsed_key(&passkey).is_some()).then_some(passkey)
    }
}

impl Assertion {
    /// Returns the id of the passkey that the client names, `None` if it is malformed.
    pub(crate) fn id(&self) -> Option<Vec<u8>> {
        decode(&self.id)
    }

    /// Returns the date of the challenge that one of the `credentials` has signed, or `None` if any check fails.
    pub(crate) fn verify(&self, ceremony: &Ceremony<'_>, credentials: &[Credential]) -> Option<Timestamp> {
        let (id, client_data, data) =
            (decode(&self.id)?, decode(&self.client_data)?, decode(&self.authenticator_data)?);
        let challenge = ceremony.check("webauthn.get", &client_data, &data, PRESENT_AND_VERIFIED)?;
        let passkey = credentials.iter().find_map(|credential| match credential {
            Credential::Passkey(passkey) if passkey.id == id => Some(passkey),
            _ => None,
        })?;
        let signed = [&data[..], &sha256(&client_data)].concat();
        parsed_key(passkey)?.verify_sig(&signed, &decode(&self.signature)?).ok()?;
        Some(challenge)
    }
}

impl Ceremony<'_> {
    /// Makes the checks that registration and assertion share, and returns the date of the challenge.
    fn check(
        &self,
        kind: &str,
        client_data: &[u8],
        authenticator_data: &[u8],
        flags: u8,
    ) -> Option<Timestamp> {
        let client: ClientData = serde_json::from_slice(client_data).ok()?;
        let challenge = decode(&client.challenge)?;
        let (signed, tag) = challenge.split_at_checked(SIGNED_BYTES)?;
        hmac::verify(self.key, signed, tag).ok()?;
        let at = Timestamp(u64::from_be_bytes(*signed.first_chunk()?));
        let host = self.origin.split_once("://")?.1.split(':').next()?;
        let (relying_party, [given_flags, _, _, _, _, ..]) = authenticator_data.split_first_chunk::<32>()?
        else {
            return None;
        };
        let is_valid = client.r#type == kind
            && client.origin == self.origin
            && !client.cross_origin
            && self.now.millis_since(at) <= PASSKEY_CHALLENGE_MS
            && *relying_party == sha256(host.as_bytes())
            && given_flags & flags == flags;
        is_valid.then_some(at)
    }
}

fn parsed_key(passkey: &Passkey) -> Option<ParsedPublicKey> {
    let algorithm: &'static dyn VerificationAlgorithm = match passkey.algorithm {
        PasskeyAlgorithm::Es256 => &signature::ECDSA_P256_SHA256_ASN1,
        PasskeyAlgorithm::EdDsa => &signature::ED25519,
        PasskeyAlgorithm::Rs256 => &signature::RSA_PKCS1_2048_8192_SHA256,
    };
    ParsedPublicKey::new(algorithm, &passkey.public_key).ok()
}

fn decode(text: &str) -> Option<Vec<u8>> {
    // Some password managers pad the id and the challenge.
    BASE64.decode(text.trim_end_matches('=')).ok()
}

#[cfg(test)]
#[path = "passkeys_tests.rs"]
mod tests;
