//! The secrets that somebody has, and the check E5.
//!
//! Secrets are recognised by their frames in the stored values, so the checkers need not know where a client keeps them.

use std::collections::{BTreeMap, BTreeSet};

use iris_e2ee::{Malformed, Reader, SecretBytes, Stored};
use iris_types::{ConversationId, KeyEventNumber};

use super::traffic::Wire;
use super::{Check, Scenario};

/// Kinds of stored secrets, with the numbers that `iris-e2ee` gives them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    DeviceKey = 1,
    Prekeys = 3,
    MlsGroup = 4,
    Pending = 5,
    SenderKeys = 6,
    KeyBackup = 7,
    RootKey = 32,
}

impl Kind {
    const ALL: [Self; 7] = [
        Self::DeviceKey,
        Self::Prekeys,
        Self::MlsGroup,
        Self::Pending,
        Self::SenderKeys,
        Self::KeyBackup,
        Self::RootKey,
    ];

    pub(super) const fn stored(self) -> Stored {
        Stored::new(self as u8, "stored secret")
    }

    fn of(bytes: &[u8]) -> Option<Self> {
        let kind = Self::ALL.into_iter().find(|kind| bytes.starts_with(&[*kind as u8, 1]))?;
        Reader::stored(bytes, kind.stored()).ok().map(|_| kind)
    }
}

/// Stored secrets, each once, in the order in which they were added.
#[derive(Clone, Default)]
pub(super) struct Holdings(BTreeMap<Kind, Vec<SecretBytes>>);

impl Holdings {
    /// Adds the secrets in a stored value, and returns those that are new.
    pub(super) fn add(&mut self, value: &[u8]) -> Vec<(Kind, SecretBytes)> {
        let mut found = secrets_in(value);
        found.retain(|(kind, bytes)| !self.of(*kind).contains(bytes));
        found.iter().for_each(|(kind, bytes)| self.0.entry(*kind).or_default().push(bytes.clone()));
        found
    }

    pub(super) fn merge(&mut self, other: &Self) {
        other.0.iter().for_each(|(kind, all)| self.0.entry(*kind).or_default().extend(all.iter().cloned()));
    }

    pub(super) fn of(&self, kind: Kind) -> &[SecretBytes] {
        self.0.get(&kind).map_or(&[], Vec::as_slice)
    }

    /// Returns the secrets of a kind that belong to a conversation, each with the key event that it names.
    pub(super) fn within(
        &self,
        kind: Kind,
        conversation: ConversationId,
    ) -> impl DoubleEndedIterator<Item = (KeyEventNumber, &SecretBytes)> {
        let placed = self.of(kind).iter().filter_map(|bytes| Some((place(bytes).ok()?, bytes)));
        placed.filter(move |((of, _), _)| *of == conversation).map(|((_, number), bytes)| (number, bytes))
    }

    pub(super) fn parsed<T>(&self, kind: Kind, parse: fn(&[u8]) -> Result<T, Malformed>) -> Vec<T> {
        self.of(kind).iter().filter_map(|bytes| parse(bytes).ok()).collect()
    }
}

/// Returns the value if it is a secret, or else the secrets that it contains behind their lengths.
fn secrets_in(value: &[u8]) -> Vec<(Kind, SecretBytes)> {
    if let Some(kind) = Kind::of(value) {
        return vec![(kind, value.to_vec().into())];
    }
    let nested = |at: usize| {
        let bytes = Reader::new(&value[at..], "stored value").sized().ok()?;
        Some((Kind::of(bytes)?, bytes.to_vec().into()))
    };
    (0..value.len()).filter(|at| value[*at] == 0).filter_map(nested).collect()
}

fn place(secret: &[u8]) -> Result<(ConversationId, KeyEventNumber), Malformed> {
    let mut reader = Reader::new(secret.get(2..).unwrap_or_default(), "stored secret");
    Ok((reader.conversation()?, reader.key_event()?))
}

/// A key within its key epoch: `None` for the root key, or else the leaf and the generation of a sender key.
type KeyName = Option<(u32, u32)>;

/// The root keys and sender keys that devices have stored.
#[derive(Default)]
pub(super) struct Agreement(BTreeMap<(ConversationId, KeyEventNumber, KeyName), BTreeSet<[u8; 32]>>);

impl Agreement {
    pub(super) fn keys(&self) -> impl Iterator<Item = &[u8; 32]> {
        self.0.values().flatten()
    }

    /// Records the keys in a secret. Returns their key epoch if devices have more different keys there than its number has had
    /// key events.
    fn add(
        &mut self,
        kind: Kind,
        secret: &[u8],
        wire: &Wire,
    ) -> Result<Option<(ConversationId, KeyEventNumber)>, Malformed> {
        let mut reader = Reader::stored(secret, kind.stored())?;
        let (conversation, number) = (reader.conversation()?, reader.key_event()?);
        let mut keys = Vec::new();
        if kind == Kind::RootKey {
            keys.push((None, *reader.array()?));
        } else {
            reader.bytes(12)?;
            while !reader.rest().is_empty() {
                let (leaf, _device_key, generation) = (reader.u32()?, reader.bytes(32)?, reader.u32()?);
                keys.push((Some((leaf, generation)), *reader.array()?));
            }
        }
        let key_events = 1 + wire.lost_key_events.get(&(conversation, number)).copied().unwrap_or_default();
        let agrees = |(name, key)| {
            let known = self.0.entry((conversation, number, name)).or_default();
            known.insert(key);
            known.len() <= key_events
        };
        Ok((!keys.into_iter().all(agrees)).then_some((conversation, number)))
    }
}

impl Scenario {
    /// Records a value that a device stores among its keys.
    pub(super) fn note_keys(&mut self, index: usize, value: &[u8]) {
        for (kind, secret) in self.devices[index].holdings.add(value) {
            // A hostile server can show devices different key logs.
            if !matches!(kind, Kind::RootKey | Kind::SenderKeys) || self.attacker.is_active {
                continue;
            }
            match self.agreement.add(kind, &secret, &self.wire) {
                Ok(None) => {}
                Ok(Some(epoch)) => {
                    self.problems.add(Check::E5, format!("d{index} has other keys for {epoch:?}"))
                }
                Err(error) => {
                    self.problems.add(Check::Defect, format!("the checker cannot read a {kind:?}: {error}"))
                }
            }
        }
    }
}
