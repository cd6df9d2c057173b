//! The values about keys in the local database, as the client finds them at its start.
//!
//! In `iris-client-keys`, names begin with `u/` in `users/`, with `c/` in `conversations/`, with `d/` in `decrypted.rs`, with `a/`
//! in `alarms.rs`, and with `s/` in `old_server.rs`. In `iris-client-core`, they begin with `t/` in `timers.rs`, and with `j/` in
//! the journal.

use std::collections::BTreeMap;

use iris_e2ee::{CollectTree, Malformed, SecretBytes};

use crate::Restored;

/// Name of the stored mark of a device that has met only servers that cannot encrypt. Its one byte has no meaning.
pub const NEVER_SET_UP: &str = "s/never-set-up";

/// Stored values by their names. Each part takes its own. Values that nobody takes stay in the database.
#[derive(Debug)]
pub struct StoredKeys(BTreeMap<String, SecretBytes>);

impl StoredKeys {
    pub fn new(values: Vec<(String, SecretBytes)>) -> Self {
        Self(values.into_iter().collect_tree())
    }

    pub fn take(&mut self, name: &str) -> Option<SecretBytes> {
        self.0.remove(name)
    }

    /// Takes and decodes a value. A damaged one counts as missing, because the client can recover from that.
    pub fn decode<T>(&mut self, name: &str, decode: impl FnOnce(&[u8]) -> Result<T, Malformed>) -> Option<T> {
        decode(&self.take(name)?).ok()
    }

    /// Takes the values whose names begin with `prefix`. Returns them with the rest of their names, ascending.
    pub fn take_all(&mut self, prefix: &str) -> Vec<(String, SecretBytes)> {
        let taken = self.0.extract_if(.., |name, _| name.starts_with(prefix));
        taken.map(|(mut name, bytes)| (name.split_off(prefix.len()), bytes)).collect()
    }
}

impl Restored {
    /// Returns `true` if the device has tried to encrypt, but has met only servers that cannot. Nobody has its keys, so its
    /// user may still choose plain text for it.
    #[must_use]
    pub fn has_met_only_old_servers(&self) -> bool {
        self.keys.iter().any(|(name, _)| name == NEVER_SET_UP)
    }
}
