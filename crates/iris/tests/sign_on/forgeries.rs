//! Answers that a provider has not given, or has given to somebody else.

use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use serde_json::{Value, json};

use super::browser::Browser;
use super::provider::{CLIENT_SECRET, Provider};
use super::signer::{Signer, signed_part};
use super::{Site, person, refused, section};
use crate::support::pages::wait_until;

/// Signs in with the ID token that `sign` makes from the right claims.
fn sign_in_with(site: &Site, sign: impl FnOnce(Value) -> String) -> Result<(), String> {
    let mut browser = site.browser();
    let url = browser.begin("sign-in", json!({})).unwrap();
    browser.post("provider/finish", browser.authenticate_with(&url, &person("anna"), sign)).map(drop)
}

/// Checks that a sign-in is refused, and that the log gets a line with the `reason`.
#[track_caller]
fn assert_refused(site: &Site, reason: &str, sign: impl FnOnce(Value) -> String) {
    let before = site.server.log().matches(reason).count();
    assert_eq!(sign_in_with(site, sign), refused("provider_refused"), "{reason}");
    site.server.wait_for_log(reason, before + 1);
}

#[test]
fn id_token_with_a_wrong_claim_or_signature_signs_nobody_in() {
    let site = Site::start("create = true");
    let signer = &site.provider.signer;
    for (claim, value, reason) in [
        ("iss", json!("https://other.example.org"), "from another issuer"),
        ("iss", json!(format!("{}/", site.provider.issuer)), "from another issuer"),
        ("aud", json!("other"), "for another client"),
        ("aud", json!([]), "for another client"),
        ("aud", json!(["iris", "other"]), "for another client"),
        ("azp", json!("other"), "for another client"),
        ("exp", json!(1_000), "has expired"),
        ("exp", json!(-1), "has expired"),
        ("exp", Value::Null, "lacks a required claim"),
        ("iat", json!(1e300), "not valid yet"),
        ("nbf", json!(u64::MAX), "not valid yet"),
        ("auth_time", json!(u64::MAX), "not valid yet"),
        ("nonce", json!("other"), "another sign-in"),
        ("nonce", Value::Null, "another sign-in"),
        ("sub", json!(""), "malformed"),
        ("sub", json!("s".repeat(256)), "malformed"),
        ("sub", json!("ben"), "about different users"),
    ] {
        assert_refused(&site, reason, |mut claims| {
            claims[claim] = value;
            signer.sign("ES256", &claims)
        });
    }
    let stranger = Signer::ecdsa("first");
    assert_refused(&site, "signature is wrong", |claims| stranger.sign("ES256", &claims));
    let own_key = json!({"alg": "ES256", "kid": "first", "jwk": stranger.public()});
    assert_refused(&site, "signature is wrong", |claims| stranger.sign_with_header(&own_key, &claims));
    let extended = json!({"alg": "ES256", "kid": "first", "crit": ["later"]});
    assert_refused(&site, "malformed", |claims| signer.sign_with_header(&extended, &claims));
    assert_refused(&site, "malformed", |claims| signed_part(&json!({"alg": "none"}), &claims) + ".");
    assert_refused(&site, "its algorithm", |claims| {
        let signed = signed_part(&json!({"alg": "HS256", "kid": "first"}), &claims);
        let key = hmac::Key::new(hmac::HMAC_SHA256, CLIENT_SECRET.as_bytes());
        format!("{signed}.{}", BASE64.encode(hmac::sign(&key, signed.as_bytes())))
    });
    assert!(!site.command("admin audit").contains("anna"), "no account was made");
    let for_several = |mut claims: Value| {
        claims["aud"] = json!(["other", "iris"]);
        claims["azp"] = "iris".into();
        signer.sign_with_header(&json!({"alg": "ES256"}), &claims)
    };
    assert_eq!(sign_in_with(&site, for_several), Ok(()));
    let log = site.server.log();
    assert!(["code/", "refresh-token-", CLIENT_SECRET].iter().all(|secret| !log.contains(secret)), "{log}");
}

#[test]
fn new_keys_are_fetched_but_only_once_a_minute() {
    let site = Site::start("create = true");
    // The server has fetched the first keys by itself.
    wait_until(|| site.provider.state().key_requests == 1);
    assert_eq!(sign_in_with(&site, |claims| site.provider.signer.sign("ES256", &claims)), Ok(()));
    let before = site.provider.state().key_requests;
    let [rsa, ed25519, for_encryption] = [Signer::rsa("rsa"), Signer::ed25519("ed"), Signer::ecdsa("enc")];
    let mut other_use = for_encryption.public();
    other_use["use"] = "enc".into();
    site.provider.state().keys = vec![json!({"kty": "later"}), rsa.public(), ed25519.public(), other_use];
    for (signer, algorithm) in [(&rsa, "RS256"), (&rsa, "PS256"), (&ed25519, "EdDSA")] {
        assert_eq!(sign_in_with(&site, |claims| signer.sign(algorithm, &claims)), Ok(()), "{algorithm}");
    }
    for signer in [&*site.provider.signer, &for_encryption] {
        assert_refused(&site, "not published its key", |claims| signer.sign("ES256", &claims));
    }
    assert_eq!(site.provider.state().key_requests, before + 1);
}

#[test]
fn answer_counts_once_and_only_in_the_browser_that_has_asked_and_for_ten_minutes() {
    let mut site = Site::start("create = true");
    let mut browser = site.browser();
    let url = browser.begin("sign-in", json!({})).unwrap();
    let answer = browser.authenticate(&url, &person("anna"));
    let finish = |browser: &mut Browser, field: &str, value: Value| {
        let mut body = answer.clone();
        body[field] = value;
        browser.post("provider/finish", body).map(drop)
    };
    let mut other = site.browser();
    assert_eq!(other.post("provider/finish", answer.clone()), refused("visit_ended"));
    other.begin("sign-in", json!({})).unwrap();
    assert_eq!(other.post("provider/finish", answer.clone()), refused("visit_ended"));
    let mut damaged = browser.clone();
    damaged.cookies.values_mut().for_each(|value| value.insert_str(0, "AAAA"));
    assert_eq!(damaged.post("provider/finish", answer.clone()), refused("visit_ended"));
    assert_eq!(finish(&mut browser, "state", "other".into()), refused("visit_ended"));
    assert_eq!(finish(&mut browser, "iss", "https://other.example.org".into()), refused("provider_refused"));
    assert_eq!(finish(&mut browser, "iss", Value::Null), refused("provider_refused"));
    assert_eq!(finish(&mut browser, "error", "access_denied".into()), refused("provider_refused"));

    let mut copy = browser.clone();
    assert_eq!(browser.post("provider/finish", answer.clone()).unwrap()["done"], "signed_in");
    assert_eq!(browser.cookies.len(), 1, "only the session's cookie stays");
    assert_eq!(copy.post("provider/finish", answer), refused("provider_refused"));

    // A stolen code is useless in the thief's own visit, which has another secret for PKCE.
    let url = browser.begin("sign-in", json!({})).unwrap();
    let stolen = browser.authenticate(&url, &person("anna"));
    let url = other.begin("sign-in", json!({})).unwrap();
    let mut own = other.authenticate(&url, &person("mallory"));
    own["code"] = stolen["code"].clone();
    assert_eq!(other.post("provider/finish", own), refused("provider_refused"));

    assert_eq!(site.edge.callback("user=anna&token=t&state=a%26b").unwrap(), "/#sign-on&state=a%26b");
    assert_eq!(site.edge.callback(&format!("code={}", "c".repeat(8_192))), None);
    let url = browser.begin("sign-in", json!({})).unwrap();
    site.restart_at(1);
    assert_eq!(
        browser.post("provider/finish", browser.authenticate(&url, &person("anna"))),
        refused("visit_ended")
    );
}

#[test]
fn second_provider_gets_neither_the_codes_nor_the_accounts_of_the_first() {
    let mut site = Site::start("create = true");
    let second = Provider::start(&site.server);
    let more = section(&second, &site.server, "create = true");
    site.server.reconfigure("[admin]", &format!("{more}[admin]"));
    site.restart_at(0);
    site.browser().sign_in(&person("anna")).unwrap();
    let mut browser = Browser::new(&site.edge, &second);
    assert_eq!(browser.sign_in(&person("anna")), refused("name_taken"), "the subject is the same");

    let url = browser.begin("sign-in", json!({})).unwrap();
    let answer = browser.authenticate(&url, &person("ben"));
    assert_eq!(answer["provider"], "2");
    let mut through_first = answer.clone();
    through_first["provider"] = Value::Null;
    assert_eq!(browser.post("provider/finish", through_first), refused("provider_refused"));
    assert_eq!(browser.post("provider/finish", answer).unwrap()["user"], "ben", "the code was not sent");
    let findings = site.command("doctor --provider");
    assert!(
        findings.contains("/callback has to") && findings.contains("/callback?provider=2 has to"),
        "{findings}"
    );
}
