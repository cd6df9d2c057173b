//! Tests of the checks of passkeys: each is broken by itself, with a signature that is valid otherwise.
#![allow(clippy::unwrap_used)]

use aws_lc_rs::encoding::AsDer as _;
use aws_lc_rs::signature::{EcdsaKeyPair, Ed25519KeyPair, KeyPair as _, RsaKeyPair};
use serde_json::{Value, json};

use super::*;

const ORIGIN: &str = "https://chat.example.org:8443";
const NOW: Timestamp = Timestamp(1_800_000_000_000);

type Sign = Box<dyn Fn(&[u8]) -> Vec<u8>>;

/// Returns for each algorithm its number, a public key, and the function that signs with it.
#[allow(clippy::disallowed_methods, reason = "signatures need randomness")]
fn authenticators() -> [(i32, Vec<u8>, Sign); 3] {
    let random = aws_lc_rs::rand::SystemRandom::new;
    let curve = EcdsaKeyPair::generate(&signature::ECDSA_P256_SHA256_ASN1_SIGNING).unwrap();
    let edwards = Ed25519KeyPair::generate().unwrap();
    let rsa = RsaKeyPair::generate(aws_lc_rs::rsa::KeySize::Rsa2048).unwrap();
    [
        (-7, curve.public_key().as_der().unwrap().as_ref().to_vec(), {
            Box::new(move |bytes| curve.sign(&random(), bytes).unwrap().as_ref().to_vec())
        }),
        (-8, edwards.public_key().as_der().unwrap().as_ref().to_vec(), {
            Box::new(move |bytes| edwards.sign(bytes).as_ref().to_vec())
        }),
        (-257, rsa.public_key().as_der().unwrap().as_ref().to_vec(), {
            Box::new(move |bytes| {
                let mut signed = vec![0; rsa.public_modulus_len()];
                rsa.sign(&signature::RSA_PKCS1_SHA256, &random(), bytes, &mut signed).unwrap();
                signed
            })
        }),
    ]
}

/// Returns the client data and authenticator data of a valid answer, followed by those of answers with one fault each.
fn answers(kind: &str, key: &hmac::Key) -> Vec<(Vec<u8>, Vec<u8>)> {
    let answer = |(field, value): (&str, Value), host: &str, flags: u8| {
        let mut client = json!({"type": kind, "challenge": challenge(key, NOW).unwrap(), "origin": ORIGIN});
        client[field] = value;
        let data = [&sha256(host.as_bytes())[..], &[flags], &[0; 20], &[0, 2, 7, 7]].concat();
        (client.to_string().into_bytes(), data)
    };
    let (host, flags, none) = ("chat.example.org", 0x45, || ("crossOrigin", json!(false)));
    let (foreign, old) =
        (hmac::Key::new(hmac::HMAC_SHA256, b"other"), Timestamp(NOW.0 - PASSKEY_CHALLENGE_MS - 1));
    vec![
        answer(none(), host, flags),
        answer(none(), "example.org", flags),
        answer(none(), host, 0x44),
        answer(none(), host, 0x41),
        answer(("type", json!("payment.get")), host, flags),
        answer(("origin", json!("https://chat.example.org")), host, flags),
        answer(("crossOrigin", json!(true)), host, flags),
        answer(("challenge", json!(challenge(&foreign, NOW).unwrap())), host, flags),
        answer(("challenge", json!(challenge(key, old).unwrap())), host, flags),
        answer(("challenge", json!(challenge(key, NOW).unwrap()[..32])), host, flags),
        (answer(none(), host, flags).0, sha256(host.as_bytes()).to_vec()),
    ]
}

#[test]
fn only_a_faultless_answer_registers_or_signs_in() {
    let key = hmac::Key::new(hmac::HMAC_SHA256, b"key");
    let ceremony = Ceremony { origin: ORIGIN, key: &key, now: NOW };
    let all = authenticators();
    for (place, (algorithm, public_key, sign)) in all.iter().enumerate() {
        let register = |(client, data): &(Vec<u8>, Vec<u8>), id: [u8; 2], public_key: &[u8]| {
            let [id, public_key, client_data, authenticator_data] =
                [&id[..], public_key, client, data].map(|bytes| BASE64.encode(bytes));
            Registration { id, algorithm: *algorithm, public_key, client_data, authenticator_data }
                .verify(&ceremony)
        };
        let (created, (_, other_key, other_sign)) = (answers("webauthn.create", &key), &all[(place + 1) % 3]);
        let stored = [Credential::Passkey(register(&created[0], [7, 7], public_key).unwrap())];
        assert!(created[1..].iter().all(|answer| register(answer, [7, 7], public_key).is_none()));
        assert_eq!(register(&created[0], [7, 8], public_key), None);
        assert_eq!(register(&created[0], [7, 7], other_key), None);

        let assert = |(client, data): &(Vec<u8>, Vec<u8>), id: [u8; 2], sign: &Sign| {
            let signature = sign(&[&data[..], &sha256(client)].concat());
            let [id, client_data, authenticator_data, signature] =
                [&id[..], client, data, &signature].map(|bytes| BASE64.encode(bytes));
            Assertion { id, client_data, authenticator_data, signature }.verify(&ceremony, &stored)
        };
        let signed = answers("webauthn.get", &key);
        assert_eq!(assert(&signed[0], [7, 7], sign), Some(NOW));
        assert!(signed[1..].iter().all(|answer| assert(answer, [7, 7], sign).is_none()));
        assert_eq!([assert(&signed[0], [7, 8], sign), assert(&signed[0], [7, 7], other_sign)], [None, None]);
        assert_eq!(assert(&created[0], [7, 7], sign), None);
    }
}
