//! Published vectors through the cipher suite. `tests/vectors/README.md` names their sources.

#![allow(clippy::unwrap_used)]

use std::convert::Infallible;

use chacha20::rand_core::{TryCryptoRng, TryRng};
use curve25519_dalek::MontgomeryPoint;
use curve25519_dalek::constants::EIGHT_TORSION;
use mls_rs::MlsMessage;
use mls_rs::identity::basic::BasicIdentityProvider;
use mls_rs::mls_rs_codec::MlsEncode;
use mls_rs_core::key_package::KeyPackageData;
use serde_json::Value;

use super::*;
use crate::crypto::XWingKey;
use crate::mls;

const RFC_9180: &str = include_str!("../../tests/vectors/rfc9180.json");
const RFC_9420: &str = include_str!("../../tests/vectors/rfc9420.json");
const WYCHEPROOF: &str = include_str!("../../tests/vectors/wycheproof.json");

fn cases(file: &str, name: &str) -> Vec<Value> {
    let cases = serde_json::from_str::<Value>(file).unwrap()[name].as_array().unwrap().clone();
    assert!(!cases.is_empty());
    cases
}

fn hex(value: &Value) -> Vec<u8> {
    let text = value.as_str().unwrap();
    (0..text.len()).step_by(2).map(|at| u8::from_str_radix(&text[at..at + 2], 16).unwrap()).collect()
}

fn suite() -> Suite {
    Suite::new(&mut Random::from_seed(&[1; 32]))
}

fn vector(bytes: &[u8]) -> Vec<u8> {
    bytes.to_vec().mls_encode_to_vec().unwrap()
}

fn labelled(label: &str, content: &[u8]) -> Vec<u8> {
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

/// A generator that returns the given bytes.
struct Fixed(Vec<u8>);

impl TryRng for Fixed {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        panic!("only bytes are drawn")
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        panic!("only bytes are drawn")
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        bytes.copy_from_slice(&self.0);
        Ok(())
    }
}

impl TryCryptoRng for Fixed {}

#[test]
fn hpke_gives_the_bytes_of_rfc_9180() {
    for case in cases(RFC_9180, "base") {
        let [info, aad, plaintext] = ["info", "aad", "pt"].map(|name| hex(&case[name]));
        let (secret, public) = suite().kem_derive(&hex(&case["ikmR"])).unwrap();
        assert_eq!(*public, hex(&case["pkRm"]));
        let encrypted =
            hpke_encrypt(&public, (&info, &aad), &plaintext, &mut Fixed(hex(&case["ikmE"]))).unwrap();
        assert_eq!((&encrypted.kem_output, &encrypted.ciphertext), (&hex(&case["enc"]), &hex(&case["ct"])));
        assert_eq!(*suite().hpke_open(&encrypted, &secret, &public, &info, Some(&aad)).unwrap(), plaintext);
        assert!(suite().hpke_open(&encrypted, &secret, &public, &info, None).is_err());
    }
}

#[test]
fn labelled_operations_give_the_bytes_of_rfc_9420() {
    let label = |case: &Value| case["label"].as_str().unwrap().to_owned();
    for all in cases(RFC_9420, "crypto-basics") {
        let case = &all["ref_hash"];
        let input = [vector(label(case).as_bytes()), vector(&hex(&case["value"]))].concat();
        assert_eq!(suite().hash(&input).unwrap(), hex(&case["out"]));

        let case = &all["expand_with_label"];
        assert_eq!(
            expand_with_label(&hex(&case["secret"]), &label(case), &hex(&case["context"])),
            hex(&case["out"])
        );

        let case = &all["sign_with_label"];
        let (content, secret) = (labelled(&label(case), &hex(&case["content"])), hex(&case["priv"]).into());
        assert_eq!(suite().sign(&secret, &content).unwrap(), hex(&case["signature"]));
        assert_eq!(*suite().signature_key_derive_public(&secret).unwrap(), hex(&case["pub"]));

        let case = &all["encrypt_with_label"];
        let encrypted =
            HpkeCiphertext { kem_output: hex(&case["kem_output"]), ciphertext: hex(&case["ciphertext"]) };
        let info = labelled(&label(case), &hex(&case["context"]));
        let plaintext =
            suite().hpke_open(&encrypted, &hex(&case["priv"]).into(), &hex(&case["pub"]).into(), &info, None);
        assert_eq!(*plaintext.unwrap(), hex(&case["plaintext"]));
    }
}

#[test]
fn key_schedule_gives_the_secrets_of_rfc_9420() {
    for case in cases(RFC_9420, "key-schedule") {
        let mut init = hex(&case["initial_init_secret"]);
        for epoch in case["epochs"].as_array().unwrap() {
            let context = hex(&epoch["group_context"]);
            let extracted = suite().kdf_extract(&init, &hex(&epoch["commit_secret"])).unwrap();
            let joiner = expand_with_label(&extracted, "joiner", &context);
            let extracted = suite().kdf_extract(&joiner, &hex(&epoch["psk_secret"])).unwrap();
            let secret = expand_with_label(&extracted, "epoch", &context);
            let (exporter, wanted) = (expand_with_label(&secret, "exporter", &[]), &epoch["exporter"]);
            assert_eq!(
                export(&exporter, wanted["label"].as_str().unwrap(), &hex(&wanted["context"])),
                hex(&wanted["secret"])
            );
            init = expand_with_label(&secret, "init", &[]);
        }
    }
}

#[test]
fn welcomes_of_rfc_9420_lead_to_their_epoch() {
    for case in cases(RFC_9420, "passive-client-welcome") {
        let package = MlsMessage::from_bytes(&hex(&case["key_package"])).unwrap().into_key_package().unwrap();
        let builder =
            mls_rs::Client::builder().crypto_provider(suite()).identity_provider(BasicIdentityProvider);
        let signer = hex(&case["signature_priv"]).into();
        let client =
            builder.signing_identity(package.signing_identity().clone(), signer, CIPHER_SUITE).build();
        let [init, leaf] = ["init_priv", "encryption_priv"].map(|name| hex(&case[name]).into());
        let secrets = KeyPackageData::new(package.mls_encode_to_vec().unwrap(), init, leaf, u64::MAX);
        client.key_package_store().insert(package.to_reference(&suite()).unwrap().to_vec(), secrets);
        let tree =
            case["ratchet_tree"].is_string().then(|| mls::read_tree(&hex(&case["ratchet_tree"])).unwrap());
        let welcome = MlsMessage::from_bytes(&hex(&case["welcome"])).unwrap();
        let (group, _) = client.join_group(tree, &welcome, None).unwrap();
        assert_eq!(
            group.epoch_authenticator().unwrap().as_bytes(),
            hex(&case["initial_epoch_authenticator"])
        );
    }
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

#[test]
fn x25519_agrees_with_wycheproof_and_refuses_every_point_of_small_order() {
    let x_wing = XWingKey::of(&Secret::new(&[2; 32])).to_bytes();
    let mut small = 0;
    for case in cases(WYCHEPROOF, "x25519") {
        let [public, secret, shared] = ["public", "private", "shared"].map(|name| hex(&case[name]));
        let is_valid = shared != [0; 32];
        small += usize::from(!is_valid);
        let own = MontgomeryPoint::mul_base_clamped(secret.clone().try_into().unwrap()).0.to_vec();
        let encrypted = encrypt_with_shared_secret(&shared, &public, &own);
        let accepted = [
            suite().hpke_open(&encrypted, &secret.into(), &own.into(), &[], None).is_ok(),
            suite().kem_public_key_validate(&public.clone().into()).is_ok(),
            suite().hpke_seal(&public.clone().into(), &[], None, b"text").is_ok(),
            XWingKey::from_bytes(&[&x_wing[..x_wing.len() - 32], &public].concat()).is_some(),
        ];
        assert_eq!(accepted, [is_valid; 4], "case {}", case["tcId"]);
    }
    assert_eq!(small, 31);
}

#[test]
fn ed25519_agrees_with_wycheproof() {
    for case in cases(WYCHEPROOF, "ed25519") {
        let verified = suite().verify(&hex(&case["pk"]).into(), &hex(&case["sig"]), &hex(&case["msg"]));
        assert_eq!(verified.is_ok(), case["result"] == "valid", "case {}", case["tcId"]);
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
fn chacha20_poly1305_agrees_with_wycheproof() {
    for case in cases(WYCHEPROOF, "chacha20_poly1305") {
        let [key, nonce, aad, plaintext] = ["key", "iv", "aad", "msg"].map(|name| hex(&case[name]));
        let (ciphertext, is_valid) =
            ([hex(&case["ct"]), hex(&case["tag"])].concat(), case["result"] == "valid");
        let decrypted = suite().aead_open(&key, &ciphertext, Some(&aad), &nonce).ok();
        assert_eq!(decrypted.as_deref(), is_valid.then_some(&plaintext), "case {}", case["tcId"]);
        let encrypted = suite().aead_seal(&key, &plaintext, Some(&aad), &nonce).ok();
        assert_eq!(encrypted == Some(ciphertext), is_valid, "case {}", case["tcId"]);
    }
}

#[test]
fn hkdf_and_hmac_agree_with_wycheproof() {
    for case in cases(WYCHEPROOF, "hkdf_sha256") {
        let key = suite().kdf_extract(&hex(&case["salt"]), &hex(&case["ikm"])).unwrap();
        let output =
            suite().kdf_expand(&key, &hex(&case["info"]), case["size"].as_u64().unwrap() as usize).ok();
        assert_eq!(
            output.as_deref(),
            (case["result"] == "valid").then_some(&hex(&case["okm"])),
            "case {}",
            case["tcId"]
        );
    }
    for case in cases(WYCHEPROOF, "hmac_sha256") {
        let tag = suite().mac(&hex(&case["key"]), &hex(&case["msg"])).unwrap();
        assert_eq!(tag.starts_with(&hex(&case["tag"])), case["result"] == "valid", "case {}", case["tcId"]);
    }
}

#[test]
fn suite_without_randomness_makes_no_keys_and_clones_make_different_ones() {
    assert!(Suite::default().kem_generate().is_err());
    let suite = suite();
    assert_ne!(suite.clone().kem_generate().unwrap().1, suite.kem_generate().unwrap().1);
}
