//! The salt with which the web client derives its secrets from a password, so that no list of guesses can be computed in advance.
//!
//! Each user name has one salt, which anybody may ask for. It is the beginning of the salt of the stored hash, so it is backed up,
//! restored, moved and erased with its password, and the loss of no other row ends that password. A name without a password has an
//! invented salt, which its first password then keeps. So the answer does not tell which accounts exist.

use std::sync::Arc;

use aws_lc_rs::hmac;
use axum::Json;
use axum::extract::State;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use iris_types::{Format, UserId};
use iris_vnode::account::HandleKey;
use serde::{Deserialize, Serialize};

use crate::name_salt::NameSalt;
use crate::problem::Problem;
use crate::request::{self, Body};
use crate::service::Service;
use crate::{password_check, user_handle};

/// The first format in which a password may be salted. Edges of 0.3 could not check it for a client that sends the password itself.
const SALTED_PASSWORDS: Format = Format(3);

#[derive(Deserialize)]
pub(crate) struct SaltBody {
    user: String,
}

#[derive(Serialize)]
pub(crate) struct Salts {
    /// The whole salt of a hash of format 1. It is invented for all other names, but begins with their salt, too.
    salt: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    name_salt: Option<String>,
}

/// Returns `true` once passwords may be salted.
pub(crate) fn is_on(service: &Service) -> bool {
    service.calls.core.format() >= SALTED_PASSWORDS
}

pub(crate) async fn read(
    State(service): State<Arc<Service>>,
    Body(body): Body<SaltBody>,
) -> Result<Json<Salts>, Problem> {
    let name = request::user(&body.user)?;
    // The key outlasts the token secret, whose replacement would change only the invented salts.
    let key = match service.handles.first() {
        None if is_on(&service) => user_handle::stored_key(&service).await.ok(),
        known => known,
    };
    let invented = invent(&service, key, &name);
    let salt = match password_check::find(&service, &name, true).await? {
        Some(stored) if stored.is_derived => NameSalt::of(&stored.hash).before(invented),
        Some(old) => old.hash.salt,
        None => invented,
    };
    let name_salt = is_on(&service).then(|| BASE64.encode(NameSalt::beginning(&salt).0));
    Ok(Json(Salts { salt: BASE64.encode(salt), name_salt }))
}

/// Returns the salt that `user` has now, for a new password whose sender has not asked for it.
pub(crate) async fn present(service: &Service, user: &UserId) -> Result<NameSalt, Problem> {
    Ok(match (password_check::find(service, user, false).await?, service.handles.first()) {
        (Some(stored), _) => NameSalt::of(&stored.hash),
        (None, key) => NameSalt::beginning(&invent(service, key, user)),
    })
}

/// Returns the salt of a name without a password. A sign-in has to work while no `key` can be read or stored.
fn invent(service: &Service, key: Option<HandleKey>, name: &UserId) -> [u8; 16] {
    // The text is longer than the signed part of a passkey's challenge, which has the same key.
    let text = format!("salt for a password of this user name: {}", name.as_str().to_ascii_lowercase());
    let tag = match key {
        Some(key) => hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &key.0), text.as_bytes()),
        None => hmac::sign(service.credentials.secret().challenge_key(), text.as_bytes()),
    };
    tag.as_ref().first_chunk().copied().unwrap_or_default()
}
