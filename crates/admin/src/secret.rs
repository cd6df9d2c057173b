//! Secrets of links and sessions. The server stores only their hashes.

use anyhow::Result;
use aws_lc_rs::digest::{SHA256, digest};
use iris_server_files::{hexadecimal, random};
use iris_types::UserId;
use iris_vnode::account::SecretHash;
use zeroize::Zeroizing;

/// A secret as text: random bytes as hexadecimal digits, or whatever a client claims to be one.
pub struct Secret(Zeroizing<String>);

impl Secret {
    /// Returns a new secret for a link. It has 128 bits, so that the link is short.
    pub fn for_link() -> Result<Self> {
        Ok(Self(hexadecimal(&*random::<16>()?)))
    }

    pub fn for_session() -> Result<Self> {
        Ok(Self(hexadecimal(&*random::<32>()?)))
    }

    /// Returns a new code for a device. It has 80 bits, so that it can be typed: `3f9a-07c2-e1b4-88d0-5a6e`.
    pub fn for_device() -> Result<Self> {
        let groups: Vec<String> =
            random::<10>()?.chunks(2).map(|pair| hexadecimal(pair).to_string()).collect();
        Ok(Self(groups.join("-").into()))
    }

    /// Returns the hash of a code, however its groups and letters were typed.
    pub fn hash_of_code(&self) -> SecretHash {
        let digits: Vec<u8> = self.0.bytes().filter(u8::is_ascii_alphanumeric).collect();
        SecretHash(sha256(&digits.to_ascii_lowercase()))
    }

    pub fn claimed(text: &str) -> Self {
        Self(Zeroizing::new(text.to_owned()))
    }

    pub fn text(&self) -> &str {
        &self.0
    }

    /// Returns the text behind `#link=` for the secret of a link.
    pub fn link_of(&self, user: &UserId) -> String {
        format!("{user}:{}", self.text())
    }

    pub fn hash(&self) -> SecretHash {
        SecretHash(sha256(self.0.as_bytes()))
    }

    /// Returns the claim `jti` of all tokens of the session with this secret. It reveals nothing of the secret.
    pub fn token_name(&self) -> Zeroizing<String> {
        hexadecimal(&sha256(&[b"token ", &self.hash().0[..]].concat())[..16])
    }
}

pub fn sha256(bytes: &[u8]) -> [u8; 32] {
    let mut hash = [0; 32];
    hash.copy_from_slice(digest(&SHA256, bytes).as_ref());
    hash
}
