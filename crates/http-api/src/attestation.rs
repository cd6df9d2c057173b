//! Reads a new passkey from the bytes of its authenticator (WebAuthn level 3, section 6.5).
//!
//! Browsers have methods that return these parts, but those of password managers are often missing or return nothing.
//! The bytes come from the body of a request, and so have its limit. The CBOR decoder limits their nesting.

use aws_lc_rs::encoding::AsDer as _;
use aws_lc_rs::signature::{self, ParsedPublicKey, RsaPublicKeyComponents};
use cbor4ii::core::Value;
use cbor4ii::core::dec::Decode as _;
use cbor4ii::core::utils::SliceReader;
use iris_vnode::account::PasskeyAlgorithm;

/// Bytes of the authenticator data before the id of a new credential: hash of the relying party 32, flags 1, counter 4,
/// kind of authenticator 16.
const BEFORE_ID_BYTES: usize = 53;
/// Labels in a COSE key (RFC 9053 and 8230).
const ALGORITHM: i128 = 3;
const X: i128 = -2;
const Y: i128 = -3;
const MODULUS: i128 = -1;
const EXPONENT: i128 = -2;
/// First byte of a point on a curve that has both coordinates (SEC 1).
const UNCOMPRESSED: u8 = 4;

/// Returns the authenticator data in an attestation object.
pub(crate) fn authenticator_data(object: &[u8]) -> Option<Vec<u8>> {
    bytes_at(&map(object)?, &Value::Text("authData".to_owned())).map(<[u8]>::to_vec)
}

/// Returns the id of the new credential in the authenticator data, and the bytes that begin with its COSE key.
pub(crate) fn credential(data: &[u8]) -> Option<(&[u8], &[u8])> {
    let (length, rest) = data.get(BEFORE_ID_BYTES..)?.split_first_chunk()?;
    rest.split_at_checked(usize::from(u16::from_be_bytes(*length)))
}

/// Returns the algorithm with this number in COSE.
pub(crate) const fn algorithm(number: i128) -> Option<PasskeyAlgorithm> {
    match number {
        -7 => Some(PasskeyAlgorithm::Es256),
        -8 => Some(PasskeyAlgorithm::EdDsa),
        -257 => Some(PasskeyAlgorithm::Rs256),
        _ => None,
    }
}

/// Returns the algorithm of the COSE key with which `bytes` begin, and the key as SubjectPublicKeyInfo.
pub(crate) fn public_key(bytes: &[u8]) -> Option<(PasskeyAlgorithm, Vec<u8>)> {
    let key = map(bytes)?;
    let part = |label| bytes_at(&key, &Value::Integer(label));
    let Value::Integer(number) = value_at(&key, &Value::Integer(ALGORITHM))? else {
        return None; // The key is malformed.
    };
    let algorithm = algorithm(*number)?;
    let encoded = match algorithm {
        PasskeyAlgorithm::Es256 => {
            let point = [&[UNCOMPRESSED], part(X)?, part(Y)?].concat();
            ParsedPublicKey::new(&signature::ECDSA_P256_SHA256_ASN1, point).ok()?.as_der()
        }
        PasskeyAlgorithm::EdDsa => ParsedPublicKey::new(&signature::ED25519, part(X)?).ok()?.as_der(),
        PasskeyAlgorithm::Rs256 => {
            RsaPublicKeyComponents { n: unsigned(part(MODULUS)?), e: unsigned(part(EXPONENT)?) }.as_der()
        }
    };
    Some((algorithm, encoded.ok()?.as_ref().to_vec()))
}

/// Returns a big-endian number without the zeros that some libraries put before it.
fn unsigned(number: &[u8]) -> &[u8] {
    &number[number.iter().take_while(|byte| **byte == 0).count()..]
}

/// Decodes the map with which `bytes` begin. Extensions may follow a key.
fn map(bytes: &[u8]) -> Option<Vec<(Value, Value)>> {
    match Value::decode(&mut SliceReader::new(bytes)) {
        Ok(Value::Map(entries)) => Some(entries),
        _ => None,
    }
}

fn value_at<'a>(map: &'a [(Value, Value)], key: &Value) -> Option<&'a Value> {
    map.iter().find(|entry| entry.0 == *key).map(|entry| &entry.1)
}

fn bytes_at<'a>(map: &'a [(Value, Value)], key: &Value) -> Option<&'a [u8]> {
    match value_at(map, key)? {
        Value::Bytes(bytes) => Some(bytes),
        _ => None,
    }
}
