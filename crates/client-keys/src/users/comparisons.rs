//! The stored comparisons of safety numbers.

use std::collections::BTreeMap;

use iris_client_base::StoredKeys;
use iris_e2ee::{IdentityHash, Malformed, Reader, Stored, Writer};
use iris_types::limits::SHARED_COMPARISONS_MAX;
use iris_types::{Timestamp, UserId};

use crate::context::Context;

const NAME: &str = "u/compared";

const STORED: Stored = Stored::new(130, "stored list of compared contacts");

/// The user's last decision about a contact's safety number. The order of the fields makes the latest the greatest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Comparison {
    pub(super) at: Timestamp,
    pub(super) identity: [u8; 32],
    pub(super) is_compared: bool,
}

#[derive(Debug, Default)]
pub(super) struct Comparisons(pub(super) BTreeMap<UserId, Comparison>);

impl Comparisons {
    pub(super) fn restore(stored: &mut StoredKeys) -> Self {
        stored.decode(NAME, |bytes| Self::read(Reader::stored(bytes, STORED)?)).unwrap_or_default()
    }

    /// Returns the contact's identity that the user has last compared or accepted.
    pub(super) fn identity(&self, user: &UserId) -> Option<IdentityHash> {
        self.0.get(user).map(|comparison| IdentityHash(comparison.identity))
    }

    pub(super) fn is_compared(&self, user: &UserId) -> bool {
        self.0.get(user).is_some_and(|comparison| comparison.is_compared)
    }

    /// Returns the content of the shared value.
    pub(super) fn shared(&self) -> Vec<u8> {
        let mut writer = Writer::default();
        self.write(&mut writer, SHARED_COMPARISONS_MAX);
        writer.finish()
    }

    pub(super) fn store(&self, cx: &mut Context<'_>) {
        cx.put(NAME.to_owned(), Writer::stored(STORED, |writer| self.write(writer, usize::MAX)));
    }

    fn write(&self, writer: &mut Writer, most: usize) {
        let mut all: Vec<_> = self.0.iter().collect();
        all.sort_by_key(|(_, comparison)| std::cmp::Reverse(comparison.at));
        for (user, Comparison { at, identity, is_compared }) in all.into_iter().take(most) {
            writer.name(user.as_bytes()).u64(at.0).bytes(identity).u8((*is_compared).into());
        }
    }

    pub(super) fn read(mut reader: Reader<'_>) -> Result<Self, Malformed> {
        let mut all = BTreeMap::new();
        while !reader.rest().is_empty() {
            let user = reader.user()?;
            let at = Timestamp(reader.u64()?);
            all.insert(user, Comparison { at, identity: *reader.array()?, is_compared: reader.flag()? });
        }
        Ok(Self(all))
    }
}
