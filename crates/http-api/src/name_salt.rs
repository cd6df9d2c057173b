//! The salt of a user name, as a part of the salt of a stored hash. [`crate::password_salt`] says what it is for.

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use iris_server_files::random;
use iris_vnode::account::PasswordHash;
use serde::Deserialize;

use crate::problem::Problem;

/// Length of a [`NameSalt`]. The other 4 bytes of a hash's salt are new with each password, so that two hashes never agree.
const NAME_SALT_BYTES: usize = 12; // layout

/// The salt of a user name.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct NameSalt(pub(crate) [u8; NAME_SALT_BYTES]);

impl NameSalt {
    pub(crate) fn of(hash: &PasswordHash) -> Self {
        Self::beginning(&hash.salt)
    }

    /// Returns the salt for the hash of a new password.
    pub(crate) fn for_hash(self) -> Result<[u8; 16], Problem> {
        Ok(self.before(*random().map_err(Problem::internal)?))
    }

    pub(crate) fn beginning(salt: &[u8; 16]) -> Self {
        Self(std::array::from_fn(|at| salt[at]))
    }

    /// Returns `salt` with this as its beginning.
    pub(crate) fn before(self, mut salt: [u8; 16]) -> [u8; 16] {
        salt[..NAME_SALT_BYTES].copy_from_slice(&self.0);
        salt
    }
}

impl TryFrom<String> for NameSalt {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let bytes = BASE64.decode(text).ok().and_then(|bytes| bytes.try_into().ok());
        bytes.map(Self).ok_or("no salt of a name")
    }
}
