//! All uses of cryptographic primitives outside MLS: hashes, derivations, signatures, encryption and random numbers.
//!
//! Every use has a [`Label`], so that its result is worthless in any other use. Other files only lay out bytes.

use std::fmt;

use aead_stream::{NewStream, StreamBE32, StreamPrimitive};
use chacha20::ChaCha20Rng;
use chacha20::rand_core::{Rng, SeedableRng};
use chacha20poly1305::aead::{Aead, Payload};
use chacha20poly1305::{ChaCha20Poly1305, KeyInit};
use ed25519_dalek::{Signature, Signer, SigningKey, VerifyingKey};
use hkdf::Hkdf;
use hpke::kem::XWingRejectNonContrib as XWing;
use hpke::{Deserializable, Kem, OpModeR, OpModeS, Serializable};
use sha2::{Digest, Sha256, Sha512};
use zeroize::Zeroizing;

use crate::secret::{Secret, SecretBytes};

pub(crate) const SIGNATURE_BYTES: usize = 64;
pub(crate) const NONCE_BYTES: usize = 12;
pub(crate) const TAG_BYTES: usize = 16;
pub(crate) const X_WING_KEY_BYTES: usize = 1_216;
const X_WING_CIPHERTEXT_BYTES: usize = 1_120;
/// Number of rounds of the hash of a safety number, as in Signal. They make a search for equal digits dearer.
const FINGERPRINT_ROUNDS: usize = 5_200;
/// Number of rounds of the hash of an approval code. With them, a search for a code takes 2⁷⁰ hashes.
const APPROVAL_ROUNDS: usize = 1_024;

/// Purpose of a hash, a derivation, a signature or an encryption. Its text and a zero byte precede the input.
#[derive(Clone, Copy)]
pub(crate) struct Label(&'static str);

impl Label {
    pub(crate) const ADMISSIONS_PROOF: Self = Self("iris admissions proof 1");
    pub(crate) const APPROVAL_ANSWER: Self = Self("iris approval answer 1");
    pub(crate) const APPROVAL_CODE: Self = Self("iris approval code 1");
    pub(crate) const APPROVAL_KEY: Self = Self("iris approval key 1");
    pub(crate) const APPROVAL_REQUEST: Self = Self("iris approval request 1");
    pub(crate) const BACKUP_COPY: Self = Self("iris key backup copy 1");
    pub(crate) const BACKUP_ID: Self = Self("iris key backup id 1");
    pub(crate) const BACKUP_RECORD: Self = Self("iris key backup record 1");
    pub(crate) const BACKUP_VALUE: Self = Self("iris key backup value 1");
    pub(crate) const BOX: Self = Self("iris box 1");
    pub(crate) const CREDENTIAL: Self = Self("iris device credential 1");
    pub(crate) const ENDORSEMENT: Self = Self("iris endorsement 1");
    pub(crate) const INVITATION_KEY: Self = Self("iris invitation key 1");
    pub(crate) const KEY_EVENT: Self = Self("iris key event 1");
    pub(crate) const LIST_ENTRY: Self = Self("iris device list entry 1");
    pub(crate) const MESSAGE: Self = Self("iris message 1");
    pub(crate) const MESSAGE_SALT: Self = Self("iris message salt 1");
    pub(crate) const NEXT_SENDER_KEY: Self = Self("iris next sender key 1");
    pub(crate) const RANDOM: Self = Self("iris random 1");
    pub(crate) const RECOVERY_SIGNATURE_KEY: Self = Self("iris recovery signature key 1");
    pub(crate) const RECOVERY_X_WING_KEY: Self = Self("iris recovery x-wing key 1");
    pub(crate) const SAFETY_NUMBER: Self = Self("iris safety number 1");
    pub(crate) const SENDER_KEY: Self = Self("iris sender key 1");
    pub(crate) const SHARED_KEYS: Self = Self("iris shared keys 1");
    pub(crate) const SIGNED_PREKEY: Self = Self("iris signed prekey 1");
    pub(crate) const TAKE_BACK: Self = Self("iris take back 1");
    pub(crate) const TRANSCRIPT: Self = Self("iris transcript 1");
    pub(crate) const USER_KEY: Self = Self("iris user key 1");
    pub(crate) const WELCOME: Self = Self("iris welcome 1");

    fn before<'a>(self, parts: &[&'a [u8]]) -> Vec<&'a [u8]> {
        [&[self.0.as_bytes(), &[0]], parts].concat()
    }

    fn joined(self, parts: &[&[u8]]) -> SecretBytes {
        self.before(parts).concat().into()
    }
}

/// Generator of the random bytes of keys and nonces. Its state does not reveal what it has generated.
///
/// A thief of the state knows what it generates later. So it is never stored, and a client makes a new one for each
/// re-key. It cannot be cloned, because two copies would generate the same keys.
#[derive(Debug)]
pub struct Random(Secret);

impl Random {
    /// Creates a generator from 32 bytes of the operating system's generator, which are used for nothing else.
    #[must_use]
    pub fn from_seed(seed: &[u8; 32]) -> Self {
        Self(Secret::new(seed))
    }

    /// Adds 32 bytes of the operating system's generator. A thief of the earlier state knows nothing of the later output.
    pub fn mix(&mut self, entropy: &[u8; 32]) {
        self.0 = derive(&self.0, Label::RANDOM, &[entropy]);
    }

    /// Returns a stream of ChaCha20 for one operation. The stream's first 32 bytes have replaced the state.
    pub(crate) fn stream(&mut self) -> ChaCha20Rng {
        let mut stream = ChaCha20Rng::from_seed(*self.0.bytes());
        self.0 = Secret::with(|state| stream.fill_bytes(state));
        stream
    }

    pub(crate) fn secret(&mut self) -> Secret {
        Secret::with(|key| self.stream().fill_bytes(key))
    }

    /// Returns random bytes that need not stay secret.
    pub(crate) fn array<const N: usize>(&mut self) -> [u8; N] {
        let mut bytes = [0; N];
        self.stream().fill_bytes(&mut bytes);
        bytes
    }

    /// Returns an independent generator.
    pub(crate) fn split(&mut self) -> Self {
        Self(self.secret())
    }
}

pub(crate) fn sha256(bytes: &[u8]) -> [u8; 32] {
    Sha256::digest(bytes).into()
}

pub(crate) fn hash(label: Label, parts: &[&[u8]]) -> [u8; 32] {
    sha256(&label.joined(parts))
}

/// Returns the iterated hash from which a user's half of a safety number is taken.
pub(crate) fn fingerprint(identity: &[u8; 32], name: &[u8]) -> [u8; 64] {
    let round = |before: &[u8]| Sha512::new().chain_update(before).chain_update(identity).finalize().into();
    let first: [u8; 64] = round(&Label::SAFETY_NUMBER.joined(&[identity, name]));
    (1..FINGERPRINT_ROUNDS).fold(first, |before, _| round(&before))
}

/// Returns the iterated hash of a value that comes from an approval code.
pub(crate) fn stretch(first: [u8; 32]) -> [u8; 32] {
    (0..APPROVAL_ROUNDS).fold(first, |before, _| sha256(&before))
}

/// Returns the first `N` bytes of a hash or key.
pub(crate) fn prefix<const N: usize>(bytes: &[u8; 32]) -> [u8; N] {
    const { assert!(N <= 32) };
    bytes.first_chunk().copied().unwrap_or([0; N])
}

/// Fills `output` by HKDF-Expand with SHA-256.
#[expect(clippy::expect_used, reason = "both lengths are constants within the bounds of HKDF")]
fn expand<const N: usize>(key: &Secret, label: Label, parts: &[&[u8]], output: &mut [u8; N]) {
    const { assert!(N <= 255 * 32) };
    let hkdf = Hkdf::<Sha256>::from_prk(key.bytes()).expect("a key is as long as a hash");
    hkdf.expand_multi_info(&label.before(parts), output).expect("the output is short");
}

pub(crate) fn derive(key: &Secret, label: Label, parts: &[&[u8]]) -> Secret {
    Secret::with(|output| expand(key, label, parts, output))
}

/// Returns a public value that only a holder of the root key can compute for these bytes.
pub(crate) fn proof(root: &Secret, bytes: &[u8]) -> [u8; 32] {
    *derive(root, Label::ADMISSIONS_PROOF, &[bytes]).bytes()
}

/// Key and nonce of ChaCha20-Poly1305 for one plaintext. Both are derived from a secret and a value that is unique for it.
pub(crate) struct SingleUseKey {
    cipher: ChaCha20Poly1305,
    nonce: [u8; NONCE_BYTES],
}

impl SingleUseKey {
    pub(crate) fn derive(key: &Secret, label: Label, unique: &[u8]) -> Self {
        let mut output = Zeroizing::new([0; 32 + NONCE_BYTES]);
        expand(key, label, &[unique], &mut output);
        let (key, rest) = output.split_at(32);
        let mut nonce = [0; NONCE_BYTES];
        nonce.copy_from_slice(rest);
        let key = Secret::with(|bytes| bytes.copy_from_slice(key));
        Self { cipher: ChaCha20Poly1305::new(key.bytes().into()), nonce }
    }

    #[expect(clippy::expect_used, reason = "only a plaintext of 256 GiB is refused")]
    pub(crate) fn encrypt(self, authenticated: &[u8], plaintext: &[u8]) -> Vec<u8> {
        let payload = Payload { msg: plaintext, aad: authenticated };
        self.cipher.encrypt(&self.nonce.into(), payload).expect("plaintexts are short")
    }

    pub(crate) fn decrypt(self, authenticated: &[u8], ciphertext: &[u8]) -> Option<SecretBytes> {
        let payload = Payload { msg: ciphertext, aad: authenticated };
        self.cipher.decrypt(&self.nonce.into(), payload).ok().map(SecretBytes::from)
    }
}

/// Returns STREAM with ChaCha20-Poly1305. Its nonces begin with zeros, because a key serves one file and nothing else.
fn file_stream(key: &Secret) -> StreamBE32<ChaCha20Poly1305> {
    StreamBE32::from_aead(ChaCha20Poly1305::new(key.bytes().into()), &[0_u8; 7].into())
}

/// Encrypts a part of a file in place, and appends its tag.
#[expect(clippy::expect_used, reason = "only a plaintext of 256 GiB is refused")]
pub(crate) fn seal_part(key: &Secret, number: u32, is_last: bool, part: &mut Vec<u8>) {
    file_stream(key).encrypt_in_place(number, is_last, &[], part).expect("a part is short");
}

pub(crate) fn open_part(key: &Secret, number: u32, is_last: bool, sealed: &[u8]) -> Option<Vec<u8>> {
    file_stream(key).decrypt(number, is_last, sealed).ok()
}

/// SHA-256 of bytes that come in parts.
#[derive(Debug, Default)]
pub(crate) struct RunningHash(Sha256);

impl RunningHash {
    pub(crate) fn add(&mut self, bytes: &[u8]) {
        self.0.update(bytes);
    }

    pub(crate) fn finish(self) -> [u8; 32] {
        self.0.finalize().into()
    }
}

/// Secret key of Ed25519.
#[derive(Clone)]
pub(crate) struct SignatureKey(Box<SigningKey>);

impl SignatureKey {
    pub(crate) fn new(seed: &Secret) -> Self {
        Self(Box::new(SigningKey::from_bytes(seed.bytes())))
    }

    pub(crate) fn seed(&self) -> &[u8; 32] {
        self.0.as_bytes()
    }

    pub(crate) fn public(&self) -> PublicKey {
        PublicKey(self.0.verifying_key().to_bytes())
    }

    pub(crate) fn sign(&self, label: Label, parts: &[&[u8]]) -> [u8; SIGNATURE_BYTES] {
        self.sign_unlabelled(&label.joined(parts))
    }

    /// Signs for MLS, which has labels of its own.
    pub(crate) fn sign_unlabelled(&self, bytes: &[u8]) -> [u8; SIGNATURE_BYTES] {
        self.0.sign(bytes).to_bytes()
    }
}

impl fmt::Debug for SignatureKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SignatureKey")
    }
}

/// Public key of Ed25519. No signature is valid for a key that is not a point of the curve, or has small order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PublicKey(pub [u8; 32]);

impl PublicKey {
    #[must_use]
    pub fn prefix(&self) -> iris_types::KeyPrefix {
        iris_types::KeyPrefix(u64::from_be_bytes(prefix(&self.0)))
    }

    pub(crate) fn verifies(&self, label: Label, parts: &[&[u8]], signature: &[u8; SIGNATURE_BYTES]) -> bool {
        self.verifies_unlabelled(&label.joined(parts), signature)
    }

    pub(crate) fn verifies_unlabelled(&self, bytes: &[u8], signature: &[u8; SIGNATURE_BYTES]) -> bool {
        let key = VerifyingKey::from_bytes(&self.0);
        key.and_then(|key| key.verify_strict(bytes, &Signature::from_bytes(signature))).is_ok()
    }
}

/// Returns `true` if the bytes are a public key of X25519 that does not have small order. A secret shared with a point of
/// small order is known to everybody (RFC 9180 section 7.1.4).
pub(crate) fn is_x25519_key(bytes: &[u8]) -> bool {
    <[u8; 32]>::try_from(bytes).is_ok_and(|mut point| {
        // X25519 ignores the highest bit.
        point[31] &= 0x7f;
        curve25519_dalek::constants::X25519_LOW_ORDER_POINTS.iter().all(|small| small.0 != point)
    })
}

pub(crate) type HpkeAead = hpke::aead::ChaCha20Poly1305;
pub(crate) type HpkeKdf = hpke::kdf::HkdfSha256;

/// Public key of X-Wing, which is ML-KEM-768 together with X25519. Both halves are valid.
#[derive(Clone)]
pub(crate) struct XWingKey(Box<<XWing as Kem>::PublicKey>);

impl XWingKey {
    #[expect(clippy::expect_used, reason = "any 32 bytes are a secret key of X-Wing")]
    fn secret(secret: &Secret) -> <XWing as Kem>::PrivateKey {
        Deserializable::from_bytes(secret.bytes()).expect("a secret has 32 bytes")
    }

    pub(crate) fn of(secret: &Secret) -> Self {
        Self(Box::new(XWing::sk_to_pk(&Self::secret(secret))))
    }

    pub(crate) fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let key = Deserializable::from_bytes(bytes).ok()?;
        is_x25519_key(bytes.last_chunk::<32>()?).then(|| Self(Box::new(key)))
    }

    pub(crate) fn to_bytes(&self) -> Vec<u8> {
        self.0.to_bytes().to_vec()
    }

    /// Encrypts by HPKE in its base mode, which does not authenticate the sender.
    #[expect(clippy::expect_used, reason = "X-Wing accepts every valid key, and plaintexts are short")]
    pub(crate) fn encrypt(
        &self,
        label: Label,
        context: &[u8],
        plaintext: &[u8],
        random: &mut Random,
    ) -> Vec<u8> {
        let (info, stream) = (label.joined(&[context]), &mut random.stream());
        let encrypt = hpke::single_shot_seal_with_rng::<HpkeAead, HpkeKdf, XWing>;
        let (encapsulated, ciphertext) =
            encrypt(&OpModeS::Base, &self.0, &info, plaintext, &[], stream).expect("the key is valid");
        [&encapsulated.to_bytes(), ciphertext.as_slice()].concat()
    }

    pub(crate) fn decrypt(
        secret: &Secret,
        label: Label,
        context: &[u8],
        bytes: &[u8],
    ) -> Option<SecretBytes> {
        let (encapsulated, ciphertext) = bytes.split_at_checked(X_WING_CIPHERTEXT_BYTES)?;
        let (encapsulated, info) = (Deserializable::from_bytes(encapsulated).ok()?, label.joined(&[context]));
        let decrypt = hpke::single_shot_open::<HpkeAead, HpkeKdf, XWing>;
        let plaintext = decrypt(&OpModeR::Base, &Self::secret(secret), &encapsulated, &info, ciphertext, &[]);
        plaintext.ok().map(SecretBytes::from)
    }
}

impl fmt::Debug for XWingKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("XWingKey")
    }
}
