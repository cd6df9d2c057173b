//! Cipher suite 3 of RFC 9420 for `mls-rs`: X25519, ChaCha20-Poly1305, SHA-256 and Ed25519.
//!
//! Unlike the providers that come with `mls-rs`, it takes its randomness as an argument. It has only the base mode of HPKE
//! for single messages. External commits need more, so they cannot be made or processed.

use std::sync::{Arc, Mutex};

use chacha20::rand_core::{CryptoRng, Rng};
use chacha20poly1305::aead::{Aead, Payload};
use chacha20poly1305::{ChaCha20Poly1305, KeyInit};
use hkdf::Hkdf;
use hmac::{Hmac, Mac};
use hpke::kem::X25519HkdfSha256 as X25519;
use hpke::{Deserializable, Kem, OpModeR, OpModeS, Serializable};
use mls_rs::crypto::{
    HpkeCiphertext, HpkeContextR, HpkeContextS, HpkePsk, HpkePublicKey, HpkeSecretKey, SignaturePublicKey,
    SignatureSecretKey,
};
use mls_rs::error::IntoAnyError;
use mls_rs::{CipherSuite, CipherSuiteProvider, CryptoProvider};
use sha2::Sha256;
use zeroize::{Zeroize, Zeroizing};

use crate::crypto::{HpkeAead, HpkeKdf, NONCE_BYTES, PublicKey, Random, SignatureKey, is_x25519_key, sha256};
use crate::secret::Secret;

pub(crate) const CIPHER_SUITE: CipherSuite = CipherSuite::CURVE25519_CHACHA;

/// The cipher suite for one operation. The default has no randomness, which is enough for following key events.
#[derive(Clone, Default)]
pub(crate) struct Suite {
    random: Option<Arc<Mutex<Random>>>,
}

/// Error of the cipher suite. It has no details, because `mls-rs` would drop them.
#[derive(Debug)]
pub(crate) struct Refused;

impl IntoAnyError for Refused {}

/// Context of HPKE for several messages. No value of it exists.
pub(crate) enum NoContext {}

type Plaintext = Zeroizing<Vec<u8>>;

fn refused<E>(_: E) -> Refused {
    Refused
}

impl Suite {
    pub(crate) fn new(random: &mut Random) -> Self {
        Self { random: Some(Arc::new(Mutex::new(random.split()))) }
    }

    fn draw<T>(&self, draw: impl FnOnce(&mut Random) -> T) -> Result<T, Refused> {
        Ok(draw(&mut *self.random.as_ref().ok_or(Refused)?.lock().map_err(refused)?))
    }
}

fn signature_key(key: &SignatureSecretKey) -> Result<SignatureKey, Refused> {
    Secret::from_slice(key).map(|seed| SignatureKey::new(&seed)).ok_or(Refused)
}

fn hpke_encrypt(
    key: &[u8],
    (info, aad): (&[u8], &[u8]),
    plaintext: &[u8],
    stream: &mut impl CryptoRng,
) -> Result<HpkeCiphertext, Refused> {
    let key = Deserializable::from_bytes(key).map_err(refused)?;
    let encrypt = hpke::single_shot_seal_with_rng::<HpkeAead, HpkeKdf, X25519>;
    let (encapsulated, ciphertext) =
        encrypt(&OpModeS::Base, &key, info, plaintext, aad, stream).map_err(refused)?;
    Ok(HpkeCiphertext { kem_output: encapsulated.to_bytes().to_vec(), ciphertext })
}

impl CryptoProvider for Suite {
    type CipherSuiteProvider = Self;

    fn supported_cipher_suites(&self) -> Vec<CipherSuite> {
        vec![CIPHER_SUITE]
    }

    fn cipher_suite_provider(&self, suite: CipherSuite) -> Option<Self> {
        (suite == CIPHER_SUITE).then(|| self.clone())
    }
}

impl CipherSuiteProvider for Suite {
    type Error = Refused;
    type HpkeContextS = NoContext;
    type HpkeContextR = NoContext;

    fn cipher_suite(&self) -> CipherSuite {
        CIPHER_SUITE
    }

    fn hash(&self, data: &[u8]) -> Result<Vec<u8>, Refused> {
        Ok(sha256(data).to_vec())
    }

    fn mac(&self, key: &[u8], data: &[u8]) -> Result<Vec<u8>, Refused> {
        let mac = Hmac::<Sha256>::new_from_slice(key).map_err(refused)?;
        Ok(mac.chain_update(data).finalize().as_bytes().to_vec())
    }

    fn aead_seal(
        &self,
        key: &[u8],
        msg: &[u8],
        aad: Option<&[u8]>,
        nonce: &[u8],
    ) -> Result<Vec<u8>, Refused> {
        let cipher = ChaCha20Poly1305::new_from_slice(key).map_err(refused)?;
        let payload = Payload { msg, aad: aad.unwrap_or_default() };
        cipher.encrypt(nonce.try_into().map_err(refused)?, payload).map_err(refused)
    }

    fn aead_open(
        &self,
        key: &[u8],
        msg: &[u8],
        aad: Option<&[u8]>,
        nonce: &[u8],
    ) -> Result<Plaintext, Refused> {
        let cipher = ChaCha20Poly1305::new_from_slice(key).map_err(refused)?;
        let payload = Payload { msg, aad: aad.unwrap_or_default() };
        cipher.decrypt(nonce.try_into().map_err(refused)?, payload).map(Zeroizing::new).map_err(refused)
    }

    fn aead_key_size(&self) -> usize {
        32
    }

    fn aead_nonce_size(&self) -> usize {
        NONCE_BYTES
    }

    fn kdf_extract(&self, salt: &[u8], ikm: &[u8]) -> Result<Plaintext, Refused> {
        let (mut key, _) = Hkdf::<Sha256>::extract(Some(salt), ikm);
        let extracted = Zeroizing::new(key.to_vec());
        key.as_mut_slice().zeroize();
        Ok(extracted)
    }

    fn kdf_expand(&self, prk: &[u8], info: &[u8], length: usize) -> Result<Plaintext, Refused> {
        let mut output = Zeroizing::new(vec![0; length]);
        Hkdf::<Sha256>::from_prk(prk).map_err(refused)?.expand(info, &mut output).map_err(refused)?;
        Ok(output)
    }

    fn kdf_extract_size(&self) -> usize {
        32
    }

    fn hpke_seal(
        &self,
        key: &HpkePublicKey,
        info: &[u8],
        aad: Option<&[u8]>,
        plaintext: &[u8],
    ) -> Result<HpkeCiphertext, Refused> {
        hpke_encrypt(key, (info, aad.unwrap_or_default()), plaintext, &mut self.draw(Random::stream)?)
    }

    fn hpke_open(
        &self,
        encrypted: &HpkeCiphertext,
        secret: &HpkeSecretKey,
        _: &HpkePublicKey,
        info: &[u8],
        aad: Option<&[u8]>,
    ) -> Result<Plaintext, Refused> {
        let secret = Deserializable::from_bytes(secret).map_err(refused)?;
        let encapsulated = Deserializable::from_bytes(&encrypted.kem_output).map_err(refused)?;
        let decrypt = hpke::single_shot_open::<HpkeAead, HpkeKdf, X25519>;
        decrypt(&OpModeR::Base, &secret, &encapsulated, info, &encrypted.ciphertext, aad.unwrap_or_default())
            .map(Zeroizing::new)
            .map_err(refused)
    }

    fn hpke_seal_psk(
        &self,
        _: &HpkePublicKey,
        _: &[u8],
        _: Option<&[u8]>,
        _: &[u8],
        _: HpkePsk<'_>,
    ) -> Result<HpkeCiphertext, Refused> {
        Err(Refused)
    }

    fn hpke_open_psk(
        &self,
        _: &HpkeCiphertext,
        _: &HpkeSecretKey,
        _: &HpkePublicKey,
        _: &[u8],
        _: Option<&[u8]>,
        _: HpkePsk<'_>,
    ) -> Result<Plaintext, Refused> {
        Err(Refused)
    }

    fn hpke_setup_s(&self, _: &HpkePublicKey, _: &[u8]) -> Result<(Vec<u8>, NoContext), Refused> {
        Err(Refused)
    }

    fn hpke_setup_r(
        &self,
        _: &[u8],
        _: &HpkeSecretKey,
        _: &HpkePublicKey,
        _: &[u8],
    ) -> Result<NoContext, Refused> {
        Err(Refused)
    }

    fn kem_derive(&self, ikm: &[u8]) -> Result<(HpkeSecretKey, HpkePublicKey), Refused> {
        let (secret, public) = X25519::derive_keypair(ikm);
        let secret = Secret::with(|bytes| secret.write_exact(bytes));
        Ok((secret.bytes().to_vec().into(), public.to_bytes().to_vec().into()))
    }

    fn kem_generate(&self) -> Result<(HpkeSecretKey, HpkePublicKey), Refused> {
        self.kem_derive(self.draw(Random::secret)?.bytes())
    }

    fn kem_public_key_validate(&self, key: &HpkePublicKey) -> Result<(), Refused> {
        is_x25519_key(key).then_some(()).ok_or(Refused)
    }

    fn random_bytes(&self, output: &mut [u8]) -> Result<(), Refused> {
        self.draw(|random| random.stream().fill_bytes(output))
    }

    fn signature_key_generate(&self) -> Result<(SignatureSecretKey, SignaturePublicKey), Refused> {
        let secret = SignatureSecretKey::new_slice(self.draw(Random::secret)?.bytes());
        let public = self.signature_key_derive_public(&secret)?;
        Ok((secret, public))
    }

    fn signature_key_derive_public(
        &self,
        secret: &SignatureSecretKey,
    ) -> Result<SignaturePublicKey, Refused> {
        Ok(SignaturePublicKey::new_slice(&signature_key(secret)?.public().0))
    }

    fn sign(&self, secret: &SignatureSecretKey, data: &[u8]) -> Result<Vec<u8>, Refused> {
        Ok(signature_key(secret)?.sign_unlabelled(data).to_vec())
    }

    fn verify(&self, key: &SignaturePublicKey, signature: &[u8], data: &[u8]) -> Result<(), Refused> {
        let key = PublicKey(key.as_bytes().try_into().map_err(refused)?);
        key.verifies_unlabelled(data, signature.try_into().map_err(refused)?).then_some(()).ok_or(Refused)
    }
}

impl HpkeContextS for NoContext {
    type Error = Refused;

    fn seal(&mut self, _: Option<&[u8]>, _: &[u8]) -> Result<Vec<u8>, Refused> {
        match *self {}
    }

    fn export(&self, _: &[u8], _: usize) -> Result<Plaintext, Refused> {
        match *self {}
    }
}

impl HpkeContextR for NoContext {
    type Error = Refused;

    fn open(&mut self, _: Option<&[u8]>, _: &[u8]) -> Result<Plaintext, Refused> {
        match *self {}
    }

    fn export(&self, _: &[u8], _: usize) -> Result<Plaintext, Refused> {
        match *self {}
    }
}

#[cfg(test)]
mod published_tests;
#[cfg(test)]
pub(crate) mod tests;
