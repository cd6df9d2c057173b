//! The `Registers` trait, through which a storage engine stores small values that are changed by compare-and-set.

use bytes::Bytes;

use crate::StoreError;

/// Version of a register: the number of times that it was set. The first value has version 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version(pub u64);

/// Small values, each with a key, that are changed by compare-and-set. All operations but [`Self::peek`] are
/// linearizable.
pub trait Registers: Send + Sync {
    /// Returns the value of a key, or `None` if the key was never set.
    ///
    /// # Errors
    /// Any [`StoreError`], including [`StoreError::Corrupt`].
    fn read(&self, key: &str) -> Result<Option<Value>, StoreError>;

    /// Returns all keys that start with `prefix` and their values, in ascending order.
    ///
    /// # Errors
    /// As [`Self::read`].
    fn scan(&self, prefix: &str) -> Result<Vec<(String, Value)>, StoreError>;

    /// Returns the same as [`Self::scan`], without waiting for a proof that the values are the newest and durable. Only
    /// for decisions that an outdated value cannot make unsafe.
    ///
    /// # Errors
    /// As [`Self::read`].
    fn peek(&self, prefix: &str) -> Result<Vec<(String, Value)>, StoreError> {
        self.scan(prefix)
    }

    /// Sets several registers durably if every one of them has the version that its change expects. Otherwise changes
    /// nothing.
    fn compare_and_set(&self, changes: &[Change]) -> Result<Compared, StoreError>;
}

/// Value of a register, with its version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Value {
    pub version: Version,
    pub bytes: Bytes,
}

/// A new value for one register, as a part of a compare-and-set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub key: String,
    /// Version that the register must have for the change to be made. `None` means that it must never have been set.
    pub expected: Option<Version>,
    pub bytes: Bytes,
}

impl Change {
    /// Returns the version that the register has after this change.
    #[must_use]
    pub fn version(&self) -> Version {
        Version(self.expected.map_or(0, |version| version.0).saturating_add(1))
    }

    /// Returns [`Compared::Conflict`] for the first change whose register does not have the expected version, or `None`
    /// if all changes can be made. `found` returns the current version of a register by its key. A second change of the
    /// same key is also a conflict. All engines use this function.
    pub fn conflict(changes: &[Self], found: impl Fn(&str) -> Option<Version>) -> Option<Compared> {
        let mut named = std::collections::BTreeSet::new();
        changes.iter().find_map(|change| {
            let now =
                if named.insert(change.key.as_str()) { found(&change.key) } else { Some(change.version()) };
            (now != change.expected).then(|| Compared::Conflict { key: change.key.clone(), found: now })
        })
    }
}

/// Outcome of a compare-and-set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Compared {
    /// All registers were set, and the version of each has grown by one.
    Set,
    /// No register was set, because the register `key` does not have the expected version. `found` is its actual
    /// version, or `None` if it was never set.
    Conflict { key: String, found: Option<Version> },
}
