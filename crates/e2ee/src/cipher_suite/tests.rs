//! The primitives of the cipher suite against AWS-LC, which shares no code with them, and against inputs that an attacker
//! would choose.

#![allow(clippy::unwrap_used)]

use aws_lc_rs::signature::{self, Ed25519KeyPair, KeyPair};
use aws_lc_rs::{aead, agreement, hmac as reference_hmac};
use curve25519_dalek::constants::EIGHT_TORSION;
use curve25519_dalek::{EdwardsPoint, MontgomeryPoint, Scalar};
use mls_rs::mls_rs_codec::MlsEncode;

use super::*;
use crate::crypto::XWingKey;

/// Lengths around the block sizes of Poly1305, ChaCha20 and SHA-256, and of their vector instructions.
const LENGTHS: [usize; 16] = [0, 1, 15, 16, 17, 31, 32, 55, 56, 63, 64, 65, 128, 255, 257, 1_025];

pub(super) fn suite() -> Suite {
    Suite::new(&mut Random::from_seed(&[1; 32]))
}

pub(super) fn vector(bytes: &[u8]) -> Vec<u8> {
    bytes.to_vec().mls_encode_to_vec().unwrap()
}

pub(super) fn labelled(label: &str, content: &[u8]) -> Vec<u8> {
    [vector(format!("MLS 1.0 {label}").as_bytes()), vector(content)].concat()
}

/// ExpandWithLabel of RFC 9420 section 8, for 32 bytes.
pub(crate) fn expand_with_label(secret: &[u8], label: &str, context: &[u8]) -> Vec<u8> {
    let info = [vec![0, 32], labelled(label, context)].concat();
    Suite::default().kdf_expand(secret, &info, 32).unwrap().to_vec()
}

/// MLS-Exporter of RFC 9420 section 8.5, for 32 bytes.
pub(crate) fn export(exporter_secret: &[u8], label: &str, context: &[u8]) -> Vec<u8> {
    expand_with_label(&expand_with_label(exporter_secret, label, &[]), "exported", &sha256(context))
}

/// Returns bytes that look random, and depend only on the arguments.
fn noise(seed: u8, length: usize) -> Vec<u8> {
    (0..length).map(|at| sha256(&[&[seed][..], &at.to_be_bytes()].concat())[0]).collect()
}

/// Returns inputs of one length: all bits clear, all bits set, and noise. The first two cause the longest carries.
fn patterns(length: usize) -> [Vec<u8>; 3] {
    [vec![0; length], vec![0xff; length], noise(7, length)]
}

/// Returns the bytes once for each bit, with that bit flipped.
fn flips(bytes: &[u8]) -> impl Iterator<Item = Vec<u8>> {
    (0..bytes.len() * 8).map(|bit| {
        let mut flipped = bytes.to_vec();
        flipped[bit / 8] ^= 1 << (bit % 8);
        flipped
    })
}

/// Adds two little-endian numbers of 256 bits. `None` if the sum is too large.
fn add(one: [u8; 32], other: [u8; 32]) -> Option<[u8; 32]> {
    let mut carry = 0;
    let sum = std::array::from_fn(|at| {
        let digit = u16::from(one[at]) + u16::from(other[at]) + carry;
        carry = digit >> 8;
        digit.to_le_bytes()[0]
    });
    (carry == 0).then_some(sum)
}

fn number(value: u8) -> [u8; 32] {
    Scalar::from(value).to_bytes()
}

/// Returns 2^255 - 19 + `offset`: the prime of Curve25519, or a number near it.
fn near_prime(offset: i8) -> [u8; 32] {
    let mut bytes = [0xff; 32];
    bytes[0] = 0xed_u8.checked_add_signed(offset).unwrap();
    bytes[31] = 0x7f;
    bytes
}

fn with_highest_bit(mut point: [u8; 32]) -> [u8; 32] {
    point[31] |= 0x80;
    point
}

/// Encrypts by HPKE, given the result of the Diffie-Hellman operation. The suite does not offer that operation by itself.
fn encrypt_with_shared_secret(shared: &[u8], ephemeral: &[u8], recipient: &[u8]) -> HpkeCiphertext {
    let (kem, all): (&[u8], &[u8]) = (b"HPKE-v1KEM\0\x20", b"HPKE-v1HPKE\0\x20\0\x01\0\x03");
    let extract = |id, salt: &[u8], label: &str, input: &[u8]| {
        suite().kdf_extract(salt, &[id, label.as_bytes(), input].concat()).unwrap().to_vec()
    };
    let expand = |id: &[u8], key: &[u8], label: &str, info: &[u8], length: u8| {
        suite().kdf_expand(key, &[&[0, length], id, label.as_bytes(), info].concat(), length.into()).unwrap()
    };
    let shared = expand(
        kem,
        &extract(kem, &[], "eae_prk", shared),
        "shared_secret",
        &[ephemeral, recipient].concat(),
        32,
    );
    let context =
        [vec![0], extract(all, &[], "psk_id_hash", &[]), extract(all, &[], "info_hash", &[])].concat();
    let secret = extract(all, &shared, "secret", &[]);
    let (key, nonce) =
        (expand(all, &secret, "key", &context, 32), expand(all, &secret, "base_nonce", &context, 12));
    HpkeCiphertext {
        kem_output: ephemeral.to_vec(),
        ciphertext: suite().aead_seal(&key, b"text", None, &nonce).unwrap(),
    }
}

/// Tries an X25519 key in each place where the suite takes one. Returns for each place if it is accepted. `shared` is its
/// secret with the key `secret`.
fn acceptance(public: [u8; 32], secret: [u8; 32], shared: &[u8]) -> [bool; 4] {
    let x_wing = XWingKey::of(&Secret::new(&[2; 32])).to_bytes();
    let own = MontgomeryPoint::mul_base_clamped(secret).0.to_vec();
    let encrypted = encrypt_with_shared_secret(shared, &public, &own);
    [
        suite().hpke_open(&encrypted, &secret.to_vec().into(), &own.into(), &[], None).is_ok(),
        suite().kem_public_key_validate(&public.to_vec().into()).is_ok(),
        suite().hpke_seal(&public.to_vec().into(), &[], None, b"text").is_ok(),
        XWingKey::from_bytes(&[&x_wing[..x_wing.len() - 32], &public].concat()).is_some(),
    ]
}

#[test]
fn x25519_agrees_with_aws_lc_on_the_curve_its_twist_and_reducible_encodings() {
    let small = (2..12).map(number);
    let large = [-3, -2, 2, 3, 18].map(near_prime);
    let random = (0..6).map(|seed| noise(seed, 32).try_into().unwrap());
    let points: Vec<[u8; 32]> = small.chain(large).chain(random).collect();
    let on_twist = points.iter().filter(|point| MontgomeryPoint(**point).to_edwards(0).is_none()).count();
    assert!(on_twist > 0 && on_twist < points.len());
    for public in points.into_iter().flat_map(|point| [point, with_highest_bit(point)]) {
        for secret in patterns(32) {
            let own = agreement::PrivateKey::from_private_key(&agreement::X25519, &secret).unwrap();
            let other = agreement::UnparsedPublicKey::new(&agreement::X25519, public);
            let shared = agreement::agree(&own, other, (), |shared| Ok(shared.to_vec())).unwrap();
            assert_eq!(acceptance(public, secret.try_into().unwrap(), &shared), [true; 4], "{public:02x?}");
        }
    }
}

#[test]
fn x25519_refuses_every_encoding_of_a_point_of_small_order() {
    // The curve has 0, 1 and two values of order 8. Its twist adds -1. 0 and 1 have a second encoding above the prime.
    let on_curve = EIGHT_TORSION.map(|point| point.to_montgomery().0);
    let points = on_curve.into_iter().chain([-1, 0, 1].map(near_prime));
    let all: std::collections::BTreeSet<_> =
        points.flat_map(|point| [point, with_highest_bit(point)]).collect();
    assert_eq!(all.len(), 14);
    for public in all {
        assert_eq!(MontgomeryPoint(public).mul_clamped([9; 32]).0, [0; 32]);
        assert_eq!(acceptance(public, [9; 32], &[0; 32]), [false; 4], "{public:02x?}");
    }
}

fn is_signature(key: &[u8], signature: &[u8], message: &[u8]) -> bool {
    suite().verify(&key.to_vec().into(), signature, message).is_ok()
}

#[test]
fn ed25519_agrees_with_aws_lc() {
    for seed in patterns(32) {
        let reference = Ed25519KeyPair::from_seed_unchecked(&seed).unwrap();
        let public = suite().signature_key_derive_public(&seed.clone().into()).unwrap();
        assert_eq!(&*public, reference.public_key().as_ref());
        for message in LENGTHS.map(|length| noise(1, length)) {
            let signature = suite().sign(&seed.clone().into(), &message).unwrap();
            assert_eq!(signature, reference.sign(&message).as_ref());
            assert!(is_signature(&public, &signature, &message));
        }
    }
}

#[test]
fn ed25519_refuses_every_other_form_of_a_signature() {
    let pair = Ed25519KeyPair::from_seed_unchecked(&[3; 32]).unwrap();
    let key = pair.public_key().as_ref();
    let good = pair.sign(b"text").as_ref().to_vec();
    let (point, scalar) = good.split_at(32);
    let order = add((-Scalar::ONE).to_bytes(), number(1)).unwrap();

    let mut bad: Vec<Vec<u8>> = flips(&good).collect();
    bad.extend((0..good.len()).map(|length| good[..length].to_vec()));
    bad.extend([[&good[..], &[0]].concat(), [&[0], &good[..]].concat(), [&good[..], key].concat()]);
    // These scalars satisfy the equation, too.
    let congruent = std::iter::successors(add(scalar.try_into().unwrap(), order), |last| add(*last, order));
    bad.extend(congruent.map(|scalar| [point, &scalar].concat()));
    let special = [number(0), number(1), order, near_prime(0), near_prime(1), with_highest_bit(number(1))];
    bad.extend(special.iter().flat_map(|point| special.map(|scalar| [*point, scalar].concat())));

    assert!(is_signature(key, &good, b"text"));
    for signature in bad {
        assert!(!is_signature(key, &signature, b"text"), "{signature:02x?}");
    }
    assert!(flips(b"text").all(|message| !is_signature(key, &good, &message)));
    assert!(flips(key).all(|key| !is_signature(&key, &good, b"text")));
}

#[test]
fn ed25519_refuses_the_neutral_point_as_commitment() {
    use sha2::{Digest, Sha512};

    // The owner of a key can satisfy the equation with the nonce 0, in each encoding of the neutral point.
    let secret = Scalar::from(77_u8);
    let key = EdwardsPoint::mul_base(&secret).compress().0;
    for point in [number(1), near_prime(1), with_highest_bit(number(1))] {
        let challenge =
            Scalar::from_bytes_mod_order_wide(&Sha512::digest([&point[..], &key, b"text"].concat()).into());
        let forged = [point, (challenge * secret).to_bytes()].concat();
        let lax = signature::UnparsedPublicKey::new(&signature::ED25519, key).verify(b"text", &forged);
        assert_eq!(lax.is_ok(), point == number(1));
        assert!(!is_signature(&key, &forged, b"text"));
    }
}

#[test]
fn no_signature_is_valid_for_a_key_of_small_order() {
    use ed25519_dalek::Verifier;

    // The neutral point and zero. A lax verifier accepts this for at least every eighth message.
    let signature: [u8; 64] = std::array::from_fn(|at| u8::from(at == 0));
    for key in EIGHT_TORSION.map(|point| point.compress().0) {
        let lax = ed25519_dalek::VerifyingKey::from_bytes(&key).unwrap();
        let message = (0..=255).find(|byte| lax.verify(&[*byte], &signature.into()).is_ok()).unwrap();
        assert!(suite().verify(&key.to_vec().into(), &signature, &[message]).is_err());
    }
}

#[test]
fn chacha20_poly1305_agrees_with_aws_lc() {
    let key = noise(2, 32);
    let nonce = noise(3, NONCE_BYTES);
    let reference = aead::LessSafeKey::new(aead::UnboundKey::new(&aead::CHACHA20_POLY1305, &key).unwrap());
    let reference_seal = |plaintext: &[u8], aad: &[u8]| {
        let mut sealed = plaintext.to_vec();
        let nonce = aead::Nonce::try_assume_unique_for_key(&nonce).unwrap();
        reference.seal_in_place_append_tag(nonce, aead::Aad::from(aad), &mut sealed).unwrap();
        sealed
    };
    for length in LENGTHS {
        // Poly1305 reads the ciphertext, so that has to have the pattern. Encrypting the pattern gives its plaintext.
        for pattern in patterns(length) {
            let plaintext = &reference_seal(&pattern, &[])[..length];
            for aad in [&[][..], &[0xff; 16], &pattern] {
                let sealed = suite().aead_seal(&key, plaintext, Some(aad), &nonce).unwrap();
                assert_eq!(sealed, reference_seal(plaintext, aad));
                assert_eq!(sealed[..length], pattern);
                assert_eq!(*suite().aead_open(&key, &sealed, Some(aad), &nonce).unwrap(), plaintext);
            }
        }
    }
}

#[test]
fn chacha20_poly1305_refuses_any_change_and_any_other_size() {
    let key = noise(2, 32);
    let nonce = noise(3, NONCE_BYTES);
    let sealed = suite().aead_seal(&key, b"text", Some(b"aad"), &nonce).unwrap();
    let opens = |key: &[u8], sealed: &[u8], aad: &[u8], nonce: &[u8]| {
        suite().aead_open(key, sealed, Some(aad), nonce).is_ok()
    };
    assert!(opens(&key, &sealed, b"aad", &nonce));
    assert!(flips(&key).all(|key| !opens(&key, &sealed, b"aad", &nonce)));
    assert!(flips(&sealed).all(|sealed| !opens(&key, &sealed, b"aad", &nonce)));
    assert!(flips(b"aad").all(|aad| !opens(&key, &sealed, &aad, &nonce)));
    assert!(flips(&nonce).all(|nonce| !opens(&key, &sealed, b"aad", &nonce)));
    assert!((0..sealed.len()).all(|length| !opens(&key, &sealed[..length], b"aad", &nonce)));
    for length in [0, 8, 11, 13, 16, 24] {
        assert!(suite().aead_seal(&key, b"text", None, &noise(3, length)).is_err());
        assert!(suite().aead_seal(&noise(2, length), b"text", None, &nonce).is_err());
        assert!(!opens(&key, &sealed, b"aad", &noise(3, length)));
    }
}

#[test]
fn hmac_agrees_with_aws_lc() {
    for key in LENGTHS.map(|length| noise(4, length)) {
        let reference = reference_hmac::Key::new(reference_hmac::HMAC_SHA256, &key);
        for message in LENGTHS.map(|length| noise(5, length)) {
            assert_eq!(
                suite().mac(&key, &message).unwrap(),
                reference_hmac::sign(&reference, &message).as_ref()
            );
        }
    }
}

#[test]
fn hkdf_agrees_with_aws_lc_up_to_its_longest_output() {
    const OUTPUT_BYTES_MAX: usize = 255 * 32;

    struct Length(usize);

    impl aws_lc_rs::hkdf::KeyType for Length {
        fn len(&self) -> usize {
            self.0
        }
    }

    for length in [0, 1, 32, 64, 65, 80] {
        let salt = noise(6, length);
        let input = noise(7, length + 1);
        let info = noise(8, length);
        let key = suite().kdf_extract(&salt, &input).unwrap();
        let reference = aws_lc_rs::hkdf::Salt::new(aws_lc_rs::hkdf::HKDF_SHA256, &salt).extract(&input);
        for size in [1, 31, 32, 33, 64, OUTPUT_BYTES_MAX] {
            let mut expected = vec![0; size];
            reference.expand(&[&info], Length(size)).unwrap().fill(&mut expected).unwrap();
            assert_eq!(*suite().kdf_expand(&key, &info, size).unwrap(), expected);
        }
        assert!(suite().kdf_expand(&key, &info, OUTPUT_BYTES_MAX + 1).is_err());
    }
}

#[test]
fn suite_without_randomness_makes_no_keys_and_clones_make_different_ones() {
    assert!(Suite::default().kem_generate().is_err());
    let suite = suite();
    assert_ne!(suite.clone().kem_generate().unwrap().1, suite.kem_generate().unwrap().1);
}
