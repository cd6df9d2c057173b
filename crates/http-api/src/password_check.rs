//! Checks and stores passwords. Browsers send only the sign-in secret that they derive, and other clients the password.
//!
//! An account of format 1 has the hash of the password itself, so it converts only when the server gets that password. A
//! browser sends it only after both sides have shown that they know this hash. So neither a wrong password nor one of
//! another account leaves the browser, and a stranger cannot tell which accounts exist.
//!
//! A password is *salted* if its secret was derived with the [salt of its name](crate::password_salt). Those of release 0.3 are not, and
//! neither are those that programs set. Nothing tells a stranger which kind an account has, so one attempt may bring both secrets.

use aws_lc_rs::constant_time::verify_slices_are_equal;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use iris_admin::secret::sha256;
use iris_edge::Clock as _;
use iris_types::{Timestamp, UserId};
use iris_vnode::account::{AccountCall, Credential, PasswordHash};
use serde::Deserialize;

use crate::name_salt::NameSalt;
use crate::passwords::{Password, SignInSecret};
use crate::problem::Problem;
use crate::request::{self, Request};
use crate::service::Service;
use crate::sign_in::read_credentials;
use crate::{password_rules, password_salt, recovery};

/// The fields of a request that stand for a password.
#[derive(Deserialize)]
struct Fields {
    password: Option<Password>,
    sign_in_secret: Option<SignInSecret>,
    salted_secret: Option<SignInSecret>,
    name_salt: Option<NameSalt>,
    old_hash_proof: Option<String>,
}

/// A password as a client gives it.
pub(crate) enum Given {
    Plain(Password),
    /// At least one of the secrets is there. `old_hash_proof` shows that the client knows the hash that format 1 would have.
    Derived {
        unsalted: Option<SignInSecret>,
        salted: Option<SignInSecret>,
        name_salt: Option<NameSalt>,
        old_hash_proof: Option<String>,
    },
}

/// The password of an account.
pub(crate) struct Stored {
    user: UserId,
    pub(crate) hash: PasswordHash,
    pub(crate) is_derived: bool,
    set_at: Timestamp,
}

/// A password that has turned out to be right.
pub(crate) struct Checked {
    pub(crate) user: UserId,
    /// Date of the user's credentials.
    pub(crate) set_at: Timestamp,
    pub(crate) is_salted: bool,
}

impl Given {
    /// Reads the password of a request, `None` if it has none.
    pub(crate) fn of(request: &Request) -> Result<Option<Self>, Problem> {
        let Fields { password, sign_in_secret: unsalted, salted_secret: salted, name_salt, old_hash_proof } =
            request.body()?;
        match (password, unsalted.is_some() || salted.is_some()) {
            (None, false) => Ok(None),
            (Some(password), false) => Ok(Some(Self::Plain(password))),
            (None, true) => Ok(Some(Self::Derived { unsalted, salted, name_salt, old_hash_proof })),
            (Some(_), true) => Err(Problem::BadRequest("Give either a password or a sign-in secret.")),
        }
    }

    pub(crate) fn required(request: &Request) -> Result<Self, Problem> {
        Self::of(request)?.ok_or(Problem::BadRequest("Give a password or a sign-in secret."))
    }
}

/// Checks a new password of `user` as far as the server sees it, and returns the credential to store.
pub(crate) async fn credential(
    service: &Service,
    user: &UserId,
    given: Given,
) -> Result<Credential, Problem> {
    const ONE_SECRET: &str =
        "A new password is either `sign_in_secret`, or `salted_secret` with its `name_salt`.";
    if let Given::Plain(password) = &given {
        password_rules::check(password.text(), user).map_err(Problem::WeakPassword)?;
    }
    let can_store_derived = recovery::read(service, user).await?.is_some();
    let present = password_salt::present(service, user).await?;
    let (secret, salt) = match given {
        // A program may later sign in with the secret that release 0.3 has documented.
        Given::Plain(password) if can_store_derived => {
            (service.hasher.derive(&password, user, None).await?, present)
        }
        Given::Plain(password) => {
            return service.hasher.hash(password.bytes(), present).await.map(Credential::Password);
        }
        Given::Derived { .. } if !can_store_derived => return Err(Problem::Upgrading),
        Given::Derived { unsalted: Some(secret), salted: None, .. } => (secret, present),
        // The salt comes with the secret, because the name may have got another since the client has asked.
        Given::Derived { unsalted: None, salted: Some(secret), name_salt: Some(salt), .. } => {
            if !password_salt::is_on(service) {
                return Err(Problem::Upgrading);
            }
            (secret, salt)
        }
        Given::Derived { .. } => return Err(Problem::field("salted_secret", ONE_SECRET)),
    };
    service.hasher.hash(secret.bytes(), salt).await.map(Credential::DerivedPassword)
}

/// Checks a password within the limits on wrong ones. A name that `was_typed` is also tried in small letters,
/// because phones begin words with a capital.
pub(crate) async fn check(
    service: &Service,
    request: &Request,
    name: &UserId,
    was_typed: bool,
    given: Given,
) -> Result<Checked, Problem> {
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
    checked
}

/// Returns the password of the first spelling of `name` that has one.
pub(crate) async fn find(
    service: &Service,
    name: &UserId,
    was_typed: bool,
) -> Result<Option<Stored>, Problem> {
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

/// Checks that `given` is the `stored` password. A wrong one takes the same work with any kind of account, and with none.
async fn compare(
    service: &Service,
    name: &UserId,
    stored: Option<Stored>,
    given: Given,
) -> Result<Checked, Problem> {
    let hash = stored.as_ref().map(|stored| stored.hash);
    let old = stored.as_ref().filter(|stored| !stored.is_derived);
    let fits = async |secret: Option<SignInSecret>| match secret {
        Some(secret) => Ok::<_, Problem>(service.hasher.verify(secret.bytes(), hash).await? && old.is_none()),
        None => Ok(false),
    };
    let is_salted = match given {
        Given::Derived { unsalted, salted, old_hash_proof, .. } => {
            if let Some((old, proof)) = old.zip(old_hash_proof) {
                refuse_if_proved(&old.hash, &proof)?;
            }
            if fits(salted).await? { Some(true) } else { fits(unsalted).await?.then_some(false) }
        }
        Given::Plain(password) => {
            let secret = service.hasher.derive(&password, name, None).await?;
            let hashed = if old.is_some() { password.bytes() } else { secret.bytes() };
            if service.hasher.verify(hashed, hash).await? {
                if let Some(old) = old {
                    convert(service, old, &secret).await?;
                }
                Some(false)
            } else if password_salt::is_on(service) {
                let salt = hash.as_ref().map_or_else(NameSalt::default, NameSalt::of);
                fits(Some(service.hasher.derive(&password, name, Some(salt)).await?)).await?.then_some(true)
            } else {
                None
            }
        }
    };
    let (Stored { user, set_at, .. }, is_salted) = stored.zip(is_salted).ok_or(Problem::WrongPassword)?;
    Ok(Checked { user, set_at, is_salted })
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
        let to = service.hasher.hash(secret.bytes(), NameSalt::of(&old.hash)).await?;
        service.calls.call(&old.user, &AccountCall::ConvertPassword { from: old.hash, to }).await?;
    }
    Ok(())
}
