//! The values about keys in the local database, as the client finds them at its start.
//!
//! Names begin with `u/` in `users/`, with `c/` in `conversations/`, with `d/` in `decrypted.rs`, with `a/` in
//! `alarms.rs`, with `s/` in `old_server.rs`, with `t/` in `content/timers.rs`, and with `j/` in the journal.

use std::collections::BTreeMap;

use iris_e2ee::{CollectTree, Malformed, SecretBytes};

/// Stored values by their names. Each part takes its own. Values that nobody takes stay in the database.
#[derive(Debug)]
pub(crate) struct StoredKeys(BTreeMap<String, SecretBytes>);

impl StoredKeys {
    pub(crate) fn new(values: Vec<(String, SecretBytes)>) -> Self {
        Self(values.into_iter().collect_tree())
    }

    pub(crate) fn take(&mut self, name: &str) -> Option<SecretBytes> {
        self.0.remove(name)
    }

    /// Takes and decodes a value. A damaged one counts as missing, because the client can recover from that.
    pub(crate) fn decode<T>(
        &mut self,
        name: &str,
        decode: impl FnOnce(&[u8]) -> Result<T, Malformed>,
    ) -> Option<T> {
        decode(&self.take(name)?).ok()
    }

    /// Takes the values whose names begin with `prefix`. Returns them with the rest of their names, ascending.
    pub(crate) fn take_all(&mut self, prefix: &str) -> Vec<(String, SecretBytes)> {
        let taken = self.0.extract_if(.., |name, _| name.starts_with(prefix));
        taken.map(|(mut name, bytes)| (name.split_off(prefix.len()), bytes)).collect()
    }
}
