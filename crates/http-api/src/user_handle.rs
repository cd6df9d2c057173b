//! The user handle of a passkey: the user name, encrypted under a key that only the server has.
//!
//! A passkey returns its handle with each signature, which leads the server to the account without an index. The name
//! itself must not be the handle, because authenticators may reveal that to anybody (WebAuthn level 3, section 14.6.1).
//!
//! ```text
//! handle  AES-256 key wrap (RFC 3394) of the name, filled with zeros to 64 characters of 7 bits: 64 bytes
//! ```
//!
//! A user always gets the same handle, so a new passkey replaces an ended one in the authenticator.

use std::sync::Arc;

use aws_lc_rs::key_wrap::{AES_256, AesKek, KeyWrap as _};
use axum::Json;
use axum::extract::State;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use iris_admin::operator::Operator as _;
use iris_admin::organisation::Settings;
use iris_server_files::random;
use iris_types::UserId;
use iris_types::limits::NAME_BYTES_MAX;
use iris_vnode::account::{AccountCall, HandleKey};
use serde::{Deserialize, Serialize};

use crate::passkeys::Assertion;
use crate::problem::Problem;
use crate::request::{Body, Request};
use crate::service::Service;
use crate::{sessions, sign_in};

/// Length of a handle, which is the most that WebAuthn allows.
const HANDLE_BYTES: usize = 64;
const PACKED_BYTES: usize = NAME_BYTES_MAX / 8 * 7;

#[derive(Deserialize)]
pub(crate) struct LinkBody {
    link: Option<String>,
}

#[derive(Deserialize)]
pub(crate) struct SignedHandle {
    user_handle: String,
    passkey: Assertion,
}

#[derive(Serialize)]
pub(crate) struct Handle {
    user_handle: String,
}

#[derive(Serialize)]
pub(crate) struct HandleOwner {
    user: String,
}

/// Tells the holder of a link or of a session the handle for a new passkey.
pub(crate) async fn read(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<LinkBody>,
) -> Result<Json<Handle>, Problem> {
    let user = match body.link {
        Some(link) => {
            let (user, link) = sign_in::parse_link(&link)?;
            sign_in::check_link(&service, &user, link).await?;
            user
        }
        None => sessions::caller(&service, &request).await?.user,
    };
    let handle = match stored_key(&service).await.map_err(Problem::or_upgrading) {
        Ok(key) => encrypt(&key, &user).ok_or_else(|| Problem::internal("cannot encrypt a user handle"))?,
        // The release before has to find the account, too, and takes the handle for the name.
        Err(Problem::Upgrading) => user.as_bytes().to_vec(),
        Err(problem) => return Err(problem),
    };
    Ok(Json(Handle { user_handle: BASE64.encode(handle) }))
}

/// Tells whose handle it is, to a caller who has that user's passkey. The signature stays valid for the sign-in.
pub(crate) async fn user(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<SignedHandle>,
) -> Result<Json<HandleOwner>, Problem> {
    let SignedHandle { user_handle, passkey } = body;
    let handle = BASE64.decode(user_handle).map_err(|_| Problem::WrongPasskey)?;
    let user = user_of(&service, &handle).await?.ok_or(Problem::WrongPasskey)?;
    let (credentials, _) = sign_in::read_credentials(&service, &user).await?;
    sign_in::in_ceremony(&service, &request, |ceremony| passkey.verify(ceremony, &credentials))?;
    Ok(Json(HandleOwner { user: user.to_string() }))
}

/// Returns the user of a handle. That of a passkey from release 0.2 is the user name.
async fn user_of(service: &Service, handle: &[u8]) -> Result<Option<UserId>, Problem> {
    if let Some(user) =
        UserId::from_bytes(handle).ok().or_else(|| service.handles.find(|key| decrypt(key, handle)))
    {
        return Ok(Some(user));
    }
    // The key may be newer than this edge's copy.
    Ok(Settings::read_original(service).await?.handle_keys.iter().find_map(|key| decrypt(key, handle)))
}

/// Returns the key for new handles, and makes it if there is none. It is not taken from the edge's copy, because a restore
/// may have removed it.
pub(crate) async fn stored_key(service: &Service) -> Result<HandleKey, Problem> {
    let _making = service.handles.making.lock().await;
    // The copy in this cell comes first, so that a passkey can be added while the original is out of reach.
    if let Some(key) = Settings::read(service).await?.handle_keys.first() {
        return Ok(*key);
    }
    if let Some(key) = Settings::read_original(service).await?.handle_keys.first() {
        return Ok(*key);
    }
    let key = HandleKey(*random().map_err(Problem::internal)?);
    service.ask_directory(AccountCall::AddHandleKey { key }).await?;
    Ok(key)
}

fn encrypt(key: &HandleKey, user: &UserId) -> Option<Vec<u8>> {
    let mut name = user.as_bytes().to_vec();
    name.resize(NAME_BYTES_MAX, 0);
    let mut packed = Vec::with_capacity(PACKED_BYTES);
    for letters in name.chunks(8) {
        let bits = letters.iter().fold(0_u64, |bits, letter| (bits << 7) | u64::from(*letter));
        packed.extend_from_slice(&bits.to_be_bytes()[1..]);
    }
    let mut handle = vec![0; HANDLE_BYTES];
    AesKek::new(&AES_256, &key.0).ok()?.wrap(&packed, &mut handle).ok()?;
    Some(handle)
}

fn decrypt(key: &HandleKey, handle: &[u8]) -> Option<UserId> {
    let handle: &[u8; HANDLE_BYTES] = handle.try_into().ok()?;
    let mut packed = [0; PACKED_BYTES];
    AesKek::new(&AES_256, &key.0).ok()?.unwrap(handle, &mut packed).ok()?;
    let mut name = Vec::with_capacity(NAME_BYTES_MAX);
    for bytes in packed.chunks(7) {
        let bits = bytes.iter().fold(0_u64, |bits, byte| (bits << 8) | u64::from(*byte));
        name.extend((0..8).rev().map(|place| (bits >> (7 * place)) as u8 & 0x7f));
    }
    name.retain(|letter| *letter != 0);
    UserId::from_bytes(&name).ok()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn handle_of_any_name_has_one_length_and_opens_only_unchanged_and_with_its_key() {
        const LETTERS: &[u8] = b"AZaz09._@+-";
        let key = HandleKey([1; 32]);
        let mut seeded = fastrand::Rng::with_seed(1);
        for length in 1..=NAME_BYTES_MAX {
            let name: Vec<u8> = (0..length).map(|_| LETTERS[seeded.usize(..LETTERS.len())]).collect();
            let user = UserId::from_bytes(&name).unwrap();
            let mut handle = encrypt(&key, &user).unwrap();
            assert_eq!(decrypt(&key, &handle), Some(user));
            assert_eq!(decrypt(&HandleKey([2; 32]), &handle), None);
            assert_eq!(decrypt(&key, &handle[..length - 1]), None);
            handle[length - 1] ^= 1;
            assert_eq!(decrypt(&key, &handle), None);
        }
    }

    /// Authenticators keep handles for years.
    #[test]
    fn layout_is_unchanged() {
        let handle = encrypt(&HandleKey([1; 32]), &UserId::new("anna.schmidt").unwrap()).unwrap();
        assert_eq!(
            BASE64.encode(handle),
            "MtQyql4uMrRd0-TplVzFATfzRxQbVKSSNY8osts_qeKFJK_2js6S33rquDfkh6WH3Wlxdpwbu1dAN0t6K2BqTg"
        );
    }
}
