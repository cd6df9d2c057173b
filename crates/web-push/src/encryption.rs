//! Encrypts a notification for one device (RFC 8291), as a single record of `aes128gcm` (RFC 8188).

use aws_lc_rs::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use aws_lc_rs::agreement::{self, ECDH_P256, PrivateKey, UnparsedPublicKey};
use aws_lc_rs::hmac;

/// Size of a record that the header announces. Every push service accepts bodies of this size.
const RECORD_BYTES: u32 = 4_096; // layout
/// Bytes of an uncompressed public key on P-256.
const PUBLIC_KEY_BYTES: u8 = 65;
/// Byte that ends the content of the last record. Only padding follows it.
const LAST_RECORD: u8 = 2;

/// Random values for one notification. They must never be used again.
pub struct Ephemeral {
    pub private_key: [u8; 32],
    pub salt: [u8; 16],
}

/// Returns `true` if `key` is an uncompressed point on P-256.
pub fn is_device_key(key: &[u8]) -> bool {
    encrypt(b"", 1, (key, &[0; 16]), &Ephemeral { private_key: [1; 32], salt: [0; 16] }).is_some()
}

/// Returns the body of a request to a push service. The content is padded to a multiple of `padded_to` bytes. Returns `None`
/// if a key is not valid.
pub fn encrypt(
    content: &[u8],
    padded_to: usize,
    (device_key, auth): (&[u8], &[u8; 16]),
    Ephemeral { private_key, salt }: &Ephemeral,
) -> Option<Vec<u8>> {
    if device_key.len() != usize::from(PUBLIC_KEY_BYTES) {
        return None;
    }
    let private_key = PrivateKey::from_private_key(&ECDH_P256, private_key).ok()?;
    let (own_key, peer) =
        (private_key.compute_public_key().ok()?, UnparsedPublicKey::new(&ECDH_P256, device_key));
    // These steps are HKDF, written out as in section 3.4 of the RFC.
    let combined = agreement::agree(&private_key, peer, (), |shared| Ok(sign(auth, shared))).ok()?;
    let info = [b"WebPush: info\0", device_key, own_key.as_ref(), b"\x01"].concat();
    let secret = sign(salt, sign(combined.as_ref(), &info).as_ref());
    let key = sign(secret.as_ref(), b"Content-Encoding: aes128gcm\0\x01");
    let nonce = sign(secret.as_ref(), b"Content-Encoding: nonce\0\x01");

    let mut record = [content, &[LAST_RECORD]].concat();
    record.resize(record.len().next_multiple_of(padded_to), 0);
    let key = LessSafeKey::new(UnboundKey::new(&AES_128_GCM, key.as_ref().first_chunk::<16>()?).ok()?);
    let nonce = Nonce::assume_unique_for_key(*nonce.as_ref().first_chunk()?);
    key.seal_in_place_append_tag(nonce, Aad::empty(), &mut record).ok()?;
    Some([&salt[..], &RECORD_BYTES.to_be_bytes(), &[PUBLIC_KEY_BYTES], own_key.as_ref(), &record].concat())
}

fn sign(key: &[u8], data: &[u8]) -> hmac::Tag {
    hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), data)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use base64::Engine as _;
    use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;

    use super::*;

    const DEVICE_KEY: &str =
        "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";

    fn bytes<const N: usize>(text: &str) -> [u8; N] {
        BASE64.decode(text).unwrap().try_into().unwrap()
    }

    #[test]
    fn example_of_rfc_8291_appendix_a_is_reproduced() {
        let ephemeral = Ephemeral {
            private_key: bytes("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw"),
            salt: bytes("DGv6ra1nlYgDCS1FRnbzlw"),
        };
        let (key, auth) = (bytes::<65>(DEVICE_KEY), bytes("BTBZMqHH6r4Tts7J_aSIgg"));
        let body = encrypt(b"When I grow up, I want to be a watermelon", 1, (&key, &auth), &ephemeral);
        assert_eq!(
            BASE64.encode(body.unwrap()),
            "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_\
             yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN"
        );
    }

    #[test]
    fn point_outside_the_curve_is_no_device_key() {
        let mut key = bytes::<65>(DEVICE_KEY);
        assert!(is_device_key(&key) && !is_device_key(&key[..33]));
        key[64] ^= 1;
        assert!(!is_device_key(&key));
    }
}
