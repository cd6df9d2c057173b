//! Tests of the checks of passkeys: each is broken by itself, with a signature that is valid otherwise.
#![allow(clippy::unwrap_used)]

use aws_lc_rs::encoding::AsDer as _;
use aws_lc_rs::signature::{EcdsaKeyPair, Ed25519KeyPair, KeyPair as _, RsaKeyPair};
use cbor4ii::core::Value as Cbor;
use cbor4ii::core::enc::Encode as _;
use cbor4ii::core::utils::BufWriter;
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
            let fields = json!({
                "id": id,
                "algorithm": algorithm,
                "public_key": public_key,
                "client_data": client_data,
                "authenticator_data": authenticator_data,
            });
            serde_json::from_value::<Registration>(fields).unwrap().verify(&ceremony)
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

fn cbor_map(entries: Vec<(Cbor, Cbor)>) -> Vec<u8> {
    let mut writer = BufWriter::new(Vec::new());
    Cbor::Map(entries).encode(&mut writer).unwrap();
    writer.into_inner()
}

/// Returns the COSE key with the numbers at the end of a SubjectPublicKeyInfo. The modulus keeps its leading zero.
fn cose_key(algorithm: i32, public_key: &[u8]) -> Vec<u8> {
    let last = |from: usize, to: usize| {
        Cbor::Bytes(public_key[public_key.len() - from..public_key.len() - to].to_vec())
    };
    let mut entries = match algorithm {
        -7 => vec![(1, Cbor::Integer(2)), (-1, Cbor::Integer(1)), (-2, last(64, 32)), (-3, last(32, 0))],
        -8 => vec![(1, Cbor::Integer(1)), (-1, Cbor::Integer(6)), (-2, last(32, 0))],
        _ => vec![(1, Cbor::Integer(3)), (-1, last(262, 5)), (-2, last(3, 0))],
    };
    entries.push((3, Cbor::Integer(algorithm.into())));
    cbor_map(entries.into_iter().map(|(label, value)| (Cbor::Integer(label), value)).collect())
}

#[test]
fn key_is_read_from_the_attestation_object_and_damage_is_refused_without_a_panic() {
    let key = hmac::Key::new(hmac::HMAC_SHA256, b"key");
    let ceremony = Ceremony { origin: ORIGIN, key: &key, now: NOW };
    let (client, data) = answers("webauthn.create", &key).remove(0);
    let register = |field: &str, bytes: &[u8]| {
        let fields = json!({"id": "Bwc=", "client_data": BASE64.encode(&client), "public_key": "", field: BASE64.encode(bytes)});
        serde_json::from_value::<Registration>(fields).unwrap().verify(&ceremony)
    };
    let text = |text: &str| Cbor::Text(text.to_owned());
    let mut seeded = fastrand::Rng::with_seed(1);
    for (algorithm, public_key, _) in authenticators() {
        let extensions = cbor_map(vec![(text("hmac-secret"), Cbor::Bool(true))]);
        let data = [data.clone(), cose_key(algorithm, &public_key), extensions].concat();
        let object = cbor_map(vec![
            (text("fmt"), text("none")),
            (text("attStmt"), Cbor::Map(Vec::new())),
            (text("authData"), Cbor::Bytes(data.clone())),
        ]);
        assert_eq!(register("attestation_object", &object).unwrap().public_key, public_key);
        assert_eq!(register("authenticator_data", &data).unwrap().public_key, public_key);
        for length in 0..object.len() {
            assert_eq!(register("attestation_object", &object[..length]), None);
            let mut damaged = object.clone();
            damaged[length] = seeded.u8(..);
            assert!(
                register("attestation_object", &damaged).is_none_or(|passkey| parsed_key(&passkey).is_some())
            );
        }
    }
    // Arrays within arrays, and a length that no input has.
    for hostile in [vec![0x81; 12_000], [&[0xa1, 0x01, 0x5b][..], &[0x7f; 8]].concat()] {
        assert_eq!(register("attestation_object", &hostile), None);
    }
}
