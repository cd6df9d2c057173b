//! Checks and stores passwords. Browsers send only the sign-in secret that they derive, and other clients the password.
//!
//! An account of format 1 has the hash of the password itself, so it converts only when the server gets that password. A
//! browser sends it only after both sides have shown that they know this hash. So neither a wrong password nor one of
//! another account leaves the browser, and a stranger cannot tell which accounts exist.

use std::sync::Arc;

use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::hmac;
use axum::Json;
use axum::extract::State;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use iris_admin::secret::sha256;
use iris_edge::Clock as _;
use iris_types::{Timestamp, UserId};
use iris_vnode::account::{AccountCall, Credential, PasswordHash};
use serde::{Deserialize, Serialize};

use crate::passwords::{Password, SignInSecret};
use crate::problem::Problem;
use crate::request::{self, Body, Request};
use crate::service::Service;
use crate::sign_in::read_credentials;
use crate::{password_rules, recovery};

/// The fields of a request that stand for a password.
#[derive(Deserialize)]
struct Fields {
    password: Option<Password>,
    sign_in_secret: Option<SignInSecret>,
    old_hash_proof: Option<String>,
}

#[derive(Deserialize)]
pub(crate) struct SaltBody {
    user: String,
}

#[derive(Serialize)]
pub(crate) struct Salt {
    salt: String,
}

/// A password as a client gives it.
pub(crate) enum Given {
    Plain(Password),
    /// `old_hash_proof` shows that the client knows the hash that format 1 would have.
    Derived {
        secret: SignInSecret,
        old_hash_proof: Option<String>,
    },
}

/// The password of an account.
struct Stored {
    user: UserId,
    hash: PasswordHash,
    is_derived: bool,
    set_at: Timestamp,
}

impl Given {
    /// Reads the password of a request, `None` if it has none.
    pub(crate) fn of(request: &Request) -> Result<Option<Self>, Problem> {
        let Fields { password, sign_in_secret, old_hash_proof } = request.body()?;
        match (password, sign_in_secret) {
            (None, None) => Ok(None),
            (Some(password), None) => Ok(Some(Self::Plain(password))),
            (None, Some(secret)) => Ok(Some(Self::Derived { secret, old_hash_proof })),
            (Some(_), Some(_)) => Err(Problem::BadRequest("Give either a password or a sign-in secret.")),
        }
    }

    pub(crate) fn required(request: &Request) -> Result<Self, Problem> {
        Self::of(request)?.ok_or(Problem::BadRequest("Give a password or a sign-in secret."))
    }
}

/// Tells anybody the salt of a password of format 1. All other names get one that looks the same.
pub(crate) async fn salt(
    State(service): State<Arc<Service>>,
    Body(body): Body<SaltBody>,
) -> Result<Json<Salt>, Problem> {
    let name = request::user(&body.user)?;
    let old = find(&service, &name, true).await?.filter(|stored| !stored.is_derived);
    // The text is longer than the signed part of a passkey's challenge, which has the same key.
    let text = format!("salt of a password that does not exist: {}", name.as_str().to_ascii_lowercase());
    let invented = hmac::sign(service.credentials.secret().challenge_key(), text.as_bytes());
    let salt = old.as_ref().map_or(&invented.as_ref()[..16], |old| &old.hash.salt[..]);
    Ok(Json(Salt { salt: BASE64.encode(salt) }))
}

/// Checks a new password of `user` as far as the server sees it, and returns the credential to store.
pub(crate) async fn credential(
    service: &Service,
    user: &UserId,
    given: Given,
) -> Result<Credential, Problem> {
    if let Given::Plain(password) = &given {
        password_rules::check(password.text(), user).map_err(Problem::WeakPassword)?;
    }
    let can_store_derived = recovery::read(service, user).await?.is_some();
    let secret = match given {
        Given::Plain(password) if can_store_derived => service.hasher.derive(&password, user).await?,
        Given::Derived { secret, .. } if can_store_derived => secret,
        Given::Plain(password) => {
            return service.hasher.hash(password.bytes()).await.map(Credential::Password);
        }
        Given::Derived { .. } => return Err(Problem::Upgrading),
    };
    service.hasher.hash(secret.bytes()).await.map(Credential::DerivedPassword)
}

/// Checks a password within the limits on wrong ones. Returns its user, and the date of the user's credentials. A name
/// that `was_typed` is also tried in small letters, because phones begin words with a capital.
pub(crate) async fn check(
    service: &Service,
    request: &Request,
    name: &UserId,
    was_typed: bool,
    given: Given,
) -> Result<(UserId, Timestamp), Problem> {
    // All spellings of a name share their attempts.
    let counted = request::user(&name.as_str().to_ascii_lowercase())?;
    let how = service.limits.count_password(&counted, request.from, service.clock.now().monotonic)?;
    let checked = async {
        let stored = find(service, name, was_typed).await?;
        compare(service, name, stored, given).await
    };
    let checked = checked.await;
    if checked.as_ref().err() != Some(&Problem::WrongPassword) {
        service.limits.forgive_password(&counted, request.from, how);
    }
    checked.map(|stored| (stored.user, stored.set_at))
}

/// Returns the password of the first spelling of `name` that has one.
async fn find(service: &Service, name: &UserId, was_typed: bool) -> Result<Option<Stored>, Problem> {
    let small = request::user(&name.as_str().to_ascii_lowercase())?;
    let mut found = None;
    for user in [Some(name), Some(&small).filter(|small| was_typed && *small != name)].into_iter().flatten() {
        let (credentials, set_at) = read_credentials(service, user).await?;
        found = found.or(credentials.iter().find_map(|credential| match credential {
            Credential::Password(hash) | Credential::DerivedPassword(hash) => {
                let is_derived = credential.is_derived_password();
                Some(Stored { user: user.clone(), hash: *hash, is_derived, set_at })
            }
            Credential::Passkey(_) => None,
        }));
    }
    Ok(found)
}

/// Returns `stored` if `given` is its password. A wrong one takes the same work with any kind of account, and with none.
async fn compare(
    service: &Service,
    name: &UserId,
    stored: Option<Stored>,
    given: Given,
) -> Result<Stored, Problem> {
    let hash = stored.as_ref().map(|stored| stored.hash);
    let old = stored.as_ref().filter(|stored| !stored.is_derived);
    let is_right = match given {
        Given::Derived { secret, old_hash_proof } => {
            if let Some((old, proof)) = old.zip(old_hash_proof) {
                refuse_if_proved(&old.hash, &proof)?;
            }
            service.hasher.verify(secret.bytes(), hash).await? && old.is_none()
        }
        Given::Plain(password) => {
            let secret = service.hasher.derive(&password, name).await?;
            let hashed = if old.is_some() { password.bytes() } else { secret.bytes() };
            let is_right = service.hasher.verify(hashed, hash).await?;
            if let Some(old) = old.filter(|_| is_right) {
                convert(service, old, &secret).await?;
            }
            is_right
        }
    };
    stored.filter(|_| is_right).ok_or(Problem::WrongPassword)
}

/// Asks for the password itself if the client has proved to know its hash. The hash must not sign in, because backups
/// contain it.
fn refuse_if_proved(old: &PasswordHash, proof: &str) -> Result<(), Problem> {
    let proof_of = |side: &str| sha256(&[side.as_bytes(), &old.hash].concat());
    let proof = BASE64.decode(proof).unwrap_or_default();
    match verify_slices_are_equal(&proof, &proof_of("iris old hash, client")) {
        Ok(()) => Err(Problem::OldPassword(proof_of("iris old hash, server"))),
        Err(_) => Ok(()),
    }
}

/// Stores the hash of the sign-in secret in place of that of the password, if the stored format allows it.
async fn convert(service: &Service, old: &Stored, secret: &SignInSecret) -> Result<(), Problem> {
    if recovery::read(service, &old.user).await?.is_some() {
        let to = service.hasher.hash(secret.bytes()).await?;
        service.calls.call(&old.user, &AccountCall::ConvertPassword { from: old.hash, to }).await?;
    }
    Ok(())
}
