//! The index that leads from a provider's user to the connected account.
//!
//! The index is at the vnode of [`super::DIRECTORY_HOME`], in the table UserKeys. A row is written before its account is
//! connected, and is never removed. So it counts only if the account agrees:
//!
//! ```text
//! key    `&`, 2, SHA-256 of issuer, 0, subject
//! value  user
//! ```

use std::ops::Range;

use bytes::Bytes;
use iris_types::UserId;
use sha2::{Digest as _, Sha256};

use super::sign_on::ExternalId;
use crate::Event;

const INDEX_PREFIX: &[u8] = b"&\x02";

impl ExternalId {
    /// Returns a range that begins with the key of this user's row in the index, and has no other.
    #[must_use]
    pub fn index_keys(&self) -> Range<Bytes> {
        let hash = Sha256::digest([self.issuer.as_bytes(), &[0], self.subject.as_bytes()].concat());
        let key = [INDEX_PREFIX, &hash[..]].concat();
        let end = [&key[..], &[0]].concat();
        key.into()..end.into()
    }

    /// Returns the event that lets the index lead to `user`.
    #[must_use]
    pub fn index(&self, user: &UserId) -> Event {
        Event::KeyRow { key: self.index_keys().start, value: Bytes::copy_from_slice(user.as_bytes()) }
    }
}
