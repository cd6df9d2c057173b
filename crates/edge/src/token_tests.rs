#![allow(clippy::unwrap_used, clippy::expect_used)]

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};

use super::*;

const SECRET: &[u8] = b"0123456789abcdefghijklmnopqrstuv";
const IAT: u64 = 1_800_000_000;
const NOW: Timestamp = Timestamp(IAT * 1_000 + 10_000);

fn secret() -> TokenSecret {
    TokenSecret::new(SECRET).unwrap()
}

fn hmac_sha256(message: &str) -> Vec<u8> {
    let key = aws_lc_rs::hmac::Key::new(aws_lc_rs::hmac::HMAC_SHA256, SECRET);
    aws_lc_rs::hmac::sign(&key, message.as_bytes()).as_ref().to_vec()
}

/// Returns a token with this header and these claims, signed with HS256 whatever the header says.
fn signed(header: &str, claims: &str) -> String {
    let message = format!("{}.{}", URL_SAFE_NO_PAD.encode(header), URL_SAFE_NO_PAD.encode(claims));
    format!("{message}.{}", URL_SAFE_NO_PAD.encode(hmac_sha256(&message)))
}

fn good_claims() -> Value {
    json!({"sub": "alice", "iat": IAT, "exp": IAT + 3_600, "jti": "token-1"})
}

/// Returns valid claims, except that the claim `name` has this value, or is missing if `value` is `None`.
fn claims_with(name: &str, value: Option<Value>) -> String {
    let mut claims = good_claims();
    match value {
        Some(value) => claims[name] = value,
        None => drop(claims.as_object_mut().unwrap().remove(name)),
    }
    claims.to_string()
}

fn phone() -> DeviceId {
    DeviceId::new("phone").unwrap()
}

fn verify_token(token: &str) -> Result<String, ErrorCode> {
    let verified = verify(&secret(), true, token.as_bytes(), &phone(), NOW);
    verified.map(|token| token.user.to_string()).map_err(TokenError::code)
}

const HS256: &str = r#"{"alg":"HS256","typ":"JWT"}"#;

#[test]
fn valid_token_gives_user_and_times() {
    let token = signed(HS256, &good_claims().to_string());
    let VerifiedToken { user, info, .. } = verify(&secret(), true, token.as_bytes(), &phone(), NOW).unwrap();
    assert_eq!(user.as_str(), "alice");
    assert_eq!(info.issued_at, Timestamp(IAT * 1_000));
    assert_eq!(info.expires_at, Timestamp((IAT + 3_600) * 1_000));
    let hash = digest::digest(&digest::SHA256, b"token-1");
    assert_eq!(info.id, hash.as_ref()[..16]);
}

#[test]
fn minted_token_is_valid_until_its_last_second() {
    let user = UserId::new("bob@example.org").unwrap();
    let token = mint(&secret(), &user, Some(&phone()), NOW, 60, "x").unwrap();
    let at = |millis| {
        let verified = verify(&secret(), false, token.as_bytes(), &phone(), NOW.plus_millis(millis));
        verified.map(|token| token.user)
    };
    assert_eq!(at(0), Ok(user.clone()));
    assert_eq!(at(59_999), Ok(user.clone()));
    assert_eq!(at(60_000), Err(TokenError::Refused(ErrorCode::TokenExpired)));
    assert_eq!(inspect(&secret(), token.as_bytes()).unwrap().0, user);
}

#[test]
fn lifetimes_outside_the_bounds_are_not_minted() {
    let user = UserId::new("bob").unwrap();
    for seconds in [0, 86_401, u64::MAX] {
        assert_eq!(mint(&secret(), &user, None, NOW, seconds, "x"), Err(MintError::Lifetime(seconds)));
    }
    assert!(mint(&secret(), &user, None, NOW, 86_400, "x").is_ok());
}

#[test]
fn only_hs256_is_accepted() {
    let claims = good_claims().to_string();
    for alg in ["none", "None", "NONE", "", "hs256", "HS384", "HS512", "RS256", "ES256", "PS256", "EdDSA"] {
        let token = signed(&format!(r#"{{"alg":"{alg}","typ":"JWT"}}"#), &claims);
        assert_eq!(verify_token(&token), Err(ErrorCode::BadToken), "{alg}");
    }
    let unsigned =
        format!("{}.{}.", URL_SAFE_NO_PAD.encode(r#"{"alg":"none"}"#), URL_SAFE_NO_PAD.encode(&claims));
    assert_eq!(verify_token(&unsigned), Err(ErrorCode::BadToken));
    assert_eq!(verify_token(&signed(r#"{"typ":"JWT"}"#, &claims)), Err(ErrorCode::BadToken));
}

#[test]
fn keys_in_the_header_are_ignored() {
    let claims = good_claims().to_string();
    let header = r#"{"alg":"HS256","kid":"../../dev/null","jku":"https://evil.example/keys"}"#;
    assert_eq!(verify_token(&signed(header, &claims)), Ok("alice".to_owned()));
    let crit = r#"{"alg":"HS256","crit":["exp"],"exp":1}"#;
    assert_eq!(verify_token(&signed(crit, &claims)), Err(ErrorCode::BadToken));
}

#[test]
fn token_with_a_wrong_key_or_a_changed_byte_is_refused() {
    let other = TokenSecret::new(b"vutsrqponmlkjihgfedcba9876543210").unwrap();
    let token = mint(&other, &UserId::new("alice").unwrap(), None, NOW, 60, "x").unwrap();
    assert_eq!(verify_token(&token), Err(ErrorCode::BadToken));
    let good = signed(HS256, &good_claims().to_string());
    for at in 0..good.len() - 1 {
        // The last character of a part has unused bits. The library refuses a token in which they are set.
        let mut changed = good.clone().into_bytes();
        changed[at] = if changed[at] == b'A' { b'B' } else { b'A' };
        let result = verify(&secret(), true, &changed, &phone(), NOW);
        assert_eq!(result.err().map(TokenError::code), Some(ErrorCode::BadToken), "byte {at}");
    }
}

#[test]
fn missing_claim_or_wrong_type_is_refused() {
    for name in ["sub", "iat", "exp", "jti"] {
        assert_eq!(
            verify_token(&signed(HS256, &claims_with(name, None))),
            Err(ErrorCode::BadToken),
            "{name}"
        );
    }
    let wrong = [
        ("sub", json!(7)),
        ("sub", json!(null)),
        ("sub", json!(["alice"])),
        ("iat", json!(IAT.to_string())),
        ("iat", json!(-1)),
        ("iat", json!(1.5)),
        ("exp", json!((IAT + 60).to_string())),
        ("exp", json!(null)),
        ("exp", json!(1e30)),
        ("exp", json!(true)),
        ("jti", json!(1)),
        ("jti", json!("")),
        ("jti", json!({})),
        ("dev", json!(null)),
        ("dev", json!(["phone"])),
        ("nbf", json!("soon")),
        ("nbf", json!(null)),
        ("exp", json!(IAT - 1)),
        ("exp", json!(IAT)),
    ];
    for (name, value) in wrong {
        let token = signed(HS256, &claims_with(name, Some(value.clone())));
        assert_eq!(verify_token(&token), Err(ErrorCode::BadToken), "{name} {value}");
    }
}

#[test]
fn duplicate_claim_is_refused() {
    let claims = format!(r#"{{"sub":"alice","sub":"bob","iat":{IAT},"exp":{},"jti":"x"}}"#, IAT + 60);
    assert_eq!(verify_token(&signed(HS256, &claims)), Err(ErrorCode::BadToken));
}

#[test]
fn token_times_are_checked_to_the_millisecond() {
    let now = NOW.0 / 1_000;
    let check = |iat: u64, exp: u64, expected: Option<ErrorCode>| {
        let claims = json!({"sub": "alice", "iat": iat, "exp": exp, "jti": "x"}).to_string();
        assert_eq!(verify_token(&signed(HS256, &claims)).err(), expected, "iat {iat} exp {exp}");
    };
    check(now, now + 86_400, None);
    check(now, now + 86_401, Some(ErrorCode::BadToken));
    check(now - 10, now, Some(ErrorCode::TokenExpired));
    check(now - 10, now + 1, None);
    let ahead = TOKEN_AHEAD_MS_MAX / 1_000;
    check(now + ahead, now + 70, None);
    check(now + ahead + 1, now + 70, Some(ErrorCode::TokenExpired));
    check(u64::MAX - 10, u64::MAX, Some(ErrorCode::TokenExpired));
    for (nbf, expected) in [(now, None), (now + 1, Some(ErrorCode::TokenExpired))] {
        let token = signed(HS256, &claims_with("nbf", Some(json!(nbf))));
        assert_eq!(verify_token(&token).err(), expected, "nbf {nbf}");
    }
}

#[test]
fn fractions_of_times_are_dropped() {
    let now = NOW.0 / 1_000;
    for fraction in [".0", ".5", ".999999", "0e-1"] {
        let times =
            format!(r#""iat":{now}{fraction},"nbf":{now}{fraction},"exp":{}{fraction}"#, now + 86_400);
        let token = signed(HS256, &format!(r#"{{"sub":"alice","jti":"x",{times}}}"#));
        let VerifiedToken { info, .. } = verify(&secret(), true, token.as_bytes(), &phone(), NOW).unwrap();
        assert_eq!((info.issued_at, info.expires_at), (NOW, NOW.plus_millis(86_400_000)), "{fraction}");
    }
}

#[test]
fn token_is_valid_only_for_its_device() {
    let check = |dev: Option<Value>, accept_unbound| {
        let token = signed(HS256, &claims_with("dev", dev));
        let verified = verify(&secret(), accept_unbound, token.as_bytes(), &phone(), NOW);
        verified.map(|token| token.info.is_bound).map_err(TokenError::code)
    };
    for accept_unbound in [false, true] {
        assert_eq!(check(Some(json!("phone")), accept_unbound), Ok(true));
        for other in ["phone2", "Phone", ""] {
            assert_eq!(check(Some(json!(other)), accept_unbound), Err(ErrorCode::WrongDevice), "{other}");
        }
    }
    assert_eq!(check(None, true), Ok(false));
    assert_eq!(check(None, false), Err(ErrorCode::BadToken));
}

/// A token with a wrong signature can be an attempt to guess the secret. Other refused tokens must not count as one.
#[test]
fn wrong_signature_differs_from_other_refusals() {
    let error = |token: &str| verify(&secret(), false, token.as_bytes(), &phone(), NOW).err();
    let good = signed(HS256, &good_claims().to_string());
    for forged in [format!("{good}A"), good[..good.len() - 1].to_owned(), "a.b.c".to_owned()] {
        assert_eq!(error(&forged), Some(TokenError::Signature), "{forged}");
    }
    let expired = claims_with("exp", Some(json!(IAT + 1)));
    for (genuine, code) in [
        (expired, ErrorCode::TokenExpired),
        (claims_with("dev", Some(json!("laptop"))), ErrorCode::WrongDevice),
    ] {
        assert_eq!(error(&signed(HS256, &genuine)), Some(TokenError::Refused(code)), "{genuine}");
    }
    for (genuine, fault) in [
        (claims_with("jti", None), ClaimsError::Malformed),
        ("[]".to_owned(), ClaimsError::Malformed),
        (claims_with("exp", Some(json!(IAT * 1_000))), ClaimsError::Lifetime),
        (good_claims().to_string(), ClaimsError::NoDevice),
    ] {
        assert_eq!(error(&signed(HS256, &genuine)), Some(fault.into()), "{genuine}");
    }
    assert_eq!(error(&signed("{", "{}")), Some(TokenError::Refused(ErrorCode::BadToken)));
}

#[test]
fn signed_token_with_an_invalid_user_is_invalid_name() {
    for user in ["", "a b", "a/b", &"x".repeat(65), "é"] {
        let token = signed(HS256, &claims_with("sub", Some(json!(user))));
        assert_eq!(verify_token(&token), Err(ErrorCode::InvalidName), "{user}");
    }
}

#[test]
fn inspection_of_a_token_ignores_its_lifetime() {
    let old = json!({"sub": "alice", "iat": 1_000, "exp": 1_060, "jti": "x"}).to_string();
    let token = signed(HS256, &old);
    assert_eq!(verify_token(&token), Err(ErrorCode::TokenExpired));
    assert_eq!(inspect(&secret(), token.as_bytes()).unwrap().0.as_str(), "alice");
}

#[test]
fn random_bytes_are_a_bad_token() {
    let long = "a".repeat(TOKEN_BYTES_MAX + 1);
    let deep = signed(HS256, &"[".repeat(600));
    for garbage in ["", ".", "..", "...", "a.b", "a.b.c.d", "\0.\0.\0", &long, &deep, "e30.e30.e30"] {
        assert_eq!(verify_token(garbage), Err(ErrorCode::BadToken), "{} bytes", garbage.len());
    }
    assert_eq!(verify(&secret(), true, &[0xff; 40], &phone(), NOW).err(), Some(TokenError::Signature));
    let extended = claims_with("pad", Some(json!("p".repeat(TOKEN_BYTES_MAX))));
    assert_eq!(verify_token(&signed(HS256, &extended)), Err(ErrorCode::BadToken));
}

#[test]
fn weak_secrets_are_refused_and_secrets_never_printed() {
    assert_eq!(TokenSecret::new(b"").err(), Some(WeakSecret::Short(0)));
    assert_eq!(TokenSecret::new(&SECRET[..31]).err(), Some(WeakSecret::Short(31)));
    assert_eq!(TokenSecret::new(&[b'0'; 64]).err(), Some(WeakSecret::Uniform));
    assert_eq!(TokenSecret::new(&b"secret".repeat(8)).err(), Some(WeakSecret::Uniform));
    assert_eq!(TokenSecret::new(&b"changeme".repeat(8)).err(), Some(WeakSecret::Uniform));
    assert_eq!(format!("{:?}", secret()), "TokenSecret(..)");
}
